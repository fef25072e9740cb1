/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the column by which children are grouped. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-issue-remedy-private.h"

/* Names that different years or systems use for the same column. */
static const char *const alike[][5] = {
    {"sex", "gender", "gendercurrent", "persongendercurrent", NULL},
    {"ethnicity", "ethnicorigin", "ethnicgroup", "ethnic", NULL},
    {"primaryneedcode", "primaryneed", "cin", "categoryofneed", NULL},
    {"disability", "disabilities", "disabled", "childdisability", NULL},
};

/* Elements of a census that only contain other elements. They are not suggested. */
static const char *const containers[] = {"Message",
                                         "Header",
                                         "CollectionDetails",
                                         "Source",
                                         "Children",
                                         "ChildIdentifiers",
                                         "ChildCharacteristics",
                                         "Assessments",
                                         "CINPlanDates",
                                         "Section47",
                                         "ChildProtectionPlans",
                                         "Reviews",
                                         NULL};

/* More than any real file has. Further names are not suggested. */
#define MAX_NAMES 1000
/* The most names that an error lists. */
#define MAX_LISTED 60

static gboolean
is_alike (const char *one, const char *other)
{
  for (guint i = 0; i < G_N_ELEMENTS (alike); i++)
    if (g_strv_contains (alike[i], one) && g_strv_contains (alike[i], other))
      return TRUE;

  return FALSE;
}

static gboolean
is_by (const char *by, const char *name)
{
  g_autofree char *said = safeguard_case_name_strip (by);
  g_autofree char *bare = safeguard_case_name_strip (name);
  SafeguardCaseField field = safeguard_case_field_find (name);

  if (g_ascii_strcasecmp (by, name) == 0 || (*said != '\0' && strcmp (said, bare) == 0))
    return TRUE;

  return is_alike (said, bare)
         || (field != SAFEGUARD_CASE_N_FIELDS && field != SAFEGUARD_CASE_FIELD_CHILD
             && safeguard_case_field_find (by) == field);
}

gboolean
safeguard_case_rows_have_name (SafeguardCaseRows *self, const char *name)
{
  if (self->by == NULL || *name == '\0')
    return FALSE;
  if (!self->has_by && self->names->len < MAX_NAMES
      && !g_ptr_array_find_with_equal_func (self->names, name, g_str_equal, NULL))
    g_ptr_array_add (self->names, g_string_chunk_insert_const (self->texts, name));
  if (!is_by (self->by, name))
    return FALSE;
  self->has_by = TRUE;

  return TRUE;
}

/* (transfer full) */
static char *
suggest_columns (const GPtrArray *names)
{
  GString *text = g_string_new ("Use one of the columns in the files: ");

  for (guint i = 0; i < MIN (names->len, MAX_LISTED); i++)
    g_string_append_printf (text, "%s\"%s\"", i > 0 ? ", " : "", (const char *)names->pdata[i]);
  if (names->len > MAX_LISTED)
    g_string_append_printf (text, " and %u more", names->len - MAX_LISTED);

  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

gboolean
safeguard_case_rows_check_by (const SafeguardCaseRows *self, GError **error)
{
  if (self->by == NULL || self->has_by)
    return TRUE;

  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < self->names->len; i++)
    if (!g_strv_contains (containers, self->names->pdata[i]))
      g_ptr_array_add (names, self->names->pdata[i]);

  g_autofree char *remedy = names->len > 0 ? suggest_columns (names) : NULL;

  g_ptr_array_add (names, NULL);

  const char *nearest = safeguard_nearest (self->by, (const char *const *)names->pdata);
  g_autofree char *message = g_strdup_printf (
      "cannot group the children by \"%s\", because none of the files has that column", self->by);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new (
      SAFEGUARD_ERROR_UNKNOWN_COLUMN, SAFEGUARD_ISSUE_SEVERITY_ERROR, NULL, nearest, message);

  safeguard_issue_set_remedy (issue, remedy != NULL ? remedy : "Add a file that has this column.");
  safeguard_error_set_issue (error, issue);

  return FALSE;
}
