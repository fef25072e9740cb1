/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The totals in a business unit's files, as the events that would start a fund record. */
#include "safeguard-year-rules-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"

typedef struct
{
  SafeguardJson *json;
  SafeguardDayNumber day;
} Events;

static void
write_event (const Events *self, const char *type, const char *key, const char *name, gint64 pence)
{
  if (pence == 0)
    return;
  safeguard_json_begin_object (self->json);
  safeguard_json_add_text (self->json, "type", type);
  safeguard_json_add_day (self->json, "at", self->day);
  safeguard_json_add_text (self->json, key, name);
  safeguard_json_add_integer (self->json, "pence", pence);
  safeguard_json_end_object (self->json);
}

/* A record's heading is either income or spending, but a ledger can have "Training" as both. */
static char *
name_income (const char *purpose)
{
  g_autofree char *lower = g_ascii_strdown (purpose, -1);

  return g_strconcat (purpose, strstr (lower, "income") != NULL ? "" : " (income)", (char *)NULL);
}

/* A record has no negative payments, so a net refund goes on the other side of the accounts. */
static void
write_reversed (const Events *self, const GArray *sums, const char *type, const char *suffix)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSum, sum, sums)
    {
      g_autofree char *name = g_strconcat (sum->name, suffix, (char *)NULL);

      write_event (self, type, "heading", name, -MIN (sum->pence, 0));
    }
}

static void
write_events (const Events *self, const SafeguardYearFund *fund, gint year)
{
  g_autofree char *previous = safeguard_financial_year_to_text (year - 1);

  write_event (self, "carried-forward", "year", previous, fund->brought_forward);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSum, sum, fund->contributions)
    {
      if (sum->agency != NULL && sum->agency->has_agreed && !fund->hides_payments)
        write_event (self, "pledged", "from", sum->name, sum->agency->agreed);
      write_event (self, "received", "from", sum->name, MAX (sum->pence, 0));
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSum, sum, fund->income)
    {
      g_autofree char *name = name_income (sum->name);

      write_event (self, "received", "heading", name, MAX (sum->pence, 0));
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSum, sum, fund->spending)
    write_event (self, "spent", "heading", sum->name, MAX (sum->pence, 0));
  write_reversed (self, fund->contributions, "spent", " (repaid)");
  write_reversed (self, fund->income, "spent", " (repaid)");
  write_reversed (self, fund->spending, "received", " (refund)");
}

static gboolean
write_budget (gpointer purpose, gpointer total, gpointer self)
{
  const SafeguardYearBudget *budget = total;

  write_event (self, "budgeted", "heading", purpose, budget->pence);

  return FALSE;
}

static int
compare_purposes (gconstpointer a, gconstpointer b, gpointer unused)
{
  return g_ascii_strcasecmp (a, b);
}

/* Writes none if a heading has several budgets or a negative one. Leaving out only that heading
 * would make the total wrong. */
static void
write_budgets (const Events *self, const SafeguardYearRecords *records, guint year)
{
  g_autoptr (GTree) totals = g_tree_new_full (compare_purposes, NULL, NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearBudget, one, records->budgets)
    {
      if ((one->year != 0 ? one->year : records->year) != year)
        continue;
      if (one->pence < 0 || g_tree_lookup (totals, one->purpose) != NULL)
        return;
      g_tree_insert (totals, (gpointer)one->purpose, (gpointer)one);
    }
  g_tree_foreach (totals, write_budget, (gpointer)self);
}

void
safeguard_year_write_fund_events (const SafeguardYearAsked *asked, SafeguardJson *json)
{
  guint found = safeguard_year_find_fund_year (asked);
  /* The files may have no date at all. */
  gint year = found != 0 ? (gint)found : safeguard_day_number_get_financial_year (asked->on);
  g_autofree char *text = safeguard_financial_year_to_text (year);
  g_autoptr (SafeguardYearFund) fund = safeguard_year_fund_new (asked->records, found, asked->on);
  const Events events = {json, MIN (asked->on, safeguard_financial_year_end (year))};

  safeguard_json_add_text (json, "fund_year", text);
  safeguard_json_begin_list (json, "fund_events");
  if (!fund->is_too_large)
    {
      write_events (&events, fund, year);
      write_budgets (&events, asked->records, found);
    }
  safeguard_json_end_array (json);
  if (fund->is_too_large)
    safeguard_json_add_text (json, "no_fund_events", SAFEGUARD_YEAR_TOO_LARGE);
}
