/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The replies that are not simply the library's answer: rows, CSV, files and the GET routes. */
#include "http-answer.h"

#include <string.h>

#define CSV "text/csv; charset=utf-8"
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

static void
end_object (HttpReply *reply, GString *json)
{
  reply->body = g_string_free_to_bytes (g_string_append (json, "}\n"));
}

static GBytes *
make_health (gint64 door)
{
  static const char *const members[] = {"id", "area", "digest"};
  char *text = safeguard_plain_answer (door, "{\"safeguard-request\":1,\"verb\":\"policy-list\"}");
  HttpJson answer = {text, strlen (text)}, packs = http_json_get (answer, "editions");
  GString *json = g_string_new ("{\"status\":\"ok\"");

  http_json_add (json, "library_version", http_json_get (answer, "library_version"));
  http_json_add (json, "packs_version", http_json_get (answer, "packs_version"));
  g_string_append (json, ",\"overlays\":[");
  for (HttpJson pack = {0}; http_json_next (packs, NULL, &pack);)
    {
      if (*http_json_get (pack, "bundled").start == 't')
        continue;
      g_string_append (json, json->str[json->len - 1] == '[' ? "{" : ",{");
      for (guint i = 0; i < G_N_ELEMENTS (members); i++)
        http_json_add (json, members[i], http_json_get (pack, members[i]));
      g_string_append_c (json, '}');
    }
  safeguard_plain_free (text);

  return g_string_free_to_bytes (g_string_append (json, "]}\n"));
}

/* The packs do not change while the server runs. */
void
http_write_health (const HttpCall *call, HttpReply *reply)
{
  static GBytes *health;

  if (g_once_init_enter (&health))
    g_once_init_leave (&health, make_health (call->door));
  reply->body = g_bytes_ref (health);
}

void
http_write_openapi (const HttpCall *call, HttpReply *reply)
{
  reply->body = g_bytes_new_static (http_openapi, strlen (http_openapi));
}

void
http_write_swagger (const HttpCall *call, HttpReply *reply)
{
  reply->body = g_bytes_new_static (http_swagger, strlen (http_swagger));
}

/* Takes @body, which has no place for the summary. */
static void
set_file (const HttpCall *call, const char *type, GBytes *body, HttpReply *reply)
{
  HttpJson danger = http_json_get (http_json_get (call->answer, "summary"), "danger");

  reply->type = type;
  reply->body = body;
  reply->danger = danger.start != NULL && *danger.start == 't' ? "true" : "false";
}

void
http_write_file (const HttpCall *call, HttpReply *reply)
{
  g_autofree char *content = http_json_dup_string (http_json_get (call->answer, "content"));
  gsize size;
  guchar *data = g_base64_decode (content, &size);
  gboolean is_zip = size > 2 && memcmp (data, "PK", 2) == 0;

  set_file (call,
            is_zip ? "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
                   : "text/html; charset=utf-8",
            g_bytes_new_take (data, size), reply);
}

/* --- lists as flat rows */

static void
add_cell (GString *csv, HttpJson value)
{
  g_autofree char *text = http_json_dup_string (value);

  if (text == NULL)
    {
      g_string_append_len (csv, value.start, (gssize)value.length);
      return;
    }
  /* A spreadsheet would run this text as a formula. */
  g_string_append (csv, *text != '\0' && strchr ("=+-@\t\r", *text) != NULL ? "\"'" : "\"");
  for (const char *c = text; *c != '\0'; c++)
    {
      if (*c == '"')
        g_string_append_c (csv, '"');
      g_string_append_c (csv, *c);
    }
  g_string_append_c (csv, '"');
}

/* An item of one of the answer's lists. */
typedef struct
{
  const char *list;
  HttpJson item;
  guint64 position; /* in the library's list of what is due. Other items come last */
} Row;

static int
compare_rows (gconstpointer a, gconstpointer b)
{
  const Row *one = a, *other = b;

  return (one->position > other->position) - (one->position < other->position);
}

/* (transfer full) */
static GArray *
list_rows (const HttpCall *call, const char *const *lists)
{
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (Row));

  for (; *lists != NULL; lists++)
    {
      HttpJson items = http_json_get (call->answer, *lists);

      for (HttpJson item = {0}; http_json_next (items, NULL, &item);)
        {
          const char *number = http_json_get (item, "row").start;
          Row row
              = {*lists, item, number != NULL ? g_ascii_strtoull (number, NULL, 10) : G_MAXUINT64};

          g_array_append_val (rows, row);
        }
    }
  g_array_sort (rows, compare_rows);

  return rows;
}

/* The column "list" has the name of the list that the row came from. */
static void
add_row (GString *out, const Row *row, const char *const *columns, gboolean is_csv)
{
  g_autofree char *name = g_strconcat ("\"", row->list, "\"", NULL);
  guint n = g_strv_length ((char **)columns);
  g_autofree HttpJson *values = g_new0 (HttpJson, n);

  for (HttpJson key = {0}, value = {0}; http_json_next (row->item, &key, &value);)
    for (guint i = 0; *value.start != 'n' && i < n; i++)
      if (http_json_is (key, columns[i]))
        values[i] = value;
  if (!is_csv)
    g_string_append (out, out->str[out->len - 1] == '[' ? "{" : ",{");
  for (const char *const *column = columns; *column != NULL; column++)
    {
      HttpJson value = g_str_equal (*column, "list") ? (HttpJson){name, strlen (name)}
                                                     : values[column - columns];

      /* An alarm or a warning has a message instead of a name. */
      if (value.start == NULL && g_str_equal (*column, "name"))
        value = http_json_get (row->item, "message");
      if (is_csv)
        add_cell (g_string_append (out, column > columns ? "," : ""), value);
      else
        http_json_add (out, *column, value);
    }
  g_string_append (out, is_csv ? "\r\n" : "}");
}

static GString *
begin_with_summary (const HttpCall *call)
{
  GString *json = g_string_new ("{");
  HttpJson incomplete = http_json_get (call->answer, "incomplete");

  http_json_add (json, "summary", http_json_get (call->answer, "summary"));
  if (incomplete.start != NULL)
    http_json_add (json, "incomplete", incomplete);

  return json;
}

static void
write_lists (const HttpCall *call,
             const char *const *lists,
             const char *const *columns,
             gboolean is_csv,
             HttpReply *reply)
{
  g_autofree char *headings = g_strjoinv (",", (char **)columns);
  g_autoptr (GArray) rows = list_rows (call, lists);
  /* Excel needs the mark to recognise UTF-8. */
  GString *out = is_csv ? g_string_new (BYTE_ORDER_MARK) : begin_with_summary (call);

  if (is_csv)
    g_string_append_printf (out, "%s\r\n", headings);
  else
    g_string_append (out, ",\"rows\":[");
  for (guint i = 0; i < rows->len; i++)
    add_row (out, &g_array_index (rows, Row, i), columns, is_csv);
  if (is_csv)
    set_file (call, CSV, g_string_free_to_bytes (out), reply);
  else
    end_object (reply, g_string_append (out, "]"));
}

static const char *const due_lists[]
    = {"alarms", "unreadable", "warnings", "undated", "entries", "matters", "not_listed", NULL};

void
http_write_due_rows (const HttpCall *call, HttpReply *reply)
{
  write_lists (call, due_lists, http_due_columns, FALSE, reply);
}

void
http_write_due_csv (const HttpCall *call, HttpReply *reply)
{
  write_lists (call, due_lists, http_due_columns, TRUE, reply);
}

/* --- a record's tables */

static void
write_table_rows (const HttpCall *call, HttpJson table, HttpReply *reply)
{
  GString *json = begin_with_summary (call);

  http_json_add (json, "columns", http_json_get (table, "columns"));
  http_json_add (json, "rows", http_json_get (table, "rows"));
  end_object (reply, json);
}

/* The library writes this, so that headings and money are the same as in the command's files. */
static void
write_table_csv (const HttpCall *call, guint index, HttpReply *reply)
{
  g_autofree char *request
      = g_strdup_printf ("{\"attribute\":\"tables.%u.to_csv\",%s", index, call->request + 1);
  g_autoptr (GBytes) answer = http_ask (call->door, request, reply);

  if (answer == NULL)
    return;

  g_autofree char *text
      = http_json_dup_string (http_json_get (http_json_from_answer (answer), "value"));
  GString *csv = g_string_new (g_str_has_prefix (text, BYTE_ORDER_MARK) ? "" : BYTE_ORDER_MARK);

  set_file (call, CSV, g_string_free_to_bytes (g_string_append (csv, text)), reply);
}

static void
write_table (const HttpCall *call, gboolean is_csv, HttpReply *reply)
{
  HttpJson wanted = http_json_get (call->body, "table"),
           tables = http_json_get (call->answer, "tables");
  g_autoptr (GString) problem = g_string_new ("The record has no such table. It has: checklist");
  guint index = 0;

  if (wanted.start == NULL || http_json_is (wanted, "checklist"))
    write_lists (call, (const char *const[]){"checklist", NULL}, http_checklist_columns, is_csv,
                 reply);
  for (HttpJson table = {0}; reply->body == NULL && http_json_next (tables, NULL, &table); index++)
    {
      g_autofree char *id = http_json_dup_string (http_json_get (table, "id"));

      if (!http_json_is (wanted, id))
        g_string_append_printf (problem, ", %s", id);
      else if (is_csv)
        write_table_csv (call, index, reply);
      else
        write_table_rows (call, table, reply);
    }
  if (reply->body == NULL)
    http_reject_body (reply, call->door, call->body, "wrong-value", "table",
                      g_string_append (problem, ".")->str);
}

void
http_write_rows (const HttpCall *call, HttpReply *reply)
{
  write_table (call, FALSE, reply);
}

void
http_write_csv (const HttpCall *call, HttpReply *reply)
{
  write_table (call, TRUE, reply);
}
