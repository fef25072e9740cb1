/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "safeguard-case-care-private.h"
#include "safeguard-case-codes-private.h"
#include "safeguard-case-history-private.h"
#include "safeguard-case-overlaps-private.h"
#include "safeguard-case-unclear-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-case-concerns-private.h"

static void
fault_clear (gpointer data)
{
  g_object_unref (((SafeguardCaseFault *)data)->issue);
}

static void
file_free (gpointer data)
{
  SafeguardCaseFile *self = data;

  g_free (self->name);
  g_free (self->kind);
  g_free (self->not_read);
  g_strfreev (self->ignored);
  g_ptr_array_unref (self->understood);
  g_free (self);
}

SafeguardCaseRows *
safeguard_case_rows_new (const char *by)
{
  SafeguardCaseRows *self = g_new0 (SafeguardCaseRows, 1);

  self->texts = g_string_chunk_new (64 * 1024);
  self->places = g_hash_table_new (g_str_hash, g_str_equal);
  self->ids = g_ptr_array_new ();
  self->children = g_array_new (FALSE, TRUE, sizeof (SafeguardCaseChild));
  self->rows = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseRow));
  self->faults = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseFault));
  g_array_set_clear_func (self->faults, fault_clear);
  self->unknown_work = g_array_new (FALSE, FALSE, sizeof (SafeguardUnknownWork));
  self->files = g_ptr_array_new_with_free_func (file_free);
  self->holders = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  self->categories = g_hash_table_new (NULL, NULL);
  self->care = safeguard_care_records_new ();
  self->by = g_strdup (by);
  self->not_used = safeguard_not_used_new ();
  self->faulty_files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->names = g_ptr_array_new ();
  self->marks = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseMark));
  self->groups = g_array_new (FALSE, TRUE, sizeof (SafeguardCaseGroup));
  self->lives = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->broken = g_ptr_array_new_with_free_func (safeguard_case_broken_free);
  self->day_0 = safeguard_cell_find_day_0 (FALSE);
  safeguard_day_number_from_ymd (1980, 1, 1, &self->first_day);

  return self;
}

void
safeguard_case_rows_free (SafeguardCaseRows *self)
{
  if (self == NULL)
    return;

  g_clear_pointer (&self->dataset, safeguard_case_dataset_free);
  g_clear_pointer (&self->concerns, safeguard_case_concerns_free);
  g_clear_pointer (&self->history, safeguard_case_history_free);
  g_clear_pointer (&self->codes, safeguard_table_codes_free);
  g_clear_pointer (&self->unclear, g_hash_table_unref);
  g_hash_table_unref (self->places);
  g_ptr_array_unref (self->ids);
  g_array_unref (self->children);
  g_array_unref (self->rows);
  g_array_unref (self->faults);
  g_array_unref (self->unknown_work);
  g_ptr_array_unref (self->files);
  g_hash_table_unref (self->holders);
  g_hash_table_unref (self->categories);
  safeguard_care_records_free (self->care);
  g_array_unref (self->groups);
  g_hash_table_unref (self->lives);
  g_clear_pointer (&self->dropped, g_hash_table_unref);
  g_ptr_array_unref (self->broken);
  g_ptr_array_unref (self->names);
  g_clear_pointer (&self->marks, g_array_unref);
  g_string_chunk_free (self->texts);
  g_free (self->authority);
  g_free (self->by);
  g_free (self->lost_zeros);
  safeguard_not_used_free (self->not_used);
  g_hash_table_unref (self->faulty_files);
  g_free (self);
}

SafeguardCaseFile *
safeguard_case_rows_add_file (SafeguardCaseRows *self, const char *name, const char *kind)
{
  SafeguardCaseFile *file = g_new0 (SafeguardCaseFile, 1);

  file->name = g_strdup (name);
  file->kind = g_strdup (kind);
  file->understood = g_ptr_array_new_with_free_func (g_free);
  if (self->files->len > 0)
    {
      const SafeguardCaseFile *before = g_ptr_array_index (self->files, self->files->len - 1);

      file->first_row = file->end_row = before->end_row;
      file->first_mark = file->end_mark = before->end_mark;
    }
  g_ptr_array_add (self->files, file);

  return file;
}

gboolean
safeguard_case_rows_report_progress (SafeguardCaseRows *self, gsize read, GError **error)
{
  read = MIN (read, self->untold);
  self->untold -= read;
  if (self->watch == NULL || self->watch (read, self->watch_data))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_STOPPED, NULL, NULL, "reading was cancelled");

  return FALSE;
}

/* --- frames */

void
safeguard_case_frame_clear (SafeguardCaseFrame *self)
{
  self->has = self->unread = self->blank = 0;
}

gboolean
safeguard_case_frame_set (SafeguardCaseFrame *self,
                          SafeguardCaseField field,
                          const char *text,
                          gsize length)
{
  SafeguardDayNumber *value = &self->days[field];
  gboolean known, yes;

  self->has |= SAFEGUARD_CASE_BIT (field);
  self->blank &= ~SAFEGUARD_CASE_BIT (field);
  self->blank |= length == 0 ? SAFEGUARD_CASE_BIT (field) : 0;
  *value = 0;
  if (field == SAFEGUARD_CASE_FIELD_CARE_EPISODE_BEGAN_WITH)
    self->codes[0][0] = '\0';
  else if (field == SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH)
    self->codes[1][0] = '\0';
  if (length == 0)
    return TRUE;
  if (safeguard_care_is_code (field))
    return safeguard_care_read_code (field, text, length, value);
  switch (safeguard_case_field_says (field))
    {
    case SAFEGUARD_CASE_SAYS_DAY:
      known = safeguard_cell_read_day (text, length, FALSE, value);
      self->unread |= known ? 0 : SAFEGUARD_CASE_BIT (field);
      return known;
    case SAFEGUARD_CASE_SAYS_YES_OR_NO:
      known = safeguard_case_code_read_yes (field, text, &yes);
      *value = yes ? 1 : 0;
      self->unread |= known ? 0 : SAFEGUARD_CASE_BIT (field);
      return known;
    case SAFEGUARD_CASE_SAYS_COUNT:
      known = safeguard_cell_read_count (text, length, 1000, value);
      /* A number that cannot be read is not 0. */
      if (!known)
        self->has &= ~SAFEGUARD_CASE_BIT (field);
      return known;
    case SAFEGUARD_CASE_SAYS_TEXT:
    default:
      if (field == SAFEGUARD_CASE_FIELD_EXPECTED_BIRTH
          && !safeguard_cell_read_day (text, length, FALSE, value))
        *value = 1;
      if (field == SAFEGUARD_CASE_FIELD_INITIAL_CATEGORY
          || field == SAFEGUARD_CASE_FIELD_LATEST_CATEGORY)
        {
          *value = safeguard_case_category_read (text);
          return *value != 0 || safeguard_case_code_is_not_recorded (text);
        }
      if (field == SAFEGUARD_CASE_FIELD_LEGAL_STATUS)
        {
          *value = safeguard_case_code_read_legal_status (text);
          self->unread
              |= safeguard_case_code_is_care_status (text) ? 0 : SAFEGUARD_CASE_BIT (field);
        }
      if (field == SAFEGUARD_CASE_FIELD_ENDED_WITH
          || field == SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH)
        *value = safeguard_case_code_is_death (text) ? 1 : 0;
      if (field == SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH)
        g_strlcpy (self->codes[1], safeguard_case_code_is_next_episode (text) ? "X1" : text,
                   sizeof self->codes[1]);
      if (field == SAFEGUARD_CASE_FIELD_CARE_EPISODE_BEGAN_WITH)
        return g_strlcpy (self->codes[0], safeguard_case_code_read_episode_start (text),
                          sizeof self->codes[0])
               > 0;
      return TRUE;
    }
}

/* An episode of care begins with S for a new period of care, L for only a new legal status, and any
 * other letter for a new placement. It ends with X1 if care continues. */
static guint8
read_codes (const SafeguardCaseFrame *frame)
{
  const char *began = safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_BEGAN_WITH)
                          ? frame->codes[0]
                          : "";
  const char *ended = safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH)
                          ? frame->codes[1]
                          : "";
  guint8 says = 0;

  if (g_ascii_toupper (began[0]) == 'S')
    says |= SAFEGUARD_CASE_BEGINS_CARE;
  else if (began[0] != '\0')
    says |= SAFEGUARD_CASE_CONTINUES;
  if (began[0] != '\0' && g_ascii_toupper (began[0]) != 'L')
    says |= SAFEGUARD_CASE_MOVES;
  if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED) != 0
      && ended[0] != '\0')
    says |= g_ascii_strcasecmp (ended, "X1") == 0 ? SAFEGUARD_CASE_CARE_GOES_ON
                                                  : SAFEGUARD_CASE_ENDS_CARE;

  return says;
}

typedef struct
{
  SafeguardCaseKind kind;
  SafeguardCaseField from, to; /* SAFEGUARD_CASE_N_FIELDS: it has no end */
  guint8 says;
} Pair;

/* The records that a frame can have. Each needs its start date, or otherwise its end date. */
static const Pair pairs[] = {
    {SAFEGUARD_CASE_REFERRAL, SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_CLOSURE, 0},
    {SAFEGUARD_CASE_REFERRAL, SAFEGUARD_CASE_FIELD_CASE, SAFEGUARD_CASE_FIELD_CLOSURE,
     SAFEGUARD_CASE_LATEST},
    {SAFEGUARD_CASE_ASSESSMENT, SAFEGUARD_CASE_FIELD_ASSESSMENT,
     SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED, 0},
    {SAFEGUARD_CASE_NEED_PLAN, SAFEGUARD_CASE_FIELD_NEED_PLAN, SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED,
     0},
    {SAFEGUARD_CASE_ENQUIRY, SAFEGUARD_CASE_FIELD_ENQUIRY, SAFEGUARD_CASE_FIELD_CONFERENCE, 0},
    {SAFEGUARD_CASE_PLAN, SAFEGUARD_CASE_FIELD_PLAN, SAFEGUARD_CASE_FIELD_PLAN_ENDED, 0},
    {SAFEGUARD_CASE_PLAN_REVIEW, SAFEGUARD_CASE_FIELD_PLAN_REVIEW, SAFEGUARD_CASE_N_FIELDS, 0},
    {SAFEGUARD_CASE_PLAN_REVIEW, SAFEGUARD_CASE_FIELD_LATEST_PLAN_REVIEW, SAFEGUARD_CASE_N_FIELDS,
     SAFEGUARD_CASE_LATEST},
    {SAFEGUARD_CASE_CARE, SAFEGUARD_CASE_FIELD_CARE, SAFEGUARD_CASE_FIELD_CARE_ENDED, 0},
    {SAFEGUARD_CASE_CARE_EPISODE, SAFEGUARD_CASE_FIELD_CARE_EPISODE,
     SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED, 0},
    {SAFEGUARD_CASE_CARE_REVIEW, SAFEGUARD_CASE_FIELD_CARE_REVIEW, SAFEGUARD_CASE_N_FIELDS, 0},
    {SAFEGUARD_CASE_CARE_REVIEW, SAFEGUARD_CASE_FIELD_LATEST_CARE_REVIEW, SAFEGUARD_CASE_N_FIELDS,
     SAFEGUARD_CASE_LATEST},
    {SAFEGUARD_CASE_PLACEMENT, SAFEGUARD_CASE_FIELD_PLACEMENT, SAFEGUARD_CASE_N_FIELDS, 0},
    {SAFEGUARD_CASE_VISIT, SAFEGUARD_CASE_FIELD_LATEST_VISIT, SAFEGUARD_CASE_N_FIELDS, 0},
};

static SafeguardCasePlacement
find_placement (const SafeguardCaseRow *row, const SafeguardCaseFrame *frame)
{
  guint type = safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_PLACEMENT_TYPE);

  /* The start of care does not show how long the placement has lasted. */
  if (type == SAFEGUARD_CASE_LONG_TERM_FOSTERING && row->kind != SAFEGUARD_CASE_CARE)
    return SAFEGUARD_CASE_PLACED_LONG_TERM;

  return type == SAFEGUARD_CASE_WITH_PARENT
                 && safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_LEGAL_STATUS)
                        == SAFEGUARD_CASE_STATUS_INTERIM_ORDER
             ? SAFEGUARD_CASE_PLACED_WITH_PARENT
             : SAFEGUARD_CASE_PLACED_AS_USUAL;
}

/* Adds a row's details other than its dates. */
static void
add_details (SafeguardCaseRow *row, const SafeguardCaseFrame *frame)
{
  row->placement = (guint8)find_placement (row, frame);
  switch ((SafeguardCaseKind)row->kind)
    {
    case SAFEGUARD_CASE_REFERRAL:
      if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION) != 0)
        row->says |= SAFEGUARD_CASE_NO_FURTHER_ACTION;
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_ASSESSMENT)
          && safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_ASSESSMENT) == 0
          && safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED) == 0)
        row->says |= SAFEGUARD_CASE_NOT_ASSESSED;
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_EARLIER_REFERRALS))
        row->says |= SAFEGUARD_CASE_COUNTED;
      row->earlier = (guint16)MIN (
          safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_EARLIER_REFERRALS), G_MAXUINT16);
      break;
    case SAFEGUARD_CASE_ENQUIRY:
      if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CONFERENCE_NOT_REQUIRED) != 0)
        row->says |= SAFEGUARD_CASE_NOT_REQUIRED;
      break;
    case SAFEGUARD_CASE_PLAN:
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_EARLIER_PLANS))
        row->says |= SAFEGUARD_CASE_COUNTED;
      row->earlier = (guint16)MIN (
          safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_EARLIER_PLANS), G_MAXUINT16);
      break;
    case SAFEGUARD_CASE_CARE:
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_LATEST_VISIT))
        row->says |= SAFEGUARD_CASE_VISITS_KNOWN;
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_LATEST_CARE_REVIEW)
          && safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_LATEST_CARE_REVIEW) == 0)
        row->says |= SAFEGUARD_CASE_NOT_REVIEWED;
      if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_LEGAL_STATUS)
          == SAFEGUARD_CASE_STATUS_SHORT_BREAKS)
        row->says |= SAFEGUARD_CASE_SHORT_BREAKS;
      break;
    case SAFEGUARD_CASE_CARE_EPISODE:
      row->says |= read_codes (frame);
      if (safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_LATEST_VISIT))
        row->says |= SAFEGUARD_CASE_VISITS_KNOWN;
      if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_LEGAL_STATUS)
          == SAFEGUARD_CASE_STATUS_SHORT_BREAKS)
        row->says |= SAFEGUARD_CASE_SHORT_BREAKS;
      break;
    case SAFEGUARD_CASE_ASSESSMENT:
    case SAFEGUARD_CASE_NEED_PLAN:
    case SAFEGUARD_CASE_MOVED_IN:
    case SAFEGUARD_CASE_PLAN_REVIEW:
    case SAFEGUARD_CASE_CARE_REVIEW:
    case SAFEGUARD_CASE_PLACEMENT:
    case SAFEGUARD_CASE_VISIT:
    default:
      break;
    }
}

/* The longest that a case can be open before the child is born. */
#define DAYS_UNBORN 280

static SafeguardCaseWrong
describe_after_death (const SafeguardCaseRow *row, SafeguardDayNumber death)
{
  if (row->kind == SAFEGUARD_CASE_REFERRAL)
    return (SafeguardCaseWrong){
        "8555Q",
        "a referral is dated after the child's date of death, so the child is treated as alive"};
  if (row->kind == SAFEGUARD_CASE_PLAN)
    return (SafeguardCaseWrong){"8915", "a child protection plan started after the child's date of "
                                        "death, so the child is treated as alive"};
  if (row->kind == SAFEGUARD_CASE_NEED_PLAN)
    return (SafeguardCaseWrong){"4008", "a child in need plan started after the child's date of "
                                        "death, so the child is treated as alive"};
  if (safeguard_case_row_outlasts (row, death))
    return (SafeguardCaseWrong){NULL, "a record has a start date after the child's date of death, "
                                      "so the child is treated as alive"};

  return (SafeguardCaseWrong){NULL, NULL};
}

static SafeguardCaseWrong
describe_before_birth (const SafeguardCaseRow *row)
{
  if (row->kind == SAFEGUARD_CASE_REFERRAL)
    return (SafeguardCaseWrong){"8606", "a referral is dated more than 40 weeks before the child's "
                                        "birth. It is counted as recorded"};

  return (SafeguardCaseWrong){
      NULL, "a date is more than 40 weeks before the child's birth. It is used as recorded"};
}

/* Reports work that began long before the child's birth, or after their death. */
static void
check_life (SafeguardCaseRows *self, const SafeguardCaseChild *child, const SafeguardCaseRow *row)
{
  SafeguardCaseWrong wrong = {NULL, NULL};

  if (row->from == 0)
    return;
  if (child->birth != 0 && row->from + DAYS_UNBORN < child->birth)
    wrong = describe_before_birth (row);
  else if (child->death != 0 && row->from > child->death)
    wrong = describe_after_death (row, child->death);
  if (wrong.message != NULL)
    safeguard_case_rows_report_wrong (self, &self->spot, SAFEGUARD_CASE_N_FIELDS,
                                      SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                      wrong);
}

/* Whether the frame has fields for start dates, and all are empty. */
static gboolean
has_only_empty_starts (const SafeguardCaseFrame *frame)
{
  gboolean found = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    {
      found |= safeguard_case_frame_has (frame, pairs[i].from);
      if (safeguard_case_frame_get (frame, pairs[i].from) != 0)
        return FALSE;
    }

  return found;
}

static gboolean
may_overlap (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_PLAN || row->kind == SAFEGUARD_CASE_CARE_EPISODE
         || row->kind == SAFEGUARD_CASE_MOVED_IN || row->kind == SAFEGUARD_CASE_ENQUIRY
         || (row->kind == SAFEGUARD_CASE_ASSESSMENT && (row->from == 0 || row->to == 0));
}

void
safeguard_case_rows_add_frame (SafeguardCaseRows *self,
                               const SafeguardCaseFrame *frame,
                               guint32 child,
                               guint16 episode)
{
  SafeguardCaseChild *known = &g_array_index (self->children, SafeguardCaseChild, child);
  guint before = self->rows->len;

  self->filled_of_file |= frame->has & ~frame->blank;
  safeguard_case_rows_take_life (self, known, frame);
  /* A census does not record whether a referral is still waiting for its decision. */
  if (self->is_sync)
    safeguard_case_history_add_frame (
        self, frame,
        (SafeguardEpisode){.child = child,
                           .has_outcome
                           = safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_REFERRAL)});
  safeguard_care_take_frame (self, frame, child);
  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    {
      const Pair *pair = &pairs[i];
      SafeguardDayNumber from = safeguard_case_frame_get (frame, pair->from);
      SafeguardDayNumber to
          = pair->to != SAFEGUARD_CASE_N_FIELDS ? safeguard_case_frame_get (frame, pair->to) : 0;
      SafeguardCaseRow row = {child, episode, (guint8)pair->kind, pair->says, from, to, 0};

      /* Only these two kinds can have an end without a start. */
      if (from == 0
          && (to == 0
              || (pair->kind != SAFEGUARD_CASE_ASSESSMENT && pair->kind != SAFEGUARD_CASE_ENQUIRY)))
        continue;
      /* A conference without an enquiry is that of a child who moved in with a plan. */
      if (from == 0 && pair->kind == SAFEGUARD_CASE_ENQUIRY)
        {
          row.kind = SAFEGUARD_CASE_MOVED_IN;
          row.from = to;
          row.to = 0;
        }
      add_details (&row, frame);
      g_array_append_val (self->rows, row);
      safeguard_case_rows_note_unclear (self, &row, frame);
      if (row.kind == SAFEGUARD_CASE_PLAN)
        safeguard_case_rows_take_categories (self, frame);
      if (self->spot.row != 0 || may_overlap (&row))
        {
          SafeguardCaseMark mark = {self->rows->len - 1, self->spot.line, self->spot.row};

          g_array_append_val (self->marks, mark);
        }
      check_life (self, known, &row);
    }
  /* An unreadable date has already been reported. */
  if (self->rows->len == before && self->spot.row != 0 && self->error_line != self->spot.line
      && has_only_empty_starts (frame))
    safeguard_case_rows_report (self, &self->spot, SAFEGUARD_CASE_N_FIELDS,
                                SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_MISSING_KEY,
                                "a row has no dates, so it cannot be checked");
}
