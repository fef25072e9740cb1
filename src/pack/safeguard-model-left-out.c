/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the units of the model that do not fit a user's packs. */
#include "safeguard-model-left-out-private.h"

#include "safeguard-list-private.h"

#include <string.h>

/* Returns the unit that contains @path, such as "thresholds" for "thresholds.table.rows[0]". */
static char *
find_unit (const char *path)
{
  /* Each entry of these sections is a unit. Any other section is one unit. */
  static const char *const sections[]
      = {"actors.",           "escalation.ladders.", "governance.bodies.",      "governance.seats.",
         "governance.votes.", "governance.",         "reviews.procedure.acts.", "timescales."};
  gsize length = 0;

  for (guint i = 0; length == 0 && i < G_N_ELEMENTS (sections); i++)
    if (g_str_has_prefix (path, sections[i]))
      length = strlen (sections[i]);

  return g_strndup (path, length + strcspn (path + length, ".["));
}

gboolean
safeguard_model_leave_out_failed (SafeguardLayers *layers,
                                  const SafeguardPack *model,
                                  const SafeguardIssueLog *log)
{
  const char *file = safeguard_document_get_name (safeguard_pack_get_root (model)->document);
  g_autoptr (GListModel) issues = safeguard_issue_log_to_list (log);
  gboolean found = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (issues, i);

      if (safeguard_issue_get_severity (issue) != SAFEGUARD_ISSUE_SEVERITY_ERROR
          || g_strcmp0 (safeguard_issue_get_source (issue), file) != 0
          || safeguard_issue_get_path (issue) == NULL)
        continue;

      g_autofree char *unit = find_unit (safeguard_issue_get_path (issue));

      if (safeguard_layers_leave_out (layers, unit))
        found = TRUE;
    }

  return found;
}
