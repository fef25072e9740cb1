/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The reviews that a pattern or a low judgement calls for. */
#include "safeguard-concern-observed-private.h"

#include "safeguard-concern-advice-private.h"
#include "safeguard-concern-case-private.h"
#include "safeguard-concern-course-private.h"
#include "safeguard-concern-judgement-private.h"
#include "safeguard-concern-moves-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-step-done-private.h"
#include "safeguard-worded-item-private.h"

#define MANAGER_REVIEW "manager-review"
#define PATTERN_REVIEW "review-pattern"
#define STEPS_IN_SUMMARY 5

typedef struct
{
  SafeguardEntry entry;
  SafeguardGrade grade;
  SafeguardJudgement *judgement;
  int level;
} Decision;

/* An event that can end a review. */
typedef struct
{
  SafeguardEntry entry;
  guint64 max_rank; /* of this one and those before it in its list */
} Ending;

typedef struct
{
  SafeguardPlan *plan;
  SafeguardThresholds *thresholds;
  const SafeguardEpisodes *episodes;
  GArray *observations, *decisions;
  GArray *endings; /* of Ending: decisions by people who look at the whole history */
  SafeguardEvent *closure, *death; /* either may be NULL */
  GHashTable *done;
  gboolean needs_notice; /* so that a low judgement is still challenged */
  GPtrArray *groups;     /* of Group */
  guint n_advised;       /* the items that the plan had before any review */
} Reviews;

static gboolean
covers (const Reviews *self, SafeguardEvent *event, const SafeguardEntry *report)
{
  if (event == NULL)
    return FALSE;

  SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, event);

  /* Filling in the past of a closed case does not open it again. */
  return safeguard_entry_covers (&entry, report)
         || (event == self->closure && safeguard_entry_is_dated_before (report, &entry));
}

/* An entry never covers one with a higher rank. */
static guint64
get_rank (const SafeguardEntry *entry)
{
  return (guint64)safeguard_entry_get_day (entry) << 32 | entry->number;
}

static void
add_ending (GArray *endings, const SafeguardEntry *entry)
{
  Ending one = {*entry, get_rank (entry)};

  if (endings->len > 0)
    one.max_rank = MAX (one.max_rank, g_array_index (endings, Ending, endings->len - 1).max_rank);
  g_array_append_val (endings, one);
}

/* The first of @endings that covers @report, or NULL. */
static SafeguardEvent *
find_ending (const GArray *endings, const SafeguardEntry *report)
{
  guint from = 0;

  for (guint to = endings->len; from < to;)
    {
      guint middle = (from + to) / 2;

      if (g_array_index (endings, Ending, middle).max_rank < get_rank (report))
        from = middle + 1;
      else
        to = middle;
    }
  for (guint i = from; i < endings->len; i++)
    if (safeguard_entry_covers (&g_array_index (endings, Ending, i).entry, report))
      return g_array_index (endings, Ending, i).entry.event;

  return NULL;
}

/* Whether a printed summary may have no room for another step. */
static gboolean
is_crowded (const SafeguardPlan *plan)
{
  guint n = 0;

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      n += safeguard_item_parts_is_open (item) && !item->is_minor;
    }

  return n >= STEPS_IN_SUMMARY;
}

/* @ending is the event that made the review unnecessary, or NULL. */
static void
add_review (Reviews *self,
            const char *step,
            const char *const *values,
            SafeguardItemParts parts,
            SafeguardEvent *ending)
{
  gboolean is_model = safeguard_citations_get_basis (parts.citations, SAFEGUARD_BASIS_LOCAL)
                      == SAFEGUARD_BASIS_MODEL;
  g_autofree char *why
      = safeguard_plan_word_step (self->plan, step, is_model ? "why-model" : "why", values);
  g_autofree char *ended = safeguard_plan_word_step (self->plan, step, "not-needed", values);

  parts.why = why;
  parts.state = SAFEGUARD_ITEM_STATE_DUE;
  if (ending != NULL)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_by = safeguard_event_get_id (ending);
      parts.ended_because = ended;
    }
  else if (self->needs_notice && g_str_equal (step, MANAGER_REVIEW)
           && !g_hash_table_contains (self->done, parts.id))
    {
      g_ptr_array_insert (self->plan->answer.notices, 0, g_strdup (why));
      self->needs_notice = FALSE;
    }
  safeguard_plan_add_worded (self->plan, step, values, parts);
}

/* --- a judgement below the indicators */

/* Observations that suggest the same level, so a judgement is below all of them or none. */
typedef struct
{
  SafeguardGrade grade;
  int level; /* an area's indicator can name one of several levels that have the same response */
  gboolean has_row;
  GPtrArray *observations;
  SafeguardDayNumber first_day;
  GArray *endings; /* of Ending: the judgements that are not below it */
} Group;

static gboolean
is_below (const Decision *decision, const Group *group)
{
  return decision->level != 0 && group->level > 0 ? decision->level < group->level
                                                  : decision->grade < group->grade;
}

static void
free_group (gpointer group)
{
  g_ptr_array_unref (((Group *)group)->observations);
  g_array_unref (((Group *)group)->endings);
  g_free (group);
}

/* The id of a previous council's level could mean a milder level here, so it is not used. */
static const char *
find_own_level (Reviews *self, const SafeguardObservation *seen)
{
  if (seen->row == NULL
      || safeguard_moves_find_rules (self->plan->result, seen->entry.event) != NULL)
    return NULL;

  return seen->row->level;
}

static Group *
find_group (Reviews *self, const SafeguardObservation *seen)
{
  const char *id = find_own_level (self, seen);
  g_autoptr (SafeguardLevel) level
      = id != NULL ? safeguard_grade_make_level (self->thresholds, seen->grade, id, NULL) : NULL;
  Group own
      = {seen->grade, level != NULL ? safeguard_level_get_number (level) : 0, seen->row != NULL};

  for (guint i = 0; i < self->groups->len; i++)
    {
      Group *group = self->groups->pdata[i];

      if (group->grade == own.grade && group->level == own.level && group->has_row == own.has_row)
        return group;
    }
  own.observations = g_ptr_array_new ();
  own.first_day = safeguard_entry_get_day (&seen->entry);
  own.endings = g_array_new (FALSE, FALSE, sizeof (Ending));
  for (guint i = 0; i < self->decisions->len; i++)
    if (!is_below (&g_array_index (self->decisions, Decision, i), &own))
      add_ending (own.endings, &g_array_index (self->decisions, Decision, i).entry);
  g_ptr_array_add (self->groups, g_memdup2 (&own, sizeof own));

  return self->groups->pdata[self->groups->len - 1];
}

static gboolean
was_known (gconstpointer seen, gconstpointer decision)
{
  const SafeguardEntry *report = &((const SafeguardObservation *)seen)->entry;

  return safeguard_entry_covers (decision, report)
         || safeguard_entry_is_close_to (decision, report);
}

/* The first observation of each group that @decision knew of and is below, in their original order.
 * (transfer container) */
static GPtrArray *
list_higher (const Reviews *self, const Decision *decision)
{
  GPtrArray *higher = g_ptr_array_new ();

  for (guint i = 0; i < self->groups->len; i++)
    {
      const Group *group = self->groups->pdata[i];
      guint found, place = 0;

      if (!is_below (decision, group)
          || safeguard_entry_get_day (&decision->entry) < group->first_day
          || !g_ptr_array_find_with_equal_func (group->observations, &decision->entry, was_known,
                                                &found))
        continue;
      while (place < higher->len && higher->pdata[place] < group->observations->pdata[found])
        place++;
      g_ptr_array_insert (higher, (int)place, group->observations->pdata[found]);
    }

  return higher;
}

/* The review is for today, but must not be ranked above the advice, which may be a referral. */
static void
set_for_today (const SafeguardPlan *plan, guint n_advised, SafeguardItemParts *parts)
{
  parts->by = "today";
  parts->urgency = parts->stated_urgency = SAFEGUARD_URGENCY_TODAY;
  for (guint i = 0; i < n_advised; i++)
    {
      const SafeguardItemParts *advice
          = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (advice->advice_place != 1 || !safeguard_item_parts_is_open (advice)
          || advice->urgency >= SAFEGUARD_URGENCY_TODAY)
        continue;
      parts->urgency = SAFEGUARD_URGENCY_NEXT;
      parts->stated_urgency = MIN (advice->stated_urgency, SAFEGUARD_URGENCY_TODAY);
    }
}

static void
add_manager_review (Reviews *self, const Decision *decision)
{
  const SafeguardObservation *highest = NULL;
  gboolean has_indicator = FALSE;
  g_autoptr (GPtrArray) higher = list_higher (self, decision);

  for (guint i = 0; i < higher->len; i++)
    {
      const SafeguardObservation *seen = higher->pdata[i];

      if (highest != NULL && seen->grade <= highest->grade)
        continue;
      highest = seen;
      has_indicator |= seen->row != NULL;
    }
  if (highest == NULL)
    return;

  SafeguardEvent *ending = find_ending (find_group (self, highest)->endings, &decision->entry);

  /* A record that was closed under version 1.3 can show a pattern, and must stay closed. */
  if (ending == NULL && !has_indicator && covers (self, self->closure, &highest->entry))
    ending = self->closure;

  g_autoptr (SafeguardLevel) suggested = safeguard_grade_make_level (
      self->thresholds, highest->grade, find_own_level (self, highest), NULL);
  const char *judged = safeguard_judgement_get_level_name (decision->judgement);
  const char *event = safeguard_event_get_id (decision->entry.event);
  g_autofree char *id = safeguard_item_make_id (MANAGER_REVIEW, NULL, event);
  SafeguardItemParts parts
      = {.id = id, .started_by = event, .citations = highest->citations, .group = MANAGER_REVIEW};

  if (judged == NULL)
    judged = safeguard_duty_get_name (
        safeguard_judgement_find_duty (decision->judgement, self->thresholds));
  if (highest->grade >= SAFEGUARD_GRADE_CHILD_IN_NEED)
    set_for_today (self->plan, self->n_advised, &parts);
  add_review (self, MANAGER_REVIEW,
              (const char *const[]){"{judged}", judged, "{suggested}",
                                    safeguard_level_get_name (suggested), NULL},
              parts, ending);
}

/* --- patterns */

/* Returns the event that ended the review, or NULL if it is open. */
static SafeguardEvent *
add_pattern_review (Reviews *self, const SafeguardObservation *match)
{
  const char *event = safeguard_event_get_id (match->entry.event);
  g_autofree char *id = safeguard_item_make_id (PATTERN_REVIEW, match->id, event);
  SafeguardEvent *done = g_hash_table_lookup (self->done, id);
  SafeguardEvent *ending = find_ending (self->endings, &match->entry);
  const char *const values[] = {"{pattern}", match->says, NULL};
  gboolean is_model = safeguard_citations_get_basis (match->citations, SAFEGUARD_BASIS_LOCAL)
                      == SAFEGUARD_BASIS_MODEL;
  g_autofree char *label
      = safeguard_plan_word_step (self->plan, PATTERN_REVIEW, is_model ? "do-model" : "do", values);

  if (ending == NULL)
    ending = covers (self, self->closure, &match->entry) ? self->closure : self->death;
  add_review (self, PATTERN_REVIEW, values,
              (SafeguardItemParts){.id = id,
                                   .subject = match->id,
                                   .started_by = event,
                                   .to_do_label = label,
                                   .citations = match->citations,
                                   .group = PATTERN_REVIEW},
              ending);

  return done != NULL ? done : ending;
}

static int
compare_entered (gconstpointer a, gconstpointer b)
{
  return (int)((const SafeguardObservation *)a)->entry.number
         - (int)((const SafeguardObservation *)b)->entry.number;
}

/* A pattern has one open review at a time. The order of entry keeps its id when an earlier event is
 * entered late. */
static void
add_pattern_reviews (Reviews *self)
{
  g_autoptr (GArray) matches = g_array_copy (self->observations);
  g_autoptr (GHashTable) endings = g_hash_table_new (g_str_hash, g_str_equal);

  g_array_sort (matches, compare_entered);
  for (guint i = 0; i < matches->len; i++)
    {
      const SafeguardObservation *match = &g_array_index (matches, SafeguardObservation, i);
      gpointer ending;

      if (match->needs_review
          && (!g_hash_table_lookup_extended (endings, match->id, NULL, &ending)
              || (ending != NULL && !covers (self, ending, &match->entry))))
        g_hash_table_insert (endings, (gpointer)match->id, add_pattern_review (self, match));
    }
}

static void
clear_decision (gpointer decision)
{
  g_object_unref (((Decision *)decision)->judgement);
}

void
safeguard_concern_add_review_items (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;

  if (safeguard_observed_peek (result)->len == 0)
    return;

  SafeguardConcern *concern = safeguard_concern_peek_assessed (result);
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_auto (GStrv) ended_by
      = safeguard_concern_step_list (SAFEGUARD_RULING (result)->layers, PATTERN_REVIEW, "ended-by");
  g_autoptr (GArray) decisions = g_array_new (FALSE, FALSE, sizeof (Decision));
  g_autoptr (GArray) endings = g_array_new (FALSE, FALSE, sizeof (Ending));
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);
  g_autoptr (GPtrArray) groups = g_ptr_array_new_with_free_func (free_group);
  Reviews self = {plan,
                  concern->thresholds,
                  safeguard_case_events_peek_episodes (result),
                  safeguard_observed_peek (result),
                  decisions,
                  endings,
                  safeguard_concern_case_find_closure (result),
                  safeguard_concern_find_death (result),
                  done,
                  !plan->answer.danger && is_crowded (plan),
                  groups,
                  plan->items->len};

  g_array_set_clear_func (decisions, clear_decision);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      Decision one = {.entry = safeguard_episodes_find_entry (self.episodes, event)};

      one.grade = safeguard_judgement_event_find_grade (event, concern, &one.judgement);
      if (one.grade != SAFEGUARD_GRADE_NONE)
        {
          one.level = safeguard_judgement_get_level (one.judgement);
          g_array_append_val (decisions, one);
        }
      if (g_strv_contains ((const char *const *)ended_by, safeguard_event_get_event_type (event)))
        add_ending (endings, &one.entry);
    }
  for (guint i = 0; decisions->len > 0 && i < self.observations->len; i++)
    {
      SafeguardObservation *seen = &g_array_index (self.observations, SafeguardObservation, i);
      Group *group = find_group (&self, seen);

      group->first_day = MIN (group->first_day, safeguard_entry_get_day (&seen->entry));
      g_ptr_array_add (group->observations, seen);
    }
  for (guint i = 0; i < decisions->len; i++)
    add_manager_review (&self, &g_array_index (decisions, Decision, i));
  add_pattern_reviews (&self);
}
