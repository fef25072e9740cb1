/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the `adopts` key of an overlay. */
#include "safeguard-adopts-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-node-remedy-private.h"

const SafeguardNode *
safeguard_adopts_get (const SafeguardPack *pack, const char *key)
{
  return safeguard_pack_is_overlay (pack)
             ? safeguard_node_get (safeguard_pack_find (pack, "adopts"), key)
             : NULL;
}

void
safeguard_adopts_check (const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *adopts = safeguard_node_get (root, "adopts");
  const SafeguardNode *model = safeguard_node_get (adopts, "model");
  const SafeguardNode *edition = safeguard_node_get (adopts, "edition");
  const SafeguardNode *except = safeguard_node_get (adopts, "except");
  gint64 year;

  if (adopts == NULL || !safeguard_node_refuse_keys (adopts, safeguard_pack_adopts_keys, log))
    return;

  if (safeguard_node_get (root, "overlays") == NULL || safeguard_node_get (root, "beside") != NULL)
    safeguard_node_complain_with_remedy (
        adopts, log, SAFEGUARD_ERROR_WRONG_VALUE,
        "Name the area with 'overlays', and leave out 'area' and 'beside'.",
        "only a partnership's overlay can adopt rules");
  /* One council's edition would give the others the wrong contacts. */
  else if (edition != NULL && safeguard_node_get (root, "overlays")->n_children > 1)
    safeguard_node_complain_with_remedy (
        edition, log, SAFEGUARD_ERROR_WRONG_VALUE,
        "Adopt it in a separate overlay for that council.",
        "an overlay for several councils cannot adopt one council's edition");
  if (model == NULL && edition == NULL)
    safeguard_node_complain_with_remedy (adopts, log, SAFEGUARD_ERROR_MISSING_KEY,
                                         "Give 'model', 'edition' or both.", "nothing is adopted");
  else if (model == NULL && except != NULL)
    safeguard_node_complain_with_remedy (
        except, log, SAFEGUARD_ERROR_WRONG_VALUE, "Add 'model', or remove 'except'.",
        "'except' lists parts of the model, but the model is not adopted");
  safeguard_node_as_integer (model, 0, G_MAXINT, log, &year);
  safeguard_node_as_id (edition, log);
  safeguard_node_require_text (adopts, "by", log);
  g_free (safeguard_node_as_texts (except, log));
}

SafeguardPack *
safeguard_adopts_find (const SafeguardEditions *editions,
                       const char *area,
                       SafeguardDayNumber day,
                       const char *key)
{
  const GPtrArray *overlays = safeguard_editions_get_overlays (editions, area);

  for (guint i = overlays->len; i-- > 0;)
    {
      SafeguardPack *overlay = g_ptr_array_index (overlays, i);

      if (safeguard_pack_get_from (overlay) <= day && day <= safeguard_last_day_of (overlay)
          && safeguard_adopts_get (overlay, key) != NULL)
        return overlay;
    }

  return NULL;
}

SafeguardPack *
safeguard_adopts_find_edition (const SafeguardEditions *editions,
                               const SafeguardPack *overlay,
                               GError **error)
{
  const SafeguardNode *named = safeguard_adopts_get (overlay, "edition");
  const GPtrArray *own = safeguard_editions_get_of (editions, safeguard_pack_get_area (overlay));
  SafeguardPlace place = {safeguard_document_get_name (named->document), named->line, named->column,
                          "adopts.edition"};
  SafeguardPack *region = safeguard_editions_find (editions, named->text);
  const char *latest = NULL;

  /* Another council's pack would give the wrong contacts, but a region's has none. */
  if (region != NULL && safeguard_pack_find (region, "x-regional") != NULL)
    return region;
  for (guint i = 0; i < own->len; i++)
    {
      SafeguardPack *edition = g_ptr_array_index (own, i);

      if (safeguard_pack_get_from (edition) > safeguard_pack_get_from (overlay))
        continue;
      latest = safeguard_pack_get_id (edition);
      if (g_str_equal (latest, named->text))
        return edition;
    }
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EDITION, &place, latest,
                       "libsafeguard does not include an earlier edition '%.60s' for %s",
                       named->text, safeguard_pack_get_area (overlay));

  return NULL;
}

SafeguardDayNumber
safeguard_adopts_find_start (const SafeguardEditions *editions,
                             const char *area,
                             SafeguardDayNumber day)
{
  const GPtrArray *overlays = safeguard_editions_get_overlays (editions, area);
  SafeguardDayNumber first = 0;

  for (guint i = 0; i < overlays->len; i++)
    {
      const SafeguardPack *overlay = g_ptr_array_index (overlays, i);
      SafeguardDayNumber from = safeguard_pack_get_from (overlay);

      if (from > day && (first == 0 || from < first)
          && safeguard_adopts_get (overlay, "by") != NULL)
        first = from;
    }

  return first;
}
