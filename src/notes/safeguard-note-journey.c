/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the events of a child's journey from a note. */
#include "safeguard-note-private.h"

#include <string.h>

#include "safeguard-journey-steps-private.h"

/* "referral from school about bruises": one of these words starts the details of a step. */
static const char *const connectives[]
    = {"from", "by", "about", "re", "for", "after", "because", "with", "following", "as", NULL};
/* "the referral was made" */
static const char *const fillers[]
    = {"the", "a", "an", "was", "we", "had", "has", "been", "there", "is", NULL};

typedef struct
{
  SafeguardNote *note;
  GString *others;             /* the parts that name no step */
  SafeguardMoment latest_harm; /* a confirmed fact gets this date */
} Reader;

static const SafeguardStepEntry *
find_step_in (char *const *words, guint n)
{
  static const char *const referred[]
      = {"referred",         "referral made",           "made referral",
         "referral sent",    "referred to mash",        "referred to social care",
         "referral to mash", "referral to social care", NULL};
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    if (!g_strv_contains (fillers, words[i]))
      g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", words[i]);
  if (text->len == 0)
    return NULL;

  return safeguard_step_find (g_strv_contains (referred, text->str) ? "referral" : text->str);
}

static gboolean
is_harm (const SafeguardStepEntry *step)
{
  return safeguard_step_is_harm (step) || step->step == SAFEGUARD_STEP_HARM_SUSPECTED;
}

/* "no further action" has happened, and "case to be closed" has not. */
static gboolean
is_a_denial (const SafeguardStepEntry *step)
{
  return step->step == SAFEGUARD_STEP_NO_FURTHER_ACTION || step->step == SAFEGUARD_STEP_NO_PLAN
         || step->step == SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED;
}

/* "assessment overdue" is about a step, not about the child. */
static gboolean
is_awaited (const SafeguardNotePart *part)
{
  g_autoptr (GPtrArray) others = g_ptr_array_new ();

  for (guint i = 0; part->words[i] != NULL; i++)
    if (!safeguard_note_word_is_open (part->words, i))
      g_ptr_array_add (others, part->words[i]);

  const SafeguardStepEntry *step = find_step_in ((char **)others->pdata, others->len);

  return step != NULL && !is_harm (step);
}

/* @rest gets the words that say something else. */
static const SafeguardStepEntry *
find_step (const SafeguardNotePart *part, char ***rest)
{
  guint n = g_strv_length (part->words), end = 0;
  const SafeguardStepEntry *step = find_step_in (part->words, n);

  *rest = part->words + n;
  if (safeguard_note_part_is_open (part))
    return step != NULL && is_a_denial (step)
                   && !g_strv_contains ((const char *const *)part->words, "be")
               ? step
               : NULL;
  if (step != NULL)
    return step;
  while (end < n && !g_strv_contains (connectives, part->words[end]))
    end++;
  *rest = part->words + end;

  return end < n ? find_step_in (part->words, end) : NULL;
}

/* Harm in the future counts from now. The journey dates harm that has no date. */
static SafeguardMoment
date_harm (Reader *reader, const SafeguardNotePart *part)
{
  const SafeguardMoment *now = &reader->note->now;
  SafeguardMoment at = part != NULL && part->moment.day < now->day ? part->moment : *now;
  const SafeguardMoment *counted = at.day != 0 ? &at : now;

  if (counted->day > reader->latest_harm.day)
    reader->latest_harm = *counted;

  return at;
}

/* The event is the words themselves, which the journey reads. */
static SafeguardLeadsTo
take_harm (Reader *reader, const char *text, const SafeguardNotePart *part)
{
  SafeguardLeadsTo leads_to = safeguard_note_get_severity (reader->note, text);

  if (leads_to < SAFEGUARD_LEADS_TO_SIGN)
    return SAFEGUARD_LEADS_TO_NONE;

  SafeguardMoment at = date_harm (reader, part);

  /* Words that are also the name of an event would otherwise count as confirmed. */
  safeguard_note_add_event (reader->note, text, &at, text);

  return leads_to;
}

/* A part that is only an id, such as "neglect 3 March", records the harm. Any other suggests it. */
static void
take_named_harm (Reader *reader, const SafeguardNotePart *part, const SafeguardStepEntry *step)
{
  g_autofree char *id = g_strjoinv ("-", part->words);
  gboolean is_recorded = strcmp (id, step->id) == 0 || step->step == SAFEGUARD_STEP_HARM_SUSPECTED;
  SafeguardMoment at = date_harm (reader, part);
  g_autofree char *day
      = safeguard_day_number_to_text (at.day != 0 ? at.day : reader->note->now.day);
  SafeguardNoteEvent *event
      = safeguard_note_add_event (reader->note, step->id, &at, is_recorded ? NULL : part->typed);

  if (!is_recorded)
    return;
  event->words = g_strdup (part->typed);
  event->meaning = g_strdup_printf ("%s, %s", step->name, day);
}

/* Returns how serious the part's words are. */
static SafeguardLeadsTo
take_part (Reader *reader, guint i)
{
  SafeguardNote *note = reader->note;
  SafeguardNotePart *part = g_ptr_array_index (note->parts, i);
  char **rest;
  const SafeguardStepEntry *step = find_step (part, &rest);
  SafeguardLeadsTo leads_to;

  if (step == NULL && is_awaited (part))
    {
      safeguard_note_leave_out (note, i, "describes something that has not happened");
      return SAFEGUARD_LEADS_TO_NONE;
    }
  if (step == NULL)
    {
      g_string_append_printf (reader->others, "%s%s", reader->others->len > 0 ? ", " : "",
                              part->typed);
      leads_to = take_harm (reader, part->typed, part);
      if (leads_to == SAFEGUARD_LEADS_TO_NONE)
        safeguard_note_leave_out (note, i, "was not recognised as an event");
      return leads_to;
    }
  if (is_harm (step))
    take_named_harm (reader, part, step);
  else
    safeguard_note_add_part_event (note, i, step->id, step->name);

  g_autofree char *more = g_strjoinv (" ", rest);

  leads_to = take_harm (reader, more, part);

  return safeguard_step_is_danger (step) ? SAFEGUARD_LEADS_TO_DANGER : leads_to;
}

static gboolean
says_danger_ended (const SafeguardNote *note)
{
  for (guint i = 0; i < note->parts->len; i++)
    {
      char **rest;
      const SafeguardStepEntry *step = find_step (g_ptr_array_index (note->parts, i), &rest);

      if (step != NULL && step->step == SAFEGUARD_STEP_DANGER_ENDED)
        return TRUE;
    }

  return FALSE;
}

void
safeguard_note_read_journey (SafeguardNote *self, const char *const *confirmed)
{
  g_autoptr (GString) others = g_string_new (NULL);
  Reader reader = {self, others, SAFEGUARD_MOMENT_NONE};
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;
  gboolean has_past_danger = FALSE;

  for (guint i = 0; i < self->parts->len; i++)
    {
      SafeguardLeadsTo leads_to = take_part (&reader, i);
      const SafeguardNotePart *part = g_ptr_array_index (self->parts, i);

      highest = MAX (highest, leads_to);
      if (leads_to == SAFEGUARD_LEADS_TO_DANGER && part->moment.day != 0
          && part->moment.day < self->now.day)
        has_past_danger = TRUE;
    }
  /* "dad is outside, he has a knife": parts may say together what none says alone. */
  if ((highest < SAFEGUARD_LEADS_TO_DANGER
       || (self->parts->len > 1 && !has_past_danger && !says_danger_ended (self)))
      && safeguard_note_get_severity (self, self->text) == SAFEGUARD_LEADS_TO_DANGER)
    take_harm (&reader, self->text, NULL);
  else if (safeguard_note_get_severity (self, others->str) > highest)
    take_harm (&reader, others->str, NULL);
  for (guint i = 0; confirmed != NULL && confirmed[i] != NULL; i++)
    safeguard_note_add_event (self, confirmed[i], &reader.latest_harm, NULL);
}
