/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-common-names-private.h"
#include "safeguard-places-private.h"

/* What agencies, posts and groups are called all over England. */

/* The ids of the national rules of 2018, as far as the rows need them. */
static const char *const ids[]
    = {"local-authority",       "health", "police",    "nhs-trust",
       "general-practice",      "school", "probation", "designated-officer",
       "safeguarding-partners", NULL};

static const char *
know (gconstpointer policy, const char *id)
{
  const char *const *known = policy;

  for (guint i = 0; known[i] != NULL; i++)
    if (strcmp (known[i], id) == 0)
      return known[i];

  return NULL;
}

static void
test_what_is_meant (void)
{
  static const struct
  {
    const char *said;
    const char *area;
    const char *id;   /* NULL: nobody */
    const char *name; /* of who only leads there; NULL: it is that id */
  } rows[] = {
      {"CSC", "england", "local-authority", NULL},
      {"Children's Social Care", "england", "local-authority", NULL},
      {"children\xe2\x80\x99s services", "leeds", "local-authority", NULL},
      {"the Council", "leeds", "local-authority", NULL},
      {"Leeds City Council", "leeds", "local-authority", NULL},
      {"Hull City Council", "kingston-upon-hull", "local-authority", NULL},
      {"Leeds City Council", "england", "local-authority", NULL},
      {"Leeds City Council", "stockport", NULL, "the local authority"},
      /* The county is another authority than the town, though its police are the same. */
      {"Essex County Council", "thurrock", NULL, "the local authority"},
      {"Essex Police", "thurrock", "police", NULL},
      {"Stockport Council", "greater-manchester", "local-authority", NULL},
      {"parish council", "england", NULL, NULL},
      {"Greater Manchester Police", "england", "police", NULL},
      {"Greater Manchester Police", "stockport", "police", NULL},
      {"GMP", "stockport", "police", NULL},
      {"GMP", "leeds", NULL, "the police"},
      {"Greater Manchester Police", "leeds", NULL, "the police"},
      {"Cheshire Constabulary", "cheshire-west-and-chester", "police", NULL},
      {"the Metropolitan Police", "croydon", "police", NULL},
      {"Met Police", "leeds", NULL, "the police"},
      {"NHS Greater Manchester ICB", "stockport", "health", NULL},
      {"Cheshire and Merseyside Integrated Care Board", "liverpool", "health", NULL},
      {"Stockport CCG", "leeds", NULL, "the health partner"},
      {"Black Country ICB", "england", "health", NULL},
      /* A child is treated and taught anywhere. */
      {"Leeds Teaching Hospitals NHS Trust", "stockport", "nhs-trust", NULL},
      {"St Mary's Primary School", "stockport", "school", NULL},
      {"LADO", "england", "designated-officer", NULL},
      {"LSCP", "england", "safeguarding-partners", NULL},
      {"MASH", "england", "local-authority", "the multi-agency safeguarding hub"},
      {"Stockport MASH", "stockport", "local-authority", "the multi-agency safeguarding hub"},
      {"social workers", "england", "local-authority", "a social worker"},
      {"Midwife", "england", "nhs-trust", "a midwife"},
      {"health visitor", "england", "nhs-trust", "a health visitor"},
      {"SENCO", "england", "school", "a SENCO"},
      {"A&E", "england", "nhs-trust", "the emergency department"},
      {"DCS", "england", "local-authority", "the Director of Children's Services"},
      {"Cafcass", "england", NULL, "Cafcass"},
      {"AP", "england", NULL, "a school"},
      {"public health", "england", NULL, NULL},
      {"socail worker", "england", NULL, NULL},
      {"Jo Example social worker", "england", NULL, NULL},
      {"", "england", NULL, NULL},
      {"nhs ", "england", "health", NULL},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      SafeguardCalled called;

      g_test_message ("%s of %s", rows[i].said, rows[i].area);
      safeguard_common_names_look_up (rows[i].said, rows[i].area, know, ids, &called);
      g_assert_cmpstr (called.id, ==, rows[i].id);
      if (rows[i].name != NULL)
        g_assert_cmpstr (called.name, ==, rows[i].name);
      if (rows[i].id != NULL)
        g_assert_cmpint (called.leads_to, ==, rows[i].name != NULL);
    }
}

static void
test_both_meanings_are_told (void)
{
  SafeguardCalled called;

  safeguard_common_names_look_up ("AP", "england", know, ids, &called);
  g_autofree char *why = safeguard_called_explain (&called, "england");

  g_assert_nonnull (strstr (why, "a school"));
  g_assert_nonnull (strstr (why, "an advanced practitioner"));
}

/* Each local authority has a police force, and knows its own council. */
static void
test_every_authority (void)
{
  const char *const *names = safeguard_authorities_get_names ();
  guint n = 0;

  for (guint i = 0; names[i] != NULL; i++)
    {
      const SafeguardAuthority *authority = safeguard_authorities_find (names[i]);
      g_autofree char *place = g_strdelimit (g_strdup (authority->id), "-", ' ');

      if (strcmp (authority->id, names[i]) != 0)
        continue;
      g_test_message ("%s", authority->id);
      g_assert_cmpint (safeguard_place_of (place, authority->id, TRUE), ==, SAFEGUARD_PLACE_HERE);
      /* Known to be one of England: elsewhere is told from nowhere. */
      g_assert_cmpint (
          safeguard_place_of (place, strcmp (authority->id, "leeds") == 0 ? "kent" : "leeds", TRUE),
          ==, SAFEGUARD_PLACE_ELSEWHERE);
      n++;
    }
  g_assert_cmpuint (n, >, 100);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/common-names/what-is-meant", test_what_is_meant);
  g_test_add_func ("/common-names/both-meanings-are-told", test_both_meanings_are_told);
  g_test_add_func ("/common-names/every-authority", test_every_authority);

  return g_test_run ();
}
