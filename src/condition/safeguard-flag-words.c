/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads answers such as "Y", "ticked" or "not known" as present, absent or unknown. */
#include "safeguard-flag-words-private.h"

#include "safeguard-node-private.h"

/* Words for a fact that is present or absent. */
static const struct
{
  const char *text;
  int answer; /* -1: it stays unknown */
} flag_words[] = {
    {"present", 1},    {"absent", 0},     {"1", 1},
    {"0", 0},          {"suspected", 1},  {"unknown", -1},
    {"not known", -1}, {"not-known", -1}, {"not recorded", -1},
    {"null", -1},      {"", -1},          {"x", 1},
    {"ticked", 1},     {"checked", 1},    {"✓", 1},
    {"✔", 1},          {"possible", 1},   {"possibly", 1},
    {"probable", 1},   {"likely", 1},     {"maybe", 1},
    {"y?", 1},         {"yes?", 1},       {"?", -1},
    {"☑", 1},          {"none", 0},       {"nil", 0},
    {"☒", 1},          {"☐", -1},         {"not ticked", -1},
};

gboolean
safeguard_flag_read (const char *text, int *answer)
{
  *answer = safeguard_word_to_answer (text);
  for (guint i = 0; *answer < 0 && i < G_N_ELEMENTS (flag_words); i++)
    if (g_ascii_strcasecmp (text, flag_words[i].text) == 0)
      {
        *answer = flag_words[i].answer;
        return TRUE;
      }

  return *answer >= 0;
}
