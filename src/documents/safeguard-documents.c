/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the documents that a record offers, and makes one of them. */
#include "safeguard-documents-internal.h"
#include "safeguard-name-key-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-join-private.h"
#include "safeguard-list-private.h"
#include "safeguard-paper-writers-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-wording-private.h"

static const SafeguardDocumentType *const types[] = {
#define DOCUMENT(id) &safeguard_document_type_##id,
#include "safeguard-documents.def"
#undef DOCUMENT
};

/* An error lists no more parties than this. */
#define MAX_LISTED 30

/* --- who a document can be addressed to */

struct _SafeguardAddressees
{
  GPtrArray *ids;
  GHashTable *names; /* by id */
};

static void
addressees_clear (SafeguardAddressees *self)
{
  g_ptr_array_unref (self->ids);
  g_hash_table_unref (self->names);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardAddressees, addressees_clear)

static gboolean
is_addressed (const SafeguardDocumentType *type)
{
  return type->list_addressees != NULL || safeguard_node_say (type->layout, "for-each") != NULL;
}

static SafeguardAddressees
list_addressees (const SafeguardDocumentType *type, SafeguardResult *result)
{
  SafeguardAddressees self
      = {g_ptr_array_new (), g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free)};

  if (type->list_addressees != NULL)
    type->list_addressees (result, &self);
  else if (is_addressed (type))
    safeguard_pack_document_list_subjects (type->layout, result, &self);

  return self;
}

void
safeguard_addressees_add (SafeguardAddressees *self, const char *id, const char *name)
{
  if (g_hash_table_contains (self->names, id))
    return;

  char *copy = g_strdup (id);

  g_ptr_array_add (self->ids, copy);
  g_hash_table_insert (self->names, copy, g_strdup (name != NULL ? name : id));
}

/* The id that @to is, or else the only one whose id or name it spells. Otherwise NULL. */
static const char *
find_addressee (const SafeguardAddressees *self, const char *to)
{
  const char *found = NULL;
  guint n_found = 0;

  for (guint i = 0; i < self->ids->len; i++)
    {
      const char *id = self->ids->pdata[i];

      if (strcmp (id, to) == 0)
        return id;
      if (safeguard_name_matches (id, to, SAFEGUARD_NAME_OF_AGENCY)
          || safeguard_name_matches (g_hash_table_lookup (self->names, id), to,
                                     SAFEGUARD_NAME_OF_AGENCY))
        {
          found = id;
          n_found++;
        }
    }

  return n_found == 1 ? found : NULL;
}

/* --- errors. None repeats the caller's text, which could be the name of a person. */

static char *
join (const GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (names->len, MAX_LISTED); i++)
    g_string_append_printf (safeguard_join_separate (text, i, i + 1 == names->len, " or "), "'%s'",
                            (const char *)names->pdata[i]);
  if (names->len > MAX_LISTED)
    g_string_append_printf (text, " or one of %u others", names->len - MAX_LISTED);

  return g_string_free (text, FALSE);
}

static const SafeguardDocumentType *
find_type (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if (strcmp (types[i]->name, name) == 0)
      return types[i];

  return NULL;
}

const char *
safeguard_documents_find_kind (const char *name)
{
  const SafeguardDocumentType *type = find_type (name);

  return type != NULL ? type->kind : NULL;
}

/* The SafeguardDocumentTypes that @result offers. (transfer full) */
static GArray *
list_types (SafeguardResult *result)
{
  GArray *offered = g_array_new (FALSE, FALSE, sizeof (SafeguardDocumentType));

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if (types[i]->kind == NULL || strcmp (types[i]->kind, result->kind->name) == 0)
      g_array_append_vals (offered, types[i], 1);
  safeguard_pack_documents_list (result, offered);

  return offered;
}

static const SafeguardDocumentType *
choose_type (const GArray *offered, const char *name, const char *kind, GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (const SafeguardDocumentType, type, offered)
    {
      if (strcmp (type->name, name) == 0)
        return type;
      g_ptr_array_add (names, (gpointer)type->name);
    }

  const SafeguardDocumentType *other = find_type (name);
  g_autofree char *list = join (names);
  g_autofree char *remedy = g_strdup_printf ("For this %s record, use %s.", kind, list);

  if (other == NULL)
    safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "name", remedy,
                                       "the record has no document with this name");
  else
    safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_KIND, "name", remedy,
                                       "'%s' needs a record of the kind '%s'", other->name,
                                       other->kind);

  return NULL;
}

/* This is not checked when a policy is loaded, so a typo in wording never blocks advice. */
static gboolean
check_wording (const SafeguardDocumentType *type, SafeguardResult *result, GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);

  safeguard_wording_check (safeguard_policy_peek_layers (result->context.policy), log);
  if (type->layout != NULL && safeguard_issue_log_get_n_errors (log) == 0)
    safeguard_pack_document_check (type->layout, result, log);

  return safeguard_issue_log_check (log, error);
}

/* Sets @id to the party that @to means, if the document is addressed to one. */
static gboolean
check_to (const SafeguardDocumentType *type,
          const SafeguardAddressees *addressees,
          const char *to,
          const char **id,
          GError **error)
{
  if (!is_addressed (type))
    return to == NULL
           || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "to",
                                                 "Leave out 'to'.",
                                                 "'%s' is not addressed to one party", type->name);
  if (to != NULL && (*id = find_addressee (addressees, to)) != NULL)
    return TRUE;
  if (type->layout != NULL)
    return safeguard_field_error_with_remedy (
        error, to == NULL ? SAFEGUARD_ERROR_MISSING_KEY : SAFEGUARD_ERROR_WRONG_VALUE, "to",
        "Set 'to' to a name from the record's list of documents.",
        "there is a separate '%s' for each %s", type->name,
        safeguard_node_say (type->layout, "for-each"));
  if (addressees->ids->len == 0)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_ACTOR, "to",
        "Add an event that names the agency, or give a later date.",
        "the record has no agency that '%s' can be addressed to", type->name);

  g_autofree char *list = join (addressees->ids);
  /* In a case's record, an agency's name is the user's text, and it may name a person. */
  g_autofree char *remedy = g_strdup_printf (
      "Set 'to' to %s.",
      g_strcmp0 (type->kind, "fund") == 0 ? list : "an agency from the record's list of documents");

  if (to == NULL)
    return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_MISSING_KEY, "to", remedy,
                                              "'%s' must be addressed to one agency", type->name);

  return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_ACTOR, "to", remedy,
                                            "'%s' cannot be addressed to this agency", type->name);
}

/* --- making and listing */

static SafeguardDocumentInfo *
describe (const SafeguardDocumentType *type,
          SafeguardResult *result,
          const SafeguardAddressees *addressees,
          const char *to)
{
  g_autoptr (GHashTable) wording = safeguard_document_type_collect_wording (type, result);

  return safeguard_document_info_new (
      type->name, g_hash_table_lookup (wording, "name"), to,
      to != NULL ? g_hash_table_lookup (addressees->names, to) : NULL, type->is_about_case);
}

GBytes *
safeguard_documents_make (SafeguardResult *result,
                          const SafeguardDocumentChoice *choice,
                          SafeguardDocumentInfo **made,
                          GError **error)
{
  if (!safeguard_pack_document_check_ready (choice->name, result, error))
    return NULL;

  g_autoptr (GArray) offered = list_types (result);
  const SafeguardDocumentType *type
      = choose_type (offered, choice->name, result->kind->name, error);
  gboolean is_html = g_strcmp0 (choice->format, "html") == 0;
  const char *to = NULL;

  if (type == NULL)
    return NULL;
  if (!is_html && choice->format != NULL && strcmp (choice->format, "docx") != 0)
    {
      safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "format",
                                         "Use 'docx' or 'html'.", "the format is not supported");
      return NULL;
    }

  g_auto (SafeguardAddressees) addressees = list_addressees (type, result);

  if (!check_wording (type, result, error) || !check_to (type, &addressees, choice->to, &to, error))
    return NULL;

  g_autoptr (SafeguardPaper) paper = safeguard_compose (
      type, result, to, to != NULL ? g_hash_table_lookup (addressees.names, to) : NULL);
  GBytes *file = is_html ? safeguard_paper_to_html (paper, !type->is_about_case)
                         : safeguard_paper_to_docx (paper, !type->is_about_case, error);

  if (file != NULL && made != NULL)
    *made = describe (type, result, &addressees, to);

  return file;
}

static GListModel *
list_documents (SafeguardResult *result)
{
  GPtrArray *infos = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GArray) offered = list_types (result);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardDocumentType, type, offered)
    {
      g_auto (SafeguardAddressees) addressees = list_addressees (type, result);

      if (!is_addressed (type))
        g_ptr_array_add (infos, describe (type, result, &addressees, NULL));
      for (guint j = 0; j < addressees.ids->len; j++)
        if (type->is_offered == NULL || type->is_offered (result, addressees.ids->pdata[j]))
          g_ptr_array_add (infos, describe (type, result, &addressees, addressees.ids->pdata[j]));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_DOCUMENT_INFO, infos);
}

/**
 * safeguard_result_get_documents:
 * @self: a result
 *
 * Lists the documents that [method@AreaRecord.document] can make from the record, at the time of
 * the result. A letter is listed once for each agency that it can be addressed to, except that
 * a request for a contribution is not listed for a partner that has paid.
 *
 * Returns: (transfer none): a list of [class@DocumentInfo]
 *
 * Since: 1.3
 */
GListModel *
safeguard_result_get_documents (SafeguardResult *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self) && self->kind != NULL, NULL);

  if (g_atomic_pointer_get (&self->documents) == NULL)
    {
      GListModel *list = list_documents (self);

      /* Another thread may have been quicker. */
      if (!g_atomic_pointer_compare_and_exchange (&self->documents, NULL, list))
        g_object_unref (list);
    }

  return g_atomic_pointer_get (&self->documents);
}

/**
 * safeguard_area_record_document:
 * @self: a record
 * @name: the document, such as `rapid-review`. [method@Result.get_documents] lists them
 * @format: (nullable): `docx` or `html`, or %NULL for `docx`
 * @to: (nullable): the id or name of the agency that a letter is addressed to, otherwise %NULL
 * @at: (nullable): the time whose position the document shows, or %NULL for now
 * @error: return location for an error
 *
 * Makes a Word file or a web page from the record. Anything that the record does not say is a
 * highlighted prompt. The same record, rules and time always give the same bytes.
 *
 * A document about a case may contain personal data. If you save it, let only its owner read the
 * file. See [method@DocumentInfo.is_confidential].
 *
 * It fails with %SAFEGUARD_ERROR_WRONG_VALUE for an unknown name or format, and with
 * %SAFEGUARD_ERROR_UNKNOWN_KIND if the document is for another kind of record. For a letter, it
 * fails with %SAFEGUARD_ERROR_MISSING_KEY or %SAFEGUARD_ERROR_UNKNOWN_ACTOR if @to is missing or
 * wrong. Each error lists the right values. It also fails if [method@AreaRecord.evaluate] does, or
 * if an overlay's wording has an error.
 *
 * Returns: (transfer full): the contents of the file. HTML is in UTF-8
 *
 * Since: 1.3
 */
GBytes *
safeguard_area_record_document (SafeguardAreaRecord *self,
                                const char *name,
                                const char *format,
                                const char *to,
                                GDateTime *at,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (self, at, NULL, error);

  return result != NULL ? safeguard_documents_make (
                              result, &(SafeguardDocumentChoice){name, format, to}, NULL, error)
                        : NULL;
}
