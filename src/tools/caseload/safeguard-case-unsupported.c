/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-unsupported-private.h"

#include <string.h>

#include "safeguard-case-dataset-private.h"
#include "safeguard-error-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-list-private.h"

#define ANNEX_A "Annex A list "
#define SSDA903 "looked-after return (SSDA903), "
#define DATASET SAFEGUARD_DATASET_NAME ", ssd_"

/* A table is recognised by two headings, reduced to letters and digits. A final * matches anything.
 */
static const struct
{
  const char *first, *second, *kind;
} tables[] = {
    {"dateofcontact", "contactsource", ANNEX_A "1 (contacts)"},
    {"organisationcompleting*", "child*", ANNEX_A "2 (early help)"},
    {"eligibilitycategory", "childuniqueid", ANNEX_A "9 (care leavers)"},
    {"dateofplacementorder", "dateofmatching*", ANNEX_A "10 (adoption)"},
    {"individualadopteridentifier*", "familyidentifier*", ANNEX_A "11 (adopters)"},
    {"child", "intouch", SSDA903 "OC3 (care leavers)"},
    {"child", "datematch", SSDA903 "AD1 (adoptions)"},
    {"child", "dateplacedceased", SSDA903 "children who should be placed for adoption"},
    {"child", "prevperm", SSDA903 "previous permanence"},
    {"child", "duc", SSDA903 "UASC (unaccompanied asylum-seeking children)"},
    {"child", "swdecom", SSDA903 "social worker episodes"},
    {"upn", "enrolstatus", "school census"},
    {"upn", "ncyearactual", "school census"},
    {"sweno", "*", "children's social work workforce census"},
    {"agencyworker", "orgrole", "children's social work workforce census"},
    {"addrpersonid", "*", DATASET "address"},
    {"cinfassessmentid", "*", DATASET "assessment_factors"},
    {"cleapersonid", "*", DATASET "care_leavers"},
    {"lacppersonid", "*", DATASET "cla_care_plan"},
    {"clacpersonid", "*", DATASET "cla_convictions"},
    {"claipersonid", "*", DATASET "cla_immunisations"},
    {"lapppersonid", "*", DATASET "cla_previous_permanence"},
    {"claspersonid", "*", DATASET "cla_substance_misuse"},
    {"contpersonid", "*", DATASET "contacts"},
    {"disapersonid", "*", DATASET "disability"},
    {"earlpersonid", "*", DATASET "early_help_episodes"},
    {"ehcpactiveehcpid", "*", DATASET "ehcp_active_plans"},
    {"ehcaehcpassessmentid", "*", DATASET "ehcp_assessment"},
    {"ehcnnamedplanid", "*", DATASET "ehcp_named_plan"},
    {"ehcrehcprequestid", "*", DATASET "ehcp_requests"},
    {"famipersonid", "*", DATASET "family"},
    {"immipersonid", "*", DATASET "immigration_status"},
    {"linkpersonid", "*", DATASET "linked_identifiers"},
    {"mothpersonid", "*", DATASET "mother"},
    {"permtableid", "*", DATASET "permanence"},
    {"preppersonid", "*", DATASET "pre_proceedings"},
    {"s251tableid", "*", DATASET "s251_finance"},
    {"csdqpersonid", "*", DATASET "sdq_scores"},
    {"senntableid", "*", DATASET "sen_need"},
    {"sendtableid", "*", DATASET "send"},
    {"versionnumber", "releasedate", DATASET "version_log"},
    {"vochpersonid", "*", DATASET "voice_of_child"},
};

static gboolean
has_heading (const GPtrArray *headings, const char *pattern)
{
  gsize length = strcspn (pattern, "*");

  for (guint i = 0; i < headings->len; i++)
    if (strncmp (headings->pdata[i], pattern, pattern[length] == '*' ? length : length + 1) == 0)
      return TRUE;

  return FALSE;
}

const char *
safeguard_case_unsupported_find_table (const SafeguardExtractRow *headings)
{
  g_autoptr (GPtrArray) bare = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < headings->n_held; i++)
    g_ptr_array_add (bare, safeguard_case_name_strip (headings->held[i]));
  for (guint i = 0; bare->len > 1 && i < G_N_ELEMENTS (tables); i++)
    if (has_heading (bare, tables[i].first) && has_heading (bare, tables[i].second))
      return tables[i].kind;

  return NULL;
}

static guint
fit_headings (const SafeguardExtractRow *row, gpointer data)
{
  const char **kind = data;

  *kind = safeguard_case_unsupported_find_table (row);

  return *kind != NULL ? SAFEGUARD_HEADING_FITS_WHOLLY : 0;
}

int
safeguard_case_unsupported_find_headings (const SafeguardExtract *extract, const char **kind)
{
  return safeguard_heading_find (extract, 0, fit_headings, kind);
}

const char *
safeguard_case_unsupported_find_return (const char *element)
{
  static const char *const returns[][2] = {
      {"PupilOnRoll", "school census"},
      {"PupilNoLongerOnRoll", "school census"},
      {"CSWWWorker", "children's social work workforce census"},
      {"SchoolWorkforceMember", "school workforce census"},
      {"NamedPlan", "special educational needs return (SEN2)"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (returns); i++)
    if (g_ascii_strcasecmp (element, returns[i][0]) == 0)
      return returns[i][1];

  return NULL;
}

static char *
describe_file (const SafeguardCaseFile *file)
{
  return g_strdup_printf ("%s is recognised as \"%s\", which %s", file->name, file->kind,
                          file->not_read);
}

/* A summary is short. The table of files has them all. */
#define MAX_NAMED 5

/* Adds "@start: a; b.", if there are any @names. */
static void
add_list (GPtrArray *sentences, const char *start, const GPtrArray *names)
{
  g_autoptr (GString) text = g_string_new (start);

  for (guint i = 0; i < MIN (names->len, MAX_NAMED); i++)
    g_string_append_printf (text, "%s %s", i == 0 ? ":" : ";", (const char *)names->pdata[i]);
  if (names->len > MAX_NAMED)
    g_string_append_printf (text, "; and %u more", names->len - MAX_NAMED);
  if (names->len > 0)
    g_ptr_array_add (sentences, g_strconcat (text->str, ".", (char *)NULL));
}

void
safeguard_case_rows_describe_unread (const SafeguardCaseRows *self, GPtrArray *sentences)
{
  g_autoptr (GPtrArray) kinds = g_ptr_array_new ();
  g_autoptr (GPtrArray) blocks = g_ptr_array_new ();

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->is_unsupported)
        safeguard_texts_add_once (kinds, file->kind);
      else if (file->not_read != NULL)
        g_ptr_array_add (sentences, g_strdup_printf ("%s %s.", file->name, file->not_read));
      for (guint j = 0; file->ignored != NULL && file->ignored[j] != NULL; j++)
        safeguard_texts_add_once (blocks, file->ignored[j]);
    }
  add_list (sentences, "Recognised but not supported", kinds);
  add_list (sentences, "These XML blocks are ignored", blocks);
}

gboolean
safeguard_case_rows_check_supported (const SafeguardCaseRows *self, GError **error)
{
  const SafeguardCaseFile *unread = NULL;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->not_read != NULL && unread == NULL)
        unread = file;
      for (guint j = 0; j < SAFEGUARD_CASE_N_FIELDS; j++)
        if ((file->fields & SAFEGUARD_CASE_BIT (j)) != 0 && safeguard_case_field_is_event (j))
          return TRUE;
    }
  if (unread == NULL)
    return TRUE;

  g_autofree char *message = describe_file (unread);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_MISSING_KEY, NULL, message,
      "Give the children in need census, the SSDA903 episodes, Annex A lists 3 to 8, or the "
      "Standard Safeguarding Dataset's tables of episodes and plans.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

void
safeguard_case_file_set_unsupported (SafeguardCaseFile *file)
{
  file->not_read = g_strdup ("is not supported");
  file->is_unsupported = TRUE;
}
