/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-information-private.h"

#include <string.h>

#include "safeguard-json-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-unreadable-events-private.h"

/**
 * SafeguardInformationRuling:
 *
 * Who controls a partnership's information, who has not answered what it was asked for,
 * and what is missing of what passed to it and of what it was to agree. Immutable; may
 * be shared between threads.
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardInformationRuling,
                     safeguard_information_ruling,
                     SAFEGUARD_TYPE_RULING)

static void
answer_free (SafeguardInformationAnswer *answer)
{
  g_free (answer->agency);
  g_free (answer);
}

static void
request_free (SafeguardInformationRequest *request)
{
  g_free (request->id);
  safeguard_index_free (request->agencies);
  g_ptr_array_unref (request->answers);
  g_free (request);
}

static void
item_free (SafeguardInformationItem *item)
{
  g_free (item->item);
  g_free (item);
}

static void
safeguard_information_ruling_finalize (GObject *object)
{
  SafeguardInformationRuling *self = SAFEGUARD_INFORMATION_RULING (object);

  g_clear_pointer (&self->request_ids, safeguard_index_free);
  g_clear_pointer (&self->item_ids, safeguard_index_free);
  g_clear_pointer (&self->requests, g_ptr_array_unref);
  g_clear_pointer (&self->items, g_ptr_array_unref);
  g_clear_object (&self->governance);
  g_free (self->id);

  G_OBJECT_CLASS (safeguard_information_ruling_parent_class)->finalize (object);
}

/* --- the answer in JSON */

static void
write_answer (gpointer item, SafeguardJson *builder)
{
  const SafeguardInformationAnswer *answer = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "agency", answer->agency);
  safeguard_json_add_boolean (builder, "has_to", answer->has_to);
  safeguard_json_add_moment (builder, "answered", &answer->answered);
  safeguard_json_add_moment (builder, "exemptions_considered", &answer->exemptions);
  safeguard_json_end_object (builder);
}

static void
write_request (gpointer item, SafeguardJson *builder)
{
  const SafeguardInformationRequest *request = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "request", request->id);
  safeguard_json_add_moment (builder, "asked", &request->asked);
  safeguard_json_add_items (builder, "answers", request->answers, write_answer);
  safeguard_json_end_object (builder);
}

static void
write_item (gpointer one, SafeguardJson *builder)
{
  const SafeguardInformationItem *item = one;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "item", item->item);
  safeguard_json_add_text (builder, "of", item->provision != NULL ? item->provision->id : NULL);
  safeguard_json_add_text (builder, "state", item->state != NULL ? item->state : "missing");
  safeguard_json_add_moment (builder, "when", &item->when);
  safeguard_json_add_boolean (builder, "trail", item->trail);
  safeguard_json_end_object (builder);
}

static void
write_who (SafeguardProvision *provision, const char *name, SafeguardJson *builder)
{
  static const char *const nobody[] = {NULL};
  const char *const *who
      = provision != NULL ? safeguard_provision_get_values (provision, "who") : NULL;

  safeguard_json_add_texts (builder, name, who != NULL ? who : nobody);
}

static void
safeguard_information_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardInformationRuling *self = SAFEGUARD_INFORMATION_RULING (ruling);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->id);
  write_who (self->controller, "controllers", builder);
  write_who (self->answers, "answer", builder);
  safeguard_json_add_items (builder, "requests", self->requests, write_request);
  safeguard_json_add_items (builder, "items", self->items, write_item);
  safeguard_json_end_object (builder);
}

/* How many answers are missing of a request: those of everybody who has to answer it, or one where
 * no document says who has to and nobody did. */
static guint
count_missing_answers (const SafeguardInformationRequest *request)
{
  guint n = 0;
  gboolean anybody = FALSE;
  gboolean named = FALSE;

  for (guint i = 0; i < request->answers->len; i++)
    {
      const SafeguardInformationAnswer *answer = g_ptr_array_index (request->answers, i);

      named = named || answer->has_to;
      anybody = anybody || answer->answered.day != 0;
      n += answer->has_to && answer->answered.day == 0;
    }

  return named || anybody ? n : 1;
}

static guint
count_unanswered (const SafeguardInformationRuling *self)
{
  guint n = 0;

  for (guint i = 0; i < self->requests->len; i++)
    n += count_missing_answers (g_ptr_array_index (self->requests, i));

  return n;
}

/* That all is done is said only of what there was. */
static const char *
pick_phrase (const SafeguardInformationRuling *self, guint missing)
{
  if (missing > 0)
    return "summary-not-handed-over";
  if (self->requests->len == 0)
    return self->items->len > 0 ? "summary-only-handed-over" : "summary-no-requests";

  return self->items->len > 0 ? "summary-all-handed-over" : "summary-all-answered";
}

static void
safeguard_information_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardInformationRuling *self = SAFEGUARD_INFORMATION_RULING (ruling);
  guint answers = count_unanswered (self);
  guint items = 0;

  for (guint i = 0; i < self->items->len; i++)
    items += ((const SafeguardInformationItem *)g_ptr_array_index (self->items, i))->state == NULL;

  g_autofree char *n_answers = g_strdup_printf ("%u", answers);
  g_autofree char *n_items = g_strdup_printf ("%u", items);

  out->urgency = SAFEGUARD_URGENCY_NEXT;
  out->headline = safeguard_phrase_fill (pick_phrase (self, answers + items), "answers", n_answers,
                                         "items", n_items, (char *)NULL);
}

static void
safeguard_information_ruling_class_init (SafeguardInformationRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_information_ruling_finalize;
  ruling_class->add_findings = safeguard_information_ruling_add_findings;
  ruling_class->summarise = safeguard_information_ruling_summarise;
  ruling_class->write_result = safeguard_information_ruling_write_result;
}

static void
safeguard_information_ruling_init (SafeguardInformationRuling *self)
{
  self->requests = g_ptr_array_new_with_free_func ((GDestroyNotify)request_free);
  self->items = g_ptr_array_new_with_free_func ((GDestroyNotify)item_free);
  self->request_ids = safeguard_index_new ();
  self->item_ids = safeguard_index_new ();
}

/* --- what the log comes to */

static const SafeguardActors *
actors_of (SafeguardInformationRuling *self)
{
  return self->governance->actors;
}

static SafeguardInformationAnswer *
require_answer (SafeguardInformationRequest *request, const char *agency, gboolean has_to)
{
  int found = safeguard_index_find (request->agencies, agency);

  if (found != SAFEGUARD_NOWHERE)
    return g_ptr_array_index (request->answers, (guint)found);

  SafeguardInformationAnswer *answer = g_new0 (SafeguardInformationAnswer, 1);
  answer->agency = g_strdup (agency);
  answer->has_to = has_to;
  answer->answered = answer->exemptions = SAFEGUARD_MOMENT_NONE;
  safeguard_index_add (request->agencies, answer->agency, request->answers->len);
  g_ptr_array_add (request->answers, answer);

  return answer;
}

static SafeguardInformationRequest *
find_request (SafeguardInformationRuling *self, const char *id)
{
  int found = safeguard_index_find (self->request_ids, id);

  return found != SAFEGUARD_NOWHERE ? g_ptr_array_index (self->requests, (guint)found) : NULL;
}

/* With everybody who has to answer it. */
static SafeguardInformationRequest *
require_request (SafeguardInformationRuling *self, const char *id)
{
  SafeguardInformationRequest *request = find_request (self, id);
  const char *const *who
      = self->answers != NULL ? safeguard_provision_get_values (self->answers, "who") : NULL;

  if (request != NULL)
    return request;

  request = g_new0 (SafeguardInformationRequest, 1);
  request->id = g_strdup (id);
  request->asked = SAFEGUARD_MOMENT_NONE;
  request->answers = g_ptr_array_new_with_free_func ((GDestroyNotify)answer_free);
  request->agencies = safeguard_index_new ();
  safeguard_index_add (self->request_ids, request->id, self->requests->len);
  g_ptr_array_add (self->requests, request);
  for (guint i = 0; who != NULL && who[i] != NULL; i++)
    require_answer (request, who[i], TRUE);

  return request;
}

static SafeguardInformationItem *
require_item (SafeguardInformationRuling *self, const char *id, SafeguardProvision *provision)
{
  int found = safeguard_index_find (self->item_ids, id);

  if (found != SAFEGUARD_NOWHERE)
    return g_ptr_array_index (self->items, (guint)found);

  SafeguardInformationItem *item = g_new0 (SafeguardInformationItem, 1);
  item->provision = provision;
  item->item = g_strdup (id);
  item->when = SAFEGUARD_MOMENT_NONE;
  safeguard_index_add (self->item_ids, item->item, self->items->len);
  g_ptr_array_add (self->items, item);

  return item;
}

/* The first word of it counts: a second answer takes nothing back. */
static void
note (SafeguardMoment *moment, SafeguardEvent *event)
{
  if (moment->day == 0)
    *moment = *safeguard_event_peek_moment (event);
}

static void
take_request (SafeguardInformationRuling *self, SafeguardEvent *event, const char *about)
{
  SafeguardInformationRequest *request = require_request (self, about);
  const char *type = safeguard_event_get_event_type (event);
  const char *by = safeguard_event_get_by (event);
  const char *agency = by != NULL ? safeguard_actors_understand (actors_of (self), by, NULL) : NULL;
  SafeguardInformationAnswer *answer;

  if (strcmp (type, SAFEGUARD_INFORMATION_REQUESTED) == 0)
    {
      note (&request->asked, event);
      return;
    }
  answer = require_answer (request, agency != NULL ? agency : by, FALSE);
  note (strcmp (type, SAFEGUARD_INFORMATION_ANSWERED) == 0 ? &answer->answered
                                                           : &answer->exemptions,
        event);
}

static void
take_item (SafeguardInformationRuling *self, SafeguardEvent *event, const char *id)
{
  SafeguardInformationItem *item = require_item (self, id, NULL);
  const char *type = safeguard_event_get_event_type (event);
  const char *trail = safeguard_event_peek_particular (event, "trail");

  item->state = strcmp (type, SAFEGUARD_INFORMATION_AGREED) == 0 ? SAFEGUARD_INFORMATION_AGREED
                : strcmp (type, SAFEGUARD_INFORMATION_RETAINED) == 0
                    ? SAFEGUARD_INFORMATION_RETAINED
                    : SAFEGUARD_INFORMATION_HANDED_OVER;
  note (&item->when, event);
  item->trail = item->trail || trail != NULL;
}

static void
take_event (SafeguardInformationRuling *self, SafeguardEvent *event)
{
  const char *about = safeguard_event_peek_particular (event, "about");
  const char *item = safeguard_event_peek_particular (event, "item");

  if (item != NULL)
    take_item (self, event, item);
  else
    take_request (self, event, about);
}

/* What the documents say is to be handed over or agreed. */
static void
list_items (SafeguardInformationRuling *self)
{
  g_autoptr (GPtrArray) provisions
      = safeguard_provisions_list (self->governance->assurance, "information");

  for (guint i = 0; i < provisions->len; i++)
    {
      SafeguardProvision *provision = g_ptr_array_index (provisions, i);
      const char *const *items = safeguard_provision_get_values (provision, "items");

      for (guint j = 0; items != NULL && items[j] != NULL; j++)
        require_item (self, items[j], provision);
    }
}

/**
 * safeguard_governance_assess_information:
 * @self: rules of governance
 * @log: what was asked, answered, handed over and agreed
 * @at: (nullable): the moment that the ruling speaks for; what happened later is left
 *   out
 * @error: return location for an error
 *
 * Says who has to answer each request and has not, and what is missing of what was to be
 * handed over or agreed.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of
 * another area or other editions.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardInformationRuling *
safeguard_governance_assess_information (SafeguardGovernance *self,
                                         SafeguardInformationLog *log,
                                         GDateTime *at,
                                         GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (self) && self->assurance != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_INFORMATION_LOG (log) && log->governance != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SAFEGUARD_HOLD_RECORD (log);
  SafeguardMoment moment = safeguard_moment_from_date_time (at);
  g_autoptr (GPtrArray) events = safeguard_record_list_by (SAFEGUARD_RECORD (log), &moment);
  SafeguardInformationRuling *ruling;

  if (!safeguard_governance_check_policy (self, log->governance, error))
    return NULL;
  ruling = g_object_new (SAFEGUARD_TYPE_INFORMATION_RULING, NULL);
  safeguard_ruling_set_up (SAFEGUARD_RULING (ruling), self->layers, moment);
  safeguard_ruling_check_unreadable (ruling, log);
  ruling->governance = g_object_ref (self);
  ruling->id = g_strdup (log->id);
  ruling->controller
      = safeguard_provisions_find (self->assurance, "information", "controller", NULL);
  ruling->answers
      = safeguard_provisions_find (self->assurance, "information", "answers-requests", NULL);
  list_items (ruling);
  for (guint i = 0; i < events->len; i++)
    take_event (ruling, g_ptr_array_index (events, i));

  return ruling;
}

#define IS_FILLED(self) (SAFEGUARD_IS_INFORMATION_RULING (self) && (self)->governance != NULL)

/**
 * safeguard_information_ruling_get_controllers:
 * @self: a ruling
 *
 * Gets who controls the data on behalf of the partnership.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids of agencies; empty if no
 *   document says
 *
 * Since: 1.0
 */
char **
safeguard_information_ruling_get_controllers (SafeguardInformationRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  const char *const *who
      = self->controller != NULL ? safeguard_provision_get_values (self->controller, "who") : NULL;

  return who != NULL ? g_strdupv ((char **)who) : g_new0 (char *, 1);
}

/**
 * safeguard_information_ruling_get_unanswered:
 * @self: a ruling
 * @request: the caller's id of a request
 * @error: return location for an error
 *
 * Gets those who have to answer a request, and of whose answer nothing is recorded.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_REQUEST, naming the nearest.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids of agencies
 *
 * Since: 1.0
 */
char **
safeguard_information_ruling_get_unanswered (SafeguardInformationRuling *self,
                                             const char *request,
                                             GError **error)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);
  g_return_val_if_fail (request != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardInformationRequest *found = find_request (self, request);
  g_autoptr (GStrvBuilder) agencies = g_strv_builder_new ();
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; found != NULL && i < found->answers->len; i++)
    {
      const SafeguardInformationAnswer *answer = g_ptr_array_index (found->answers, i);

      if (answer->has_to && answer->answered.day == 0)
        g_strv_builder_add (agencies, answer->agency);
    }
  if (found != NULL)
    return g_strv_builder_end (agencies);

  for (guint i = 0; i < self->requests->len; i++)
    g_ptr_array_add (ids,
                     ((SafeguardInformationRequest *)g_ptr_array_index (self->requests, i))->id);
  g_ptr_array_add (ids, NULL);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_REQUEST, NULL,
                       safeguard_nearest (request, (const char *const *)ids->pdata),
                       "the log has no request called '%.80s'", request);
  return NULL;
}

/**
 * safeguard_information_ruling_get_missing:
 * @self: a ruling
 *
 * Gets what the documents say is to be handed over or agreed, and of which nothing is
 * recorded.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids of items
 *
 * Since: 1.0
 */
char **
safeguard_information_ruling_get_missing (SafeguardInformationRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  g_autoptr (GStrvBuilder) missing = g_strv_builder_new ();

  for (guint i = 0; i < self->items->len; i++)
    {
      const SafeguardInformationItem *item = g_ptr_array_index (self->items, i);

      if (item->state == NULL)
        g_strv_builder_add (missing, item->item);
    }

  return g_strv_builder_end (missing);
}
