/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-guesses-private.h"

#include <string.h>

#include "safeguard-office-private.h"
#include "safeguard-year-position-private.h"

typedef struct
{
  SafeguardCellPlace at; /* of its headings */
  guint last_row;
  const char *kind;
  SafeguardYearGuess guess;
  gboolean has_question; /* that is not about one guessed column */
  GPtrArray *guessed;    /* of SafeguardYearColumn; may be NULL */
  const SafeguardYearColumn *columns;
  guint n_columns;
  GHashTable *doubted; /* a row's number -> whether it may be open; may be NULL */
  GHashTable *lost;    /* a row's number -> the reason that names its lost cell; may be NULL */
} Table;

typedef struct
{
  GArray *tables;       /* of Table, by file, sheet and row */
  GHashTable *kinds;    /* a kind -> SafeguardYearGuess */
  gboolean has_guesses; /* as well as any lost cells */
  GPtrArray *texts;
  SafeguardYearRecords cautious; /* it borrows every list that is not in @copies */
  GPtrArray *copies;
} Index;

static const SafeguardYearGuess unanswered = {"a question about these records is unanswered", TRUE};

static void
table_clear (gpointer data)
{
  g_clear_pointer (&((Table *)data)->guessed, g_ptr_array_unref);
  g_clear_pointer (&((Table *)data)->doubted, g_hash_table_unref);
  g_clear_pointer (&((Table *)data)->lost, g_hash_table_unref);
}

static void
index_free (gpointer data)
{
  Index *self = data;

  g_array_unref (self->tables);
  g_hash_table_unref (self->kinds);
  g_ptr_array_unref (self->texts);
  g_ptr_array_unref (self->copies);
  g_free (self);
}

static int
compare_sheets (const SafeguardCellPlace *one, const SafeguardCellPlace *other)
{
  int order = one->file == other->file ? 0 : g_strcmp0 (one->file, other->file);

  return order != 0 || one->sheet == other->sheet ? order : g_strcmp0 (one->sheet, other->sheet);
}

/* Also compares two Table, which begin with their place. */
static int
compare_rows (gconstpointer a, gconstpointer b)
{
  const SafeguardCellPlace *one = a, *other = b;
  int order = compare_sheets (one, other);

  return order != 0 ? order : (one->row > other->row) - (one->row < other->row);
}

static const Table *
find_table (const Index *self, const SafeguardCellPlace *at)
{
  guint low = 0, high = at != NULL ? self->tables->len : 0;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (compare_rows (&g_array_index (self->tables, Table, middle), at) <= 0)
        low = middle + 1;
      else
        high = middle;
    }

  const Table *table = low > 0 ? &g_array_index (self->tables, Table, low - 1) : NULL;

  return table != NULL && compare_sheets (&table->at, at) == 0 && at->row <= table->last_row ? table
                                                                                             : NULL;
}

static gboolean
is_guessed (const Table *table, const char *field)
{
  for (guint i = 0; table != NULL && table->guessed != NULL && i < table->guessed->len; i++)
    if (g_strcmp0 (((const SafeguardYearColumn *)table->guessed->pdata[i])->field, field) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
is_at_guessed_heading (const Index *self, const SafeguardCellPlace *at)
{
  const Table *table = find_table (self, at);

  for (guint i = 0; table != NULL && table->guessed != NULL && i < table->guessed->len; i++)
    if (((const SafeguardYearColumn *)table->guessed->pdata[i])->at.column == at->column)
      return at->row == table->at.row;

  return FALSE;
}

/* --- building the index */

/* The first guess that decides something gives the reason. */
static void
add_guess (SafeguardYearGuess *total, SafeguardYearGuess guess)
{
  if (total->reason == NULL || (guess.decides && !total->decides))
    *total = guess;
}

static void
add_to_kind (Index *self, const char *kind, SafeguardYearGuess guess)
{
  if (!g_hash_table_contains (self->kinds, kind))
    g_hash_table_insert (self->kinds, (gpointer)kind, g_new0 (SafeguardYearGuess, 1));
  add_guess (g_hash_table_lookup (self->kinds, kind), guess);
}

static gboolean
is_guess (const SafeguardYearColumn *column)
{
  return column->certainty == SAFEGUARD_YEAR_GUESSED && !column->is_harmless;
}

static void
add_guessed_column (Index *self, Table *table, const SafeguardYearColumn *column)
{
  g_autofree char *name = column->heading != NULL ? g_strdup_printf ("'%s'", column->heading)
                                                  : g_strdup ("a column with no heading");
  char *reason = column->meaning != NULL
                     ? g_strdup_printf ("%s is read as %s", name, column->meaning)
                     : g_strdup_printf ("the meaning of %s is not confirmed", name);
  SafeguardYearGuess guess = {reason, column->is_deciding || column->field == NULL};

  g_ptr_array_add (self->texts, reason);
  add_guess (&table->guess, guess);
  add_to_kind (self, column->kind, guess);
  if (table->guessed == NULL)
    table->guessed = g_ptr_array_new ();
  g_ptr_array_add (table->guessed, (gpointer)column);
  table->has_question |= column->field == NULL;
}

static void
add_tables (Index *self, const SafeguardYearRecords *records)
{
  GArray *tables = self->tables;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, records->columns)
    {
      if (tables->len == 0
          || compare_rows (&g_array_index (tables, Table, tables->len - 1), &column->at) != 0)
        g_array_append_vals (tables, &(Table){column->at, 0, column->kind, .columns = column}, 1);

      Table *table = &g_array_index (tables, Table, tables->len - 1);

      table->n_columns++;
      table->last_row = MAX (table->last_row, column->last_row);
      if (is_guess (column))
        add_guessed_column (self, table, column);
    }
  g_array_sort (self->tables, compare_rows);
}

/* Tables with the same headings share a question, so it applies to every table of its kind, unless
 * it is about particular rows. */
static void
add_questions (Index *self, const SafeguardYearRecords *records)
{
  g_autoptr (GHashTable) asked = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, records->questions)
    {
      if (question->kind == NULL || is_at_guessed_heading (self, &question->at))
        continue;
      if (!question->is_about_rows)
        g_hash_table_add (asked, (gpointer)question->kind);
      add_to_kind (self, question->kind, unanswered);
    }
  SAFEGUARD_ARRAY_FOREACH (Table, table, self->tables)
    if (g_hash_table_contains (asked, table->kind))
      {
        table->has_question = TRUE;
        add_guess (&table->guess, unanswered);
      }
}

static gboolean
is_doubted (const Table *table, const SafeguardCellPlace *at)
{
  return table != NULL && table->doubted != NULL
         && g_hash_table_contains (table->doubted, GUINT_TO_POINTER (at->row));
}

static gboolean
is_closed_in_doubt (const Table *table, const SafeguardCellPlace *at)
{
  return is_doubted (table, at)
         && g_hash_table_lookup (table->doubted, GUINT_TO_POINTER (at->row)) != NULL;
}

static void
add_doubted_rows (Index *self, const SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDoubtedRow, row, records->doubted_rows)
    {
      Table *table = (Table *)find_table (self, &row->at);

      if (table == NULL || is_closed_in_doubt (table, &row->at))
        continue;
      if (table->doubted == NULL)
        table->doubted = g_hash_table_new (NULL, NULL);
      g_hash_table_insert (table->doubted, GUINT_TO_POINTER (row->at.row),
                           GINT_TO_POINTER (row->may_be_open));
    }
}

gboolean
safeguard_year_column_needs_every_cell (const SafeguardYearColumn *column)
{
  if (g_str_equal (column->kind, "fund"))
    return g_strcmp0 (column->field, "day") == 0;
  if (g_str_equal (column->kind, "attendance"))
    return column->field != NULL && !g_str_equal (column->field, "came");

  return column->field != NULL || column->is_series;
}

static gboolean
needs_cell (const Table *table, const SafeguardCellPlace *at)
{
  for (guint i = 0; i < table->n_columns; i++)
    if (table->columns[i].at.column == at->column)
      return safeguard_year_column_needs_every_cell (&table->columns[i]);

  return FALSE;
}

/* A lost cell puts its own row and every total in doubt. It decides nothing about the other rows,
 * so an item that is overdue is still called overdue. */
static void
add_lost_cells (Index *self, const SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRemark, remark, records->remarks)
    {
      Table *table = remark->is_lost_cell ? (Table *)find_table (self, &remark->at) : NULL;

      if (table == NULL || !needs_cell (table, &remark->at))
        continue;

      g_autofree char *place = safeguard_cell_place_to_text (&remark->at);
      char *reason = g_strdup_printf ("%s cannot be read", place);

      g_ptr_array_add (self->texts, reason);
      add_to_kind (self, table->kind, (SafeguardYearGuess){reason, .is_lost_cell = TRUE});
      if (table->lost == NULL)
        table->lost = g_hash_table_new (NULL, NULL);
      g_hash_table_insert (table->lost, GUINT_TO_POINTER (remark->at.row), reason);
    }
}

/* Like a lost cell, an attendee with no agency puts the totals in doubt until it is corrected. */
static void
add_unclear_meetings (Index *self, const SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, records->meetings)
    {
      if (!meeting->may_hide_absence)
        continue;

      g_autofree char *place = safeguard_cell_place_to_text (&meeting->at);
      char *reason = g_strdup_printf ("%s has an attendee with no agency", place);

      g_ptr_array_add (self->texts, reason);
      add_to_kind (self, "attendance", (SafeguardYearGuess){reason, .is_lost_cell = TRUE});
      return;
    }
}

/* Replaces @list with a copy if any table of @kind has a guess. Returns the length of the copy,
 * or 0. */
static guint
copy_if_guessed (Index *self, const char *kind, GArray **list)
{
  if (!g_hash_table_contains (self->kinds, kind))
    return 0;
  *list = g_array_copy (*list);
  g_ptr_array_add (self->copies, *list);

  return (*list)->len;
}

static void
clear_if_guessed (const Table *table, const char *field, SafeguardDayNumber *date)
{
  if (is_guessed (table, field))
    *date = 0;
}

static void
reopen_incident (const Table *table, SafeguardYearIncident *incident)
{
  static const char *const own_fields[SAFEGUARD_INCIDENT_N_STEPS]
      = {"notified", "rapid", "published"};
  gboolean is_progress_guessed = is_guessed (table, "decision") || is_guessed (table, "response")
                                 || is_guessed (table, "criteria") || is_guessed (table, "status");

  clear_if_guessed (table, "notified", &incident->notified);
  clear_if_guessed (table, "rapid", &incident->rapid_review);
  clear_if_guessed (table, "due", &incident->review_due);
  clear_if_guessed (table, "published", &incident->published);
  clear_if_guessed (table, "commissioned", &incident->commissioned);
  clear_if_guessed (table, "extension", &incident->rapid_review_extended);
  for (guint step = 0; step < SAFEGUARD_INCIDENT_N_STEPS; step++)
    {
      SafeguardStepState *state = &incident->states[step];

      if (is_progress_guessed
              ? *state != SAFEGUARD_STEP_NOT_RECORDED
              : *state == SAFEGUARD_STEP_NOT_REQUIRED && is_guessed (table, own_fields[step]))
        *state = SAFEGUARD_STEP_NOT_DONE;
    }
}

/* Clears @member of each record in @list whose table has only a guess for @field. */
#define REOPEN(self, kind, list, Type, field, member)                                              \
  for (guint i = 0, n = copy_if_guessed (self, kind, &(list)); i < n; i++)                         \
  clear_if_guessed (find_table (self, &g_array_index (list, Type, i).at), field,                   \
                    &g_array_index (list, Type, i).member)

static void
make_cautious (Index *self, const SafeguardYearRecords *records)
{
  SafeguardYearRecords *cautious = &self->cautious;

  *cautious = *records;
  cautious->index = self;
  for (guint i = 0, n = copy_if_guessed (self, "incidents", &cautious->incidents); i < n; i++)
    {
      SafeguardYearIncident *incident
          = &g_array_index (cautious->incidents, SafeguardYearIncident, i);

      reopen_incident (find_table (self, &incident->at), incident);
    }
  for (guint i = 0, n = copy_if_guessed (self, "disputes", &cautious->disputes); i < n; i++)
    {
      SafeguardYearDispute *dispute = &g_array_index (cautious->disputes, SafeguardYearDispute, i);
      const Table *table = find_table (self, &dispute->at);

      if (is_guessed (table, "settled") || is_closed_in_doubt (table, &dispute->at))
        dispute->settled = 0;
    }
  REOPEN (self, "audits", cautious->audits, SafeguardYearAudit, "reported", reported);
  REOPEN (self, "policies", cautious->policies, SafeguardYearPolicy, "reviewed", reviewed);
  for (guint i = 0, n = copy_if_guessed (self, "risks", &cautious->risks); i < n; i++)
    {
      SafeguardYearRisk *risk = &g_array_index (cautious->risks, SafeguardYearRisk, i);
      const Table *table = find_table (self, &risk->at);

      if (is_closed_in_doubt (table, &risk->at)
          || (!risk->is_certainly_closed
              && (is_guessed (table, "closed") || is_guessed (table, "notes"))))
        risk->closed = 0;
    }
}

static const Index *
get_index (const SafeguardYearRecords *records)
{
  SafeguardYearRecords *cache = (SafeguardYearRecords *)records;

  if (g_once_init_enter (&cache->index))
    {
      Index *self = g_new0 (Index, 1);

      self->tables = g_array_new (FALSE, FALSE, sizeof (Table));
      g_array_set_clear_func (self->tables, table_clear);
      self->kinds = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
      self->texts = g_ptr_array_new_with_free_func (g_free);
      self->copies = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
      add_tables (self, records);
      add_questions (self, records);
      add_doubted_rows (self, records);
      self->has_guesses = g_hash_table_size (self->kinds) > 0;
      add_lost_cells (self, records);
      add_unclear_meetings (self, records);
      make_cautious (self, records);
      cache->free_index = index_free;
      g_once_init_leave (&cache->index, self);
    }

  return records->index;
}

/* --- looking up */

/* NULL unless the table has a guess, or the row is in doubt. */
static const Table *
find_guessed_table (const SafeguardYearRecords *records, const SafeguardCellPlace *at)
{
  const Index *self = get_index (records);
  const Table *table = g_hash_table_size (self->kinds) > 0 ? find_table (self, at) : NULL;

  return table != NULL && (table->guess.reason != NULL || is_doubted (table, at)) ? table : NULL;
}

gboolean
safeguard_year_is_provisional (const SafeguardYearRecords *records)
{
  return records->questions->len > 0 || get_index (records)->has_guesses;
}

gboolean
safeguard_year_is_guessed (const SafeguardYearRecords *records,
                           const SafeguardCellPlace *at,
                           const char *field)
{
  return is_guessed (find_guessed_table (records, at), field);
}

SafeguardYearGuess
safeguard_year_find_guess (const SafeguardYearRecords *records, const SafeguardCellPlace *at)
{
  const Index *self = get_index (records);
  const Table *table = g_hash_table_size (self->kinds) > 0 ? find_table (self, at) : NULL;

  if (table == NULL)
    return (SafeguardYearGuess){NULL};
  if (!table->guess.decides && is_doubted (table, at))
    return unanswered;
  if (table->guess.reason != NULL || table->lost == NULL)
    return table->guess;

  const char *reason = g_hash_table_lookup (table->lost, GUINT_TO_POINTER (at->row));

  return (SafeguardYearGuess){reason, .is_lost_cell = reason != NULL};
}

SafeguardYearGuess
safeguard_year_find_guess_in_kinds (const SafeguardYearRecords *records, const char *kinds)
{
  g_auto (GStrv) names = g_strsplit (kinds != NULL ? kinds : "", " ", -1);
  SafeguardYearGuess total = {NULL};

  for (guint i = 0; names[i] != NULL; i++)
    {
      const SafeguardYearGuess *guess = g_hash_table_lookup (get_index (records)->kinds, names[i]);

      if (guess != NULL)
        add_guess (&total, *guess);
    }

  return total;
}

const SafeguardYearRecords *
safeguard_year_get_cautious_records (const SafeguardYearRecords *records)
{
  const Index *self = get_index (records);

  return self->copies->len > 0 ? &self->cautious : records;
}

static gboolean
is_closed_by_guess (const Table *table, const SafeguardYearAction *action)
{
  gboolean is_date_guessed = is_guessed (table, "finished");
  gboolean is_status_guessed = is_guessed (table, "status");

  if (is_closed_in_doubt (table, &action->at))
    return TRUE;
  if ((action->has_end_date && !is_date_guessed) || (action->has_end_status && !is_status_guessed))
    return FALSE;

  return is_date_guessed || is_status_guessed || is_guessed (table, "notes")
         || is_guessed (table, "labels");
}

gboolean
safeguard_year_action_may_be_open (const SafeguardYearRecords *records,
                                   const SafeguardYearAction *action,
                                   SafeguardDayNumber on)
{
  const Table *table = safeguard_year_action_is_open (action, on)
                           ? NULL
                           : find_guessed_table (records, &action->at);

  return table != NULL && (action->raised <= on || is_guessed (table, "raised"))
         && (!safeguard_year_has_come (action->ended, on) || is_closed_by_guess (table, action));
}

gboolean
safeguard_year_action_is_uncertain (const SafeguardYearRecords *records,
                                    const SafeguardYearAction *action,
                                    SafeguardDayNumber on)
{
  const Table *table = find_guessed_table (records, &action->at);

  return table != NULL
         && (table->has_question || is_doubted (table, &action->at) || is_guessed (table, "due")
             || is_guessed (table, "revised")
             || safeguard_year_action_may_be_open (records, action, on));
}

gboolean
safeguard_year_are_actions_understood (const SafeguardYearRecords *records)
{
  static const char *const due[] = {"due", "revised", NULL};
  const Index *self = get_index (records);

  if (g_hash_table_contains (self->kinds, "actions")
      || safeguard_year_records_lack_columns (records, "actions", due))
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearOmission, omission, records->omissions)
    if (omission->may_hide)
      return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRemark, remark, records->remarks)
    {
      const Table *table = remark->may_hide ? find_table (self, &remark->at) : NULL;

      if (remark->may_hide && (table == NULL || g_str_equal (table->kind, "actions")))
        return FALSE;
    }

  return TRUE;
}
