/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form of an escalation process: a list of stages such as
 * `- Team managers: 3 working days`. It replaces the whole process of any layer below, but a
 * stage that gives the id of an existing stage keeps that stage's details. */
#include "safeguard-short-private.h"

#include <string.h>

#include "safeguard-model-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-short-mark-private.h"
#include "safeguard-stage-event-private.h"

#define LADDERS "escalation/ladders"
#define FROM_THE_START " from the start"
#define RESPOND "respond "
#define SAME_LIMIT "same limit"
#define OTHERWISE "otherwise"
#define LATER_STAGES "later-stages"

typedef struct
{
  SafeguardShort *overlay;
  SafeguardAmendment *pack; /* that gets the process: the adopted model, or else the overlay */
  const char *id;
  SafeguardNode *stages; /* in their long form */
  /* The process that is replaced: in the layers below, and in the model. Each may be NULL. */
  const SafeguardNode *below;
  const SafeguardNode *model;
  gboolean is_adopted;              /* whether @model is the adopted copy */
  GPtrArray *kept;                  /* the paths of the parts below that still apply */
  const SafeguardNode *shared_from; /* the first written stage that has the current limit */
} Process;

/* The timescale in "Team managers: 3 working days", or in a stage with an `id`, a `name` and a
 * `limit`, which may also have `leads-to`, `responds` and `optional`. NULL for a stage in the long
 * form. */
static const SafeguardNode *
get_short (const SafeguardNode *stage)
{
  guint n_keys = 3U + (safeguard_node_get (stage, "leads-to") != NULL)
                 + (safeguard_node_get (stage, "responds") != NULL)
                 + (safeguard_node_get (stage, "optional") != NULL);

  if (stage->n_children == n_keys && safeguard_node_say (stage, "id") != NULL
      && safeguard_node_say (stage, "name") != NULL && safeguard_node_get (stage, "limit") != NULL)
    return safeguard_node_get (stage, "limit");

  return stage->kind == SAFEGUARD_NODE_MAP && stage->n_children == 1
                 && (stage->first->kind == SAFEGUARD_NODE_SCALAR
                     || safeguard_node_get (stage->first, "limit") != NULL)
                 && !g_str_equal (stage->first->key, "id")
             ? stage->first
             : NULL;
}

/* @written is the result of get_short(). */
static const char *
get_name (const SafeguardNode *written)
{
  return written->parent->n_children == 1 ? written->key
                                          : safeguard_node_say (written->parent, "name");
}

/* The map that has the `limit` and `optional` keys of the written stage @item. */
static const SafeguardNode *
get_options (const SafeguardNode *item)
{
  return item->n_children == 1 && item->first->kind == SAFEGUARD_NODE_MAP ? item->first : item;
}

/* One limit, or a map of them by priority. NULL for a stage in the long form. */
static const SafeguardNode *
get_limit (const SafeguardNode *item)
{
  return get_options (item) != item ? safeguard_node_get (item->first, "limit") : get_short (item);
}

/* Empty unless @item has a single limit. */
static const char *
get_limit_text (const SafeguardNode *item)
{
  const SafeguardNode *limit = get_limit (item);

  return limit != NULL && limit->kind == SAFEGUARD_NODE_SCALAR ? limit->text : "";
}

static gboolean
is_optional (const SafeguardNode *item)
{
  return safeguard_node_get_flag (get_options (item), "optional", NULL);
}

/* The first stage after @item that is not optional. If there is none, @item can decide. */
static const SafeguardNode *
find_next_required (const SafeguardNode *item)
{
  do
    item = item->next;
  while (item != NULL && is_optional (item));

  return item;
}

static char *
make_stage_id (const SafeguardNode *stage)
{
  const char *id = safeguard_node_say (stage, "id");

  return id == NULL && get_short (stage) != NULL ? safeguard_short_make_id (stage->first->key)
                                                 : g_strdup (id != NULL ? id : "");
}

static SafeguardNode *
add_text (Process *self, SafeguardNode *parent, const char *key, const char *text)
{
  return safeguard_amendment_add_text (self->pack, parent, key, text);
}

static SafeguardNode *
add_list (Process *self, SafeguardNode *map, const char *key)
{
  return safeguard_amendment_add (self->pack, map, key, SAFEGUARD_NODE_LIST, map);
}

/* --- what a stage keeps */

static const SafeguardNode *
find_stage (const SafeguardNode *ladder, const char *id)
{
  return safeguard_node_find_rule (safeguard_node_get (ladder, "stages"), id);
}

/* The existing stage that @item names by its id; or NULL. */
static const SafeguardNode *
find_base (Process *self, const SafeguardNode *item)
{
  const char *id = safeguard_node_say (item, "id");

  if (id == NULL)
    return NULL;

  g_autofree char *path = g_strconcat (LADDERS "/", self->id, "/stages/", id, NULL);
  const SafeguardNode *below = safeguard_short_find_below (self->overlay, path);
  const SafeguardNode *base = below != NULL ? below : find_stage (self->model, id);

  return safeguard_model_is_split_stage (base) ? NULL : base;
}

/* Whether @node is from a model that has not been adopted. The area's own rule cannot cite that. */
static gboolean
is_suggestion (Process *self, const SafeguardNode *node)
{
  return !self->is_adopted && self->model != NULL && node->document == self->model->document;
}

/* Copies @key from @base, which may be NULL, to @rule. */
static void
keep (Process *self, SafeguardNode *rule, const SafeguardNode *base, const char *key)
{
  const SafeguardNode *value = safeguard_node_get (base, key);

  if (value == NULL || (is_suggestion (self, value) && g_str_equal (key, "cite")))
    return;
  safeguard_amendment_set (self->pack, rule, key, value);
  if (is_suggestion (self, value))
    safeguard_short_claim (self->overlay, (SafeguardNode *)safeguard_node_get (rule, key), rule);
}

static void
keep_source (Process *self, SafeguardNode *rule, const SafeguardNode *base)
{
  static const char *const keys[] = {"cite", "note", "verified", "because"};

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    keep (self, rule, base, keys[i]);
}

static void
keep_holder (Process *self, SafeguardNode *stage, const SafeguardNode *base)
{
  const char *id = safeguard_node_say (base, "holder");
  const SafeguardNode *actor
      = id != NULL && is_suggestion (self, base)
            ? safeguard_node_get (safeguard_short_find_model (self->overlay, "actors"), id)
            : NULL;
  const char *known = actor != NULL ? safeguard_short_find_actor (self->overlay, id) : NULL;

  keep (self, stage, base, "holder");
  if (known != NULL)
    add_text (self, stage, "holder", known);
  else if (actor != NULL)
    safeguard_short_add_actor (self->overlay, id, safeguard_node_say (actor, "name"), stage);
}

/* The ids under @key in @rule, which may be NULL. (transfer container) */
static const char **
list_ids (const SafeguardNode *rule, const char *key)
{
  const SafeguardNode *value = safeguard_node_get (rule, key);
  const char **ids = g_new0 (const char *, value != NULL ? value->n_children + 2 : 1);
  guint n = 0;

  ids[0] = safeguard_node_say (rule, key);
  SAFEGUARD_NODE_FOREACH (item, value)
    if (item->text != NULL)
      ids[n++] = item->text;

  return ids;
}

/* Adds @id to the list under @key in @stage, which may have one id or none instead. */
static void
append_id (Process *self, SafeguardNode *stage, const char *key, const char *id)
{
  g_autofree const char **ids = list_ids (stage, key);

  if (g_strv_contains (ids, id))
    return;

  SafeguardNode *list = add_list (self, stage, key);

  for (guint i = 0; ids[i] != NULL; i++)
    add_text (self, list, NULL, ids[i]);
  add_text (self, list, NULL, id);
}

static void
add_other_name (Process *self, SafeguardNode *stage, const SafeguardNode *list, const char *name)
{
  SAFEGUARD_NODE_FOREACH (item, list)
    {
      g_autofree char *id = make_stage_id (item);

      if (g_str_equal (id, name))
        return;
    }
  append_id (self, stage, "also", name);
}

/* Stored records may use a stage's other names, or the placeholder that it took the place of. */
static void
keep_other_names (Process *self,
                  SafeguardNode *stage,
                  const SafeguardNode *base,
                  const SafeguardNode *list)
{
  g_autofree const char **names = list_ids (base, "also");
  g_autofree char *number = g_strdup_printf ("stage-%u", self->stages->n_children);
  const SafeguardNode *later = find_stage (self->below, LATER_STAGES);

  for (guint i = 0; names[i] != NULL; i++)
    if (!g_str_has_prefix (names[i], "stage-")
        || base != find_stage (self->model, safeguard_rule_get_id (base))
        || g_str_equal (names[i], number))
      add_other_name (self, stage, list, names[i]);
  if (later != NULL && later->parent->n_children == self->stages->n_children)
    add_other_name (self, stage, list, LATER_STAGES);
}

static const SafeguardNode *
find_timescale_below (Process *self, const char *id)
{
  g_autofree char *path = g_strconcat ("timescales/", id, NULL);

  return safeguard_short_find_below (self->overlay, path);
}

static gboolean
has_same (const SafeguardNode *a, const SafeguardNode *b, const char *key)
{
  return g_strcmp0 (safeguard_node_say (a, key), safeguard_node_say (b, key)) == 0;
}

/* A limit that the area already had at the stage @base is still from the same document. */
static void
keep_timescale_source (Process *self, SafeguardNode *timescale, const SafeguardNode *base)
{
  g_autofree const char **clocks = list_ids (base, "clocks");

  for (guint i = 0; clocks[i] != NULL; i++)
    {
      const SafeguardNode *old = find_timescale_below (self, clocks[i]);

      if (has_same (old, timescale, "limit") && has_same (old, timescale, "starts"))
        keep_source (self, timescale, old);
    }
}

/* Keeps the gaps about the stage or act @id. A gap's path can leave out the @section. */
static void
keep_gaps (Process *self, const char *section, const char *id)
{
  g_ptr_array_add (self->kept, g_strjoin ("/", LADDERS, self->id, id, NULL));
  g_ptr_array_add (self->kept, g_strjoin ("/", LADDERS, self->id, section, id, NULL));
}

/* Whether another stage has the timescale @id, as well as @base. */
static gboolean
is_shared (const SafeguardNode *base, const char *id)
{
  SAFEGUARD_NODE_FOREACH (stage, base->parent)
    {
      g_autofree const char **clocks = list_ids (stage, "clocks");

      if (stage != base && g_strv_contains (clocks, id))
        return TRUE;
    }

  return FALSE;
}

/* Whether @node waits for a stage that is in @old but not in @list. */
static gboolean
needs_removed_stage (const SafeguardNode *node, const SafeguardNode *old, const SafeguardNode *list)
{
  const char *id = safeguard_stage_event_parse (node->text).stage;

  if (id != NULL)
    return safeguard_node_find_rule (old, id) != NULL
           && safeguard_node_find_rule (list, id) == NULL;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (needs_removed_stage (child, old, list))
      return TRUE;

  return FALSE;
}

/* The limit in @list replaces only the first timescale that limits @base and no other stage. */
static void
keep_other_timescales (Process *self,
                       SafeguardNode *stage,
                       const SafeguardNode *base,
                       const SafeguardNode *list)
{
  g_autofree const char **clocks = list_ids (base, "clocks");
  gboolean is_replaced = FALSE;

  for (guint i = 0; clocks[i] != NULL; i++)
    {
      const SafeguardNode *old = find_timescale_below (self, clocks[i]);
      const char *limit = safeguard_node_say (old, "limit");

      if (old == NULL || g_strcmp0 (limit, "none") == 0
          || g_strcmp0 (safeguard_node_say (old, "starts"), "at-risk") == 0)
        continue;
      if (!is_replaced && limit != NULL && !is_shared (base, clocks[i]))
        is_replaced = TRUE;
      else if (!needs_removed_stage (old, base->parent, list))
        {
          append_id (self, stage, "clocks", clocks[i]);
          g_ptr_array_add (self->kept, g_strconcat ("timescales/", clocks[i], NULL));
        }
    }
}

/* --- the stages */

char *
safeguard_short_name_holder (const char *written)
{
  if (g_ascii_strcasecmp (written, "mediation") == 0)
    return g_strdup ("the mediator");
  if (g_ascii_strncasecmp (written, "a ", 2) == 0 || g_ascii_strncasecmp (written, "an ", 3) == 0)
    return g_strconcat ("a", written + 1, NULL);

  const char *bare = g_ascii_strncasecmp (written, "the ", 4) == 0 ? written + 4 : written;
  char *name = g_strconcat ("the ", bare, NULL);
  gboolean has_capitals = FALSE;

  for (const char *at = bare; *at != '\0'; at++)
    has_capitals = has_capitals || (at != bare && g_ascii_isupper (*at));
  if (!has_capitals)
    name[4] = g_ascii_tolower (name[4]);

  return name;
}

/* The first stage is for those who disagree. */
static void
add_holder (Process *self, SafeguardNode *stage, const SafeguardNode *written)
{
  g_autofree char *id = safeguard_short_make_id (get_name (written));
  const char *known = self->stages->n_children == 1
                          ? "parties"
                          : safeguard_short_find_actor (self->overlay, get_name (written));
  g_autofree char *name = safeguard_short_name_holder (get_name (written));

  if (known == NULL)
    safeguard_short_add_actor (self->overlay, id, name, written);
  add_text (self, stage, "holder", known != NULL ? known : id);
}

static char *
name_timescale (const char *task, guint number, const char *who)
{
  gboolean has_article = g_str_has_prefix (who, "The ") || g_str_has_prefix (who, "A ")
                         || g_str_has_prefix (who, "An ");
  g_autofree char *name = g_strdup (who);

  if (has_article)
    *name = g_ascii_tolower (*name);

  return g_strdup_printf ("%s the disagreement at stage %u (%s)", task, number, name);
}

char *
safeguard_short_name_timescale (guint number, const char *who, gboolean is_last)
{
  return name_timescale (is_last ? "Decide" : "Resolve", number, who);
}

/* Whether @limit is for a response, as in "respond within 5 days", and not for an outcome. */
static gboolean
is_for_response (const char *limit)
{
  return g_ascii_strncasecmp (limit, RESPOND, strlen (RESPOND)) == 0;
}

gboolean
safeguard_short_is_plain_limit (const char *limit)
{
  return !is_for_response (limit) && !g_str_has_suffix (limit, FROM_THE_START)
         && !g_str_equal (limit, SAME_LIMIT);
}

/* @text without "from the start". */
static char *
make_length (const char *text)
{
  gsize n = strlen (text) - (g_str_has_suffix (text, FROM_THE_START) ? strlen (FROM_THE_START) : 0);

  return g_strndup (text, n > 0 && text[n - 1] == ',' ? n - 1 : n);
}

static gboolean
is_from_start (const SafeguardNode *item, const char *limit)
{
  return item == item->parent->first || g_str_has_suffix (limit, FROM_THE_START);
}

/* Stages that are due on the same date share one timescale, so that missing it is one breach. */
static gboolean
shares_limit (const SafeguardNode *first, const SafeguardNode *item)
{
  if (first == NULL || item == NULL)
    return FALSE;

  const char *ours = get_limit_text (item), *theirs = get_limit_text (first);
  g_autofree char *our_length = make_length (ours), *their_length = make_length (theirs);

  return g_str_equal (ours, SAME_LIMIT)
         || (is_from_start (item, ours) && is_from_start (first, theirs)
             && g_str_equal (our_length, their_length));
}

/* Adds "PREFIX-STAGE" under @key, for each written stage from @item up to but not including @end.
 */
static void
list_stages (Process *self,
             SafeguardNode *rule,
             const char *key,
             const char *prefix,
             const SafeguardNode *item,
             const SafeguardNode *end)
{
  SafeguardNode *list = (SafeguardNode *)safeguard_node_get (rule, key);

  if (list == NULL)
    list = add_list (self, rule, key);
  for (; item != end; item = item->next)
    {
      g_autofree char *stage = make_stage_id (item);
      g_autofree char *id = g_strconcat (prefix, "-", stage, NULL);

      add_text (self, list, NULL, id);
    }
}

/* Gives @stage the timescale for @limit. The first stage with that limit creates it. */
static void
add_timescale (Process *self,
               SafeguardNode *stage,
               const SafeguardNode *item,
               const SafeguardNode *limit,
               const char *priority)
{
  g_autofree char *first_id = make_stage_id (self->shared_from);
  g_autofree char *id = g_strjoin ("-", self->id, first_id,
                                   g_strcmp0 (priority, OTHERWISE) != 0 ? priority : NULL, NULL);
  const SafeguardNode *last = item;
  guint number = self->stages->n_children, last_number = number;

  add_text (self, (SafeguardNode *)safeguard_node_get (stage, "clocks"), NULL, id);
  if (item != self->shared_from)
    return;
  for (; shares_limit (item, last->next); last = last->next)
    last_number++;

  const char *holder = safeguard_node_say (stage, "holder");
  gboolean decides = find_next_required (last) == NULL;
  gboolean is_response = is_for_response (limit->text);
  g_autofree char *length = make_length (limit->text + (is_response ? strlen (RESPOND) : 0));
  const char *task = is_response ? "Respond to" : decides && last == item ? "Decide" : "Resolve";
  g_autofree char *name = last == item ? name_timescale (task, number, get_name (get_short (item)))
                                       : g_strdup_printf ("%s the disagreement at stages %u to %u",
                                                          task, number, last_number);
  g_autofree char *entered = g_strconcat ("entered-", first_id, NULL);
  SafeguardNode *timescale = safeguard_short_add_rule (self->overlay->own, "timescales", id, limit);
  SafeguardNode *met_by = add_list (self, timescale, "met-by");

  add_text (self, timescale, SAFEGUARD_SHORT_MARK, "stage");
  add_text (self, timescale, "name", name);

  g_autofree char *tidied = safeguard_short_tidy_limit (length);

  add_text (self, timescale, "limit", tidied);
  if (is_from_start (item, limit->text))
    add_text (self, timescale, "starts", "raised");
  else if (last == item)
    add_text (self, timescale, "starts", entered);
  else
    list_stages (
        self, safeguard_amendment_add (self->pack, timescale, "starts", SAFEGUARD_NODE_MAP, limit),
        "earlier-of", "entered", item, last->next);
  if (is_response)
    add_text (self, met_by, NULL, "responded");
  add_text (self, met_by, NULL, "resolved");
  add_text (self, met_by, NULL, "withdrawn");
  if (decides || last != item)
    add_text (self, met_by, NULL, "decided");
  if (last != item)
    list_stages (self, timescale, "met-by", "entered", last->next, NULL);
  else if (item->next != NULL)
    list_stages (self, timescale, "met-by", "left", item, item->next);
  if (priority != NULL)
    add_text (self, timescale, "priority", priority);
  else if (last != item)
    list_stages (self, timescale, "also", self->id, item->next, last->next);
  if (last == item && holder != NULL && !g_str_equal (holder, "parties"))
    add_text (self, timescale, "holder", holder);
  safeguard_short_cite (self->overlay, timescale, limit);
  keep_timescale_source (self, timescale, find_base (self, item));
}

/* The usual limit comes first, as it stands for the stage when a pack is checked or changed. */
static void
add_timescales (Process *self, SafeguardNode *stage, const SafeguardNode *item)
{
  const SafeguardNode *limits = get_limit (self->shared_from);
  const SafeguardNode *usual = safeguard_node_get (limits, OTHERWISE);

  add_list (self, stage, "clocks");
  add_timescale (self, stage, item, usual != NULL ? usual : limits,
                 usual != NULL ? OTHERWISE : NULL);
  SAFEGUARD_NODE_FOREACH (limit, limits)
    if (limit != usual)
      add_timescale (self, stage, item, limit, limit->key);
}

static void
expand_stage (Process *self, SafeguardNode *stage, const SafeguardNode *written)
{
  const SafeguardNode *item = written->parent, *base = find_base (self, item);
  gboolean is_last = find_next_required (item) == NULL;
  gboolean is_same = base != NULL && has_same (base, item, "name");
  gboolean was_last = safeguard_node_get (base, "leads-to") == NULL
                      || safeguard_model_is_split_stage (base->next);

  add_text (self, stage, "name", get_name (written));
  add_text (self, stage, "do",
            is_last ? "decide, and record the decision"
                    : "discuss the concern, and record what you agree");
  /* Only the last stage decides, so the instruction changes if the last stage does. */
  if (is_last == was_last)
    {
      keep (self, stage, base, "do");
      keep (self, stage, base, "optional");
      keep (self, stage, base, "responds");
    }
  keep (self, stage, base, "when");
  keep (self, stage, base, "first-when");
  keep_other_names (self, stage, base, item->parent);
  if (is_same)
    {
      keep_source (self, stage, base);
      keep (self, stage, base, "gap");
      keep_gaps (self, "stages", safeguard_rule_get_id (stage));
    }
  if (is_same && safeguard_node_get (base, "holder") != NULL)
    keep_holder (self, stage, base);
  else
    add_holder (self, stage, written);
  add_timescales (self, stage, item);
  if (base != NULL)
    {
      keep_other_timescales (self, stage, base, item->parent);
      g_ptr_array_add (self->kept, g_strconcat (LADDERS "/", self->id, NULL));
    }
  if (item->n_children > 1 || get_options (item) != item)
    {
      keep (self, stage, get_options (item), "leads-to");
      keep (self, stage, get_options (item), "responds");
      keep (self, stage, get_options (item), "optional");
    }
}

static void
add_stage (Process *self, const SafeguardNode *item)
{
  const SafeguardNode *written = get_short (item);
  g_autofree char *id = make_stage_id (item);
  const SafeguardNode *required = find_next_required (item);
  SafeguardNode *stage
      = safeguard_amendment_add (self->pack, self->stages, NULL, SAFEGUARD_NODE_MAP, item);

  if (written == NULL || !shares_limit (self->shared_from, item))
    self->shared_from = written != NULL ? item : NULL;
  add_text (self, stage, "id", id);
  safeguard_short_cite (self->overlay, stage, item);
  if (written != NULL)
    expand_stage (self, stage, written);
  else
    {
      safeguard_short_inherit (self->overlay, stage, item, NULL);
      keep (self, stage, item, "cite");
    }
  if (safeguard_node_get (stage, "leads-to") != NULL || safeguard_node_get (stage, "final") != NULL)
    return;
  if (item->next == NULL)
    {
      add_text (self, stage, "final", "true")->quoted = FALSE;
      return;
    }

  SafeguardNode *routes = add_list (self, stage, "leads-to");

  while (item != required && (item = item->next) != NULL)
    {
      g_autofree char *next = make_stage_id (item);

      add_text (self, routes, NULL, next);
    }
}

/* --- the process */

/* The date for a child at risk applies at every stage, so it outlasts the stages of @ladder.
 * Returns whether there is one. */
static gboolean
keep_at_risk_dates (Process *self, const SafeguardNode *ladder)
{
  const SafeguardNode *stages = safeguard_node_get (ladder, "stages");
  gboolean is_kept = FALSE;

  if (stages == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (stage, stages)
    {
      g_autofree const char **clocks = list_ids (stage, "clocks");

      for (guint i = 0; clocks[i] != NULL; i++)
        {
          g_autofree char *path = g_strconcat ("timescales/", clocks[i], NULL);
          const SafeguardNode *old = safeguard_short_find (self->overlay, path);

          if (g_strcmp0 (safeguard_node_say (old, "starts"), "at-risk") != 0)
            continue;
          is_kept = TRUE;
          append_id (self, (SafeguardNode *)self->stages->first, "clocks", clocks[i]);
          /* A timescale below is dropped with its process. */
          if (ladder == self->below && old == find_timescale_below (self, clocks[i]))
            {
              SafeguardNode *copy = safeguard_short_add_rule (self->overlay->own, "timescales",
                                                              clocks[i], self->stages);

              safeguard_short_inherit (self->overlay, copy, old, NULL);
              keep (self, copy, old, "cite");
            }
        }
    }

  return is_kept;
}

/* The only stage of @act, apart from the model's stage for a split; or NULL. */
static const char *
find_act_stage (const SafeguardNode *ladder, const SafeguardNode *act)
{
  const SafeguardNode *stages = safeguard_node_get (act, "stage");

  if (stages != NULL && stages->kind == SAFEGUARD_NODE_LIST && stages->n_children == 2
      && stages->first->next->text != NULL
      && safeguard_model_is_split_stage (find_stage (ladder, stages->first->next->text)))
    return stages->first->text;

  return safeguard_node_say (act, "stage");
}

/* Keeps the acts of @old whose stage was kept by its id in @list. The decision is kept only if it
 * is still at the last stage. */
static void
keep_acts (Process *self,
           SafeguardNode *ladder,
           const SafeguardNode *old,
           const SafeguardNode *list)
{
  const SafeguardNode *acts = safeguard_node_get (old, "acts");
  g_autofree char *path = g_strconcat (LADDERS "/", self->id, "/acts", NULL);

  SAFEGUARD_NODE_FOREACH (base, acts)
    {
      const char *id = safeguard_rule_get_id (base), *stage = find_act_stage (old, base);
      const SafeguardNode *item = stage != NULL ? safeguard_node_find_rule (list, stage) : NULL;

      if (id == NULL || item == NULL || (g_str_equal (id, "decided") && item->next != NULL)
          || safeguard_node_find_rule (safeguard_node_get (ladder, "acts"), id) != NULL)
        continue;

      SafeguardNode *act = safeguard_short_add_rule (self->pack, path, id, ladder);

      SAFEGUARD_NODE_FOREACH (value, base)
        if (g_str_equal (value->key, "stage") && value->kind == SAFEGUARD_NODE_LIST)
          add_text (self, act, "stage", stage);
        else
          keep (self, act, base, value->key);
      keep_gaps (self, "acts", id);
    }
}

/* What was kept from the old process cannot name a gap that was dropped. */
static void
drop_old_gaps (Process *self, const SafeguardNode *node)
{
  const char *gap = safeguard_node_say (node, "gap");
  g_autofree char *path = gap != NULL ? g_strconcat ("gaps/", gap, NULL) : NULL;

  if (path != NULL && safeguard_node_get (node, "gap")->document != self->stages->document
      && safeguard_short_find (self->overlay, path) == NULL)
    safeguard_amendment_drop_key (self->pack, (SafeguardNode *)node, "gap");
  SAFEGUARD_NODE_FOREACH (child, node)
    drop_old_gaps (self, child);
}

/* The adopted model's other acts can still be recorded, but their stages are gone. */
static void
add_acts (Process *self,
          SafeguardNode *ladder,
          const SafeguardNode *adopted,
          const SafeguardNode *list)
{
  const SafeguardNode *before = safeguard_node_get (adopted, "acts");
  const SafeguardNode *last = safeguard_node_get_nth (self->stages, self->stages->n_children - 1);
  g_autofree char *path = g_strconcat (LADDERS "/", self->id, "/acts", NULL);
  static const char *const without[] = {"stage", NULL};
  SafeguardNode *act;

  if (safeguard_node_find_rule_path (ladder, "acts/decided") == NULL)
    {
      act = safeguard_short_add_rule (self->pack, path, "decided", ladder);
      add_text (self, act, "name", "The disagreement is decided");
      add_text (self, act, "stage", safeguard_rule_get_id (last));
      add_text (self, act, "closes", "decided");
    }
  act = (SafeguardNode *)safeguard_node_find_rule_path (ladder, "acts/decided");
  SAFEGUARD_NODE_FOREACH (item, list)
    if (item->next != NULL && find_next_required (item) == NULL
        && safeguard_node_get (act, "stage") != NULL)
      {
        g_autofree char *id = make_stage_id (item);

        append_id (self, act, "stage", id);
      }
  if (before != NULL && before->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (base, before)
      if (safeguard_node_find_rule (safeguard_node_get (ladder, "acts"), base->key) == NULL)
        safeguard_short_inherit (self->overlay,
                                 safeguard_short_add_rule (self->pack, path, base->key, ladder),
                                 base, without);
}

/* How to correct the short stage @item, which follows @previous; or NULL if it is valid. */
static const char *
find_correction (const SafeguardNode *item, const SafeguardNode *previous)
{
  static const char *const keys[] = {"limit", "optional", "leads-to", "responds", NULL};
  const SafeguardNode *limits = get_limit (item);

  if (get_options (item) != item)
    SAFEGUARD_NODE_FOREACH (option, item->first)
      if (!g_strv_contains (keys, option->key))
        return "Use only the keys 'limit', 'optional', 'leads-to' and 'responds'.";
  if (previous == NULL && is_optional (item))
    return "Remove 'optional' from the first stage.";
  if (g_str_equal (get_limit_text (item), SAME_LIMIT)
      && (previous == NULL || get_limit (previous) == NULL))
    return "Use 'same limit' only below a stage that has a limit.";
  if (limits->kind != SAFEGUARD_NODE_SCALAR && safeguard_node_get (limits, OTHERWISE) == NULL)
    return "Include the usual limit, as in '{urgent: 24 hours, otherwise: 3 working days}'.";
  SAFEGUARD_NODE_FOREACH (limit, limits)
    if (limit->kind != SAFEGUARD_NODE_SCALAR)
      return "Give each priority one limit, such as 'urgent: 24 hours'.";

  return NULL;
}

static gboolean
check_stages (SafeguardShort *self, const SafeguardNode *list)
{
  const SafeguardNode *wrong = list->first == NULL ? list : NULL, *previous = NULL;

  SAFEGUARD_NODE_FOREACH (item, list)
    {
      const SafeguardNode *written = get_short (item);
      g_autofree char *id = make_stage_id (item);
      g_autofree char *holder
          = written != NULL ? safeguard_short_make_id (get_name (written)) : NULL;
      const char *correction = written != NULL ? find_correction (item, previous) : NULL;

      if (!safeguard_short_count (self, item))
        return FALSE;
      if (correction != NULL)
        {
          safeguard_node_complain_with_remedy (item, self->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                               correction, "the stage '%.60s' is not valid",
                                               get_name (written));
          return FALSE;
        }
      if (written != NULL)
        SAFEGUARD_NODE_FOREACH (limit, get_limit (item))
          if (!safeguard_short_count (self, limit))
            return FALSE;
      previous = item;
      if (wrong == NULL && (*id == '\0' || g_strcmp0 (holder, "") == 0))
        wrong = item;
    }
  if (wrong != NULL)
    safeguard_node_complain_with_remedy (
        wrong, self->log, SAFEGUARD_ERROR_WRONG_VALUE,
        "Write one stage per line, such as '- Team managers: 3 "
        "working days' or '- Directors: no limit'. With priorities or 'optional', put the "
        "timescale under 'limit'.",
        "a stage needs a name and a timescale");

  return wrong == NULL;
}

static void
expand_process (SafeguardShort *self, SafeguardNode *written, const SafeguardNode *list)
{
  static const char *const replaced[]
      = {"stages", "acts", "by-reference", "note", "verified", "because", NULL};
  g_autofree char *path = g_strconcat (LADDERS "/", written->key, NULL);
  const SafeguardNode *adopted = safeguard_short_find_adopted (self, path);
  const SafeguardNode *cite = safeguard_node_get (written, "cite");
  g_autoptr (GPtrArray) kept = g_ptr_array_new_with_free_func (g_free);
  Process process = {.overlay = self,
                     .pack = adopted != NULL ? self->adopted : self->own,
                     .id = written->key,
                     .below = safeguard_short_find_below (self, path),
                     .model = adopted != NULL ? adopted : safeguard_short_find_model (self, path),
                     .is_adopted = adopted != NULL,
                     .kept = kept};
  SafeguardNode *ladder;

  safeguard_amendment_drop (self->own, written);
  if (!check_stages (self, list))
    return;
  ladder = safeguard_short_add_rule (process.pack, LADDERS, written->key, written);
  safeguard_short_inherit (self, ladder, written, NULL);
  safeguard_short_inherit (self, ladder, process.below, replaced);
  safeguard_short_inherit (self, ladder, safeguard_short_find_model (self, path), replaced);
  if (cite != NULL)
    safeguard_amendment_set (process.pack, ladder, "cite", cite);
  else
    safeguard_short_cite (self, ladder, written);
  process.stages = add_list (&process, ladder, "stages");
  SAFEGUARD_NODE_FOREACH (item, list)
    add_stage (&process, item);
  if (!keep_at_risk_dates (&process, process.below))
    keep_at_risk_dates (&process, adopted);
  keep_acts (&process, ladder, process.below, list);
  keep_acts (&process, ladder, process.model, list);
  add_acts (&process, ladder, adopted, list);
  safeguard_short_replace_below_except (self, path, kept);
  drop_old_gaps (&process, ladder);
}

const SafeguardNode *
safeguard_short_find_stages (const SafeguardNode *ladder)
{
  const SafeguardNode *stages = safeguard_node_get (ladder, "stages");

  if (ladder->kind == SAFEGUARD_NODE_LIST)
    return ladder;
  if (stages != NULL && stages->kind == SAFEGUARD_NODE_LIST)
    SAFEGUARD_NODE_FOREACH (stage, stages)
      if (get_short (stage) != NULL)
        return stages;

  return NULL;
}

void
safeguard_short_expand_stages (SafeguardShort *self)
{
  const SafeguardNode *ladders = safeguard_short_find_own (self, LADDERS);

  if (ladders == NULL || ladders->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (ladder, ladders)
    if (safeguard_short_find_stages (ladder) != NULL)
      expand_process (self, (SafeguardNode *)ladder, safeguard_short_find_stages (ladder));
}
