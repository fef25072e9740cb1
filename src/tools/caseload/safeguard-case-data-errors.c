/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Data errors, with their locations and the number of children who fail each of the Department for
 * Education's rules. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-issue-private.h"

/* Further issues are only counted. */
#define MAX_TOLD 1000
/* The same for a sync, whose tables have years of rows. */
static constexpr guint MAX_QUERIES = 100000;

void
safeguard_case_broken_free (gpointer data)
{
  SafeguardCaseBroken *self = data;

  g_free (self->rule);
  g_free (self->message);
  g_hash_table_unref (self->children);
  g_free (self);
}

static void
count_rule (SafeguardCaseRows *self, SafeguardCaseWrong wrong)
{
  SafeguardCaseBroken *broken = NULL;

  for (guint i = 0; broken == NULL && i < self->broken->len; i++)
    if (strcmp (((SafeguardCaseBroken *)self->broken->pdata[i])->message, wrong.message) == 0)
      broken = self->broken->pdata[i];
  if (broken == NULL)
    {
      broken = g_new (SafeguardCaseBroken, 1);
      *broken = (SafeguardCaseBroken){g_strdup (wrong.rule), g_strdup (wrong.message),
                                      g_hash_table_new (NULL, NULL)};
      g_ptr_array_add (self->broken, broken);
    }
  g_hash_table_add (broken->children, GUINT_TO_POINTER (self->current + 1));
}

/* The rule that requires a valid date in this field, or NULL. */
static const char *
find_rule (SafeguardCaseField field)
{
  static const char *const rules[SAFEGUARD_CASE_N_FIELDS] = {
      [SAFEGUARD_CASE_FIELD_REFERRAL] = "8600",
      [SAFEGUARD_CASE_FIELD_NEED_PLAN] = "4010",
      [SAFEGUARD_CASE_FIELD_ENQUIRY] = "8615",
      [SAFEGUARD_CASE_FIELD_PLAN] = "8720",
      [SAFEGUARD_CASE_FIELD_CARE_EPISODE] = "141",
      [SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED] = "147",
      [SAFEGUARD_CASE_FIELD_CARE_REVIEW] = "166",
  };

  return rules[field];
}

void
safeguard_case_rows_report_wrong (SafeguardCaseRows *self,
                                  const SafeguardCaseSpot *spot,
                                  SafeguardCaseField field,
                                  SafeguardCaseCost cost,
                                  SafeguardError code,
                                  SafeguardCaseWrong wrong)
{
  SafeguardPlace place
      = {spot->file, spot->line, 0, field != SAFEGUARD_CASE_N_FIELDS ? self->called[field] : NULL};
  SafeguardCaseFault fault = {NULL, spot->row, cost};

  if (wrong.rule != NULL)
    count_rule (self, wrong);
  if (spot->file != NULL && !g_hash_table_contains (self->faulty_files, spot->file))
    g_hash_table_add (self->faulty_files, g_strdup (spot->file));
  self->error_line = spot->line;
  self->n_left_out += cost == SAFEGUARD_CASE_COSTS_ROW ? 1 : 0;
  if (self->n_told++ >= (self->is_sync ? MAX_QUERIES : MAX_TOLD))
    return;

  g_autofree char *numbered
      = wrong.rule != NULL ? g_strconcat (wrong.rule, ": ", wrong.message, NULL) : NULL;

  fault.issue = safeguard_issue_new (code, SAFEGUARD_ISSUE_SEVERITY_WARNING, &place, NULL,
                                     numbered != NULL ? numbered : wrong.message);
  g_array_append_val (self->faults, fault);
}

void
safeguard_case_rows_report (SafeguardCaseRows *self,
                            const SafeguardCaseSpot *spot,
                            SafeguardCaseField field,
                            SafeguardCaseCost cost,
                            SafeguardError code,
                            const char *message)
{
  safeguard_case_rows_report_wrong (self, spot, field, cost, code,
                                    (SafeguardCaseWrong){NULL, message});
}

void
safeguard_case_rows_count_unread_start (SafeguardCaseRows *self,
                                        const SafeguardCaseSpot *spot,
                                        SafeguardCaseField field)
{
  gboolean starts_duty
      = field == SAFEGUARD_CASE_FIELD_REFERRAL || field == SAFEGUARD_CASE_FIELD_ASSESSMENT
        || field == SAFEGUARD_CASE_FIELD_ENQUIRY || field == SAFEGUARD_CASE_FIELD_PLAN
        || field == SAFEGUARD_CASE_FIELD_CARE || field == SAFEGUARD_CASE_FIELD_CARE_EPISODE;
  guint64 position = (guint64)spot->line << 32 | spot->row;

  if (starts_duty && self->current < self->ids->len)
    safeguard_unknown_work_add (self->unknown_work, self->current, SAFEGUARD_CASE_DUTY_N,
                                SAFEGUARD_UNKNOWN_START);
  if (!starts_duty || (self->n_unread_starts > 0 && position == self->last_unread_start))
    return;
  self->n_unread_starts++;
  self->last_unread_start = position;
}

void
safeguard_case_rows_report_unread (SafeguardCaseRows *self,
                                   const SafeguardCaseSpot *spot,
                                   SafeguardCaseField field)
{
  /* The census's rules do not apply to a table, but those of the looked-after return may. */
  gboolean has_rule = spot->row == 0 || field >= SAFEGUARD_CASE_FIELD_CARE_REVIEW;
  gboolean is_day = safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY;
  g_autofree char *message = g_strconcat (safeguard_case_field_get_name (field),
                                          is_day ? " is not a valid date" : " cannot be read",
                                          ", so it is treated as not recorded", NULL);

  safeguard_case_rows_count_unread_start (self, spot, field);
  safeguard_case_rows_report_wrong (
      self, spot, field, SAFEGUARD_CASE_COSTS_VALUE,
      is_day ? SAFEGUARD_ERROR_IMPOSSIBLE_DATE : SAFEGUARD_ERROR_WRONG_VALUE,
      (SafeguardCaseWrong){has_rule ? find_rule (field) : NULL, message});
}

void
safeguard_case_rows_report_missing (SafeguardCaseRows *self,
                                    const SafeguardCaseSpot *spot,
                                    SafeguardCaseField field)
{
  g_autofree char *message
      = g_strconcat (safeguard_case_field_get_name (field),
                     " is missing, so timescales that start from it cannot be checked", NULL);

  safeguard_case_rows_report_wrong (self, spot, field, SAFEGUARD_CASE_COSTS_NOTHING,
                                    SAFEGUARD_ERROR_MISSING_KEY,
                                    (SafeguardCaseWrong){find_rule (field), message});
}

char *
safeguard_case_rows_count_errors (const SafeguardCaseRows *self)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new ();
  GHashTableIter each;
  gpointer file;

  for (g_hash_table_iter_init (&each, self->faulty_files);
       g_hash_table_iter_next (&each, &file, NULL);)
    g_ptr_array_add (files, file);
  g_ptr_array_sort (files, safeguard_compare_strings);

  g_autofree char *names = safeguard_list_omissions_name (files);

  return g_strdup_printf ("%" G_GUINT64_FORMAT " data %s in %s", self->n_told,
                          self->n_told == 1 ? "error" : "errors",
                          files->len > 0 ? names : "the files");
}
