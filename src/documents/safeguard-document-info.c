/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardDocumentInfo object, which describes one document that a record offers. */
#include "safeguard-documents-internal.h"

/**
 * SafeguardDocumentInfo:
 *
 * A document that a record offers, such as its minutes or a letter to one agency.
 * [method@Result.get_documents] lists them, and [method@AreaRecord.document] makes one.
 *
 * It is immutable and may be shared between threads.
 *
 * Since: 1.3
 */
struct _SafeguardDocumentInfo
{
  GObject parent_instance;

  char *name, *title;
  char *to, *to_name;
  gboolean confidential;
};

G_DEFINE_FINAL_TYPE (SafeguardDocumentInfo, safeguard_document_info, G_TYPE_OBJECT)

#define IS_USABLE(self) (SAFEGUARD_IS_DOCUMENT_INFO (self) && (self)->name != NULL)

static void
safeguard_document_info_finalize (GObject *object)
{
  SafeguardDocumentInfo *self = SAFEGUARD_DOCUMENT_INFO (object);

  g_free (self->name);
  g_free (self->title);
  g_free (self->to);
  g_free (self->to_name);

  G_OBJECT_CLASS (safeguard_document_info_parent_class)->finalize (object);
}

static void
safeguard_document_info_class_init (SafeguardDocumentInfoClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_document_info_finalize;
}

static void
safeguard_document_info_init (SafeguardDocumentInfo *self)
{
}

SafeguardDocumentInfo *
safeguard_document_info_new (
    const char *name, const char *title, const char *to, const char *to_name, gboolean confidential)
{
  SafeguardDocumentInfo *self = g_object_new (SAFEGUARD_TYPE_DOCUMENT_INFO, NULL);

  self->name = g_strdup (name);
  self->title = g_strdup (title);
  self->to = g_strdup (to);
  self->to_name = g_strdup (to_name);
  self->confidential = confidential;

  return self;
}

void
safeguard_document_info_write (gpointer info, SafeguardJson *json)
{
  const SafeguardDocumentInfo *self = info;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "name", self->name);
  safeguard_json_add_text (json, "title", self->title);
  safeguard_json_add_text (json, "to", self->to);
  safeguard_json_add_text (json, "to_name", self->to_name);
  safeguard_json_add_boolean (json, "confidential", self->confidential);
  safeguard_json_end_object (json);
}

/**
 * safeguard_document_info_get_name:
 * @self: a document
 *
 * Gets the name to pass to [method@AreaRecord.document], such as `information-request`.
 *
 * Returns: (transfer none): the name
 *
 * Since: 1.3
 */
const char *
safeguard_document_info_get_name (SafeguardDocumentInfo *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->name;
}

/**
 * safeguard_document_info_get_title:
 * @self: a document
 *
 * Gets the title to show to people, such as "Minutes".
 *
 * Returns: (transfer none): the title
 *
 * Since: 1.3
 */
const char *
safeguard_document_info_get_title (SafeguardDocumentInfo *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->title;
}

/**
 * safeguard_document_info_get_to:
 * @self: a document
 *
 * Gets the id of the agency that the document is addressed to. Pass it as `to`.
 *
 * Returns: (transfer none) (nullable): the id, or %NULL if it is not addressed to one agency
 *
 * Since: 1.3
 */
const char *
safeguard_document_info_get_to (SafeguardDocumentInfo *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->to;
}

/**
 * safeguard_document_info_get_to_name:
 * @self: a document
 *
 * Gets the name of the agency that the document is addressed to, to show to people.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if it is not addressed to one agency
 *
 * Since: 1.3
 */
const char *
safeguard_document_info_get_to_name (SafeguardDocumentInfo *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->to_name;
}

/**
 * safeguard_document_info_is_confidential:
 * @self: a document
 *
 * Checks whether the document may be about a case. If so, let only its owner read the file.
 *
 * Returns: %TRUE if it may be about a case
 *
 * Since: 1.3
 */
gboolean
safeguard_document_info_is_confidential (SafeguardDocumentInfo *self)
{
  g_return_val_if_fail (IS_USABLE (self), TRUE);

  return self->confidential;
}
