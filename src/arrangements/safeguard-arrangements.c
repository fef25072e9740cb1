/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardArrangements: a partnership's rules as read-only objects. */
#include "safeguard-arrangements-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-processes-private.h"
#include "safeguard-search-index-private.h"

/**
 * SafeguardArrangements:
 *
 * A partnership's arrangements on one date. It is immutable, so threads can share it.
 *
 * Since: 1.4
 */
struct _SafeguardArrangements
{
  GObject parent_instance;

  SafeguardArrangementsParts parts;
};

G_DEFINE_FINAL_TYPE (SafeguardArrangements, safeguard_arrangements, G_TYPE_OBJECT)

static void
finalize (GObject *object)
{
  SafeguardArrangements *self = SAFEGUARD_ARRANGEMENTS (object);

  g_clear_object (&self->parts.area);
  g_clear_object (&self->parts.policy);
  g_clear_object (&self->parts.whole);
  g_free (self->parts.name);
  g_clear_object (&self->parts.citations);
  g_clear_object (&self->parts.councils);
  g_clear_object (&self->parts.partners);
  g_clear_object (&self->parts.agencies);
  g_clear_object (&self->parts.levels);
  g_clear_object (&self->parts.indicators);
  g_clear_object (&self->parts.bodies);
  g_clear_object (&self->parts.review_steps);
  g_clear_object (&self->parts.escalation_processes);
  g_clear_object (&self->parts.processes);
  g_clear_object (&self->parts.duties);
  g_clear_object (&self->parts.shares);
  G_OBJECT_CLASS (safeguard_arrangements_parent_class)->finalize (object);
}

static void
safeguard_arrangements_class_init (SafeguardArrangementsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = finalize;
}

static void
safeguard_arrangements_init (SafeguardArrangements *self)
{
}

SafeguardArrangements *
safeguard_arrangements_new_take (const SafeguardArrangementsParts *parts)
{
  SafeguardArrangements *self = g_object_new (SAFEGUARD_TYPE_ARRANGEMENTS, NULL);

  self->parts = *parts;

  return self;
}

const SafeguardArrangementsParts *
safeguard_arrangements_peek_parts (SafeguardArrangements *self)
{
  return &self->parts;
}

/**
 * safeguard_arrangements_get_name:
 * @self: the arrangements
 *
 * Gets the partnership's name.
 *
 * Returns: (transfer none): the text
 *
 * Since: 1.4
 */
const char *
safeguard_arrangements_get_name (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.name;
}

/**
 * safeguard_arrangements_get_basis:
 * @self: the arrangements
 *
 * Gets the basis of the rules that set up the bodies. Each item also has its own basis.
 *
 * Returns: the basis
 *
 * Since: 1.4
 */
SafeguardBasis
safeguard_arrangements_get_basis (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), SAFEGUARD_BASIS_MODEL);

  return self->parts.basis;
}

/**
 * safeguard_arrangements_get_citations:
 * @self: the arrangements
 *
 * Gets the places in the documents that this comes from.
 *
 * Returns: (transfer none): a list of [class@Citation], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_citations (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.citations;
}

/**
 * safeguard_arrangements_get_councils:
 * @self: the arrangements
 *
 * Gets the councils that the partnership covers.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_councils (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.councils;
}

/**
 * safeguard_arrangements_get_partners:
 * @self: the arrangements
 *
 * Gets the statutory safeguarding partners.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_partners (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.partners;
}

/**
 * safeguard_arrangements_get_agencies:
 * @self: the arrangements
 *
 * Gets the other agencies that the arrangements name.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_agencies (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.agencies;
}

/**
 * safeguard_arrangements_get_levels:
 * @self: the arrangements
 *
 * Gets the levels of need, lowest first.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_levels (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.levels;
}

/**
 * safeguard_arrangements_get_indicators:
 * @self: the arrangements
 *
 * Gets the indicators of need.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_indicators (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.indicators;
}

/**
 * safeguard_arrangements_get_bodies:
 * @self: the arrangements
 *
 * Gets the boards, panels and subgroups.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_bodies (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.bodies;
}

/**
 * safeguard_arrangements_get_review_steps:
 * @self: the arrangements
 *
 * Gets the steps of a review, in order.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_review_steps (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.review_steps;
}

/**
 * safeguard_arrangements_get_escalation_processes:
 * @self: the arrangements
 *
 * Gets the processes for resolving disagreements.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_escalation_processes (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.escalation_processes;
}

/**
 * safeguard_arrangements_get_processes:
 * @self: the arrangements
 *
 * Gets the procedures that a record of the kind "process" can follow.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_processes (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.processes;
}

/**
 * safeguard_arrangements_get_duties:
 * @self: the arrangements
 *
 * Gets the partnership's recurring duties.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_duties (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.duties;
}

/**
 * safeguard_arrangements_get_shares:
 * @self: the arrangements
 *
 * Gets each contributor's share of the fund.
 *
 * Returns: (transfer none): a list of [class@PolicyItem], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_get_shares (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  return self->parts.shares;
}

/**
 * safeguard_arrangements_may:
 * @self: the arrangements
 * @body: a body, an agency or a post
 * @act: an act, such as "sign-off"
 * @matter: a matter, such as "action-plan"
 * @error: return location for an error
 *
 * Asks whether a body may do something. The errors are those of [method@Governance.may].
 *
 * Returns: (transfer full): the answer, or %NULL on error
 *
 * Since: 1.4
 */
SafeguardRightRuling *
safeguard_arrangements_may (SafeguardArrangements *self,
                            const char *body,
                            const char *act,
                            const char *matter,
                            GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self) && self->parts.policy != NULL, NULL);
  g_return_val_if_fail (body != NULL && act != NULL && matter != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardGovernance *governance = safeguard_policy_get_governance (self->parts.policy, error);

  return governance != NULL ? safeguard_governance_may (governance, body, act, matter, error)
                            : NULL;
}

static gboolean
check_words (const char *words, GError **error)
{
  if (!g_utf8_validate (words, -1, NULL))
    return safeguard_field_error (error, SAFEGUARD_ERROR_NOT_UTF8, "query", NULL,
                                  "the query is not UTF-8");
  if (g_utf8_strlen (words, -1) > SAFEGUARD_SEARCH_MAX_QUERY)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_TOO_LARGE, "query", "Search for a few key words.",
        "the query has more than %d characters", SAFEGUARD_SEARCH_MAX_QUERY);

  return words[strspn (words, " \t\r\n")] != '\0'
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "query",
                                               "Give the words to search for.",
                                               "the query is empty");
}

static SafeguardPolicyItem *
make_match (const SafeguardSearchEntry *entry)
{
  GListModel *citations = safeguard_search_read_citations (entry);

  return safeguard_policy_item_new_take (&(SafeguardPolicyItemParts){
      .id = g_strdup (entry->id),
      .kind = g_strdup (entry->kind->name),
      .name = g_strdup (entry->title),
      .basis = safeguard_citations_get_basis (
          citations,
          entry->pack != NULL ? safeguard_pack_get_basis (entry->pack) : SAFEGUARD_BASIS_GUIDANCE),
      .citations = citations,
      .description = safeguard_search_make_text (entry, NULL),
  });
}

/**
 * safeguard_arrangements_search:
 * @self: the arrangements
 * @words: up to 300 characters
 * @error: return location for an error
 *
 * Finds the rules that match a few words, best first.
 *
 * Returns: (transfer full): a list of [class@PolicyItem], or %NULL on error
 *
 * Since: 1.4
 */
GListModel *
safeguard_arrangements_search (SafeguardArrangements *self, const char *words, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self) && self->parts.policy != NULL, NULL);
  g_return_val_if_fail (words != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (SafeguardPolicy) policy
      = check_words (words, error) ? safeguard_policy_with_processes (self->parts.policy, error)
                                   : NULL;

  if (policy == NULL)
    return NULL;

  const SafeguardSearch search = {.query = words,
                                  .layers = safeguard_policy_peek_layers (policy),
                                  .catalogue = safeguard_area_peek_catalogue (self->parts.area),
                                  .area_was_named = TRUE};
  SafeguardSearchIndex *index = safeguard_search_index_take (&search);
  g_autoptr (SafeguardJson) corrections = safeguard_json_new_line ();
  GPtrArray *items = g_ptr_array_new ();

  safeguard_json_begin_object (corrections);

  g_autoptr (GPtrArray) query = safeguard_search_read_query (&search, index, corrections);
  g_autoptr (GPtrArray) found = safeguard_search_rank (index->entries, query, TRUE);

  for (guint i = 0; i < found->len; i++)
    if (((SafeguardSearchEntry *)found->pdata[i])->scope->found_in == SAFEGUARD_FOUND_IN_POLICY)
      g_ptr_array_add (items, make_match (found->pdata[i]));
  safeguard_search_index_give_back (&search, index);

  return safeguard_list_new_take (SAFEGUARD_TYPE_POLICY_ITEM, items);
}
