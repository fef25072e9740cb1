/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a text from the records may be published. */
#include "safeguard-report-labels-private.h"

#include <string.h>

#include "safeguard-report-stored-private.h"
#include "safeguard-office-words-private.h"
#include "safeguard-partner-ids-private.h"
#include "safeguard-policy-private.h"

/* --- names in the packs */

/* Packs write "the Executive" where records have "Executive". (transfer full) */
static char *
to_name_key (const char *text)
{
  g_autofree char *folded = safeguard_office_fold (text);

  return g_strdup (g_str_has_prefix (folded, "the ") ? folded + strlen ("the ") : folded);
}

static void
learn_entries (SafeguardYearlyReport *self, const SafeguardNode *entries)
{
  SAFEGUARD_NODE_FOREACH (entry, entries)
    {
      const SafeguardNode *name
          = entry->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (entry, "name") : NULL;

      if (name != NULL && name->kind == SAFEGUARD_NODE_SCALAR)
        g_hash_table_add (self->pack_names, to_name_key (name->text));
    }
}

void
safeguard_report_learn_names (SafeguardYearlyReport *self, SafeguardPolicy *policy)
{
  static const char *const places[][2] = {{"actors"},
                                          {"priorities"},
                                          {"governance", "bodies"},
                                          {"governance", "seats"},
                                          {"funding", "headings"},
                                          {"funding", "contributors"}};
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  const SafeguardNode *council = safeguard_layers_get (layers, SAFEGUARD_PACK_FIRST_COUNCIL, NULL);

  if (council != NULL && council->text != NULL)
    g_hash_table_add (self->pack_names, to_name_key (council->text));
  /* A name that is from no file is from a pack. */
  if (self->records != NULL && self->records->partnership != NULL
      && self->records->partnership_file == NULL && self->records->counted->len > 0)
    g_hash_table_add (self->pack_names, to_name_key (self->records->partnership));
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    for (guint j = 0; j < G_N_ELEMENTS (places); j++)
      {
        const SafeguardNode *node
            = safeguard_pack_find (safeguard_layers_get_pack (layers, i), places[j][0]);

        if (node != NULL && places[j][1] != NULL)
          node = node->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (node, places[j][1]) : NULL;
        learn_entries (self, node);
      }
}

/* --- one label */

SafeguardLabelKind
safeguard_label_kind_of_column (const char *id)
{
  static const struct
  {
    const char *id;
    SafeguardLabelKind kind;
  } columns[] = {
      {"what", SAFEGUARD_LABEL_OWN},        {"item", SAFEGUARD_LABEL_OWN},
      {"state", SAFEGUARD_LABEL_OWN},       {"agency", SAFEGUARD_LABEL_AGENCY},
      {"group", SAFEGUARD_LABEL_GROUP},     {"priority", SAFEGUARD_LABEL_TOPIC},
      {"theme", SAFEGUARD_LABEL_TOPIC},     {"course", SAFEGUARD_LABEL_TOPIC},
      {"indicator", SAFEGUARD_LABEL_TOPIC}, {"purpose", SAFEGUARD_LABEL_PURPOSE},
      {"source", SAFEGUARD_LABEL_SOURCE},   {"how", SAFEGUARD_LABEL_METHOD},
      {"provisional", SAFEGUARD_LABEL_OWN}, {"checked", SAFEGUARD_LABEL_OWN},
      {"change", SAFEGUARD_LABEL_OWN},      {"caveat", SAFEGUARD_LABEL_OWN},
  };

  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    if (strcmp (columns[i].id, id) == 0)
      return columns[i].kind;

  return SAFEGUARD_LABEL_PROSE;
}

static const SafeguardYearApproval *
find_approval (const SafeguardYearlyReport *self, const char *text)
{
  if (self->records == NULL || g_hash_table_size (self->records->approvals) == 0)
    return NULL;

  g_autofree char *key = safeguard_office_fold (text);

  return g_hash_table_lookup (self->records->approvals, key);
}

static gboolean
is_recognised (const SafeguardYearlyReport *self, SafeguardLabelKind kind, const char *text)
{
  g_autofree char *key = kind != SAFEGUARD_LABEL_PROSE ? to_name_key (text) : NULL;

  return (key != NULL && self->pack_names != NULL && g_hash_table_contains (self->pack_names, key))
         || safeguard_vocabulary_covers (kind, text);
}

SafeguardLabel
safeguard_report_decide_label (const SafeguardYearlyReport *self,
                               SafeguardLabelKind kind,
                               const char *text)
{
  if (text == NULL || kind == SAFEGUARD_LABEL_OWN
      || safeguard_vocabulary_covers (SAFEGUARD_LABEL_OWN, text))
    return (SafeguardLabel){SAFEGUARD_LABEL_IS_OWN, text};

  const SafeguardYearApproval *approval = find_approval (self, text);
  const char *shown = approval != NULL && approval->instead != NULL ? approval->instead : text;

  /* The second defence: not even an approval publishes the reference of an incident. */
  if (safeguard_incident_names_are_in (self->incident_names, shown))
    return (SafeguardLabel){SAFEGUARD_LABEL_IS_INCIDENT};
  if (approval != NULL)
    return approval->is_approved ? (SafeguardLabel){SAFEGUARD_LABEL_IS_APPROVED, shown}
                                 : (SafeguardLabel){SAFEGUARD_LABEL_IS_DECLINED};

  return is_recognised (self, kind, text) ? (SafeguardLabel){SAFEGUARD_LABEL_IS_RECOGNISED, text}
                                          : (SafeguardLabel){SAFEGUARD_LABEL_IS_WITHHELD};
}

/* Indicators, audit standards and quotations cannot be added up. Nor can priorities that were
 * picked out one by one for their slow progress: their "Other" would not be that of the full table.
 */
gboolean
safeguard_report_omits_private_rows (const SafeguardListing *listing)
{
  const char *first = g_array_index (listing->columns, SafeguardListingColumn, 0).id;

  return strcmp (first, "indicator") == 0 || strcmp (listing->id, "little_progress") == 0
         || g_str_has_prefix (listing->id, SAFEGUARD_REPORT_AUDIT_GRADES)
         || safeguard_label_kind_of_column (first) == SAFEGUARD_LABEL_PROSE;
}

char *
safeguard_label_to_approval (const char *text)
{
  g_autofree char *one_line = g_strdelimit (g_strdup (text), "\r\n\t", ' ');

  return g_strdup_printf ("publish %s = yes", one_line);
}
