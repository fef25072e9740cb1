/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What was said at each stage of a dispute, and who needs to act next. The rules decide the stages;
 * this only sorts the record's events into them. */
#include "safeguard-dispute-internal.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-dispute-steps-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-join-private.h"
#include "safeguard-joined-names-private.h"
#include "safeguard-outsiders-private.h"
#include "safeguard-roster-private.h"
#include "safeguard-stage-responder-private.h"

#define UNNAMED_CHALLENGER "the agency that raised it"
#define UNNAMED_RESPONDENT "the other agency"

typedef struct
{
  SafeguardDisputeLog *log;
  SafeguardProceedingRuling *ruling;
  const SafeguardActors *actors;
  GHashTable *names;      /* from an agency's id to its own name, if the record gives that */
  GPtrArray *sides;       /* the name of each party */
  const char *challenger; /* a name; or NULL */
  const char *raised_by;  /* an id; or NULL */
  guint n_visits;         /* how many of the ruling's visits are in the log */
  GHashTable *levels;     /* those reached so far */
  GHashTable *joint;      /* the escalations that are not further steps */
  guint n_raised;
  SafeguardOutsiders *outsiders;
} Reader;

static const char *
keep (SafeguardDisputeLog *self, char *text)
{
  g_autofree char *owned = text;

  return owned != NULL ? g_string_chunk_insert_const (self->texts, owned) : NULL;
}

static SafeguardDisputeStage *
get_last (const SafeguardDisputeLog *self)
{
  return self->stages->len > 0
             ? &g_array_index (self->stages, SafeguardDisputeStage, self->stages->len - 1)
             : NULL;
}

char *
safeguard_dispute_join_names (const GPtrArray *names)
{
  return names->len > 0 ? safeguard_join (names, " and ") : NULL;
}

static const char *
get_text (SafeguardEvent *event, const char *field)
{
  const char *text = safeguard_event_peek_particular (event, field);

  return text != NULL && *text != '\0' ? text : NULL;
}

/* --- who is who */

/* The packs say "a school", but a dispute is with a particular one. Equal names have one address.
 */
static const char *
name_actor (const Reader *self, const char *id)
{
  const char *name = g_hash_table_lookup (self->names, id);

  if (name != NULL)
    return name;
  if (safeguard_actors_find (self->actors, id, NULL) == NULL)
    return keep (self->log, g_strdup (safeguard_actors_name (self->actors, id)));
  name = safeguard_actors_name (self->actors, id);
  if (!g_str_has_prefix (name, "a ") && !g_str_has_prefix (name, "an "))
    return name;
  name = keep (self->log, g_strconcat ("the", strchr (name, ' '), NULL));
  g_hash_table_add (self->log->unnamed, (gpointer)name);

  return name;
}

static const char *
find_actor (const Reader *self, SafeguardEvent *event)
{
  const char *by = safeguard_event_get_by (event);

  return by != NULL ? safeguard_actors_find_among (self->actors, by, self->ruling->parties.ids)
                    : NULL;
}

/* Such as two schools. */
static gboolean
is_several_parties (const Reader *self, const char *id)
{
  guint n = 0;

  for (const char *const *party = self->ruling->parties.ids; *party != NULL; party++)
    n += g_strcmp0 (*party, id) == 0 ? 1 : 0;

  return n > 1;
}

/* @typed if it is a name such as "Elm Academy", otherwise NULL. The partners keep their usual
 * names, unless two boards disagree. */
static const char *
read_own_name (const Reader *self, const char *typed)
{
  g_autoptr (SafeguardOrganisation) who
      = typed != NULL ? safeguard_organisation_resolve (self->actors, typed) : NULL;

  if (who == NULL || who->role == NULL)
    return NULL;
  if (who->is_general || safeguard_organisation_is_actor (who))
    return NULL;
  if (safeguard_actors_is_partner (self->actors, who->role)
      && !is_several_parties (self, who->role))
    return NULL;

  return keep (self->log, g_strdup (who->name));
}

static const char *
find_own_name (const Reader *self, SafeguardEvent *event)
{
  const char *given = get_text (event, SAFEGUARD_FIELD_AGENCY_NAME);

  return given != NULL ? keep (self->log, g_strdup (given))
                       : read_own_name (self, safeguard_event_get_by (event));
}

static void
learn_name (const Reader *self, const char *id, const char *name)
{
  if (id != NULL && name != NULL && !is_several_parties (self, id)
      && !g_hash_table_contains (self->names, id))
    g_hash_table_insert (self->names, (gpointer)id, (gpointer)name);
}

/* Uses the first name that the record gives for each agency. */
static void
read_names (const Reader *self, const GPtrArray *events)
{
  const char *const *ids = self->ruling->parties.ids;

  g_ptr_array_set_size (self->sides, (int)g_strv_length ((char **)ids));
  for (guint i = 0; i < events->len; i++)
    {
      g_autofree const char **typed = safeguard_event_list_parties (events->pdata[i]);

      for (guint j = 0; typed != NULL && typed[j] != NULL && ids[j] != NULL; j++)
        {
          const char *id = safeguard_actors_understand (self->actors, typed[j], NULL);
          const char *name = read_own_name (self, typed[j]);

          learn_name (self, id, name);
          if (self->sides->pdata[j] == NULL && id != NULL && is_several_parties (self, id))
            self->sides->pdata[j] = (gpointer)name;
        }
      learn_name (self, find_actor (self, events->pdata[i]),
                  find_own_name (self, events->pdata[i]));
    }
  for (guint i = 0; ids[i] != NULL; i++)
    if (self->sides->pdata[i] == NULL)
      self->sides->pdata[i] = (gpointer)name_actor (self, ids[i]);
}

/* Such as the line managers, whom each agency has. */
static gboolean
acts_for_either_side (const Reader *self, const char *actor)
{
  for (guint i = 0; i < safeguard_procedure_get_n_stages (self->ruling->procedure); i++)
    {
      const SafeguardStageRule *rule = safeguard_procedure_get_stage (self->ruling->procedure, i);

      for (guint j = 0; j < rule->holders->len; j++)
        if (g_str_equal (g_array_index (rule->holders, SafeguardHolderTerm, j).id, actor))
          return !safeguard_stage_rule_holder_responds (rule);
    }

  return FALSE;
}

/* The party that @event is by, or NULL if the record does not show that. A record that lists one
 * party or none has left some out. Whoever raised the dispute is a party, listed or not. */
static const char *
find_party (const Reader *self, SafeguardEvent *event)
{
  const SafeguardParties *parties = &self->ruling->parties;
  const char *actor = find_actor (self, event);

  if (actor == NULL || g_strv_contains (parties->ids, actor))
    return actor;
  for (const char *const *id = parties->ids; *id != NULL; id++)
    if (safeguard_actors_sits_for (self->actors, actor, (const char *const[]){*id, NULL}))
      return *id;

  gboolean may_be_unlisted_party = parties->n < 2 || g_strcmp0 (actor, self->raised_by) == 0;

  return may_be_unlisted_party && !acts_for_either_side (self, actor) ? actor : NULL;
}

/* The side that has its own name, if @name is another way to write that. */
static const char *
match_side (const Reader *self, const char *name)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, name);

  if (who->is_general)
    return NULL;

  g_autoptr (SafeguardRoster) sides = safeguard_roster_new ();

  for (guint i = 0; i < self->sides->len; i++)
    {
      g_autoptr (SafeguardOrganisation) side
          = safeguard_organisation_resolve (self->actors, self->sides->pdata[i]);

      safeguard_roster_add (sides, side, self->sides->pdata[i]);
    }

  return safeguard_roster_find (sides, who, SAFEGUARD_MATCH_SHORTENING);
}

/* The name of that party, or NULL. */
static const char *
find_side (const Reader *self, SafeguardEvent *event)
{
  const char *party = find_party (self, event), *name = find_own_name (self, event);

  for (guint i = 0; name != NULL && i < self->sides->len; i++)
    if (g_ascii_strcasecmp (name, self->sides->pdata[i]) == 0)
      return self->sides->pdata[i];

  const char *by = safeguard_event_get_by (event);
  const char *side = by != NULL ? match_side (self, by) : NULL;

  if (side != NULL || party == NULL)
    return side;
  /* One school does not reply for another. */
  if (read_own_name (self, by) != NULL && g_hash_table_contains (self->names, party)
      && g_strv_contains (self->ruling->parties.ids, party)
      && read_own_name (self, name_actor (self, party)) != NULL)
    return NULL;
  name = name_actor (self, party);

  return !is_several_parties (self, party) || g_ptr_array_find (self->sides, name, NULL) ? name
                                                                                         : NULL;
}

static void
await_others (const Reader *self, SafeguardDisputeStage *stage)
{
  stage->answered = 0;
  stage->has_reply = FALSE;
  g_ptr_array_set_size (stage->awaited, 0);
  if (self->challenger == NULL)
    return;
  for (guint i = 0; i < self->sides->len; i++)
    if (self->sides->pdata[i] != self->challenger)
      g_ptr_array_add (stage->awaited, self->sides->pdata[i]);
}

/* NULL if the agencies respond at this stage. (transfer full) */
static char *
name_responding_group (const Reader *self, const SafeguardStageRule *rule, SafeguardDayNumber day)
{
  const char *gap;
  g_autofree const char **holders = safeguard_stage_rule_list_holders (rule, day, &gap);

  if (!safeguard_stage_rule_holder_responds (rule))
    return NULL;

  return holders[0] != NULL && gap == NULL && !g_strv_contains (holders, SAFEGUARD_ACTOR_PARTIES)
             ? safeguard_stage_rule_name_holders (rule, self->actors, day)
             : g_strdup ("the people responsible for this stage");
}

/* --- stages */

static gboolean
is_used_by_earlier_stay (const Reader *self, const SafeguardClock *clock)
{
  for (guint i = 0; i < self->log->stages->len; i++)
    if (g_array_index (self->log->stages, SafeguardDisputeStage, i).clock == clock)
      return TRUE;

  return FALSE;
}

/* Whether the next stay takes over @clock, even if its date has passed. Otherwise a late escalation
 * would give two steps for one piece of work. */
static gboolean
is_inherited (const Reader *self, const SafeguardClock *clock)
{
  const SafeguardDisputeStage *previous = get_last (self->log);

  if (previous != NULL && previous->clock == clock)
    return TRUE;

  return clock->rule->holder == NULL && clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE
         && is_used_by_earlier_stay (self, clock);
}

static gboolean
runs_during_stay (const Reader *self, const SafeguardClock *clock, const SafeguardVisit *visit)
{
  gboolean is_due_before_stay
      = clock->state != SAFEGUARD_CLOCK_STATE_PAUSED && clock->dates.due.day < visit->entered.day;
  gboolean has_left_stage = visit->left.day != 0;

  if (is_due_before_stay && !is_inherited (self, clock))
    return FALSE;
  if (has_left_stage)
    return clock->started.day <= visit->left.day;

  /* The stay is still open, so a timescale that has been met cannot be for its end. */
  return clock->dates.met.day == 0;
}

static gboolean
can_be_met_without_ending_stage (const SafeguardClock *clock)
{
  const char *const *met_by = (const char *const *)clock->rule->met_by;

  return g_strv_contains (met_by, "responded") || g_strv_contains (met_by, "acknowledged")
         || g_strv_contains (met_by, SAFEGUARD_EVENT_AT_RISK_ENDED);
}

/* Whether @clock takes the place of @found, which is listed before it. */
static gboolean
replaces_clock (const Reader *self, const SafeguardClock *clock, SafeguardClock *found)
{
  /* A return to the stage has a second clock for the same timescale. See "Going back a stage" in
   * doc/reference/disputes.md. */
  if (found->rule == clock->rule)
    return is_used_by_earlier_stay (self, found);

  /* A binding timescale is kept, but a suggestion gives way. */
  return safeguard_clock_suggests (found, found->dates.due.day);
}

/* The timescale for ending the stay @visit, which is not in the log yet; or NULL. */
static SafeguardClock *
find_clock (const Reader *self, const SafeguardStageRule *rule, const SafeguardVisit *visit)
{
  const GPtrArray *clocks
      = safeguard_dispute_ruling_peek_clocks_of (SAFEGUARD_DISPUTE_RULING (self->ruling), visit);
  SafeguardClock *found = NULL;

  for (guint i = 0; clocks != NULL && i < rule->clocks->len; i++)
    for (guint j = 0; j < clocks->len; j++)
      {
        SafeguardClock *clock = clocks->pdata[j];
        const char *id = g_array_index (rule->clocks, const char *, i);

        if (strcmp (id, safeguard_clock_get_id (clock)) != 0)
          continue;
        if (!runs_during_stay (self, clock, visit) || can_be_met_without_ending_stage (clock))
          continue;
        if (found == NULL || replaces_clock (self, clock, found))
          found = clock;
      }

  return found;
}

static void
clear_stage (gpointer data)
{
  SafeguardDisputeStage *stage = data;

  g_array_unref (stage->challenges);
  g_array_unref (stage->wanted);
  g_array_unref (stage->responses);
  g_array_unref (stage->outcomes);
  g_ptr_array_unref (stage->awaited);
  g_ptr_array_unref (stage->others);
}

static void
end_stage (SafeguardDisputeStage *stage, SafeguardEvent *event, const char *ending)
{
  if (stage == NULL || stage->ending != NULL)
    return;
  stage->ended = safeguard_event_peek_moment (event)->day;
  stage->ended_by = event;
  stage->ending = ending;
}

static void
name_sides (const Reader *self, SafeguardDisputeStage *stage)
{
  await_others (self, stage);
  stage->challenger = self->challenger;
  g_ptr_array_set_size (stage->others, 0);
  g_ptr_array_extend (stage->others, stage->awaited, NULL, NULL);
  stage->respondents = keep (self->log, safeguard_dispute_join_names (stage->awaited));
}

/* @visit is NULL for a stage that the rules do not know of. */
static void
begin_stage (Reader *self,
             const SafeguardVisit *visit,
             SafeguardEvent *event,
             SafeguardActRole role)
{
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  SafeguardDisputeStage *last = get_last (self->log);
  SafeguardDisputeStage stage = {
      .began = day,
      .began_by = event,
      .is_reopening = last != NULL && last->ending != NULL,
      .is_reopened = last != NULL && role == SAFEGUARD_ACT_REOPENS,
      .challenges = g_array_new (FALSE, FALSE, sizeof (SafeguardDisputeEntry)),
      .wanted = g_array_new (FALSE, FALSE, sizeof (SafeguardDisputeEntry)),
      .responses = g_array_new (FALSE, FALSE, sizeof (SafeguardDisputeEntry)),
      .outcomes = g_array_new (FALSE, FALSE, sizeof (SafeguardDisputeEntry)),
      .awaited = g_ptr_array_new (),
      .others = g_ptr_array_new (),
  };

  end_stage (last, event, "escalated");
  if (visit != NULL)
    {
      const SafeguardStageRule *rule
          = safeguard_procedure_get_stage (self->ruling->procedure, visit->stage);

      stage.number = visit->stage + 1;
      stage.name = rule->name;
      stage.body
          = keep (self->log,
                  name_responding_group (self, rule, visit->left.day != 0 ? day : self->log->on));
      stage.is_suggested = safeguard_stage_rule_is_suggested (rule);
      stage.clock = find_clock (self, rule, visit);
    }
  stage.is_raised_again
      = stage.is_reopening && role != SAFEGUARD_ACT_REOPENS && role != SAFEGUARD_ACT_ESCALATES;
  stage.is_first
      = last == NULL || stage.is_raised_again || (role == SAFEGUARD_ACT_REOPENS && last->is_first);
  if (visit != NULL)
    stage.level = stage.number;
  else if (stage.is_first)
    stage.level = 1;
  else if (role == SAFEGUARD_ACT_REOPENS)
    stage.level = last->level;
  else
    stage.level = last->level + 1;
  stage.is_return = !g_hash_table_add (self->levels, GUINT_TO_POINTER (stage.level));
  /* Every dispute has a first challenge, even if it starts at a later stage. */
  g_hash_table_add (self->levels, GUINT_TO_POINTER (1));
  if (stage.is_raised_again)
    self->log->raised_again_by = event;
  if (stage.is_reopening)
    self->log->reopened_by = event;
  name_sides (self, &stage);
  g_array_append_val (self->log->stages, stage);
}

/* The rules get a copy without an id of an event that needs correcting. */
static gboolean
is_same_event (SafeguardEvent *counted, SafeguardEvent *event)
{
  if (safeguard_event_get_id (counted) != NULL)
    return g_strcmp0 (safeguard_event_get_id (counted), safeguard_event_get_id (event)) == 0;

  return strcmp (safeguard_event_get_event_type (counted), safeguard_event_get_event_type (event))
             == 0
         && safeguard_moment_compare (safeguard_event_peek_moment (counted),
                                      safeguard_event_peek_moment (event))
                == 0;
}

/* For a process whose stages are not included. */
static gboolean
begins_unnamed_stage (const Reader *self, SafeguardEvent *event, const SafeguardActRule *act)
{
  const SafeguardDisputeStage *last = get_last (self->log);

  /* A closure that came before the dispute was raised is not a stage of its own. */
  if (last == NULL && act->closes != NULL)
    return self->log->closed == safeguard_event_peek_moment (event)->day;
  if (last == NULL)
    return act->role == SAFEGUARD_ACT_BEGINS || act->role == SAFEGUARD_ACT_PLAIN
           || act->role == SAFEGUARD_ACT_ESCALATES;
  if (last->ending == NULL)
    return act->role == SAFEGUARD_ACT_ESCALATES;
  if (safeguard_act_rule_continues (act, event, last->ending))
    return TRUE;

  /* As in is_raised_anew(). */
  return act->role == SAFEGUARD_ACT_BEGINS
         && (self->n_raised > 0 || safeguard_event_peek_moment (event)->day > last->ended);
}

/* Adds the stages that @event led into. */
static void
follow (Reader *self, SafeguardEvent *event, const SafeguardActRule *act)
{
  const GArray *visits = self->ruling->progress->visits;

  if (safeguard_procedure_get_n_stages (self->ruling->procedure) == 0)
    {
      if (begins_unnamed_stage (self, event, act))
        begin_stage (self, NULL, event, act->role);
      return;
    }
  for (; self->n_visits < visits->len; self->n_visits++)
    {
      const SafeguardVisit *visit = &g_array_index (visits, SafeguardVisit, self->n_visits);

      if (!is_same_event (visit->event, event))
        break;
      begin_stage (self, visit, event, act->role);
    }
}

/* --- what was said */

/* An event without @field may have the same thing as its reason. */
static void
add_entry (const Reader *self, GArray *entries, SafeguardEvent *event, const char *field)
{
  const char *actor = find_actor (self, event), *text = get_text (event, field);
  const char *name = find_own_name (self, event);
  SafeguardDisputeEntry entry = {safeguard_event_peek_moment (event)->day,
                                 name == NULL && actor != NULL ? name_actor (self, actor) : name,
                                 text != NULL ? text : get_text (event, "reason")};

  entry.is_reason = text == NULL && !safeguard_event_is_of_type (event, "raised");
  g_array_append_val (entries, entry);
}

static void
read_challenge (Reader *self,
                SafeguardDisputeStage *stage,
                SafeguardEvent *event,
                const SafeguardActRule *act)
{
  const char *party = find_side (self, event);
  gboolean starts_dispute
      = act->role == SAFEGUARD_ACT_BEGINS && (self->n_raised == 1 || stage->began_by == event);

  /* An agency that takes a challenge to its own manager does not become the challenger. */
  if (party != NULL && (starts_dispute || self->challenger == NULL))
    self->challenger = party;
  name_sides (self, stage);
  add_entry (self, stage->challenges, event, SAFEGUARD_FIELD_CHALLENGE);
  if (stage->challenge_act == NULL)
    stage->challenge_act = act->id;
  if (get_text (event, SAFEGUARD_FIELD_WANTED) != NULL)
    add_entry (self, stage->wanted, event, SAFEGUARD_FIELD_WANTED);
}

/* Whether @side was entered as two organisations, and @event is from at most one of them. */
static gboolean
is_from_part (const Reader *self, SafeguardEvent *event, const char *side)
{
  const char *name = find_own_name (self, event);

  if (name == NULL)
    return FALSE;

  g_autoptr (SafeguardOrganisation) whole = safeguard_organisation_resolve (self->actors, side);
  g_autoptr (SafeguardOrganisation) sender = safeguard_organisation_resolve (self->actors, name);

  return safeguard_organisation_names_another (whole, sender);
}

/* A response from nobody in particular may be from anyone, so no agency is said to be missing. */
static void
read_response (const Reader *self, SafeguardDisputeStage *stage, SafeguardEvent *event)
{
  const char *party = find_side (self, event);

  add_entry (self, stage->responses, event, SAFEGUARD_FIELD_RESPONSE);
  if (safeguard_outsiders_sent (self->outsiders, event))
    {
      stage->outside_reply = event;
      return;
    }
  if (party != NULL && party == self->challenger)
    {
      await_others (self, stage);
      return;
    }
  /* An agency can put its case to a body, but only the body can respond. */
  if (stage->body != NULL && g_ptr_array_find (self->sides, party, NULL))
    return;
  for (guint i = stage->awaited->len; i-- > 0;)
    {
      const char *side = stage->awaited->pdata[i];
      gboolean may_be_from_side = party == NULL || party == side;

      if (stage->body != NULL || (may_be_from_side && !is_from_part (self, event, side)))
        g_ptr_array_remove_index (stage->awaited, i);
    }
  stage->has_reply = TRUE;
  if (stage->first_reply == NULL)
    stage->first_reply = event;
  if (stage->awaited->len > 0)
    return;
  stage->answered_by = event;
  stage->answered = safeguard_event_peek_moment (event)->day;
}

/* The outcome on an event that moves the dispute on is that of the stage that it leaves. */
static void
read_outcome (const Reader *self,
              guint n_before,
              SafeguardEvent *event,
              const SafeguardActRule *act)
{
  GArray *stages = self->log->stages;
  gboolean has_left = n_before > 0 && stages->len > n_before && act->closes == NULL
                      && strcmp (act->id, "mediated") != 0;
  SafeguardDisputeStage *stage
      = &g_array_index (stages, SafeguardDisputeStage, has_left ? n_before - 1 : stages->len - 1);

  if (act->closes != NULL || get_text (event, SAFEGUARD_FIELD_OUTCOME) != NULL)
    add_entry (self, stage->outcomes, event, SAFEGUARD_FIELD_OUTCOME);
}

static void
read_joint_escalation (const Reader *self, SafeguardEvent *event)
{
  SafeguardDisputeStage *stage = get_last (self->log);

  if (stage != NULL && stage->ending == NULL)
    add_entry (self, stage->challenges, event, SAFEGUARD_FIELD_CHALLENGE);
}

static void
read_event (Reader *self, SafeguardEvent *event)
{
  const SafeguardProcedure *procedure = self->ruling->procedure;
  SafeguardDisputeLog *log = self->log;
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  int position = safeguard_procedure_understand_act (procedure,
                                                     safeguard_event_get_event_type (event), NULL);
  guint n_before = log->stages->len;

  if (log->about == NULL)
    log->about = get_text (event, "about");
  if (position == SAFEGUARD_NO_ACT)
    return;

  const SafeguardActRule *act = safeguard_procedure_get_act (procedure, (guint)position);
  gboolean closes
      = act->closes != NULL && (act->provided || safeguard_procedure_get_n_stages (procedure) == 0);

  if (g_hash_table_contains (self->joint, event))
    {
      read_joint_escalation (self, event);
      return;
    }
  follow (self, event, act);
  self->n_raised += act->role == SAFEGUARD_ACT_BEGINS;
  if (act->role == SAFEGUARD_ACT_BEGINS)
    safeguard_outsiders_read_raising (self->outsiders, event);

  SafeguardDisputeStage *stage = get_last (log);

  /* A second closure changes nothing, but its words add to the outcome. */
  if (stage != NULL && stage->ending != NULL && closes
      && get_text (event, SAFEGUARD_FIELD_OUTCOME) != NULL)
    add_entry (self, stage->outcomes, event, SAFEGUARD_FIELD_OUTCOME);
  if (stage == NULL || stage->ending != NULL)
    return;
  if (act->role == SAFEGUARD_ACT_BEGINS && find_actor (self, event) != NULL)
    self->raised_by = find_actor (self, event);
  if (act->role == SAFEGUARD_ACT_BEGINS || act->role == SAFEGUARD_ACT_ESCALATES
      || (act->role == SAFEGUARD_ACT_REOPENS && stage->began_by == event))
    read_challenge (self, stage, event, act);
  else if (strcmp (act->id, "responded") == 0)
    read_response (self, stage, event);
  else if (strcmp (act->id, "acknowledged") == 0 && stage->acknowledged == 0)
    stage->acknowledged = day;
  read_outcome (self, n_before, event, act);
  if (closes)
    {
      end_stage (stage, event, act->closes);
      log->decision
          = log->outcome != NULL
                ? safeguard_dispute_read_decision (get_text (event, SAFEGUARD_FIELD_DECISION))
                : NULL;
    }
  if (log->stages->len > n_before)
    log->referral = NULL;
  else if (act->role == SAFEGUARD_ACT_ESCALATES && log->referral == NULL
           && SAFEGUARD_DISPUTE_RULING (self->ruling)->referral != NULL
           && day == self->ruling->progress->beyond.day)
    log->referral = event;
}

/* --- who needs to act next */

static void
find_turn (const Reader *self)
{
  SafeguardDisputeLog *log = self->log;
  const SafeguardDisputeStage *stage = get_last (log);

  if (stage == NULL || log->outcome != NULL || log->goes_to != NULL)
    return;

  log->is_paused = stage->clock != NULL && stage->clock->state == SAFEGUARD_CLOCK_STATE_PAUSED;
  log->is_last_stage
      = stage->number > 0
        && safeguard_progress_find_next_stage (self->ruling->progress, self->ruling->procedure,
                                               &self->ruling->parties)
               == SAFEGUARD_NO_STAGE;

  if (log->referral != NULL || (log->is_last_stage && stage->body != NULL))
    {
      log->turn = SAFEGUARD_DISPUTE_TURN_DECIDE;
      log->who = log->referral != NULL ? "the Secretary of State" : stage->body;
      log->action = "make a decision";
    }
  else if (stage->has_reply)
    {
      log->turn = SAFEGUARD_DISPUTE_TURN_ACCEPT;
      log->who = stage->challenger != NULL ? stage->challenger : UNNAMED_CHALLENGER;
      log->action
          = log->is_last_stage ? "accept the response or reply" : "accept the response or escalate";
    }
  else
    {
      log->turn = SAFEGUARD_DISPUTE_TURN_RESPOND;
      log->who = stage->body != NULL ? stage->body
                 : stage->awaited->len > 0
                     ? keep (log, safeguard_dispute_join_names (stage->awaited))
                     : UNNAMED_RESPONDENT;
      log->action = stage->challenger != NULL && stage->body == NULL
                        ? keep (log, g_strconcat ("respond to ", stage->challenger, NULL))
                        : "respond";
    }
}

static void
add_later_stages (SafeguardDisputeLog *self, SafeguardProceedingRuling *ruling)
{
  const SafeguardDisputeStage *last = get_last (self);

  if (last == NULL || last->number == 0)
    return;

  SafeguardProgress ahead = *ruling->progress;

  ahead.stage = (int)last->number - 1;
  for (int next;
       (next = safeguard_progress_find_next_stage (&ahead, ruling->procedure, &ruling->parties))
       > ahead.stage;
       ahead.stage = next)
    {
      const SafeguardStageRule *rule
          = safeguard_procedure_get_stage (ruling->procedure, (guint)next);
      SafeguardLaterStage stage
          = {rule->id, rule->name, (guint)next + 1, safeguard_stage_rule_is_suggested (rule)};

      g_array_append_val (self->later, stage);
    }
}

static gboolean
has_urgent_subject (SafeguardDisputeRuling *ruling)
{
  const SafeguardLadder *route = safeguard_dispute_ruling_find_elsewhere (ruling);
  const char *matters[]
      = {ruling->ladder->kind, ruling->about, ruling->subject != NULL ? ruling->subject->id : NULL};

  for (guint i = 0; i < G_N_ELEMENTS (matters); i++)
    if (g_strcmp0 (matters[i], "whether-to-notify") == 0
        || g_strcmp0 (matters[i], "allegation-against-staff") == 0)
      return TRUE;

  return route != NULL && route->to_officer;
}

SafeguardDisputeLog *
safeguard_dispute_log_new (SafeguardResult *result)
{
  SafeguardDisputeLog *self = g_new0 (SafeguardDisputeLog, 1);
  SafeguardDisputeRuling *dispute
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_DISPUTE_RULING);

  self->result = g_object_ref (result);
  self->texts = g_string_chunk_new (256);
  self->unnamed = g_hash_table_new (NULL, NULL);
  self->stages = g_array_new (FALSE, FALSE, sizeof (SafeguardDisputeStage));
  self->later = g_array_new (FALSE, FALSE, sizeof (SafeguardLaterStage));
  self->id = result->context.id;
  self->area = safeguard_area_get_id (result->context.area);
  self->policy = result->context.policy;
  self->on = result->context.at.day;
  g_array_set_clear_func (self->stages, clear_stage);
  if (dispute == NULL)
    return self;

  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (dispute);
  g_autoptr (GHashTable) levels = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) names = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) sides = g_ptr_array_new ();
  g_autoptr (GHashTable) joint = safeguard_events_find_joint_escalations (
      safeguard_history_get_events (result->context.history), ruling->procedure);
  g_autoptr (SafeguardOutsiders) outsiders
      = safeguard_outsiders_new (ruling->procedure, &ruling->parties);
  Reader reader = {.log = self,
                   .ruling = ruling,
                   .actors = safeguard_procedure_peek_actors (ruling->procedure),
                   .names = names,
                   .sides = sides,
                   .levels = levels,
                   .joint = joint,
                   .outsiders = outsiders};
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);

  self->outcome = ruling->progress->outcome;
  self->closed = self->outcome != NULL ? ruling->progress->closed.day : 0;
  self->is_danger = ruling->progress->risk;
  self->is_danger_suggested = self->is_danger && SAFEGUARD_RULING (dispute)->assumes;
  self->is_at_risk = ruling->progress->at_risk;
  self->goes_to = dispute->ladder->goes_to;
  self->is_urgent_subject = has_urgent_subject (dispute);
  read_names (&reader, events);
  self->parties = keep (self, safeguard_dispute_join_names (sides));
  for (guint i = 0; i < events->len; i++)
    read_event (&reader, events->pdata[i]);
  if (self->stages->len > 0)
    self->began = g_array_index (self->stages, SafeguardDisputeStage, 0).began;
  self->subject = safeguard_dispute_name_subject (
      dispute->about != NULL ? dispute->about : self->about, dispute->ladder->kind);
  add_later_stages (self, ruling);
  find_turn (&reader);

  return self;
}

void
safeguard_dispute_log_free (SafeguardDisputeLog *self)
{
  g_array_unref (self->stages);
  g_array_unref (self->later);
  g_string_chunk_free (self->texts);
  g_hash_table_unref (self->unnamed);
  g_object_unref (self->result);
  g_free (self);
}

const SafeguardDisputeStage *
safeguard_dispute_log_get_last (const SafeguardDisputeLog *self)
{
  return get_last (self);
}

char *
safeguard_dispute_entries_join (const GArray *entries)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardDisputeEntry *entry = &g_array_index (entries, SafeguardDisputeEntry, i);

      if (entry->text == NULL)
        continue;
      if (text->len > 0)
        g_string_append_c (text, '\n');
      if (entries->len > 1)
        {
          g_autofree char *day = safeguard_day_number_to_text (entry->day);

          g_string_append_printf (text, "%s%s%s: ", day, entry->by != NULL ? ", " : "",
                                  entry->by != NULL ? entry->by : "");
        }
      g_string_append (text, entry->text);
    }

  return g_string_free (text, text->len == 0);
}
