/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-event-fields-private.h"

#include <string.h>

#include "safeguard-feed-mark-private.h"

#define DIGITS "0123456789"

static gboolean
is_json_number (const char *text)
{
  const char *at = text + (*text == '-');
  gsize n = strspn (at, DIGITS);

  if (n == 0 || (n > 1 && *at == '0'))
    return FALSE;
  at += n;
  if (*at == '.' && (n = strspn (at + 1, DIGITS)) > 0)
    at += n + 1;
  if (*at == 'e' || *at == 'E')
    {
      at += at[1] == '+' || at[1] == '-' ? 2 : 1;
      if ((n = strspn (at, DIGITS)) == 0)
        return FALSE;
      at += n;
    }

  return *at == '\0';
}

void
safeguard_field_write_value (const SafeguardNode *value, SafeguardJson *json)
{
  if (value->kind == SAFEGUARD_NODE_SCALAR)
    {
      if (!value->quoted && is_json_number (value->text))
        safeguard_json_put_plain (json, value->text);
      else
        safeguard_node_append_json (value, json);
      return;
    }

  gboolean is_map = value->kind == SAFEGUARD_NODE_MAP;

  (is_map ? safeguard_json_begin_object : safeguard_json_begin_array) (json);
  SAFEGUARD_NODE_FOREACH (child, value)
    {
      if (is_map)
        safeguard_json_set_name (json, child->key);
      safeguard_field_write_value (child, json);
    }
  (is_map ? safeguard_json_end_object : safeguard_json_end_array) (json);
}

void
safeguard_field_write_member (const SafeguardNode *value, SafeguardJson *json)
{
  safeguard_json_set_name (json, value->key);
  safeguard_field_write_value (value, json);
}

static char *
write_text (const SafeguardNode *value)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_field_write_value (value, json);

  return safeguard_json_to_text (json);
}

gboolean
safeguard_stored_values_are_equal (const SafeguardNode *one, const SafeguardNode *other)
{
  if (safeguard_node_equal (one, other))
    return TRUE;
  if (one == NULL || other == NULL || one->kind != other->kind
      || one->n_children != other->n_children || one->kind == SAFEGUARD_NODE_SCALAR)
    return FALSE;

  g_autofree char *first = write_text (one), *second = write_text (other);

  return g_str_equal (first, second);
}

gboolean
safeguard_instant_parse (const char *text, gint64 *out, GError **error)
{
  const char *point = strchr (text, '.');
  SafeguardMoment moment;
  gint64 fraction = 0, unit = G_USEC_PER_SEC;

  if (!safeguard_moment_parse (text, NULL, &moment, error))
    return FALSE;
  *out = safeguard_moment_end (&moment);
  if (!moment.has_time || point == NULL || point - text != strlen ("2026-12-22T09:00:00")
      || point[-3] != ':')
    return TRUE;
  for (const char *digit = point + 1; g_ascii_isdigit (*digit) && unit > 1; digit++)
    fraction += (*digit - '0') * (unit /= 10);
  *out += fraction - *out % G_USEC_PER_SEC;

  return TRUE;
}

gint64
safeguard_day_number_get_last_second (SafeguardDayNumber day)
{
  return safeguard_day_number_to_instant (day + 1) - G_USEC_PER_SEC;
}

/* The fraction tells apart an event and a correction that were recorded in the same second. */
void
safeguard_json_add_instant (SafeguardJson *json, const char *name, gint64 instant)
{
  /* An instant before 1970 is negative. */
  int fraction = (int)((instant % G_USEC_PER_SEC + G_USEC_PER_SEC) % G_USEC_PER_SEC);
  SafeguardMoment moment = safeguard_moment_from_instant (instant - fraction);
  g_autofree char *whole = safeguard_moment_to_iso (&moment);
  char exact[] = "2026-12-22T09:00:00.000000+00:00";
  const gsize point = strlen ("2026-12-22T09:00:00"), zone = point + strlen (".000000");
  gboolean has_fraction = fraction > 0 && strlen (whole) > point;

  if (has_fraction)
    {
      memcpy (exact, whole, point);
      for (gsize i = zone - 1; i > point; i--, fraction /= 10)
        exact[i] = (char)('0' + fraction % 10);
      g_strlcpy (exact + zone, whole + point, sizeof exact - zone);
    }
  safeguard_json_add_text (json, name, has_fraction ? exact : whole);
}

/* safeguard_event_new_full() takes any text as a payload. */
static gboolean
is_flat (const SafeguardNode *payload)
{
  static const char *const own[] = {"id", "type", "at", "by", "recorded", NULL};

  if (payload == NULL || payload->kind != SAFEGUARD_NODE_MAP)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (field, payload)
    if (g_strv_contains (own, field->key))
      return FALSE;

  return TRUE;
}

void
safeguard_event_write (gpointer event, SafeguardJson *json)
{
  const SafeguardNode *payload = safeguard_event_peek_payload (event, NULL);

  safeguard_json_begin_object (json);
  safeguard_json_add_optional_text (json, "id", safeguard_event_get_id (event));
  safeguard_json_add_text (json, "type", safeguard_event_get_event_type (event));
  safeguard_json_add_text (json, "at", safeguard_event_get_when_text (event));
  safeguard_json_add_optional_text (json, "by", safeguard_event_get_by (event));
  if (is_flat (payload))
    SAFEGUARD_NODE_FOREACH (field, payload)
      {
        safeguard_json_set_name (json, field->key);
        safeguard_field_write_value (field, json);
      }
  else
    safeguard_json_add_text (json, "payload", safeguard_event_get_payload (event));
  if (safeguard_event_peek_recorded (event) != G_MININT64)
    safeguard_json_add_instant (json, "recorded", safeguard_event_peek_recorded (event));
  if (safeguard_event_peek_feed_mark (event) != NULL)
    safeguard_feed_mark_write (safeguard_event_peek_feed_mark (event), json);
  safeguard_json_end_object (json);
}

/**
 * safeguard_event_to_json:
 * @self: an event
 *
 * Writes the event as a record stores it: one JSON object with `id`, `type`, `at`, `by`, the fields
 * of the payload, and `recorded`. A member with no value is left out.
 *
 * If the payload is not a JSON object, or uses one of those names, it is written as a string in the
 * member `payload`.
 *
 * Returns: (transfer full): the JSON, on one line
 *
 * Since: 1.3
 */
char *
safeguard_event_to_json (SafeguardEvent *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_EVENT (self), NULL);
  g_return_val_if_fail (safeguard_event_get_event_type (self) != NULL, NULL);

  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_event_write (self, json);

  return g_strchomp (safeguard_json_to_text (json));
}

const SafeguardNode *
safeguard_event_find_cause (const SafeguardNode *event, const GError *error)
{
  static const struct
  {
    SafeguardError code;
    const char *key;
  } keys[] = {
      {SAFEGUARD_ERROR_UNKNOWN_ACTOR, "by"},          {SAFEGUARD_ERROR_UNKNOWN_STAGE, "to"},
      {SAFEGUARD_ERROR_UNKNOWN_PERSON, "by"},         {SAFEGUARD_ERROR_DUPLICATE_EVENT, "id"},
      {SAFEGUARD_ERROR_UNKNOWN_EVENT, "type"},        {SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "at"},
      {SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "at"},        {SAFEGUARD_ERROR_OUTSIDE_CALENDAR, "at"},
      {SAFEGUARD_ERROR_UNKNOWN_BODY, "by"},           {SAFEGUARD_ERROR_UNKNOWN_MATTER, "matter"},
      {SAFEGUARD_ERROR_UNKNOWN_SEAT, "present"},      {SAFEGUARD_ERROR_PERIOD_LOCKED, "at"},
      {SAFEGUARD_ERROR_UNBALANCED_ENTRY, "postings"},
  };
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  const char *path = issue != NULL ? safeguard_issue_get_path (issue) : NULL;

  /* The fields of the payload are fields of the event, so a path in one is a path in both. */
  if (path != NULL && safeguard_node_get (event, path) != NULL)
    return safeguard_node_get (event, path);
  for (guint i = 0; issue != NULL && i < G_N_ELEMENTS (keys); i++)
    if (keys[i].code == safeguard_issue_get_code (issue)
        && safeguard_node_get (event, keys[i].key) != NULL)
      return safeguard_node_get (event, keys[i].key);

  return event;
}
