/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a body into a request for the library, and its errors into problem details (RFC 9457). */
#include "http-answer.h"

#include <string.h>

void
http_reply_clear (HttpReply *reply)
{
  g_clear_pointer (&reply->body, g_bytes_unref);
}

/* The server's clock, as a JSON string. (transfer full) */
static char *
read_clock (void)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();

  return g_date_time_format (now, "\"%Y-%m-%dT%H:%M:%S.%fZ\"");
}

/* --- errors */

static GString *
begin_problem (HttpReply *reply, guint status, HttpJson danger)
{
  GString *json = g_string_new ("{");

  reply->status = status;
  reply->type = "application/problem+json" HTTP_CHARSET;
  /* Many tools show only the title. */
  if (danger.start != NULL)
    {
      http_json_add (json, "title", http_json_get (danger, "says"));
      http_json_add (json, "danger", danger);
    }
  else
    http_json_add_string (json, "title", "The request was rejected.");
  g_string_append_printf (json, ",\"status\":%u", status);

  return json;
}

static void
end_problem (
    HttpReply *reply, GString *json, const char *code, const char *field, const char *detail)
{
  http_json_add_string (json, "code", code);
  http_json_add_string (json, "field", field);
  http_json_add_string (json, "detail", detail);
  reply->body = g_string_free_to_bytes (g_string_append (json, "}\n"));
}

void
http_reject (HttpReply *reply, guint status, const char *code, const char *detail)
{
  end_problem (reply, begin_problem (reply, status, (HttpJson){NULL, 0}), code, NULL, detail);
}

void
http_reject_body (HttpReply *reply,
                  gint64 door,
                  HttpJson body,
                  const char *code,
                  const char *field,
                  const char *detail)
{
  const int64_t size = (int64_t)body.length;
  g_autofree char *time = read_clock ();
  /* This request has no event, so the library rejects it and checks its attachment for danger. */
  g_autofree char *request
      = g_strdup_printf ("{\"safeguard-request\":1,\"verb\":\"record-add\",\"now\":%s}", time);
  char *answer = safeguard_plain_answer_files (door, request, body.start, &size, 1, NULL, NULL);
  HttpJson danger
      = http_json_get ((HttpJson){answer, answer != NULL ? strlen (answer) : 0}, "danger");

  end_problem (reply, begin_problem (reply, 400, danger), code, field, detail);
  safeguard_plain_free (answer);
}

/* The path of an error, in the names of the body. (transfer full) (nullable) */
static char *
find_field (HttpJson error)
{
  static const char *const names[][2]
      = {{"input", "record"}, {"inputs", "records"}, {"policy", "area"}, {"today", "now"}};
  g_autofree char *path
      = http_json_dup_string (http_json_get (http_json_get (error, "at"), "path"));
  g_autofree char *first = path != NULL ? g_strndup (path, strcspn (path, ".[")) : NULL;

  for (guint i = 0; first != NULL && i < G_N_ELEMENTS (names); i++)
    if (g_str_equal (first, names[i][0]))
      return g_strconcat (names[i][1], path + strlen (first), NULL);

  return g_steal_pointer (&path);
}

static void
free_answer (gpointer answer)
{
  safeguard_plain_free (answer);
}

GBytes *
http_ask (gint64 door, const char *request, HttpReply *reply)
{
  char *text = safeguard_plain_answer (door, request);
  HttpJson answer = {text, strlen (text)}, key = {0}, error = {0};
  g_autoptr (GBytes) bytes = g_bytes_new_with_free_func (text, answer.length, free_answer, text);

  if (!http_json_next (answer, &key, &error) || !http_json_is (key, "error"))
    return g_steal_pointer (&bytes);

  g_autofree char *code = http_json_dup_string (http_json_get (error, "code"));
  g_autofree char *message = http_json_dup_string (http_json_get (error, "message"));
  g_autofree char *field = find_field (error);
  GString *json = begin_problem (reply, g_strcmp0 (code, "too-large") == 0 ? 413 : 422,
                                 http_json_get (answer, "danger"));

  http_json_add (json, "remedy", http_json_get (error, "remedy"));
  http_json_add (json, "nearest", http_json_get (error, "nearest"));
  end_problem (reply, json, code, field, message);

  return NULL;
}

/* --- the request */

static const HttpMember *
find_member (const HttpRoute *route, HttpJson key)
{
  for (const HttpMember *member = route->members; member->name != NULL; member++)
    if (http_json_is (key, member->name))
      return member;

  return NULL;
}

/* The unknown name is not repeated, because it could be personal. */
static void
reject_unknown (const HttpCall *call, const HttpRoute *route, HttpReply *reply)
{
  g_autoptr (GString) text
      = g_string_new ("The body has a member that this route does not take. Use only");

  for (const HttpMember *member = route->members; member->name != NULL; member++)
    g_string_append_printf (text, " '%s'%c", member->name, member[1].name != NULL ? ',' : '.');
  http_reject_body (reply, call->door, call->body, "unknown-key", NULL, text->str);
}

/* Workflow tools often send stored JSON as a string. Its text is still searched for danger. */
static void
reject_string (const HttpCall *call, const HttpMember *member, HttpJson value, HttpReply *reply)
{
  g_autoptr (GString) body = g_string_new_len (call->body.start, value.start - call->body.start);
  const char *end = value.start + value.length;

  for (const char *c = value.start + 1; c < end - 1; c++)
    if (strncmp (c, "\\u0022", 6) == 0)
      {
        g_string_append_c (body, '"');
        c += 5;
      }
    else
      g_string_append_c (body, *c != '\\' ? *c : strchr ("nrt", *++c) != NULL ? ' ' : *c);
  g_string_append (body, end);

  HttpJson decoded = http_json_parse (body->str, body->len);

  http_reject_body (reply, call->door, decoded.start != NULL ? decoded : call->body, "wrong-type",
                    member->name,
                    "This member is a string. Send it as JSON, without encoding it a second time.");
}

/* Puts the value of each member in @values, by its name. Returns FALSE if it fills @reply. */
static gboolean
read_members (const HttpCall *call, const HttpRoute *route, GHashTable *values, HttpReply *reply)
{
  static const char *const objects[] = {"record", "records", "fields", NULL};

  for (HttpJson key = {0}, value = {0};
       reply->body == NULL && http_json_next (call->body, &key, &value);)
    {
      const HttpMember *member = find_member (route, key);

      if (member == NULL)
        reject_unknown (call, route, reply);
      else if (*value.start == '"' && g_strv_contains (objects, member->name))
        reject_string (call, member, value, reply);
      else if (*value.start != 'n'
               && !g_hash_table_insert (values, (gpointer)member->name,
                                        g_memdup2 (&value, sizeof value)))
        http_reject_body (reply, call->door, call->body, "duplicate-key", member->name,
                          "The body has a member twice. Remove one of them.");
    }
  for (const HttpMember *member = route->members; reply->body == NULL && member->name != NULL;
       member++)
    if (member->is_required && !g_hash_table_contains (values, member->name))
      {
        g_autofree char *text = g_strdup_printf ("The body needs the member '%s'.", member->name);

        http_reject_body (reply, call->door, call->body, "missing-key", member->name, text);
      }

  return reply->body == NULL;
}

/* Only the route's members reach the library, and each is one whole JSON value. So a body cannot
 * choose the request type. Returns NULL if it fills @reply. */
static char *
make_request (const HttpCall *call, const HttpRoute *route, HttpReply *reply)
{
  g_autoptr (GHashTable) values = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  g_autoptr (GString) request = g_string_new (route->request);
  g_autofree char *time = NULL;

  if (!read_members (call, route, values, reply))
    return NULL;
  if (!g_hash_table_contains (values, "now"))
    {
      time = read_clock ();
      g_hash_table_insert (values, (gpointer) "now",
                           g_memdup2 (&(HttpJson){time, strlen (time)}, sizeof (HttpJson)));
    }
  for (const HttpMember *member = route->members; member->name != NULL; member++)
    {
      const HttpJson *value = g_hash_table_lookup (values, member->name);

      if (value != NULL && member->key != NULL)
        http_json_add (request, member->key, *value);
    }
  /* A diary's own default is the end of today, when something due this afternoon is overdue. */
  if (g_hash_table_contains (values, "records") && !g_hash_table_contains (values, "at"))
    http_json_add (request, "at", *(HttpJson *)g_hash_table_lookup (values, "now"));

  const HttpJson *record = g_hash_table_lookup (values, "record");

  if (record != NULL && !g_hash_table_contains (values, "area"))
    {
      HttpJson area = http_json_get (*record, "area");

      if (area.start == NULL)
        {
          http_reject_body (
              reply, call->door, call->body, "missing-key", "record.area",
              "The record has no area. Send the 'record' from an earlier answer, as an object.");
          return NULL;
        }
      http_json_add (request, "policy", area);
    }
  g_string_append_c (request, '}');

  return g_string_free (g_steal_pointer (&request), FALSE);
}

void
http_answer (gint64 door, const HttpRoute *route, const char *body, gsize length, HttpReply *reply)
{
  HttpCall call = {.door = door, .body = http_json_parse (body, length)};

  *reply = (HttpReply){.status = 200, .type = HTTP_JSON};
  if (route->request == NULL)
    {
      route->output (&call, reply);
      return;
    }
  if (call.body.start == NULL || *call.body.start != '{')
    {
      http_reject_body (reply, door, (HttpJson){body, length}, "malformed-text", NULL,
                        "The body must be one JSON object in UTF-8, with at most 64 levels of "
                        "nesting. If a child is in danger, call 999.");
      return;
    }

  g_autofree char *request = make_request (&call, route, reply);
  g_autoptr (GBytes) answer = request != NULL ? http_ask (door, request, reply) : NULL;

  if (answer == NULL)
    return;
  call.request = request;
  call.answer = http_json_from_answer (answer);
  if (route->output != NULL)
    route->output (&call, reply);
  else
    reply->body = g_steal_pointer (&answer);
}
