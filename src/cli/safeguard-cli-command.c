/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-year-subjects-private.h"
#include "safeguard-whole-number-private.h"

/* One option of the command line: which verbs take it, and where in the command its value goes. */
typedef struct
{
  guint takes;
  struct
  {
    const char *name;
    char letter;
    GOptionArg kind;
    gsize offset;
    const char *text;
    const char *value;
  } entry;
} Option;

static const Option options[] = {
    {SAFEGUARD_TAKES_POLICY,
     {"policy", 'p', G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, policy),
      "whose arrangements", "AREA"}},
    {SAFEGUARD_TAKES_ON,
     {"lapsed", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, lapsed),
      "let arrangements that have run out answer a program too, as they answer people", NULL}},
    {SAFEGUARD_TAKES_ON,
     {"model", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, model),
      "use the model's suggestions with --json too (implies --lapsed)", NULL}},
    {SAFEGUARD_TAKES_ON,
     {"no-model", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, no_model),
      "do not suggest a rule where the area's own is not included", NULL}},
    {SAFEGUARD_TAKES_ON,
     {"on", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, on),
      "which editions are in force (default: the day of what is judged, else of --at, else today)",
      "DATE"}},
    {SAFEGUARD_TAKES_AT,
     {"at", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, at),
      "the moment that the answer speaks for; without it no clock has a state", "TIME"}},
    {SAFEGUARD_TAKES_KNOWN_ON,
     {"known-on", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, known_on),
      "leave out what was published later", "DATE"}},
    {0,
     {"packs", 0, G_OPTION_ARG_FILENAME_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, packs),
      "further packs, a file or a folder; may be repeated", "PATH"}},
    {0,
     {"packs-version", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, packs_version),
      "the published packs of this version, and no newer ones", "VERSION"}},
    {0,
     {"require-signed", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, require_signed),
      "read a pack from a file, however it is given, only if signed with a --key", NULL}},
    {0,
     {"key", 0, G_OPTION_ARG_FILENAME_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, keys),
      "a key: the public one of who may sign packs (may be repeated)", "FILE"}},
    {0,
     {"json", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, json), "answer in JSON",
      NULL}},
    {SAFEGUARD_TAKES_EXPLAIN,
     {"explain", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, explain),
      "why, why not, and dates day by day", NULL}},
    {SAFEGUARD_TAKES_CLOCK,
     {"clock", 'c', G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, clock),
      "which timescale", "ID"}},
    {SAFEGUARD_TAKES_CLOCK,
     {"from", 'f', G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, from),
      "when its start event happened", "DATE-OR-TIME"}},
    {SAFEGUARD_TAKES_CLOCK,
     {"event", 'e', G_OPTION_ARG_STRING_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, events),
      "when another event happened; may be repeated", "ID=DATE"}},
    {SAFEGUARD_TAKES_CLOCK,
     {"readings", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, readings),
      "each reading of the document, saying which binds", NULL}},
    {SAFEGUARD_TAKES_WINDOW,
     {"from", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, from),
      "the first day of the window", "DATE"}},
    {SAFEGUARD_TAKES_WINDOW,
     {"to", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, to),
      "the last day of the window", "DATE"}},
    {SAFEGUARD_TAKES_ICS,
     {"ics", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, ics),
      "as an iCalendar file, with alarms", NULL}},
    {SAFEGUARD_TAKES_SVG,
     {"svg", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, svg),
      "the answer as a picture too, written into a file", "FILE"}},
    {SAFEGUARD_TAKES_HOLIDAYS,
     {"holidays", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, holidays),
      "the bank holidays that were announced", "FILE"}},
    {SAFEGUARD_TAKES_SCORE,
     {"score", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, score),
      "the score of a risk", "N"}},
    {SAFEGUARD_TAKES_YEAR,
     {"year", 'y', G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, year),
      "the financial year, from April to March, such as 2017-18", "YEAR"}},
    {SAFEGUARD_TAKES_AGAINST,
     {"against", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, against),
      "the financial year to compare it with", "YEAR"}},
    {SAFEGUARD_TAKES_AGAINST,
     {"total", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, total),
      "a new total to divide by the same shares, such as £250,000", "POUNDS"}},
    {SAFEGUARD_TAKES_FORMAT,
     {"format", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, format),
      "hledger, ledger or beancount", "FORMAT"}},
    {SAFEGUARD_TAKES_MAPPING,
     {"mapping", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, mapping),
      "how the extract is read", "FILE"}},
    {SAFEGUARD_TAKES_FUND,
     {"fund", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, fund),
      "what happened to the fund so far", "FILE"}},
    {SAFEGUARD_TAKES_FUND,
     {"append", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, append),
      "as --fund, and the answer is written into it, whole or not at all", "FILE"}},
    {SAFEGUARD_TAKES_MEETING,
     {"meeting", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, meeting),
      "the meeting that decided, or its vote", "FILE"}},
    {SAFEGUARD_TAKES_SECTION,
     {"section", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, section),
      "only this part of what it says", "NAME"}},
    {SAFEGUARD_TAKES_SECTION,
     {"of", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, of),
      "only what an agency, a body or a seat is there to do", "WHO"}},
    {SAFEGUARD_TAKES_DECIDES,
     {"decides", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, decides),
      "who decides, signs or publishes this", "MATTER"}},
    {SAFEGUARD_TAKES_DECIDES,
     {"format", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, format),
      "html: a page to print, of each body", "html"}},
    {SAFEGUARD_TAKES_SECOND_DAY,
     {"to", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, to),
      "the other day, of one area on two days", "DATE"}},
    {SAFEGUARD_TAKES_SINCE,
     {"since", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, since),
      "a day, or a version of the packs (default: the release before)", "DAY"}},
    {SAFEGUARD_TAKES_RELEASE_NOTE,
     {"release-note", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, release_note),
      "as a note in Markdown", NULL}},
    {SAFEGUARD_TAKES_FACTS,
     {"facts", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, facts),
      "a case, a list of cases, or one a line", "FILE"}},
    {SAFEGUARD_TAKES_FACTS,
     {"as", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, as),
      "what the cases are, where they do not show it: assess, incident, vote, ...", "KIND"}},
    {SAFEGUARD_TAKES_GROUP,
     {"group", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, group),
      "the key that groups the cases", "KEY"}},
    {SAFEGUARD_TAKES_GROUP,
     {"threshold", 0, G_OPTION_ARG_INT, G_STRUCT_OFFSET (SafeguardCommand, threshold),
      "the least number that is shown (default: 5)", "N"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"measures", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, measures),
      "what is counted over all children, as it is published", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"activity", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, activity),
      "referrals, plans and children by age and category, beside last year's", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"period", 0, G_OPTION_ARG_STRING_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, periods),
      "count \"2024-25 Q3\", 2024-25 or rolling; several stand side by side", "PERIOD"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"rolling", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, rolling),
      "count the last 12 months", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"population", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, population),
      "the children of the area, for rates (default: as published)", "N"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"overdue", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, overdue),
      "every child for whom something is overdue, or due within ten working days", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"children", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, children),
      "what was owed to each child, as JSON, a child a line", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"csv", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, csv),
      "for a spreadsheet: the children, or the --measures, or the --activity", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"publish", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, publish),
      "the measures without numbers from 1 to 5, and without what would tell them", NULL}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"threshold", 0, G_OPTION_ARG_INT, G_STRUCT_OFFSET (SafeguardCommand, threshold),
      "the least number that --publish shows (default: 6)", "N"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"list", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, list),
      "every child whom a measure counts, the latest first", "MEASURE"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"output", 'o', G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, output),
      "a workbook too: the measures, and the children behind each", "FILE.xlsx"}},
    {SAFEGUARD_TAKES_CASELOAD,
     {"by", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, by),
      "the measures for each team, ethnicity or whatever the column holds", "COLUMN"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"on", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, on),
      "as things stood at the end of this day (default: today)", "DAY"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"owner", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, owner),
      "only what is this agency's", "AGENCY"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"group", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, group),
      "only what is this group's", "GROUP"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"agenda", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, agenda),
      "what waits for the next meeting of this group", "GROUP"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"csv", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, csv),
      "one table for a spreadsheet (default: --late)", NULL}},
    {SAFEGUARD_TAKES_OFFICE,
     {"output", 'o', G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, output),
      "a page (.html), a workbook (.xlsx), or a folder with a page for each group", "PATH"}},
    {SAFEGUARD_TAKES_OFFICE,
     {"new", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, new_workbook),
      "write an empty workbook to keep the records in", "FILE.xlsx"}},
    {SAFEGUARD_TAKES_REPORT,
     {"on", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, on),
      "the day on which the report is made (default: today)", "DAY"}},
    {SAFEGUARD_TAKES_REPORT,
     {"returns", 0, G_OPTION_ARG_FILENAME_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, returns),
      "a return of the council, as for safeguard caseload; may be repeated", "FILE"}},
    {SAFEGUARD_TAKES_REPORT,
     {"missing", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, missing),
      "what is still owed, by whom, and when the report is due", NULL}},
    {SAFEGUARD_TAKES_REPORT,
     {"output", 'o', G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, output),
      "the public page (.html), the office's workbook (.xlsx), or a folder of CSV", "PATH"}},
    {SAFEGUARD_TAKES_TO_CHECK,
     {"to-check", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, to_check),
      "what answers rest on that nobody has read, or not for a year", NULL}},
    {SAFEGUARD_TAKES_TO_CHECK,
     {"on", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, on),
      "with --to-check: the answers of which day (default: today)", "DATE"}},
    {SAFEGUARD_TAKES_TO_CHECK,
     {"explain", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, explain),
      "with --to-check: every document, and each rule", NULL}},
    {SAFEGUARD_TAKES_CHILD,
     {"child", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, child),
      "one child of a council's own files", "ID"}},
    {SAFEGUARD_TAKES_PROFILE,
     {"profile", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, profile),
      "how much each complaint matters: author, release, or a file", "NAME|FILE"}},
    {SAFEGUARD_TAKES_PROFILE,
     {"explain", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, code),
      "what the code of a complaint or a finding means, and what to do", "CODE"}},
    {SAFEGUARD_TAKES_STARTER,
     {"name", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, name),
      "what people call the partnership", "NAME"}},
    {SAFEGUARD_TAKES_STARTER,
     {"from", 0, G_OPTION_ARG_STRING, G_STRUCT_OFFSET (SafeguardCommand, from),
      "the first day in force, or its month (default: today)", "DATE"}},
    {SAFEGUARD_TAKES_STARTER,
     {"output", 'o', G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, output),
      "write the pack to a file", "FILE"}},
    {SAFEGUARD_TAKES_STARTER,
     {"model", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, model),
      "without a terminal, write a short file that adopts the model", NULL}},
    {SAFEGUARD_TAKES_STARTER,
     {"full", 0, G_OPTION_ARG_NONE, G_STRUCT_OFFSET (SafeguardCommand, full),
      "ask about a whole document, instead of starting from the model", NULL}},
    {SAFEGUARD_TAKES_STARTER,
     {"recipe", 0, G_OPTION_ARG_STRING_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, recipes),
      "a rule to begin with: quorum-and-chair, timed-ladder, stricter-limit or flat-grant",
      "NAME"}},
    {SAFEGUARD_TAKES_STARTER,
     {"answer", 0, G_OPTION_ARG_STRING_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, answers),
      "a number for a recipe, such as members=5", "WHAT=N"}},
    {SAFEGUARD_TAKES_STARTER,
     {"answers", 0, G_OPTION_ARG_FILENAME, G_STRUCT_OFFSET (SafeguardCommand, answers_file),
      "answers to the questions, as a run keeps them", "FILE"}},
    {0,
     {G_OPTION_REMAINING, 0, G_OPTION_ARG_FILENAME_ARRAY, G_STRUCT_OFFSET (SafeguardCommand, rest),
      NULL, NULL}},
};

/* The options of commands that read notes. */
static void
add_note_options (SafeguardCommand *self, gboolean all, GArray *entries)
{
  const GOptionEntry role
      = {"as",
         0,
         0,
         G_OPTION_ARG_STRING,
         &self->as,
         "who asks: teacher, nurse, professional, police-officer, social-worker, parent or public",
         "ROLE"};
  const GOptionEntry answers[]
      = {{"confirm", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->confirmed,
          "confirm a fact that the note suggests; may be repeated", "FACT"},
         {"reject", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->rejected,
          "reject a fact that the note suggests; may be repeated", "FACT"}};

  if (self->verb->takes_role)
    g_array_append_val (entries, role);
  if (all || self->verb->takes_answers)
    g_array_append_vals (entries, answers, G_N_ELEMENTS (answers));
}

/* Every command that can write a file takes --force. */
static void
add_force (SafeguardCommand *self, guint takes, GArray *entries)
{
  const guint replaces = SAFEGUARD_TAKES_SVG | SAFEGUARD_TAKES_CASELOAD | SAFEGUARD_TAKES_OFFICE
                         | SAFEGUARD_TAKES_REPORT | SAFEGUARD_TAKES_STARTER;
  GOptionEntry entry = {.long_name = "force", .arg = G_OPTION_ARG_NONE, .arg_data = &self->force};

  if (self->verb->takes_force || (takes & replaces) != 0)
    entry.description = "replace a file even if it may contain someone's work, but never an input";
  else if ((takes & SAFEGUARD_TAKES_FUND) != 0)
    entry.description = "not needed, because --append keeps what the file contains";
  if (entry.description != NULL)
    g_array_append_val (entries, entry);
}

/* A verb whose keys are its subject reads no packs. */
static gboolean
is_beside_keys (SafeguardCommand *self, const GOptionEntry *entry)
{
  return self->verb->takes_key && entry->long_name != NULL
         && (entry->arg_data == &self->packs || entry->arg_data == &self->packs_version
             || entry->arg_data == &self->require_signed);
}

/* Each table of a year is asked for by its name; an agenda takes its group. */
static void
add_tables (SafeguardCommand *self, GArray *entries)
{
  const SafeguardYearSubject *subjects = safeguard_year_get_subjects ();

  for (guint i = 0; subjects[i].name != NULL; i++)
    {
      g_assert (i < SAFEGUARD_CLI_MOST_TABLES);

      GOptionEntry entry = {.long_name = subjects[i].name,
                            .arg = G_OPTION_ARG_NONE,
                            .arg_data = &self->tables[i],
                            .description = subjects[i].help};

      if (strcmp (subjects[i].name, "agenda") != 0)
        g_array_append_val (entries, entry);
    }
}

/* The options of all verbs that @takes some of; (transfer full), ends in an empty one. */
static GArray *
options_of (SafeguardCommand *self, guint takes)
{
  GArray *entries = g_array_new (TRUE, TRUE, sizeof (GOptionEntry));

  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    {
      GOptionEntry entry = {.long_name = options[i].entry.name,
                            .short_name = options[i].entry.letter,
                            .arg = options[i].entry.kind,
                            .arg_data = G_STRUCT_MEMBER_P (self, options[i].entry.offset),
                            .description = options[i].entry.text,
                            .arg_description = options[i].entry.value};

      if ((options[i].takes & ~takes) == 0 && !is_beside_keys (self, &entry))
        g_array_append_val (entries, entry);
    }
  if ((takes & SAFEGUARD_TAKES_OFFICE) != 0)
    add_tables (self, entries);
  add_force (self, takes, entries);
  add_note_options (self, takes == G_MAXUINT, entries);

  return entries;
}

static gboolean
has_option (GArray *entries, const char *name)
{
  for (guint i = 0; i < entries->len; i++)
    if (strcmp (g_array_index (entries, GOptionEntry, i).long_name, name) == 0)
      return TRUE;

  return FALSE;
}

/* The option of the verb that @name was most likely meant to be, or NULL; (transfer full) */
static char *
nearest_option (GArray *entries, const char *name)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < entries->len; i++)
    g_ptr_array_add (names, (char *)g_array_index (entries, GOptionEntry, i).long_name);
  g_ptr_array_add (names, (char *)"help");
  g_ptr_array_add (names, NULL);

  return g_strdup (safeguard_nearest (name, (const char *const *)names->pdata));
}

/* Says what is wrong with a command line that the parser refused with @error. */
static int
refuse_options (SafeguardCommand *self, GArray *entries, const GError *error)
{
  gboolean unknown = g_error_matches (error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION);
  const char *dashes = unknown ? strstr (error->message, "--") : NULL;
  g_autofree char *name = dashes != NULL ? g_strndup (dashes + 2, strcspn (dashes + 2, "=")) : NULL;

  if (error->domain == G_CONVERT_ERROR)
    return safeguard_command_misuse (self, "an argument is not in the encoding of this terminal: "
                                           "set LC_ALL to C.UTF-8, or to en_GB.UTF-8");
  if (name == NULL)
    return safeguard_command_misuse (self, "%s", error->message);

  g_autoptr (GArray) all = options_of (self, G_MAXUINT);
  g_autofree char *nearest = nearest_option (entries, name);
  if (has_option (all, name))
    return safeguard_command_misuse (self, "it does not take --%s", name);
  if (nearest != NULL)
    return safeguard_command_misuse (self, "there is no option --%s; did you mean --%s?", name,
                                     nearest);

  return safeguard_command_misuse (self, "there is no option --%s", name);
}

static gboolean
is_negative_number (const char *text)
{
  return text[0] == '-' && g_ascii_isdigit (text[1]);
}

/* "-7" is a number of days here; an option parser would take it for an option. */
static void
take_negative (SafeguardCommand *self, char **words)
{
  guint kept = 0;

  for (guint i = 0; words[i] != NULL; i++)
    if (i > 0 && self->negative == NULL && is_negative_number (words[i]))
      self->negative = words[i];
    else
      words[kept++] = words[i];
  words[kept] = NULL;
}

/* A key that nothing is held against would look like a check that was made. */
static gboolean
check_trust (SafeguardCommand *self, int *status)
{
  if (self->verb->takes_key)
    return TRUE;
  if (self->require_signed && self->keys == NULL)
    {
      *status = safeguard_command_misuse (self, "--require-signed takes a --key at least");
      return FALSE;
    }
  if (self->keys != NULL && !self->require_signed)
    {
      *status = safeguard_command_misuse (self, "--key goes with --require-signed");
      return FALSE;
    }

  return TRUE;
}

/* What the national rules answer by themselves; the rest is each area's own. */
static void
name_policy (SafeguardCommand *self)
{
  static const char *const verbs[]
      = {"assess",  "check", "decisions", "dispute", "duties", "incident",
         "journey", "may",   "review",    "who",     NULL};

  if (self->policy != NULL || !g_strv_contains (verbs, self->verb->name))
    return;

  self->policy = g_strdup ("england");
  self->national = TRUE;
}

/* "- baby not breathing", as lists are written: a blank behind the hyphen makes it no option. */
static void
take_bullets (char **words)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (words[i][0] == '-' && words[i][1] == ' ')
      memmove (words[i], words[i] + 2, strlen (words[i] + 2) + 1);
}

/* GOption reads an integer as digits only, so "--threshold 5.0" is passed to it as 5. */
static void
spell_threshold (char **words)
{
  for (guint i = 1; words[0] != NULL && words[i] != NULL && strcmp (words[i], "--") != 0; i++)
    {
      gboolean is_joined = g_str_has_prefix (words[i], "--threshold=");
      const char *value = is_joined ? strchr (words[i], '=') + 1 : words[i];
      gint64 number;

      if ((is_joined || strcmp (words[i - 1], "--threshold") == 0) && strpbrk (value, ".eE") != NULL
          && safeguard_whole_number_parse (value, 0, G_MAXINT, &number))
        {
          g_free (words[i]);
          words[i] = g_strdup_printf ("%s%d", is_joined ? "--threshold=" : "", (int)number);
        }
    }
}

gboolean
safeguard_command_parse (SafeguardCommand *self, char ***words, int *status)
{
  g_autoptr (GOptionContext) context = g_option_context_new (self->verb->arguments);
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_strconcat ("safeguard ", self->verb->name, NULL);
  g_autoptr (GArray) entries = options_of (self, self->verb->takes);
  GOptionGroup *group = g_option_group_new (NULL, NULL, NULL, NULL, NULL);

  g_option_group_add_entries (group, (const GOptionEntry *)entries->data);
  g_set_prgname (name);
  g_option_context_set_summary (context, self->verb->summary);
  g_option_context_set_description (context, self->verb->details);
  g_option_context_set_main_group (context, group);
  take_bullets (*words);
  spell_threshold (*words);
  if (self->verb->takes_negative)
    take_negative (self, *words);
  if (g_option_context_parse_strv (context, words, &error))
    {
      if (self->model && self->no_model)
        {
          *status = safeguard_command_misuse (self, "give --model or --no-model, not both");
          return FALSE;
        }
      name_policy (self);
      safeguard_command_take_days (self);
      if (self->fund == NULL)
        self->fund = g_strdup (self->append);
      return check_trust (self, status);
    }

  *status = refuse_options (self, entries, error);

  return FALSE;
}

void
safeguard_command_clear (SafeguardCommand *self)
{
  char **texts[]
      = {&self->policy,       &self->on,       &self->at,           &self->known_on, &self->to,
         &self->holidays,     &self->year,     &self->format,       &self->score,    &self->clock,
         &self->from,         &self->negative, &self->mapping,      &self->fund,     &self->meeting,
         &self->section,      &self->facts,    &self->as,           &self->group,    &self->name,
         &self->profile,      &self->output,   &self->code,         &self->of,       &self->append,
         &self->by,           &self->child,    &self->decides,      &self->svg,      &self->against,
         &self->total,        &self->list,     &self->population,   &self->owner,    &self->agenda,
         &self->new_workbook, &self->since,    &self->packs_version};
  char ***lists[]
      = {&self->returns, &self->packs,   &self->keys, &self->events,    &self->recipes,
         &self->answers, &self->periods, &self->rest, &self->confirmed, &self->rejected};

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    g_clear_pointer (texts[i], g_free);
  g_clear_pointer (&self->answers_file, g_free);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    g_clear_pointer (lists[i], g_strfreev);
  if (self->guesses != NULL)
    g_string_free (g_steal_pointer (&self->guesses), TRUE);
}

int
safeguard_command_misuse (SafeguardCommand *self, const char *format, ...)
{
  SafeguardPage page;
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_autofree char *valid = g_utf8_make_valid (message, -1);
  g_autofree char *first = g_strdup_printf ("safeguard %s: ", self->verb->name);
  g_autofree char *usage
      = g_strdup_printf ("safeguard %s [OPTIONS] %s", self->verb->name, self->verb->arguments);
  g_autofree char *more = g_strdup_printf ("safeguard %s --help", self->verb->name);

  safeguard_page_open (&page, stderr);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, first, valid);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "Usage: ", g_strchomp (usage));
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "More:  ", more);
  safeguard_page_close (&page, stderr);

  return SAFEGUARD_EXIT_MISUSED;
}

gboolean
safeguard_command_check_arguments (SafeguardCommand *self, guint least, guint most)
{
  guint n = self->rest != NULL ? g_strv_length (self->rest) : 0;
  guint given = n + (self->negative != NULL ? 1 : 0);

  if (given >= least && given <= most)
    return TRUE;
  if (given < least)
    {
      /* "[FILE]" may be left out only at a terminal. */
      g_auto (GStrv) parts = g_strsplit_set (self->verb->arguments, "[]", -1);
      g_autofree char *arguments = g_strjoinv ("", parts);

      safeguard_command_misuse (self, "%s is missing%s", arguments,
                                strcmp (arguments, "FILE") == 0 ? "; - reads standard input" : "");
    }
  else if (n == 0)
    safeguard_command_misuse (self, "it takes %s",
                              most == 0 ? "no arguments" : self->verb->arguments);
  else
    safeguard_command_misuse (self, "one argument too many: '%s'", self->rest[n - 1]);

  return FALSE;
}

gboolean
safeguard_command_check_policy (SafeguardCommand *self, guint least, guint most)
{
  if (!safeguard_command_check_arguments (self, least, most))
    return FALSE;
  if (self->policy == NULL)
    safeguard_command_misuse (self, "--policy is missing: whose arrangements are meant?");

  return self->policy != NULL;
}
