/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stores what the reader found in a note in the note's event, and loads it again. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "safeguard-event-private.h"
#include "safeguard-nick-private.h"
#include "safeguard-note-age-private.h"
#include "safeguard-note-hint-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-readings-private.h"
#include "safeguard-words-neutral-private.h"

/* A shorter text that suggests nothing may be a code or a misspelt sign of harm. */
#define MIN_WORDS 3

/* The stored names of SafeguardLeadsTo. */
static const char *const severities[] = {"none", "help", "need", "sign", "enquiries", "danger"};
/* The stored names of SafeguardNoteNews. */
static const char *const news_names[]
    = {"unknown", "routine", "concern", "incident", "possible-emergency", "emergency"};

static const char *
get_text (const SafeguardNode *map, const char *name, const char *otherwise)
{
  const char *text = safeguard_node_say (map, name);

  return text != NULL ? text : otherwise;
}

static void
add_one (SafeguardNotes *notes,
         const SafeguardVocabulary *vocabulary,
         SafeguardMeaning meaning,
         SafeguardMention said,
         const char *words)
{
  static const SafeguardNoteTraits no_traits = {FALSE, SAFEGUARD_EMERGENCY_SERVICE_NONE, FALSE};
  SafeguardTaken one = {.meaning = &meaning,
                        .said = said == SAFEGUARD_MENTION_STATED   ? SAFEGUARD_SAID_PRESENT
                                : said == SAFEGUARD_MENTION_DENIED ? SAFEGUARD_SAID_DENIED
                                                                   : SAFEGUARD_SAID_DOUBTED,
                        .words = (char *)words};
  const GPtrArray taken = {(gpointer[]){&one}, 1};

  safeguard_notes_add (notes, vocabulary, &taken, &no_traits);
}

/* Adds what a note says apart from its suggestions. */
static void
add_hints (SafeguardNotes *notes,
           const SafeguardVocabulary *vocabulary,
           const SafeguardNotes *from,
           const char *words)
{
  gboolean is_understood = notes->is_understood || from->is_understood;
  const GPtrArray nothing = {NULL, 0};

  safeguard_notes_add (notes, vocabulary, &nothing, &from->traits);
  add_one (notes, vocabulary,
           (SafeguardMeaning){
               .name = from->hint_name, .leads_to = from->hint, .is_abuse = from->hints_at_abuse},
           SAFEGUARD_MENTION_STATED, words);
  notes->doubts_harm |= from->doubts_harm;
  notes->is_understood = is_understood;
  if (notes->age < 0)
    notes->age = from->age;
}

void
safeguard_stored_note_merge (SafeguardNotes *all,
                             const SafeguardVocabulary *vocabulary,
                             const SafeguardNotes *note,
                             const SafeguardNotes *hints)
{
  for (guint i = 0; i < note->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = note->suggestions->pdata[i];

      add_one (all, vocabulary,
               (SafeguardMeaning){.id = one->fact,
                                  .name = one->name,
                                  .leads_to = one->leads_to,
                                  .fact = one->fact,
                                  .is_abuse = one->is_abuse},
               one->said, one->words);
    }
  add_hints (all, vocabulary, hints, safeguard_notes_get_hint_words (hints));
}

/* --- reading the text */

static int
find_flag (const SafeguardVocabulary *vocabulary, const char *name)
{
  int fact = safeguard_vocabulary_understand (vocabulary, name);

  return fact != SAFEGUARD_NO_FACT
                 && safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type
                        == SAFEGUARD_FACT_FLAG
             ? fact
             : SAFEGUARD_NO_FACT;
}

static gboolean
has_enough_words (const char *text)
{
  guint n_words = 0;

  for (const char *c = text; *c != '\0' && n_words < MIN_WORDS; c++)
    n_words += !g_ascii_isspace (*c) && (c == text || g_ascii_isspace (c[-1]));

  return n_words >= MIN_WORDS;
}

static gboolean
is_clear (const char *text, const GPtrArray *taken)
{
  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (strcmp (one->meaning->id, "age") != 0 || (one->is_all && !g_ascii_isdigit (*text)))
        return TRUE;
    }

  g_autofree char *neutral = safeguard_words_dup_neutral (text);

  return has_enough_words (neutral);
}

/* A text that is the name of a fact states that fact. Raises @news unless it is NULL. Returns FALSE
 * if the text is unclear. */
static gboolean
read_part (SafeguardNotes *notes,
           const SafeguardVocabulary *vocabulary,
           const char *text,
           gpointer owner,
           SafeguardNoteNews *news)
{
  SafeguardNoteReading reading = safeguard_readings_read (owner, text);
  SafeguardNoteNews own = reading.news;
  SafeguardNoteTraits traits = reading.traits;
  g_autoptr (GPtrArray) taken = reading.taken;
  int fact = find_flag (vocabulary, text);
  int age = notes->age < 0 ? safeguard_words_read_age (text) : -1;

  if (fact != SAFEGUARD_NO_FACT)
    {
      g_autofree char *name = safeguard_vocabulary_name_fact (vocabulary, (guint)fact);

      g_ptr_array_unref (taken);
      taken = safeguard_words_take_as_name (text, safeguard_vocabulary_get_ids (vocabulary)[fact],
                                            name);
      traits.is_plain_danger
          = ((SafeguardTaken *)taken->pdata[0])->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER;
      own = MAX (own, traits.is_plain_danger ? SAFEGUARD_NEWS_EMERGENCY : SAFEGUARD_NEWS_CONCERN);
    }
  if (news != NULL)
    *news = MAX (*news, own);
  safeguard_notes_add (notes, vocabulary, taken, &traits);
  if (age >= 0 && age <= safeguard_vocabulary_get_max_note_age (vocabulary))
    notes->age = age;

  return is_clear (text, taken);
}

/* The items of a list that starts with a fact, such as "neglect, overdose". Returns NULL for any
 * other text. (transfer full) */
static char **
split_list (const SafeguardVocabulary *vocabulary, const char *text)
{
  g_autofree char *whole = g_strstrip (g_strdup (text));
  g_auto (GStrv) items = g_strsplit_set (whole, ",;\n", -1);

  return items[0] != NULL && items[1] != NULL
                 && find_flag (vocabulary, g_strstrip (items[0])) != SAFEGUARD_NO_FACT
             ? g_steal_pointer (&items)
             : NULL;
}

/* A list is also read item by item. Returns FALSE if any of the text is unclear. */
static gboolean
read_text (SafeguardNotes *notes,
           const SafeguardVocabulary *vocabulary,
           const char *text,
           gpointer owner,
           SafeguardNoteNews *news)
{
  g_autofree char *whole = g_strstrip (g_strdup (text));
  g_auto (GStrv) items = split_list (vocabulary, text);
  gboolean clear = read_part (notes, vocabulary, whole, owner, news);

  if (items == NULL)
    return clear;
  for (char **item = items; *item != NULL; item++)
    if (*g_strstrip (*item) != '\0')
      clear &= read_part (notes, vocabulary, *item, owner, news);

  return clear;
}

gboolean
safeguard_stored_note_check (const char *field, const char *text, GError **error)
{
  return strlen (text) <= SAFEGUARD_WORDS_MAX_LENGTH
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, field,
                                               "Split it into shorter notes.",
                                               "the note is longer than %d bytes, so it was not "
                                               "read. If a child is in danger, call 999",
                                               SAFEGUARD_WORDS_MAX_LENGTH);
}

SafeguardLeadsTo
safeguard_stored_note_find_highest (const SafeguardNotes *note)
{
  SafeguardLeadsTo highest = note->hint;

  for (guint i = 0; i < note->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = note->suggestions->pdata[i];

      if (one->said == SAFEGUARD_MENTION_STATED)
        highest = MAX (highest, one->leads_to);
    }

  return highest;
}

/* --- a caller's suggestions */

/* The fact that @item names, or NULL if the library wrote the item. A program can send back the
 * fields that it read. */
static const char *
get_supplied_fact (const SafeguardNode *item)
{
  if (safeguard_node_get (item, "leads-to") != NULL && safeguard_node_get (item, "source") == NULL
      && safeguard_node_get (item, "name") != NULL)
    return NULL;

  const char *fact
      = item->kind == SAFEGUARD_NODE_SCALAR ? item->text : safeguard_node_say (item, "fact");

  return fact != NULL ? fact : "";
}

/* The items of the list `suggested`, or its one value. (transfer container) */
static GPtrArray *
list_supplied (const SafeguardNode *given)
{
  const SafeguardNode *list = safeguard_node_get (given, SAFEGUARD_FIELD_SUGGESTED);
  GPtrArray *items = g_ptr_array_new ();

  if (list != NULL && list->kind == SAFEGUARD_NODE_LIST)
    {
      SAFEGUARD_NODE_FOREACH (item, list)
        if (get_supplied_fact (item) != NULL)
          g_ptr_array_add (items, (gpointer)item);
    }
  else if (list != NULL && get_supplied_fact (list) != NULL)
    g_ptr_array_add (items, (gpointer)list);

  return items;
}

gboolean
safeguard_stored_note_check_supplied (const SafeguardVocabulary *vocabulary,
                                      const SafeguardNode *given,
                                      GError **error)
{
  g_autoptr (GPtrArray) items = list_supplied (given);

  /* With no source, an unknown fact is left out. */
  if (safeguard_node_get (given, SAFEGUARD_FIELD_NOTE_SOURCE) == NULL)
    return TRUE;
  for (guint i = 0; i < items->len; i++)
    if (find_flag (vocabulary, get_supplied_fact (items->pdata[i])) == SAFEGUARD_NO_FACT)
      return safeguard_field_error_with_remedy (
          error, SAFEGUARD_ERROR_UNKNOWN_FACT, SAFEGUARD_FIELD_SUGGESTED,
          "Give a list of fact ids, such as 'neglect'.",
          "suggestion %u is not a fact with a yes or no answer", i + 1);

  return TRUE;
}

/* Adds the suggestions in @given to @note, and raises @news to match. Returns a table from each
 * fact to its source. (transfer container) */
static GHashTable *
add_supplied (SafeguardNotes *note,
              const SafeguardVocabulary *vocabulary,
              const SafeguardNode *given,
              SafeguardNoteNews *news)
{
  g_autoptr (GPtrArray) items = list_supplied (given);
  GHashTable *sources = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    {
      int found = find_flag (vocabulary, get_supplied_fact (items->pdata[i]));

      if (found == SAFEGUARD_NO_FACT)
        continue;

      guint fact = (guint)found;
      const char *id = safeguard_vocabulary_get_ids (vocabulary)[fact];
      g_autofree char *name = safeguard_vocabulary_name_fact (vocabulary, fact);
      g_autoptr (GPtrArray) taken = safeguard_words_take_as_name (id, id, name);
      SafeguardMeaning meaning = *((SafeguardTaken *)taken->pdata[0])->meaning;

      meaning.fact = id;
      add_one (note, vocabulary, meaning, SAFEGUARD_MENTION_STATED, id);
      g_hash_table_insert (sources, (gpointer)id,
                           (gpointer)get_text (given, SAFEGUARD_FIELD_NOTE_SOURCE,
                                               get_text (items->pdata[i], "source", "caller")));
      if (meaning.leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        *news
            = MAX (*news, meaning.leads_to == SAFEGUARD_LEADS_TO_DANGER ? SAFEGUARD_NEWS_EMERGENCY
                                                                        : SAFEGUARD_NEWS_INCIDENT);
    }

  return sources;
}

/* --- the stored form. A member is left out if it is false or has no value. */

static void
write_flag (SafeguardJson *json, const char *name, gboolean value)
{
  if (value)
    safeguard_json_add_boolean (json, name, TRUE);
}

static void
write_suggestion (const SafeguardSuggestion *one, GHashTable *sources, SafeguardJson *json)
{
  const char *source = g_hash_table_lookup (sources, one->fact);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "fact", one->fact);
  safeguard_json_add_text (json, "name", one->name);
  safeguard_json_add_text (json, "words", one->words);
  safeguard_json_add_nick (json, "said", SAFEGUARD_TYPE_MENTION, (int)one->said);
  safeguard_json_add_text (json, "leads-to", severities[one->leads_to]);
  write_flag (json, "abuse", one->is_abuse);
  safeguard_json_add_optional_text (json, "source", source);
  safeguard_json_end_object (json);
}

void
safeguard_stored_note_write (const SafeguardVocabulary *vocabulary,
                             const char *text,
                             const SafeguardNode *given,
                             gpointer owner,
                             SafeguardJson *json)
{
  g_autoptr (SafeguardNotes) note = safeguard_notes_new ();
  SafeguardNoteNews news = text != NULL ? SAFEGUARD_NEWS_UNKNOWN : SAFEGUARD_NEWS_CONCERN;
  gboolean clear = text == NULL || read_text (note, vocabulary, text, owner, &news);
  g_autoptr (GHashTable) sources = add_supplied (note, vocabulary, given, &news);
  gboolean doubts_danger = safeguard_stored_note_find_highest (note) == SAFEGUARD_LEADS_TO_DANGER
                           && news < SAFEGUARD_NEWS_EMERGENCY;

  if (doubts_danger && news > SAFEGUARD_NEWS_ROUTINE)
    news = SAFEGUARD_NEWS_POSSIBLE_EMERGENCY;
  if (text == NULL)
    note->doubts_harm
        = safeguard_word_to_answer (get_text (given, SAFEGUARD_FIELD_NEW_CONCERN, "")) != 0;
  safeguard_json_begin_list (json, SAFEGUARD_FIELD_SUGGESTED);
  for (guint i = 0; i < note->suggestions->len; i++)
    write_suggestion (note->suggestions->pdata[i], sources, json);
  safeguard_json_end_array (json);
  safeguard_json_set_name (json, SAFEGUARD_FIELD_READING);
  safeguard_json_begin_object (json);
  safeguard_json_add_boolean (json, "understood", note->is_understood);
  if (note->hint != SAFEGUARD_LEADS_TO_NONE)
    {
      safeguard_json_add_text (json, "leads-to", severities[note->hint]);
      safeguard_json_add_text (json, "name", note->hint_name);
      safeguard_json_add_text (json, "words", safeguard_notes_get_hint_words (note));
    }
  safeguard_json_add_text (json, "open-case", news_names[news]);
  write_flag (json, "abuse", note->hints_at_abuse);
  write_flag (json, "not-read", text == NULL);
  write_flag (json, "doubts-danger", doubts_danger);
  write_flag (json, "unclear", !clear);
  write_flag (json, "doubts-harm", note->doubts_harm);
  write_flag (json, "plain-danger", note->traits.is_plain_danger);
  write_flag (json, "implicates-family", note->traits.implicates_family);
  if (note->traits.service != SAFEGUARD_EMERGENCY_SERVICE_NONE)
    safeguard_json_add_nick (json, "emergency-service", SAFEGUARD_TYPE_EMERGENCY_SERVICE,
                             (int)note->traits.service);
  if (note->age >= 0)
    safeguard_json_add_integer (json, "age", note->age);
  safeguard_json_end_object (json);
}

static gboolean
get_flag (const SafeguardNode *map, const char *name)
{
  const char *text = safeguard_node_say (map, name);

  return text != NULL && safeguard_word_to_answer (text) == 1;
}

/* A name that this version does not know counts as a sign of harm. */
static SafeguardLeadsTo
get_severity (const SafeguardNode *map)
{
  const char *text = get_text (map, "leads-to", severities[0]);

  for (guint i = 0; i < G_N_ELEMENTS (severities); i++)
    if (strcmp (severities[i], text) == 0)
      return (SafeguardLeadsTo)i;

  return SAFEGUARD_LEADS_TO_SIGN;
}

gboolean
safeguard_stored_note_is_unclear (const SafeguardVocabulary *vocabulary,
                                  const SafeguardNode *fields)
{
  const SafeguardNode *reading = safeguard_node_get (fields, SAFEGUARD_FIELD_READING);
  const char *text = get_text (fields, SAFEGUARD_FIELD_NOTE_TEXT, "");

  if (reading != NULL)
    return get_flag (reading, "unclear");

  g_auto (GStrv) items = split_list (vocabulary, text);
  g_autoptr (SafeguardNotes) note = safeguard_notes_new ();

  return (items != NULL || !has_enough_words (text))
         && !read_text (note, vocabulary, text, NULL, NULL);
}

SafeguardNoteNews
safeguard_stored_note_get_news (const SafeguardNode *fields)
{
  const char *name
      = get_text (safeguard_node_get (fields, SAFEGUARD_FIELD_READING), "open-case", "");

  for (guint i = 0; i < G_N_ELEMENTS (news_names); i++)
    if (news_names[i][0] == name[0] && g_str_equal (news_names[i], name))
      return (SafeguardNoteNews)i;

  return SAFEGUARD_NEWS_UNKNOWN;
}

SafeguardLeadsTo
safeguard_stored_note_get_hint (const SafeguardNode *fields)
{
  return get_severity (safeguard_node_get (fields, SAFEGUARD_FIELD_READING));
}

gboolean
safeguard_note_is_from_child (SafeguardEvent *note)
{
  return get_flag (safeguard_event_peek_payload (note, NULL), SAFEGUARD_FIELD_FROM_CHILD);
}

static int
get_enum (const SafeguardNode *map, const char *name, GType type, int otherwise)
{
  const char *text = safeguard_node_say (map, name), *nick;

  for (int value = 0; text != NULL && (nick = safeguard_nick (type, value)) != NULL; value++)
    if (strcmp (nick, text) == 0)
      return value;

  return otherwise;
}

static void
load_suggestion (SafeguardNotes *note,
                 const SafeguardVocabulary *vocabulary,
                 const SafeguardNode *stored)
{
  const char *fact = safeguard_node_say (stored, "fact");

  if (stored->kind == SAFEGUARD_NODE_SCALAR && find_flag (vocabulary, stored->text) >= 0)
    read_part (note, vocabulary, stored->text, NULL, NULL);
  else if (fact != NULL)
    add_one (note, vocabulary,
             (SafeguardMeaning){.id = fact,
                                .name = get_text (stored, "name", fact),
                                .leads_to = get_severity (stored),
                                .fact = fact,
                                .is_abuse = get_flag (stored, "abuse")},
             get_enum (stored, "said", SAFEGUARD_TYPE_MENTION, SAFEGUARD_MENTION_STATED),
             get_text (stored, "words", ""));
}

static void
load_reading (SafeguardNotes *note,
              const SafeguardVocabulary *vocabulary,
              const SafeguardNode *reading)
{
  gint64 age = -1;
  SafeguardNotes hints = {
      .is_understood = get_flag (reading, "understood"),
      .hint = get_severity (reading),
      .hint_name = (char *)get_text (reading, "name", safeguard_phrase ("note-possible-harm")),
      .hints_at_abuse = get_flag (reading, "abuse"),
      .doubts_harm = get_flag (reading, "doubts-harm"),
      .traits = {get_flag (reading, "plain-danger"),
                 get_enum (reading, "emergency-service", SAFEGUARD_TYPE_EMERGENCY_SERVICE,
                           SAFEGUARD_EMERGENCY_SERVICE_NONE),
                 get_flag (reading, "implicates-family")},
  };

  const char *years = safeguard_node_say (reading, "age");

  if (years != NULL)
    g_ascii_string_to_signed (
        years, 10, 0, MAX (0, safeguard_vocabulary_get_max_note_age (vocabulary)), &age, NULL);
  hints.age = (int)age;
  add_hints (note, vocabulary, &hints, safeguard_node_say (reading, "words"));
}

SafeguardNotes *
safeguard_stored_note_load (const SafeguardVocabulary *vocabulary, const SafeguardNode *fields)
{
  const SafeguardNode *suggested = safeguard_node_get (fields, SAFEGUARD_FIELD_SUGGESTED);
  const SafeguardNode *reading = safeguard_node_get (fields, SAFEGUARD_FIELD_READING);
  gboolean has_list = suggested != NULL && suggested->kind == SAFEGUARD_NODE_LIST;
  SafeguardNotes *note = safeguard_notes_new ();

  if (has_list && reading != NULL && reading->kind == SAFEGUARD_NODE_MAP)
    load_reading (note, vocabulary, reading);
  else
    read_text (note, vocabulary, get_text (fields, SAFEGUARD_FIELD_NOTE_TEXT, ""), NULL, NULL);
  if (has_list)
    SAFEGUARD_NODE_FOREACH (stored, suggested)
      load_suggestion (note, vocabulary, stored);

  return note;
}

SafeguardNotes *
safeguard_stored_note_load_under (SafeguardPolicy *policy,
                                  const SafeguardVocabulary *vocabulary,
                                  const SafeguardNode *fields)
{
  if (safeguard_node_get (fields, SAFEGUARD_FIELD_READING) != NULL
      || safeguard_text_reading_is_on (policy))
    return safeguard_stored_note_load (vocabulary, fields);

  const SafeguardNode *suggested = safeguard_node_get (fields, SAFEGUARD_FIELD_SUGGESTED);
  SafeguardNotes *note = safeguard_notes_new ();

  note->has_text = TRUE;
  if (safeguard_word_to_answer (get_text (fields, SAFEGUARD_FIELD_NEW_CONCERN, "")) != 0)
    add_one (note, vocabulary,
             (SafeguardMeaning){.name = safeguard_phrase ("note-possible-harm"),
                                .leads_to = SAFEGUARD_LEADS_TO_SIGN},
             SAFEGUARD_MENTION_STATED, NULL);
  SAFEGUARD_NODE_FOREACH (stored, suggested)
    load_suggestion (note, vocabulary, stored);

  return note;
}

/* --- open cases */

static void
doubt_danger (SafeguardNotes *note)
{
  for (guint i = 0; i < note->suggestions->len; i++)
    {
      SafeguardSuggestion *one = note->suggestions->pdata[i];

      if (one->said == SAFEGUARD_MENTION_STATED && one->leads_to == SAFEGUARD_LEADS_TO_DANGER)
        one->said = SAFEGUARD_MENTION_DOUBTED;
    }
  if (note->hint == SAFEGUARD_LEADS_TO_DANGER)
    note->hint = SAFEGUARD_LEADS_TO_NONE;
  note->doubts_harm = TRUE;
  note->traits = (SafeguardNoteTraits){.implicates_family = note->traits.implicates_family};
}

/* The suggestions become questions, so that a person can still confirm them. */
static void
doubt_all (SafeguardNotes *note)
{
  for (guint i = 0; i < note->suggestions->len; i++)
    {
      SafeguardSuggestion *one = note->suggestions->pdata[i];

      if (one->said == SAFEGUARD_MENTION_STATED && one->leads_to > SAFEGUARD_LEADS_TO_NONE)
        one->said = SAFEGUARD_MENTION_DOUBTED;
    }
  if (note->hint >= SAFEGUARD_LEADS_TO_SIGN)
    {
      note->doubts_harm = TRUE;
      note->hint = SAFEGUARD_LEADS_TO_NONE;
    }
  note->hints_at_abuse = note->traits.implicates_family = FALSE;
}

void
safeguard_stored_note_apply_news (SafeguardNotes *note,
                                  const SafeguardVocabulary *vocabulary,
                                  const SafeguardNode *fields)
{
  if (get_flag (safeguard_node_get (fields, SAFEGUARD_FIELD_READING), "doubts-danger"))
    doubt_danger (note);

  SafeguardNoteNews news = safeguard_stored_note_get_news (fields);
  SafeguardLeadsTo highest = safeguard_stored_note_find_highest (note);
  SafeguardMeaning hint
      = {.name = safeguard_phrase ("note-possible-harm"), .leads_to = SAFEGUARD_LEADS_TO_SIGN};
  int is_new = safeguard_word_to_answer (get_text (fields, SAFEGUARD_FIELD_NEW_CONCERN, ""));

  /* The writer's "no" outweighs a guess, but not danger or a plain incident. */
  if (news == SAFEGUARD_NEWS_CONCERN && is_new == 0)
    news = SAFEGUARD_NEWS_ROUTINE;
  if (news == SAFEGUARD_NEWS_EMERGENCY)
    hint = (SafeguardMeaning){.name = "danger to the child", .leads_to = SAFEGUARD_LEADS_TO_DANGER};
  if (news >= SAFEGUARD_NEWS_CONCERN && highest < hint.leads_to)
    add_one (note, vocabulary, hint, SAFEGUARD_MENTION_STATED, NULL);
  else if (news == SAFEGUARD_NEWS_ROUTINE && highest < SAFEGUARD_LEADS_TO_DANGER && is_new != 1)
    doubt_all (note);
}
