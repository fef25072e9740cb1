/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form `levels: {Extra help: early-help}`. Each level gets the model's rows for its
 * national duties. */
#include "safeguard-short-private.h"

#include "safeguard-node-remedy-private.h"

#define MAX_LEVELS 9

/* From the lowest need to the highest. */
static const char *const duties[]
    = {"universal", "early-help", "targeted-help", "section-17", "section-47", NULL};
/* Targeted help is not a duty of its own. It is the higher of two levels of early help. */
#define EARLY_HELP 1
#define TARGETED_HELP 2
#define N_DUTIES (G_N_ELEMENTS (duties) - 1)

typedef struct
{
  SafeguardShort *overlay;
  SafeguardNode *list;               /* the levels in their long form */
  const SafeguardNode *at[N_DUTIES]; /* the lowest level that has each duty, as it was written */
  guint number[N_DUTIES];            /* of that level */
  const char *targeted;              /* the id of the lowest level for targeted help, or NULL */
  int highest;                       /* the highest duty so far */
} Levels;

static gboolean
is_short (const SafeguardNode *level)
{
  return level->kind != SAFEGUARD_NODE_MAP
         || (safeguard_node_get (level, "duty") != NULL
             && safeguard_node_get (level, "number") == NULL);
}

static const char *
get_level_of_row (const SafeguardNode *row)
{
  return safeguard_node_say (safeguard_node_get (row, "then"), "level");
}

/* The model's level for a duty. A level that does not name its duty has a row that does. */
static const SafeguardNode *
find_model_level (SafeguardShort *self, const char *duty)
{
  const char *number = NULL;

  SAFEGUARD_NODE_FOREACH (row, safeguard_short_find_model (self, "thresholds/table/rows"))
    if (g_strcmp0 (safeguard_node_say (safeguard_node_get (row, "then"), "statute"), duty) == 0)
      number = get_level_of_row (row);
  SAFEGUARD_NODE_FOREACH (level, safeguard_short_find_model (self, "thresholds/levels"))
    if (g_strcmp0 (safeguard_node_say (level, "duty"), duty) == 0
        || g_strcmp0 (safeguard_node_say (level, "number"), number) == 0)
      return level;

  g_return_val_if_reached (NULL);
}

/* The duties that @named lists, as bits; 0 after an error. */
static guint
read_duties (Levels *self, const SafeguardNode *named, guint number)
{
  gboolean is_list = named->kind == SAFEGUARD_NODE_LIST && named->first != NULL;
  int below = self->highest;
  guint bits = 0;

  for (const SafeguardNode *node = is_list ? named->first : named; node != NULL;
       node = is_list ? node->next : NULL)
    {
      int duty = safeguard_node_as_choice (node, duties, self->overlay->log);

      if (duty >= 0 && duty < below)
        safeguard_node_complain_with_remedy (node, self->overlay->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                             "List the levels from the lowest need to the highest.",
                                             "%s comes after %s", duties[duty], duties[below]);
      if (duty < 0 || duty < below)
        return 0;
      bits |= 1u << duty;
      self->highest = MAX (self->highest, duty);
      if (duty == TARGETED_HELP)
        {
          duty = EARLY_HELP;
          bits |= 1u << duty;
        }
      if (self->at[duty] == NULL)
        {
          self->at[duty] = node;
          self->number[duty] = number;
        }
    }

  return bits;
}

/* A level with several duties takes no criteria from the model, because those of one duty would be
 * wrong for another. */
static void
describe (SafeguardShort *self, SafeguardNode *level, guint bits)
{
  for (guint i = 0; i < N_DUTIES; i++)
    if (bits == 1u << i)
      safeguard_short_inherit (self, level, find_model_level (self, duties[i]), NULL);
}

static void
add_number (SafeguardShort *self, SafeguardNode *map, const char *key, guint number)
{
  g_autofree char *text = g_strdup_printf ("%u", number);

  safeguard_amendment_add_text (self->own, map, key, text)->quoted = FALSE;
}

static gboolean
add_level (Levels *self, const SafeguardNode *written, guint number)
{
  static const char *const without[] = {"duty", NULL};
  SafeguardAmendment *own = self->overlay->own;
  const SafeguardNode *named
      = written->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (written, "duty") : written;
  guint bits = named != NULL ? read_duties (self, named, number) : 0;
  g_autofree char *id = safeguard_short_make_id (written->key);
  SafeguardNode *level
      = safeguard_amendment_add (own, self->list, NULL, SAFEGUARD_NODE_MAP, written);

  if (named != NULL && bits == 0)
    return FALSE;

  const SafeguardNode *kept = safeguard_amendment_add_text (own, level, "id", id);

  if ((bits & 1u << TARGETED_HELP) != 0 && self->targeted == NULL)
    self->targeted = kept->text;
  safeguard_short_inherit (self->overlay, level, written, is_short (written) ? without : NULL);
  if (safeguard_node_get (written, "cite") != NULL)
    safeguard_amendment_set (own, level, "cite", safeguard_node_get (written, "cite"));
  if (safeguard_node_get (level, "name") == NULL)
    safeguard_amendment_add_text (own, level, "name", written->key);
  if (safeguard_node_get (level, "number") == NULL)
    add_number (self->overlay, level, "number", number);
  describe (self->overlay, level, bits & ~(1u << TARGETED_HELP));
  safeguard_short_claim (self->overlay, level, written);

  return TRUE;
}

static void
add_rows (Levels *self, guint duty)
{
  SafeguardShort *overlay = self->overlay;
  const char *level = safeguard_node_say (find_model_level (overlay, duties[duty]), "number");

  SAFEGUARD_NODE_FOREACH (base, safeguard_short_find_model (overlay, "thresholds/table/rows"))
    {
      const char *id = safeguard_rule_get_id (base);
      g_autofree char *path = g_strconcat ("thresholds/table/rows/", id, NULL);
      SafeguardNode *row;

      if (g_strcmp0 (get_level_of_row (base), level) != 0
          || safeguard_short_find_own (overlay, path) != NULL)
        continue;
      row = safeguard_short_add_rule (overlay->own, "thresholds/table/rows", id, self->at[duty]);
      safeguard_short_inherit (overlay, row, base, NULL);
      add_number (overlay, (SafeguardNode *)safeguard_node_get (row, "then"), "level",
                  self->number[duty]);
      safeguard_short_claim (overlay, row, self->at[duty]);
    }
}

static gboolean
add_levels (Levels *self, const SafeguardNode *written)
{
  guint number = 0;

  if (written->n_children > MAX_LEVELS)
    {
      safeguard_node_complain_with_remedy (
          written, self->overlay->log, SAFEGUARD_ERROR_OUT_OF_RANGE, "Use fewer levels.",
          "there are %u levels, but the limit is %d", written->n_children, MAX_LEVELS);
      return FALSE;
    }
  SAFEGUARD_NODE_FOREACH (level, written)
    {
      gint64 given = number + 1;

      safeguard_node_as_integer (safeguard_node_get (level, "number"), 1, MAX_LEVELS,
                                 self->overlay->log, &given);
      number = (guint)given;
      if (!add_level (self, level, number))
        return FALSE;
    }
  /* Some areas start counting at early help. Any other duty without a level would put a child too
   * low. */
  for (guint i = 1; i < N_DUTIES; i++)
    if (self->at[i] == NULL && i != TARGETED_HELP)
      {
        safeguard_node_complain_with_remedy (
            written, self->overlay->log, SAFEGUARD_ERROR_MISSING_KEY,
            "Add a level, or give one level a list such as [section-17, section-47].",
            "no level has the duty %s", duties[i]);
        return FALSE;
      }

  return TRUE;
}

/* The overlay's own `level-for` takes priority. */
static void
map_targeted_help (Levels *self, SafeguardNode *thresholds)
{
  SafeguardAmendment *own = self->overlay->own;
  SafeguardNode *map = (SafeguardNode *)safeguard_node_get (thresholds, "level-for");

  if (map == NULL)
    map = safeguard_amendment_add (own, thresholds, "level-for", SAFEGUARD_NODE_MAP, self->list);
  if (map->kind == SAFEGUARD_NODE_MAP && safeguard_node_get (map, duties[TARGETED_HELP]) == NULL)
    safeguard_amendment_add_text (own, map, duties[TARGETED_HELP], self->targeted);
}

void
safeguard_short_expand_levels (SafeguardShort *self)
{
  static const char *const without[] = {"levels", "table", NULL};
  SafeguardNode *written = safeguard_short_find_own (self, "thresholds/levels");
  Levels levels = {self};
  gboolean has_short = FALSE;

  if (written != NULL && written->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (level, written)
      has_short = has_short || is_short (level);
  if (!has_short || written->parent->kind != SAFEGUARD_NODE_MAP)
    return;

  SafeguardNode *thresholds = (SafeguardNode *)written->parent;

  levels.list
      = safeguard_amendment_add (self->own, thresholds, "levels", SAFEGUARD_NODE_LIST, written);
  if (!add_levels (&levels, written))
    {
      safeguard_amendment_drop (self->own, thresholds);
      return;
    }
  for (guint i = N_DUTIES; i-- > 0;)
    if (levels.at[i] != NULL)
      add_rows (&levels, i);
  if (levels.targeted != NULL)
    map_targeted_help (&levels, thresholds);
  safeguard_short_inherit (self, thresholds, safeguard_short_find_model (self, "thresholds"),
                           without);
  safeguard_short_claim (self, thresholds, written);
  safeguard_short_replace_below (self, "thresholds/levels");
  safeguard_short_replace_below (self, "thresholds/unnumbered-levels");
  safeguard_short_replace_below (self, "thresholds/table");
}
