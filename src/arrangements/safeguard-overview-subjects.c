/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The overview's lines about the levels of need, the groups, risks and the fund. */
#include "safeguard-overview-parts-private.h"

#include <stdckdint.h>
#include <string.h>

#include "safeguard-division-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-join-private.h"
#include "safeguard-risk-ranges-private.h"

typedef SafeguardOverviewMaker Maker;
typedef SafeguardPolicyItemParts Item;

/* --- levels */

/* Returns NULL if the level has no number. */
static SafeguardLevel *
find_level (Maker *self, const char *id)
{
  GListModel *levels = safeguard_policy_get_thresholds (self->rules->policy, NULL)->levels;

  for (guint i = 0; i < g_list_model_get_n_items (levels); i++)
    if (g_str_equal (safeguard_level_get_id (safeguard_list_peek (levels, i)), id))
      return safeguard_list_peek (levels, i);

  return NULL;
}

void
safeguard_overview_add_levels (Maker *self)
{
  const char *targeted = safeguard_node_say (
      safeguard_layers_get (self->layers, "thresholds.level-for", NULL), "targeted-help");
  const Item *item;

  safeguard_overview_begin_section (self, "levels", "Levels of need");
  for (guint i = 0; (item = safeguard_overview_get_item (self->rules->levels, i)) != NULL; i++)
    {
      SafeguardLevel *level = find_level (self, item->id);
      SafeguardWhose whose = safeguard_citations_find_whose (item->citations);
      g_autofree char *label
          = level != NULL
                ? g_strdup_printf ("%d %s", (int)safeguard_level_get_number (level), item->name)
                : g_strdup (item->name);
      const char *assessment
          = level != NULL ? safeguard_level_peek_texts (level)->assessment : NULL;

      safeguard_overview_begin_rule (self, item->id, label);
      safeguard_overview_add_sentence (
          self, whose, "%s", item->response != NULL ? item->response : "no response is included");
      if (g_strcmp0 (targeted, item->id) == 0)
        safeguard_overview_add_sentence (self, whose, "this is the level for targeted help");
      /* Some packs give only an id. */
      if (assessment != NULL && strchr (assessment, ' ') != NULL)
        safeguard_overview_add_sentence (self, whose, "assessment: %s", assessment);
    }
}

/* --- groups */

static char *
name_member (Maker *self, const Item *member)
{
  const SafeguardSeat *seat = safeguard_governance_find_seat (self->governance, member->id, NULL);
  GString *name = g_string_new (member->name);
  g_autoptr (GString) notes = g_string_new (NULL);

  /* A quorum counts agencies, and a post's title seldom shows which one it was given. */
  if (seat->agency != NULL && seat->votes
      && safeguard_citations_find_whose (seat->citations) == SAFEGUARD_WHOSE_OWN)
    {
      g_autofree char *agency = g_strdelimit (g_strdup (seat->agency), "-", ' ');

      g_string_append (notes, agency);
    }
  if (!seat->votes && !seat->class_open)
    g_string_append (notes, "no vote");
  if (seat->count > 1)
    g_string_append_printf (notes, "%s%u places", notes->len > 0 ? ", " : "", seat->count);
  if (notes->len > 0)
    g_string_append_printf (name, " (%s)", notes->str);

  return g_string_free (name, FALSE);
}

static void
add_members (Maker *self, const Item *group, SafeguardWhose whose)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const Item *member;

  for (guint i = 0; (member = safeguard_overview_get_item (group->members, i)) != NULL; i++)
    if (safeguard_citations_find_whose (member->citations) == whose)
      g_ptr_array_add (names, name_member (self, member));

  g_autofree char *list = safeguard_join (names, " and ");

  if (names->len > 0)
    safeguard_overview_add_sentence (self, whose, "members: %s", list);
}

static void
add_quorum (Maker *self, const Item *group, const SafeguardBody *body)
{
  SafeguardWhose whose = safeguard_citations_find_whose (body->quorum->citations->pdata[0]);
  g_autofree char *section = g_strconcat (body->quorum->section, ".rows", NULL);
  /* Compiling the policy has reported any issues. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rows = safeguard_layers_collect (self->layers, section, log);

  safeguard_overview_add_sentence (self, whose, "quorum: %s", group->quorum_rule);
  for (guint i = 0; i < rows->len; i++)
    if (g_strcmp0 (safeguard_node_say (g_array_index (rows, SafeguardRule, i).node, "then"),
                   "chair-decides")
        == 0)
      {
        safeguard_overview_add_sentence (self, whose, "without it, the chair %s",
                                         i + 1 == rows->len ? "decides whether to go ahead"
                                                            : "can go ahead in some cases");
        return;
      }
}

static void
add_group (Maker *self, const Item *group)
{
  const SafeguardBody *body = safeguard_governance_find_body (self->governance, group->id, NULL);
  SafeguardWhose whose = safeguard_citations_find_whose (group->citations);
  g_autoptr (GPtrArray) missing = g_ptr_array_new ();

  safeguard_overview_begin_rule (self, group->id, group->name);
  if (g_list_model_get_n_items (group->members) == 0 && body->members == NULL)
    g_ptr_array_add (missing, (char *)"members");
  if (group->quorum_rule != NULL)
    add_quorum (self, group, body);
  else
    g_ptr_array_add (missing, (char *)"quorum");
  if (group->frequency != NULL)
    safeguard_overview_add_meetings (self, group);
  else if (g_strcmp0 (body->kind, "panel") != 0)
    g_ptr_array_add (missing, (char *)"how often it meets");
  for (SafeguardWhose each = SAFEGUARD_WHOSE_OWN; each <= SAFEGUARD_WHOSE_EXPIRED; each++)
    add_members (self, group, each);
  if (body->members != NULL)
    safeguard_overview_add_sentence (
        self, whose, "%s: %s", g_list_model_get_n_items (group->members) > 0 ? "also" : "members",
        body->members);

  g_autofree char *list = safeguard_join (missing, " and ");

  if (missing->len > 0)
    safeguard_overview_add_sentence (self, whose, "not given: %s", list);
}

static void
add_partners (Maker *self)
{
  SafeguardWhose whose = SAFEGUARD_WHOSE_NATIONAL;
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  const Item *item;

  for (guint i = 0; (item = safeguard_overview_get_item (self->rules->partners, i)) != NULL; i++)
    {
      g_ptr_array_add (names, item->name);
      if (whose == SAFEGUARD_WHOSE_NATIONAL)
        whose = safeguard_citations_find_whose (item->citations);
    }

  g_autofree char *list = safeguard_join (names, " and ");

  if (names->len > 0)
    safeguard_overview_add_sentence (self, whose, "%s", list);
}

void
safeguard_overview_add_groups (Maker *self)
{
  const Item *item;

  safeguard_overview_begin_section (self, "groups", "Partners and groups");
  safeguard_overview_begin_rule (self, "partners", "Safeguarding partners");
  add_partners (self);
  /* The groups that the partnership is known to have come first. */
  for (int is_suggested = FALSE; is_suggested <= TRUE; is_suggested++)
    for (guint i = 0; (item = safeguard_overview_get_item (self->rules->bodies, i)) != NULL; i++)
      if ((item->basis == SAFEGUARD_BASIS_MODEL) == is_suggested)
        add_group (self, item);
  safeguard_overview_name_record (self, "partnership");
}

/* --- risks */

void
safeguard_overview_add_risks (Maker *self)
{
  const SafeguardAssuranceRules *rules
      = self->governance != NULL ? safeguard_governance_peek_assurance (self->governance) : NULL;

  if (rules == NULL || rules->risks.table == NULL)
    return;

  g_autoptr (GArray) ranges = safeguard_risk_ranges_list (rules);

  safeguard_overview_begin_section (self, "risks", "Risks");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardRiskRange, range, ranges)
    {
      g_autofree char *scores = safeguard_risk_range_say_scores (range);
      g_autofree char *label = g_strconcat ("A score of ", scores, NULL);
      g_autofree char *handling = safeguard_risk_range_say_handling (range, rules);

      safeguard_overview_begin_rule (self, range->row->id, label);
      safeguard_overview_add_sentence (self, safeguard_citations_find_whose (range->row->citations),
                                       "the risk %s", handling);
    }
}

/* --- the fund */

static void
add_shares (Maker *self)
{
  const Item *item;
  gint64 total = 0;
  gboolean has_every_amount = TRUE;
  SafeguardWhose whose = SAFEGUARD_WHOSE_NONE;

  for (guint i = 0; (item = safeguard_overview_get_item (self->rules->shares, i)) != NULL; i++)
    {
      g_autofree char *amount = safeguard_pence_to_text (item->pence);

      whose = safeguard_citations_find_whose (item->citations);
      safeguard_overview_begin_rule (self, item->id, item->name);
      if (item->pence > 0 && item->is_relative)
        safeguard_overview_add_sentence (self, whose, "%s, which is %s", item->description, amount);
      else
        safeguard_overview_add_sentence (self, whose, "%s", item->description);
      has_every_amount &= !ckd_add (&total, total, item->pence);
      has_every_amount &= item->pence > 0 || !item->is_relative;
    }

  g_autofree char *sum = safeguard_pence_to_text (total);

  safeguard_overview_begin_rule (self, "total", whose != SAFEGUARD_WHOSE_NONE ? "Total" : "Shares");
  if (total > 0 && has_every_amount)
    safeguard_overview_add_sentence (self, whose, "%s a year", sum);
  else
    safeguard_overview_add_sentence (self, SAFEGUARD_WHOSE_NONE, "not given");
}

void
safeguard_overview_add_fund (Maker *self)
{
  static const char *const overspends[] = {
      [SAFEGUARD_OVERSPEND_CARRIED] = "it is carried forward",
      [SAFEGUARD_OVERSPEND_MADE_UP]
      = "the contributors make it up. It stays in the balance until you record their payments",
      [SAFEGUARD_OVERSPEND_BORNE_BY_ONE]
      = "one partner makes it up. It stays in the balance until you record the payment",
  };
  const SafeguardFunding *funding = safeguard_policy_get_funding (self->rules->whole, NULL);

  if (funding == NULL)
    return;
  safeguard_overview_begin_section (self, "fund", "The pooled fund");
  add_shares (self);
  safeguard_overview_begin_rule (self, "due", "Contributions");
  safeguard_overview_add_sentence (
      self, SAFEGUARD_WHOSE_NONE,
      "each is due only on the date that is entered in the fund's record");
  if (funding->contribution_clock != NULL)
    g_hash_table_add (self->shown, funding->contribution_clock);
  safeguard_overview_begin_rule (self, "year-end", "An overspend");
  if (funding->overspend != SAFEGUARD_OVERSPEND_OPEN)
    safeguard_overview_add_sentence (
        self, safeguard_citations_find_whose (safeguard_funding_cite (funding, "year-end")), "%s",
        overspends[funding->overspend]);
}
