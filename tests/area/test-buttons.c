/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A program can finish a case with only the events and fields that its checklist offers. */
#include <safeguard/safeguard.h>

#define MAX_PRESSES 30

static SafeguardAreaRecord *
open_case_with_two_notes (void)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 6, 30, 9, 0, 0);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("rutland", NULL, now, NULL);
  SafeguardAreaRecord *record = safeguard_area_create (area, SAFEGUARD_KIND_CONCERN, NULL, NULL);
  const char *events[][2] = {
      {"facts", "{'record-keeper': <'social-worker'>, 'age': <9>, 'neglect': <true>}"},
      {"referral-received", "@a{sv} {}"},
      {"referral-decided", "@a{sv} {}"},
      {"note", "{'id': <'bruise'>, 'text': <'She has an unexplained bruise on her arm.'>}"},
      {"note", "{'id': <'hunger'>, 'text': <'He is often hungry and his clothes are dirty.'>}"},
  };

  for (gsize i = 0; i < G_N_ELEMENTS (events); i++)
    g_assert_nonnull (safeguard_area_record_add (record, events[i][0],
                                                 g_variant_new_parsed (events[i][1]), NULL));

  return record;
}

/* The first open task whose event is @act, or any open task if @act is NULL. It outlives its
 * result. (transfer full) (nullable) */
static SafeguardChecklistItem *
find_task (SafeguardAreaRecord *record, const char *act)
{
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  GListModel *checklist = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);

      if (safeguard_checklist_item_get_state (item) == SAFEGUARD_ITEM_STATE_DUE
          && (act == NULL || g_str_equal (safeguard_checklist_item_get_act (item), act)))
        return g_steal_pointer (&item);
    }

  return NULL;
}

/* (transfer full) (nullable) */
static SafeguardChecklistItem *
find_outcome (SafeguardChecklistItem *task, const char *act)
{
  GListModel *outcomes = safeguard_checklist_item_get_outcomes (task);

  for (guint i = 0; i < g_list_model_get_n_items (outcomes); i++)
    {
      g_autoptr (SafeguardChecklistItem) outcome = g_list_model_get_item (outcomes, i);

      if (g_str_equal (safeguard_checklist_item_get_act (outcome), act))
        return g_steal_pointer (&outcome);
    }

  return NULL;
}

static void
assert_fields (SafeguardChecklistItem *item, const char *expected)
{
  g_autoptr (GVariant) fields = g_variant_ref_sink (g_variant_new_parsed (expected));

  g_assert_cmpvariant (safeguard_checklist_item_get_fields (item), fields);
}

/* Adds the button's event, with the answers that a person would give to a decision on a report. */
static void
press (SafeguardAreaRecord *record, SafeguardChecklistItem *button)
{
  const char *act = safeguard_checklist_item_get_act (button);
  GVariant *fields = safeguard_checklist_item_get_fields (button);
  g_autoptr (GError) error = NULL;

  if (g_str_equal (act, SAFEGUARD_CONCERN_EVENT_REPORT_DECIDED))
    {
      g_autoptr (GVariantDict) answers = g_variant_dict_new (fields);

      g_variant_dict_insert (answers, "outcome", "s", "no-harm");
      g_variant_dict_insert (answers, "reason", "s", "The school explained it");
      fields = g_variant_dict_end (answers);
    }
  safeguard_area_record_add (record, act, fields, &error);
  g_assert_no_error (error);
}

static void
test_fields_and_outcomes (void)
{
  g_autoptr (SafeguardAreaRecord) record = open_case_with_two_notes ();
  g_autoptr (SafeguardChecklistItem) first
      = find_task (record, SAFEGUARD_CONCERN_EVENT_REPORT_DECIDED);
  gboolean is_bruise = g_str_equal (safeguard_checklist_item_get_started_by (first), "bruise");
  g_autoptr (SafeguardChecklistItem) review = find_outcome (first, "note-reviewed");

  assert_fields (first, is_bruise ? "{'covers': <'bruise'>}" : "{'covers': <'hunger'>}");
  assert_fields (review, is_bruise ? "{'note': <'bruise'>}" : "{'note': <'hunger'>}");
  g_assert_cmpstr (safeguard_checklist_item_get_id (review), ==,
                   safeguard_checklist_item_get_id (first));
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_checklist_item_get_outcomes (review)), ==,
                    0);

  press (record, first);

  g_autoptr (SafeguardChecklistItem) second
      = find_task (record, SAFEGUARD_CONCERN_EVENT_REPORT_DECIDED);

  assert_fields (second, is_bruise ? "{'covers': <'hunger'>}" : "{'covers': <'bruise'>}");
}

static void
test_closure (void)
{
  g_autoptr (SafeguardAreaRecord) record = open_case_with_two_notes ();
  SafeguardChecklistItem *next;

  for (guint n = 0; (next = find_task (record, NULL)) != NULL; n++)
    {
      g_autoptr (SafeguardChecklistItem) task = next;
      g_autoptr (SafeguardChecklistItem) closure
          = find_outcome (task, SAFEGUARD_CONCERN_EVENT_NO_FURTHER_ACTION);

      g_assert_cmpuint (n, <, MAX_PRESSES);
      press (record, closure != NULL ? closure : task);
    }

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);

  g_assert_cmpint (safeguard_result_get_status (result), ==, SAFEGUARD_RECORD_STATUS_CLOSED);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_ended_undone (result)), ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/area/buttons/fields-and-outcomes", test_fields_and_outcomes);
  g_test_add_func ("/area/buttons/closure", test_closure);

  return g_test_run ();
}
