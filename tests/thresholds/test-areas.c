/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "arrangements.h"

#include <string.h>

/* The same twelve contacts in every area. What is owed is the law's (Children Act 1989, sections 17
 * and 47), and nowhere less; the level is what the area's own page says of such a child, and 0
 * where it was not read, or is not told yet. */

#define TODAY "2026-12-18"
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

static const struct
{
  const char *area;
  int levels[G_N_ELEMENTS (contacts)];
  const char *complex; /* the duty where several complex needs call for a statutory assessment */
} areas[] = {
    {"england", {0}, NULL},
    {"rutland", {0}, NULL},
    {"stockport", {1, 1, 2, 2, 3, 0, 0, 0, 0, 4, 4, 0}, NULL},
    {"salford", {0}, NULL},
    {"cheshire-west-and-chester", {0}, NULL},
    {"brighton-and-hove", {1, 1, 2, 2, 2, 3, 3, 0, 0, 3, 3, 0}, NULL},
    {"buckinghamshire", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, "section-17"},
    {"cheshire-east", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"coventry", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"croydon", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, "section-17"},
    {"darlington", {0}, NULL},
    {"derbyshire", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"doncaster", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"east-sussex", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"essex", {1, 1, 2, 2, 3, 0, 0, 3, 0, 4, 4, 0}, NULL},
    {"hampshire", {1, 1, 2, 2, 3, 4, 4, 0, 2, 4, 4, 0}, NULL},
    {"islington", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"kent", {1, 1, 2, 2, 3, 3, 3, 0, 2, 4, 4, 0}, NULL},
    {"leeds", {0}, NULL},
    {"liverpool", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"manchester", {0}, NULL},
    {"newcastle-upon-tyne", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"norfolk", {0}, NULL},
    {"nottinghamshire", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"oldham", {0}, NULL},
    {"sheffield", {0}, NULL},
    {"somerset", {0, 0, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"staffordshire", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"suffolk", {1, 1, 2, 2, 3, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"surrey", {0}, NULL},
    {"sutton", {1, 1, 2, 2, 3, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"tameside", {0, 0, 2, 2, 2, 3, 3, 0, 0, 4, 4, 0}, NULL},
    {"trafford", {1, 1, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0}, NULL},
    {"wakefield", {0}, NULL},
    {"wigan", {1, 1, 2, 2, 3, 4, 4, 0, 0, 4, 4, 0}, NULL},
    {"wolverhampton", {0}, NULL},
};

static SafeguardCatalogue *catalogue;

static SafeguardThresholds *
load (const char *area)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDate) day = g_date_new ();

  g_date_set_parse (day, TODAY);
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_policy_or_lapsed (catalogue, area, day, &error);
  g_assert_no_error (error);
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (policy, &error);
  g_assert_no_error (error);

  return g_object_ref (thresholds);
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
test_twelve_contacts (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardThresholds) thresholds = load (areas[i].area);

      for (guint j = 0; j < G_N_ELEMENTS (contacts); j++)
        {
          g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, contacts[j].facts);
          SafeguardDuty *duty = safeguard_level_ruling_get_duty (ruling);
          SafeguardLevel *level = safeguard_level_ruling_get_level (ruling);
          gboolean complex = strstr (contacts[j].facts, "+complex-needs") != NULL;

          g_test_message ("%s: %s", areas[i].area, contacts[j].who);
          g_assert_cmpstr (duty != NULL ? safeguard_duty_get_id (duty) : "", ==,
                           complex && areas[i].complex != NULL ? areas[i].complex
                                                               : contacts[j].duty);
          g_assert_cmpint (level != NULL ? safeguard_level_get_number (level) : 0, ==,
                           areas[i].levels[j]);
          g_assert_cmpint (has_finding (ruling, "harm-comes-first"), ==,
                           strcmp (contacts[j].duty, "possible-harm") == 0);
          g_assert_cmpint (safeguard_level_ruling_is_emergency (ruling), ==,
                           strstr (contacts[j].facts, "+immediate-danger") != NULL);
        }
    }
}

/* "No" to danger and harm leads nowhere low where a sign is reason by itself, and a word that
 * nobody understands keeps what is low away: in every area, whatever its own rules say of it. */
static void
test_a_sign_stands_in_every_area (void)
{
  static const char *const signs[]
      = {"non-mobile-baby-with-bruise", "harmful-practice", "sexual-abuse",
         "child-sexual-exploitation",   "child-told",       "abuse",
         "criminal-exploitation",       "modern-slavery",   "high-risk-domestic-abuse"};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardThresholds) thresholds = load (areas[i].area);

      for (guint j = 0; j < G_N_ELEMENTS (signs); j++)
        {
          g_autofree char *facts
              = g_strconcat (SAFE "+good-progress +additional-need +", signs[j], NULL);
          g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, facts);
          SafeguardLevel *level = safeguard_level_ruling_get_level (ruling);
          const char *duty = safeguard_duty_get_id (safeguard_level_ruling_get_duty (ruling));

          g_test_message ("%s: %s", areas[i].area, signs[j]);
          g_assert_true (strcmp (duty, "suspected-harm") == 0 || strcmp (duty, "section-47") == 0);
          g_assert_true (level == NULL || safeguard_level_get_number (level) > 2);
        }
    }
}

/* No area that is held is left out above; shared procedures and the law have no children's
 * services. */
static void
test_every_area_is_listed (void)
{
  static const char *const shared[] = {"england-and-wales",
                                       "england-duties",
                                       "england-incidents",
                                       "england-time-limits",
                                       "greater-manchester",
                                       "pan-cheshire",
                                       "london",
                                       "sussex",
                                       NULL};
  g_auto (GStrv) held = safeguard_catalogue_get_areas (catalogue);

  for (guint i = 0; held[i] != NULL; i++)
    {
      gboolean listed = g_strv_contains (shared, held[i]);

      for (guint j = 0; j < G_N_ELEMENTS (areas); j++)
        listed = listed || strcmp (areas[j].area, held[i]) == 0;
      g_test_message ("%s", held[i]);
      g_assert_true (listed);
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

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue = safeguard_catalogue_new (NULL, NULL);

  g_test_add_func ("/thresholds/areas/twelve-contacts", test_twelve_contacts);
  g_test_add_func ("/thresholds/areas/signs-stand", test_a_sign_stands_in_every_area);
  g_test_add_func ("/thresholds/areas/every-area-is-listed", test_every_area_is_listed);
  g_test_add_func ("/thresholds/areas/in-part", test_what_was_read_in_part_settles_no_level);

  int status = g_test_run ();
  g_object_unref (catalogue);

  return status;
}
