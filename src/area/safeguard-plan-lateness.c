/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says in a summary that work is overdue, or has been waiting. */
#include "safeguard-area-internal.h"

#include <string.h>

#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-short-headline-private.h"
#include "safeguard-text-private.h"

/* After this many days, a task for today is old. This allows for a weekend. */
static constexpr SafeguardDayNumber max_days_fresh = 3;

static char *
fill_due_date (const char *phrase, const SafeguardItemParts *item)
{
  g_autofree char *day = item->clock != NULL && item->clock->dates.due.day == item->due
                             ? safeguard_clock_name_due (item->clock)
                             : safeguard_day_number_to_text (item->due);

  return safeguard_phrase_fill (phrase, "day", day, (char *)NULL);
}

static gboolean
is_for_now (const SafeguardItemParts *item)
{
  return MAX (item->urgency, item->stated_urgency) == SAFEGUARD_URGENCY_NOW;
}

char *
safeguard_item_say_overdue (const SafeguardItemParts *item)
{
  return fill_due_date (is_for_now (item) ? "summary-now-overdue" : "summary-overdue", item);
}

char *
safeguard_item_say_overdue_in_sentence (const SafeguardItemParts *item)
{
  return fill_due_date (is_for_now (item) ? "summary-now-overdue" : "summary-was-due", item);
}

/* --- old tasks */

/* The date since when an undated task for today has been waiting, or 0 if that is not known. */
static SafeguardDayNumber
find_waiting_since (const SafeguardPlan *plan, const SafeguardItemParts *item)
{
  const SafeguardContext *context = &plan->result->context;

  /* A handle has to guess the dates of its facts. */
  if (plan->answer.danger || safeguard_area_is_for_handle (context->area)
      || !safeguard_item_parts_is_open (item) || item->due != 0
      || safeguard_plan_is_delay_review (plan, item)
      || MAX (item->urgency, item->stated_urgency) < SAFEGUARD_URGENCY_TODAY
      || safeguard_plan_is_precaution (plan, item))
    return 0;
  if (item->started_by == NULL)
    return item->action == SAFEGUARD_ACTION_REFER_NOW ? plan->last_report : 0;

  /* This is asked only a few times, so an index of the ids would cost more than it saves. */
  const GPtrArray *events = safeguard_history_get_events (context->history);

  for (guint i = events->len; i-- > 0;)
    if (g_str_equal (safeguard_event_get_id (events->pdata[i]), item->started_by))
      return safeguard_event_peek_moment (events->pdata[i])->day;

  return 0;
}

/* An old task keeps its urgency, but must not read as news. */
void
safeguard_plan_date_old_task (const SafeguardPlan *plan,
                              const SafeguardItemParts *item,
                              SafeguardSummaryStep *step,
                              SafeguardDayNumber *said)
{
  SafeguardDayNumber since = find_waiting_since (plan, item);

  if (since == 0 || since + max_days_fresh >= plan->result->context.at.day || since == *said)
    return;

  g_autofree char *day = safeguard_day_number_to_text (since);

  step->age = safeguard_phrase_fill ("summary-unrecorded", "day", day, (char *)NULL);
  *said = since;
}

/* --- the headline */

static void
add_to_headline (SafeguardSummaryParts *summary, const char *sentence)
{
  const char *gap = g_str_has_suffix (summary->headline, ".") ? " " : ". ";

  safeguard_text_take (&summary->headline, g_strconcat (summary->headline, gap, sentence, NULL));
}

/* Some duties have their own sentence for this. Returns whether there was one. */
static gboolean
add_worded_duties (const SafeguardPlan *plan,
                   const SafeguardItemParts *first,
                   const SafeguardItemParts *also,
                   SafeguardSummaryParts *summary)
{
  g_autoptr (GPtrArray) added = g_ptr_array_new ();

  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);

      if (item->overdue_headline == NULL || item->state != SAFEGUARD_ITEM_STATE_OVERDUE
          || item == first || item == also
          || g_ptr_array_find_with_equal_func (added, item->overdue_headline, g_str_equal, NULL))
        continue;
      g_ptr_array_add (added, (gpointer)item->overdue_headline);
      add_to_headline (summary, item->overdue_headline);
    }

  return added->len > 0;
}

/* An item's own name can be a sentence that reads as if it were done. */
static const char *
get_noun (const SafeguardItemParts *item)
{
  if (item->noun != NULL)
    return item->noun;

  return item->clock != NULL ? safeguard_clock_get_name (item->clock) : item->name;
}

/* Names the oldest, and counts the others. */
static void
add_missed_deadlines (const SafeguardPlan *plan, SafeguardSummaryParts *summary)
{
  g_autoptr (GHashTable) nouns = g_hash_table_new (g_str_hash, g_str_equal);
  const SafeguardItemParts *oldest = NULL;

  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);

      if (!safeguard_item_has_missed_national_deadline (item))
        continue;
      g_hash_table_add (nouns, (gpointer)get_noun (item));
      if (oldest == NULL || item->due < oldest->due)
        oldest = item;
    }
  if (oldest == NULL)
    return;

  guint n_others = g_hash_table_size (nouns) - 1;
  gsize before = strlen (summary->headline);
  g_autofree char *count = g_strdup_printf ("%u", n_others);
  g_autofree char *name = safeguard_short_headline_trim (g_strdup (get_noun (oldest)));
  g_autofree char *sentence
      = safeguard_phrase_fill (n_others > 0 ? "summary-also-overdue-more" : "summary-also-overdue",
                               "name", name, "count", count, (char *)NULL);

  add_to_headline (summary, sentence);
  summary->layout.n_overdue_bytes = strlen (summary->headline) - before;
}

void
safeguard_plan_add_overdue_work (const SafeguardPlan *plan,
                                 const SafeguardItemParts *first,
                                 const SafeguardItemParts *also,
                                 gboolean says_overdue,
                                 SafeguardSummaryParts *summary)
{
  if (!add_worded_duties (plan, first, also, summary) && !says_overdue && !summary->danger)
    add_missed_deadlines (plan, summary);
}
