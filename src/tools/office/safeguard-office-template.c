/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Defines the sheets, columns and example rows of the blank workbook.
 *
 * If you change the text of an example, the workbooks that people already have will count it. It is
 * safe to add a column. */
#include "safeguard-office-template-private.h"

#include <string.h>

#define CHOICES(...) ((const char *const[]){__VA_ARGS__, NULL})
#define COUNCIL "Children's Services"
#define FIRST "Executive"
#define SECOND "Quality and Performance Group"

static const char *const scale[] = {"1", "2", "3", "4", "5", NULL};
static const char *const marks[] = {"Yes", "Deputy", "Apologies", "No", NULL};
static const char *const held[] = {"Planned", "Held", "Cancelled", NULL};

static const SafeguardTemplateSheet sheets[] = {
    {"About",
     {{"Item", {"Partnership", "Year"}},
      {"Value", {"Example Safeguarding Children Partnership", "{}"}}}},
    {"Bodies",
     {{"Body", {"Example: " FIRST, "Example: " SECOND}},
      {"Risk limit", {"#15", "#12"}},
      {"Higher risks go to", {"lead safeguarding partners", FIRST}}}},
    {"Agencies",
     {{"Agency", {"Example: " COUNCIL, "Example: Police"}},
      {"Statutory partner", {"yes", "yes"}, CHOICES ("yes", "no")},
      {"Contribution last year", {"£80000", "£40000"}},
      {"Contribution agreed", {"£82000", "£41000"}}}},
    {"Meetings",
     {{"Meeting", {"Example M01", "Example M02"}},
      {"Body", {FIRST, FIRST}},
      {"Date", {"@24/4", "@19/3"}},
      {"State", {"Held", "Planned"}, held}}},
    {"Attendance",
     {{"Agency", {"Example: " COUNCIL, "Example: Police"}},
      {"Body", {FIRST, FIRST}},
      {"@24/4", {"Yes", "Deputy"}, marks},
      {"@17/7", {"Apologies", "Yes"}, marks},
      {"@20/11", {NULL, NULL}, marks},
      {"@19/3", {NULL, NULL}, marks}},
     .is_grid = TRUE},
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
       CHOICES ("Not started", "In progress", "Done", "No longer needed")},
      {"Update", {"It is on the website", "A draft is with partners for comment"}}}},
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
      {"Rapid review meeting", {"@22/5", "@18/11"}},
      {"Rapid review due", {NULL, NULL}},
      {"Rapid review sent", {"@28/5", "@24/11"}},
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
      {"Agency or supplier", {"Example: Police", "Example: conference centre"}},
      {"For", {NULL, "Training"}},
      {"Amount", {"£41000", "£1240"}}}},
    {NULL},
};

/* Groups are not here, because people may have kept those rows on purpose. */
static const SafeguardTemplateSheet unmarked_sheets[] = {
    {"Agencies",
     {{"Agency", {COUNCIL, "Police"}},
      {"Statutory partner", {"yes", "yes"}},
      {"Contribution last year", {"£80000", "£40000"}},
      {"Contribution agreed", {"£82000", "£41000"}}}},
    {"Meetings",
     {{"Meeting", {"M01", "M02"}},
      {"Body", {FIRST, FIRST}},
      {"Date", {"@24/4", "@19/3"}},
      {"State", {"Held", "Planned"}}}},
    {"Attendance",
     {{"Meeting", {"M01", "M01"}},
      {"Body", {FIRST, FIRST}},
      {"Date", {"@24/4", "@24/4"}},
      {"Agency", {COUNCIL, "Police"}},
      {"Present", {"Yes", "Deputy"}}}},
    {"Fund",
     {{"Date", {"@10/4"}},
      {"Kind", {"Contribution"}},
      {"Agency or supplier", {"Police"}},
      {"For"},
      {"Amount", {"£41000"}}}},
    {NULL},
};

const SafeguardTemplateSheet *
safeguard_template_get_unmarked_sheets (void)
{
  return unmarked_sheets;
}

const SafeguardTemplateSheet *
safeguard_template_get_sheets (void)
{
  return sheets;
}

SafeguardDayNumber
safeguard_template_read_date (const char *cell, guint financial_year)
{
  if (*cell != '@')
    return 0;

  char *slash;
  guint day = (guint)g_ascii_strtoull (cell + 1, &slash, 10);
  guint month = (guint)g_ascii_strtoull (slash + 1, NULL, 10);
  SafeguardDayNumber date = 0;

  safeguard_day_number_from_ymd (month < 4 ? financial_year + 1 : financial_year, month, day,
                                 &date);

  return date;
}

gboolean
safeguard_template_read_number (const char *cell, double *number)
{
  if (*cell != '#' && !g_str_has_prefix (cell, "£"))
    return FALSE;
  *number = g_ascii_strtod (g_utf8_next_char (cell), NULL);

  return TRUE;
}
