/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the action tables of Word minutes, and leaves their other tables alone. */
#include "safeguard-office-formats-private.h"

#include <string.h>

#include "safeguard-sheet-cells-private.h"

/* A table may have a title in the rows above its headings. */
#define MAX_HEADING_ROW 3
#define MAX_HEADING_LENGTH 60
#define MIN_HEADING_FIT 80

static gboolean
names_actions (const char *text)
{
  return text != NULL && strlen (text) <= 2 * MAX_HEADING_LENGTH
         && safeguard_office_mentions ("action-word", text);
}

static gboolean
is_heading_for (SafeguardOffice *self, const char *text, const char *kind, const char *field)
{
  const SafeguardOfficeField *found
      = safeguard_office_find_field (safeguard_office_find_kind (kind), field);

  return safeguard_office_fits (self, text)[found->index] >= MIN_HEADING_FIT;
}

/* Looks only at the first rows, so that attendance lists and agendas never become sheets. */
static gboolean
may_list_actions (SafeguardOffice *self, const SafeguardSheet *table, gboolean *has_risks)
{
  g_autoptr (GStringChunk) texts = g_string_chunk_new (64);
  gsize size;
  const char *at = g_bytes_get_data (table->cells, &size), *end = at + size;
  gboolean may_list = names_actions (table->heading);

  for (guint row = 0; row < MAX_HEADING_ROW && at < end;)
    {
      const char *text = safeguard_sheet_read_cell (&at, texts);

      row += text == NULL;
      if (text == NULL || *text == '\0' || strlen (text) > MAX_HEADING_LENGTH)
        continue;
      may_list |= (names_actions (text) && (row == 0 || safeguard_office_is_usual_heading (text)))
                  || is_heading_for (self, text, "actions", "due");
      *has_risks |= is_heading_for (self, text, "risks", "likelihood") && strlen (text) > 1;
    }

  return may_list && !*has_risks;
}

static void
prepend_heading (SafeguardOffice *self, SafeguardOfficeSheet *sheet, const char *heading)
{
  SafeguardOfficeRow row = {0, 1, safeguard_office_new_cells (self, 1), ""};

  row.cells[0] = safeguard_office_print (self, "%s", heading);
  g_array_prepend_val (sheet->rows, row);
}

/* The document itself is a sheet without rows, which its tables refer to. */
void
safeguard_office_add_minutes (SafeguardOffice *self, const char *name, SafeguardTextTables *tables)
{
  SafeguardOfficeSheet *whole
      = safeguard_office_new_sheet (self, (SafeguardCellPlace){name}, FALSE);
  SafeguardOfficeMinutes *minutes = g_new0 (SafeguardOfficeMinutes, 1);

  g_ptr_array_add (self->widened, minutes);
  *minutes = (SafeguardOfficeMinutes){whole, tables->n_action_lines, tables->mentions_action};
  whole->minutes = minutes;
  for (guint i = 0; i < tables->opening->len; i++)
    g_ptr_array_add (whole->notes, (gpointer)safeguard_office_print (
                                       self, "%s", (const char *)tables->opening->pdata[i]));
  for (guint i = 0; i < tables->sheets->len && self->refusal == NULL; i++)
    {
      const SafeguardSheet *table = tables->sheets->pdata[i];
      gboolean has_risks = FALSE;
      SafeguardOfficeSheet *sheet
          = may_list_actions (self, table, &has_risks)
                ? safeguard_office_add_packed_sheet (self, name, table, table->cells, FALSE)
                : NULL;

      if (has_risks)
        safeguard_office_omit (
            self, (SafeguardCellPlace){name, safeguard_office_keep (self, table->name)}, TRUE,
            "only actions are read from Word, so copy these risks to a workbook");
      if (sheet == NULL)
        continue;
      sheet->minutes = minutes;
      if (table->heading != NULL)
        prepend_heading (self, sheet, table->heading);
    }
}

/* --- choosing the tables */

static gboolean
has_action_heading (const SafeguardOfficeTable *table)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (names_actions (column->heading))
      return TRUE;

  return FALSE;
}

/* On an agenda, the "Action" column says "To note" or "For decision". */
static gboolean
is_agenda (const SafeguardOfficeTable *table)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      guint n = 0, n_purposes = 0;

      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
        {
          const char *text
              = names_actions (column->heading) ? safeguard_office_cell (row, column->index) : "";

          n += *text != '\0';
          n_purposes += *text != '\0' && strlen (text) <= 16
                        && safeguard_office_read_purpose (text) != NULL;
        }
      if (n_purposes * 2 > n)
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_action_table (const SafeguardOfficeTable *table)
{
  const SafeguardOfficeColumn *title = safeguard_office_find_column (table, "title");
  gboolean has_owner = safeguard_office_find_column (table, "owner") != NULL;
  gboolean has_due = safeguard_office_find_column (table, "due") != NULL;

  if (!safeguard_office_table_is (table, "actions") || title == NULL)
    return FALSE;

  return names_actions (title->heading) ? has_owner || has_due : has_owner && has_due;
}

/* Where minutes are one long table, most rows record a discussion and no action. */
static void
drop_discussion (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  gboolean title_is_action = names_actions (safeguard_office_find_column (table, "title")->heading);
  guint n_kept = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      SafeguardOfficeLine line = {self, table, row};
      const char *title = safeguard_office_get (&line, "title");
      gboolean has_title = *safeguard_office_key (self, title) != '\0'
                           && !safeguard_office_says ("no-action", title);

      if (*safeguard_office_key (self, safeguard_office_get (&line, "due")) != '\0'
          || (has_title && (title_is_action || *safeguard_office_get (&line, "owner") != '\0')))
        g_array_index (table->rows, SafeguardOfficeRow, n_kept++) = *row;
    }
  g_array_set_size (table->rows, n_kept);
}

/* The first date in the opening lines, or otherwise in the file's name. */
static SafeguardDayNumber
find_meeting_date (SafeguardOffice *self, const SafeguardOfficeSheet *whole)
{
  SafeguardDayContext context = {FALSE, self->records->year};
  const char *before = "";

  for (guint i = 0; i < whole->notes->len; before = whole->notes->pdata[i++])
    {
      const char *line = whole->notes->pdata[i];
      SafeguardDayNumber day = safeguard_office_find_day (line, NULL, &context);

      /* The title ends where the business begins. */
      if (i > 0 && safeguard_office_is_usual_heading (line)
          && is_heading_for (self, line, "actions", "due"))
        break;
      if (day != 0 && !safeguard_office_mentions ("other-meeting", line)
          && !(strlen (before) < 30 && safeguard_office_mentions ("other-meeting", before)))
        return day;
    }

  return safeguard_office_find_day (whole->stem, NULL, &context);
}

static void
date_table (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardOfficeMinutes *minutes = table->sheet->minutes;

  minutes->day = find_meeting_date (self, minutes->whole);
  /* Actions from an earlier meeting were not raised at this one. */
  if (minutes->day == 0
      || (table->titles->len > 0
          && safeguard_office_mentions ("other-meeting", table->titles->pdata[0])))
    return;

  guint year, month, day;

  safeguard_day_number_to_ymd (minutes->day, &year, &month, &day);

  g_ptr_array_add (table->titles, (gpointer)safeguard_office_print (
                                      self, "%u %.3s %u", day, safeguard_months[month - 1], year));
}

void
safeguard_office_select_minutes (SafeguardOffice *self)
{
  gsize n_found;
  g_autofree gpointer *found = g_ptr_array_steal (self->tables, &n_found);

  for (gsize i = 0; i < n_found; i++)
    {
      SafeguardOfficeTable *table = found[i];
      SafeguardOfficeMinutes *minutes = table->sheet->minutes;

      if (minutes != NULL && !table->is_mapped && (is_agenda (table) || !is_action_table (table)))
        {
          if (!is_agenda (table) && has_action_heading (table))
            safeguard_office_omit (self, safeguard_office_table_place (table, NULL), TRUE,
                                   "this table is not read. To be read, it needs headings such as "
                                   "Action, Owner and Due");
          safeguard_office_table_free (table);
          continue;
        }
      g_ptr_array_add (self->tables, table);
      if (minutes == NULL)
        continue;
      minutes->n_tables++;
      date_table (self, table);
    }
}

/* --- groups, and what was not read */

/* "Neglect Subgroup" in "Minutes of the Neglect Subgroup meeting", or NULL. */
static const char *
find_group_name (SafeguardOffice *self, const char *line)
{
  g_autoptr (GArray) tokens = safeguard_office_split (line);
  const SafeguardToken *first = NULL, *last = NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardToken, token, tokens)
    {
      gboolean is_filler = token->digits > 0 || safeguard_office_match ("filler", token) > 0;

      if (last != NULL && safeguard_office_match ("group-word", token) == 0)
        break;
      if (last == NULL && (first == NULL || token->mark == ':' || token->mark == ','))
        first = is_filler ? NULL : token;
      if (first != NULL && token != first && safeguard_office_match ("group-word", token) > 0)
        last = token;
    }

  return last != NULL ? safeguard_office_print (self, "%.*s", (int)(last->end - first->start),
                                                line + first->start)
                      : NULL;
}

static const char *
find_meeting_group (SafeguardOffice *self, const SafeguardOfficeSheet *whole)
{
  const guint n_lines = MIN (whole->notes->len, 6);
  const char *group = NULL;

  for (guint i = 0; i < n_lines && group == NULL; i++)
    group = safeguard_office_find_group (self, whole->notes->pdata[i]);
  if (group == NULL)
    group = safeguard_office_find_group (self, whole->stem);
  for (guint i = 0; i < n_lines && group == NULL && !self->has_list_of_groups; i++)
    {
      const char *name = find_group_name (self, whole->notes->pdata[i]);

      group = name != NULL ? safeguard_office_name_group (self, name) : NULL;
    }

  return group;
}

static gboolean
looks_like_minutes (const SafeguardOfficeSheet *whole)
{
  gboolean is_named
      = safeguard_office_mentions ("from-minutes", whole->stem) || names_actions (whole->stem);

  for (guint i = 0; i < whole->notes->len; i++)
    is_named |= safeguard_office_mentions ("from-minutes", whole->notes->pdata[i])
                || names_actions (whole->notes->pdata[i]);

  return is_named;
}

static void
report_unread (SafeguardOffice *self, const SafeguardOfficeMinutes *minutes)
{
  const SafeguardOfficeSheet *whole = minutes->whole;
  SafeguardCellPlace at = {whole->file};
  gboolean may_hide = minutes->n_action_lines > 0
                      || (minutes->mentions_action && looks_like_minutes (whole))
                      || safeguard_office_mentions ("record-name", whole->stem);

  if (minutes->n_tables > 0 && minutes->n_action_lines > minutes->n_rows)
    safeguard_office_omit (
        self, at, TRUE,
        "actions in the text of this document are not read, only those in its action tables");
  else if (minutes->n_tables > 0)
    safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS, at,
                             "only the action tables in this document are read");
  /* A document that is named after an agency is its part of the yearly report. */
  else if (may_hide || safeguard_office_find_agency (self, whole->stem) == NULL)
    safeguard_office_omit (self, at, may_hide,
                           "this document is not read, because it has no table of actions");
}

void
safeguard_office_finish_minutes (SafeguardOffice *self)
{
  for (guint i = 0; i < self->tables->len; i++)
    {
      SafeguardOfficeTable *table = self->tables->pdata[i];
      SafeguardOfficeMinutes *minutes = table->sheet->minutes;

      if (minutes == NULL || !safeguard_office_table_is (table, "actions")
          || safeguard_office_find_column (table, "title") == NULL)
        continue;
      if (table->group == NULL)
        table->group = find_meeting_group (self, minutes->whole);
      drop_discussion (self, table);
      minutes->n_rows += table->rows->len;
    }
  safeguard_office_leave_out_minuted_copies (self);
  for (guint i = 0; i < self->sheets->len; i++)
    {
      const SafeguardOfficeSheet *sheet = self->sheets->pdata[i];

      if (sheet->minutes != NULL && sheet->minutes->whole == sheet)
        report_unread (self, sheet->minutes);
    }
}
