/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a record's notes as the policy's facts. */
#include "safeguard-request-private.h"

#include <string.h>

#include "safeguard-case-words-private.h"
#include "safeguard-document-json-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-note-private.h"

/* Nobody would read more than this in one answer. */
#define MAX_TAKEN 100

void
safeguard_request_tell_taken (SafeguardRequest *request, GPtrArray *taken)
{
  if (request->taken->len < MAX_TAKEN)
    g_ptr_array_add (request->taken, g_ptr_array_ref (taken));
}

gboolean
safeguard_request_is_told (const SafeguardNode *node)
{
  static const char *const keys[]
      = {"present",  "absent",   "facts", "events",   "judgements", "date", "id", "kind",
         "rejected", "reporter", "aware", "notified", "score",      "at",   NULL};

  if (node->key == NULL || node->kind != SAFEGUARD_NODE_SCALAR || g_strv_contains (keys, node->key)
      || strchr (node->text, ' ') == NULL || safeguard_danger_is_denied (node->text))
    return FALSE;

  g_autofree char *text = g_strconcat (node->key, ": ", node->text, NULL);
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    if (((SafeguardTaken *)g_ptr_array_index (taken, i))->meaning->leads_to
        >= SAFEGUARD_LEADS_TO_SIGN)
      return TRUE;

  return FALSE;
}

static void
write_note (gpointer note, SafeguardJson *record)
{
  safeguard_json_begin_object (record);
  safeguard_json_begin_list (record, "present");
  safeguard_json_put_text (record, note);
  safeguard_json_end_array (record);
  safeguard_json_end_object (record);
}

SafeguardDocument *
safeguard_request_read_note (const SafeguardBeside *beside)
{
  g_autoptr (GBytes) decoded = safeguard_encoding_decode_bytes (beside->name, beside->bytes, NULL);
  g_autofree char *note = decoded != NULL ? safeguard_encoding_dup_string (decoded) : NULL;

  /* A single word is not a note. */
  if (note == NULL || strchr (note, ' ') == NULL || safeguard_json_is_likely (note, strlen (note)))
    return NULL;

  return safeguard_document_write_record (beside->name, write_note, note, NULL);
}

/* Words such as "boy" or "mum's boyfriend" only say who another entry is about. */
static gboolean
only_names_person (const SafeguardTaken *taken, const GPtrArray *all)
{
  if (strcmp (taken->meaning->id, "age") == 0)
    return all->len > 1 && safeguard_words_read_age (taken->words) < 0;
  for (guint i = 0; i < all->len && strcmp (taken->meaning->id, "known") == 0; i++)
    if (((SafeguardTaken *)g_ptr_array_index (all, i))->meaning->fact != NULL)
      return TRUE;

  return FALSE;
}

static void
write_taken (const SafeguardTaken *taken, SafeguardJson *builder)
{
  static const char *const said[]
      = {"present", "denied", "past", "doubted", "doubtful", "of-something-else"};

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "words", taken->words);
  safeguard_json_add_text (builder, "for", taken->meaning->name);
  safeguard_json_add_text (builder, "fact", taken->meaning->fact);
  safeguard_json_add_text (builder, "said", said[taken->said]);
  safeguard_json_add_optional_text (builder, "or_else", taken->or_else);
  safeguard_json_end_object (builder);
}

static void
write_note_event (const SafeguardNoteEvent *event, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "words", event->words);
  safeguard_json_add_text (builder, "for", event->meaning);
  safeguard_json_add_text (builder, "fact", NULL);
  safeguard_json_add_text (builder, "said", "present");
  safeguard_json_add_text (builder, "event", event->type);
  safeguard_json_end_object (builder);
}

void
safeguard_request_write_taken (const SafeguardRequest *request, SafeguardJson *builder)
{
  g_autoptr (GSList) events = NULL;

  for (guint i = request->note_events != NULL ? request->note_events->len : 0; i > 0; i--)
    if (((SafeguardNoteEvent *)g_ptr_array_index (request->note_events, i - 1))->words != NULL)
      events = g_slist_prepend (events, g_ptr_array_index (request->note_events, i - 1));
  if (request->taken == NULL || (request->taken->len == 0 && events == NULL))
    return;
  safeguard_json_begin_list (builder, "taken");
  for (const GSList *event = events; event != NULL; event = event->next)
    write_note_event (event->data, builder);
  for (guint i = 0; i < request->taken->len; i++)
    {
      const GPtrArray *texts = g_ptr_array_index (request->taken, i);

      for (guint j = 0; j < texts->len; j++)
        if (!only_names_person (g_ptr_array_index (texts, j), texts))
          write_taken (g_ptr_array_index (texts, j), builder);
    }
  safeguard_json_end_array (builder);
}
