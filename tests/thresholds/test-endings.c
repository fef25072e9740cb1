/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Follows a case to closure in C, using only what each result offers. */
#include "history-fixture.h"

/* The first item of @items that @act completes. With @is_open, it must be due. (transfer full) */
static SafeguardChecklistItem *
find_item (GListModel *items, const char *act, gboolean is_open)
{
  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (g_strcmp0 (safeguard_checklist_item_get_act (item), act) == 0
          && (!is_open || safeguard_checklist_item_get_state (item) == SAFEGUARD_ITEM_STATE_DUE))
        return g_steal_pointer (&item);
    }
  return NULL;
}

static void
test_second_report (void)
{
  static const struct
  {
    const char *task, *entries;
  } steps[] = {{"referral-sent", "referral-sent; facts sexual-abuse=yes;"},
               {"referral-decided", "referral-decided by=MASH; case-closed;"},
               {"referral-sent", "referral-sent;"},
               {"referral-decided", "referral-decided by=MASH;"}};
  g_autoptr (SafeguardAreaRecord) record
      = history_make ("kent", "concern", "facts record-keeper=gp age=8 neglect=yes");
  g_autoptr (GString) script = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      g_autoptr (SafeguardResult) result = history_evaluate (record, script->str);
      g_autoptr (SafeguardChecklistItem) task
          = find_item (safeguard_result_get_checklist (result), steps[i].task, TRUE);

      g_assert_nonnull (task);
      g_assert_cmpint (safeguard_result_get_status (result), ==, SAFEGUARD_RECORD_STATUS_OPEN);
      g_string_append (script, steps[i].entries);
    }

  g_autoptr (SafeguardResult) last = history_evaluate (record, script->str);

  g_assert_cmpint (safeguard_result_get_status (last), ==, SAFEGUARD_RECORD_STATUS_CLOSED);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_ended_undone (last)), ==, 0);
}

static void
test_reopening (void)
{
  g_autoptr (SafeguardAreaRecord) record = history_make (
      "kent", "concern",
      "01-05T10:00 facts record-keeper=social-worker; 01-05T10:00 child-in-need-plan-began;"
      "facts date-of-birth=01/01/1900; facts sexual-abuse=yes id=r;"
      "case-closed covers=r approved-by=team_manager reason=Denied");
  g_autoptr (SafeguardResult) closed = history_evaluate (record, "");
  g_autoptr (SafeguardChecklistItem) ended
      = find_item (safeguard_result_get_ended_undone (closed), "strategy-discussion", FALSE);

  g_assert_nonnull (ended);

  g_autofree char *script
      = g_strconcat ("step-reopened step=", safeguard_checklist_item_get_id (ended), NULL);
  g_autoptr (SafeguardResult) reopened = history_evaluate (record, script);
  g_autoptr (SafeguardChecklistItem) task
      = find_item (safeguard_result_get_checklist (reopened), "strategy-discussion", TRUE);

  g_assert_nonnull (task);
  g_assert_cmpint (safeguard_result_get_status (closed), ==, SAFEGUARD_RECORD_STATUS_CLOSED);
  g_assert_cmpint (safeguard_result_get_status (reopened), ==, SAFEGUARD_RECORD_STATUS_OPEN);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/endings/second-report", test_second_report);
  g_test_add_func ("/endings/reopening", test_reopening);

  return g_test_run ();
}
