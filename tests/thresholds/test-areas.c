/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "areas-held.h"

#include <string.h>

/* The same twelve contacts in every area of the catalogue. What is owed is the law's (Children Act
 * 1989, sections 17 and 47), and nowhere less; the level is what the area's own page says of such a
 * child, and 0 where it was not read, or is not told yet. */

#define TODAY "2026-12-26"
#define SAFE "-immediate-danger -likely-significant-harm -significant-harm "

static const struct
{
  const char *who;
  const char *facts;
  const char *duty;
} contacts[] = {
    {"does well", SAFE "+good-progress -additional-need -needs-unclear", "universal"},
    {"one need that universal services meet", SAFE "+good-progress +single-need-met-by-universal",
     "universal"},
    {"needs that are not clear yet", SAFE "+needs-unclear", "early-help"},
    {"needs some more help", SAFE "+additional-need", "early-help"},
    {"several complex needs", SAFE "+complex-needs", "early-help"},
    {"a disabled child", SAFE "+disabled", "section-17"},
    {"development impaired without services", SAFE "+health-or-development-impaired", "section-17"},
    {"neglect, and nobody asked about harm", "+neglect +good-progress", "possible-harm"},
    {"goes missing, harm looked into", SAFE "+goes-missing", "early-help"},
    {"likely to suffer significant harm", "+likely-significant-harm", "section-47"},
    {"suffered significant harm", "+significant-harm -likely-significant-harm +good-progress",
     "section-47"},
    {"in danger now", "+immediate-danger +good-progress", "immediate-protection"},
};

/* An area without a row tells no level. */
typedef struct
{
  const char *area;
  int levels[G_N_ELEMENTS (contacts)];
  const char *complex; /* the duty where several complex needs call for a statutory assessment */
} Area;

static const Area areas[] = {
    {"stockport", {1, 1, 2, 2, 3, 0, 0, 0, 0, 4, 4, 0}, NULL},
    {"salford", {0}, NULL},
    {"cheshire-west-and-chester", {1, 1, 2, 2, 3, 0, 4, 4, 0, 4, 4, 0}, NULL},
    {"barnsley", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"blackburn-with-darwen", {1, 1, 2, 2, 2, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"blackpool", {1, 1, 2, 2, 2, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"bradford", {1, 1, 2, 2, 3, 0, 3, 0, 0, 4, 4, 0}, NULL},
    {"brighton-and-hove", {1, 1, 2, 2, 2, 3, 3, 0, 0, 3, 3, 0}, NULL},
    {"coventry", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"croydon", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, "section-17"},
    {"derby", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"derbyshire", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"doncaster", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"dudley", {1, 1, 2, 2, 3, 0, 0, 0, 0, 4, 4, 0}, NULL},
    {"east-sussex", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"essex", {1, 1, 2, 2, 3, 0, 0, 3, 0, 4, 4, 0}, NULL},
    {"hampshire", {1, 1, 2, 2, 3, 4, 4, 0, 2, 4, 4, 0}, NULL},
    {"islington", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"kent", {1, 1, 2, 2, 3, 3, 3, 0, 2, 4, 4, 0}, NULL},
    {"kingston-and-richmond", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"kingston-upon-thames", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"lancashire", {1, 1, 2, 2, 2, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"liverpool", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"oxfordshire", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"richmond-upon-thames", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"somerset", {0, 0, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"suffolk", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"sutton", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"tameside", {0, 0, 2, 2, 2, 0, 0, 0, 0, 4, 4, 0}, NULL},
    {"trafford", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"wigan", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
};

/* The least first. */
static const char *const duties[]
    = {"universal",      "early-help", "section-17",          "possible-harm",
       "suspected-harm", "section-47", "immediate-protection"};

static SafeguardCatalogue *catalogue;

static SafeguardThresholds *
load (const char *area)
{
  return load_thresholds_held (catalogue, area, TODAY);
}

static const Area *
find_row (const char *area)
{
  static const Area without_levels = {NULL, {0}, NULL};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    if (strcmp (areas[i].area, area) == 0)
      return &areas[i];

  return &without_levels;
}

static const char *
duty_of (SafeguardLevelRuling *ruling)
{
  SafeguardDuty *duty = safeguard_level_ruling_get_duty (ruling);

  g_assert_nonnull (duty);

  return safeguard_duty_get_id (duty);
}

static guint
rank_of (SafeguardLevelRuling *ruling)
{
  guint rank = 0;

  while (rank < G_N_ELEMENTS (duties) && strcmp (duties[rank], duty_of (ruling)) != 0)
    rank++;
  g_assert_cmpuint (rank, <, G_N_ELEMENTS (duties));

  return rank;
}

static SafeguardLevelRuling *
assess (SafeguardThresholds *thresholds, const char *facts)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  record_facts (concern, facts);
  SafeguardLevelRuling *ruling = safeguard_thresholds_assess (thresholds, concern, &error);
  g_assert_no_error (error);

  return ruling;
}

static void
test_twelve_contacts (gconstpointer area)
{
  const Area *row = find_row (area);
  g_autoptr (SafeguardThresholds) thresholds = load (area);
  g_autoptr (SafeguardThresholds) england = load ("england");

  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    {
      g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, contacts[i].facts);
      g_autoptr (SafeguardLevelRuling) national = assess (england, contacts[i].facts);
      SafeguardLevel *level = safeguard_level_ruling_get_level (ruling);
      gboolean complex = strstr (contacts[i].facts, "+complex-needs") != NULL;

      g_test_message ("%s", contacts[i].who);
      g_assert_cmpuint (rank_of (ruling), >=, rank_of (national));
      g_assert_cmpstr (duty_of (ruling), ==,
                       complex && row->complex != NULL ? row->complex : contacts[i].duty);
      g_assert_cmpint (level != NULL ? safeguard_level_get_number (level) : 0, ==, row->levels[i]);
      g_assert_cmpint (has_finding (ruling, "harm-comes-first"), ==,
                       strcmp (contacts[i].duty, "possible-harm") == 0);
      g_assert_cmpint (safeguard_level_ruling_is_emergency (ruling), ==,
                       strstr (contacts[i].facts, "+immediate-danger") != NULL);
    }
}

/* "No" to danger and harm leads nowhere low where a sign is reason by itself, and a word that
 * nobody understands keeps what is low away: in every area, whatever its own rules say of it. */
static void
test_a_sign_stands (gconstpointer area)
{
  static const char *const signs[]
      = {"non-mobile-baby-with-bruise", "harmful-practice", "sexual-abuse",
         "child-sexual-exploitation",   "child-told",       "abuse",
         "criminal-exploitation",       "modern-slavery",   "high-risk-domestic-abuse"};
  g_autoptr (SafeguardThresholds) thresholds = load (area);

  for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
    {
      g_autofree char *facts
          = g_strconcat (SAFE "+good-progress +additional-need +", signs[i], NULL);
      g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, facts);
      SafeguardLevel *level = safeguard_level_ruling_get_level (ruling);
      const char *duty = duty_of (ruling);

      g_test_message ("%s", signs[i]);
      g_assert_true (strcmp (duty, "suspected-harm") == 0 || strcmp (duty, "section-47") == 0);
      g_assert_true (level == NULL || safeguard_level_get_number (level) > 2);
    }
}

/* A row of an area that is not held would never be tried. */
static void
test_every_row_is_held (void)
{
  g_auto (GStrv) held = list_areas_held (catalogue);

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_test_message ("%s", areas[i].area);
      g_assert_true (g_strv_contains ((const char *const *)held, areas[i].area));
    }
}

/* What was read in part is the least, but for the highest level. */
static void
test_what_was_read_in_part_settles_no_level (void)
{
  g_autoptr (SafeguardThresholds) essex = load ("essex");
  g_autoptr (SafeguardLevelRuling) needs = assess (essex, SAFE "+complex-needs");
  g_autoptr (SafeguardLevelRuling) harm = assess (essex, "+significant-harm");

  g_assert_cmpint (safeguard_level_ruling_get_outcome (needs), ==, SAFEGUARD_OUTCOME_DISPUTED);
  g_assert_true (has_finding (needs, "level-so-far"));
  g_assert_true (has_finding (needs, "read-in-part"));
  g_assert_cmpint (safeguard_level_ruling_get_outcome (harm), ==, SAFEGUARD_OUTCOME_DECIDED);
  g_assert_true (has_finding (harm, "level-decided"));
}

static void
add_area (const char *area)
{
  g_autofree char *twelve = g_strconcat ("/thresholds/areas/twelve-contacts/", area, NULL);
  g_autofree char *signs = g_strconcat ("/thresholds/areas/signs-stand/", area, NULL);

  g_test_add_data_func (twelve, area, test_twelve_contacts);
  g_test_add_data_func (signs, area, test_a_sign_stands);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue = safeguard_catalogue_new (NULL, NULL);

  g_auto (GStrv) held = list_areas_held (catalogue);
  for (guint i = 0; held[i] != NULL; i++)
    add_area (held[i]);
  add_area ("rutland"); /* has no pack */
  g_test_add_func ("/thresholds/areas/every-row-is-held", test_every_row_is_held);
  g_test_add_func ("/thresholds/areas/in-part", test_what_was_read_in_part_settles_no_level);

  int status = g_test_run ();
  g_object_unref (catalogue);

  return status;
}
