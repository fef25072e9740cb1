/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes the model arrangements, an expired edition or a short pack an area's own rules. */
#include "safeguard-adoption-private.h"

#include <string.h>

#include "safeguard-additions-private.h"
#include "safeguard-adopts-private.h"
#include "safeguard-document-private.h"
#include "safeguard-former-text-private.h"
#include "safeguard-model-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-short-private.h"
#include "safeguard-unconfirmed-private.h"

#define ADOPTED "-adopted"

static SafeguardPack *
find_adopter (const SafeguardLayers *layers, const char *key)
{
  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    if (safeguard_adopts_get (safeguard_layers_get_pack (layers, i), key) != NULL)
      return safeguard_layers_get_pack (layers, i);

  return NULL;
}

/* --- an expired edition */

/* A re-adopted edition gives way to today's national duties, just as an expired one does. */
static SafeguardPack *
renew (const SafeguardLayers *layers, guint layer)
{
  g_autoptr (GPtrArray) packs = g_ptr_array_new ();
  GPtrArray *ended = g_ptr_array_new ();

  for (guint i = 0; i <= layer; i++)
    g_ptr_array_add (packs, safeguard_layers_get_pack (layers, i));
  g_ptr_array_add (ended, safeguard_layers_get_pack (layers, layer));

  g_autoptr (SafeguardLayers) expired = safeguard_layers_new (
      safeguard_layers_get_area (layers), safeguard_layers_get_on (layers), packs,
      safeguard_layers_get_missing (layers), safeguard_layers_get_known (layers));

  safeguard_layers_take_ended (expired, ended);
  safeguard_layers_lapse (expired);

  return safeguard_pack_with_basis (safeguard_layers_get_pack (expired, layer),
                                    SAFEGUARD_BASIS_LOCAL);
}

static void
adopt_edition (SafeguardLayers *layers)
{
  const SafeguardPack *adopter = find_adopter (layers, "edition");

  for (guint i = 0; adopter != NULL && i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (g_str_equal (safeguard_pack_get_id (pack),
                       safeguard_adopts_get (adopter, "edition")->text)
          && safeguard_last_day_of (pack) < safeguard_layers_get_on (layers))
        safeguard_layers_replace_pack (layers, i, renew (layers, i));
    }
}

/* --- a short pack */

/* An area's own edition brings the short packs that go with it, such as its region's. */
static void
confirm_short_packs (SafeguardLayers *layers, const char *edition)
{
  const char *const *ids = safeguard_layers_get_ids (layers);
  gboolean is_own = FALSE;

  for (guint i = 0; ids[i] != NULL; i++)
    is_own |= g_str_equal (ids[i], edition)
              && safeguard_pack_is_for_area (safeguard_layers_get_pack (layers, i),
                                             safeguard_layers_get_area (layers));
  for (guint i = 0; ids[i] != NULL; i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_is_unconfirmed (pack) && (is_own || g_str_equal (ids[i], edition)))
        safeguard_layers_replace_pack (layers, i, safeguard_pack_confirm (pack));
    }
}

/* --- the model */

static SafeguardNode *
copy_without_proposed (SafeguardDocument *document,
                       const SafeguardNode *node,
                       const SafeguardNode *parent)
{
  SafeguardNode *made = safeguard_document_add_node (document);
  const SafeguardNode **link = &made->first;

  *made = *node;
  made->document = document;
  made->parent = parent;
  made->first = made->next = NULL;
  made->n_children = 0;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (g_strcmp0 (child->key, "proposed") != 0)
      {
        SafeguardNode *next = copy_without_proposed (document, child, made);

        *link = next;
        link = &next->next;
        made->n_children++;
      }

  return made;
}

static void
set_text (SafeguardDocument *document, const char *path, const char *text)
{
  SafeguardNode *node = (SafeguardNode *)safeguard_node_find_rule_path (document->root, path);

  node->text = safeguard_document_keep_text (document, text, strlen (text));
}

/* The copy has a document of its own, because a citation takes its basis from the pack whose
 * document it is in. */
static SafeguardPack *
copy_as_adopted (SafeguardPack *model, const SafeguardPack *adopter, SafeguardIssueLog *log)
{
  g_autofree char *id = g_strconcat (safeguard_pack_get_id (model), ADOPTED, NULL);
  g_autofree char *title = g_strdup_printf ("The %s model arrangements, adopted by %s",
                                            safeguard_adopts_get (adopter, "model")->text,
                                            safeguard_adopts_get (adopter, "by")->text);
  g_autoptr (SafeguardDocument) document = safeguard_document_new (g_intern_string (id));

  document->root = copy_without_proposed (document, safeguard_pack_get_root (model), NULL);
  set_text (document, "id", id);
  set_text (document, "title", title);
  set_text (document, "sources/model/title", title);
  set_text (document, "status/reading", title);

  return safeguard_pack_read_document (document, log);
}

static SafeguardPack *
find_model (const SafeguardPack *adopter, const SafeguardModels *models, SafeguardIssueLog *log)
{
  const SafeguardNode *named = safeguard_adopts_get (adopter, "model");
  SafeguardPack *model;
  gint64 year = 0;

  safeguard_node_as_integer (named, 0, G_MAXINT, log, &year);
  model = models->get ((guint)year);
  if (model == NULL)
    {
      g_autofree char *remedy = g_strdup_printf ("Use 'model: %u'.", models->latest);

      safeguard_node_complain_with_remedy (named, log, SAFEGUARD_ERROR_WRONG_VALUE, remedy,
                                           "this version of libsafeguard has no model for %u",
                                           (guint)year);
      return NULL;
    }
  if (safeguard_pack_get_from (adopter) >= safeguard_pack_get_from (model))
    return model;

  g_autofree char *first = safeguard_day_number_to_iso (safeguard_pack_get_from (model));

  safeguard_node_complain_with_remedy (
      safeguard_pack_find (adopter, "in-force.from"), log, SAFEGUARD_ERROR_OUT_OF_RANGE,
      "Give that date or a later one.", "the model only applies from %s", first);
  return NULL;
}

/* `policy check` makes further layers from ones that are complete. */
static gboolean
is_complete (const SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (g_str_equal (safeguard_pack_get_area (pack), "model")
          && g_str_has_suffix (safeguard_pack_get_id (pack), ADOPTED))
        return TRUE;
    }

  return FALSE;
}

void
safeguard_adoption_apply (SafeguardLayers *layers,
                          const SafeguardModels *models,
                          SafeguardIssueLog *log)
{
  if (is_complete (layers))
    return;

  adopt_edition (layers);
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *edition
          = safeguard_adopts_get (safeguard_layers_get_pack (layers, i), "edition");

      if (edition != NULL)
        confirm_short_packs (layers, edition->text);
    }

  safeguard_former_text_restore (layers);

  g_autoptr (GPtrArray) additions = safeguard_additions_take (layers, models, log);
  const SafeguardPack *adopter = find_adopter (layers, "model");
  SafeguardPack *model = adopter != NULL ? find_model (adopter, models, log) : NULL;
  const SafeguardNode *except = model != NULL ? safeguard_adopts_get (adopter, "except") : NULL;
  g_autoptr (SafeguardPack) copy = model != NULL ? copy_as_adopted (model, adopter, log) : NULL;
  SafeguardAmendment *adopted = copy != NULL ? safeguard_amendment_new (copy) : NULL;
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));
  if (copy != NULL)
    g_ptr_array_add (kin, safeguard_pack_ref (copy));
  if (adopted != NULL && except != NULL)
    safeguard_adoption_leave_out (adopted, except, log);
  safeguard_short_expand (layers, adopted, models, kin, log);
  if (adopted != NULL)
    {
      g_autoptr (SafeguardPack) adjusted = safeguard_amendment_end (adopted, kin);

      safeguard_model_add (layers, adjusted);
    }
  if (safeguard_layers_wants_model (layers) && (model == NULL || except != NULL))
    safeguard_model_add (layers, model != NULL ? model : models->get (models->latest));
  safeguard_additions_merge (additions, layers, models, log);
}
