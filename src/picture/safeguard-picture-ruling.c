/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the picture for a result, and draws its heading and footer. */
#include "safeguard-picture-private.h"

#include "safeguard-list-private.h"

/* --- what all pictures of rulings have */

char *
safeguard_picture_say (const char *text)
{
  char *sentence = g_strdup (text);

  sentence[0] = g_ascii_toupper (sentence[0]);

  return sentence;
}

SafeguardSvg *
safeguard_picture_begin (SafeguardRuling *ruling, const char *answer, const char *says)
{
  const char *notice = safeguard_layers_get_notice (ruling->layers);
  g_autofree char *sentence = safeguard_picture_say (answer);
  SafeguardSvg *svg = safeguard_svg_new (sentence, says);

  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_ALARM, notice);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, says);

  return svg;
}

/* Starts with the summary's answer and the next timescale. @id, and the current stage's @task, may
 * be NULL. */
static SafeguardSvg *
begin_with_clocks (SafeguardRuling *ruling, const char *id, const char *task)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (ruling);
  const char *const *notices = safeguard_summary_get_notices (summary);
  const char *headline = safeguard_summary_get_headline (summary);
  g_autofree char *answer
      = id != NULL ? g_strconcat (id, ": ", headline, NULL) : g_strdup (headline);
  gboolean overdue;
  g_autofree char *next = safeguard_picture_say_next (ruling, &overdue);
  g_autofree char *says = g_strconcat (next != NULL ? next : "",
                                       next != NULL && task != NULL ? ". " : "", task, NULL);
  SafeguardSvg *svg = safeguard_svg_new (answer, *says != '\0' ? says : NULL);

  for (guint i = 0; notices[i] != NULL; i++)
    safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_ALARM, notices[i]);
  safeguard_svg_add_text (svg, overdue ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN,
                          next);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, task);

  return svg;
}

char *
safeguard_picture_end (SafeguardSvg *svg, SafeguardRuling *ruling)
{
  g_autofree char *on = safeguard_day_number_to_text (safeguard_layers_get_on (ruling->layers));
  g_autofree char *at = ruling->at.day != 0 ? safeguard_moment_to_text (&ruling->at) : NULL;
  g_autofree char *text = g_strdup_printf ("%s, edition %s, as in force on %s%s%s",
                                           safeguard_layers_get_area (ruling->layers),
                                           safeguard_layers_get_edition (ruling->layers), on,
                                           at != NULL ? "; as at " : "", at != NULL ? at : "");

  svg->y += 6;
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_FAINT, text);

  return safeguard_svg_finish (svg);
}

/* --- choosing the picture for a result */

static char *
draw_clocks (SafeguardRuling *ruling)
{
  SafeguardSvg *svg = begin_with_clocks (ruling, NULL, NULL);

  safeguard_picture_add_clocks (svg, ruling);

  return safeguard_picture_end (svg, ruling);
}

/* Draws the task at the current stage, and its due date. */
static char *
draw_matter (SafeguardRuling *ruling)
{
  gboolean is_dispute = SAFEGUARD_IS_DISPUTE_RULING (ruling);
  const char *id = safeguard_proceeding_ruling_get_id (SAFEGUARD_PROCEEDING_RULING (ruling));
  g_autofree char *task = safeguard_picture_say_task (ruling);
  SafeguardSvg *svg = begin_with_clocks (ruling, id, task);

  if (is_dispute)
    safeguard_picture_add_ladder (svg, ruling);
  safeguard_picture_add_stages (svg, ruling, !is_dispute);

  return safeguard_picture_end (svg, ruling);
}

static gboolean
has_clocks (SafeguardRuling *ruling)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (ruling);

  return g_list_model_get_n_items (clocks) > 0;
}

/**
 * safeguard_ruling_to_svg:
 * @self: a ruling
 *
 * Draws the result as an SVG image, with the answer in words at the top.
 *
 * A dispute is drawn as its escalation process, with the current stage marked. An incident review
 * is drawn as a timeline of its stages and timescales. Attendance and fund results are drawn as bar
 * charts. For any other result, the image shows its timescales.
 *
 * The image can be embedded in a page, report or notebook. It has no scripts or external
 * references, does not rely on colour, and can be read row by row with a screen reader. It includes
 * any identifiers in the result, such as the id of a dispute.
 *
 * Returns: (transfer full) (nullable): the SVG, or %NULL if the result has nothing to draw
 *
 * Since: 1.1
 */
char *
safeguard_ruling_to_svg (SafeguardRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RULING (self) && self->layers != NULL, NULL);

  /* The result of a record is drawn as its first part. An incident has the clocks of them all. */
  if (self->lead != NULL)
    {
      if (SAFEGUARD_IS_DISPUTE_RULING (self->lead) || SAFEGUARD_IS_FUND_RULING (self->lead))
        return safeguard_ruling_to_svg (self->lead);
      if (SAFEGUARD_IS_INCIDENT_RULING (self->lead) || SAFEGUARD_IS_REVIEW_RULING (self->lead))
        return draw_clocks (self);
    }
  if (SAFEGUARD_IS_ATTENDANCE_RULING (self))
    return safeguard_picture_of_attendance (self);
  if (SAFEGUARD_IS_FUND_RULING (self))
    return safeguard_picture_of_fund (self);
  if (SAFEGUARD_IS_PROCEEDING_RULING (self))
    return draw_matter (self);
  /* Danger to a child has no time limit, and is never left out. */
  if (SAFEGUARD_IS_INCIDENT_RULING (self) || SAFEGUARD_IS_JOURNEY_RULING (self)
      || has_clocks (self))
    return draw_clocks (self);

  return NULL;
}
