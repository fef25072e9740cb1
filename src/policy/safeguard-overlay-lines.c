/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the lines of YAML that would keep the rules that an overlay removes. */
#include "safeguard-overlay-check-private.h"

#include <string.h>

#include "safeguard-additions-private.h"

typedef struct
{
  GString *text;
  const char *without; /* a key to leave out, or NULL */
  GPtrArray *joining;  /* the ids of the members whose `body` goes under `add`, or NULL */
} Lines;

static void
append_text (GString *out, const char *text, gboolean is_quoted)
{
  gboolean is_plain = !is_quoted && strpbrk (text, ",[]{}#\"\n\t") == NULL
                      && strstr (text, ": ") == NULL && *text != '\0';

  if (is_plain)
    {
      g_string_append (out, text);
      return;
    }
  g_string_append_c (out, '"');
  for (const char *at = text; *at != '\0'; at++)
    if (g_ascii_iscntrl (*at))
      g_string_append_printf (out, "\\x%02x", (guchar)*at);
    else
      g_string_append_printf (out, *at == '"' || *at == '\\' ? "\\%c" : "%c", *at);
  g_string_append_c (out, '"');
}

/* YAML 1.1 reads keys such as `yes` and `off` as booleans. */
static void
append_key (GString *out, const char *key)
{
  append_text (out, key, safeguard_word_to_answer (key) >= 0);
  g_string_append_c (out, ':');
}

static gboolean
needs_add (const Lines *self, const SafeguardNode *value)
{
  const char *member = safeguard_rule_get_id (value->parent);

  return self->joining != NULL && member != NULL && g_strcmp0 (value->key, "body") == 0
         && g_ptr_array_find_with_equal_func (self->joining, member, g_str_equal, NULL);
}

/* Writes @node on one line. */
static void
append_value (Lines *self, const SafeguardNode *node)
{
  const char *separator = "";

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      append_text (self->text, node->text, node->quoted);
      return;
    }
  g_string_append_c (self->text, node->kind == SAFEGUARD_NODE_MAP ? '{' : '[');
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (self->without != NULL && g_strcmp0 (child->key, self->without) == 0)
        continue;
      g_string_append (self->text, separator);
      separator = ", ";
      if (child->key != NULL)
        {
          append_key (self->text, child->key);
          g_string_append (self->text, needs_add (self, child) ? " {add: " : " ");
        }
      append_value (self, child);
      if (needs_add (self, child))
        g_string_append_c (self->text, '}');
    }
  g_string_append_c (self->text, node->kind == SAFEGUARD_NODE_MAP ? '}' : ']');
}

static void
indent (Lines *self, guint depth)
{
  g_string_append_printf (self->text, "%*s", (int)depth * 2 + 2, "");
}

static void
append_heading (Lines *self, guint depth, const char *key)
{
  indent (self, depth);
  append_key (self->text, key);
  g_string_append_c (self->text, '\n');
}

static void
append_line (Lines *self, guint depth, const SafeguardNode *node)
{
  indent (self, depth);
  if (node->key != NULL)
    append_key (self->text, node->key);
  g_string_append (self->text, node->key != NULL ? " " : "- ");
  append_value (self, node);
  g_string_append_c (self->text, '\n');
}

/* Returns the depth below @path. */
static guint
append_path (Lines *self, const char *path)
{
  g_auto (GStrv) keys = g_strsplit (path, "/", -1);
  guint depth = 0;

  for (; keys[depth] != NULL; depth++)
    append_heading (self, depth, keys[depth]);

  return depth;
}

static void
append_added (Lines *self, guint depth, const SafeguardNode *node)
{
  const SafeguardNode *added = safeguard_addition_get (node, SAFEGUARD_SHAPE_RULES);

  append_heading (self, depth, "add");
  SAFEGUARD_NODE_FOREACH (child, node)
    if (child != added)
      append_line (self, depth + 1, child);
  SAFEGUARD_NODE_FOREACH (child, added)
    append_line (self, depth + 1, child);
}

static gboolean
is_list_of_rules (const char *parent, const SafeguardNode *node)
{
  g_autofree char *path = node->key != NULL ? safeguard_rule_path_join (parent, node->key) : NULL;

  return path != NULL && node->first != NULL
         && safeguard_rule_path_get_shape (path) == SAFEGUARD_SHAPE_RULES;
}

char *
safeguard_overlay_write_addition (const char *path,
                                  const SafeguardNode *written,
                                  GPtrArray *joining)
{
  Lines lines = {g_string_new (NULL), NULL, joining}, *self = &lines;
  gboolean has_lists = FALSE;

  if (safeguard_rule_path_get_shape (path) == SAFEGUARD_SHAPE_VALUE)
    {
      g_autofree char *parent = safeguard_rule_path_dup_parent (path);
      guint depth = append_path (self, parent);

      append_heading (self, depth, "add");
      append_line (self, depth + 1, written);
      return g_string_free (self->text, FALSE);
    }

  guint depth = append_path (self, path);

  SAFEGUARD_NODE_FOREACH (child, written)
    has_lists |= is_list_of_rules (path, child);
  if (!has_lists)
    append_added (self, depth, written);
  else
    SAFEGUARD_NODE_FOREACH (child, written)
      if (is_list_of_rules (path, child))
        {
          append_heading (self, depth, child->key);
          append_added (self, depth + 1, child);
        }
      else
        append_line (self, depth, child);

  return g_string_free (self->text, FALSE);
}

char *
safeguard_overlay_write_rules (const char *path, const GPtrArray *rules)
{
  Lines lines = {g_string_new (NULL), "cite"}, *self = &lines;
  guint depth = append_path (self, path);

  for (guint i = 0; i < rules->len; i++)
    append_line (self, depth, rules->pdata[i]);

  return g_string_free (self->text, FALSE);
}
