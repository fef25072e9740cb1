/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-summary-private.h"

#include "safeguard-list-private.h"
#include "safeguard-summary-rows-private.h"
#include "safeguard-summary-reason-private.h"

/* Writes a summary as plain text, with one line for each of the command's rows. */

#define WIDTH 16

static void
add_row (GString *text, const char *name, const char *said)
{
  if (said == NULL)
    return;

  gsize end = g_string_append (text, "  ")->len + WIDTH;

  g_string_append (text, name);
  while (text->len < end)
    g_string_append_c (text, ' ');
  g_string_append (text, said);
  g_string_append_c (text, '\n');
}

/* Such as "Hold the review. (the council; by Tue 26 Jan 2027)". A contact that is already shown,
 * @told, is not repeated. (transfer full) */
static char *
say_step (SafeguardSummaryStep *step, const char *told)
{
  const char *const members[]
      = {safeguard_summary_step_get_who (step), safeguard_summary_step_get_by (step),
         safeguard_summary_step_get_contact (step)};
  GString *text = g_string_new (safeguard_summary_step_get_act (step));
  guint n = 0;

  for (guint i = 0; i < G_N_ELEMENTS (members); i++)
    if (members[i] != NULL && g_strcmp0 (members[i], told) != 0)
      g_string_append (g_string_append (text, n++ == 0 ? " (" : "; "), members[i]);
  if (n > 0)
    g_string_append_c (text, ')');

  return g_string_free (text, FALSE);
}

static void
add_steps (SafeguardSummary *self, GString *text)
{
  GListModel *steps = safeguard_summary_get_shown_steps (self);
  guint n_hidden = g_list_model_get_n_items (safeguard_summary_get_steps (self))
                   - g_list_model_get_n_items (steps);
  const char *contact = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      SafeguardSummaryStep *step = safeguard_list_peek (steps, i);
      g_autofree char *then = i > 0 ? say_step (step, contact) : NULL;

      add_row (text, "then", then);
      if (i > 0)
        continue;
      contact = safeguard_summary_step_get_contact (step);
      add_row (text, "do", safeguard_summary_step_get_act (step));
      add_row (text, "who", safeguard_summary_step_get_who (step));
      add_row (text, "when", safeguard_summary_step_get_by (step));
      add_row (text, "contact", contact);
    }
  if (n_hidden > 0)
    g_string_append_printf (text, "  %-*s%u more %s on the checklist\n", WIDTH, "and", n_hidden,
                            n_hidden == 1 ? "step" : "steps");
}

static void
add_notices (GString *text, const char *const *notices, gboolean as_rows)
{
  for (guint i = 0; notices[i] != NULL; i++)
    if (as_rows)
      add_row (text, "note", notices[i]);
    else
      g_string_append_printf (text, "%s\n", notices[i]);
}

/**
 * safeguard_summary_to_text:
 * @self: a summary
 *
 * Formats the summary as plain text, for example for a terminal or a message. To lay it out
 * yourself, use [method@Summary.get_headline] and the other getters.
 *
 * The text has the steps of [method@Summary.get_shown_steps], and counts the rest.
 *
 * Returns: (transfer full): the text, with a newline at the end of each line
 *
 * Since: 1.2
 */
char *
safeguard_summary_to_text (SafeguardSummary *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY (self), NULL);
  g_return_val_if_fail (safeguard_summary_get_headline (self) != NULL, NULL);

  gboolean has_steps = g_list_model_get_n_items (safeguard_summary_get_steps (self)) > 0;
  GListModel *questions = safeguard_summary_get_questions (self);
  const char *const *rows = safeguard_summary_get_row_names (self);
  GString *text = g_string_new (safeguard_summary_get_headline (self));

  g_string_append_c (text, '\n');
  add_notices (text, safeguard_summary_get_safety_notices (self), FALSE);
  add_steps (self, text);
  add_notices (text, safeguard_summary_get_other_notices (self), has_steps);
  for (guint i = 0; rows[i] != NULL; i++)
    if (!safeguard_summary_is_row_hidden (self, i))
      add_row (text, rows[i], safeguard_summary_peek_row (self, i));
  add_row (text, "family", safeguard_summary_get_family (self));
  add_row (text, "why", safeguard_summary_peek_reason (self));
  add_row (text, "rule", safeguard_summary_get_rule (self));
  add_row (text, "sources", safeguard_summary_get_caveat (self));
  if (g_list_model_get_n_items (questions) > 0)
    g_string_append (text, "\nWhat could change this answer\n");
  for (guint i = 0; i < g_list_model_get_n_items (questions); i++)
    {
      const char *ask = safeguard_question_get_ask (safeguard_list_peek (questions, i));

      if (ask != NULL)
        g_string_append_printf (text, "  ? %s\n", ask);
    }

  return g_string_free (text, FALSE);
}
