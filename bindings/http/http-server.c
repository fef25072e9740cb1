/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Connections, access checks, limits and the log.
 *
 * A few threads serve all the connections and answer small requests themselves, which keeps the
 * processor's caches warm. Anything that could be slow goes to a worker, so that it blocks nobody.
 * Lists and very long records have workers of their own, so that other requests never wait for
 * them. The main thread replies to any request that runs out of time, and cancels its work.
 */
/* For POLLRDHUP. Without it, glibc also resets a handler after one signal, and a second would end
 * the program. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif

#include "http-server.h"

#include <gio/gnetworking.h>
#include <microhttpd.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#ifdef G_OS_UNIX
#include <poll.h>
#endif
#ifdef __SANITIZE_THREAD__
#include <sanitizer/tsan_interface.h>
#endif

#include "http-answer.h"
#include "safeguard-to-utf8-private.h"

#ifndef SHUT_RDWR
#define SHUT_RDWR SD_BOTH
#endif

/* This many connections over the limit are given a 503. Any more wait. */
#define SPARE_CONNECTIONS 32
/* A whole request or reply may take this many times the idle limit. */
#define TRANSFER_FACTOR 4
/* A rejected body is read to its end, because closing early can lose the reply. Many clients send a
 * Basic password only after that reply. This much is read beyond the limit for a body. */
#define MAX_DISCARDED_BYTES (1 << 20)
/* A record of this size has a few dozen events at most. */
#define MAX_QUICK_BYTES 4096
/* A larger record waits with the lists. A child's record seldom has half as many events. */
#define MAX_ORDINARY_BYTES (1 << 20)
#define MAX_ORDINARY_EVENTS 1000
#define MAX_BATCH_WORKERS 4
#define STACK_BYTES ((size_t)8 << 20)

typedef struct
{
  const HttpSettings *settings;
  GMutex lock; /* for @connections and their deadlines, and for @pending and their bodies */
  GHashTable *connections;
  GHashTable *pending; /* the requests that wait for a worker. Whoever removes one replies to it */
  GThreadPool *workers, *batch_workers; /* their number limits memory */
  int n_requests;                       /* atomic */
} Server;

typedef struct
{
  MHD_socket socket;
  gint64 deadline;
  gboolean is_spare;
} Connection;

/* Its connection has one reference, and the workers may have another. */
typedef struct
{
  const HttpRoute *route; /* NULL if it is unknown */
  struct MHD_Connection *link;
  GString *body;             /* NULL once a worker has taken it */
  GCancellable *cancellable; /* NULL unless it is given to the workers */
  char charset[41];          /* from Content-Type, or empty */
  gsize n_discarded;
  gint64 started, stop_at;
  MHD_socket socket;
  gboolean can_probe, is_probed; /* see has_hung_up() */
  HttpReply reply;               /* has a body once the request is rejected or answered */
} Request;

static int is_stopping; /* atomic */

/* The thread sanitizer cannot see GLib's locks, so these two tell it. */
static void
lock (Server *self)
{
  g_mutex_lock (&self->lock);
#ifdef __SANITIZE_THREAD__
  __tsan_acquire (&self->lock);
#endif
}

static void
unlock (Server *self)
{
#ifdef __SANITIZE_THREAD__
  __tsan_release (&self->lock);
#endif
  g_mutex_unlock (&self->lock);
}

/* --- connections */

static Connection *
get_connection (struct MHD_Connection *link)
{
  return MHD_get_connection_info (link, MHD_CONNECTION_INFO_SOCKET_CONTEXT)->socket_context;
}

static void
set_deadline (Server *self, Connection *connection, gboolean waits_for_client)
{
  lock (self);
  connection->deadline
      = waits_for_client ? g_get_monotonic_time ()
                               + G_TIME_SPAN_SECOND * TRANSFER_FACTOR * self->settings->idle_seconds
                         : G_MAXINT64;
  unlock (self);
}

static void
on_connection (void *server,
               struct MHD_Connection *link,
               void **context,
               enum MHD_ConnectionNotificationCode code)
{
  Server *self = server;
  Connection *added = code == MHD_CONNECTION_NOTIFY_STARTED ? g_new0 (Connection, 1) : NULL;

  if (added != NULL)
    {
      added->socket = MHD_get_connection_info (link, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
      set_deadline (self, added, TRUE);
      *context = added;
    }
  lock (self);
  if (added != NULL)
    {
      added->is_spare
          = (int)g_hash_table_size (self->connections) >= self->settings->max_connections;
      g_hash_table_add (self->connections, added);
    }
  else
    g_hash_table_remove (self->connections, *context);
  unlock (self);
}

/* The idle limit alone would let a client keep its connection by sending one byte at a time. */
static void
close_if_late (gpointer key, gpointer value, gpointer unused)
{
  const Connection *connection = key;

  if (connection->deadline < g_get_monotonic_time ())
    shutdown (connection->socket, SHUT_RDWR);
}

/* --- checks on the headers */

/* A missing header is "". */
static const char *
get_header (struct MHD_Connection *link, const char *name)
{
  const char *value = MHD_lookup_connection_value (link, MHD_HEADER_KIND, name);

  return value != NULL ? value : "";
}

static guint64
get_length (struct MHD_Connection *link)
{
  return g_ascii_strtoull (get_header (link, "Content-Length"), NULL, 10);
}

/* A website can point its own name at this computer, and then call it from a browser. */
static gboolean
check_host (const HttpSettings *settings, const char *host)
{
  if (settings->is_behind_proxy || !g_inet_address_get_is_loopback (settings->address))
    return TRUE;

  gsize bracket = *host == '[', length = strcspn (host + bracket, bracket ? "]" : ":");
  const char *rest = host + bracket + length;
  g_autofree char *name = g_ascii_strdown (host + bracket, (gssize)length);

  if (bracket && *rest++ != ']')
    return FALSE;
  if (*rest == ':')
    rest += 1 + strspn (rest + 1, "0123456789");
  if (*rest != '\0')
    return FALSE;
  if (g_str_equal (name, "localhost") || g_str_equal (name, "127.0.0.1"))
    return TRUE;

  g_autofree char *own = g_inet_address_to_string (settings->address);

  return g_str_equal (name, own);
}

/* With Basic authentication, the token is the password. (transfer full) (nullable) */
static char *
hash_token (const char *header)
{
  if (g_ascii_strncasecmp (header, "Bearer ", 7) == 0)
    return g_compute_checksum_for_string (G_CHECKSUM_SHA256, header + 7, -1);
  if (g_ascii_strncasecmp (header, "Basic ", 6) != 0)
    return NULL;

  gsize length;
  g_autofree guchar *pair = g_base64_decode (header + 6, &length);
  const guchar *colon = memchr (pair, ':', length);

  return colon != NULL ? g_compute_checksum_for_data (G_CHECKSUM_SHA256, colon + 1,
                                                      length - (gsize)(colon + 1 - pair))
                       : NULL;
}

/* Digests are compared, so the time taken says nothing about the token. */
static gboolean
check_token (const HttpSettings *settings, const char *header)
{
  if (settings->token_digest == NULL)
    return TRUE;

  g_autofree char *digest = hash_token (header);

  return g_strcmp0 (digest, settings->token_digest) == 0;
}

static gboolean
is_encoded (const char *encoding)
{
  return *encoding != '\0' && g_ascii_strcasecmp (encoding, "identity") != 0;
}

/* A browser will not send this type to another site without asking first. */
static gboolean
is_json (const char *type)
{
  return strcspn (type, "; ") == strlen (HTTP_JSON_TYPE)
         && g_ascii_strncasecmp (type, HTTP_JSON_TYPE, strlen (HTTP_JSON_TYPE)) == 0;
}

static gboolean
is_allowed_origin (const HttpSettings *settings, struct MHD_Connection *link)
{
  return settings->origin != NULL && g_str_equal (get_header (link, "Origin"), settings->origin);
}

static void
reject_size (const HttpSettings *settings, HttpReply *reply)
{
  g_autofree char *text
      = g_strdup_printf ("The body is larger than %d bytes, so it was not read. Send less at a "
                         "time. If a child is in danger, call 999.",
                         settings->max_body);

  http_reject (reply, 413, "too-large", text);
}

static void
check_headers (const HttpSettings *settings,
               struct MHD_Connection *link,
               const char *method,
               Request *request)
{
  HttpReply *reply = &request->reply;
  gboolean is_post = request->route != NULL && request->route->request != NULL;

  if (!check_host (settings, get_header (link, "Host")))
    http_reject (reply, 421, "wrong-host",
                 "This server is only for its own computer. Use 'localhost' in the address.");
  else if (get_connection (link)->is_spare || g_atomic_int_get (&is_stopping))
    http_reject (reply, 503, "busy",
                 "The server has too many connections, or is stopping. Try again.");
  else if (request->route == NULL)
    http_reject (reply, 404, "unknown-route", "There is no such route. See /openapi.json.");
  else if (g_str_equal (method, "OPTIONS") && is_allowed_origin (settings, link))
    *reply = (HttpReply){204, HTTP_JSON, g_bytes_new_static ("", 0), NULL};
  else if (is_post ? !g_str_equal (method, "POST")
                   : !g_str_equal (method, "GET") && !g_str_equal (method, "HEAD"))
    http_reject (reply, 405, "wrong-method",
                 is_post ? "Use POST for this route." : "Use GET for this route.");
  else if (is_post && !check_token (settings, get_header (link, "Authorization")))
    http_reject (reply, 401, "unauthorised",
                 "The token is missing or wrong. Send the header 'Authorization: Bearer TOKEN', or "
                 "use the token as a Basic password.");
  else if (is_post && !is_json (get_header (link, "Content-Type")))
    http_reject (reply, 415, "wrong-content-type",
                 "Send the header 'Content-Type: " HTTP_JSON "'.");
  else if (is_post && is_encoded (get_header (link, "Content-Encoding")))
    http_reject (
        reply, 415, "wrong-content-encoding",
        "The server cannot decode the body. Send it uncompressed, with no 'Content-Encoding'.");
  else if (get_length (link) > (guint64)settings->max_body)
    reject_size (settings, reply);
  else if (!is_post)
    http_answer (settings->door, request->route, "", 0, reply);
}

/* --- requests */

static enum MHD_Result
send_reply (Server *self, struct MHD_Connection *link, const Request *request)
{
  const HttpReply *reply = &request->reply;
  gboolean has_origin = is_allowed_origin (self->settings, link);
  const char *const headers[][2] = {
      {"Content-Type", reply->type},
      {"Cache-Control", "no-store"},
      {"X-Content-Type-Options", "nosniff"},
      {"Safeguard-Danger", reply->danger},
      {"WWW-Authenticate", reply->status == 401 ? "Bearer" : NULL},
      {"WWW-Authenticate", reply->status == 401 ? "Basic realm=\"safeguard\"" : NULL},
      {"Allow", reply->status != 405              ? NULL
                : request->route->request != NULL ? "POST"
                                                  : "GET, HEAD"},
      {"Retry-After", reply->status == 503 ? "1" : NULL},
      {"Connection",
       get_connection (link)->is_spare || g_atomic_int_get (&is_stopping) ? "close" : NULL},
      {"Access-Control-Allow-Origin", has_origin ? self->settings->origin : NULL},
      {"Access-Control-Allow-Headers", has_origin ? "Authorization, Content-Type" : NULL},
      {"Access-Control-Expose-Headers", has_origin ? "Safeguard-Danger" : NULL},
  };
  /* The body lasts until on_completed(). */
  struct MHD_Response *response = MHD_create_response_from_buffer (
      g_bytes_get_size (reply->body), (void *)g_bytes_get_data (reply->body, NULL),
      MHD_RESPMEM_PERSISTENT);
  enum MHD_Result result = MHD_YES;

  if (response == NULL)
    return MHD_NO;
  for (guint i = 0; result == MHD_YES && i < G_N_ELEMENTS (headers); i++)
    if (headers[i][1] != NULL)
      result = MHD_add_response_header (response, headers[i][0], headers[i][1]);
  set_deadline (self, get_connection (link), TRUE);
  if (result == MHD_YES)
    result = MHD_queue_response (link, reply->status, response);
  MHD_destroy_response (response);

  return result;
}

static void
read_charset (struct MHD_Connection *link, Request *request)
{
  g_autofree char *type = g_ascii_strdown (get_header (link, "Content-Type"), -1);
  const char *name = strstr (type, "charset=");

  if (name == NULL)
    return;
  name += strlen ("charset=");
  name += *name == '"';
  g_strlcpy (request->charset, name,
             MIN (strspn (name, G_CSET_a_2_z G_CSET_DIGITS "-_") + 1, sizeof request->charset));
}

static enum MHD_Result
begin_request (Server *self,
               struct MHD_Connection *link,
               const char *path,
               const char *method,
               Request *request)
{
  g_atomic_int_inc (&self->n_requests);
  request->started = g_get_monotonic_time ();
  request->body = g_string_new (NULL);
  for (const HttpRoute *route = http_routes; route->path != NULL; route++)
    if (g_str_equal (route->path, path))
      request->route = route;
  check_headers (self->settings, link, method, request);
  read_charset (link, request);

  guint64 max_read = MAX_DISCARDED_BYTES + (guint64)self->settings->max_body;

  return request->reply.body != NULL
                 && (request->reply.status == 413 || get_length (link) > max_read
                     || *get_header (link, "Expect") != '\0')
             ? send_reply (self, link, request)
             : MHD_YES;
}

/* libmicrohttpd cannot reply in the middle of a body, so a very long one ends the connection. */
static enum MHD_Result
read_body (const HttpSettings *settings, Request *request, const char *data, size_t *size)
{
  if (request->reply.body == NULL && request->body->len + *size > (gsize)settings->max_body)
    reject_size (settings, &request->reply);
  if (request->reply.body == NULL)
    g_string_append_len (request->body, data, (gssize)*size);
  else
    request->n_discarded += *size;
  *size = 0;

  return request->n_discarded <= MAX_DISCARDED_BYTES + (gsize)settings->max_body ? MHD_YES : MHD_NO;
}

static gboolean
has_member (const HttpRoute *route, const char *name)
{
  for (const HttpMember *member = route->members; member->name != NULL; member++)
    if (g_str_equal (member->name, name))
      return TRUE;

  return FALSE;
}

/* Parsing would be too slow here. Each event has a member "type", which is escaped if its record
 * was sent as text. */
static gboolean
is_long_record (const GString *body)
{
  guint n_events = 0;

  if (body->len > MAX_ORDINARY_BYTES)
    return TRUE;
  for (const char *c = body->str; (c = strstr (c, "\"type")) != NULL; c++)
    n_events++;

  return n_events > MAX_ORDINARY_EVENTS;
}

/* Returns NULL if the request is quick enough to answer at once. The work on one record depends on
 * its size, but a short request for a list can still be slow. */
static GThreadPool *
choose_workers (const Server *self, const Request *request)
{
  if (has_member (request->route, "records") || is_long_record (request->body))
    return self->batch_workers;

  gboolean is_one_record
      = has_member (request->route, "record")
        || (has_member (request->route, "kind") && has_member (request->route, "events"));

  return is_one_record && request->body->len <= MAX_QUICK_BYTES ? NULL : self->workers;
}

/* libmicrohttpd does not watch a suspended connection. Its sockets never block.
 *
 * A client that has only finished sending looks the same as one that has gone. So it is sent an
 * interim reply, which it must skip. If it has gone, its computer resets the connection. */
static gboolean
has_hung_up (Request *request)
{
#ifdef POLLRDHUP
  static const char probe[] = "HTTP/1.1 100 Continue\r\n\r\n";
  struct pollfd state = {request->socket, POLLRDHUP | POLLOUT, 0};

  if (poll (&state, 1, 0) <= 0 || (state.revents & ~POLLOUT) == 0)
    return FALSE;
  if (!request->can_probe || (state.revents & (POLLERR | POLLHUP)) != 0)
    return TRUE;
  if (request->is_probed || (state.revents & POLLOUT) == 0)
    return FALSE;
  request->is_probed = TRUE;

  return send (request->socket, probe, strlen (probe), 0) != (gssize)strlen (probe);
#else
  char byte;

  return recv (request->socket, &byte, 1, MSG_PEEK) == 0;
#endif
}

static void
clear_request (gpointer request)
{
  g_clear_object (&((Request *)request)->cancellable);
}

static void
release_request (Request *request)
{
  g_atomic_rc_box_release_full (request, clear_request);
}

static gboolean
is_late (const Request *request)
{
  return g_get_monotonic_time () > request->stop_at;
}

static void
reject_stopped (Request *request)
{
  http_reject (
      &request->reply, 503, "stopped",
      is_late (request)
          ? "The request was not finished in time, and was not checked for danger. Try again, "
            "or send less at a time. If a child is in danger, call 999."
          : "The request was stopped because the client closed its side of the connection, and was "
            "not checked for danger. "
            "Keep the connection open until the reply arrives. If a child is in danger, call 999.");
}

/* Replies at once, whether the request is still in the queue or a worker has begun it. */
static void
stop_requests (Server *self)
{
  g_autoptr (GPtrArray) stopped = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer key;

  lock (self);
  g_hash_table_iter_init (&iter, self->pending);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    if (is_late (key) || has_hung_up (key))
      {
        g_ptr_array_add (stopped, key);
        g_hash_table_iter_remove (&iter);
      }
  unlock (self);
  for (guint i = 0; i < stopped->len; i++)
    {
      Request *request = stopped->pdata[i];

      g_cancellable_cancel (request->cancellable);
      reject_stopped (request);
      MHD_resume_connection (request->link);
    }
}

/* Returns NULL if the request has been stopped. (transfer full) */
static GString *
take_body (Server *self, Request *request)
{
  lock (self);
  GString *body
      = g_hash_table_contains (self->pending, request) ? g_steal_pointer (&request->body) : NULL;
  unlock (self);

  return body;
}

/* Takes @reply. libmicrohttpd then calls on_request() again, which sends it. */
static void
finish_request (Server *self, Request *request, HttpReply *reply)
{
  lock (self);
  gboolean is_awaited = g_hash_table_remove (self->pending, request);
  unlock (self);

  if (!is_awaited)
    {
      http_reply_clear (reply);
      return;
    }
  request->reply = *reply;
  MHD_resume_connection (request->link);
}

static void
answer (const Server *self, const Request *request, const GString *body, HttpReply *reply)
{
  const char *declared = *request->charset != '\0' ? request->charset : NULL;
  gsize invalid;
  g_autoptr (GString) text = safeguard_encoding_to_utf8 (body->str, body->len, declared, &invalid);

  /* Damaged text is passed on as it came, to be rejected and searched for danger. */
  if (text != NULL && invalid >= text->len)
    body = text;
  http_answer (self->settings->door, request->route, body->str, body->len, reply);
}

static void
answer_in_worker (gpointer data, gpointer server)
{
  Server *self = server;
  Request *request = data;
  g_autoptr (GString) body = take_body (self, request);

  if (body != NULL)
    {
      HttpReply reply;

      g_cancellable_push_current (request->cancellable);
      answer (self, request, body, &reply);
      g_cancellable_pop_current (request->cancellable);
      finish_request (self, request, &reply);
    }
  release_request (request);
}

static void
give_to_workers (Server *self, GThreadPool *workers, struct MHD_Connection *link, Request *request)
{
  request->link = link;
  request->socket = get_connection (link)->socket;
  request->cancellable = g_cancellable_new ();
  g_atomic_rc_box_acquire (request);
  MHD_suspend_connection (link);
  lock (self);
  g_hash_table_add (self->pending, request);
  unlock (self);
  /* The pool's threads have all started, so this cannot fail. */
  g_thread_pool_push (workers, request, NULL);
}

static enum MHD_Result
on_request (void *server,
            struct MHD_Connection *link,
            const char *path,
            const char *method,
            const char *version,
            const char *data,
            size_t *size,
            void **context)
{
  Server *self = server;
  Request *request = *context;

  if (request == NULL)
    return begin_request (self, link, path, method, *context = g_atomic_rc_box_new0 (Request));
  if (*size > 0)
    return read_body (self->settings, request, data, size);
  if (request->reply.body == NULL)
    {
      GThreadPool *workers = choose_workers (self, request);

      set_deadline (self, get_connection (link), FALSE);
      request->stop_at = request->started + G_TIME_SPAN_SECOND * self->settings->batch_seconds;
      if (workers == NULL)
        answer (self, request, request->body, &request->reply);
      else if (is_late (request))
        reject_stopped (request);
      else
        {
          /* HTTP/1.0 has no interim replies, and only libmicrohttpd can write with TLS. */
          request->can_probe
              = self->settings->certificate == NULL && g_str_equal (version, MHD_HTTP_VERSION_1_1);
          give_to_workers (self, workers, link, request);
          return MHD_YES;
        }
    }

  return send_reply (self, link, request);
}

/* The log has nothing that the client wrote, not even an unknown path. */
static void
on_completed (void *server,
              struct MHD_Connection *link,
              void **context,
              enum MHD_RequestTerminationCode code)
{
  Server *self = server;
  Request *request = g_steal_pointer (context);

  if (request == NULL)
    return;

  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
  g_autofree char *time = g_date_time_format_iso8601 (now);
  g_autofree char *line = g_strdup_printf (
      "%s %s %u %.1fms\n", time, request->route != NULL ? request->route->path : "-",
      request->reply.body != NULL ? request->reply.status : 408,
      (double)(g_get_monotonic_time () - request->started) / 1000);

  fputs (line, stderr);
  fflush (stderr);
  /* A request that was stopped may stay in the workers' queue for some time. */
  if (request->body != NULL)
    g_string_free (request->body, TRUE);
  http_reply_clear (&request->reply);
  release_request (request);
  set_deadline (self, get_connection (link), TRUE);
  g_atomic_int_add (&self->n_requests, -1);
}

/* --- starting and stopping */

static struct MHD_Daemon *
start (Server *self, GError **error)
{
  const HttpSettings *settings = self->settings;
  g_autoptr (GSocketAddress) address
      = g_inet_socket_address_new (settings->address, (guint16)settings->port);
  g_autofree char *name = g_inet_address_to_string (settings->address);
  gboolean is_tls = settings->certificate != NULL, is_ipv6 = strchr (name, ':') != NULL;
  struct MHD_OptionItem tls[] = {
      {MHD_OPTION_HTTPS_MEM_CERT, 0, settings->certificate},
      {MHD_OPTION_HTTPS_MEM_KEY, 0, settings->key},
      {MHD_OPTION_HTTPS_PRIORITIES, 0, (void *)"NORMAL:-VERS-TLS1.0:-VERS-TLS1.1"},
      {MHD_OPTION_END, 0, NULL},
  };
  struct sockaddr_storage native;

  if (is_tls && MHD_is_feature_supported (MHD_FEATURE_TLS) != MHD_YES)
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                   "this build has no TLS. Use a proxy, and give --behind-tls-proxy.");
      return NULL;
    }
  if (!g_socket_address_to_native (address, &native, sizeof native, error))
    return NULL;

  /* Its own error log stays off, because that can quote a request. */
  struct MHD_Daemon *daemon = MHD_start_daemon (
      MHD_USE_AUTO_INTERNAL_THREAD | MHD_ALLOW_SUSPEND_RESUME | (is_tls ? MHD_USE_TLS : 0)
          | (is_ipv6 ? MHD_USE_IPv6 : 0),
      (guint16)settings->port, NULL, NULL, on_request, self, MHD_OPTION_SOCK_ADDR, &native,
      MHD_OPTION_NOTIFY_CONNECTION, on_connection, self, MHD_OPTION_NOTIFY_COMPLETED, on_completed,
      self, MHD_OPTION_CONNECTION_LIMIT, (guint)settings->max_connections + SPARE_CONNECTIONS,
      MHD_OPTION_CONNECTION_TIMEOUT, (guint)settings->idle_seconds, MHD_OPTION_THREAD_POOL_SIZE,
      MIN (g_get_num_processors (), SPARE_CONNECTIONS), MHD_OPTION_THREAD_STACK_SIZE, STACK_BYTES,
      MHD_OPTION_ARRAY, is_tls ? tls : &tls[G_N_ELEMENTS (tls) - 1], MHD_OPTION_END);

  if (daemon == NULL)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                 "cannot listen on %s, port %d. Check that the address is this computer's, and "
                 "that the port is free and allowed.%s",
                 name, settings->port,
                 is_tls ? " The certificate and key must be matching PEM files, with no password."
                        : "");
  else
    g_print ("Listening on %s://%s%s%s:%u\n", is_tls ? "https" : "http", is_ipv6 ? "[" : "", name,
             is_ipv6 ? "]" : "", MHD_get_daemon_info (daemon, MHD_DAEMON_INFO_BIND_PORT)->port);

  return daemon;
}

static void
on_signal (int number)
{
  g_atomic_int_set (&is_stopping, TRUE);
}

gboolean
http_serve (const HttpSettings *settings, GError **error)
{
  g_autoptr (GHashTable) connections = g_hash_table_new_full (NULL, NULL, g_free, NULL);
  g_autoptr (GHashTable) pending = g_hash_table_new (NULL, NULL);
  Server self = {.settings = settings, .connections = connections, .pending = pending};

  self.workers
      = g_thread_pool_new (answer_in_worker, &self, 2 * (int)g_get_num_processors (), TRUE, error);
  if (self.workers == NULL)
    return FALSE;
  /* This leaves a processor free for single records. */
  self.batch_workers = g_thread_pool_new (
      answer_in_worker, &self, CLAMP ((int)g_get_num_processors () - 1, 1, MAX_BATCH_WORKERS), TRUE,
      error);
  if (self.batch_workers == NULL)
    {
      g_thread_pool_free (self.workers, FALSE, TRUE);
      return FALSE;
    }
  g_mutex_init (&self.lock);
  signal (SIGTERM, on_signal);
  signal (SIGINT, on_signal);
#ifdef SIGPIPE
  signal (SIGPIPE, SIG_IGN);
#endif

  struct MHD_Daemon *daemon = start (&self, error);
  gboolean is_started = daemon != NULL;

  while (is_started
         && (!g_atomic_int_get (&is_stopping) || g_atomic_int_get (&self.n_requests) > 0))
    {
      /* The listening socket closes when the program exits. */
      if (g_atomic_int_get (&is_stopping))
        {
          MHD_socket listener = MHD_quiesce_daemon (daemon);

          if (listener != MHD_INVALID_SOCKET)
            shutdown (listener, SHUT_RDWR);
        }
      g_usleep (100 * G_TIME_SPAN_MILLISECOND);
      lock (&self);
      g_hash_table_foreach (connections, close_if_late, NULL);
      unlock (&self);
      stop_requests (&self);
    }
  g_thread_pool_free (self.workers, FALSE, TRUE);
  g_thread_pool_free (self.batch_workers, FALSE, TRUE);
  if (is_started)
    MHD_stop_daemon (daemon);
  g_mutex_clear (&self.lock);

  return is_started;
}
