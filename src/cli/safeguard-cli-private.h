/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <safeguard/safeguard.h>

#include "safeguard-cli-page-private.h"
#include "safeguard-json-private.h"

/* Exit status; 0 is an answer, whatever it says. */
#define SAFEGUARD_EXIT_ANSWERED 0
#define SAFEGUARD_EXIT_REFUSED 1
#define SAFEGUARD_EXIT_MISUSED 2

/* No number that --threshold could mean. */
#define SAFEGUARD_NO_THRESHOLD G_MININT

/* For so many tables of a year a command has room. */
#define SAFEGUARD_CLI_MOST_TABLES 32

typedef struct _SafeguardCommand SafeguardCommand;

/* What a verb takes beside --packs and --json: an option that it would not heed, it refuses. */
typedef enum
{
  SAFEGUARD_TAKES_POLICY = 1 << 0,
  SAFEGUARD_TAKES_ON = 1 << 1,
  SAFEGUARD_TAKES_AT = 1 << 2,
  SAFEGUARD_TAKES_KNOWN_ON = 1 << 3,
  SAFEGUARD_TAKES_EXPLAIN = 1 << 4,
  SAFEGUARD_TAKES_CLOCK = 1 << 5,  /* --clock and what goes with it */
  SAFEGUARD_TAKES_WINDOW = 1 << 6, /* --from and --to */
  SAFEGUARD_TAKES_ICS = 1 << 7,
  SAFEGUARD_TAKES_HOLIDAYS = 1 << 8,
  SAFEGUARD_TAKES_SCORE = 1 << 9,
  SAFEGUARD_TAKES_YEAR = 1 << 10,
  SAFEGUARD_TAKES_FORMAT = 1 << 11,
  SAFEGUARD_TAKES_MAPPING = 1 << 12,
  SAFEGUARD_TAKES_FUND = 1 << 13,
  SAFEGUARD_TAKES_MEETING = 1 << 14,
  SAFEGUARD_TAKES_SECTION = 1 << 15,
  SAFEGUARD_TAKES_SVG = 1 << 18,
  SAFEGUARD_TAKES_SECOND_DAY = 1 << 20,
  SAFEGUARD_TAKES_RELEASE_NOTE = 1 << 21,
  SAFEGUARD_TAKES_FACTS = 1 << 22,
  SAFEGUARD_TAKES_TO_CHECK = 1 << 30,
  SAFEGUARD_TAKES_GROUP = 1 << 23,    /* --group and --threshold */
  SAFEGUARD_TAKES_CASELOAD = 1 << 25, /* --measures, --overdue, --by, ... */
  SAFEGUARD_TAKES_CHILD = 1 << 26,
  SAFEGUARD_TAKES_SINCE = 1 << 29,
  SAFEGUARD_TAKES_PROFILE = 1 << 16, /* --profile, and --explain with a code */
  SAFEGUARD_TAKES_STARTER = 1 << 17, /* --name, --from, --output, --recipe, --answer(s) */
  SAFEGUARD_TAKES_AGAINST = 1 << 19, /* --against, a year, and --total */
  SAFEGUARD_TAKES_DECIDES = 1 << 24, /* --decides, and --format of a page */
  SAFEGUARD_TAKES_OFFICE = 1 << 27,  /* --owner, --agenda, --new, and an option for each table */
  SAFEGUARD_TAKES_REPORT = 1 << 28,  /* --missing, and --on and --output of a yearly report */
  SAFEGUARD_TAKES_CASE = SAFEGUARD_TAKES_POLICY | SAFEGUARD_TAKES_ON | SAFEGUARD_TAKES_AT
                         | SAFEGUARD_TAKES_KNOWN_ON | SAFEGUARD_TAKES_EXPLAIN,
} SafeguardTakes;

/* One verb of the command line. */
typedef struct
{
  const char *name; /* as typed: "policy show" */
  const char *ask;  /* the door's name of it */
  const char *arguments;
  const char *summary;
  const char *details; /* what FILE holds, and examples */
  SafeguardTakes takes;
  gboolean takes_negative; /* -7 is an argument */
  gboolean long_work;      /* its progress is shown on a terminal */
  gboolean takes_key;      /* --key is its own */
  gboolean takes_role;     /* --as says who asks */
  gboolean takes_answers;  /* --confirm and --reject answer what a note suggests */
  gboolean takes_force;    /* it writes a file that no option names */
  int (*run) (SafeguardCommand *command);
} SafeguardCliVerb;

/* One command line, read. */
struct _SafeguardCommand
{
  const SafeguardCliVerb *verb;
  char *policy;
  char *on;
  char *at;
  char *known_on;
  char **packs;
  char *packs_version;
  const char *answered_by; /* the "packs_version" of what was printed, interned; or NULL */
  gboolean has_told_pin;   /* that older packs are pinned */
  char **keys;
  char *clock;
  char *from;
  char *to;
  char *since;
  char *holidays;
  char *score;
  char *year;
  char *against;
  char *total;
  char **recipes;
  char **answers;
  char *answers_file;
  char *format;
  char *mapping;
  char *fund;
  char *append; /* the file of the fund that the answer is written into, and not printed */
  char *svg;    /* the file of the picture */
  char *meeting;
  char *section;
  char *of;
  char *decides;
  char *profile;
  char *code;
  char *name;
  char *output;
  char **events;
  char **rest;
  char *negative; /* an argument such as -7 */
  gboolean json;
  gboolean force;
  gboolean lapsed, model, no_model, full;
  gboolean national; /* no area was named, and the verb needs none */
  gboolean explain;
  gboolean at_is_default; /* --at was not given, and `at` is the current time */
  gboolean first_screen;  /* no more of a ruling is printed */
  gboolean readings;
  gboolean ics;
  char *facts;
  char *group;
  char *as;
  char **confirmed;
  char **rejected;
  int threshold; /* SAFEGUARD_NO_THRESHOLD: none was given */
  gboolean release_note;
  gboolean measures;
  gboolean activity;
  gboolean rolling;
  char **periods;
  char *population;
  gboolean overdue;
  gboolean children;
  gboolean csv;
  gboolean publish;
  char *by;
  char *list; /* the measure whose children are */
  char *child;
  char *owner;
  char *agenda;
  char *new_workbook;
  gboolean tables[SAFEGUARD_CLI_MOST_TABLES]; /* in the order of the subjects of a year */
  gboolean missing;
  gboolean to_check;
  char **returns;
  gboolean require_signed;
  GString *guesses; /* which days were guessed, or NULL */
};

extern const SafeguardCliVerb safeguard_cli_assess;
extern const SafeguardCliVerb safeguard_cli_workstream;
extern const SafeguardCliVerb safeguard_cli_risk;
extern const SafeguardCliVerb safeguard_cli_may;
extern const SafeguardCliVerb safeguard_cli_partnership;
extern const SafeguardCliVerb safeguard_cli_information;
extern const SafeguardCliVerb safeguard_cli_duties;
extern const SafeguardCliVerb safeguard_cli_decisions;
extern const SafeguardCliVerb safeguard_cli_caseload;
extern const SafeguardCliVerb safeguard_cli_check;
extern const SafeguardCliVerb safeguard_cli_attendance;
extern const SafeguardCliVerb safeguard_cli_assurance;
extern const SafeguardCliVerb safeguard_cli_diary;
extern const SafeguardCliVerb safeguard_cli_dispute;
extern const SafeguardCliVerb safeguard_cli_due;
extern const SafeguardCliVerb safeguard_cli_fund_approve;
extern const SafeguardCliVerb safeguard_cli_fund_check;
extern const SafeguardCliVerb safeguard_cli_fund_commit;
extern const SafeguardCliVerb safeguard_cli_fund_export;
extern const SafeguardCliVerb safeguard_cli_fund_import;
extern const SafeguardCliVerb safeguard_cli_fund_shares;
extern const SafeguardCliVerb safeguard_cli_fund_statement;
extern const SafeguardCliVerb safeguard_cli_incident;
extern const SafeguardCliVerb safeguard_cli_journey;
extern const SafeguardCliVerb safeguard_cli_meeting;
extern const SafeguardCliVerb safeguard_cli_policy_check;
extern const SafeguardCliVerb safeguard_cli_policy_compare;
extern const SafeguardCliVerb safeguard_cli_policy_diff;
extern const SafeguardCliVerb safeguard_cli_policy_impact;
extern const SafeguardCliVerb safeguard_cli_policy_list;
extern const SafeguardCliVerb safeguard_cli_policy_new;
extern const SafeguardCliVerb safeguard_cli_policy_news;
extern const SafeguardCliVerb safeguard_cli_policy_show;
extern const SafeguardCliVerb safeguard_cli_policy_sign;
extern const SafeguardCliVerb safeguard_cli_policy_verify;
extern const SafeguardCliVerb safeguard_cli_redate;
extern const SafeguardCliVerb safeguard_cli_report_check;
extern const SafeguardCliVerb safeguard_cli_review;
extern const SafeguardCliVerb safeguard_cli_search;
extern const SafeguardCliVerb safeguard_cli_statistics;
extern const SafeguardCliVerb safeguard_cli_vote;
extern const SafeguardCliVerb safeguard_cli_who;
extern const SafeguardCliVerb safeguard_cli_working_days;
extern const SafeguardCliVerb safeguard_cli_year;
extern const SafeguardCliVerb safeguard_cli_report;
extern const SafeguardCliVerb safeguard_cli_serve;

/* Lays an answer out. */
typedef void (*SafeguardCliPrint) (SafeguardCommand *command,
                                   JsonObject *answer,
                                   SafeguardPage *page);

/* Reads the options of @command->verb out of @words; FALSE, with the exit status, if that ends it.
 */
gboolean safeguard_command_parse (SafeguardCommand *self, char ***words, int *status);
void safeguard_command_clear (SafeguardCommand *self);
/* Says on stderr what is wrong with the command line; the exit status. */
int safeguard_command_misuse (SafeguardCommand *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* Whether there are @least to @most arguments; says so if not. */
gboolean safeguard_command_check_arguments (SafeguardCommand *self, guint least, guint most);
/* As check_arguments, and that there is a --policy. */
gboolean safeguard_command_check_policy (SafeguardCommand *self, guint least, guint most);

/* The request, begun with what all verbs have in common. */
SafeguardJson *safeguard_command_begin (SafeguardCommand *self);
/* People get what can be said without what cannot be read of a contact; a program is refused. */
void safeguard_command_leave_out (SafeguardCommand *self, SafeguardJson *request);
/* Adds a text to the request; nothing if it is NULL. */
void safeguard_command_add (SafeguardJson *request, const char *name, const char *value);
/* The packs that were given, and those of the library; NULL with an error, as where one is to be
 * signed and is not. */
SafeguardCatalogue *safeguard_command_load (SafeguardCommand *self, GError **error);
/* A door to the same; with an error, one that can only refuse, and still tells of danger. NULL if
 * there is none at all. */
SafeguardDoor *safeguard_command_open (SafeguardCommand *self, GError **error);
/* When all else is printed, for people: with --explain which library and packs answered, and that
 * older packs are pinned, unless the answer has said so. */
void safeguard_command_print_packs (SafeguardCommand *self);
/* Ends the request, asks, and prints the answer with @print. @file is the FILE that it is about, or
 * NULL. Returns the exit status. */
int safeguard_command_ask (SafeguardCommand *self,
                           SafeguardJson *request,
                           const char *file,
                           SafeguardCliPrint print);
/* As ask, about any number of FILEs; @files ends in NULL. */
int safeguard_command_ask_files (SafeguardCommand *self,
                                 SafeguardJson *request,
                                 const char *const *files,
                                 SafeguardCliPrint print);
/* The whole of a verb whose only argument is the FILE of a record, held against a policy. */
int safeguard_command_ask_record (SafeguardCommand *self, SafeguardCliPrint print);
/* Whether somebody sits at the terminal who can be asked, ... */
gboolean safeguard_cli_can_interview (void);
/* What is typed below @question, without the blanks around it; NULL at the end of what is typed.
 * @answers says what can be typed. (transfer full) */
char *safeguard_cli_prompt (const char *question, const char *answers);
/* Reads a typed yes, no or "not sure". Returns FALSE if @line is none of these. */
gboolean safeguard_cli_read_reply (const char *line, SafeguardAnswer *reply);
/* ... and asking: what matters most comes first. Returns the exit status. */
int safeguard_cli_interview (SafeguardCommand *command, SafeguardCliPrint print);
/* Whether the file holds more than one case, a JSON value a line, ... */
gboolean safeguard_cli_holds_cases (const char *file);
/* ... and judging them in order, a line each. Returns the exit status. */
int safeguard_cli_judge_cases (SafeguardCommand *command, const char *file);
/* Asking in two steps: what is answered, (transfer full) ... */
JsonNode *
safeguard_command_answer (SafeguardCommand *self, SafeguardJson *request, const char *file);
JsonNode *safeguard_command_answer_files (SafeguardCommand *self,
                                          SafeguardJson *request,
                                          const char *const *files);
/* ... and printed, a list of answers in JSON only; returns the exit status. */
int safeguard_command_print (SafeguardCommand *self, JsonNode *answer, SafeguardCliPrint print);

/* The arguments A and B of what is put side by side, and the --facts that a verb takes beside them:
 * whether they are there, ... */
gboolean safeguard_command_check_sides (SafeguardCommand *self);
/* ... and asking about them. */
int safeguard_command_ask_sides (SafeguardCommand *self,
                                 SafeguardJson *request,
                                 SafeguardCliPrint print);
void safeguard_cli_print_sides (JsonObject *answer, SafeguardPage *page);
/* One difference of an answer that has both sides, with its sources. */
void
safeguard_cli_print_difference (JsonObject *answer, JsonObject *difference, SafeguardPage *page);
/* The citations of one side, a line each. */
void safeguard_cli_print_sources (JsonObject *side, const char *label, SafeguardPage *page);

/* The parts of a ruling that all verbs print alike. */
void safeguard_cli_print_policy (JsonObject *ruling, SafeguardPage *page);
/* "stockport, edition stockport-2019, as in force on Tue 1 Oct 2019"; (transfer full) */
char *safeguard_cli_name_edition (JsonObject *policy);
/* The answer, as its summary has it; once on a page, and above all else there. The questions of an
 * answer to a note are left to safeguard_cli_print_suggestions(). */
void safeguard_cli_print_summary (JsonObject *answer, SafeguardPage *page);
/* The summary's questions, except those about a suggested fact. */
void safeguard_cli_print_questions (JsonObject *answer, SafeguardPage *page);
/* The banner for a summary whose action is to call 999. */
const char *safeguard_cli_name_danger (JsonObject *summary);
/* What stands below the answer of a verb. On the first screen: what is not as it should be, and
 * whose policy it is. With --explain: findings, clocks, all questions, what is undecided, and the
 * sources. */
void
safeguard_cli_print_ruling (SafeguardCommand *command, JsonObject *ruling, SafeguardPage *page);
void
safeguard_cli_print_clocks (SafeguardCommand *command, JsonObject *ruling, SafeguardPage *page);
/* @text and the first source of @cited, in brackets behind it; (transfer full) */
char *safeguard_cli_with_source (const char *text, JsonObject *cited);
/* What follows an answer that has told its findings itself: all with --explain, else the policy. */
void safeguard_cli_print_rest (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page);
/* What overlays decide, replace and switch off, of an answer of `policy show`. */
void safeguard_cli_print_overlays (JsonObject *answer, SafeguardPage *page);
/* Of these what is switched off alone. */
void safeguard_cli_print_switched_off (JsonObject *answer, SafeguardPage *page);
/* The ladders and the life of a review, of an answer of `policy show`. */
void safeguard_cli_print_procedures (JsonObject *answer, SafeguardPage *page);
/* Contacts, definitions, priorities, commitments, figures and what could not be shown. */
void safeguard_cli_print_particulars (JsonObject *answer, SafeguardPage *page);
void
safeguard_cli_print_to_check (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page);
/* Who decides what, agencies, reports, audits and money, and seats and checklists that were asked
 * for alone; of these what the answer has. */
void safeguard_cli_print_held (JsonObject *answer, gboolean remarks, SafeguardPage *page);
/* Those of the policy, or of one seat or organisation of a partnership. */
void safeguard_cli_print_responsibilities (JsonObject *answer, SafeguardPage *page);
/* A day, and how it counts. */
void safeguard_cli_print_day (JsonObject *day, SafeguardPage *page);
/* Rows of a table, each with what it needed; only those in @state unless that is NULL. */
void safeguard_cli_print_rows (JsonObject *result,
                               const char *name,
                               const char *state,
                               SafeguardPage *page);
/* An error or an issue: place, message, nearest name, remedy, code. */
void safeguard_cli_print_issue (JsonObject *issue, SafeguardPage *page);
/* "contact.json:1:13: present[0]: "; (transfer full). */
char *safeguard_cli_place_of (JsonObject *issue);
