/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares who is responsible for each stage in two policies, and names their events. */
#include "safeguard-news-steps-private.h"

#include <string.h>

#include "safeguard-journey-steps-private.h"
#include "safeguard-policy-difference-private.h"
#include "safeguard-stage-event-private.h"

struct _SafeguardNewsSteps
{
  SafeguardLayers *layers[2];
  GHashTable *stages[2]; /* from "procedure/stage", and from "stage", to its node */
  GHashTable *events[2]; /* from an id to its name */
  SafeguardIssueLog *ignored;
};

/* Returns the node's key, or its id if it is in a list, or "" if it has neither. */
static const char *
id_of (const SafeguardNode *node)
{
  const char *id = node->key != NULL ? node->key : safeguard_node_say (node, "id");

  return id != NULL ? id : "";
}

static void
index_stages (const SafeguardNode *node, GHashTable *stages)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (g_strcmp0 (child->key, "stages") != 0)
        {
          index_stages (child, stages);
          continue;
        }
      SAFEGUARD_NODE_FOREACH (stage, child)
        {
          g_hash_table_insert (stages, g_strconcat (id_of (node), "/", id_of (stage), NULL),
                               (gpointer)stage);
          g_hash_table_insert (stages, g_strdup (id_of (stage)), (gpointer)stage);
        }
    }
}

SafeguardNewsSteps *
safeguard_news_steps_new (SafeguardLayers *const sides[2])
{
  SafeguardNewsSteps *self = g_new0 (SafeguardNewsSteps, 1);

  self->ignored = safeguard_issue_log_new (FALSE);
  for (guint side = 0; side < 2; side++)
    {
      self->layers[side] = sides[side];
      self->events[side] = safeguard_layers_collect_texts (sides[side], "event-names", NULL);
      self->stages[side] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      for (guint i = 0; i < safeguard_layers_get_n_packs (sides[side]); i++)
        index_stages (safeguard_pack_get_root (safeguard_layers_get_pack (sides[side], i)),
                      self->stages[side]);
    }

  return self;
}

void
safeguard_news_steps_free (SafeguardNewsSteps *self)
{
  g_autoptr (SafeguardIssueLog) ignored = self->ignored;

  for (guint side = 0; side < 2; side++)
    {
      g_hash_table_unref (self->stages[side]);
      g_hash_table_unref (self->events[side]);
    }
  g_free (self);
}

/* A single string counts as a list of one, and NULL as an empty list. */
static guint
count_texts (const SafeguardNode *texts)
{
  return texts != NULL ? MAX (texts->n_children, texts->text != NULL) : 0;
}

static gboolean
has_text (const SafeguardNode *texts, const char *text)
{
  for (guint i = 0; i < count_texts (texts); i++)
    if (g_strcmp0 (safeguard_node_get_nth_or (texts, i)->text, text) == 0)
      return TRUE;

  return FALSE;
}

/* The rule @id of @section; NULL if that side has none. */
static const SafeguardNode *
find_rule (const SafeguardNewsSteps *self, guint side, const char *section, const char *id)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (self->layers[side], section, self->ignored);

  for (guint i = 0; i < rules->len; i++)
    if (g_strcmp0 (g_array_index (rules, SafeguardRule, i).id, id) == 0)
      return g_array_index (rules, SafeguardRule, i).node;

  return NULL;
}

static const char *
name_of (const SafeguardNode *rule)
{
  return rule != NULL ? safeguard_node_say (rule, "name") : NULL;
}

/* --- who takes a step */

static const SafeguardNode *
find_stage (const SafeguardNode *stages, const char *id)
{
  SAFEGUARD_NODE_FOREACH (stage, stages)
    if (strcmp (id_of (stage), id) == 0)
      return stage;

  return NULL;
}

static void
add_takers (SafeguardNewsSteps *self,
            const SafeguardRule *const ladders[2],
            const SafeguardNode *const named[2],

            GPtrArray *out)
{
  const char *was = name_of (named[0]), *is = name_of (named[1]);

  if (was == NULL || is == NULL || g_ascii_strcasecmp (was, is) == 0)
    return;

  const char *ladder = name_of (ladders[1]->node);
  char *about = g_strconcat (ladder != NULL ? ladder : "A disagreement",
                             ", who is responsible at one stage", NULL);
  SafeguardNewsItem *change
      = safeguard_news_item_new (SAFEGUARD_NEWS_TOPIC_DISAGREEMENTS, about, NULL);

  for (guint side = 0; side < 2; side++)
    {
      change->values[side] = g_strdup (name_of (named[side]));
      change->citations[side] = safeguard_pack_read_contact_citations (
          ladders[side]->pack, ladders[side]->node, self->ignored);
    }
  safeguard_news_item_describe_texts (change, strcmp (id_of (named[0]), id_of (named[1])) != 0
                                                  || safeguard_news_key_terms_differ (was, is));
  g_ptr_array_add (out, change);
}

/* If the parties are responsible, the stage's name says which staff. Otherwise the actor's name
 * does. */
static void
compare_stage (SafeguardNewsSteps *self,
               const SafeguardRule *const ladders[2],
               const SafeguardNode *const stages[2],

               GPtrArray *out)
{
  const SafeguardNode *holders = safeguard_node_get (stages[0], "holder");

  for (guint i = 0; i < count_texts (holders); i++)
    {
      const char *holder = safeguard_node_get_nth_or (holders, i)->text;

      if (holder == NULL || !has_text (safeguard_node_get (stages[1], "holder"), holder))
        continue;

      const SafeguardNode *const actors[2]
          = {find_rule (self, 0, "actors", holder), find_rule (self, 1, "actors", holder)};

      add_takers (self, ladders, strcmp (holder, "parties") == 0 ? stages : actors, out);
    }
}

/* Stages are paired by id. The rest are paired in order, if equal numbers were added and removed.
 */
static void
compare_ladder (SafeguardNewsSteps *self,
                const SafeguardRule *const ladders[2],

                GPtrArray *out)
{
  const SafeguardNode *first = safeguard_node_get (ladders[0]->node, "stages");
  const SafeguardNode *second = safeguard_node_get (ladders[1]->node, "stages");

  if (first == NULL || second == NULL)
    return;

  const SafeguardNode *spare = first->n_children == second->n_children ? second->first : NULL;

  SAFEGUARD_NODE_FOREACH (stage, first)
    {
      const SafeguardNode *pair[2] = {stage, find_stage (second, id_of (stage))};

      for (; pair[1] == NULL && spare != NULL; spare = spare->next)
        if (find_stage (first, id_of (spare)) == NULL)
          pair[1] = spare;
      if (pair[1] != NULL)
        compare_stage (self, ladders, pair, out);
    }
}

void
safeguard_news_steps_compare_takers (SafeguardNewsSteps *self, GPtrArray *out)
{
  g_autoptr (GArray) first
      = safeguard_layers_collect (self->layers[0], "escalation.ladders", self->ignored);
  g_autoptr (GArray) second
      = safeguard_layers_collect (self->layers[1], "escalation.ladders", self->ignored);

  for (guint i = 0; i < first->len; i++)
    for (guint j = 0; j < second->len; j++)
      {
        const SafeguardRule *const ladders[2]
            = {&g_array_index (first, SafeguardRule, i), &g_array_index (second, SafeguardRule, j)};

        if (strcmp (ladders[0]->id, ladders[1]->id) == 0)
          compare_ladder (self, ladders, out);
      }
}

/* --- a step's timescale */

gboolean
safeguard_news_steps_limit_follows (const SafeguardNewsSteps *self, const char *rule)
{
  const SafeguardNode *clocks[2];
  const char *slash = strrchr (rule, '/');

  for (guint side = 0; side < 2; side++)
    {
      const SafeguardNode *stage = g_hash_table_lookup (self->stages[side], rule);

      if (stage == NULL && slash != NULL)
        stage = g_hash_table_lookup (self->stages[side], slash + 1);
      if (stage == NULL)
        return FALSE;
      clocks[side] = safeguard_node_get (stage, "clocks");
    }
  for (guint side = 0; side < 2; side++)
    for (guint i = 0; i < count_texts (clocks[side]); i++)
      {
        const char *clock = safeguard_node_get_nth_or (clocks[side], i)->text;

        if (!has_text (clocks[1 - side], clock)
            && find_rule (self, 1 - side, "timescales", clock) != NULL)
          return FALSE;
      }

  return TRUE;
}

/* --- a step's events */

static char *
say_event (const SafeguardNewsSteps *self, guint side, const char *id)
{
  SafeguardStageEvent move = safeguard_stage_event_parse (id);
  const char *name = safeguard_step_name_event (id);

  if (name == NULL)
    name = g_hash_table_lookup (self->events[side], id);
  if (name == NULL && move.stage != NULL)
    {
      const char *stage = name_of (g_hash_table_lookup (self->stages[side], move.stage));

      if (stage != NULL)
        return g_strdup_printf ("%s the stage \"%s\"", move.is_entry ? "reaching" : "leaving",
                                stage);
    }
  if (name == NULL)
    name = name_of (find_rule (self, side, "escalation.acts", id));
  if (name == NULL && strchr (id, '-') != NULL)
    name = name_of (find_rule (self, side, "timescales", id));

  return name != NULL ? g_strdup_printf ("\"%s\"", name) : safeguard_differences_words (id);
}

char *
safeguard_news_steps_say_events (const SafeguardNewsSteps *self, guint side, const char *text)
{
  GString *said = g_string_new (NULL);

  while (*text != '\0')
    {
      gsize length = strcspn (text, " ,()");

      if (length == 0)
        {
          g_string_append_c (said, *text++);
          continue;
        }

      g_autofree char *id = g_strndup (text, length);
      g_autofree char *words = say_event (self, side, id);

      g_string_append (said, words);
      text += length;
    }

  return g_string_free (said, FALSE);
}
