/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks the people in post against the packs' requirements, such as those for a lay member. */
#include "safeguard-partnership-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-assurance-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-partnership-private.h"

typedef struct
{
  SafeguardEvent *appointed;
  const char *post; /* its name */
  const SafeguardChecklistTest *test;
  SafeguardRowState state;
  gboolean has_ended; /* the appointment */
} Outcome;

/* A checklist applies to the posts that it lists, or otherwise to the post with its own id. */
static gboolean
applies_to (const SafeguardChecklist *checklist, const char *post)
{
  return checklist->posts != NULL ? g_strv_contains ((const char *const *)checklist->posts, post)
                                  : g_str_equal (checklist->id, post);
}

static void
add_questions (SafeguardFields *fields, SafeguardChecklist *checklist)
{
  for (const char *const *id = safeguard_checklist_get_facts (checklist); *id != NULL; id++)
    {
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (
          checklist->vocabulary, (guint)safeguard_vocabulary_find (checklist->vocabulary, *id));
      gboolean is_used = FALSE;

      for (guint i = 0; i < checklist->tests->len; i++)
        is_used |= safeguard_table_uses (
            ((const SafeguardChecklistTest *)checklist->tests->pdata[i])->table,
            (guint)safeguard_vocabulary_find (checklist->vocabulary, *id));
      if (is_used && fact->type == SAFEGUARD_FACT_FLAG
          && safeguard_fields_find (fields, *id) == NULL)
        safeguard_fields_add (fields, *id, fact->ask != NULL ? fact->ask : *id,
                              SAFEGUARD_FIELD_ANSWER)
            ->description = g_strdup_printf ("This is from '%s'. Leave it empty for other posts.",
                                             checklist->name);
    }
}

void
safeguard_post_tests_add_fields (SafeguardFields *fields, SafeguardGovernance *governance)
{
  const GPtrArray *checklists = governance->assurance->checklists;
  const GPtrArray *posts = safeguard_fields_find (fields, "post")->choices;

  for (guint i = 0; posts != NULL && i < posts->len; i++)
    for (guint j = 0; j < checklists->len; j++)
      if (applies_to (checklists->pdata[j], posts->pdata[i]))
        add_questions (fields, checklists->pdata[j]);
}

/* Only yes-or-no facts are asked, so any other stays unknown. (transfer full) */
static SafeguardFacts *
read_answers (SafeguardVocabulary *vocabulary, SafeguardEvent *event)
{
  SafeguardFacts *facts = safeguard_facts_new (vocabulary);

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    {
      int fact = safeguard_vocabulary_find (vocabulary, value->key);
      int answer
          = value->kind == SAFEGUARD_NODE_SCALAR ? safeguard_word_to_answer (value->text) : -1;

      if (fact != SAFEGUARD_NO_FACT && answer >= 0)
        safeguard_facts_set_flag (facts, (guint)fact, answer, NULL);
    }

  return facts;
}

static void
run_tests (const SafeguardChecklist *checklist, Outcome outcome, GArray *out)
{
  g_autoptr (SafeguardFacts) facts = read_answers (checklist->vocabulary, outcome.appointed);

  for (guint i = 0; i < checklist->tests->len; i++)
    {
      outcome.test = checklist->tests->pdata[i];

      g_autofree SafeguardMatch *match
          = g_malloc0 (safeguard_table_get_match_size (outcome.test->table));

      safeguard_table_match (outcome.test->table, facts, match);
      outcome.state = safeguard_match_get_state (match, 0);
      g_array_append_val (out, outcome);
    }
}

static SafeguardEvent *
find_appointment (const GPtrArray *events, const SafeguardTenure *term)
{
  for (guint i = events->len; i-- > 0;)
    {
      SafeguardEvent *event = events->pdata[i];

      if (safeguard_event_peek_moment (event)->day == term->from
          && g_str_equal (safeguard_event_get_event_type (event), "appointed")
          && g_strcmp0 (safeguard_event_peek_particular (event, "post"), term->place) == 0
          && safeguard_name_matches (safeguard_event_peek_particular (event, "person"), term->who,
                                     SAFEGUARD_NAME_OF_PERSON))
        return event;
    }

  return NULL;
}

/* An Outcome for each test of each appointment that has begun. (transfer full) */
static GArray *
list_outcomes (SafeguardResult *result, SafeguardPartnership *partnership)
{
  const GPtrArray *checklists = partnership->governance->assurance->checklists;
  GArray *outcomes = g_array_new (FALSE, FALSE, sizeof (Outcome));

  for (guint i = 0; i < partnership->terms->len; i++)
    {
      const SafeguardTenure *term = partnership->terms->pdata[i];

      if (term->kind != SAFEGUARD_TERM_HOLDS || term->from > result->context.at.day)
        continue;

      Outcome outcome
          = {find_appointment (safeguard_history_get_events (result->context.history), term),
             safeguard_post_get_name (partnership->governance, term->place),
             .has_ended = !safeguard_term_covers (term, result->context.at.day)};

      for (guint j = 0; outcome.appointed != NULL && j < checklists->len; j++)
        if (applies_to (checklists->pdata[j], term->place))
          run_tests (checklists->pdata[j], outcome, outcomes);
    }

  return outcomes;
}

void
safeguard_post_tests_propose (SafeguardPlan *plan, SafeguardPartnership *partnership)
{
  g_autoptr (GArray) outcomes = list_outcomes (plan->result, partnership);
  const SafeguardEvent *last = NULL;

  for (guint i = 0; i < outcomes->len; i++)
    {
      const Outcome *one = &g_array_index (outcomes, Outcome, i);

      if (one->state != SAFEGUARD_ROW_STATE_NO || one->test->is_advised || one->appointed == last)
        continue;

      const char *started_by = safeguard_event_get_id (one->appointed);
      g_autofree char *id = safeguard_item_make_id ("review-appointment", NULL, started_by);
      g_autofree char *why
          = g_strdup_printf ("The person does not meet the requirement '%s'", one->test->ask);

      last = one->appointed;
      safeguard_plan_add_worded (
          plan, "review-appointment", (const char *[]){"{post}", one->post, NULL},
          (SafeguardItemParts){
              .id = id,
              .section = "Posts",
              .state = one->has_ended ? SAFEGUARD_ITEM_STATE_NOT_NEEDED : SAFEGUARD_ITEM_STATE_DUE,
              .ended_because = one->has_ended ? "That appointment has ended." : NULL,
              .citations = one->test->citations,
              .started_by = started_by,
              .why = why,
              .stated_urgency = SAFEGUARD_URGENCY_NEXT,
              .rank_day = plan->result->context.at.day});
    }
}

void
safeguard_post_tests_add_table (SafeguardResult *result,
                                SafeguardPartnership *partnership,
                                GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {{"post", "Post"},
                                                   {"person", "Who"},
                                                   {"requirement", "Requirement"},
                                                   {"outcome", "Outcome"},
                                                   {NULL}};
  g_autoptr (GArray) outcomes = list_outcomes (result, partnership);

  for (guint i = outcomes->len; i-- > 0;)
    if (g_array_index (outcomes, Outcome, i).has_ended)
      g_array_remove_index (outcomes, i);
  if (outcomes->len == 0)
    return;

  SafeguardListing *table
      = safeguard_listing_new ("requirements", "Requirements for posts", columns);

  for (guint i = 0; i < outcomes->len; i++)
    {
      const Outcome *one = &g_array_index (outcomes, Outcome, i);

      safeguard_listing_put_text (table, one->post);
      safeguard_listing_put_text (table,
                                  safeguard_event_peek_particular (one->appointed, "person"));
      safeguard_listing_put_text (table, one->test->ask);
      safeguard_listing_put_text (table, one->state == SAFEGUARD_ROW_STATE_YES  ? "Met"
                                         : one->state == SAFEGUARD_ROW_STATE_NO ? "Not met"
                                                                                : "Not known");
    }
  g_ptr_array_add (out, table);
}
