/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the handle for a dispute or a review the dates that people agreed, as a record reads them.
 */
#include "safeguard-handles-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-handle-policy-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-text-private.h"

/* A record has the ids of events, and a handle also accepts their other names. */
static const char *
find_type (SafeguardProceeding *input, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);
  const SafeguardActRule *act = safeguard_procedure_peek_meant_act (input->procedure, type);

  return act != NULL ? act->id : type;
}

static gboolean
has_agreement (SafeguardProceeding *input)
{
  const GPtrArray *events = SAFEGUARD_RECORD (input)->events;

  for (guint i = 0; i < events->len; i++)
    if (g_str_equal (find_type (input, events->pdata[i]), SAFEGUARD_EVENT_REDATED))
      return TRUE;

  return FALSE;
}

/* The event with which a converted dispute says which process applies. */
static void
write_description (gpointer dispute, SafeguardJson *json)
{
  const SafeguardProceeding *input = dispute;
  const GPtrArray *events = SAFEGUARD_RECORD (dispute)->events;
  SafeguardMoment start = safeguard_moment_from_day (
      safeguard_events_find_first_day (events, safeguard_event_get_day_number (events->pdata[0])));

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", "described");
  safeguard_json_add_moment (json, "at", &start);
  safeguard_json_add_optional_text (json, "kind", input->kind);
  safeguard_json_add_optional_text (json, "about", SAFEGUARD_DISPUTE (dispute)->about);
  if (input->parties_known)
    safeguard_json_add_texts (json, "parties", (const char *const *)input->parties);
  safeguard_json_add_text (json, "converted", "events");
  safeguard_json_end_object (json);
}

/* (transfer full) */
static SafeguardResult *
evaluate_as_record (SafeguardPolicy *policy,
                    SafeguardProceeding *input,
                    SafeguardMoment at,
                    GError **error)
{
  const GPtrArray *events = SAFEGUARD_RECORD (input)->events;
  gboolean is_dispute = SAFEGUARD_IS_DISPUTE (input);
  const SafeguardKind *kind = is_dispute ? &safeguard_kind_dispute : &safeguard_kind_incident;
  g_autoptr (SafeguardArea) area
      = safeguard_handle_open_area (policy, SAFEGUARD_RECORD (input), at, error);
  g_autoptr (SafeguardAreaRecord) record
      = area != NULL ? safeguard_area_record_new (area, kind, kind->name) : NULL;
  gboolean ok = record != NULL;

  if (ok && is_dispute)
    ok = safeguard_area_record_import_written (record, write_description, input, error);
  for (guint i = 0; ok && i < events->len; i++)
    ok = safeguard_area_record_import_event (record, events->pdata[i],
                                             find_type (input, events->pdata[i]), error);

  return ok ? safeguard_handle_evaluate (record, at, error) : NULL;
}

static gboolean
is_replaced_by (gconstpointer own, gconstpointer agreed)
{
  const SafeguardClock *clock = own;

  return clock->dates.met.day == 0
         && g_str_equal (clock->rule->id, ((const SafeguardClock *)agreed)->rule->id);
}

/* Returns whether an agreed date replaced a due date. */
static gboolean
take_clocks (SafeguardResult *result, SafeguardProceedingRuling *ruling)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->ranked;
  GPtrArray *clocks = ruling->clocks.clocks;
  gboolean has_moved = FALSE;
  guint place;

  for (guint i = 0; i < items->len; i++)
    {
      SafeguardClock *clock = safeguard_checklist_item_peek_parts (items->pdata[i])->clock;

      if (clock == NULL || g_strcmp0 (clock->rule->starts_text, SAFEGUARD_EVENT_REDATED) != 0)
        continue;
      safeguard_handle_detach_clock (SAFEGUARD_RULING (ruling), clock);
      if (g_ptr_array_find_with_equal_func (clocks, clock, is_replaced_by, &place))
        g_set_object ((SafeguardClock **)&clocks->pdata[place], clock);
      else
        g_ptr_array_add (clocks, g_object_ref (clock));
      has_moved = TRUE;
    }

  return has_moved;
}

/* The subject's own summary would give a document the credit for the date. */
static void
take_summary (SafeguardResult *result, SafeguardRuling *ruling)
{
  SafeguardSummaryParts found = {0};
  g_auto (SafeguardSummaryParts) own = {0};

  safeguard_ruling_write_summary (SAFEGUARD_RULING (result), &found);
  /* A handle has no checklist. */
  for (guint i = 0; i < found.steps->len; i++)
    g_clear_pointer (&SAFEGUARD_SUMMARY_STEP (found.steps->pdata[i])->checklist_id, g_free);
  found.layout.is_short = FALSE;
  /* Only the handle knows of the partners' vote. */
  if (SAFEGUARD_IS_REVIEW_RULING (ruling))
    {
      safeguard_ruling_write_summary (ruling, &own);
      safeguard_summary_merge_notices (&found, &own);
    }
  ruling->checked_summary = g_memdup2 (&found, sizeof found);
}

static void
add_notice (SafeguardRuling *ruling, const char *notice)
{
  safeguard_text_take (&ruling->left_out, ruling->left_out != NULL
                                              ? g_strconcat (ruling->left_out, " ", notice, NULL)
                                              : g_strdup (notice));
}

/* They give both dates, or say why the entry has no effect. */
static void
take_notices (SafeguardResult *result, SafeguardRuling *ruling)
{
  g_auto (SafeguardSummaryParts) found = {0};

  safeguard_ruling_write_summary (SAFEGUARD_RULING (result), &found);
  for (guint i = 0; i < found.notices->len; i++)
    if (g_strcmp0 (safeguard_summary_peek_notice_kind (&found, i)->id, SAFEGUARD_EVENT_REDATED)
        == 0)
      add_notice (ruling, found.notices->pdata[i]);
}

void
safeguard_handle_use_agreed_dates (gpointer handle,
                                   SafeguardProceeding *input,
                                   SafeguardProceedingRuling *ruling)
{
  if (ruling->progress->outcome != NULL || !has_agreement (input))
    return;

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_handle_dup_policy (handle);
  g_autoptr (SafeguardResult) result
      = policy != NULL ? evaluate_as_record (policy, input, SAFEGUARD_RULING (ruling)->at, &error)
                       : NULL;

  if (result == NULL)
    {
      g_autofree char *notice = safeguard_handle_describe_failure (error);

      add_notice (SAFEGUARD_RULING (ruling), notice);
      return;
    }
  /* As for a simple file, this leaves out the steps that only keep a record up to date. */
  result->shown = safeguard_result_find_part (result, G_OBJECT_TYPE (ruling));
  if (take_clocks (result, ruling))
    take_summary (result, SAFEGUARD_RULING (ruling));
  else
    take_notices (result, SAFEGUARD_RULING (ruling));
}
