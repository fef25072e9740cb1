/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the words at the top of a case's picture: its title, its warnings and its next step. */
#include "safeguard-picture-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-list-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-review-terms-private.h"
#include "safeguard-summary-notices-private.h"

/* --- the id and the status */

/* The review or dispute that @subject is or has, or NULL. */
static SafeguardProceedingRuling *
find_proceeding (SafeguardRuling *subject)
{
  if (!SAFEGUARD_IS_RESULT (subject))
    return SAFEGUARD_IS_PROCEEDING_RULING (subject) ? SAFEGUARD_PROCEEDING_RULING (subject) : NULL;

  gpointer dispute = safeguard_result_get_dispute (SAFEGUARD_RESULT (subject));

  return dispute != NULL ? dispute
                         : (gpointer)safeguard_result_get_review (SAFEGUARD_RESULT (subject));
}

/* Returns NULL if the case has no id. */
static const char *
find_id (SafeguardRuling *subject)
{
  if (SAFEGUARD_IS_RESULT (subject))
    return SAFEGUARD_RESULT (subject)->context.id;

  return find_proceeding (subject) != NULL ? find_proceeding (subject)->id : NULL;
}

/* "resolved on Fri 20 Nov 2026" */
static char *
say_outcome (const SafeguardProgress *progress)
{
  g_autofree char *outcome = g_strdelimit (g_strdup (progress->outcome), "-", ' ');
  g_autofree char *day = safeguard_day_number_to_text (progress->closed.day);

  return g_strdup_printf ("%s on %s", outcome, day);
}

static char *
say_dispute (const SafeguardProgress *progress)
{
  if (progress->outcome != NULL)
    return say_outcome (progress);

  return progress->stage != SAFEGUARD_NO_STAGE
             ? g_strdup_printf ("still open, at stage %d", progress->stage + 1)
             : g_strdup ("still open");
}

/* Work can keep a record open after its review has been closed. */
static char *
say_review (SafeguardRuling *subject, SafeguardProceedingRuling *review)
{
  const char *decision = safeguard_review_ruling_name_decision (SAFEGUARD_REVIEW_RULING (review));
  gboolean is_closed = SAFEGUARD_IS_RESULT (subject)
                           ? safeguard_result_get_status (SAFEGUARD_RESULT (subject))
                                 == SAFEGUARD_RECORD_STATUS_CLOSED
                           : review->progress->outcome != NULL;

  return safeguard_picture_join (decision != NULL ? decision : "no decision is recorded",
                                 is_closed ? "closed" : NULL, NULL);
}

static char *
say_record (SafeguardResult *result)
{
  SafeguardRecordStatus status = safeguard_result_get_status (result);

  return g_strdup_printf ("the %s record is %s", result->kind->name,
                          status == SAFEGUARD_RECORD_STATUS_CLOSED    ? "closed"
                          : status == SAFEGUARD_RECORD_STATUS_ON_HOLD ? "on hold"
                                                                      : "open");
}

/* Facts alone cannot show what anyone decided, so this is what the rules say. */
static const char *
say_criteria (SafeguardIncidentRuling *incident)
{
  switch (safeguard_incident_ruling_get_notifiable (incident))
    {
    case SAFEGUARD_ANSWER_YES:
      return "the facts meet the criteria for notification";
    case SAFEGUARD_ANSWER_NO:
      return "the facts do not meet the criteria for notification";
    default:
      return "it is not known if the incident is notifiable";
    }
}

static char *
say_status (SafeguardRuling *subject)
{
  SafeguardProceedingRuling *proceeding = find_proceeding (subject);

  if (SAFEGUARD_IS_DISPUTE_RULING (proceeding))
    return say_dispute (proceeding->progress);
  if (SAFEGUARD_IS_REVIEW_RULING (proceeding))
    return say_review (subject, proceeding);
  if (SAFEGUARD_IS_RESULT (subject))
    return say_record (SAFEGUARD_RESULT (subject));
  if (SAFEGUARD_IS_INCIDENT_RULING (subject))
    return g_strdup (say_criteria (SAFEGUARD_INCIDENT_RULING (subject)));
  if (proceeding != NULL)
    return proceeding->progress->outcome != NULL ? say_outcome (proceeding->progress)
                                                 : g_strdup ("the process is open");

  return g_strdup (SAFEGUARD_IS_JOURNEY_RULING (subject) ? "timescales in a child's case"
                                                         : "timescales");
}

/* --- the title */

typedef struct
{
  char *text;
  char *more; /* the id or the status, if @text does not have them; or NULL */
  gboolean has_headline;
} Title;

static char *
add_id (const char *id, const char *words)
{
  return id != NULL ? g_strconcat (id, ": ", words, NULL) : safeguard_picture_say (words);
}

static gboolean
fits (const char *id, const char *words)
{
  g_autofree char *text = add_id (id, words);

  return safeguard_svg_title_fits (text);
}

/* A board reads a picture days later, so only something that cannot wait replaces the status. A
 * long id, such as a UUID, goes on the next line. */
static Title
make_title (SafeguardSummary *summary, SafeguardRuling *subject)
{
  const char *id = find_id (subject), *headline = safeguard_summary_get_headline (summary);
  g_autofree char *status = say_status (subject);
  gboolean cannot_wait = safeguard_summary_is_danger (summary)
                         || safeguard_summary_get_urgency (summary) == SAFEGUARD_URGENCY_NOW;
  gboolean has_headline = cannot_wait && fits (id, headline);
  const char *words = has_headline  ? headline
                      : cannot_wait ? safeguard_summary_get_short (summary)
                                    : status;
  gboolean has_id = id == NULL || fits (id, words);
  g_autofree char *record = has_id ? NULL : g_strconcat ("record ", id, NULL);
  g_autofree char *more = safeguard_picture_join (record, cannot_wait ? status : NULL, NULL);

  return (Title){add_id (has_id ? id : NULL, words),
                 more != NULL ? safeguard_picture_say (more) : NULL, has_headline};
}

/* --- the lines below it */

/* "Next step: Hold the review. (the council; by Tue 26 Jan 2027)", or NULL if there is none. */
static char *
say_next_step (SafeguardSummary *summary)
{
  SafeguardSummaryStep *step = safeguard_list_peek (safeguard_summary_get_steps (summary), 0);

  if (step == NULL)
    return NULL;

  const char *act = safeguard_summary_step_get_act (step);
  g_autofree char *details = safeguard_picture_join (safeguard_summary_step_get_who (step),
                                                     safeguard_summary_step_get_by (step), NULL);

  return details != NULL ? g_strdup_printf ("Next step: %s (%s)", act, details)
                         : g_strconcat ("Next step: ", act, NULL);
}

/* While a child is in danger, every notice is about that, unless it is about a source. */
static gboolean
is_about_safety (SafeguardSummary *summary, const char *notice)
{
  return g_strv_contains (safeguard_summary_get_safety_notices (summary), notice)
         || (safeguard_summary_is_danger (summary)
             && g_strv_contains (safeguard_summary_get_other_notices (summary), notice));
}

/* Whoever reads a picture cannot change the record's entries. */
static void
add_notices (SafeguardSvg *svg, SafeguardSummary *summary)
{
  const char *const *notices = safeguard_summary_get_notices (summary);

  for (guint i = 0; notices[i] != NULL; i++)
    if (!safeguard_summary_is_entry_notice (summary, i))
      safeguard_svg_add_text (svg,
                              is_about_safety (summary, notices[i]) ? SAFEGUARD_TEXT_STYLE_ALARM
                                                                    : SAFEGUARD_TEXT_STYLE_PLAIN,
                              notices[i]);
}

/* Its advice about such entries is left out, but a reader must know that the rows may be wrong. */
static gboolean
has_doubtful_entries (SafeguardRuling *answer)
{
  const SafeguardResult *result = SAFEGUARD_IS_RESULT (answer) ? SAFEGUARD_RESULT (answer) : NULL;

  return result != NULL && result->warnings != NULL
         && result->warnings->len > result->n_safety_warnings;
}

SafeguardSvg *
safeguard_picture_begin_case (SafeguardRuling *answer, const SafeguardCaseHeading *heading)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (answer);
  Title title = make_title (summary, heading->subject);
  g_autofree char *text = title.text, *more = title.more;
  const char *headline = title.has_headline ? NULL : safeguard_summary_get_headline (summary);
  gboolean is_urgent = safeguard_summary_get_urgency (summary) >= SAFEGUARD_URGENCY_TODAY;
  g_autofree char *step = heading->has_next_step ? say_next_step (summary) : NULL;
  g_autofree char *lead = safeguard_picture_join (headline, more, NULL);
  g_autofree char *says = safeguard_picture_join (lead, heading->dates, step);
  SafeguardSvg *svg = safeguard_svg_new (text, says);

  safeguard_svg_add_text (svg, is_urgent ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_NAME,
                          headline);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_NAME, more);
  add_notices (svg, summary);
  safeguard_svg_add_text (
      svg, heading->is_overdue ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN,
      heading->dates);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, step);
  if (has_doubtful_entries (answer))
    safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_FAINT,
                            "This picture may be incomplete, because the record needs checking.");

  return svg;
}
