/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the heading that a form shows for a group of facts. */
#include "safeguard-fact-group-private.h"

#include <string.h>

/* Headings that are clearer in a form than the packs' ids. */
static const struct
{
  const char *id;
  const char *name;
} names[] = {
    {"abuse-and-neglect", "Signs of harm"},
    {"complex-safeguarding", "Harm outside the home"},
    {"harmful-practice", "Harmful practices"},
    {"special-circumstances", "The child's circumstances"},
    {"family-environment", "Family and home"},
};

char *
safeguard_fact_id_to_words (const char *id)
{
  char *words = g_strdelimit (g_strdup (id), "-_", ' ');

  words[0] = g_ascii_toupper (words[0]);

  return words;
}

char *
safeguard_fact_group_get_name (const char *group)
{
  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    if (strcmp (names[i].id, group) == 0)
      return g_strdup (names[i].name);

  return safeguard_fact_id_to_words (group);
}
