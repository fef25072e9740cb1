/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the ages that cannot be the child's, such as a parent's. Using one would end the child's
 * work. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-record-private.h"

#define MIN_MOTHERS_AGE 10
#define ADULT_AGE 18
#define MAX_CARE_LEAVER_AGE 25
#define MAX_LIKELY_AGE 110

SafeguardDayNumber
safeguard_concern_count_back (SafeguardDayNumber day, guint age)
{
  GDate date;

  g_date_clear (&date, 1);
  g_date_set_julian (&date, day);
  g_date_subtract_years (&date, age);
  return g_date_get_julian (&date);
}

/* @entry may be NULL. */
static gboolean
has_reached (SafeguardDayNumber born, guint age, const SafeguardCaseEntry *entry)
{
  return entry != NULL && born <= safeguard_concern_count_back (entry->at.day, age);
}

/* Either may be NULL. */
static const SafeguardCaseEntry *
choose_earlier (const SafeguardCaseEntry *one, const SafeguardCaseEntry *other)
{
  if (one == NULL)
    return other;
  if (other == NULL)
    return one;
  return other->at.day < one->at.day ? other : one;
}

/* Whether @entry gives "yes" or a date for one of @fields. */
static gboolean
affirms (const SafeguardCaseEntry *entry, const SafeguardNode *fields)
{
  SAFEGUARD_NODE_FOREACH (field, fields)
    {
      const char *text = safeguard_event_peek_particular (entry->event, field->text);

      if (text != NULL && (g_ascii_isdigit (*text) || safeguard_word_to_answer (text) == 1))
        return TRUE;
    }
  return FALSE;
}

static void
find_evidence (SafeguardAgeChecker *self)
{
  const SafeguardNode *lists
      = safeguard_casework_rules_get_default (self->file->rules, "shows-a-child");
  const SafeguardNode *unborn = safeguard_node_get (lists, "unborn");
  const SafeguardNode *fields = safeguard_node_get (lists, "fields");
  const SafeguardNode *events = safeguard_node_get (lists, "events");
  const SafeguardNode *earlier_events = safeguard_node_get (lists, "earlier-events");

  self->has_evidence = TRUE;
  for (guint i = 0; i < self->file->n_entries; i++)
    {
      const SafeguardCaseEntry *entry = &self->file->entries[i].entry;
      const char *type = entry->rule != NULL ? entry->rule->rule.id : entry->type;

      if (affirms (entry, unborn))
        self->unborn = choose_earlier (self->unborn, entry);
      if (affirms (entry, fields))
        self->field = choose_earlier (self->field, entry);
      if (safeguard_node_list_has (events, type))
        self->event = choose_earlier (self->event, entry);
      if (safeguard_node_list_has (earlier_events, type))
        self->earlier_event = choose_earlier (self->earlier_event, entry);
      if (g_str_equal (type, SAFEGUARD_EVENT_IMPORTED))
        self->import = choose_earlier (self->import, entry);
    }
}

/* A pregnant girl's own record gives her age before the pregnancy. */
static gboolean
is_mothers (const SafeguardAgeChecker *self,
            const SafeguardCaseEntry *entry,
            SafeguardDayNumber born)
{
  return self->youngest == 0 && has_reached (born, MIN_MOTHERS_AGE, self->unborn)
         && self->unborn->entered <= entry->entered
         && (self->event != NULL || self->import != NULL);
}

static gboolean
contradicts_earlier_age (const SafeguardAgeChecker *self,
                         const SafeguardCaseEntry *entry,
                         SafeguardDayNumber born)
{
  return !has_reached (self->date_of_birth, ADULT_AGE, entry)
         || (!has_reached (self->youngest, ADULT_AGE, entry)
             && self->youngest > born + SAFEGUARD_MAX_AGE_DISAGREEMENT_DAYS);
}

/* Whether work that is only for children began when they were an adult. A care leaver's record can
 * be imported. */
static gboolean
contradicts_work (const SafeguardAgeChecker *self,
                  const SafeguardCaseEntry *entry,
                  SafeguardDayNumber born)
{
  const SafeguardCaseEntry *first = choose_earlier (self->field, self->event);

  if (self->earlier_event != NULL && self->earlier_event->entered < entry->entered)
    first = choose_earlier (first, self->earlier_event);
  if (self->import != NULL
      && (self->import->entered < entry->entered
          || has_reached (born, MAX_CARE_LEAVER_AGE + 1, entry)))
    first = choose_earlier (first, self->import);
  return has_reached (born, ADULT_AGE, first) || has_reached (born, ADULT_AGE, self->event);
}

static const char *
find_problem (SafeguardAgeChecker *self, const SafeguardCaseEntry *entry, SafeguardDayNumber born)
{
  if (has_reached (born, MAX_LIKELY_AGE, entry) || safeguard_day_is_placeholder (born))
    return "looks like a typo or an empty value, so it is not used";
  if (!self->has_evidence)
    find_evidence (self);
  if (is_mothers (self, entry, born))
    return "may be the mother's, because this record is about an unborn baby, so it is not used";
  if (has_reached (born, ADULT_AGE, entry)
      && (self->youngest != 0 ? contradicts_earlier_age (self, entry, born)
                              : contradicts_work (self, entry, born)))
    return "is an adult's, but this record is about a child or an unborn baby, so it is not used";
  return NULL;
}

const char *
safeguard_age_checker_check (SafeguardAgeChecker *self,
                             const SafeguardCaseEntry *entry,
                             SafeguardDayNumber born)
{
  const char *problem
      = has_reached (born, MIN_MOTHERS_AGE, entry) ? find_problem (self, entry, born) : NULL;

  if (problem == NULL && born <= entry->at.day)
    self->youngest = MAX (self->youngest, born);
  return problem;
}
