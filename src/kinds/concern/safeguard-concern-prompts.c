/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps that indicators, patterns and low judgements ask for. Each is a report with one step.
 */
#include "safeguard-concern-internal.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-lazy-table-private.h"
#include "safeguard-step-wording-private.h"

/* The file keeps it. */
static SafeguardFirstAnswer *
new_answer (SafeguardConcernFile *file)
{
  SafeguardFirstAnswer *answer = safeguard_first_answer_new ();

  g_ptr_array_add (file->answers, answer);
  return answer;
}

/* An answer with one step. Takes the strings in @asked. */
static SafeguardFirstAnswer *
make_answer (SafeguardConcernFile *file,
             const char *id,
             const char *text,
             SafeguardAskedStep asked,
             const SafeguardObservation *seen)
{
  SafeguardFirstAnswer *answer = new_answer (file);

  asked.step = safeguard_summary_step_new (text, NULL, NULL, 0, NULL);
  asked.step->rule = g_strdup (id);
  asked.step->urgency = asked.urgency;
  if (seen != NULL)
    g_set_object (&asked.step->citations, seen->citations);
  g_array_append_val (answer->steps, asked);
  return answer;
}

static SafeguardWorry *
add_report (SafeguardConcernFile *file,
            SafeguardConcernEntry *entry,
            SafeguardFirstAnswer *answer,
            const SafeguardObservation *seen)
{
  SafeguardWorry *worry = safeguard_worry_new (file, entry, SAFEGUARD_REPORT_CONFIRMED);

  worry->report.meaning.answer = answer;
  if (seen != NULL)
    worry->report.entered = MAX (worry->report.entered, seen->entry.number);
  safeguard_worry_add (file, worry);
  return worry;
}

/* Takes the strings in @asked. */
static SafeguardWorry *
ask (SafeguardConcernFile *file,
     SafeguardConcernEntry *entry,
     const char *id,
     const char *text,
     SafeguardAskedStep asked,
     const SafeguardObservation *seen)
{
  return add_report (file, entry, make_answer (file, id, text, asked, seen), seen);
}

/* The model's indicators and patterns have their own wording. (transfer full) */
static char *
word (const SafeguardConcernFile *file,
      const char *step,
      const char *key,
      const SafeguardObservation *seen,
      const char *const *values)
{
  g_autofree char *model = g_strconcat (key, "-model", NULL);
  char *text
      = safeguard_citations_get_basis (seen->citations, SAFEGUARD_BASIS_LOCAL)
                == SAFEGUARD_BASIS_MODEL
            ? safeguard_step_wording_fill (file->thresholds->layers, "concern", step, model, values)
            : NULL;

  return text != NULL
             ? text
             : safeguard_step_wording_fill (file->thresholds->layers, "concern", step, key, values);
}

/* Every match of a pattern asks for the same review. */
static SafeguardFirstAnswer *
peek_review (SafeguardConcernFile *file, const SafeguardObservation *match)
{
  const char *const values[] = {"{pattern}", match->says, NULL}, *step = "review-pattern";
  SafeguardFirstAnswer *answer = safeguard_lazy_table_lookup (file->pattern_reviews, match->id);

  if (answer != NULL)
    return answer;

  g_autofree char *text = word (file, step, "do", match, values);

  answer = make_answer (file, step, text,
                        (SafeguardAskedStep){.subject = g_strdup (match->id),
                                             .name = word (file, step, "name", match, values),
                                             .why = word (file, step, "why", match, values)},
                        match);
  g_hash_table_insert (safeguard_lazy_table_by_pointer (&file->pattern_reviews),
                       (gpointer)match->id, answer);
  return answer;
}

static void
prompt_for_pattern (SafeguardConcernFile *file,
                    SafeguardConcernEntry *entry,
                    const SafeguardObservation *match)
{
  if (match->grade != SAFEGUARD_GRADE_NONE)
    safeguard_concern_report_pattern (file, entry, match);
  if (match->needs_review)
    add_report (file, entry, peek_review (file, match), match);
}

static void
prompt_for_indicator (SafeguardConcernFile *file,
                      SafeguardConcernEntry *entry,
                      const SafeguardObservation *seen)
{
  int fact = seen->row->fact != NULL
                 ? safeguard_vocabulary_find (file->thresholds->vocabulary, seen->row->fact)
                 : SAFEGUARD_NO_FACT;

  if (seen->row->step != NULL)
    ask (file, entry, "act-on-indicator", seen->row->step,
         (SafeguardAskedStep){.subject = g_strdelimit (g_strdup (seen->id), "/", '-'),
                              .urgency = seen->grade == SAFEGUARD_GRADE_CHILD_PROTECTION
                                             ? SAFEGUARD_URGENCY_TODAY
                                             : SAFEGUARD_URGENCY_NEXT},
         seen);
  if (fact == SAFEGUARD_NO_FACT
      || safeguard_concern_get_truth (entry->facts, fact) == SAFEGUARD_TRUTH_PRESENT)
    return;

  /* A mild indicator reports no harm, but its fact still decides who it is safe to talk to. */
  const SafeguardFirstAnswer *full
      = safeguard_concern_answer_fact (file, (guint)fact, file->casework->age);

  if (!full->names_warning)
    return;

  SafeguardFirstAnswer *answer = new_answer (file);

  answer->family = g_strdup (full->family);
  answer->tell_family = full->tell_family;
  answer->names_warning = TRUE;
  add_report (file, entry, answer, NULL);
}

void
safeguard_concern_add_prompts (SafeguardConcernFile *file, SafeguardConcernEntry *entry)
{
  /* A form saves its note first. */
  if (g_str_equal (entry->entry.type, SAFEGUARD_EVENT_OBSERVED) && !entry->follows_note
      && safeguard_observed_is_unmatched (entry->entry.event))
    ask (file, entry, "describe-concern",
         safeguard_concern_step_get (file->thresholds->layers, "describe-concern", "do"),
         (SafeguardAskedStep){NULL}, NULL);
  for (guint i = 0; entry->seen != NULL && i < entry->seen->len; i++)
    {
      const SafeguardObservation *seen = &g_array_index (entry->seen, SafeguardObservation, i);

      (seen->row != NULL ? prompt_for_indicator : prompt_for_pattern) (file, entry, seen);
    }
}

/* --- a judgement below the indicators */

/* An area's indicator can name one of several levels that have the same response. The id of a
 * previous council's level could mean a milder level here, so it is not used. */
static const char *
find_own_level (const SafeguardConcernFile *file, const SafeguardObservation *seen)
{
  return seen->row != NULL && safeguard_moves_find_rules (file->result, seen->entry.event) == NULL
             ? seen->row->level
             : NULL;
}

static gboolean
is_below (const SafeguardConcernFile *file,
          SafeguardGrade grade,
          SafeguardJudgement *judgement,
          const SafeguardObservation *seen)
{
  const char *id = find_own_level (file, seen);
  g_autoptr (SafeguardLevel) level
      = id != NULL ? safeguard_grade_make_level (file->thresholds, seen->grade, id, NULL) : NULL;

  if (level != NULL && safeguard_level_get_number (level) > 0
      && safeguard_judgement_get_level (judgement) != 0)
    return safeguard_judgement_get_level (judgement) < safeguard_level_get_number (level);
  return grade < seen->grade;
}

static const SafeguardObservation *
find_higher (SafeguardConcernFile *file,
             SafeguardConcernEntry *entry,
             SafeguardGrade grade,
             SafeguardJudgement *judgement)
{
  const SafeguardObservation *highest = NULL;

  for (guint i = file->indicated->len; i-- > 0;)
    {
      const SafeguardWorry *worry = file->indicated->pdata[i];

      if (worry->report.is_decided && worry->report.n_responses == 0)
        g_ptr_array_remove_index_fast (file->indicated, i);
      else if (safeguard_case_entry_covers (&entry->entry, &worry->report))
        for (guint j = 0; j < worry->seen->len; j++)
          {
            const SafeguardObservation *seen
                = &g_array_index (worry->seen, SafeguardObservation, j);

            if ((highest == NULL || seen->grade > highest->grade)
                && is_below (file, grade, judgement, seen))
              highest = seen;
          }
    }
  return highest;
}

void
safeguard_concern_challenge_judgement (SafeguardConcernFile *file,
                                       SafeguardConcernEntry *entry,
                                       SafeguardGrade grade,
                                       SafeguardJudgement *judgement)
{
  const SafeguardObservation *higher = find_higher (file, entry, grade, judgement);

  for (guint i = file->challenges->len; i-- > 0;)
    {
      SafeguardWorry *earlier = file->challenges->pdata[i];

      if (!safeguard_case_entry_covers (&entry->entry, &earlier->report)
          || is_below (file, grade, judgement, (SafeguardObservation *)earlier->seen->data))
        continue;

      SafeguardReportMeaning nothing = {safeguard_first_answer_new ()};

      g_ptr_array_add (file->answers, nothing.answer);
      safeguard_casework_revise_report (file->casework, &earlier->report, nothing, TRUE);
      g_ptr_array_remove_index_fast (file->challenges, i);
    }
  if (higher == NULL)
    return;

  g_autoptr (SafeguardLevel) suggested = safeguard_grade_make_level (
      file->thresholds, higher->grade, find_own_level (file, higher), NULL);
  const char *judged = safeguard_judgement_get_level_name (judgement);
  const char *const values[] = {
      "{suggested}", safeguard_level_get_name (suggested), "{judged}",
      judged != NULL
          ? judged
          : safeguard_duty_get_name (safeguard_judgement_find_duty (judgement, file->thresholds)),
      NULL};
  g_autofree char *text = word (file, "manager-review", "do", higher, values);
  SafeguardWorry *worry
      = ask (file, entry, "low-judgement", text,
             (SafeguardAskedStep){.why = word (file, "manager-review", "why", higher, values),
                                  .urgency = higher->grade >= SAFEGUARD_GRADE_CHILD_IN_NEED
                                                 ? SAFEGUARD_URGENCY_TODAY
                                                 : SAFEGUARD_URGENCY_NEXT},
             higher);

  safeguard_worry_add_observation (worry, higher);
  g_ptr_array_add (file->challenges, worry);
}
