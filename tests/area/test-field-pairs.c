/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Giving fields as strings, and reading errors, cells and dates as strings. */
#include <safeguard/safeguard.h>
#include <string.h>

/* "The baby isn’t breathing" in Windows-1252. */
#define DANGER_1252 "The baby isn\x92t breathing"

static SafeguardArea *leeds;

/* A binding keeps only the code and the message of an error, and must get the same parts. */
static void
assert_parts (const GError *error, const char *field, gboolean is_danger)
{
  g_autoptr (GError) rebuilt = g_error_new_literal (error->domain, error->code, error->message);

  g_test_message ("%s", error->message);
  g_assert_true (g_utf8_validate (error->message, -1, NULL));
  for (int i = 0; i < 2; i++)
    {
      g_autofree char *found = safeguard_error_dup_field (i == 0 ? error : rebuilt);
      g_autofree char *advice = safeguard_error_dup_danger (i == 0 ? error : rebuilt);

      g_assert_cmpstr (found, ==, field);
      g_assert_cmpint (advice != NULL && g_str_has_suffix (advice, "Call 999 now."), ==, is_danger);
    }

  /* A program may add its own text to a message. */
  g_autoptr (GError) longer
      = g_error_new (error->domain, error->code, "%s (row 2)", error->message);

  g_prefix_error (&rebuilt, "Row 2: ");

  g_autofree char *after_prefix = safeguard_error_dup_danger (rebuilt);
  g_autofree char *after_suffix = safeguard_error_dup_danger (longer);

  g_assert_cmpint (after_prefix != NULL, ==, is_danger);
  g_assert_cmpint (after_suffix != NULL, ==, is_danger);
}

static void
test_values (void)
{
  const char *next[] = {"school", "police"}, **party = next;
  g_autoptr (GVariant) fields = g_variant_ref_sink (SAFEGUARD_FIELDS (
      "parties", *party++, "by", NULL, "at", "2026-12-01", "parties", "health", NULL));
  g_autofree char *text = g_variant_print (fields, FALSE);
  g_autoptr (SafeguardAreaRecord) dispute = safeguard_area_create (leeds, "dispute", NULL, NULL);

  g_assert_cmpstr (*party, ==, "police");
  g_assert_cmpstr (text, ==, "{'parties': <[<'school'>, <'health'>]>, 'at': <'2026-12-01'>}");
  g_assert_cmpstr (safeguard_area_record_add (dispute, "raised", fields, NULL), ==, "e1");
  g_assert_cmpstr (
      safeguard_area_record_add (dispute, "escalated", safeguard_fields_new (NULL, 0), NULL), ==,
      "e2");
}

static void
test_rejected (void)
{
  const struct
  {
    const char *kind, *type;
    GVariant *fields;
    SafeguardError code;
    const char *field;
    gboolean is_danger;
  } cases[] = {
      {"concern", "note", SAFEGUARD_FIELDS ("text", DANGER_1252), SAFEGUARD_ERROR_NOT_UTF8, "text",
       TRUE},
      {"meeting", "note", SAFEGUARD_FIELDS ("text", DANGER_1252), SAFEGUARD_ERROR_NOT_UTF8, "text",
       TRUE},
      {"concern", "note", SAFEGUARD_FIELDS ("text", "He wasn\x92t late"), SAFEGUARD_ERROR_NOT_UTF8,
       "text", FALSE},
      {"concern", "note", SAFEGUARD_FIELDS ("text", "The baby isn’t breathing \xe2\x80"),
       SAFEGUARD_ERROR_NOT_UTF8, "text", TRUE},
      {"concern", "note", SAFEGUARD_FIELDS ("by", "Zo\xeb", "text", "The baby is not breathing"),
       SAFEGUARD_ERROR_NOT_UTF8, "by", TRUE},
      {"concern", "facts", SAFEGUARD_FIELDS ("by", "Zo\xeb", "immediate-danger", "yes"),
       SAFEGUARD_ERROR_NOT_UTF8, "by", TRUE},
      {"concern", "facts", SAFEGUARD_FIELDS ("by", "Zo\xeb", "immediate-danger", "no"),
       SAFEGUARD_ERROR_NOT_UTF8, "by", FALSE},
      {"dispute", "raised", SAFEGUARD_FIELDS ("parties", "police", "parties", "St Mary\x92s"),
       SAFEGUARD_ERROR_NOT_UTF8, "parties", FALSE},
      {"concern", "note", SAFEGUARD_FIELDS ("t\xe9xt", DANGER_1252), SAFEGUARD_ERROR_NOT_UTF8,
       "t\uFFFDxt", TRUE},
      {"concern", "note", SAFEGUARD_FIELDS ("text", "[Invalid UTF-8]"), SAFEGUARD_ERROR_NOT_UTF8,
       "text", FALSE},
      {"concern", "note", SAFEGUARD_FIELDS ("text", "He is tired", "by"),
       SAFEGUARD_ERROR_MISSING_KEY, "by", FALSE},
      {"concern", "note", SAFEGUARD_FIELDS ("The baby is not breathing"),
       SAFEGUARD_ERROR_MISSING_KEY, NULL, TRUE},
      {"concern", "facts", SAFEGUARD_FIELDS ("immediate-danger"), SAFEGUARD_ERROR_MISSING_KEY,
       "immediate-danger", TRUE},
      {"concern", "note", SAFEGUARD_FIELDS (NULL, "The baby is not breathing"),
       SAFEGUARD_ERROR_UNKNOWN_KEY, NULL, TRUE},
      {"fund", "received", SAFEGUARD_FIELDS ("from", "police", "pence", "12.5"),
       SAFEGUARD_ERROR_WRONG_TYPE, "pence", FALSE},
      {"fund", "received", SAFEGUARD_FIELDS ("from", "police", "pence", "12.00"),
       SAFEGUARD_ERROR_WRONG_TYPE, "pence", FALSE},
      {"fund", "received", SAFEGUARD_FIELDS ("from", "police", "pence", "12,5"),
       SAFEGUARD_ERROR_WRONG_TYPE, "pence", FALSE},
      {"fund", "received", SAFEGUARD_FIELDS ("from", "police", "pence", "125e-1"),
       SAFEGUARD_ERROR_WRONG_TYPE, "pence", FALSE},
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = safeguard_area_create (leeds, cases[i].kind, NULL, NULL);
      g_autoptr (GError) error = NULL;

      g_assert_null (safeguard_area_record_add (record, cases[i].type, cases[i].fields, &error));
      assert_parts (error, cases[i].field, cases[i].is_danger);
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
      g_assert_null (strstr (error->message, "baby"));
      g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 0);
    }
}

static void
test_other_errors (void)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (safeguard_area_create (leeds, "concern", "", &error));
  assert_parts (error, "id", FALSE);
  g_clear_error (&error);
  g_assert_null (safeguard_area_load (
      leeds,
      "{\"safeguard-record\": 1, \"kind\": \"concern\", \"id\": \"c\", \"area\": \"leeds\",\n"
      " \"events\": [{\"type\": \"immediate-danger\", \"at\": \"soon\"}]}",
      NULL, &error));
  assert_parts (error, "events[0].at", TRUE);
  g_clear_error (&error);
  g_assert_null (safeguard_area_load_file (leeds, "missing\nfile", &error));
  assert_parts (error, NULL, FALSE);
  g_clear_error (&error);
  g_set_error_literal (&error, G_IO_ERROR, G_IO_ERROR_FAILED, "name: first\nsecond");
  assert_parts (error, NULL, FALSE);
}

static void
test_due_text (void)
{
  g_autoptr (SafeguardAreaRecord) incident = safeguard_area_create (leeds, "incident", NULL, NULL);

  g_assert_nonnull (safeguard_area_record_add (incident, "authority-aware", NULL, NULL));

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (incident, NULL, NULL, NULL);
  GListModel *checklist = safeguard_result_get_checklist (result);
  guint n_dated = 0, n = g_list_model_get_n_items (checklist);

  for (guint i = 0; i < n; i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);
      g_autoptr (GDate) due = safeguard_checklist_item_dup_due (item);
      char text[16];

      n_dated += due != NULL && g_date_strftime (text, sizeof text, "%F", due) > 0;
      g_assert_cmpstr (safeguard_checklist_item_get_due_text (item), ==, due != NULL ? text : NULL);
    }
  g_assert_cmpuint (n_dated, >, 0);
  g_assert_cmpuint (n_dated, <, n);
}

static void
test_table_values (void)
{
  g_autoptr (SafeguardAreaRecord) fund = safeguard_area_create (leeds, "fund", NULL, NULL);

  g_assert_nonnull (safeguard_area_record_add (
      fund, "budgeted", SAFEGUARD_FIELDS ("heading", "training", "pence", "12000000"), NULL));
  g_assert_nonnull (safeguard_area_record_add (
      fund, "spent", SAFEGUARD_FIELDS ("heading", "training", "pence", "1250"), NULL));

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (fund, NULL, NULL, NULL);
  SafeguardTable *table = safeguard_result_find_table (result, "budget");
  const char *budget = safeguard_table_get_value (table, 0, "budget");

  g_assert_cmpstr (safeguard_table_get_value (table, 0, "spent"), ==, "1250");
  g_assert_cmpstr (budget, ==, "12000000");
  g_assert_cmpstr (safeguard_table_get_value (table, 0, "heading"), ==, "Training");
  g_assert_null (safeguard_table_get_value (table, 0, "no-such-column"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 21, 12, 0, 0);
  g_autoptr (SafeguardArea) area = leeds = safeguard_area_open_full ("leeds", NULL, now, NULL);

  g_test_add_func ("/field-pairs/values", test_values);
  g_test_add_func ("/field-pairs/rejected", test_rejected);
  g_test_add_func ("/field-pairs/other-errors", test_other_errors);
  g_test_add_func ("/field-pairs/due-text", test_due_text);
  g_test_add_func ("/field-pairs/table-values", test_table_values);

  return g_test_run ();
}
