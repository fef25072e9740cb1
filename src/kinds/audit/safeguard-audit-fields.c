/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of an audit's events. */
#include "safeguard-audit-internal.h"

static const struct
{
  const char *title;
  const char *agencies; /* the title of the field that names them */
  const char *reason;
} wording[] = {
    [SAFEGUARD_AUDIT_OPENED] = {"The audit is opened", NULL, NULL},
    [SAFEGUARD_AUDIT_RETURN_REQUESTED]
    = {"Agencies are asked for a return", "Which agencies must make a return?", "Note"},
    [SAFEGUARD_AUDIT_REMINDER_SENT]
    = {"A reminder is sent", "Which agencies were reminded?", "Note"},
    [SAFEGUARD_AUDIT_EXCUSED]
    = {"Agencies are excused", "Which agencies no longer need to take part?", "Reason"},
    [SAFEGUARD_AUDIT_RETURN_RECEIVED] = {"A return is received", "Which agency sent it?", "Note"},
    [SAFEGUARD_AUDIT_EVIDENCE_REQUESTED]
    = {"More evidence is requested", "Which agency was asked?", "What is needed?"},
    [SAFEGUARD_AUDIT_EVIDENCE_RECEIVED] = {"Evidence is received", "Which agency sent it?", "Note"},
    [SAFEGUARD_AUDIT_MODERATED]
    = {"A return is moderated", "Whose return is it?", "Reason for any change"},
    [SAFEGUARD_AUDIT_SIGNED_OFF] = {"The audit is signed off", NULL, "Note"},
};

const char *
safeguard_audit_get_event_title (SafeguardAuditEventType type)
{
  return wording[type].title;
}

static void
add_described (SafeguardFields *fields,
               const char *name,
               const char *title,
               SafeguardFieldType type,
               const char *description)
{
  safeguard_fields_add (fields, name, title, type)->description = g_strdup (description);
}

static void
add_opening (SafeguardFields *fields)
{
  SafeguardField *under
      = safeguard_fields_add (fields, "under", "Which audit is it?", SAFEGUARD_FIELD_CHOICE);

  under->is_required = TRUE;
  for (guint i = 0; safeguard_audit_duties[i] != NULL; i++)
    safeguard_field_add_choice (under, safeguard_audit_duties[i], safeguard_audit_titles[i]);
  add_described (fields, "name", "Name", SAFEGUARD_FIELD_TEXT, "For example, 2026/27.");
  add_described (fields, "standards", "Your own standards", SAFEGUARD_FIELD_TEXTS,
                 "Leave this empty to use the area's standards, or the model's.");
  add_described (fields, "grades", "Your own grades", SAFEGUARD_FIELD_TEXTS,
                 "Put the best first. Leave this empty to use the area's grades, or the model's.");
  add_described (fields, "lowest-met", "Lowest grade that meets a standard", SAFEGUARD_FIELD_TEXT,
                 "Only needed if you give your own grades.");
}

static void
add_standard_choice (SafeguardFields *fields,
                     const SafeguardAuditScheme *scheme,
                     const char *description)
{
  if (scheme->standards->len == 0)
    return;

  SafeguardField *field
      = safeguard_fields_add (fields, "standard", "Which standard?", SAFEGUARD_FIELD_CHOICE);

  field->description = g_strdup (description);
  for (guint i = 0; i < scheme->standards->len; i++)
    {
      const SafeguardAuditStandard *standard = safeguard_audit_scheme_get_standard (scheme, i);

      safeguard_field_add_choice (field, standard->field, standard->provision->name);
    }
}

static void
add_grades (SafeguardFields *fields, const SafeguardAuditScheme *scheme)
{
  guint n_standards = scheme->grades->len > 0 ? scheme->standards->len : 0;

  for (guint i = 0; i < n_standards; i++)
    {
      const SafeguardAuditStandard *standard = safeguard_audit_scheme_get_standard (scheme, i);
      SafeguardField *field = safeguard_fields_add (
          fields, standard->field, standard->provision->name, SAFEGUARD_FIELD_CHOICE);
      const char *says = safeguard_provision_get_value (standard->provision, "says");
      const char *note = safeguard_provision_get_value (standard->provision, "note");

      field->description = says != NULL ? g_strjoin (" ", says, note, NULL) : NULL;
      for (guint j = 0; j < scheme->grades->len; j++)
        safeguard_field_add_choice (field, safeguard_audit_scheme_get_grade (scheme, j)->id,
                                    safeguard_audit_scheme_get_grade (scheme, j)->name);
    }
  /* A spreadsheet's headings are the names of the standards. */
  for (guint i = 0; i < n_standards; i++)
    {
      const SafeguardAuditStandard *standard = safeguard_audit_scheme_get_standard (scheme, i);
      g_autofree char *alias = safeguard_name_to_id (standard->provision->name);

      if (safeguard_audit_field_is_standard (alias))
        safeguard_fields_add_alias (fields, alias, safeguard_fields_find (fields, standard->field));
    }
}

SafeguardFields *
safeguard_audit_fields_new (const SafeguardAuditScheme *scheme, SafeguardAuditEventType type)
{
  SafeguardFields *fields
      = safeguard_fields_for (safeguard_audit_event_types[type], wording[type].title);
  const char *agencies = safeguard_audit_get_agency_field (type);

  if (scheme == NULL)
    {
      add_opening (fields);
      return fields;
    }
  if (agencies != NULL)
    safeguard_fields_add (fields, agencies, wording[type].agencies,
                          g_str_equal (agencies, "agencies") ? SAFEGUARD_FIELD_TEXTS
                                                             : SAFEGUARD_FIELD_TEXT)
        ->is_required = TRUE;
  if (type == SAFEGUARD_AUDIT_EVIDENCE_REQUESTED)
    add_standard_choice (fields, scheme, "Leave this empty if it is about the whole return.");
  if (type == SAFEGUARD_AUDIT_EVIDENCE_RECEIVED)
    add_standard_choice (fields, scheme, "Leave this empty if it answers every open request.");
  if (type == SAFEGUARD_AUDIT_RETURN_REQUESTED || type == SAFEGUARD_AUDIT_EVIDENCE_REQUESTED)
    safeguard_fields_add (fields, "due", "By when?", SAFEGUARD_FIELD_DATE);
  if (type == SAFEGUARD_AUDIT_RETURN_RECEIVED || type == SAFEGUARD_AUDIT_MODERATED)
    add_grades (fields, scheme);
  if (type == SAFEGUARD_AUDIT_MODERATED)
    safeguard_fields_add (fields, "agree-rest", "Are the agency's other grades agreed?",
                          SAFEGUARD_FIELD_BOOLEAN);
  if (type == SAFEGUARD_AUDIT_MODERATED || type == SAFEGUARD_AUDIT_SIGNED_OFF)
    safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_TEXT);
  if (wording[type].reason != NULL)
    safeguard_fields_add (fields, "reason", wording[type].reason, SAFEGUARD_FIELD_TEXT)->is_required
        = type == SAFEGUARD_AUDIT_EXCUSED;

  return fields;
}
