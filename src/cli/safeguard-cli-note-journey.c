/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-note-parts-private.h"

#include <string.h>

#include "safeguard-journey-steps-private.h"

/* A child's journey as somebody tells it. */

/* "referral from school about bruises": behind one of these stands what else is said of a step. */
static const char *const joints[]
    = {"from", "by", "about", "re", "for", "after", "because", "with", "following", "as", NULL};
/* "the referral was made" */
static const char *const fillers[]
    = {"the", "a", "an", "was", "we", "had", "has", "been", "there", "is", NULL};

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
is_of_harm (const SafeguardStepEntry *step)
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

/* "assessment overdue": it speaks of a step, and not of the child. */
static gboolean
is_awaited (const SafeguardNotePart *part)
{
  g_autoptr (GPtrArray) others = g_ptr_array_new ();

  for (guint i = 0; part->words[i] != NULL; i++)
    if (!safeguard_note_word_is_open (part->words, i))
      g_ptr_array_add (others, part->words[i]);

  const SafeguardStepEntry *step = find_step_in ((char **)others->pdata, others->len);

  return step != NULL && !is_of_harm (step);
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
  while (end < n && !g_strv_contains (joints, part->words[end]))
    end++;
  *rest = part->words + end;

  return end < n ? find_step_in (part->words, end) : NULL;
}

/* Harm in the future counts from now. The library dates harm that has no date. */
static SafeguardMoment
date_harm (SafeguardNote *note, const SafeguardNotePart *part)
{
  SafeguardMoment at = part != NULL && part->moment.day < note->now.day ? part->moment : note->now;
  const SafeguardMoment *counted = at.day != 0 ? &at : &note->now;

  if (counted->day > note->latest_harm.day)
    note->latest_harm = *counted;

  return at;
}

/* The library reads the words of an event. */
static SafeguardLeadsTo
take_harm (SafeguardNote *note, const char *text, const SafeguardNotePart *part)
{
  SafeguardLeadsTo leads_to = safeguard_note_weigh (text);

  if (leads_to < SAFEGUARD_LEADS_TO_SIGN)
    return SAFEGUARD_LEADS_TO_NONE;

  SafeguardMoment at = date_harm (note, part);

  /* Words that are also the name of an event would otherwise count as confirmed. */
  safeguard_note_suggest_event (note, text, &at, text);
  safeguard_note_tell_harm (note, text);

  return leads_to;
}

/* A part that is only an id, such as "neglect 3 March", records the harm. Any other suggests it. */
static void
take_named_harm (SafeguardNote *note, const SafeguardNotePart *part, const SafeguardStepEntry *step)
{
  g_autofree char *id = g_strjoinv ("-", part->words);
  gboolean is_recorded = strcmp (id, step->id) == 0 || step->step == SAFEGUARD_STEP_HARM_SUSPECTED;
  SafeguardMoment at = date_harm (note, part);
  g_autofree char *day = safeguard_day_number_to_text (at.day != 0 ? at.day : note->now.day);
  g_autofree char *meant = g_strdup_printf ("%s, %s", step->name, day);

  safeguard_note_suggest_event (note, step->id, &at, is_recorded ? NULL : part->typed);
  if (is_recorded)
    safeguard_note_tell (note, part->typed, meant);
  else
    safeguard_note_tell_harm (note, part->typed);
}

/* How far its words lead. @others gets them if they are no step. */
static SafeguardLeadsTo
take_part (SafeguardNote *note, guint i, GString *others)
{
  SafeguardNotePart *part = g_ptr_array_index (note->parts, i);
  char **rest;
  const SafeguardStepEntry *step = find_step (part, &rest);
  SafeguardLeadsTo leads_to;

  if (step == NULL && is_awaited (part))
    {
      safeguard_note_leave_out (note, i, "tells of what has not happened");
      return SAFEGUARD_LEADS_TO_NONE;
    }
  if (step == NULL)
    {
      g_string_append_printf (others, "%s%s", others->len > 0 ? ", " : "", part->typed);
      leads_to = take_harm (note, part->typed, part);
      if (leads_to == SAFEGUARD_LEADS_TO_NONE)
        safeguard_note_leave_out (note, i, "is not understood as something that has happened");
      return leads_to;
    }
  if (is_of_harm (step))
    take_named_harm (note, part, step);
  else
    safeguard_note_take_part (note, i, step->id, step->name);

  g_autofree char *more = g_strjoinv (" ", rest);

  leads_to = take_harm (note, more, part);

  return safeguard_step_is_danger (step) ? SAFEGUARD_LEADS_TO_DANGER : leads_to;
}

static gboolean
names_end (const SafeguardNote *note)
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

int
safeguard_cli_ask_journey_note (SafeguardCommand *command, SafeguardCliPrint print)
{
  g_auto (SafeguardNote) note = {0};
  g_autoptr (GString) others = g_string_new (NULL);
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;
  gboolean has_past_danger = FALSE;

  if (!safeguard_note_read (&note, command))
    return SAFEGUARD_EXIT_MISUSED;
  for (guint i = 0; i < note.parts->len; i++)
    {
      SafeguardLeadsTo leads_to = take_part (&note, i, others);
      const SafeguardNotePart *part = g_ptr_array_index (note.parts, i);

      highest = MAX (highest, leads_to);
      if (leads_to == SAFEGUARD_LEADS_TO_DANGER && part->moment.day != 0
          && part->moment.day < note.now.day)
        has_past_danger = TRUE;
    }
  /* "dad is outside, he has a knife": parts may say together what none says alone. */
  if ((highest < SAFEGUARD_LEADS_TO_DANGER
       || (note.parts->len > 1 && !has_past_danger && !names_end (&note)))
      && safeguard_note_weigh (note.text) == SAFEGUARD_LEADS_TO_DANGER)
    take_harm (&note, note.text, NULL);
  else if (safeguard_note_weigh (others->str) > highest)
    take_harm (&note, others->str, NULL);
  for (guint i = 0; command->confirmed != NULL && command->confirmed[i] != NULL; i++)
    safeguard_note_add_event (&note, command->confirmed[i], &note.latest_harm);

  g_autoptr (SafeguardJson) request = safeguard_note_begin_request (&note, command);

  safeguard_cli_add_facts (request, "rejected", command->rejected);
  safeguard_json_end_object (request);
  safeguard_json_add_boolean (request, "leave-out-unknown", TRUE);

  g_autoptr (JsonNode) answer = safeguard_command_answer (command, request, NULL);

  return safeguard_note_print (&note, command, answer, print);
}
