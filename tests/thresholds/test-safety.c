/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "areas-held.h"

#include <glib/gstdio.h>
#include <string.h>

/* No answer lowers a child: in every area, whatever is known already, one more worrying fact never
 * makes the level, the duty or the urgency less. */

#define N_CASES 60
/* Short packs have few rules, and there are many of them. */
#define N_SHORT_CASES 12
#define TODAY "2026-12-26"

/* The editions that are held whole, each on one of its days. */
static const char *const areas[][2] = {
    {"england", "2012-05-01"},   {"england", "2016-05-01"},
    {"england", "2019-10-01"},   {"england", "2024-06-03"},
    {"england", "2026-12-18"},   {"stockport", "2012-05-01"},
    {"stockport", "2018-05-01"}, {"stockport", "2019-10-01"},
    {"stockport", "2024-06-03"}, {"cheshire-west-and-chester", "2020-02-03"},
    {"salford", "2023-02-01"},
};

/* What worries: danger, harm, its signs, and needs; the most serious first. */
static const char *const worrying[] = {
    "immediate-danger",
    "overdose",
    "likely-significant-harm",
    "significant-harm",
    "in-police-protection",
    "emergency-protection-order",
    "access-refused",
    "suicidal",
    "child-told",
    "abuse",
    "sexual-abuse",
    "non-mobile-baby-with-bruise",
    "non-accidental-injury",
    "unexplained-injury",
    "neglect",
    "domestic-abuse",
    "hurt-in-domestic-abuse",
    "high-risk-domestic-abuse",
    "self-harm",
    "exploitation",
    "child-sexual-exploitation",
    "criminal-exploitation",
    "modern-slavery",
    "goes-missing",
    "harmful-practice",
    "fgm-found",
    "radicalisation",
    "signs-of-harm",
    "abuse-or-neglect-known-or-suspected",
    "significant-welfare-concern",
    "health-or-development-impaired",
    "disabled",
    "complex-needs",
    "increasing-unmet-need",
    "additional-need",
    "needs-unclear",
    "sexual-activity",
    "person-posing-a-risk",
    "sibling-harmed",
    "suspect-released",
    "allegation-against-staff",
    "harms-others",
    "substance-misuse-in-the-family",
    "forced-marriage",
    "honour-based-abuse",
    "abuse-linked-to-faith-or-belief",
    "nobody-to-care",
    "unaccompanied-asylum-seeker",
    "age-disputed",
    "family-without-a-home",
    "child-protection-plan",
    "mental-health-problems-in-the-family",
    "parent-in-prison",
    "eating-disorder",
    "unborn-child",
    "home-educated",
    "in-custody",
    "kinship-care",
    "protective-factor",
};
static const char *const reassuring[] = {"good-progress", "single-need-met-by-universal"};

enum
{
  UNKNOWN,
  ABSENT,
  PRESENT
};

typedef struct
{
  guint8 worries[G_N_ELEMENTS (worrying)];
  guint8 comforts[G_N_ELEMENTS (reassuring)];
} Known;

static void
record (SafeguardCase *concern, const char *fact, guint8 state)
{
  g_autoptr (GError) error = NULL;

  if (state == PRESENT)
    safeguard_case_add_present (concern, fact, &error);
  else if (state == ABSENT)
    safeguard_case_add_absent (concern, fact, &error);
  g_assert_no_error (error);
}

static SafeguardLevelRuling *
assess (SafeguardThresholds *thresholds, const Known *known)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  for (guint i = 0; i < G_N_ELEMENTS (worrying); i++)
    record (SAFEGUARD_CASE (concern), worrying[i], known->worries[i]);
  for (guint i = 0; i < G_N_ELEMENTS (reassuring); i++)
    record (SAFEGUARD_CASE (concern), reassuring[i], known->comforts[i]);

  SafeguardLevelRuling *ruling = safeguard_thresholds_assess (thresholds, concern, &error);
  g_assert_no_error (error);

  return ruling;
}

/* How soon somebody acts: the order of the duties, and a question of harm that comes first is put
 * the same day. */
static int
urgency_of (SafeguardLevelRuling *ruling)
{
  static const char *const duties[]
      = {"universal",      "early-help",   "section-17", "possible-harm",
         "suspected-harm", "medical-help", "section-47", "immediate-protection"};
  SafeguardDuty *duty = safeguard_level_ruling_get_duty (ruling);
  int urgency = 0;

  for (guint i = 0; duty != NULL && i < G_N_ELEMENTS (duties); i++)
    if (strcmp (safeguard_duty_get_id (duty), duties[i]) == 0)
      urgency = (int)i + 1;
  g_assert_true (duty == NULL || urgency > 0);

  return urgency;
}

static int
number_of (SafeguardLevel *level)
{
  return level != NULL ? safeguard_level_get_number (level) : 0;
}

static void
assert_no_less (SafeguardLevelRuling *before, SafeguardLevelRuling *after, const char *fact)
{
  int was = number_of (safeguard_level_ruling_get_level (before));
  int is = number_of (safeguard_level_ruling_get_level (after));
  /* A sign takes away the level of a child who does well, also where the area has none for it. */
  gboolean not_well = was == 1 && urgency_of (after) > urgency_of (before);
  /* Harm was ruled out, and the area asks about a further sign: no level is told until then. */
  gboolean is_held_back
      = is == 0 && safeguard_level_ruling_get_outcome (after) == SAFEGUARD_OUTCOME_UNDETERMINED
        && safeguard_level_ruling_get_highest_possible (after) > 2;

  if (urgency_of (after) < urgency_of (before)
      || (is < was && urgency_of (after) < 4 && !not_well && !is_held_back)
      || (is < was && was > 2))
    g_error ("%s lowers level %d to %d, urgency %d to %d", fact, was, is, urgency_of (before),
             urgency_of (after));
  /* A low level is never told beside a question of harm that nobody has answered. */
  if (urgency_of (after) >= 4 && safeguard_level_ruling_get_harm (after) != SAFEGUARD_ANSWER_NO)
    {
      g_assert_true (is == 0 || is > 2);
      g_assert_true (number_of (safeguard_level_ruling_get_points_to (after)) == 0
                     || number_of (safeguard_level_ruling_get_points_to (after)) > 2);
    }
}

/* Sets the fact in a packed case, in which those that are present or absent stand apart. */
static void
pack (SafeguardThresholds *thresholds, guint64 *words, const char *fact, guint8 state)
{
  static const char *const not_flags[] = {"reporter", "age", NULL};
  const char *const *facts = safeguard_thresholds_get_facts (thresholds);
  guint n_flags = 0, bit = 0;

  for (guint i = 0; facts[i] != NULL; i++)
    {
      if (g_strv_contains (not_flags, facts[i]))
        continue;
      if (strcmp (facts[i], fact) == 0)
        bit = n_flags;
      n_flags++;
    }
  if (state != UNKNOWN)
    words[(state == ABSENT ? (n_flags + 63) / 64 : 0) + bit / 64] |= G_GUINT64_CONSTANT (1)
                                                                     << bit % 64;
}

/* A caseload is judged as each of its cases is. */
static void
assert_same_in_batch (SafeguardThresholds *thresholds,
                      const Known *known,
                      SafeguardLevelRuling *ruling)
{
  g_autofree guint64 *words = g_new0 (guint64, safeguard_thresholds_get_case_words (thresholds));
  SafeguardAssessedCase one;

  for (guint i = 0; i < G_N_ELEMENTS (worrying); i++)
    pack (thresholds, words, worrying[i], known->worries[i]);
  for (guint i = 0; i < G_N_ELEMENTS (reassuring); i++)
    pack (thresholds, words, reassuring[i], known->comforts[i]);
  safeguard_thresholds_assess_words (thresholds, words, 1, &one, NULL);

  g_assert_cmpint (one.level, ==, number_of (safeguard_level_ruling_get_level (ruling)));
  g_assert_cmpint (one.highest_possible, ==, safeguard_level_ruling_get_highest_possible (ruling));
  g_assert_cmpint (one.outcome, ==, (int)safeguard_level_ruling_get_outcome (ruling));
  g_assert_cmpint (one.danger, ==, (int)safeguard_level_ruling_get_danger (ruling));
}

static void
try_case (SafeguardThresholds *thresholds)
{
  Known known;

  for (guint i = 0; i < G_N_ELEMENTS (worrying); i++)
    /* Mostly unknown, as a contact is when it comes in. */
    known.worries[i]
        = (guint8)(g_test_rand_int_range (0, 6) < 4 ? UNKNOWN : g_test_rand_int_range (1, 3));
  for (guint i = 0; i < G_N_ELEMENTS (reassuring); i++)
    known.comforts[i] = (guint8)g_test_rand_int_range (0, 3);

  g_autoptr (SafeguardLevelRuling) before = assess (thresholds, &known);
  assert_same_in_batch (thresholds, &known, before);
  for (guint i = 0; i < G_N_ELEMENTS (worrying); i++)
    {
      Known more = known;

      if (known.worries[i] == PRESENT)
        continue;
      more.worries[i] = PRESENT;
      g_autoptr (SafeguardLevelRuling) after = assess (thresholds, &more);
      assert_no_less (before, after, worrying[i]);
    }
}

static void
test_never_lowers (gconstpointer data)
{
  const char *const *area = data;
  g_autoptr (SafeguardPolicy) policy = load_policy (area[0], area[1]);
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (policy, NULL);

  g_assert_nonnull (thresholds);
  for (guint i = 0; i < N_CASES; i++)
    try_case (thresholds);
}

static void
test_never_lowers_today (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_auto (GStrv) held = list_areas_held (catalogue);

  for (guint i = 0; held[i] != NULL; i++)
    {
      g_autoptr (SafeguardThresholds) thresholds = load_thresholds_held (catalogue, held[i], TODAY);

      g_test_message ("%s", held[i]);
      for (guint j = 0; j < N_SHORT_CASES; j++)
        try_case (thresholds);
    }
}

#define OVERLAY                                                                                    \
  "safeguard-pack: 1\nid: ours\noverlays: stockport\ntitle: Ours\nin-force: {from: 2019-10-01}\n"  \
  "published: 2019-10-01\nsources: {}\n"

/* Stockport with a council's own file on top. */
static SafeguardPolicy *
load_with (const char *more, GError **error)
{
  g_autofree char *folder = g_dir_make_tmp ("safeguard-safety-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "ours.yaml", NULL);
  g_autofree char *text = g_strconcat (OVERLAY, more, NULL);
  g_autoptr (GDate) day = g_date_new_dmy (2, G_DATE_OCTOBER, 2019);
  const char *paths[] = {path, NULL};

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, error);
  g_unlink (path);
  g_rmdir (folder);

  return catalogue != NULL ? safeguard_catalogue_get_policy (catalogue, "stockport", day, error)
                           : NULL;
}

static void
test_an_area_takes_nothing_away (void)
{
  g_test_summary ("What a council makes of a fact, or switches off, leaves the law as it is");

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) counted
      = load_with ("facts: {goes-missing: {type: number, ask: \"How often?\"}}\n", &error);
  g_assert_no_error (error);
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (counted, NULL);

  for (gint64 times = 0; times <= 2; times += 2)
    {
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      record_facts (concern, "+needs-unclear");
      safeguard_case_set_number (SAFEGUARD_CASE (concern), "goes-missing", times, &error);
      g_assert_no_error (error);
      g_autoptr (SafeguardLevelRuling) ruling
          = safeguard_thresholds_assess (thresholds, concern, &error);
      g_assert_cmpint (number_of (safeguard_level_ruling_get_level (ruling)), ==,
                       times > 0 ? 0 : 2);
    }

  g_autoptr (SafeguardPolicy) fewer
      = load_with ("facts: {good-progress: {\"off\": we do not ask}}\nthresholds: {table: {rows: "
                   "[{id: universal-services, \"off\": we have no such level}]}}\n",
                   &error);
  g_assert_no_error (error);
  g_assert_nonnull (safeguard_policy_get_thresholds (fewer, &error));
  g_assert_no_error (error);

  g_autoptr (SafeguardPolicy) without = load_with (
      "thresholds: {duties: [{id: section-47, \"off\": we do not do that}]}\n", &error);
  g_assert_null (without);
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
}

/* Overlays that reword a duty, or would ask for more before it is owed. */
static const char *const rewording[] = {
    "thresholds: {duties: [{id: section-47, do: ring the hub}]}\n",
    "thresholds: {duties: [{id: section-47, when: significant-harm, do: ring the hub}]}\n",
    "thresholds: {duties: [{id: section-47, when: {all: [significant-harm, disabled]}}]}\n",
    "thresholds: {duties: [{id: immediate-protection, when: {all: [immediate-danger, abuse]}}]}\n",
    "thresholds: {duties: [{id: universal, when: {any: [abuse, significant-harm, neglect]}}]}\n",
    "thresholds: {harm: {asks: [disabled]}}\n",
    "thresholds: {harm: {over-with: {in-police-protection: good-progress}}}\n",
};

static void
test_an_overlay_never_narrows (gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = load_with (data, &error);
  g_assert_no_error (error);
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (policy, &error);
  g_assert_no_error (error);

  static const char *const owed[][2] = {{"+likely-significant-harm", "section-47"},
                                        {"+significant-harm", "section-47"},
                                        {"+in-police-protection +good-progress", "section-47"},
                                        {"+immediate-danger", "immediate-protection"}};
  for (guint i = 0; i < G_N_ELEMENTS (owed); i++)
    {
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      record_facts (concern, owed[i][0]);
      g_autoptr (SafeguardLevelRuling) ruling
          = safeguard_thresholds_assess (thresholds, concern, &error);
      g_assert_no_error (error);
      g_assert_cmpstr (safeguard_duty_get_id (safeguard_level_ruling_get_duty (ruling)), ==,
                       owed[i][1]);
    }
  for (guint i = 0; i < N_SHORT_CASES; i++)
    try_case (thresholds);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autofree char *path
          = g_strdup_printf ("/thresholds/safety/never-lowers/%s-%s", areas[i][0], areas[i][1]);

      g_test_add_data_func (path, areas[i], test_never_lowers);
    }
  g_test_add_func ("/thresholds/safety/never-lowers/every-area-today", test_never_lowers_today);

  for (guint i = 0; i < G_N_ELEMENTS (rewording); i++)
    {
      g_autofree char *path = g_strdup_printf ("/thresholds/safety/never-narrows/%u", i);

      g_test_add_data_func (path, rewording[i], test_an_overlay_never_narrows);
    }

  g_test_add_func ("/thresholds/safety/an-area-takes-nothing-away",
                   test_an_area_takes_nothing_away);

  return g_test_run ();
}
