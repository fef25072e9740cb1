/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-procedure-inside-private.h"

#include "safeguard-act-keys-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-progress-private.h"
#include "safeguard-same-private.h"
#include "safeguard-stage-private.h"
#include "safeguard-citation-unconfirmed-private.h"

#include <string.h>
#include "safeguard-actors-partners-private.h"
#include "safeguard-name-words-private.h"
#include "safeguard-planned-acts-private.h"

static void
holder_term_clear (gpointer data)
{
  SafeguardHolderTerm *term = data;

  g_free (term->id);
  g_free (term->or_id);
  g_free (term->gap);
}

SafeguardStageRule *
safeguard_stage_rule_new (const char *id)
{
  SafeguardStageRule *self = g_new0 (SafeguardStageRule, 1);

  self->id = g_strdup (id);
  self->name = g_strdup (id);
  self->holders = g_array_new (FALSE, FALSE, sizeof (SafeguardHolderTerm));
  g_array_set_clear_func (self->holders, holder_term_clear);
  self->leads_to = g_array_new (FALSE, FALSE, sizeof (guint));
  self->clocks = g_array_new (FALSE, FALSE, sizeof (const char *));

  return self;
}

static void
stage_rule_free (SafeguardStageRule *self)
{
  g_free (self->id);
  g_free (self->name);
  g_free (self->gap);
  g_array_unref (self->holders);
  g_array_unref (self->leads_to);
  g_array_unref (self->clocks);
  g_clear_pointer (&self->when, safeguard_table_free);
  g_clear_pointer (&self->first_when, safeguard_table_free);
  g_clear_object (&self->citations);
  g_free (self);
}

SafeguardActRule *
safeguard_act_rule_new (const char *id)
{
  SafeguardActRule *self = g_new0 (SafeguardActRule, 1);

  self->id = g_strdup (id);
  self->name = g_strdup (id);
  self->by = g_new0 (char *, 1);
  self->particulars = g_new0 (char *, 1);
  self->after = g_array_new (FALSE, FALSE, sizeof (guint));
  self->in = g_array_new (FALSE, FALSE, sizeof (guint));
  self->expects = g_array_new (FALSE, FALSE, sizeof (guint));
  self->implies = g_array_new (FALSE, FALSE, sizeof (guint));
  self->replaces = g_array_new (FALSE, FALSE, sizeof (guint));
  self->replaces_until = g_array_new (FALSE, FALSE, sizeof (guint));
  self->stages = g_array_new (FALSE, FALSE, sizeof (guint));
  self->enters = SAFEGUARD_NO_STAGE;
  self->provided = TRUE;

  return self;
}

static void
act_rule_free (SafeguardActRule *self)
{
  g_free (self->id);
  g_free (self->name);
  g_free (self->closes);
  g_strfreev (self->also);
  g_free (self->task);
  g_strfreev (self->by);
  g_strfreev (self->particulars);
  g_array_unref (self->after);
  g_array_unref (self->in);
  g_array_unref (self->expects);
  g_array_unref (self->implies);
  g_array_unref (self->replaces);
  g_array_unref (self->replaces_until);
  g_array_unref (self->stages);
  g_clear_pointer (&self->when, safeguard_table_free);
  g_clear_object (&self->citations);
  g_free (self);
}

SafeguardProcedure *
safeguard_procedure_new (const char *id)
{
  SafeguardProcedure *self = g_new0 (SafeguardProcedure, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->id = g_strdup (id);
  self->name = g_strdup (id);
  self->stages = g_ptr_array_new_with_free_func ((GDestroyNotify)stage_rule_free);
  self->acts = g_ptr_array_new_with_free_func ((GDestroyNotify)act_rule_free);
  self->typed_events = g_ptr_array_new_with_free_func (g_free);
  self->act_by_id = safeguard_index_new ();
  self->stage_by_id = safeguard_index_new ();
  self->act_ids = g_ptr_array_new ();
  self->stage_ids = g_ptr_array_new ();
  self->act_names = safeguard_names_new ();
  self->main_act_names = safeguard_names_new ();
  self->listed_acts = safeguard_understood_new ();
  self->matched_acts = safeguard_understood_new ();
  self->stage_names = safeguard_names_new ();
  g_ptr_array_add (self->act_ids, NULL);
  g_ptr_array_add (self->stage_ids, NULL);

  return self;
}

SafeguardProcedure *
safeguard_procedure_ref (SafeguardProcedure *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

SafeguardProcedure *
safeguard_procedure_on (SafeguardProcedure *self, SafeguardLayers *layers)
{
  SafeguardProcedure *same = g_new0 (SafeguardProcedure, 1);

  SAFEGUARD_COPY_FIELDS (SafeguardProcedure, id, same, self);
  g_atomic_ref_count_init (&same->ref_count);
  same->layers = safeguard_layers_ref (layers);
  same->actors = safeguard_actors_on (self->actors, layers);
  same->whole = safeguard_procedure_ref (self);

  return same;
}

static void
statement_clear (SafeguardStatement *statement)
{
  g_free (statement->name);
  g_free (statement->says);
  g_clear_object (&statement->citations);
}

void
safeguard_procedure_unref (SafeguardProcedure *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_clear_pointer (&self->layers, safeguard_layers_unref);
  if (self->whole != NULL)
    {
      safeguard_procedure_unref (self->whole);
      g_free (self);
      return;
    }
  g_free (self->id);
  g_free (self->name);
  g_clear_object (&self->citations);
  g_clear_pointer (&self->timescales, safeguard_timescales_unref);
  g_clear_pointer (&self->actors, safeguard_actors_unref);
  g_free (self->place);
  g_free (self->only_starts);
  g_clear_pointer (&self->vocabulary, safeguard_vocabulary_unref);
  safeguard_index_free (self->act_by_id);
  safeguard_index_free (self->stage_by_id);
  g_ptr_array_unref (self->act_ids);
  g_ptr_array_unref (self->stage_ids);
  safeguard_names_free (self->act_names);
  safeguard_names_free (self->main_act_names);
  safeguard_understood_free (self->listed_acts);
  safeguard_understood_free (self->matched_acts);
  safeguard_names_free (self->stage_names);
  g_ptr_array_unref (self->stages);
  g_ptr_array_unref (self->acts);
  g_ptr_array_unref (self->typed_events);
  statement_clear (&self->reference);
  statement_clear (&self->whistleblowing);
  statement_clear (&self->emergency);
  g_free (self);
}

/* Before the NULL at the end. */
static void
add_id (GPtrArray *ids, const char *id)
{
  g_ptr_array_insert (ids, (int)ids->len - 1, (gpointer)id);
}

void
safeguard_procedure_take_stage (SafeguardProcedure *self, SafeguardStageRule *stage)
{
  add_id (self->stage_ids, stage->id);
  g_ptr_array_add (self->stages, stage);
  safeguard_index_add (self->stage_by_id, stage->id, self->stages->len - 1);
}

void
safeguard_procedure_take_act (SafeguardProcedure *self, SafeguardActRule *act)
{
  add_id (self->act_ids, act->id);
  g_ptr_array_add (self->acts, act);
  safeguard_index_put (self->act_by_id, act->id, self->acts->len - 1);
}

const char *
safeguard_procedure_get_id (const SafeguardProcedure *self)
{
  return self->id;
}

const char *
safeguard_procedure_get_name (const SafeguardProcedure *self)
{
  return self->name;
}

GListModel *
safeguard_procedure_get_citations (const SafeguardProcedure *self)
{
  return self->citations;
}

SafeguardLayers *
safeguard_procedure_peek_layers (const SafeguardProcedure *self)
{
  return self->layers;
}

SafeguardTimescales *
safeguard_procedure_peek_timescales (const SafeguardProcedure *self)
{
  return self->timescales;
}

const SafeguardActors *
safeguard_procedure_peek_actors (const SafeguardProcedure *self)
{
  return self->actors;
}

const char *
safeguard_procedure_get_place (const SafeguardProcedure *self)
{
  return self->place;
}

const SafeguardGaps *
safeguard_procedure_peek_gaps (const SafeguardProcedure *self)
{
  return self->gaps;
}

guint
safeguard_procedure_get_n_stages (const SafeguardProcedure *self)
{
  return self->stages->len;
}

const SafeguardStageRule *
safeguard_procedure_get_stage (const SafeguardProcedure *self, guint n)
{
  return g_ptr_array_index (self->stages, n);
}

guint
safeguard_procedure_get_n_acts (const SafeguardProcedure *self)
{
  return self->acts->len;
}

const SafeguardActRule *
safeguard_procedure_get_act (const SafeguardProcedure *self, guint n)
{
  return g_ptr_array_index (self->acts, n);
}

int
safeguard_procedure_find_act (const SafeguardProcedure *self, const char *id, GError **error)
{
  int position = safeguard_index_find (self->act_by_id, id);

  if (position != SAFEGUARD_NOWHERE)
    return position;
  /* Looking for a near name is slow. */
  if (error == NULL)
    return SAFEGUARD_NO_ACT;

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL,
                       safeguard_nearest (id, (const char *const *)self->act_ids->pdata),
                       "'%.80s' is not an event in this process (%s)", id, self->name);
  return SAFEGUARD_NO_ACT;
}

int
safeguard_procedure_find_stage (const SafeguardProcedure *self, const char *id, GError **error)
{
  int position = safeguard_index_find (self->stage_by_id, id);

  if (position != SAFEGUARD_NOWHERE)
    return position;

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_STAGE, NULL,
                       safeguard_nearest (id, (const char *const *)self->stage_ids->pdata),
                       "this process (%s) has no stage called '%.80s'", self->name, id);
  return SAFEGUARD_NO_STAGE;
}

/* "a, b, c": what there is, where nothing is near what was said. */
static char *
list_there_is (const char *nearest, const GPtrArray *ids)
{
  g_autofree char *all = nearest == NULL ? g_strjoinv (", ", (char **)ids->pdata) : NULL;

  return all != NULL && *all != '\0' ? g_strconcat (". Available: ", all, NULL) : g_strdup ("");
}

static void
add_act_names (SafeguardNames *names, const SafeguardActRule *act, const char *name)
{
  safeguard_names_add (names, act->id, NULL);
  safeguard_names_add (names, act->id, name);
  for (guint i = 0; act->also != NULL && act->also[i] != NULL; i++)
    safeguard_names_add (names, act->id, act->also[i]);
}

/* Whether the rule with these @citations is from the model, adopted or not. */
static gboolean
is_from_model (const SafeguardProcedure *self, GListModel *citations)
{
  if (citations == NULL || g_list_model_get_n_items (citations) == 0)
    return FALSE;

  const char *edition = safeguard_citation_get_edition (safeguard_list_peek (citations, 0));

  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (g_strcmp0 (safeguard_pack_get_id (pack), edition) == 0)
        return g_str_equal (safeguard_pack_get_area (pack), "model");
    }

  return FALSE;
}

const char *
safeguard_procedure_label_stage (const SafeguardProcedure *self, const SafeguardStageRule *stage)
{
  /* A stage that an overlay changes cites the overlay, but keeps the model's id. */
  gboolean has_model_id = g_str_has_prefix (stage->id, "model-");

  return has_model_id || is_from_model (self, stage->citations) ? stage->name : stage->id;
}

void
safeguard_procedure_add_names (SafeguardProcedure *self, const SafeguardProcedureSource *source)
{
  for (guint i = 0; i < self->acts->len; i++)
    {
      const SafeguardActRule *act = g_ptr_array_index (self->acts, i);

      add_act_names (self->act_names, act, act->name);
      if (g_str_equal (act->id, SAFEGUARD_EVENT_AT_RISK)
          || g_str_equal (act->id, SAFEGUARD_EVENT_AT_RISK_ENDED))
        continue;
      if (!is_from_model (self, act->citations))
        add_act_names (self->main_act_names, act, act->name);
      else if (i < source->n_acts)
        add_act_names (self->main_act_names, act, source->acts[i].name);
    }
  for (guint i = 0; i < self->stages->len; i++)
    {
      const SafeguardStageRule *stage = g_ptr_array_index (self->stages, i);

      safeguard_names_add (self->stage_names, stage->id, NULL);
      safeguard_names_add (self->stage_names, stage->id, stage->name);

      g_autofree const char **also
          = safeguard_node_as_texts (safeguard_node_get (stage->node, "also"), NULL);

      for (guint j = 0; also != NULL && also[j] != NULL; j++)
        safeguard_names_add (self->stage_names, stage->id, also[j]);
    }
}

gboolean
safeguard_stage_rule_is_suggested (const SafeguardStageRule *self)
{
  return safeguard_citations_are_from_model (self->citations);
}

gboolean
safeguard_procedure_is_suggested (const SafeguardProcedure *self)
{
  return self->stages->len > 0
         && safeguard_stage_rule_is_suggested (g_ptr_array_index (self->stages, 0));
}

/* The id of the only act whose names have the words of @said, or NULL. (transfer full) */
static char *
find_named_act (const SafeguardProcedure *self, const char *said)
{
  char *meant = safeguard_names_resolve (self->act_names, said);

  if (meant != NULL)
    return meant;

  /* Names are compared without small words, so "at risk ended" looks like "risk-ended". */
  g_autofree char *id = g_strdelimit (g_ascii_strdown (said, -1), " _", '-');

  if (safeguard_index_find (self->act_by_id, id) != SAFEGUARD_NOWHERE)
    return g_steal_pointer (&id);

  return safeguard_names_resolve (self->main_act_names, said);
}

/* The id of the act that @said means, or NULL. (transfer full) */
static char *
resolve_act (const SafeguardProcedure *self, const char *said)
{
  char *meant;

  if (safeguard_understood_recall (self->matched_acts, said, &meant))
    return meant;

  meant = find_named_act (self, said);
  if (meant == NULL)
    meant = g_strdup (safeguard_procedure_match_act (self, said, NULL));
  else if (safeguard_procedure_is_unsafe_match (self, said, meant))
    g_clear_pointer (&meant, g_free);
  if (meant != NULL || strlen (said) <= SAFEGUARD_MAX_NAME_KEPT)
    safeguard_understood_keep (self->matched_acts, said, meant);

  return meant;
}

void
safeguard_procedure_reject_act (const SafeguardProcedure *self,
                                const char *said,
                                SafeguardRecord *record,
                                GError **error)
{
  if (error == NULL)
    return;

  const char *nearest = safeguard_procedure_suggest_act (self, said, NULL, record);
  g_autofree char *there_is = list_there_is (nearest, self->act_ids);

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL, nearest,
                       "'%.80s' is not an event in this process (%s)%s", said, self->name,
                       there_is);
}

gboolean
safeguard_act_rule_is_planned_by (const SafeguardActRule *act, const char *said)
{
  /* To ignore one of these could hide a risk, or a duty that it starts. */
  if (act->role == SAFEGUARD_ACT_RISK || act->role == SAFEGUARD_ACT_BEGINS
      || act->role == SAFEGUARD_ACT_CIRCUMSTANCE || !safeguard_name_is_future (said))
    return FALSE;
  /* "The incident is to be notified" is a decision that has been made. */
  for (guint i = 0; act->also != NULL && act->also[i] != NULL; i++)
    if (safeguard_name_is_future (act->also[i]))
      return FALSE;

  return !safeguard_name_is_future (act->id) && !safeguard_name_is_future (act->name);
}

const SafeguardActRule *
safeguard_procedure_peek_planned_act (const SafeguardProcedure *self, const char *said)
{
  g_autofree char *meant = safeguard_procedure_find_act (self, said, NULL) == SAFEGUARD_NO_ACT
                               ? resolve_act (self, said)
                               : NULL;
  const SafeguardActRule *act
      = meant != NULL ? self->acts->pdata[safeguard_procedure_find_act (self, meant, NULL)] : NULL;

  return act != NULL && safeguard_act_rule_is_planned_by (act, said) ? act : NULL;
}

int
safeguard_procedure_understand_act (const SafeguardProcedure *self,
                                    const char *said,
                                    GError **error)
{
  int found = safeguard_procedure_find_act (self, said, NULL);
  g_autofree char *meant = found == SAFEGUARD_NO_ACT ? resolve_act (self, said) : NULL;

  if (meant != NULL && safeguard_procedure_peek_planned_act (self, said) == NULL)
    return safeguard_procedure_find_act (self, meant, NULL);
  if (found == SAFEGUARD_NO_ACT)
    safeguard_procedure_reject_act (self, said, NULL, error);

  return found;
}

int
safeguard_procedure_understand_stage (const SafeguardProcedure *self,
                                      const char *said,
                                      GError **error)
{
  int found = safeguard_procedure_find_stage (self, said, NULL);
  g_autofree char *meant
      = found == SAFEGUARD_NO_STAGE ? safeguard_names_resolve (self->stage_names, said) : NULL;

  if (meant != NULL)
    return safeguard_procedure_find_stage (self, meant, NULL);
  if (found != SAFEGUARD_NO_STAGE || error == NULL)
    return found;

  const char *nearest = safeguard_names_nearest (self->stage_names, said);
  g_autoptr (GPtrArray) choices = g_ptr_array_new ();

  for (guint i = 0; i < self->stages->len; i++)
    {
      const SafeguardStageRule *stage = g_ptr_array_index (self->stages, i);
      const char *choice = safeguard_procedure_label_stage (self, stage);

      g_ptr_array_add (choices, (char *)choice);
      if (g_strcmp0 (nearest, stage->id) == 0)
        nearest = choice;
    }
  g_ptr_array_add (choices, NULL);

  g_autofree char *there_is = list_there_is (nearest, choices);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_STAGE, NULL, nearest,
                       "this process (%s) has no stage called '%.80s'%s", self->name, said,
                       there_is);
  return SAFEGUARD_NO_STAGE;
}

const SafeguardStatement *
safeguard_procedure_get_reference (const SafeguardProcedure *self)
{
  return &self->reference;
}

const SafeguardStatement *
safeguard_procedure_get_whistleblowing (const SafeguardProcedure *self)
{
  return &self->whistleblowing;
}

const SafeguardStatement *
safeguard_procedure_get_emergency (const SafeguardProcedure *self)
{
  return &self->emergency;
}

static gboolean
covers (const SafeguardHolderTerm *term, SafeguardDayNumber day)
{
  return day >= term->from && (term->until == 0 || day <= term->until);
}

const char **
safeguard_stage_rule_list_holders (const SafeguardStageRule *self,
                                   SafeguardDayNumber day,
                                   const char **gap)
{
  const char **ids = g_new0 (const char *, 2 * self->holders->len + 1);

  *gap = NULL;
  for (guint i = 0, n = 0; i < self->holders->len; i++)
    {
      const SafeguardHolderTerm *term = &g_array_index (self->holders, SafeguardHolderTerm, i);

      if (!covers (term, day))
        continue;
      if (term->gap != NULL)
        *gap = term->gap;
      else
        ids[n++] = term->id;
      if (term->gap == NULL && term->or_id != NULL)
        ids[n++] = term->or_id;
    }

  return ids;
}

char *
safeguard_stage_rule_name_holders (const SafeguardStageRule *self,
                                   const SafeguardActors *actors,
                                   SafeguardDayNumber day)
{
  GString *text = g_string_new (NULL);
  gboolean alternatives = FALSE;
  gssize last_comma = -1;

  for (guint i = 0, n = 0; i < self->holders->len; i++)
    {
      const SafeguardHolderTerm *term = &g_array_index (self->holders, SafeguardHolderTerm, i);

      if (!covers (term, day) || term->gap != NULL)
        continue;
      alternatives = alternatives || term->or_id != NULL;
      if (n++ > 0)
        {
          last_comma = (gssize)text->len;
          g_string_append (text, ", ");
        }
      g_string_append (text, safeguard_actors_name (actors, term->id));
      if (term->or_id != NULL)
        g_string_append (g_string_append (text, " or "),
                         safeguard_actors_name (actors, term->or_id));
    }
  if (last_comma >= 0)
    g_string_insert (g_string_erase (text, last_comma, 1), last_comma,
                     alternatives ? ", and" : " and");

  return g_string_free (text, FALSE);
}

const char *
safeguard_act_rule_say (const SafeguardActRule *act,
                        const SafeguardProcedure *procedure,
                        const char *key)
{
  g_autofree char *section = g_strdelimit (
      g_strconcat (safeguard_procedure_get_place (procedure), "/acts", NULL), "/", '.');
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules
      = safeguard_layers_collect (safeguard_procedure_peek_layers (procedure), section, log);

  for (guint i = 0; act != NULL && i < rules->len; i++)
    for (const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i); rule != NULL;
         rule = rule->below)
      if (g_str_equal (rule->id, act->id) && safeguard_node_say (rule->node, key) != NULL)
        return safeguard_node_say (rule->node, key);

  return NULL;
}

gboolean
safeguard_procedure_has_holder (const SafeguardProcedure *procedure, const char *actor)
{
  for (guint i = 0; i < safeguard_procedure_get_n_stages (procedure); i++)
    {
      const GArray *holders = safeguard_procedure_get_stage (procedure, i)->holders;

      for (guint j = 0; j < holders->len; j++)
        if (g_str_equal (g_array_index (holders, SafeguardHolderTerm, j).id, actor))
          return TRUE;
    }

  return FALSE;
}

const SafeguardActRule *
safeguard_procedure_peek_meant_act (const SafeguardProcedure *self, const char *type)
{
  int act = safeguard_procedure_understand_act (self, type, NULL);

  return act != SAFEGUARD_NO_ACT ? safeguard_procedure_get_act (self, (guint)act) : NULL;
}

gboolean
safeguard_act_rule_is_chased (const SafeguardActRule *act, const SafeguardProcedure *procedure)
{
  const char *chased = safeguard_act_rule_say (act, procedure, "chased");

  return chased != NULL && safeguard_word_to_answer (chased) == 1;
}
