/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the position of an audit from its events. */
#include "safeguard-audit-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-pack-fields-private.h"

const char *const safeguard_audit_event_types[] = {"opened",
                                                   "return-requested",
                                                   "reminder-sent",
                                                   "excused",
                                                   "return-received",
                                                   "evidence-requested",
                                                   "evidence-received",
                                                   "moderated",
                                                   "signed-off",
                                                   NULL};

typedef struct
{
  SafeguardAudit *audit;
  SafeguardAuditSkip skip;
  gpointer data;
  guint position; /* of the event that is being read, from 1 */
  guint signed_off;
} Reader;

SafeguardAuditEventType
safeguard_audit_find_event_type (const char *id)
{
  guint i = 0;

  while (safeguard_audit_event_types[i] != NULL
         && !g_str_equal (safeguard_audit_event_types[i], id))
    i++;

  return (SafeguardAuditEventType)i;
}

SafeguardAuditEventType
safeguard_audit_event_get_type_of (SafeguardEvent *event)
{
  return safeguard_audit_find_event_type (safeguard_event_get_event_type (event));
}

const char *
safeguard_audit_get_agency_field (SafeguardAuditEventType type)
{
  static const char *const fields[SAFEGUARD_AUDIT_UNKNOWN_EVENT + 1] = {
      [SAFEGUARD_AUDIT_RETURN_REQUESTED] = "agencies", [SAFEGUARD_AUDIT_REMINDER_SENT] = "agencies",
      [SAFEGUARD_AUDIT_EXCUSED] = "agencies",          [SAFEGUARD_AUDIT_RETURN_RECEIVED] = "by",
      [SAFEGUARD_AUDIT_EVIDENCE_REQUESTED] = "agency", [SAFEGUARD_AUDIT_EVIDENCE_RECEIVED] = "by",
      [SAFEGUARD_AUDIT_MODERATED] = "agency",
  };

  return fields[type];
}

GPtrArray *
safeguard_audit_event_list_agencies (SafeguardEvent *event)
{
  const char *field = safeguard_audit_get_agency_field (safeguard_audit_event_get_type_of (event));

  if (field != NULL && !g_str_equal (field, "by"))
    return safeguard_audit_list_texts (event, field);

  GPtrArray *names = g_ptr_array_new ();

  if (field != NULL && safeguard_event_get_by (event) != NULL)
    g_ptr_array_add (names, (char *)safeguard_event_get_by (event));

  return names;
}

/* --- errors */

gboolean
safeguard_audit_reject_size (GError **error)
{
  return safeguard_audit_error (
      error, SAFEGUARD_ERROR_TOO_LARGE, "agencies",
      "an audit can have at most " G_STRINGIFY (SAFEGUARD_AUDIT_MAX_AGENCIES) " agencies",
      "Use a separate record for each group of agencies.");
}

gboolean
safeguard_audit_reject_second_opening (GError **error)
{
  return safeguard_audit_error (error, SAFEGUARD_ERROR_DUPLICATE_EVENT, NULL,
                                "the audit has already been opened",
                                "Correct that event, or create another record for a new audit.");
}

gboolean
safeguard_audit_reject_unasked (const char *field, const char *nearest, GError **error)
{
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new (
      SAFEGUARD_ERROR_UNKNOWN_ACTOR, SAFEGUARD_ISSUE_SEVERITY_ERROR,
      &(SafeguardPlace){.path = field}, nearest, "this agency has not been asked for a return");

  safeguard_issue_set_remedy (issue, "Check its name, or add 'return-requested' for it first.");
  safeguard_error_set_issue (error, issue);

  return FALSE;
}

static gboolean
is_valid_field (const SafeguardAuditScheme *scheme, const SafeguardNode *field)
{
  if (safeguard_audit_scheme_find_standard (scheme, field->key) == NULL)
    return !safeguard_audit_field_is_standard (field->key)
           || safeguard_is_pack_field (field->parent, field->key);

  return field->kind == SAFEGUARD_NODE_SCALAR
         && safeguard_audit_scheme_find_grade (scheme, field->text) != NULL;
}

gboolean
safeguard_audit_check_grades (const SafeguardAuditScheme *scheme,
                              SafeguardEvent *event,
                              GError **error)
{
  SafeguardAuditEventType type = safeguard_audit_event_get_type_of (event);
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);
  const char *standard = safeguard_node_say (fields, "standard");
  gboolean is_valid = TRUE;

  if (type == SAFEGUARD_AUDIT_EVIDENCE_REQUESTED || type == SAFEGUARD_AUDIT_EVIDENCE_RECEIVED)
    is_valid = standard == NULL || safeguard_audit_scheme_find_standard (scheme, standard) != NULL;
  else if (fields != NULL
           && (type == SAFEGUARD_AUDIT_RETURN_RECEIVED || type == SAFEGUARD_AUDIT_MODERATED))
    SAFEGUARD_NODE_FOREACH (field, fields)
      is_valid = is_valid && is_valid_field (scheme, field);

  return is_valid
         || safeguard_audit_error (
             error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
             "it has a standard or a grade that this audit does not use",
             "Correct the event, or list the standards and grades in 'opened'.");
}

/* --- agencies */

static void
free_agency (gpointer data)
{
  SafeguardAuditAgency *agency = data;

  g_free (agency->key);
  g_ptr_array_unref (agency->open_evidence);
  g_free (agency);
}

static void
add_agency (SafeguardAudit *self, const char *name, gboolean is_request)
{
  g_autofree char *key = is_request ? safeguard_audit_scheme_make_key (self->scheme, name)
                                    : safeguard_audit_scheme_find_key (self->scheme, self->by_key,
                                                                       self->asked, name);

  if (*key == '\0' || g_hash_table_contains (self->by_key, key))
    return;

  SafeguardAuditAgency *agency = g_new0 (SafeguardAuditAgency, 1);

  agency->key = g_steal_pointer (&key);
  agency->given = name;
  agency->name = safeguard_audit_scheme_name_agency (self->scheme, name);
  agency->request.agency = agency;
  agency->open_evidence = g_ptr_array_new ();
  g_hash_table_insert (self->by_key, agency->key, agency);
  safeguard_audit_scheme_add_asked (self->scheme, self->asked, name, agency->key);
  g_ptr_array_add (self->agencies, agency);
  g_ptr_array_add (self->returns, &agency->request);
}

static gboolean
add_agencies (SafeguardAudit *self, SafeguardAuditEventType type, GError **error)
{
  for (guint i = 0; i < self->events->len; i++)
    {
      if (safeguard_audit_event_get_type_of (self->events->pdata[i]) != type)
        continue;

      g_autoptr (GPtrArray) names = safeguard_audit_event_list_agencies (self->events->pdata[i]);

      for (guint j = 0; j < names->len; j++)
        add_agency (self, names->pdata[j], type == SAFEGUARD_AUDIT_RETURN_REQUESTED);
      if (self->agencies->len > SAFEGUARD_AUDIT_MAX_AGENCIES)
        return safeguard_audit_reject_size (error);
    }

  return TRUE;
}

/* --- events */

/* Leaves @due as it is if @event has no due date. */
static gboolean
read_due (SafeguardEvent *event, SafeguardDayNumber *due, GError **error)
{
  const char *text = safeguard_event_peek_particular (event, "due");
  SafeguardMoment moment;

  if (text == NULL)
    return TRUE;
  if (!safeguard_moment_parse (text, NULL, &moment, NULL))
    return safeguard_audit_error (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "due",
                                  "the value is not a valid date", "Correct the event.");
  *due = moment.day;

  return TRUE;
}

/* Asking again can move the due date, unless the answer has come. */
static void
ask (Reader *self, SafeguardAuditRequest *request, SafeguardEvent *event, SafeguardDayNumber due)
{
  if (request->asked != NULL && request->received != NULL)
    return;
  if (request->asked == NULL)
    request->asked = event;
  if (due != 0)
    request->due = due;
  request->excused = NULL;
  request->last_asked = self->position;
}

static const SafeguardAuditStandard *
find_named_standard (const SafeguardAudit *self, SafeguardEvent *event)
{
  return safeguard_audit_scheme_find_standard (self->scheme,
                                               safeguard_event_peek_particular (event, "standard"));
}

static SafeguardAuditRequest *
find_or_add_evidence (SafeguardAudit *self, SafeguardAuditAgency *agency, SafeguardEvent *event)
{
  const SafeguardAuditStandard *standard = find_named_standard (self, event);

  for (guint i = 0; i < agency->open_evidence->len; i++)
    if (((SafeguardAuditRequest *)agency->open_evidence->pdata[i])->standard == standard)
      return agency->open_evidence->pdata[i];

  SafeguardAuditRequest *request = g_new0 (SafeguardAuditRequest, 1);

  request->agency = agency;
  request->standard = standard;
  g_ptr_array_add (self->evidence, request);
  g_ptr_array_add (agency->open_evidence, request);

  return request;
}

static gboolean
receive_evidence (const SafeguardAudit *self, SafeguardAuditAgency *agency, SafeguardEvent *event)
{
  const SafeguardAuditStandard *standard = find_named_standard (self, event);
  gboolean is_for_all = safeguard_event_peek_particular (event, "standard") == NULL;

  for (guint i = agency->open_evidence->len; i-- > 0;)
    {
      SafeguardAuditRequest *request = agency->open_evidence->pdata[i];

      if (is_for_all || (standard != NULL && request->standard == standard))
        {
          request->received = event;
          agency->has_sent_evidence = TRUE;
          g_ptr_array_remove_index_fast (agency->open_evidence, i);
        }
    }

  /* Evidence can come in several parts. */
  return agency->has_sent_evidence;
}

static void
excuse (SafeguardAuditAgency *agency, SafeguardEvent *event)
{
  agency->request.excused = event;
  for (guint i = 0; i < agency->open_evidence->len; i++)
    ((SafeguardAuditRequest *)agency->open_evidence->pdata[i])->excused = event;
  g_ptr_array_set_size (agency->open_evidence, 0);
}

static void
take_grades (SafeguardAudit *self,
             const SafeguardAuditAgency *agency,
             SafeguardEvent *event,
             gboolean is_moderation)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);

  SAFEGUARD_NODE_FOREACH (field, fields)
    {
      const SafeguardAuditStandard *standard
          = safeguard_audit_scheme_find_standard (self->scheme, field->key);

      if (standard == NULL || field->kind != SAFEGUARD_NODE_SCALAR
          || safeguard_audit_scheme_find_grade (self->scheme, field->text) == NULL)
        continue;
      if (is_moderation)
        safeguard_ratings_moderate (self->ratings, standard->provision, agency->key, field->text);
      else
        safeguard_ratings_set (self->ratings, standard->provision, agency->key, field->text, event);
    }
}

static void
moderate (SafeguardAudit *self, SafeguardAuditAgency *agency, SafeguardEvent *event)
{
  const char *agrees = safeguard_event_peek_particular (event, "agree-rest");

  agency->moderation = event;
  take_grades (self, agency, event, TRUE);
  /* A grade that could not be read may have overruled the agency's own. */
  if (agrees == NULL || safeguard_word_to_answer (agrees) != 1
      || !safeguard_audit_check_grades (self->scheme, event, NULL))
    return;
  for (guint i = 0; i < self->scheme->standards->len; i++)
    {
      const SafeguardRating *rating = safeguard_audit_find_rating (self, agency, i);

      if (rating != NULL && !safeguard_rating_is_moderated (rating))
        safeguard_ratings_moderate (self->ratings, rating->provision, agency->key, rating->rating);
    }
}

/* Returns FALSE if @event is evidence that answers no request. */
static gboolean
apply (Reader *self, SafeguardAuditAgency *agency, SafeguardEvent *event, SafeguardDayNumber due)
{
  switch (safeguard_audit_event_get_type_of (event))
    {
    case SAFEGUARD_AUDIT_RETURN_REQUESTED:
      ask (self, &agency->request, event, due);
      break;
    case SAFEGUARD_AUDIT_REMINDER_SENT:
      agency->n_reminders++;
      agency->reminded = safeguard_event_get_day_number (event);
      break;
    case SAFEGUARD_AUDIT_EXCUSED:
      excuse (agency, event);
      break;
    case SAFEGUARD_AUDIT_RETURN_RECEIVED:
      if (agency->request.received == NULL)
        agency->request.received = event;
      take_grades (self->audit, agency, event, FALSE);
      break;
    case SAFEGUARD_AUDIT_EVIDENCE_REQUESTED:
      ask (self, find_or_add_evidence (self->audit, agency, event), event, due);
      break;
    case SAFEGUARD_AUDIT_EVIDENCE_RECEIVED:
      return receive_evidence (self->audit, agency, event);
    case SAFEGUARD_AUDIT_MODERATED:
      moderate (self->audit, agency, event);
      break;
    default:
      break;
    }

  return TRUE;
}

static gboolean
is_anything_awaited (const SafeguardAuditAgency *agency)
{
  gboolean is_return_awaited = agency->request.received == NULL && agency->request.excused == NULL;

  return is_return_awaited || agency->open_evidence->len > 0;
}

/* Why @event cannot change anything for @agency, or NULL if it can. */
static const char *
find_no_effect (const SafeguardAudit *self,
                const SafeguardAuditAgency *agency,
                SafeguardEvent *event)
{
  const SafeguardAuditRequest *request = &agency->request;
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);

  SAFEGUARD_NODE_FOREACH (field, fields)
    if (safeguard_audit_scheme_find_standard (self->scheme, field->key) != NULL)
      return NULL;
  switch (safeguard_audit_event_get_type_of (event))
    {
    case SAFEGUARD_AUDIT_RETURN_REQUESTED:
    case SAFEGUARD_AUDIT_RETURN_RECEIVED:
      return request->asked != NULL && request->received != NULL
                 ? "the return had already been received"
                 : NULL;
    case SAFEGUARD_AUDIT_EXCUSED:
      return is_anything_awaited (agency) ? NULL : "no return or evidence was awaited on its date";
    case SAFEGUARD_AUDIT_MODERATED:
      return request->received == NULL ? "no return had been received by its date" : NULL;
    default:
      return NULL;
    }
}

/* Counts as much of @event as it can, and sets @error to the first problem. */
static void
read_agency_event (Reader *self, SafeguardEvent *event, const char *field, GError **error)
{
  g_autoptr (GPtrArray) names = safeguard_audit_event_list_agencies (event);
  SafeguardDayNumber due = 0;
  const char *no_effect = NULL;

  if (names->len == 0)
    safeguard_audit_error (error, SAFEGUARD_ERROR_MISSING_KEY, field, "the field is required",
                           "Correct the event.");
  else if (read_due (event, &due, error))
    safeguard_audit_check_grades (self->audit->scheme, event, error);
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *key = safeguard_audit_scheme_find_key (
          self->audit->scheme, self->audit->by_key, self->audit->asked, names->pdata[i]);
      SafeguardAuditAgency *agency = g_hash_table_lookup (self->audit->by_key, key);
      GError **first = *error == NULL ? error : NULL;

      if (agency != NULL && (i == 0 || no_effect != NULL))
        no_effect = find_no_effect (self->audit, agency, event);
      if (agency == NULL)
        safeguard_audit_reject_unasked (field, NULL, first);
      else if (!apply (self, agency, event, due))
        safeguard_audit_error (first, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                               "no request for this evidence was open on its date",
                               "Check the date and the standard, or add the request.");
    }
  if (no_effect != NULL && *error == NULL)
    safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, no_effect,
                           "Check its date and its agency, or retract it.");
}

static void
read_event (Reader *self, SafeguardEvent *event)
{
  SafeguardAuditEventType type = safeguard_audit_event_get_type_of (event);
  GError *error = NULL;

  if (type == SAFEGUARD_AUDIT_SIGNED_OFF)
    {
      self->audit->signed_off = event;
      self->signed_off = self->position;
    }
  else if (type == SAFEGUARD_AUDIT_UNKNOWN_EVENT)
    safeguard_event_check_type (event, safeguard_audit_event_types, &error);
  else if (type != SAFEGUARD_AUDIT_OPENED)
    read_agency_event (self, event, safeguard_audit_get_agency_field (type), &error);
  else if (event != self->audit->scheme->opened)
    safeguard_audit_reject_second_opening (&error);
  if (error != NULL)
    self->skip (event, error, self->data);
}

/* --- the position */

static void
settle_requests (const Reader *self, GPtrArray *requests, SafeguardDayNumber today)
{
  for (guint i = 0; i < requests->len; i++)
    {
      SafeguardAuditRequest *request = requests->pdata[i];
      SafeguardDayNumber received = safeguard_event_get_day_number (request->received);
      gboolean is_late = request->due != 0 && (received != 0 ? received : today) > request->due;

      if (received != 0)
        request->state
            = is_late ? SAFEGUARD_AUDIT_REQUEST_RECEIVED_LATE : SAFEGUARD_AUDIT_REQUEST_RECEIVED;
      else if (request->excused != NULL)
        request->state = SAFEGUARD_AUDIT_REQUEST_EXCUSED;
      else if (request->last_asked < self->signed_off)
        request->state = SAFEGUARD_AUDIT_REQUEST_LAPSED;
      else
        request->state
            = is_late ? SAFEGUARD_AUDIT_REQUEST_OVERDUE : SAFEGUARD_AUDIT_REQUEST_WAITING;
    }
}

static void
count_grades (const SafeguardAudit *self, SafeguardAuditAgency *agency)
{
  agency->is_moderated = agency->moderation != NULL;
  for (guint i = 0; i < self->scheme->standards->len; i++)
    {
      const SafeguardRating *rating = safeguard_audit_find_rating (self, agency, i);

      if (rating == NULL)
        continue;
      agency->is_moderated &= safeguard_rating_is_moderated (rating);
      if (safeguard_audit_find_grade (self, agency, i)->meets)
        agency->n_met++;
      else
        agency->n_not_met++;
    }
  /* Without a return or a grade, there was nothing to moderate. */
  if (agency->request.received == NULL && agency->n_met + agency->n_not_met == 0)
    agency->is_moderated = FALSE;
}

SafeguardAudit *
safeguard_audit_new (SafeguardAuditScheme *scheme,
                     const GPtrArray *events,
                     SafeguardDayNumber today,
                     SafeguardAuditSkip skip,
                     gpointer data,
                     GError **error)
{
  g_autoptr (SafeguardAudit) self = g_new0 (SafeguardAudit, 1);
  Reader reader = {.audit = self, .skip = skip, .data = data, .position = 0, .signed_off = 0};

  self->scheme = scheme;
  self->events = g_ptr_array_new_full (events->len, g_object_unref);
  self->agencies = g_ptr_array_new_with_free_func (free_agency);
  self->returns = g_ptr_array_new ();
  self->evidence = g_ptr_array_new_with_free_func (g_free);
  self->asked = safeguard_roster_new ();
  self->by_key = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  self->ratings = safeguard_ratings_new ();
  g_ptr_array_extend (self->events, (GPtrArray *)events, safeguard_list_copy_object, NULL);
  /* A return still counts if its request was retracted, or has a later date. */
  if (!add_agencies (self, SAFEGUARD_AUDIT_RETURN_REQUESTED, error)
      || !add_agencies (self, SAFEGUARD_AUDIT_RETURN_RECEIVED, error))
    return NULL;
  for (reader.position = 1; reader.position <= events->len; reader.position++)
    read_event (&reader, events->pdata[reader.position - 1]);
  settle_requests (&reader, self->returns, today);
  settle_requests (&reader, self->evidence, today);
  for (guint i = 0; i < self->agencies->len; i++)
    count_grades (self, self->agencies->pdata[i]);

  return g_steal_pointer (&self);
}

void
safeguard_audit_free (SafeguardAudit *self)
{
  safeguard_ratings_free (self->ratings);
  g_hash_table_unref (self->by_key);
  safeguard_roster_unref (self->asked);
  g_ptr_array_unref (self->evidence);
  g_ptr_array_unref (self->returns);
  g_ptr_array_unref (self->agencies);
  g_ptr_array_unref (self->events);
  safeguard_audit_scheme_free (self->scheme);
  g_free (self);
}

const SafeguardRating *
safeguard_audit_find_rating (const SafeguardAudit *self,
                             const SafeguardAuditAgency *agency,
                             guint standard)
{
  return safeguard_ratings_find (
      self->ratings, safeguard_audit_scheme_get_standard (self->scheme, standard)->provision,
      agency->key);
}

const SafeguardAuditGrade *
safeguard_audit_find_grade (const SafeguardAudit *self,
                            const SafeguardAuditAgency *agency,
                            guint standard)
{
  const SafeguardRating *rating = safeguard_audit_find_rating (self, agency, standard);

  if (rating == NULL)
    return NULL;

  const SafeguardAuditGrade *own = safeguard_audit_scheme_find_grade (self->scheme, rating->rating);
  const SafeguardAuditGrade *moderated
      = safeguard_audit_scheme_find_grade (self->scheme, rating->moderated);

  if (moderated == NULL)
    return own;

  /* If a later return changes a moderated grade, the lower one counts until it is moderated again.
   * Both point into one array, where a later grade is lower. */
  if (rating->is_revised && own > moderated)
    return own;

  return moderated;
}

gboolean
safeguard_audit_request_is_open (const SafeguardAuditRequest *self)
{
  return self->state == SAFEGUARD_AUDIT_REQUEST_WAITING
         || self->state == SAFEGUARD_AUDIT_REQUEST_OVERDUE;
}

/* No date comes last. */
static int
compare_due (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber first = (*(const SafeguardAuditRequest *const *)a)->due;
  SafeguardDayNumber second = (*(const SafeguardAuditRequest *const *)b)->due;

  return first == 0 || second == 0 ? (first == 0) - (second == 0)
                                   : (first > second) - (first < second);
}

GPtrArray *
safeguard_audit_list_open (const GPtrArray *requests)
{
  GPtrArray *open = g_ptr_array_new ();

  for (guint i = 0; i < requests->len; i++)
    if (safeguard_audit_request_is_open (requests->pdata[i]))
      g_ptr_array_add (open, requests->pdata[i]);
  g_ptr_array_sort (open, compare_due);

  return open;
}

gboolean
safeguard_audit_agency_needs_moderation (const SafeguardAuditAgency *self)
{
  return self->request.received != NULL && !self->is_moderated;
}

gboolean
safeguard_audit_is_ready (const SafeguardAudit *self)
{
  for (guint i = 0; i < self->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = self->agencies->pdata[i];

      if (safeguard_audit_request_is_open (&agency->request) || agency->open_evidence->len > 0
          || safeguard_audit_agency_needs_moderation (agency))
        return FALSE;
    }

  return self->agencies->len > 0 && self->signed_off == NULL;
}
