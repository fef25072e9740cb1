/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says which of an overlay's one-off days are bank holidays, and which are only closures. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-rule-paths-private.h"
#include "safeguard-holidays-private.h"

void
safeguard_overlay_check_holidays (const SafeguardPack *overlay, SafeguardIssueLog *log)
{
  SAFEGUARD_NODE_FOREACH (day, safeguard_pack_find (overlay, "calendar.one-offs"))
    {
      const char *date = safeguard_node_say (day, "date");

      if (date == NULL)
        continue;

      gboolean is_closure = safeguard_holiday_is_closure (day, TRUE);
      g_autofree char *message = g_strdup_printf (
          is_closure ? "%s counts as a local closure, so it does not move any due date"
                     : "%s counts as a bank holiday, so it delays national due dates",
          date);

      safeguard_overlay_report (
          &(SafeguardOverlayNote){
              .node = day,
              .name = safeguard_rule_get_id (day) != NULL ? safeguard_rule_get_id (day) : date,
              .code = is_closure ? SAFEGUARD_ERROR_NO_EFFECT : SAFEGUARD_ERROR_LOOSER_TIMESCALE,
              .severity = SAFEGUARD_ISSUE_SEVERITY_INFORMATION,
              .message = message,
              .remedy = is_closure
                            ? "If it is a bank holiday, add 'bank-holiday: true'."
                            : "If only your offices are closed, give 'bank-holiday: false'."},
          log);
    }
}
