/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-citation-private.h"

#include <string.h>

#include "safeguard-citation-label-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-citation-unconfirmed-private.h"

/**
 * SafeguardCitation:
 *
 * Where a rule comes from: the published document, the section, and where
 * there is one the paragraph, the page and the address.
 *
 * What nobody on the project has read is not verified, and every ruling that
 * rests on it says so. A citation is immutable and may be shared between
 * threads.
 *
 * Since: 1.0
 */
struct _SafeguardCitation
{
  GObject parent_instance;

  char *texts; /* all that follow, one after the other: a policy has hundreds of citations */
  const char *edition;
  const char *source;
  const char *document;
  const char *section;
  const char *paragraph;
  const char *page;
  const char *url;
  const char *decides;
  const char *replaces;
  char *label;       /* made when it is first written */
  char *unconfirmed; /* the document with its year, or NULL */
  gboolean verified, is_outline;
  SafeguardBasis basis;
};

G_DEFINE_FINAL_TYPE (SafeguardCitation, safeguard_citation, G_TYPE_OBJECT)

static void
safeguard_citation_finalize (GObject *object)
{
  SafeguardCitation *self = SAFEGUARD_CITATION (object);

  g_free (self->texts);
  g_free (self->label);
  g_free (self->unconfirmed);

  G_OBJECT_CLASS (safeguard_citation_parent_class)->finalize (object);
}

static void
safeguard_citation_class_init (SafeguardCitationClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_citation_finalize;
}

static void
safeguard_citation_init (SafeguardCitation *self)
{
}

SafeguardCitation *
safeguard_citation_new (const SafeguardCitationFields *fields)
{
  SafeguardCitation *self = g_object_new (SAFEGUARD_TYPE_CITATION, NULL);
  const struct
  {
    const char *from;
    const char **to;
  } texts[] = {
      {fields->edition, &self->edition},
      {fields->source, &self->source},
      {fields->document, &self->document},
      {fields->section, &self->section},
      {fields->paragraph, &self->paragraph},
      {fields->page, &self->page},
      {fields->url, &self->url},
      {fields->decides, &self->decides},
      {fields->replaces, &self->replaces},
  };
  gsize length = 0;

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    length += texts[i].from != NULL ? strlen (texts[i].from) + 1 : 0;

  char *at = self->texts = g_malloc (length);
  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i].from != NULL)
      {
        *texts[i].to = at;
        at = g_stpcpy (at, texts[i].from) + 1;
      }
  self->verified = fields->verified;
  self->basis = fields->basis;

  return self;
}

const char *
safeguard_citation_peek_decides (SafeguardCitation *self)
{
  return self->decides;
}

const char *
safeguard_citation_peek_replaces (SafeguardCitation *self)
{
  return self->replaces;
}

/**
 * safeguard_citation_get_document:
 * @self: a citation
 *
 * Gets the title of the document.
 *
 * Returns: (transfer none): the title
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_document (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->document;
}

/**
 * safeguard_citation_get_source:
 * @self: a citation
 *
 * Gets the name under which the policy pack lists the document.
 *
 * Returns: (transfer none): the name, such as "arrangements"
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_source (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->source;
}

/**
 * safeguard_citation_get_edition:
 * @self: a citation
 *
 * Gets the id of the policy pack that has the rule.
 *
 * Returns: (transfer none): the id, such as "stockport-2019"
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_edition (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->edition;
}

/**
 * safeguard_citation_get_section:
 * @self: a citation
 *
 * Gets the section or heading of the document.
 *
 * Returns: (transfer none) (nullable): the section, or %NULL if the whole
 *   document is meant
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_section (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->section;
}

/**
 * safeguard_citation_get_paragraph:
 * @self: a citation
 *
 * Gets the paragraph within the section.
 *
 * Returns: (transfer none) (nullable): the paragraph, or %NULL if the source
 *   has none
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_paragraph (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->paragraph;
}

/**
 * safeguard_citation_get_page:
 * @self: a citation
 *
 * Gets the printed page.
 *
 * Returns: (transfer none) (nullable): the page, or %NULL if it is not known
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_page (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->page;
}

/**
 * safeguard_citation_get_url:
 * @self: a citation
 *
 * Gets the address at which the document is published.
 *
 * Returns: (transfer none) (nullable): the address, or %NULL if it is not known
 *
 * Since: 1.0
 */
const char *
safeguard_citation_get_url (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  return self->url;
}

/**
 * safeguard_citation_is_verified:
 * @self: a citation
 *
 * Tells whether somebody on the project has read the source for this rule.
 *
 * Returns: %FALSE if nobody has
 *
 * Since: 1.0
 */
gboolean
safeguard_citation_is_verified (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), FALSE);

  return self->verified;
}

static void
append_number (GString *text, const char *unit, const char *number)
{
  gboolean is_plural = strstr (number, " to ") != NULL || strstr (number, " and ") != NULL;

  g_string_append (g_string_append (text, ", "), unit);
  g_string_append (g_string_append (text, is_plural ? "s " : " "), number);
}

char *
safeguard_citation_to_label (SafeguardCitation *self, gboolean brief)
{
  GString *text = g_string_new (self->document);

  if (self->section != NULL)
    g_string_append (g_string_append (text, ", "), self->section);
  if (self->section != NULL && brief)
    return g_string_free (text, FALSE);
  /* Some documents have headings instead of paragraph numbers. */
  if (self->paragraph != NULL && g_ascii_isdigit (*self->paragraph))
    append_number (text, "paragraph", self->paragraph);
  else if (self->paragraph != NULL)
    g_string_append_printf (text, ", %s", self->paragraph);
  if (self->page != NULL)
    append_number (text, "page", self->page);

  return g_string_free (text, FALSE);
}

/**
 * safeguard_citation_to_text:
 * @self: a citation
 *
 * Writes the citation as a reader expects it, with "(unverified)" where nobody
 * has read the source.
 *
 * Returns: (transfer full): the text, in one line
 *
 * Since: 1.0
 */
char *
safeguard_citation_to_text (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), NULL);

  g_autofree char *label = safeguard_citation_to_label (self, FALSE);

  return g_strconcat (label, self->verified ? "" : " (unverified)", NULL);
}

void
safeguard_citation_write (gpointer citation, SafeguardJson *builder)
{
  SafeguardCitation *self = citation;

  if (g_once_init_enter (&self->label))
    g_once_init_leave (&self->label, safeguard_citation_to_label (self, FALSE));
  safeguard_json_begin_object (builder);
  safeguard_json_add_optional_text (builder, "document", self->document);
  safeguard_json_add_optional_text (builder, "section", self->section);
  safeguard_json_add_optional_text (builder, "paragraph", self->paragraph);
  safeguard_json_add_optional_text (builder, "page", self->page);
  safeguard_json_add_optional_text (builder, "label", self->label);
  safeguard_json_add_optional_text (builder, "url", self->url);
  safeguard_json_add_optional_text (builder, "source", self->source);
  safeguard_json_add_optional_text (builder, "edition", self->edition);
  safeguard_json_add_boolean (builder, "verified", self->verified);
  safeguard_basis_write (self->basis, builder);
  safeguard_json_end_object (builder);
}

G_DEFINE_ENUM_TYPE (SafeguardBasis,
                    safeguard_basis,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BASIS_LAW, "law"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BASIS_GUIDANCE, "guidance"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BASIS_LOCAL, "local"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BASIS_EXPIRED, "expired"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BASIS_MODEL, "model"))

/**
 * safeguard_citation_get_basis:
 * @self: a citation
 *
 * Gets whose rule is cited. The basis of a finding or a timescale is that of its first citation.
 *
 * Returns: the basis
 *
 * Since: 1.3
 */
SafeguardBasis
safeguard_citation_get_basis (SafeguardCitation *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CITATION (self), SAFEGUARD_BASIS_MODEL);

  return self->basis;
}

SafeguardBasis
safeguard_citations_get_basis (GListModel *citations, SafeguardBasis otherwise)
{
  const SafeguardCitation *first = citations != NULL ? safeguard_list_peek (citations, 0) : NULL;

  return first != NULL ? first->basis : otherwise;
}

void
safeguard_basis_write (SafeguardBasis basis, SafeguardJson *builder)
{
  safeguard_json_add_nick (builder, "basis", SAFEGUARD_TYPE_BASIS, (int)basis);
}

void
safeguard_citation_set_unconfirmed (SafeguardCitation *self, const char *published)
{
  const char *title = self->document != NULL ? self->document : self->source;
  g_autofree char *year = published != NULL ? g_strndup (published, 4) : g_strdup ("undated");

  self->basis = SAFEGUARD_BASIS_MODEL;
  self->unconfirmed
      = strstr (title, year) != NULL ? g_strdup (title) : g_strdup_printf ("%s (%s)", title, year);
}

const char *
safeguard_citations_peek_unconfirmed (GListModel *citations)
{
  const SafeguardCitation *first = citations != NULL ? safeguard_list_peek (citations, 0) : NULL;

  return first != NULL ? first->unconfirmed : NULL;
}

void
safeguard_citation_set_outline (SafeguardCitation *self)
{
  self->basis = SAFEGUARD_BASIS_MODEL;
  self->is_outline = TRUE;
}

gboolean
safeguard_citations_are_outline (GListModel *citations)
{
  const SafeguardCitation *first = citations != NULL ? safeguard_list_peek (citations, 0) : NULL;

  return first != NULL && first->is_outline;
}

gboolean
safeguard_citations_are_from_model (GListModel *citations)
{
  gboolean has_local_source = safeguard_citations_peek_unconfirmed (citations) != NULL
                              || safeguard_citations_are_outline (citations);

  return safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL) == SAFEGUARD_BASIS_MODEL
         && !has_local_source;
}
