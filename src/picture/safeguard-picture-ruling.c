/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the picture for a result, and draws its footer. */
#include "safeguard-picture-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-answer-picture-private.h"
#include "safeguard-list-private.h"
#include "safeguard-proceeding-private.h"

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

  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, notice);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, says);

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

/* @process is the review, dispute or other process whose stages are drawn too, or NULL. */
static char *
draw_case (SafeguardRuling *answer,
           SafeguardProceedingRuling *process,
           const SafeguardCaseHeading *heading,
           SafeguardTimeline *timeline)
{
  SafeguardSvg *svg = safeguard_picture_begin_case (answer, heading);

  if (SAFEGUARD_IS_DISPUTE_RULING (process))
    safeguard_picture_add_ladder (svg, SAFEGUARD_RULING (process));
  else if (process != NULL)
    safeguard_timeline_add_visits (timeline, process);
  safeguard_timeline_draw (timeline, svg);

  return safeguard_picture_end (svg, answer);
}

static gboolean
has_due_date (const SafeguardTimeline *timeline)
{
  for (guint i = 0; i < timeline->spans->len; i++)
    if (g_array_index (timeline->spans, SafeguardSpan, i).due != 0)
      return TRUE;

  return FALSE;
}

static gboolean
has_clocks (SafeguardRuling *ruling)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (ruling);

  return g_list_model_get_n_items (clocks) > 0;
}

/* For a result with no checklist. */
static char *
draw_clocks (SafeguardRuling *answer, SafeguardRuling *part)
{
  SafeguardProceedingRuling *process
      = SAFEGUARD_IS_PROCEEDING_RULING (part) ? SAFEGUARD_PROCEEDING_RULING (part) : NULL;
  /* Danger to a child has no time limit, and is never left out. */
  gboolean is_case = process != NULL || SAFEGUARD_IS_INCIDENT_RULING (part)
                     || SAFEGUARD_IS_JOURNEY_RULING (part);

  if (!is_case && !has_clocks (part))
    return NULL;

  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (part);
  gboolean is_overdue;
  g_autofree char *next = safeguard_picture_say_next (part, &is_overdue);
  SafeguardCaseHeading heading = {
      .subject = part, .dates = next, .is_overdue = is_overdue, .has_next_step = process != NULL};
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &part->at);
  safeguard_timeline_add_clocks (&timeline, clocks, "Timescales");
  /* Timescales with no dates add nothing to an escalation process. */
  if (SAFEGUARD_IS_DISPUTE_RULING (part) && !has_due_date (&timeline))
    {
      safeguard_timeline_clear (&timeline);
      safeguard_timeline_init (&timeline, &part->at);
    }

  return draw_case (answer, process, &heading, &timeline);
}

/* Returns NULL if no step is overdue. */
static char *
say_overdue_steps (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (result));
  guint n = 0;

  for (guint i = 0; i < items->len; i++)
    n += safeguard_checklist_item_get_state (items->pdata[i]) == SAFEGUARD_ITEM_STATE_OVERDUE;

  return n > 0 ? g_strdup_printf ("%u %s overdue", n, n == 1 ? "step is" : "steps are") : NULL;
}

/* A dispute always has its stages drawn, and a review if the request was about it. */
static SafeguardProceedingRuling *
find_process (SafeguardResult *result)
{
  SafeguardRuling *lead = SAFEGUARD_RULING (result)->lead;

  if (SAFEGUARD_IS_DISPUTE_RULING (lead))
    return SAFEGUARD_PROCEEDING_RULING (lead);

  return SAFEGUARD_IS_REVIEW_RULING (result->shown) ? SAFEGUARD_PROCEEDING_RULING (result->shown)
                                                    : NULL;
}

static char *
draw_checklist (SafeguardResult *result)
{
  SafeguardRuling *ruling = SAFEGUARD_RULING (result);
  g_autofree char *overdue = say_overdue_steps (result);
  SafeguardCaseHeading heading
      = {.subject = ruling, .dates = overdue, .is_overdue = TRUE, .has_next_step = TRUE};
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &ruling->at);
  safeguard_timeline_add_checklist (&timeline, result);
  if (!result->kind->is_about_child && timeline.spans->len == 0 && !has_clocks (ruling))
    return NULL;

  return draw_case (ruling, find_process (result), &heading, &timeline);
}

char *
safeguard_answer_draw_part (SafeguardRuling *answer, SafeguardRuling *part)
{
  SafeguardResult *result = SAFEGUARD_IS_RESULT (part) ? SAFEGUARD_RESULT (part) : NULL;

  if (SAFEGUARD_IS_FUND_RULING (part->lead))
    return safeguard_picture_of_fund (part->lead, result);
  if (SAFEGUARD_IS_FUND_RULING (part))
    return safeguard_picture_of_fund (part, NULL);
  if (SAFEGUARD_IS_ATTENDANCE_RULING (part))
    return safeguard_picture_of_attendance (part);

  return result != NULL ? draw_checklist (result) : draw_clocks (answer, part);
}

/**
 * safeguard_ruling_to_svg:
 * @self: a ruling
 *
 * Draws the result as an SVG image, with the answer in words at the top. The title of a case has
 * its id and its status. It is an instruction only if there is danger, or something must be done
 * now.
 *
 * A [class@Result] is drawn as a timeline of its checklist, under the first step of its summary.
 * A result with no checklist shows its timescales instead. A dispute also shows its escalation
 * process, with the current stage marked. Attendance and fund results are drawn as bar charts.
 *
 * The image can be embedded in a page, report or notebook. It has no scripts or external
 * references, does not rely on colour, and can be read row by row with a screen reader. It includes
 * any identifiers in the result, such as the id of the record, and the words of agreed actions.
 *
 * Returns: (transfer full) (nullable): the SVG, or %NULL if the result has nothing to draw
 *
 * Since: 1.1
 */
char *
safeguard_ruling_to_svg (SafeguardRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RULING (self) && self->layers != NULL, NULL);

  return safeguard_answer_draw_part (self, self);
}
