/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Shares that are written as amounts, percentages and "the rest". */
#include "safeguard-division-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-list-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-split-amount-private.h"
#include "safeguard-sum-private.h"

#include <string.h>

#define WHOLE 10000 /* 100%, in hundredths */
#define MAX_SHARES 200

static gboolean
is_contributor (const SafeguardNode *node)
{
  return !g_strv_contains (safeguard_pack_fund_shares_keys, node->key)
         && strcmp (node->key, "total") != 0 && !g_str_has_prefix (node->key, "x-");
}

gboolean
safeguard_division_has_short_shares (const SafeguardNode *node)
{
  if (node != NULL && node->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (child, node)
      if (is_contributor (child) && child->kind == SAFEGUARD_NODE_SCALAR)
        return TRUE;

  return FALSE;
}

gboolean
safeguard_division_is_short (const SafeguardNode *node)
{
  for (const char *const *key = safeguard_pack_fund_shares_of_year_keys; *key != NULL; key++)
    if (strcmp (*key, "note") != 0 && safeguard_node_get (node, *key) != NULL)
      return FALSE;

  return safeguard_node_get (node, "total") != NULL || safeguard_division_has_short_shares (node);
}

/* --- reading */

gboolean
safeguard_division_read_pounds (const SafeguardNode *node, SafeguardIssueLog *log, gint64 *pence)
{
  const char *text = safeguard_node_as_text (node, log);
  SafeguardPounds pounds;

  if (text == NULL)
    return FALSE;
  /* Without the sign, a number could be pounds, pence or a percentage. */
  if (!g_str_has_prefix (text, "£") || !safeguard_pounds_parse (text, &pounds, NULL)
      || pounds.pence < 0 || pounds.money != SAFEGUARD_MONEY_EITHER)
    {
      safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                               "expected an amount with a pound sign, such as £20,000");
      return FALSE;
    }
  *pence = pounds.pence;

  return TRUE;
}

gint64
safeguard_percent_parse (const char *text)
{
  const char *c = text;
  gint64 value = 0;

  for (; g_ascii_isdigit (*c) && value <= WHOLE; c++)
    value = value * 10 + (*c - '0') * 100;
  if (c == text)
    return -1;
  if (*c == '.')
    {
      c++;
      for (int place = 10; place > 0 && g_ascii_isdigit (*c); place /= 10)
        value += (*c++ - '0') * place;
    }

  return strcmp (*c == ' ' ? c + 1 : c, "%") == 0 && value <= WHOLE ? value : -1;
}

static gboolean
read_share (const SafeguardNode *node, SafeguardShareRule *rule, SafeguardIssueLog *log)
{
  const char *text = safeguard_node_as_text (node, log);

  if (text == NULL)
    return FALSE;
  if (g_str_has_prefix (text, "£"))
    return safeguard_division_read_pounds (node, log, &rule->flat);
  rule->takes_rest
      = g_ascii_strcasecmp (text, "the rest") == 0 || g_ascii_strcasecmp (text, "rest") == 0;
  rule->percent = rule->takes_rest ? 0 : safeguard_percent_parse (text);
  if (rule->percent < 0)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected an amount (£20,000), a percentage up to 100 with at most "
                             "two decimal places (30%%) or 'the rest'");

  return rule->percent >= 0;
}

/* The id of the contributor at @node, or NULL. Borrowed. */
static const char *
read_who (const SafeguardNode *node, SafeguardFunding *funding, SafeguardIssueLog *log)
{
  g_autoptr (GError) error = NULL;
  int found;

  if (funding == NULL)
    {
      const char *meant = safeguard_funding_find_share_typo (node->key);

      if (meant == NULL)
        return node->key;
      if (strcmp (meant, "total") == 0)
        safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR,
                                             "Put \"total\" next to \"shares\", not inside it.",
                                             "this looks like the total");
      else
        safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR,
                                             SAFEGUARD_SHARE_TYPO_REMEDY, SAFEGUARD_SHARE_TYPO);
      return NULL;
    }
  found = safeguard_funding_list_contributor (funding, node->key,
                                              safeguard_funding_cite (funding, "shares"), &error);
  if (found >= 0)
    return safeguard_funding_get_contributor (funding, (guint)found)->id;

  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  safeguard_node_complain (node, log, safeguard_issue_get_code (issue),
                           safeguard_issue_get_nearest (issue), "%s",
                           safeguard_issue_get_message (issue));

  return NULL;
}

static gboolean
add_share (SafeguardDivision *self,
           const SafeguardNode *node,
           SafeguardFunding *funding,
           SafeguardIssueLog *log)
{
  SafeguardShareRule rule = {.least = -1, .most = -1};
  const char *who = read_share (node, &rule, log) ? read_who (node, funding, log) : NULL;

  if (who == NULL)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardShareRule, other, self->rules)
    {
      if (strcmp (other->who, who) == 0)
        safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                             "List each contributor only once.",
                                             "this contributor already has a share");
      else if (other->takes_rest && rule.takes_rest)
        safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                             "Give the others an amount or a percentage.",
                                             "only one contributor can pay the rest");
      else
        continue;
      return FALSE;
    }
  rule.who = g_strdup (who);
  g_array_append_val (self->rules, rule);

  return TRUE;
}

typedef struct
{
  gint64 pence; /* G_MAXINT64 if it overflows */
  gint64 percent;
  gboolean has_rest;
} Sums;

static Sums
add_up (const SafeguardDivision *self)
{
  Sums sums = {0};

  SAFEGUARD_ARRAY_FOREACH (const SafeguardShareRule, rule, self->rules)
    {
      sums.pence += MIN (rule->flat, G_MAXINT64 - sums.pence);
      sums.percent += rule->percent;
      sums.has_rest |= rule->takes_rest;
    }

  return sums;
}

/* Sets the amount of each percentage in @rules, and returns what is left of @pence. Odd pennies go
 * to the largest remainders, so nothing is lost. */
static gint64
apply_percentages (GArray *rules, gint64 percent, gint64 pence)
{
  g_autoptr (SafeguardShares) shares = safeguard_shares_new (pence);
  g_autoptr (GListModel) parts = NULL;

  for (guint i = 0; i < rules->len; i++)
    safeguard_shares_add (shares, "", 0, g_array_index (rules, SafeguardShareRule, i).percent, -1,
                          -1);
  safeguard_shares_add (shares, "", 0, MAX (WHOLE - percent, 0), -1, -1);
  parts = safeguard_shares_divide (shares, NULL);
  if (parts == NULL)
    return pence; /* a negative total, which the caller's own division reports */
  for (guint i = 0; i < rules->len; i++)
    g_array_index (rules, SafeguardShareRule, i).flat
        += safeguard_share_get_pence (safeguard_list_peek (parts, i));

  return safeguard_share_get_pence (safeguard_list_peek (parts, rules->len));
}

static GArray *
borrow_rules (const SafeguardDivision *self)
{
  return g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (SafeguardShareRule)),
                              self->rules->data, self->rules->len);
}

static void
check_sums (const SafeguardDivision *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  Sums sums = add_up (self);
  g_autoptr (GArray) rules = borrow_rules (self);
  g_autofree char *percent = safeguard_percent_to_text (sums.percent);

  if (sums.percent > WHOLE || (sums.percent < WHOLE && sums.pence == 0 && !sums.has_rest))
    {
      safeguard_node_complain_with_remedy (
          node, log, SAFEGUARD_ERROR_OUT_OF_RANGE,
          "Make them add up to 100%, or write 'the rest' for one contributor.",
          "the percentages add up to %s", percent);
      return;
    }
  if (self->pence < 0)
    return;

  gint64 left = apply_percentages (rules, sums.percent, self->pence);

  if (left == sums.pence || (left > sums.pence && sums.has_rest))
    return;

  g_autofree char *difference = safeguard_pence_to_text (ABS (left - sums.pence));
  g_autofree char *total = safeguard_pence_to_text (self->pence);

  safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_OUT_OF_RANGE,
                                       "Change the total or a share.",
                                       "the shares add up to %s %s than the total of %s",
                                       difference, left > sums.pence ? "less" : "more", total);
}

/* Inside {...}, YAML reads "£240,000" as "£240" and a key "000". */
static gboolean
check_commas (const SafeguardNode *map, SafeguardIssueLog *log)
{
  SAFEGUARD_NODE_FOREACH (child, map)
    if (child->next != NULL && safeguard_node_is_split_amount (child, child->next->key))
      {
        safeguard_node_complain_with_remedy (child, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                             SAFEGUARD_SPLIT_AMOUNT_REMEDY, SAFEGUARD_SPLIT_AMOUNT);
        return FALSE;
      }

  return TRUE;
}

SafeguardDivision *
safeguard_division_read_short (const SafeguardNode *total,
                               const SafeguardNode *shares,
                               SafeguardFunding *funding,
                               SafeguardIssueLog *log)
{
  SafeguardDivision *self = safeguard_division_new ();
  gboolean good = TRUE;

  self->is_short = TRUE;
  if (!safeguard_node_is_map (shares, log) || !check_commas (shares, log)
      || (total != NULL && total->parent != shares && !check_commas (total->parent, log)))
    return self;
  if (shares->n_children > MAX_SHARES)
    {
      safeguard_node_complain (shares, log, SAFEGUARD_ERROR_TOO_LARGE, NULL,
                               "there can be up to %d shares", MAX_SHARES);
      return self;
    }
  if (total != NULL)
    good = safeguard_division_read_pounds (total, log, &self->pence);
  SAFEGUARD_NODE_FOREACH (child, shares)
    if (funding == NULL || is_contributor (child))
      good = add_share (self, child, funding, log) && good;
  if (good && self->rules->len > 0)
    check_sums (self, shares, log);

  return self;
}

/* --- dividing */

/* Amounts keep their proportions under a new total only if it is known what part of the whole they
 * are: they added up to a stated total, or every share is an amount. */
static gboolean
scales_amounts (const SafeguardDivision *self, const Sums *sums)
{
  return !sums->has_rest && (self->pence >= 0 || sums->percent == 0);
}

gboolean
safeguard_division_check_total (const SafeguardDivision *self,
                                const SafeguardFunding *funding,
                                gint64 pence,
                                GError **error)
{
  Sums sums = add_up (self);

  if (!self->is_short || scales_amounts (self, &sums))
    return TRUE;

  g_autoptr (GArray) rules = borrow_rules (self);
  gint64 left = apply_percentages (rules, sums.percent, pence);

  if (left == sums.pence || (left > sums.pence && sums.has_rest))
    return TRUE;

  g_autofree char *difference = safeguard_pence_to_text (ABS (left - sums.pence));
  g_autofree char *total = safeguard_pence_to_text (pence);
  const SafeguardShareRule *largest = &g_array_index (self->rules, SafeguardShareRule, 0);

  for (guint i = 1; i < self->rules->len; i++)
    if (g_array_index (self->rules, SafeguardShareRule, i).flat > largest->flat)
      largest = &g_array_index (self->rules, SafeguardShareRule, i);

  g_autofree char *amount = safeguard_pence_to_text (largest->flat);

  safeguard_error_set (
      error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
      "the shares, including a fixed %s from %s, add up to %s %s than the total of %s. %s", amount,
      safeguard_division_name_contributor (funding, largest->who), difference,
      left > sums.pence ? "less" : "more", total,
      left > sums.pence ? "Change the total, or write 'the rest' for one contributor"
                        : "Change the total or a share");

  return FALSE;
}

GArray *
safeguard_division_apply_short (const SafeguardDivision *self, gint64 pence)
{
  Sums sums = add_up (self);
  GArray *rules = borrow_rules (self);
  gint64 left = apply_percentages (rules, sums.percent, pence);

  SAFEGUARD_ARRAY_FOREACH (SafeguardShareRule, rule, rules)
    {
      if (rule->takes_rest)
        rule->weight = 1;
      else if (scales_amounts (self, &sums) && left != sums.pence && rule->percent == 0)
        {
          rule->weight = rule->flat;
          rule->flat = 0;
          rule->is_scaled = TRUE;
        }
    }

  return rules;
}
