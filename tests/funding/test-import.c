/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "fund-fixture.h"

/* Extracts of a bank and of a council's finance system, made up: headings and amounts are those of
 * Appendix C of 2017/18, days and references are invented. */

#define HEAD                                                                                       \
  "safeguard-mapping: 1\n"                                                                         \
  "source: council-ledger\n"                                                                       \
  "date-format: DD/MM/YYYY\n"
#define SIDES                                                                                      \
  HEAD "columns: {date: Posting date, description: Details, code: Code, debit: Out, credit: In}\n"
#define RULES                                                                                      \
  "rules:\n"                                                                                       \
  "  - {when: {description: {begins: Balance}}, then: leave-out}\n"                                \
  "  - {when: {description: {contains: [gmp, Greater Manchester Police]}},\n"                      \
  "     then: {type: received, from: police}}\n"                                                   \
  "  - {when: {code: [4711, 4712], money: out}, then: {type: spent, heading: staffing}}\n"         \
  "  - {when: {code: {begins: \"48\"}, money: out},\n"                                             \
  "     then: {type: spent, heading: venues-and-refreshments}}\n"
#define NAMES "Posting date,Details,Code,Out,In\n"

static SafeguardFund *
new_fund (SafeguardPolicy **policy)
{
  *policy = load_policy ("stockport", "2017-04-01");

  return safeguard_fund_new (safeguard_policy_get_funding (*policy, NULL), "board", NULL);
}

static SafeguardFundMapping *
mapping_of (const char *text)
{
  g_autoptr (GError) error = NULL;
  SafeguardFundMapping *mapping = safeguard_fund_mapping_new (text, &error);

  g_assert_no_error (error);

  return mapping;
}

static SafeguardFundImport *
import_text (SafeguardFund *fund, const char *mapping, const char *text, gssize length)
{
  g_autoptr (SafeguardFundMapping) read = mapping_of (mapping);
  g_autoptr (GBytes) bytes = g_bytes_new (text, length >= 0 ? (gsize)length : strlen (text));
  g_autoptr (GError) error = NULL;
  SafeguardFundImport *import = safeguard_fund_import_extract (fund, read, bytes, NULL, &error);

  g_assert_no_error (error);

  return import;
}

static guint
count_events (SafeguardFundImport *import)
{
  g_autoptr (GListModel) events = safeguard_fund_import_get_events (import);

  return g_list_model_get_n_items (events);
}

/* The only issue of an import; NULL: there is none. */
static SafeguardIssue *
issue_of (SafeguardFundImport *import, guint position)
{
  g_autoptr (GListModel) issues = safeguard_fund_import_get_issues (import);

  return g_list_model_get_item (issues, position);
}

/* --- one row */

typedef struct
{
  const char *row;
  gint64 held;         /* what the fund holds then, in pence */
  SafeguardError code; /* why it is refused; 0: it is not */
} Row;

static const Row rows[] = {
    {"03/04/2017,GMP contribution,1,,\"13,800.00\"\n", 1380000, 0},
    {"03/04/2017,gmp  CONTRIBUTION,1,,13800\n", 1380000, 0},
    {"03/04/2017,GMP,1,0.00,£13800.5\n", 1380050, 0},
    {"\"03/04/2017\",\"GMP, of \"\"Greater\"\"\nManchester\",1,,1\n", 100, 0},
    {"03/04/2017,Salaries,4711,10.00,\n", -1000, 0},
    {"03/04/2017,Salaries,4711,10.00,,,,\n", -1000, 0},
    {",Balance brought forward,,,\n", 0, 0},
    {"03/04/2017,GMP,1,,12.345\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,NaN\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,1e3\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,\"12,34\"\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,\"1234,567\"\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,€5\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,3,4\n", 0, SAFEGUARD_ERROR_NOT_PENCE},
    {"03/04/2017,GMP,1,,-5\n", 0, SAFEGUARD_ERROR_ROW_WITHOUT_RULE},
    {"03/04/2017,GMP,1,,99999999999999999999\n", 0, SAFEGUARD_ERROR_OUT_OF_RANGE},
    {"31/02/2017,GMP,1,,5\n", 0, SAFEGUARD_ERROR_IMPOSSIBLE_DATE},
    {"2017-04-03,GMP,1,,5\n", 0, SAFEGUARD_ERROR_IMPOSSIBLE_DATE},
    {"3/4/2017,GMP,1,,5\n", 500, 0},
    {"03/04/2017,GMP,1,5,\n", 0, SAFEGUARD_ERROR_ROW_WITHOUT_RULE},
    {"03/04/2017,Somebody,9999,5,\n", 0, SAFEGUARD_ERROR_ROW_WITHOUT_RULE},
    {"03/04/2017,GMP,1,5\n", 0, SAFEGUARD_ERROR_MALFORMED_ROW},
    {"03/04/2017,GMP,1,,5,6\n", 0, SAFEGUARD_ERROR_MALFORMED_ROW},
    {"03/04/2017,GMP \xa3,1,,\xa3"
     "5\n",
     500, 0},
    {"03/04/2017,GMP \xe9,1,,5\n", 500, 0},
    {"03/04/2017,\"GMP,1,,5\n", 0, SAFEGUARD_ERROR_MALFORMED_ROW},
    {"03/04/1066,GMP,1,,5\n", 0, SAFEGUARD_ERROR_OUTSIDE_CALENDAR},
};

/* Between two good rows: neither of them is lost, whatever is wrong with the one between. */
static void
test_rows (void)
{
  static const char before[] = NAMES "01/04/2017,GMP,1,,0.01\n";
  static const char after[] = "02/04/2017,GMP,1,,0.02\n";

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autofree char *text = g_strconcat (before, rows[i].row, after, NULL);
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) import = import_text (fund, SIDES RULES, text, -1);
      g_autoptr (SafeguardIssue) issue = issue_of (import, 0);
      g_autofree char *shown = g_strescape (rows[i].row, NULL);

      g_test_message ("%s", shown);
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, rows[i].held + 3);
      g_assert_cmpint (issue != NULL, ==, rows[i].code != 0);
      if (issue == NULL)
        continue;
      g_assert_cmpint (safeguard_issue_get_code (issue), ==, rows[i].code);
      g_assert_cmpuint (safeguard_issue_get_line (issue), ==, 3);
      g_assert_cmpstr (safeguard_issue_get_source (issue), ==, "extract");
      /* The texts of a row may name people. */
      g_assert_null (strstr (safeguard_issue_get_message (issue), "GMP"));
      g_assert_null (strstr (safeguard_issue_get_message (issue), "Somebody"));
    }
}

/* --- amounts */

static const struct
{
  const char *text;
  gint64 pence; /* 0: it is refused */
} amounts[] = {
    {"1234.50", 123450},
    {"\"1,234.50\"", 123450},
    {"£1234.5", 123450},
    {"1 234.50", 123450},
    {"550.0000", 55000},
    {".50", 50},
    {"£ 5", 500},
    {"5.00 GBP", 500},
    {"GBP5", 500},
    {"-50.00", -5000},
    {"£-50.00", -5000},
    {"-£50.00", -5000},
    {"50.00-", -5000},
    {"(50.00)", -5000},
    {"(£50.00)", -5000},
    {"£(50.00)", -5000},
    {"50.00 DR", -5000},
    {"50.00dr", -5000},
    {"-50.00 DR", -5000},
    {"50.00 CR", 5000},
    {"£50.00 Cr", 5000},
    {"\xe2\x88\x92"
     "50",
     -5000},
    {"50.00\xc2\xa0", 5000},
    {"-50.00 CR", 0},
    {"--50.00", 0},
    {"(-50.00)", 0},
    {"50.001", 0},
    {"\"50,00\"", 0},
    {"\"1.234,50\"", 0},
    {"50.00 EUR", 0},
    {"50.00 CR DR", 0},
    {"fifty", 0},
    {"DR", 0},
    {"1 23", 0},
    {"\"1,234 567\"", 0},
    {"£", 0},
};

#define BY_AMOUNT                                                                                  \
  "safeguard-mapping: 1\nsource: bank\ndate-format: DD/MM/YYYY\n"                                  \
  "columns: {date: Date, description: Text, amount: Amount}\n"
#define EITHER_WAY                                                                                 \
  "rules:\n"                                                                                       \
  "  - {when: {money: in}, then: {type: received, from: police}}\n"                                \
  "  - {when: {money: out}, then: {type: spent, heading: staffing}}\n"

static void
test_amounts (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (amounts); i++)
    {
      g_autofree char *text
          = g_strdup_printf ("Date,Text,Amount\n05/04/2017,x,%s\n", amounts[i].text);
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) import = import_text (fund, BY_AMOUNT EITHER_WAY, text, -1);
      g_autoptr (SafeguardIssue) issue = issue_of (import, 0);

      g_test_message ("%s", amounts[i].text);
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, amounts[i].pence);
      g_assert_cmpint (issue == NULL, ==, amounts[i].pence != 0);
    }
}

/* A spreadsheet's accounting format writes zero as a dash. */
static void
test_zero (void)
{
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);
  g_autoptr (SafeguardFundImport) import
      = import_text (fund, BY_AMOUNT EITHER_WAY,
                     "Date,Text,Amount\n05/04/2017,x,0.00\n05/04/2017,y,-\n06/04/2017,z,5\n", -1);
  g_autoptr (SafeguardIssue) issue = issue_of (import, 0);

  g_assert_null (issue);
  g_assert_cmpuint (safeguard_fund_import_get_n_left_out (import), ==, 2);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, 500);
}

/* --- days */

static const struct
{
  const char *format;
  const char *text;
  const char *day; /* NULL: it is refused */
} days[] = {
    {"DD/MM/YYYY", "01/02/2018", "2018-02-01"},
    {"MM/DD/YYYY", "01/02/2018", "2018-01-02"},
    {"DD/MM/YYYY", "1/2/2018", "2018-02-01"},
    {"DD/MM/YYYY", "01-02-18", "2018-02-01"},
    {"DD/MM/YYYY", "01/02/2018 00:00", "2018-02-01"},
    {"DD/MM/YYYY", "01/02/2018 14:30:05", "2018-02-01"},
    {"YYYY-MM-DD", "2018-02-01T00:00:00.000Z", "2018-02-01"},
    {"YYYY-MM-DD", "2018/2/1", "2018-02-01"},
    {"YYYY-MM-DD", "18-02-01", NULL},
    {"DD/MM/YYYY", "01/02/2018 about", NULL},
    {"DD/MM/YYYY", "01/02/018", NULL},
    {"DD/MM/YYYY", "2018/02/01", NULL},
    {"D MMM YYYY", "01 February 2018", "2018-02-01"},
    {"D MMM YYYY", "1-Feb-18", "2018-02-01"},
    {"MMM D YYYY", "Feb 1, 2018", "2018-02-01"},
    {"D MMM YYYY", "1 Sept 2017", "2017-09-01"},
    {"YYYYMMDD", "20180201", "2018-02-01"},
    {"YYYYMMDD", "2018021", NULL},
    {"DDMMYY", "010218", "2018-02-01"},
};

/* Between rows that say nothing of the format, so that the one between is judged by itself. */
static void
test_days (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (days); i++)
    {
      g_autofree char *mapping = g_strdup_printf (
          "safeguard-mapping: 1\nsource: bank\ndate-format: %s\n"
          "columns: {date: Date, description: Text, amount: Amount}\n" EITHER_WAY,
          days[i].format);
      g_autofree char *text = g_strdup_printf ("Date,Text,Amount\n\"%s\",x,5\n", days[i].text);
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundMapping) read = mapping_of (mapping);
      g_autoptr (GBytes) bytes = g_bytes_new (text, strlen (text));
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardFundImport) import
          = safeguard_fund_import_extract (fund, read, bytes, NULL, &error);
      g_autoptr (GListModel) events
          = import != NULL ? safeguard_fund_import_get_events (import) : NULL;
      g_autoptr (SafeguardEvent) event = events != NULL ? g_list_model_get_item (events, 0) : NULL;

      g_test_message ("%s as %s", days[i].text, days[i].format);
      g_assert_cmpint (event != NULL, ==, days[i].day != NULL);
      if (event == NULL)
        continue;
      g_assert_cmpstr (safeguard_event_get_when_text (event), ==, days[i].day);
    }
}

/* --- quotation marks */

static const struct
{
  const char *what;
  const char *text;
  gint64 held;
  guint line; /* of the only row that is refused; 0: none is */
} quoted[] = {
    {"one is missing, and the next row has its own",
     "05/04/2017,\"GMP,550.00\n06/04/2017,\"Cover\",-50.00\n07/04/2017,GMP,1\n", -4900, 2},
    {"one is missing behind the last field",
     "\"05/04/2017\",\"GMP\",\"550.00\n\"06/04/2017\",\"Cover\",\"-50.00\"\n", -5000, 2},
    {"one is missing, and the next mark stands some rows below",
     "05/04/2017,\"GMP,550.00\n06/04/2017,Cover,-50.00\n07/04/2017,\"GMP, x\",1\n", -4900, 2},
    {"one is missing, and there is none below",
     "05/04/2017,\"GMP,550.00\n06/04/2017,Cover,-50.00\n", -5000, 2},
    {"the next row ends in inches, which would close it",
     "05/04/2017,\"Pipe,550.00\n06/04/2017,Pipe 6\",-50.00\n07/04/2017,GMP,1\n", 100, 2},
    {"inches in a field without marks",
     "05/04/2017,Pipe 6\" wide,550.00\n06/04/2017,Pipe 6\",-50.00\n", 50000, 0},
    {"a description over three lines",
     "05/04/2017,\"GMP, of\nthe \"\"north\"\"\n\nand the south\",550.00\n06/04/2017,y,-50.00\n",
     50000, 0},
    {"one too many inside of a field", "05/04/2017,\"GMP,\"550.00\"\n06/04/2017,y,-50.00\n", -5000,
     2},
};

static void
test_quotation_marks (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (quoted); i++)
    {
      g_autofree char *text = g_strconcat ("Date,Text,Amount\n", quoted[i].text, NULL);
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) import = import_text (fund, BY_AMOUNT EITHER_WAY, text, -1);
      g_autoptr (SafeguardIssue) issue = issue_of (import, 0);
      g_autoptr (SafeguardIssue) second = issue_of (import, 1);

      g_test_message ("%s", quoted[i].what);
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, quoted[i].held);
      g_assert_cmpuint (issue != NULL ? safeguard_issue_get_line (issue) : 0, ==, quoted[i].line);
      g_assert_null (second);
    }
}

/* --- once, and once more */

/* Three events as version 1.0 recorded them, of an extract that had 1,010.00 twice. */
static void
append_released (SafeguardFund *fund)
{
  fund_append (fund, "spent 2017-04-03 council-ledger-0bbc67115577e5d378b1f582af47b341-1 - | "
                     "{\"heading\": \"staffing\", \"pence\": 101000}");
  fund_append (fund, "spent 2017-04-03 council-ledger-0bbc67115577e5d378b1f582af47b341-2 - | "
                     "{\"heading\": \"staffing\", \"pence\": 101000}");
  fund_append (fund, "received 2017-04-04 council-ledger-38a3a678ab3cbcaedb30c76f15b717ae-1 - | "
                     "{\"from\": \"police\", \"pence\": 500}");
}

/* How a spreadsheet, or the bank a month later, may write the same four payments. */
static const char *const spellings[] = {
    NAMES "03/04/2017,Salaries,4711,\"1,010.00\",\n03/04/2017,Salaries,4711,\"1,010.00\",\n"
          "04/04/2017,GMP,1,,5.00\n03/04/2017,Salaries,4711,\"1,010.00\",\n",
    NAMES "3/4/2017,Salaries,4711,1010,\n3/4/2017,Salaries,4711,1010,\n4/4/2017,GMP,1,,5\n"
          "3/4/2017,Salaries,4711,1010,\n",
    "Statement of April\n\n" NAMES "04/04/2017 00:00,GMP,01,0.00,£5.00\n,,,,\n"
    "03/04/2017 00:00,Salaries,4711,£1010.0,0.00\n"
    "03/04/2017 00:00,SALARIES ,4711,£1010.0,0.00\n"
    "03/04/2017 00:00,Salaries,4711,£1010.0,0.00\n",
    "In;Code;Details;Posting date;Out\n;4711;Salaries;03/04/2017;1010.00\n"
    "5.00;1;GMP;04/04/2017;\n;4711;Salaries;03/04/2017;1010.00\n"
    ";4711;Salaries;03/04/2017;1010.00\n",
};

/* Whichever comes first, the others are the same payments; so they are where version 1.0 imported
 * all but the third that is alike. */
static void
test_spelt_anew (void)
{
  for (guint released = 0; released < 2; released++)
    for (guint i = 0; i < G_N_ELEMENTS (spellings); i++)
      {
        g_autoptr (SafeguardPolicy) policy = NULL;
        g_autoptr (SafeguardFund) fund = new_fund (&policy);

        if (released)
          append_released (fund);
        g_autoptr (SafeguardFundImport) first = import_text (fund, SIDES RULES, spellings[i], -1);
        g_assert_cmpuint (count_events (first), ==, released ? 1 : 4);
        for (guint j = 0; j < G_N_ELEMENTS (spellings); j++)
          {
            g_autoptr (SafeguardFundImport) again
                = import_text (fund, SIDES RULES, spellings[j], -1);

            g_test_message ("%u, then %u", i, j);
            g_assert_cmpuint (count_events (again), ==, 0);
            g_assert_cmpuint (safeguard_fund_import_get_n_repeated (again), ==, 4);
          }
        g_assert_cmpint (safeguard_fund_get_held (fund), ==, 500 - 3 * 101000);
      }
}

static void
test_nothing_is_doubled (void)
{
  static const char first[] = NAMES "03/04/2017,Salaries,4711,10.00,\n"
                                    "03/04/2017,Salaries,4711,10.00,\n"
                                    "04/04/2017,GMP,1,,5.00\n";
  static const char second[] = NAMES "04/04/2017,GMP,1,,5.00\n"
                                     "03/04/2017,salaries ,4711,10.00,\n"
                                     "03/04/2017,Salaries,4711,10.00,\n"
                                     "03/04/2017,Salaries,4711,10.00,\n";
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);
  g_autoptr (SafeguardFundImport) once = import_text (fund, SIDES RULES, first, -1);

  g_assert_cmpuint (count_events (once), ==, 3);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, -1500);
  g_autoptr (SafeguardFundImport) again = import_text (fund, SIDES RULES, first, -1);
  g_assert_cmpuint (count_events (again), ==, 0);
  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (again), ==, 3);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, -1500);
  /* The third that is alike is the one that is new, wherever it stands. */
  g_autoptr (SafeguardFundImport) more = import_text (fund, SIDES RULES, second, -1);
  g_assert_cmpuint (count_events (more), ==, 1);
  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (more), ==, 3);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, -2500);
}

/* Version 1.0 knew a row by the columns that the mapping names: spelt in another way, it is known
 * by its day and amount. */
static void
test_identity_of_before (void)
{
  static const char identity[] = SIDES "identity: [date, debit, credit]\n" RULES;
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);

  append_released (fund);
  for (guint i = 0; i < G_N_ELEMENTS (spellings); i++)
    {
      g_autoptr (SafeguardFundImport) import = import_text (fund, identity, spellings[i], -1);

      g_assert_cmpuint (count_events (import), ==, i == 0 ? 1 : 0);
    }
}

/* Two imports one after the other, and how many payments there are. */
static const struct
{
  const char *what;
  const char *first;
  const char *second;
  guint n;
} twice[] = {
    {"remarks in a column of their own, beside some rows",
     "Date,Text,Amount\n05/04/2017,x,5\n05/04/2017,x,5\n06/04/2017,y,7\n",
     "Date,Text,Amount,Remarks\n05/04/2017,x,5,\n05/04/2017,x,5,checked\n06/04/2017,y,7,asked\n",
     3},
    {"a column less", "Date,Text,Balance,Amount\n05/04/2017,x,15,5\n06/04/2017,y,22,7\n",
     "Date,Text,Amount\n05/04/2017,x,5\n06/04/2017,y,7\n", 2},
    {"an accent that is a character of its own", "Date,Text,Amount\n05/04/2017,caf\xc3\xa9,5\n",
     "Date,Text,Amount\n05/04/2017,cafe\xcc\x81,5\n", 1},
    {"the rest of a day, with payments of the same amount",
     "Date,Text,Reference,Amount\n05/04/2017,grant,AB-1,5\n05/04/2017,grant,AB-2,5\n",
     "Date,Text,Reference,Amount\n05/04/2017,grant,AB-3,5\n05/04/2017,grant,AB-4,5\n", 4},
    {"a reference that a spreadsheet shortened",
     "Date,Text,Ref,Amount\n05/04/2017,x,20170404001234,5\n",
     "Date,Text,Ref,Amount,Remarks\n05/04/2017,x,2.01704E+13,5,seen\n", 1},
    {"references that only their ends tell apart",
     "Date,Text,Ref,Amount\n05/04/2017,x,20170404001234,5\n",
     "Date,Text,Ref,Amount\n05/04/2017,x,20170404001235,5\n", 2},
    {"two references that a spreadsheet made one, and a third payment",
     "Date,Text,Ref,Amount\n05/04/2017,x,20170404001234,5\n05/04/2017,x,20170404001235,5\n",
     "Date,Text,Ref,Amount\n05/04/2017,x,2.01704E+13,5\n05/04/2017,x,2.01704E+13,5\n"
     "05/04/2017,x,2.01704E+13,5\n",
     3},
    {"references that became days",
     "Date,Text,Ref,Amount\n05/04/2017,x,3-4,5\n05/04/2017,x,3-17,5\n",
     "Date,Text,Ref,Amount\n05/04/2017,x,03-Apr,5\n05/04/2017,x,Mar-17,5\n", 2},
    {"a reference that has a month in it", "Date,Text,Ref,Amount\n05/04/2017,x,MAR17,5\n",
     "Date,Text,Ref,Amount\n05/04/2017,x,17-Mar,5\n", 1},
    {"a payment that was cleared, under another name",
     "Date,Text,Stage,Amount\n05/04/2017,x,Pending,5\n",
     "Date,Text,Stage,Amount\n05/04/2017,x,Posted,5\n", 1},
    {"days of a second column", "Date,Text,Valued,Amount\n05/04/2017,x,2017-04-06,5\n",
     "Date,Text,Valued,Amount\n05/04/2017,x,06-Apr-17,5\n", 1},
    {"dashes and quotation marks of another kind",
     "Date,Text,Amount\n05/04/2017,the board\xe2\x80\x99s caf\xc3\xa9 \xe2\x80\x93 north,5\n",
     "Date,Text,Amount\n05/04/2017,the board's caf? - north,5\n", 1},
    {"a payment that was cleared",
     "Date,Text,Amount,Status,Balance\n05/04/2017,x,5,Pending,5\n05/04/2017,y,5,Pending,10\n",
     "Date,Text,Amount,Status,Balance\n05/04/2017,y,5,Cleared,12\n05/04/2017,x,5,Cleared,7\n", 2},
    {"money that comes back", "Date,Text,Amount\n05/04/2017,x,-5\n06/04/2017,refund,5.00\n",
     "Date,Text,Amount\n5/4/2017,x,-5\n6/4/2017,refund,5,\n", 2},
    {"money that comes back, by itself the second time",
     "Date,Text,Amount\n05/04/2017,x,-5\n06/04/2017,back,5.00\n",
     "Date,Text,Amount\n06/04/2017,back,5.00\n", 2},
};

static void
test_saved_again (void)
{
  static const char mapping[] = BY_AMOUNT
      "rules:\n"
      "  - {when: {description: refund, money: in}, then: {type: spent, heading: staffing}}\n"
      "  - {when: {money: in}, then: {type: received, from: police}}\n"
      "  - {when: {money: out}, then: {type: spent, heading: staffing}}\n";

  for (guint i = 0; i < G_N_ELEMENTS (twice); i++)
    {
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) first = import_text (fund, mapping, twice[i].first, -1);
      g_autoptr (SafeguardFundImport) second = import_text (fund, mapping, twice[i].second, -1);

      g_test_message ("%s", twice[i].what);
      g_assert_cmpuint (count_events (first) + count_events (second), ==, twice[i].n);
    }
}

/* The marks that an event's id has of the texts of its row, and what follows. */
static const char *
marks_in (GListModel *events, guint position)
{
  g_autoptr (SafeguardEvent) event = g_list_model_get_item (events, position);

  return safeguard_event_get_id (event) + strlen ("bank-row--") + 32;
}

/* A text has a mark of a few bits, so that it cannot be told by it; two texts with one mark are
 * still two. */
static void
test_marks_that_are_alike (void)
{
  static const char names[] = "Date,Text,Ref,Amount,Remarks\n";
  static const char *const remarks[] = {"", "seen"};
  const guint n = 1500;
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GString) all = g_string_new (names);
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);
  guint pairs = 0;

  for (guint i = 0; i < n; i++)
    g_string_append_printf (all, "05/04/2017,grant,AB-x%u,5,\n", i);
  g_autoptr (SafeguardFundImport) import = import_text (fund, BY_AMOUNT EITHER_WAY, all->str, -1);
  g_autoptr (GListModel) events = safeguard_fund_import_get_events (import);
  g_assert_cmpuint (g_list_model_get_n_items (events), ==, n);

  for (guint i = 0; i < n; i++)
    {
      char *marks = g_strdup (marks_in (events, i));
      gpointer other;

      *strchr (marks, '-') = '\0';
      if (!g_hash_table_lookup_extended (seen, marks, NULL, &other))
        {
          g_hash_table_insert (seen, marks, GUINT_TO_POINTER (i));
          continue;
        }
      g_free (marks);
      pairs++;
      for (guint j = 0; j < G_N_ELEMENTS (remarks); j++)
        {
          g_autofree char *one
              = g_strdup_printf ("%s05/04/2017,grant,AB-x%u,5,\n", names, GPOINTER_TO_UINT (other));
          g_autofree char *two
              = g_strdup_printf ("%s05/04/2017,grant,AB-x%u,5,%s\n", names, i, remarks[j]);
          g_autoptr (SafeguardFund) another
              = safeguard_fund_new (safeguard_policy_get_funding (policy, NULL), "board", NULL);
          g_autoptr (SafeguardFundImport) first
              = import_text (another, BY_AMOUNT EITHER_WAY, one, -1);
          g_autoptr (SafeguardFundImport) second
              = import_text (another, BY_AMOUNT EITHER_WAY, two, -1);

          g_assert_cmpuint (count_events (first), ==, 1);
          g_assert_cmpuint (count_events (second), ==, 1);
        }
    }
  g_assert_cmpuint (pairs, >, 0);
}

/* --- a minus under debit or credit */

#define REFUND "04/04/2017,Agency,4711,-20.00,\n"
#define PAYMENT "05/04/2017,Salaries,4711,50.00,\n"

static const struct
{
  const char *minus_on; /* NULL: the mapping does not say */
  const char *rows;
  gint64 held;
  const char *remedy; /* has this in it; NULL: nothing is refused */
} minuses[] = {
    {NULL, REFUND, 0, "minus-on: debits"},
    {"none", REFUND, 2000, NULL},
    {"debits", REFUND, -2000, NULL},
    {"credits", REFUND, 2000, NULL},
    {"both", REFUND, -2000, NULL},
    {NULL, REFUND PAYMENT, -3000, NULL},
    {"debits", REFUND PAYMENT, -2000, "minus-on"},
    {NULL, "04/04/2017,Agency,4711,-20.00 DR,\n", -2000, NULL},
    {NULL, "04/04/2017,GMP,1,,-100.00\n", 0, "minus-on: credits"},
    {"credits", "04/04/2017,GMP,1,,-100.00\n", 10000, NULL},
    {"none", "04/04/2017,GMP,1,,-100.00\n", 0, "money: out"},
    {NULL, ",Balance,1,-5,\n", 0, NULL},
};

static void
test_minus (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (minuses); i++)
    {
      const char *said = minuses[i].minus_on;
      g_autofree char *mapping
          = g_strconcat (SIDES, said != NULL ? "minus-on: " : "", said != NULL ? said : "",
                         "\nrules:\n"
                         "  - {when: {description: Balance}, then: leave-out}\n"
                         "  - {when: {description: GMP}, then: {type: received, from: police}}\n"
                         "  - {when: {code: 4711}, then: {type: spent, heading: staffing}}\n",
                         NULL);
      g_autofree char *text = g_strconcat (NAMES, minuses[i].rows, NULL);
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) import = import_text (fund, mapping, text, -1);
      g_autoptr (SafeguardIssue) issue = issue_of (import, 0);

      g_test_message ("minus-on: %s, %s", said != NULL ? said : "not said", minuses[i].rows);
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, minuses[i].held);
      g_assert_cmpint (issue != NULL, ==, minuses[i].remedy != NULL);
      if (issue != NULL)
        g_assert_nonnull (strstr (safeguard_issue_get_remedy (issue), minuses[i].remedy));
    }
}

/* Refused by itself, the refund is right in the longer extract; and where the mapping has said
 * another thing since, the record is not taken for right in silence. */
static void
test_minus_on_the_record (void)
{
  static const char rules[] = "rules: [{then: {type: spent, heading: staffing}}]\n";
  g_autofree char *silent = g_strconcat (SIDES, rules, NULL);
  g_autofree char *every = g_strconcat (SIDES, "minus-on: debits\n", rules, NULL);
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy), other = new_fund (&policy);
  g_autoptr (SafeguardFundImport) alone = import_text (fund, silent, NAMES REFUND, -1);
  g_autoptr (SafeguardFundImport) longer = import_text (fund, silent, NAMES REFUND PAYMENT, -1);
  g_autoptr (SafeguardFundImport) again = import_text (fund, silent, NAMES REFUND, -1);

  g_assert_cmpuint (count_events (alone), ==, 0);
  g_assert_cmpuint (count_events (longer), ==, 2);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, 2000 - 5000);
  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (again), ==, 1);
  g_assert_null (issue_of (again, 0));

  g_autoptr (SafeguardFundImport) spent = import_text (other, every, NAMES REFUND, -1);
  g_autoptr (SafeguardFundImport) changed = import_text (other, silent, NAMES REFUND PAYMENT, -1);
  g_autoptr (SafeguardIssue) issue = issue_of (changed, 0);

  g_assert_cmpuint (count_events (spent), ==, 1);
  g_assert_cmpuint (count_events (changed), ==, 1);
  g_assert_cmpint (safeguard_issue_get_code (issue), ==, SAFEGUARD_ERROR_DUPLICATE_EVENT);
}

/* --- once its rule is there */

/* A row that was refused is imported once its rule is there, and the others are not again; columns
 * that changed places make no other row. */
static void
test_mended (void)
{
  static const char text[] = NAMES "03/04/2017,Salaries,4711,10.00,\n"
                                   "03/04/2017,Panel,5000,7.00,\n";
  static const char moved[] = "Code,In,Out,Details,Posting date\n"
                              "4711,,10.00,Salaries,03/04/2017\n"
                              "5000,,7.00,Panel,03/04/2017\n";
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);
  g_autoptr (SafeguardFundImport) first = import_text (fund, SIDES RULES, text, -1);
  g_autoptr (SafeguardFundImport) then = import_text (
      fund, SIDES RULES "  - {when: {code: 5000}, then: {type: spent, heading: cdop}}\n", moved,
      -1);

  g_assert_cmpuint (count_events (first), ==, 1);
  g_assert_cmpuint (count_events (then), ==, 1);
  g_assert_cmpuint (safeguard_fund_import_get_n_repeated (then), ==, 1);
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, -1700);
}

/* --- how it is written */

typedef struct
{
  const char *what;
  const char *mapping;
  const char *text;
  gint64 held;
} Written;

#define AMOUNT "columns: {date: Date, description: Text, amount: Amount}\n"
#define TO_POLICE "rules: [{then: {type: received, from: police}}]\n"
#define START "safeguard-mapping: 1\nsource: bank\n"

static const Written written[] = {
    {"year first, money in above nothing", START AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,x,5.00\n", 500},
    {"money in below nothing, as in a ledger of credits",
     START "money-in: negative\n" AMOUNT TO_POLICE, "Date,Text,Amount\n2017-04-03,x,-5.00\n", 500},
    {"in brackets", START "money-in: negative\n" AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,x,\"(1,005.00)\"\n", 100500},
    {"the sign behind", START "money-in: negative\n" AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,x,5.00-\n", 500},
    {"semicolons, a month in letters",
     START "delimiter: semicolon\ndate-format: D MMM YY\n" AMOUNT TO_POLICE,
     "Date;Text;Amount\n3 Apr 17;x;5.00\n13 april 17;y;1\n", 600},
    {"tabs and the ends of lines of Windows", START "delimiter: tab\n" AMOUNT TO_POLICE,
     "Date\tText\tAmount\r\n2017-04-03\tx\t5.00\r\n\r\n2017-04-04\ty\t1\r\n", 600},
    {"lines before the names, and a mark of the byte order", START "skip: 2\n" AMOUNT TO_POLICE,
     "\xef\xbb\xbfStatement\nof April\n date ,TEXT,amount\n2017-04-03,x,5.00\n", 500},
    {"letters of Windows", START "encoding: windows-1252\n" AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,caf\xe9,\xa3"
     "5.00\n",
     500},
    {"without an end of its last line", START AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,x,5.00", 500},
    {"the rest is left out",
     START AMOUNT "otherwise: leave-out\nrules: [{when: {description: y}, then: {type: received, "
                  "from: police}}]\n",
     "Date,Text,Amount\n2017-04-03,x,5.00\n2017-04-03,y,1.00\n", 100},
    {"what tells rows apart is said", START "identity: [date, amount]\n" AMOUNT TO_POLICE,
     "Date,Text,Amount\n2017-04-03,x,5.00\n", 500},
};

static void
test_written (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (written); i++)
    {
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundImport) import
          = import_text (fund, written[i].mapping, written[i].text, -1);
      g_autoptr (SafeguardIssue) issue = issue_of (import, 0);

      g_test_message ("%s: %s", written[i].what,
                      issue != NULL ? safeguard_issue_get_message (issue) : "no issue");
      g_assert_null (issue);
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, written[i].held);
    }
}

/* --- mappings and extracts that are refused as a whole */

static const struct
{
  const char *mapping;
  SafeguardError code;
} mappings[] = {
    {"rules: []\n", SAFEGUARD_ERROR_MISSING_KEY},
    {START "columns: {date: Date}\n" TO_POLICE, SAFEGUARD_ERROR_MISSING_KEY},
    {START "columns: {date: Date, amount: A, debit: B, credit: C}\n" TO_POLICE,
     SAFEGUARD_ERROR_MISSING_KEY},
    {START AMOUNT "rules: [{when: {descripton: x}, then: leave-out}]\n",
     SAFEGUARD_ERROR_UNKNOWN_COLUMN},
    {START AMOUNT "identity: [reference]\n" TO_POLICE, SAFEGUARD_ERROR_UNKNOWN_COLUMN},
    {START AMOUNT "rules: [{then: {type: decided, case: c-1}}]\n", SAFEGUARD_ERROR_UNKNOWN_EVENT},
    {START AMOUNT "rules: [{then: {type: received, from: police, pence: 5}}]\n",
     SAFEGUARD_ERROR_UNKNOWN_KEY},
    {START AMOUNT "rules: [{when: {description: {begins: \" \"}}, then: leave-out}]\n",
     SAFEGUARD_ERROR_WRONG_VALUE},
    {START "date-format: DD/MM\n" AMOUNT TO_POLICE, SAFEGUARD_ERROR_WRONG_VALUE},
    {START "minus-on: debits\n" AMOUNT TO_POLICE, SAFEGUARD_ERROR_UNKNOWN_KEY},
    {START "delimiter: \"/\"\n" AMOUNT TO_POLICE, SAFEGUARD_ERROR_WRONG_VALUE},
    {"safeguard-mapping: 2\nsource: bank\n" AMOUNT TO_POLICE, SAFEGUARD_ERROR_NEWER_FORMAT},
};

static const struct
{
  const char *mapping;
  const char *text;
  SafeguardError code;
  const char *nearest;
} wholes[] = {
    {START AMOUNT TO_POLICE, "", SAFEGUARD_ERROR_MALFORMED_ROW, NULL},
    {START AMOUNT TO_POLICE, "Date,Text,Amout\n", SAFEGUARD_ERROR_UNKNOWN_COLUMN, "Amout"},
    {START AMOUNT TO_POLICE, "Date,Date,Text,Amount\n", SAFEGUARD_ERROR_UNKNOWN_COLUMN, NULL},
    {START AMOUNT "rules: [{then: {type: received, from: polcie}}]\n",
     "Date,Text,Amount\n2017-04-03,x,5\n", SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, "police"},
    {START AMOUNT "rules: [{then: {type: spent, heading: '?'}}]\n",
     "Date,Text,Amount\n2017-04-03,x,5\n", SAFEGUARD_ERROR_UNKNOWN_HEADING, NULL},
};

static void
test_refused (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (mappings); i++)
    {
      g_autoptr (GError) error = NULL;

      g_test_message ("%s", mappings[i].mapping);
      g_assert_null (safeguard_fund_mapping_new (mappings[i].mapping, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)mappings[i].code);
    }
  for (guint i = 0; i < G_N_ELEMENTS (wholes); i++)
    {
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (SafeguardFundMapping) mapping = mapping_of (wholes[i].mapping);
      g_autoptr (GBytes) bytes = g_bytes_new (wholes[i].text, strlen (wholes[i].text));
      g_autoptr (GError) error = NULL;
      g_autofree char *shown = g_strescape (wholes[i].text, NULL);

      g_test_message ("%s", shown);
      g_assert_null (safeguard_fund_import_extract (fund, mapping, bytes, NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)wholes[i].code);
      if (wholes[i].nearest != NULL)
        g_assert_nonnull (strstr (error->message, wholes[i].nearest));
      g_assert_cmpint (safeguard_fund_get_held (fund), ==, 0);
    }
}

/* A period that is locked, and when it was recorded. */
static void
test_the_record_decides (void)
{
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = new_fund (&policy);
  g_autoptr (SafeguardFundMapping) mapping = mapping_of (START AMOUNT TO_POLICE);
  static const char text[] = "Date,Text,Amount\n2017-04-03,x,5.00\n2018-04-03,x,7.00\n";
  g_autoptr (GBytes) bytes = g_bytes_new_static (text, strlen (text));
  g_autoptr (GDateTime) written_down = london_time ("2018-05-01T12:00:00");

  g_assert_cmpstr (safeguard_fund_mapping_get_source (mapping), ==, "bank");
  fund_append (fund, "period-locked 2018-04-01 - - | {\"period\": \"2017-18\"}");
  g_autoptr (SafeguardFundImport) import
      = safeguard_fund_import_extract (fund, mapping, bytes, written_down, NULL);
  g_autoptr (SafeguardIssue) issue = issue_of (import, 0);
  g_autoptr (GListModel) events = safeguard_fund_import_get_events (import);
  g_autoptr (SafeguardEvent) event = g_list_model_get_item (events, 0);

  g_assert_cmpint (safeguard_issue_get_code (issue), ==, SAFEGUARD_ERROR_PERIOD_LOCKED);
  g_assert_cmpuint (safeguard_issue_get_line (issue), ==, 2);
  g_assert_cmpuint (safeguard_fund_import_get_n_left_out (import), ==, 0);
  g_assert_true (g_date_time_equal (safeguard_event_get_recorded (event), written_down));
  g_assert_cmpint (safeguard_fund_get_held (fund), ==, 700);
}

/* Any extract twice over is the extract once; and held against sums that are added up here. */
static void
test_twice_is_once (void)
{
  for (guint round = 0; round < 60; round++)
    {
      g_autoptr (SafeguardPolicy) policy = NULL;
      g_autoptr (SafeguardFund) fund = new_fund (&policy);
      g_autoptr (GString) text = g_string_new (NAMES);
      gint64 sum = 0;

      for (guint i = 0; i < 40; i++)
        {
          gboolean in = g_test_rand_bit ();
          /* Few amounts, so that many rows are alike. */
          gint pence = g_test_rand_int_range (1, 4) * 50;

          if (g_test_rand_int_range (0, 6) == 0)
            {
              g_string_append (text, "03/04/2017,Somebody,9999,5,\n");
              continue;
            }
          g_string_append_printf (
              text, in ? "0%u/04/2017,GMP,1,,%d.%02d\n" : "0%u/04/2017,Salaries,4711,%d.%02d,\n",
              1 + i % 3, pence / 100, pence % 100);
          sum += in ? pence : -pence;
        }
      for (guint times = 0; times < 2; times++)
        {
          g_autoptr (SafeguardFundImport) import = import_text (fund, SIDES RULES, text->str, -1);

          g_assert_cmpint (safeguard_fund_get_held (fund), ==, sum);
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/funding/import/rows", test_rows);
  g_test_add_func ("/funding/import/amounts", test_amounts);
  g_test_add_func ("/funding/import/zero", test_zero);
  g_test_add_func ("/funding/import/days", test_days);
  g_test_add_func ("/funding/import/quotation-marks", test_quotation_marks);
  g_test_add_func ("/funding/import/spelt-anew", test_spelt_anew);
  g_test_add_func ("/funding/import/identity-of-before", test_identity_of_before);
  g_test_add_func ("/funding/import/saved-again", test_saved_again);
  g_test_add_func ("/funding/import/marks-that-are-alike", test_marks_that_are_alike);
  g_test_add_func ("/funding/import/nothing-is-doubled", test_nothing_is_doubled);
  g_test_add_func ("/funding/import/minus", test_minus);
  g_test_add_func ("/funding/import/minus-on-the-record", test_minus_on_the_record);
  g_test_add_func ("/funding/import/mended", test_mended);
  g_test_add_func ("/funding/import/written", test_written);
  g_test_add_func ("/funding/import/refused", test_refused);
  g_test_add_func ("/funding/import/the-record-decides", test_the_record_decides);
  g_test_add_func ("/funding/import/twice-is-once", test_twice_is_once);

  return g_test_run ();
}
