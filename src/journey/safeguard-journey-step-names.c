/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises informal names for a step, such as "strat held today". */
#include "safeguard-journey-steps-private.h"

#include <string.h>

static const struct
{
  const char *said;
  const char *meant; /* NULL if the word can be ignored */
} words[] = {
    {"strat", "strategy"},
    {"conf", "conference"},
    {"started", "began"},
    {"start", "began"},
    {"begun", "began"},
    {"opened", "began"},
    {"open", "began"},
    {"commenced", "began"},
    {"initiated", "began"},
    {"finished", "completed"},
    {"complete", "completed"},
    {"concluded", "completed"},
    {"authorised", "completed"},
    {"authorized", "completed"},
    {"signed", "completed"},
    {"granted", "made"},
    {"held", NULL},
    {"happened", NULL},
    {"took", NULL},
    {"place", NULL},
    {"done", NULL},
    {"off", NULL},
    {"today", NULL},
    {"tonight", NULL},
    {"yesterday", NULL},
    {"meeting", NULL},
    {"mtg", NULL},
    {"joint", NULL},
    {"single", NULL},
    {"agency", NULL},
};

/* The census gives the reason for closure as a code, such as "RC8". */
static gboolean
is_closure (const char *word)
{
  return g_str_has_prefix (word, "rc") && g_ascii_isdigit (word[2]) && word[3] == '\0';
}

static void
add_word (GString *text, const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (strcmp (words[i].said, word) == 0)
      {
        if (words[i].meant != NULL)
          g_string_append_printf (text, "%s%s", text->len > 0 ? "-" : "", words[i].meant);
        return;
      }
  g_string_append_printf (text, "%s%s", text->len > 0 ? "-" : "",
                          is_closure (word) ? "closed" : word);
}

char *
safeguard_step_reword (const char *said)
{
  g_autofree char *small = g_ascii_strdown (said, -1);
  g_auto (GStrv) parts = g_strsplit_set (small, " -_,.", -1);
  GString *text = g_string_new (NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    if (*parts[i] != '\0')
      add_word (text, parts[i]);

  return g_string_free (text, FALSE);
}
