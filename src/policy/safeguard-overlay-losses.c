/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the local and model rules that an overlay removes without saying so. The national rules
 * have checks of their own. */
#include "safeguard-overlay-check-private.h"

#include <string.h>

#include "safeguard-additions-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-national-rules-private.h"
#include "safeguard-policy-processes-private.h"
#include "safeguard-short-private.h"
#include "safeguard-topics-private.h"

#define PATTERNS "thresholds/patterns"
#define TOPICS "thresholds/topics"
#define PROCESSES "governance/procedures"
/* With fewer topics than this, an overlay is unlikely to have a whole table of indicators. */
#define MIN_WHOLE_TOPICS 3
#define LEVELS "thresholds/levels"
#define ELSEWHERE "escalation/elsewhere"

/* --- the rules of one set of layers */

typedef struct
{
  char *path;
  const SafeguardNode *node;
  const SafeguardPack *pack;
} Rule;

typedef struct
{
  GPtrArray *rules;    /* in the order of the packs */
  GHashTable *by_path; /* the highest layer's */
  GPtrArray *off;      /* the paths that are switched off */
} Rules;

static void
free_rule (gpointer data)
{
  g_free (((Rule *)data)->path);
  g_free (data);
}

static void
list_rules (Rules *self, const SafeguardPack *pack, const SafeguardNode *node, const char *path)
{
  if (safeguard_node_get (node, "off") != NULL)
    g_ptr_array_add (self->off, g_strdup (path));
  else if (safeguard_rule_path_get_shape (path) == SAFEGUARD_SHAPE_VALUE)
    {
      Rule *rule = g_new (Rule, 1);

      *rule = (Rule){g_strdup (path), node, pack};
      g_ptr_array_add (self->rules, rule);
      g_hash_table_replace (self->by_path, rule->path, rule);
    }
  else
    SAFEGUARD_NODE_FOREACH (child, node)
      {
        const char *id = safeguard_rule_get_id (child);
        g_autofree char *inner = id != NULL ? safeguard_rule_path_join (path, id) : NULL;

        if (id != NULL && !g_str_has_prefix (id, "x-"))
          list_rules (self, pack, child, inner);
      }
}

static void
init_rules (Rules *self, const SafeguardLayers *layers)
{
  self->rules = g_ptr_array_new_with_free_func (free_rule);
  self->by_path = g_hash_table_new (g_str_hash, g_str_equal);
  self->off = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_pack_is_national (pack))
        list_rules (self, pack, safeguard_pack_get_root (pack), "");
    }
}

static void
clear_rules (Rules *self)
{
  g_hash_table_unref (self->by_path);
  g_ptr_array_unref (self->rules);
  g_ptr_array_unref (self->off);
}

/* --- what the overlay says */

typedef struct
{
  const SafeguardNode *written; /* the root of the overlay */
  Rules before, after;
  GPtrArray *losses;
} Comparison;

static const SafeguardNode *
find_written (const Comparison *self, const char *path)
{
  return safeguard_node_find_rule_path (self->written, path);
}

static gboolean
is_off (const Comparison *self, const char *path)
{
  for (guint i = 0; i < self->after.off->len; i++)
    if (safeguard_rule_path_is_within (path, self->after.off->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Whether @ids, which is one id or a list, names only groups or votes that are switched off. */
static gboolean
names_what_is_off (const Comparison *self, const SafeguardNode *ids)
{
  if (ids == NULL || ids->kind == SAFEGUARD_NODE_MAP)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (id, ids)
    if (!names_what_is_off (self, id))
      return FALSE;
  if (ids->kind == SAFEGUARD_NODE_LIST)
    return TRUE;

  g_autofree char *group = safeguard_rule_path_join ("governance/bodies", ids->text);
  g_autofree char *vote = safeguard_rule_path_join ("governance/votes", ids->text);

  return is_off (self, group) || is_off (self, vote);
}

/* A process with two or more stages and an end is meant to replace the old one. */
static gboolean
is_whole_process (const SafeguardNode *process)
{
  const SafeguardNode *stages = process != NULL ? safeguard_short_find_stages (process) : NULL;
  gboolean has_end = stages != NULL;

  if (stages == NULL)
    stages = safeguard_node_get (process, "stages");
  if (stages == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (stage, stages)
    has_end |= safeguard_node_get (stage, "final") != NULL;

  return has_end && stages->n_children > 1;
}

static gboolean
has_whole_levels (const Comparison *self)
{
  const SafeguardNode *levels = find_written (self, LEVELS);

  if (find_written (self, "thresholds/unnumbered-levels") != NULL)
    return TRUE;
  for (guint i = 0; levels != NULL && levels->n_children > 1 && i < self->after.rules->len; i++)
    if (safeguard_rule_path_is_within (((Rule *)self->after.rules->pdata[i])->path,
                                       "thresholds/table/rows"))
      return TRUE;

  return FALSE;
}

/* Whether the overlay gives the same act on the same matter to someone else. */
static gboolean
is_moved_right (const Comparison *self, const SafeguardNode *right)
{
  const SafeguardNode *rights = find_written (self, "governance/rights");

  SAFEGUARD_NODE_FOREACH (own, rights)
    if (safeguard_node_equal (safeguard_node_get (own, "act"), safeguard_node_get (right, "act"))
        && safeguard_node_equal (safeguard_node_get (own, "matter"),
                                 safeguard_node_get (right, "matter")))
      return TRUE;

  return FALSE;
}

static gboolean
is_suggestion (const Rule *rule)
{
  return safeguard_pack_get_basis (rule->pack) == SAFEGUARD_BASIS_MODEL;
}

static gboolean
is_meant (const Comparison *self, const Rule *rule, const char *unit)
{
  if (is_off (self, rule->path))
    return TRUE;
  /* These are never adopted. */
  if (g_str_equal (unit, PATTERNS) || g_str_equal (unit, TOPICS)
      || safeguard_rule_path_is_within (unit, PROCESSES))
    return FALSE;
  /* An overlay that adopts the model has only the suggestions that it lists under `except`. */
  if (is_suggestion (rule) && find_written (self, "adopts/model") != NULL)
    return TRUE;
  if (g_str_equal (unit, LEVELS))
    return has_whole_levels (self);
  if (safeguard_rule_path_matches (unit, "escalation/ladders/*"))
    return is_whole_process (find_written (self, unit));

  return FALSE;
}

/* --- the losses */

/* What one unit loses. */
typedef struct
{
  char *unit;
  GString *names;
  char *list;         /* the path that the last of @names is under */
  GPtrArray *nodes;   /* the whole rules among them */
  GPtrArray *joining; /* the ids of the members whose groups the overlay lists */
  gboolean are_suggestions;
} Loss;

static void
free_loss (gpointer data)
{
  Loss *loss = data;

  g_free (loss->unit);
  g_free (loss->list);
  g_string_free (loss->names, TRUE);
  g_ptr_array_unref (loss->nodes);
  g_ptr_array_unref (loss->joining);
  g_free (loss);
}

static gboolean
is_loss_of (gconstpointer loss, gconstpointer unit)
{
  return g_str_equal (((const Loss *)loss)->unit, unit);
}

/* @part describes the part of @rule that is lost, or is NULL for all of it. */
static Loss *
add_loss (Comparison *self, const char *unit, const Rule *rule, const char *part)
{
  guint index = self->losses->len;
  g_autofree char *list = safeguard_rule_path_dup_parent (rule->path);
  const char *last_slash = strrchr (list, '/');

  if (!g_ptr_array_find_with_equal_func (self->losses, unit, is_loss_of, &index))
    {
      Loss *loss = g_new (Loss, 1);

      *loss = (Loss){.unit = g_strdup (unit),
                     .names = g_string_new (NULL),
                     .list = NULL,
                     .nodes = g_ptr_array_new (),
                     .joining = g_ptr_array_new (),
                     .are_suggestions = TRUE};
      g_ptr_array_add (self->losses, loss);
    }

  Loss *loss = self->losses->pdata[index];
  gboolean is_same_list = g_strcmp0 (loss->list, list) == 0;

  if (loss->names->len > 0)
    g_string_append (loss->names, is_same_list ? ", " : "; ");
  if (!is_same_list && !safeguard_rule_path_is_within (unit, list) && last_slash != NULL)
    g_string_append_printf (loss->names, "%s ", last_slash + 1);
  g_string_append_printf (loss->names, "%s'%s'", part != NULL ? part : "",
                          safeguard_rule_get_id (rule->node));
  if (part == NULL)
    g_ptr_array_add (loss->nodes, (gpointer)rule->node);
  loss->are_suggestions &= is_suggestion (rule);
  g_free (loss->list);
  loss->list = g_steal_pointer (&list);

  return loss;
}

/* Timescales and actors go with the rules that use them, and the model always has a quorum. */
static gboolean
is_rule_by_itself (const Rule *rule)
{
  static const char *const subjects[]
      = {"thresholds", "reviews", "escalation", "governance", "funding", NULL};
  static const char *const wording[] = {"id",       "name",    "also", "cite",          "note",
                                        "verified", "because", "pick", "first-screens", NULL};

  return safeguard_path_is_in (rule->path, subjects)
         && !safeguard_rule_path_is_within (rule->path, "governance/quorum")
         && !g_strv_contains (wording, safeguard_rule_get_id (rule->node));
}

/* A rule that the overlay writes again loses the keys that it leaves out. */
static void
compare_keys (Comparison *self, const char *unit, const Rule *old, const Rule *rule)
{
  static const char *const keys[]
      = {"agency", "body",    "chair",           "class",    "clock",     "draw-down",
         "duty",   "holder",  "falls-away-with", "meets",    "overspend", "reports-to",
         "rows",   "settles", "may-stand-aside", "sign-off", "under",     "underspend"};

  /* A partnership's own group takes nothing from a suggested one, even with `add`. */
  if (is_suggestion (old) && safeguard_rule_path_matches (unit, "governance/bodies/*"))
    return;
  /* The keys of a stage or an act are merged across layers. */
  if (safeguard_rule_path_get_shape (unit) == SAFEGUARD_SHAPE_KEYS
          ? safeguard_rule_path_matches (unit, "*/*/*")
          : safeguard_rule_path_is_within (unit, "reviews/procedure"))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const SafeguardNode *value = safeguard_node_get (old->node, keys[i]);

      if (value != NULL && safeguard_node_get (rule->node, keys[i]) == NULL
          && !names_what_is_off (self, value))
        {
          g_autofree char *part = g_strdup_printf ("the key '%s' of ", keys[i]);

          add_loss (self, unit, old, part);
        }
    }
}

/* A member of several groups can lose one place and keep the others. */
static void
compare_groups (Comparison *self, const char *unit, const Rule *old, const Rule *rule)
{
  const SafeguardNode *was = safeguard_node_get (old->node, "body");
  const SafeguardNode *is = safeguard_node_get (rule->node, "body");

  if (was == NULL || is == NULL || !g_str_equal (unit, "governance/seats"))
    return;

  g_autofree const char **groups = safeguard_node_as_texts (was, NULL);
  g_autofree const char **kept = safeguard_node_as_texts (is, NULL);

  for (guint i = 0; groups != NULL && kept != NULL && groups[i] != NULL; i++)
    {
      g_autofree char *path = safeguard_rule_path_join ("governance/bodies", groups[i]);
      g_autofree char *part = g_strdup_printf ("the place on '%s' of ", groups[i]);

      if (!g_strv_contains (kept, groups[i]) && !is_off (self, path))
        g_ptr_array_add (add_loss (self, unit, old, part)->joining,
                         (char *)safeguard_rule_get_id (old->node));
    }
}

static void
compare_rule (Comparison *self, const Rule *old)
{
  const Rule *rule = g_hash_table_lookup (self->after.by_path, old->path);
  gboolean is_about_levels = safeguard_rule_path_is_within (old->path, "thresholds")
                             && !safeguard_rule_path_is_within (old->path, PATTERNS)
                             && !safeguard_rule_path_is_within (old->path, TOPICS);
  g_autofree char *unit
      = is_about_levels ? g_strdup (LEVELS) : safeguard_rule_path_dup_unit (old->path);

  if (g_hash_table_lookup (self->before.by_path, old->path) != old || is_meant (self, old, unit))
    return;
  if (rule != NULL)
    compare_groups (self, unit, old, rule);
  if (rule != NULL && rule->node->document == self->written->document
      && find_written (self, old->path) != NULL)
    compare_keys (self, unit, old, rule);
  if (rule != NULL || !is_rule_by_itself (old))
    return;

  gboolean goes_with_group = names_what_is_off (self, safeguard_node_get (old->node, "body"))
                             || names_what_is_off (self, old->node);

  if (!goes_with_group
      && !(g_str_equal (unit, "governance/rights") && is_moved_right (self, old->node)))
    add_loss (self, unit, old, NULL);
}

/* --- the warnings */

/* These give way to a different part of the overlay, so `add` would not keep them. */
static gboolean
must_be_repeated (const Loss *loss)
{
  static const char *const units[]
      = {ELSEWHERE, "governance/substitutes", "governance/one-person-two-seats", NULL};

  return g_strv_contains (units, loss->unit) && loss->nodes->len > 0;
}

static char *
make_remedy (const Comparison *self, const Loss *loss)
{
  const SafeguardNode *written = find_written (self, loss->unit);
  g_autofree char *lines = NULL;

  if (must_be_repeated (loss))
    {
      lines = safeguard_overlay_write_rules (loss->list, loss->nodes);
      return g_strconcat ("To keep them, add these lines:\n", lines, NULL);
    }
  if (safeguard_rule_path_is_within (loss->unit, PROCESSES))
    return g_strdup ("Copy the whole process from the model, or give yours another id.");
  if (written == NULL
      || (safeguard_addition_is_in (written, loss->unit) && loss->joining->len == 0))
    return g_strdup ("They depend on a rule that this overlay changes. Give your own instead.");
  if (safeguard_rule_path_matches (loss->unit, "escalation/ladders/*"))
    {
      const SafeguardNode *stages = safeguard_short_find_stages (written);

      if (stages != NULL
          && (stages->first == NULL || safeguard_rule_get_id (stages->first) == NULL))
        return g_strdup ("A list of stages replaces the whole process, so list every stage.");
      if (stages == written)
        {
          g_autofree char *path = safeguard_rule_path_join (loss->unit, "stages");

          lines = safeguard_overlay_write_addition (path, written, NULL);
        }
    }
  if (lines == NULL)
    lines = safeguard_overlay_write_addition (loss->unit, written, loss->joining);

  return g_strconcat (SAFEGUARD_OVERLAY_USE_ADD, lines, NULL);
}

/* The model withdraws these suggestions so that they cannot change the area's own rule. */
static gboolean
is_expected (const Comparison *self, const Loss *loss)
{
  return loss->are_suggestions && must_be_repeated (loss)
         && (!g_str_equal (loss->unit, ELSEWHERE)
             || is_whole_process (find_written (self, "escalation/ladders/between-practitioners")));
}

static void
report (const Comparison *self, const Loss *loss, SafeguardIssueLog *log)
{
  g_autofree char *name = g_strdelimit (g_strdup (loss->unit), "/", '.');
  g_autofree char *remedy = make_remedy (self, loss);
  g_autofree char *message = g_strdup_printf (
      "this removes %s under '%s': %s", loss->are_suggestions ? "the model's suggestions" : "rules",
      name, loss->names->str);
  g_autofree char *path = g_strdup (loss->unit);

  while (find_written (self, path) == NULL)
    {
      char *parent = safeguard_rule_path_dup_parent (path);

      g_free (path);
      path = parent;
    }
  safeguard_overlay_report (
      &(SafeguardOverlayNote){.node = find_written (self, path),
                              .name = name,
                              .code = SAFEGUARD_ERROR_RULE_REMOVED,
                              .severity = is_expected (self, loss)
                                              ? SAFEGUARD_ISSUE_SEVERITY_INFORMATION
                                              : SAFEGUARD_ISSUE_SEVERITY_WARNING,
                              .message = message,
                              .remedy = remedy},
      log);
}

/* --- the model's units that are in no layer, and apply unless a layer has its own */

/* `patterns: {}` turns them off. */
static void
add_patterns (Comparison *self, const SafeguardLayers *before)
{
  const SafeguardNode *own = find_written (self, PATTERNS);

  if (own == NULL || own->first == NULL
      || safeguard_layers_get (before, "thresholds.patterns", NULL) != NULL)
    return;

  const SafeguardPack *model = safeguard_bundled_model_get_patterns ();

  list_rules (&self->before, model, safeguard_pack_find (model, "thresholds.patterns"), PATTERNS);
}

/* Forms keep only the model's topics that have a `part`. */
static void
add_topics (Comparison *self, const SafeguardLayers *before)
{
  static SafeguardPack *cache;
  const SafeguardNode *own = find_written (self, TOPICS);

  if (own == NULL || own->first == NULL || own->n_children >= MIN_WHOLE_TOPICS
      || safeguard_addition_is_in (own, TOPICS)
      || safeguard_layers_get (before, "thresholds.topics", NULL) != NULL)
    return;

  const SafeguardPack *model = safeguard_model_unit_load ("model-indicators.yaml", &cache);

  SAFEGUARD_NODE_FOREACH (topic, safeguard_pack_find (model, "thresholds.topics"))
    {
      g_autofree char *path = safeguard_rule_path_join (TOPICS, topic->key);

      if (safeguard_node_get (topic, "part") == NULL)
        list_rules (&self->before, model, topic, path);
    }
}

/* A process with two or more stages is meant to replace the suggested one. */
static void
add_processes (Comparison *self, const SafeguardLayers *before)
{
  const SafeguardNode *processes = find_written (self, PROCESSES);

  for (const SafeguardNode *own = processes != NULL ? processes->first : NULL; own != NULL;
       own = own->next)
    {
      const SafeguardNode *stages = safeguard_node_get (own, "stages");

      if (own->key == NULL || (stages != NULL && stages->n_children > 1))
        continue;

      const SafeguardPack *model = safeguard_model_peek_processes ();
      g_autofree char *path = safeguard_rule_path_join (PROCESSES, own->key);
      g_autofree char *section = g_strconcat ("governance.procedures.", own->key, NULL);

      if (safeguard_pack_find (model, section) != NULL
          && safeguard_layers_get (before, section, NULL) == NULL)
        list_rules (&self->before, model, safeguard_pack_find (model, section), path);
    }
}

void
safeguard_overlay_check_losses (const SafeguardPack *overlay,
                                const SafeguardLayers *before,
                                const SafeguardLayers *after,
                                SafeguardIssueLog *log)
{
  g_autoptr (GPtrArray) losses = g_ptr_array_new_with_free_func (free_loss);
  Comparison self = {.written = safeguard_pack_get_root (overlay), .losses = losses};

  init_rules (&self.before, before);
  init_rules (&self.after, after);
  add_patterns (&self, before);
  add_topics (&self, before);
  add_processes (&self, before);
  for (guint i = 0; i < self.before.rules->len; i++)
    compare_rule (&self, self.before.rules->pdata[i]);
  for (guint i = 0; i < losses->len; i++)
    report (&self, losses->pdata[i], log);
  clear_rules (&self.before);
  clear_rules (&self.after);
}
