/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all as JSON: read, or refused; what was read is written again, and says the same.
 * The skipper stays inside any text, and agrees with the reader about where values end.
 * What people are shown of it stays in its line. */
#include "fuzz.h"

#include "safeguard-document-json-private.h"
#include "safeguard-document-private.h"
#include "safeguard-json-private.h"
#include "safeguard-json-scan-private.h"
#include "safeguard-shown-private.h"

#include <string.h>

static void
compare (const SafeguardNode *a, const SafeguardNode *b)
{
  g_assert_true (a->kind == b->kind && a->n_children == b->n_children);
  g_assert_cmpuint (a->line, >, 0);
  g_assert_cmpuint (a->column, >, 0);
  g_assert_cmpstr (a->key, ==, b->key);
  if (a->kind == SAFEGUARD_NODE_SCALAR)
    g_assert_cmpstr (a->text, ==, b->text);
  for (a = a->first, b = b->first; a != NULL; a = a->next, b = b->next)
    compare (a, b);
}

static void
write_and_read (const SafeguardDocument *document)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();
  g_autoptr (GError) error = NULL;

  safeguard_node_append_json (safeguard_document_get_root (document), builder);
  g_autofree char *written = safeguard_json_to_text (builder);
  g_autoptr (SafeguardDocument) again
      = safeguard_document_read ("again", written, strlen (written), &error);

  g_assert_no_error (error);
  compare (safeguard_document_get_root (document), safeguard_document_get_root (again));
}

static void
scan (const char *text, const char *end, SafeguardStringLimit limit)
{
  SafeguardJsonScan state = {.at = text, .end = end};

  for (const char *last = text; safeguard_json_scan_next (&state, limit) != '\0'; last = state.at)
    g_assert_true (last <= state.mark && state.mark < state.at && state.at <= end);
  g_assert_true (state.at == end);
}

/* The skipper finds each child of the list or map at @at, and then its closing bracket. */
static void
skip_children (const SafeguardNode *node, const char *at, const char *end)
{
  gsize length;

  SAFEGUARD_NODE_FOREACH (child, node)
    {
      at = safeguard_json_skip_space (at + 1, end);
      if (child->key != NULL)
        at = safeguard_json_skip_key (at, end, &length);
      g_assert_nonnull (at);
      skip_children (child, at, end);
      at = safeguard_json_skip_value (at, end);
      g_assert_true (at < end);
      g_assert_cmpint (*at, ==, child->next != NULL ? ',' : child->key != NULL ? '}' : ']');
    }
}

static void
show (const char *text, gsize size)
{
  g_autofree char *ended = g_strndup (text, size);
  g_autofree char *shown = safeguard_shown_text (ended);
  g_autofree char *again = safeguard_shown_text (shown);

  g_assert_true (g_utf8_validate (shown, -1, NULL));
  g_assert_cmpstr (shown, ==, again);
  for (const char *c = shown; *c != '\0'; c = g_utf8_next_char (c))
    g_assert_false (g_unichar_iscntrl (g_utf8_get_char (c)));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  const char *text = (const char *)data;
  g_autoptr (SafeguardDocument) document = safeguard_document_new ("fuzz.json");
  g_autoptr (GError) error = NULL;
  SafeguardJsonFailure failure = {0};

  show (text, size);
  if (size > 0)
    {
      scan (text, text + size, SAFEGUARD_STRING_ON_ONE_LINE);
      scan (text, text + size, SAFEGUARD_STRING_ON_ANY_LINES);
      safeguard_json_skip_key (text, text + size, &(gsize){0});
    }
  if (!g_utf8_validate (text, (gssize)size, NULL))
    return 0;
  switch (safeguard_document_read_json (document, text, size, &failure, &error))
    {
    case SAFEGUARD_JSON_READ:
      g_assert_no_error (error);
      /* A builder takes no value by itself. */
      if (safeguard_document_get_root (document)->kind != SAFEGUARD_NODE_SCALAR)
        {
          gboolean is_map = document->root->kind == SAFEGUARD_NODE_MAP;

          write_and_read (document);
          skip_children (document->root, memchr (text, is_map ? '{' : '[', size), text + size);
        }
      break;
    case SAFEGUARD_JSON_REFUSED:
      g_assert_true (error != NULL && error->domain == SAFEGUARD_ERROR);
      break;
    case SAFEGUARD_JSON_NONE:
      g_assert_no_error (error);
      g_assert_nonnull (failure.problem);
      g_assert_cmpuint (failure.offset, <=, size);
      g_assert_cmpuint (failure.line, >, 0);
      break;
    }

  return 0;
}
