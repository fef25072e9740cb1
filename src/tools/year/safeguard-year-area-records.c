/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-area-records-private.h"

#include "safeguard-area-record-private.h"
#include "safeguard-event-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-text-danger-private.h"

/* The rows that have been evaluated for one area on one date. */
typedef struct
{
  SafeguardCatalogue *catalogue;
  SafeguardDayNumber on;
  char *name;
  SafeguardArea *area;
  GError *failure;         /* why there is no area */
  GHashTable *evaluations; /* from a description of the events to a SafeguardYearEvaluation */
} Cache;

/* Threads may share the records. */
G_LOCK_DEFINE_STATIC (cache);

static void
free_evaluation (gpointer data)
{
  SafeguardYearEvaluation *self = data;

  g_free (self->stage);
  g_free (self->note);
  g_free (self);
}

static void
clear_cache (gpointer data)
{
  Cache *self = data;

  g_hash_table_unref (self->evaluations);
  g_clear_error (&self->failure);
  g_clear_object (&self->area);
  g_object_unref (self->catalogue);
  g_free (self->name);
}

static void
release_cache (gpointer data)
{
  g_atomic_rc_box_release_full (data, clear_cache);
}

static SafeguardMoment
get_end (const SafeguardYearAsked *asked)
{
  SafeguardMoment day = safeguard_moment_from_day (asked->on);

  return safeguard_moment_from_instant (safeguard_moment_end (&day));
}

/* (transfer full) */
static Cache *
get_cache (const SafeguardYearAsked *asked, const char *kind)
{
  GData **caches = asked->records->cache;
  const char *name = asked->area != NULL ? asked->area : "england";

  G_LOCK (cache);

  Cache *self = g_datalist_get_data (caches, kind);

  if (self == NULL || self->catalogue != asked->catalogue || self->on != asked->on
      || !g_str_equal (self->name, name))
    {
      self = g_atomic_rc_box_new0 (Cache);
      self->catalogue = g_object_ref (asked->catalogue);
      self->on = asked->on;
      self->name = g_strdup (name);
      self->area = safeguard_area_new (name, asked->catalogue, get_end (asked), &self->failure);
      /* The national duties apply in a region, which has no rules for reviews. */
      if (g_str_equal (kind, "incident"))
        {
          g_autoptr (SafeguardPolicy) policy
              = self->area != NULL ? safeguard_area_get_policy (self->area, asked->on, NULL) : NULL;

          if (policy == NULL || safeguard_policy_get_reviews (policy, NULL) == NULL)
            {
              g_clear_object (&self->area);
              g_clear_error (&self->failure);
              self->area = safeguard_area_new ("england", asked->catalogue, get_end (asked),
                                               &self->failure);
            }
        }
      self->evaluations = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_evaluation);
      g_datalist_set_data_full (caches, kind, self, release_cache);
    }
  g_atomic_rc_box_acquire (self);
  G_UNLOCK (cache);

  return self;
}

SafeguardResult *
safeguard_year_evaluate_record (const SafeguardYearAsked *asked,
                                SafeguardAreaRecord *record,
                                GError **error)
{
  return safeguard_area_record_evaluate_at (record, get_end (asked), G_MAXINT64, error);
}

static SafeguardResult *
evaluate (const SafeguardYearAsked *asked,
          SafeguardArea *area,
          const SafeguardYearRow *row,
          GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, row->kind, "row", error);

  if (record == NULL)
    return NULL;
  for (guint i = 0; i < row->n_events; i++)
    {
      const SafeguardYearEvent *one = &row->events[i];

      if (one->day <= SAFEGUARD_SOME_DAY || one->day > asked->on)
        continue;

      g_autoptr (SafeguardEvent) event = safeguard_event_make (
          &(SafeguardEventParts){.type = one->type,
                                 .when = safeguard_moment_from_day (one->day),
                                 .id = one->type,
                                 .payload = one->fields},
          error);

      if (event == NULL)
        return NULL;
      safeguard_record_store (SAFEGUARD_RECORD (record), event);
    }

  g_autoptr (SafeguardResult) result = safeguard_year_evaluate_record (asked, record, error);

  /* A record that is older than every edition gets later rules, with a warning. A row gets none. */
  if (result != NULL && result->warnings != NULL && row->first > SAFEGUARD_SOME_DAY)
    {
      g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (area, row->first, error);

      if (policy == NULL)
        return NULL;
    }

  return g_steal_pointer (&result);
}

static char *
describe_row (const SafeguardYearRow *row)
{
  GString *key = g_string_sized_new (96);

  g_string_printf (key, "%u %d", row->first, row->detail);
  for (guint i = 0; i < row->n_events; i++)
    g_string_append_printf (key, " %u%s", row->events[i].day,
                            row->events[i].fields != NULL ? row->events[i].fields : "");

  return g_string_free (key, FALSE);
}

static SafeguardYearEvaluation
copy_evaluation (const SafeguardYearEvaluation *self)
{
  SafeguardYearEvaluation copy = *self;

  copy.stage = g_strdup (self->stage);
  copy.note = g_strdup (self->note);

  return copy;
}

void
safeguard_year_evaluate_row (const SafeguardYearAsked *asked,
                             const SafeguardYearRow *row,
                             SafeguardYearEvaluation *out)
{
  Cache *cache = get_cache (asked, row->kind);
  g_autofree char *key = describe_row (row);

  G_LOCK (cache);

  const SafeguardYearEvaluation *known = g_hash_table_lookup (cache->evaluations, key);

  if (known != NULL)
    *out = copy_evaluation (known);
  G_UNLOCK (cache);
  if (known == NULL)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardResult) result
          = cache->area != NULL ? evaluate (asked, cache->area, row, &error) : NULL;

      *out = (SafeguardYearEvaluation){.has_result = result != NULL,
                                       .working_days
                                       = {SAFEGUARD_NOT_COUNTED, SAFEGUARD_NOT_COUNTED}};
      if (result != NULL)
        row->read (result, row->item, out);
      else
        out->note = g_strdup (safeguard_year_say_why (error != NULL ? error : cache->failure));

      SafeguardYearEvaluation kept = copy_evaluation (out);

      G_LOCK (cache);
      g_hash_table_insert (cache->evaluations, g_steal_pointer (&key),
                           g_memdup2 (&kept, sizeof kept));
      G_UNLOCK (cache);
    }
  release_cache (cache);
}

SafeguardArea *
safeguard_year_open_local_area (const SafeguardYearAsked *asked,
                                SafeguardDayNumber day,
                                GError **error)
{
  SafeguardMoment date = safeguard_moment_from_day (day > SAFEGUARD_SOME_DAY ? day : asked->on);

  if (asked->area != NULL)
    return safeguard_area_new (asked->area, asked->catalogue,
                               safeguard_moment_from_instant (safeguard_moment_end (&date)), error);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, NULL,
                       "this depends on local rules, and no area was given");

  return NULL;
}

SafeguardResult *
safeguard_year_evaluate_now (SafeguardAreaRecord *record, GError **error)
{
  return safeguard_area_record_evaluate_at (record, safeguard_area_get_now (record->area),
                                            G_MAXINT64, error);
}

SafeguardYearStep
safeguard_year_step_of_item (SafeguardChecklistItem *item)
{
  const SafeguardItemParts *parts
      = item != NULL ? safeguard_checklist_item_peek_parts (item) : NULL;

  if (parts == NULL || parts->state == SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    return (SafeguardYearStep){SAFEGUARD_YEAR_TIMING_NONE};

  SafeguardYearStep step = {.due = parts->suggested ? 0 : parts->due, .done = parts->done};

  if (parts->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED)
    step.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
  else if (parts->state == SAFEGUARD_ITEM_STATE_OVERDUE)
    step.timing = SAFEGUARD_YEAR_TIMING_LATE;
  else if (step.due == 0)
    step.timing = SAFEGUARD_YEAR_TIMING_NONE;
  else if (parts->state != SAFEGUARD_ITEM_STATE_DONE)
    step.timing = SAFEGUARD_YEAR_TIMING_DUE;
  /* A timescale in hours can be missed on its due date. */
  else if (step.done > step.due
           || (step.done == step.due && parts->clock != NULL
               && safeguard_clock_get_state (parts->clock) == SAFEGUARD_CLOCK_STATE_MET_LATE))
    step.timing = SAFEGUARD_YEAR_TIMING_DONE_LATE;
  else
    step.timing = SAFEGUARD_YEAR_TIMING_IN_TIME;

  return step;
}

/* A copy of @text, with a capital and no full stop, that lasts as long as the records. */
static const char *
keep_label (const SafeguardYearAsked *asked, const char *text)
{
  g_autofree char *label = safeguard_summary_make_sentence (text);

  if (g_str_has_suffix (label, "."))
    label[strlen (label) - 1] = '\0';
  G_LOCK (cache);

  GStringChunk *labels = g_datalist_get_data (asked->records->cache, "labels");

  if (labels == NULL)
    {
      labels = g_string_chunk_new (256);
      g_datalist_set_data_full (asked->records->cache, "labels", labels,
                                (GDestroyNotify)g_string_chunk_free);
    }
  text = g_string_chunk_insert_const (labels, label);
  G_UNLOCK (cache);

  return text;
}

void
safeguard_year_owe_item (const SafeguardYearAsked *asked,
                         GArray *owed,
                         SafeguardYearOwed one,
                         SafeguardChecklistItem *item)
{
  const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (item);
  SafeguardYearStep step = safeguard_year_step_of_item (item);

  /* An action is listed with the other actions. */
  if (parts->subject != NULL && g_strcmp0 (parts->act, "action-completed") == 0)
    return;
  /* A step that waits for another can have a deadline, but is never overdue. */
  if (!safeguard_item_parts_is_open (parts) && step.due < asked->on)
    return;
  if (one.what == NULL)
    one.what = keep_label (asked, safeguard_checklist_item_get_to_do_label (item));
  if (one.owner == NULL && parts->who != NULL)
    one.owner = keep_label (asked, parts->who);
  safeguard_year_owe (owed, one, &step);
}

/* NULL for an incident or a dispute, which has its own wording. */
static const SafeguardPlan *
get_plan (const SafeguardYearStored *stored)
{
  const char *kind = safeguard_area_record_get_kind (stored->record);

  return stored->result == NULL || g_str_equal (kind, "incident") || g_str_equal (kind, "dispute")
             ? NULL
             : safeguard_result_peek_plan (stored->result);
}

/* The record's items that are not finished, if it is the business of the group that is asked for.
 * (nullable) */
static const GPtrArray *
get_items (const SafeguardYearAsked *asked, const SafeguardYearStored *stored)
{
  gboolean is_asked = stored->group != NULL ? safeguard_year_asks_group (asked, stored->group)
                                            : safeguard_year_asks_for_partnership (asked);

  return is_asked && stored->first <= asked->on && get_plan (stored) != NULL
             ? get_plan (stored)->ranked
             : NULL;
}

static const char *
name_owner (const SafeguardYearAsked *asked, const SafeguardItemParts *item)
{
  const char *name = safeguard_year_records_find_name (asked->records, item->who);

  return name != NULL && name == item->who ? keep_label (asked, name) : name;
}

void
safeguard_year_owe_stored (const SafeguardYearAsked *asked, GArray *owed)
{
  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      const GPtrArray *items = get_items (asked, stored);
      SafeguardYearOwed one = {safeguard_area_record_get_kind (stored->record),
                               safeguard_area_record_get_id (stored->record), .at = &stored->at};

      if (g_str_equal (one.kind, "partnership"))
        one = (SafeguardYearOwed){"duty", .at = &stored->at};
      for (guint i = 0; items != NULL && i < items->len; i++)
        {
          one.owner = name_owner (asked, safeguard_checklist_item_peek_parts (items->pdata[i]));
          if (safeguard_year_asks_owner (asked, one.owner))
            safeguard_year_owe_item (asked, owed, one, items->pdata[i]);
        }
    }
}

void
safeguard_year_tell_stored_dangers (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      g_autoptr (SafeguardSummary) summary
          = get_plan (stored) != NULL
                ? safeguard_ruling_get_summary (SAFEGUARD_RULING (stored->result))
                : NULL;

      if (summary != NULL
          && (safeguard_summary_is_danger (summary)
              || (safeguard_summary_get_urgency (summary) == SAFEGUARD_URGENCY_NOW
                  && safeguard_text_danger_is_unchecked (&stored->result->context))))
        g_ptr_array_add (ids, (char *)safeguard_area_record_get_id (stored->record));
    }
  safeguard_year_tell_some (
      lines, "Check now, and call 999 if a child is in danger. These records suggest it", ids);
}

void
safeguard_year_tell_pledges (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      const GPtrArray *items = g_str_equal (safeguard_area_record_get_kind (stored->record), "fund")
                                   ? get_items (asked, stored)
                                   : NULL;

      for (guint i = 0; items != NULL && i < items->len; i++)
        {
          const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
          const char *name = name_owner (asked, item);

          if (g_strcmp0 (item->act, "received") == 0 && item->due == 0
              && safeguard_item_parts_is_open (item) && name != NULL
              && safeguard_year_asks_owner (asked, name) && !g_ptr_array_find (names, name, NULL))
            g_ptr_array_add (names, (char *)name);
        }
    }
  safeguard_year_tell_some (lines, "Unpaid pledges with no due date", names);
}

void
safeguard_year_tell_undated (const SafeguardYearAsked *asked, GPtrArray *urgent, GPtrArray *lines)
{
  g_autoptr (GPtrArray) processes = g_ptr_array_new ();
  g_autoptr (GPtrArray) risks = g_ptr_array_new ();

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      const char *kind = safeguard_area_record_get_kind (stored->record);
      gboolean is_risk = g_str_equal (kind, "risk");
      const GPtrArray *items
          = is_risk || g_str_equal (kind, "process") ? get_items (asked, stored) : NULL;

      for (guint i = 0; items != NULL && i < items->len; i++)
        {
          const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

          if ((is_risk ? g_strcmp0 (item->act, "escalated") == 0
                       : item->urgency == SAFEGUARD_URGENCY_NOW)
              && safeguard_item_parts_is_open (item)
              && safeguard_year_asks_owner (asked, name_owner (asked, item)))
            {
              g_ptr_array_add (is_risk ? risks : processes,
                               (char *)safeguard_area_record_get_id (stored->record));
              break;
            }
        }
    }
  safeguard_year_tell_some (urgent, "Processes with a step to do now", processes);
  safeguard_year_tell_some (lines, "Risks not yet escalated", risks);
}
