/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the text that the public report takes from the files, so that someone can read it first,
 * and the text that it holds back. */
#include "safeguard-report-proof-private.h"

#include <string.h>

#include "safeguard-report-providers-private.h"
#include "safeguard-report-labels-private.h"

typedef struct
{
  SafeguardReportProof *proof;
  const SafeguardYearlyReport *report;
  GHashTable *files; /* a text of the records -> the first file that has it */
  GHashTable *seen;
} Reader;

/* --- where a label came from */

static void
add_file (GHashTable *files, const char *text, const char *file)
{
  if (text != NULL && file != NULL && !g_hash_table_contains (files, text))
    g_hash_table_insert (files, (char *)text, (char *)file);
}

#define ADD_FILES(files, Type, array, member)                                                      \
  for (guint k = 0; (array) != NULL && k < (array)->len; k++)                                      \
  add_file (files, g_array_index (array, Type, k).member, g_array_index (array, Type, k).at.file)

static void
add_nested_files (GHashTable *files, const SafeguardYearRecords *records)
{
  for (guint i = 0; i < records->meetings->len; i++)
    ADD_FILES (files, SafeguardYearSeat,
               g_array_index (records->meetings, SafeguardYearMeeting, i).seats, agency);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearCourse, course, records->courses)
    for (guint j = 0; course->learners != NULL && j < course->learners->len; j++)
      {
        const SafeguardYearLearners *one
            = &g_array_index (course->learners, SafeguardYearLearners, j);

        add_file (files, one->heading, course->at.file);
        add_file (files, one->agency, course->at.file);
      }
}

/* The files of the labels in one section. (transfer full) */
static GHashTable *
find_files (const SafeguardYearRecords *records, const char *section)
{
  GHashTable *files = g_hash_table_new (g_str_hash, g_str_equal);

  if (strcmp (section, "priorities") == 0)
    {
      ADD_FILES (files, SafeguardYearAction, records->actions, priority);
    }
  else if (strcmp (section, "recommendations") == 0)
    {
      ADD_FILES (files, SafeguardYearAction, records->actions, source);
    }
  else if (strcmp (section, "audits") == 0)
    {
      ADD_FILES (files, SafeguardYearAudit, records->audits, theme);
      ADD_FILES (files, SafeguardYearAudit, records->audits, ref);
    }
  else if (strcmp (section, "activity") == 0)
    {
      ADD_FILES (files, SafeguardYearIndicator, records->indicators, title);
      ADD_FILES (files, SafeguardYearIndicator, records->indicators, ref);
      ADD_FILES (files, SafeguardYearIndicator, records->indicators, agency);
    }
  else if (strcmp (section, "money") == 0)
    {
      ADD_FILES (files, SafeguardYearEntry, records->entries, purpose);
      ADD_FILES (files, SafeguardYearEntry, records->entries, party);
    }
  else if (strcmp (section, "feedback") == 0)
    {
      ADD_FILES (files, SafeguardYearFeedback, records->feedback, said);
      ADD_FILES (files, SafeguardYearFeedback, records->feedback, how);
      ADD_FILES (files, SafeguardYearFeedback, records->feedback, changed);
    }
  else
    {
      ADD_FILES (files, SafeguardYearCourse, records->courses, title);
      ADD_FILES (files, SafeguardYearMeeting, records->meetings, group);
      ADD_FILES (files, SafeguardYearDecision, records->decisions, title);
      ADD_FILES (files, SafeguardYearDecision, records->decisions, group);
      ADD_FILES (files, SafeguardYearGroup, records->groups, name);
      add_nested_files (files, records);
    }
  ADD_FILES (files, SafeguardYearAgency, records->agencies, name);

  return files;
}

/* --- the two lists */

static void
add_decided (Reader *self, const char *part, SafeguardLabel label, const char *text)
{
  gboolean is_published = label.text != NULL;
  const char *file = is_published && label.text != text ? SAFEGUARD_YEAR_MAPPING
                     : text != NULL                     ? g_hash_table_lookup (self->files, text)
                                                        : NULL;

  if (label.status == SAFEGUARD_LABEL_IS_OWN || label.status == SAFEGUARD_LABEL_IS_DECLINED
      || label.status == SAFEGUARD_LABEL_IS_INCIDENT
      || !g_hash_table_add (self->seen, g_strconcat (is_published && file != NULL ? file : "", "\n",
                                                     is_published ? "+" : "-", text, NULL)))
    return;

  SafeguardReportText entry = {
      .text = is_published ? label.text : text,
      .part = part,
      .file = file,
      .basis = !is_published                                 ? NULL
               : label.status == SAFEGUARD_LABEL_IS_APPROVED ? "approved"
                                                             : "recognised",
  };

  g_array_append_val (is_published ? self->proof->published : self->proof->withheld, entry);
}

static void
add_label (Reader *self, const char *part, SafeguardLabelKind kind, const char *text)
{
  add_decided (self, part, safeguard_report_decide_label (self->report, kind, text), text);
}

static void
add_table (Reader *self, const char *part, const SafeguardListing *listing)
{
  g_autoptr (GPtrArray) providers = safeguard_report_list_providers (self->report, listing);

  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    {
      gboolean is_shown = safeguard_report_shows_row (self->report, listing, row);

      if (is_shown && row < providers->len)
        add_label (self, part, SAFEGUARD_LABEL_AGENCY, providers->pdata[row]);
      for (guint i = 0; i < listing->columns->len; i++)
        {
          const SafeguardListingColumn *column
              = &g_array_index (listing->columns, SafeguardListingColumn, i);
          SafeguardLabelKind kind = safeguard_label_kind_of_column (column->id);
          const char *text = safeguard_listing_get_cell (listing, row, i)->text;
          SafeguardLabel label = safeguard_report_decide_label (
              self->report, column->type == SAFEGUARD_COLUMN_TEXT ? kind : SAFEGUARD_LABEL_OWN,
              text);

          /* There is nothing to approve in a row that has been ruled out. */
          if (!is_shown && i == 0 && label.status != SAFEGUARD_LABEL_IS_WITHHELD)
            break;
          if (is_shown || label.status == SAFEGUARD_LABEL_IS_WITHHELD)
            add_decided (self, part, label, text);
        }
    }
}

/* The grades are the headings between the standard and the count of agencies with no grade. */
static void
add_grades (Reader *self, const char *part, const SafeguardListing *typed)
{
  for (guint i = 1; typed != NULL && i + 1 < typed->columns->len; i++)
    add_label (self, part, SAFEGUARD_LABEL_TOPIC,
               g_array_index (typed->columns, SafeguardListingColumn, i).heading);
}

static void
add_section (Reader *self, const SafeguardReportSection *section)
{
  g_autoptr (GHashTable) files = find_files (self->report->records, section->id);

  self->files = files;
  add_label (self, section->id, SAFEGUARD_LABEL_AGENCY, section->agency);
  for (guint i = 0; section->missing != NULL && section->owing != NULL && i < section->owing->len;
       i++)
    add_label (self, section->id, SAFEGUARD_LABEL_AGENCY, section->owing->pdata[i]);
  if (section->written != NULL)
    {
      char *text = safeguard_incident_names_remove (self->report->incident_names, section->written);
      SafeguardReportText entry = {text, section->id, section->written_in, "written"};

      g_ptr_array_add (self->proof->owned, text);
      g_array_append_val (self->proof->published, entry);
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportTable, table, section->tables)
    {
      if (table->is_internal)
        continue;
      add_table (self, section->id, table->listing);
      add_grades (self, section->id, table->typed_grades);
    }
  self->files = NULL;
}

SafeguardReportProof *
safeguard_report_proof_new (const SafeguardYearlyReport *report)
{
  SafeguardReportProof *proof = g_new (SafeguardReportProof, 1);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) files = g_hash_table_new (g_str_hash, g_str_equal);
  Reader reader = {proof, report, files, seen};

  *proof = (SafeguardReportProof){g_array_new (FALSE, FALSE, sizeof (SafeguardReportText)),
                                  g_array_new (FALSE, FALSE, sizeof (SafeguardReportText)),
                                  g_ptr_array_new_with_free_func (g_free)};
  add_file (files, report->records->partnership, report->records->partnership_file);
  add_label (&reader, "title", SAFEGUARD_LABEL_GROUP, report->records->partnership);
  for (guint i = 0; i < report->sections->len; i++)
    add_section (&reader, &g_array_index (report->sections, SafeguardReportSection, i));

  return proof;
}

void
safeguard_report_proof_free (SafeguardReportProof *self)
{
  g_array_unref (self->published);
  g_array_unref (self->withheld);
  g_ptr_array_unref (self->owned);
  g_free (self);
}

/* --- for programs and people */

static void
write_texts (const GArray *texts, const char *name, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportText, one, texts)
    {
      g_autofree char *line = one->basis == NULL ? safeguard_label_to_approval (one->text) : NULL;

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "text", one->text);
      safeguard_json_add_text (builder, "part", one->part);
      safeguard_json_add_text (builder, "file", one->file);
      safeguard_json_add_text (builder, line != NULL ? "approve_with" : "basis",
                               line != NULL ? line : one->basis);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_report_proof_write (const SafeguardReportProof *self, SafeguardJson *builder)
{
  write_texts (self->published, "published", builder);
  write_texts (self->withheld, "withheld", builder);
}

SafeguardListing *
safeguard_report_proof_list_published (const SafeguardReportProof *self)
{
  static const SafeguardListingColumn columns[]
      = {{"text", "Text"},
         {"part", "Section"},
         {"file", "File"},
         {"basis", "Basis"},
         {"in_tables", "Also in the CSV files", SAFEGUARD_COLUMN_BOOLEAN},
         {NULL}};
  SafeguardListing *listing
      = safeguard_listing_new ("published", "Text from your files that will be published", columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportText, one, self->published)
    {
      safeguard_listing_put_text (listing, one->text);
      safeguard_listing_put_text (listing, one->part);
      safeguard_listing_put_text (listing, one->file);
      safeguard_listing_put_text (listing, one->basis);
      safeguard_listing_put_number (
          listing, TRUE, strcmp (one->basis, "written") != 0 && strcmp (one->part, "title") != 0);
    }

  return listing;
}

SafeguardListing *
safeguard_report_proof_list_withheld (const SafeguardReportProof *self)
{
  static const SafeguardListingColumn columns[] = {{"text", "Text"},
                                                   {"part", "Section"},
                                                   {"file", "File"},
                                                   {"approve_with", "Line for your saved answers"},
                                                   {NULL}};
  SafeguardListing *listing
      = safeguard_listing_new ("withheld", "Labels that need approval", columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportText, one, self->withheld)
    {
      g_autofree char *line = safeguard_label_to_approval (one->text);

      safeguard_listing_put_text (listing, one->text);
      safeguard_listing_put_text (listing, one->part);
      safeguard_listing_put_text (listing, one->file);
      safeguard_listing_put_text (listing, line);
    }

  return listing;
}
