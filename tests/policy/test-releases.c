/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <safeguard/safeguard-plain.h>
#include <string.h>

#include "safeguard-catalogue-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-releases-private.h"

#define FIRST "2026.12.26"

static void
test_list (void)
{
  const char *const *versions = safeguard_releases_list ();
  guint n = g_strv_length ((char **)versions);

  g_assert_cmpstr (versions[0], ==, FIRST);
  g_assert_cmpstr (versions[n - 1], ==, safeguard_releases_get_own ());
  for (guint i = 1; i < n; i++)
    g_assert_cmpstr (versions[i - 1], <, versions[i]);
}

static void
assert_sees_danger (SafeguardPolicy *policy, gboolean is_told_of_pin)
{
  g_autoptr (GError) error = NULL;
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (policy, &error);

  g_assert_no_error (error);

  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  g_assert_true (safeguard_case_add_present (SAFEGUARD_CASE (concern), "immediate-danger", NULL));

  g_autoptr (SafeguardLevelRuling) ruling
      = safeguard_thresholds_assess_at (thresholds, concern, NULL, &error);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
  const char *notice = safeguard_summary_get_notices (summary)[0];

  g_assert_true (safeguard_summary_is_danger (summary));
  g_assert_cmpint (notice != NULL && strstr (notice, "pinned rules (" FIRST ")") != NULL, ==,
                   is_told_of_pin);
}

/* As known at a moment, every room of a policy is compiled at once. */
static void
test_each_edition_is_read (gconstpointer version)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) release = safeguard_releases_open (version, NULL, &error);

  g_assert_no_error (error);
  g_assert_cmpstr (safeguard_catalogue_get_packs_version (release), ==, version);

  g_autoptr (SafeguardCatalogue) known = safeguard_catalogue_as_known_at (release, G_MAXINT64 - 1);
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (known);
  g_autoptr (GListModel) issues = safeguard_catalogue_get_issues (release);

  g_assert_cmpuint (g_list_model_get_n_items (issues), ==, 0);
  g_assert_cmpuint (safeguard_editions_get_n_packs (editions), >=, 36);
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardPack *pack = safeguard_editions_get_pack (editions, i);
      SafeguardDayNumber day = MAX (safeguard_pack_get_from (pack), safeguard_pack_get_to (pack));
      /* What stands beside an edition that has run out is read with that. */
      g_autoptr (SafeguardPolicy) policy
          = (safeguard_pack_is_overlay (pack) ? safeguard_catalogue_get_lapsed_on
                                              : safeguard_catalogue_get_policy_on) (
              known, safeguard_pack_get_area (pack), day, &error);

      g_assert_no_error (error);
      g_assert_nonnull (policy);
    }
}

static void
assert_whole (SafeguardCatalogue *known, const char *area, SafeguardDayNumber day)
{
  for (gboolean with_model = FALSE; with_model <= TRUE; with_model++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy
          = safeguard_catalogue_get_best (known, area, day, with_model, &error);

      g_assert_no_error (error);
      g_assert_cmpstr (safeguard_policy_get_area (policy), ==, area);
      g_assert_cmpuint (g_list_model_get_n_items (
                            safeguard_layers_get_issues (safeguard_policy_peek_layers (policy))),
                        ==, 0);
    }
}

/* The library compiles bundled packs only when they are needed, so an expired edition must fit
 * every later edition of the national rules. */
static void
test_expired_editions_are_read (gconstpointer version)
{
  g_autoptr (SafeguardCatalogue) release = safeguard_releases_open (version, NULL, NULL);
  g_autoptr (SafeguardCatalogue) known = safeguard_catalogue_as_known_at (release, G_MAXINT64 - 1);
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (known);
  guint n = safeguard_editions_get_n_packs (editions), n_tried = 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardPack *pack = safeguard_editions_get_pack (editions, i);
      const char *area = safeguard_pack_get_area (pack);
      SafeguardDayNumber last = safeguard_pack_get_to (pack);

      if (last == 0 || safeguard_pack_get_basis (pack) != SAFEGUARD_BASIS_LOCAL)
        continue;
      assert_whole (known, area, last + 1);
      n_tried++;
      for (guint j = 0; j < n; j++)
        {
          const SafeguardPack *later = safeguard_editions_get_pack (editions, j);

          if (safeguard_pack_get_from (later) > last
              && (safeguard_pack_get_basis (later) == SAFEGUARD_BASIS_GUIDANCE
                  || strcmp (safeguard_pack_get_area (later), area) == 0))
            assert_whole (known, area, safeguard_pack_get_from (later));
        }
    }
  g_assert_cmpuint (n_tried, >=, 3);
}

static SafeguardPolicy *
get_leeds (SafeguardCatalogue *catalogue)
{
  g_autoptr (GDate) day = g_date_new_dmy (23, G_DATE_DECEMBER, 2026);

  g_assert_nonnull (catalogue);

  return safeguard_catalogue_get_policy (catalogue, "leeds", day, NULL);
}

static void
test_only_older_packs_that_are_pinned_are_told_of (void)
{
  g_autoptr (SafeguardCatalogue) older = safeguard_catalogue_new_pinned (FIRST, NULL, NULL, NULL);
  g_autoptr (SafeguardCatalogue) own
      = safeguard_catalogue_new_pinned (safeguard_releases_get_own (), NULL, NULL, NULL);
  g_autoptr (SafeguardCatalogue) opened = safeguard_releases_open (FIRST, NULL, NULL);
  g_autoptr (SafeguardPolicy) by_older = get_leeds (older), by_own = get_leeds (own),
                              by_opened = get_leeds (opened);

  assert_sees_danger (by_older, TRUE);
  assert_sees_danger (by_own, FALSE);
  assert_sees_danger (by_opened, FALSE);
}

static void
test_not_held (void)
{
  static const char *const versions[] = {"2020.01.01", "", "2026-12-23", "../VERSION", "\xff"};

  for (guint i = 0; i < G_N_ELEMENTS (versions); i++)
    {
      g_autoptr (GError) error = NULL, other = NULL;

      g_assert_null (safeguard_catalogue_new_pinned (versions[i], NULL, NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_PACKS_NOT_HELD);
      g_assert_nonnull (strstr (error->message, "Available: " FIRST ", "));
      g_assert_null (safeguard_releases_open (versions[i], NULL, &other));
      g_assert_cmpstr (other->message, ==, error->message);
    }
}

static void
assert_door_answers_by (int64_t door, const char *version)
{
  char *answer
      = safeguard_plain_answer (door, "{\"safeguard-request\": 1, \"verb\": \"policy-list\"}");
  g_autofree char *member = g_strdup_printf ("\"packs_version\" : \"%s\"", version);

  g_assert_nonnull (strstr (answer, member));
  safeguard_plain_free (answer);
  safeguard_plain_close (door);
}

static void
test_plain (void)
{
  assert_door_answers_by (safeguard_plain_open_pinned (NULL, FIRST), FIRST);
  assert_door_answers_by (safeguard_plain_open_pinned (NULL, NULL), safeguard_releases_get_own ());
  g_assert_cmpint (safeguard_plain_open_pinned (NULL, "2020.01.01"), ==, 0);
  g_assert_nonnull (strstr (safeguard_plain_last_error (), "packs-not-held"));
  g_assert_nonnull (strstr (safeguard_plain_last_error (), "\"packs_version\":null"));
}

static void
test_variable (void)
{
  const char *own = safeguard_releases_get_own ();

  g_setenv (SAFEGUARD_PACKS_VARIABLE, FIRST, TRUE);
  assert_door_answers_by (safeguard_plain_open (NULL), FIRST);
  assert_door_answers_by (safeguard_plain_open_pinned (NULL, own), own);

  g_autoptr (SafeguardCatalogue) alike = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardCatalogue) bundled = safeguard_catalogue_new_bundled (NULL);

  g_assert_cmpstr (safeguard_catalogue_get_packs_version (alike), ==, FIRST);
  g_assert_cmpstr (safeguard_catalogue_get_packs_version (bundled), ==, own);
  g_setenv (SAFEGUARD_PACKS_VARIABLE, "", TRUE);
  assert_door_answers_by (safeguard_plain_open (NULL), own);
}

int
main (int argc, char **argv)
{
  g_unsetenv (SAFEGUARD_PACKS_VARIABLE);
  /* No packs are installed. GLib's own isolation of folders leaks their names. */
  g_setenv ("XDG_DATA_HOME", "/nonexistent", TRUE);
  g_setenv ("XDG_DATA_DIRS", "/nonexistent", TRUE);
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/releases/list", test_list);
  for (const char *const *version = safeguard_releases_list (); *version != NULL; version++)
    {
      g_autofree char *name = g_strconcat ("/releases/each-edition-is-read/", *version, NULL);
      g_autofree char *expired = g_strconcat ("/releases/expired/", *version, NULL);

      g_test_add_data_func (name, *version, test_each_edition_is_read);
      g_test_add_data_func (expired, *version, test_expired_editions_are_read);
    }
  g_test_add_func ("/releases/told", test_only_older_packs_that_are_pinned_are_told_of);
  g_test_add_func ("/releases/not-held", test_not_held);
  g_test_add_func ("/releases/plain", test_plain);
  g_test_add_func ("/releases/variable", test_variable);

  return g_test_run ();
}
