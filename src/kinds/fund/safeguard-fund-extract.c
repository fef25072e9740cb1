/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the rows of a bank or finance extract to a fund's record. */
#include "safeguard-fund-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"

/* An error gives the lines of this many further rows. */
#define MAX_LINES_LISTED 20

SafeguardFundImport *
safeguard_fund_record_take_extract (SafeguardAreaRecord *record,
                                    const SafeguardMappedExtract *extract,
                                    GDateTime *recorded,
                                    GError **error)
{
  SafeguardMoment now = safeguard_area_get_now (record->area);
  g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (record->area, now.day, error);
  const SafeguardContext context = {.area = record->area,
                                    .id = record->id,
                                    .policy = policy,
                                    .at = now,
                                    .history = safeguard_area_record_peek_history (record)};
  g_autoptr (SafeguardFund) fund
      = policy != NULL ? safeguard_fund_post_for_import (&context, error) : NULL;

  return fund != NULL ? safeguard_fund_take_extract (fund, SAFEGUARD_RECORD (record), extract,
                                                     recorded, error)
                      : NULL;
}

SafeguardDayNumber
safeguard_fund_extract_find_first_day (SafeguardMappedExtract *extract,
                                       SafeguardDayNumber begun,
                                       gboolean (*lacks_rules) (SafeguardDayNumber day,
                                                                gpointer data),
                                       gpointer data)
{
  SafeguardDayNumber day = safeguard_mapped_extract_get_first_day (extract, 0), last = day;

  while (day != 0 && (begun == 0 || day < begun) && lacks_rules (day, data))
    {
      last = day;
      day = safeguard_mapped_extract_get_first_day (extract, day + 1);
    }
  if (day == 0 && begun == 0)
    return last;
  safeguard_mapped_extract_refuse_before (extract, day != 0 ? day : begun);

  return day != 0 ? day : last;
}

static gboolean
area_lacks_rules (SafeguardDayNumber day, gpointer area)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (area, day, &error);

  return g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);
}

/* Returns 0 if there are no events. */
static SafeguardDayNumber
find_start (SafeguardAreaRecord *record)
{
  const GPtrArray *events
      = safeguard_history_get_events (safeguard_area_record_peek_history (record));
  SafeguardDayNumber first = 0;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;

      first = first == 0 ? day : MIN (first, day);
    }

  return first;
}

/* Fails with the first rejected row, and gives the lines of the others. */
static gboolean
check_rows (SafeguardFundImport *import, GError **error)
{
  g_autoptr (GListModel) issues = safeguard_fund_import_get_issues (import);
  guint n = g_list_model_get_n_items (issues);

  if (n == 0)
    return TRUE;

  SafeguardIssue *first = safeguard_list_peek (issues, 0);
  g_autofree char *first_remedy = safeguard_issue_dup_hinted_remedy (first);
  g_autoptr (GString) remedy = g_string_new (first_remedy);

  g_string_append (remedy, " No rows were added.");
  for (guint i = 1; i < n && i <= MAX_LINES_LISTED; i++)
    g_string_append_printf (remedy, "%s%u",
                            i > 1   ? ", "
                            : n > 2 ? " Also check lines "
                                    : " Also check line ",
                            safeguard_issue_get_line (safeguard_list_peek (issues, i)));
  if (n - 1 > MAX_LINES_LISTED)
    g_string_append_printf (remedy, " and %u more", n - 1 - MAX_LINES_LISTED);
  if (n > 1)
    g_string_append_c (remedy, '.');
  safeguard_error_set_issue (error, first);
  safeguard_error_set_remedy (error, remedy->str);

  return FALSE;
}

/* A record would not show that a row is missing, so the rows are tried on a copy first. */
static SafeguardFundImport *
take_all_or_none (SafeguardAreaRecord *self, SafeguardMappedExtract *extract, GError **error)
{
  SAFEGUARD_HOLD_RECORD (self);

  if (!safeguard_area_record_check_typed (self, error))
    return NULL;

  SafeguardRecord *record = SAFEGUARD_RECORD (self);
  SafeguardMoment now = safeguard_area_get_now (self->area);
  g_autoptr (GDateTime) recorded = safeguard_moment_to_date_time (&now);
  g_autoptr (SafeguardAreaRecord) copy
      = safeguard_area_record_new (self->area, self->kind, self->id);
  const GPtrArray *all = SAFEGUARD_RECORD (copy)->events;

  copy->extras = self->extras != NULL ? safeguard_document_ref (self->extras) : NULL;
  copy->overlays = g_strdupv (self->overlays);
  safeguard_record_take_events (SAFEGUARD_RECORD (copy), record);
  safeguard_fund_extract_find_first_day (extract, find_start (copy), area_lacks_rules, self->area);

  g_autoptr (SafeguardFundImport) import
      = safeguard_fund_record_take_extract (copy, extract, recorded, error);

  if (import == NULL || !check_rows (import, error))
    return NULL;
  g_clear_pointer (&self->state, self->kind->free_state);
  for (guint i = record->events->len; i < all->len; i++)
    safeguard_record_store (record, all->pdata[i]);
  g_strfreev (self->overlays);
  self->overlays = g_steal_pointer (&copy->overlays);

  return g_steal_pointer (&import);
}

/**
 * safeguard_area_record_import_extract:
 * @self: the record of a fund
 * @mapping: how to read the extract
 * @extract: a CSV file or a workbook from a bank or a finance system
 * @error: return location for an error
 *
 * Adds the new rows of an extract to a fund. Rows that were imported before are skipped, so
 * extracts can overlap. Show everything in [method@FundImport.get_warnings].
 *
 * If any row is rejected, nothing is added. The error is that of the first such row, and its
 * message gives the lines of the others.
 *
 * The other errors are %SAFEGUARD_ERROR_UNKNOWN_KIND if the record is not a fund, and those of
 * [method@Fund.import_extract].
 *
 * Returns: (transfer full): the new events, the numbers of other rows and the warnings
 *
 * Since: 1.9
 */
SafeguardFundImport *
safeguard_area_record_import_extract (SafeguardAreaRecord *self,
                                      SafeguardFundMapping *mapping,
                                      GBytes *extract,
                                      GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (safeguard_fund_mapping_is_filled (mapping), NULL);
  g_return_val_if_fail (extract != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  if (self->kind != &safeguard_kind_fund)
    {
      safeguard_field_error_with_remedy (
          error, SAFEGUARD_ERROR_UNKNOWN_KIND, "kind",
          "Import the extract into the record of a fund.",
          "expected a record of the kind 'fund', but this one is '%s'", self->kind->name);
      safeguard_error_add_event_danger (error, self, NULL, NULL, NULL);
      return NULL;
    }

  g_autoptr (SafeguardMappedExtract) read
      = safeguard_fund_mapping_read (mapping, "extract", extract, error);
  SafeguardFundImport *import = read != NULL ? take_all_or_none (self, read, error) : NULL;

  if (import != NULL)
    safeguard_area_record_notify (self);

  return import;
}
