/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-scenario-private.h"

#include <string.h>

#include "safeguard-answer-summary-private.h"
#include "safeguard-indicator-table-private.h"
#include "safeguard-interview-private.h"
#include "safeguard-code-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-pack-begun-private.h"
#include "safeguard-pack-recipes-private.h"
#include "safeguard-severity-profile-private.h"
#include "safeguard-old-rules-private.h"

/* Packs come as text: the door opens no files. The first text beside the request is the pack, the
 * second its scenarios. */

typedef struct
{
  char *name;
  const char *path; /* borrowed; NULL: the text is from no file */
  GBytes *bytes;    /* NULL: none was given */
} Text;

static void
text_clear (Text *self)
{
  g_free (self->name);
  g_clear_pointer (&self->bytes, g_bytes_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Text, text_clear)

static Text
read_text (SafeguardRequest *request, guint beside, const char *what)
{
  Text text = {NULL, NULL, NULL};
  g_autofree char *text_key = g_strconcat (what, "-text", NULL);
  g_autofree char *name_key = g_strconcat (what, "-name", NULL);
  const SafeguardNode *root = request->root;

  if (beside < request->n_beside)
    {
      text.name = g_strdup (request->beside[beside].name);
      text.path = request->beside[beside].path;
      text.bytes = g_bytes_ref (request->beside[beside].bytes);
      return text;
    }

  const char *said = safeguard_node_as_text (safeguard_node_get (root, text_key), request->log);
  const char *name = safeguard_node_as_text (safeguard_node_get (root, name_key), request->log);

  text.name = g_strdup (name != NULL ? name : what);
  text.bytes = said != NULL ? g_bytes_new (said, strlen (said)) : NULL;

  return text;
}

/* The profile that the request names, or has the text of; NULL, without an error, if neither. The
 * name is none of a file, for the door opens none. */
static SafeguardSeverityProfile *
read_profile (SafeguardRequest *request, GError **error)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "profile");
  const char *name = safeguard_node_as_text (node, request->log);
  const char *text
      = safeguard_node_as_text (safeguard_node_get (request->root, "profile-text"), request->log);
  g_auto (GStrv) names = safeguard_severity_profile_list_names ();

  if (text != NULL)
    return safeguard_severity_profile_read (name != NULL ? name : "profile", text, error);
  if (name == NULL)
    return NULL;
  if (g_strv_contains ((const char *const *)names, name))
    return safeguard_severity_profile_load (name, error);

  safeguard_node_as_choice (node, (const char *const *)names, request->log);
  safeguard_request_check (request, error);

  return NULL;
}

static gboolean
has_errors (GListModel *issues)
{
  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    if (safeguard_issue_get_severity (safeguard_list_peek (issues, i))
        == SAFEGUARD_ISSUE_SEVERITY_ERROR)
      return TRUE;

  return FALSE;
}

static void
add_issues (GPtrArray *all, GListModel *issues)
{
  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    g_ptr_array_add (all, g_list_model_get_item (issues, i));
}

/* Runs the scenarios over the catalogue with the pack in it; a list of SafeguardScenario. What is
 * wrong with the text of the scenarios is among @all. */
static GListModel *
run_scenarios (SafeguardRequest *request,
               const SafeguardPackText *pack,
               const Text *scenarios,
               GPtrArray *all)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardPack) read = NULL;
  GError *error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue
      = safeguard_catalogue_with_text (request->catalogue, pack, &read, &error);
  g_autoptr (SafeguardDoor) door = catalogue != NULL ? safeguard_door_new (catalogue) : NULL;
  g_autoptr (GListModel) run
      = door != NULL
            ? safeguard_scenarios_run (door, scenarios->name, scenarios->bytes, read, &error)
            : NULL;

  if (run == NULL)
    {
      safeguard_issue_log_take_error (log, error);
      g_autoptr (GListModel) complaints = safeguard_issue_log_to_list (log);
      add_issues (all, complaints);
      return NULL;
    }

  for (guint i = 0; i < g_list_model_get_n_items (run); i++)
    add_issues (all, safeguard_scenario_get_issues (safeguard_list_peek (run, i)));

  return g_steal_pointer (&run);
}

static void
write_report (SafeguardPackReport *report, SafeguardJson *builder)
{
  g_auto (GStrv) off = safeguard_pack_report_list_off (report);

  safeguard_json_add_list (builder, "issues", safeguard_pack_report_get_issues (report),
                           safeguard_door_write_issue);
  safeguard_json_add_integer (builder, "errors",
                              safeguard_pack_report_count (report, SAFEGUARD_ISSUE_SEVERITY_ERROR));
  safeguard_json_add_integer (
      builder, "warnings", safeguard_pack_report_count (report, SAFEGUARD_ISSUE_SEVERITY_WARNING));
  safeguard_json_add_integer (
      builder, "information",
      safeguard_pack_report_count (report, SAFEGUARD_ISSUE_SEVERITY_INFORMATION));
  safeguard_json_begin_list (builder, "off");
  for (guint i = 0; off[i] != NULL; i++)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "code", off[i]);
      safeguard_json_add_integer (builder, "count",
                                  safeguard_pack_report_count_off (report, off[i]));
      safeguard_json_add_text (builder, "because",
                               safeguard_pack_report_get_reason (report, off[i]));
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
write_summary (const SafeguardRequest *request, SafeguardPackReport *report, SafeguardJson *builder)
{
  g_autofree char *errors = safeguard_headline_count (
      safeguard_pack_report_count (report, SAFEGUARD_ISSUE_SEVERITY_ERROR), "error", "errors");
  g_autofree char *warnings = safeguard_headline_count (
      safeguard_pack_report_count (report, SAFEGUARD_ISSUE_SEVERITY_WARNING), "warning",
      "warnings");

  safeguard_answer_summary_printf (request, builder, "The pack has %s and %s.", errors, warnings);
}

/* Adds a warning if the pack is an overlay that has expired by the date of the request. */
static void
check_expiry (SafeguardRequest *request, const SafeguardPackText *text, GPtrArray *all)
{
  /* The check has already reported any problem with reading the pack. */
  g_autoptr (SafeguardIssueLog) reported = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardPack) pack
      = safeguard_catalogue_read_pack (request->catalogue, text, reported);

  if (pack == NULL
      || !safeguard_overlay_has_expired (safeguard_catalogue_peek_editions (request->catalogue),
                                         pack, safeguard_request_get_asked_day (request)))
    return;

  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autofree char *end = safeguard_day_number_to_short_text (safeguard_pack_get_to (pack));

  safeguard_node_complain_with_remedy (
      safeguard_pack_find (pack, "in-force.to"), log, SAFEGUARD_ERROR_NO_EFFECT,
      "Move this date, or add an overlay that replaces this one.",
      "the overlay '%s' expired on %s, so its rules are not used after that date",
      safeguard_pack_get_id (pack), end);

  g_autoptr (GListModel) issues = safeguard_issue_log_to_list (log);

  add_issues (all, issues);
}

static void
answer (SafeguardRequest *request,
        const SafeguardPackText *pack,
        const Text *scenarios,
        SafeguardSeverityProfile *profile,
        SafeguardJson *builder)
{
  GPtrArray *all = g_ptr_array_new ();
  g_autoptr (GListModel) found = safeguard_catalogue_check_text (request->catalogue, pack);
  g_autoptr (GListModel) run = NULL;

  add_issues (all, found);
  check_expiry (request, pack, all);
  if (scenarios->bytes != NULL && !has_errors (found))
    run = run_scenarios (request, pack, scenarios, all);

  g_autoptr (GListModel) issues = safeguard_list_new_take (SAFEGUARD_TYPE_ISSUE, all);
  g_autoptr (SafeguardPackReport) report = safeguard_severity_profile_weigh (profile, issues);

  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "file", pack->name);
  safeguard_json_add_text (builder, "profile",
                           profile != NULL ? safeguard_severity_profile_get_name (profile) : NULL);
  write_report (report, builder);
  /* Null where there are none, or where the pack has errors: there is no policy to ask then. */
  if (run != NULL)
    safeguard_json_add_list (builder, "scenarios", run, safeguard_scenario_write);
  else
    safeguard_json_add_text (builder, "scenarios", NULL);
  write_summary (request, report, builder);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_door_policy_check (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_auto (Text) pack = read_text (request, 0, "input");
  g_auto (Text) scenarios = read_text (request, 1, "scenarios");
  GError *refused = NULL;

  if (pack.bytes == NULL)
    safeguard_node_require (request->root, "input-text", request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;

  g_autoptr (SafeguardSeverityProfile) profile = read_profile (request, &refused);
  if (refused != NULL)
    {
      g_propagate_error (error, refused);
      return FALSE;
    }

  SafeguardPackText text = {pack.name, pack.path, pack.bytes};
  answer (request, &text, &scenarios, profile, builder);

  return TRUE;
}

gboolean
safeguard_door_explain (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *node = safeguard_node_require (request->root, "code", request->log);
  const char *id = safeguard_node_as_text (node, request->log);

  if (!safeguard_request_check (request, error))
    return FALSE;

  g_autoptr (SafeguardCode) code = safeguard_code_find (id, error);
  if (code == NULL)
    {
      safeguard_request_locate (node, error);
      return FALSE;
    }

  safeguard_door_begin_answer (builder);
  safeguard_json_set_name (builder, "explained");
  safeguard_code_write (code, builder);
  /* The meaning of a finding is a template, with gaps for its values. */
  if (safeguard_code_get_kind (code) == SAFEGUARD_CODE_KIND_FINDING)
    safeguard_answer_summary_printf (
        request, builder, "The code %s is a finding, and its severity is '%s'.",
        safeguard_code_get_id (code), safeguard_code_get_severity (code));
  else
    safeguard_answer_summary_printf (request, builder, "The code %s means: %s",
                                     safeguard_code_get_id (code),
                                     safeguard_code_get_meaning (code));
  safeguard_json_end_object (builder);

  return TRUE;
}

/* {"members": 7} as "members=7"; ends in NULL. (transfer full) */
static char **
read_answers (SafeguardRequest *request)
{
  const SafeguardNode *map = safeguard_node_get (request->root, "answers");
  g_autoptr (GStrvBuilder) answers = g_strv_builder_new ();

  if (map != NULL && safeguard_node_is_map (map, request->log))
    SAFEGUARD_NODE_FOREACH (child, map)
      {
        const char *value = safeguard_node_as_text (child, request->log);
        g_autofree char *answer = g_strconcat (child->key, "=", value, NULL);

        g_strv_builder_add (answers, answer);
      }

  return g_strv_builder_end (answers);
}

/* Which key of the request a new pack was refused for. */
static const char *
find_refused (SafeguardRequest *request,
              const char *area,
              const char *name,
              const GDate *first,
              const char *const *recipes,
              const char *const *answers)
{
  if (!safeguard_pack_check_recipe_answers (recipes, answers, NULL))
    return "answers";

  g_autoptr (GError) cause = NULL;
  g_autofree char *nameless
      = safeguard_catalogue_start_pack (request->catalogue, area, NULL, first, &cause);
  if (nameless == NULL)
    return g_error_matches (cause, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE) ? "policy"
                                                                                 : "from";

  g_autofree char *named
      = safeguard_catalogue_start_pack (request->catalogue, area, name, first, NULL);

  return named != NULL ? "recipes" : "name";
}

/* A day, or the month or the year at whose beginning it is. */
static SafeguardDayNumber
read_first_day (const SafeguardNode *from, SafeguardIssueLog *log)
{
  const char *text = safeguard_node_as_text (from, NULL);
  SafeguardDayNumber day = 0;

  if (text != NULL && !safeguard_day_number_parse (text, NULL, &day, NULL))
    day = safeguard_pack_read_beginning (text);
  if (day == 0)
    safeguard_node_as_day (from, log, &day);

  return day;
}

/* These belong to a whole pack, and an overlay is not one. A table takes answers of its own. */
static void
reject_with_overlay (SafeguardRequest *request, gboolean has_table)
{
  static const char *const keys[] = {"name", "recipes", "answers"};

  for (guint i = 0; i < G_N_ELEMENTS (keys) - (has_table ? 1 : 0); i++)
    if (safeguard_node_get (request->root, keys[i]) != NULL)
      safeguard_node_complain_with_remedy (
          safeguard_node_get (request->root, keys[i]), request->log, SAFEGUARD_ERROR_WRONG_VALUE,
          "Leave one of them out.", "'%s' cannot be used with %s", keys[i],
          has_table        ? "a table"
          : request->model ? "'model'"
                           : "'starter'");
}

gboolean
safeguard_door_policy_new (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *node = safeguard_node_require (request->root, "policy", request->log);
  const char *area = safeguard_node_as_text (node, request->log);
  const char *name
      = safeguard_node_as_text (safeguard_node_get (request->root, "name"), request->log);
  const SafeguardNode *from = safeguard_node_get (request->root, "from");
  g_autofree const char **recipes
      = safeguard_node_as_texts (safeguard_node_get (request->root, "recipes"), request->log);
  g_auto (GStrv) answers = read_answers (request);
  g_auto (Text) table = read_text (request, 0, "input");
  const SafeguardNode *starter = safeguard_node_get (request->root, "starter");
  gboolean has_table = table.bytes != NULL, is_starter = FALSE;
  g_autoptr (GPtrArray) report = g_ptr_array_new_with_free_func (g_free);
  SafeguardDayNumber day = request->today;

  if (from != NULL)
    day = read_first_day (from, request->log);
  else if (day == 0)
    safeguard_node_require (request->root, "from", request->log);
  safeguard_node_as_boolean (starter, request->log, &is_starter);
  if (is_starter && (request->model || has_table))
    safeguard_node_complain_with_remedy (starter, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Leave one of them out.",
                                         "'starter' cannot be used with 'model' or a table");
  if (request->model || has_table || is_starter)
    reject_with_overlay (request, has_table);
  if (!safeguard_request_check (request, error))
    return FALSE;

  g_autoptr (GDate) first = safeguard_day_number_to_date (day);
  g_autofree char *text
      = has_table ? safeguard_indicator_overlay_write (
            request->catalogue, area, day, table.name, table.bytes,
            safeguard_node_get (request->root, "answers"), report, error)
        : is_starter ? safeguard_interview_make_starter (request->catalogue, area, day, error)
        : request->model
            ? safeguard_interview_start_overlay (request->catalogue, area, day, error)
            : safeguard_catalogue_start_pack_with (request->catalogue, area, name, first, recipes,
                                                   (const char *const *)answers, error);
  if (text == NULL && has_table)
    return FALSE;
  if (text == NULL && (request->model || is_starter))
    {
      safeguard_request_place (
          request,
          safeguard_catalogue_find_area (request->catalogue, area) == NULL ? "policy" : "from",
          error);
      return FALSE;
    }
  if (text == NULL)
    {
      safeguard_request_place (
          request, find_refused (request, area, name, first, recipes, (const char *const *)answers),
          error);
      return FALSE;
    }

  g_autoptr (SafeguardDocument) pack
      = safeguard_document_read ("the new pack", text, strlen (text), error);

  if (pack == NULL)
    return FALSE;
  request->judged_on = day;
  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "text", text);
  safeguard_json_add_text (builder, "id",
                           safeguard_node_say (safeguard_document_get_root (pack), "id"));
  g_ptr_array_add (report, NULL);
  if (has_table)
    safeguard_json_add_texts (builder, "how_read", (const char *const *)report->pdata);
  safeguard_pack_recipes_write (builder);
  safeguard_answer_summary_printf (request, builder,
                                   "A draft pack for %s is ready to edit and check.",
                                   name != NULL ? name : area);
  safeguard_json_end_object (builder);

  return TRUE;
}
