/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-editions-private.h"

#include <string.h>

/* Made-up areas: the frame of a pack and nothing else. Each is published when it comes into force.
 */
static SafeguardPack *
make_pack (const char *id, const char *area, const char *from, const char *to, const char *below)
{
  g_autofree char *end = to != NULL ? g_strdup_printf (", to: %s", to) : g_strdup ("");
  g_autofree char *text = g_strdup_printf ("safeguard-pack: 1\nid: %s\narea: %s\n"
                                           "in-force: {from: %s%s}\npublished: %s\n"
                                           "builds-on: [%s]\n"
                                           "sources: {doc: {title: A document}}\n",
                                           id, area, from, end, from, below);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  SafeguardPack *pack = safeguard_pack_read (id, text, strlen (text), log);
  g_autoptr (GError) error = NULL;

  safeguard_issue_log_check (log, &error);
  g_assert_no_error (error);

  return pack;
}

static void
add (SafeguardEditions *editions,
     const char *id,
     const char *area,
     const char *from,
     const char *to,
     const char *below)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardPack) pack = make_pack (id, area, from, to, below);

  safeguard_editions_add (editions, pack, log);
  g_assert_cmpuint (safeguard_issue_log_get_n_errors (log), ==, 0);
}

static SafeguardDayNumber
day (const char *text)
{
  SafeguardDayNumber number = 0;

  g_assert_true (safeguard_day_number_parse (text, NULL, &number, NULL));

  return number;
}

/* A 2024 question under a 2019 local document meets 2023 national guidance. */
static void
test_layers_follow_the_day (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();

  add (editions, "nation-2018", "nation", "2018-07-01", "2023-12-14", "");
  add (editions, "nation-2023", "nation", "2023-12-15", NULL, "");
  add (editions, "region", "region", "2010-01-01", NULL, "");
  add (editions, "town-2019", "town", "2019-09-29", "2024-12-31", "nation, region");

  g_autoptr (SafeguardLayers) early
      = safeguard_editions_resolve (editions, "town", day ("2019-10-01"), NULL);
  g_autoptr (SafeguardLayers) late
      = safeguard_editions_resolve (editions, "town", day ("2024-01-01"), NULL);
  g_autofree char *first = g_strjoinv (" ", (char **)safeguard_layers_get_ids (early));
  g_autofree char *second = g_strjoinv (" ", (char **)safeguard_layers_get_ids (late));

  g_assert_cmpstr (first, ==, "nation-2018 region town-2019");
  g_assert_cmpstr (second, ==, "nation-2023 region town-2019");
  g_assert_cmpstr (safeguard_layers_get_edition (late), ==, "town-2019");
  g_assert_cmpstr (safeguard_layers_get_digest (early), !=, safeguard_layers_get_digest (late));
}

static void
test_a_layer_not_held_is_named (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();

  add (editions, "town-2019", "town", "2019-09-29", NULL, "region");
  g_autoptr (SafeguardLayers) layers
      = safeguard_editions_resolve (editions, "town", day ("2020-01-01"), NULL);

  g_assert_cmpstr (safeguard_layers_get_missing (layers)[0], ==, "region");
  g_assert_null (safeguard_layers_get_missing (layers)[1]);
}

static void
test_no_edition_names_the_nearest (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (GError) error = NULL;

  add (editions, "town-2010", "town", "2010-04-01", "2017-03-31", "");
  add (editions, "town-2019", "town", "2019-09-29", "2024-12-31", "");

  g_assert_null (safeguard_editions_resolve (editions, "town", day ("2019-09-01"), &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);
  g_assert_nonnull (strstr (error->message, "'town-2010' ended on Fri 31 Mar 2017"));
  g_assert_nonnull (strstr (error->message, "'town-2019' starts on Sun 29 Sep 2019"));
  g_assert_cmpstr (safeguard_issue_get_nearest (safeguard_error_peek_issue (error)), ==,
                   "town-2019");
}

static void
test_unknown_area_names_the_nearest (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (GError) error = NULL;

  add (editions, "stockport-2019", "stockport", "2019-09-29", NULL, "");
  g_assert_null (safeguard_editions_resolve (editions, "stokport", day ("2020-01-01"), &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_AREA);
  g_assert_cmpstr (safeguard_issue_get_nearest (safeguard_error_peek_issue (error)), ==,
                   "stockport");
}

static void
test_a_circle_is_refused (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (GError) error = NULL;

  add (editions, "a-1", "a", "2019-01-01", NULL, "b");
  add (editions, "b-1", "b", "2019-01-01", NULL, "c");
  add (editions, "c-1", "c", "2019-01-01", NULL, "a");

  g_assert_null (safeguard_editions_resolve (editions, "a", day ("2020-01-01"), &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_LAYER_CYCLE);
  g_assert_nonnull (strstr (error->message, "a-1, which builds on b-1, which builds on c-1, which "
                                            "builds on a-1"));
}

static void
test_overlapping_editions_are_refused (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (GError) error = NULL;

  add (editions, "town-2019", "town", "2019-09-29", "2024-12-31", "");
  g_autoptr (SafeguardPack) other = make_pack ("town-2024", "town", "2024-12-31", NULL, "");
  safeguard_editions_add (editions, other, log);

  g_assert_false (safeguard_issue_log_check (log, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_EDITIONS_OVERLAP);
  g_assert_cmpuint (safeguard_editions_get_n_packs (editions), ==, 1);
}

/* Adds a made-up edition that answers for the town from @from on. */
static void
add_preferred (SafeguardEditions *editions,
               const char *id,
               const char *from,
               SafeguardPrecedence precedence)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardPack) pack = make_pack (id, "town", from, NULL, "");

  safeguard_pack_set_precedence (pack, precedence, FALSE);
  safeguard_editions_add (editions, pack, log);
  g_assert_cmpuint (safeguard_issue_log_get_n_errors (log), ==, 0);
}

static const char *
edition_on (const SafeguardEditions *editions, const char *iso)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardLayers) layers
      = safeguard_editions_resolve (editions, "town", day (iso), &error);

  g_assert_no_error (error);

  return safeguard_pack_get_id (safeguard_layers_get_pack (layers, 0));
}

static void
test_the_preferred_edition_answers_on_its_days (void)
{
  /* Whatever the order in which they come. */
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();

      add_preferred (editions, i == 0 ? "bundled" : "ours", i == 0 ? "2019-01-01" : "2020-01-01",
                     i == 0 ? SAFEGUARD_PRECEDENCE_BUNDLED : SAFEGUARD_PRECEDENCE_GIVEN);
      add_preferred (editions, i == 0 ? "ours" : "bundled", i == 0 ? "2020-01-01" : "2019-01-01",
                     i == 0 ? SAFEGUARD_PRECEDENCE_GIVEN : SAFEGUARD_PRECEDENCE_BUNDLED);
      g_assert_cmpstr (edition_on (editions, "2019-12-31"), ==, "bundled");
      g_assert_cmpstr (edition_on (editions, "2020-01-01"), ==, "ours");
    }
}

static void
test_the_preferred_copy_of_an_edition_is_held (void)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();

  add_preferred (editions, "town-1", "2019-01-01", SAFEGUARD_PRECEDENCE_BUNDLED);
  add_preferred (editions, "town-1", "2018-01-01", SAFEGUARD_PRECEDENCE_INSTALLED);
  add_preferred (editions, "town-1", "2017-01-01", SAFEGUARD_PRECEDENCE_OUTDATED);
  g_assert_cmpuint (safeguard_editions_get_n_packs (editions), ==, 1);
  g_assert_cmpstr (edition_on (editions, "2018-01-01"), ==, "town-1");
  g_assert_null (safeguard_editions_resolve (editions, "town", day ("2017-12-31"), NULL));
}

/* What nobody had published yet ended nothing. */
static void
test_what_was_known_then (void)
{
  static const struct
  {
    const char *known;
    const char *on;
    const char *edition;
  } cases[] = {
      {"2018-06-01", "2018-07-01", "town-2010"}, {"2018-07-02", "2018-07-01", "town-2018"},
      {"2018-07-02", "2030-01-01", "town-2018"}, {"2023-12-15", "2023-12-14", "town-2018"},
      {"2023-12-15", "2023-12-15", "town-2023"}, {"2023-12-15", "2025-01-01", NULL},
      {"2026-05-01", "2025-01-01", NULL},        {"2026-05-01", "2026-03-01", "town-2026"},
      {"2009-01-01", "2018-07-01", NULL},
  };
  static const char *const rows[][3] = {{"town-2010", "2010-01-01", "2018-06-30"},
                                        {"town-2018", "2018-07-01", "2023-12-14"},
                                        {"town-2023", "2023-12-15", "2024-12-31"},
                                        {"town-2026", "2026-03-01", NULL}};
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    add (editions, rows[i][0], "town", rows[i][1], rows[i][2], "");
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      gint64 known = safeguard_day_number_to_instant (day (cases[i].known));
      g_autoptr (SafeguardEditions) later = safeguard_editions_as_known (editions, known + 1);
      /* A view of a view hides what either does. */
      g_autoptr (SafeguardEditions) view = safeguard_editions_as_known (later, known);
      g_autoptr (SafeguardLayers) layers
          = safeguard_editions_resolve (view, "town", day (cases[i].on), NULL);

      g_assert_cmpstr (layers != NULL ? safeguard_layers_get_edition (layers) : NULL, ==,
                       cases[i].edition);
    }
}

static char *
list_ids (const SafeguardEditions *editions)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    g_strv_builder_add (ids, safeguard_pack_get_id (safeguard_editions_get_pack (editions, i)));
  g_auto (GStrv) list = g_strv_builder_end (ids);

  return g_strjoinv (" ", list);
}

/* A pack that is tried out takes the place of its own edition; a draft also that of what its area
 * has on the same days. What was there stays as it is, however many are tried one after the other.
 */
static void
test_one_pack_more (void)
{
  static const struct
  {
    const char *id;
    const char *area;
    const char *from;
    gboolean is_draft;
    guint n_errors;
    const char *held;
  } cases[] = {
      {"town-2019", "town", "2019-01-01", FALSE, 0, "city-2019 town-2010 town-2019"},
      /* Under another name it is in the way of the one that is held, unless it is a draft. */
      {"town-new", "town", "2020-01-01", FALSE, 1, "city-2019 town-2010 town-2019"},
      {"town-new", "town", "2020-01-01", TRUE, 0, "city-2019 town-2010 town-new"},
      {"town-2019", "village", "2019-01-01", FALSE, 0, "city-2019 town-2010 town-2019"},
      {"abbey-2019", "abbey", "2019-01-01", FALSE, 0, "abbey-2019 city-2019 town-2010 town-2019"},
  };
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (SafeguardEditions) last = safeguard_editions_ref (editions);

  add (editions, "town-2019", "town", "2019-01-01", NULL, "");
  add (editions, "town-2010", "town", "2010-01-01", "2018-12-31", "");
  add (editions, "city-2019", "city", "2019-01-01", NULL, "");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
      g_autoptr (SafeguardPack) pack
          = make_pack (cases[i].id, cases[i].area, cases[i].from, NULL, "");
      g_autoptr (SafeguardEditions) with
          = safeguard_editions_with (editions, pack, cases[i].is_draft, log);
      g_autofree char *held = list_ids (with);
      g_autofree char *before = list_ids (editions);

      g_assert_cmpuint (safeguard_issue_log_get_n_errors (log), ==, cases[i].n_errors);
      g_assert_cmpstr (held, ==, cases[i].held);
      g_assert_cmpstr (before, ==, "city-2019 town-2010 town-2019");
    }
  for (guint i = 0; i < 5; i++)
    {
      g_autofree char *id = g_strdup_printf ("place-%u", i);
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
      g_autoptr (SafeguardPack) pack = make_pack (id, id, "2020-01-01", NULL, "");
      SafeguardEditions *with = safeguard_editions_with (last, pack, FALSE, log);

      safeguard_editions_unref (last);
      last = with;
    }
  g_autofree char *all = list_ids (last);
  g_assert_cmpstr (all, ==,
                   "city-2019 place-0 place-1 place-2 place-3 place-4 town-2010 town-2019");
  g_assert_nonnull (safeguard_editions_find (last, "place-0"));
  g_assert_null (safeguard_editions_find (editions, "place-0"));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/editions/layers-follow-the-day", test_layers_follow_the_day);
  g_test_add_func ("/editions/a-layer-not-held-is-named", test_a_layer_not_held_is_named);
  g_test_add_func ("/editions/no-edition-names-the-nearest", test_no_edition_names_the_nearest);
  g_test_add_func ("/editions/unknown-area-names-the-nearest", test_unknown_area_names_the_nearest);
  g_test_add_func ("/editions/a-circle-is-refused", test_a_circle_is_refused);
  g_test_add_func ("/editions/overlapping-editions-are-refused",
                   test_overlapping_editions_are_refused);
  g_test_add_func ("/editions/the-preferred-edition-answers-on-its-days",
                   test_the_preferred_edition_answers_on_its_days);
  g_test_add_func ("/editions/the-preferred-copy-of-an-edition-is-held",
                   test_the_preferred_copy_of_an_edition_is_held);
  g_test_add_func ("/editions/what-was-known-then", test_what_was_known_then);
  g_test_add_func ("/editions/one-pack-more", test_one_pack_more);

  return g_test_run ();
}
