/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits the notes that an evaluation has to read, because they were stored without a reading. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-error-parts-private.h"
#include "safeguard-text-private.h"
#include "safeguard-words-private.h"

/* Reading more than both of these takes over 25 seconds. Either alone can be quick. */
#define MAX_UNREAD_BYTES (7 * 1024 * 1024)
#define MAX_UNREAD_WORDS 1000000

/* Returns NULL unless an evaluation would read the text of @event. */
static const char *
get_unread_text (SafeguardEvent *event)
{
  if (!safeguard_event_is_note (event) || safeguard_event_peek_field (event, "reading") != NULL
      || safeguard_text_reading_peek_name (event, "text") != NULL)
    return NULL;

  const char *text = safeguard_event_peek_particular (event, "text");

  return text != NULL && strlen (text) <= SAFEGUARD_WORDS_MAX_LENGTH ? text : NULL;
}

static gboolean
has_too_many (const GPtrArray *events)
{
  gsize n_bytes = 0, n_words = 0;
  const char *text;

  for (guint i = 0; i < events->len; i++)
    if ((text = get_unread_text (events->pdata[i])) != NULL)
      n_bytes += strlen (text);
  for (guint i = 0; n_bytes > MAX_UNREAD_BYTES && n_words <= MAX_UNREAD_WORDS && i < events->len;
       i++)
    if ((text = get_unread_text (events->pdata[i])) != NULL)
      n_words += safeguard_text_count_words (text);

  return n_words > MAX_UNREAD_WORDS;
}

gboolean
safeguard_unread_notes_check (SafeguardAreaRecord *record,
                              SafeguardPolicy *policy,
                              const GPtrArray *events,
                              GError **error)
{
  if (record->kind->has_no_note_limit || !has_too_many (events)
      || !safeguard_text_reading_is_on (policy))
    return TRUE;
  safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_TOO_LARGE, NULL,
      "Check the earlier notes for danger yourself, and split the record into smaller ones.",
      "the record's unread notes are over the limit of %d MiB and %d million words",
      MAX_UNREAD_BYTES >> 20, MAX_UNREAD_WORDS / 1000000);
  if (error == NULL)
    return FALSE;

  g_autofree char *text = safeguard_area_record_to_json (record);

  if (safeguard_record_text_has_danger (record->area, text, TRUE))
    safeguard_error_add_danger (*error);

  return FALSE;
}
