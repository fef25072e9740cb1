/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Someone who reviews a past case needs the advice that applied then, and must not take it for
 * advice about today. The packs word their advice for the present, so it is reworded here. */
#include "safeguard-ruling-private.h"

/* (transfer full) (nullable) */
static char *
reword (const char *text)
{
  if (text == NULL)
    return NULL;

  GString *copy = g_string_new (text);

  g_string_replace (copy, "tonight", "that night", 0);
  g_string_replace (copy, "Tonight", "That night", 0);

  return g_string_free (copy, FALSE);
}

static void
reword_in_place (char **text)
{
  g_autofree char *old = *text;

  *text = reword (old);
}

static void
reword_steps (GPtrArray *steps)
{
  for (guint i = 0; i < steps->len; i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_ptr_array_index (steps, i);
      g_autofree char *act = reword (safeguard_summary_step_get_act (step));
      g_autofree char *by = reword (safeguard_summary_step_get_by (step));
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (step);

      steps->pdata[i]
          = safeguard_summary_step_new (act, safeguard_summary_step_get_who (step), by,
                                        due != NULL ? safeguard_day_number_from_date (due) : 0,
                                        safeguard_summary_step_get_contact (step));
    }
}

static void
reword_advice (SafeguardSummaryParts *out)
{
  g_autofree char *brief = reword (out->brief);

  reword_in_place (&out->headline);
  g_free (out->brief);
  out->brief = safeguard_summary_shorten (brief);
  reword_steps (out->steps);
  for (guint i = 0; i < out->notices->len; i++)
    reword_in_place ((char **)&out->notices->pdata[i]);
}

void
safeguard_summary_word_as_past (SafeguardSummaryParts *out, SafeguardDayNumber day)
{
  reword_advice (out);
  if (day == 0)
    return;

  g_autofree char *date = safeguard_day_number_to_text (day);

  g_ptr_array_add (out->notices,
                   g_strdup_printf ("This is the advice as at %s. %s", date,
                                    out->danger ? "If the danger may not be over, act now."
                                                : "\"Today\" means that date."));
}
