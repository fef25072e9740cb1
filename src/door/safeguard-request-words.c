/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-private.h"

#include <string.h>

#include "safeguard-case-words-private.h"
#include "safeguard-checked-input-private.h"
#include "safeguard-concern-private.h"
#include "safeguard-document-json-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-note-private.h"
#include "safeguard-reporter-private.h"

/* What a record says in people's own words, as facts of the policy. */

/* More than anybody reads of one answer. */
#define MOST_TAKEN 100

void
safeguard_request_tell_taken (SafeguardRequest *request, GPtrArray *taken)
{
  if (request->taken->len < MOST_TAKEN)
    g_ptr_array_add (request->taken, g_ptr_array_ref (taken));
}

gboolean
safeguard_request_add_said (SafeguardRequest *request,
                            const char *said,
                            SafeguardCase *record,
                            GError **error)
{
  g_autoptr (GPtrArray) taken = NULL;
  g_autoptr (GError) failure = NULL;

  /* A program is told of "negelct"; from a person it counts rather than being left out. */
  if (!safeguard_case_add_said (record, said, &taken, &failure)
      && (!request->spares || strpbrk (said, "- ") != NULL
          || (taken = safeguard_case_take_words (record, said, NULL)) == NULL))
    {
      /* Words that are left out are still a note, unless they are a misspelt id. */
      if (request->spares
          && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_FACT)
          && (strchr (said, ' ') != NULL || strchr (said, '-') == NULL))
        {
          safeguard_case_add_unread_note (record);
          safeguard_checked_input_keep_note (record, said);
        }
      g_propagate_error (error, g_steal_pointer (&failure));
      return FALSE;
    }
  if (taken != NULL)
    {
      safeguard_request_tell_taken (request, taken);
      safeguard_checked_input_keep_note (record, said);
    }

  return TRUE;
}

gboolean
safeguard_request_set_reporter (SafeguardCase *record, const char *role, GError **error)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (record->facts);
  int fact = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_REPORTER);
  g_autoptr (GError) failure = NULL;

  /* A pack's own value comes before our names for the same role. */
  if (safeguard_case_set_choice (record, SAFEGUARD_FACT_REPORTER, role, NULL)
      || safeguard_case_set_choice (record, SAFEGUARD_FACT_REPORTER,
                                    safeguard_reporter_understand (role), &failure))
    return TRUE;
  /* Older packs do not have every role. */
  if (SAFEGUARD_IS_CONCERN (record) && safeguard_reporter_is_known (role)
      && !g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_CONTRADICTION))
    {
      SAFEGUARD_CONCERN (record)->reporter = safeguard_reporter_understand (role);
      return TRUE;
    }

  const SafeguardFactDeclaration *declared
      = fact != SAFEGUARD_NO_FACT ? safeguard_vocabulary_get_fact (vocabulary, (guint)fact) : NULL;

  if (declared == NULL || declared->type != SAFEGUARD_FACT_CHOICE
      || !g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return FALSE;
    }

  g_autofree char *roles = g_strjoinv (", ", (char **)declared->values);

  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                       safeguard_issue_get_nearest (safeguard_error_peek_issue (failure)),
                       "the role is not recognised. The choices are: %s", roles);
  safeguard_error_set_remedy (error, "Use one of the listed values.");

  return FALSE;
}

/* --- forms and exports */

/* "Domestic abuse", "domesticAbuse" and "DOMESTIC_ABUSE" as words. (transfer full) */
static char *
divide_heading (const char *heading)
{
  GString *text = g_string_new (NULL);

  for (const char *c = heading; *c != '\0'; c++)
    {
      if (c > heading && g_ascii_isupper (*c) && g_ascii_islower (c[-1]))
        g_string_append_c (text, ' ');
      g_string_append_c (text, *c == '_' ? ' ' : *c);
    }

  return g_string_free (text, FALSE);
}

static gboolean
take_text (SafeguardRequest *request, const char *text, SafeguardCase *record)
{
  g_autoptr (GPtrArray) taken = safeguard_case_take_words (record, text, NULL);

  if (taken != NULL)
    {
      safeguard_request_tell_taken (request, taken);
      safeguard_checked_input_keep_note (record, text);
    }

  /* A box in which nothing is understood is reported as left out, however long it is. */
  return taken != NULL && taken->len > 0;
}

static gboolean
take_value (SafeguardRequest *request,
            const char *heading,
            const SafeguardNode *value,
            SafeguardCase *record)
{
  /* A code means something under its heading only: "factors", "3A". */
  g_autofree char *text
      = value->kind == SAFEGUARD_NODE_SCALAR ? g_strconcat (heading, " ", value->text, NULL) : NULL;

  return text != NULL && take_text (request, text, record);
}

/* "Is the child safe?": "no" says that the child is not safe. (transfer full); NULL: it says of
 * nothing good that it is not so. */
static char *
deny_heading (const char *heading)
{
  static const char *const good[] = {"safe", "breathing",  "conscious", "awake", "well",
                                     "fed",  "responsive", "ok",        "okay",  "alright"};
  g_auto (GStrv) words = g_strsplit_set (heading, " ?", -1);
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean is_denied = FALSE;

  for (guint i = 0; words[i] != NULL; i++)
    {
      gboolean is_good = FALSE;

      for (guint j = 0; j < G_N_ELEMENTS (good); j++)
        is_good = is_good || g_ascii_strcasecmp (words[i], good[j]) == 0;
      g_string_append_printf (text, "%s%s ", is_good ? "not " : "", words[i]);
      is_denied = is_denied || is_good;
    }

  return is_denied ? g_string_free (g_steal_pointer (&text), FALSE) : NULL;
}

gboolean
safeguard_request_take_box (SafeguardRequest *request,
                            const SafeguardNode *box,
                            SafeguardCase *record)
{
  g_autofree char *heading = divide_heading (box->key);
  gboolean taken = FALSE;
  int answer;

  if (box->kind == SAFEGUARD_NODE_SCALAR && safeguard_request_read_flag (box->text, &answer))
    {
      g_autoptr (GPtrArray) meant = safeguard_words_read (heading);
      g_autofree char *denied = answer == 0 ? deny_heading (heading) : NULL;

      if (denied != NULL)
        return take_text (request, denied, record);

      /* A box that is not ticked says that nobody ticked it. */
      if (answer != 1)
        return meant->len > 0;

      return (meant->len > 0
              || safeguard_vocabulary_understand (safeguard_facts_get_vocabulary (record->facts),
                                                  heading)
                     != SAFEGUARD_NO_FACT)
             && safeguard_request_add_said (request, heading, record, NULL);
    }
  if (box->kind == SAFEGUARD_NODE_SCALAR)
    return take_value (request, heading, box, record);
  if (box->kind == SAFEGUARD_NODE_LIST)
    SAFEGUARD_NODE_FOREACH (value, box)
      {
        if (!take_value (request, heading, value, record))
          return FALSE;
        taken = TRUE;
      }

  return taken;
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
  gsize length;
  const char *text = g_bytes_get_data (beside->bytes, &length);
  g_autofree char *decoded = NULL;

  /* One word is no note. */
  if (text == NULL || g_strstr_len (text, (gssize)length, " ") == NULL
      || safeguard_json_is_likely (text, length)
      || !safeguard_encoding_decode (beside->name, &text, &length, &decoded, NULL))
    return NULL;

  g_autofree char *note = g_strndup (text, length);

  return safeguard_document_write_record (beside->name, write_note, note, NULL);
}

/* "boy", "mum's boyfriend": who is spoken of, beside something that says what happened. */
static gboolean
says_nothing (const SafeguardTaken *taken, const GPtrArray *all)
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
  if (taken->or_else != NULL)
    safeguard_json_add_text (builder, "or_else", taken->or_else);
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
        if (!says_nothing (g_ptr_array_index (texts, j), texts))
          write_taken (g_ptr_array_index (texts, j), builder);
    }
  safeguard_json_end_array (builder);
}
