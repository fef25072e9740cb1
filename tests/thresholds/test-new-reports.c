/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A new report after any history is at least as urgent as in an empty record, and keeps its steps
 * for now. "-m slow" tries ten times as many histories. */
#include "history-fixture.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define PICK(random, list) ((list)[g_rand_int_range ((random), 0, G_N_ELEMENTS (list))])

/* Reports that are not among the signs that a judgement can name. */
static const char *const other_reports[] = {"immediate-danger",
                                            "significant-harm",
                                            "likely-significant-harm",
                                            "in-police-protection",
                                            "emergency-protection-order",
                                            "access-refused",
                                            "nobody-to-care",
                                            "child-died"};

static const char *const answers[] = {
    "immediate-danger=no significant-harm=no likely-significant-harm=no",
    "immediate-danger=no signs-of-harm=no good-progress=yes",
    "seen-at-hospital=yes seen-by-childrens-doctor=yes child-back=yes",
    "non-accidental-injury=no non-mobile-baby-with-bruise=no suicidal=no overdose=no",
    "child-died=no child-seriously-harmed=no abuse-or-neglect-known-or-suspected=no",
    "age=15 disabled=yes in-area=yes",
    "child-protection-plan=yes",
    "significant-harm=yes",
};

/* The first few are not reports. */
#define N_REASSURING 2
static const char *const notes[] = {"No_injuries_and_no_signs_of_harm",
                                    "child_found",
                                    "She_has_taken_an_overdose",
                                    "Baby_is_not_breathing",
                                    "Bruise_on_baby,_mum_says_he_fell",
                                    "He_says_dad_hits_him",
                                    "She_has_not_come_home_and_is_missing",
                                    "Possibly_neglect?",
                                    "She_says_she_wants_to_die"};

static const char *const concern_steps[] = {"referral-received",
                                            "strategy-discussion",
                                            "initial-conference-held",
                                            "assessment-completed",
                                            "child-found-or-returned",
                                            "became-looked-after",
                                            "judgement duty=universal by=teacher reason=Seen"};

static const char *const incident_steps[]
    = {"authority-aware",      "criteria-not-met", "notification-sent",   "rapid-review-sent",
       "local-review-decided", "review-closed",    "immediate-risk-ended"};

/* A recent sign can say what kind of harm a report is about. One at the first few times cannot. */
#define N_OLD_TIMES 4
static const char *const times[] = {"03-02T10:00", "03-02T16:00", "03-04T10:00", "09-21T10:00",
                                    "12-14T20:00", "12-15T09:00", "12-15T14:55", HISTORY_NOW};

/* No date, a date picker's two forms, earlier today, and last night. */
static const char *const dates[]
    = {"", "", " at=12-15", " at=12-15T00:00:00", " at=12-15T08:00", " at=12-14T19:00"};

/* (transfer full) */
static GPtrArray *
list_signs (const char *council)
{
  g_autoptr (SafeguardAreaRecord) record = history_make (council, "concern", "");
  g_autofree char *text = safeguard_area_record_describe (record, "judgement", NULL);
  g_autoptr (JsonNode) schema = json_from_string (text, NULL);
  g_autoptr (JsonNode) found
      = json_path_query ("$.properties.signs.items.oneOf[*].enum[0]", schema, NULL);
  JsonArray *ids = json_node_get_array (found);
  GPtrArray *signs = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < json_array_get_length (ids); i++)
    g_ptr_array_add (signs, g_strdup (json_array_get_string_element (ids, i)));
  g_assert_cmpuint (signs->len, >, 30);

  return signs;
}

typedef struct
{
  const char *council, *kind;
  gboolean is_concern;
  GRand *random;
  GPtrArray *signs;
  SafeguardAreaRecord *empty;
} Trial;

static gboolean
is_sign (const Trial *self, const char *fact)
{
  return g_ptr_array_find_with_equal_func (self->signs, fact, g_str_equal, NULL);
}

/* Most of a history is about @fact, because that is what could hide a new report of it. */
static void
add_event (Trial *self, const char *fact, GString *script)
{
  GRand *random = self->random;
  const char *other = self->signs->pdata[g_rand_int_range (random, 0, (int)self->signs->len)];
  int choice = script->len > sizeof HISTORY_NOW ? g_rand_int_range (random, 0, 12)
                                                : g_rand_int_range (random, 0, 4);

  if (choice < 3)
    g_string_append_printf (script, "facts %s=yes", choice < 2 ? fact : other);
  else if (choice == 3)
    g_string_append_printf (script, "note text=%s", PICK (random, notes));
  else if (choice == 4)
    g_string_append_printf (script, "facts %s=no",
                            g_rand_boolean (random) ? fact : "happened-again");
  else if (choice < 9)
    g_string_append_printf (script, "facts %s", PICK (random, answers));
  else if (choice == 9 && self->is_concern)
    g_string_append_printf (script,
                            "judgement duty=early-help by=social_worker reason=Seen signs=%s",
                            is_sign (self, fact) ? fact : other);
  else
    g_string_append (script, self->is_concern ? PICK (random, concern_steps)
                                              : PICK (random, incident_steps));
}

/* (transfer full) */
static char *
invent_history (Trial *self, const char *fact, gboolean is_recent)
{
  GString *script = g_string_new (NULL);

  for (guint i = 0; i < (is_recent ? G_N_ELEMENTS (times) : N_OLD_TIMES); i++)
    {
      if (i > 0 && g_rand_int_range (self->random, 0, 3) == 0)
        continue;
      g_string_append_printf (script, "%s ", times[i]);
      add_event (self, fact, script);
      if (g_rand_int_range (self->random, 0, 3) == 0)
        g_string_append_printf (script, " at=%.5s",
                                times[g_rand_int_range (self->random, 0, (int)i + 1)]);
      g_string_append (script, "; ");
    }
  if (g_rand_int_range (self->random, 0, 4) == 0)
    g_string_append (script, !is_recent || g_rand_boolean (self->random) ? "retract e1;"
                                                                         : "correct e1 at=12-15;");

  return g_string_free (script, FALSE);
}

static gboolean
is_for_now (SafeguardSummaryStep *step)
{
  return g_strcmp0 (safeguard_summary_step_get_by (step), "now") == 0;
}

/* The wording of a step depends on who has the case. */
static gboolean
is_same_step (SafeguardSummaryStep *one, SafeguardSummaryStep *other)
{
  const char *id = safeguard_summary_step_get_checklist_id (one);

  return strncmp (id, safeguard_summary_step_get_checklist_id (other), strcspn (id, "@") + 1) == 0
         || g_str_equal (safeguard_summary_step_get_act (one),
                         safeguard_summary_step_get_act (other));
}

static gboolean
has_step (SafeguardSummary *summary, SafeguardSummaryStep *wanted)
{
  GListModel *steps = safeguard_summary_get_steps (summary);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);

      /* One call to children's social care passes on everything. */
      if (is_same_step (step, wanted)
          || (safeguard_summary_step_get_contact (wanted) != NULL
              && safeguard_summary_step_get_contact (step) != NULL
              && (is_for_now (step) || safeguard_summary_is_danger (summary))))
        return TRUE;
    }

  return FALSE;
}

/* Names what @after has lost, or returns NULL. Social care does not call itself about a case that
 * it holds. If @only_checks, the report is a note that gets a check in place of its steps. */
static const char *
find_loss (SafeguardSummary *alone, SafeguardSummary *after, gboolean is_held, gboolean only_checks)
{
  GListModel *steps = safeguard_summary_get_steps (alone);

  if (safeguard_summary_is_danger (after) < safeguard_summary_is_danger (alone))
    return "the danger";
  if (safeguard_summary_get_action (after) < safeguard_summary_get_action (alone))
    return "the action";
  if (safeguard_summary_get_urgency (after) < safeguard_summary_get_urgency (alone))
    return "the urgency";
  if (safeguard_summary_get_emergency_service (alone) == SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE
      && safeguard_summary_get_emergency_service (after) != SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE)
    return "the ambulance";
  if (only_checks)
    return NULL;
  /* In danger, the first step is the call to 999, whose wording depends on the service. */
  for (guint i = safeguard_summary_is_danger (alone) ? 1 : 0; i < g_list_model_get_n_items (steps);
       i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);

      if (is_for_now (step) && !has_step (after, step)
          && !(is_held && safeguard_summary_step_get_contact (step) != NULL))
        return safeguard_summary_step_get_act (step);
    }

  return NULL;
}

static SafeguardSummary *
summarise (SafeguardAreaRecord *record, const char *report)
{
  g_autoptr (SafeguardResult) result = history_evaluate (record, report);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
}

static void
try_history (Trial *self, const char *fact, gboolean is_recent)
{
  g_autofree char *script = invent_history (self, fact, is_recent);
  g_autoptr (SafeguardAreaRecord) record = history_make (self->council, self->kind, script);
  const char *const ways[][3]
      = {{"facts ", fact, "=yes"},
         {"note text=", fact, ""},
         {"note text=", notes[g_rand_int_range (self->random, N_REASSURING, G_N_ELEMENTS (notes))],
          ""},
         {"", fact, ""}};
  gboolean is_held = g_regex_match_simple (
      "referral-received|strategy-discussion|conference-held|looked-after", script, 0, 0);

  gboolean has_known_harm
      = !self->is_concern
        && g_regex_match_simple ("child-(died|seriously-harmed)=yes|notification-sent", script, 0,
                                 0);
  /* During an enquiry, emergency protection is its outcome and not a new report. */
  gboolean is_outcome
      = strstr (script, "strategy-discussion") != NULL && strstr (fact, "-protection") != NULL;

  for (guint i = 0; i < (self->is_concern && is_sign (self, fact) ? 4U : 3U); i++)
    {
      g_autofree char *report
          = g_strconcat (ways[i][0], ways[i][1], ways[i][2], PICK (self->random, dates), NULL);
      g_autoptr (SafeguardSummary) alone = summarise (self->empty, report);
      g_autoptr (SafeguardSummary) after = summarise (record, report);
      const char *loss
          = find_loss (alone, after, is_held, has_known_harm && g_str_has_prefix (report, "note"));

      if (is_outcome && g_strcmp0 (loss, "the action") == 0)
        continue;
      if (loss == NULL && !is_recent
          && safeguard_summary_get_tell_family (alone)
                 > MAX (safeguard_summary_get_tell_family (after), SAFEGUARD_TELL_FAMILY_YES))
        loss = "the caution about the family";
      if (loss == NULL)
        continue;
      g_test_message ("Lost: %s | %s %s | %s %s", loss, self->council, self->kind, script, report);
      g_test_fail ();
    }
}

static void
test_kind (gconstpointer kind)
{
  static const char *const councils[] = {"rutland", "leeds", "stockport"};
  g_autoptr (GRand) random = g_rand_new_with_seed (14);

  for (guint i = 0; i < G_N_ELEMENTS (councils); i++)
    {
      g_autoptr (GPtrArray) signs = list_signs (councils[i]);
      g_autoptr (SafeguardAreaRecord) empty = history_make (councils[i], kind, "");
      Trial trial = {councils[i], kind, strcmp (kind, "concern") == 0, random, signs, empty};

      for (guint round = 0; round < (g_test_slow () ? 30U : 3U); round++)
        {
          for (guint j = 0; j < signs->len; j++)
            try_history (&trial, signs->pdata[j], round % 3 != 2);
          for (guint j = 0; j < G_N_ELEMENTS (other_reports); j++)
            try_history (&trial, other_reports[j], round % 3 != 2);
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/new-reports/concern", "concern", test_kind);
  g_test_add_data_func ("/new-reports/incident", "incident", test_kind);

  return g_test_run ();
}
