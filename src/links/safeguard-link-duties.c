/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells a partnership's record of the duties that a process or a meeting has done. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "kinds/partnership/safeguard-kind-partnership-private.h"
#include "kinds/process/safeguard-kind-process-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-offices-private.h"

/* Until a partnership's record is opened, an earlier entry would make its duties start earlier. */
static gboolean
can_record_duty (SafeguardLinkedRecord *partnership, const char *duty, SafeguardDayNumber day)
{
  const GPtrArray *firsts
      = safeguard_history_get_firsts (safeguard_area_record_peek_history (partnership->record));
  gboolean has_begun = partnership->start != 0 && partnership->start <= day;
  g_autoptr (SafeguardPolicy) policy
      = safeguard_area_get_policy (partnership->record->area, day, NULL);
  g_autoptr (SafeguardFields) fields
      = policy != NULL ? safeguard_duties_describe (&(SafeguardContext){.policy = policy},
                                                    SAFEGUARD_EVENT_DUTY_DONE, NULL)
                       : NULL;
  GPtrArray *duties = fields != NULL ? safeguard_fields_find (fields, "duty")->choices : NULL;

  for (guint i = 0; i < firsts->len; i++)
    has_begun |= safeguard_event_is_of_type (firsts->pdata[i], "opened");

  return has_begun && duties != NULL
         && g_ptr_array_find_with_equal_func (duties, duty, g_str_equal, NULL);
}

/* Returns NULL if @event completes no duty. */
static const char *
find_duty_of_process (SafeguardLinkedRecord *process, SafeguardEvent *event)
{
  const SafeguardNode *rule
      = safeguard_link_rules_get ("duties", safeguard_event_get_event_type (event));

  return safeguard_linked_record_evaluate (process) != NULL
                 && g_strcmp0 (safeguard_stored_process_get_id (process->result),
                               safeguard_node_say (rule, "process"))
                        == 0
             ? safeguard_node_say (rule, "duty")
             : NULL;
}

/* A partnership's record follows a group's meetings only once it has agreed a date for one, or has
 * recorded one. Otherwise a list with only some of the meetings would show the next as overdue. */
static gboolean
follows_meetings (SafeguardLinkedRecord *partnership, const SafeguardBody *body)
{
  /* If a group has several kinds of meeting, its record does not say which was held. */
  if (body == NULL || body->meets == NULL || g_strv_length (body->meets) != 1
      || safeguard_linked_record_evaluate (partnership) == NULL)
    return FALSE;

  const SafeguardPlan *plan = safeguard_result_peek_plan (partnership->result);
  const GPtrArray *items = plan->items;

  for (guint i = 0; i < items->len; i++)
    if (g_strcmp0 (safeguard_duty_item_get_id (plan, items->pdata[i]), body->meets[0]) == 0)
      return safeguard_checklist_item_peek_parts (items->pdata[i])->clock != NULL;

  return FALSE;
}

static gboolean
follows_any_meetings (SafeguardLinkedRecord *partnership)
{
  SafeguardResult *result = safeguard_linked_record_evaluate (partnership);
  SafeguardGovernance *governance
      = result != NULL ? safeguard_policy_get_governance (result->context.policy, NULL) : NULL;

  for (guint i = 0; governance != NULL && i < governance->bodies->len; i++)
    if (follows_meetings (partnership, governance->bodies->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Returns NULL unless the source is a meeting that was held, and that the target follows. */
static const char *
find_duty_of_meeting (SafeguardLink *self)
{
  if (!follows_any_meetings (self->target))
    return NULL;

  SafeguardResult *result = safeguard_linked_record_evaluate (self->source);
  const SafeguardMeetingRuling *ruling
      = result != NULL ? safeguard_result_get_meeting (result) : NULL;

  return ruling != NULL && safeguard_meeting_read_schedule (result).state == SAFEGUARD_SCHEDULE_HELD
                 && follows_meetings (self->target, ruling->meeting->body)
             ? ruling->meeting->body->meets[0]
             : NULL;
}

/* The record's own entry cannot stand in for a meeting, because it could be taken as a late entry
 * for an earlier one. */
static gboolean
is_done_on (SafeguardLinkedRecord *partnership,
            const char *duty,
            SafeguardDayNumber day,
            gboolean is_meeting)
{
  g_autoptr (GPtrArray) done
      = safeguard_linked_record_list_about (partnership, SAFEGUARD_EVENT_DUTY_DONE, duty);

  for (guint i = 0; i < done->len; i++)
    if (safeguard_event_get_day_number (done->pdata[i]) == day
        && (!is_meeting || safeguard_event_id_is_copy (safeguard_event_get_id (done->pdata[i]))))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_event_may_complete_duty (SafeguardEvent *event, const SafeguardKind *kind)
{
  if (kind == &safeguard_kind_meeting)
    return safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_OPENED;

  return kind == &safeguard_kind_process
         && safeguard_link_rules_get ("duties", safeguard_event_get_event_type (event)) != NULL;
}

void
safeguard_link_offer_duty (SafeguardLink *self,
                           const SafeguardLinkedEntry *entry,
                           GPtrArray *offers)
{
  const SafeguardKind *kind = self->source->record->kind;
  SafeguardEvent *event = safeguard_linked_record_get_current (self->source, entry);

  if (!safeguard_event_may_complete_duty (event, kind))
    return;

  SafeguardDayNumber day = safeguard_event_get_day_number (event);
  const char *duty = kind == &safeguard_kind_meeting ? find_duty_of_meeting (self)
                                                     : find_duty_of_process (self->source, event);

  if (duty == NULL || !can_record_duty (self->target, duty, day))
    return;

  SafeguardOffer *offer = safeguard_link_offer (self, entry, SAFEGUARD_EVENT_DUTY_DONE, offers);

  safeguard_json_add_text (offer->json, "duty", duty);
  offer->is_redundant = is_done_on (self->target, duty, day, kind == &safeguard_kind_meeting);
}

/* --- meetings that have no record */

typedef struct
{
  const char *duty;
  SafeguardDayNumber day;
} Done;

/* The entry has the id of a copy, because nobody made it in this record. */
static void
write_done (gpointer data, SafeguardJson *json)
{
  const Done *self = data;
  g_autofree char *id
      = g_strdup_printf ("%s~%u~%0*d~0.0", self->duty, self->day, SAFEGUARD_COPY_DIGEST_LENGTH, 0);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", id);
  safeguard_json_add_day (json, "at", self->day);
  safeguard_json_add_text (json, "duty", self->duty);
  safeguard_json_end_object (json);
}

static gboolean
add_done (SafeguardAreaRecord *record, Done done, GError **error)
{
  const SafeguardMoment day = safeguard_moment_from_day (done.day);
  g_autoptr (SafeguardDocument) fields
      = safeguard_document_write ("fields", write_done, &done, error);

  if (fields == NULL || !safeguard_area_record_check_room (record, error))
    return FALSE;

  const SafeguardEventChange change
      = {.type = SAFEGUARD_EVENT_DUTY_DONE,
         .fields = safeguard_document_get_root (fields),
         .now = safeguard_moment_from_instant (safeguard_moment_end (&day))};

  return safeguard_area_record_change (record, &change, error) != NULL;
}

/* Returns NULL if the rules on that date have no such group. */
static const SafeguardBody *
find_body (SafeguardPolicy *policy, const char *group)
{
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL;
  g_autofree char *id
      = governance != NULL ? safeguard_offices_understand (governance, group) : NULL;

  return id != NULL ? safeguard_governance_find_body (governance, id, NULL) : NULL;
}

gboolean
safeguard_partnership_add_held_meetings (SafeguardAreaRecord *record,
                                         const GArray *meetings,
                                         GError **error)
{
  safeguard_area_record_make_plain (record);

  g_autoptr (SafeguardLinkedRecord) partnership = safeguard_linked_record_new (record);

  if (meetings->len == 0 || !follows_any_meetings (partnership))
    return TRUE;
  for (guint i = 0; i < meetings->len; i++)
    {
      const SafeguardHeldMeeting *held = &g_array_index (meetings, SafeguardHeldMeeting, i);
      g_autoptr (SafeguardPolicy) policy
          = safeguard_area_get_policy (record->area, held->day, NULL);
      const SafeguardBody *body = find_body (policy, held->group);

      if (follows_meetings (partnership, body)
          && !is_done_on (partnership, body->meets[0], held->day, TRUE)
          && can_record_duty (partnership, body->meets[0], held->day)
          && !add_done (record, (Done){body->meets[0], held->day}, error))
        return FALSE;
    }

  return TRUE;
}
