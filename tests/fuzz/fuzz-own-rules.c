/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any answers to policy-adopt, as one KEY=TEXT per line. The overlay must have no error, and
 * opening it must give the same overlay. */
#include "fuzz.h"

#include "../door/questions.h"

/* Takes @value. */
static JsonNode *
adopt (const char *key, JsonNode *value)
{
  g_autoptr (JsonNode) request = json_from_string (
      "{\"safeguard-request\": 1, \"verb\": \"policy-adopt\", \"today\": \"2026-12-26\"}", NULL);

  json_object_set_member (json_node_get_object (request), key, value);

  g_autofree char *text = json_to_string (request, FALSE);

  return ask_door (the_catalogue (), text);
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autofree char *text = g_utf8_make_valid ((const char *)data, (gssize)size);
  /* JSON-GLib does not escape these two characters. */
  g_auto (GStrv) lines = g_strsplit (g_strdelimit (text, "\x1f\x7f", ' '), "\n", 200);
  g_autoptr (JsonObject) answers = json_object_new ();

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (lines[i], "=", 2);

      if (g_strv_length (parts) == 2)
        json_object_set_string_member (answers, parts[0], parts[1]);
    }

  g_autoptr (JsonNode) answer
      = adopt ("answers", json_node_init_object (json_node_alloc (), answers));

  if (at (answer, "$.file") == NULL)
    return 0;
  g_object_unref (take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_ERROR));

  const char *pack = json_object_get_string_member (json_node_get_object (answer), "pack");
  g_autoptr (JsonNode) again
      = adopt ("input-text", json_node_init_string (json_node_alloc (), pack));

  g_assert_cmpstr (json_object_get_string_member (json_node_get_object (again), "pack"), ==, pack);

  return 0;
}
