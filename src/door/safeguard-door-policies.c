/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-compared-record-private.h"

#include <string.h>

#include "safeguard-answer-summary-private.h"
#include "safeguard-told-differences-private.h"
#include "safeguard-disclosure-private.h"
#include "safeguard-json-private.h"
#include "safeguard-lost-work-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-place-names-private.h"
#include "safeguard-request-keys-private.h"

/* Two policies side by side: what differs, what it does to cases, and to how many. */

/* --- which policies */

/* An edition, or an area on a day; where the request takes it, also what stands in for an area that
 * has nothing in force. */
static SafeguardPolicy *
find_on (SafeguardRequest *request, const char *name, SafeguardDayNumber day, GError **error)
{
  g_autoptr (SafeguardPlaceNote) place
      = day != 0
                && safeguard_editions_find (safeguard_catalogue_peek_editions (request->catalogue),
                                            name)
                       == NULL
            ? safeguard_catalogue_find_place (request->catalogue, name, day)
            : NULL;

  if (place != NULL)
    {
      safeguard_request_note_day (request, day);
      return safeguard_request_get_policy_of (request, name, day, error);
    }

  GError *first = NULL;
  SafeguardPolicy *policy
      = safeguard_catalogue_find_policy_on (request->catalogue, name, day, &first);
  gboolean absent = g_error_matches (first, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION)
                    || (g_error_matches (first, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EDITION)
                        && safeguard_catalogue_find_area (request->catalogue, name) != NULL);

  if (request->lapsed && absent)
    {
      g_clear_error (&first);
      return safeguard_request_get_policy_of (
          request, name, day != 0 ? day : safeguard_request_get_asked_day (request), error);
    }
  if (first != NULL)
    g_propagate_error (error, first);
  if (policy != NULL)
    safeguard_request_note_day (request,
                                safeguard_layers_get_on (safeguard_policy_peek_layers (policy)));

  return policy;
}

/* "england-2018", "stockport@2019-10-01" */
static SafeguardPolicy *
find_named (SafeguardRequest *request,
            const SafeguardNode *node,
            const char *text,
            SafeguardDayNumber day,
            GError **error)
{
  const char *at = strchr (text, '@');
  g_autofree char *name = at != NULL ? g_strndup (text, (gsize)(at - text)) : g_strdup (text);
  SafeguardPolicy *policy = NULL;
  GError *first = NULL;

  if (at != NULL && !safeguard_day_number_parse (at + 1, NULL, &day, error))
    {
      safeguard_request_locate (node, error);
      return NULL;
    }
  if (day == 0)
    day = request->on;
  policy = find_on (request, name, day, &first);
  /* An area without a day is asked for that of the moment, or for today. */
  if (g_error_matches (first, SAFEGUARD_ERROR, SAFEGUARD_ERROR_DAY_NOT_GIVEN)
      && safeguard_request_get_asked_day (request) != 0)
    {
      g_clear_error (&first);
      policy = find_on (request, name, safeguard_request_get_asked_day (request), &first);
    }
  /* What has run out answers here as everywhere, if the request takes it. */
  if (policy == NULL && request->lapsed
      && safeguard_catalogue_find_area (request->catalogue, name) != NULL)
    {
      g_clear_error (&first);
      policy = safeguard_request_get_policy_of (
          request, name, day != 0 ? day : safeguard_request_get_asked_day (request), &first);
    }
  if (first != NULL)
    g_propagate_error (error, first);
  if (policy == NULL)
    safeguard_request_locate (node, error);

  return policy;
}

/* An overlay takes the date and the model of the @other policy, so that only its own changes
 * differ. @other may be NULL. */
static SafeguardPolicy *
read_text (SafeguardRequest *request,
           const SafeguardPackText *text,
           SafeguardDayNumber day,
           SafeguardPolicy *other,
           GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardPack) pack
      = other != NULL ? safeguard_catalogue_read_pack (request->catalogue, text, log) : NULL;

  if (pack == NULL || !safeguard_pack_is_overlay (pack))
    return safeguard_catalogue_read_policy_text (request->catalogue, text, day, error);

  const SafeguardLayers *layers = safeguard_policy_peek_layers (other);

  if (day == 0)
    {
      day = MAX (safeguard_layers_get_on (layers), safeguard_pack_get_from (pack));
      if (safeguard_pack_get_to (pack) != 0)
        day = MIN (day, safeguard_pack_get_to (pack));
    }

  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_read_policy_text (request->catalogue, text, day, error);

  if (policy == NULL || !safeguard_layers_wants_model (layers))
    return g_steal_pointer (&policy);

  g_autoptr (SafeguardCatalogue) with
      = safeguard_catalogue_with_text (request->catalogue, text, NULL, error);

  return with != NULL
             ? safeguard_catalogue_get_best (with, safeguard_pack_get_area (pack), day, TRUE, error)
             : NULL;
}

/* A pack in the request, or one of the texts beside it. */
static SafeguardPolicy *
read_pack (SafeguardRequest *request,
           const SafeguardNode *node,
           SafeguardDayNumber day,
           SafeguardPolicy *other,
           GError **error)
{
  const char *text = safeguard_node_as_text (safeguard_node_get (node, "pack-text"), request->log);
  const char *name = safeguard_node_as_text (safeguard_node_get (node, "pack-name"), request->log);
  gint64 file = 0;

  if (text != NULL)
    {
      g_autoptr (GBytes) bytes = g_bytes_new (text, strlen (text));
      SafeguardPackText said = {name != NULL ? name : "pack", NULL, bytes};

      return read_text (request, &said, day, other, error);
    }
  if (!safeguard_node_as_integer (safeguard_node_require (node, "file", request->log), 0,
                                  (gint64)request->n_beside - 1, request->log, &file))
    {
      safeguard_request_check (request, error);
      return NULL;
    }

  const SafeguardBeside *beside = &request->beside[file];
  SafeguardPackText pack = {beside->name, beside->path, beside->bytes};

  return read_text (request, &pack, day, other, error);
}

static SafeguardPolicy *
read_side (SafeguardRequest *request, const char *key, SafeguardPolicy *other, GError **error)
{
  const SafeguardNode *node = safeguard_node_require (request->root, key, request->log);
  const SafeguardNode *policy;
  SafeguardDayNumber day = 0;

  if (node != NULL && node->kind == SAFEGUARD_NODE_SCALAR)
    return find_named (request, node, node->text, 0, error);
  if (node == NULL || !safeguard_node_check_keys (node, safeguard_request_side_keys, request->log))
    {
      safeguard_request_check (request, error);
      return NULL;
    }
  safeguard_node_as_day (safeguard_node_get (node, "on"), request->log, &day);
  policy = safeguard_node_get (node, "policy");
  const char *name = safeguard_node_as_text (policy, request->log);
  if (!safeguard_request_check (request, error))
    return NULL;

  return name != NULL ? find_named (request, policy, name, day, error)
                      : read_pack (request, node, day, other, error);
}

static SafeguardPolicyDiff *
compare_policies (SafeguardRequest *request, GError **error)
{
  g_autoptr (SafeguardPolicy) first = read_side (request, "first", NULL, error);
  g_autoptr (SafeguardPolicy) second
      = first != NULL ? read_side (request, "second", first, error) : NULL;

  return second != NULL ? safeguard_policy_diff_new (first, second) : NULL;
}

/* A complete pack is compared rule by rule, apart from its casework. */
static gboolean
can_lose_work (const SafeguardPack *pack)
{
  static const char *const sections[] = {"calendar",     "decides",    "facts",     "record-steps",
                                         "text-reading", "thresholds", "timescales"};

  for (guint i = 0; safeguard_pack_is_overlay (pack) && i < G_N_ELEMENTS (sections); i++)
    if (safeguard_pack_find (pack, sections[i]) != NULL)
      return TRUE;

  return safeguard_pack_find (pack, "casework") != NULL;
}

/* Whether @policy has such a pack of the user's own that @other lacks. */
static gboolean
has_own_rules (SafeguardPolicy *policy, SafeguardPolicy *other)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy),
                        *others = safeguard_policy_peek_layers (other);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      gboolean is_shared = safeguard_pack_is_published (pack);

      for (guint j = 0; j < safeguard_layers_get_n_packs (others); j++)
        is_shared |= safeguard_layers_get_pack (others, j) == pack;
      if (!is_shared && can_lose_work (pack))
        return TRUE;
    }

  return FALSE;
}

/* Returns a notice for the summary, or NULL. */
static const char *
write_histories (const SafeguardRequest *request, SafeguardPolicyDiff *diff, SafeguardJson *builder)
{
  SafeguardPolicy *first = safeguard_policy_diff_get_first (diff),
                  *second = safeguard_policy_diff_get_second (diff);

  if (!has_own_rules (first, second) && !has_own_rules (second, first))
    return NULL;
#ifdef __EMSCRIPTEN__
  return "The web build does not check example cases for lost work.";
#else
  return safeguard_lost_work_write (request->catalogue, first, second, builder) > 0
             ? "In example cases, work or a warning is lost, later or less urgent."
             : NULL;
#endif
}

static void
write_diff_summary (const SafeguardRequest *request,
                    SafeguardPolicyDiff *diff,
                    const char *notice,
                    SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  const char *const *labels = safeguard_policy_diff_peek_labels (diff);
  g_autoptr (GPtrArray) told
      = safeguard_differences_tell (safeguard_policy_diff_get_differences (diff));
  g_autofree char *found
      = safeguard_headline_count (told->len, "difference was", "differences were");

  parts.headline = g_strdup_printf ("%s found between %s and %s.", found, labels[0], labels[1]);
  safeguard_summary_add_notice (&parts, notice);
  if (safeguard_policy_diff_get_unfinished (diff)[0] != NULL)
    safeguard_summary_add_notice (
        &parts, "Some rules could not be compared in full, so there may be other differences.");
  safeguard_answer_summary_write (request, &parts, builder);
}

gboolean
safeguard_door_policy_diff (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardPolicyDiff) diff = compare_policies (request, error);
  gboolean note = FALSE;

  safeguard_node_as_boolean (safeguard_node_get (request->root, "release-note"), request->log,
                             &note);
  if (diff == NULL || !safeguard_request_check (request, error))
    return FALSE;
  if (note)
    {
      g_autofree char *text = safeguard_policy_diff_get_release_note (diff);

      safeguard_door_begin_answer (builder);
      safeguard_json_add_text (builder, "text", text);
      safeguard_json_end_object (builder);
    }
  else
    safeguard_policy_diff_write (diff, builder);
  write_diff_summary (request, diff, note ? NULL : write_histories (request, diff, builder),
                      builder);

  return TRUE;
}

/* --- cases */

static guint
count_pack_files (const SafeguardRequest *request)
{
  static const char *const keys[] = {"first", "second"};
  guint n = 0;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const SafeguardNode *side = safeguard_node_get (request->root, keys[i]);

      if (side != NULL && side->kind == SAFEGUARD_NODE_MAP
          && safeguard_node_get (side, "file") != NULL)
        n++;
    }

  return n;
}

/* Of each a few KB are told; impact counts them. */
#define MOST_COMPARED 100000
#define MOST_COUNTED 1000000
/* Each is told. */
#define MOST_LEFT_OUT 100000

/* The cases that two policies are asked of. */
typedef struct
{
  GPtrArray *nodes;          /* of const SafeguardNode; NULL: they are lines */
  SafeguardLines *lines;     /* which are read one by one */
  SafeguardDocument *record; /* the line that was read last */
  GHashTable *keys;          /* that at least one of them has */
  guint n, n_done;
  gboolean one_a_line; /* one that is refused is left out, and costs no other */
} Cases;

static void
cases_clear (Cases *self)
{
  g_clear_pointer (&self->nodes, g_ptr_array_unref);
  g_clear_pointer (&self->lines, safeguard_lines_free);
  g_clear_pointer (&self->record, safeguard_document_unref);
  g_clear_pointer (&self->keys, g_hash_table_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Cases, cases_clear)

static void
count_case (Cases *self, const SafeguardNode *node)
{
  self->n++;
  if (node->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (child, node)
      if (!g_hash_table_contains (self->keys, child->key))
        g_hash_table_add (self->keys, g_strdup (child->key));
}

static gboolean
refuse_number (const char *what, guint most, GError **error)
{
  safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL, "there are more than %u %s",
                       most, what);

  return FALSE;
}

static gboolean
check_left_out (const SafeguardRequest *request, GError **error)
{
  return request->left_out->len <= MOST_LEFT_OUT
         || refuse_number ("lines that cannot be read", MOST_LEFT_OUT, error);
}

/* How many there are, and what stands in none of them, is known before the first is judged. */
static gboolean
survey_lines (SafeguardRequest *request, Cases *cases, guint most, GError **error)
{
  guint n_before = request->left_out->len;
  SafeguardDocument *record;

  while (cases->n <= most && request->left_out->len <= MOST_LEFT_OUT
         && (record = safeguard_lines_next (cases->lines, request->left_out)) != NULL)
    {
      count_case (cases, safeguard_document_get_root (record));
      safeguard_document_unref (record);
    }
  safeguard_lines_rewind (cases->lines);
  cases->one_a_line = cases->n + request->left_out->len - n_before > 1;

  return (cases->n <= most || refuse_number ("cases", most, error))
         && check_left_out (request, error);
}

/* A list is one text, and has the size of one. */
static void
advise_lines (GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error != NULL ? *error : NULL);

  if (issue == NULL || safeguard_issue_get_code (issue) != SAFEGUARD_ERROR_TOO_LARGE)
    return;

  SafeguardPlace place = {safeguard_issue_get_source (issue), 0, 0, NULL};
  g_autoptr (SafeguardIssue) advised = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, &place, safeguard_issue_get_message (issue),
      "Give one case per line (JSON Lines) instead of a list. The file can then be larger.");

  g_clear_error (error);
  safeguard_error_set_issue (error, advised);
}

static gboolean
read_nodes (SafeguardRequest *request, Cases *cases, GError **error)
{
  const SafeguardNode *input = safeguard_node_get (request->root, "input");

  if (request->beside != NULL || input == NULL)
    {
      cases->nodes = safeguard_request_read_inputs (request, G_MAXSIZE, &(gsize){0}, error);
      if (cases->nodes == NULL)
        advise_lines (error);
    }
  else
    {
      cases->nodes = g_ptr_array_new ();
      if (input->kind != SAFEGUARD_NODE_LIST)
        g_ptr_array_add (cases->nodes, (gpointer)input);
      else
        SAFEGUARD_NODE_FOREACH (child, input)
          g_ptr_array_add (cases->nodes, (gpointer)child);
    }
  for (guint i = 0; cases->nodes != NULL && i < cases->nodes->len; i++)
    count_case (cases, g_ptr_array_index (cases->nodes, i));

  return cases->nodes != NULL;
}

/* One case, a list of them, or one a line. The packs stand before the cases among the texts beside
 * the request. */
static gboolean
read_cases (SafeguardRequest *request, Cases *cases, guint most, GError **error)
{
  guint n_packs = MIN (count_pack_files (request), request->n_beside);

  request->n_beside -= n_packs;
  request->beside = request->n_beside > 0 ? request->beside + n_packs : NULL;
  cases->keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  cases->lines = safeguard_request_read_lines (request);

  return cases->lines != NULL ? survey_lines (request, cases, most, error)
                              : read_nodes (request, cases, error);
}

/* NULL at the end. It holds until the next one is asked for. */
static const SafeguardNode *
next_case (Cases *cases)
{
  if (cases->nodes != NULL)
    return cases->n_done < cases->nodes->len ? g_ptr_array_index (cases->nodes, cases->n_done++)
                                             : NULL;
  g_clear_pointer (&cases->record, safeguard_document_unref);
  cases->record = safeguard_lines_next (cases->lines, NULL);
  cases->n_done++;

  return cases->record != NULL ? safeguard_document_get_root (cases->record) : NULL;
}

/* Tells beside the answer that a line is not in it; what was complained of is of that line alone.
 */
static void
leave_out_line (SafeguardRequest *request, GError *failure)
{
  g_ptr_array_add (request->left_out, g_object_ref (safeguard_error_peek_issue (failure)));
  g_error_free (failure);
  safeguard_issue_log_free (request->log);
  request->log = safeguard_issue_log_new (TRUE);
}

/* The next case under both policies; NULL at the end, or with an error. */
static SafeguardPolicyComparison *
compare_next (SafeguardRequest *request,
              SafeguardPolicyDiff *diff,
              Cases *cases,
              const SafeguardNode **node,
              GError **error)
{
  while ((*node = next_case (cases)) != NULL)
    {
      GError *failure = NULL;
      SafeguardPolicyComparison *comparison
          = safeguard_request_compare_record (request, diff, *node, &failure);

      if (request->progress != NULL)
        request->progress (cases->n_done, cases->n, request->progress_data);
      if (comparison != NULL)
        return comparison;
      if (cases->lines != NULL)
        safeguard_lines_place (cases->lines, &failure);
      if (!cases->one_a_line)
        {
          g_propagate_error (error, failure);
          return NULL;
        }
      leave_out_line (request, failure);
      if (!check_left_out (request, error))
        return NULL;
    }

  return NULL;
}

static const char *
text_under (const SafeguardNode *node, const char *key)
{
  const SafeguardNode *value = key != NULL ? safeguard_node_get (node, key) : NULL;

  return value != NULL && value->kind == SAFEGUARD_NODE_SCALAR ? value->text : NULL;
}

static void
write_case (SafeguardPolicyComparison *comparison,
            const SafeguardNode *node,
            gboolean with_rulings,
            GHashTable *moves,
            SafeguardJson *builder)
{
  const char *move = safeguard_policy_comparison_get_move (comparison);

  g_hash_table_insert (moves, g_strdup (move),
                       GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (moves, move)) + 1));
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", text_under (node, "id"));
  safeguard_policy_comparison_write (comparison, with_rulings, builder);
  safeguard_json_end_object (builder);
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return strcmp (a, b);
}

static void
write_changed_summary (const SafeguardRequest *request,
                       gint64 changed,
                       gint64 all,
                       SafeguardJson *builder)
{
  g_autofree char *cases = safeguard_headline_count (all, "case", "cases");

  if (all == 0)
    safeguard_answer_summary_printf (request, builder, "There are no cases to compare.");
  else
    safeguard_answer_summary_printf (
        request, builder, "The second policy changes the result in %" G_GINT64_FORMAT " of %s.",
        changed, cases);
}

/* {"level 2 to level 3": 1, "unchanged": 12}, and how many change. */
static void
write_moves (const SafeguardRequest *request, GHashTable *moves, guint all, SafeguardJson *builder)
{
  g_autoptr (GList) names = g_list_sort (g_hash_table_get_keys (moves), compare_texts);
  guint unchanged = GPOINTER_TO_UINT (g_hash_table_lookup (moves, safeguard_phrase ("move-none")));

  safeguard_json_add_integer (builder, "changed", all - unchanged);
  safeguard_json_add_integer (builder, "of", all);
  safeguard_json_set_name (builder, "moves");
  safeguard_json_begin_object (builder);
  for (GList *name = names; name != NULL; name = name->next)
    safeguard_json_add_integer (builder, name->data,
                                GPOINTER_TO_UINT (g_hash_table_lookup (moves, name->data)));
  safeguard_json_end_object (builder);
  write_changed_summary (request, all - unchanged, all, builder);
}

gboolean
safeguard_door_policy_compare (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardPolicyDiff) diff = compare_policies (request, error);
  g_auto (Cases) cases = {0};
  g_autoptr (GHashTable) moves = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const SafeguardNode *node = NULL;
  SafeguardPolicyComparison *comparison;
  GError *failure = NULL;
  guint n = 0;

  if (diff == NULL || !read_cases (request, &cases, MOST_COMPARED, error))
    return FALSE;
  /* A single case is always shown with its whole results. */
  request->explain |= cases.n == 1;
  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "safeguard-policy-compare", 1);
  safeguard_policy_diff_write_sides (diff, builder);
  safeguard_json_begin_list (builder, "cases");
  while ((comparison = compare_next (request, diff, &cases, &node, &failure)) != NULL)
    {
      write_case (comparison, node, request->explain, moves, builder);
      g_object_unref (comparison);
      n++;
    }
  safeguard_json_end_array (builder);
  write_moves (request, moves, n, builder);
  safeguard_json_end_object (builder);
  if (failure != NULL)
    g_propagate_error (error, failure);

  return failure == NULL;
}

/* A misspelt key would put every case into one group that looks like a finding. */
static void
check_group (SafeguardRequest *request, const Cases *cases)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "group");

  if (node == NULL || cases->n == 0 || g_hash_table_contains (cases->keys, node->text))
    return;

  g_autofree gpointer *names = g_hash_table_get_keys_as_array (cases->keys, NULL);
  safeguard_node_complain (
      node, request->log, SAFEGUARD_ERROR_UNKNOWN_KEY,
      safeguard_nearest (node->text, (const char *const *)names),
      "the cases cannot be grouped by '%.60s', because no case has that key (%u checked)",
      node->text, cases->n);
}

/* Nobody recorded an empty ward. */
static const char *
group_of (const SafeguardNode *one, const char *key)
{
  const char *name = key != NULL ? text_under (one, key) : "all";

  return name != NULL && name[strspn (name, " \t\r\n")] != '\0' ? name : "not recorded";
}

/* Uses only the counts that the table shows, and never gives a small difference between them. */
static void
write_impact_summary (const SafeguardRequest *request,
                      SafeguardPolicyImpact *impact,
                      gint64 threshold,
                      SafeguardJson *builder)
{
  gint64 all = safeguard_policy_impact_get_count (impact, NULL, NULL);
  gint64 unchanged
      = safeguard_policy_impact_get_count (impact, NULL, safeguard_phrase ("move-none"));

  if (all < 0 || unchanged < 0 || (all > unchanged && all - unchanged < threshold))
    safeguard_answer_summary_printf (
        request, builder,
        "The number of cases that change is not given, because it could reveal a small count.");
  else
    write_changed_summary (request, all - unchanged, all, builder);
}

gboolean
safeguard_door_policy_impact (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const char *group
      = safeguard_node_as_text (safeguard_node_get (request->root, "group"), request->log);
  gint64 threshold = SAFEGUARD_DEFAULT_THRESHOLD;
  g_autoptr (SafeguardPolicyDiff) diff = compare_policies (request, error);
  g_auto (Cases) cases = {0};
  g_autoptr (SafeguardPolicyImpact) impact = NULL;
  const SafeguardNode *node = NULL;
  SafeguardPolicyComparison *comparison;
  GError *failure = NULL;

  safeguard_node_as_integer (safeguard_node_get (request->root, "threshold"), 1, 1000, request->log,
                             &threshold);
  if (diff == NULL || !safeguard_request_check (request, error)
      || !read_cases (request, &cases, MOST_COUNTED, error))
    return FALSE;
  check_group (request, &cases);
  if (!safeguard_request_check (request, error))
    return FALSE;

  impact = safeguard_policy_impact_new (diff, (int)threshold);
  while (failure == NULL
         && (comparison = compare_next (request, diff, &cases, &node, &failure)) != NULL)
    {
      safeguard_policy_impact_add_comparison (impact, comparison, group_of (node, group), &failure);
      g_object_unref (comparison);
    }
  if (failure != NULL)
    {
      g_propagate_error (error, failure);
      return FALSE;
    }
  safeguard_policy_impact_write (impact, builder);
  write_impact_summary (request, impact, threshold, builder);

  return TRUE;
}
