/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-caseload-scopes-private.h"

/* --- sentences */

/* Why the measure needs a sentence, or NULL. A figure that is only too low is already in
 * safeguard_caseload_list_uncovered(). (transfer full) */
static char *
describe_scope (const SafeguardCaseload *self, SafeguardMeasureKind kind)
{
  if (safeguard_measure_entries[kind].is_reading)
    return NULL;

  SafeguardMeasureScope scope = safeguard_caseload_find_scope (self, kind);

  if (scope.status == SAFEGUARD_SCOPE_NOT_KNOWN)
    return scope.is_expected ? g_strconcat ("Not known, because ", scope.reason, (char *)NULL)
                             : NULL;
  if (g_array_index (self->tallies, SafeguardTally, 0).denominators[kind] == 0)
    return NULL;
  if (scope.status == SAFEGUARD_SCOPE_TOO_HIGH)
    return g_strconcat ("May be too high, because ", scope.reason, (char *)NULL);
  if (scope.dates.from == self->year.from && scope.dates.to == self->year.to)
    return NULL;

  g_autofree char *from = safeguard_day_number_to_text (scope.dates.from);
  g_autofree char *to = safeguard_day_number_to_text (scope.dates.to);

  return g_strdup_printf ("Counted only from %s to %s, the dates that the files cover", from, to);
}

GPtrArray *
safeguard_caseload_describe_scopes (const SafeguardCaseload *self)
{
  GPtrArray *sentences = g_ptr_array_new_with_free_func (g_free);
  char *reasons[SAFEGUARD_MEASURE_N];

  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    reasons[kind] = describe_scope (self, (SafeguardMeasureKind)kind);
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      g_autofree char *reason = reasons[kind];

      if (reason == NULL)
        continue;

      GString *sentence = g_string_new (reason);

      g_string_append_printf (sentence, ": %s", safeguard_caseload_get_measure_name (self, kind));
      for (guint other = kind + 1; other < SAFEGUARD_MEASURE_N; other++)
        if (g_strcmp0 (reasons[other], reason) == 0)
          {
            g_string_append_printf (sentence, "; %s",
                                    safeguard_caseload_get_measure_name (self, other));
            g_clear_pointer (&reasons[other], g_free);
          }
      g_string_append_c (sentence, '.');
      g_ptr_array_add (sentences, g_string_free (sentence, FALSE));
    }
  safeguard_caseload_describe_other_limits (self, sentences);

  return sentences;
}

char *
safeguard_scope_to_note (const SafeguardMeasureScope *self)
{
  static const char *const starts[] = {
      [SAFEGUARD_SCOPE_IN_PART] = "Part of the period",
      [SAFEGUARD_SCOPE_TOO_LOW] = "Probably too low",
      [SAFEGUARD_SCOPE_TOO_HIGH] = "May be too high",
      [SAFEGUARD_SCOPE_NOT_KNOWN] = "Not known",
  };

  return self->status != SAFEGUARD_SCOPE_KNOWN
             ? g_strdup_printf ("%s, because %s.", starts[self->status], self->reason)
             : NULL;
}

/* --- the table and JSON */

SafeguardListing *
safeguard_caseload_list_scopes (const SafeguardCaseload *self)
{
  static const SafeguardListingColumn columns[] = {
      {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"name", "Measure"},
      {"status", "Status"},
      {"from", "Counted from", SAFEGUARD_COLUMN_DAY},
      {"to", "Counted to", SAFEGUARD_COLUMN_DAY},
      {"reason", "Reason"},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("measure_status", "What the files can show", columns);

  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      if (safeguard_measure_entries[kind].is_reading)
        continue;

      SafeguardMeasureScope scope = safeguard_caseload_find_scope (self, kind);

      safeguard_listing_put_text (table, safeguard_measure_entries[kind].id);
      safeguard_listing_put_text (table, safeguard_caseload_get_measure_name (self, kind));
      safeguard_listing_put_text (table, safeguard_scope_status_get_id (scope.status));
      safeguard_listing_put_day (table, scope.dates.from);
      safeguard_listing_put_day (table, scope.dates.to);
      safeguard_listing_put_text (table, scope.reason[0] != '\0' ? scope.reason : NULL);
    }

  return table;
}

void
safeguard_scope_write (const SafeguardMeasureScope *self, SafeguardJson *builder)
{
  safeguard_json_add_text (builder, "status", safeguard_scope_status_get_id (self->status));
  if (self->status == SAFEGUARD_SCOPE_KNOWN)
    return;
  safeguard_json_add_text (builder, "reason", self->reason);
  safeguard_json_add_day (builder, "from", self->dates.from);
  safeguard_json_add_day (builder, "to", self->dates.to);
}

void
safeguard_caseload_write_not_known (const SafeguardCaseload *self, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "measures_not_known");
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      SafeguardMeasureScope scope = safeguard_caseload_find_scope (self, kind);

      if (safeguard_measure_entries[kind].is_reading || scope.status != SAFEGUARD_SCOPE_NOT_KNOWN)
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", safeguard_measure_entries[kind].id);
      safeguard_json_add_text (builder, "name", safeguard_caseload_get_measure_name (self, kind));
      safeguard_json_add_text (builder, "reason", scope.reason);
      safeguard_json_add_boolean (builder, "expected", scope.is_expected);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}
