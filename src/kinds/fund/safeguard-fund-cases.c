/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps of a business case: its tests, the decision and the signature. */
#include "safeguard-fund-internal.h"

#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-fund-ruling-private.h"

typedef struct
{
  SafeguardPlan *plan;
  const SafeguardFunding *funding;
  const SafeguardSpendingCase *spending;
  const GPtrArray *events; /* that name the case; or NULL */
  const char *title;
} Case;

/* The latest event of @type. It must be for @test and at @moment, unless they are NULL. */
static SafeguardEvent *
find_event (const Case *self,
            SafeguardFundType type,
            const char *test,
            const SafeguardMoment *moment)
{
  gboolean has_not_happened = moment != NULL && moment->day == 0;

  if (self->events == NULL || has_not_happened)
    return NULL;

  for (guint i = self->events->len; i-- > 0;)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (!g_str_equal (safeguard_event_get_event_type (event), safeguard_fund_type_text (type)))
        continue;
      if (test != NULL && g_strcmp0 (safeguard_event_peek_particular (event, "test"), test) != 0)
        continue;
      if (moment == NULL
          || safeguard_moment_compare (safeguard_event_peek_moment (event), moment) == 0)
        return event;
    }

  return NULL;
}

/* @done completed the item. Otherwise @passed, a later step, ended it. Either may be NULL. */
static void
add_item (const Case *self,
          SafeguardFundType type,
          SafeguardEvent *done,
          SafeguardEvent *passed,
          SafeguardItemParts parts)
{
  g_autofree char *id = safeguard_item_make_id (safeguard_fund_type_text (type),
                                                type == SAFEGUARD_FUND_TESTED ? parts.detail : NULL,
                                                self->spending->id);
  g_autofree char *section = safeguard_summary_make_sentence (self->title);
  SafeguardEvent *refusal
      = find_event (self, SAFEGUARD_FUND_CASE_REFUSED, NULL, &self->spending->refused);

  parts.id = id;
  parts.section = section;
  parts.act = safeguard_fund_type_text (type);
  parts.subject = parts.started_by = self->spending->id;
  parts.subject_field = "case";
  if (done == NULL && refusal != NULL)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_by = safeguard_event_get_id (refusal);
      parts.ended_because = "The business case was refused.";
    }
  else if (done != NULL || passed != NULL)
    {
      parts.state = done != NULL ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.done = done != NULL ? safeguard_event_peek_moment (done)->day : 0;
      parts.ended_by = safeguard_event_get_id (done != NULL ? done : passed);
      parts.ended_because
          = done != NULL ? NULL : "A later step of the business case is already recorded.";
    }
  safeguard_plan_add_worded (self->plan, parts.act,
                             (const char *const[]){"{case}", self->title, NULL}, parts);
}

/* Warns of each failed test until the case is decided. Returns whether every test is answered. */
static gboolean
add_tests (const Case *self, SafeguardEvent *passed)
{
  const SafeguardChecklist *list
      = self->funding->access->len > 0 ? self->funding->access->pdata[0] : NULL;
  g_autofree char *all
      = safeguard_plan_word_step (self->plan, safeguard_fund_type_text (SAFEGUARD_FUND_TESTED),
                                  "do-all", (const char *const[]){"{case}", self->title, NULL});
  gboolean awaits_decision = passed == NULL && self->spending->refused.day == 0;
  gboolean is_complete = TRUE;

  for (guint i = 0; list != NULL && i < list->tests->len; i++)
    {
      const SafeguardChecklistTest *test = list->tests->pdata[i];
      SafeguardEvent *done = find_event (self, SAFEGUARD_FUND_TESTED, test->id, NULL);
      const char *answer = done != NULL ? safeguard_event_peek_particular (done, "answer") : NULL;
      g_autofree char *warning
          = awaits_decision && g_strcmp0 (answer, "no") == 0
                ? g_strdup_printf ("Before deciding on %s, note that it failed this test: %s",
                                   self->title, test->ask != NULL ? test->ask : test->id)
                : NULL;

      if (warning != NULL)
        safeguard_summary_add_notice (&self->plan->answer, warning);
      is_complete &= done != NULL;
      add_item (self, SAFEGUARD_FUND_TESTED, done, passed,
                (SafeguardItemParts){.name = test->ask != NULL ? test->ask : test->id,
                                     .state = SAFEGUARD_ITEM_STATE_DUE,
                                     .citations = list->citations,
                                     .detail = test->id,
                                     .detail_field = "test",
                                     .group = self->spending->id,
                                     .group_label = all});
    }

  return is_complete;
}

/* If the rules name nobody, both a decision and a signature are suggested. */
static gboolean
has_approvers (const SafeguardFunding *funding)
{
  return funding->decision_by != NULL || funding->signature_by != NULL;
}

static void
add_approval (const Case *self,
              SafeguardFundType type,
              SafeguardEvent *done,
              SafeguardEvent *committed,
              gboolean is_ready)
{
  gboolean is_decision = type == SAFEGUARD_FUND_DECIDED;
  const char *by = is_decision ? self->funding->decision_by : self->funding->signature_by;

  if (by != NULL || !has_approvers (self->funding))
    add_item (self, type, done, committed,
              (SafeguardItemParts){
                  .state = is_ready ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_LATER,
                  .who = by != NULL ? safeguard_actors_name (self->funding->actors, by)
                                    : "the safeguarding partners",
                  .citations = safeguard_funding_cite (self->funding, "before-commitment"),
                  .detail = by,
                  .detail_field = "by"});
}

static void
add_case (const Case *self)
{
  SafeguardEvent *committed = find_event (self, SAFEGUARD_FUND_COMMITTED, NULL, NULL);
  SafeguardEvent *decided
      = find_event (self, SAFEGUARD_FUND_DECIDED, NULL, &self->spending->decided);
  SafeguardEvent *signature
      = find_event (self, SAFEGUARD_FUND_SIGNED, NULL, &self->spending->signed_on);
  guint first = self->plan->items->len;
  gboolean is_tested = add_tests (self, decided != NULL ? decided : committed);

  add_approval (self, SAFEGUARD_FUND_DECIDED, decided, committed, is_tested);
  add_approval (
      self, SAFEGUARD_FUND_SIGNED, signature, committed,
      decided != NULL
          || (is_tested && self->funding->decision_by == NULL && has_approvers (self->funding)));
  safeguard_plan_sort_worded (self->plan, first);
}

/* From the id of a case to an array of the events that name it. (transfer full) */
static GHashTable *
index_events (const SafeguardContext *context)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  GHashTable *by_case
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);

  for (guint i = 0; i < events->len; i++)
    {
      const char *id = safeguard_event_peek_particular (events->pdata[i], "case");

      if (id == NULL
          || safeguard_moment_compare (safeguard_event_peek_moment (events->pdata[i]), &context->at)
                 > 0)
        continue;
      if (!g_hash_table_contains (by_case, id))
        g_hash_table_insert (by_case, (gpointer)id, g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (by_case, id), events->pdata[i]);
    }

  return by_case;
}

void
safeguard_fund_propose_cases (SafeguardPlan *plan)
{
  const SafeguardBook *book = safeguard_result_get_fund (plan->result)->book;
  g_autoptr (GHashTable) by_case
      = book->cases->len > 0 ? index_events (&plan->result->context) : NULL;

  for (guint i = 0; i < book->cases->len; i++)
    {
      const SafeguardSpendingCase *spending = book->cases->pdata[i];
      g_autofree char *amount = safeguard_pence_to_text (spending->pence);
      g_autofree char *title = g_strdup_printf ("business case %s, for %s", spending->id, amount);

      add_case (&(Case){.plan = plan,
                        .funding = book->funding,
                        .spending = spending,
                        .events = g_hash_table_lookup (by_case, spending->id),
                        .title = title});
    }
}
