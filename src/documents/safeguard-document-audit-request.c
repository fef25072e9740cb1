/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The letter that asks one agency to take part in an audit, and its self-assessment form. */
#include "safeguard-documents-internal.h"

#include "area/safeguard-area-private.h"
#include "safeguard-audit-private.h"

#define ANSWER_LINES 3

/* NULL until the audit is opened. */
static const SafeguardAudit *
get_audit (SafeguardResult *result)
{
  SafeguardRuling *ruling = safeguard_result_find_part (result, SAFEGUARD_TYPE_AUDIT_RULING);

  return ruling != NULL ? safeguard_audit_ruling_peek_audit (ruling) : NULL;
}

static void
list_addressees (SafeguardResult *result, SafeguardAddressees *out)
{
  const SafeguardAudit *audit = get_audit (result);

  for (guint i = 0; audit != NULL && i < audit->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = audit->agencies->pdata[i];

      if (agency->request.asked != NULL && agency->request.state != SAFEGUARD_AUDIT_REQUEST_EXCUSED)
        safeguard_addressees_add (out, agency->given, agency->name);
    }
}

static void
add_letter (SafeguardComposer *self, const SafeguardAuditRequest *request)
{
  static const char *const tasks[]
      = {"task-grade", "task-evidence", "task-actions", "task-approve"};
  g_autofree char *partnership
      = g_str_equal (safeguard_area_get_id (self->context->area), "england")
            ? NULL
            : safeguard_area_name_partnership (self->context->area, self->context->policy);

  safeguard_composer_add_field (self, "to", safeguard_composer_capitalise (self, self->to_name));
  safeguard_composer_add_field (
      self, "from", safeguard_composer_fill (self, "sender", "area", partnership, NULL));
  safeguard_composer_add_field (
      self, "date",
      safeguard_composer_date (self, safeguard_event_get_day_number (request->asked)));
  safeguard_composer_add_field (self, "reference", self->context->id);
  safeguard_composer_add_paragraph (self, "greeting");
  safeguard_composer_add_paragraph (self, "purpose");
  safeguard_paper_add_notice (
      self->paper, safeguard_composer_fill (self, "reply-by", "due-date",
                                            safeguard_composer_date (self, request->due), NULL));
  safeguard_composer_add_heading (self, 1, "tasks");
  for (guint i = 0; i < G_N_ELEMENTS (tasks); i++)
    safeguard_paper_add_bullet (self->paper, safeguard_composer_text (self, tasks[i]));
  safeguard_composer_add_paragraph (self, "next");
  safeguard_composer_add_paragraph (self, "contact");
  safeguard_composer_add_paragraph (self, "closing");
}

static void
add_standards (SafeguardComposer *self, const SafeguardAuditScheme *scheme)
{
  g_autoptr (GString) grades = g_string_new (NULL);

  for (guint i = 0; i < scheme->grades->len; i++)
    g_string_append_printf (grades, "%s%s", i > 0 ? "\n" : "",
                            safeguard_audit_scheme_get_grade (scheme, i)->name);
  safeguard_composer_add_field (self, "grades", grades->str);
  for (guint i = 0; i < scheme->standards->len; i++)
    {
      SafeguardProvision *standard = safeguard_audit_scheme_get_standard (scheme, i)->provision;

      safeguard_paper_add_heading (self->paper, 2, standard->name);
      safeguard_paper_add_paragraph (self->paper, safeguard_provision_get_value (standard, "says"));
      safeguard_composer_add_field (self, "grade", "");
      safeguard_paper_add_answer_box (self->paper, safeguard_composer_text (self, "evidence"),
                                      ANSWER_LINES);
      safeguard_paper_add_answer_box (self->paper, safeguard_composer_text (self, "improvement"),
                                      ANSWER_LINES);
    }
}

static void
add_form (SafeguardComposer *self, const SafeguardAudit *audit)
{
  safeguard_paper_add_page_break (self->paper);
  safeguard_composer_add_heading (self, 1, "form");
  safeguard_composer_add_field (self, "agency",
                                safeguard_composer_capitalise (self, self->to_name));
  safeguard_composer_add_field (self, "reference", self->context->id);
  if (audit != NULL && audit->scheme->standards->len > 0)
    add_standards (self, audit->scheme);
  else
    safeguard_composer_add_paragraph (self, "standards-prompt");
  safeguard_composer_add_heading (self, 2, "approval");
  safeguard_composer_add_field (self, "author", "");
  safeguard_composer_add_field (self, "approver", "");
  safeguard_composer_add_field (self, "date", "");
}

static void
compose (SafeguardComposer *self)
{
  const SafeguardAudit *audit = get_audit (self->result);
  g_autofree char *key = audit != NULL && self->to != NULL
                             ? safeguard_audit_scheme_make_key (audit->scheme, self->to)
                             : NULL;
  const SafeguardAuditAgency *agency
      = key != NULL ? g_hash_table_lookup (audit->by_key, key) : NULL;

  if (audit != NULL)
    safeguard_paper_set_title (
        self->paper, safeguard_composer_fill (self, "title", "audit", audit->scheme->title, NULL));
  add_letter (self, agency != NULL ? &agency->request : &(SafeguardAuditRequest){NULL});
  add_form (self, audit);
}

const SafeguardDocumentType safeguard_document_type_audit_request = {
    .name = "audit-request",
    .kind = "audit",
    .list_addressees = list_addressees,
    .compose = compose,
};
