/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Danger in the reason for a step is urgent until somebody has checked it. */
#include <glib/gstdio.h>
#include <safeguard/safeguard.h>

#define WORDS "{'at': <'2026-06-02'>, 'reason': <'Her brother is not breathing'>}"
#define ANSWER(day, answer) "{'at': <'2026-06-0" day "'>, 'immediate-danger': <'" answer "'>}"

static SafeguardArea *area;

static gboolean
is_urgent (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  g_assert_false (safeguard_summary_is_danger (summary));

  return safeguard_summary_get_urgency (summary) == SAFEGUARD_URGENCY_NOW;
}

static gboolean
is_urgent_after (SafeguardAreaRecord *record, const char *type, const char *fields)
{
  g_autoptr (GError) error = NULL;

  safeguard_area_record_add (record, type, g_variant_new_parsed (fields), &error);
  g_assert_no_error (error);

  return is_urgent (record);
}

static gboolean
is_urgent_once_corrected (SafeguardAreaRecord *record, const char *id, const char *fields)
{
  g_autoptr (GError) error = NULL;

  safeguard_area_record_correct (record, id, "Incomplete", g_variant_new_parsed (fields), &error);
  g_assert_no_error (error);

  return is_urgent (record);
}

/* The area's time is fixed, so only the stored order separates these changes. */
static void
test_corrections (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

  g_assert_false (is_urgent_after (record, "referral-received", "{'at': <'2026-06-02'>}"));
  g_assert_false (is_urgent_after (record, "facts", ANSWER ("2", "no")));
  g_assert_true (is_urgent_once_corrected (record, "e1", WORDS));
  g_assert_true (is_urgent_once_corrected (record, "e2", "{'young-carer': <true>}"));
  g_assert_false (is_urgent_after (record, "facts", ANSWER ("2", "no")));
  g_assert_false (is_urgent_once_corrected (record, "e1", "{'at': <'2026-06-01'>}"));
  g_assert_true (is_urgent_once_corrected (record, "e5", ANSWER ("2", "unknown")));
  g_assert_false (is_urgent_once_corrected (record, "e5", ANSWER ("2", "no")));
}

static void
test_until_answered (void)
{
  static const char *const rows[][2]
      = {{"concern", "referral-received"}, {"incident", "authority-aware"}};

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, rows[i][0], NULL, NULL);

      g_assert_false (is_urgent_after (record, "facts", ANSWER ("2", "no")));
      g_assert_true (is_urgent_after (record, rows[i][1], WORDS));
      g_assert_true (is_urgent_after (record, "facts", ANSWER ("1", "no")));
      g_assert_true (is_urgent_after (record, "facts", ANSWER ("2", "unknown")));
      g_assert_false (is_urgent_after (record, "facts", "{'immediate-danger': <false>}"));
      g_assert_true (is_urgent_after (record, "facts", ANSWER ("2", "unknown")));
    }
}

static void
test_until_ended (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "incident", NULL, NULL);

  g_assert_true (is_urgent_after (record, "authority-aware", WORDS));
  g_assert_true (is_urgent_after (record, "immediate-risk-ended", WORDS));
  g_assert_false (is_urgent_after (record, "immediate-risk-ended",
                                   "{'reason': <'He is no longer in immediate danger'>}"));
  g_assert_true (is_urgent_after (record, "notification-sent", WORDS));
}

/* Loads @events, which are JSON with single quotes, as another program might have stored them. */
static SafeguardAreaRecord *
load (SafeguardArea *where, const char *kind, const char *events)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *json = g_strdup_printf (
      "{'safeguard-record': 1, 'kind': '%s', 'id': 'r-1', 'area': '%s', 'events': [%s]}", kind,
      safeguard_area_get_id (where), events);
  SafeguardAreaRecord *record
      = safeguard_area_load (where, g_strdelimit (json, "'", '"'), NULL, &error);

  g_assert_no_error (error);

  return record;
}

static void
test_unread_text_after_erasure (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record
      = load (area, "incident",
              "{'type': 'authority-aware', 'at': '2026-05-28'},"
              "{'type': 'facts', 'at': '2026-05-20', 'child-seriously-harmed': 'yes'},"
              "{'type': 'information-received', 'at': '2026-05-29', 'by': 'police',"
              " 'summary': 'He was found unconscious on 26 May 2026.'}");

  g_assert_false (is_urgent (record));
  /* The text is now about something that happened after the incident. */
  safeguard_area_record_erase (record, "e1", "Another family", NULL, &error);
  g_assert_no_error (error);
  g_assert_true (is_urgent (record));
}

static void
test_unread_text_under_other_packs (void)
{
  static const char overlay[] = "safeguard-pack: 1\nid: own\noverlays: hull\ntitle: Own\n"
                                "in-force: {from: 2026-11-01}\ntext-reading: {enabled: false}\n";
  g_autoptr (GError) error = NULL;
  g_autofree char *folder = g_dir_make_tmp (NULL, NULL);
  g_autofree char *path = g_build_filename (folder, "own.yaml", NULL);

  g_assert_true (g_file_set_contents (path, overlay, -1, NULL));

  g_autoptr (SafeguardCatalogue) packs
      = safeguard_catalogue_new ((const char *const[]){folder, NULL}, &error);

  g_assert_no_error (error);

  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 1, 12, 0, 0);
  g_autoptr (GDateTime) earlier = g_date_time_new_utc (2026, 10, 15, 12, 0, 0);
  g_autoptr (SafeguardArea) hull = safeguard_area_open_full ("hull", packs, now, NULL);
  g_autoptr (SafeguardAreaRecord) record
      = load (hull, "partnership",
              "{'type': 'note', 'at': '2026-10-01', 'text': 'Her brother is not breathing'}");

  g_assert_false (is_urgent (record));

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, earlier, NULL, NULL);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_NOW);
  g_assert_false (is_urgent (record));
  g_remove (path);
  g_rmdir (folder);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 6, 2, 12, 0, 0);

  area = safeguard_area_open_full ("leeds", NULL, now, NULL);
  g_test_add_func ("/area/text-danger/until-answered", test_until_answered);
  g_test_add_func ("/area/text-danger/until-ended", test_until_ended);
  g_test_add_func ("/area/text-danger/corrections", test_corrections);
  g_test_add_func ("/area/text-danger/unread-text-after-erasure", test_unread_text_after_erasure);
  g_test_add_func ("/area/text-danger/unread-text-under-other-packs",
                   test_unread_text_under_other_packs);

  int status = g_test_run ();

  g_object_unref (area);

  return status;
}
