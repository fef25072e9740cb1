/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Merges each addition into the rules that would apply without it. */
#include "safeguard-additions-private.h"

#include <string.h>

#include "safeguard-national-rules-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-short-private.h"

#define PATTERNS "thresholds/patterns"
#define STAGE "escalation/ladders/*/stages/*"
#define NO_LAYER (-1)

typedef struct
{
  SafeguardLayers *layers;
  SafeguardAmendment **amended; /* for each layer, once something is changed in it */
  int own;                      /* the layer of the overlay */
  const SafeguardModels *models;
  SafeguardIssueLog *log;
} Merge;

/* --- the layers */

static SafeguardPack *
get_pack (Merge *self, int layer)
{
  return safeguard_layers_get_pack (self->layers, (guint)layer);
}

static gboolean
is_model (Merge *self, int layer)
{
  return g_str_equal (safeguard_pack_get_area (get_pack (self, layer)), "model");
}

static SafeguardAmendment *
amend (Merge *self, int layer)
{
  if (self->amended[layer] == NULL)
    self->amended[layer] = safeguard_amendment_new (get_pack (self, layer));

  return self->amended[layer];
}

static const SafeguardNode *
find (Merge *self, int layer, const char *path)
{
  return safeguard_node_find_rule_path (self->amended[layer] != NULL
                                            ? safeguard_amendment_get_root (self->amended[layer])
                                            : safeguard_pack_get_root (get_pack (self, layer)),
                                        path);
}

/* The highest layer that has @path, from the overlay down. */
static int
find_layer (Merge *self, const char *path)
{
  int layer = self->own;

  while (layer != NO_LAYER && find (self, layer, path) == NULL)
    layer--;

  return layer;
}

/* The lowest layer that has @path and is not national. */
static int
find_local_layer (Merge *self, const char *path)
{
  for (int layer = 0; layer <= self->own; layer++)
    if (!safeguard_pack_is_national (get_pack (self, layer)) && find (self, layer, path) != NULL)
      return layer;

  return NO_LAYER;
}

static const char *
get_last_id (const char *path)
{
  const char *slash = strrchr (path, '/');

  return slash != NULL ? slash + 1 : path;
}

/* --- inside a rule */

/* The child of @list that @rule goes before, or NULL for the end. The first row or minimum that
 * matches applies, and grades are listed best first. */
static const SafeguardNode *
find_next (const SafeguardNode *list, const SafeguardNode *rule)
{
  const SafeguardNode *next = list->first;
  gboolean meets = TRUE;

  if (g_strcmp0 (list->key, "grades") == 0)
    safeguard_node_as_boolean (safeguard_node_get (rule, "meets"), NULL, &meets);
  else if (g_strcmp0 (list->key, "rows") != 0 && g_strcmp0 (list->key, "minimums") != 0)
    return NULL;
  while (next != NULL && (meets ? next->document == rule->document : next->next != NULL))
    next = next->next;

  return next;
}

static void
merge_into (SafeguardAmendment *pack, SafeguardNode *node, const SafeguardNode *written);

/* Adds @written to @parent, or replaces what has its @id. An `add` in it has nothing to keep. */
static SafeguardNode *
put (SafeguardAmendment *pack, SafeguardNode *parent, const char *id, const SafeguardNode *written)
{
  const SafeguardNode *before = find_next (parent, written);

  if (!safeguard_addition_is_in (written, NULL))
    return safeguard_amendment_put (pack, parent, id, written, before);

  const SafeguardNode *added = safeguard_addition_get (written, SAFEGUARD_SHAPE_VALUE);
  SafeguardNode empty = *written;

  empty.first = NULL;
  empty.n_children = 0;
  if (added != NULL && added->kind != SAFEGUARD_NODE_MAP)
    empty.kind = SAFEGUARD_NODE_LIST;

  SafeguardNode *node = safeguard_amendment_put (pack, parent, id, &empty, before);

  merge_into (pack, node, written);

  return node;
}

static void
append_once (SafeguardAmendment *pack, SafeguardNode *list, const SafeguardNode *value)
{
  SAFEGUARD_NODE_FOREACH (item, list)
    if (safeguard_node_equal (item, value))
      return;
  safeguard_amendment_append (pack, list, value);
}

/* One value stands for a list of one. */
static SafeguardNode *
make_list (SafeguardAmendment *pack, SafeguardNode *node)
{
  if (node->kind != SAFEGUARD_NODE_SCALAR)
    return node;

  SafeguardNode *list = safeguard_amendment_add (pack, (SafeguardNode *)node->parent, node->key,
                                                 SAFEGUARD_NODE_LIST, node);

  safeguard_amendment_append (pack, list, node);

  return list;
}

/* Each key of @written replaces that of @node, unless it has an `add` of its own. */
static void
merge_into (SafeguardAmendment *pack, SafeguardNode *node, const SafeguardNode *written)
{
  const SafeguardNode *added = safeguard_addition_get (written, SAFEGUARD_SHAPE_VALUE);

  if (written->kind == SAFEGUARD_NODE_SCALAR && node->kind == SAFEGUARD_NODE_LIST)
    append_once (pack, node, written);
  SAFEGUARD_NODE_FOREACH (value, written)
    {
      const char *id = safeguard_rule_get_id (value);
      SafeguardNode *old = id != NULL ? (SafeguardNode *)safeguard_node_find_rule (node, id) : NULL;

      if (value == added)
        merge_into (pack, node, added);
      else if (id == NULL && node->kind == SAFEGUARD_NODE_LIST)
        append_once (pack, node, value);
      else if (id == NULL)
        /* The reader of the rule rejects this key, at the line of the list. */
        safeguard_amendment_set (pack, node, "add", written);
      else if (old != NULL && safeguard_node_is_nothing (value))
        safeguard_amendment_drop (pack, old);
      else if (old != NULL && (old->key == NULL || safeguard_addition_is_in (value, NULL)))
        merge_into (pack, make_list (pack, old), value);
      else if (!safeguard_node_is_nothing (value))
        put (pack, node, id, value);
    }
}

/* --- a rule that exists */

/* The rule at @path, ready to be changed with @pack. The model is changed in place, because it is
 * fitted to the partners later. Any other rule is copied, so that the overlay replaces it. */
static SafeguardNode *
open_rule (Merge *self, const char *path, const SafeguardNode *at, SafeguardAmendment **pack)
{
  int layer = find_layer (self, path);
  g_autofree char *parent = safeguard_rule_path_dup_parent (path);
  SafeguardNode *rule;

  *pack = amend (self, is_model (self, layer) ? layer : self->own);
  rule = (SafeguardNode *)find (self, layer, path);
  if (!is_model (self, layer) && layer != self->own)
    rule = safeguard_amendment_put (*pack, safeguard_short_add_section (*pack, parent, at),
                                    get_last_id (path), rule, NULL);
  /* A suggestion stays one until it is adopted. */
  if (safeguard_node_get (rule, "cite") == NULL
      || safeguard_pack_get_basis (get_pack (self, layer)) == SAFEGUARD_BASIS_MODEL)
    return rule;

  g_autofree char *section = g_strndup (path, strcspn (path, "/"));

  safeguard_amendment_add_text (
      *pack, safeguard_amendment_add (*pack, rule, "cite", SAFEGUARD_NODE_MAP, at),
      SAFEGUARD_PACK_ITSELF, section);
  safeguard_amendment_drop_key (*pack, rule, "verified");
  safeguard_amendment_drop_key (*pack, rule, "because");

  return rule;
}

/* The first timescale of @stage, ready to be changed with @pack; or NULL. */
static SafeguardNode *
open_timescale (Merge *self,
                const SafeguardNode *stage,
                const SafeguardNode *at,
                SafeguardAmendment **pack)
{
  const SafeguardNode *clocks = safeguard_node_get (stage, "clocks");
  const SafeguardNode *id = clocks != NULL && clocks->first != NULL ? clocks->first : clocks;
  g_autofree char *path
      = id != NULL && id->text != NULL ? safeguard_rule_path_join ("timescales", id->text) : NULL;

  return path != NULL && find_layer (self, path) != NO_LAYER ? open_rule (self, path, at, pack)
                                                             : NULL;
}

/* A stage's `limit` belongs to its first timescale. */
static void
move_limit (Merge *self, SafeguardAmendment *pack, SafeguardNode *stage)
{
  const SafeguardNode *limit = safeguard_node_get (stage, "limit");

  if (limit == NULL)
    return;
  safeguard_amendment_drop_key (pack, stage, "limit");

  SafeguardNode *timescale = limit->text != NULL && safeguard_short_is_plain_limit (limit->text)
                                 ? open_timescale (self, stage, limit, &pack)
                                 : NULL;

  if (timescale == NULL)
    {
      safeguard_node_complain_with_remedy (
          limit, self->log, SAFEGUARD_ERROR_WRONG_VALUE, "List every stage, and leave out 'add'.",
          "'add' can only change the length of a stage's existing timescale");
      return;
    }

  g_autofree char *text = safeguard_short_tidy_limit (limit->text);

  safeguard_amendment_reword (pack, safeguard_amendment_put (pack, timescale, "limit", limit, NULL),
                              text);
}

/* As in the short form, a stage is named after whoever is responsible for it. */
static void
rename_holder (Merge *self,
               SafeguardAmendment *pack,
               SafeguardNode *stage,
               const SafeguardNode *written,
               guint number)
{
  const char *name = safeguard_node_say (written, "name");
  SafeguardShort overlay
      = {self->layers,           self->amended,   (guint)self->own, amend (self, self->own),
         .models = self->models, .log = self->log};
  gboolean keeps_holder = safeguard_node_get (written, "holder") != NULL
                          || g_strcmp0 (safeguard_node_say (stage, "holder"), "parties") == 0;

  if (!keeps_holder)
    {
      const char *known = safeguard_short_find_actor (&overlay, name);
      g_autofree char *id = known != NULL ? g_strdup (known) : safeguard_short_make_id (name);
      g_autofree char *called = safeguard_short_name_holder (name);

      if (known == NULL)
        safeguard_short_add_actor (&overlay, id, called, written);
      safeguard_amendment_add_text (pack, stage, "holder", id);
    }

  SafeguardNode *timescale = open_timescale (self, stage, written, &pack);
  g_autofree char *title
      = safeguard_short_name_timescale (number, name, safeguard_node_get (stage, "final") != NULL);

  if (timescale == NULL)
    return;
  safeguard_amendment_add_text (pack, timescale, "name", title);
  if (safeguard_node_get (timescale, "holder") != NULL
      && safeguard_node_say (stage, "holder") != NULL)
    safeguard_amendment_add_text (pack, timescale, "holder", safeguard_node_say (stage, "holder"));
}

static void
change_rule (Merge *self, const char *path, const SafeguardNode *written)
{
  const SafeguardNode *old = find (self, find_layer (self, path), path);
  const char *name = safeguard_node_say (written, "name");
  gboolean is_renamed = name != NULL && g_strcmp0 (name, safeguard_node_say (old, "name")) != 0;
  guint number = 1;

  for (const SafeguardNode *other = old->parent->first; other != old; other = other->next)
    number++;

  SafeguardAmendment *pack;
  SafeguardNode *rule = open_rule (self, path, written, &pack);
  gboolean are_maps = rule->kind == SAFEGUARD_NODE_MAP && written->kind == SAFEGUARD_NODE_MAP;

  if (safeguard_rule_path_matches (path, "funding/*") && safeguard_node_get (rule, "says") != NULL
      && safeguard_node_get (written, "says") == NULL && !safeguard_addition_is_in (written, NULL))
    safeguard_node_complain_with_remedy (
        written, self->log, SAFEGUARD_ERROR_MISSING_KEY,
        "Add 'says', with your rule in a sentence.",
        "the key 'says' is missing, so results would still describe the old rule");
  /* The long and short forms of the shares cannot be mixed. */
  if (g_str_equal (path, "funding/shares")
      || !(are_maps || safeguard_addition_is_in (written, NULL)))
    put (pack, (SafeguardNode *)rule->parent, get_last_id (path), written);
  else
    merge_into (pack, make_list (pack, rule), written);
  if (!safeguard_rule_path_matches (path, STAGE) || !are_maps)
    return;
  move_limit (self, pack, rule);
  if (is_renamed)
    rename_holder (self, pack, rule, written, number);
}

/* --- a new rule */

/* It goes beside the rules that it joins, because their order can matter. */
static SafeguardNode *
add_rule (Merge *self, const char *path, const SafeguardNode *written, SafeguardAmendment **pack)
{
  g_autofree char *parent = safeguard_rule_path_dup_parent (path);
  int layer = safeguard_rule_path_has_units (parent) || safeguard_node_get (written, "off") != NULL
                  ? NO_LAYER
                  : find_local_layer (self, parent);

  *pack = amend (self, layer != NO_LAYER ? layer : self->own);

  return put (*pack, safeguard_short_add_section (*pack, parent, written), get_last_id (path),
              written);
}

/* A contributor or a reserve with no heading gets an income heading of its own. */
static void
add_heading (Merge *self, SafeguardAmendment *pack, SafeguardNode *rule, gboolean is_contributor)
{
  const char *name = safeguard_node_say (rule, "name");

  if (name == NULL || safeguard_node_get (rule, "heading") != NULL)
    return;

  const char *own = safeguard_rule_get_id (rule);
  g_autofree char *id = is_contributor ? g_strconcat (own, "-contribution", NULL)
                                       : g_strconcat ("from-", own, NULL);
  g_autofree char *path = safeguard_rule_path_join ("funding/headings", id);
  g_autofree char *title = g_strconcat (is_contributor ? "" : "From ", name, NULL);
  SafeguardNode empty = *rule;

  safeguard_amendment_add_text (pack, rule, "heading", id);
  if (find_layer (self, path) != NO_LAYER)
    return;
  empty.first = NULL;
  empty.n_children = 0;

  SafeguardNode *heading = add_rule (self, path, &empty, &pack);

  *title = g_ascii_toupper (*title);
  safeguard_amendment_add_text (pack, heading, "name", title);
  safeguard_amendment_add_text (pack, heading, "kind", "income");
  if (is_contributor && find_layer (self, "funding/headings/contributions") != NO_LAYER)
    safeguard_amendment_add_text (pack, heading, "under", "contributions");
}

/* A mistyped id would add a rule, and leave the intended one unchanged. A rule that is really new
 * has about as many keys as the others. */
static void
check_spelling (Merge *self, const char *path, const SafeguardNode *written)
{
  g_autofree char *parent = safeguard_rule_path_dup_parent (path);
  int layer = find_local_layer (self, parent);

  if (layer == NO_LAYER || !safeguard_issue_log_is_strict (self->log))
    return;
  SAFEGUARD_NODE_FOREACH (rule, find (self, layer, parent))
    if (safeguard_rule_get_id (rule) != NULL && written->n_children * 2 < rule->n_children
        && safeguard_nearly_alike (get_last_id (path), safeguard_rule_get_id (rule)))
      {
        safeguard_node_complain_at (
            written, self->log, SAFEGUARD_ERROR_WRONG_VALUE, SAFEGUARD_ISSUE_SEVERITY_WARNING,
            safeguard_rule_get_id (rule),
            "'%.60s' would be a new rule, but its id is very similar to another's",
            get_last_id (path));
        return;
      }
}

/* A stage is only reached from another, so a new one is usually a mistake. */
static void
check_new_stage (Merge *self, const char *path, const SafeguardNode *written)
{
  g_autofree char *parent = safeguard_rule_path_dup_parent (path);
  int layer = find_local_layer (self, parent);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  if (layer == NO_LAYER || !safeguard_rule_path_matches (path, STAGE)
      || safeguard_node_get (written, "holder") != NULL)
    return;
  SAFEGUARD_NODE_FOREACH (rule, find (self, layer, parent))
    if (safeguard_rule_get_id (rule) != NULL)
      g_ptr_array_add (ids, (char *)safeguard_rule_get_id (rule));
  g_ptr_array_add (ids, NULL);

  g_autofree char *choices = g_strjoinv (", ", (char **)ids->pdata);

  safeguard_node_complain_full (
      written, self->log,
      &(SafeguardComplaint){
          SAFEGUARD_ERROR_UNKNOWN_STAGE,
          "Use one of these ids. To add a stage, list every stage without 'add'.",
          safeguard_nearest (get_last_id (path), (const char *const *)ids->pdata)},
      "this process has no stage '%.60s'. Its stages are: %s", get_last_id (path), choices);
}

/* --- a unit */

static void
merge (Merge *self, const char *path, const SafeguardNode *written)
{
  SafeguardShape shape = safeguard_rule_path_get_shape (path);
  gboolean is_off = safeguard_node_get (written, "off") != NULL;
  SafeguardAmendment *pack;

  if (shape != SAFEGUARD_SHAPE_VALUE && written->kind != SAFEGUARD_NODE_SCALAR && !is_off)
    {
      const SafeguardNode *added = safeguard_addition_get (written, shape);

      SAFEGUARD_NODE_FOREACH (child, written)
        {
          const char *id = safeguard_rule_get_id (child);
          g_autofree char *inner = id != NULL ? safeguard_rule_path_join (path, id) : NULL;

          if (id != NULL && strchr (id, '/') == NULL)
            merge (self, child == added ? path : inner, child);
          else
            safeguard_node_complain_with_remedy (
                child, self->log, SAFEGUARD_ERROR_MISSING_KEY,
                "Give it an 'id'. To add a stage to a process, list every stage without 'add'.",
                "a rule under 'add' needs an id");
        }
    }
  else if (is_off)
    add_rule (self, path, written, &pack);
  else if (find_layer (self, path) != NO_LAYER)
    change_rule (self, path, written);
  else
    {
      check_new_stage (self, path, written);
      check_spelling (self, path, written);

      SafeguardNode *rule = add_rule (self, path, written, &pack);
      gboolean is_contributor = safeguard_rule_path_matches (path, "funding/contributors/*");

      if (is_contributor || safeguard_rule_path_matches (path, "funding/reserves/*"))
        add_heading (self, pack, rule, is_contributor);
      if (rule->kind == SAFEGUARD_NODE_MAP
          && (safeguard_rule_path_matches (path, "timescales/*")
              || safeguard_rule_path_matches (path, "thresholds/topics/*")))
        safeguard_amendment_add_text (pack, rule, SAFEGUARD_PACK_ADDED, "true");
    }
}

/* An addition to one of the model's suggestions applies only where the model does. */
static gboolean
needs_model (Merge *self, const char *unit)
{
  for (int layer = 0; layer < self->own; layer++)
    if (safeguard_pack_get_basis (get_pack (self, layer)) == SAFEGUARD_BASIS_MODEL)
      return FALSE;

  int layer = find_local_layer (self, unit);

  /* Shares alone do not make a fund that can be added to. */
  gboolean has_only_shares = g_str_equal (unit, "funding");

  for (int i = layer; has_only_shares && i != NO_LAYER && i < self->own; i++)
    {
      const SafeguardNode *fund = find (self, i, unit);

      has_only_shares
          = fund == NULL || (fund->n_children == 1 && safeguard_node_get (fund, "shares") != NULL);
    }

  return (layer == NO_LAYER || has_only_shares)
         && safeguard_node_find_rule_path (
                safeguard_pack_get_root (self->models->get (self->models->latest)), unit)
                != NULL;
}

/* The model's patterns are in no layer, and apply only if no layer has any. */
static void
keep_model_patterns (Merge *self, const SafeguardNode *at, GPtrArray *kin)
{
  SafeguardPack *unit = self->models->get_patterns ();
  SafeguardAmendment *own = amend (self, self->own);

  safeguard_amendment_put (own, safeguard_short_add_section (own, "thresholds", at), "patterns",
                           safeguard_node_find_rule_path (safeguard_pack_get_root (unit), PATTERNS),
                           NULL);
  g_ptr_array_add (kin, safeguard_pack_ref (unit));
}

void
safeguard_additions_merge (const GPtrArray *additions,
                           SafeguardLayers *layers,
                           const SafeguardModels *models,
                           SafeguardIssueLog *log)
{
  if (additions->len == 0)
    return;

  guint n = safeguard_layers_get_n_packs (layers);
  g_autofree SafeguardAmendment **amended = g_new0 (SafeguardAmendment *, n);
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);
  Merge self = {.layers = layers, .amended = amended, .own = 0, .models = models, .log = log};

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));
  for (guint i = 0; i < additions->len; i++)
    {
      const SafeguardAddition *addition = additions->pdata[i];

      while (!g_str_equal (safeguard_layers_get_ids (layers)[self.own], addition->overlay))
        self.own++;
      if (g_str_equal (addition->path, PATTERNS) && find_layer (&self, PATTERNS) == NO_LAYER)
        keep_model_patterns (&self, addition->written, kin);
      if (safeguard_rule_path_matches (addition->path, "governance/procedures/*")
          && find_layer (&self, addition->path) == NO_LAYER
          && safeguard_node_get (addition->written, "name") == NULL)
        safeguard_node_complain_with_remedy (
            addition->written, log, SAFEGUARD_ERROR_MISSING_KEY,
            "Write the whole process. To change a suggested one, copy it from the model.",
            "this area has no process '%.60s' of its own to add to", get_last_id (addition->path));
      else if (!needs_model (&self, addition->path))
        merge (&self, addition->path, addition->written);
    }
  for (guint i = 0; i < n; i++)
    if (amended[i] != NULL)
      safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (amended[i], kin));
}
