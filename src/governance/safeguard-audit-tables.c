/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables of an audit. */
#include "safeguard-audit-private.h"

#include "safeguard-listing-private.h"

static const char *const state_names[] = {
    [SAFEGUARD_AUDIT_REQUEST_WAITING] = "Waiting",
    [SAFEGUARD_AUDIT_REQUEST_OVERDUE] = "Overdue",
    [SAFEGUARD_AUDIT_REQUEST_LAPSED] = "Not received",
    [SAFEGUARD_AUDIT_REQUEST_RECEIVED] = "Received",
    [SAFEGUARD_AUDIT_REQUEST_RECEIVED_LATE] = "Received late",
    [SAFEGUARD_AUDIT_REQUEST_EXCUSED] = "Excused",
};

static void
put_request (SafeguardListing *table, const SafeguardAuditRequest *request)
{
  safeguard_listing_put_text (table, state_names[request->state]);
  safeguard_listing_put_day (table, safeguard_event_get_day_number (request->asked));
  safeguard_listing_put_day (table, request->due);
  safeguard_listing_put_day (table, safeguard_event_get_day_number (request->received));
}

static void
put_reason (SafeguardListing *table, SafeguardEvent *event)
{
  safeguard_listing_put_text (
      table, event != NULL ? safeguard_event_peek_particular (event, "reason") : NULL);
}

/* If its return only matches loosely, the name that was typed is shown too. */
static void
put_sender (SafeguardListing *table,
            const SafeguardAuditScheme *scheme,
            const SafeguardAuditAgency *agency)
{
  const SafeguardActors *actors = scheme->governance != NULL ? scheme->governance->actors : NULL;
  const char *by
      = agency->request.received != NULL ? safeguard_event_get_by (agency->request.received) : NULL;
  g_autoptr (SafeguardOrganisation) asked = safeguard_organisation_resolve (actors, agency->given);
  g_autoptr (SafeguardOrganisation) sender
      = safeguard_organisation_resolve (actors, by != NULL ? by : agency->given);
  g_autofree char *both
      = g_str_equal (asked->key, sender->key) || g_str_equal (asked->spelling, sender->spelling)
            ? NULL
            : g_strdup_printf ("%s (from %s)", agency->name, sender->name);

  safeguard_listing_put_text (table, both != NULL ? both : agency->name);
}

static SafeguardListing *
make_returns (const SafeguardAudit *self)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"requested", "Requested", SAFEGUARD_COLUMN_DAY, TRUE},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"received", "Received", SAFEGUARD_COLUMN_DAY},
      {"reminders", "Reminders", SAFEGUARD_COLUMN_COUNT, TRUE},
      {"reminded", "Last reminder", SAFEGUARD_COLUMN_DAY, TRUE},
      {"moderated", "Moderated", SAFEGUARD_COLUMN_DAY, TRUE},
      {"met", "Standards met", SAFEGUARD_COLUMN_COUNT},
      {"not_met", "Standards not met", SAFEGUARD_COLUMN_COUNT},
      {"excused_because", "Reason for excusing", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("returns", "Returns", columns);

  for (guint i = 0; i < self->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = self->agencies->pdata[i];
      gboolean is_graded = agency->n_met + agency->n_not_met > 0;

      put_sender (table, self->scheme, agency);
      put_request (table, &agency->request);
      safeguard_listing_put_count (table, agency->n_reminders);
      safeguard_listing_put_day (table, agency->reminded);
      safeguard_listing_put_day (
          table, agency->is_moderated ? safeguard_event_get_day_number (agency->moderation) : 0);
      safeguard_listing_put_count (table, is_graded ? (gint64)agency->n_met : -1);
      safeguard_listing_put_count (table, is_graded ? (gint64)agency->n_not_met : -1);
      put_reason (table, agency->request.received == NULL ? agency->request.excused : NULL);
    }

  return table;
}

static const char *
name_grade (const SafeguardAudit *self, const char *id)
{
  return id != NULL ? safeguard_audit_scheme_find_grade (self->scheme, id)->name : NULL;
}

/* The grade that counts comes first. (transfer full) */
static char *
describe_rating (const SafeguardAudit *self, const SafeguardAuditAgency *agency, guint standard)
{
  const SafeguardRating *rating = safeguard_audit_find_rating (self, agency, standard);

  if (rating == NULL)
    return NULL;

  const char *own = name_grade (self, rating->rating);
  const char *moderated = name_grade (self, rating->moderated);

  if (moderated == NULL)
    return g_strdup_printf ("%s (self-assessed)", own);
  if (own == NULL)
    return g_strdup_printf ("%s (not self-assessed)", moderated);
  if (own == moderated)
    return g_strdup_printf ("%s (agreed)", own);
  if (safeguard_audit_find_grade (self, agency, standard)->name == own)
    return g_strdup_printf ("%s (self-assessed since moderation, which gave %s)", own, moderated);

  return g_strdup_printf (rating->is_revised ? "%s (self-assessed since as %s)"
                                             : "%s (self-assessed as %s)",
                          moderated, own);
}

static void
add_column (GArray *columns, const char *id, const char *heading, SafeguardColumnType type)
{
  SafeguardListingColumn column = {id, heading, type, FALSE};

  g_array_append_val (columns, column);
}

static SafeguardListing *
make_grades (const SafeguardAudit *self)
{
  g_autoptr (GArray) columns = g_array_new (TRUE, TRUE, sizeof (SafeguardListingColumn));
  guint n_standards = self->scheme->standards->len;

  add_column (columns, "agency", "Agency", SAFEGUARD_COLUMN_TEXT);
  for (guint i = 0; i < n_standards; i++)
    {
      const SafeguardAuditStandard *standard
          = safeguard_audit_scheme_get_standard (self->scheme, i);

      add_column (columns, standard->field, standard->provision->name, SAFEGUARD_COLUMN_TEXT);
    }

  SafeguardListing *table = safeguard_listing_new (
      "grades", "Agencies by standards", &g_array_index (columns, SafeguardListingColumn, 0));

  for (guint i = 0; i < self->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = self->agencies->pdata[i];

      safeguard_listing_put_text (table, agency->name);
      for (guint j = 0; j < n_standards; j++)
        {
          g_autofree char *text = describe_rating (self, agency, j);

          safeguard_listing_put_text (table, text);
        }
    }

  return table;
}

/* Puts a count for each grade, and then the number of agencies with none. */
static void
put_counts (SafeguardListing *table, const SafeguardAudit *self, guint standard)
{
  const SafeguardAuditGrade *best = safeguard_audit_scheme_get_grade (self->scheme, 0);
  guint n_grades = self->scheme->grades->len;
  g_autofree guint *counts = g_new0 (guint, n_grades + 1);

  for (guint i = 0; i < self->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = self->agencies->pdata[i];
      const SafeguardAuditGrade *grade = safeguard_audit_find_grade (self, agency, standard);

      if (grade != NULL)
        counts[grade - best]++;
      else if (agency->request.state != SAFEGUARD_AUDIT_REQUEST_EXCUSED)
        counts[n_grades]++;
    }
  for (guint i = 0; i <= n_grades; i++)
    safeguard_listing_put_count (table, counts[i]);
}

static SafeguardListing *
make_standards (const SafeguardAudit *self)
{
  g_autoptr (GArray) columns = g_array_new (TRUE, TRUE, sizeof (SafeguardListingColumn));
  g_autoptr (GPtrArray) ids = g_ptr_array_new_with_free_func (g_free);

  add_column (columns, "standard", "Standard", SAFEGUARD_COLUMN_TEXT);
  for (guint i = 0; i < self->scheme->grades->len; i++)
    {
      g_ptr_array_add (ids, g_strdup_printf ("grade_%u", i + 1));
      add_column (columns, ids->pdata[i], safeguard_audit_scheme_get_grade (self->scheme, i)->name,
                  SAFEGUARD_COLUMN_COUNT);
    }
  add_column (columns, "no_grade", "No grade", SAFEGUARD_COLUMN_COUNT);

  SafeguardListing *table
      = safeguard_listing_new ("standards", "Number of agencies at each grade",
                               &g_array_index (columns, SafeguardListingColumn, 0));

  for (guint i = 0; ids->len > 0 && i < self->scheme->standards->len; i++)
    {
      safeguard_listing_put_text (
          table, safeguard_audit_scheme_get_standard (self->scheme, i)->provision->name);
      put_counts (table, self, i);
    }

  return table;
}

static SafeguardListing *
make_moderation (const SafeguardAudit *self)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT},
      {"standard", "Standard", SAFEGUARD_COLUMN_TEXT},
      {"self_assessed", "Self-assessed", SAFEGUARD_COLUMN_TEXT},
      {"moderated", "Moderated", SAFEGUARD_COLUMN_TEXT},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("moderation", "Grades that differ after moderation", columns);

  for (guint i = 0; i < self->agencies->len; i++)
    for (guint j = 0; j < self->scheme->standards->len; j++)
      {
        const SafeguardAuditAgency *agency = self->agencies->pdata[i];
        const SafeguardRating *rating = safeguard_audit_find_rating (self, agency, j);

        if (rating == NULL || rating->moderated == NULL
            || g_strcmp0 (rating->rating, rating->moderated) == 0)
          continue;
        safeguard_listing_put_text (table, agency->name);
        safeguard_listing_put_text (table, rating->provision->name);
        safeguard_listing_put_text (table, name_grade (self, rating->rating));
        safeguard_listing_put_text (table, name_grade (self, rating->moderated));
      }

  return table;
}

static SafeguardListing *
make_evidence (const SafeguardAudit *self)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT},
      {"standard", "Standard", SAFEGUARD_COLUMN_TEXT},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"requested", "Requested", SAFEGUARD_COLUMN_DAY, TRUE},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"received", "Received", SAFEGUARD_COLUMN_DAY},
      {"needed", "What is needed", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("evidence", "Requests for more evidence", columns);

  for (guint i = 0; i < self->evidence->len; i++)
    {
      const SafeguardAuditRequest *request = self->evidence->pdata[i];

      safeguard_listing_put_text (table, request->agency->name);
      safeguard_listing_put_text (
          table, request->standard != NULL ? request->standard->provision->name : NULL);
      put_request (table, request);
      put_reason (table, request->asked);
    }

  return table;
}

void
safeguard_audit_add_tables (const SafeguardAudit *self, GPtrArray *out)
{
  g_ptr_array_add (out, make_returns (self));
  g_ptr_array_add (out, make_grades (self));
  g_ptr_array_add (out, make_standards (self));
  g_ptr_array_add (out, make_moderation (self));
  g_ptr_array_add (out, make_evidence (self));
}
