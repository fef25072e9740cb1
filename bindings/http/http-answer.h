/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard-plain.h>

#include "http-json.h"

#define HTTP_JSON_TYPE "application/json"
/* Without this, Windows PowerShell 5.1 reads a reply as Latin-1. */
#define HTTP_CHARSET "; charset=utf-8"
#define HTTP_JSON HTTP_JSON_TYPE HTTP_CHARSET

typedef struct
{
  guint status;
  const char *type;
  GBytes *body;
  const char *danger; /* "true" or "false" for a body that has no summary. Otherwise NULL */
} HttpReply;

/* A request that the library has answered without an error. */
typedef struct
{
  gint64 door;
  HttpJson body, answer;
  const char *request;
} HttpCall;

typedef void HttpOutput (const HttpCall *call, HttpReply *reply);

typedef struct
{
  const char *name;
  const char *key; /* its name in the library's request, or NULL if only the output reads it */
  gboolean is_required;
  const char *instead; /* a member that can take its place; or NULL */
} HttpMember;

typedef struct
{
  const char *path;
  const char *request;       /* the start of the library's request. NULL for a GET route */
  const HttpMember *members; /* ends with a NULL name */
  HttpOutput *output;        /* NULL to send the library's answer */
} HttpRoute;

/* These are generated from routes.py. Each list ends with a NULL. */
extern const HttpRoute http_routes[];
extern const char *const http_checklist_columns[], *const http_due_columns[];
extern const char http_openapi[], http_swagger[];

/* Fills an empty @reply. @body has a NUL after its @length bytes. The thread's current GCancellable
 * stops the work, and the reply must then not be used. */
void
http_answer (gint64 door, const HttpRoute *route, const char *body, gsize length, HttpReply *reply);
/* Returns the library's answer, which has a NUL after it. For an error, it fills @reply and returns
 * NULL. */
GBytes *http_ask (gint64 door, const char *request, HttpReply *reply);
/* Sets @reply to an error of the server's own. */
void http_reject (HttpReply *reply, guint status, const char *code, const char *detail);
/* The same for an error in @body, with any danger that it reports. @field may be NULL. */
void http_reject_body (HttpReply *reply,
                       gint64 door,
                       HttpJson body,
                       const char *code,
                       const char *field,
                       const char *detail);
void http_reply_clear (HttpReply *reply);

static inline HttpJson
http_json_from_answer (GBytes *answer)
{
  return (HttpJson){g_bytes_get_data (answer, NULL), g_bytes_get_size (answer)};
}

/* http-output.c */
HttpOutput http_write_health, http_write_openapi, http_write_swagger, http_write_rows,
    http_write_csv, http_write_due_rows, http_write_due_csv, http_write_file;
