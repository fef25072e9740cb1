/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Expands the short forms of each overlay, and has the helpers that each subject uses for that. */
#include "safeguard-short-private.h"

#include <string.h>

#include "safeguard-beside-private.h"
#include "safeguard-names-private.h"
#include "safeguard-node-remedy-private.h"

#define MAX_SHORT_FORMS 500

static SafeguardNode *
find_in (SafeguardAmendment *pack, const char *path)
{
  return pack != NULL ? (SafeguardNode *)safeguard_node_find_rule_path (
                            safeguard_amendment_get_root (pack), path)
                      : NULL;
}

const SafeguardNode *
safeguard_short_get_root (SafeguardShort *self, guint layer)
{
  return self->amended[layer] != NULL
             ? safeguard_amendment_get_root (self->amended[layer])
             : safeguard_pack_get_root (safeguard_layers_get_pack (self->layers, layer));
}

SafeguardNode *
safeguard_short_find_own (SafeguardShort *self, const char *path)
{
  return find_in (self->own, path);
}

const SafeguardNode *
safeguard_short_find_below (SafeguardShort *self, const char *path)
{
  for (guint i = self->layer; i-- > 0;)
    {
      const SafeguardNode *node
          = safeguard_node_find_rule_path (safeguard_short_get_root (self, i), path);

      if (node != NULL)
        return safeguard_node_get (node, "off") == NULL ? node : NULL;
    }

  return NULL;
}

SafeguardNode *
safeguard_short_find_adopted (SafeguardShort *self, const char *path)
{
  return find_in (self->adopted, path);
}

const SafeguardNode *
safeguard_short_find (SafeguardShort *self, const char *path)
{
  const SafeguardNode *node = safeguard_short_find_own (self, path);

  if (node == NULL)
    node = safeguard_short_find_below (self, path);

  return node != NULL ? node : safeguard_short_find_adopted (self, path);
}

const SafeguardNode *
safeguard_short_find_model (SafeguardShort *self, const char *path)
{
  return safeguard_node_find_rule_path (
      safeguard_pack_get_root (self->models->get (self->models->latest)), path);
}

char *
safeguard_short_make_id (const char *name)
{
  g_autofree char *id = safeguard_name_to_slug (name);

  return g_strdup (g_str_has_prefix (id, "the-") ? id + strlen ("the-") : id);
}

guint
safeguard_short_read_count (const char *text, const char **rest)
{
  static const char *const words[] = {"one",   "two",   "three", "four", "five",   "six",
                                      "seven", "eight", "nine",  "ten",  "eleven", "twelve"};
  const char *space = strchr (text, ' ');
  g_autofree char *word = space != NULL ? g_strndup (text, (gsize)(space - text)) : NULL;
  guint64 count = 0;

  if (word == NULL)
    return 0;
  *rest = space + 1;
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_str_equal (word, words[i]))
      return i + 1;

  return g_ascii_string_to_unsigned (word, 10, 1, 999, &count, NULL) ? (guint)count : 0;
}

char *
safeguard_short_tidy_limit (const char *text)
{
  const char *limit = g_str_has_prefix (text, "within ") ? text + strlen ("within ") : text;
  const char *unit = NULL;
  guint count = safeguard_short_read_count (limit, &unit);

  if (g_str_equal (text, "no limit"))
    return g_strdup ("none");
  if (g_str_has_prefix (limit, "a ") || g_str_has_prefix (limit, "an "))
    count = 1;
  if (count == 0)
    return g_strdup (limit);
  if (g_str_equal (unit, "working week") || g_str_equal (unit, "working weeks"))
    return g_strdup_printf ("%u working days", count * 5);

  return g_strdup_printf ("%u %s", count, unit);
}

gboolean
safeguard_short_count (SafeguardShort *self, const SafeguardNode *at)
{
  if (++self->n_expanded == MAX_SHORT_FORMS + 1)
    safeguard_node_complain_with_remedy (
        at, self->log, SAFEGUARD_ERROR_OUT_OF_RANGE, "Split it into two files.",
        "an overlay can have at most %d short forms", MAX_SHORT_FORMS);

  return self->n_expanded <= MAX_SHORT_FORMS;
}

SafeguardNode *
safeguard_short_add_section (SafeguardAmendment *pack, const char *path, const SafeguardNode *at)
{
  SafeguardNode *section = safeguard_amendment_get_root (pack);
  g_auto (GStrv) keys = g_strsplit (path, "/", -1);
  const SafeguardNode empty = {.kind = SAFEGUARD_NODE_MAP,
                               .line = at->line,
                               .column = at->column,
                               .key_line = at->line,
                               .key_column = at->column,
                               .document = at->document};

  for (char **key = keys; *key != NULL; key++)
    {
      SafeguardNode *inner = (SafeguardNode *)safeguard_node_find_rule (section, *key);

      if (inner == NULL || inner->kind == SAFEGUARD_NODE_SCALAR)
        inner = safeguard_amendment_put (pack, section, *key, &empty, NULL);
      section = inner;
    }

  return section;
}

SafeguardNode *
safeguard_short_add_rule (SafeguardAmendment *pack,
                          const char *path,
                          const char *id,
                          const SafeguardNode *at)
{
  SafeguardNode *section = safeguard_short_add_section (pack, path, at), *rule;

  if (section->kind == SAFEGUARD_NODE_MAP)
    return safeguard_amendment_add (pack, section, id, SAFEGUARD_NODE_MAP, at);

  rule = (SafeguardNode *)safeguard_node_find_rule (section, id);
  if (rule != NULL)
    safeguard_amendment_drop (pack, rule);
  rule = safeguard_amendment_add (pack, section, NULL, SAFEGUARD_NODE_MAP, at);
  safeguard_amendment_add_text (pack, rule, "id", id);

  return rule;
}

void
safeguard_short_cite (SafeguardShort *self, SafeguardNode *rule, const SafeguardNode *at)
{
  const SafeguardNode *section = at;

  while (section->parent->parent != NULL)
    section = section->parent;
  safeguard_amendment_add_text (
      self->own, safeguard_amendment_add (self->own, rule, "cite", SAFEGUARD_NODE_MAP, at),
      SAFEGUARD_PACK_ITSELF, section->key);
}

void
safeguard_short_inherit (SafeguardShort *self,
                         SafeguardNode *rule,
                         const SafeguardNode *base,
                         const char *const *without)
{
  if (base == NULL || base->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (value, base)
    if (!g_str_equal (value->key, "id") && !g_str_equal (value->key, "cite")
        && (without == NULL || !g_strv_contains (without, value->key))
        && safeguard_node_get (rule, value->key) == NULL)
      safeguard_amendment_set (self->own, rule, value->key, value);
}

void
safeguard_short_claim (SafeguardShort *self, SafeguardNode *copy, const SafeguardNode *at)
{
  if (copy->document != at->document)
    {
      safeguard_amendment_drop_key (self->own, copy, "cite");
      copy->document = at->document;
      copy->line = copy->key_line = at->line;
      copy->column = copy->key_column = at->column;
    }
  SAFEGUARD_NODE_FOREACH (child, copy)
    safeguard_short_claim (self, (SafeguardNode *)child, at);
}

/* --- units that the overlay replaces */

/* Adds the ids under each `clocks` in @node. */
static void
add_clocks (const SafeguardNode *node, gboolean is_clock, GHashTable *ids)
{
  if (is_clock && node->kind == SAFEGUARD_NODE_SCALAR)
    g_hash_table_add (ids, (char *)node->text);
  SAFEGUARD_NODE_FOREACH (child, node)
    add_clocks (child, is_clock || g_strcmp0 (child->key, "clocks") == 0, ids);
}

/* Drops the wording of summaries that are about the timescale @id. */
static void
drop_summaries (SafeguardAmendment *pack, const char *id)
{
  const SafeguardNode *summaries = find_in (pack, "escalation/first-screens");

  SAFEGUARD_NODE_FOREACH (summary, summaries)
    if (g_strcmp0 (safeguard_node_say (summary, "clock"), id) == 0)
      safeguard_amendment_drop (pack, (SafeguardNode *)summary);
}

/* Removes the gap @id from the rules in @node that mention it. */
static void
drop_mentions (SafeguardAmendment *pack, const SafeguardNode *node, const char *id)
{
  if (id != NULL && g_strcmp0 (safeguard_node_say (node, "gap"), id) == 0)
    safeguard_amendment_drop_key (pack, (SafeguardNode *)node, "gap");
  SAFEGUARD_NODE_FOREACH (child, node)
    drop_mentions (pack, child, id);
}

/* Whether @path is in @kept, or inside a part of @unit that is. */
static gboolean
is_kept (const GPtrArray *kept, const char *unit, const char *path)
{
  for (guint i = 0; kept != NULL && i < kept->len; i++)
    {
      const char *part = kept->pdata[i];

      if (g_str_equal (path, part)
          || (!g_str_equal (part, unit) && g_str_has_prefix (path, part)
              && path[strlen (part)] == '/'))
        return TRUE;
    }

  return FALSE;
}

static void
drop_unit (SafeguardAmendment *pack, const char *path, const GPtrArray *kept)
{
  SafeguardNode *unit = find_in (pack, path);
  const SafeguardNode *gaps = find_in (pack, "gaps"), *timescales = find_in (pack, "timescales");
  g_autoptr (GHashTable) own = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) others = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree char *inside = g_strconcat (path, "/", NULL);

  safeguard_amendment_drop (pack, unit);
  /* The timescales of a level are duties, which apply whatever the levels are called. */
  if (g_str_has_prefix (path, "escalation/"))
    add_clocks (unit, FALSE, own);
  add_clocks (safeguard_amendment_get_root (pack), FALSE, others);
  SAFEGUARD_NODE_FOREACH (timescale, timescales)
    {
      const char *id = safeguard_rule_get_id (timescale);
      g_autofree char *where = g_strconcat ("timescales/", id, NULL);

      if (id != NULL && g_hash_table_contains (own, id) && !g_hash_table_contains (others, id)
          && !is_kept (kept, path, where))
        {
          drop_summaries (pack, id);
          safeguard_amendment_drop (pack, (SafeguardNode *)timescale);
        }
    }
  SAFEGUARD_NODE_FOREACH (gap, gaps)
    {
      const char *where = safeguard_node_say (gap, "where");

      if (where != NULL && (g_str_equal (where, path) || g_str_has_prefix (where, inside))
          && !is_kept (kept, path, where))
        {
          drop_mentions (pack, safeguard_amendment_get_root (pack), safeguard_rule_get_id (gap));
          safeguard_amendment_drop (pack, (SafeguardNode *)gap);
        }
    }
}

void
safeguard_short_replace_below (SafeguardShort *self, const char *path)
{
  safeguard_short_replace_below_except (self, path, NULL);
}

void
safeguard_short_replace_below_except (SafeguardShort *self, const char *path, const GPtrArray *kept)
{
  for (guint i = 0; i < self->layer; i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE
          || safeguard_node_find_rule_path (safeguard_short_get_root (self, i), path) == NULL)
        continue;
      if (self->amended[i] == NULL)
        self->amended[i] = safeguard_amendment_new (pack);
      drop_unit (self->amended[i], path, kept);
    }
}

/* --- the overlay */

/* A rule without `cite` can be read as it is. But a result can only say that a rule replaces
 * another, or follows a decision, if the rule has a citation to mark. */
static void
cite_rules (SafeguardShort *self, SafeguardNode *node)
{
  static const char *const sections[]
      = {"acts",  "actors", "minimums",   "rights", "rows", "bodies",
         "seats", "stages", "timescales", "votes",  NULL};
  static const char *const headings[] = {"attendance", "procedure", "risks", NULL};
  static const char *const sets[] = {"ladders", "procedures", NULL};
  const char *section = node->parent->key != NULL ? node->parent->key : "";

  if (node->key != NULL
      && (g_str_has_prefix (node->key, "x-") || g_str_equal (node->key, "readings")))
    return;
  SAFEGUARD_NODE_FOREACH (child, node)
    cite_rules (self, (SafeguardNode *)child);
  if (node->kind != SAFEGUARD_NODE_MAP || safeguard_node_get (node, "cite") != NULL
      || safeguard_node_get (node, "off") != NULL)
    return;

  if (g_strv_contains (sections, section))
    safeguard_short_cite (self, node, node);
  else if (g_strv_contains (sets, section)
           || (node->key != NULL && node->parent->parent != NULL
               && node->parent->parent->parent == NULL && g_strv_contains (headings, node->key)))
    {
      g_autofree char *path = safeguard_node_get_rule_path (node);

      if (safeguard_short_find_below (self, path) == NULL)
        safeguard_short_cite (self, node, node);
    }
}

static void
expand_overlay (SafeguardShort *self)
{
  static const char *const subjects[]
      = {"actors", "timescales", "thresholds", "reviews", "escalation", "governance"};

  safeguard_short_expand_actors (self);
  safeguard_short_expand_levels (self);
  safeguard_short_expand_timescales (self);
  safeguard_short_expand_groups (self);
  safeguard_short_expand_stages (self);
  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    if (safeguard_short_find_own (self, subjects[i]) != NULL)
      cite_rules (self, safeguard_short_find_own (self, subjects[i]));
}

void
safeguard_short_expand (SafeguardLayers *layers,
                        SafeguardAmendment *adopted,
                        const SafeguardModels *models,
                        GPtrArray *kin,
                        SafeguardIssueLog *log)
{
  guint n = safeguard_layers_get_n_packs (layers);
  g_autofree SafeguardAmendment **amended = g_new0 (SafeguardAmendment *, n);

  for (guint i = 0; i < n; i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_pack_is_overlay (pack) || safeguard_pack_get_beside (pack) != NULL)
        continue;
      amended[i] = safeguard_amendment_new (pack);
      expand_overlay (&(SafeguardShort){.layers = layers,
                                        .amended = amended,
                                        .layer = i,
                                        .own = amended[i],
                                        .adopted = adopted,
                                        .models = models,
                                        .n_expanded = 0,
                                        .log = log});
    }
  for (guint i = 0; i < n; i++)
    if (amended[i] != NULL)
      safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (amended[i], kin));
}
