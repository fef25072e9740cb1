/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the lines of YAML that would keep the rules that an overlay removes. */
#include "safeguard-overlay-check-private.h"

#include <string.h>

#include "safeguard-json-private.h"
#include "safeguard-rule-paths-private.h"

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
      g_string_append_printf (out, "\\x%02x", *at);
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

/* Writes @node on one line. @without is a key to leave out, or NULL. */
static void
append_value (GString *out, const SafeguardNode *node, const char *without)
{
  const char *separator = "";

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      append_text (out, node->text, node->quoted);
      return;
    }
  g_string_append_c (out, node->kind == SAFEGUARD_NODE_MAP ? '{' : '[');
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (without != NULL && g_strcmp0 (child->key, without) == 0)
        continue;
      g_string_append (out, separator);
      separator = ", ";
      if (child->key != NULL)
        {
          append_key (out, child->key);
          g_string_append_c (out, ' ');
        }
      append_value (out, child, without);
    }
  g_string_append_c (out, node->kind == SAFEGUARD_NODE_MAP ? '}' : ']');
}

static void
indent (GString *out, guint depth)
{
  g_string_append_printf (out, "%*s", (int)depth * 2 + 2, "");
}

static void
append_heading (GString *out, guint depth, const char *key)
{
  indent (out, depth);
  append_key (out, key);
  g_string_append_c (out, '\n');
}

static void
append_line (GString *out, guint depth, const SafeguardNode *node, const char *without)
{
  indent (out, depth);
  if (node->key != NULL)
    append_key (out, node->key);
  g_string_append (out, node->key != NULL ? " " : "- ");
  append_value (out, node, without);
  g_string_append_c (out, '\n');
}

/* Returns the depth below @path. */
static guint
append_path (GString *out, const char *path)
{
  g_auto (GStrv) keys = g_strsplit (path, "/", -1);
  guint depth = 0;

  for (; keys[depth] != NULL; depth++)
    append_heading (out, depth, keys[depth]);

  return depth;
}

static void
append_added (GString *out, guint depth, const SafeguardNode *node)
{
  append_heading (out, depth, "add");
  SAFEGUARD_NODE_FOREACH (child, node)
    append_line (out, depth + 1, child, NULL);
}

static gboolean
is_list_of_rules (const char *parent, const SafeguardNode *node)
{
  g_autofree char *path = node->key != NULL ? safeguard_rule_path_join (parent, node->key) : NULL;

  return path != NULL && node->first != NULL
         && safeguard_rule_path_get_shape (path) == SAFEGUARD_SHAPE_RULES;
}

char *
safeguard_overlay_write_addition (const char *path, const SafeguardNode *written)
{
  GString *out = g_string_new (NULL);
  gboolean has_lists = FALSE;

  if (safeguard_rule_path_get_shape (path) == SAFEGUARD_SHAPE_VALUE)
    {
      g_autofree char *parent = safeguard_rule_path_dup_parent (path);
      guint depth = append_path (out, parent);

      append_heading (out, depth, "add");
      append_line (out, depth + 1, written, NULL);
      return g_string_free (out, FALSE);
    }

  guint depth = append_path (out, path);

  SAFEGUARD_NODE_FOREACH (child, written)
    has_lists |= is_list_of_rules (path, child);
  if (!has_lists)
    append_added (out, depth, written);
  else
    SAFEGUARD_NODE_FOREACH (child, written)
      if (is_list_of_rules (path, child))
        {
          append_heading (out, depth, child->key);
          append_added (out, depth + 1, child);
        }
      else
        append_line (out, depth, child, NULL);

  return g_string_free (out, FALSE);
}

char *
safeguard_overlay_write_rules (const char *path, const GPtrArray *rules)
{
  GString *out = g_string_new (NULL);
  guint depth = append_path (out, path);

  for (guint i = 0; i < rules->len; i++)
    append_line (out, depth, rules->pdata[i], "cite");

  return g_string_free (out, FALSE);
}
