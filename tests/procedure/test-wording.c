/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "safeguard-names-private.h"

static SafeguardNames *
make_acts (void)
{
  static const char *const acts[][2] = {
      {"notification-sent", "The Panel is notified"},
      {"review-undertaken", "The rapid review is done"},
      {"rapid-review-sent", "The rapid review is sent to the Panel"},
      {"local-review-published", "The local review is published"},
      {"local-review-published", "serious-case-review-published"},
      {"no-review-decided", "No further review is decided"},
  };
  SafeguardNames *self = safeguard_names_new ();

  for (guint i = 0; i < G_N_ELEMENTS (acts); i++)
    {
      safeguard_names_add (self, acts[i][0], NULL);
      safeguard_names_add (self, acts[i][0], acts[i][1]);
    }

  return self;
}

static void
test_what_is_understood (void)
{
  static const struct
  {
    const char *said;
    const char *id; /* NULL: it is not taken for anything */
  } rows[] = {
      {"notification-sent", "notification-sent"},
      {"Notification sent", "notification-sent"},
      {"The Panel was notified", "notification-sent"},
      {"rapid review done", "review-undertaken"},
      {"rapid_review_sent", "rapid-review-sent"},
      {"Serious case review published", "local-review-published"},
      {"review published", "local-review-published"},
      /* It could be two of them, or one misspelt: that is asked about. */
      {"rapid review", NULL},
      {"review", NULL},
      {"rapid reveiw done", NULL},
      {"", NULL},
      {"the", NULL},
      {"strategy meeting", NULL},
  };

  g_autoptr (SafeguardNames) acts = make_acts ();

  /* Twice: what was understood once is remembered. */
  for (guint i = 0; i < 2 * G_N_ELEMENTS (rows); i++)
    {
      guint row = i % G_N_ELEMENTS (rows);
      g_autofree char *found = safeguard_names_resolve (acts, rows[row].said);

      g_test_message ("%s", rows[row].said);
      g_assert_cmpstr (found, ==, rows[row].id);
    }
}

static void
test_what_is_nearest (void)
{
  static const char *const rows[][2] = {
      {"notifcation-sent", "notification-sent"},
      {"panel notification", "notification-sent"},
      {"publishing", "local-review-published"},
      {"xyz", NULL},
  };
  g_autofree char *endless = g_strnfill (100000, 'a');
  g_autoptr (SafeguardNames) acts = make_acts ();
  g_autoptr (SafeguardNames) none = safeguard_names_new ();

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    g_assert_cmpstr (safeguard_names_nearest (acts, rows[i][0]), ==, rows[i][1]);
  g_assert_null (safeguard_names_nearest (acts, endless));
  g_assert_null (safeguard_names_resolve (acts, endless));
  g_assert_null (safeguard_names_nearest (none, "panel"));
}

static void
test_initials (void)
{
  static const char *const rows[][3] = {
      {"DCS", "director-of-childrens-services", "director-of-childrens-services"},
      {"icb", "integrated-care-board", "integrated-care-board"},
      {"dcs", "director-of-education", NULL},
      /* Two letters stand for too much. */
      {"cc", "chief-constable", NULL},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardNames) names = safeguard_names_new ();

      safeguard_names_add (names, rows[i][1], NULL);
      g_autofree char *found = safeguard_names_resolve (names, rows[i][0]);
      g_assert_cmpstr (found, ==, rows[i][2]);
    }
}

static void
test_erasure_empties_caches (void)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("rutland", NULL);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "incident", NULL, NULL);
  const char *id = safeguard_area_record_add (record, "authority-aware", NULL, NULL);
  SafeguardUnderstood *cache = safeguard_understood_new ();
  char *meaning;

  safeguard_understood_keep (cache, "Elm Academy", NULL);
  g_assert_true (safeguard_understood_recall (cache, "Elm Academy", &meaning));
  g_assert_true (safeguard_area_record_erase (record, id, "Wrong record", NULL, NULL));
  g_assert_false (safeguard_understood_recall (cache, "Elm Academy", &meaning));
  safeguard_understood_free (cache);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/wording/understood", test_what_is_understood);
  g_test_add_func ("/wording/nearest", test_what_is_nearest);
  g_test_add_func ("/wording/initials", test_initials);
  g_test_add_func ("/wording/erasure-empties-caches", test_erasure_empties_caches);

  return g_test_run ();
}
