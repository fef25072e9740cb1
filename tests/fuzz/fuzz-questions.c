/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any answers to the questions of a pack, as KEY=TEXT a line: what is written has no error. */
#include "fuzz.h"

#include <string.h>

#include "../door/questions.h"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autofree char *text = g_utf8_make_valid ((const char *)data, (gssize)size);
  g_auto (GStrv) lines = g_strsplit (text, "\n", 200);
  g_autoptr (JsonObject) answers = json_object_new ();

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (lines[i], "=", 2);

      /* JSON-GLib writes some of these as no reader takes them. */
      for (guint j = 0; parts[j] != NULL; j++)
        g_strdelimit (parts[j], "\x1f\x7f", ' ');
      if (g_strv_length (parts) == 2)
        json_object_set_string_member (answers, parts[0], parts[1]);
    }

  g_autoptr (JsonNode) answer = interview_with (the_catalogue (), answers);

  if (at (answer, "$.file") != NULL)
    g_object_unref (take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_ERROR));

  return 0;
}
