/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Importing an extract into the record of a fund. */
#include <safeguard/safeguard.h>
#include <string.h>

#define HEADINGS "Date,Payee,Amount\n"
#define MAY "01/05/2026,Ash Training Ltd,-120.00\n"
#define JUNE "01/06/2026,Ash Training Ltd,-80.50\n"

static const char mapping_text[]
    = "safeguard-mapping: 1\n"
      "source: bank\n"
      "columns: {date: Date, payee: Payee, amount: Amount}\n"
      "date-format: DD/MM/YYYY\n"
      "rules: [{when: {payee: Ash Training Ltd}, then: {type: spent, heading: training}}]\n";

static SafeguardFundImport *
import (SafeguardAreaRecord *record, const char *csv, GError **error)
{
  g_autoptr (SafeguardFundMapping) mapping = safeguard_fund_mapping_new (mapping_text, NULL);
  g_autoptr (GBytes) extract = g_bytes_new_static (csv, strlen (csv));

  return safeguard_area_record_import_extract (record, mapping, extract, error);
}

static SafeguardAreaRecord *
create (const char *kind)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 7, 1, 12, 0, 0);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("rutland", NULL, now, NULL);

  return safeguard_area_create (area, kind, NULL, NULL);
}

static void
count (guint *n)
{
  ++*n;
}

static void
test_overlapping_extracts (void)
{
  g_autoptr (SafeguardAreaRecord) fund = create ("fund");
  guint n_notices = 0;

  g_assert_nonnull (safeguard_area_record_add (
      fund, "received", SAFEGUARD_FIELDS ("at", "2026-04-01", "from", "police", "pence", "100000"),
      NULL));
  g_signal_connect_swapped (fund, "notify::revision", G_CALLBACK (count), &n_notices);

  g_autoptr (SafeguardFundImport) first = import (fund, HEADINGS MAY, NULL);
  g_autoptr (SafeguardFundImport) second = import (fund, HEADINGS MAY JUNE, NULL);
  g_autoptr (GListModel) added = safeguard_fund_import_get_events (second);

  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (first), ==, 0);
  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (second), ==, 1);
  g_assert_cmpuint (g_list_model_get_n_items (added), ==, 1);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_fund_import_get_warnings (second)), ==, 0);
  g_assert_cmpuint (n_notices, ==, 2);
  g_assert_nonnull (safeguard_area_record_add (
      fund, "spent", SAFEGUARD_FIELDS ("heading", "training", "pence", "50"), NULL));

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (fund, NULL, NULL, NULL);

  g_assert_cmpint (safeguard_fund_ruling_get_balance (safeguard_result_get_fund (result)), ==,
                   100000 - 12000 - 8050 - 50);
}

static void
test_all_or_none (void)
{
  g_autoptr (SafeguardAreaRecord) fund = create ("fund");
  g_autoptr (GError) error = NULL;

  g_assert_null (import (fund,
                         HEADINGS MAY "02/05/2026,Ash Training Ltd,lots\n" JUNE
                                      "03/06/2026,Elm Catering,-5.00\n",
                         &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NOT_PENCE);
  g_assert_true (g_str_has_prefix (error->message, "extract:3:"));
  g_assert_nonnull (strstr (error->message, "line 5"));
  g_assert_cmpuint (safeguard_area_record_get_revision (fund), ==, 0);
}

static void
test_other_kind (void)
{
  g_autoptr (SafeguardAreaRecord) meeting = create ("meeting");
  g_autoptr (GError) error = NULL;

  g_assert_null (import (meeting, HEADINGS MAY, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_KIND);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/record-import/overlapping", test_overlapping_extracts);
  g_test_add_func ("/record-import/all-or-none", test_all_or_none);
  g_test_add_func ("/record-import/other-kind", test_other_kind);

  return g_test_run ();
}
