/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that a record calls by another name, and what each was taken for. */
#include "safeguard-ruling-private.h"

#include "safeguard-finding-equal-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-list-private.h"
#include "safeguard-ruling-planned-private.h"

/* No more names than this are reported, however long the record is. */
#define MAX_MATCHED 20

/* Evaluating a record can list the findings before the names in its file are known. */
static void
add_late_finding (SafeguardRuling *self, SafeguardFinding *finding)
{
  g_autoptr (GListModel) earlier = self->own_findings;
  GPtrArray *all = g_ptr_array_new_with_free_func (g_object_unref);

  g_ptr_array_extend (all, (GPtrArray *)safeguard_list_peek_all (earlier),
                      safeguard_list_copy_object, NULL);
  g_ptr_array_add (all, g_object_ref (finding));
  self->own_findings = safeguard_list_new_take (SAFEGUARD_TYPE_FINDING, all);
  g_clear_object (&self->findings);
}

/* @position is in the list of names, of which the summary shows the first few. */
static void
report_name (
    SafeguardRuling *self, const char *code, const char *said, const char *id, int position)
{
  if (self->matched == NULL)
    self->matched = g_ptr_array_new_with_free_func (g_object_unref);
  if (self->matched->len == MAX_MATCHED)
    return;

  g_autofree char *words = g_strdelimit (g_strdup (said), "-", ' ');
  g_autoptr (SafeguardFinding) finding
      = safeguard_finding_new (code, NULL, NULL, "said", words, "event", id, (char *)NULL);

  if (g_ptr_array_find_with_equal_func (self->matched, finding, safeguard_finding_equal, NULL))
    return;
  if (self->own_findings != NULL)
    add_late_finding (self, finding);
  g_ptr_array_insert (self->matched, position, g_steal_pointer (&finding));
}

void
safeguard_ruling_match_event (SafeguardRuling *self, const char *said, const char *id)
{
  report_name (self, "event-name-matched", said, id, -1);
}

void
safeguard_ruling_report_planned_event (SafeguardRuling *self, const char *said, const char *id)
{
  report_name (self, "event-only-planned", said, id, 0);
}

void
safeguard_ruling_add_matched_events (SafeguardRuling *self, GPtrArray *out)
{
  for (guint i = 0; self->matched != NULL && i < self->matched->len; i++)
    g_ptr_array_add (out, g_object_ref (g_ptr_array_index (self->matched, i)));
}
