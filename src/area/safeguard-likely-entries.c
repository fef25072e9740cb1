/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the few events, fields or choices that a rejected entry probably meant. */
#include "safeguard-area-internal.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-refusal-words-private.h"

/* The rest of the list is for the usual events, in case every match is wrong. */
#define MAX_MATCHES 5
/* This limits the work for a very large event. */
#define MAX_GIVEN 12
/* Every word of a name matches, at least as a synonym. */
#define GOOD_MATCH 0.8

/* What counts for an event. A typed word that is in its name counts for between 1 and 2. */
#define WEIGHT_OF_GUESS 1.5
#define WEIGHT_OF_FIELD_AS_TYPE 0.9
#define WEIGHT_OF_USUAL 0.5
#define WEIGHT_OF_WORD_IN_FIELDS 0.4
#define WEIGHT_OF_FITTING_FIELD 0.2
#define WEIGHT_OF_NEGATIVE (-0.4)
#define WEIGHT_OF_LENGTH (-0.05)
/* This is less than any match, so it only fills the list. */
#define WEIGHT_OF_USUAL_FIELD 0.05

/* Appends to @out the @items with the highest scores above 0, until it has @max. Of two with the
 * same score, the earlier comes first. */
static void
take_best (GPtrArray *out, const GPtrArray *items, double *scores, guint max)
{
  while (out->len < max && items->len > 0)
    {
      guint best = 0;

      for (guint i = 1; i < items->len; i++)
        if (scores[i] > scores[best])
          best = i;
      if (scores[best] <= 0)
        return;
      scores[best] = 0;
      if (!g_ptr_array_find (out, items->pdata[best], NULL))
        g_ptr_array_add (out, items->pdata[best]);
    }
}

/* The first of the @given fields, or NULL if there are none to compare. */
static const SafeguardNode *
get_first_given (const SafeguardNode *given)
{
  return given != NULL && given->n_children <= MAX_GIVEN ? given->first : NULL;
}

/* --- fields */

/* The date has a default. */
static gboolean
is_needed (const SafeguardField *field)
{
  return (field->is_required || field->is_asked) && !g_str_equal (field->name, "at");
}

guint
safeguard_fields_count_shown (const SafeguardFields *fields)
{
  guint n = 0;

  for (guint i = 0; i < fields->fields->len; i++)
    n += safeguard_field_is_shown (fields->fields->pdata[i]);

  return n;
}

/* The field that @name probably means, or NULL. */
static const SafeguardField *
find_like (const SafeguardFields *fields, const char *name)
{
  const SafeguardField *found = safeguard_fields_find (fields, name);
  double best = GOOD_MATCH;

  if (found != NULL)
    return safeguard_field_is_shown (found) ? found : NULL;
  for (guint i = 0; i < fields->fields->len; i++)
    {
      const SafeguardField *field = fields->fields->pdata[i];
      double match
          = safeguard_field_is_shown (field) ? safeguard_name_match (name, field->name, NULL) : 0;

      if (match > best && !safeguard_name_is_opposite (name, field->name, NULL))
        {
          found = field;
          best = match;
        }
    }

  return found;
}

/* The fields that the names in @given probably mean. (transfer container) */
static GPtrArray *
list_like (const SafeguardFields *fields, const SafeguardNode *given)
{
  GPtrArray *like = g_ptr_array_new ();

  for (const SafeguardNode *value = get_first_given (given); value != NULL; value = value->next)
    {
      const SafeguardField *field = find_like (fields, value->key);

      if (field != NULL)
        g_ptr_array_add (like, (gpointer)field);
    }

  return like;
}

/* The field that the entry names in place of a type of event, as in "consent", or NULL. */
static const SafeguardField *
find_named (const SafeguardTypedEntry *entry, const SafeguardFields *fields)
{
  const SafeguardField *field = find_like (fields, entry->type);

  return field != NULL && field->choices != NULL ? field : NULL;
}

static const SafeguardNode *
get_usual (const SafeguardTypedEntry *entry)
{
  return safeguard_node_get (safeguard_entry_names_get ("usual"), entry->kind);
}

GPtrArray *
safeguard_likely_main_fields (const SafeguardTypedEntry *entry, const SafeguardFields *fields)
{
  const SafeguardNode *usual = safeguard_node_get (get_usual (entry), fields->type);
  const SafeguardField *named = find_named (entry, fields);
  g_autoptr (GPtrArray) like = list_like (fields, entry->given);
  gboolean has_own_fact = named != NULL && g_str_equal (fields->type, SAFEGUARD_EVENT_FACTS);
  GPtrArray *shown = g_ptr_array_new ();

  for (guint i = 0; i < fields->fields->len; i++)
    {
      const SafeguardField *field = fields->fields->pdata[i];
      gboolean is_usual = !has_own_fact && safeguard_node_list_has (usual, field->name);
      gboolean was_meant = field == named || g_ptr_array_find (like, field, NULL);

      if (safeguard_field_is_shown (field) && (is_needed (field) || is_usual || was_meant))
        g_ptr_array_add (shown, (gpointer)field);
    }

  return shown;
}

/* The best match of @field for one of the unknown fields in @given, or for its value. */
static double
match_unknown (const SafeguardFields *fields,
               const SafeguardField *field,
               const SafeguardNode *given)
{
  double best = 0;

  for (const SafeguardNode *value = get_first_given (given); value != NULL; value = value->next)
    {
      if (safeguard_fields_find (fields, value->key) != NULL)
        continue;

      double by_name = safeguard_name_match (value->key, field->name, field->title);
      double by_value = safeguard_name_match (value->text, field->name, NULL);

      best = MAX (best, MAX (by_name, by_value * GOOD_MATCH));
    }

  return best;
}

GPtrArray *
safeguard_likely_fields (const SafeguardFields *fields, const SafeguardNode *given)
{
  g_autofree double *scores = g_new0 (double, fields->fields->len);
  GPtrArray *likely = g_ptr_array_new ();

  for (guint i = 0; i < fields->fields->len; i++)
    {
      const SafeguardField *field = fields->fields->pdata[i];

      if (!safeguard_field_is_shown (field))
        continue;
      scores[i] = (is_needed (field) ? 2 : 1) + match_unknown (fields, field, given);
      if (safeguard_node_list_has (safeguard_entry_names_get ("usual-fields"), field->name))
        scores[i] += WEIGHT_OF_USUAL_FIELD;
    }
  take_best (likely, fields->fields, scores, SAFEGUARD_MAX_SUGGESTIONS);

  return likely;
}

/* --- choices */

GPtrArray *
safeguard_likely_choices (const SafeguardField *field, const char *typed, const char *first)
{
  g_autofree double *scores = g_new0 (double, field->choices->len);
  GPtrArray *likely = g_ptr_array_new ();

  for (guint i = 0; i < field->choices->len; i++)
    {
      const char *id = field->choices->pdata[i];

      scores[i] = (g_strcmp0 (id, first) == 0 ? 3 : 1)
                  + safeguard_name_match (typed, id, field->choice_titles->pdata[i]);
    }
  take_best (likely, field->choices, scores, SAFEGUARD_MAX_SUGGESTIONS);

  return likely;
}

/* --- events */

/* Adds @weight to the score of each event that has one of the keywords of @text. A word counts for
 * less if many events have it. @ids and @labels have the words of each event. */
static void
score_words (
    double *scores, const GPtrArray *ids, const GPtrArray *labels, const char *text, double weight)
{
  g_auto (GStrv) words = safeguard_name_list_keywords (text);
  g_autofree double *matches = g_new (double, ids->len);

  for (char **word = words; *word != NULL; word++)
    {
      guint n_matches = 0;

      for (guint i = 0; i < ids->len; i++)
        {
          matches[i] = safeguard_word_match (*word, ids->pdata[i], labels->pdata[i]);
          n_matches += matches[i] > 0;
        }
      for (guint i = 0; i < ids->len; i++)
        scores[i] += weight * matches[i] * (1 + 2.0 / (n_matches + 1));
    }
}

/* Whether a field's name or value can say which event was meant, as "who=panel" does. */
static gboolean
is_clue (const char *text)
{
  g_auto (GStrv) words = safeguard_name_split (text);
  gboolean is_short = words[0] != NULL && g_strv_length (words) <= 3;

  return is_short && g_ascii_isalpha (*words[0]) && safeguard_word_to_answer (text) < 0
         && safeguard_name_match (text, "at", NULL) <= 0;
}

/* (transfer full) */
static double *
score_matches (const SafeguardTypedEntry *entry, const GPtrArray *all, const char *guess)
{
  SafeguardFields *const *events = (SafeguardFields *const *)all->pdata;
  g_autoptr (GPtrArray) ids = g_ptr_array_new_with_free_func ((GDestroyNotify)g_strfreev);
  g_autoptr (GPtrArray) labels = g_ptr_array_new_with_free_func ((GDestroyNotify)g_strfreev);
  g_auto (GStrv) keywords = safeguard_name_list_keywords (entry->type);
  double *scores = g_new0 (double, all->len);

  for (guint i = 0; i < all->len; i++)
    {
      g_ptr_array_add (ids, safeguard_name_split (events[i]->type));
      g_ptr_array_add (labels, safeguard_name_split (events[i]->title));
    }
  score_words (scores, ids, labels, entry->type, 1);
  for (const SafeguardNode *value = get_first_given (entry->given); value != NULL;
       value = value->next)
    {
      if (is_clue (value->key))
        score_words (scores, ids, labels, value->key, WEIGHT_OF_WORD_IN_FIELDS);
      if (is_clue (value->text))
        score_words (scores, ids, labels, value->text, WEIGHT_OF_WORD_IN_FIELDS);
    }
  for (guint i = 0; i < all->len; i++)
    {
      if (find_named (entry, events[i]) != NULL)
        scores[i] = MAX (scores[i], WEIGHT_OF_FIELD_AS_TYPE * g_strv_length (keywords));
      if (g_strcmp0 (events[i]->type, guess) == 0)
        scores[i] += WEIGHT_OF_GUESS;
      if (scores[i] <= 0)
        continue;

      g_autoptr (GPtrArray) fitting = list_like (events[i], entry->given);

      scores[i] += WEIGHT_OF_FITTING_FIELD * fitting->len
                   + WEIGHT_OF_LENGTH * g_strv_length (ids->pdata[i]);
      if (safeguard_node_get (get_usual (entry), events[i]->type) != NULL)
        scores[i] += WEIGHT_OF_USUAL;
      if (safeguard_name_adds_negative (entry->type, events[i]->type))
        scores[i] += WEIGHT_OF_NEGATIVE;
    }

  return scores;
}

/* The usual events come first, in their own order. Any kind has the events about actions, so they
 * say least about this one. */
static double
score_unmatched (const SafeguardTypedEntry *entry, const SafeguardFields *event)
{
  const SafeguardNode *usual = get_usual (entry);
  double score = SAFEGUARD_MAX_SUGGESTIONS + 2;

  for (const SafeguardNode *one = usual != NULL ? usual->first : NULL; one != NULL; one = one->next)
    {
      if (g_str_equal (one->key, event->type))
        return score;
      score--;
    }

  return safeguard_actions_get_title (event->type) != NULL ? 1 : 2;
}

/* Such an event would otherwise be the only match for "child-at-risk". */
static gboolean
is_unasked_all_clear (const SafeguardTypedEntry *entry, const SafeguardFields *event)
{
  const SafeguardNode *all_clears
      = safeguard_node_get (safeguard_entry_names_get ("all-clears"), entry->kind);

  SAFEGUARD_NODE_FOREACH (listed, all_clears)
    if (g_str_equal (listed->text, event->type))
      return safeguard_name_adds_negative (entry->type, event->type);

  return FALSE;
}

SafeguardFields *
safeguard_likely_find_event (const GPtrArray *events, const char *type)
{
  for (guint i = 0; i < events->len; i++)
    if (g_strcmp0 (((const SafeguardFields *)events->pdata[i])->type, type) == 0)
      return events->pdata[i];

  return NULL;
}

gboolean
safeguard_likely_is_refused (const SafeguardTypedEntry *entry, const char *type)
{
  return g_strcmp0 (type, safeguard_refusal_get_event (TRUE)) == 0
         && safeguard_refusal_read (entry->type) != SAFEGUARD_REFUSAL_NONE;
}

/* The name of the event for an accepted referral does not say so, so it is never offered alone. */
static void
offer_both_outcomes (GPtrArray *likely, const GPtrArray *all)
{
  gpointer accepted = safeguard_likely_find_event (all, safeguard_refusal_get_event (TRUE));
  gpointer refused = safeguard_likely_find_event (all, safeguard_refusal_get_event (FALSE));
  guint place;

  if (refused == NULL || !g_ptr_array_find (likely, accepted, &place)
      || g_ptr_array_find (likely, refused, NULL))
    return;
  g_ptr_array_insert (likely, (int)place + 1, refused);
}

GPtrArray *
safeguard_likely_events (const SafeguardTypedEntry *entry,
                         const GPtrArray *all,
                         const char *first,
                         const char *guess)
{
  g_autoptr (GPtrArray) events = g_ptr_array_new ();
  GPtrArray *likely = g_ptr_array_new ();
  SafeguardFields *note = NULL;
  gboolean is_refused_referral
      = safeguard_refusal_read (entry->type) == SAFEGUARD_REFUSAL_OF_REFERRAL
        && safeguard_likely_find_event (all, safeguard_refusal_get_event (FALSE)) != NULL;

  if (is_refused_referral)
    first = safeguard_refusal_get_event (FALSE);
  for (guint i = 0; i < all->len; i++)
    {
      SafeguardFields *event = all->pdata[i];

      if (g_strcmp0 (event->type, first) == 0)
        g_ptr_array_add (likely, event);
      else if (g_str_equal (event->type, SAFEGUARD_EVENT_NOTE))
        note = event;
      else if (!safeguard_name_is_opposite (entry->type, event->type, event->title)
               && !is_unasked_all_clear (entry, event)
               && !safeguard_likely_is_refused (entry, event->type))
        g_ptr_array_add (events, event);
    }

  g_autofree double *scores = score_matches (entry, events, guess);

  take_best (likely, events, scores, MAX_MATCHES);
  offer_both_outcomes (likely, all);
  for (guint i = 0; i < events->len; i++)
    scores[i] = score_unmatched (entry, events->pdata[i]);
  take_best (likely, events, scores, SAFEGUARD_MAX_SUGGESTIONS - (note != NULL));
  if (note != NULL)
    g_ptr_array_add (likely, note);

  return likely;
}
