/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardFormQuestion: one question of a form, with its current answer. */
#include "safeguard-form-private.h"

#include "safeguard-fact-group-private.h"
#include "safeguard-question-private.h"

G_DEFINE_ENUM_TYPE (SafeguardAnswerKind,
                    safeguard_answer_kind,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ANSWER_KIND_YES_NO, "yes-no"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ANSWER_KIND_NUMBER, "number"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ANSWER_KIND_CHOICE, "choice"))

/**
 * SafeguardFormQuestion:
 *
 * A question in a [class@Form], with its current answer. It is immutable and can be shared between
 * threads.
 *
 * Since: 1.2
 */
struct _SafeguardFormQuestion
{
  GObject parent_instance;

  char *fact;
  char *name;
  char *ask;
  char *help;       /* NULL: none */
  char *group;      /* or NULL */
  char *group_name; /* likewise */
  char *narrows;    /* the broader fact, or NULL */
  SafeguardAnswerKind kind;
  char **choices; /* empty unless it is a choice */
  gint64 least;   /* G_MININT64: no bound */
  gint64 most;    /* G_MAXINT64: no bound */
  char *answer;   /* NULL: none was given */
};

G_DEFINE_FINAL_TYPE (SafeguardFormQuestion, safeguard_form_question, G_TYPE_OBJECT)

static void
safeguard_form_question_finalize (GObject *object)
{
  SafeguardFormQuestion *self = SAFEGUARD_FORM_QUESTION (object);

  g_free (self->fact);
  g_free (self->name);
  g_free (self->ask);
  g_free (self->help);
  g_free (self->group);
  g_free (self->group_name);
  g_free (self->narrows);
  g_strfreev (self->choices);
  g_free (self->answer);

  G_OBJECT_CLASS (safeguard_form_question_parent_class)->finalize (object);
}

static void
safeguard_form_question_class_init (SafeguardFormQuestionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_form_question_finalize;
}

static void
safeguard_form_question_init (SafeguardFormQuestion *self)
{
}

/* (transfer full) (nullable) */
static char *
describe_answer (const SafeguardFacts *facts, guint fact, SafeguardFactType type)
{
  if (!safeguard_facts_is_known (facts, fact))
    return NULL;
  if (type == SAFEGUARD_FACT_FLAG)
    return g_strdup (safeguard_facts_get_flag (facts, fact) == SAFEGUARD_TRUTH_PRESENT ? "yes"
                                                                                       : "no");

  return safeguard_facts_get_text (facts, fact);
}

SafeguardFormQuestion *
safeguard_form_question_new (SafeguardQuestion *question, const SafeguardFacts *facts)
{
  static const char *const none[] = {NULL};
  SafeguardFormQuestion *self = g_object_new (SAFEGUARD_TYPE_FORM_QUESTION, NULL);
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);
  guint fact
      = (guint)safeguard_vocabulary_find (vocabulary, safeguard_question_get_fact (question));
  const SafeguardFactDeclaration *declared = safeguard_vocabulary_get_fact (vocabulary, fact);
  const char *ask = safeguard_question_get_ask (question);
  g_autofree char *id = safeguard_fact_id_to_words (declared->id);

  self->fact = g_strdup (declared->id);
  self->name = safeguard_vocabulary_name_fact (vocabulary, fact);
  self->ask = ask != NULL ? g_strdup (ask) : g_strconcat (id, "?", NULL);
  self->help = g_strdup (declared->help);
  self->group = g_strdup (declared->group);
  self->group_name
      = declared->group != NULL ? safeguard_fact_group_get_name (declared->group) : NULL;
  self->narrows = g_strdup (safeguard_question_peek_narrows (question));
  self->kind = (SafeguardAnswerKind)declared->type;
  self->choices
      = g_strdupv ((char **)(declared->type == SAFEGUARD_FACT_CHOICE ? declared->values : none));
  self->least = declared->type == SAFEGUARD_FACT_NUMBER ? declared->least : G_MININT64;
  self->most = declared->type == SAFEGUARD_FACT_NUMBER ? declared->most : G_MAXINT64;
  self->answer = describe_answer (facts, fact, declared->type);

  return self;
}

/**
 * safeguard_form_question_get_fact:
 * @self: a question
 *
 * Gets the id of the fact that the question asks about. Use this id to record the answer.
 *
 * Returns: (transfer none): the id of the fact
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_fact (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->fact;
}

/**
 * safeguard_form_question_get_name:
 * @self: a question
 *
 * Gets the short name of the fact, for use in lists, such as "signs of neglect".
 *
 * Returns: (transfer none): the name
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_name (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->name;
}

/**
 * safeguard_form_question_get_ask:
 * @self: a question
 *
 * Gets the text of the question.
 *
 * Returns: (transfer none): the question
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_ask (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->ask;
}

/**
 * safeguard_form_question_get_help:
 * @self: a question
 *
 * Gets a hint to show below the question.
 *
 * Returns: (transfer none) (nullable): the hint, or %NULL
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_help (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->help;
}

/**
 * safeguard_form_question_get_group:
 * @self: a question
 *
 * Gets the group that the question belongs to.
 *
 * Returns: (transfer none) (nullable): the id of the group, or %NULL
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_group (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->group;
}

/**
 * safeguard_form_question_get_group_name:
 * @self: a question
 *
 * Gets the heading of the question's group.
 *
 * Returns: (transfer none) (nullable): the name of the group, or %NULL
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_group_name (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->group_name;
}

/**
 * safeguard_form_question_get_narrows:
 * @self: a question
 *
 * Gets the broader fact that this question follows up. For example, questions about particular
 * signs of harm follow up "any sign of harm".
 *
 * Returns: (transfer none) (nullable): the id of the broader fact, or %NULL if there is none
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_narrows (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->narrows;
}

/**
 * safeguard_form_question_get_kind:
 * @self: a question
 *
 * Gets the type of answer that the question takes.
 *
 * Returns: the type of answer
 *
 * Since: 1.2
 */
SafeguardAnswerKind
safeguard_form_question_get_kind (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), SAFEGUARD_ANSWER_KIND_YES_NO);

  return self->kind;
}

/**
 * safeguard_form_question_get_choices:
 * @self: a question
 *
 * Gets the values that the user can choose from.
 *
 * Returns: (transfer none) (array zero-terminated=1): the values, which are empty unless the type
 *   of answer is %SAFEGUARD_ANSWER_KIND_CHOICE
 *
 * Since: 1.2
 */
const char *const *
safeguard_form_question_get_choices (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return (const char *const *)self->choices;
}

/**
 * safeguard_form_question_has_least:
 * @self: a question
 * @least: (out): return location for the minimum
 *
 * Gets the minimum value for a numeric answer, if there is one.
 *
 * Returns: %TRUE if there is a minimum. Otherwise @least is set to 0
 *
 * Since: 1.2
 */
gboolean
safeguard_form_question_has_least (SafeguardFormQuestion *self, gint64 *least)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), FALSE);
  g_return_val_if_fail (least != NULL, FALSE);

  gboolean bound = self->least != G_MININT64;

  *least = bound ? self->least : 0;

  return bound;
}

/**
 * safeguard_form_question_has_most:
 * @self: a question
 * @most: (out): return location for the maximum
 *
 * Gets the maximum value for a numeric answer, if there is one.
 *
 * Returns: %TRUE if there is a maximum. Otherwise @most is set to 0
 *
 * Since: 1.2
 */
gboolean
safeguard_form_question_has_most (SafeguardFormQuestion *self, gint64 *most)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), FALSE);
  g_return_val_if_fail (most != NULL, FALSE);

  gboolean bound = self->most != G_MAXINT64;

  *most = bound ? self->most : 0;

  return bound;
}

/**
 * safeguard_form_question_get_answer:
 * @self: a question
 *
 * Gets the current answer: "yes", "no", a number or the chosen value.
 *
 * Returns: (transfer none) (nullable): the answer, or %NULL if the question is unanswered. Do not
 *   treat %NULL as "no"
 *
 * Since: 1.2
 */
const char *
safeguard_form_question_get_answer (SafeguardFormQuestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_FORM_QUESTION (self), NULL);

  return self->answer;
}

/* --- as JSON */

static void
write_group (const SafeguardFormQuestion *self, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "group");
  if (self->group == NULL)
    {
      safeguard_json_put_null (builder);
      return;
    }
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->group);
  safeguard_json_add_text (builder, "name", self->group_name);
  safeguard_json_end_object (builder);
}

static void
write_bound (const char *name, gboolean is_bound, gint64 bound, SafeguardJson *builder)
{
  if (is_bound)
    safeguard_json_add_integer (builder, name, bound);
  else
    safeguard_json_add_text (builder, name, NULL);
}

/* Writes the possible answers, and the one that was given. */
static void
write_answer (const SafeguardFormQuestion *self, SafeguardJson *builder)
{
  static const char *const kinds[] = {[SAFEGUARD_ANSWER_KIND_YES_NO] = "yes-no",
                                      [SAFEGUARD_ANSWER_KIND_NUMBER] = "number",
                                      [SAFEGUARD_ANSWER_KIND_CHOICE] = "choice"};
  gboolean is_number = self->kind == SAFEGUARD_ANSWER_KIND_NUMBER;

  safeguard_json_add_text (builder, "kind", kinds[self->kind]);
  if (self->kind == SAFEGUARD_ANSWER_KIND_CHOICE)
    safeguard_json_add_texts (builder, "values", (const char *const *)self->choices);
  if (is_number)
    {
      write_bound ("least", self->least != G_MININT64, self->least, builder);
      write_bound ("most", self->most != G_MAXINT64, self->most, builder);
    }
  safeguard_json_set_name (builder, "answer");
  if (is_number && self->answer != NULL)
    safeguard_json_put_plain (builder, self->answer);
  else
    safeguard_json_put_text (builder, self->answer);
}

void
safeguard_form_question_write (gpointer question, SafeguardJson *builder)
{
  const SafeguardFormQuestion *self = question;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->fact);
  safeguard_json_add_text (builder, "name", self->name);
  safeguard_json_add_text (builder, "ask", self->ask);
  safeguard_json_add_text (builder, "help", self->help);
  write_group (self, builder);
  safeguard_json_add_text (builder, "narrows", self->narrows);
  write_answer (self, builder);
  safeguard_json_end_object (builder);
}
