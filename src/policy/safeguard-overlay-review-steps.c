/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the steps of a review that an overlay makes due in the wrong order. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-additions-private.h"

/* In each list, a step cannot be done before those that come earlier. */
static const char *const sequences[][5] = {
    {"agencies-asked", "agency-returns", "rapid-review-meeting", "rapid-review-sign-off", NULL},
    {"review-commissioned", "review-draft", "review-sign-off", "review-last-date-for-panel", NULL},
    {"review-draft", "review-shared-with-family", NULL},
};

/* The timescale @id as @overlay wrote it, with or without `add`; or NULL. */
static const SafeguardNode *
find_written (const SafeguardPack *overlay, const char *id)
{
  const SafeguardNode *all = safeguard_pack_find (overlay, "timescales");
  const SafeguardNode *rule = safeguard_node_find_rule (all, id);

  return rule != NULL
             ? rule
             : safeguard_node_find_rule (safeguard_addition_get (all, SAFEGUARD_SHAPE_RULES), id);
}

/* The same, if it gives a limit. */
static const SafeguardNode *
find_written_limit (const SafeguardPack *overlay, const char *id)
{
  const SafeguardNode *rule = find_written (overlay, id);

  return rule != NULL && (rule->text != NULL || safeguard_node_get (rule, "limit") != NULL) ? rule
                                                                                            : NULL;
}

static gboolean
count_from_same_date (const SafeguardTimescaleRule *a, const SafeguardTimescaleRule *b)
{
  return a->before == b->before && a->start.kind == b->start.kind
         && g_strcmp0 (a->start.due_of, b->start.due_of) == 0
         && g_strv_equal ((const char *const *)a->start.events,
                          (const char *const *)b->start.events);
}

static gboolean
can_be_due_after (const SafeguardTimescaleRule *first, const SafeguardTimescaleRule *second)
{
  guint64 one = safeguard_limit_estimate_hours (&first->limit);
  guint64 two = safeguard_limit_estimate_hours (&second->limit);

  if (one == G_MAXUINT64 || two == G_MAXUINT64 || !count_from_same_date (first, second))
    return FALSE;

  return first->before ? one < two : one > two;
}

static void
check_order (const SafeguardPack *overlay,
             const SafeguardTimescaleRule *first,
             const SafeguardTimescaleRule *second,
             SafeguardIssueLog *log)
{
  const SafeguardNode *node = find_written_limit (overlay, first->id);

  if (node == NULL)
    node = find_written_limit (overlay, second->id);
  if (node == NULL || !can_be_due_after (first, second))
    return;

  g_autofree char *name = g_strconcat ("timescales.", safeguard_rule_get_id (node), NULL);
  g_autofree char *message
      = g_strdup_printf ("'%s' (%s) can be due after '%s' (%s), but must be done first", first->id,
                         first->limit_text, second->id, second->limit_text);

  safeguard_overlay_report (&(SafeguardOverlayNote){.node = node,
                                                    .name = name,
                                                    .code = SAFEGUARD_ERROR_NO_EFFECT,
                                                    .severity = SAFEGUARD_ISSUE_SEVERITY_WARNING,
                                                    .message = message,
                                                    .remedy = "Change one of the two limits."},
                            log);
}

void
safeguard_overlay_check_review_steps (const SafeguardPack *overlay,
                                      SafeguardPolicy *policy,
                                      SafeguardIssueLog *log)
{
  SafeguardTimescales *timescales = safeguard_policy_peek_timescales (policy);

  for (guint i = 0; i < G_N_ELEMENTS (sequences); i++)
    {
      const SafeguardTimescaleRule *previous = NULL;

      for (const char *const *id = sequences[i]; *id != NULL; id++)
        {
          const SafeguardTimescaleRule *rule = safeguard_timescales_find (timescales, *id, NULL);

          if (rule == NULL)
            continue;
          if (previous != NULL)
            check_order (overlay, previous, rule, log);
          previous = rule;
        }
    }
}
