/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a body into a request for the library, and its errors into problem details (RFC 9457). */
#include "http-answer.h"

#include <string.h>

/* The largest body has room for fewer real records than this. */
#define MAX_RECORDS 200000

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

static GString *
begin_body_problem (HttpReply *reply, gint64 door, HttpJson body)
{
  const int64_t size = (int64_t)body.length;
  g_autofree char *time = read_clock ();
  /* This request has no event, so the library rejects it and checks its attachment for danger. */
  g_autofree char *request
      = g_strdup_printf ("{\"safeguard-request\":1,\"verb\":\"record-add\",\"now\":%s}", time);
  char *answer = safeguard_plain_answer_files (door, request, body.start, &size, 1, NULL, NULL);
  HttpJson danger
      = http_json_get ((HttpJson){answer, answer != NULL ? strlen (answer) : 0}, "danger");
  GString *json = begin_problem (reply, 400, danger);

  safeguard_plain_free (answer);

  return json;
}

void
http_reject_body (HttpReply *reply,
                  gint64 door,
                  HttpJson body,
                  const char *code,
                  const char *field,
                  const char *detail)
{
  end_problem (reply, begin_body_problem (reply, door, body), code, field, detail);
}

static void
reject_syntax (HttpReply *reply, gint64 door, HttpJson body)
{
  GString *json = begin_body_problem (reply, door, body);
  guint line, column;

  http_json_locate_error (body.start, body.length, &line, &column);
  g_string_append_printf (json, ",\"line\":%u,\"column\":%u", line, column);

  g_autofree char *detail = g_strdup_printf (
      "The body is not valid at line %u, column %u. Send one JSON object in UTF-8, with at most 64 "
      "levels of nesting. If a child is in danger, call 999.",
      line, column);

  end_problem (reply, json, "malformed-text", NULL, detail);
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
  g_autofree char *source = http_json_dup_string (http_json_get (error, "source"));

  if (source != NULL && g_str_has_prefix (source, "records["))
    return g_strjoin (".", source, path != NULL && *path != '\0' ? path : NULL, NULL);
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

static GBytes *
take_answer (char *text, HttpReply *reply)
{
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

GBytes *
http_ask (gint64 door, const char *request, HttpReply *reply)
{
  return take_answer (safeguard_plain_answer (door, request), reply);
}

/* Each record is a separate attachment, so that a damaged one cannot spoil the request. */
static GBytes *
ask_about_records (const HttpCall *call, HttpJson records, HttpReply *reply)
{
  g_autoptr (GString) data = g_string_sized_new (records.length);
  g_autoptr (GArray) sizes = g_array_new (FALSE, FALSE, sizeof (int64_t));

  for (HttpJson record = {0}; http_json_next (records, NULL, &record);)
    {
      if (sizes->len == MAX_RECORDS)
        {
          http_reject (reply, 413, "too-large",
                       "The list has too many records. Send fewer at a time.");
          return NULL;
        }

      g_autofree char *text = http_json_dup_string (record);
      int64_t size = (int64_t)(text != NULL ? strlen (text) : record.length);

      g_string_append_len (data, text != NULL ? text : record.start, (gssize)size);
      g_array_append_val (sizes, size);
    }

  return take_answer (safeguard_plain_answer_files (call->door, call->request, data->str,
                                                    (const void *)sizes->data, (int32_t)sizes->len,
                                                    NULL, NULL),
                      reply);
}

/* --- the request */

static const char *const json_members[] = {"events", "fields", "record", "records", NULL};

/* The object or array that the string @value has in it, or NULL. (transfer full) */
static char *
decode_member (HttpJson key, HttpJson value)
{
  for (const char *const *name = json_members; *value.start == '"' && *name != NULL; name++)
    if (http_json_is (key, *name))
      {
        g_autofree char *text = http_json_dup_string (value);
        HttpJson json = text != NULL ? http_json_parse (text, strlen (text)) : (HttpJson){0};

        if (json.start != NULL && (*json.start == '{' || *json.start == '['))
          return g_strndup (json.start, json.length);
      }

  return NULL;
}

/* Workflow tools send stored JSON as a string, and "" for a member that was left empty. This
 * decodes the first and makes the second null. */
static GString *
normalise (HttpJson body)
{
  GString *out = g_string_sized_new (body.length);
  const char *copied = body.start;

  for (HttpJson key = {0}, value = {0}; http_json_next (body, &key, &value);)
    {
      g_autofree char *text
          = http_json_is (value, "") ? g_strdup ("null") : decode_member (key, value);

      if (text == NULL)
        continue;
      g_string_append_len (out, copied, value.start - copied);
      g_string_append (out, text);
      copied = value.start + value.length;
    }

  return g_string_append_len (out, copied, body.start + body.length - copied);
}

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

/* For a string that is not valid JSON. Its text is still searched for danger. */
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
  http_reject_body (
      reply, call->door, (HttpJson){body->str, body->len}, "wrong-type", member->name,
      "This member is a string that is not valid JSON. Check that it was not cut short.");
}

/* Puts the value of each member in @values, by its name. Returns FALSE if it fills @reply. */
static gboolean
read_members (const HttpCall *call, const HttpRoute *route, GHashTable *values, HttpReply *reply)
{
  for (HttpJson key = {0}, value = {0};
       reply->body == NULL && http_json_next (call->body, &key, &value);)
    {
      const HttpMember *member = find_member (route, key);

      if (member == NULL)
        reject_unknown (call, route, reply);
      else if (*value.start == '"' && g_strv_contains (json_members, member->name))
        reject_string (call, member, value, reply);
      else if (*value.start != 'n'
               && !g_hash_table_insert (values, (gpointer)member->name,
                                        g_memdup2 (&value, sizeof value)))
        http_reject_body (reply, call->door, call->body, "duplicate-key", member->name,
                          "The body has a member twice. Remove one of them.");
    }
  for (const HttpMember *member = route->members; reply->body == NULL && member->name != NULL;
       member++)
    if (member->is_required && !g_hash_table_contains (values, member->name)
        && (member->instead == NULL || !g_hash_table_contains (values, member->instead)))
      {
        g_autofree char *text = g_strdup_printf ("The body needs the member '%s'.", member->name);

        http_reject_body (reply, call->door, call->body, "missing-key", member->name, text);
      }

  return reply->body == NULL;
}

/* Only the route's members reach the library, and each is one whole JSON value. So a body cannot
 * choose the request type. A list of records goes in @records instead. Returns NULL if it fills
 * @reply. */
static char *
make_request (const HttpCall *call, const HttpRoute *route, HttpJson *records, HttpReply *reply)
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

      if (value != NULL && g_str_equal (member->name, "records") && *value->start == '[')
        {
          *records = *value;
          http_json_add (request, member->key, (HttpJson){"[]", 2});
        }
      else if (value != NULL && member->key != NULL)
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
          http_reject_body (reply, call->door, call->body, "missing-key", "record.area",
                            "The record has no area. Send the 'record' from an earlier answer.");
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
      reject_syntax (reply, door, (HttpJson){body, length});
      return;
    }

  g_autoptr (GString) normal = normalise (call.body);
  HttpJson records = {0};

  call.body = (HttpJson){normal->str, normal->len};

  g_autofree char *request = make_request (&call, route, &records, reply);

  if ((call.request = request) == NULL)
    return;

  g_autoptr (GBytes) answer = records.start != NULL ? ask_about_records (&call, records, reply)
                                                    : http_ask (door, request, reply);

  if (answer == NULL)
    return;
  call.answer = http_json_from_answer (answer);
  if (route->output != NULL)
    route->output (&call, reply);
  else
    reply->body = g_steal_pointer (&answer);
}
