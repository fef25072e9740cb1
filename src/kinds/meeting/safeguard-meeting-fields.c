/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of a meeting's events. */
#include "safeguard-meeting-internal.h"

#include <string.h>

#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-governance-private.h"

/* The rules understand more names than a form offers. */
static SafeguardField *
add_open_choice (SafeguardFields *fields, const char *name, const char *title)
{
  SafeguardField *field = safeguard_fields_add (fields, name, title, SAFEGUARD_FIELD_CHOICE);

  field->is_open = TRUE;

  return field;
}

static void
add_actors (SafeguardField *field, const SafeguardActors *actors)
{
  g_autofree const char **ids = safeguard_actors_list_ids (actors);

  for (guint i = 0; ids[i] != NULL; i++)
    if (strcmp (ids[i], SAFEGUARD_ACTOR_PARTIES) != 0)
      safeguard_field_add_choice (field, ids[i], safeguard_actors_name (actors, ids[i]));
}

static void
add_body (SafeguardFields *fields, SafeguardGovernance *governance, const char *title)
{
  SafeguardField *field = add_open_choice (fields, "body", title);

  field->is_required = TRUE;
  for (guint i = 0; i < governance->bodies->len; i++)
    {
      const SafeguardBody *body = governance->bodies->pdata[i];

      if (!body->no_meeting)
        safeguard_field_add_choice (field, body->id, body->name);
    }
}

static SafeguardFields *
describe_opened (SafeguardGovernance *governance)
{
  SafeguardFields *fields = safeguard_fields_for ("opened", "The meeting starts");

  add_body (fields, governance, "Which group met?");
  safeguard_fields_add (fields, SAFEGUARD_FIELD_NOBODY_ATTENDED, "Nobody attended",
                        SAFEGUARD_FIELD_BOOLEAN)
      ->is_hidden = TRUE;
  safeguard_fields_add_text (fields, "place", "Place")->is_hidden = TRUE;
  safeguard_fields_add_text (fields, "chair", "Chair")->is_hidden = TRUE;

  return fields;
}

static SafeguardFields *
describe_plan (SafeguardGovernance *governance, const char *type)
{
  SafeguardFields *fields = safeguard_fields_for (type, "The meeting is planned or rearranged");

  add_body (fields, governance, "Which group will meet?");
  safeguard_fields_add (fields, "date", "When will it meet?", SAFEGUARD_FIELD_DATE)->is_required
      = TRUE;
  safeguard_fields_add_text (fields, "place", "Where will it meet?");
  safeguard_fields_add_text (fields, "chair", "Who will chair it?");
  safeguard_fields_add (fields, "items", "Agenda items", SAFEGUARD_FIELD_TEXTS);

  return fields;
}

static SafeguardFields *
describe_cancellation (const char *type)
{
  SafeguardFields *fields = safeguard_fields_for (type, "The meeting is cancelled");

  safeguard_fields_add_text (fields, "reason", "Reason");

  return fields;
}

static SafeguardFields *
describe_discussion (const char *type)
{
  SafeguardFields *fields = safeguard_fields_for (type, "Something is discussed");

  safeguard_fields_add_text (fields, "what", "What was said?")->is_required = TRUE;
  safeguard_fields_add_text (fields, "item", "Under which agenda item?");

  return fields;
}

static SafeguardFields *
describe_interest (SafeguardGovernance *governance, const char *type)
{
  SafeguardFields *fields = safeguard_fields_for (type, "Someone declares an interest");

  safeguard_fields_add_text (fields, "person", "Who declared it?")->is_asked = TRUE;
  add_actors (add_open_choice (fields, "agency", "Which agency do they represent?"),
              governance->actors);
  safeguard_fields_add_text (fields, "what", "What is the interest?")->is_required = TRUE;
  safeguard_fields_add_text (fields, "item", "Under which agenda item?");
  safeguard_fields_add (fields, "stood-aside", "Did they stand aside?", SAFEGUARD_FIELD_BOOLEAN);

  return fields;
}

static SafeguardFields *
describe_matter_arising (const char *type, const char *title)
{
  SafeguardFields *fields = safeguard_fields_for (type, title);

  safeguard_fields_add_text (fields, "meeting", "Reference of the earlier meeting")->is_required
      = TRUE;

  return fields;
}

static SafeguardFields *
describe_action_review (const char *type)
{
  SafeguardFields *fields
      = describe_matter_arising (type, "An earlier meeting's action is reviewed");

  safeguard_fields_add_text (fields, "action", "Reference of the action")->is_required = TRUE;
  safeguard_fields_add_text (fields, "what", "What was the action?");

  SafeguardField *status
      = safeguard_fields_add (fields, "status", "Status", SAFEGUARD_FIELD_CHOICE);

  status->is_required = TRUE;
  safeguard_field_add_choice (status, "open", "Still open");
  safeguard_field_add_choice (status, "completed", "Completed");
  safeguard_field_add_choice (status, "dropped", "Dropped");
  safeguard_fields_add_text (fields, "progress", "What progress was reported?");
  safeguard_fields_add (fields, "due", "New due date", SAFEGUARD_FIELD_DATE);
  safeguard_fields_add (fields, SAFEGUARD_FIELD_COMPLETED_ON, "When was it completed?",
                        SAFEGUARD_FIELD_DATE)
      ->description = g_strdup ("Leave this empty if the action's own record has the date.");
  safeguard_fields_find (fields, "meeting")->description
      = g_strdup ("Or that of the review, audit or other record that has the action.");

  return fields;
}

static SafeguardFields *
describe_confirmation (const char *type)
{
  SafeguardFields *fields
      = describe_matter_arising (type, "A decision made without a quorum is confirmed");

  safeguard_fields_add_text (fields, "what", "Which decision?")->description
      = g_strdup ("Use the words in the earlier minutes. Leave this empty to confirm all of them.");
  safeguard_fields_add (fields, SAFEGUARD_FIELD_HELD_ON, "When was the earlier meeting?",
                        SAFEGUARD_FIELD_DATE);

  return fields;
}

static SafeguardFields *
describe_attended (SafeguardGovernance *governance, const char *body)
{
  static const char *const presences[] = {"A member", "A substitute", "An observer", "An adviser"};
  SafeguardFields *fields = safeguard_fields_for ("attended", "Someone attends");
  SafeguardField *person
      = safeguard_fields_add (fields, "person", "Who attended?", SAFEGUARD_FIELD_TEXT);

  person->is_required = TRUE;
  person->description = g_strdup (
      "Your own reference for the person. Only the minutes and the attendance table show it.");
  add_actors (add_open_choice (fields, "agency", "Which agency did they represent?"),
              governance->actors);

  SafeguardField *role = add_open_choice (fields, "role", "What is their role?");
  SafeguardField *as = safeguard_fields_add (fields, "as", "In what capacity did they attend?",
                                             SAFEGUARD_FIELD_CHOICE);
  SafeguardField *member = add_open_choice (fields, "for", "Who did the substitute stand in for?");

  for (guint i = 0; safeguard_meeting_presences[i] != NULL; i++)
    safeguard_field_add_choice (as, safeguard_meeting_presences[i], presences[i]);
  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = governance->seats->pdata[i];

      if (body != NULL && !safeguard_seat_is_of (seat, body))
        continue;
      safeguard_field_add_choice (role, seat->id, seat->name);
      safeguard_field_add_choice (member, seat->id, seat->name);
      for (guint j = 0; seat->deputies != NULL && seat->deputies[j] != NULL; j++)
        {
          const char *id = seat->deputies[j];
          const SafeguardSeat *own = safeguard_governance_find_seat (governance, id, NULL);
          g_autofree char *words = g_strdelimit (g_strdup (id), "-", ' ');

          safeguard_field_add_choice (role, id, own != NULL ? own->name : words);
        }
    }
  member->is_hidden = member->choices == NULL;
  safeguard_fields_add (fields, "authority", "Does the substitute have the member's authority?",
                        SAFEGUARD_FIELD_BOOLEAN);
  safeguard_fields_add (fields, "nominated", "Did their agency nominate them?",
                        SAFEGUARD_FIELD_BOOLEAN)
      ->description = g_strdup ("Answer yes for a deputy who was named beforehand.");

  return fields;
}

SafeguardFields *
safeguard_meeting_describe_attendance (const SafeguardContext *context,
                                       const char *body,
                                       GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, error);

  return governance != NULL ? describe_attended (governance, body) : NULL;
}

/* `by` is text, because a choice would match a reference to a similar one. */
static SafeguardFields *
describe_movement (const char *type)
{
  gboolean arrives = strcmp (type, "arrived") == 0;
  SafeguardFields *fields
      = safeguard_fields_for (type, arrives ? "Someone arrives late" : "Someone leaves early");
  SafeguardField *by = safeguard_fields_add (fields, "by", arrives ? "Who arrived?" : "Who left?",
                                             SAFEGUARD_FIELD_TEXT);

  by->is_required = TRUE;
  by->description = g_strdup ("The reference that you gave when you recorded their attendance.");
  safeguard_fields_add_alias (fields, "person", by);

  return fields;
}

static SafeguardFields *
describe_item (void)
{
  SafeguardFields *fields = safeguard_fields_for ("item", "An agenda item starts");

  safeguard_fields_add (fields, "item", "Which item?", SAFEGUARD_FIELD_TEXT)->is_required = TRUE;

  return fields;
}

static SafeguardFields *
describe_apologies (SafeguardGovernance *governance, const char *body)
{
  SafeguardFields *fields = safeguard_fields_for ("apologies", "Someone sends apologies");

  safeguard_fields_add (fields, "person", "Who sent apologies?", SAFEGUARD_FIELD_TEXT)->is_asked
      = TRUE;
  add_actors (add_open_choice (fields, "agency", "Which agency do they represent?"),
              governance->actors);

  SafeguardField *field = add_open_choice (fields, "seat", "What is their role?");

  safeguard_fields_add_alias (fields, "role", field);
  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = governance->seats->pdata[i];

      if (body == NULL || safeguard_seat_is_of (seat, body))
        safeguard_field_add_choice (field, seat->id, seat->name);
    }

  return fields;
}

static SafeguardFields *
describe_decision (void)
{
  SafeguardFields *fields = safeguard_fields_for ("decision", "A decision is made without a vote");

  safeguard_fields_add (fields, "what", "What was decided?", SAFEGUARD_FIELD_TEXT)->is_required
      = TRUE;
  safeguard_fields_add (fields, "item", "Under which agenda item?", SAFEGUARD_FIELD_TEXT);

  return fields;
}

static SafeguardFields *
describe_sign_off (SafeguardGovernance *governance)
{
  SafeguardFields *fields = safeguard_fields_for ("signed-off", "A decision is signed off");
  SafeguardField *by = add_open_choice (fields, "by", "Who signed it off?");
  SafeguardField *vote = safeguard_fields_add (fields, "vote", "Which vote?", SAFEGUARD_FIELD_TEXT);

  by->is_required = TRUE;
  add_actors (by, governance->actors);
  vote->is_hidden = TRUE;

  return fields;
}

/* The id of the listed group that met, or NULL. */
static const char *
find_body (const SafeguardContext *context, SafeguardGovernance *governance)
{
  SafeguardEvent *opened = safeguard_meeting_events_find (
      safeguard_history_get_events (context->history), SAFEGUARD_MEETING_OPENED);
  const SafeguardBody *body = NULL;

  if (opened != NULL && safeguard_event_peek_particular (opened, "body") != NULL)
    body = safeguard_governance_find_body (governance,
                                           safeguard_event_peek_particular (opened, "body"), NULL);

  return body != NULL ? body->id : NULL;
}

static SafeguardFields *
make_fields (SafeguardGovernance *governance, const char *type, const char *body)
{
  if (strcmp (type, "opened") == 0)
    return describe_opened (governance);
  if (strcmp (type, "attended") == 0)
    return describe_attended (governance, body);
  if (strcmp (type, "apologies") == 0)
    return describe_apologies (governance, body);
  if (strcmp (type, "decision") == 0)
    return describe_decision ();
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_PLANNED]) == 0)
    return describe_plan (governance, type);
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_CANCELLED]) == 0)
    return describe_cancellation (type);
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_DISCUSSION]) == 0)
    return describe_discussion (type);
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_INTEREST]) == 0)
    return describe_interest (governance, type);
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_ACTION_REVIEWED]) == 0)
    return describe_action_review (type);
  if (strcmp (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_DECISION_CONFIRMED]) == 0)
    return describe_confirmation (type);
  if (strcmp (type, "signed-off") == 0)
    return describe_sign_off (governance);

  return strcmp (type, "item") == 0 ? describe_item () : describe_movement (type);
}

SafeguardFields *
safeguard_meeting_describe (const SafeguardContext *context, const char *type, GError **error)
{
  if (!g_strv_contains (safeguard_meeting_event_types, type))
    {
      safeguard_meeting_reject_type (type, error);
      return NULL;
    }
  if (strcmp (type, SAFEGUARD_EVENT_VOTE) == 0)
    return safeguard_vote_event_describe_with_item (context, error);

  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, error);

  if (governance == NULL)
    return NULL;

  const char *body = strcmp (type, "attended") == 0 || strcmp (type, "apologies") == 0
                         ? find_body (context, governance)
                         : NULL;
  g_autofree char *key = g_strjoin ("/", "meeting", type, body, NULL);
  SafeguardFields *kept = safeguard_fields_find_kept (context->policy, key);

  return kept != NULL
             ? kept
             : safeguard_fields_keep (context->policy, key, make_fields (governance, type, body));
}
