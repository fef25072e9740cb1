/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-kept-records-private.h"

#include "safeguard-area-record-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-event-draft-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-request-inputs-private.h"
#include "safeguard-result-private.h"
#include "safeguard-record-overlays-private.h"
#include "safeguard-stored-input-private.h"
#include "safeguard-unreadable-private.h"
#include "safeguard-update-private.h"

#include <string.h>

static void
kept_record_free (SafeguardKeptRecord *record)
{
  g_clear_object (&record->policy);
  g_clear_object (&record->ruling);
  g_free (record->own_id);
  g_free (record->stored_id);
  g_free (record->overlay_warning);
  g_clear_pointer (&record->warnings, g_ptr_array_unref);
  g_free (record);
}

GDateTime *
safeguard_request_get_moment (SafeguardRequest *request)
{
  SafeguardMoment moment;

  if (request->at.has_time)
    return safeguard_moment_to_date_time (&request->at);
  if (request->today == 0)
    return NULL;

  moment = safeguard_moment_from_day (request->today);
  moment = safeguard_moment_from_instant (safeguard_moment_end (&moment));

  return safeguard_moment_to_date_time (&moment);
}

/* An unknown event would be ignored, and its duty would seem not to be done. */
static gboolean
check_duty_events (SafeguardRequest *request,
                   const SafeguardNode *node,
                   SafeguardPolicy *policy,
                   GError **error)
{
  const SafeguardNode *events = safeguard_node_get (node, "events");

  if (events == NULL || events->kind != SAFEGUARD_NODE_LIST)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const SafeguardNode *type = safeguard_node_get (event, "type");

      if (type != NULL && type->kind == SAFEGUARD_NODE_SCALAR
          && !safeguard_timescales_check_event (safeguard_policy_peek_timescales (policy),
                                                type->text, NULL, error))
        {
          safeguard_request_locate (type, error);
          return FALSE;
        }
    }

  return TRUE;
}

SafeguardRuling *
safeguard_judge_duties (const SafeguardSubject *subject, GError **error)
{
  return check_duty_events (subject->request, subject->record, subject->policy, error)
             ? safeguard_judge_what_was_done (subject, error)
             : NULL;
}

SafeguardRuling *
safeguard_judge_what_was_done (const SafeguardSubject *subject, GError **error)
{
  g_autoptr (SafeguardChronology) done
      = safeguard_record_read_chronology (subject->request, subject->record, error);

  g_autoptr (SafeguardPlanner) planner
      = done != NULL
            ? safeguard_timescales_read_planner (safeguard_policy_peek_timescales (subject->policy),
                                                 subject->record, subject->request->log)
            : NULL;

  if (planner == NULL || !safeguard_request_check (subject->request, error))
    return NULL;

  return (SafeguardRuling *)safeguard_policy_assess_duties_planned (
      subject->policy, SAFEGUARD_RECORD (done), planner, subject->at);
}

/* Uses the financial year of the request's time. Earlier debts are still due in it. */
SafeguardRuling *
safeguard_judge_fund (const SafeguardSubject *subject, GError **error)
{
  SafeguardRequest *request = subject->request;
  SafeguardFunding *funding = safeguard_policy_get_funding (subject->policy, error);
  const SafeguardNode *events = safeguard_node_require (subject->record, "events", request->log);
  g_autoptr (SafeguardFund) fund = NULL;

  if (subject->at == NULL)
    safeguard_node_require (request->root, "at", request->log);
  if (funding == NULL || !safeguard_request_check (request, error))
    return NULL;
  fund = safeguard_record_read_fund (request, events, funding, error);
  if (fund == NULL)
    return NULL;

  gint year
      = safeguard_day_number_get_financial_year (safeguard_moment_from_date_time (subject->at).day);

  return (SafeguardRuling *)safeguard_funding_assess_year (funding, fund, year, subject->at, error);
}

SafeguardDiary *
safeguard_kept_records_make_diary (const GPtrArray *records, GError **error)
{
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

  for (guint i = 0; i < records->len; i++)
    {
      const SafeguardKeptRecord *record = g_ptr_array_index (records, i);

      if (!safeguard_diary_put (diary, record->id, record->ruling, error))
        return NULL;
    }

  return g_steal_pointer (&diary);
}

/* A record with no kind is a review. One with a kind that only a policy could define is a
 * dispute. */
static const SafeguardRecordKind *
find_kind (SafeguardRequest *request, const SafeguardNode *node)
{
  const char *said = safeguard_node_as_text (safeguard_node_get (node, "kind"), request->log);
  const char *unsaid = safeguard_node_get (node, "about") != NULL ? "dispute" : "review";
  const SafeguardRecordKind *kind
      = safeguard_record_kind_find (said != NULL ? said : unsaid, SAFEGUARD_TAKEN_BY_DIARY);

  return kind != NULL ? kind : safeguard_record_kind_find ("dispute", SAFEGUARD_TAKEN_BY_DIARY);
}

/* If no escalation process has that name, it may be a procedure such as an action plan or an audit.
 * If it is neither, the first error is kept. */
static SafeguardRuling *
evaluate_kind (SafeguardSubject *subject, const SafeguardRecordKind *kind, GError **error)
{
  GError *unknown = NULL;
  SafeguardRuling *ruling = safeguard_subject_judge (subject, kind, &unknown);

  if (ruling == NULL && strcmp (kind->name, "dispute") == 0
      && g_error_matches (unknown, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_KIND))
    {
      SafeguardSubject work = *subject;

      work.policy = NULL;
      ruling = safeguard_subject_judge (&work, safeguard_record_kind_get ("workstream"), NULL);
      if (ruling != NULL)
        {
          g_clear_error (&unknown);
          g_clear_object (&subject->policy);
          subject->policy = work.policy;
        }
      else
        g_clear_object (&work.policy);
    }
  if (unknown != NULL)
    g_propagate_error (error, unknown);

  return ruling;
}

static SafeguardKeptRecord *
kept_record_new (SafeguardRequest *request, const SafeguardNode *node, GError **error)
{
  SafeguardKeptRecord *record = g_new0 (SafeguardKeptRecord, 1);
  const SafeguardRecordKind *kind = find_kind (request, node);
  g_autoptr (GDateTime) at = safeguard_request_get_moment (request);
  SafeguardSubject subject = {request, node, request->root, NULL, at};

  record->id = safeguard_node_require_text (node, "id", request->log);
  record->ruling = evaluate_kind (&subject, kind, error);
  record->policy = subject.policy;

  if (record->ruling != NULL)
    return record;

  /* An error that has no place yet belongs to the record. */
  safeguard_request_place_at (node, error);
  kept_record_free (record);

  return NULL;
}

/* The records are kept in memory. Each value in their texts counts as one. */
#define MAX_SIZE 6500000
/* A clock and its entry in the answer take as much memory as this many values. */
#define CLOCK_SIZE 9
#define UNREADABLE_SIZE 100

static gboolean
check_size (gsize size, GError **error)
{
  if (size <= MAX_SIZE)
    return TRUE;

  g_autofree char *message = g_strdup_printf (
      "the records have more than %d values, counting each timescale as %d", MAX_SIZE, CLOCK_SIZE);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, NULL, message, "Give fewer files at a time.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

SafeguardProceedingRuling *
safeguard_ruling_find_proceeding (SafeguardRuling *ruling)
{
  for (guint i = 0; ruling != NULL && ruling->parts != NULL && i < ruling->parts->len; i++)
    if (SAFEGUARD_IS_PROCEEDING_RULING (ruling->parts->pdata[i]))
      return ruling->parts->pdata[i];

  return SAFEGUARD_IS_PROCEEDING_RULING (ruling) ? SAFEGUARD_PROCEEDING_RULING (ruling) : NULL;
}

/* The records of one request, while they are evaluated. */
typedef struct
{
  SafeguardRequest *request;
  SafeguardKeepFunc keep;
  gpointer data;
  GPtrArray *records;
  gboolean may_have_links;
  GPtrArray *waiting;  /* those of @records that another record may update */
  GPtrArray *loaded;   /* the SafeguardAreaRecord of each, which is much smaller than its result */
  GHashTable *ids;     /* from an id to the interned area and kind of a stored record, or NULL */
  GHashTable *areas;   /* from a name to its SafeguardArea */
  GPtrArray *warnings; /* of SafeguardIssue */
  gboolean has_older;  /* a record was not in the stored format */
  gsize size;
  GPtrArray *unreadable; /* NULL if any error rejects the request */
} Batch;

static void
batch_clear (Batch *self)
{
  g_clear_pointer (&self->records, g_ptr_array_unref);
  g_ptr_array_unref (self->waiting);
  g_ptr_array_unref (self->loaded);
  g_hash_table_unref (self->ids);
  g_hash_table_unref (self->areas);
  g_ptr_array_unref (self->warnings);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Batch, batch_clear)

static gboolean
add_id (Batch *self, const char *id, const char *owner, GError **error)
{
  if (!g_hash_table_contains (self->ids, id))
    return g_hash_table_insert (self->ids, (gpointer)id, (gpointer)owner);
  safeguard_error_set (error, SAFEGUARD_ERROR_DUPLICATE_ID, NULL, NULL,
                       "two records have the id '%.80s'", id);

  return FALSE;
}

/* The answer has no use for the timescales of a stored record that have not started. */
static gboolean
finish_record (Batch *self, SafeguardKeptRecord *record, GError **error)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (record->ruling);

  for (guint i = 0, n = g_list_model_get_n_items (clocks); i < n; i++)
    if (record->own_id == NULL || self->keep == NULL
        || safeguard_clock_get_state (safeguard_list_peek (clocks, i))
               != SAFEGUARD_CLOCK_STATE_NOT_STARTED)
      self->size += CLOCK_SIZE;

  return check_size (self->size, error)
         && (self->keep == NULL || self->keep (record, self->data, error));
}

/* Areas, and kinds of record, number their records separately. So an id that another of them has
 * used gets its area and kind added. */
static gboolean
name_stored (Batch *self, SafeguardKeptRecord *record, SafeguardResult *result, GError **error)
{
  g_autofree char *words
      = g_strdup_printf ("%s %s", safeguard_area_get_id (result->context.area), result->kind->name);
  const char *owner = g_intern_string (words);
  const char *other = g_hash_table_lookup (self->ids, result->context.id);

  record->id = record->own_id = other != NULL && other != owner
                                    ? g_strdup_printf ("%s (%s)", result->context.id, owner)
                                    : g_strdup (result->context.id);
  if (!g_str_equal (record->id, result->context.id))
    record->stored_id = g_strdup (result->context.id);

  return add_id (self, record->id, owner, error);
}

static gboolean
add_stored (Batch *self, const SafeguardStoredInput *input, GError **error)
{
  g_autoptr (SafeguardAreaRecord) loaded
      = safeguard_stored_input_load (input, self->request, self->areas, error);
  SafeguardResult *result
      = loaded != NULL ? safeguard_stored_input_evaluate (input, self->request, loaded, error)
                       : NULL;

  if (result == NULL)
    return FALSE;

  SafeguardKeptRecord *record = g_new0 (SafeguardKeptRecord, 1);

  record->ruling = SAFEGUARD_RULING (result);
  record->policy = g_object_ref (result->context.policy);
  record->area = g_intern_string (safeguard_area_get_id (loaded->area));
  record->kind = result->kind->name;
  record->warnings = result->warnings != NULL ? g_ptr_array_ref (result->warnings) : NULL;
  record->overlay_warning = safeguard_record_overlays_describe_missing (loaded);
  g_ptr_array_add (self->records, record);
  if (!name_stored (self, record, result, error))
    return safeguard_stored_input_place (input, error);
  for (guint i = 0; result->warnings != NULL && i < result->warnings->len; i++)
    {
      g_autofree char *message
          = g_strdup_printf ("%s: %s", record->id, (const char *)result->warnings->pdata[i]);

      /* The message of an issue has no full stop. */
      if (g_str_has_suffix (message, "."))
        message[strlen (message) - 1] = '\0';
      g_ptr_array_add (
          self->warnings,
          safeguard_issue_new (SAFEGUARD_ERROR_WRONG_VALUE, SAFEGUARD_ISSUE_SEVERITY_WARNING,
                               &(SafeguardPlace){.source = input->name}, NULL, message));
    }
  if (!self->may_have_links || result->kind == &safeguard_kind_concern)
    return finish_record (self, record, error);

  gint64 instant = self->request->known;
  g_autoptr (GDateTime) known = instant != G_MAXINT64 ? safeguard_recorded_new (instant) : NULL;

  g_ptr_array_add (self->waiting, record);
  g_ptr_array_add (self->loaded, known != NULL
                                     ? safeguard_record_as_known (SAFEGUARD_RECORD (loaded), known)
                                     : g_object_ref (SAFEGUARD_RECORD (loaded)));
  g_clear_object (&record->ruling);

  return TRUE;
}

static gboolean
add_node (Batch *self, const SafeguardNode *node, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (safeguard_stored_input_from_node (&stored, node))
    return add_stored (self, &stored, error);

  SafeguardKeptRecord *record = kept_record_new (self->request, node, error);

  if (record == NULL)
    return FALSE;
  self->has_older = TRUE;
  g_ptr_array_add (self->records, record);
  if (add_id (self, record->id, NULL, error))
    return finish_record (self, record, error);
  safeguard_request_locate (safeguard_node_get (node, "id"), error);

  return FALSE;
}

/* Reports progress, which lets the caller stop the work. */
static gboolean
may_continue (const Batch *self, guint done, guint all, GError **error)
{
  GCancellable *cancellable = g_cancellable_get_current ();

  if (cancellable != NULL && self->request->progress != NULL)
    self->request->progress (done, all, self->request->progress_data);
  if (!g_cancellable_is_cancelled (cancellable))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_STOPPED, NULL, NULL, "the request was stopped");

  return FALSE;
}

/* A list may have only some of the records, so it reports no faults between them. */
static gboolean
finish_waiting (Batch *self, GError **error)
{
  if (self->loaded->len == 0)
    return TRUE;

  SafeguardMoment at
      = safeguard_area_get_now (safeguard_area_record_get_area (self->loaded->pdata[0]));

  safeguard_records_update_all (self->loaded, &at, NULL, NULL);
  for (guint i = 0; i < self->waiting->len; i++)
    {
      SafeguardKeptRecord *record = self->waiting->pdata[i];

      if (!may_continue (self, self->records->len - 1, self->records->len, error))
        return FALSE;
      record->ruling = (SafeguardRuling *)safeguard_stored_input_evaluate (
          &(SafeguardStoredInput){record->id}, self->request, self->loaded->pdata[i], error);
      if (record->ruling == NULL || !finish_record (self, record, error))
        return FALSE;
    }

  return TRUE;
}

static gboolean
may_have_links (const SafeguardRequest *request)
{
  for (guint i = 0; i < request->n_beside; i++)
    if (safeguard_bytes_may_have_links (request->beside[i].bytes))
      return TRUE;

  return safeguard_node_may_have_links (safeguard_node_get (request->root, "inputs"));
}

/* Removes any trace of a record that failed. There were @n_before records before it. */
static gboolean
set_aside (Batch *self, guint n_before, SafeguardUnreadable *unreadable, GError **error)
{
  gpointer key;

  if (self->records->len > n_before)
    {
      const char *id = ((SafeguardKeptRecord *)self->records->pdata[n_before])->id;

      if (g_hash_table_lookup_extended (self->ids, id, &key, NULL) && key == id)
        g_hash_table_remove (self->ids, id);
      g_ptr_array_remove_index (self->records, n_before);
    }
  safeguard_issue_log_free (self->request->log);
  self->request->log = safeguard_issue_log_new (TRUE);
  g_ptr_array_add (self->unreadable, unreadable);
  self->size += UNREADABLE_SIZE;

  return check_size (self->size, error);
}

/* @node is a record or a list of them, from @file or the request. */
static gboolean
try_node (Batch *self, const SafeguardBeside *file, const SafeguardNode *node, GError **error)
{
  SafeguardRequest *request = self->request;
  g_autoptr (GError) failure = NULL;
  guint n_before = self->records->len;

  if (node->kind == SAFEGUARD_NODE_LIST)
    {
      SAFEGUARD_NODE_FOREACH (child, node)
        if (!may_continue (self, 0, 1, error) || !try_node (self, file, child, error))
          return FALSE;
      return TRUE;
    }
  if (node->kind != SAFEGUARD_NODE_MAP
      || (safeguard_node_get (node, SAFEGUARD_RECORD_FORMAT_KEY) == NULL
          && safeguard_node_get (node, "id") == NULL))
    safeguard_error_set_with_remedy (&failure, SAFEGUARD_ERROR_WRONG_TYPE, NULL,
                                     "Give the record exactly as it was saved.",
                                     "this is not a record");
  else if (safeguard_node_get (node, SAFEGUARD_RECORD_FORMAT_KEY) == NULL
           && safeguard_node_get (request->root, "policy") == NULL)
    safeguard_error_set_with_remedy (&failure, SAFEGUARD_ERROR_MISSING_KEY, NULL,
                                     "Convert it to a record, or give a policy.",
                                     "this is not a stored record, so its area is not known");
  else if (add_node (self, node, &failure))
    return TRUE;

  return set_aside (self, n_before, safeguard_unreadable_new (request, file, node, failure), error);
}

static gboolean
try_text (Batch *self, const SafeguardBeside *file, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};
  g_autoptr (GError) failure = NULL;
  SafeguardDocument *document = NULL;
  guint n_before = self->records->len;
  gsize length;
  const char *text = g_bytes_get_data (file->bytes, &length);

  if (length == 0)
    safeguard_error_set_with_remedy (&failure, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL,
                                     "Check that it can be opened, or restore a backup.",
                                     "the record is empty or could not be opened");
  else if (!safeguard_stored_input_from_bytes (&stored, file->name, file->bytes))
    document = safeguard_document_read_record (file->name, text, length, &failure);
  else if (add_stored (self, &stored, &failure))
    return TRUE;
  if (document == NULL)
    return set_aside (self, n_before, safeguard_unreadable_new (self->request, file, NULL, failure),
                      error);
  g_ptr_array_add (self->request->more, document);
  self->size += safeguard_node_count_values (safeguard_document_get_root (document));

  return check_size (self->size, error)
         && try_node (self, file, safeguard_document_get_root (document), error);
}

static const char *
find_line_end (const char *line, const char *end)
{
  const char *newline = memchr (line, '\n', (gsize)(end - line));

  return newline != NULL ? newline : end;
}

static const char *
skip_spaces (const char *text, const char *end)
{
  while (text < end && g_ascii_isspace (*text))
    text++;

  return text;
}

static gboolean
is_whole_record (const char *line, const char *end)
{
  g_autoptr (SafeguardDocument) document
      = *line == '{' && g_strstr_len (line, end - line, SAFEGUARD_RECORD_FORMAT_KEY) != NULL
            ? safeguard_document_read_record ("line", line, (gsize)(end - line), NULL)
            : NULL;

  return document != NULL;
}

/* Whether @text has several lines, and one of them is a stored record. The others may be damaged. A
 * JSON list or a YAML file can have such a line too. */
static gboolean
has_record_per_line (const char *text, const char *end)
{
  text = skip_spaces (text, end);
  if (skip_spaces (find_line_end (text, end), end) == end || strchr ("[#-", *text) != NULL)
    return FALSE;
  for (; text < end; text = skip_spaces (find_line_end (text, end), end))
    if (is_whole_record (text, find_line_end (text, end)))
      return TRUE;

  return FALSE;
}

/* Each line is read like a file of its own, so that a damaged one hides no other. */
static gboolean
try_lines (Batch *self, const char *name, const char *text, const char *end, GError **error)
{
  for (guint number = 1; text < end; number++)
    {
      const char *line_end = find_line_end (text, end);
      g_autofree char *place = g_strdup_printf ("%s, line %u", name, number);
      g_autoptr (GBytes) line = g_bytes_new_static (text, (gsize)(line_end - text));

      if (skip_spaces (text, line_end) < line_end
          && (!may_continue (self, 0, 1, error)
              || !try_text (self, &(SafeguardBeside){place, NULL, line}, error)))
        return FALSE;
      text = line_end + (line_end < end);
    }

  return TRUE;
}

static gboolean
try_file (Batch *self, const SafeguardBeside *file, GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (file->bytes, &length);
  g_autofree char *converted = NULL;
  /* A caller stops reading a file at one of these sizes. */
  gboolean is_cut
      = length == SAFEGUARD_DOCUMENT_MAX_BYTES + 1 || length >= SAFEGUARD_FUND_MAX_BYTES;

  /* try_text() reports a file that is empty, too large or in an unknown encoding. */
  if (length == 0 || is_cut
      || !safeguard_encoding_decode (file->name, &text, &length, &converted, NULL))
    return try_text (self, file, error);

  const char *start = text + safeguard_encoding_measure_mark (text, length), *end = text + length;

  return has_record_per_line (start, end) ? try_lines (self, file->name, start, end, error)
                                          : try_text (self, file, error);
}

static gboolean
try_each (Batch *self, GError **error)
{
  SafeguardRequest *request = self->request;
  const SafeguardNode *inputs = safeguard_node_get (request->root, "inputs");

  /* These are errors in the request, and not in its records. */
  safeguard_node_is_list (inputs, request->log);
  if (request->at.day == 0 && request->today == 0 && request->on == 0)
    safeguard_node_require (request->root, "at", request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;
  for (guint i = 0; i < request->n_beside; i++)
    if (!may_continue (self, i, request->n_beside, error)
        || !try_file (self, &request->beside[i], error))
      return FALSE;

  return request->n_beside > 0 || try_node (self, NULL, inputs, error);
}

static gboolean
has_stored_node (const SafeguardNode *node)
{
  if (node != NULL && node->kind == SAFEGUARD_NODE_LIST)
    SAFEGUARD_NODE_FOREACH (child, node)
      if (has_stored_node (child))
        return TRUE;

  return safeguard_node_get (node, SAFEGUARD_RECORD_FORMAT_KEY) != NULL;
}

static gboolean
has_stored_record (const SafeguardRequest *request)
{
  for (guint i = 0; i < request->n_beside; i++)
    {
      gsize length;
      const char *text = g_bytes_get_data (request->beside[i].bytes, &length);

      if ((length > 0 && g_strstr_len (text, (gssize)length, SAFEGUARD_RECORD_FORMAT_KEY) != NULL)
          || safeguard_bytes_are_stored_record (request->beside[i].bytes))
        return TRUE;
    }

  return has_stored_node (safeguard_node_get (request->root, "inputs"));
}

/* Reads the inputs of the request, or the texts in @texts if there are any. */
static gboolean
add_inputs (Batch *self, const GArray *texts, GError **error)
{
  SafeguardRequest *request = self->request;
  const SafeguardBeside *all = request->beside;
  guint n_all = request->n_beside;
  gsize size;

  request->beside = (const SafeguardBeside *)(void *)texts->data;
  request->n_beside = texts->len;

  g_autoptr (GPtrArray) nodes = safeguard_request_read_inputs (request, MAX_SIZE, &size, error);

  request->beside = all;
  request->n_beside = n_all;
  self->size += size;
  if (nodes == NULL || !check_size (self->size, error))
    return FALSE;
  for (guint i = 0; i < nodes->len; i++)
    if (!may_continue (self, i, nodes->len, error) || !add_node (self, nodes->pdata[i], error))
      return FALSE;

  return TRUE;
}

static gboolean
add_all (Batch *self, GError **error)
{
  SafeguardRequest *request = self->request;
  g_autoptr (GArray) others = g_array_new (FALSE, FALSE, sizeof (SafeguardBeside));

  /* A text that is one stored record is parsed, evaluated and dropped before the next. */
  for (guint i = 0; i < request->n_beside; i++)
    {
      const SafeguardBeside *text = &request->beside[i];
      g_auto (SafeguardStoredInput) stored = {NULL};

      if (!safeguard_stored_input_from_bytes (&stored, text->name, text->bytes))
        g_array_append_vals (others, text, 1);
      else if (!may_continue (self, i, request->n_beside, error)
               || !add_stored (self, &stored, error))
        return FALSE;
    }

  return (others->len == 0 && request->n_beside > 0) || add_inputs (self, others, error);
}

GPtrArray *
safeguard_request_judge_each (SafeguardRequest *request,
                              SafeguardKeepFunc keep,
                              gpointer data,
                              GPtrArray *unreadable,
                              GError **error)
{
  g_auto (Batch) self
      = {.request = request,
         .keep = keep,
         .data = data,
         .records = g_ptr_array_new_with_free_func ((GDestroyNotify)kept_record_free),
         .may_have_links = may_have_links (request),
         .waiting = g_ptr_array_new (),
         .loaded = g_ptr_array_new_with_free_func (g_object_unref),
         .ids = g_hash_table_new (g_str_hash, g_str_equal),
         .areas = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_object_unref),
         .warnings = g_ptr_array_new_with_free_func (g_object_unref)};

  if (unreadable != NULL && has_stored_record (request))
    self.unreadable = unreadable;
  if (!(self.unreadable != NULL ? try_each : add_all) (&self, error)
      || !finish_waiting (&self, error))
    return NULL;
  g_ptr_array_extend (request->left_out, self.warnings, safeguard_list_copy_object, NULL);
  /* Stored records always use the model arrangements. */
  request->model = request->model || !self.has_older;

  return g_steal_pointer (&self.records);
}

GPtrArray *
safeguard_request_judge_records (SafeguardRequest *request, GError **error)
{
  return safeguard_request_judge_each (request, NULL, NULL, NULL, error);
}
