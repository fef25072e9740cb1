/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The step that follows a change of lead safeguarding partner. */
#include "safeguard-partnership-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-partnership-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-vote-private.h"

#define STEP "update-arrangements"

static const char *
peek_rule (const SafeguardGovernance *governance, const char *key)
{
  return safeguard_step_wording_peek (governance->layers, "partnership", STEP, key);
}

/* An area's own post counts if the rules name it as a lead, or give it a vote in the leads' group.
 */
static gboolean
is_lead_post (SafeguardGovernance *governance, const char *post)
{
  g_auto (GStrv) posts = g_strsplit (peek_rule (governance, "posts"), " ", -1);
  const SafeguardSeat *seat = safeguard_governance_find_seat (governance, post, NULL);
  gboolean is_partner = seat != NULL && seat->votes && seat->agency != NULL
                        && safeguard_actors_is_partner (governance->actors, seat->agency);
  SafeguardProvision *leads
      = is_partner ? safeguard_provisions_find (governance->assurance, "leads", seat->agency, NULL)
                   : NULL;

  if (leads != NULL && g_strcmp0 (safeguard_provision_get_value (leads, "lead"), post) == 0)
    return TRUE;
  for (guint i = 0; is_partner && seat->bodies[i] != NULL; i++)
    if (safeguard_governance_is_group_of (governance, seat->bodies[i],
                                          "lead-safeguarding-partners"))
      return TRUE;

  return g_strv_contains ((const char *const *)posts, post);
}

/* The first term on each date when a lead partner was replaced. A post's first recorded holder may
 * have had it for years. @undone gets the changes that never took effect. (transfer container) */
static GPtrArray *
list_changes (SafeguardPartnership *partnership, SafeguardDayNumber since, GPtrArray *undone)
{
  g_autoptr (GHashTable) holders = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *changes = g_ptr_array_new ();
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < partnership->terms->len; i++)
    {
      SafeguardTenure *term = partnership->terms->pdata[i];
      gboolean never_began = term->until != 0 && term->until < term->from;

      if (term->kind != SAFEGUARD_TERM_HOLDS)
        continue;

      const char *before = g_hash_table_lookup (holders, term->place);
      gboolean is_new
          = before != NULL && !safeguard_name_matches (before, term->who, SAFEGUARD_NAME_OF_PERSON);

      if (!never_began)
        g_hash_table_insert (holders, term->place, term->who);
      if (is_new && term->from >= since && term->from != last
          && is_lead_post (partnership->governance, term->place))
        {
          g_ptr_array_add (never_began ? undone : changes, term);
          if (!never_began)
            last = term->from;
        }
    }

  return changes;
}

static SafeguardProvision *
find_commitment (SafeguardPolicy *policy, const char *id)
{
  g_autoptr (GPtrArray) all
      = safeguard_particulars_list (safeguard_policy_peek_particulars (policy), "commitments");

  for (guint i = 0; i < all->len; i++)
    if (g_str_equal (safeguard_provision_get_id (all->pdata[i]), id))
      return all->pdata[i];

  return NULL;
}

/* The step is due unless @ended_because is given. */
static void
add_step (SafeguardPlan *plan,
          SafeguardProvision *rule,
          const SafeguardTenure *term,
          const char *ended_because)
{
  g_autofree char *date = safeguard_day_number_to_iso (term->from);
  g_autofree char *id = safeguard_item_make_id (STEP, date, NULL);
  gboolean is_due = ended_because == NULL;

  safeguard_plan_add_worded (
      plan, STEP, NULL,
      (SafeguardItemParts){
          .id = id,
          .section = "Posts",
          .state = is_due ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
          .ended_because = ended_because,
          .stated_urgency = is_due ? SAFEGUARD_URGENCY_NEXT : SAFEGUARD_URGENCY_UNKNOWN,
          .citations = safeguard_provision_get_citations (rule),
          .rank_day = plan->result->context.at.day});
}

void
safeguard_new_leads_propose (SafeguardPlan *plan,
                             SafeguardPartnership *partnership,
                             SafeguardDayNumber since)
{
  SafeguardProvision *rule = find_commitment (plan->result->context.policy,
                                              peek_rule (partnership->governance, "commitment"));

  if (rule == NULL)
    return;

  g_autoptr (GPtrArray) undone = g_ptr_array_new ();
  g_autoptr (GPtrArray) changes = list_changes (partnership, since, undone);
  g_autoptr (GHashTable) days = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < changes->len; i++)
    {
      const SafeguardTenure *term = changes->pdata[i];

      g_hash_table_add (days, GINT_TO_POINTER (term->from));
      add_step (plan, rule, term,
                i + 1 == changes->len ? NULL : "The update for a later change covers this one.");
    }
  for (guint i = 0; i < undone->len; i++)
    {
      const SafeguardTenure *term = undone->pdata[i];

      if (g_hash_table_add (days, GINT_TO_POINTER (term->from)))
        add_step (plan, rule, term, "The appointment did not take effect.");
    }
}
