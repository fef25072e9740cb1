/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form of an escalation process: a list of stages such as
 * `- Team managers: 3 working days`. It replaces the whole process of any layer below. */
#include "safeguard-short-private.h"

#include <string.h>

#include "safeguard-node-remedy-private.h"
#include "safeguard-short-mark-private.h"

#define LADDERS "escalation/ladders"
#define FROM_THE_START " from the start"

typedef struct
{
  SafeguardShort *overlay;
  SafeguardAmendment *pack; /* that gets the process: the adopted model, or else the overlay */
  const char *id;
  SafeguardNode *stages; /* in their long form */
} Process;

/* The timescale in "Team managers: 3 working days", or in a stage with an `id`, a `name` and a
 * `limit`, which may also have `leads-to`. NULL for a stage in the long form. */
static const SafeguardNode *
get_short (const SafeguardNode *stage)
{
  guint n_keys = safeguard_node_get (stage, "leads-to") != NULL ? 4 : 3;

  if (stage->n_children == n_keys && safeguard_node_say (stage, "id") != NULL
      && safeguard_node_say (stage, "name") != NULL && safeguard_node_say (stage, "limit") != NULL)
    return safeguard_node_get (stage, "limit");

  return stage->kind == SAFEGUARD_NODE_MAP && stage->n_children == 1
                 && stage->first->kind == SAFEGUARD_NODE_SCALAR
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

/* "Team managers" as "the team managers". An abbreviation or a title keeps its capitals. */
static char *
name_holder (const char *written)
{
  const char *bare = g_ascii_strncasecmp (written, "the ", 4) == 0 ? written + 4 : written;
  char *name = g_strconcat ("the ", bare, NULL);
  gboolean has_capitals = FALSE;

  for (const char *at = bare; *at != '\0'; at++)
    has_capitals = has_capitals || (at != bare && g_ascii_isupper (*at));
  if (!has_capitals)
    name[4] = g_ascii_tolower (name[4]);

  return name;
}

/* The first stage is for those who disagree. (transfer full) */
static char *
add_holder (Process *self, const SafeguardNode *written)
{
  g_autofree char *id = safeguard_short_make_id (get_name (written));
  const char *known = safeguard_short_find_actor (self->overlay, get_name (written));
  g_autofree char *name = name_holder (get_name (written));

  if (self->stages->n_children == 1)
    return NULL;
  if (known == NULL)
    safeguard_short_add_actor (self->overlay, id, name, written);

  return g_strdup (known != NULL ? known : id);
}

static void
add_timescale (Process *self,
               SafeguardNode *stage,
               const SafeguardNode *written,
               const char *holder,
               gboolean is_last)
{
  const char *stage_id = safeguard_short_get_id (stage);
  gboolean from_start = g_str_has_suffix (written->text, FROM_THE_START);
  g_autofree char *limit = g_strndup (
      written->text, strlen (written->text) - (from_start ? strlen (FROM_THE_START) : 0));
  g_autofree char *id = g_strconcat (self->id, "-", stage_id, NULL);
  g_autofree char *name
      = g_strdup_printf ("Stage %u, %s", self->stages->n_children, get_name (written));
  g_autofree char *entered = g_strconcat ("entered-", stage_id, NULL);
  g_autofree char *left = g_strconcat ("left-", stage_id, NULL);
  SafeguardNode *timescale
      = safeguard_short_add_rule (self->overlay->own, "timescales", id, written);
  SafeguardNode *met_by = add_list (self, timescale, "met-by");

  if (g_str_has_suffix (limit, ","))
    limit[strlen (limit) - 1] = '\0';
  add_text (self, timescale, SAFEGUARD_SHORT_MARK, "stage");
  add_text (self, timescale, "name", name);
  add_text (self, timescale, "limit", g_str_equal (limit, "no limit") ? "none" : limit);
  add_text (self, timescale, "starts", from_start || holder == NULL ? "raised" : entered);
  add_text (self, met_by, NULL, "resolved");
  add_text (self, met_by, NULL, "withdrawn");
  add_text (self, met_by, NULL, is_last ? "decided" : left);
  if (holder != NULL)
    add_text (self, timescale, "holder", holder);
  safeguard_short_cite (self->overlay, timescale, written);
  add_text (self, add_list (self, stage, "clocks"), NULL, id);
}

static void
add_stage (Process *self, const SafeguardNode *item)
{
  const SafeguardNode *written = get_short (item);
  const SafeguardNode *cite = safeguard_node_get (item, "cite");
  const SafeguardNode *leads_to = safeguard_node_get (item, "leads-to");
  g_autofree char *id = make_stage_id (item);
  g_autofree char *next = item->next != NULL ? make_stage_id (item->next) : NULL;
  SafeguardNode *stage
      = safeguard_amendment_add (self->pack, self->stages, NULL, SAFEGUARD_NODE_MAP, item);

  add_text (self, stage, "id", id);
  if (written == NULL)
    safeguard_short_inherit (self->overlay, stage, item, NULL);
  else
    {
      g_autofree char *holder = add_holder (self, written);

      add_text (self, stage, "name", get_name (written));
      add_text (self, stage, "do",
                next != NULL ? "discuss the concern, and record what you agree"
                             : "decide, and record the decision");
      add_text (self, stage, "holder", holder != NULL ? holder : "parties");
      add_timescale (self, stage, written, holder, next == NULL);
      if (leads_to != NULL && leads_to != written)
        safeguard_amendment_set (self->pack, stage, "leads-to", leads_to);
    }
  if (written == NULL && cite != NULL)
    safeguard_amendment_set (self->pack, stage, "cite", cite);
  else
    safeguard_short_cite (self->overlay, stage, item);
  if (safeguard_node_get (stage, "leads-to") != NULL || safeguard_node_get (stage, "final") != NULL)
    return;
  if (next != NULL)
    add_text (self, add_list (self, stage, "leads-to"), NULL, next);
  else
    add_text (self, stage, "final", "true")->quoted = FALSE;
}

/* Whether a timescale of the adopted model starts at any stage, as that for a child at risk does.
 */
static gboolean
is_for_any_stage (SafeguardShort *self, const char *id)
{
  g_autofree char *path = g_strconcat ("timescales/", id, NULL);
  const char *starts = safeguard_node_say (safeguard_short_find_adopted (self, path), "starts");

  return starts != NULL && !g_str_equal (starts, "raised")
         && !g_str_has_prefix (starts, "entered-");
}

static void
keep_other_timescales (Process *self, const SafeguardNode *adopted)
{
  const SafeguardNode *stages = safeguard_node_get (adopted, "stages");
  const SafeguardNode *before
      = stages != NULL ? safeguard_node_get (stages->first, "clocks") : NULL;
  SafeguardNode *first = (SafeguardNode *)self->stages->first;

  if (before == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (clock, before)
    if (clock->text != NULL && is_for_any_stage (self->overlay, clock->text))
      {
        SafeguardNode *clocks = (SafeguardNode *)safeguard_node_get (first, "clocks");

        if (clocks == NULL)
          clocks = add_list (self, first, "clocks");
        if (clocks->kind == SAFEGUARD_NODE_LIST)
          add_text (self, clocks, NULL, clock->text);
      }
}

/* The adopted model's acts can still be recorded, but its stages are gone. */
static void
add_acts (Process *self, SafeguardNode *ladder, const SafeguardNode *adopted)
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
      add_text (self, act, "stage", safeguard_short_get_id (last));
      add_text (self, act, "closes", "decided");
    }
  if (before != NULL && before->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (base, before)
      if (safeguard_node_find_rule (safeguard_node_get (ladder, "acts"), base->key) == NULL)
        safeguard_short_inherit (self->overlay,
                                 safeguard_short_add_rule (self->pack, path, base->key, ladder),
                                 base, without);
}

static gboolean
check_stages (SafeguardShort *self, const SafeguardNode *list)
{
  const SafeguardNode *wrong = list->first == NULL ? list : NULL;

  SAFEGUARD_NODE_FOREACH (item, list)
    {
      const SafeguardNode *written = get_short (item);
      g_autofree char *id = make_stage_id (item);
      g_autofree char *holder
          = written != NULL ? safeguard_short_make_id (get_name (written)) : NULL;

      if (!safeguard_short_count (self, item))
        return FALSE;
      if (wrong == NULL && (*id == '\0' || g_strcmp0 (holder, "") == 0))
        wrong = item;
    }
  if (wrong != NULL)
    safeguard_node_complain_with_remedy (wrong, self->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Write one stage per line, such as '- Team managers: 3 "
                                         "working days' or '- Directors: no limit'.",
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
  Process process = {self, adopted != NULL ? self->adopted : self->own, written->key, NULL};
  SafeguardNode *ladder;

  safeguard_amendment_drop (self->own, written);
  if (!check_stages (self, list))
    return;
  ladder = safeguard_short_add_rule (process.pack, LADDERS, written->key, written);
  safeguard_short_inherit (self, ladder, written, NULL);
  safeguard_short_inherit (self, ladder, safeguard_short_find_below (self, path), replaced);
  safeguard_short_inherit (self, ladder, safeguard_short_find_model (self, path), replaced);
  if (cite != NULL)
    safeguard_amendment_set (process.pack, ladder, "cite", cite);
  else
    safeguard_short_cite (self, ladder, written);
  process.stages = add_list (&process, ladder, "stages");
  SAFEGUARD_NODE_FOREACH (item, list)
    add_stage (&process, item);
  keep_other_timescales (&process, adopted);
  add_acts (&process, ladder, adopted);
  safeguard_short_replace_below (self, path);
}

/* The list of stages, if the process has any short form; otherwise NULL. */
static const SafeguardNode *
find_short_list (const SafeguardNode *ladder)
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
    if (find_short_list (ladder) != NULL)
      expand_process (self, (SafeguardNode *)ladder, find_short_list (ladder));
}
