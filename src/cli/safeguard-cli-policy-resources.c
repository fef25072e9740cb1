/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints a partnership's resources and duties for `policy show`. */
#include "safeguard-cli-private.h"

static char *
partner_or_not (JsonObject *agency, const char *member)
{
  return g_strdup (safeguard_json_boolean (agency, member) ? "safeguarding partner"
                                                           : "relevant agency");
}

static char *
may_or_not (JsonObject *right, const char *member)
{
  const char *words = safeguard_json_text (right, member);

  return safeguard_json_boolean (right, "forbidden") ? g_strconcat ("may not ", words, NULL)
                                                     : g_strdup (words);
}

/* "what was done, local reviews" */
static char *
ids_in_words (JsonObject *object, const char *member)
{
  char *text = safeguard_json_joined (object, member);

  return text != NULL ? g_strdelimit (text, "-", ' ') : NULL;
}

static void
print_money (JsonObject *money, SafeguardPage *page)
{
  static const SafeguardColumn contributors[]
      = {{"Contributor", "name"}, {"Share", "share"}, {NULL}};
  static const SafeguardColumn reserves[]
      = {{"Reserve", "name"}, {"Purpose", "purpose"}, {"When it can be used", "draw_down"}, {NULL}};

  safeguard_page_heading (page, "Funding");
  for (guint i = 0; i < safeguard_json_length (money, "clauses"); i++)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_PLAIN, "  * ",
        safeguard_json_text (safeguard_json_element (money, "clauses", i), "says"));
  safeguard_page_list (page, NULL, contributors, money, "contributors");
  safeguard_page_list (page, NULL, reserves, money, "reserves");
}

/* A board had neither safeguarding partners nor relevant agencies. */
static gboolean
has_partners (JsonObject *answer)
{
  for (guint i = 0; i < safeguard_json_length (answer, "agencies"); i++)
    if (json_object_get_boolean_member (safeguard_json_element (answer, "agencies", i), "partner"))
      return TRUE;

  return FALSE;
}

static void
print_checklists (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "checklists"); i++)
    {
      JsonObject *checklist = safeguard_json_element (answer, "checklists", i);
      JsonArray *questions = json_object_get_array_member (checklist, "questions");
      g_autofree char *heading
          = g_strdup_printf ("%s (safeguard check %s)", safeguard_json_text (checklist, "name"),
                             safeguard_json_text (checklist, "id"));

      safeguard_page_heading (page, heading);
      for (guint j = 0; j < json_array_get_length (questions); j++)
        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  * ",
                                  json_array_get_string_element (questions, j));
    }
}

static void
print_decisions (JsonObject *answer, gboolean remarks, SafeguardPage *page)
{
  static const SafeguardColumn with_remarks[]
      = {{"Who", "holders"}, {"May", "words", may_or_not}, {"Note", "note"}, {NULL}};
  static const SafeguardColumn alone[] = {{"Who", "holders"}, {"May", "words", may_or_not}, {NULL}};

  safeguard_page_list (page, "Decision-making powers", remarks ? with_remarks : alone, answer,
                       "decisions");
}

/* Says so if the requested section is empty. */
static void
print_absence (JsonObject *answer, SafeguardPage *page)
{
  static const char *const lists[]
      = {"seats", "checklists", "decisions", "agencies", "reports", "audits", "expectations"};

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (json_object_has_member (answer, lists[i]) && safeguard_json_length (answer, lists[i]) == 0)
      {
        g_autofree char *text
            = g_strdup_printf ("The documents included for %s do not list any %s.",
                               safeguard_json_text (answer, "area"),
                               strcmp (lists[i], "seats") == 0 ? "members" : lists[i]);

        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", text);
      }
}

void
safeguard_cli_print_held (JsonObject *answer, gboolean remarks, SafeguardPage *page)
{
  static const SafeguardColumn seats[] = {{"Member", "name"},
                                          {"Member of", "bodies", ids_in_words},
                                          {"Represents", "agency", safeguard_json_words},
                                          {"Type", "class"},
                                          {NULL}};
  static const SafeguardColumn agencies[] = {{"Agency", "name"},
                                             {"Status", "partner", partner_or_not},
                                             {"Takes part in", "takes_part", ids_in_words},
                                             {NULL}};
  static const SafeguardColumn of_board[]
      = {{"Agency", "name"}, {"Takes part in", "takes_part", ids_in_words}, {NULL}};
  static const SafeguardColumn reports[] = {{"Report", "name"},
                                            {"By", "by_names"},
                                            {"Contents", "contents", ids_in_words},
                                            {"Sent to", "recipients", ids_in_words},
                                            {"When", "limit"},
                                            {NULL}};
  static const SafeguardColumn expectations[]
      = {{"Expectation", "name"}, {"Set", "set", safeguard_json_words}, {NULL}};
  static const SafeguardColumn audits[] = {{"Audit", "name"},
                                           {"By", "by_names"},
                                           {"Topics", "topics", ids_in_words},
                                           {"When", "limit"},
                                           {NULL}};

  gboolean alone = !json_object_has_member (answer, "bodies");

  if (alone)
    {
      print_absence (answer, page);
      safeguard_page_list (page, "Members", seats, answer, "seats");
      print_checklists (answer, page);
    }
  print_decisions (answer, remarks, page);
  safeguard_page_list (page, "Agencies", has_partners (answer) ? agencies : of_board, answer,
                       "agencies");
  safeguard_page_list (page, "Reports", reports, answer, "reports");
  safeguard_page_list (page, "Audits", audits, answer, "audits");
  safeguard_page_list (page, "Expectations", expectations, answer, "expectations");
  if (safeguard_json_object (answer, "money") != NULL)
    print_money (safeguard_json_object (answer, "money"), page);
}
