/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parses a section of a bundled pack when it is first used. This is for builds without images, such
 * as WebAssembly, which would otherwise parse every area's rules before the first answer. */
#include "safeguard-document-lazy-private.h"

#include <string.h>

#include "safeguard-document-private.h"

/* A shorter section is not worth a parser of its own. */
#define MIN_DEFERRED_BYTES 512

typedef struct
{
  char *key;
  GBytes *text;
  gsize parsed; /* the SafeguardDocument that owns its nodes; 0 until it is parsed */
} Deferred;

static void
clear_deferred (gpointer data)
{
  Deferred *self = data;

  g_free (self->key);
  g_bytes_unref (self->text);
  if (self->parsed != 0)
    safeguard_document_unref (GSIZE_TO_POINTER (self->parsed));
}

/* An alias can refer to an anchor in another section. */
static gboolean
may_have_anchor (const char *text, const char *end)
{
  for (; (text = memchr (text, '&', (gsize)(end - text))) != NULL; text++)
    if (text + 1 < end && g_ascii_isalnum (text[1]))
      return TRUE;

  return FALSE;
}

static const char *
skip_line (const char *line, const char *end)
{
  const char *newline = memchr (line, '\n', (gsize)(end - line));

  return newline != NULL ? newline + 1 : end;
}

/* The key, if the line has a key and nothing else; otherwise NULL. (transfer full) */
static char *
read_key (const char *line, const char *end)
{
  const char *at = line;

  while (at < end && (g_ascii_islower (*at) || *at == '-'))
    at++;

  return end - at >= 2 && memcmp (at, ":\n", 2) == 0 ? g_strndup (line, (gsize)(at - line)) : NULL;
}

/* Moves the long sections to @deferred. The rest keeps its line numbers. */
static GString *
make_outline (GBytes *bytes, const char *const *needed, GArray *deferred)
{
  const char *text = g_bytes_get_data (bytes, NULL), *end = text + g_bytes_get_size (bytes);
  GString *outline = g_string_new (NULL);

  for (const char *start = text, *next; start < end; start = next)
    {
      g_autofree char *key = read_key (start, end);
      guint n_lines = 1;

      for (next = skip_line (start, end); next < end && !g_ascii_isalpha (*next); n_lines++)
        next = skip_line (next, end);
      if (key == NULL || next - start < MIN_DEFERRED_BYTES || g_strv_contains (needed, key))
        {
          g_string_append_len (outline, start, next - start);
          continue;
        }
      g_string_append_printf (outline, "%s: {}", key);
      for (; n_lines > 0; n_lines--)
        g_string_append_c (outline, '\n');

      Deferred section
          = {g_steal_pointer (&key),
             g_bytes_new_from_bytes (bytes, (gsize)(start - text), (gsize)(next - start)), 0};

      g_array_append_val (deferred, section);
    }

  return outline;
}

SafeguardDocument *
safeguard_document_read_lazily (const char *name,
                                GBytes *bytes,
                                const char *const *needed,
                                GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (may_have_anchor (text, text + length))
    return safeguard_document_read (name, text, length, error);

  g_autoptr (GArray) deferred = g_array_new (FALSE, FALSE, sizeof (Deferred));
  g_autoptr (GString) outline = make_outline (bytes, needed, deferred);
  SafeguardDocument *self = safeguard_document_read (name, outline->str, outline->len, error);

  g_array_set_clear_func (deferred, clear_deferred);
  if (self != NULL)
    self->deferred = g_steal_pointer (&deferred);

  return self;
}

static void
adopt_children (const SafeguardNode *parent, guint lines_before)
{
  SAFEGUARD_NODE_FOREACH (each, parent)
    {
      SafeguardNode *child = (SafeguardNode *)each;

      child->parent = parent;
      child->document = parent->document;
      child->line += lines_before;
      if (child->key_line != 0)
        child->key_line += lines_before;
      adopt_children (child, lines_before);
    }
}

static SafeguardDocument *
parse_section (SafeguardDocument *self, const Deferred *section)
{
  g_autoptr (GError) error = NULL;
  SafeguardDocument *parsed = safeguard_document_read (
      self->name, g_bytes_get_data (section->text, NULL), g_bytes_get_size (section->text), &error);

  if (parsed == NULL)
    g_error ("a bundled pack is not valid: %s", error->message);

  SafeguardNode *node = (SafeguardNode *)safeguard_node_get (self->root, section->key);
  const SafeguardNode *value = safeguard_document_get_root (parsed)->first;

  /* Other threads may be reading the node's key and its link to the next section. */
  node->kind = value->kind;
  node->quoted = value->quoted;
  node->text = value->text;
  node->line = value->line + node->key_line - 1;
  node->column = value->column;
  node->n_children = value->n_children;
  node->first = value->first;
  adopt_children (node, node->key_line - 1);

  return parsed;
}

void
safeguard_document_parse_deferred (SafeguardDocument *self, const char *key)
{
  for (guint i = 0; self->deferred != NULL && i < self->deferred->len; i++)
    {
      Deferred *section = &g_array_index (self->deferred, Deferred, i);

      if ((key == NULL || strcmp (key, section->key) == 0) && g_once_init_enter (&section->parsed))
        g_once_init_leave (&section->parsed, GPOINTER_TO_SIZE (parse_section (self, section)));
    }
}
