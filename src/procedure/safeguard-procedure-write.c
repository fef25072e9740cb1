/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes procedures and actors for `policy show`. */
#include "safeguard-procedure-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-json-private.h"
#include "safeguard-stage-private.h"

void
safeguard_actors_write (const SafeguardActors *self, SafeguardJson *builder)
{
  g_autofree const char **ids = self != NULL ? safeguard_actors_list_ids (self) : NULL;

  safeguard_json_begin_list (builder, "actors");
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      g_autofree const char **others = safeguard_actors_list_others (self, ids[i]);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", ids[i]);
      safeguard_json_add_text (builder, "name", safeguard_actors_name (self, ids[i]));
      safeguard_json_add_boolean (builder, "partner", safeguard_actors_is_partner (self, ids[i]));
      safeguard_json_add_texts (builder, "also", others);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
write_holder (const SafeguardHolderTerm *term,
              const SafeguardActors *actors,
              SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", term->id);
  safeguard_json_add_text (builder, "name", safeguard_actors_name (actors, term->id));
  if (term->or_id != NULL)
    safeguard_json_add_text (builder, "or_name", safeguard_actors_name (actors, term->or_id));
  safeguard_json_add_day (builder, "from", term->from);
  safeguard_json_add_day (builder, "until", term->until);
  safeguard_json_add_text (builder, "gap", term->gap);
  safeguard_json_end_object (builder);
}

static void
write_stage (const SafeguardProcedure *self,
             const SafeguardStageRule *stage,
             SafeguardJson *builder)
{
  const SafeguardActors *actors = safeguard_procedure_peek_actors (self);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", stage->id);
  safeguard_json_add_text (builder, "name", stage->name);
  safeguard_json_add_text (builder, "label", safeguard_procedure_label_stage (self, stage));
  safeguard_json_begin_list (builder, "holders");
  for (guint i = 0; i < stage->holders->len; i++)
    write_holder (&g_array_index (stage->holders, SafeguardHolderTerm, i), actors, builder);
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "leads_to");
  for (guint i = 0; i < stage->leads_to->len; i++)
    safeguard_json_put_text (
        builder,
        safeguard_procedure_get_stage (self, g_array_index (stage->leads_to, guint, i))->id);
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "leads_to_labels");
  for (guint i = 0; i < stage->leads_to->len; i++)
    safeguard_json_put_text (
        builder,
        safeguard_procedure_label_stage (
            self, safeguard_procedure_get_stage (self, g_array_index (stage->leads_to, guint, i))));
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "clocks");
  for (guint i = 0; i < stage->clocks->len; i++)
    safeguard_json_put_text (builder, g_array_index (stage->clocks, const char *, i));
  safeguard_json_end_array (builder);
  safeguard_json_add_boolean (builder, "optional", stage->optional);
  safeguard_json_add_boolean (builder, "final", stage->final);
  safeguard_json_add_list (builder, "citations", stage->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static void
write_act (const SafeguardProcedure *self, const SafeguardActRule *act, SafeguardJson *builder)
{
  const SafeguardStageRule *enters = act->enters != SAFEGUARD_NO_STAGE
                                         ? safeguard_procedure_get_stage (self, (guint)act->enters)
                                         : NULL;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", act->id);
  safeguard_json_add_text (builder, "name", act->name);
  safeguard_json_add_texts (builder, "by", (const char *const *)act->by);
  safeguard_json_add_text (builder, "enters", enters != NULL ? enters->id : NULL);
  safeguard_json_add_text (builder, "closes", act->closes);
  safeguard_json_end_object (builder);
}

void
safeguard_procedure_write (const SafeguardProcedure *self, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "stages");
  for (guint i = 0; i < safeguard_procedure_get_n_stages (self); i++)
    write_stage (self, safeguard_procedure_get_stage (self, i), builder);
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "acts");
  for (guint i = 0; i < safeguard_procedure_get_n_acts (self); i++)
    if (safeguard_procedure_get_act (self, i)->provided)
      write_act (self, safeguard_procedure_get_act (self, i), builder);
  safeguard_json_end_array (builder);
}
