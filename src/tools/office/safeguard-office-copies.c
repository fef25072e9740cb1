/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out tables that are copies of other tables, such as a workbook's CSV export. */
#include "safeguard-office-private.h"

#include <string.h>

/* A table is compared by its facts. In a log, each row is one fact: the fields that stay the same
 * when the row is updated. Other tables are merged with each other, so each cell is a fact. */
static const char *const log_kinds[]
    = {"actions",  "risks",     "audits",  "disputes", "incidents", "policies",
       "feedback", "decisions", "forward", "fund",     "bookings",  NULL};
static const char *const log_fields[]
    = {"ref", "title", "day", "said", "party", "amount", "in", "out", "known", NULL};
static const char *const label_fields[]
    = {"title", "name", "short", "item", "agency", "group", "period", "year", "day", NULL};
/* The readers of these logs cannot see that a row has been entered twice. */
static const char *const summed_kinds[]
    = {"fund", "bookings", "policies", "feedback", "forward", NULL};

typedef struct
{
  guint64 id;      /* a hash of what identifies it */
  guint64 content; /* a hash of all its values */
  guint row;       /* the index in the table's rows */
} Fact;

typedef struct
{
  SafeguardOfficeTable *table;
  SafeguardDayContext dates;
  gboolean is_log;
  int is_called_old; /* 2 if both its file and its sheet are */
  SafeguardDayNumber latest;
  GArray *facts;      /* of Fact */
  GHashTable *counts; /* Fact.id and Fact.content: how many facts have it */
} Copy;

static void
clear_copy (gpointer data)
{
  Copy *copy = data;

  g_clear_pointer (&copy->counts, g_hash_table_unref);
  g_clear_pointer (&copy->facts, g_array_unref);
}

static guint64
mix (guint64 hash, guint64 value)
{
  hash = (hash ^ value) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);

  return hash ^ (hash >> 29);
}

static guint64
hash_text (const char *text)
{
  g_autofree char *folded = safeguard_office_fold (text);
  guint64 hash = 0;

  for (const char *at = folded; *at != '\0'; at++)
    hash = mix (hash, (guchar)*at);

  return hash;
}

static guint64
hash_date (SafeguardDayNumber date, gboolean by_month)
{
  GDate parts;

  if (!by_month || !g_date_valid_julian (date))
    return mix (1, date);
  g_date_clear (&parts, 1);
  g_date_set_julian (&parts, date);

  return mix (2, g_date_get_year (&parts) * 12u + g_date_get_month (&parts));
}

/* The same for a value however it is formatted. An export may round money to whole pounds, and
 * may show only the month of a date. 0 for an empty cell. */
static guint64
hash_cell (Copy *copy, const SafeguardOfficeColumn *column, const char *text, gboolean is_rough)
{
  gboolean is_date = column->field != NULL && column->field->type == SAFEGUARD_FIELD_DAY;
  SafeguardDayNumber date = safeguard_office_get_held_day (copy->dates.held, text);
  double number;

  if (date == 0 && *text != '\0' && (is_date || safeguard_office_is_day (NULL, text)))
    date = safeguard_office_read_day (text, &copy->dates, NULL);
  if (date != 0)
    return hash_date (date, is_rough);
  if ((safeguard_office_is_number (text)
       || (column->field != NULL && column->field->type == SAFEGUARD_FIELD_NUMBER))
      && safeguard_office_read_numbers (text, &number, 1) == 1 && ABS (number) < 1e12)
    return number != 0 ? mix (3, (guint64)(ABS (number) * (is_rough ? 1 : 100) + 0.5)) : 0;

  return hash_text (text);
}

static guint64
hash_column (Copy *copy, const SafeguardOfficeColumn *column)
{
  return column->field != NULL ? column->field->index + 1
                               : mix (hash_cell (copy, column, column->heading, FALSE),
                                      hash_cell (copy, column, column->top, FALSE));
}

static gboolean
is_label (const Copy *copy, const SafeguardOfficeColumn *column)
{
  if (column->field == NULL)
    return FALSE;

  /* Without a reference, only a booking's other fields distinguish it from the rest. */
  return g_strv_contains (copy->is_log ? log_fields : label_fields, column->field->name)
         || (safeguard_office_table_is (copy->table, "bookings")
             && !safeguard_office_column_is (column, "mark"));
}

static void
note_latest (Copy *copy, const SafeguardOfficeColumn *column, const char *text)
{
  if (safeguard_office_column_is (column, "due") || safeguard_office_column_is (column, "again")
      || safeguard_office_column_is (column, "revised"))
    return;

  SafeguardDayNumber date = safeguard_office_get_held_day (copy->dates.held, text);

  if (date == 0 && strlen (text) > 4 && strpbrk (text, "0123456789") != NULL)
    date = safeguard_office_find_day (text, NULL, &copy->dates);
  copy->latest = MAX (copy->latest, date);
}

static void
add_facts (Copy *copy, const GArray *rows, guint index, const guint64 *names)
{
  const GArray *columns = copy->table->columns;
  const SafeguardOfficeRow *row = &g_array_index (rows, SafeguardOfficeRow, index);
  gboolean is_fund = safeguard_office_table_is (copy->table, "fund");
  Fact fact = {copy->is_log ? 0 : hash_text (row->section), 1, index};
  guint first = copy->facts->len;

  for (guint c = 0; c < columns->len; c++)
    {
      const SafeguardOfficeColumn *column = &g_array_index (columns, SafeguardOfficeColumn, c);
      const char *text = safeguard_office_cell (row, column->index);

      if (*text == '\0' || (column->field == NULL && !column->is_series))
        continue;

      guint64 value = hash_cell (copy, column, text, FALSE);
      /* Addition makes the order of the columns irrelevant. */
      guint64 cell = value != 0 ? mix (names[c], value) : 0;

      note_latest (copy, column, column->is_series ? column->heading : text);
      fact.content += cell;
      if (is_label (copy, column))
        fact.id
            += is_fund && value != 0 ? mix (names[c], hash_cell (copy, column, text, TRUE)) : cell;
      else if (!copy->is_log)
        g_array_append_vals (copy->facts, &(Fact){mix (names[c], value), 0, index}, 1);
    }
  for (guint i = first; i < copy->facts->len; i++)
    {
      Fact *cell = &g_array_index (copy->facts, Fact, i);

      cell->id = mix (fact.id, cell->id);
      cell->content = cell->id + 1;
    }
  /* A row with nothing to identify it is the same only if all its values are. */
  if (fact.id == 0)
    fact.id = mix (4, fact.content);
  if (copy->facts->len == first)
    g_array_append_val (copy->facts, fact);
}

static guint
count (GHashTable *counts, const guint64 *hash)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (counts, hash));
}

static guint
count_up (GHashTable *counts, guint64 *hash)
{
  guint n = count (counts, hash) + 1;

  g_hash_table_insert (counts, hash, GUINT_TO_POINTER (n));

  return n;
}

/* @rows have the columns of the copy's table. */
static void
describe_copy (SafeguardOffice *self, Copy *copy, const GArray *rows)
{
  const SafeguardOfficeTable *table = copy->table;
  const SafeguardOfficeSheet *sheet = table->sheet;
  g_autofree guint64 *names = g_new (guint64, table->columns->len);

  copy->dates = (SafeguardDayContext){sheet->month_first, self->records->year, .held = sheet->held};
  copy->is_log
      = g_strv_contains (log_kinds, table->kind->name) && table->shape == SAFEGUARD_SHAPE_LIST;
  copy->is_called_old
      = safeguard_office_mentions ("older", sheet->stem)
        + (sheet->sheet != NULL && safeguard_office_mentions ("older", sheet->sheet));
  copy->facts = g_array_new (FALSE, FALSE, sizeof (Fact));
  copy->counts = g_hash_table_new (g_int64_hash, g_int64_equal);
  for (guint c = 0; c < table->columns->len; c++)
    names[c] = hash_column (copy, &g_array_index (table->columns, SafeguardOfficeColumn, c));
  for (guint i = 0; i < rows->len; i++)
    add_facts (copy, rows, i, names);
  SAFEGUARD_ARRAY_FOREACH (Fact, fact, copy->facts)
    {
      count_up (copy->counts, &fact->id);
      count_up (copy->counts, &fact->content);
    }
}

/* The one to keep comes first. A workbook shows struck-out rows and colours, which its export
 * loses. */
static int
compare_copies (gconstpointer one, gconstpointer other)
{
  const Copy *a = one, *b = other;
  int is_a_export = a->table->sheet->sheet == NULL, is_b_export = b->table->sheet->sheet == NULL;

  if (a->is_called_old != b->is_called_old)
    return a->is_called_old - b->is_called_old;
  if (a->latest != b->latest)
    return a->latest > b->latest ? -1 : 1;
  if (is_a_export != is_b_export)
    return is_a_export - is_b_export;

  return (a->facts->len < b->facts->len) - (a->facts->len > b->facts->len);
}

/* Two groups may meet on one date, and two years may have the same budget. */
static gboolean
are_about_different_things (const Copy *copy, const Copy *kept)
{
  const SafeguardOfficeTable *a = copy->table, *b = kept->table;

  if (!copy->is_log && a->group != NULL && b->group != NULL && strcmp (a->group, b->group) != 0
      && !copy->is_called_old && (a->sheet->sheet == NULL) == (b->sheet->sheet == NULL))
    return TRUE;
  if (copy->latest != 0 || (copy->is_log && !safeguard_office_table_is (a, "fund")))
    return FALSE;

  guint year = safeguard_office_table_find_named_year (a),
        other = safeguard_office_table_find_named_year (b);

  return year != 0 && other != 0 && year != other;
}

/* Counts the facts of @copy that @kept has too. Two equal payments match two, not one. If
 * @is_repeated is not NULL, it marks their rows. */
static guint
count_shared (const Copy *copy, const Copy *kept, gboolean by_content, gboolean *is_repeated)
{
  g_autoptr (GHashTable) used = g_hash_table_new (g_int64_hash, g_int64_equal);
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (Fact, fact, copy->facts)
    {
      guint64 *hash = by_content ? &fact->content : &fact->id;
      guint available = count (kept->counts, hash);

      if (available == 0 || count_up (used, hash) > available)
        continue;
      n++;
      if (is_repeated != NULL)
        is_repeated[fact->row] = TRUE;
    }

  return n;
}

/* A line of the mapping names a copy by its file, because its headings are not its own. */
static const char *
name_copy (SafeguardOffice *self, const SafeguardOfficeTable *table)
{
  const SafeguardOfficeSheet *sheet = table->sheet;
  g_autofree char *file = g_path_get_basename (sheet->file);

  return safeguard_office_print (
      self, "%s: %s%s%s", table->kind->name, safeguard_office_key (self, file),
      sheet->sheet != NULL ? ", " : "",
      sheet->sheet != NULL ? safeguard_office_key (self, sheet->sheet) : "");
}

static void
ask_about_copy (SafeguardOffice *self,
                const SafeguardOfficeTable *table,
                const char *asks,
                guint n_affected)
{
  const char *name = name_copy (self, table);
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  if (safeguard_office_get_mapped (self, "copy", name) != NULL)
    return;
  safeguard_office_add_answer (self, answers, "yes", "copy %s = yes", name);
  safeguard_office_add_answer (self, answers, "no, use both tables in full", "copy %s = no", name);

  SafeguardYearQuestion *question
      = safeguard_office_ask (self, safeguard_office_table_place (table, NULL), asks, answers);

  question->kind = table->kind->name;
  question->n_affected = n_affected;
  question->is_about_values = TRUE;
}

static const char *
describe_table (SafeguardOffice *self, const SafeguardOfficeTable *table)
{
  g_autofree char *text = safeguard_cell_place_to_text (
      &(SafeguardCellPlace){table->sheet->file, table->sheet->sheet});

  return safeguard_office_print (self, "%s", text);
}

static void
leave_out_table (SafeguardOffice *self, const Copy *copy, const Copy *kept, guint n_shared)
{
  SafeguardOfficeTable *table = copy->table;
  const char *where = describe_table (self, kept->table);
  const char *unit = copy->is_log ? "rows" : "values";
  guint n_changed = copy->facts->len - count_shared (copy, kept, TRUE, NULL);
  gboolean is_same = n_changed == 0;
  /* If nothing shows which table is newer, the changes could be the latest updates. A payment is
   * identified by its amount, so other changes to it do not matter. */
  gboolean could_be_newer = copy->is_called_old == kept->is_called_old
                            && copy->latest == kept->latest
                            && !safeguard_office_table_is (table, "fund");
  guint n_own = MAX (could_be_newer ? n_changed : 0, copy->facts->len - n_shared);
  /* With no dates, sheets called April and May could have the same payments. */
  gboolean could_recur = safeguard_office_table_is (table, "fund") && copy->latest == 0
                         && !copy->is_called_old && table->sheet->file == kept->table->sheet->file;

  if (n_own > 0 || could_recur)
    ask_about_copy (
        self, table,
        safeguard_office_print (self, "I left out %s as a copy of %s%s. Is that right?",
                                describe_table (self, table), where,
                                n_own > 0 ? safeguard_office_print (
                                    self, ", although %u of its %u %s %s different", n_own,
                                    copy->facts->len, unit, n_own == 1 ? "is" : "are")
                                          : ""),
        n_own > 0 ? n_own : n_shared);
  table->is_left_out = TRUE;
  safeguard_office_omit_briefly (
      self, safeguard_office_table_place (table, NULL), "a copy",
      is_same ? safeguard_office_print (self, "this table is a copy of %s, so it is counted once",
                                        where)
              : safeguard_office_print (
                  self,
                  "this table is left out as an older copy, because %u of its %u %s are also in %s",
                  n_shared, copy->facts->len, unit, where));
}

/* Two exports of a ledger may cover periods that overlap. */
static void
leave_out_rows (SafeguardOffice *self, const Copy *copy, const Copy *kept, gboolean *is_repeated)
{
  guint n = count_shared (copy, kept, TRUE, NULL);
  guint smaller = MIN (copy->facts->len, kept->facts->len);

  if (n < MIN (smaller, 2) || n == 0 || copy->table->sheet->file == kept->table->sheet->file
      || (copy->latest == 0 && n * 2 < smaller))
    return;

  const char *where = describe_table (self, kept->table);
  const char *rows = safeguard_office_print (self, "%u %s", n, n == 1 ? "row" : "rows");

  count_shared (copy, kept, TRUE, is_repeated);
  ask_about_copy (self, copy->table,
                  safeguard_office_print (
                      self,
                      "I counted %s only once, because both %s and %s have %s. Is that right?",
                      rows, describe_table (self, copy->table), where, n == 1 ? "it" : "them"),
                  n);
  safeguard_office_omit_briefly (self, safeguard_office_table_place (copy->table, NULL),
                                 safeguard_office_print (self, "%s entered twice", rows),
                                 safeguard_office_print (self, "%s %s also in %s, and counted once",
                                                         rows, n == 1 ? "is" : "are", where));
}

static void
remove_rows (GArray *rows, const gboolean *is_removed)
{
  guint n_left = 0;

  for (guint i = 0; i < rows->len; i++)
    if (!is_removed[i])
      g_array_index (rows, SafeguardOfficeRow, n_left++)
          = g_array_index (rows, SafeguardOfficeRow, i);
  g_array_set_size (rows, n_left);
}

/* An export cannot show that a row is struck out. A payment that was entered twice and struck out
 * once still counts once. */
static void
remove_struck_rows (SafeguardOffice *self, Copy *export, const Copy *book, const Copy *struck)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autofree gboolean *is_struck = g_new0 (gboolean, export->table->rows->len + 1);
  guint n_struck = 0, n_shared = count_shared (export, book, FALSE, NULL);

  SAFEGUARD_ARRAY_FOREACH (Fact, fact, export->facts)
    {
      guint n = count_up (seen, &fact->id), n_live = count (book->counts, &fact->id);

      is_struck[fact->row] = n > n_live && n <= n_live + count (struck->counts, &fact->id);
      n_struck += is_struck[fact->row] ? 1 : 0;
    }
  /* A row may be struck out because it has moved to another log. */
  if (n_struck == 0 || n_shared == 0 || n_shared * 2 < book->facts->len)
    return;
  remove_rows (export->table->rows, is_struck);
  clear_copy (export);
  export->latest = 0;
  describe_copy (self, export, export->table->rows);
}

static void
apply_struck_rows (SafeguardOffice *self, const GArray *copies, const Copy *book)
{
  Copy struck = {book->table};

  if (!book->is_log || book->table->sheet->struck_rows->len == 0)
    return;
  describe_copy (self, &struck, book->table->sheet->struck_rows);
  SAFEGUARD_ARRAY_FOREACH (Copy, export, copies)
    if (export->is_log && export->table->sheet->formatting == NULL)
      remove_struck_rows (self, export, book, &struck);
  clear_copy (&struck);
}

static void
compare_with_kept (SafeguardOffice *self, const GArray *copies, const Copy *copy)
{
  GArray *rows = copy->table->rows;
  const char *answer = safeguard_office_get_mapped (self, "copy", name_copy (self, copy->table));
  g_autofree gboolean *is_repeated = g_new0 (gboolean, rows->len + 1);
  const Copy *first = &g_array_index (copies, Copy, 0);

  if (answer != NULL && safeguard_office_says ("no", answer))
    return;
  for (const Copy *kept = first; kept < copy; kept++)
    {
      if (kept->table->is_left_out || are_about_different_things (copy, kept))
        continue;

      guint n_shared = count_shared (copy, kept, FALSE, NULL);

      if (n_shared > 0 && n_shared * 10 >= copy->facts->len * (copy->is_called_old ? 5 : 8))
        {
          leave_out_table (self, copy, kept, n_shared);
          return;
        }
      if (n_shared > 0 && copy->is_log && g_strv_contains (summed_kinds, copy->table->kind->name))
        leave_out_rows (self, copy, kept, is_repeated);
    }
  remove_rows (rows, is_repeated);
}

void
safeguard_office_leave_out_copies (SafeguardOffice *self)
{
  const GPtrArray *kinds = safeguard_office_get_kinds ();

  for (guint k = 0; k < kinds->len; k++)
    {
      const SafeguardOfficeKind *kind = kinds->pdata[k];
      g_autoptr (GArray) copies = g_array_new (FALSE, FALSE, sizeof (Copy));

      g_array_set_clear_func (copies, clear_copy);
      for (guint i = 0; i < self->tables->len; i++)
        if (safeguard_office_table_is (self->tables->pdata[i], kind->name))
          g_array_append_vals (copies, &(Copy){self->tables->pdata[i]}, 1);
      if (copies->len < 2)
        continue;
      SAFEGUARD_ARRAY_FOREACH (Copy, copy, copies)
        describe_copy (self, copy, copy->table->rows);
      SAFEGUARD_ARRAY_FOREACH (Copy, copy, copies)
        apply_struck_rows (self, copies, copy);
      g_array_sort (copies, compare_copies);
      SAFEGUARD_ARRAY_FOREACH (Copy, copy, copies)
        compare_with_kept (self, copies, copy);
    }
}
