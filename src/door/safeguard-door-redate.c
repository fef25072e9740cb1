/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "redate": the due dates that new bank holidays move, and the events that record
 * that. */
#include "safeguard-kept-records-private.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-list-private.h"
#include "safeguard-timescales-private.h"

/* The version of the JSON that the moves are written in. */
#define REDATE_FORMAT 1

/* Reads the first attachment, or the member "holidays", which may be the text of a file. */
static SafeguardHolidayList *
read_holidays (SafeguardRequest *request, GError **error)
{
  const SafeguardNode *node;
  SafeguardHolidayList *list;
  GError *failure = NULL;

  if (request->n_beside > 0)
    {
      const SafeguardBeside *file = request->beside++;

      request->n_beside--;
      return safeguard_holiday_list_read (file->name, file->bytes, error);
    }
  node = safeguard_node_require (request->root, "holidays", request->log);
  if (!safeguard_request_check (request, error))
    return NULL;
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      g_autoptr (GBytes) text = g_bytes_new_static (node->text, strlen (node->text));

      return safeguard_holiday_list_read ("holidays", text, error);
    }

  list = safeguard_holiday_list_read_node (node, request->log, &failure);
  if (failure != NULL)
    g_propagate_error (error, failure);
  else if (list == NULL)
    safeguard_request_check (request, error);

  return list;
}

static void
write_holiday (const SafeguardListedHoliday *holiday, gboolean listed, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_day (builder, "date", holiday->day);
  safeguard_json_add_text (builder, "name", holiday->name);
  if (listed)
    safeguard_json_add_boolean (builder, "new", holiday->is_new);
  if (listed && holiday->moved_from != 0)
    safeguard_json_add_day (builder, "moved_from", holiday->moved_from);
  safeguard_json_end_object (builder);
}

/* Writes the effect of each line, and any known holidays that the list may have omitted by
 * mistake. */
static void
write_holidays (const SafeguardHolidayList *list, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "holidays");
  for (guint i = 0; i < list->holidays->len; i++)
    write_holiday (&g_array_index (list->holidays, SafeguardListedHoliday, i), TRUE, builder);
  safeguard_json_end_array (builder);
  if (list->lacking->len == 0)
    return;

  safeguard_json_begin_list (builder, "not_listed");
  for (guint i = 0; i < list->lacking->len; i++)
    write_holiday (&g_array_index (list->lacking, SafeguardListedHoliday, i), FALSE, builder);
  safeguard_json_end_array (builder);
}

static gboolean
write_move (SafeguardMove *move, GDateTime *recorded, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardEvent) event = safeguard_move_to_event (move, recorded, error);

  if (event == NULL)
    return FALSE;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "record", safeguard_move_get_record (move));
  safeguard_json_add_text (builder, "clock", safeguard_move_get_clock_id (move));
  safeguard_json_add_text (builder, "name", safeguard_move_get_name (move));
  safeguard_json_add_text (builder, "holder", safeguard_move_get_holder (move));
  safeguard_json_add_text (builder, "from", safeguard_move_get_from_text (move));
  safeguard_json_add_text (builder, "to", safeguard_move_get_to_text (move));
  safeguard_json_add_text (builder, "why", safeguard_move_get_why (move));
  safeguard_json_set_name (builder, "event");
  safeguard_record_write_event (event, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}

static gboolean
write_moves (GListModel *moves, GDateTime *recorded, SafeguardJson *builder, GError **error)
{
  safeguard_json_begin_list (builder, "moves");
  for (guint i = 0; i < g_list_model_get_n_items (moves); i++)
    if (!write_move (safeguard_list_peek (moves, i), recorded, builder, error))
      return FALSE;
  safeguard_json_end_array (builder);

  return TRUE;
}

/* The diary has all that is needed, so the results are freed to make space for the answer. */
static SafeguardDiary *
take_diary (const GPtrArray *records, GError **error)
{
  SafeguardDiary *diary = safeguard_kept_records_make_diary (records, error);

  for (guint i = 0; i < records->len; i++)
    g_clear_object (&((SafeguardKeptRecord *)g_ptr_array_index (records, i))->ruling);

  return diary;
}

static gboolean
redate (SafeguardRequest *request,
        const GPtrArray *records,
        SafeguardHolidayList *holidays,
        SafeguardJson *builder,
        GError **error)
{
  g_autoptr (SafeguardDiary) diary = take_diary (records, error);
  g_autoptr (GDateTime) recorded = safeguard_request_get_moment (request);
  const SafeguardKeptRecord *first = records->len > 0 ? g_ptr_array_index (records, 0) : NULL;
  SafeguardCalendar *before = first != NULL && diary != NULL
                                  ? safeguard_policy_get_calendar (first->policy, error)
                                  : NULL;
  g_autoptr (SafeguardCalendar) after
      = before != NULL ? safeguard_calendar_with_list (safeguard_calendar_peek_statutory (before),
                                                       holidays, error)
                       : NULL;
  g_autoptr (GListModel) moves
      = after != NULL ? safeguard_diary_redate (diary, after, error) : NULL;

  if (moves == NULL)
    return FALSE;
  write_holidays (holidays, builder);
  if (recorded == NULL)
    {
      safeguard_node_require (request->root, "at", request->log);
      return safeguard_request_check (request, error);
    }
  if (!write_moves (moves, recorded, builder, error))
    return FALSE;

  g_autofree char *moved
      = safeguard_headline_count (g_list_model_get_n_items (moves), "due date", "due dates");

  safeguard_answer_summary_printf (request, builder, "These bank holidays move %s.", moved);

  return TRUE;
}

gboolean
safeguard_door_redate (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardHolidayList) holidays = read_holidays (request, error);
  g_autoptr (GPtrArray) records
      = holidays != NULL ? safeguard_request_judge_records (request, error) : NULL;

  if (records == NULL)
    return FALSE;
  if (records->len == 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL,
                           "no record was given, so there are no due dates to recalculate");
      return FALSE;
    }

  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "safeguard-redate", REDATE_FORMAT);
  if (!redate (request, records, holidays, builder, error))
    return FALSE;
  safeguard_json_end_object (builder);

  return TRUE;
}
