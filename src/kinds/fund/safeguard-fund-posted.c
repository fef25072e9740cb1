/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Posts the events of a record to a fund, and chooses the policy for them. */
#include "safeguard-kind-fund-private.h"

#include <string.h>

#include "safeguard-actions-private.h"
#include "safeguard-policy-private.h"

/* The policies of a date, the start and end of its financial year, and the first event. */
#define N_POLICIES 4

void
safeguard_posted_free (SafeguardPosted *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->fields); i++)
    g_clear_pointer (&self->fields[i], safeguard_fields_unref);
  g_clear_object (&self->described);
  g_hash_table_unref (self->needed);
  g_hash_table_unref (self->stale);
  g_hash_table_unref (self->rejected);
  g_clear_error (&self->error);
  g_object_unref (self->fund);
  g_object_unref (self->policy);
  g_free (self);
}

/* --- posting */

/* The field that an error is about, if the rules did not say. */
static const char *
find_field (SafeguardEvent *event, SafeguardError code)
{
  SafeguardFundType type;

  if (code == SAFEGUARD_ERROR_UNKNOWN_CLAUSE)
    return "clause";
  if (!safeguard_fund_type_find (safeguard_event_get_event_type (event), &type, NULL))
    return "type";
  if (type == SAFEGUARD_FUND_ENTRY)
    return code == SAFEGUARD_ERROR_PERIOD_LOCKED ? "at" : "postings";
  if (type == SAFEGUARD_FUND_REVIEW_ENDED)
    return "review";
  if (code == SAFEGUARD_ERROR_OUT_OF_RANGE || type == SAFEGUARD_FUND_BUDGET_PROPOSED)
    return "pence";
  if (code == SAFEGUARD_ERROR_MISSING_KEY)
    return type == SAFEGUARD_FUND_RECEIVED                                   ? "from"
           : type == SAFEGUARD_FUND_PAID || type == SAFEGUARD_FUND_COMMITTED ? "heading"
                                                                             : NULL;
  if (code != SAFEGUARD_ERROR_UNKNOWN_ENTRY && code != SAFEGUARD_ERROR_RESERVATION_SETTLED)
    return NULL;

  g_autoptr (GArray) keys = safeguard_fund_type_list_keys (type);

  for (guint i = 0; i < keys->len; i++)
    if (g_array_index (keys, SafeguardFundKey, i).is_target)
      return g_array_index (keys, SafeguardFundKey, i).name;

  return NULL;
}

gboolean
safeguard_posted_add (SafeguardPosted *self, SafeguardEvent *event, GError **error)
{
  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);

  if (!safeguard_record_append (SAFEGUARD_RECORD (self->fund), plain, error))
    {
      SafeguardIssue *issue = error != NULL ? safeguard_error_peek_issue (*error) : NULL;

      return issue != NULL && safeguard_issue_get_path (issue) == NULL
             && safeguard_error_blame_field (error,
                                             find_field (event, safeguard_issue_get_code (issue)));
    }

  const SafeguardFundAct *act = self->fund->acts->pdata[self->fund->acts->len - 1];

  for (guint i = 0; i < act->n_quarters; i++)
    self->locked[act->first_quarter + i] = TRUE;
  if (self->first_day == 0 || act->moment.day < self->first_day)
    self->first_day = act->moment.day;

  return TRUE;
}

gboolean
safeguard_fund_ignores (SafeguardEvent *event)
{
  return g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_STEP_DONE)
         || safeguard_event_names_action (event);
}

static SafeguardPosted *
post (SafeguardPolicy *policy,
      const GPtrArray *events,
      GHashTable *excused,
      const SafeguardMoment *until)
{
  SafeguardPosted *self = g_new0 (SafeguardPosted, 1);

  self->policy = g_object_ref (policy);
  self->fund = safeguard_fund_new (safeguard_policy_get_funding (policy, NULL), "fund", NULL);
  self->rejected = g_hash_table_new_full (NULL, NULL, g_object_unref, NULL);
  self->needed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->stale = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      gboolean matters
          = self->cause == NULL && (excused == NULL || !g_hash_table_contains (excused, event))
            && (until == NULL
                || safeguard_moment_compare (safeguard_event_peek_moment (event), until) <= 0);

      if (safeguard_fund_ignores (event)
          || safeguard_posted_add (self, event, matters ? &self->error : NULL))
        continue;
      g_hash_table_add (self->rejected, g_object_ref (event));
      if (matters)
        self->cause = event;
    }

  return self;
}

/* --- the policy */

/* The policy that is tried at @position, or NULL if it has no fund. (transfer full) */
static SafeguardPolicy *
get_policy (const SafeguardContext *context,
            SafeguardDayNumber day,
            guint position,
            SafeguardDayNumber first_day)
{
  gint year = safeguard_day_number_get_financial_year (day);
  const SafeguardDayNumber days[N_POLICIES]
      = {day, safeguard_financial_year_begin (year), safeguard_financial_year_end (year),
         MIN (first_day, day)};
  g_autoptr (SafeguardPolicy) policy
      = days[position] == context->at.day ? g_object_ref (context->policy)
        : days[position] != 0 ? safeguard_area_get_policy (context->area, days[position], NULL)
                              : NULL;

  return policy != NULL && safeguard_policy_get_funding (policy, NULL) != NULL
             ? g_steal_pointer (&policy)
             : NULL;
}

static gboolean
is_same_policy (gconstpointer a, gconstpointer b)
{
  return strcmp (safeguard_layers_get_digest (safeguard_policy_peek_layers ((gpointer)a)),
                 safeguard_layers_get_digest (safeguard_policy_peek_layers ((gpointer)b)))
         == 0;
}

gboolean
safeguard_posted_has_other_policy (SafeguardPosted *self,
                                   const SafeguardContext *context,
                                   SafeguardDayNumber day)
{
  for (guint i = 0; i < N_POLICIES; i++)
    {
      g_autoptr (SafeguardPolicy) policy = get_policy (
          context, context->at.day, i, self->first_day != 0 ? MIN (self->first_day, day) : day);

      if (policy != NULL && !is_same_policy (policy, self->policy))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_posted_check_date (SafeguardPosted *self,
                             const SafeguardContext *context,
                             SafeguardEvent *event,
                             GError **error)
{
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  gint year = safeguard_day_number_get_financial_year (day);
  g_autoptr (GError) failure = NULL;

  if (year == self->checked_year
      || year >= safeguard_day_number_get_financial_year (context->at.day)
      || !safeguard_financial_year_check (year, NULL))
    return TRUE;
  for (guint i = 0; i < N_POLICIES; i++)
    {
      g_autoptr (SafeguardPolicy) policy = get_policy (context, day, i, self->first_day);

      if (policy == NULL)
        continue;

      g_autoptr (SafeguardFunding) funding
          = g_object_ref (safeguard_policy_get_funding (policy, NULL));

      if (funding->accepts_any || is_same_policy (policy, self->policy))
        {
          self->checked_year = year;
          return TRUE;
        }

      g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);
      g_autoptr (SafeguardFundAct) act
          = safeguard_fund_act_read (&funding, plain, failure == NULL ? &failure : NULL);

      if (act != NULL)
        return TRUE;
    }
  if (failure == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&failure));

  return FALSE;
}

/* The date on which @events were last checked together. */
static SafeguardDayNumber
find_accepted_day (const SafeguardContext *context, const GPtrArray *events)
{
  gint64 last = G_MININT64;

  for (guint i = 0; i < events->len; i++)
    last = MAX (last, safeguard_event_peek_recorded (events->pdata[i]));

  SafeguardDayNumber day = last != G_MININT64 ? safeguard_moment_from_instant (last).day : 0;
  guint quarter;

  return safeguard_ledger_quarter_of (day, &quarter) ? day : context->at.day;
}

static SafeguardDayNumber
find_first_day (const GPtrArray *events)
{
  SafeguardDayNumber first = 0;

  for (guint i = 0; i < events->len; i++)
    if (!safeguard_fund_ignores (events->pdata[i])
        && (first == 0 || safeguard_event_peek_moment (events->pdata[i])->day < first))
      first = safeguard_event_peek_moment (events->pdata[i])->day;

  return first;
}

SafeguardPosted *
safeguard_posted_new (const SafeguardContext *context,
                      const GPtrArray *events,
                      GHashTable *excused,
                      const SafeguardMoment *until,
                      GError **error)
{
  g_autoptr (GPtrArray) tried = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (SafeguardPosted) first = NULL;
  SafeguardDayNumber first_day = find_first_day (events);
  const SafeguardDayNumber days[] = {context->at.day, find_accepted_day (context, events)};

  for (guint i = 0; i < G_N_ELEMENTS (days) * N_POLICIES; i++)
    {
      g_autoptr (SafeguardPolicy) policy
          = get_policy (context, days[i / N_POLICIES], i % N_POLICIES, first_day);

      if (policy == NULL || g_ptr_array_find_with_equal_func (tried, policy, is_same_policy, NULL))
        continue;
      g_ptr_array_add (tried, g_object_ref (policy));

      g_autoptr (SafeguardPosted) self = post (policy, events, excused, until);

      self->uses_first_rules = i == N_POLICIES - 1;
      self->uses_accepted_rules = i >= N_POLICIES;
      self->today = context->at.day;
      if (self->cause == NULL)
        return g_steal_pointer (&self);
      if (first == NULL)
        first = g_steal_pointer (&self);
    }
  if (first == NULL && safeguard_policy_get_funding (context->policy, error) == NULL)
    return NULL;

  return g_steal_pointer (&first);
}
