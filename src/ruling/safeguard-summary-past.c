/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rewords a summary for a past date.
 *
 * Someone who reviews a past case needs the advice that applied then, and must not take it for
 * advice about today. */
#include "safeguard-ruling-private.h"

#include "safeguard-summary-private.h"

/* Released packs have no placeholder for the night, so the word itself serves as one. @text must
 * come from a pack, and never from a record. */
char *
safeguard_advice_word_as_past (const char *text)
{
  if (text == NULL)
    return NULL;

  GString *copy = g_string_new (text);

  g_string_replace (copy, "tonight", "that night", 0);
  g_string_replace (copy, "Tonight", "That night", 0);

  return g_string_free (copy, FALSE);
}

void
safeguard_summary_word_as_past (SafeguardSummaryParts *out, SafeguardDayNumber day)
{
  if (day == 0)
    return;

  g_autofree char *date = safeguard_day_number_to_text (day);
  g_autofree char *notice = g_strdup_printf ("This is the advice as at %s. %s", date,
                                             out->danger ? "If the danger may not be over, act now."
                                                         : "\"Today\" means that date.");

  if (out->danger)
    safeguard_summary_add_safety_notice (out, notice);
  else
    safeguard_summary_add_notice (out, notice);
}
