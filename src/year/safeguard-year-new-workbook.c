/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-answers-private.h"

#include "safeguard-workbook-writer-private.h"

/* The workbook with which an office begins: a sheet for each kind of record, with two lines of
 * example that agree with those of the other sheets. */

#define MOST_COLUMNS 20

/* A cell of example is a text; or "#12", a number; "£500", pounds; "@24/4", that day of the year
 * from April. "{}" in a text or a heading is the year: 2025-26. */
typedef struct
{
  const char *heading;
  const char *examples[2];
  const char *const *choices;
} Column;

typedef struct
{
  const char *name;
  Column columns[MOST_COLUMNS];
} Sheet;

#define CHOICES(...) ((const char *const[]){__VA_ARGS__, NULL})
#define COUNCIL "Children's Services"
#define FIRST "Executive"
#define SECOND "Quality and Performance Group"

static const char *const scale[] = {"1", "2", "3", "4", "5", NULL};
static const char *const held[] = {"Planned", "Held", "Cancelled", NULL};

static const Sheet sheets[] = {
    {"About",
     {{"Item", {"Partnership", "Year"}},
      {"Value", {"Example Safeguarding Children Partnership", "{}"}}}},
    {"Bodies",
     {{"Body", {FIRST, SECOND}},
      {"Risk limit", {"#15", "#12"}},
      {"Higher risks go to", {"lead safeguarding partners", FIRST}}}},
    {"Agencies",
     {{"Agency", {COUNCIL, "Police"}},
      {"Statutory partner", {"yes", "yes"}, CHOICES ("yes", "no")},
      {"Contribution last year", {"£80000", "£40000"}},
      {"Contribution agreed", {"£82000", "£41000"}}}},
    {"Meetings",
     {{"Meeting", {"M01", "M02"}},
      {"Body", {FIRST, FIRST}},
      {"Date", {"@24/4", "@19/3"}},
      {"State", {"Held", "Planned"}, held}}},
    {"Attendance",
     {{"Meeting", {"M01", "M01"}},
      {"Body", {FIRST, FIRST}},
      {"Date", {"@24/4", "@24/4"}},
      {"Agency", {COUNCIL, "Police"}},
      {"Present", {"Yes", "Deputy"}, CHOICES ("Yes", "Deputy", "Apologies", "No")}}},
    {"Actions",
     {{"Ref", {"A01", "A02"}},
      {"Action", {"Example: publish the business plan", "Example: agree a scorecard"}},
      {"From",
       {"Meeting", "Work plan"},
       CHOICES ("Meeting", "Review", "Audit", "Inspection", "Work plan")},
      {"Source", {"M01", "Business plan"}},
      {"Group", {FIRST, SECOND}},
      {"Priority", {"Neglect", "Voice of the child"}},
      {"Owner", {COUNCIL, "Police"}},
      {"Raised", {"@24/4", "@24/4"}},
      {"Due", {"@30/6", "@31/3"}},
      {"Finished", {"@20/6", NULL}},
      {"Status",
       {"Done", "In progress"},
       CHOICES ("Not started", "In progress", "Done", "No longer needed")}}},
    {"Decisions",
     {{"Ref", {"DE01", "DE02"}},
      {"Meeting", {"M01", "M01"}},
      {"Date", {"@24/4", "@24/4"}},
      {"Decision", {"Example: adopt the business plan", "Example: meet four times a year"}},
      {"Agreed by", {"All three partners", "All three partners"}},
      {"Review date", {NULL, "@19/3"}}}},
    {"Forward plan",
     {{"Meeting date", {"@24/4", "@19/3"}},
      {"Group", {FIRST, FIRST}},
      {"Item", {"Example: business plan", "Example: next year's budget"}},
      {"Brought by", {COUNCIL, "Police"}},
      {"For",
       {"Decision", "Discussion"},
       CHOICES ("Decision", "Information", "Assurance", "Discussion")}}},
    {"Risks",
     {{"Ref", {"R01", "R02"}},
      {"Risk", {"Example: too few agencies submit data", "Example: a post is vacant"}},
      {"Group", {SECOND, FIRST}},
      {"Owner", {"Police", COUNCIL}},
      {"Mitigation", {"Monthly reminder", "Temporary cover"}},
      {"Likelihood", {"#3", "#2"}, scale},
      {"Impact", {"#4", "#3"}, scale},
      {"Previous score", {"#9", "#8"}},
      {"Opened", {"@24/4", "@24/4"}},
      {"Last reviewed", {"@20/5", "@20/5"}},
      {"Closed", {NULL, "@30/6"}}}},
    {"Scorecard",
     {{"Ref", {"I01", "I02"}},
      {"Indicator", {"Example: referrals", "Example: missing children seen in time"}},
      {"Agency", {COUNCIL, "Police"}},
      {"Kind", {"Number", "Percent"}, CHOICES ("Number", "Number on the day", "Percent")},
      {"Better", {NULL, "Higher"}, CHOICES ("Higher", "Lower")},
      {"{} Q1", {"#720", "#81.5"}},
      {"{} Q2", {"#670", "#84"}},
      {"{} Q3", {"#690", "#83.5"}},
      {"{} Q4", {"#750", "#86"}}}},
    {"Audits",
     {{"Ref", {"AU1", "AU2"}},
      {"Theme", {"Example: neglect", "Example: section 11 returns"}},
      {"Kind",
       {"Multi-agency case audit", "Self-assessment"},
       CHOICES ("Multi-agency case audit", "Single-agency case audit", "Self-assessment")},
      {"Lead", {COUNCIL, "Police"}},
      {"Planned for", {"@15/4", "@28/2"}},
      {"Done on", {"@14/4", NULL}},
      {"Cases or returns asked", {"#12", "#10"}},
      {"Cases or returns received", {"#12", NULL}},
      {"Good or better", {"#7", NULL}},
      {"Report goes to", {FIRST, FIRST}},
      {"Report due", {"@24/4", "@19/3"}},
      {"Reported on", {"@24/4", NULL}}}},
    {"Training",
     {{"Ref", {"C01", "C02"}},
      {"Course", {"Example: working together", "Example: neglect"}},
      {"Date", {"@22/4", "@10/3"}},
      {"State", {"Held", "Planned"}, held},
      {"Places", {"#24", "#20"}},
      {"Booked", {"#22", "#8"}},
      {"Attended", {"#20", NULL}},
      {"Did not attend", {"#2", NULL}},
      {COUNCIL, {"#14", NULL}},
      {"Police", {"#6", NULL}},
      {"Confidence before (of 10)", {"#5.5", NULL}},
      {"Confidence after (of 10)", {"#8.5", NULL}},
      {"Asked after three months", {"#20", NULL}},
      {"Answered", {"#9", NULL}},
      {"Changed how they work", {"#6", NULL}}}},
    {"Disputes",
     {{"Ref", {"D1", "D2"}},
      {"Raised", {"@19/5", "@4/8"}},
      {"By", {"Police", COUNCIL}},
      {"With", {COUNCIL, "Police"}},
      {"About", {"Example: threshold for a referral", "Example: a strategy discussion"}},
      {"Stage reached", {"#2", "#1"}, scale},
      {"Resolved", {"@27/5", "@6/8"}},
      {"Outcome", {"Referral accepted", "Discussion held"}}}},
    {"Incidents",
     {{"Ref", {"Example 1", "Example 2"}},
      {"What", {"Serious harm", "Serious harm"}, CHOICES ("Death", "Serious harm")},
      {"Became known", {"@9/5", "@3/11"}},
      {"Notified", {"@12/5", "@6/11"}},
      {"Rapid review finished", {"@28/5", "@24/11"}},
      {"Decision",
       {"Local review", "No further review"},
       CHOICES ("Local review", "No further review")},
      {"Local review due", {"@28/11", NULL}},
      {"Published", {"@20/11", NULL}}}},
    {"Policies",
     {{"Policy", {"Example: threshold document", "Example: escalation policy"}},
      {"Group", {FIRST, SECOND}},
      {"Agreed", {"@24/4", "@24/4"}},
      {"Review due", {"@31/3", "@31/10"}},
      {"Reviewed", {NULL, "@20/10"}}}},
    {"Feedback",
     {{"Date", {"@10/6", "@14/10"}},
      {"Who was heard", {"Example: young people in care", "Example: parents"}},
      {"How", {"Workshop", "Survey"}},
      {"What they said", {"Plans are too long", "Meetings are hard to follow"}},
      {"What changed", {"A one-page plan", "A leaflet"}}}},
    {"Fund",
     {{"Date", {"@10/4", "@29/4"}},
      {"Kind",
       {"Contribution", "Spending"},
       CHOICES ("Balance brought forward", "Contribution", "Other income", "Spending")},
      {"Agency or supplier", {"Police", "Example: conference centre"}},
      {"For", {NULL, "Training"}},
      {"Amount", {"£41000", "£1240"}}}},
};

static char *
fill_in_year (const char *text, guint year)
{
  g_autofree char *name = g_strdup_printf ("%u-%02u", year, (year + 1) % 100);
  GString *filled = g_string_new (text);

  g_string_replace (filled, "{}", name, 0);

  return g_string_free (filled, FALSE);
}

static void
put_example (SafeguardWorkbookWriter *writer, const char *example, guint year)
{
  if (example == NULL)
    safeguard_workbook_put_text (writer, NULL);
  else if (*example == '#')
    safeguard_workbook_put_number (writer, g_ascii_strtod (example + 1, NULL),
                                   SAFEGUARD_SHOWN_PLAIN);
  else if (g_str_has_prefix (example, "£"))
    safeguard_workbook_put_number (writer, 100 * g_ascii_strtod (example + strlen ("£"), NULL),
                                   SAFEGUARD_SHOWN_PENCE);
  else if (*example == '@')
    {
      char *slash;
      guint day = (guint)g_ascii_strtoull (example + 1, &slash, 10);
      guint month = (guint)g_ascii_strtoull (slash + 1, NULL, 10);
      SafeguardDayNumber number = 0;

      safeguard_day_number_from_ymd (month < 4 ? year + 1 : year, month, day, &number);
      safeguard_workbook_put_day (writer, number);
    }
  else
    {
      g_autofree char *text = fill_in_year (example, year);

      safeguard_workbook_put_text (writer, text);
    }
}

static void
write_sheet (SafeguardWorkbookWriter *writer, const Sheet *sheet, guint year)
{
  SafeguardWorkbookHeading headings[MOST_COLUMNS + 1] = {{NULL}};
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < MOST_COLUMNS && sheet->columns[i].heading != NULL; i++)
    {
      const Column *column = &sheet->columns[i];
      gsize width = MAX (strlen (column->heading), 10);

      for (guint k = 0; k < G_N_ELEMENTS (column->examples); k++)
        if (column->examples[k] != NULL)
          width = MAX (width, strlen (column->examples[k]));
      g_ptr_array_add (names, fill_in_year (column->heading, year));
      headings[i] = (SafeguardWorkbookHeading){g_ptr_array_index (names, i), (double)width + 3};
    }
  safeguard_workbook_begin_sheet (writer, sheet->name, headings);
  for (guint i = 0; i < names->len; i++)
    if (sheet->columns[i].choices != NULL)
      safeguard_workbook_offer_choices (writer, i, sheet->columns[i].choices);
  for (guint row = 0; row < G_N_ELEMENTS (sheet->columns[0].examples); row++)
    {
      for (guint i = 0; i < names->len; i++)
        put_example (writer, sheet->columns[i].examples[row], year);
      safeguard_workbook_end_row (writer);
    }
}

GBytes *
safeguard_year_write_new_workbook (guint year, GError **error)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (error);

  if (writer == NULL)
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (sheets); i++)
    write_sheet (writer, &sheets[i], year);

  return safeguard_workbook_writer_finish (writer, error);
}
