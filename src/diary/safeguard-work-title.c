/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a calendar event a title that does not say what happened to the child. */
#include "safeguard-work-title-private.h"

#include <string.h>

/* Packs and overlays choose their own ids, so these are words that an id may have. A wrong guess
 * still shows nothing about the child. */
static const struct
{
  const char *title, *words;
} kinds[] = {
    {"Assessment", "assessment assess assessed"},
    {"Decision", "decision decide decided"},
    {"Meeting", "meeting conference discussion group"},
    {"Plan", "plan planned"},
    {"Report",
     "report reported notify notified notification inform informed tell form return returns"},
    {"Review", "review reviewed"},
    {"Visit", "visit visits see seen interview"},
};

/* From a word to its title. */
static GHashTable *
get_titles (void)
{
  static GHashTable *titles;

  if (g_once_init_enter (&titles))
    {
      GHashTable *table = g_hash_table_new (g_str_hash, g_str_equal);

      for (gsize i = 0; i < G_N_ELEMENTS (kinds); i++)
        {
          g_auto (GStrv) words = g_strsplit (kinds[i].words, " ", -1);

          for (char **word = words; *word != NULL; word++)
            g_hash_table_insert (table, (char *)g_intern_string (*word), (char *)kinds[i].title);
        }
      g_once_init_leave (&titles, table);
    }

  return titles;
}

const char *
safeguard_work_title_find (const char *id)
{
  /* The rest of a task's id says who or what it is about. */
  g_autofree char *step = g_strndup (id, strcspn (id, "/"));
  g_auto (GStrv) words = g_strsplit (step, "-", -1);
  const char *title = NULL;

  /* The last word decides, so a review conference is a meeting. */
  for (guint i = g_strv_length (words); title == NULL && i-- > 0;)
    title = g_hash_table_lookup (get_titles (), words[i]);

  return title != NULL ? title : "Task";
}
