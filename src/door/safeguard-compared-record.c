/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-compared-record-private.h"

#include <string.h>

#include "safeguard-record-kinds-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-request-record-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-shared-reasons-private.h"
#include "safeguard-vote-private.h"

/* One record under two policies. Each judges it by its own rules, as the verb of that name does;
 * what only one of them has a place for is told, and what neither has is refused. */

/* A request in place of a FILE: {"verb", "input"}. */
static gboolean
is_request (const SafeguardNode *node)
{
  return safeguard_node_get (node, "verb") != NULL && safeguard_node_get (node, "input") != NULL;
}

static gboolean
is_stored (const SafeguardNode *node)
{
  return safeguard_node_get (node, SAFEGUARD_RECORD_FORMAT_KEY) != NULL;
}

/* A kind that cannot be compared is rejected when the record is loaded. */
static const SafeguardRecordKind *
find_stored_kind (const SafeguardNode *node)
{
  const char *type = safeguard_stored_input_find_request_type (node);
  const SafeguardRecordKind *kind
      = type != NULL ? safeguard_record_kind_find (type, SAFEGUARD_TAKEN_TO_COMPARE) : NULL;

  return kind != NULL ? kind : safeguard_record_kind_get ("assess");
}

/* What the case itself says that it is, what the request says that all are, or what it looks like;
 * NULL with a complaint. */
static const SafeguardRecordKind *
read_kind (SafeguardRequest *request, const SafeguardNode *node)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  const SafeguardNode *said = is_request (node) ? safeguard_node_get (node, "verb")
                                                : safeguard_node_get (request->root, "as");
  int choice;

  if (said == NULL)
    return is_stored (node) ? find_stored_kind (node) : safeguard_record_kind_recognise (node);
  safeguard_record_kind_add_names (names, SAFEGUARD_TAKEN_TO_COMPARE);
  g_ptr_array_add (names, NULL);
  choice = safeguard_node_as_choice (said, (const char *const *)names->pdata, request->log);

  return choice >= 0 ? safeguard_record_kind_find (g_ptr_array_index (names, choice),
                                                   SAFEGUARD_TAKEN_TO_COMPARE)
                     : NULL;
}

/* --- both judgements */

/* A record for two policies. */
typedef struct
{
  const SafeguardRecordKind *kind;
  SafeguardSubject subject;
  SafeguardVocabulary *everything; /* the facts of both */
} Compared;

/* Whether a policy simply has no rule for a record of that kind: what is unknown inside of it, a
 * vote in a review say, is no silence about the review. */
static gboolean
has_no_rule (const GError *error, const Compared *compared)
{
  return g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SECTION_ABSENT)
         || g_error_matches (error, SAFEGUARD_ERROR, (int)compared->kind->no_rule);
}

static gboolean
share_one (const GPtrArray *first, const GPtrArray *second)
{
  for (guint i = 0; i < first->len; i++)
    if (g_ptr_array_find_with_equal_func ((GPtrArray *)second, g_ptr_array_index (first, i),
                                          g_str_equal, NULL))
      return TRUE;

  return FALSE;
}

/* The facts have been checked. An event or a judgement that the policy cannot read is listed as not
 * covered, because two policies can have different levels. */
static SafeguardRuling *
judge_concern (const SafeguardSubject *subject, GError **error)
{
  SafeguardRequest *request = subject->request;
  g_autoptr (GPtrArray) left_out = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) taken = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);

  request->log = safeguard_issue_log_new (TRUE);
  request->left_out = left_out;
  request->taken = taken;
  request->leaves_out = request->spares = TRUE;

  SafeguardRuling *ruling = safeguard_judge_concern (subject, error);

  g_clear_pointer (&request->log, safeguard_issue_log_free);
  if (left_out->len > 0)
    g_ptr_array_add (request->not_covered, (gpointer) "an entry that could not be read");

  return ruling;
}

/* What the policy has no place for is added to @not_covered; if that is NULL, it is refused. */
static SafeguardRuling *
judge_side (const Compared *compared,
            SafeguardPolicy *policy,
            GPtrArray *not_covered,
            GError **error)
{
  SafeguardRequest request = *compared->subject.request;
  SafeguardSubject subject = compared->subject;

  request.everything = compared->everything;
  request.not_covered = not_covered;
  subject.request = &request;
  subject.policy = policy;

  if (is_stored (subject.record))
    return safeguard_subject_evaluate_stored (&subject, compared->kind->name, error);

  g_autoptr (SafeguardRuling) ruling = compared->kind->has_local_facts
                                           ? judge_concern (&subject, error)
                                           : compared->kind->judge (&subject, error);
  SafeguardRuling *shown = SAFEGUARD_IS_RESULT (ruling) ? SAFEGUARD_RESULT (ruling)->shown : ruling;
  const SafeguardVote *vote
      = SAFEGUARD_IS_VOTE_RULING (shown) ? SAFEGUARD_VOTE_RULING (shown)->vote : NULL;

  /* A comparison tells a missing rule apart from one that leaves these votes undecided. */
  if (vote != NULL && safeguard_vote_has_no_rule (vote)
      && safeguard_governance_find_vote (
             vote->governance, vote->unlisted != NULL ? vote->unlisted : vote->rule->id, error)
             == NULL)
    return NULL;

  return g_steal_pointer (&ruling);
}

/* What no policy has a place for is refused, as one policy by itself refuses it. */
static gboolean
refuse_unknown (const Compared *compared, SafeguardPolicy *policy, GError **error)
{
  g_autoptr (SafeguardRuling) ruling = judge_side (compared, policy, NULL, error);

  return ruling != NULL;
}

static gboolean
check_covered (const Compared *compared,
               SafeguardPolicy *const policies[2],
               SafeguardRuling *const rulings[2],
               GPtrArray *const not_covered[2],
               GError **error)
{
  if (compared->kind->has_local_facts)
    return TRUE;
  if (rulings[0] != NULL && rulings[1] != NULL)
    return !share_one (not_covered[0], not_covered[1])
           || refuse_unknown (compared, policies[0], error);
  guint side = rulings[0] != NULL ? 0 : 1;

  return not_covered[side]->len == 0 || refuse_unknown (compared, policies[side], error);
}

/* The first error stands unless it is that its policy is silent, and the other is not. */
static gboolean
settle_errors (SafeguardRuling *const rulings[2],
               const Compared *compared,
               GError *errors[2],
               GError **error)
{
  guint failed = rulings[0] != NULL ? 1 : 0;
  gboolean good = (rulings[0] != NULL && rulings[1] != NULL)
                  || (rulings[1 - failed] != NULL && has_no_rule (errors[failed], compared));

  /* Where both fail, a silence of the first says less than what is wrong for the second. */
  if (!good && errors[0] != NULL && errors[1] != NULL && has_no_rule (errors[0], compared)
      && !has_no_rule (errors[1], compared))
    failed = 1;
  if (!good)
    g_propagate_error (error, g_steal_pointer (&errors[failed]));
  g_clear_error (&errors[0]);
  g_clear_error (&errors[1]);

  return good;
}

static SafeguardPolicyComparison *
compare (const Compared *compared, SafeguardPolicyDiff *diff, GError **error)
{
  SafeguardPolicy *const policies[2]
      = {safeguard_policy_diff_get_first (diff), safeguard_policy_diff_get_second (diff)};
  g_autoptr (GPtrArray) first_not_covered = g_ptr_array_new ();
  g_autoptr (GPtrArray) second_not_covered = g_ptr_array_new ();
  GPtrArray *const not_covered[2] = {first_not_covered, second_not_covered};
  GError *errors[2] = {NULL, NULL};
  G_GNUC_UNUSED g_autoptr (SafeguardSharedReasons) reasons = safeguard_shared_reasons_begin ();
  g_autoptr (SafeguardRuling) first
      = judge_side (compared, policies[0], first_not_covered, &errors[0]);
  g_autoptr (SafeguardRuling) second
      = safeguard_request_check (compared->subject.request, NULL)
            ? judge_side (compared, policies[1], second_not_covered, &errors[1])
            : NULL;
  SafeguardRuling *const rulings[2] = {first, second};

  if (!safeguard_request_check (compared->subject.request, error))
    {
      g_clear_error (&errors[0]);
      g_clear_error (&errors[1]);
      return NULL;
    }
  if (!settle_errors (rulings, compared, errors, error)
      || !check_covered (compared, policies, rulings, not_covered, error))
    return NULL;

  SafeguardPolicyComparison *comparison = safeguard_policy_comparison_new (
      diff, safeguard_ruling_peek_shown (first), safeguard_ruling_peek_shown (second), not_covered);

  safeguard_policy_comparison_set_results (comparison, rulings);

  return comparison;
}

/* A concern with only facts has the same level and duty without a record, which is much quicker.
 * Any other concern is read here too, because a fact that neither policy has must be an error, and
 * judge_concern() would leave it out. */
static SafeguardPolicyComparison *
compare_concern (const Compared *compared, SafeguardPolicyDiff *diff, GError **error)
{
  const SafeguardSubject *subject = &compared->subject;
  g_autoptr (SafeguardConcern) concern = safeguard_policy_diff_new_concern (diff, error);

  if (concern == NULL
      || !safeguard_request_fill_case (subject->request, subject->record, SAFEGUARD_CASE (concern),
                                       error))
    return NULL;
  if (subject->request->explain || SAFEGUARD_CASE (concern)->notes != NULL
      || safeguard_node_get (subject->record, "events") != NULL
      || safeguard_node_get (subject->record, "judgements") != NULL)
    return compare (compared, diff, error);

  return safeguard_policy_diff_compare (diff, concern, error);
}

/* What else an export says of a case (its ward, its team) is let be; a list or a map is not, for
 * that is a misspelt key whose contents would be lost. */
static void
check_shape (SafeguardRequest *request, const SafeguardNode *node, const SafeguardRecordKind *kind)
{
  safeguard_issue_log_let_be (request->log, node);
  safeguard_node_check_keys (
      node, is_request (node) ? safeguard_request_compared_request_keys : kind->keys, request->log);
  if (is_request (node) && !is_stored (safeguard_node_get (node, "input")))
    safeguard_node_check_keys (safeguard_node_get (node, "input"), kind->keys, request->log);
}

SafeguardPolicyComparison *
safeguard_request_compare_record (SafeguardRequest *request,
                                  SafeguardPolicyDiff *diff,
                                  const SafeguardNode *node,
                                  GError **error)
{
  const SafeguardRecordKind *kind
      = safeguard_node_is_map (node, request->log) ? read_kind (request, node) : NULL;
  const SafeguardNode *own_at = is_request (node) ? safeguard_node_get (node, "at") : NULL;
  SafeguardMoment moment = request->at;

  if (kind != NULL && !is_stored (node))
    check_shape (request, node, kind);
  safeguard_node_as_moment (own_at, request->log, &moment);
  if (!safeguard_request_check (request, error))
    return NULL;

  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&moment);
  const SafeguardNode *record = is_request (node) ? safeguard_node_get (node, "input") : node;
  Compared compared = {kind, {request, record, node, NULL, at}, NULL};

  const SafeguardJoinedVocabulary *joined = safeguard_policy_diff_peek_joined (diff, error);

  if (joined == NULL)
    return NULL;
  compared.everything = joined->vocabulary;

  return kind->has_local_facts && !is_stored (record) ? compare_concern (&compared, diff, error)
                                                      : compare (&compared, diff, error);
}
