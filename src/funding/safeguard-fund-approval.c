/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-book-private.h"

#include "safeguard-document-write-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-ruling-private.h"

#include <string.h>

/* What is asked before the act, and refused; whatever was done all the same is appended, and told.
 */

typedef char *(*Bar) (SafeguardBook *book, const SafeguardFundAct *act);

static gboolean
refuse (SafeguardError code, const char *why, GError **error)
{
  safeguard_error_set (error, code, NULL, NULL, "%s", why);

  return FALSE;
}

/* --- the ruling that it rests on */

static gboolean
check_fit (SafeguardFund *self,
           const SafeguardFundAct *act,
           SafeguardRuling *ruling,
           const SafeguardConclusion *conclusion,
           GError **error)
{
  const char *area = safeguard_layers_get_area (self->funding->layers);

  if (conclusion->subject == NULL)
    return refuse (SAFEGUARD_ERROR_UNFIT_RULING,
                   "the result is not about a meeting or a vote that can approve spending", error);
  if (strcmp (safeguard_ruling_get_area (ruling), area) != 0)
    return refuse (SAFEGUARD_ERROR_UNFIT_RULING, "the result is for a different area", error);
  if (conclusion->moment.day != 0
      && safeguard_moment_compare (&conclusion->moment, &act->moment) > 0)
    return refuse (SAFEGUARD_ERROR_UNFIT_RULING, "the result is dated after the event", error);
  if (!safeguard_book_is_about (self->book, act, conclusion->subject))
    {
      safeguard_error_set (
          error, SAFEGUARD_ERROR_UNFIT_RULING, NULL, NULL,
          "the result is about '%.60s', not about the group that makes this decision",
          conclusion->subject);
      return FALSE;
    }

  return TRUE;
}

/* What is not known of the meeting can be found out before the act; what the documents leave open
 * cannot. */
static gboolean
check_answer (const SafeguardConclusion *conclusion, GError **error)
{
  if (conclusion->answer == SAFEGUARD_ANSWER_NO)
    return refuse (SAFEGUARD_ERROR_SPENDING_REFUSED,
                   "the result shows that the decision could not be made or was not agreed", error);
  if (conclusion->answer == SAFEGUARD_ANSWER_UNDETERMINED)
    return refuse (SAFEGUARD_ERROR_SPENDING_REFUSED,
                   "the result does not show whether the decision could be made, because some "
                   "facts are missing",
                   error);

  return TRUE;
}

static void
write_ruling (SafeguardRuling *ruling,
              const SafeguardConclusion *conclusion,
              SafeguardJson *builder)
{
  g_autofree char *at
      = conclusion->moment.day != 0 ? safeguard_moment_to_iso (&conclusion->moment) : NULL;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "subject", conclusion->subject);
  safeguard_json_add_nick (builder, "answer", SAFEGUARD_TYPE_ANSWER, (int)conclusion->answer);
  if (at != NULL)
    safeguard_json_add_text (builder, "at", at);
  safeguard_json_add_text (builder, "area", safeguard_ruling_get_area (ruling));
  safeguard_json_add_text (builder, "edition", safeguard_ruling_get_edition (ruling));
  safeguard_json_add_text (builder, "digest", safeguard_ruling_get_digest (ruling));
  safeguard_json_end_object (builder);
}

typedef struct
{
  const SafeguardNode *before;
  SafeguardRuling *ruling;
  const SafeguardConclusion *conclusion;
} Payload;

static void
write_payload (gpointer item, SafeguardJson *builder)
{
  const Payload *self = item;

  safeguard_json_begin_object (builder);
  SAFEGUARD_NODE_FOREACH (child, self->before)
    {
      safeguard_json_set_name (builder, child->key);
      safeguard_node_append_json (child, builder);
    }
  safeguard_json_set_name (builder, "ruling");
  write_ruling (self->ruling, self->conclusion, builder);
  safeguard_json_end_object (builder);
}

/* The event with the ruling in its payload. (transfer full) */
static SafeguardEvent *
add_ruling (SafeguardEvent *event,
            SafeguardRuling *ruling,
            const SafeguardConclusion *conclusion,
            GError **error)
{
  Payload parts = {safeguard_event_peek_payload (event, error), ruling, conclusion};
  g_autoptr (SafeguardDocument) payload
      = parts.before != NULL
            ? safeguard_document_write_record ("payload", write_payload, &parts, error)
            : NULL;

  if (payload == NULL)
    return NULL;

  return safeguard_event_make (
      &(SafeguardEventParts){.type = safeguard_event_get_event_type (event),
                             .when = *safeguard_event_peek_moment (event),
                             .id = safeguard_event_get_id (event),
                             .recorded = safeguard_event_get_recorded (event),
                             .by = safeguard_event_get_by (event),
                             .read = payload},
      error);
}

static SafeguardEvent *
take_ruling (SafeguardFund *self,
             SafeguardEvent *event,
             const SafeguardFundAct *act,
             SafeguardRuling *ruling,
             GError **error)
{
  SafeguardConclusion conclusion;

  if (ruling == NULL)
    return g_object_ref (event);
  if (act->ruling_subject != NULL)
    {
      refuse (SAFEGUARD_ERROR_UNFIT_RULING, "the event already refers to a result", error);
      return NULL;
    }
  safeguard_ruling_conclude (ruling, &conclusion);

  return check_fit (self, act, ruling, &conclusion, error) && check_answer (&conclusion, error)
             ? add_ruling (event, ruling, &conclusion, error)
             : NULL;
}

/* --- what speaks against it */

GListModel *
safeguard_fund_list_doubts (SafeguardFund *self, SafeguardEvent *event)
{
  SAFEGUARD_HOLD_RECORD (self);
  g_autoptr (SafeguardFundAct) act = safeguard_fund_read_act (self, event, NULL);

  return act != NULL ? safeguard_list_new_take (SAFEGUARD_TYPE_FINDING,
                                                safeguard_book_find_failed (self->book, act))
                     : safeguard_list_new_empty (SAFEGUARD_TYPE_FINDING);
}

/* --- the act */

/* Objects that a binding made and nobody filled are no arguments. */
static gboolean
can_be_asked (gpointer fund, gpointer event, gpointer ruling)
{
  return safeguard_fund_is_filled (fund) && SAFEGUARD_IS_EVENT (event)
         && safeguard_event_get_event_type (event) != NULL
         && (ruling == NULL || safeguard_ruling_is_filled (ruling));
}

static SafeguardEvent *
append_unless_barred (SafeguardFund *self,
                      SafeguardEvent *event,
                      SafeguardFundType type,
                      SafeguardRuling *ruling,
                      Bar bar,
                      GError **error)
{
  SAFEGUARD_HOLD_RECORD (self);
  g_autoptr (SafeguardFundAct) act = safeguard_fund_read_act (self, event, error);
  g_autoptr (SafeguardEvent) whole = NULL;
  g_autofree char *why = NULL;

  if (act == NULL)
    return NULL;
  if (act->type != type)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL,
                           safeguard_fund_type_text (type), "the event's type must be '%s'",
                           safeguard_fund_type_text (type));
      return NULL;
    }
  why = bar (self->book, act);
  if (why != NULL)
    {
      refuse (SAFEGUARD_ERROR_SPENDING_REFUSED, why, error);
      return NULL;
    }
  whole = take_ruling (self, event, act, ruling, error);

  return whole != NULL && safeguard_record_append (SAFEGUARD_RECORD (self), whole, error)
             ? g_steal_pointer (&whole)
             : NULL;
}

/**
 * safeguard_fund_approve:
 * @self: a fund
 * @event: a decision on a business case: "decided", with `{"case": ID}` and by whom
 * @ruling: (nullable): the ruling on the meeting that decided, or on its vote; %NULL where there is
 *   none
 * @error: return location for an error
 *
 * Records a decision to spend, unless something stands in its way: a test that is not answered, a
 * decision that is for somebody else, or a ruling that says no. Unlike [method@Record.append],
 * which records what was done whatever it lacked, this asks before the act.
 *
 * The fund asks nobody whether a meeting could decide: the ruling is an argument, and its subject,
 * answer, moment and digest are kept in the event. A ruling that lacks facts is refused, since they
 * can be found out; one that the documents leave undecided is taken, and the statement tells it.
 *
 * Errors: %SAFEGUARD_ERROR_SPENDING_REFUSED, %SAFEGUARD_ERROR_UNFIT_RULING if the ruling is of
 * another area, about somebody else or for a later moment, or those of [method@Record.append]; then
 * the fund is as before.
 *
 * Returns: (transfer full): the event as it was appended, with the ruling
 *
 * Since: 1.0
 */
SafeguardEvent *
safeguard_fund_approve (SafeguardFund *self,
                        SafeguardEvent *event,
                        SafeguardRuling *ruling,
                        GError **error)
{
  g_return_val_if_fail (can_be_asked (self, event, ruling), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return append_unless_barred (self, event, SAFEGUARD_FUND_DECIDED, ruling,
                               safeguard_book_bar_decision, error);
}

/**
 * safeguard_fund_commit:
 * @self: a fund
 * @event: "committed", with `{"case": ID, "pence": N}`
 * @ruling: (nullable): as for [method@Fund.approve], where the decision did not bring one
 * @error: return location for an error
 *
 * Commits money, unless it lacks a test, a decision, a signature or cover, or the ruling says no.
 *
 * Errors: as for [method@Fund.approve].
 *
 * Returns: (transfer full): the event as it was appended, with the ruling
 *
 * Since: 1.0
 */
SafeguardEvent *
safeguard_fund_commit (SafeguardFund *self,
                       SafeguardEvent *event,
                       SafeguardRuling *ruling,
                       GError **error)
{
  g_return_val_if_fail (can_be_asked (self, event, ruling), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return append_unless_barred (self, event, SAFEGUARD_FUND_COMMITTED, ruling,
                               safeguard_book_bar_commitment, error);
}
