/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The result of an audit: its findings, and its details as JSON. */
#include "safeguard-audit-private.h"

typedef struct
{
  SafeguardRuling parent_instance;

  SafeguardAudit *audit;
  char *id;
  SafeguardTimescales *timescales;
} SafeguardAuditRuling;

typedef struct
{
  SafeguardRulingClass parent_class;
} SafeguardAuditRulingClass;

G_DEFINE_FINAL_TYPE (SafeguardAuditRuling, safeguard_audit_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_audit_ruling_finalize (GObject *object)
{
  SafeguardAuditRuling *self = (SafeguardAuditRuling *)object;

  g_clear_pointer (&self->audit, safeguard_audit_free);
  g_clear_pointer (&self->timescales, safeguard_timescales_unref);
  g_free (self->id);

  G_OBJECT_CLASS (safeguard_audit_ruling_parent_class)->finalize (object);
}

const SafeguardAudit *
safeguard_audit_ruling_peek_audit (SafeguardRuling *ruling)
{
  return ((SafeguardAuditRuling *)ruling)->audit;
}

static void
add_missing (const GPtrArray *requests, const char *code, GPtrArray *out)
{
  for (guint i = 0; i < requests->len; i++)
    {
      const SafeguardAuditRequest *request = requests->pdata[i];

      if (request->received == NULL && request->excused == NULL)
        g_ptr_array_add (out, safeguard_finding_new (
                                  code, NULL, NULL, "who", request->agency->name, "name",
                                  request->standard != NULL ? request->standard->provision->name
                                                            : "the return as a whole",
                                  (char *)NULL));
    }
}

static void
add_unmet (const SafeguardAudit *audit, const SafeguardAuditAgency *agency, GPtrArray *out)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < audit->scheme->standards->len; i++)
    {
      const SafeguardAuditGrade *grade = safeguard_audit_find_grade (audit, agency, i);

      if (grade != NULL && !grade->meets)
        g_string_append_printf (
            names, "%s%s (%s)", names->len > 0 ? "; " : "",
            safeguard_audit_scheme_get_standard (audit->scheme, i)->provision->name, grade->name);
    }
  g_ptr_array_add (out,
                   safeguard_finding_new ("audit-standard-not-met", audit->scheme->citations, NULL,
                                          "who", agency->name, "names", names->str, (char *)NULL));
}

static void
add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  const SafeguardAudit *audit = safeguard_audit_ruling_peek_audit (ruling);

  add_missing (audit->returns, "audit-return-missing", out);
  add_missing (audit->evidence, "audit-evidence-missing", out);
  for (guint i = 0; i < audit->agencies->len; i++)
    if (((const SafeguardAuditAgency *)audit->agencies->pdata[i])->n_not_met > 0)
      add_unmet (audit, audit->agencies->pdata[i], out);
}

static void
add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  const SafeguardAuditRuling *self = (SafeguardAuditRuling *)ruling;

  safeguard_audit_add_clocks (self->audit, self->timescales, ruling->at, out);
}

static void
summarise (SafeguardRuling *ruling, SafeguardSummaryParts *parts)
{
  safeguard_audit_summarise (safeguard_audit_ruling_peek_audit (ruling), ruling->layers, parts);
}

static void
write_counts (const SafeguardAudit *audit, SafeguardJson *json)
{
  guint n_received = 0, n_overdue = 0, n_excused = 0, n_moderated = 0;

  for (guint i = 0; i < audit->returns->len; i++)
    {
      const SafeguardAuditRequest *request = audit->returns->pdata[i];

      n_received += request->received != NULL;
      n_overdue += request->state == SAFEGUARD_AUDIT_REQUEST_OVERDUE;
      n_excused += request->state == SAFEGUARD_AUDIT_REQUEST_EXCUSED;
      n_moderated += request->agency->is_moderated != FALSE;
    }
  safeguard_json_add_integer (json, "agencies", audit->returns->len);
  safeguard_json_add_integer (json, "received", n_received);
  safeguard_json_add_integer (json, "missing", audit->returns->len - n_received - n_excused);
  safeguard_json_add_integer (json, "overdue", n_overdue);
  safeguard_json_add_integer (json, "excused", n_excused);
  safeguard_json_add_integer (json, "moderated", n_moderated);
}

static void
write_result (SafeguardRuling *ruling, SafeguardJson *json)
{
  const SafeguardAuditRuling *self = (SafeguardAuditRuling *)ruling;
  const SafeguardAuditScheme *scheme = self->audit->scheme;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", self->id);
  safeguard_json_add_text (json, "under", scheme->under);
  safeguard_json_add_text (json, "name", safeguard_event_peek_particular (scheme->opened, "name"));
  safeguard_json_add_day (json, "signed_off",
                          safeguard_event_get_day_number (self->audit->signed_off));
  write_counts (self->audit, json);
  safeguard_json_end_object (json);
}

static void
safeguard_audit_ruling_class_init (SafeguardAuditRulingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_audit_ruling_finalize;
  klass->parent_class.add_findings = add_findings;
  klass->parent_class.add_clocks = add_clocks;
  klass->parent_class.summarise = summarise;
  klass->parent_class.write_result = write_result;
}

static void
safeguard_audit_ruling_init (SafeguardAuditRuling *self)
{
}

SafeguardRuling *
safeguard_audit_ruling_new (SafeguardAudit *audit,
                            const char *id,
                            SafeguardLayers *layers,
                            SafeguardTimescales *timescales,
                            SafeguardMoment at)
{
  SafeguardAuditRuling *self = g_object_new (SAFEGUARD_TYPE_AUDIT_RULING, NULL);

  safeguard_ruling_set_up (&self->parent_instance, layers, at);
  self->audit = audit;
  self->id = g_strdup (id);
  self->timescales = safeguard_timescales_ref (timescales);

  return &self->parent_instance;
}
