/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-stage-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-json-private.h"
#include "safeguard-timescales-private.h"

#include <string.h>
#include "safeguard-list-private.h"
#include "safeguard-next-step-private.h"

static const char *const nobody[] = {NULL};

/**
 * SafeguardNextStep:
 *
 * One step that may be taken from where a matter stands: what, by whom, to which
 * stage and whose that is, with the source of the rule. Immutable; may be shared
 * between threads.
 *
 * Since: 1.0
 */
struct _SafeguardNextStep
{
  GObject parent_instance;

  const char *act, *name;        /* borrowed from the procedure or the form */
  SafeguardProcedure *procedure; /* or NULL */
  const char *const *by;
  const SafeguardStageRule *to; /* or NULL */
  char **holders, *holder_name; /* of that stage, or NULL */
  SafeguardStepAnswer answer;
  GListModel *citations; /* or NULL */
  SafeguardStepForm form;
  char *schema;          /* NULL until it is read */
  SafeguardClock *clock; /* or NULL */
  char *checklist_id;    /* or NULL */
  GArray *checklist_ids; /* of strings, or NULL */
};

G_DEFINE_FINAL_TYPE (SafeguardNextStep, safeguard_next_step, G_TYPE_OBJECT)

G_DEFINE_ENUM_TYPE (SafeguardStepAnswer,
                    safeguard_step_answer,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_STEP_ANSWER_OPEN, "open"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_STEP_ANSWER_UNDETERMINED, "undetermined"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_STEP_ANSWER_UNDECIDED, "undecided"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_STEP_ANSWER_NO_HOLDER, "no-holder"))

static void
safeguard_next_step_finalize (GObject *object)
{
  SafeguardNextStep *self = SAFEGUARD_NEXT_STEP (object);

  g_clear_pointer (&self->procedure, safeguard_procedure_unref);
  g_strfreev (self->holders);
  g_free (self->holder_name);
  g_clear_object (&self->citations);
  if (self->form.data != NULL)
    self->form.free_data (self->form.data);
  g_free (self->schema);
  g_free (self->checklist_id);
  if (self->checklist_ids != NULL)
    g_strfreev ((gpointer)g_array_free (self->checklist_ids, FALSE));
  g_clear_object (&self->clock);

  G_OBJECT_CLASS (safeguard_next_step_parent_class)->finalize (object);
}

enum
{
  PROP_ACT = 1,
  PROP_NAME,
  PROP_SCHEMA,
  PROP_CLOCK,
  PROP_CHECKLIST_ID,
  PROP_CHECKLIST_IDS,
  PROP_TO,
  PROP_BY,
  PROP_HOLDERS,
  PROP_HOLDER_NAME,
  PROP_ANSWER,
  PROP_CITATIONS,
};

static void
safeguard_next_step_get_property (GObject *object, guint id, GValue *value, GParamSpec *spec)
{
  SafeguardNextStep *self = SAFEGUARD_NEXT_STEP (object);

  switch (id)
    {
    case PROP_ACT:
      g_value_set_string (value, safeguard_next_step_get_act (self));
      break;
    case PROP_NAME:
      g_value_set_string (value, safeguard_next_step_get_name (self));
      break;
    case PROP_SCHEMA:
      g_value_set_string (value, safeguard_next_step_get_schema (self));
      break;
    case PROP_CLOCK:
      g_value_set_object (value, safeguard_next_step_get_clock (self));
      break;
    case PROP_CHECKLIST_ID:
      g_value_set_string (value, safeguard_next_step_get_checklist_id (self));
      break;
    case PROP_CHECKLIST_IDS:
      g_value_set_boxed (value, safeguard_next_step_get_checklist_ids (self));
      break;
    case PROP_TO:
      g_value_set_string (value, safeguard_next_step_get_to (self));
      break;
    case PROP_BY:
      g_value_set_boxed (value, safeguard_next_step_get_by (self));
      break;
    case PROP_HOLDERS:
      g_value_set_boxed (value, safeguard_next_step_get_holders (self));
      break;
    case PROP_HOLDER_NAME:
      g_value_set_string (value, safeguard_next_step_get_holder_name (self));
      break;
    case PROP_ANSWER:
      g_value_set_enum (value, (int)safeguard_next_step_get_answer (self));
      break;
    case PROP_CITATIONS:
      g_value_take_object (value, safeguard_next_step_get_citations (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, spec);
    }
}

static void
safeguard_next_step_class_init (SafeguardNextStepClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->finalize = safeguard_next_step_finalize;
  object_class->get_property = safeguard_next_step_get_property;

  /**
   * SafeguardNextStep:act:
   *
   * The type of the event that records the step.
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_ACT,
                                   g_param_spec_string ("act", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:name:
   *
   * The name to show to people.
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_NAME,
                                   g_param_spec_string ("name", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:schema:
   *
   * The fields of the step as JSON Schema, or %NULL.
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_SCHEMA,
                                   g_param_spec_string ("schema", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:clock:
   *
   * The earliest due date that the step meets, or %NULL.
   *
   * Since: 1.3
   */
  g_object_class_install_property (
      object_class, PROP_CLOCK,
      g_param_spec_object ("clock", NULL, NULL, SAFEGUARD_TYPE_CLOCK, flags));
  /**
   * SafeguardNextStep:checklist-id:
   *
   * The id of the most urgent [class@ChecklistItem] that the step records, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_CHECKLIST_ID,
                                   g_param_spec_string ("checklist-id", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:checklist-ids:
   *
   * The ids of all the open or awaited items that the step can record, most urgent first.
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_CHECKLIST_IDS,
      g_param_spec_boxed ("checklist-ids", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardNextStep:to:
   *
   * The id of the stage that the step leads to, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_TO,
                                   g_param_spec_string ("to", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:by:
   *
   * The ids of the agencies, groups or roles that may take the step.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_BY,
                                   g_param_spec_boxed ("by", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardNextStep:holders:
   *
   * The ids of those who are responsible at the stage that the step leads to.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_HOLDERS,
                                   g_param_spec_boxed ("holders", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardNextStep:holder-name:
   *
   * Who is responsible at the stage that the step leads to, as text. It can be empty.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_HOLDER_NAME,
                                   g_param_spec_string ("holder-name", NULL, NULL, NULL, flags));
  /**
   * SafeguardNextStep:answer:
   *
   * Whether the rules allow the step.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_ANSWER,
                                   g_param_spec_enum ("answer", NULL, NULL,
                                                      SAFEGUARD_TYPE_STEP_ANSWER,
                                                      SAFEGUARD_STEP_ANSWER_OPEN, flags));
  /**
   * SafeguardNextStep:citations:
   *
   * The sources of the rule for the step, as a list of [class@Citation].
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_CITATIONS,
      g_param_spec_object ("citations", NULL, NULL, G_TYPE_LIST_MODEL, flags));
}

static void
safeguard_next_step_init (SafeguardNextStep *self)
{
  self->by = nobody;
}

SafeguardNextStep *
safeguard_next_step_new (const SafeguardProcedure *procedure,
                         const SafeguardActRule *act,
                         const SafeguardStageRule *to,
                         const char *const *holders,
                         SafeguardDayNumber day,
                         SafeguardStepAnswer answer)
{
  SafeguardNextStep *self = g_object_new (SAFEGUARD_TYPE_NEXT_STEP, NULL);
  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  GListModel *citations = to != NULL && to->citations != NULL ? to->citations : act->citations;

  self->act = act->id;
  self->name = act->name;
  self->procedure = safeguard_procedure_ref ((SafeguardProcedure *)procedure);
  self->by = (const char *const *)act->by;
  self->to = to;
  self->holders = g_strdupv ((char **)holders);
  self->holder_name = to != NULL ? safeguard_stage_rule_name_holders (to, actors, day) : NULL;
  self->answer = answer;
  g_set_object (&self->citations, citations);

  return self;
}

SafeguardNextStep *
safeguard_next_step_with_form (SafeguardNextStep *step,
                               const char *act,
                               const char *name,
                               SafeguardStepForm form,
                               SafeguardClock *clock)
{
  SafeguardNextStep *self
      = step != NULL ? g_object_ref (step) : g_object_new (SAFEGUARD_TYPE_NEXT_STEP, NULL);

  g_assert (self->form.data == NULL);
  self->act = act;
  self->name = name;
  self->form = form;
  g_set_object (&self->clock, clock);
  if (step == NULL)
    {
      self->answer = SAFEGUARD_STEP_ANSWER_OPEN;
      self->citations = clock != NULL ? safeguard_clock_get_citations (clock) : NULL;
    }

  return self;
}

gboolean
safeguard_next_steps_find (const GPtrArray *steps, const char *act, guint *place)
{
  guint i = 0;

  while (i < steps->len && !safeguard_id_equal (((SafeguardNextStep *)steps->pdata[i])->act, act))
    i++;
  if (place != NULL)
    *place = i;

  return i < steps->len;
}

/**
 * safeguard_next_step_get_schema:
 * @self: a step
 *
 * Gets the fields of the step as flat JSON Schema (draft 7), from which a program can draw a form.
 * Pass the form's values to [method@AreaRecord.add], with [method@NextStep.get_act] as the type.
 *
 * Returns: (transfer none) (nullable): the schema, or %NULL if the step does not come from
 *   [method@Result.get_next_steps]
 *
 * Since: 1.3
 */
const char *
safeguard_next_step_get_schema (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  if (self->form.data != NULL && g_once_init_enter (&self->schema))
    g_once_init_leave (&self->schema, self->form.to_schema (self->form.data));

  return self->schema;
}

/**
 * safeguard_next_step_get_clock:
 * @self: a step
 *
 * Gets the earliest due date that this step meets.
 *
 * Returns: (transfer none) (nullable): one of [method@Result.get_due], or %NULL if the step meets
 *   none or does not come from [method@Result.get_next_steps]
 *
 * Since: 1.3
 */
SafeguardClock *
safeguard_next_step_get_clock (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->clock;
}

/**
 * safeguard_next_step_get_act:
 * @self: a step
 *
 * Gets what would happen: the type of the event that records it.
 *
 * Returns: (transfer none): the id, such as "escalated"
 *
 * Since: 1.0
 */
const char *
safeguard_next_step_get_act (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->act;
}

/**
 * safeguard_next_step_get_name:
 * @self: a step
 *
 * Gets what people call it.
 *
 * Returns: (transfer none): the name
 *
 * Since: 1.0
 */
const char *
safeguard_next_step_get_name (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->name;
}

/**
 * safeguard_next_step_get_to:
 * @self: a step
 *
 * Gets the stage that it leads to.
 *
 * Returns: (transfer none) (nullable): the id, or %NULL if the matter stays where it
 *   is or is closed
 *
 * Since: 1.0
 */
const char *
safeguard_next_step_get_to (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->to != NULL ? self->to->id : NULL;
}

/**
 * safeguard_next_step_get_by:
 * @self: a step
 *
 * Gets who may take it.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids of agencies, bodies
 *   or roles; empty if the source does not say
 *
 * Since: 1.0
 */
const char *const *
safeguard_next_step_get_by (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->by;
}

/**
 * safeguard_next_step_get_holders:
 * @self: a step
 *
 * Gets whose the stage is that the step leads to, on the day that was asked for.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids; empty if it leads
 *   to no stage, or to one that nobody holds
 *
 * Since: 1.0
 */
const char *const *
safeguard_next_step_get_holders (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->holders != NULL ? (const char *const *)self->holders : nobody;
}

/**
 * safeguard_next_step_get_holder_name:
 * @self: a step
 *
 * Gets whose the stage is that the step leads to, as people call them.
 *
 * Returns: (transfer none): the names in one text; empty if it leads to no stage, or
 *   to one that nobody holds
 *
 * Since: 1.0
 */
const char *
safeguard_next_step_get_holder_name (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->holder_name != NULL ? self->holder_name : "";
}

/**
 * safeguard_next_step_get_answer:
 * @self: a step
 *
 * Gets whether the step is open.
 *
 * Returns: the answer
 *
 * Since: 1.0
 */
SafeguardStepAnswer
safeguard_next_step_get_answer (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), SAFEGUARD_STEP_ANSWER_UNDETERMINED);

  return self->answer;
}

/**
 * safeguard_next_step_get_citations:
 * @self: a step
 *
 * Gets where the rule comes from.
 *
 * Returns: (transfer full): a list of [class@Citation]; empty for what every matter
 *   may come to, such as being resolved
 *
 * Since: 1.0
 */
GListModel *
safeguard_next_step_get_citations (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->citations != NULL ? g_object_ref (self->citations)
                                 : safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);
}

void
safeguard_next_step_write (gpointer step, SafeguardJson *builder)
{
  SafeguardNextStep *self = step;
  g_autoptr (GListModel) citations = safeguard_next_step_get_citations (self);
  g_autofree char *by_name
      = self->procedure != NULL
            ? safeguard_actors_list (safeguard_procedure_peek_actors (self->procedure), self->by)
            : g_strdup ("");

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "act", self->act);
  safeguard_json_add_text (builder, "name", self->name);
  safeguard_json_add_text (builder, "to", safeguard_next_step_get_to (self));
  safeguard_json_add_text (
      builder, "to_label",
      self->to != NULL ? safeguard_procedure_label_stage (self->procedure, self->to) : NULL);
  safeguard_json_add_texts (builder, "by", self->by);
  safeguard_json_add_text (builder, "by_name", by_name);
  safeguard_json_add_texts (builder, "holders", safeguard_next_step_get_holders (self));
  safeguard_json_add_text (builder, "holder_name", safeguard_next_step_get_holder_name (self));
  safeguard_json_add_nick (builder, "answer", SAFEGUARD_TYPE_STEP_ANSWER, (int)self->answer);
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  if (safeguard_next_step_get_schema (self) != NULL)
    {
      g_autoptr (SafeguardDocument) schema
          = safeguard_document_read ("schema", self->schema, strlen (self->schema), NULL);

      g_assert (schema != NULL);
      safeguard_json_set_name (builder, "schema");
      safeguard_node_append_json (safeguard_document_get_root (schema), builder);
      safeguard_json_add_text (builder, "checklist_id", self->checklist_id);
      safeguard_json_add_texts (builder, "checklist_ids",
                                safeguard_next_step_get_checklist_ids (self));
      safeguard_json_set_name (builder, "clock");
      if (self->clock != NULL)
        safeguard_clock_write (self->clock, builder, FALSE);
      else
        safeguard_json_put_null (builder);
    }
  safeguard_json_end_object (builder);
}

/**
 * safeguard_next_step_get_checklist_id:
 * @self: a step
 *
 * Gets the most urgent [class@ChecklistItem] whose outcome the step records. Several steps can
 * name one item, such as a referral that may be accepted or refused. Offer them all.
 *
 * Returns: (transfer none) (nullable): the item's id, or %NULL if no open item needs the step
 *
 * Since: 1.4
 */
const char *
safeguard_next_step_get_checklist_id (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->checklist_id;
}

/**
 * safeguard_next_step_get_checklist_ids:
 * @self: a step
 *
 * Gets every open or awaited [class@ChecklistItem] whose outcome the step can record, most urgent
 * first. Tasks that take the same event share one step, such as the returns from several agencies.
 *
 * An awaited item is social care's work in another agency's record. Its state is
 * %SAFEGUARD_ITEM_STATE_LATER, and [method@NextStep.get_checklist_id] never returns it.
 *
 * Returns: (transfer none) (array zero-terminated=1): the items' ids. The list can be empty
 *
 * Since: 1.6
 */
const char *const *
safeguard_next_step_get_checklist_ids (SafeguardNextStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_NEXT_STEP (self), NULL);

  return self->checklist_ids != NULL ? (gconstpointer)self->checklist_ids->data : nobody;
}

void
safeguard_next_step_add_item (SafeguardNextStep *self, const char *id)
{
  char *copy = g_strdup (id);

  if (self->checklist_ids == NULL)
    self->checklist_ids = g_array_new (TRUE, FALSE, sizeof (char *));
  g_array_append_val (self->checklist_ids, copy);
}

gconstpointer
safeguard_next_step_peek_form (SafeguardNextStep *self)
{
  return self->form.data;
}

void
safeguard_next_step_set_item (SafeguardNextStep *self, const char *id, SafeguardClock *clock)
{
  self->checklist_id = g_strdup (id);
  if (clock != NULL)
    g_set_object (&self->clock, clock);
}

void
safeguard_next_step_set_name (SafeguardNextStep *self, const char *name)
{
  self->name = name;
}
