/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-document-private.h"

#include "safeguard-document-rows-private.h"
#include "safeguard-document-yaml-private.h"
#include "safeguard-encoding-private.h"

#include <string.h>

/* From the bytes of a file to a tree: decoded, then read as JSON if that is what it is, else as
 * YAML. */

static gboolean
check_size (const char *name, gsize length, GError **error)
{
  SafeguardPlace place = {name, 0, 0, NULL};

  if (length <= SAFEGUARD_DOCUMENT_MAX_BYTES)
    return TRUE;

  safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, &place, NULL,
                       "the text is larger than the limit of %d bytes",
                       SAFEGUARD_DOCUMENT_MAX_BYTES);
  return FALSE;
}

/* NULL with an error. */
static SafeguardDocument *
read_json_or_yaml (const char *name, const char *text, gsize length, GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_new (name);
  SafeguardJsonFailure failure;
  gboolean likely = safeguard_json_is_likely (text, length);
  SafeguardJsonOutcome outcome
      = likely ? safeguard_document_read_json (document, text, length, &failure, error)
               : SAFEGUARD_JSON_NONE;

  if (outcome == SAFEGUARD_JSON_REFUSED)
    return NULL;
  if (outcome == SAFEGUARD_JSON_READ)
    return g_steal_pointer (&document);

  /* What was read as JSON up to there is of no use. */
  safeguard_document_unref (document);
  document = safeguard_document_new (name);

  return safeguard_document_read_yaml (document, text, length, likely ? &failure : NULL, error)
             ? g_steal_pointer (&document)
             : NULL;
}

static SafeguardDocument *
read_decoded (const char *name, const char *text, gsize length, GError **error)
{
  g_autoptr (SafeguardDocument) document = read_json_or_yaml (name, text, length, error);

  if (document == NULL || document->root != NULL)
    return g_steal_pointer (&document);

  SafeguardPlace place = {name, 1, 1, NULL};
  safeguard_error_set (error, SAFEGUARD_ERROR_EMPTY_DOCUMENT, &place, NULL, "the text is empty");

  return NULL;
}

SafeguardDocument *
safeguard_document_read (const char *name, const char *text, gsize length, GError **error)
{
  g_autofree char *decoded = NULL;

  return check_size (name, length, error)
                 && safeguard_encoding_decode (name, &text, &length, &decoded, error)
             ? read_decoded (name, text, length, error)
             : NULL;
}

/* Programs write null for what is not recorded, and YAML has further words for it. */
static gboolean
says_nothing (const SafeguardNode *node)
{
  return node->kind == SAFEGUARD_NODE_SCALAR && !node->quoted && !g_ascii_isdigit (*node->text)
         && (safeguard_node_is_nothing (node) || g_ascii_strcasecmp (node->text, "null") == 0);
}

static void
keep_left_out (SafeguardDocument *document, SafeguardNode *node)
{
  if (document->left_out == NULL)
    document->left_out = g_hash_table_new (NULL, NULL);
  node->next = g_hash_table_lookup (document->left_out, node->parent);
  g_hash_table_insert (document->left_out, (gpointer)node->parent, node);
}

/* A list that has nothing for an item is left to whoever reads it: something was to stand there. */
static void
leave_out_nothing (SafeguardDocument *document, SafeguardNode *node)
{
  const SafeguardNode **end = &node->first;

  for (SafeguardNode *child = (SafeguardNode *)node->first, *next; child != NULL; child = next)
    {
      next = (SafeguardNode *)child->next;

      /* An application's own values are kept exactly. */
      gboolean is_own = child->key != NULL && child->key[0] == 'x' && child->key[1] == '-';

      if (!is_own && node->kind == SAFEGUARD_NODE_MAP && says_nothing (child))
        {
          node->n_children--;
          keep_left_out (document, child);
          continue;
        }
      if (!is_own && child->first != NULL)
        leave_out_nothing (document, child);
      *end = child;
      end = &child->next;
    }
  *end = NULL;
}

/* @document, which may be NULL, is of what happened. */
static SafeguardDocument *
make_record (SafeguardDocument *document)
{
  if (document == NULL)
    return NULL;
  document->is_record = TRUE;
  leave_out_nothing (document, document->root);

  return document;
}

SafeguardDocument *
safeguard_document_read_record (const char *name, const char *text, gsize length, GError **error)
{
  return make_record (safeguard_document_read (name, text, length, error));
}

SafeguardDocument *
safeguard_document_read_decoded_record (const char *name,
                                        const char *text,
                                        gsize length,
                                        GError **error)
{
  return check_size (name, length, error) ? make_record (read_decoded (name, text, length, error))
                                          : NULL;
}

SafeguardDocument *
safeguard_document_make_request (SafeguardDocument *document)
{
  if (document != NULL)
    document->is_request = TRUE;

  return make_record (document);
}

/* Puts U+FFFD in place of each NUL or half of a surrogate pair. A byte that is not UTF-8 is read as
 * Windows-1252, because "isn't breathing" would mean nothing without its apostrophe. */
static SafeguardDocument *
read_with_replacements (const char *name, const char *json)
{
  /* The first two choices pass over an escaped backslash and a whole pair. */
  g_autoptr (GRegex) escapes = g_regex_new (
      "(?:\\\\\\\\|\\\\u(?i:d[89ab]..)\\\\u(?i:d[c-f]..))(*SKIP)(*FAIL)|\\\\u(?i:0000|d[89a-f][0-9a-f]{2})",
      G_REGEX_RAW, 0, NULL);
  g_autofree char *valid = safeguard_encoding_salvage (json, strlen (json));
  g_autofree char *text = g_regex_replace_literal (escapes, valid, -1, 0, "\\ufffd", 0, NULL);

  return text != NULL && !g_str_equal (text, json) && check_size (name, strlen (text), NULL)
             ? read_decoded (name, text, strlen (text), NULL)
             : NULL;
}

SafeguardDocument *
safeguard_document_read_rows (const char *json, GError **error)
{
  g_autoptr (GError) failure = NULL;
  SafeguardDocument *rows = safeguard_encoding_check ("rows", json, strlen (json), &failure)
                                ? safeguard_document_read_record ("rows", json, strlen (json), &failure)
                                : NULL;

  if (rows == NULL && (rows = read_with_replacements ("rows", json)) == NULL)
    g_propagate_error (error, g_steal_pointer (&failure));

  return rows;
}

static gboolean
is_sync_request (SafeguardDocument *request)
{
  const char *verb = safeguard_node_say (safeguard_document_get_root (request), "verb");

  return g_strcmp0 (verb, "record-sync") == 0;
}

SafeguardDocument *
safeguard_document_read_request (const char *text, GError **error)
{
  gsize length = strlen (text);
  g_autoptr (GError) failure = NULL;

  if (!check_size ("request", length, error))
    return NULL;

  g_autoptr (SafeguardDocument) request = safeguard_encoding_check ("request", text, length, &failure)
                                              ? read_decoded ("request", text, length, &failure)
                                              : NULL;

  /* One bad character must not stop a feed's other rows, night after night. */
  if (request == NULL
      && ((request = read_with_replacements ("request", text)) == NULL || !is_sync_request (request)))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return NULL;
    }

  return safeguard_document_make_request (g_steal_pointer (&request));
}

SafeguardDocument *
safeguard_document_read_settings (const char *name, const char *text, gsize length, GError **error)
{
  SafeguardDocument *document = safeguard_document_read_record (name, text, length, error);

  if (document != NULL)
    document->is_settings = TRUE;

  return document;
}
