/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A result's checklist, and a record's event types. June 2026 starts on a Monday and has no bank
 * holiday. */
#include <safeguard/safeguard.h>

#define NOTIFIABLE                                                                                 \
  "'child-seriously-harmed': <true>, 'abuse-or-neglect-known-or-suspected': <true>, 'in-area': "   \
  "<true>"
#define PARTIES "'parties': <['school', 'local-authority']>, 'kind': <'between-practitioners'>"

static SafeguardAreaRecord *
create (const char *name, const char *kind)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 6, 30, 9, 0, 0);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area = safeguard_area_open_full (name, NULL, now, &error);

  g_assert_no_error (error);

  return safeguard_area_create (area, kind, "r-1", NULL);
}

static const char *
add (SafeguardAreaRecord *record, const char *type, int day, const char *fields)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text
      = g_strdup_printf ("{'at': <'2026-06-%02d'>%s%s}", day, fields != NULL ? ", " : "",
                         fields != NULL ? fields : "");
  const char *id = safeguard_area_record_add (record, type, g_variant_new_parsed (text), &error);

  g_assert_no_error (error);

  return id;
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record, int day)
{
  g_autoptr (GDateTime) at = g_date_time_new_utc (2026, 6, day, 12, 0, 0);
  g_autoptr (GError) error = NULL;
  SafeguardResult *result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);

  return result;
}

/* The item @id on @day, as "STATE DUE DONE" with days of the month, or "absent". */
static char *
describe (SafeguardAreaRecord *record, int day, const char *id)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  GListModel *checklist = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);
      g_autoptr (GDate) due = NULL, done = NULL;
      SafeguardItemState state;

      g_object_get (item, "state", &state, "due", &due, "done", &done, NULL);
      if (g_str_equal (safeguard_checklist_item_get_id (item), id))
        return g_strdup_printf (
            "%s %d %d", safeguard_enum_get_id (SAFEGUARD_TYPE_ITEM_STATE, (int)state),
            due != NULL ? g_date_get_day (due) : 0, done != NULL ? g_date_get_day (done) : 0);
    }

  return g_strdup ("absent");
}

#define ASSERT_ITEM(record, day, id, expected)                                                     \
  G_STMT_START                                                                                     \
  {                                                                                                \
    g_autofree char *found = describe (record, day, id);                                           \
    g_assert_cmpstr (found, ==, expected);                                                         \
  }                                                                                                \
  G_STMT_END

/* 5 working days from Monday 1 June end on 8 June. 15 from Wednesday 10 June end on 1 July. */
static void
test_incident (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("hull", "incident");

  ASSERT_ITEM (record, 1, "authority-aware", "due 0 0");
  add (record, "authority-aware", 1, NULL);
  add (record, "facts", 1, NOTIFIABLE);
  ASSERT_ITEM (record, 8, "authority-aware", "done 0 1");
  ASSERT_ITEM (record, 8, "notification-sent", "due 8 0");
  ASSERT_ITEM (record, 9, "notification-sent", "overdue 8 0");
  /* If the panel is notified today, 15 working days end on 30 June. */
  ASSERT_ITEM (record, 9, "rapid-review-sent", "later 30 0");
  ASSERT_ITEM (record, 9, "local-review-published", "absent");

  const char *sent = add (record, "notification-sent", 10, NULL);

  ASSERT_ITEM (record, 10, "notification-sent", "done 8 10");
  ASSERT_ITEM (record, 10, "criteria-met", "not-recorded 0 0");
  ASSERT_ITEM (record, 10, "rapid-review-sent", "due 1 0");
  g_assert_true (safeguard_area_record_retract (record, sent, "Wrong record", NULL, NULL));
  add (record, "criteria-not-met", 3, NULL);
  ASSERT_ITEM (record, 10, "notification-sent", "not-needed 0 0");
}

/* A decision on a referral takes 1 working day. */
static void
test_concern (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("hull", "concern");

  add (record, "note", 1, "'text': <'bruise on baby'>");
  ASSERT_ITEM (record, 1, "refer@e1", "due 0 0");
  ASSERT_ITEM (record, 1, "note-reviewed", "due 0 0");
  add (record, "facts", 1, "'significant-harm': <true>");
  add (record, "referral-received", 5, NULL);
  ASSERT_ITEM (record, 8, "referral-decision", "due 8 0");
  ASSERT_ITEM (record, 9, "referral-decision", "overdue 8 0");
}

static void
test_meeting (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", "meeting");

  ASSERT_ITEM (record, 1, "opened", "due 0 0");
  ASSERT_ITEM (record, 1, "attended", "later 0 0");
  add (record, "opened", 2, "'body': <'executive'>");
  ASSERT_ITEM (record, 2, "attended", "due 0 0");
  add (record, "attended", 2, "'person': <'p1'>, 'agency': <'local-authority'>");
  add (record, "attended", 2, "'person': <'p2'>, 'agency': <'health'>");
  add (record, "attended", 2, "'person': <'p3'>, 'agency': <'police'>");
  add (record, "vote", 2,
       "'decision': <'budget'>, 'item': <'This year'>, "
       "'local-authority': <'yes'>, 'health': <'yes'>, 'police': <'yes'>");
  add (record, "vote", 2,
       "'decision': <'budget'>, 'item': <'Next year'>, "
       "'local-authority': <'no'>, 'health': <'no'>, 'police': <'no'>");
  ASSERT_ITEM (record, 2, "vote/e5", "done 0 2");
  ASSERT_ITEM (record, 2, "signed-off/e5", "due 0 0");
  ASSERT_ITEM (record, 2, "signed-off/e6", "not-needed 0 0");
  add (record, "signed-off", 4, "'by': <'lead-safeguarding-partners'>");
  ASSERT_ITEM (record, 4, "signed-off/e5", "done 0 4");
}

static void
check_item (SafeguardChecklistItem *item, const char *const *types, int day)
{
  g_autoptr (GDate) due = safeguard_checklist_item_dup_due (item);
  g_autoptr (GDate) done = safeguard_checklist_item_dup_done (item);
  g_autoptr (GDate) today = g_date_new_dmy ((GDateDay)day, G_DATE_JUNE, 2026);
  SafeguardItemState state = safeguard_checklist_item_get_state (item);
  const char *act = safeguard_checklist_item_get_act (item);

  g_assert_cmpstr (safeguard_checklist_item_get_name (item), >, "");
  g_assert_cmpint (state == SAFEGUARD_ITEM_STATE_DONE, ==, done != NULL);
  g_assert_true (done == NULL || g_date_compare (done, today) <= 0);
  g_assert_true (act == NULL || g_strv_contains (types, act));
  if (state != SAFEGUARD_ITEM_STATE_OVERDUE)
    return;
  g_assert_false (safeguard_checklist_item_is_suggested (item));
  g_assert_nonnull (due);
  g_assert_cmpint (g_date_compare (due, today), <=, 0);
}

static gboolean
has_overdue_clock (SafeguardResult *result)
{
  GListModel *due = safeguard_result_get_due (result);

  for (guint i = 0; i < g_list_model_get_n_items (due); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (due, i);

      if (safeguard_clock_is_overdue (clock))
        return TRUE;
    }

  return FALSE;
}

static void
check_record (SafeguardAreaRecord *record, int day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_auto (GStrv) types = safeguard_area_record_list_event_types (record, NULL);
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);
  GListModel *checklist = safeguard_result_get_checklist (result);
  GListModel *steps = safeguard_result_get_next_steps (result);
  gboolean has_overdue = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);

      check_item (item, (const char *const *)types, day);
      g_assert_true (g_hash_table_add (ids, (gpointer)safeguard_checklist_item_get_id (item)));
      has_overdue |= safeguard_checklist_item_get_state (item) == SAFEGUARD_ITEM_STATE_OVERDUE;
    }
  g_assert_true (has_overdue || !has_overdue_clock (result));
  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, i);

      g_assert_true (
          g_strv_contains ((const char *const *)types, safeguard_next_step_get_act (step)));
    }
}

/* Whatever is recorded, the ids are unique, nothing is done without a date, a suggestion is never
 * overdue, and an overdue duty is never hidden. */
static void
test_any_events (void)
{
  static const char *const areas[] = {"hull", "leeds", "coventry", "salford"};
  g_autoptr (GRand) random = g_rand_new_with_seed (48);

  for (guint i = 0; i < 4 * G_N_ELEMENTS (areas); i++)
    {
      gboolean is_incident = i / G_N_ELEMENTS (areas) % 2 == 0;
      g_autoptr (SafeguardAreaRecord) record
          = create (areas[i % G_N_ELEMENTS (areas)], is_incident ? "incident" : "dispute");

      add (record, is_incident ? "authority-aware" : "raised", 1, is_incident ? NULL : PARTIES);
      if (is_incident)
        add (record, "facts", 1, NOTIFIABLE);

      g_auto (GStrv) types = safeguard_area_record_list_event_types (record, NULL);

      for (int day = 2; day < 30; day += 3)
        {
          const char *type = types[g_rand_int_range (random, 0, (int)g_strv_length (types))];
          g_autofree char *at = g_strdup_printf ("2026-06-%02d", day);

          /* An event that needs more fields is rejected, and changes nothing. */
          safeguard_area_record_add (record, type, g_variant_new_parsed ("{'at': <%s>}", at), NULL);
          check_record (record, day + 1);
        }
    }
}

static void
test_event_types (void)
{
  static const char *const expected[][2] = {{"concern", "referral-received"},
                                            {"incident", "rapid-review-sent"},
                                            {"dispute", "escalated"},
                                            {"meeting", "signed-off"},
                                            {"fund", "period-locked"}};

  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds", expected[i][0]);
      g_auto (GStrv) types = safeguard_area_record_list_event_types (record, NULL);

      g_assert_true (g_strv_contains ((const char *const *)types, expected[i][1]));
      for (guint j = 0; types[j] != NULL; j++)
        {
          g_autofree char *schema = safeguard_area_record_describe (record, types[j], NULL);

          g_assert_nonnull (schema);
          g_assert_cmpstr (j > 0 ? types[j - 1] : "", <, types[j]);
        }
      check_record (record, 1);
    }
}

static void
test_provisional_dispute (void)
{
  g_autoptr (SafeguardAreaRecord) raised = create ("leeds", "dispute");
  g_autoptr (SafeguardAreaRecord) guessed = safeguard_area_load (
      safeguard_area_record_get_area (raised),
      "{\"note\": \"school disagrees with social care, raised on Monday\"}", "dispute", NULL);

  add (raised, "raised", 1, PARTIES);
  for (int is_guess = FALSE; is_guess <= TRUE; is_guess++)
    {
      g_autoptr (SafeguardResult) result = evaluate (is_guess ? guessed : raised, 30);
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

      g_assert_cmpint (safeguard_result_is_provisional (result), ==, is_guess);
      g_assert_cmpint (safeguard_summary_is_provisional (summary), ==, is_guess);
    }
}

static const char *
get_item_id (gpointer element)
{
  if (SAFEGUARD_IS_CLOCK (element))
    return safeguard_clock_get_checklist_id (element);
  if (SAFEGUARD_IS_NEXT_STEP (element))
    return safeguard_next_step_get_checklist_id (element);
  if (SAFEGUARD_IS_SUMMARY_STEP (element))
    return safeguard_summary_step_get_checklist_id (element);

  return safeguard_checklist_item_get_id (element);
}

/* The element of @list for the item @id, which must exist. (transfer none) */
static gpointer
find_in (GListModel *list, const char *id)
{
  for (guint i = 0; i < g_list_model_get_n_items (list); i++)
    {
      g_autoptr (GObject) element = g_list_model_get_item (list, i);

      if (g_strcmp0 (get_item_id (element), id) == 0)
        return element;
    }
  g_assert_not_reached ();
}

static void
test_views (void)
{
  const char *id = "notification-sent";
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", "incident");

  add (record, "authority-aware", 1, NULL);
  add (record, "facts", 1, NOTIFIABLE);
  add (record, id, 3, NULL);

  g_autoptr (SafeguardResult) before = evaluate (record, 2), after = evaluate (record, 4);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (before));
  SafeguardChecklistItem *open = find_in (safeguard_result_get_checklist (before), id);
  SafeguardChecklistItem *done = find_in (safeguard_result_get_checklist (after), id);

  g_assert_cmpint (safeguard_result_get_status (before), ==, SAFEGUARD_RECORD_STATUS_OPEN);
  g_assert_cmpstr (safeguard_clock_get_id (find_in (safeguard_result_get_due (before), id)), ==,
                   "notify-panel");
  g_assert_cmpstr (
      safeguard_next_step_get_act (find_in (safeguard_result_get_next_steps (before), id)), ==, id);
  g_assert_cmpstr (
      safeguard_summary_step_get_act (find_in (safeguard_summary_get_steps (summary), id)), ==,
      safeguard_checklist_item_get_to_do_label (open));
  g_assert_cmpstr (safeguard_checklist_item_get_done_label (done), !=,
                   safeguard_checklist_item_get_to_do_label (open));
  g_assert_cmpint (safeguard_checklist_item_get_urgency (open), ==, SAFEGUARD_URGENCY_BY);
  g_assert_cmpint (safeguard_checklist_item_get_basis (open), ==, SAFEGUARD_BASIS_LAW);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_checklist_item_get_citations (open)), >, 0);
  g_assert_null (safeguard_checklist_item_get_ended_by (open));
  g_assert_cmpstr (safeguard_checklist_item_get_ended_by (done), ==, "e3");
  g_assert_null (safeguard_checklist_item_get_ended_because (done));
}

static void
test_started_by (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", "concern");

  add (record, "facts", 1, "'neglect': <true>");

  g_autoptr (SafeguardResult) result = evaluate (record, 1);
  SafeguardChecklistItem *item = find_in (safeguard_result_get_checklist (result), "refer@e1");

  g_assert_cmpstr (safeguard_checklist_item_get_started_by (item), ==, "e1");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/area/checklist/incident", test_incident);
  g_test_add_func ("/area/checklist/concern", test_concern);
  g_test_add_func ("/area/checklist/meeting", test_meeting);
  g_test_add_func ("/area/checklist/any-events", test_any_events);
  g_test_add_func ("/area/checklist/views", test_views);
  g_test_add_func ("/area/checklist/started-by", test_started_by);
  g_test_add_func ("/area/event-types", test_event_types);
  g_test_add_func ("/area/provisional-dispute", test_provisional_dispute);

  return g_test_run ();
}
