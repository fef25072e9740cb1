/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-error-danger-private.h"

#include <string.h>

#include "safeguard-danger-private.h"
#include "safeguard-document-private.h"
#include "safeguard-phrase-private.h"

static SafeguardVocabulary *
collect_words (SafeguardArea *area)
{
  return safeguard_danger_collect_words (safeguard_area_peek_catalogue (area));
}

static gboolean
text_has_danger (const SafeguardVocabulary *words, const char *text, const SafeguardDocument *read)
{
  g_auto (SafeguardDanger) danger = {0};

  return safeguard_danger_read (words, "input", text, strlen (text), read, &danger);
}

static gboolean
fields_have_danger (const SafeguardVocabulary *words,
                    GVariant *fields,
                    const SafeguardDocument *read)
{
  if (read != NULL)
    return safeguard_danger_find (words, safeguard_document_get_root (read)) != NULL;

  g_autofree char *text = fields != NULL ? g_variant_print (fields, FALSE) : NULL;

  /* Without its angle brackets, a printed variant looks like JSON. */
  return text != NULL && text_has_danger (words, g_strdelimit (text, "<>", ' '), NULL);
}

static void
finish_message (GError **error, gboolean is_danger)
{
  /* A line break in a key must not look like the end of the advice. */
  g_strdelimit ((*error)->message, "\r\n", ' ');
  if (is_danger)
    g_prefix_error (error, "%s\n", safeguard_phrase ("danger-named"));
}

void
safeguard_error_add_event_danger (GError **error,
                                  SafeguardArea *area,
                                  const char *type,
                                  GVariant *fields,
                                  const SafeguardDocument *read)
{
  if (error == NULL)
    return;

  g_autoptr (SafeguardVocabulary) words = collect_words (area);
  gboolean is_danger_type
      = type != NULL && g_utf8_validate (type, -1, NULL) && safeguard_danger_is_name (words, type);

  finish_message (error, is_danger_type || fields_have_danger (words, fields, read));
}

void
safeguard_error_add_record_danger (GError **error, SafeguardArea *area, const char *text)
{
  if (error == NULL)
    return;

  g_autoptr (SafeguardVocabulary) words = collect_words (area);
  g_autoptr (SafeguardDocument) read
      = safeguard_document_read_record ("record", text, strlen (text), NULL);

  finish_message (error, text_has_danger (words, text, read));
}
