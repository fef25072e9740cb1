/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Searches a rejected request, or a file that could not be used, for a report of immediate danger.
 */
#include "safeguard-loader-internal.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-catalogue-dangers-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-document-json-private.h"
#include "safeguard-document-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-reading-switch-private.h"

void
safeguard_danger_words_clear (SafeguardDangerWords *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->collected); i++)
    if (self->collected[i] != 0)
      safeguard_vocabulary_unref ((SafeguardVocabulary *)self->collected[i]);
}

const SafeguardVocabulary *
safeguard_danger_words_get (SafeguardDangerWords *self, gboolean allows_reading)
{
  /* Newer packs than those that are pinned know more words for it. */
  SafeguardCatalogue *newest = safeguard_catalogue_peek_newest (self->catalogue);

  if (g_once_init_enter (&self->collected[allows_reading]))
    {
      SafeguardVocabulary *words
          = safeguard_danger_collect_words (newest != NULL ? newest : self->catalogue);

      safeguard_vocabulary_set_allows_reading (words, allows_reading);
      g_once_init_leave (&self->collected[allows_reading], (gsize)words);
    }

  return (const SafeguardVocabulary *)self->collected[allows_reading];
}

static const SafeguardVocabulary *
get_words (const SafeguardDangerSearch *self)
{
  return safeguard_danger_words_get (
      self->words, safeguard_request_allows_reading (self->request, self->words->catalogue));
}

static SafeguardMoment
find_now (const SafeguardDangerSearch *self)
{
  const SafeguardDocument *request = self->request;
  static const char *const keys[] = {"now", "today", "at"};
  SafeguardMoment now;

  for (guint i = 0; request != NULL && i < G_N_ELEMENTS (keys); i++)
    {
      const char *text = safeguard_node_say (safeguard_document_get_root (request), keys[i]);

      if (text != NULL && safeguard_moment_parse (text, NULL, &now, NULL))
        return safeguard_moment_from_instant (safeguard_moment_end (&now));
    }

  return self->now;
}

static gboolean
is_record (const SafeguardNode *node)
{
  return safeguard_node_get (node, SAFEGUARD_RECORD_FORMAT_KEY) != NULL;
}

static gboolean
is_record_text (const SafeguardNode *node)
{
  return node->kind == SAFEGUARD_NODE_SCALAR && g_strcmp0 (node->key, "input-text") == 0;
}

static gboolean
contains_record (const SafeguardNode *node)
{
  if (is_record (node)
      || (is_record_text (node) && strstr (node->text, SAFEGUARD_RECORD_FORMAT_KEY) != NULL))
    return TRUE;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (contains_record (child))
      return TRUE;

  return FALSE;
}

static gboolean
search_child (const SafeguardDangerSearch *self, const SafeguardNode *child)
{
  gboolean is_in_request = safeguard_node_get (child->parent, "safeguard-request") != NULL;

  if (is_record_text (child) && child->document == self->request)
    {
      const char *name = safeguard_node_say (child->parent, "input-name");
      g_autoptr (GBytes) bytes = g_bytes_new_static (child->text, strlen (child->text));

      return safeguard_danger_search_file (
          self, &(SafeguardBeside){name != NULL ? name : "input", NULL, bytes});
    }
  /* The record is newer than an earlier result. */
  if (g_strcmp0 (child->key, "earlier") == 0 && !contains_record (child))
    return FALSE;
  /* A request's other strings are options. */
  if (is_in_request && child->kind == SAFEGUARD_NODE_SCALAR
      && !safeguard_danger_is_name (safeguard_danger_words_get (self->words, TRUE), child->key))
    return FALSE;

  return safeguard_danger_search_node (self, child);
}

gboolean
safeguard_danger_search_node (const SafeguardDangerSearch *self, const SafeguardNode *node)
{
  if (node->first != NULL && !is_record (node) && contains_record (node))
    {
      SAFEGUARD_NODE_FOREACH (child, node)
        if (search_child (self, child))
          return TRUE;
      return FALSE;
    }

  const SafeguardVocabulary *words = get_words (self);
  SafeguardAnswer danger
      = safeguard_stored_record_has_danger (node, self->words->catalogue, find_now (self));
  const SafeguardNode *place
      = danger != SAFEGUARD_ANSWER_NO ? safeguard_danger_find (words, node) : NULL;

  if (place == NULL && danger != SAFEGUARD_ANSWER_YES)
    return FALSE;
  safeguard_danger_keep (self->found, words, place != NULL ? place : node);

  return TRUE;
}

static gboolean
search_text (const SafeguardDangerSearch *self,
             const char *name,
             const char *text,
             gsize length,
             const SafeguardDocument *document)
{
  /* JSON with a typo can be valid YAML with another structure. */
  if (document != NULL && (document->written != NULL || !safeguard_json_is_likely (text, length))
      && contains_record (document->root))
    return safeguard_danger_search_node (self, document->root);

  return safeguard_danger_read (get_words (self), name, text, length, document, self->found);
}

gboolean
safeguard_danger_search_file (const SafeguardDangerSearch *self, const SafeguardBeside *file)
{
  gsize length;
  g_autoptr (GBytes) bytes = safeguard_loader_read_file (file->path, file->bytes);
  const char *text = g_bytes_get_data (bytes, &length);

  if (text == NULL)
    return FALSE;

  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record (file->name, text, length, NULL);

  return search_text (self, file->name, text, length, document);
}

gboolean
safeguard_danger_search_too_large (const SafeguardDangerSearch *self, const SafeguardBeside *file)
{
  g_autoptr (GBytes) decoded = safeguard_encoding_decode_bytes (file->name, file->bytes, NULL);
  SafeguardSlice text = safeguard_slice_from_bytes (decoded != NULL ? decoded : file->bytes);

  return safeguard_danger_read_too_large (get_words (self), file->name, text.start, text.length,
                                          self->found);
}

gboolean
safeguard_danger_search_request (const SafeguardDangerSearch *self, const char *text, gsize length)
{
  return search_text (self, "request", text, length, self->request);
}

gboolean
safeguard_request_allows_reading (const SafeguardDocument *request, SafeguardCatalogue *catalogue)
{
  const SafeguardNode *root = request != NULL ? request->root : NULL;
  const char *names[] = {safeguard_node_say (root, "policy"), safeguard_node_say (root, "area"),
                         safeguard_node_say (safeguard_node_get (root, "input"), "area")};
  const char *area = NULL;

  for (guint i = 0; area == NULL && i < G_N_ELEMENTS (names); i++)
    area = names[i];

  return safeguard_catalogue_allows_reading (catalogue, area);
}
