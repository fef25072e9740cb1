/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-catalogue-private.h"

#include "safeguard-beside-private.h"
#include "safeguard-list-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-decides-private.h"
#include "safeguard-issue-trial-private.h"
#include "safeguard-model-left-out-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-overlay-check-private.h"
#include "safeguard-pack-check-private.h"
#include "safeguard-regional-rules-private.h"

/* The editions of the catalogue with one pack put in, in the place of the one with its id. */
static SafeguardEditions *
with_pack (SafeguardCatalogue *self, SafeguardPack *pack, SafeguardIssueLog *log)
{
  SafeguardEditions *editions
      = safeguard_editions_with (safeguard_catalogue_peek_editions (self), pack, FALSE, log);

  safeguard_editions_check_overlays (editions, safeguard_authorities_has, log);

  return editions;
}

/* The first day in force, or the day on which the last of its decisions takes effect. */
static SafeguardDayNumber
first_day (const SafeguardPack *pack)
{
  SafeguardDayNumber from = safeguard_pack_get_from (pack);
  SafeguardDayNumber to = safeguard_pack_get_to (pack);
  SafeguardDayNumber decided = safeguard_decides_get_last_day (pack);

  return decided > from && (to == 0 || decided <= to) ? decided : from;
}

/* One that lies on nothing would pass unread, and answer nobody. */
static void
check_beside (const SafeguardLayers *layers, const SafeguardPack *pack, SafeguardIssueLog *log)
{
  const SafeguardNode *node = safeguard_pack_find (pack, "beside");
  const char *beside = safeguard_node_as_id (node, log);

  if (beside == NULL)
    return;
  if (!safeguard_pack_is_overlay (pack))
    safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Use 'overlays' instead of 'area'.",
                                         "only an overlay can have 'beside'");
  else if (!g_strv_contains (safeguard_layers_get_ids (layers), safeguard_pack_get_id (pack)))
    safeguard_node_complain (
        node, log, SAFEGUARD_ERROR_MISSING_LAYER, NULL,
        "'%s' applies on this pack's start date. 'beside' requires '%s' to be the expired edition "
        "in use, and no other overlay to have levels of need",
        safeguard_layers_get_edition (layers), beside);
}

static void
check_layers (const SafeguardLayers *layers, const SafeguardPack *pack, SafeguardIssueLog *log)
{
  const char *const *missing = safeguard_layers_get_missing (layers);
  const SafeguardNode *root = safeguard_pack_get_root (pack);
  const SafeguardNode *carried = safeguard_node_get (root, "carries-over");
  const SafeguardNode *edition = safeguard_node_get (carried, "edition");

  check_beside (layers, pack, log);
  /* What an overlay's area builds on is not for the overlay to mend. */
  if (safeguard_pack_is_overlay (pack))
    return;

  for (guint i = 0; missing[i] != NULL; i++)
    if (edition != NULL && g_strcmp0 (edition->text, missing[i]) == 0)
      safeguard_node_complain (edition, log, SAFEGUARD_ERROR_MISSING_LAYER, NULL,
                               "the edition '%s' is not in the catalogue", missing[i]);
    else
      safeguard_node_complain (safeguard_node_get (root, "builds-on"), log,
                               SAFEGUARD_ERROR_MISSING_LAYER, NULL,
                               "no pack covers '%s' on this pack's start date", missing[i]);
}

/* What is under the pack, without it. */
static SafeguardLayers *
layers_below (const SafeguardLayers *layers)
{
  guint n = safeguard_layers_get_n_packs (layers) - 1;
  g_autoptr (GPtrArray) packs = g_ptr_array_new ();

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (packs, safeguard_layers_get_pack (layers, i));
  if (n == 0)
    return NULL;

  SafeguardLayers *below = safeguard_layers_new (
      safeguard_pack_get_area (g_ptr_array_index (packs, n - 1)), safeguard_layers_get_on (layers),
      packs, safeguard_layers_get_missing (layers), G_MAXINT64);
  if (safeguard_layers_get_ended (layers) != NULL)
    safeguard_layers_take_ended (
        below, g_ptr_array_copy ((GPtrArray *)safeguard_layers_get_ended (layers), NULL, NULL));

  return below;
}

static gboolean
is_same (SafeguardIssue *a, SafeguardIssue *b)
{
  return safeguard_issue_get_code (a) == safeguard_issue_get_code (b)
         && safeguard_issue_get_line (a) == safeguard_issue_get_line (b)
         && g_strcmp0 (safeguard_issue_get_source (a), safeguard_issue_get_source (b)) == 0
         && g_strcmp0 (safeguard_issue_get_path (a), safeguard_issue_get_path (b)) == 0;
}

/* A room and what looks at the pack as a whole may say the same of one place. */
static gboolean
is_told (GPtrArray *issues, SafeguardIssue *issue)
{
  for (guint i = 0; i < issues->len; i++)
    if (is_same (g_ptr_array_index (issues, i), issue)
        && strcmp (safeguard_issue_get_message (g_ptr_array_index (issues, i)),
                   safeguard_issue_get_message (issue))
               == 0)
      return TRUE;

  return FALSE;
}

static gboolean
contains (GListModel *issues, SafeguardIssue *issue)
{
  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    if (is_same (safeguard_list_peek (issues, i), issue))
      return TRUE;

  return FALSE;
}

/* What @found says of the pack @name: its own lines, all errors, and what it brings about in a
 * layer below it, such as a stage that it takes the only way to. What that layer warns of without
 * it is for the author of that layer. */
static GListModel *
leave_out_others (GListModel *found, GListModel *below, const SafeguardPack *pack, const char *name)
{
  GPtrArray *own = g_ptr_array_new ();

  for (guint i = 0; i < g_list_model_get_n_items (found); i++)
    {
      g_autoptr (SafeguardIssue) issue
          = safeguard_overlay_claim_issue (pack, safeguard_list_peek (found, i));
      const char *source = safeguard_issue_get_source (issue);

      if (is_told (own, issue))
        continue;
      if (safeguard_issue_get_severity (issue) == SAFEGUARD_ISSUE_SEVERITY_ERROR || source == NULL
          || strcmp (source, name) == 0 || !contains (below, issue))
        g_ptr_array_add (own, g_object_ref (issue));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_ISSUE, own);
}

/* Most packs of a folder stand on the same national ones, which are checked once. */
static GListModel *
check_below (SafeguardCatalogue *self, const SafeguardLayers *layers)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new_trial (TRUE);
  g_autoptr (SafeguardLayers) below = layers_below (layers);
  GListModel *complaints = below != NULL ? safeguard_catalogue_find_checked (self, below) : NULL;

  if (complaints != NULL)
    return complaints;
  if (below != NULL)
    safeguard_policy_check (safeguard_layers_ref (below), log);
  complaints = safeguard_issue_log_to_list (log);
  if (below != NULL)
    safeguard_catalogue_keep_checked (self, below, complaints);

  return complaints;
}

/* The editions, and then the overlays, of the areas below the top layer. (transfer container) */
static GPtrArray *
list_packs_below (const SafeguardEditions *editions, const SafeguardLayers *layers)
{
  g_autoptr (GPtrArray) areas = g_ptr_array_new ();
  GPtrArray *packs = g_ptr_array_new ();

  for (guint i = 0; i + 1 < safeguard_layers_get_n_packs (layers); i++)
    {
      const char *area = safeguard_pack_get_area (safeguard_layers_get_pack (layers, i));

      if (!g_ptr_array_find_with_equal_func (areas, area, g_str_equal, NULL))
        g_ptr_array_add (areas, (gpointer)area);
    }
  g_ptr_array_sort (areas, safeguard_compare_strings);
  for (guint i = 0; i < areas->len; i++)
    g_ptr_array_extend (packs, (GPtrArray *)safeguard_editions_get_of (editions, areas->pdata[i]),
                        NULL, NULL);
  for (guint i = 0; i < areas->len; i++)
    g_ptr_array_extend (packs,
                        (GPtrArray *)safeguard_editions_get_overlays (editions, areas->pdata[i]),
                        NULL, NULL);

  return packs;
}

/* What is said of the limits on a later day, where nothing was said of the same place before. */
static void
add_looser (SafeguardLayers *layers, SafeguardIssueLog *log)
{
  g_autoptr (SafeguardIssueLog) later = safeguard_issue_log_new (TRUE);
  g_autoptr (GListModel) before = safeguard_issue_log_to_list (log);

  safeguard_policy_check_limits (layers, later);

  g_autoptr (GListModel) found = safeguard_issue_log_to_list (later);

  for (guint i = 0; i < g_list_model_get_n_items (found); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (found, i);
      SafeguardError code = safeguard_issue_get_code (issue);

      if ((code == SAFEGUARD_ERROR_LOOSER_TIMESCALE
           || code == SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE)
          && !contains (before, issue))
        safeguard_issue_log_add_issue (log, issue);
    }
}

/* The limits against those of each edition below that comes into force while the pack holds. */
static void
check_later_days (SafeguardCatalogue *self,
                  const SafeguardEditions *editions,
                  SafeguardPack *pack,
                  const SafeguardLayers *first,
                  SafeguardIssueLog *log)
{
  SafeguardDayNumber to = safeguard_pack_get_to (pack);

  if (safeguard_node_get (safeguard_pack_get_root (pack), "timescales") == NULL)
    return;

  g_autoptr (GPtrArray) below = list_packs_below (editions, first);

  for (guint i = 0; i < below->len; i++)
    {
      SafeguardDayNumber day = safeguard_pack_get_from (below->pdata[i]);
      SafeguardLayers *layers = day > safeguard_layers_get_on (first) && (to == 0 || day <= to)

                                    ? safeguard_editions_resolve_pack (editions, pack, day, NULL)
                                    : NULL;

      safeguard_regional_rules_add (self, safeguard_pack_get_area (pack), layers);
      if (layers != NULL)
        add_looser (layers, log);
    }
}

/* Returns NULL if @pack cannot be used on @day. */
static SafeguardLayers *
resolve (SafeguardCatalogue *self,
         const SafeguardEditions *editions,
         const SafeguardPack *pack,
         SafeguardDayNumber day,
         gboolean with_model)
{
  SafeguardLayers *layers = safeguard_editions_resolve_pack (editions, pack, day, NULL);

  if (layers == NULL)
    return NULL;
  /* The model may not fit a user's copy of a national pack, which is not the fault of @pack. */
  if (with_model && !safeguard_layers_has_own_national_pack (layers))
    safeguard_bundled_model_suggest (layers);
  safeguard_regional_rules_add (self, safeguard_pack_get_area (pack), layers);

  return layers;
}

/* Takes @layers, which may be NULL. */
static gboolean
compiles (SafeguardLayers *layers, SafeguardIssueLog *log)
{
  g_autoptr (SafeguardPolicy) policy
      = layers != NULL ? safeguard_policy_compile (layers, log) : NULL;

  return policy != NULL;
}

static SafeguardDayNumber
first_day_with_model (const SafeguardPack *pack)
{
  return MAX (first_day (pack),
              safeguard_pack_get_from (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR)));
}

/* People get the model by default, so a pack has to work with it too. */
static void
check_with_model (SafeguardCatalogue *self,
                  const SafeguardEditions *editions,
                  SafeguardPack *pack,
                  SafeguardIssueLog *log)
{
  SafeguardDayNumber day = first_day_with_model (pack);
  g_autoptr (SafeguardIssueLog) with = safeguard_issue_log_new_trial (FALSE);
  g_autoptr (SafeguardIssueLog) without = safeguard_issue_log_new_trial (FALSE);

  if (day > safeguard_last_day_of (pack)
      || compiles (resolve (self, editions, pack, day, TRUE), with)
      || !compiles (resolve (self, editions, pack, day, FALSE), without))
    return;

  g_autoptr (GListModel) found = safeguard_issue_log_to_list (with);

  safeguard_node_complain_with_remedy (
      safeguard_pack_get_root (pack), log, SAFEGUARD_ERROR_WRONG_VALUE,
      "Keep the items named in the other errors, or replace the model's rule with your own.",
      "this pack does not fit the model arrangements, which the command uses by default");
  for (guint i = 0; i < g_list_model_get_n_items (found); i++)
    if (safeguard_issue_get_severity (safeguard_list_peek (found, i))
        == SAFEGUARD_ISSUE_SEVERITY_ERROR)
      safeguard_issue_log_add_issue (log, safeguard_list_peek (found, i));
}

static void
check_overlay (SafeguardCatalogue *self,
               const SafeguardEditions *editions,
               SafeguardPack *pack,
               SafeguardIssueLog *log)
{
  SafeguardDayNumber day = first_day_with_model (pack);
  g_autoptr (SafeguardLayers) layers = resolve (
      self, editions, pack, day <= safeguard_last_day_of (pack) ? day : first_day (pack), TRUE);

  if (layers != NULL)
    safeguard_overlay_check (pack, layers, log);
}

/* Gives what the layers below have wrong by themselves. */
static GListModel *
check_pack (SafeguardCatalogue *self, SafeguardPack *pack, SafeguardIssueLog *log)
{
  g_autoptr (SafeguardEditions) editions = with_pack (self, pack, log);
  const SafeguardNode *root = safeguard_pack_get_root (pack);
  SafeguardLayers *layers = NULL;
  GListModel *below;
  GError *error = NULL;

  if (safeguard_issue_log_get_n_errors (log) == 0)
    layers = safeguard_editions_resolve_pack (editions, pack, first_day (pack), &error);
  if (error != NULL)
    safeguard_issue_log_take_error (log, error);
  if (layers == NULL)
    return safeguard_list_new_empty (SAFEGUARD_TYPE_ISSUE);

  safeguard_regional_rules_add (self, safeguard_pack_get_area (pack), layers);
  below = check_below (self, layers);
  check_layers (layers, pack, log);
  g_autoptr (SafeguardLayers) kept = safeguard_layers_ref (layers);
  if (!safeguard_policy_check (layers, log))
    safeguard_node_complain (root, log, SAFEGUARD_ERROR_CHECK_INCOMPLETE, NULL,
                             "the rest of the pack was not checked, because the facts, calendar or "
                             "timescales have errors");
  if (safeguard_issue_log_get_n_errors (log) == 0)
    check_later_days (self, editions, pack, kept, log);
  safeguard_pack_check_sections (pack, log);
  safeguard_pack_check_status (pack, log);
  safeguard_pack_check_texts (root, kept, log);
  if (safeguard_issue_log_get_n_errors (log) == 0)
    safeguard_pack_check_answers (root, kept, log);
  if (safeguard_issue_log_get_n_errors (log) == 0)
    check_with_model (self, editions, pack, log);
  if (safeguard_pack_is_overlay (pack) && safeguard_pack_get_beside (pack) == NULL)
    check_overlay (self, editions, pack, log);

  return below;
}

GListModel *
safeguard_catalogue_check_text (SafeguardCatalogue *self, const SafeguardPackText *text)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new_trial (TRUE);
  g_autoptr (SafeguardPack) pack = safeguard_catalogue_read_pack (self, text, log);
  g_autoptr (GListModel) below = pack != NULL ? check_pack (self, pack, log) : NULL;
  g_autoptr (GListModel) found = safeguard_issue_log_to_list (log);

  return below != NULL ? leave_out_others (found, below, pack, text->name)
                       : g_steal_pointer (&found);
}

/**
 * safeguard_catalogue_check_pack:
 * @self: a catalogue
 * @path: (type filename): the file of a pack
 *
 * Reads a pack as strictly as an author wants it read, on top of the packs of
 * the catalogue, and looks for more than reading finds: rows that can never be
 * met, rows that others always come before, combinations of facts about which
 * a table says nothing, what nobody has read. What the layers under it warn of
 * without it is left out. Of a catalogue that takes only what is signed, a pack
 * that is not is an error, and nothing more is said of it.
 *
 * Returns: (transfer full): a list of [class@Issue]; empty if there is nothing
 *   to say
 *
 * Since: 1.0
 */
GListModel *
safeguard_catalogue_check_pack (SafeguardCatalogue *self, const char *path)
{
  g_return_val_if_fail (
      SAFEGUARD_IS_CATALOGUE (self) && safeguard_catalogue_peek_editions (self) != NULL, NULL);
  g_return_val_if_fail (path != NULL, NULL);

  GError *error = NULL;
  g_autoptr (GBytes) bytes = safeguard_catalogue_read_file (path, &error);

  SafeguardPackText text = {path, path, bytes};

  if (bytes != NULL)
    return safeguard_catalogue_check_text (self, &text);

  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  safeguard_issue_log_take_error (log, error);

  return safeguard_issue_log_to_list (log);
}

SafeguardCatalogue *
safeguard_catalogue_with_text (SafeguardCatalogue *self,
                               const SafeguardPackText *text,
                               SafeguardPack **pack,
                               GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardPack) read = safeguard_catalogue_read_pack (self, text, log);
  g_autoptr (SafeguardEditions) editions = read != NULL ? with_pack (self, read, log) : NULL;

  if (!safeguard_issue_log_check (log, error))
    return NULL;
  if (pack != NULL)
    *pack = safeguard_pack_ref (read);

  return safeguard_catalogue_new_over (self, g_steal_pointer (&editions),
                                       safeguard_issue_log_to_list (log));
}

/**
 * safeguard_catalogue_with_pack:
 * @self: a catalogue
 * @path: (type filename): the file of a pack
 * @error: return location for an error
 *
 * Gets the catalogue with one pack more, which takes the place of the one with
 * its id: for trying a pack out.
 *
 * Errors: any that a pack can have; of a catalogue that takes only what is
 * signed, those of [ctor@Catalogue.new_signed].
 *
 * Returns: (transfer full): a new catalogue
 *
 * Since: 1.0
 */
SafeguardCatalogue *
safeguard_catalogue_with_pack (SafeguardCatalogue *self, const char *path, GError **error)
{
  g_return_val_if_fail (
      SAFEGUARD_IS_CATALOGUE (self) && safeguard_catalogue_peek_editions (self) != NULL, NULL);
  g_return_val_if_fail (path != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GBytes) bytes = safeguard_catalogue_read_file (path, error);

  SafeguardPackText text = {path, path, bytes};

  return bytes != NULL ? safeguard_catalogue_with_text (self, &text, NULL, error) : NULL;
}
