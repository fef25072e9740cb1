/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of a concern: the advice, any note to review, and the timescales. */
#include "safeguard-concern-events-private.h"

#include "safeguard-case-events-private.h"
#include "safeguard-checklist-item-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-text-danger-private.h"

/* Urgent advice has no timescale until a referral is recorded. Without this item, the checklist
 * would look as if nothing needed doing. */
static void
add_advice (SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  SafeguardItemParts parts = {.id = "advice",
                              .name = safeguard_summary_get_headline (summary),
                              .state = SAFEGUARD_ITEM_STATE_DUE};
  SafeguardUrgency urgency = safeguard_summary_get_urgency (summary);

  /* That summary only repeats the first timescale. */
  if (safeguard_concern_progress_is_only_steps (result) && urgency != SAFEGUARD_URGENCY_NOW)
    return;
  if (!safeguard_summary_is_danger (summary)
      && safeguard_text_danger_is_unchecked (&result->context))
    parts.act = SAFEGUARD_EVENT_FACTS;
  if (urgency == SAFEGUARD_URGENCY_NOW || urgency == SAFEGUARD_URGENCY_TODAY)
    g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
}

static void
add_note_review (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardItemParts parts
      = {.id = SAFEGUARD_EVENT_NOTE_REVIEWED,
         .name = "Confirm or reject the facts that the notes suggest",
         .state = SAFEGUARD_ITEM_STATE_DUE,
         .act = SAFEGUARD_EVENT_NOTE_REVIEWED};

  if (safeguard_case_events_need_review (result))
    g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
}

/* A timescale that runs again, such as a review conference, has a clock for each time. */
static gboolean
number_repeats (SafeguardItemParts *parts, GPtrArray *out, gpointer counts)
{
  guint count = GPOINTER_TO_UINT (g_hash_table_lookup (counts, parts->id)) + 1;
  g_autofree char *id
      = count > 1 ? g_strdup_printf ("%s/%u", parts->id, count) : g_strdup (parts->id);

  g_hash_table_insert (counts, (gpointer)parts->id, GUINT_TO_POINTER (count));
  parts->id = id;
  g_ptr_array_add (out, safeguard_checklist_item_new (parts));

  return FALSE;
}

void
safeguard_concern_add_checklist (const SafeguardContext *context,
                                 SafeguardResult *result,
                                 GPtrArray *out)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (result));
  g_autoptr (GHashTable) counts = g_hash_table_new (g_str_hash, g_str_equal);

  add_advice (result, out);
  add_note_review (result, out);
  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      if (safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_DUTY)
        safeguard_checklist_add_clock (result, clock, NULL, number_repeats, counts, out);
    }
}
