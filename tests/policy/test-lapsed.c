/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "arrangements.h"

#include <glib/gstdio.h>
#include <string.h>

/* What answers people where an area has nothing in force: its last edition for what is its own, the
 * national rules of the day for clocks and duties, and those alone where no pack is held. */

#define TODAY "2026-12-18"

static SafeguardPolicy *
get (SafeguardCatalogue *catalogue, const char *name, const char *iso, GError **error)
{
  g_autoptr (GDate) day = g_date_new ();

  g_date_set_parse (day, iso);

  return safeguard_catalogue_get_policy_or_lapsed (catalogue, name, day, error);
}

static void
assert_last_day (SafeguardPolicy *policy, const char *iso)
{
  g_autoptr (GDate) day = safeguard_policy_get_lapsed (policy);
  char text[11] = "";

  if (day != NULL)
    g_date_strftime (text, sizeof text, "%Y-%m-%d", day);
  g_assert_cmpstr (day != NULL ? text : NULL, ==, iso);
}

static void
test_who_answers (void)
{
  static const struct
  {
    const char *name;
    const char *day;
    const char *area;
    const char *edition;
    const char *last_day;
    const char *says;
  } rows[] = {
      /* In force: nothing is different. */
      {"stockport", "2019-10-01", "stockport", "stockport-2019", NULL, NULL},
      {"stockport", "2024-12-31", "stockport", "stockport-2019", NULL, NULL},
      {"england", TODAY, "england", "england-2026", NULL, NULL},
      /* Run out. */
      {"stockport", "2025-01-01", "stockport", "stockport-2019", "2024-12-31", "31 Dec 2024"},
      {"stockport", TODAY, "stockport", "stockport-2019", "2024-12-31", "2019 arrangements"},
      {"salford", TODAY, "salford", "salford-2022", "2024-12-31", "2022 arrangements"},
      {"Cheshire West & Chester", TODAY, "cheshire-west-and-chester",
       "cheshire-west-and-chester-2019", "2024-12-31", "Cheshire West and Chester's"},
      /* As people write it. */
      {"Stockport", "2019-10-01", "stockport", "stockport-2019", NULL, NULL},
      {"Stockport MBC", "2019-10-01", "stockport", "stockport-2019", NULL, NULL},
      {"City of Salford", "2023-10-01", "salford", "salford-2022", NULL, NULL},
      /* Known, and not held. */
      {"kingston-upon-hull", TODAY, "england", "england-2026", NULL,
       "own arrangements. This answer uses the national rules."},
      {"Hull City Council", TODAY, "england", "england-2026", NULL, "Kingston upon Hull's"},
      {"hull", "2019-10-01", "england", "england-2018", NULL, "Kingston upon Hull's"},
      {"rutland", TODAY, "england", "england-2026", NULL, "Rutland's"},
      /* Held in part. */
      {"Essex County Council", TODAY, "essex", "essex-2025", NULL, NULL},
      {"London Borough of Barking & Dagenham", TODAY, "england", "england-2026", NULL,
       "Barking and Dagenham's"},
      {"St. Helen's", TODAY, "england", "england-2026", NULL, "St Helens's"},
  };
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy = get (catalogue, rows[i].name, rows[i].day, &error);

      g_test_message ("%s on %s", rows[i].name, rows[i].day);
      g_assert_no_error (error);
      g_assert_cmpstr (safeguard_policy_get_area (policy), ==, rows[i].area);
      g_assert_cmpstr (safeguard_policy_get_edition (policy), ==, rows[i].edition);
      assert_last_day (policy, rows[i].last_day);
      if (rows[i].says == NULL)
        g_assert_null (safeguard_policy_get_notice (policy));
      else
        g_assert_nonnull (strstr (safeguard_policy_get_notice (policy), rows[i].says));
      /* Programs show it to people who have no command line. */
      if (rows[i].says != NULL)
        g_assert_false (
            g_regex_match_simple ("\\bsafeguard ", safeguard_policy_get_notice (policy), 0, 0));
    }
}

/* Nobody is taken for another area: what is misspelt is asked about. */
static void
test_misspelt (void)
{
  static const char *const rows[][2] = {
      {"stokport", "stockport"},
      {"kingston-upon-hul", "kingston-upon-hull"},
      {"esex", "essex"},
      {"Stokport Council", "stockport"},
      {"xyzzy-on-the-hill", NULL},
      {"", NULL},
      {"&", NULL},
  };
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy = get (catalogue, rows[i][0], TODAY, &error);

      g_test_message ("%s", rows[i][0]);
      g_assert_null (policy);
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_AREA);
      if (rows[i][1] != NULL)
        g_assert_nonnull (strstr (error->message, rows[i][1]));
      else
        g_assert_null (strstr (error->message, "did you mean"));
    }
}

/* What programs were refused, they are refused. */
static void
test_programs_are_refused (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (GDate) today = g_date_new_dmy (18, G_DATE_DECEMBER, 2026);
  g_autoptr (GError) lapsed = NULL, unheld = NULL;

  g_assert_null (safeguard_catalogue_get_policy (catalogue, "stockport", today, &lapsed));
  g_assert_error (lapsed, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);
  g_assert_null (safeguard_catalogue_get_policy (catalogue, "rutland", today, &unheld));
  g_assert_error (unheld, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_AREA);
  g_assert_nonnull (strstr (unheld->message, "national rules"));
}

/* What had not begun has not run out: the national rules of the day answer, where there are any. */
static void
test_before_the_first_edition (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (GDate) early = g_date_new_dmy (1, G_DATE_JANUARY, 2016);
  g_autoptr (GDate) before_all = g_date_new_dmy (1, G_DATE_JANUARY, 2009);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_policy_or_lapsed (catalogue, "salford", early, &error);

  g_assert_no_error (error);
  g_assert_nonnull (strstr (safeguard_policy_get_notice (policy), "only from 1 Jul 2022"));
  g_assert_null (safeguard_policy_get_lapsed (policy));
  g_assert_null (safeguard_catalogue_get_policy (catalogue, "salford", early, NULL));
  g_assert_null (
      safeguard_catalogue_get_policy_or_lapsed (catalogue, "salford", before_all, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);
}

/* The timescale with that id, or NULL. */
static SafeguardTimescale *
find_timescale (SafeguardPolicy *policy, const char *id)
{
  g_autoptr (GListModel) timescales = safeguard_policy_get_timescales (policy);

  for (guint i = 0; i < g_list_model_get_n_items (timescales); i++)
    {
      g_autoptr (SafeguardTimescale) timescale = g_list_model_get_item (timescales, i);

      if (strcmp (safeguard_timescale_get_id (timescale), id) == 0)
        return g_steal_pointer (&timescale);
    }

  return NULL;
}

static void
test_clocks_are_todays (void)
{
  static const char *const rows[][3] = {
      /* The national rule of the day, of which Stockport had wordings of its own. */
      {"2024-12-31", "rapid-review", "stockport-2019"},
      {TODAY, "rapid-review", "england-2023"},
      {TODAY, "notify-panel", "england-2023"},
      /* The day picks the national edition: not the one that was in force at the end. */
      {"2025-06-01", "rapid-review", "england-2023"},
      /* Where the national rules have nothing, the area's own stays. */
      {TODAY, "dispute-resolution", "stockport-2019"},
  };
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardPolicy) policy = get (catalogue, "stockport", rows[i][0], NULL);
      g_autoptr (SafeguardTimescale) clock = find_timescale (policy, rows[i][1]);

      g_assert_nonnull (clock);
      g_assert_cmpstr (safeguard_timescale_get_edition (clock), ==, rows[i][2]);
    }
}

/* The same documents, put together otherwise, are other rules; asked twice they are the same. */
static void
test_digest (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardPolicy) lapsed = get (catalogue, "stockport", TODAY, NULL);
  g_autoptr (SafeguardPolicy) again = get (catalogue, "Stockport", TODAY, NULL);
  g_autoptr (SafeguardPolicy) in_force = get (catalogue, "stockport", "2024-12-31", NULL);

  g_assert_cmpstr (safeguard_policy_get_digest (lapsed), ==, safeguard_policy_get_digest (again));
  g_assert_cmpstr (safeguard_policy_get_digest (lapsed), !=,
                   safeguard_policy_get_digest (in_force));
}

#define TOWN                                                                                       \
  "safeguard-pack: 1\nid: town-2019\narea: town\n"                                                 \
  "in-force: {from: 2019-01-01, to: 2020-12-31}\nbuilds-on: [england]\n"                           \
  "sources: {doc: {title: A local document}}\n"
#define CLOCK                                                                                      \
  "{name: A clock, limit: 3 days, starts: raised, met-by: resolved, cite: {document: doc}}\n"

static SafeguardPolicy *
get_town (const char *const *texts, const char *iso, GError **error)
{
  g_autofree char *folder = g_dir_make_tmp ("safeguard-lapsed-XXXXXX", NULL);
  const char *const paths[] = {folder, NULL};
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; texts[i] != NULL; i++)
    {
      g_autofree char *name = g_strdup_printf ("%u.yaml", i);

      g_ptr_array_add (files, g_build_filename (folder, name, NULL));
      g_assert_true (g_file_set_contents (g_ptr_array_index (files, i), texts[i], -1, NULL));
    }
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, error);
  for (guint i = 0; i < files->len; i++)
    g_unlink (g_ptr_array_index (files, i));
  g_rmdir (folder);
  g_assert_nonnull (catalogue);

  return get (catalogue, "Town Council", iso, error);
}

/* Its author could not know the national rules of today. */
static void
test_a_pack_that_cannot_stand_on_todays_rules (void)
{
  const char *const texts[]
      = {TOWN "timescales:\n  notify-local-review: {off: it is done otherwise here}\n", NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = get_town (texts, TODAY, &error);

  g_assert_no_error (error);
  g_assert_cmpstr (safeguard_policy_get_area (policy), ==, "england");
  g_assert_nonnull (strstr (safeguard_policy_get_notice (policy), "31 Dec 2020"));
  g_assert_nonnull (strstr (safeguard_policy_get_notice (policy), "uses the national rules"));
}

/* What a partnership decided since its arrangements ran out holds as it decided it. */
static void
test_overlays_of_today (void)
{
  const char *const texts[] = {
      TOWN "timescales:\n  local: " CLOCK,
      "safeguard-pack: 1\nid: town-now\noverlays: town\nin-force: {from: 2022-01-01}\n"
      "sources: {doc: {title: A decision}}\ntimescales:\n  rapid-review: " CLOCK,
      "safeguard-pack: 1\nid: town-then\noverlays: town\n"
      "in-force: {from: 2019-01-01, to: 2020-12-31}\n"
      "sources: {doc: {title: A decision}}\ntimescales:\n  notify-panel: " CLOCK "  second: " CLOCK,
      NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = get_town (texts, TODAY, &error);
  static const char *const rows[][2] = {{"rapid-review", "town-now"},
                                        {"notify-panel", "england-2023"},
                                        {"second", "town-then"},
                                        {"local", "town-2019"}};

  g_assert_no_error (error);
  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardTimescale) clock = find_timescale (policy, rows[i][0]);

      g_assert_nonnull (clock);
      g_assert_cmpstr (safeguard_timescale_get_edition (clock), ==, rows[i][1]);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/lapsed/who-answers", test_who_answers);
  g_test_add_func ("/lapsed/misspelt", test_misspelt);
  g_test_add_func ("/lapsed/programs-are-refused", test_programs_are_refused);
  g_test_add_func ("/lapsed/before-the-first-edition", test_before_the_first_edition);
  g_test_add_func ("/lapsed/clocks-are-todays", test_clocks_are_todays);
  g_test_add_func ("/lapsed/digest", test_digest);
  g_test_add_func ("/lapsed/a-pack-that-cannot-stand-on-todays-rules",
                   test_a_pack_that_cannot_stand_on_todays_rules);
  g_test_add_func ("/lapsed/overlays-of-today", test_overlays_of_today);

  return g_test_run ();
}
