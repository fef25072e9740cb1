/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-node-private.h"

#include <string.h>

#include "safeguard-whole-number-private.h"

/* What a scalar is in YAML 1.2 and JSON alike. */
typedef enum
{
  TEXT,
  NUMBER,
  BOOLEAN,
  NOTHING,
} ScalarType;

/* Whether it is a whole number that is written as it would be again, of as many digits as surely
 * fit; nearly every number of a record is. */
static gboolean
is_plain_integer (const char *text)
{
  const char *first = text + (*text == '-'), *c = first;

  while (g_ascii_isdigit (*c))
    c++;

  return *c == '\0' && *first >= '1' && c - first <= 18;
}

static gboolean
is_number (const char *text)
{
  char *end = NULL;

  if (is_plain_integer (text))
    return TRUE;

  if (*text != '-' && !g_ascii_isdigit (*text))
    return FALSE;
  g_ascii_strtod (text, &end);

  return *end == '\0' && end != text;
}

static ScalarType
type_of (const SafeguardNode *node)
{
  const char *text = node->text;

  if (node->quoted)
    return TEXT;
  if (*text == '\0' || strcmp (text, "null") == 0 || strcmp (text, "~") == 0)
    return NOTHING;
  if (strcmp (text, "true") == 0 || strcmp (text, "false") == 0)
    return BOOLEAN;

  return is_number (text) ? NUMBER : TEXT;
}

static gboolean
same_scalar (const SafeguardNode *a, const SafeguardNode *b)
{
  ScalarType type = type_of (a);

  if (type != type_of (b))
    return FALSE;
  if (type == NUMBER)
    return g_ascii_strtod (a->text, NULL) == g_ascii_strtod (b->text, NULL);

  return type == NOTHING || strcmp (a->text, b->text) == 0;
}

static gboolean
same_map (const SafeguardNode *a, const SafeguardNode *b)
{
  SAFEGUARD_NODE_FOREACH (child, a)
    {
      const SafeguardNode *other = safeguard_node_get (b, child->key);

      if (other == NULL || !safeguard_node_equal (child, other))
        return FALSE;
    }

  return TRUE;
}

static gboolean
same_list (const SafeguardNode *a, const SafeguardNode *b)
{
  const SafeguardNode *other = b->first;

  SAFEGUARD_NODE_FOREACH (child, a)
    {
      if (!safeguard_node_equal (child, other))
        return FALSE;
      other = other->next;
    }

  return TRUE;
}

gboolean
safeguard_node_equal (const SafeguardNode *a, const SafeguardNode *b)
{
  if (a == NULL || b == NULL)
    return a == b;
  if (a->kind != b->kind || a->n_children != b->n_children)
    return FALSE;

  switch (a->kind)
    {
    case SAFEGUARD_NODE_MAP:
      return same_map (a, b);
    case SAFEGUARD_NODE_LIST:
      return same_list (a, b);
    case SAFEGUARD_NODE_SCALAR:
      break;
    }

  return same_scalar (a, b);
}

/* Whether a whole number of 64 bits is written as it would be again. An id such as 007, a fraction
 * and what is longer stay text, which whoever wants a number reads as one. */
static gboolean
is_written_as_integer (const char *text)
{
  char again[32];

  if (is_plain_integer (text))
    return TRUE;
  g_snprintf (again, sizeof again, "%" G_GINT64_FORMAT, g_ascii_strtoll (text, NULL, 10));

  return strcmp (again, text) == 0;
}

/* Pence are not accepted in quotation marks, where "12.00" may mean pounds. So 12.0 pence has to
 * stay a number. JSON allows neither a plus sign nor a leading zero. */
static gboolean
is_whole_pence (const SafeguardNode *node)
{
  const char *digits = node->text + (*node->text == '-' ? 1 : 0);
  gint64 pence;

  return g_strcmp0 (node->key, "pence") == 0 && g_ascii_isdigit (digits[0])
         && !(digits[0] == '0' && g_ascii_isdigit (digits[1]))
         && safeguard_whole_number_parse (node->text, G_MININT64, G_MAXINT64, &pence);
}

const char *
safeguard_node_spell (const SafeguardNode *node, gboolean *quoted)
{
  ScalarType type = type_of (node);

  *quoted = type == TEXT
            || (type == NUMBER && !is_written_as_integer (node->text) && !is_whole_pence (node));

  return type == NOTHING ? "null" : node->text;
}

void
safeguard_node_append_json (const SafeguardNode *node, SafeguardJson *builder)
{
  gboolean quoted;

  switch (node->kind)
    {
    case SAFEGUARD_NODE_MAP:
      safeguard_json_begin_object (builder);
      SAFEGUARD_NODE_FOREACH (child, node)
        {
          safeguard_json_set_name (builder, child->key);
          safeguard_node_append_json (child, builder);
        }
      safeguard_json_end_object (builder);
      return;
    case SAFEGUARD_NODE_LIST:
      safeguard_json_begin_array (builder);
      SAFEGUARD_NODE_FOREACH (child, node)
        safeguard_node_append_json (child, builder);
      safeguard_json_end_array (builder);
      return;
    case SAFEGUARD_NODE_SCALAR:
      break;
    }

  const char *text = safeguard_node_spell (node, &quoted);
  (quoted ? safeguard_json_put_text : safeguard_json_put_plain) (builder, text);
}

/* One step of a path: "name" or "[3]". @path is moved behind it. */
static const SafeguardNode *
step (const SafeguardNode *node, const char **path)
{
  if (**path == '[')
    {
      guint64 position = g_ascii_strtoull (*path + 1, (char **)path, 10);

      *path += **path == ']' ? 1 : 0;
      return node->kind == SAFEGUARD_NODE_LIST && position < node->n_children
                 ? safeguard_node_get_nth (node, (guint)position)
                 : NULL;
    }

  gsize length = strcspn (*path, ".[");
  g_autofree char *key = g_strndup (*path, length);

  *path += length;

  return safeguard_node_get (node, key);
}

const SafeguardNode *
safeguard_node_find_path (const SafeguardNode *node, const char *path)
{
  while (node != NULL && *path != '\0')
    {
      if (*path == '.')
        path++;
      node = step (node, &path);
    }

  return node;
}
