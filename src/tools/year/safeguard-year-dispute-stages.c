/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The disputes raised since 1 April, by the stage at which they ended. */
#include "safeguard-year-rules-private.h"

#include "safeguard-ledger-private.h"
#include "safeguard-statistics-private.h"
#include "safeguard-year-area-records-private.h"

typedef struct
{
  int step;
  char *name;
  guint n_open, n_ended, n_withdrawn;
  GArray *days; /* of int: the working days of those that ended, where they are known */
} Stage;

static void
stage_free (gpointer data)
{
  Stage *self = data;

  g_array_unref (self->days);
  g_free (self->name);
  g_free (self);
}

/* Different processes have different stages with the same number. An unknown stage comes last. */
static int
compare_stages (gconstpointer a, gconstpointer b, gpointer unused)
{
  const Stage *one = a, *other = b;

  if (one->step != other->step)
    return (guint)one->step < (guint)other->step ? -1 : 1;

  return g_strcmp0 (one->name, other->name);
}

static Stage *
find_stage (GTree *stages, const SafeguardYearDisputeJudged *judged)
{
  Stage key
      = {.step = judged->step >= 1 ? judged->step : SAFEGUARD_NOT_COUNTED, .name = judged->stage};
  Stage *stage = g_tree_lookup (stages, &key);

  if (stage != NULL)
    return stage;
  stage = g_memdup2 (&key, sizeof key);
  stage->name = g_strdup (key.name);
  stage->days = g_array_new (FALSE, FALSE, sizeof (int));
  g_tree_insert (stages, stage, stage);

  return stage;
}

static gboolean
is_of_year (const SafeguardYearAsked *asked, const SafeguardYearDispute *dispute)
{
  gint year = safeguard_day_number_get_financial_year (asked->on);

  return safeguard_year_asks_for_dispute (asked, dispute) && dispute->raised <= asked->on
         && dispute->raised >= safeguard_financial_year_begin (year);
}

static void
count_dispute (const SafeguardYearAsked *asked, const SafeguardYearDispute *dispute, GTree *stages)
{
  SafeguardYearDisputeJudged judged;

  if (!is_of_year (asked, dispute) || !safeguard_year_judge_dispute (asked, dispute, &judged))
    return;

  Stage *stage = find_stage (stages, &judged);
  gboolean has_ended = safeguard_year_is_dispute_closed (asked, dispute);

  ++*(has_ended ? &stage->n_ended : &stage->n_open);
  stage->n_withdrawn += judged.is_withdrawn ? 1 : 0;
  if (has_ended && judged.working_days != SAFEGUARD_NOT_COUNTED)
    g_array_append_val (stage->days, judged.working_days);
  g_free (judged.stage);
  g_free (judged.note);
}

static gboolean
put_stage (gpointer key, gpointer value, gpointer listing)
{
  const Stage *stage = value;
  SafeguardSpread spread = safeguard_spread_of (stage->days);

  safeguard_listing_put_count (listing, stage->step);
  safeguard_listing_put_text (listing,
                              stage->name != NULL || stage->step > 0 ? stage->name : "Not known");
  safeguard_listing_put_count (listing, stage->n_open);
  safeguard_listing_put_count (listing, stage->n_ended);
  safeguard_listing_put_count (listing, stage->n_withdrawn);
  safeguard_listing_put_number (listing, stage->days->len > 0, spread.median);
  safeguard_listing_put_count (listing, spread.longest);
  safeguard_listing_put_text (listing, NULL);

  return FALSE;
}

SafeguardListing *
safeguard_year_list_dispute_stages (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"step", "Stage number", SAFEGUARD_COLUMN_COUNT},
      {"stage", "Stage", SAFEGUARD_COLUMN_TEXT},
      {"open", "Open", SAFEGUARD_COLUMN_COUNT},
      {"ended", "Ended", SAFEGUARD_COLUMN_COUNT},
      {"withdrawn", "Of these, withdrawn", SAFEGUARD_COLUMN_COUNT},
      {"median_working_days", "Median working days", SAFEGUARD_COLUMN_NUMBER},
      {"most_working_days", "Longest", SAFEGUARD_COLUMN_COUNT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing
      = safeguard_listing_new ("dispute-stages", "Disputes by stage", columns);
  g_autoptr (GTree) stages = g_tree_new_full (compare_stages, NULL, NULL, stage_free);
  const GArray *disputes = asked->records->disputes;

  for (guint i = 0; i < disputes->len; i++)
    count_dispute (asked, &g_array_index (disputes, SafeguardYearDispute, i), stages);
  g_tree_foreach (stages, put_stage, listing);

  return listing;
}

char *
safeguard_year_count_disputes (const SafeguardYearAsked *asked)
{
  const GArray *disputes = asked->records->disputes;
  guint n_raised = 0, n_open = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearDispute, dispute, disputes)
    {
      n_raised += is_of_year (asked, dispute) ? 1 : 0;
      if (safeguard_year_asks_for_dispute (asked, dispute) && dispute->raised <= asked->on
          && !safeguard_year_is_dispute_closed (asked, dispute))
        n_open++;
    }

  return g_strdup_printf ("%u %s open. %u %s been raised since 1 April.", n_open,
                          n_open == 1 ? "dispute is" : "disputes are", n_raised,
                          n_raised == 1 ? "has" : "have");
}
