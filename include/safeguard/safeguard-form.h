/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <safeguard/safeguard-case.h>
#include <safeguard/safeguard-policy.h>
#include <safeguard/safeguard-summary.h>

G_BEGIN_DECLS

/**
 * SafeguardAnswerKind:
 * @SAFEGUARD_ANSWER_KIND_YES_NO: yes or no
 * @SAFEGUARD_ANSWER_KIND_NUMBER: a whole number
 * @SAFEGUARD_ANSWER_KIND_CHOICE: one value from a list
 *
 * The type of answer that a [class@FormQuestion] takes.
 *
 * Since: 1.2
 */
typedef enum
{
  SAFEGUARD_ANSWER_KIND_YES_NO = 0,
  SAFEGUARD_ANSWER_KIND_NUMBER = 1,
  SAFEGUARD_ANSWER_KIND_CHOICE = 2,
} SafeguardAnswerKind;

#define SAFEGUARD_TYPE_ANSWER_KIND (safeguard_answer_kind_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
GType safeguard_answer_kind_get_type (void) G_GNUC_CONST;

#define SAFEGUARD_TYPE_FORM_QUESTION (safeguard_form_question_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
G_DECLARE_FINAL_TYPE (
    SafeguardFormQuestion, safeguard_form_question, SAFEGUARD, FORM_QUESTION, GObject)

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_fact (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_name (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_ask (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_help (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_group (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_group_name (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_narrows (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
SafeguardAnswerKind safeguard_form_question_get_kind (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *const *safeguard_form_question_get_choices (SafeguardFormQuestion *self);

SAFEGUARD_AVAILABLE_IN_1_2
gboolean safeguard_form_question_has_least (SafeguardFormQuestion *self, gint64 *least);

SAFEGUARD_AVAILABLE_IN_1_2
gboolean safeguard_form_question_has_most (SafeguardFormQuestion *self, gint64 *most);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_form_question_get_answer (SafeguardFormQuestion *self);

#define SAFEGUARD_TYPE_FORM (safeguard_form_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
G_DECLARE_FINAL_TYPE (SafeguardForm, safeguard_form, SAFEGUARD, FORM, GObject)

SAFEGUARD_AVAILABLE_IN_1_2
SafeguardForm *safeguard_form_new (SafeguardPolicy *policy,
                                   SafeguardCase *record,
                                   GDateTime *at,
                                   GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_2
GListModel *safeguard_form_get_questions (SafeguardForm *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_2
SafeguardSummary *safeguard_form_get_summary (SafeguardForm *self) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS
