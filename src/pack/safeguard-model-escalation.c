/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the model's escalation processes around an area's own. Each escalation process is a unit. An
 * area's own stages replace the model's process. The model then adds only the stages that we did
 * not include, and a date for each stage that has none. */
#include "safeguard-model-private.h"

#include <string.h>

#include "safeguard-additions-private.h"
#include "safeguard-former-text-private.h"
#include "safeguard-layers-region-private.h"
#include "safeguard-short-private.h"
#include "safeguard-unconfirmed-private.h"

/* The stage that ends a process that is only partly included. */
#define LATER_STAGES "later-stages"
#define MODEL_PROCESS "escalation.ladders.between-practitioners"
#define AT_RISK "model-child-at-risk"

typedef struct
{
  SafeguardModelFit *fit;
  SafeguardNode *ladder; /* in the model's copy */
  const char *path;      /* of the process */
  GArray *own;           /* SafeguardRule: the area's stages */
  GArray *timescales;    /* SafeguardRule: those of every layer */
} Process;

/* The first of one value or a list of values. */
static const SafeguardNode *
first_of (const SafeguardNode *values)
{
  return values != NULL && values->kind == SAFEGUARD_NODE_LIST ? values->first : values;
}

static const SafeguardNode *
next_of (const SafeguardNode *values, const SafeguardNode *value)
{
  return value != values ? value->next : NULL;
}

static void
replace_text (SafeguardAmendment *amendment,
              const SafeguardNode *node,
              const char *old,
              const char *text)
{
  if (node == NULL)
    return;
  if (node->kind == SAFEGUARD_NODE_SCALAR && strcmp (node->text, old) == 0)
    safeguard_amendment_reword (amendment, (SafeguardNode *)node, text);
  SAFEGUARD_NODE_FOREACH (child, node)
    replace_text (amendment, child, old, text);
}

/* Makes @timescale wait for stage @id where it waited for stage @old. */
static void
replace_stage (SafeguardAmendment *amendment,
               const SafeguardNode *timescale,
               const char *old,
               const char *id)
{
  static const char *const prefixes[] = {"entered-", "left-"};

  for (guint i = 0; i < G_N_ELEMENTS (prefixes); i++)
    {
      g_autofree char *before = g_strconcat (prefixes[i], old, NULL);
      g_autofree char *after = g_strconcat (prefixes[i], id, NULL);

      replace_text (amendment, timescale, before, after);
    }
}

/* Sets @key to a copy of @text. @like is any scalar, and gives the place for error messages. */
static const SafeguardNode *
set_text (SafeguardAmendment *amendment,
          SafeguardNode *map,
          const char *key,
          const SafeguardNode *like,
          const char *text)
{
  safeguard_amendment_set (amendment, map, key, like);

  SafeguardNode *node = (SafeguardNode *)safeguard_node_get (map, key);

  safeguard_amendment_reword (amendment, node, text);

  return node;
}

/* A copy of @rule, which is in @section. Its id is not put in a path, because it may have a dot. */
static SafeguardNode *
amend_rule (Process *process,
            const char *section,
            const SafeguardRule *rule,
            SafeguardAmendment **amendment)
{
  return (SafeguardNode *)safeguard_node_find_rule (
      safeguard_model_amend_local (process->fit, rule->layer, section, amendment), rule->id);
}

static SafeguardNode *
amend_stage (Process *process, const SafeguardRule *stage, SafeguardAmendment **amendment)
{
  g_autofree char *section = g_strconcat (process->path, ".stages", NULL);

  return amend_rule (process, section, stage, amendment);
}

static gboolean
has_clock (const SafeguardRule *stage, const char *timescale)
{
  const SafeguardNode *clocks = safeguard_node_get (stage->node, "clocks");

  for (const SafeguardNode *id = first_of (clocks); id != NULL; id = next_of (clocks, id))
    if (g_strcmp0 (id->text, timescale) == 0)
      return TRUE;

  return FALSE;
}

/* @like is any scalar. */
static gboolean
is_valid_id (const SafeguardNode *like, const char *text)
{
  g_autoptr (SafeguardIssueLog) unheard = safeguard_issue_log_new (FALSE);
  SafeguardNode node = *like;

  node.text = text;

  return safeguard_node_as_id (&node, unheard) != NULL;
}

/* The model's stage at @position, or its last ordinary one. */
static const SafeguardNode *
find_model_stage (Process *process, guint position)
{
  const SafeguardNode *stage = safeguard_node_get (process->ladder, "stages")->first;

  for (; position > 0 && stage->next != NULL && !safeguard_model_is_split_stage (stage->next);
       position--)
    stage = stage->next;

  return stage;
}

/* --- a date for each stage */

/* A partnership that writes `limit: none` in its own overlay has chosen not to have a date. */
static gboolean
needs_date (Process *process,
            const SafeguardRule *stage,
            gboolean is_adopted,
            const SafeguardNode **own_limit)
{
  const GArray *timescales = process->timescales;

  for (guint i = 0; i < timescales->len; i++)
    {
      const SafeguardRule *timescale = &g_array_index (timescales, SafeguardRule, i);
      const SafeguardNode *limit = safeguard_node_get (timescale->node, "limit");
      gboolean applies = g_strcmp0 (safeguard_node_say (timescale->node, "stage"), stage->id) == 0
                         || has_clock (stage, timescale->id);

      /* The adopted model's deadline comes before a date that nobody has confirmed. */
      if (!applies || limit == NULL
          || (is_adopted && safeguard_pack_is_unconfirmed (timescale->pack)))
        continue;
      if (g_strcmp0 (limit->text, "none") == 0)
        {
          if (safeguard_pack_is_overlay (timescale->pack))
            return FALSE;
        }
      else if (g_strcmp0 (safeguard_node_say (timescale->node, "starts"), "not-stated") == 0)
        *own_limit = limit;
      else
        return FALSE;
    }

  return TRUE;
}

/* Adds @id to the stage's `clocks`. @list is any list, and gives the place for error messages. */
static void
add_clock (SafeguardAmendment *amendment,
           SafeguardNode *stage,
           const SafeguardNode *list,
           const SafeguardNode *id)
{
  const SafeguardNode *old = safeguard_node_get (stage, "clocks");
  SafeguardNode made = *list, added = *id;

  added.key = NULL;
  added.next = old != NULL && !safeguard_node_is_nothing (old) ? first_of (old) : NULL;

  /* A single id is followed by the stage's next key, which must not be copied. */
  SafeguardNode single = added.next != NULL ? *added.next : added;

  if (old != NULL && added.next == old)
    {
      single.key = NULL;
      single.next = NULL;
      added.next = &single;
    }
  made.first = &added;
  made.n_children = 0;
  SAFEGUARD_NODE_FOREACH (child, &made)
    made.n_children++;
  safeguard_amendment_set (amendment, stage, "clocks", &made);
}

/* Copies the timescale of the model's stage at the same position. */
static void
suggest_date (Process *process, guint position)
{
  const SafeguardRule *stage = &g_array_index (process->own, SafeguardRule, position);
  const SafeguardNode *own_limit = NULL;
  SafeguardAmendment *model = process->fit->model, *local;
  const SafeguardNode *like = find_model_stage (process, position);
  const SafeguardNode *clocks = safeguard_node_get (like, "clocks");
  SafeguardNode *timescales = safeguard_model_find (process->fit, "timescales");
  const SafeguardNode *pattern = safeguard_node_get (timescales, clocks->first->text);

  if (pattern == NULL
      || !needs_date (process, stage, safeguard_node_get (pattern, "proposed") == NULL, &own_limit))
    return;

  g_autofree char *text = g_strconcat ("model-", process->ladder->key, "-", stage->id, NULL);
  g_autofree char *entered = g_strconcat ("entered-", stage->id, NULL);
  const SafeguardNode *like_id = safeguard_node_get (like, "id");
  const char *name = safeguard_node_say (stage->node, "name");
  g_autofree char *title = safeguard_short_name_timescale (
      position + 1, name != NULL ? name : stage->id, position + 1 == process->own->len);
  SafeguardNode id = *like_id;

  /* No timescale can start from a stage with an id such as "step1.1". */
  if (!is_valid_id (like_id, text))
    return;
  /* The amendment keeps the text, which the key and the stage then borrow. */
  safeguard_amendment_reword (model, &id, text);
  safeguard_amendment_set (model, timescales, id.text, pattern);

  SafeguardNode *timescale = (SafeguardNode *)safeguard_node_get (timescales, id.text);

  replace_stage (model, timescale, like_id->text, stage->id);
  set_text (model, timescale, "starts", like_id, entered);
  set_text (model, timescale, "name", like_id, title);
  safeguard_amendment_drop_key (model, timescale, "holder");
  if (own_limit != NULL)
    safeguard_amendment_set (model, timescale, "limit", own_limit);

  SafeguardNode *own = amend_stage (process, stage, &local);

  safeguard_amendment_reword (local, &id, text);
  add_clock (local, own, clocks, &id);
}

/* An area with its own stages gets the model's date for a child at risk, unless it has one. */
static void
suggest_at_risk_date (Process *process)
{
  const SafeguardRule *first = &g_array_index (process->own, SafeguardRule, 0);
  SafeguardAmendment *local;

  if (has_clock (first, AT_RISK)
      || safeguard_model_find (process->fit, "timescales." AT_RISK) == NULL)
    return;
  for (guint i = 0; i < process->timescales->len; i++)
    {
      const SafeguardRule *timescale = &g_array_index (process->timescales, SafeguardRule, i);

      for (guint j = 0; j < process->own->len; j++)
        if (has_clock (&g_array_index (process->own, SafeguardRule, j), timescale->id)
            && g_strcmp0 (safeguard_node_say (timescale->node, "starts"), "at-risk") == 0)
          return;
    }

  SafeguardNode *stage = amend_stage (process, first, &local);
  SafeguardNode *clocks = (SafeguardNode *)safeguard_node_get (stage, "clocks");
  const char *only = safeguard_node_say (stage, "clocks");

  if (clocks == NULL || clocks->kind == SAFEGUARD_NODE_SCALAR)
    clocks = safeguard_amendment_add (local, stage, "clocks", SAFEGUARD_NODE_LIST, stage);
  if (only != NULL)
    safeguard_amendment_add_text (local, clocks, NULL, only);
  if (clocks->kind == SAFEGUARD_NODE_LIST)
    safeguard_amendment_add_text (local, clocks, NULL, AT_RISK);
}

/* --- the later stages */

static void
redirect (Process *process, const SafeguardRule *stage, const char *to)
{
  SafeguardAmendment *amendment;
  const SafeguardNode *copy = amend_stage (process, stage, &amendment);

  replace_text (amendment, safeguard_node_get (copy, "leads-to"), LATER_STAGES, to);
  for (guint i = 0; i < process->timescales->len; i++)
    {
      const SafeguardRule *timescale = &g_array_index (process->timescales, SafeguardRule, i);

      if (!has_clock (stage, timescale->id))
        continue;
      copy = amend_rule (process, "timescales", timescale, &amendment);
      replace_stage (amendment, copy, LATER_STAGES, to);
    }
}

static void
add_stage_name (Process *process, const SafeguardNode *stage, const SafeguardNode *added)
{
  SafeguardNode *names = (SafeguardNode *)safeguard_node_get (stage, "also");

  if (names == NULL || safeguard_node_equal (safeguard_node_get (stage, "id"), added))
    return;
  SAFEGUARD_NODE_FOREACH (name, names)
    if (safeguard_node_equal (name, added))
      return;
  safeguard_amendment_add_text (process->fit->model, names, NULL, added->text);
}

/* Stored records may name an area's old stage, which then means the model's in the same place.
 * The stages before @first are still the area's own. Returns FALSE if there are no old stages. */
static gboolean
keep_former_ids (Process *process, guint first)
{
  g_autofree char *path
      = g_strconcat ("escalation/ladders/", process->ladder->key, "/stages", NULL);
  const SafeguardNode *stages = safeguard_former_text_find (process->fit->layers, path);
  guint position = 0;

  if (stages == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (old, stages)
    {
      const SafeguardNode *stage = find_model_stage (process, position);
      const SafeguardNode *names = safeguard_node_get (old, "also");

      if (position++ < first)
        continue;
      add_stage_name (process, stage, safeguard_node_get (old, "id"));
      for (const SafeguardNode *name = first_of (names); name != NULL; name = next_of (names, name))
        add_stage_name (process, stage, name);
    }

  return TRUE;
}

/* Puts the model's stages from @position on in the place of the area's stage at @position. */
static void
add_later_stages (Process *process, guint position)
{
  const SafeguardRule *later = &g_array_index (process->own, SafeguardRule, position);
  SafeguardAmendment *model = process->fit->model, *local;
  SafeguardNode *first = (SafeguardNode *)find_model_stage (process, position);
  const SafeguardNode *stages = first->parent;
  const char *id = safeguard_node_say (first, "id");

  for (guint i = 0; i < process->own->len; i++)
    redirect (process, &g_array_index (process->own, SafeguardRule, i), id);
  /* Stored records may say that they were escalated to the placeholder, or to an old stage. */
  if (!keep_former_ids (process, position))
    safeguard_amendment_reword (model, (SafeguardNode *)safeguard_node_get (first, "also")->first,
                                LATER_STAGES);
  while (stages->first != first)
    safeguard_amendment_drop (model, (SafeguardNode *)stages->first);

  SafeguardNode *placeholder = amend_stage (process, later, &local);
  SafeguardNode *ladder = (SafeguardNode *)placeholder->parent->parent;
  SafeguardNode only_stages = *stages, values = *process->ladder;

  only_stages.next = NULL;
  values.first = &only_stages;
  if (placeholder->parent->kind == SAFEGUARD_NODE_LIST)
    safeguard_amendment_merge (local, ladder, &values, NULL);
  else
    SAFEGUARD_NODE_FOREACH (stage, stages)
      safeguard_amendment_set (local, (SafeguardNode *)placeholder->parent,
                               safeguard_node_say (stage, "id"), stage);
  safeguard_amendment_drop (local, placeholder);
}

static void
fit_process (SafeguardModelFit *self, SafeguardNode *ladder)
{
  g_autofree char *path = g_strconcat ("escalation.ladders.", ladder->key, NULL);
  g_autofree char *section = g_strconcat (path, ".stages", NULL);
  /* Errors are reported when the layers are compiled. */
  g_autoptr (SafeguardIssueLog) unheard = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) own = safeguard_layers_collect (self->layers, section, unheard);
  g_autoptr (GArray) timescales = safeguard_layers_collect (self->layers, "timescales", unheard);
  Process process
      = {.fit = self, .ladder = ladder, .path = path, .own = own, .timescales = timescales};
  guint later = own->len;

  if (own->len == 0)
    {
      keep_former_ids (&process, 0);
      return;
    }
  for (guint i = 0; i < own->len; i++)
    {
      const SafeguardRule *stage = &g_array_index (own, SafeguardRule, i);

      if (i > 0 && strcmp (stage->id, LATER_STAGES) == 0 && stage->below == NULL)
        later = i;
      else
        suggest_date (&process, i);
    }
  suggest_at_risk_date (&process);
  if (later == own->len)
    {
      safeguard_amendment_drop (self->model, ladder);
      return;
    }
  add_later_stages (&process, later);
  /* Only the acts of the added stages remain. */
  safeguard_amendment_drop_key (self->model, ladder, "stages");
}

/* An area's own process for practitioners may cover what the model would send elsewhere. */
static void
fit_elsewhere (SafeguardModelFit *self)
{
  const SafeguardNode *elsewhere = safeguard_model_find (self, "escalation.elsewhere");
  g_autoptr (SafeguardIssueLog) unheard = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) ladders
      = safeguard_layers_collect (self->layers, "escalation.ladders", unheard);

  safeguard_model_yield_each (self, "escalation.elsewhere");
  for (guint i = 0; elsewhere != NULL && i < ladders->len; i++)
    {
      const SafeguardRule *ladder = &g_array_index (ladders, SafeguardRule, i);

      /* Our short packs have only the ordinary stages, and an added process takes nothing away. */
      if (safeguard_layers_is_regional_default (self->layers, ladder->node)
          || safeguard_node_get (ladder->node, SAFEGUARD_PACK_ADDED) != NULL
          || (safeguard_pack_is_published (ladder->pack)
              && safeguard_pack_get_in_part (ladder->pack) != NULL))
        continue;
      if (safeguard_node_get (ladder->node, "covers") != NULL
          || (safeguard_node_get (ladder->node, "stages") != NULL
              && strcmp (ladder->id, "between-partners") != 0))
        safeguard_model_drop (self, "escalation.elsewhere");
    }
}

/* National rules from before 2023 have no lead partners. The other stages still work without them.
 */
static void
fit_split_stage (SafeguardModelFit *self)
{
  const char *path = MODEL_PROCESS ".stages." SAFEGUARD_MODEL_SPLIT_STAGE;

  if (!safeguard_model_is_split_stage (safeguard_model_find (self, path)))
    return;
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    if (safeguard_pack_find (safeguard_layers_get_pack (self->layers, i),
                             "actors.lead-safeguarding-partners")
        != NULL)
      return;

  const SafeguardNode *decided_at
      = safeguard_model_find (self, MODEL_PROCESS ".acts.decided.stage");

  if (decided_at != NULL && decided_at->first != NULL && decided_at->first->next != NULL)
    safeguard_amendment_drop (self->model, (SafeguardNode *)decided_at->first->next);
  safeguard_model_drop (self, MODEL_PROCESS ".stages.model-delegated-partners.leads-to");
  safeguard_model_drop (self, path);
}

void
safeguard_model_fit_escalation (SafeguardModelFit *self)
{
  const SafeguardNode *ladders = safeguard_model_find (self, "escalation.ladders");

  fit_elsewhere (self);
  fit_split_stage (self);
  /* A dropped node still leads to the next. */
  SAFEGUARD_NODE_FOREACH (ladder, ladders)
    fit_process (self, (SafeguardNode *)ladder);
}
