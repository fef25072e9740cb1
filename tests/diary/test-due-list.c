/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The list of what is due, as a vendor's C program uses it. */
#include <glib/gstdio.h>
#include <safeguard/safeguard.h>

#define RECORD(id, event)                                                                          \
  "{\"safeguard-record\":1,\"kind\":\"concern\",\"id\":\"" id "\",\"area\":\"kent\",\"events\":"   \
  "[{\"id\":\"e1\"," event "}]}"
/* The assessment was due 45 working days after Wednesday 1 July, on 3 September. */
#define LATE RECORD ("C1", "\"type\":\"referral-received\",\"at\":\"2026-07-01\"")
#define DANGER                                                                                     \
  RECORD ("D1", "\"type\":\"facts\",\"at\":\"2026-12-08\",\"immediate-danger\":\"yes\"")

typedef struct
{
  char *folder;
  GDateTime *now;
  SafeguardInput *inputs[2];
} Fixture;

static void
write_file (const Fixture *self, const char *name, const char *text)
{
  g_autofree char *path = g_build_filename (self->folder, name, NULL);

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
}

static void
set_up (Fixture *self, gconstpointer unused)
{
  self->folder = g_dir_make_tmp (NULL, NULL);
  self->now = safeguard_parse_time ("2026-12-08T10:00", NULL);
  self->inputs[0] = safeguard_input_new_for_path (self->folder);
}

static void
tear_down (Fixture *self, gconstpointer unused)
{
  g_autoptr (GDir) dir = g_dir_open (self->folder, 0, NULL);

  for (const char *name; (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *path = g_build_filename (self->folder, name, NULL);

      g_remove (path);
    }
  g_rmdir (self->folder);
  g_free (self->folder);
  g_date_time_unref (self->now);
  g_object_unref (self->inputs[0]);
}

/* (transfer full) */
static SafeguardDueRow *
find_row (SafeguardDueList *list, SafeguardDueState state, const char *checklist_id)
{
  GListModel *rows = safeguard_due_list_get_rows (list);

  for (guint i = 0; i < g_list_model_get_n_items (rows); i++)
    {
      g_autoptr (SafeguardDueRow) row = g_list_model_get_item (rows, i);

      if (safeguard_due_row_get_state (row) == state
          && g_strcmp0 (safeguard_due_row_get_checklist_id (row), checklist_id) == 0)
        return g_steal_pointer (&row);
    }
  g_assert_not_reached ();
}

static void
test_folder (Fixture *self, gconstpointer unused)
{
  write_file (self, "a.json", LATE);
  write_file (self, "b.jsonl", DANGER "\n" LATE "\n");
  write_file (self, "c.json", "{\"error\": \"Expired\"}");
  write_file (self, "d.txt", "C9|" LATE);
  write_file (self, "e.zip", "PK\3\4");
  write_file (self, "letter.txt", "Dear all");

  SafeguardDueList *list = safeguard_due_list_read (self->inputs, self->now, NULL, NULL, NULL);
  g_autoptr (SafeguardDueRow) first = g_list_model_get_item (safeguard_due_list_get_rows (list), 0);
  g_autoptr (SafeguardDueRow) unread = find_row (list, SAFEGUARD_DUE_STATE_UNREADABLE, NULL);
  g_autoptr (SafeguardDueRow) late = find_row (list, SAFEGUARD_DUE_STATE_OVERDUE, "assessment");
  g_autoptr (SafeguardTable) table = safeguard_due_list_make_table (list);

  g_assert_true (safeguard_due_list_is_incomplete (list));
  g_assert_true (safeguard_summary_is_danger (safeguard_due_list_get_summary (list)));
  g_assert_cmpuint (safeguard_due_list_get_n_records (list), ==, 2);
  g_assert_cmpuint (safeguard_table_get_n_rows (table), ==,
                    g_list_model_get_n_items (safeguard_due_list_get_rows (list)));
  /* A row outlives its list. */
  g_object_unref (list);
  g_assert_cmpint (safeguard_due_row_get_state (first), ==, SAFEGUARD_DUE_STATE_DANGER);
  g_assert_true (g_str_has_suffix (safeguard_due_row_get_record (unread), "c.json"));
  g_assert_true (g_str_has_prefix (safeguard_due_row_get_path (late), self->folder));
  g_assert_true (g_str_has_suffix (safeguard_due_row_get_path (late), "a.json"));
  g_assert_true (g_str_has_suffix (safeguard_due_row_get_path (first), "b.jsonl"));
  g_assert_true (g_str_has_suffix (safeguard_due_row_get_path (unread), "c.json"));
  g_assert_cmpstr (safeguard_due_row_get_due_text (late), ==, "2026-09-03");
  g_assert_cmpint (safeguard_due_row_get_days_late (late), ==, 96);
  g_assert_true (safeguard_due_row_is_for (late, "local-authority"));
  g_assert_false (safeguard_due_row_is_for (late, "police"));
  g_assert_true (safeguard_due_row_is_for (late, "local-authorty"));
  g_assert_true (safeguard_due_row_is_for (late, ""));
  g_assert_true (safeguard_due_row_is_for (first, "police"));
  g_assert_true (safeguard_due_row_is_for (unread, "police"));
}

/* A document can have 8 MiB, but an export of records can be longer. */
static void
test_long_export (Fixture *self, gconstpointer unused)
{
  g_autofree char *gap = g_strnfill (9 * 1024 * 1024, '\n');
  g_autofree char *text = g_strconcat (LATE, gap, DANGER, NULL);

  write_file (self, "all.jsonl", text);

  g_autoptr (SafeguardDueList) list
      = safeguard_due_list_read (self->inputs, self->now, NULL, NULL, NULL);

  g_assert_false (safeguard_due_list_is_incomplete (list));
  g_assert_cmpuint (safeguard_due_list_get_n_records (list), ==, 2);
}

static void
test_no_inputs (Fixture *self, gconstpointer unused)
{
  g_autoptr (SafeguardDueList) list
      = safeguard_due_list_read (self->inputs + 1, self->now, NULL, NULL, NULL);

  g_assert_nonnull (list);
  g_assert_cmpuint (safeguard_due_list_get_n_records (list), ==, 0);
}

static void
test_errors (Fixture *self, gconstpointer unused)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardInput) missing = safeguard_input_new_for_path ("/nonexistent/a.json");

  g_assert_null (safeguard_due_list_read (self->inputs, NULL, NULL, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
  g_clear_error (&error);
  write_file (self, "a.json", DANGER);
  g_assert_null (safeguard_due_list_read ((SafeguardInput *[]){self->inputs[0], missing, NULL},
                                          self->now, NULL, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_FILE_UNREADABLE);

  g_autofree char *danger = safeguard_error_dup_danger (error);

  g_assert_nonnull (danger);
}

static void
test_records (Fixture *self, gconstpointer unused)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("kent", NULL, self->now, NULL);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, LATE, NULL, NULL);
  g_autoptr (SafeguardDueList) list = safeguard_area_list_due (area, &record, 1, NULL, NULL);
  g_autoptr (SafeguardDueList) empty = safeguard_area_list_due (area, NULL, 0, NULL, NULL);
  g_autoptr (SafeguardDueRow) late = find_row (list, SAFEGUARD_DUE_STATE_OVERDUE, "assessment");

  g_assert_cmpint (safeguard_due_row_get_days_late (late), ==, 96);
  g_assert_null (safeguard_due_row_get_path (late));
  g_assert_cmpuint (safeguard_due_list_get_n_records (empty), ==, 0);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_due_list_get_rows (empty)), ==, 0);
}

static void
count_progress (guint64 done, guint64 total, gpointer n_calls)
{
  ++*(guint *)n_calls;
}

static void
keep_result (GObject *source, GAsyncResult *result, gpointer kept)
{
  *(GAsyncResult **)kept = g_object_ref (result);
}

static void
test_async (Fixture *self, gconstpointer unused)
{
  g_autoptr (GAsyncResult) result = NULL;
  guint n_calls = 0;

  write_file (self, "a.json", LATE);
  safeguard_due_list_read_async (self->inputs, self->now, NULL, NULL, count_progress, &n_calls,
                                 NULL, keep_result, &result);
  while (result == NULL)
    g_main_context_iteration (NULL, TRUE);

  g_autoptr (SafeguardDueList) list = safeguard_due_list_read_finish (result, NULL);

  g_assert_cmpuint (safeguard_due_list_get_n_records (list), ==, 1);
  g_assert_cmpuint (n_calls, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/due-list/folder", Fixture, NULL, set_up, test_folder, tear_down);
  g_test_add ("/due-list/long-export", Fixture, NULL, set_up, test_long_export, tear_down);
  g_test_add ("/due-list/no-inputs", Fixture, NULL, set_up, test_no_inputs, tear_down);
  g_test_add ("/due-list/errors", Fixture, NULL, set_up, test_errors, tear_down);
  g_test_add ("/due-list/records", Fixture, NULL, set_up, test_records, tear_down);
  g_test_add ("/due-list/async", Fixture, NULL, set_up, test_async, tear_down);

  return g_test_run ();
}
