/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event "vote", which meetings and incidents share. */
#include "safeguard-simple-file-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-vote-private.h"

/* The date that conversion gave to a vote that had none. Correcting `at` makes it irrelevant. */
#define ASSUMED_DATE "assumed-date"

/* In the order of SafeguardBallot. */
static const char *const ballots[] = {"yes", "no", "abstain", "absent", NULL};
static const char *const ballot_titles[] = {"For", "Against", "Abstained", "Absent"};

/* --- the fields */

/* The form shows only those who have a vote. Anyone else's is accepted, and the result reports it.
 */
static void
add_voter (SafeguardFields *fields, const char *id, const char *name, gboolean is_hidden)
{
  if (g_hash_table_contains (fields->names, id))
    return;

  g_autofree char *title = g_strdup_printf ("How did %s vote?", name);
  SafeguardField *field = safeguard_fields_add (fields, id, title, SAFEGUARD_FIELD_ANSWER);

  g_ptr_array_set_size (field->choices, 0);
  g_ptr_array_set_size (field->choice_titles, 0);
  for (guint i = 0; ballots[i] != NULL; i++)
    safeguard_field_add_choice (field, ballots[i], ballot_titles[i]);
  field->is_hidden = is_hidden;
  safeguard_fields_add_alias (fields, g_str_has_prefix (name, "the ") ? name + 4 : name, field);
}

static const char *
name_voter (const SafeguardActors *actors, const char *id)
{
  const char *first = safeguard_actors_get_first_council (actors);

  return first != NULL && g_str_equal (id, "local-authority") ? first
                                                              : safeguard_actors_name (actors, id);
}

static void
add_decision (SafeguardFields *fields, const SafeguardActors *actors, const SafeguardVoteRule *rule)
{
  safeguard_field_add_choice (safeguard_fields_find (fields, "decision"), rule->id, rule->name);
  for (char **voter = rule->voters; *voter != NULL; voter++)
    add_voter (fields, *voter, name_voter (actors, *voter), FALSE);
}

static SafeguardFields *
make_fields (SafeguardGovernance *governance, gboolean asks_item)
{
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_VOTE, "A vote is taken");
  SafeguardField *decision
      = safeguard_fields_add (fields, "decision", "What was the vote on?", SAFEGUARD_FIELD_CHOICE);
  const SafeguardActors *actors = governance->actors;

  decision->is_required = decision->is_open = TRUE;
  for (guint i = 0; i < governance->votes->len; i++)
    add_decision (fields, actors, governance->votes->pdata[i]);
  if (safeguard_governance_find_vote (governance, governance->other_votes->id, NULL) == NULL)
    add_decision (fields, actors, governance->other_votes);

  guint n_voters = fields->fields->len;
  SafeguardField *conflicts = safeguard_fields_add (
      fields, "conflicts", "Who declared a conflict of interest?", SAFEGUARD_FIELD_CHOICES);

  conflicts->is_open = TRUE;
  for (guint i = 2; i < n_voters; i++)
    {
      const char *id = ((SafeguardField *)fields->fields->pdata[i])->name;

      safeguard_field_add_choice (conflicts, id, name_voter (actors, id));
    }
  safeguard_fields_add (fields, "item", "Under which agenda item?", SAFEGUARD_FIELD_TEXT)->is_hidden
      = !asks_item;
  safeguard_fields_add (fields, ASSUMED_DATE, NULL, SAFEGUARD_FIELD_ANY);
  for (const char *const *id = safeguard_actors_get_ids (actors); *id != NULL; id++)
    add_voter (fields, *id, *id, TRUE);
  for (char **id = governance->seat_ids; *id != NULL; id++)
    add_voter (fields, *id, *id, TRUE);

  SafeguardField *council = safeguard_fields_find (fields, "local-authority");

  if (council != NULL)
    safeguard_fields_add_alias (fields, "council", council);

  return fields;
}

static SafeguardFields *
describe (const SafeguardContext *context, gboolean asks_item, GError **error)
{
  const char *key = asks_item ? "meeting/" SAFEGUARD_EVENT_VOTE : SAFEGUARD_EVENT_VOTE;
  SafeguardFields *fields = safeguard_fields_find_kept (context->policy, key);
  SafeguardGovernance *governance
      = fields == NULL ? safeguard_policy_get_governance (context->policy, error) : NULL;

  return governance != NULL
             ? safeguard_fields_keep (context->policy, key, make_fields (governance, asks_item))
             : fields;
}

SafeguardFields *
safeguard_vote_event_describe (const SafeguardContext *context, GError **error)
{
  return describe (context, FALSE, error);
}

SafeguardFields *
safeguard_vote_event_describe_with_item (const SafeguardContext *context, GError **error)
{
  return describe (context, TRUE, error);
}

/* --- reading */

static gboolean
is_voter (const char *key)
{
  static const char *const others[]
      = {"decision", "conflicts", "item", ASSUMED_DATE, SAFEGUARD_FIELD_RECORDED_BY, NULL};

  return !g_strv_contains (others, key) && !g_str_has_prefix (key, "x-");
}

static gboolean
cast (SafeguardVote *vote, const SafeguardNode *value, GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  int ballot = safeguard_node_as_choice (value, ballots, log);
  const char *field = safeguard_field_name_safely (value->key);

  if (ballot < 0)
    return safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_VALUE, field, NULL,
                                  "the value must be yes, no, abstain or absent");

  return safeguard_vote_cast (vote, value->key, (SafeguardBallot)(ballot + 1), error)
         || safeguard_error_blame_field (error, field);
}

static gboolean
declare_conflicts (SafeguardVote *vote, const SafeguardNode *list, GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autofree const char **voters = list != NULL ? safeguard_node_as_texts (list, log) : NULL;

  if (!safeguard_issue_log_check (log, error))
    return FALSE;
  for (guint i = 0; voters != NULL && voters[i] != NULL; i++)
    if (!safeguard_vote_declare_conflict (vote, voters[i], error))
      return FALSE;

  return TRUE;
}

static SafeguardVote *
read_vote (SafeguardPolicy *policy, SafeguardEvent *event, gboolean is_stored, GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, error);
  const SafeguardNode *payload = safeguard_event_peek_payload (event, NULL);
  const char *decision = safeguard_node_say (payload, "decision");
  const char *item = safeguard_node_say (payload, "item");
  g_autoptr (SafeguardVote) vote = NULL;

  if (governance == NULL)
    return NULL;
  if (decision == NULL)
    safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL, "the field is required");
  else
    vote = safeguard_vote_new (governance, decision, error);
  if (vote == NULL)
    {
      safeguard_error_blame_field (error, "decision");
      return NULL;
    }
  SAFEGUARD_RECORD (vote)->accepts_any_name = is_stored;
  vote->item_may_be_case = item != NULL && safeguard_motion_may_be_case (governance, item);
  SAFEGUARD_NODE_FOREACH (value, payload)
    if (is_voter (value->key) && !safeguard_is_pack_field (payload, value->key)
        && !cast (vote, value, error))
      return NULL;
  if (!declare_conflicts (vote, safeguard_node_get (payload, "conflicts"), error))
    {
      safeguard_error_blame_field (error, "conflicts");
      return NULL;
    }
  if (g_strcmp0 (safeguard_node_say (payload, ASSUMED_DATE), safeguard_event_get_when_text (event))
      != 0)
    vote->day = safeguard_event_peek_moment (event)->day;

  return g_steal_pointer (&vote);
}

SafeguardVote *
safeguard_vote_event_read (SafeguardPolicy *policy, SafeguardEvent *event, GError **error)
{
  return read_vote (policy, event, TRUE, error);
}

/* Voters are the names of fields, so an unknown one is more likely to be a mistake than a guest. */
gboolean
safeguard_vote_event_check (SafeguardPolicy *policy, SafeguardEvent *event, GError **error)
{
  g_autoptr (SafeguardVote) vote = read_vote (policy, event, FALSE, error);

  return vote != NULL;
}

SafeguardVoteRuling *
safeguard_vote_event_assess (SafeguardPolicy *policy,
                             SafeguardEvent *event,
                             SafeguardDayNumber aware,
                             GError **error)
{
  g_autoptr (SafeguardVote) vote = safeguard_vote_event_read (policy, event, error);

  if (vote == NULL)
    return NULL;
  vote->aware = aware;

  return safeguard_vote_ruling_new (vote);
}

/* --- simple files */

static gboolean
read_ballots (SafeguardFileReader *self, const SafeguardNode *votes, GError **error)
{
  if (safeguard_node_is_map (votes, self->log))
    SAFEGUARD_NODE_FOREACH (value, votes)
      {
        if (self->checked == NULL
            && (!is_voter (value->key)
                || g_strv_contains (safeguard_request_event_keys, value->key)))
          safeguard_node_complain (value, self->log, SAFEGUARD_ERROR_UNKNOWN_ACTOR, NULL,
                                   "this is not the name of a voter");

        int ballot = safeguard_node_as_choice (value, ballots, self->log);

        if (ballot < 0)
          break;
        if (self->checked != NULL
            && !safeguard_vote_cast (self->checked, value->key, (SafeguardBallot)(ballot + 1),
                                     error)
            && !self->recover (self->data, value, value->key, error))
          return FALSE;
      }

  return safeguard_issue_log_check (self->log, error);
}

static gboolean
read_conflicts (SafeguardFileReader *self, const SafeguardNode *list, GError **error)
{
  if (self->checked != NULL && safeguard_node_is_list (list, self->log))
    SAFEGUARD_NODE_FOREACH (entry, list)
      {
        const char *voter = safeguard_node_as_text (entry, self->log);

        if (voter == NULL)
          break;
        if (!safeguard_vote_declare_conflict (self->checked, voter, error)
            && !self->recover (self->data, entry, voter, error))
          return FALSE;
      }

  return safeguard_issue_log_check (self->log, error);
}

gboolean
safeguard_vote_read_file (SafeguardFileReader *self, const SafeguardNode *file, GError **error)
{
  if (!safeguard_node_check_keys (file, safeguard_request_vote_keys, self->log))
    return safeguard_issue_log_check (self->log, error);
  /* Loading reports this first, and a request reports it after the decision. */
  if (self->governance == NULL)
    safeguard_node_require (file, "votes", self->log);

  const char *decision = safeguard_node_require_text (file, "decision", self->log);
  const char *at = safeguard_node_say (file, "at");
  SafeguardMoment moment;

  if (!safeguard_issue_log_check (self->log, error))
    return FALSE;
  if (self->governance == NULL)
    safeguard_node_as_text (safeguard_node_get (file, "at"), self->log);
  else if ((self->checked = safeguard_vote_new (self->governance, decision, error)) == NULL)
    return self->recover (self->data, safeguard_node_get (file, "decision"), NULL, error);
  else if (at != NULL && safeguard_moment_parse (at, NULL, &moment, NULL))
    SAFEGUARD_VOTE (self->checked)->day = moment.day;

  return read_ballots (self, safeguard_node_require (file, "votes", self->log), error)
         && read_conflicts (self, safeguard_node_get (file, "conflicts"), error);
}

typedef struct
{
  const SafeguardNode *file;
  SafeguardVote *checked;
  const char *at, *otherwise;
} FileVote;

static void
write_voters (const GPtrArray *entries, SafeguardJson *json)
{
  g_autofree const char **conflicts = g_new0 (const char *, entries->len + 1);

  for (guint i = 0, n = 0; i < entries->len; i++)
    {
      const SafeguardVoterEntry *entry = entries->pdata[i];

      if (entry->ballot != 0)
        safeguard_json_add_text (json, entry->voter, ballots[entry->ballot - 1]);
      if (entry->conflict)
        conflicts[n++] = entry->voter;
    }
  safeguard_json_add_texts (json, "conflicts", conflicts);
}

static void
write_vote (gpointer item, SafeguardJson *json)
{
  const FileVote *self = item;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", SAFEGUARD_EVENT_VOTE);
  safeguard_json_add_text (json, "at", self->at != NULL ? self->at : self->otherwise);
  if (self->at == NULL)
    safeguard_json_add_text (json, ASSUMED_DATE, self->otherwise);
  SAFEGUARD_NODE_FOREACH (value, self->file)
    if (self->checked != NULL ? g_str_equal (value->key, "decision") : !is_voter (value->key))
      {
        safeguard_json_set_name (json, value->key);
        safeguard_field_write_value (value, json);
      }
  if (self->checked != NULL)
    write_voters (self->checked->entries, json);
  else
    SAFEGUARD_NODE_FOREACH (value, safeguard_node_get (self->file, "votes"))
      safeguard_json_add_text (json, value->key,
                               ballots[safeguard_node_as_choice (value, ballots, NULL)]);
  safeguard_json_end_object (json);
}

gboolean
safeguard_vote_event_import (SafeguardAreaRecord *record,
                             const SafeguardNode *file,
                             SafeguardVote *checked,
                             SafeguardDayNumber otherwise,
                             GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autofree char *date = safeguard_day_number_to_iso (otherwise);
  FileVote vote = {file, checked, NULL, date};

  return (checked != NULL
          || safeguard_vote_read_file (&(SafeguardFileReader){.log = log}, file, error))
         && safeguard_stored_get_string (file, "at", FALSE, &vote.at, error)
         && safeguard_area_record_import_written (record, write_vote, &vote, error);
}
