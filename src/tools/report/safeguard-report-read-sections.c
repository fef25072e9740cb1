/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the report's written sections from text or Word files. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-draft-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-names-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-office-words-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-report-labels-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-report-outline-private.h"

/* (transfer full) */
static char *
read_text (const char *name, GBytes *bytes, GError **error)
{
  g_autofree char *decoded = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (!safeguard_encoding_decode (name, &text, &length, &decoded, error))
    return NULL;

  g_autoptr (GString) plain = g_string_new (NULL);

  for (gsize i = safeguard_encoding_measure_mark (text, length); i < length; i++)
    if (text[i] != '\r')
      g_string_append_c (plain, text[i]);
    else if (i + 1 == length || text[i + 1] != '\n')
      g_string_append_c (plain, '\n');

  return g_strdup (g_strstrip (plain->str));
}

/* NULL if it has no words, or cannot be read, which is noted. */
static const char *
read_words (SafeguardYearlyReport *report, const char *name, GBytes *bytes)
{
  g_autoptr (GError) error = NULL;
  gboolean has_tables = FALSE;

  if (g_bytes_get_size (bytes) == 0)
    {
      safeguard_report_note (report, name, "it is empty or cannot be opened");
      return NULL;
    }

  g_autofree char *text = safeguard_office_is_document (name)
                              ? safeguard_draft_read_prose (name, bytes, &has_tables, &error)
                              : read_text (name, bytes, &error);

  if (has_tables)
    safeguard_report_note (report,
                           safeguard_report_print (report, "Text in the tables of %s", name),
                           "only paragraphs are read");
  else if (text == NULL || *text == '\0')
    safeguard_report_note (report, name,
                           text == NULL
                               ? safeguard_report_explain_error (report, error)
                               : "it has no text, or is a template that has not been filled in");

  return text != NULL && *text != '\0' ? g_string_chunk_insert (report->texts, text) : NULL;
}

void
safeguard_report_add_written (SafeguardYearlyReport *self,
                              const char *id,
                              const char *title,
                              const char *owed_by)
{
  safeguard_report_begin_section (self, id, title)->is_written = TRUE;
  safeguard_report_miss (self, safeguard_report_print (self, "text in %s.txt", id), owed_by);
}

static SafeguardReportSection *
add_agency (SafeguardYearlyReport *report, const char *agency)
{
  g_autofree char *stem = safeguard_name_to_slug (agency);

  if (safeguard_report_find_section (report, stem) == NULL)
    {
      safeguard_report_add_written (report, safeguard_report_print (report, "%s", stem),
                                    safeguard_report_print (report, "From %s", agency), agency);
      safeguard_report_find_section (report, stem)->agency = agency;
    }

  return safeguard_report_find_section (report, stem);
}

/* The same for a file's name, without its extension. (transfer full) */
static char *
to_file_stem (const char *name)
{
  const char *ending = strrchr (name, '.');
  g_autofree char *typed
      = g_strndup (name, ending != NULL ? (gsize)(ending - name) : strlen (name));

  return safeguard_name_to_slug (typed);
}

/* The only one of @agencies that a general word for a safeguarding partner can mean, as "police"
 * means "Leicestershire Police". Otherwise NULL. */
static const char *
find_by_general_word (const GPtrArray *agencies, const char *stem)
{
  static const char *const kinds[][2] = {{"police", SAFEGUARD_ROLE_POLICE},
                                         {"council", SAFEGUARD_ROLE_COUNCIL},
                                         {"health", SAFEGUARD_ROLE_HEALTH}};
  const char *kind = NULL, *found = NULL;
  guint n_found = 0;

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    kind = strcmp (stem, kinds[i][0]) == 0 ? kinds[i][1] : kind;
  if (kind == NULL)
    return NULL;
  for (guint i = 0; i < agencies->len; i++)
    {
      g_autoptr (SafeguardOrganisation) who
          = safeguard_organisation_resolve (NULL, agencies->pdata[i]);

      if (safeguard_organisation_is_kind (who, kind) && n_found++ == 0)
        found = agencies->pdata[i];
    }

  return n_found == 1 ? found : NULL;
}

/* The agency that a file is named after; or NULL. */
static const char *
find_agency (const SafeguardReportMaking *self, const char *stem)
{
  g_autoptr (GPtrArray) agencies = safeguard_year_find_owners (self->records);

  for (guint i = 0; i < agencies->len; i++)
    {
      g_autofree char *its = safeguard_name_to_slug (agencies->pdata[i]);

      if (strcmp (its, stem) == 0)
        return agencies->pdata[i];
    }

  /* An area has one police force, but "health" could be any of its trusts. */
  return strcmp (stem, SAFEGUARD_ROLE_POLICE) == 0 ? find_by_general_word (agencies, stem) : NULL;
}

/* The section that a file is named after, or NULL if the report does not have it yet. */
static SafeguardReportSection *
find_section (const SafeguardReportMaking *self, const char *stem)
{
  SafeguardReportSection *section = safeguard_report_find_section (self->report, stem);

  if (section != NULL)
    return section;

  g_autoptr (GPtrArray) partners = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearAgency, agency, self->records->agencies)
    if (agency->is_statutory)
      g_ptr_array_add (partners, (char *)agency->name);

  const char *partner = find_by_general_word (partners, stem);

  /* Another agency may have that very name, and its own section. */
  if (partner == NULL
      || (strcmp (stem, SAFEGUARD_ROLE_POLICE) != 0 && find_agency (self, stem) != NULL))
    return NULL;

  return add_agency (self->report, partner);
}

/* Reports a section's file that could not be opened or was read as a table, because its text is not
 * used. */
static void
note_mistaken (const SafeguardReportMaking *self)
{
  SafeguardYearlyReport *report = self->report;
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < report->records->remarks->len; i++)
    {
      const SafeguardYearRemark *one
          = &g_array_index (report->records->remarks, SafeguardYearRemark, i);

      if (one->at.file == NULL || !g_hash_table_add (told, (char *)one->at.file))
        continue;

      g_autofree char *small = g_ascii_strdown (one->at.file, -1), *stem = to_file_stem (small);
      const SafeguardReportSection *section = find_section (self, stem);

      if (section != NULL && section->is_written && g_str_has_suffix (small, ".txt"))
        safeguard_report_note (report, one->at.file,
                               "it looks like a table or cannot be read. Save it as .docx");
    }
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
  note_mistaken (self);
}

/* The folder may also have documents that are unrelated to the report. */
static void
note_stray (SafeguardYearlyReport *report, const char *name, const char *stem)
{
  g_autofree char *words = g_strdelimit (g_strconcat (" ", stem, " ", NULL), "-", ' ');

  if (!safeguard_office_is_document (name) || strcmp (stem, "forward") == 0
      || safeguard_label_has (words, "foreword|effect|scrutineer|scrutineers"))
    safeguard_report_note (report, name,
                           "its name does not match a section of the report or an agency");
}

/* Removes the importer's warnings about a named document that the report uses. */
static void
withdraw_remarks (const SafeguardYearRecords *records, const char *name)
{
  GArray *remarks = records->remarks, *omissions = records->omissions;

  for (guint i = omissions->len; i-- > 0;)
    {
      const char *file = g_array_index (omissions, SafeguardYearOmission, i).at.file;
      g_autofree char *base = file != NULL ? g_path_get_basename (file) : NULL;

      if (g_strcmp0 (base, name) == 0)
        g_array_remove_index (omissions, i);
    }
  for (guint i = remarks->len; i-- > 0;)
    {
      const char *file = g_array_index (remarks, SafeguardYearRemark, i).at.file;
      g_autofree char *base = file != NULL ? g_path_get_basename (file) : NULL;

      if (g_strcmp0 (base, name) == 0)
        g_array_remove_index (remarks, i);
    }
}

#define NAME_THE_FILE "To publish it, give the file directly, not just its folder"

static const char *
say_other_year (SafeguardYearlyReport *report, const char *start, guint year)
{
  g_autofree char *text = safeguard_financial_year_to_text ((gint)year);

  return safeguard_report_print (report, "%s %s. " NAME_THE_FILE, start, text);
}

/* Why a file may not be published, whatever it says; NULL if it may. @section is NULL for an agency
 * that has none yet. */
static const char *
check_file (SafeguardYearlyReport *report,
            const SafeguardReportSection *section,
            const char *agency,
            const char *name,
            const char *found_in)
{
  guint year = safeguard_office_find_year (found_in);

  /* In a subfolder, police.txt may be what the police wrote about a child. */
  if (strchr (found_in, '/') != NULL)
    return "it is not in the main records folder. " NAME_THE_FILE;
  if (year != 0 && year != report->year)
    return say_other_year (report, "its folder is for", year);
  /* The owner of an action may be a person, and the file may be about them. */
  if (agency != NULL
      && safeguard_report_decide_label (report, SAFEGUARD_LABEL_AGENCY, agency).text == NULL)
    {
      g_autofree char *line = safeguard_label_to_approval (agency);

      return safeguard_report_print (
          report,
          "libsafeguard does not recognise the agency. To publish it, "
          "add \"%s\" to " SAFEGUARD_HINT ("saved-answers", "your saved answers"),
          line);
    }
  /* Reviews.docx is more likely a register, with names in it, than words for the public. */
  if (section != NULL && !section->is_written && safeguard_office_is_document (name))
    return safeguard_report_print (report, "if it is meant for publication, save it as %s.txt",
                                   section->id);

  return NULL;
}

/* Why a text that was only found seems to be another year's; NULL if it does not. */
static const char *
check_year (SafeguardYearlyReport *report, const char *text, const char *found_in)
{
  gboolean names_own;
  guint other = safeguard_report_find_other_year (text, report->year, &names_own);

  if (*found_in == '\0' || names_own)
    return NULL;
  if (other != 0)
    return say_other_year (report, "it seems to be about", other);
  if (safeguard_report_has_other_records (report) && safeguard_office_find_year (found_in) == 0)
    return say_other_year (report, "it is kept with the records for", report->records->year);

  return NULL;
}

/* People may edit our draft, so it is recognised by its headings and not by its seal. */
static gboolean
is_whole_report (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  return g_strv_contains ((const char *const *)lines, SAFEGUARD_REPORT_IN_BRIEF)
         && g_strv_contains ((const char *const *)lines, SAFEGUARD_REPORT_ABOUT);
}

/* The text to publish; NULL if there is none, which is noted. */
static const char *
read_section (SafeguardYearlyReport *report,
              const char *title,
              const char *name,
              const char *found_in,
              GBytes *bytes)
{
  const char *typed = read_words (report, name, bytes);
  gboolean had_prompts = FALSE;

  if (typed == NULL)
    return NULL;

  g_autofree char *text = safeguard_report_remove_prompts (typed, title, &had_prompts);
  const char *why = is_whole_report (typed)
                        ? "it is a draft of the whole report. Save the section in a file of its own"
                    : text == NULL ? "it is a template that has not been filled in"
                                   : check_year (report, text, found_in);

  if (why != NULL)
    {
      safeguard_report_note (report, name, why);
      return NULL;
    }
  if (had_prompts)
    safeguard_report_note (report, safeguard_report_print (report, "Part of %s", name),
                           "some lines are still template prompts");

  return g_string_chunk_insert (report->texts, text);
}

/* NULL if the report has no such section, and cannot have one. */
static SafeguardReportSection *
find_or_add_section (const SafeguardReportMaking *self, const char *id)
{
  SafeguardYearlyReport *report = self->report;
  const SafeguardOutlineEntry *entry = safeguard_report_find_outline_entry (id);

  if (entry != NULL && entry->kind == SAFEGUARD_OUTLINE_OPTIONAL
      && safeguard_report_find_section (report, id) == NULL)
    safeguard_report_add_written (report, entry->id, entry->title, entry->author);

  return find_section (self, id);
}

void
safeguard_report_take_writing (const SafeguardReportMaking *self,
                               const char *name,
                               const char *found_in,
                               GBytes *bytes)
{
  SafeguardYearlyReport *report = self->report;
  g_autofree char *stem = to_file_stem (name);
  SafeguardReportSection *section = find_or_add_section (self, stem);
  const char *agency = section != NULL ? section->agency : find_agency (self, stem);

  if (section == NULL && agency == NULL)
    {
      if (strchr (found_in, '/') == NULL)
        note_stray (report, name, stem);
      return;
    }

  const char *why = check_file (report, section, agency, name, found_in);

  if (why != NULL)
    {
      /* A file that is named is usually found as well. */
      if (section == NULL || section->written == NULL)
        safeguard_report_note (report, name, why);
      return;
    }
  if (safeguard_office_is_document (name))
    withdraw_remarks (report->records, name);
  if (section == NULL)
    section = add_agency (report, agency);
  if (section->written != NULL)
    {
      if (strcmp (section->written_in, name) != 0 || *found_in == '\0' || !section->is_named)
        safeguard_report_note (report, name, "another file already has the text for that section");
      return;
    }
  section->written = read_section (report, section->title, name, found_in, bytes);
  if (section->written == NULL)
    return;
  section->written_in = g_string_chunk_insert (report->texts, name);
  section->is_named = *found_in == '\0';
  /* Written text can replace missing records, as in a year without incidents. */
  if (section->is_written || !safeguard_report_section_has_rows (section))
    section->missing = section->owed_by = NULL;
}
