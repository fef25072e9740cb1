/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of a meeting: whether it was quorate, who was missing, and whose quorum that is. */
#include "safeguard-meeting-summary-private.h"

#include "safeguard-join-private.h"
#include "safeguard-ruling-findings-private.h"
#include "safeguard-actors-partners-private.h"

/* More people than any quorum needs. */
#define EVERYONE 1000000

gboolean
safeguard_meeting_is_suggested (const SafeguardMeeting *self)
{
  const SafeguardDecision *quorum = self->body->quorum;

  return quorum->table != NULL
         && safeguard_citations_get_basis (safeguard_decision_get_citations (quorum, 0),
                                           SAFEGUARD_BASIS_LOCAL)
                == SAFEGUARD_BASIS_MODEL;
}

/* Whether the quorum is missed when one fact has @value, even if everything else is in place. */
static gboolean
is_enough_to_fail (const SafeguardDecision *quorum,
                   const SafeguardQuorumFacts *all,
                   guint fact,
                   gint64 value)
{
  if (!safeguard_table_uses (quorum->table, fact))
    return FALSE;

  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (quorum->vocabulary);

  for (guint i = 0; i <= all->n_agencies_fact; i++)
    if (i >= all->heads)
      safeguard_facts_set_number (facts, i, i == fact ? value : EVERYONE, NULL);
    else if (safeguard_table_uses (quorum->table, i))
      safeguard_facts_set_flag (facts, i, i != fact, NULL);

  return safeguard_decision_judge (quorum, facts, NULL) != SAFEGUARD_QUORUM_QUORATE;
}

/* The best standing of anyone from @agency. */
static SafeguardStanding
find_standing (const SafeguardMeeting *meeting, const SafeguardRoll *roll, const char *agency)
{
  SafeguardStanding best = SAFEGUARD_STANDING_NOT_THERE;

  for (guint i = 0; i < meeting->attendees->len && best != SAFEGUARD_STANDING_COUNTS; i++)
    {
      const SafeguardAttendee *attendee = g_ptr_array_index (meeting->attendees, i);

      if (g_strcmp0 (safeguard_attendee_get_agency (attendee), agency) == 0
          && safeguard_roll_get_standing (roll, attendee) != SAFEGUARD_STANDING_NOT_THERE)
        best = safeguard_roll_get_standing (roll, attendee);
    }

  return best;
}

static gboolean
is_on_record (const SafeguardMeeting *meeting, const char *agency)
{
  for (guint i = 0; i < meeting->attendees->len; i++)
    if (g_strcmp0 (safeguard_attendee_get_agency (meeting->attendees->pdata[i]), agency) == 0)
      return TRUE;

  return FALSE;
}

static void
add_reason (GString *reasons, const char *before, const char *middle, const char *after)
{
  g_string_append_printf (reasons, "%s%s%s%s", reasons->len > 0 ? ", and " : "", before, middle,
                          after);
}

static void
add_missing_agencies (SafeguardMeetingRuling *self,
                      const SafeguardRoll *roll,
                      const SafeguardQuorumFacts *all,
                      GString *reasons)
{
  gboolean is_start = safeguard_moment_compare (&self->at, &self->meeting->moment) == 0;
  const char *const words[][2]
      = {{"", " did not attend"},
         {"nobody from ", is_start ? " attended all of it" : " was present at that time"},
         {"nobody from ", " counted towards the quorum"}};
  SafeguardMeeting *meeting = self->meeting;

  for (guint kind = 0; kind < G_N_ELEMENTS (words); kind++)
    {
      g_autoptr (GPtrArray) ids = g_ptr_array_new ();

      for (guint i = 0; i < all->n_agencies; i++)
        {
          if (!is_enough_to_fail (meeting->body->quorum, all, i, 0))
            continue;

          SafeguardStanding standing = find_standing (meeting, roll, all->agencies[i]);
          guint why = standing != SAFEGUARD_STANDING_NOT_THERE   ? 2
                      : is_on_record (meeting, all->agencies[i]) ? 1
                                                                 : 0;

          if (standing != SAFEGUARD_STANDING_COUNTS && why == kind)
            g_ptr_array_add (ids, all->agencies[i]);
        }
      if (ids->len == 0)
        continue;
      g_ptr_array_add (ids, NULL);

      g_autofree char *names
          = safeguard_governance_list_briefly (meeting->governance, (const char **)ids->pdata);

      add_reason (reasons, words[kind][0], names, words[kind][1]);
    }
}

static void
add_low_numbers (SafeguardMeetingRuling *self, const SafeguardQuorumFacts *all, GString *reasons)
{
  const struct
  {
    guint fact;
    const char *one, *many;
  } numbers[] = {
      {all->members, " member was present", " members were present"},
      {all->heads, " person who counts towards the quorum was present",
       " people who count towards the quorum were present"},
      {all->n_agencies_fact, " agency was present", " agencies were present"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    {
      gint64 n = 0;

      if (!safeguard_facts_get_value (self->answer.facts, numbers[i].fact, &n)
          || !is_enough_to_fail (self->meeting->body->quorum, all, numbers[i].fact, n))
        continue;

      g_autofree char *count = n > 0 ? g_strdup_printf ("only %u", (guint)n) : g_strdup ("no");

      add_reason (reasons, count, "", n == 1 ? numbers[i].one : numbers[i].many);
    }
}

/* Who attended, or who was missing. May be empty. */
static char *
say_attendance (SafeguardMeetingRuling *self)
{
  SafeguardMeeting *meeting = self->meeting;
  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);
  GString *reasons = g_string_new (NULL);
  SafeguardQuorumFacts all;

  if (self->answer.answer == SAFEGUARD_QUORATE_YES)
    {
      const char *const *partners = safeguard_actors_get_partners (meeting->governance->actors);
      g_autofree char *names = safeguard_governance_list_briefly (meeting->governance, partners);

      for (guint i = 0; partners[i] != NULL; i++)
        if (find_standing (meeting, roll, partners[i]) != SAFEGUARD_STANDING_COUNTS)
          return g_string_free (reasons, FALSE);
      add_reason (reasons, "", names, " all attended");
      return g_string_free (reasons, FALSE);
    }
  safeguard_quorum_facts_of (meeting->governance, &all);
  add_missing_agencies (self, roll, &all, reasons);
  add_low_numbers (self, &all, reasons);
  if (reasons->len == 0)
    g_string_append (reasons, "too few of those required were present");
  g_strfreev (all.agencies);

  return g_string_free (reasons, FALSE);
}

#define LACKS_TIME "safeguard-lacks-time"

void
safeguard_meeting_ruling_note_missing_time (SafeguardMeetingRuling *self)
{
  g_object_set_data (G_OBJECT (self), LACKS_TIME, GINT_TO_POINTER (TRUE));
}

gboolean
safeguard_meeting_ruling_is_in_doubt (SafeguardMeetingRuling *self)
{
  return (self->answer.answer == SAFEGUARD_QUORATE_NO
          || self->answer.answer == SAFEGUARD_QUORATE_CHAIR_DECIDES)
         && g_object_get_data (G_OBJECT (self), LACKS_TIME) != NULL;
}

/* A long @name is left out, so that the answer is not cut off. */
static char *
make_short (SafeguardMeetingRuling *self, const char *name, const char *verb)
{
  if (self->answer.answer != SAFEGUARD_QUORATE_YES
      && safeguard_meeting_is_suggested (self->meeting))
    return g_strdup ("The suggested quorum was not met");

  gboolean fits = g_utf8_strlen (name, -1) + g_utf8_strlen (verb, -1) < SAFEGUARD_BRIEF_MAX_LETTERS;

  return g_strdup_printf ("%s %s", fits ? name : "The meeting", verb);
}

static void
set_headline (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  static const char *const verbs[] = {[SAFEGUARD_QUORATE_YES] = "was quorate",
                                      [SAFEGUARD_QUORATE_NO] = "was not quorate",
                                      [SAFEGUARD_QUORATE_CHAIR_DECIDES] = "did not have a quorum"};
  g_autofree char *name = safeguard_summary_make_sentence (self->meeting->body->name);
  g_autofree char *when = safeguard_moment_compare (&self->at, &self->meeting->moment) == 0
                              ? safeguard_day_number_to_text (self->at.day)
                              : safeguard_moment_to_text (&self->at);
  g_autofree char *who = say_attendance (self);
  g_autofree char *sentence = safeguard_summary_make_sentence (who);
  gboolean is_in_doubt = safeguard_meeting_ruling_is_in_doubt (self);
  const char *verb = is_in_doubt ? "may not have had a quorum" : verbs[self->answer.answer];

  out->brief = is_in_doubt ? g_strdup ("The meeting may not have had a quorum")
                           : make_short (self, name, verb);
  g_free (out->headline);
  out->headline
      = g_strdup_printf ("%s %s on %s%s%s.", name, verb, when, *who != '\0' ? ". " : "", sentence);
}

static const char *
name_represented (const SafeguardMeeting *self, const SafeguardAttendee *substitute)
{
  const char *agency = safeguard_attendee_get_agency (substitute);

  return agency != NULL ? safeguard_actors_name (self->governance->actors, agency)
                        : substitute->seat->name;
}

char *
safeguard_meeting_ask_authority (const SafeguardMeeting *self, const SafeguardAttendee *substitute)
{
  return g_strdup_printf (
      "Did the substitute for %s have the member's authority%s?",
      name_represented (self, substitute),
      safeguard_meeting_accepts_naming (self) ? ", or were they named beforehand" : "");
}

static void
ask_about_substitute (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  const char *name = name_represented (self->meeting, self->answer.unconfirmed);
  g_autofree char *date = safeguard_day_number_to_text (self->at.day);
  g_autofree char *step = g_strdup_printf (
      "Correct the attendance to say whether the substitute for %s had authority%s.", name,
      safeguard_meeting_accepts_naming (self->meeting) ? " or was nominated" : "");

  g_free (out->headline);
  out->headline = g_strdup_printf ("It is not known whether %s was quorate on %s. That depends on "
                                   "the authority of the substitute for %s.",
                                   self->meeting->body->name, date, name);
  out->brief = g_strdup ("Check the substitute's authority");
  safeguard_summary_add_step (out, step, "the business unit", NULL, 0);
}

static const char *
find_note (SafeguardMeetingRuling *self)
{
  const SafeguardDecision *quorum = self->meeting->body->quorum;
  g_autofree char *section = g_strconcat (quorum->section, ".rows", NULL);
  const SafeguardNode *rows
      = safeguard_layers_get (self->meeting->governance->layers, section, NULL);
  const char *id = safeguard_table_get_row (quorum->table, (guint)self->answer.row)->id;

  return safeguard_node_say (safeguard_node_find_rule (rows, id), "note");
}

static void
add_next (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  if (self->answer.answer == SAFEGUARD_QUORATE_NO)
    safeguard_summary_add_step (out,
                                safeguard_meeting_is_suggested (self->meeting)
                                    ? "Check your own quorum. If it was not met, confirm the "
                                      "decisions at a quorate meeting."
                                    : "Confirm its decisions at a quorate meeting.",
                                NULL, NULL, 0);
  if (self->answer.answer != SAFEGUARD_QUORATE_CHAIR_DECIDES)
    return;

  const char *note = find_note (self);
  g_autofree char *sentence = note != NULL ? safeguard_summary_make_sentence (note) : NULL;

  safeguard_summary_add_step (out, SAFEGUARD_MINUTE_CHAIRS_RULING, "the chair", NULL, 0);
  if (sentence != NULL)
    safeguard_summary_add_row (out, "note", sentence);
}

static void
set_rule (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardMeeting *meeting = self->meeting;
  const SafeguardBody *body = meeting->body;
  gboolean is_mixed = safeguard_meeting_is_suggested (meeting)
                      && safeguard_citations_get_basis (body->citations, SAFEGUARD_BASIS_MODEL)
                             == SAFEGUARD_BASIS_EXPIRED;
  g_autofree char *needs = safeguard_governance_describe (meeting->governance, body->quorum,
                                                          SAFEGUARD_QUORUM_QUORATE, body->size);

  safeguard_summary_set_rule (
      out, meeting->governance->layers,
      safeguard_decision_get_citations (body->quorum, MAX (self->answer.row, 0)), needs,
      is_mixed ? NULL : "quorum");
  if (is_mixed)
    safeguard_summary_add_to_rule (
        out, "The group's name and members are from the expired arrangements, so check them.");
  if (meeting->unlisted != NULL)
    safeguard_summary_add_to_rule (
        out, "This group is not listed, so the quorum for subgroups is used.");
}

/* --- a group with no quorum rule */

static void
add_partners (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  static const char *const rows[] = {"present", "absent"};
  SafeguardMeeting *meeting = self->meeting;
  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);

  for (gboolean is_absent = FALSE; is_absent <= TRUE; is_absent++)
    {
      g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

      for (const char *const *id = safeguard_actors_get_partners (meeting->governance->actors);
           *id != NULL; id++)
        if (is_absent
            != (self->is_whole
                    ? is_on_record (meeting, *id)
                    : find_standing (meeting, roll, *id) != SAFEGUARD_STANDING_NOT_THERE))
          g_strv_builder_add (builder, *id);

      g_auto (GStrv) ids = g_strv_builder_end (builder);
      g_autofree char *names
          = safeguard_governance_list_briefly (meeting->governance, (const char *const *)ids);
      g_autofree char *sentence = safeguard_summary_make_sentence (names);
      g_autofree char *row = g_strconcat (sentence, ".", NULL);

      if (ids[0] != NULL)
        safeguard_summary_add_row (out, rows[is_absent], row);
    }
}

static void
add_frequency (const SafeguardMeeting *meeting, SafeguardSummaryParts *out)
{
  g_autoptr (GPtrArray) rhythms = g_ptr_array_new_with_free_func (g_free);

  for (char **id = meeting->body->meets; id != NULL && *id != NULL; id++)
    {
      const SafeguardTimescaleRule *rule
          = safeguard_timescales_find (meeting->governance->assurance->timescales, *id, NULL);

      if (rule != NULL && rule->repeats.kind != SAFEGUARD_REPEATS_NEVER)
        g_ptr_array_add (rhythms, safeguard_timescale_rule_say_rhythm (rule));
    }

  g_autofree char *all = safeguard_join (rhythms, ", and ");
  g_autofree char *row = g_strdup_printf ("It should meet %s.", all);

  safeguard_summary_add_row (out, "meets",
                             rhythms->len > 0 ? row : "The documents do not say how often.");
}

static void
summarise_without_rule (SafeguardMeetingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardMeeting *meeting = self->meeting;
  const char *model = "The model arrangements are not used here. To see what they suggest, read "
                      "the area's rules for today.";

  out->brief = g_strdup ("The group's quorum is not known");
  if (!meeting->is_attendance_unknown)
    add_partners (self, out);
  add_frequency (meeting, out);
  safeguard_summary_add_row (out, "next",
                             "Check the attendance against the group's terms of reference.");
  /* The model always gives a quorum for other groups. */
  if (meeting->governance->other_groups == NULL)
    safeguard_summary_add_row (out, "model", model);
}

void
safeguard_meeting_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);

  safeguard_governance_add_notice (ruling, "group-name-matched", out);
  if (self->meeting->body->quorum->table == NULL)
    {
      summarise_without_rule (self, out);
      return;
    }
  set_rule (self, out);
  if (self->answer.unconfirmed != NULL)
    ask_about_substitute (self, out);
  if (self->answer.row == SAFEGUARD_NO_ROW)
    return;
  safeguard_summary_tell_finding (out, safeguard_ruling_peek_own_findings (ruling)->pdata[0]);
  set_headline (self, out);
  add_next (self, out);
}
