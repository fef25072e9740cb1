/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-read-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-fund-text-private.h"
#include "kinds/fund/safeguard-kind-fund-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-stored-input-private.h"

#include <string.h>

/* A fund out of a request. */

/* Where an event that was read stands. */
typedef struct
{
  SafeguardTextPart part;
  guint position; /* in the list that the part holds */
} Place;

struct _SafeguardFundEntries
{
  const SafeguardNode *list; /* in the request; NULL: the events are those of a text, or none */
  SafeguardFundText *text;
  GPtrArray *events;           /* of SafeguardEvent */
  GArray *places;              /* of Place, one an event */
  SafeguardStoredInput stored; /* its name is set if the events came from a stored record */
  SafeguardAreaRecord *record; /* that record, or NULL */
};

static SafeguardFundEntries *
entries_new (const SafeguardNode *list)
{
  SafeguardFundEntries *self = g_new0 (SafeguardFundEntries, 1);

  self->list = list;
  self->events = g_ptr_array_new_with_free_func (g_object_unref);
  self->places = g_array_new (FALSE, FALSE, sizeof (Place));

  return self;
}

void
safeguard_fund_entries_free (SafeguardFundEntries *self)
{
  g_clear_pointer (&self->text, safeguard_fund_text_free);
  g_ptr_array_unref (self->events);
  g_array_unref (self->places);
  g_clear_object (&self->record);
  g_free (self);
}

gboolean
safeguard_fund_entries_is_empty (const SafeguardFundEntries *self)
{
  return self->events->len == 0 && (self->list == NULL || self->list->n_children == 0);
}

SafeguardAreaRecord *
safeguard_fund_entries_peek_record (const SafeguardFundEntries *self)
{
  return self->record;
}

/* --- a text */

static gboolean
add_event (SafeguardFundEntries *self,
           SafeguardRequest *request,
           const SafeguardNode *node,
           const Place *place,
           GError **error)
{
  if (!safeguard_fund_text_check_size (self->text, self->events->len + 1, error))
    return FALSE;

  SafeguardEvent *event = safeguard_record_read_event (request, node, error);

  if (event == NULL)
    {
      safeguard_fund_text_place (self->text, &place->part, error);
      return FALSE;
    }
  g_ptr_array_add (self->events, event);
  g_array_append_vals (self->places, place, 1);

  return TRUE;
}

static gboolean
add_part (SafeguardFundEntries *self,
          SafeguardRequest *request,
          const SafeguardNode *root,
          const SafeguardTextPart *part,
          GError **error)
{
  const SafeguardNode *list = safeguard_fund_find_list (root);
  Place place = {*part, 0};

  if (list == NULL)
    return add_event (self, request, root, &place, error);
  if (list != root)
    safeguard_node_check_keys (root, safeguard_request_fund_keys, request->log);
  if (safeguard_node_get (root, "entries") != NULL && safeguard_node_get (root, "events") != NULL)
    safeguard_node_complain_with_remedy (root, request->log, SAFEGUARD_ERROR_DUPLICATE_KEY,
                                         "Put all the events under one of these keys.",
                                         "the fund has both \"entries\" and \"events\"");
  safeguard_node_is_list (list, request->log);
  if (!safeguard_request_check (request, error))
    {
      safeguard_fund_text_place (self->text, part, error);
      return FALSE;
    }
  SAFEGUARD_NODE_FOREACH (node, list)
    {
      if (!add_event (self, request, node, &place, error))
        return FALSE;
      place.position++;
    }

  return TRUE;
}

/* YAML may be in brackets too, and be no JSON. */
static gboolean
add_whole (SafeguardFundEntries *self, SafeguardRequest *request, GError **error)
{
  const SafeguardTextPart whole = safeguard_fund_text_get_whole (self->text);
  g_autoptr (SafeguardDocument) document = safeguard_fund_text_read (self->text, &whole, NULL);

  if (document == NULL
      || !g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT))
    return FALSE;
  g_clear_error (error);
  g_ptr_array_set_size (self->events, 0);
  g_array_set_size (self->places, 0);

  return add_part (self, request, safeguard_document_get_root (document), &whole, error);
}

static SafeguardFundEntries *
read_text (SafeguardRequest *request, const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (SafeguardFundEntries) self = entries_new (NULL);
  g_autoptr (GError) failure = NULL;
  gboolean good = TRUE;

  self->text = safeguard_fund_text_new (name, bytes, error);
  while (self->text != NULL && good)
    {
      SafeguardTextPart part;
      g_autoptr (SafeguardDocument) document
          = safeguard_fund_text_next (self->text, &part, &failure);

      if (document == NULL)
        break;
      good = add_part (self, request, safeguard_document_get_root (document), &part, error);
    }
  if (self->text == NULL || !good)
    return NULL;
  if (failure != NULL && !add_whole (self, request, &failure))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return NULL;
    }
  for (guint i = 0; i < safeguard_fund_text_get_cut (self->text)->len; i++)
    safeguard_request_tell_cut (request,
                                g_ptr_array_index (safeguard_fund_text_get_cut (self->text), i));

  return g_steal_pointer (&self);
}

/* --- a stored record */

static SafeguardFundEntries *
read_stored (SafeguardRequest *request, const SafeguardStoredInput *stored, GError **error)
{
  SafeguardAreaRecord *record = NULL;
  GPtrArray *events = safeguard_stored_input_read_fund (stored, request, &record, error);

  if (events == NULL)
    return NULL;

  SafeguardFundEntries *self = entries_new (NULL);

  g_ptr_array_extend_and_steal (self->events, events);
  self->record = record;
  self->stored = (SafeguardStoredInput){stored->name, NULL, stored->node};

  return self;
}

/* --- a request */

static SafeguardFundEntries *
read_entries (SafeguardRequest *request, GError **error)
{
  const SafeguardNode *text = safeguard_node_get (request->root, "input-text");
  const SafeguardNode *name = safeguard_node_get (request->root, "input-name");
  const SafeguardNode *list;
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (safeguard_stored_input_from_request (&stored, request))
    return read_stored (request, &stored, error);
  if (request->n_beside > 0)
    return read_text (request, request->beside->name, request->beside->bytes, error);
  if (text != NULL)
    {
      const char *bytes = safeguard_node_as_text (text, request->log);
      const char *called = safeguard_node_as_text (name, request->log);
      g_autoptr (GBytes) held = g_bytes_new_static (bytes, bytes != NULL ? strlen (bytes) : 0);

      return safeguard_request_check (request, error)
                 ? read_text (request, called != NULL ? called : "input", held, error)
                 : NULL;
    }
  if (!safeguard_request_read_input (request, safeguard_request_fund_keys, error))
    return NULL;
  list = safeguard_fund_find_list (request->input);
  if (list == NULL)
    safeguard_node_require (request->input, "entries", request->log);

  return safeguard_request_check (request, error) ? entries_new (list) : NULL;
}

/* --- whose rules */

/* The first day, from @from on, on which anything happened; 0 without one. */
static SafeguardDayNumber
first_day (SafeguardRequest *request, const SafeguardFundEntries *self, SafeguardDayNumber from)
{
  SafeguardDayNumber first = 0;
  SafeguardMoment moment;

  if (self->list != NULL && self->list->kind == SAFEGUARD_NODE_LIST)
    SAFEGUARD_NODE_FOREACH (event, self->list)
      if (safeguard_node_as_moment (safeguard_node_get (event, "at"), request->log, &moment)
          && moment.day >= from && (first == 0 || moment.day < first))
        first = moment.day;
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardDayNumber day
          = safeguard_event_peek_moment (g_ptr_array_index (self->events, i))->day;

      if (day >= from && (first == 0 || day < first))
        first = day;
    }

  return first;
}

/* The policy of @day; where an edition is in force only later in that financial year, the one of
 * the first day after it on which anything happened, or of the year's last. A fund to which nothing
 * happened has no day: then that of the request, or today. */
static SafeguardPolicy *
get_policy (SafeguardRequest *request,
            const SafeguardFundEntries *entries,
            SafeguardDayNumber day,
            GError **error)
{
  GError *failure = NULL;
  SafeguardPolicy *policy = safeguard_request_get_policy (request, NULL, day, &failure);

  if (policy == NULL && day != 0 && request->on == 0
      && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION))
    {
      SafeguardDayNumber next = first_day (request, entries, day);
      SafeguardDayNumber last
          = safeguard_financial_year_end (safeguard_day_number_get_financial_year (day));
      const SafeguardDayNumber others[] = {next <= last ? next : 0, last};

      for (guint i = 0; i < G_N_ELEMENTS (others) && policy == NULL; i++)
        if (others[i] != 0)
          policy = safeguard_request_get_policy (request, NULL, others[i], NULL);
    }
  if (policy != NULL)
    g_clear_error (&failure);
  else
    g_propagate_error (error, failure);

  return policy;
}

/* The area's own policy of the day, where that has a fund; else NULL. */
static SafeguardPolicy *
get_own_policy (SafeguardRequest *request, SafeguardDayNumber day)
{
  gboolean lapsed = request->lapsed;
  SafeguardPolicy *policy;

  /* Expired arrangements and the model are used only if the area has no fund in force. */
  request->lapsed = FALSE;
  policy = safeguard_request_get_policy (request, NULL, day, NULL);
  request->lapsed = lapsed;
  if (policy != NULL && safeguard_policy_get_funding (policy, NULL) == NULL)
    g_clear_object (&policy);
  /* The model supplies the rest of a fund that has only shares. */
  if (policy != NULL && request->model)
    {
      g_object_unref (policy);
      policy = safeguard_request_get_policy (request, NULL, day, NULL);
    }

  return policy;
}

void
safeguard_fund_try_model (SafeguardRequest *request,
                          SafeguardDayNumber later,
                          SafeguardPolicy **policy)
{
  if (!request->model || *policy == NULL || safeguard_policy_get_funding (*policy, NULL) != NULL)
    return;

  g_autoptr (SafeguardPolicy) other = safeguard_request_get_policy (request, NULL, later, NULL);

  if (other != NULL && safeguard_policy_get_funding (other, NULL) != NULL)
    g_set_object (policy, other);
}

SafeguardPolicy *
safeguard_fund_get_policy_of_year (SafeguardRequest *request, SafeguardDayNumber first_day_of_year)
{
  SafeguardDayNumber last
      = safeguard_financial_year_end (safeguard_day_number_get_financial_year (first_day_of_year));
  SafeguardDayNumber at = request->at.day;

  return request->on == 0
             ? get_own_policy (request, at > first_day_of_year && at < last ? at : last)
             : NULL;
}

/* --- the record */

/* @failure at the place in the text of the event that was refused. */
static void
place_refused (const SafeguardFundEntries *self, guint event, GError *failure, GError **error)
{
  if (self->stored.name != NULL)
    {
      SafeguardEvent *refused = self->events->pdata[event];

      safeguard_error_explain_event (&failure, refused, safeguard_event_get_id (refused));
      g_propagate_error (error, failure);
      safeguard_stored_input_place (&self->stored, error);
      return;
    }

  const Place *place = &g_array_index (self->places, Place, event);
  g_autoptr (SafeguardDocument) document
      = safeguard_fund_text_read (self->text, &place->part, NULL);
  const SafeguardNode *node = document != NULL ? safeguard_document_get_root (document) : NULL;
  const SafeguardNode *list = node != NULL ? safeguard_fund_find_list (node) : NULL;

  if (list != NULL)
    node = safeguard_node_get_nth (list, place->position);
  if (node != NULL)
    safeguard_record_place_error (node, failure, error);
  else
    g_propagate_error (error, failure);
  safeguard_fund_text_place (self->text, &place->part, error);
}

static SafeguardFund *
make_fund (SafeguardRequest *request,
           const SafeguardFundEntries *self,
           SafeguardFunding *funding,
           GError **error)
{
  g_autoptr (SafeguardFund) fund = NULL;
  GError *failure = NULL;

  if (self->list != NULL)
    return safeguard_record_read_fund (request, self->list, funding, error);
  fund = safeguard_fund_new (funding, "fund", error);
  for (guint i = 0; i < self->events->len; i++)
    if (!safeguard_record_append (SAFEGUARD_RECORD (fund), g_ptr_array_index (self->events, i),
                                  &failure))
      {
        place_refused (self, i, failure, error);
        return NULL;
      }

  return safeguard_record_view_as_known (request, g_steal_pointer (&fund));
}

/* The rules that the fund is held against, once its @policy is known. */
static SafeguardFunding *
get_funding (SafeguardRequest *request, SafeguardPolicy *policy, GError **error)
{
  SafeguardFunding *funding = policy != NULL ? safeguard_policy_get_funding (policy, error) : NULL;

  if (funding == NULL)
    safeguard_request_place (request, "policy", error);

  return funding;
}

/* NULL, and nothing is told of why, unless the entries can be read by @policy. */
static SafeguardFund *
try_fund (SafeguardRequest *request, const SafeguardFundEntries *entries, SafeguardPolicy *policy)
{
  SafeguardIssueLog *log = request->log;
  SafeguardFund *fund;

  request->log = safeguard_issue_log_new (TRUE);
  fund = make_fund (request, entries, safeguard_policy_get_funding (policy, NULL), NULL);
  safeguard_issue_log_free (request->log);
  request->log = log;

  return fund;
}

/* The fund of a year by @policy, the arrangements that it ends with; or by those with which it
 * began, where it was entered under them. What fits neither is refused by the first. */
static SafeguardFund *
read_year (SafeguardRequest *request,
           const SafeguardFundEntries *entries,
           SafeguardDayNumber day,
           SafeguardPolicy **policy,
           GError **error)
{
  SafeguardFund *fund = try_fund (request, entries, *policy);
  g_autoptr (SafeguardPolicy) earlier = fund == NULL || safeguard_fund_count_unlisted (fund) > 0
                                            ? get_own_policy (request, day)
                                            : NULL;
  g_autoptr (SafeguardFund) other = earlier != NULL ? try_fund (request, entries, earlier) : NULL;

  if (other != NULL
      && (fund == NULL
          || safeguard_fund_count_unlisted (other) < safeguard_fund_count_unlisted (fund)))
    {
      g_set_object (&fund, other);
      g_set_object (policy, earlier);
    }

  return fund != NULL
             ? fund
             : make_fund (request, entries, safeguard_policy_get_funding (*policy, NULL), error);
}

static SafeguardFund *
read_for_day (SafeguardRequest *request,
              const SafeguardFundEntries *entries,
              SafeguardDayNumber day,
              SafeguardFunding **funding,
              SafeguardPolicy **policy,
              GError **error)
{
  *policy = day != 0 && safeguard_request_check (request, NULL)
                ? safeguard_fund_get_policy_of_year (request, day)
                : NULL;
  if (*policy != NULL)
    {
      SafeguardFund *fund = read_year (request, entries, day, policy, error);

      *funding = safeguard_policy_get_funding (*policy, NULL);
      return fund;
    }

  SafeguardDayNumber last
      = day != 0 ? safeguard_financial_year_end (safeguard_day_number_get_financial_year (day)) : 0;

  day = day != 0 ? day : first_day (request, entries, 0);
  if (!safeguard_request_check (request, error))
    return NULL;
  *policy = get_policy (request, entries, day, error);
  safeguard_fund_try_model (request, last, policy);
  *funding = get_funding (request, *policy, error);

  return *funding != NULL ? make_fund (request, entries, *funding, error) : NULL;
}

/* A stored fund can outlast several editions, and its first may not allow its later entries. This
 * tries the rules that the last entry was checked against. Returns NULL if none fit. */
static SafeguardFund *
read_as_accepted (SafeguardRequest *request,
                  const SafeguardFundEntries *entries,
                  SafeguardPolicy **policy)
{
  SafeguardContext context = {entries->record->area};
  SafeguardDayNumber first = first_day (request, entries, 0);
  gint64 recorded = G_MININT64;

  for (guint i = 0; i < entries->events->len; i++)
    recorded = MAX (recorded, safeguard_event_peek_recorded (entries->events->pdata[i]));

  const SafeguardDayNumber days[]
      = {recorded != G_MININT64 ? safeguard_moment_from_instant (recorded).day : 0, request->today};

  for (guint i = 0; first != 0 && i < G_N_ELEMENTS (days) * SAFEGUARD_FUND_N_POLICIES; i++)
    {
      SafeguardDayNumber day = days[i / SAFEGUARD_FUND_N_POLICIES];
      guint quarter;
      g_autoptr (SafeguardPolicy) other
          = safeguard_ledger_quarter_of (day, &quarter)
                ? safeguard_fund_get_policy (&context, day, i % SAFEGUARD_FUND_N_POLICIES, first)
                : NULL;
      SafeguardFund *fund = other != NULL ? try_fund (request, entries, other) : NULL;

      if (fund == NULL)
        continue;
      g_set_object (policy, other);
      return fund;
    }

  return NULL;
}

SafeguardFund *
safeguard_fund_read (SafeguardRequest *request,
                     SafeguardDayNumber day,
                     SafeguardFunding **funding,
                     SafeguardPolicy **policy,
                     GError **error)
{
  g_autoptr (SafeguardFundEntries) entries = read_entries (request, error);
  g_autoptr (GError) failure = NULL;

  if (entries == NULL)
    return NULL;

  SafeguardFund *fund = read_for_day (request, entries, day, funding, policy, &failure);

  if (fund == NULL && entries->record != NULL && safeguard_request_check (request, NULL)
      && (fund = read_as_accepted (request, entries, policy)) != NULL)
    *funding = safeguard_policy_get_funding (*policy, NULL);
  if (fund == NULL)
    g_propagate_error (error, g_steal_pointer (&failure));

  return fund;
}

SafeguardFundEntries *
safeguard_fund_read_record (SafeguardRequest *request, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (request->n_beside > 0 && safeguard_stored_input_from_request (&stored, request))
    return read_stored (request, &stored, error);

  return request->n_beside > 0
             ? read_text (request, request->beside->name, request->beside->bytes, error)
             : entries_new (safeguard_node_get (request->root, "entries"));
}

SafeguardDayNumber
safeguard_fund_entries_get_first_day (const SafeguardFundEntries *self, SafeguardRequest *request)
{
  return first_day (request, self, 0);
}

SafeguardFund *
safeguard_fund_read_entries (SafeguardRequest *request,
                             const SafeguardFundEntries *entries,
                             SafeguardDayNumber day,
                             SafeguardPolicy **policy,
                             GError **error)
{
  SafeguardDayNumber first = first_day (request, entries, 0);
  SafeguardFunding *funding;

  if (!safeguard_request_check (request, error))
    return NULL;
  *policy = safeguard_request_get_policy (request, NULL, first != 0 ? first : day, error);
  safeguard_fund_try_model (request, day, policy);
  funding = get_funding (request, *policy, error);

  return funding != NULL ? make_fund (request, entries, funding, error) : NULL;
}
