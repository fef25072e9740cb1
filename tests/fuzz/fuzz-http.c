/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sends any bytes as the body of every route of safeguard-http, without a network. */
#include "fuzz.h"

#include <json-glib/json-glib.h>

#include "http-answer.h"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static gint64 door;
  g_autofree char *body = g_malloc0 (size + 1);

  if (door == 0)
    door = safeguard_plain_open (NULL);
  if (size > 0)
    memcpy (body, data, size);
  for (const HttpRoute *route = http_routes; route->path != NULL; route++)
    {
      g_autoptr (JsonParser) parser = json_parser_new ();
      g_autoptr (GError) error = NULL;
      HttpReply reply;

      if (route->request == NULL)
        continue;
      http_answer (door, route, body, size, &reply);
      g_assert_true (reply.status == 200 || reply.status / 100 == 4);
      g_assert_nonnull (reply.body);
      if (g_str_has_suffix (reply.type, "json" HTTP_CHARSET))
        json_parser_load_from_data (parser, g_bytes_get_data (reply.body, NULL),
                                    (gssize)g_bytes_get_size (reply.body), &error);
      g_assert_no_error (error);
      http_reply_clear (&reply);
    }

  return 0;
}
