/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "arrangements". */
#include "safeguard-answer-summary-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "safeguard-attributes-private.h"

/* Reading the arrangements takes longer than any question about them, so a door keeps the last
 * ones that it read. They never change, and any thread can use them. */
typedef struct
{
  SafeguardArrangements *arrangements;
  SafeguardArea *area;
  SafeguardDayNumber on; /* 0 for the area's own date */
} Kept;

static GQuark
kept_quark (void)
{
  return g_quark_from_static_string ("safeguard-kept-arrangements");
}

static void
clear_kept (gpointer data)
{
  Kept *kept = data;

  g_object_unref (kept->arrangements);
  g_object_unref (kept->area);
}

static void
release_kept (gpointer kept)
{
  g_atomic_rc_box_release_full (kept, clear_kept);
}

static gpointer
acquire_kept (gpointer kept, gpointer unused)
{
  return kept != NULL ? g_atomic_rc_box_acquire (kept) : NULL;
}

/* (transfer full) (nullable) */
static SafeguardArrangements *
find_kept (SafeguardRequest *request,
           const char *name,
           SafeguardDayNumber today,
           SafeguardDayNumber on)
{
  Kept *kept = g_object_dup_qdata (G_OBJECT (request->door), kept_quark (), acquire_kept, NULL);
  SafeguardArrangements *found = NULL;

  if (kept == NULL)
    return NULL;
  if (kept->on == on && safeguard_area_get_now (kept->area).day == today
      && safeguard_area_peek_catalogue (kept->area) == request->catalogue
      && g_str_equal (safeguard_area_get_opened_name (kept->area), name))
    found = g_object_ref (kept->arrangements);
  release_kept (kept);

  return found;
}

static void
keep (SafeguardDoor *door,
      SafeguardArea *area,
      SafeguardDayNumber on,
      SafeguardArrangements *arrangements)
{
  Kept *kept = g_atomic_rc_box_new (Kept);

  *kept = (Kept){g_object_ref (arrangements), g_object_ref (area), on};
  g_object_set_qdata_full (G_OBJECT (door), kept_quark (), kept, release_kept);
}

/* (transfer full) */
static SafeguardArrangements *
read_arrangements (SafeguardRequest *request, GError **error)
{
  const char *name = safeguard_node_require_text (request->root, "policy", request->log);
  SafeguardMoment now = SAFEGUARD_MOMENT_NONE;
  SafeguardDayNumber on = 0;

  safeguard_node_as_moment (safeguard_node_require (request->root, "now", request->log),
                            request->log, &now);
  safeguard_node_as_day (safeguard_node_get (request->root, "on"), request->log, &on);
  if (!safeguard_request_check (request, error))
    return NULL;

  now = safeguard_moment_from_instant (safeguard_moment_end (&now));

  SafeguardArrangements *arrangements = find_kept (request, name, now.day, on);

  if (arrangements != NULL)
    return arrangements;

  g_autoptr (GDate) date = on != 0 ? safeguard_day_number_to_date (on) : NULL;
  g_autoptr (SafeguardArea) area = safeguard_area_new (name, request->catalogue, now, error);

  if (area == NULL)
    {
      safeguard_request_place (request, "policy", error);
      return NULL;
    }
  arrangements = safeguard_area_arrangements (area, date, error);
  if (arrangements != NULL)
    keep (request->door, area, on, arrangements);

  return arrangements;
}

/* The arrangements, or their answer if the request has a question. (transfer full) */
static gpointer
find_value (SafeguardRequest *request, SafeguardArrangements *arrangements, GError **error)
{
  const SafeguardNode *root = request->root;
  const char *query = safeguard_node_as_text (safeguard_node_get (root, "query"), request->log);
  gboolean asks_may = safeguard_node_get (root, "body") != NULL
                      || safeguard_node_get (root, "act") != NULL
                      || safeguard_node_get (root, "matter") != NULL;
  const char *body = asks_may ? safeguard_node_require_text (root, "body", request->log) : NULL;
  const char *act = asks_may ? safeguard_node_require_text (root, "act", request->log) : NULL;
  const char *matter = asks_may ? safeguard_node_require_text (root, "matter", request->log) : NULL;

  if (!safeguard_request_check (request, error))
    return NULL;
  if (query == NULL && !asks_may)
    return g_object_ref (arrangements);
  if (query == NULL)
    return safeguard_arrangements_may (arrangements, body, act, matter, error);
  if (!asks_may)
    return safeguard_arrangements_search (arrangements, query, error);
  safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "query",
                                     "Send a request for each question.",
                                     "a request cannot have both a query and a body");

  return NULL;
}

gboolean
safeguard_door_arrangements (SafeguardRequest *request, SafeguardJson *json, GError **error)
{
  const char *path
      = safeguard_node_as_text (safeguard_node_get (request->root, "attribute"), request->log);
  gboolean is_whole = FALSE, is_compact = FALSE;

  safeguard_node_as_boolean (safeguard_node_get (request->root, "whole"), request->log, &is_whole);
  safeguard_node_as_boolean (safeguard_node_get (request->root, "compact"), request->log,
                             &is_compact);

  g_autoptr (SafeguardArrangements) arrangements = read_arrangements (request, error);
  g_autoptr (GObject) value
      = arrangements != NULL ? find_value (request, arrangements, error) : NULL;

  if (value == NULL)
    return FALSE;
  safeguard_door_begin_answer (json);
  safeguard_json_set_name (json, "value");

  gboolean is_found = safeguard_object_write_attribute (
      value, path != NULL ? path : "", is_whole ? SAFEGUARD_DETAIL_WHOLE : SAFEGUARD_DETAIL_USUAL,
      json);

  if (!is_compact && SAFEGUARD_IS_RULING (value))
    {
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (value));

      safeguard_json_set_name (json, "summary");
      safeguard_summary_write (summary, json);
    }
  else if (!is_compact)
    safeguard_answer_summary_printf (request, json, "These rules are from the arrangements for %s.",
                                     safeguard_arrangements_get_name (arrangements));
  safeguard_json_end_object (json);

  return is_found
         || safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "attribute", NULL,
                                   "the answer has no such attribute");
}
