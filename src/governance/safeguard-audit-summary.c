/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The headline, notices and rows of an audit's summary. Its steps come from the checklist. */
#include "safeguard-audit-private.h"

#include "safeguard-headline-private.h"
#include "safeguard-join-private.h"

/* The checklist and the tables name every agency. */
#define MAX_NAMES 4

char *
safeguard_audit_name_agencies (const GPtrArray *requests)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  const char *names[MAX_NAMES] = {NULL};
  GString *text = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < requests->len; i++)
    {
      SafeguardAuditAgency *agency = ((SafeguardAuditRequest *)requests->pdata[i])->agency;

      if (g_hash_table_add (seen, agency) && n++ < MAX_NAMES)
        names[n - 1] = agency->name;
    }
  for (guint i = 0; i < (n > MAX_NAMES ? MAX_NAMES - 1 : n); i++)
    safeguard_join_append (text, i, i + 1 == n, names[i]);
  if (n > MAX_NAMES)
    g_string_append_printf (text, " and %u more", n - (MAX_NAMES - 1));

  return g_string_free (text, FALSE);
}

typedef gboolean (*Test) (const SafeguardAudit *audit, const SafeguardAuditRequest *request);

static GPtrArray *
filter (const SafeguardAudit *self, const GPtrArray *requests, Test test)
{
  GPtrArray *some = g_ptr_array_new ();

  for (guint i = 0; i < requests->len; i++)
    if (test (self, requests->pdata[i]))
      g_ptr_array_add (some, requests->pdata[i]);

  return some;
}

static gboolean
is_lapsed (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return request->state == SAFEGUARD_AUDIT_REQUEST_LAPSED;
}

static gboolean
is_excused (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return request->state == SAFEGUARD_AUDIT_REQUEST_EXCUSED;
}

static gboolean
is_unasked (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return request->asked == NULL;
}

static gboolean
is_unmoderated (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return safeguard_audit_agency_needs_moderation (request->agency);
}

static gboolean
falls_short (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return request->agency->n_not_met > 0;
}

static gboolean
lacks_grades (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  return request->received != NULL && audit->scheme->grades->len > 0
         && request->agency->n_met + request->agency->n_not_met < audit->scheme->standards->len;
}

/* --- the headline */

/* (transfer full) */
static char *
describe_returns (const SafeguardAudit *self, const GPtrArray *open, char **brief)
{
  g_autoptr (GPtrArray) excused = filter (self, self->returns, is_excused);
  g_autoptr (GPtrArray) lapsed = filter (self, self->returns, is_lapsed);
  g_autoptr (GPtrArray) missing = g_ptr_array_new ();
  guint n = self->returns->len - excused->len;

  g_ptr_array_extend (missing, (GPtrArray *)open, NULL, NULL);
  g_ptr_array_extend (missing, lapsed, NULL, NULL);
  if (missing->len == 0)
    {
      *brief = n == 0   ? g_strdup ("Every agency has been excused")
               : n == 1 ? g_strdup ("The return has been received")
               : n == 2 ? g_strdup ("Both returns have been received")
                        : g_strdup_printf ("All %u returns have been received", n);
      return g_strconcat (*brief, ".", NULL);
    }

  g_autofree char *names = safeguard_audit_name_agencies (missing);

  if (n == 1)
    {
      *brief = g_strdup ("The return has not been received");
      return g_strdup_printf ("%s from %s.", *brief, names);
    }
  *brief = g_strdup_printf ("%u of %u returns %s missing", missing->len, n,
                            missing->len == 1 ? "is" : "are");

  return g_strdup_printf ("%s: %s.", *brief, names);
}

static void
set_headline (const SafeguardAudit *self, const GPtrArray *open, SafeguardSummaryParts *parts)
{
  if (self->agencies->len == 0)
    {
      parts->brief = g_strdup ("No agency has been asked for a return");
      parts->headline = g_strconcat (parts->brief, ".", NULL);
      return;
    }

  g_autofree char *returns = describe_returns (self, open, &parts->brief);

  if (self->signed_off == NULL)
    {
      parts->headline = g_steal_pointer (&returns);
      return;
    }

  g_autofree char *date
      = safeguard_day_number_to_text (safeguard_event_get_day_number (self->signed_off));

  parts->headline = g_strdup_printf ("The audit was signed off on %s. %s", date, returns);
  if (open->len > 0)
    return;
  g_free (parts->brief);
  parts->brief = g_strdup ("The audit has been signed off");
}

/* --- notices and rows */

/* @start followed by the agencies that pass @test, or NULL if none does. (transfer full) */
static char *
list_after (const SafeguardAudit *self, const GPtrArray *requests, Test test, const char *start)
{
  g_autoptr (GPtrArray) some = filter (self, requests, test);
  g_autofree char *names = safeguard_audit_name_agencies (some);

  return some->len > 0 ? g_strdup_printf ("%s %s.", start, names) : NULL;
}

static void
add_notice (const SafeguardAudit *self,
            const GPtrArray *requests,
            Test test,
            const char *start,
            SafeguardSummaryParts *parts)
{
  g_autofree char *notice = list_after (self, requests, test, start);

  safeguard_summary_add_notice (parts, notice);
}

/* What the audit needs before a return can be graded, or NULL. */
static const char *
name_missing_lists (const SafeguardAudit *self)
{
  gboolean has_grades = self->scheme->grades->len > 0;

  if (self->scheme->standards->len == 0)
    return has_grades ? "standards" : "standards and grades";

  return has_grades ? NULL : "grades";
}

static void
add_notices (const SafeguardAudit *self, SafeguardSummaryParts *parts)
{
  const char *missing = name_missing_lists (self);

  if (self->signed_off == NULL && missing != NULL)
    g_ptr_array_add (
        parts->notices,
        g_strdup_printf ("No grades can be recorded yet. Correct the event 'opened' to list the "
                         "audit's %s.",
                         missing));
  add_notice (self, self->returns, is_unasked, "No request is recorded for the return from", parts);
  if (self->signed_off == NULL)
    return;
  add_notice (self, self->returns, is_unmoderated, "Moderation is not complete for", parts);
  add_notice (self, self->evidence, is_lapsed, "Evidence was requested but not received from",
              parts);
}

static void
add_row (const SafeguardAudit *self,
         const char *name,
         Test test,
         const char *start,
         SafeguardSummaryParts *parts)
{
  g_autofree char *text = list_after (self, self->returns, test, start);

  if (text != NULL)
    safeguard_summary_add_row (parts, name, text);
}

static void
add_rows (const SafeguardAudit *self, SafeguardSummaryParts *parts)
{
  const char *name = safeguard_event_peek_particular (self->scheme->opened, "name");
  g_autofree char *title = g_strjoin (": ", self->scheme->title, name, NULL);

  safeguard_summary_add_row (parts, "audit", title);
  add_row (self, "not met", falls_short, "At least one standard is not fully met by", parts);
  add_row (self, "no grade", lacks_grades, "At least one standard has no grade for", parts);
}

static gboolean
is_suggested (GListModel *citations)
{
  return safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL) == SAFEGUARD_BASIS_MODEL;
}

static void
set_rule (const SafeguardAuditScheme *scheme,
          const SafeguardLayers *layers,
          SafeguardSummaryParts *parts)
{
  g_autofree char *count
      = safeguard_headline_count (scheme->standards->len, "standard", "standards");
  g_autofree char *why
      = scheme->standards->len > 0
            ? g_strdup_printf ("The audit checks how each agency safeguards children, against %s",
                               count)
            : g_strdup ("The audit checks how each agency safeguards children");

  gboolean is_cited = scheme->citations != NULL && !is_suggested (scheme->citations);
  g_autofree char *sentence = g_strconcat (why, is_cited ? "" : ".", NULL);

  safeguard_summary_set_why (parts, sentence, is_cited ? scheme->citations : NULL);
  if (scheme->citations != NULL)
    safeguard_summary_set_rule (parts, layers, scheme->citations,
                                is_suggested (scheme->citations) ? "the model's standards" : NULL,
                                "audit standards");
  else
    {
      parts->basis = SAFEGUARD_BASIS_LOCAL;
      parts->rule = g_strdup (scheme->standards->len > 0
                                  ? "The standards are those listed in this record."
                                  : "libsafeguard does not include standards for this audit.");
    }
  if (is_suggested (scheme->grade_citations) && !is_suggested (scheme->citations))
    safeguard_summary_add_to_rule (parts, "The grades are a suggestion from the model.");
}

void
safeguard_audit_summarise (const SafeguardAudit *self,
                           const SafeguardLayers *layers,
                           SafeguardSummaryParts *parts)
{
  g_autoptr (GPtrArray) open = safeguard_audit_list_open (self->returns);

  parts->urgency = SAFEGUARD_URGENCY_NEXT;
  set_headline (self, open, parts);
  add_notices (self, parts);
  add_rows (self, parts);
  set_rule (self->scheme, layers, parts);
}
