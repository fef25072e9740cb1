/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Runs the checks that only an overlay needs, and reports what they find. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-additions-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-former-text-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-issue-trial-private.h"
#include "safeguard-list-private.h"
#include "safeguard-model-left-out-private.h"

const char *
safeguard_overlay_find_reason (const SafeguardNode *node, const char *name)
{
  static const char *const paths[] = {"reasons", "casework.reasons"};
  const SafeguardNode *root = safeguard_document_get_root (node->document);

  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      const char *text = safeguard_node_say (safeguard_node_find_path (root, paths[i]), name);

      if (text != NULL && *text != '\0' && safeguard_word_to_answer (text) < 0)
        return text;
    }

  return NULL;
}

void
safeguard_overlay_report (const SafeguardOverlayNote *note, SafeguardIssueLog *log)
{
  const SafeguardNode *node = note->node;

  if (safeguard_overlay_find_reason (node, note->name) != NULL)
    return;

  g_autofree char *path = safeguard_node_get_path (node);
  g_autofree char *remedy
      = g_strdup_printf ("%s%sIf you meant it, add 'reasons: {%s: YOUR REASON}'.", note->remedy,
                         g_str_has_suffix (note->remedy, "\n") ? "" : " ", note->name);
  const SafeguardPlace place = {safeguard_document_get_name (node->document),
                                node->key != NULL ? node->key_line : node->line,
                                node->key != NULL ? node->key_column : node->column, path};
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new (note->code, note->severity, &place, NULL, note->message);

  safeguard_issue_set_remedy (issue, remedy);
  safeguard_issue_log_add_issue (log, issue);
}

static gboolean
is_in_model (const SafeguardPack *overlay, SafeguardIssue *issue)
{
  const char *source = safeguard_issue_get_source (issue);

  return source != NULL && g_str_has_prefix (source, SAFEGUARD_MODEL_PREFIX)
         && !g_str_equal (
             source, safeguard_document_get_name (safeguard_pack_get_root (overlay)->document));
}

SafeguardIssue *
safeguard_overlay_claim_issue (const SafeguardPack *overlay, SafeguardIssue *issue)
{
  const SafeguardNode *node = safeguard_pack_get_root (overlay);
  const char *path = safeguard_issue_get_path (issue);

  if (path == NULL || !is_in_model (overlay, issue) || !safeguard_addition_is_in (node, ""))
    return g_object_ref (issue);

  g_auto (GStrv) keys = g_strsplit_set (path, ".[", -1);

  for (char **key = keys; *key != NULL && safeguard_node_get (node, *key) != NULL; key++)
    node = safeguard_node_get (node, *key);

  return safeguard_issue_new_at (issue,
                                 &(SafeguardPlace){safeguard_document_get_name (node->document),
                                                   node->line, node->column, path});
}

/* A copy of @layers that is not yet completed. A region's pack is inserted after the layers are
 * resolved, so safeguard_layers_copy() would leave it out. */
static SafeguardLayers *
copy_layers (const SafeguardLayers *layers)
{
  SafeguardLayers *copy = safeguard_layers_copy (layers);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (g_strcmp0 (safeguard_layers_get_ids (copy)[i], safeguard_layers_get_ids (layers)[i]) != 0)
      safeguard_layers_insert_pack (copy, i,
                                    safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));

  return copy;
}

/* Leaves @overlay with only what it adopts, and its actors, which may be partners. */
static void
keep_heading (SafeguardLayers *layers, const SafeguardPack *overlay)
{
  static const char *const subjects[]
      = {"timescales", "thresholds", "reviews", "escalation", "governance", "funding"};
  g_autoptr (GPtrArray) kin = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      if (!g_str_equal (safeguard_layers_get_ids (layers)[i], safeguard_pack_get_id (overlay)))
        continue;

      SafeguardAmendment *heading = safeguard_amendment_new (safeguard_layers_get_pack (layers, i));

      for (guint j = 0; j < G_N_ELEMENTS (subjects); j++)
        safeguard_amendment_drop_key (heading, safeguard_amendment_get_root (heading), subjects[j]);
      safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (heading, kin));
    }
}

/* This runs even if the rules have errors, because a missing key is often one that was removed. */
static void
check_losses (const SafeguardPack *overlay, const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  /* The other checks report these errors. */
  g_autoptr (SafeguardIssueLog) errors = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardLayers) before = copy_layers (layers), after = copy_layers (layers);

  safeguard_former_text_restore (before);
  keep_heading (before, overlay);
  safeguard_policy_complete_layers (before, errors);
  safeguard_policy_complete_layers (after, errors);
  if (safeguard_issue_log_get_n_errors (errors) == 0)
    safeguard_overlay_check_losses (overlay, before, after, log);
}

/* The other checks leave out the model's suggestions, and so any additions to them. A suggested
 * limit is no reason to doubt the area's own. */
static void
check_additions (const SafeguardPack *overlay,
                 const SafeguardLayers *layers,
                 SafeguardIssueLog *log)
{
  const char *name = safeguard_document_get_name (safeguard_pack_get_root (overlay)->document);
  g_autoptr (SafeguardIssueLog) all = safeguard_issue_log_new_trial (TRUE);

  safeguard_policy_check (copy_layers (layers), all);

  g_autoptr (GListModel) found = safeguard_issue_log_to_list (all);

  for (guint i = 0; i < g_list_model_get_n_items (found); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (found, i);
      SafeguardError code = safeguard_issue_get_code (issue);
      gboolean compares_limits = code == SAFEGUARD_ERROR_LOOSER_TIMESCALE
                                 || code == SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE;
      gboolean is_own = g_strcmp0 (safeguard_issue_get_source (issue), name) == 0
                        || is_in_model (overlay, issue);

      if (safeguard_issue_get_severity (issue) == SAFEGUARD_ISSUE_SEVERITY_ERROR
          || (is_own && !compares_limits))
        safeguard_issue_log_add_issue (log, issue);
    }
}

void
safeguard_overlay_check (SafeguardPack *overlay,
                         const SafeguardLayers *layers,
                         SafeguardIssueLog *log)
{
  const SafeguardNode *root = safeguard_pack_get_root (overlay);
  const SafeguardNode *reasons = safeguard_node_get (root, "reasons");

  if (safeguard_node_is_map (reasons, log))
    SAFEGUARD_NODE_FOREACH (reason, reasons)
      safeguard_node_as_text (reason, log);
  if (safeguard_issue_log_get_n_errors (log) == 0 && safeguard_addition_is_in (root, ""))
    check_additions (overlay, layers, log);
  check_losses (overlay, layers, log);
  if (safeguard_issue_log_get_n_errors (log) > 0)
    return;

  /* The check against the model reports these errors. */
  g_autoptr (SafeguardIssueLog) errors = safeguard_issue_log_new_trial (FALSE);
  g_autoptr (SafeguardPolicy) policy = safeguard_policy_compile (copy_layers (layers), errors);

  if (policy == NULL)
    return;
  safeguard_overlay_check_unused (overlay, policy, log);
  safeguard_overlay_check_holidays (overlay, log);
  safeguard_overlay_check_review_steps (overlay, policy, log);
  safeguard_overlay_check_scores (overlay, policy, log);

  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (policy, NULL);

  if (thresholds != NULL)
    safeguard_overlay_check_endings (overlay, thresholds, log);
}
