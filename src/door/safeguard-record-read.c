/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-record-read-private.h"

#include "safeguard-escalation-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-json-private.h"
#include "safeguard-record-private.h"
#include "safeguard-request-keys-private.h"
#include "area/safeguard-area-record-private.h"

#include <string.h>

SafeguardDayNumber
safeguard_record_find_day (SafeguardRequest *request, const SafeguardNode *matter)
{
  SafeguardIssueLog *log = request->log;
  const SafeguardNode *events = safeguard_node_require (matter, "events", log);
  SafeguardDayNumber first = 0;

  if (events == NULL || !safeguard_node_is_list (events, log))
    return 0;

  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const SafeguardNode *at
          = safeguard_node_is_map (event, log) ? safeguard_node_require (event, "at", log) : NULL;
      SafeguardMoment moment;

      if (!safeguard_node_as_moment (at, log, &moment))
        continue;
      safeguard_request_keep_moment (request, at, &moment);
      if (first == 0 || moment.day < first)
        first = moment.day;
    }

  return first;
}

GDate *
safeguard_record_require_day (SafeguardRequest *request, const SafeguardNode *map, const char *key)
{
  SafeguardDayNumber day;

  return safeguard_node_as_day (safeguard_node_require (map, key, request->log), request->log, &day)
             ? safeguard_day_number_to_date (day)
             : NULL;
}

/* --- events */

static SafeguardEvent *
make_event (SafeguardRequest *request, const SafeguardNode *node, GError **error)
{
  const char *type = safeguard_node_require_text (node, "type", request->log);
  const SafeguardNode *at = safeguard_node_require (node, "at", request->log);
  const char *when = safeguard_node_as_text (at, request->log);
  SafeguardEventParts parts = {.type = NULL};
  gboolean is_read = safeguard_request_take_moment (request, at, &parts.when);
  const char *by = safeguard_node_as_text (safeguard_node_get (node, "by"), request->log);
  const char *id = safeguard_node_as_text (safeguard_node_get (node, "id"), request->log);
  g_autoptr (SafeguardDocument) payload
      = safeguard_document_excerpt ("payload", node, safeguard_request_event_keys);
  g_autofree char *event = safeguard_record_hyphenate (type);
  g_autoptr (GDateTime) recorded = NULL;
  SafeguardMoment moment;

  if (safeguard_node_as_moment (safeguard_node_get (node, "recorded"), request->log, &moment))
    {
      /* A day without a time: it was recorded by its end. */
      SafeguardMoment end = safeguard_moment_from_instant (safeguard_moment_end (&moment));
      recorded = safeguard_moment_to_clock (&end);
    }
  if (!safeguard_request_check (request, error))
    return NULL;

  parts.type = event;
  parts.id = id;
  parts.recorded = recorded;
  parts.by = by;
  parts.read = payload;

  return safeguard_event_make_at (&parts, is_read ? NULL : when, error);
}

void
safeguard_record_place_error (const SafeguardNode *node, GError *failure, GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (failure);

  if (issue != NULL
      && (safeguard_issue_get_source (issue) == NULL
          || strcmp (safeguard_issue_get_source (issue), "payload") == 0))
    safeguard_request_locate (safeguard_event_find_cause (node, failure), &failure);
  g_propagate_error (error, failure);
}

SafeguardEvent *
safeguard_record_read_event (SafeguardRequest *request, const SafeguardNode *node, GError **error)
{
  GError *failure = NULL;
  SafeguardEvent *event;

  if (!safeguard_node_is_map (node, request->log))
    {
      safeguard_request_check (request, error);
      return NULL;
    }
  event = make_event (request, node, &failure);
  if (event == NULL)
    safeguard_record_place_error (node, failure, error);

  return event;
}

/* What is unknown in an event that was read; where that is no plain value, what happened. */
static const char *
name_of (const SafeguardNode *event, const GError *error)
{
  const SafeguardNode *place = safeguard_event_find_cause (event, error);

  return place->kind == SAFEGUARD_NODE_SCALAR ? place->text
                                              : safeguard_node_get (event, "type")->text;
}

static gboolean
read_event (SafeguardRequest *request,
            const SafeguardNode *node,
            SafeguardRecord *record,
            GHashTable *skipped,
            GError **error)
{
  g_autoptr (SafeguardEvent) event = safeguard_record_read_event (request, node, error);
  GError *failure = NULL;

  if (event == NULL)
    return FALSE;

  gboolean is_valid = safeguard_record_append (record, event, &failure);

  if (skipped != NULL && (!is_valid || safeguard_event_peek_recorded (event) > request->known))
    g_hash_table_add (skipped, (gpointer)node);
  if (is_valid || safeguard_request_overhears (request, name_of (node, failure), &failure))
    return TRUE;
  safeguard_record_place_error (node, failure, error);

  return FALSE;
}

static gboolean
read_events (SafeguardRequest *request,
             const SafeguardNode *matter,
             SafeguardRecord *record,
             GHashTable *skipped,
             GError **error)
{
  const SafeguardNode *events = safeguard_node_require (matter, "events", request->log);

  if (events == NULL || !safeguard_node_is_list (events, request->log))
    return safeguard_request_check (request, error);
  SAFEGUARD_NODE_FOREACH (event, events)
    if (!read_event (request, event, record, skipped, error))
      return FALSE;

  return TRUE;
}

gboolean
safeguard_record_read_events (SafeguardRequest *request,
                              const SafeguardNode *matter,
                              SafeguardRecord *record,
                              GError **error)
{
  return safeguard_node_get (matter, "events") == NULL
         || read_events (request, matter, record, NULL, error);
}

gpointer
safeguard_record_view_as_known (SafeguardRequest *request, gpointer record)
{
  if (request->known == G_MAXINT64)
    return record;

  SafeguardMoment moment = safeguard_moment_from_instant (request->known);
  g_autoptr (GDateTime) known = safeguard_moment_to_clock (&moment);
  SafeguardRecord *view = safeguard_record_as_known (record, known);

  g_object_unref (record);

  return view;
}

/* --- records */

/* The texts that a matter begins with. */
typedef struct
{
  const char *id;
  const char *kind;
  const char **parties; /* NULL: nobody is named */
} Head;

static void
read_head (SafeguardRequest *request, const SafeguardNode *matter, Head *out)
{
  const SafeguardNode *parties = safeguard_node_get (matter, "parties");

  *out = (Head){0};
  out->id = safeguard_node_require_text (matter, "id", request->log);
  out->kind = safeguard_node_as_text (safeguard_node_get (matter, "kind"), request->log);
  if (parties != NULL && safeguard_node_is_list (parties, request->log))
    out->parties = safeguard_node_as_texts (parties, request->log);
}

gpointer
safeguard_record_finish (SafeguardRequest *request,
                         const SafeguardNode *matter,
                         gpointer record,
                         GError **error)
{
  g_autoptr (GObject) owned = record;

  if (!read_events (request, matter, record, NULL, error))
    return NULL;

  return safeguard_record_view_as_known (request, g_steal_pointer (&owned));
}

/* At the head of the matter: at the party, or the kind, or the whole. */
static void
locate_head (const SafeguardNode *matter, GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error != NULL ? *error : NULL);
  const SafeguardNode *node = NULL;

  if (issue == NULL)
    return;
  if (safeguard_issue_get_code (issue) == SAFEGUARD_ERROR_UNKNOWN_ACTOR)
    node = safeguard_node_get (matter, "parties");
  else if (safeguard_issue_get_code (issue) == SAFEGUARD_ERROR_UNKNOWN_KIND)
    node = safeguard_node_get (matter, "kind");
  safeguard_request_locate (node != NULL ? node : matter, error);
}

SafeguardReview *
safeguard_record_read_review (SafeguardRequest *request,
                              const SafeguardNode *matter,
                              SafeguardReviews *reviews,
                              GHashTable *skipped,
                              GError **error)
{
  Head head;
  g_autoptr (SafeguardReview) review = NULL;

  read_head (request, matter, &head);
  if (safeguard_request_check (request, error))
    {
      review = safeguard_review_new (reviews, head.id, head.parties, error);
      if (review == NULL)
        locate_head (matter, error);
    }
  g_free (head.parties);

  return review != NULL && read_events (request, matter, SAFEGUARD_RECORD (review), skipped, error)
             ? safeguard_record_view_as_known (request, g_steal_pointer (&review))
             : NULL;
}

SafeguardDispute *
safeguard_record_read_dispute (SafeguardRequest *request,
                               const SafeguardNode *matter,
                               SafeguardEscalation *escalation,
                               GHashTable *skipped,
                               GError **error)
{
  Head head;
  g_autoptr (SafeguardDispute) dispute = NULL;

  read_head (request, matter, &head);
  const char *about = safeguard_node_as_text (safeguard_node_get (matter, "about"), request->log);
  const char *note = safeguard_node_as_text (safeguard_node_get (matter, "note"), request->log);
  gboolean is_stated = head.kind != NULL || about != NULL || head.parties != NULL;

  if (!is_stated && note == NULL)
    safeguard_node_require (matter, "kind", request->log);
  if (safeguard_request_check (request, error))
    {
      dispute = !is_stated && note != NULL
                    ? safeguard_dispute_new_from_note (escalation, head.id, note, error)
                    : safeguard_dispute_new_about (escalation, head.id, head.kind, about,
                                                   head.parties, error);
      if (dispute == NULL)
        locate_head (matter, error);
    }
  g_free (head.parties);

  return dispute != NULL
                 && read_events (request, matter, SAFEGUARD_RECORD (dispute), skipped, error)
             ? safeguard_record_view_as_known (request, g_steal_pointer (&dispute))
             : NULL;
}

SafeguardChronology *
safeguard_record_read_chronology (SafeguardRequest *request,
                                  const SafeguardNode *matter,
                                  GError **error)
{
  Head head;

  read_head (request, matter, &head);
  g_free (head.parties);
  if (!safeguard_request_check (request, error))
    return NULL;
  /* A year's calendar is stated before anything is done in it. */
  if (safeguard_node_get (matter, "events") == NULL
      && (safeguard_node_get (matter, "year-begins") != NULL
          || safeguard_node_get (matter, "meetings") != NULL))
    return safeguard_chronology_new ();

  return safeguard_record_finish (request, matter, safeguard_chronology_new (), error);
}

/* A payload was made out of an event; its members go beside the rest again. */
static void
write_payload (SafeguardEvent *event, SafeguardJson *builder)
{
  g_autoptr (SafeguardDocument) document = safeguard_event_read_payload (event, NULL);
  const SafeguardNode *root = document != NULL ? safeguard_document_get_root (document) : NULL;

  if (root == NULL || root->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (child, root)
    {
      safeguard_json_set_name (builder, child->key);
      safeguard_node_append_json (child, builder);
    }
}

void
safeguard_record_write_event (gpointer item, SafeguardJson *builder)
{
  SafeguardEvent *event = item;
  GDateTime *recorded = safeguard_event_get_recorded (event);
  SafeguardMoment moment
      = recorded != NULL ? safeguard_moment_from_date_time (recorded) : SAFEGUARD_MOMENT_NONE;
  g_autofree char *when = recorded != NULL ? safeguard_moment_to_iso (&moment) : NULL;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "type", safeguard_event_get_event_type (event));
  safeguard_json_add_text (builder, "at", safeguard_event_get_when_text (event));
  if (safeguard_event_get_id (event) != NULL)
    safeguard_json_add_text (builder, "id", safeguard_event_get_id (event));
  if (safeguard_event_get_by (event) != NULL)
    safeguard_json_add_text (builder, "by", safeguard_event_get_by (event));
  if (when != NULL)
    safeguard_json_add_text (builder, "recorded", when);
  write_payload (event, builder);
  safeguard_json_end_object (builder);
}

/* A fund is a list of events, whatever map it stands in. */
SafeguardFund *
safeguard_record_read_fund (SafeguardRequest *request,
                            const SafeguardNode *entries,
                            SafeguardFunding *funding,
                            GError **error)
{
  g_autoptr (SafeguardFund) fund = safeguard_fund_new (funding, "fund", error);

  if (!safeguard_node_is_list (entries, request->log))
    {
      safeguard_request_check (request, error);
      return NULL;
    }
  SAFEGUARD_NODE_FOREACH (event, entries)
    if (!read_event (request, event, SAFEGUARD_RECORD (fund), NULL, error))
      return NULL;

  return safeguard_record_view_as_known (request, g_steal_pointer (&fund));
}
