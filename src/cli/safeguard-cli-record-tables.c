/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-record-tables-private.h"

#include "safeguard-cli-change-private.h"
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-record-private.h"
#include "safeguard-cli-stored-private.h"
#include "safeguard-cli-year-private.h"
#include "safeguard-cli-deadline-private.h"

#define CHECKLIST "checklist"

static struct
{
  gboolean checklist, tables, csv;
  char *table;
} options;

/* The checklist, and then the record's tables. */
static GPtrArray *tables;

const GOptionEntry safeguard_cli_record_tables_options[] = {
    {"checklist", 0, 0, G_OPTION_ARG_NONE, &options.checklist,
     "list every step of a stored record's process", NULL},
    {"tables", 0, 0, G_OPTION_ARG_NONE, &options.tables, "show a stored record's tables", NULL},
    {"table", 0, 0, G_OPTION_ARG_STRING, &options.table, "show one of those tables", "ID"},
    {"csv", 0, 0, G_OPTION_ARG_NONE, &options.csv,
     "print the checklist, a table or a folder's list as CSV", NULL},
    {NULL},
};

gboolean
safeguard_cli_wants_record_tables (void)
{
  return options.checklist || options.tables || options.csv || options.table != NULL;
}

GPtrArray *
safeguard_cli_peek_record_tables (void)
{
  return tables;
}

static gboolean
is_checklist (SafeguardTable *table)
{
  return g_str_equal (safeguard_table_get_id (table), CHECKLIST);
}

static gboolean
has_id (gconstpointer table, gconstpointer id)
{
  return g_strcmp0 (safeguard_table_get_id ((SafeguardTable *)table), id) == 0;
}

static gboolean
is_chosen (SafeguardTable *table)
{
  return has_id (table, options.table)
         || (is_checklist (table) ? options.checklist : options.tables);
}

/* --- for people */

/* (transfer full) (nullable) */
static char *
format_date (SafeguardTable *checklist, guint row, const char *id)
{
  guint column = (guint)safeguard_table_find_column (checklist, id);
  g_autofree char *text = safeguard_table_format_cell (checklist, row, column);

  return *text != '\0' ? g_steal_pointer (&text) : NULL;
}

/* (transfer full) (nullable) */
static char *
describe_date (SafeguardTable *checklist, guint row)
{
  char *done = format_date (checklist, row, "done");

  if (done != NULL)
    return done;

  g_autofree char *due = format_date (checklist, row, "due");
  guint suggested = (guint)safeguard_table_find_column (checklist, "suggested");

  if (due == NULL)
    return NULL;

  return g_strconcat (safeguard_table_get_number (checklist, row, suggested) > 0 ? "suggested for "
                                                                                 : "due by ",
                      due, NULL);
}

static void
print_item (SafeguardTable *checklist, guint row, GHashTable *numbers, SafeguardPage *page)
{
  const char *state = safeguard_cli_get_cell (checklist, row, "state");
  const char *who = safeguard_cli_get_cell (checklist, row, "who");
  g_autofree char *label = g_strdelimit (g_strdup_printf ("  %-13s", state), "-", ' ');
  g_autofree char *date = describe_date (checklist, row);
  const char *ended_because = safeguard_cli_get_cell (checklist, row, "ended_because");
  const char *wording = g_str_equal (state, "done") ? "done_label" : "to_do_label";
  g_autoptr (GString) text = g_string_new (safeguard_cli_get_cell (checklist, row, wording));
  gboolean is_overdue = g_str_equal (state, "overdue");
  gboolean is_open = is_overdue || g_str_equal (state, "due");
  guint number
      = safeguard_cli_get_task_number (numbers, safeguard_cli_get_cell (checklist, row, "id"));
  g_autofree char *prefix = number > 0 ? g_strdup_printf ("[%u] ", number) : g_strdup ("");

  g_string_prepend (text, prefix);
  if (!is_open)
    who = NULL;
  if (who != NULL || date != NULL)
    g_string_append_printf (text, " (%s%s%s)", who != NULL ? who : "",
                            who != NULL && date != NULL ? ", " : "", date != NULL ? date : "");
  if (ended_because != NULL)
    g_string_append_printf (text, " - %s", ended_because);
  safeguard_page_paragraph (page,
                            is_overdue ? SAFEGUARD_TONE_STRONG
                            : is_open  ? SAFEGUARD_TONE_PLAIN
                                       : SAFEGUARD_TONE_FAINT,
                            label, text->str);
}

static void
print_checklist (SafeguardTable *checklist, JsonObject *answer, SafeguardPage *page)
{
  g_autoptr (GHashTable) numbers = safeguard_json_boolean (answer, "is_fed")
                                       ? g_hash_table_new (g_str_hash, g_str_equal)
                                       : safeguard_cli_index_tasks (answer);
  const char *heading = NULL;
  gboolean has_section = FALSE;

  if (safeguard_table_get_n_rows (checklist) == 0)
    safeguard_page_heading (page, "This record has no checklist.");
  for (guint row = 0; row < safeguard_table_get_n_rows (checklist); row++)
    {
      const char *section = safeguard_cli_get_cell (checklist, row, "section");

      has_section |= section != NULL;
      if (section == NULL)
        section = has_section ? "Other steps" : "Checklist";
      if (g_strcmp0 (section, heading) != 0)
        safeguard_page_heading (page, section);
      heading = section;
      print_item (checklist, row, numbers, page);
    }
}

static void
print_tables (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < tables->len; i++)
    {
      SafeguardTable *table = tables->pdata[i];

      if (!is_chosen (table))
        continue;
      if (is_checklist (table))
        {
          print_checklist (table, answer, page);
          continue;
        }

      g_autofree char *heading = g_strdup_printf (
          "%s (--table %s)", safeguard_table_get_title (table), safeguard_table_get_id (table));

      safeguard_page_heading (page, options.tables ? heading : safeguard_table_get_title (table));
      safeguard_cli_print_table_rows (command, table, page);
    }
  if (options.tables && tables->len == 1)
    safeguard_page_heading (page, "This record has no tables.");
}

static void
print_text (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  const char *caveat = safeguard_json_text (summary, "caveat");

  /* If a child is in danger, the whole summary has been printed. */
  if (page->summarised)
    {
      print_tables (command, answer, page);
      return;
    }
  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_json_text (summary, "headline"));
  safeguard_cli_print_notices (summary, "safety_notices", page);
  print_tables (command, answer, page);
  if (caveat != NULL || safeguard_json_length (summary, "other_notices") > 0)
    safeguard_page_break (page);
  safeguard_cli_print_notices (summary, "other_notices", page);
  if (caveat != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", caveat);
}

/* --- for programs */

void
safeguard_cli_print_danger_on_stderr (JsonObject *answer)
{
  SafeguardPage page;

  if (!safeguard_json_boolean (safeguard_json_object (answer, "summary"), "danger"))
    return;
  safeguard_page_open (&page, stderr);
  safeguard_cli_print_summary (answer, &page);
  safeguard_page_close (&page, stderr);
}

/* Danger must be seen even when the output goes to a file. */
static int
print_csv (JsonObject *answer)
{
  guint position = 0;

  safeguard_cli_print_danger_on_stderr (answer);
  while (!is_chosen (tables->pdata[position]))
    position++;

  g_autofree char *text = safeguard_table_to_csv (tables->pdata[position]);

  return safeguard_cli_print_csv (text);
}

/* Adds the members that the request `record-evaluate` would. */
static gboolean
add_to_json (JsonObject *answer, GError **error)
{
  g_autoptr (JsonArray) list = json_array_new ();

  for (guint i = 0; i < tables->len; i++)
    {
      if (!is_chosen (tables->pdata[i]))
        continue;

      g_autofree char *text = safeguard_table_to_json (tables->pdata[i], error);
      g_autoptr (JsonNode) table = text != NULL ? json_from_string (text, error) : NULL;

      if (table == NULL)
        return FALSE;
      if (is_checklist (tables->pdata[i]))
        json_object_set_member (answer, CHECKLIST,
                                json_object_dup_member (json_node_get_object (table), "rows"));
      else
        json_array_add_element (list, g_steal_pointer (&table));
    }
  if (options.tables || json_array_get_length (list) > 0)
    json_object_set_array_member (answer, "tables", g_steal_pointer (&list));

  return TRUE;
}

/* --- the command */

/* The problem and the fix, or NULL. */
static const char *
find_misuse (SafeguardCommand *command)
{
  if (safeguard_cli_wants_events ())
    return "--events cannot be used with --checklist, --tables, --table or --csv\nRun the command "
           "with --events separately.";
  if (options.csv && command->json)
    return "--csv and --json cannot be used together\nRemove one of them.";
  if (safeguard_cli_get_list_owner () != NULL
      && (options.checklist || options.tables || options.table != NULL))
    return "--owner cannot be used with --checklist, --tables or --table\nRemove one of them.";
  if (safeguard_command_shows_many (command))
    return options.checklist || options.tables || options.table != NULL
               ? "--checklist, --tables and --table are for one record\nGive one file, or use "
                 "--csv "
                 "alone for everything that is due."
               : NULL;
  if (options.csv && (options.tables || options.checklist == (options.table != NULL)))
    return "--csv prints one table\nGive either --checklist or --table ID. To see the ids, use "
           "--tables without --csv.";
  if (command->year != NULL)
    return "--year cannot be used with the checklist or the tables\nGive a date in that year with "
           "--at instead.";
  if (!safeguard_command_take_stored (command))
    return "only a stored record has a checklist and tables\nGive one file that was made by "
           "'safeguard new' or the Area API, and check that it can be read.";

  return NULL;
}

static int
reject_table (SafeguardCommand *command)
{
  g_autoptr (GString) ids = g_string_new (NULL);

  for (guint i = 0; i < tables->len; i++)
    g_string_append_printf (ids, "%s%s", i > 0 ? ", " : "",
                            safeguard_table_get_id (tables->pdata[i]));

  return safeguard_command_misuse (
      command, "the record has no table with the id given in --table\nChoose from: %s.", ids->str);
}

static int
show (SafeguardCommand *command)
{
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  if (command->verb == &safeguard_cli_show && options.checklist
      && safeguard_cli_can_number_tasks (command))
    safeguard_json_add_boolean (request, "with-checklist", TRUE);

  g_autoptr (JsonNode) node = safeguard_command_answer (command, request, command->rest[0]);
  JsonObject *answer = json_node_get_object (node);
  g_autoptr (GError) error = NULL;

  if (json_object_has_member (answer, "error"))
    return safeguard_command_print (command, node, NULL);
  if (options.table != NULL
      && !g_ptr_array_find_with_equal_func (tables, options.table, has_id, NULL))
    return reject_table (command);
  if (options.csv)
    return print_csv (answer);
  if (command->json && !add_to_json (answer, &error))
    return safeguard_command_refuse (command, error);

  return safeguard_command_print (command, node, print_text);
}

int
safeguard_command_show_record_tables (SafeguardCommand *command)
{
  const char *misuse = find_misuse (command);

  if (misuse != NULL)
    return safeguard_command_misuse (command, "%s", misuse);
  if (safeguard_command_shows_many (command))
    return safeguard_command_show_many (command, TRUE);
  if (!safeguard_cli_check_answers (command))
    return SAFEGUARD_EXIT_MISUSED;
  safeguard_cli_speak_for_now (command);
  command->prints_file = options.csv;
  tables = g_ptr_array_new_with_free_func (g_object_unref);

  int status = show (command);

  g_clear_pointer (&tables, g_ptr_array_unref);

  return status;
}
