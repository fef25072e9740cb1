/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The index of the casework rules selects every state and step that an entry could meet. */
#include <glib/gstdio.h>
#include <string.h>

#include "casework/safeguard-casework-internal.h"
#include "safeguard-policy-casework-private.h"
#include "safeguard-releases-private.h"

#define NOW "2026-12-21T18:00"
#define N_HISTORIES 6
#define N_ENTRIES 25
/* With the national steps, this is more than the index has room for. */
#define N_OWN_STEPS SAFEGUARD_RULE_SET_SIZE

static SafeguardArea *
open_area (const char *name, const char *version, const char *overlay)
{
  g_autoptr (GError) error = NULL;
  const char *paths[] = {overlay, NULL};
  g_autoptr (SafeguardCatalogue) catalogue
      = version != NULL ? safeguard_catalogue_new_pinned (version, paths, NULL, &error)
                        : safeguard_catalogue_new (paths, &error);

  g_assert_no_error (error);

  g_autoptr (GDateTime) now = safeguard_parse_time (NOW, NULL);
  SafeguardArea *area = safeguard_area_open_full (name, catalogue, now, &error);

  g_assert_no_error (error);
  return area;
}

static const SafeguardCaseworkRules *
peek_rules (SafeguardArea *area)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);

  return safeguard_thresholds_peek_casework (safeguard_policy_get_thresholds (policy, NULL));
}

/* Returns whether an entry with @word could meet @when, in which case the rule must be in @bits. */
static gboolean
check_selected (const guint64 *bits, guint rule, const SafeguardWhen *when, guint word)
{
  if (when == NULL || (when->needs != NULL && !safeguard_word_set_has (when->needs, word)))
    return FALSE;
  g_assert_cmpuint (safeguard_rule_bits_find (bits, rule), ==, rule);
  return TRUE;
}

/* A further word only adds rules, so it is enough to try each word alone. */
static void
check_each_word (const SafeguardCaseworkRules *rules)
{
  const GPtrArray *states = rules->parts[SAFEGUARD_CASEWORK_STATES];
  const GPtrArray *steps = rules->parts[SAFEGUARD_CASEWORK_STEPS];
  guint n_matches = 0;

  for (guint word = SAFEGUARD_NO_WORD; word <= rules->n_words; word++)
    {
      SafeguardCasework *casework = safeguard_casework_new (rules, NULL, NULL);

      safeguard_casework_say (casework, word);
      for (guint i = 0; i < states->len; i++)
        {
          const SafeguardCaseworkState *state = states->pdata[i];

          n_matches += check_selected (casework->words->tested.states, i, state->from, word);
          n_matches += check_selected (casework->words->tested.states, i, state->until, word);
        }
      for (guint i = 0; i < steps->len; i++)
        {
          const SafeguardCaseworkStep *step = steps->pdata[i];

          n_matches += check_selected (casework->words->tested.steps, i, step->starts, word);
          n_matches += check_selected (casework->words->tested.steps, i, step->local_starts, word);
        }
      safeguard_casework_free (casework);
    }
  g_assert_cmpuint (n_matches, >, 100);
}

/* Events that need a field are rejected, and so left out. */
static SafeguardAreaRecord *
make_history (SafeguardArea *area)
{
  const GPtrArray *events = peek_rules (area)->parts[SAFEGUARD_CASEWORK_EVENTS];
  SafeguardAreaRecord *record = safeguard_area_create (area, "concern", "c-1", NULL);

  for (guint i = 0; i < N_ENTRIES; i++)
    {
      const SafeguardCaseworkRule *event
          = events->pdata[g_test_rand_int_range (0, (gint32)events->len)];
      g_autofree char *at = g_strdup_printf ("2026-%02u-%02u", 6 + i / 5, 1 + i % 5 * 6);

      safeguard_area_record_add (record, i == 0 ? "referral-received" : event->id,
                                 g_variant_new_parsed ("{'at': <%s>}", at), NULL);
    }
  return record;
}

static char *
evaluate (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_checklist (result)), >, 0);
  return safeguard_result_to_brief_json (result);
}

/* The answers must be the same when every entry tests every rule. */
static void
check_histories (SafeguardArea *area)
{
  SafeguardRuleSet *always = &peek_rules (area)->affected[SAFEGUARD_NO_WORD];
  const SafeguardRuleSet usual = *always;

  for (guint i = 0; i < N_HISTORIES; i++)
    {
      g_autoptr (SafeguardAreaRecord) record = make_history (area);
      g_autofree char *stored = safeguard_area_record_to_json (record);
      g_autoptr (SafeguardAreaRecord) copy = safeguard_area_load (area, stored, NULL, NULL);
      g_autofree char *indexed = evaluate (record);

      memset (always, 0xff, sizeof *always);

      g_autofree char *exhaustive = evaluate (copy);

      *always = usual;
      g_assert_cmpstr (indexed, ==, exhaustive);
    }
}

static void
check_area (SafeguardArea *area)
{
  check_each_word (peek_rules (area));
  check_histories (area);
}

static void
test_bundled (gconstpointer name)
{
  g_autoptr (SafeguardArea) area = open_area (name, NULL, NULL);

  check_area (area);
}

static void
test_pinned (gconstpointer version)
{
  g_autoptr (SafeguardArea) area = open_area ("leeds", version, NULL);

  check_area (area);
}

static void
test_example_overlay (void)
{
  const char *path
      = g_test_get_filename (G_TEST_DIST, "../../examples/overlay/family-help.yaml", NULL);
  g_autoptr (SafeguardArea) area = open_area ("rutland", NULL, path);

  check_area (area);
}

/* The first step needs no word. The last is the only one that a family meeting starts. */
static char *
write_large_overlay (void)
{
  g_autoptr (GString) text = g_string_new ("safeguard-pack: 1\nid: ours\noverlays: rutland\n"
                                           "in-force: {from: 2026-04-01}\ncasework:\n"
                                           "  events:\n"
                                           "    family-meeting-held: {name: Family meeting held}\n"
                                           "  steps:\n");
  char *path = NULL;

  for (guint i = 0; i < N_OWN_STEPS; i++)
    g_string_append_printf (text,
                            "    own-%u: {starts: [%s], once: true, do: Check., who: chair}\n", i,
                            i == 0                ? "{in: assessment}"
                            : i < N_OWN_STEPS - 1 ? "care-order-made"
                                                  : "family-meeting-held");
  g_close (g_file_open_tmp ("overlay-XXXXXX.yaml", &path, NULL), NULL);
  g_assert_true (g_file_set_contents (path, text->str, -1, NULL));
  return path;
}

static gboolean
has_item (SafeguardResult *result, const char *id)
{
  GListModel *checklist = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);

      if (safeguard_case_tick_is_for (safeguard_checklist_item_get_id (item), id))
        return TRUE;
    }
  return FALSE;
}

static void
test_large_overlay (void)
{
  g_autofree char *path = write_large_overlay ();
  g_autoptr (SafeguardArea) area = open_area ("rutland", NULL, path);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", "c-1", NULL);
  g_autofree char *last = g_strdup_printf ("own-%d", N_OWN_STEPS - 1);

  g_remove (path);
  check_area (area);
  g_assert_nonnull (safeguard_area_record_add (record, "referral-received", NULL, NULL));
  g_assert_nonnull (safeguard_area_record_add (record, "family-meeting-held", NULL, NULL));

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);

  g_assert_true (has_item (result, "own-0"));
  g_assert_false (has_item (result, "own-1"));
  g_assert_true (has_item (result, last));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/rule-index/model", "kent", test_bundled);
  g_test_add_data_func ("/rule-index/own-pack", "salford", test_bundled);
  g_test_add_func ("/rule-index/example-overlay", test_example_overlay);
  g_test_add_func ("/rule-index/large-overlay", test_large_overlay);
  for (const char *const *version = safeguard_releases_list (); *version != NULL; version++)
    {
      g_autofree char *name = g_strconcat ("/rule-index/pinned/", *version, NULL);

      g_test_add_data_func (name, *version, test_pinned);
    }

  return g_test_run ();
}
