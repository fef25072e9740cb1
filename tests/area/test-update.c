/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <safeguard/safeguard-plain.h>
#include <safeguard/safeguard.h>
#include <string.h>

#define ON(type, fields) "{'type':'" type "','at':'2026-05-11'" fields "}"
#define KEPT ON ("facts", ",'record-keeper':'social-worker'")
#define OPENED ON ("opened", ",'body':'executive'")
#define ATTENDED(agency) "," ON ("attended", ",'person':'" agency "','agency':'" agency "'")
#define ACTION "," ON ("action-agreed", ",'action':'A1','what':'Write the plan'")
#define REVIEWED(id)                                                                               \
  "," ON ("action-reviewed", ",'meeting':'" id "','action':'A1','status':'completed'")

typedef struct
{
  const char *kind, *events, *source_kind, *source_events, *relation;
  guint n_added;
} Pair;

static const Pair pairs[] = {
    {"concern", KEPT, "concern",
     ON ("facts", ",'overdose':'yes','seen-at-hospital':'yes'") "," ON ("note",
                                                                        ",'text':'He is tired.'"),
     "same-child", 3},
    {"concern", KEPT "," ON ("went-missing", ""), "concern", ON ("child-found-or-returned", ""),
     "same-child", 0},
    {"concern", KEPT, "concern",
     KEPT "," ON ("case-closed", "") "," ON ("observed", ",'indicators':['warmth/humiliated']"),
     "sibling", 1},
    {"meeting", OPENED ACTION, "meeting", OPENED REVIEWED ("T"), NULL, 1},
    {"meeting", OPENED REVIEWED ("S"), "meeting", OPENED ACTION, NULL, 1},
    {"meeting", OPENED ATTENDED ("police") "," ON ("decision", ",'what':'Meet again'"), "meeting",
     OPENED ATTENDED ("police") ATTENDED ("health")
         ATTENDED ("local-authority") "," ON ("decision-confirmed", ",'meeting':'T'"),
     NULL, 2},
    {"meeting", OPENED "," ON ("attended", ",'person':'A'"), "partnership",
     ON ("appointed", ",'person':'A','post':'police-delegate'"), NULL, 1},
    {"partnership", ON ("opened", ""), "process",
     ON ("opened", ",'process':'scrutiny'") "," ON ("scrutiny-reported", ""), NULL, 1},
    {"fund", ON ("review-started", ",'review':'S'"), "incident", ON ("local-review-published", ""),
     NULL, 1},
};

static SafeguardArea *area;

static SafeguardAreaRecord *
make (const char *kind, const char *id, const char *events)
{
  g_autofree char *json = g_strdelimit (g_strconcat ("[", events, "]", NULL), "'", '"');
  g_autoptr (GError) error = NULL;
  SafeguardAreaRecord *record = safeguard_area_import_record (area, kind, json, id, &error);

  g_assert_no_error (error);

  return record;
}

/* Returns how many events it stored. */
static guint
update (SafeguardAreaRecord *target, SafeguardAreaRecord *source, const char *relation)
{
  guint before = safeguard_area_record_get_revision (target);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardTable) table = safeguard_area_record_update_from (
      target, source, relation, g_variant_new_parsed ("{'recorded-by': <'u-1'>}"), &error);

  g_assert_no_error (error);
  g_assert_cmpuint (safeguard_table_get_n_columns (table), ==, 4);

  return safeguard_area_record_get_revision (target) - before;
}

static void
check_list (SafeguardAreaRecord *target, SafeguardAreaRecord *source, gint64 door)
{
  g_autofree char *one = safeguard_area_record_to_json (target);
  g_autofree char *other = safeguard_area_record_to_json (source);
  g_autofree char *request = g_strdup_printf (
      "{\"safeguard-request\":1,\"verb\":\"diary\",\"at\":\"2026-05-15\",\"inputs\":[%s,%s]}", one,
      other);
  char *answer = safeguard_plain_answer (door, request);

  g_assert_nonnull (strstr (answer, "\"entries\""));
  safeguard_plain_free (answer);
}

static void
test_pairs (void)
{
  gint64 door = safeguard_plain_open (NULL);

  for (const Pair *pair = pairs; pair < pairs + G_N_ELEMENTS (pairs); pair++)
    {
      g_autoptr (SafeguardAreaRecord) target = make (pair->kind, "T", pair->events);
      g_autoptr (SafeguardAreaRecord) source = make (pair->source_kind, "S", pair->source_events);
      g_autofree char *last = g_strdup_printf ("e%u", safeguard_area_record_get_revision (source));
      g_autoptr (GListModel) before = safeguard_area_record_dup_current_events (target);

      g_test_message ("%s from %s", pair->events, pair->source_events);
      check_list (target, source, door);
      g_assert_cmpuint (update (target, source, pair->relation), ==, pair->n_added);
      g_assert_cmpuint (update (target, source, pair->relation), ==, 0);
      g_assert_true (safeguard_area_record_erase (source, last, "A mistake", NULL, NULL));
      check_list (target, source, door);
      update (target, source, pair->relation);

      /* Only a concern keeps its copy of an entry that has gone. */
      g_autoptr (GListModel) after = safeguard_area_record_dup_current_events (target);

      g_assert_cmpuint (g_list_model_get_n_items (after) - g_list_model_get_n_items (before), ==,
                        pair->relation != NULL ? pair->n_added : 0);
    }
  safeguard_plain_close (door);
}

static void
test_full_record (void)
{
  g_autoptr (SafeguardAreaRecord) target
      = make ("meeting", "T", OPENED REVIEWED ("S") REVIEWED ("S"));
  g_autoptr (SafeguardAreaRecord) source = make ("meeting", "S", OPENED ACTION);
  g_autoptr (GVariant) step = g_variant_ref_sink (g_variant_new_parsed ("{'step': <'quorum'>}"));
  g_autoptr (GError) error = NULL;

  /* This leaves room for one of the two corrections. */
  while (safeguard_area_record_get_revision (target) < 9999)
    g_assert_nonnull (safeguard_area_record_add (target, "step-done", step, NULL));
  g_assert_null (safeguard_area_record_update_from (target, source, NULL, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);
  g_assert_cmpuint (safeguard_area_record_get_revision (target), ==, 9999);
}

static void
test_danger_in_error (void)
{
  g_autoptr (SafeguardAreaRecord) target = make ("concern", "T", KEPT);
  g_autoptr (SafeguardAreaRecord) source = make ("concern", "S", ON ("immediate-danger", ""));
  g_autoptr (GError) error = NULL;

  g_assert_null (safeguard_area_record_update_from (target, target, "sibling", NULL, NULL));
  g_assert_null (safeguard_area_record_update_from (target, source, NULL, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
  g_assert_nonnull (strstr (error->message, "999"));
}

static gpointer
update_often (gpointer records)
{
  for (guint i = 0; i < 20; i++)
    update (((gpointer *)records)[0], ((gpointer *)records)[1], "same-child");

  return NULL;
}

static void
test_both_directions_at_once (void)
{
  g_autoptr (SafeguardAreaRecord) one = make ("concern", "T", KEPT "," ON ("neglect", ""));
  g_autoptr (SafeguardAreaRecord) other = make ("concern", "S", KEPT "," ON ("abuse", ""));
  gpointer records[] = {one, other, one};
  GThread *thread = g_thread_new ("update", update_often, records);

  update_often (records + 1);
  g_thread_join (thread);
  g_assert_cmpuint (safeguard_area_record_get_revision (one), ==, 3);
  g_assert_cmpuint (safeguard_area_record_get_revision (other), ==, 3);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GDateTime) now = safeguard_parse_time ("2026-05-15T17:00", NULL);
  g_autoptr (SafeguardArea) rutland = safeguard_area_open_full ("rutland", NULL, now, NULL);

  area = rutland;
  g_test_add_func ("/update/pairs", test_pairs);
  g_test_add_func ("/update/full-record", test_full_record);
  g_test_add_func ("/update/danger-in-error", test_danger_in_error);
  g_test_add_func ("/update/both-directions-at-once", test_both_directions_at_once);

  return g_test_run ();
}
