/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-finding-message-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-finding-equal-private.h"
#include "safeguard-index-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"

#include <string.h>

/**
 * SafeguardFinding:
 *
 * One conclusion of a ruling: a stable code, what it asks of the reader, a
 * sentence, the arguments in that sentence, the facts it used and the
 * documents it comes from.
 *
 * The sentence is filled in from a registry, never composed, so that it can be
 * translated from the code and the arguments alone. A finding is immutable,
 * may be shared between threads, and names facts and roles, never persons.
 *
 * Since: 1.0
 */
struct _SafeguardFinding
{
  GObject parent_instance;

  const SafeguardFindingEntry *entry;
  char *message;    /* NULL until it is read */
  char **arguments; /* names and texts by turns, in one block */
  char **facts;
  char *event; /* the id of the event that it is about; or NULL */
  GListModel *citations;
  gboolean is_provisional;
};

G_DEFINE_FINAL_TYPE (SafeguardFinding, safeguard_finding, G_TYPE_OBJECT)

G_DEFINE_ENUM_TYPE (SafeguardFindingSeverity,
                    safeguard_finding_severity,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_FINDING_SEVERITY_INFORMATION, "information"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_FINDING_SEVERITY_ADVICE, "advice"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_FINDING_SEVERITY_BREACH, "breach"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_FINDING_SEVERITY_DUTY, "duty"))

static const SafeguardFindingEntry registry[] = {
#define FINDING(code, severity, text) {code, SAFEGUARD_FINDING_SEVERITY_##severity, text},
#include "safeguard-finding-registry.def"
#undef FINDING
};

static void
safeguard_finding_finalize (GObject *object)
{
  SafeguardFinding *self = SAFEGUARD_FINDING (object);

  g_free (self->message);
  g_free (self->arguments);
  g_free (self->event);
  g_strfreev (self->facts);
  g_clear_object (&self->citations);

  G_OBJECT_CLASS (safeguard_finding_parent_class)->finalize (object);
}

static void
safeguard_finding_class_init (SafeguardFindingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_finding_finalize;
}

static void
safeguard_finding_init (SafeguardFinding *self)
{
  self->entry = &registry[0];
}

const SafeguardFindingEntry *
safeguard_finding_registry (gsize *n_entries)
{
  *n_entries = G_N_ELEMENTS (registry);
  return registry;
}

static const SafeguardFindingEntry *
lookup (const char *code)
{
  static gsize index;
  int place = safeguard_index_find_in (&index, registry, sizeof registry[0],
                                       G_N_ELEMENTS (registry), code);

  g_return_val_if_fail (place != SAFEGUARD_NOWHERE, &registry[0]);

  return &registry[place];
}

SafeguardFinding *
safeguard_finding_new (const char *code, GListModel *citations, const char *const *facts, ...)
{
  static const char *const no_facts[] = {NULL};
  SafeguardFinding *self = g_object_new (SAFEGUARD_TYPE_FINDING, NULL);
  const char *first;
  va_list args;

  va_start (args, facts);
  first = va_arg (args, const char *);
  self->arguments = safeguard_template_arguments (first, args);
  va_end (args);
  self->entry = lookup (code);
  self->facts = g_strdupv ((char **)(facts != NULL ? facts : no_facts));
  self->citations = citations != NULL ? g_object_ref (citations)
                                      : safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);

  return self;
}

SafeguardFinding *
safeguard_finding_about (const char *event, SafeguardFinding *self)
{
  self->event = g_strdup (event);

  return self;
}

SafeguardFinding *
safeguard_finding_take_message (SafeguardFinding *self, char *message)
{
  g_free (self->message);
  self->message = message;

  return self;
}

void
safeguard_finding_make_provisional (SafeguardFinding *self)
{
  g_autofree char *message = g_strdup (safeguard_finding_get_message (self));

  g_free (self->message);
  self->message = safeguard_phrase_fill ("note-not-confirmed", "message", message, (char *)NULL);
  self->is_provisional = TRUE;
}

/**
 * safeguard_finding_get_code:
 * @self: a finding
 *
 * Gets what kind of conclusion this is.
 *
 * Returns: (transfer none): a stable code, such as "immediate-danger"
 *
 * Since: 1.0
 */
const char *
safeguard_finding_get_code (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), NULL);

  return self->entry->code;
}

/**
 * safeguard_finding_get_severity:
 * @self: a finding
 *
 * Gets what the finding asks of its reader.
 *
 * Returns: the severity
 *
 * Since: 1.0
 */
SafeguardFindingSeverity
safeguard_finding_get_severity (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), SAFEGUARD_FINDING_SEVERITY_INFORMATION);

  /* A suggestion binds nobody. */
  if ((self->entry->severity == SAFEGUARD_FINDING_SEVERITY_BREACH
       || self->entry->severity == SAFEGUARD_FINDING_SEVERITY_DUTY)
      && safeguard_citations_get_basis (self->citations, SAFEGUARD_BASIS_LOCAL)
             == SAFEGUARD_BASIS_MODEL)
    return SAFEGUARD_FINDING_SEVERITY_ADVICE;

  return self->entry->severity;
}

/**
 * safeguard_finding_get_message:
 * @self: a finding
 *
 * Gets the conclusion in a sentence.
 *
 * Returns: (transfer none): the sentence, in English
 *
 * Since: 1.0
 */
const char *
safeguard_finding_get_message (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), NULL);

  /* Threads that ask at once each make the message, and the first one is kept. */
  if (self->arguments != NULL && g_atomic_pointer_get (&self->message) == NULL)
    {
      char *message = safeguard_template_fill (self->entry->template_text,
                                               (const char *const *)self->arguments);

      if (!g_atomic_pointer_compare_and_exchange (&self->message, NULL, message))
        g_free (message);
    }

  return g_atomic_pointer_get (&self->message);
}

/**
 * safeguard_finding_get_arguments:
 * @self: a finding
 *
 * Gets what was filled into the sentence, for a translation of it.
 *
 * Returns: (transfer full): a `a{sv}` from argument names to texts
 *
 * Since: 1.0
 */
GVariant *
safeguard_finding_get_arguments (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), NULL);

  GVariantBuilder arguments;

  g_variant_builder_init (&arguments, G_VARIANT_TYPE_VARDICT);
  for (char **pair = self->arguments; pair != NULL && *pair != NULL; pair += 2)
    g_variant_builder_add (&arguments, "{sv}", pair[0], g_variant_new_string (pair[1]));

  return g_variant_ref_sink (g_variant_builder_end (&arguments));
}

/**
 * safeguard_finding_get_facts:
 * @self: a finding
 *
 * Gets the facts that the conclusion used.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids of the facts;
 *   empty if it used none
 *
 * Since: 1.0
 */
const char *const *
safeguard_finding_get_facts (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), NULL);

  return (const char *const *)self->facts;
}

/**
 * safeguard_finding_get_citations:
 * @self: a finding
 *
 * Gets the documents that the conclusion comes from.
 *
 * Returns: (transfer none): a list of [class@Citation]
 *
 * Since: 1.0
 */
GListModel *
safeguard_finding_get_citations (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), NULL);

  return self->citations;
}

/**
 * safeguard_finding_is_verified:
 * @self: a finding
 *
 * Tells whether somebody on the project has read every source of the finding.
 *
 * Returns: %FALSE if one of its citations is unverified
 *
 * Since: 1.0
 */
gboolean
safeguard_finding_is_verified (SafeguardFinding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FINDING (self), FALSE);

  if (self->is_provisional)
    return FALSE;

  guint n = g_list_model_get_n_items (self->citations);

  for (guint i = 0; i < n; i++)
    if (!safeguard_citation_is_verified (safeguard_list_peek (self->citations, i)))
      return FALSE;

  return TRUE;
}

static void
write_arguments (SafeguardFinding *self, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  for (char **pair = self->arguments; *pair != NULL; pair += 2)
    safeguard_json_add_text (builder, pair[0], pair[1]);
  safeguard_json_end_object (builder);
}

static void
write_event (SafeguardFinding *self, SafeguardJson *builder)
{
  const char *colon = strchr (self->entry->template_text, ':');

  g_return_if_fail (colon != NULL);

  g_autofree char *detail
      = safeguard_template_fill (colon + 1, (const char *const *)self->arguments);

  safeguard_json_add_text (builder, "event", self->event);
  safeguard_json_add_text (builder, "detail", g_strchug (detail));
}

void
safeguard_finding_write (gpointer finding, SafeguardJson *builder)
{
  SafeguardFinding *self = finding;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "code", self->entry->code);
  safeguard_json_add_nick (builder, "severity", SAFEGUARD_TYPE_FINDING_SEVERITY,
                           (int)safeguard_finding_get_severity (self));
  safeguard_json_add_text (builder, "message", safeguard_finding_get_message (self));
  if (self->event != NULL)
    write_event (self, builder);
  safeguard_json_set_name (builder, "args");
  write_arguments (self, builder);
  safeguard_json_add_texts (builder, "facts", (const char *const *)self->facts);
  safeguard_json_add_boolean (builder, "verified", safeguard_finding_is_verified (self));
  if (g_list_model_get_n_items (self->citations) > 0)
    safeguard_basis_write (safeguard_citation_get_basis (safeguard_list_peek (self->citations, 0)),
                           builder);
  safeguard_json_add_list (builder, "citations", self->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_finding_equal (gconstpointer a, gconstpointer b)
{
  const SafeguardFinding *one = a, *other = b;

  return one->entry == other->entry
         && g_strv_equal ((const char *const *)one->arguments,
                          (const char *const *)other->arguments);
}

gboolean
safeguard_finding_is_danger (SafeguardFinding *self)
{
  return g_str_equal (safeguard_finding_get_code (self), "immediate-danger");
}
