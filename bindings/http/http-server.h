/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

typedef struct
{
  gint64 door;
  GInetAddress *address;
  int port, max_body, max_connections, idle_seconds, batch_seconds;
  gboolean is_behind_proxy;
  /* Each of these may be NULL. */
  char *token_digest;      /* SHA-256 */
  char *certificate, *key; /* PEM */
  char *origin;
} HttpSettings;

/* Serves until SIGTERM or SIGINT, and then finishes the requests that have begun. */
gboolean http_serve (const HttpSettings *settings, GError **error);
