/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Dates and checks the list of events that a subject handle is given, and adds it to a new record.
 */
#include "safeguard-handles-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "feed/safeguard-feed-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"

typedef struct
{
  const SafeguardNode *events;
  gboolean has_dates;
  const char *when; /* for the events that take a date */
} Dating;

static gboolean
has_date (const SafeguardNode *event)
{
  const SafeguardNode *at = safeguard_node_get (event, "at");

  return at != NULL && !safeguard_node_is_nothing (at) && !safeguard_value_is_empty (at);
}

/* Such an event says what is known. It cannot make a task look done. */
static gboolean
is_statement (const SafeguardNode *event)
{
  const char *type = safeguard_node_say (event, "type");
  g_autofree char *id = type != NULL ? safeguard_name_to_id (type) : NULL;

  return g_strcmp0 (id, SAFEGUARD_EVENT_FACTS) == 0 || g_strcmp0 (id, SAFEGUARD_EVENT_NOTE) == 0;
}

/* Anything but a map is left for the record to reject. */
static gboolean
lacks_date (const SafeguardNode *event)
{
  return event->kind == SAFEGUARD_NODE_MAP && !has_date (event) && !is_statement (event);
}

/* A blank date may be the cell for a step that has not happened, so the record must still see it.
 */
static gboolean
takes_date (const Dating *self, const SafeguardNode *event)
{
  const SafeguardNode *at = safeguard_node_get (event, "at");

  return !has_date (event)
         && (is_statement (event)
             || (!self->has_dates && (at == NULL || safeguard_node_is_nothing (at))));
}

/* If @when is not NULL, it replaces the `at` of @node. */
static void
write_node (const SafeguardNode *node, const char *when, SafeguardJson *json)
{
  gboolean is_map = node->kind == SAFEGUARD_NODE_MAP;

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      (node->quoted ? safeguard_json_put_text : safeguard_json_put_plain) (json, node->text);
      return;
    }
  (is_map ? safeguard_json_begin_object : safeguard_json_begin_array) (json);
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (is_map && when != NULL && g_str_equal (child->key, "at"))
        continue;
      if (is_map)
        safeguard_json_set_name (json, child->key);
      write_node (child, NULL, json);
    }
  if (is_map)
    safeguard_json_add_optional_text (json, "at", when);
  (is_map ? safeguard_json_end_object : safeguard_json_end_array) (json);
}

static void
write_dated (gpointer dating, SafeguardJson *json)
{
  const Dating *self = dating;

  safeguard_json_begin_array (json);
  SAFEGUARD_NODE_FOREACH (event, self->events)
    write_node (event, takes_date (self, event) ? self->when : NULL, json);
  safeguard_json_end_array (json);
}

static gboolean
require_date (guint position, GError **error)
{
  safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_MISSING_KEY, "at",
      "Give the date when it happened. If it has not happened, leave the event out.",
      "the event needs a date, because others in the list have one");

  return safeguard_error_place_event (error, position);
}

/* @record has @events, in their order. Only its minutes take the date of a meeting. Any other
 * undated event, such as an action's completion, would look as if it had happened today. */
static gboolean
check_minutes (SafeguardAreaRecord *record, const SafeguardNode *events, GError **error)
{
  SafeguardHistory *history = safeguard_area_record_peek_history (record);
  guint i = 0;

  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const char *type
          = safeguard_event_get_event_type (SAFEGUARD_RECORD (record)->events->pdata[i]);

      if (lacks_date (event)
          && (g_str_equal (type, "opened") || record->kind->find_default_day (history, type) == 0))
        return require_date (i, error);
      i++;
    }

  return TRUE;
}

gboolean
safeguard_handle_add_events (SafeguardAreaRecord *record,
                             const SafeguardNode *events,
                             const SafeguardMoment *when,
                             GError **error)
{
  if (events != NULL && events->kind != SAFEGUARD_NODE_LIST)
    return safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_TYPE, "events", NULL,
                                  "the events must be a list");
  if (events == NULL || events->first == NULL)
    return TRUE;

  Dating dating = {events};
  gboolean has_minutes = FALSE, has_gaps = FALSE;
  guint position = 0;

  SAFEGUARD_NODE_FOREACH (event, events)
    dating.has_dates |= has_date (event);
  SAFEGUARD_NODE_FOREACH (event, events)
    {
      has_minutes = has_minutes || (dating.has_dates && lacks_date (event));
      if (has_minutes && record->kind->find_default_day == NULL)
        return require_date (position, error);
      has_gaps = has_gaps || takes_date (&dating, event);
      position++;
    }

  gboolean is_imported = dating.has_dates && !has_minutes;
  g_autoptr (SafeguardDocument) dated = NULL;

  /* Only an import needs to be told the current time. */
  if (has_gaps && (when->day != 0 || is_imported))
    {
      SafeguardMoment moment = when->day != 0 ? *when : safeguard_area_get_now (record->area);
      g_autofree char *text = safeguard_moment_to_iso (&moment);

      dating.when = text;
      dated = safeguard_document_write_with_nulls ("events", write_dated, &dating, error);
      if (dated == NULL)
        return FALSE;
      events = safeguard_document_get_root (dated);
    }

  return is_imported ? safeguard_feed_import (record, events, error)
                     : safeguard_area_record_add_new (record, events, error) != NULL
                           && (!has_minutes || check_minutes (record, events, error));
}

gboolean
safeguard_handle_check_kind (const char *subject, const char *kind, GError **error)
{
  static const struct
  {
    const char *subject, *kinds[6], *remedy;
  } subjects[] = {
      {"thresholds", {"concern"}, "Use concern."},
      {"governance",
       {"meeting", "partnership", "audit", "risk", "process"},
       "Use meeting, partnership, audit, risk or process."},
      {"reviews", {"incident"}, "Use incident."},
      {"escalation", {"dispute"}, "Use dispute."},
      {"funding", {"fund"}, "Use fund."},
  };

  for (gsize i = 0; subject != NULL && i < G_N_ELEMENTS (subjects); i++)
    if (g_str_equal (subject, subjects[i].subject))
      return g_strv_contains (subjects[i].kinds, kind)
             || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "kind",
                                                   subjects[i].remedy,
                                                   "%s has no such kind of record", subject);

  return subject == NULL
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_WRONG_VALUE, "subject",
             "Use thresholds, governance, reviews, escalation or funding.",
             "there is no such subject");
}
