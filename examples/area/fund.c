/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A fund: print this financial year's income, expenditure and balance. */
#include <locale.h>
#include <safeguard/safeguard.h>

static void
print_lines (GListModel *lines)
{
  for (guint i = 0; i < g_list_model_get_n_items (lines); i++)
    {
      g_autoptr (SafeguardFundLine) line = (SafeguardFundLine *)g_list_model_get_item (lines, i);

      g_print ("%-40s%12.2f\n", safeguard_fund_line_get_name (line),
               (double)safeguard_fund_line_get_pence (line) / 100);
    }
}

static gboolean
run (GError **error)
{
  const char *packs[] = {"ours.yaml", NULL};
  g_autoptr (SafeguardCatalogue) catalogue = NULL;
  g_autoptr (SafeguardArea) area = NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardResult) result = NULL;
  const char *partners[] = {"local-authority", "health", "police"};
  const char *pounds[] = {"120000", "60000", "20000"};

  if (!(catalogue = safeguard_catalogue_new_installed (packs, NULL, error))
      || !(area = safeguard_area_open_full ("leeds", catalogue, NULL, error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_FUND, NULL, error)))
    return FALSE;

  for (gsize i = 0; i < G_N_ELEMENTS (partners); i++)
    if (!safeguard_area_record_add (record, SAFEGUARD_FUND_EVENT_RECEIVED,
                                    SAFEGUARD_FIELDS ("from", partners[i], "pounds", pounds[i]),
                                    error))
      return FALSE;

  if (!safeguard_area_record_add (
          record, SAFEGUARD_FUND_EVENT_SPENT,
          SAFEGUARD_FIELDS ("heading", "partnership-work", "pounds", "45000"), error))
    return FALSE;

  if (!(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  SafeguardFundRuling *statement = safeguard_result_get_fund (result);
  g_autoptr (GListModel) income = safeguard_fund_ruling_get_income (statement);
  g_autoptr (GListModel) expenditure = safeguard_fund_ruling_get_expenditure (statement);

  print_lines (income);
  print_lines (expenditure);
  if (safeguard_fund_ruling_has_balance (statement))
    g_print ("%-40s%12.2f\n", "Balance",
             (double)safeguard_fund_ruling_get_balance (statement) / 100);

  return TRUE;
}

int
main (void)
{
  g_autoptr (GError) error = NULL;

  setlocale (LC_CTYPE, "");
  if (run (&error))
    return 0;
  g_printerr ("%s\n", error->message);

  return 1;
}
