/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What people wrote for the report, in text files beside the records. */
#include "safeguard-report-making-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

/* NULL if it is empty, or cannot be read, which is noted. */
static const char *
read_text (SafeguardReport *report, const char *name, GBytes *bytes)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *decoded = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (length == 0)
    return NULL;
  if (!safeguard_encoding_decode (name, &text, &length, &decoded, &error))
    {
      safeguard_report_note (report, name, safeguard_year_say_why (error));
      return NULL;
    }

  g_autoptr (GString) plain = g_string_new (NULL);

  for (gsize i = length >= 3 && memcmp (text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0; i < length; i++)
    if (text[i] != '\r')
      g_string_append_c (plain, text[i]);
    else if (i + 1 == length || text[i + 1] != '\n')
      g_string_append_c (plain, '\n');

  return *g_strstrip (plain->str) != '\0' ? g_string_chunk_insert (report->texts, plain->str)
                                          : NULL;
}

/* "childrens-services" of "Children's Services". (transfer full) */
static char *
to_stem (const char *name)
{
  g_autofree char *plain = g_str_to_ascii (name, "C");
  GString *stem = g_string_new (NULL);
  gboolean is_apart = FALSE;

  for (const char *letter = plain; *letter != '\0'; letter++)
    if (g_ascii_isalnum (*letter))
      {
        if (is_apart && stem->len > 0)
          g_string_append_c (stem, '-');
        g_string_append_c (stem, g_ascii_tolower (*letter));
        is_apart = FALSE;
      }
    else if (*letter != '\'')
      is_apart = TRUE;

  return g_string_free (stem, FALSE);
}

void
safeguard_report_add_written (SafeguardReport *self,
                              const char *id,
                              const char *title,
                              const char *owed_by)
{
  safeguard_report_begin_section (self, id, title)->is_written = TRUE;
  safeguard_report_miss (self, safeguard_report_print (self, "its text, in %s.txt", id), owed_by);
}

static SafeguardReportSection *
add_agency (SafeguardReport *report, const char *agency)
{
  g_autofree char *stem = to_stem (agency);

  if (safeguard_report_find_section (report, stem) == NULL)
    safeguard_report_add_written (report, safeguard_report_print (report, "%s", stem),
                                  safeguard_report_print (report, "From %s", agency), agency);

  return safeguard_report_find_section (report, stem);
}

void
safeguard_report_add_agencies (const SafeguardReportMaking *self)
{
  for (guint i = 0; i < self->records->agencies->len; i++)
    {
      const SafeguardYearAgency *one
          = &g_array_index (self->records->agencies, SafeguardYearAgency, i);

      if (one->is_statutory)
        add_agency (self->report, one->name);
    }
}

/* The section that a file is named after, or that of its agency; or NULL. */
static SafeguardReportSection *
find_place (const SafeguardReportMaking *self, const char *name)
{
  g_autofree char *typed = g_strndup (name, strlen (name) - strlen (".txt"));
  g_autofree char *stem = to_stem (typed);
  g_autoptr (GPtrArray) agencies = safeguard_year_find_owners (self->records);
  SafeguardReportSection *section = safeguard_report_find_section (self->report, stem);

  for (guint i = 0; section == NULL && i < agencies->len; i++)
    {
      g_autofree char *its = to_stem (agencies->pdata[i]);

      if (strcmp (its, stem) == 0)
        section = add_agency (self->report, agencies->pdata[i]);
    }

  return section;
}

void
safeguard_report_take_writing (const SafeguardReportMaking *self, const char *name, GBytes *bytes)
{
  const char *text = read_text (self->report, name, bytes);
  SafeguardReportSection *section = text != NULL ? find_place (self, name) : NULL;

  if (text == NULL)
    return;
  if (section == NULL || section->written != NULL)
    {
      safeguard_report_note (self->report, name,
                             section == NULL ? "no part of the report and no agency has its name"
                                             : "another file has the text of that part");
      return;
    }
  section->written = text;
  /* Words make up for records that there are none of, such as in a year without incidents. */
  if (section->is_written || !safeguard_report_section_has_rows (section))
    section->missing = section->owed_by = NULL;
}
