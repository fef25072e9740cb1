/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What people say leads to what records write. */
#include <string.h>

#include "safeguard-names-private.h"

static SafeguardNames *
make_names (void)
{
  static const char *const names[][2] = {
      {"initial-conference", "Initial child protection conference"},
      {"initial-conference", "case-conference"},
      {"review-conference", "Review conference"},
      {"review-conference", "case-conference"},
      {"section-47-enquiry", "Section 47 enquiry"},
      {"section-47-enquiry", "section-47"},
      {"rapid-review", "Rapid review"},
      {"first-visit", "Children's first visit"},
      {"conference", "Something else altogether"},
  };
  SafeguardNames *self = safeguard_names_new ();

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      safeguard_names_add (self, names[i][0], NULL);
      safeguard_names_add (self, names[i][0], names[i][1]);
    }

  return self;
}

static void
test_understood (void)
{
  static const char *const said[][2] = {
      {"rapid-review", "rapid-review"},
      {"Rapid Review", "rapid-review"},
      {"rapid reviews", "rapid-review"},
      {"RAPID_REVIEW", "rapid-review"},
      {"icpc", "initial-conference"},
      {"ICPC", "initial-conference"},
      {"the initial child protection conference", "initial-conference"},
      {"s47", "section-47-enquiry"},
      {"S.47", "section-47-enquiry"},
      {"s 47 enquiry", "section-47-enquiry"},
      {"section 47", "section-47-enquiry"},
      {"Childrens first visit", "first-visit"},
      /* An id means itself, whatever else is called so. */
      {"conference", "conference"},
      /* What several go by, and what is only near, is not guessed at. */
      {"case conference", NULL},
      {"rapid reveiw", NULL},
      {"enquiry", NULL},
      {"rr", NULL},
      {"", NULL},
      {"-", NULL},
      {"\xc3\xa9", NULL},
  };
  g_autoptr (SafeguardNames) names = make_names ();

  for (guint i = 0; i < G_N_ELEMENTS (said); i++)
    g_assert_cmpstr (safeguard_names_understand (names, said[i][0]), ==, said[i][1]);
}

static void
test_refused (void)
{
  static const struct
  {
    const char *word;
    const char *nearest;
    const char *says;
  } cases[] = {
      {"case conference", "initial-conference",
       "'case conference' could be any of initial-conference (Initial child protection "
       "conference), "
       "review-conference (Review conference)"},
      {"rapid reveiw", "rapid-review", "the closest match is rapid-review (Rapid review)"},
      {"section 17", "section-47-enquiry", "the closest match is section-47-enquiry"},
      {"zzz", NULL, "the choices are initial-conference, review-conference, "},
  };
  g_autoptr (SafeguardNames) names = make_names ();

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      safeguard_names_refuse (names, cases[i].word, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE,
                              "there is no timescale", &error);
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE);
      g_assert_nonnull (strstr (error->message, cases[i].says));
      g_assert_cmpstr (safeguard_issue_get_nearest (safeguard_error_peek_issue (error)), ==,
                       cases[i].nearest);
    }
}

static void
test_nothing_to_name (void)
{
  g_autoptr (SafeguardNames) none = safeguard_names_new ();
  g_autofree char *endless = g_strnfill (1000000, 'a');
  g_autoptr (SafeguardNames) names = make_names ();
  g_autoptr (GError) error = NULL;
  guint n_likely;
  g_autofree const char **ids = safeguard_names_rank (none, "icpc", &n_likely);

  g_assert_null (ids[0]);
  g_assert_cmpuint (n_likely, ==, 0);
  safeguard_names_refuse (none, "icpc", SAFEGUARD_ERROR_UNKNOWN_TIMESCALE, "there is no", &error);
  g_assert_nonnull (strstr (error->message, "there is no 'icpc'"));
  g_assert_null (safeguard_names_understand (names, endless));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/names/understood", test_understood);
  g_test_add_func ("/names/refused", test_refused);
  g_test_add_func ("/names/nothing-to-name", test_nothing_to_name);

  return g_test_run ();
}
