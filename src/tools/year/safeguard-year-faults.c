/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How the files were read: problems, recognised tables and open questions. */
#include "safeguard-year-subjects-private.h"

static const struct
{
  const char *id, *said;
} kinds[] = {
    [SAFEGUARD_YEAR_REMARK_FAULT] = {"fault", "fault"},
    [SAFEGUARD_YEAR_REMARK_READ_AS] = {"read-as", "unclear"},
    [SAFEGUARD_YEAR_REMARK_MISSING] = {"missing", "not recorded"},
};

SafeguardListing *
safeguard_year_list_faults (const SafeguardYearAsked *asked)
{
  /* The location has another id here, so that it is not hidden as a detail. */
  static const SafeguardListingColumn columns[]
      = {{"kind", "Type"}, {"says", "Problem"}, {"where", "Location"}, {NULL}};
  SafeguardListing *listing
      = safeguard_listing_new ("faults", "Data errors and assumptions", columns);
  const GArray *remarks = asked->records->remarks;

  for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
    for (guint i = 0; i < remarks->len; i++)
      {
        const SafeguardYearRemark *remark = &g_array_index (remarks, SafeguardYearRemark, i);

        if (remark->kind != kind)
          continue;
        safeguard_listing_put_text (listing, kinds[kind].said);
        safeguard_listing_put_text (listing, remark->says);
        safeguard_year_put_place (listing, &remark->at);
      }

  return listing;
}

static void
add_position (SafeguardJson *builder, const char *name, guint position)
{
  if (position > 0)
    safeguard_json_add_integer (builder, name, position);
  else
    safeguard_json_add_text (builder, name, NULL);
}

/* Begins an object that has a place. */
static void
begin_placed (SafeguardJson *builder, const SafeguardCellPlace *at)
{
  g_autofree char *place = safeguard_cell_place_to_text (at);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "place", place);
  safeguard_json_add_text (builder, "file", at->file);
  safeguard_json_add_text (builder, "sheet", at->sheet);
  add_position (builder, "row", at->row);
  add_position (builder, "column", at->column);
}

/* The sample values of each column, by the place of its heading. (transfer full) */
static GHashTable *
index_samples (const SafeguardYearRecords *records)
{
  GHashTable *samples = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; records->questions->len > 0 && i < records->columns->len; i++)
    {
      const SafeguardYearColumn *column = &g_array_index (records->columns, SafeguardYearColumn, i);
      char *place = safeguard_cell_place_to_text (&column->at);

      if (place != NULL)
        g_hash_table_insert (samples, place, column->samples);
    }

  return samples;
}

static void
add_examples (SafeguardJson *builder, const SafeguardYearQuestion *question, GHashTable *samples)
{
  static const char *const none[] = {NULL};
  g_autofree char *place = safeguard_cell_place_to_text (&question->at);
  const char *const *values = place != NULL ? g_hash_table_lookup (samples, place) : NULL;

  safeguard_json_add_texts (builder, "samples", values != NULL ? values : none);
  safeguard_json_add_texts (builder, "headings",
                            question->headings != NULL ? question->headings : none);
}

void
safeguard_year_write_questions (const SafeguardYearRecords *records, SafeguardJson *builder)
{
  g_autoptr (GHashTable) samples = index_samples (records);

  safeguard_json_begin_list (builder, "questions");
  for (guint i = 0; i < records->questions->len; i++)
    {
      const SafeguardYearQuestion *question
          = &g_array_index (records->questions, SafeguardYearQuestion, i);

      begin_placed (builder, &question->at);
      safeguard_json_add_text (builder, "asks", question->asks);
      safeguard_json_add_texts (builder, "choices", question->choices);
      safeguard_json_add_texts (builder, "lines", question->lines);
      safeguard_json_add_text (builder, "kind", question->kind);
      safeguard_json_add_integer (builder, "affects", question->n_affected);
      add_examples (builder, question, samples);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_year_write_faults (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  const SafeguardYearRecords *records = asked->records;

  safeguard_json_begin_list (builder, "remarks");
  for (guint i = 0; i < records->remarks->len; i++)
    {
      const SafeguardYearRemark *remark = &g_array_index (records->remarks, SafeguardYearRemark, i);

      begin_placed (builder, &remark->at);
      safeguard_json_add_text (builder, "kind", kinds[remark->kind].id);
      safeguard_json_add_text (builder, "says", remark->says);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "sources");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSource, source, records->sources)
    {
      begin_placed (builder, &source->at);
      safeguard_json_add_text (builder, "kind", source->kind);
      safeguard_json_add_integer (builder, "records", source->n_records);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_year_write_questions (records, builder);
  safeguard_json_add_boolean (builder, "incomplete",
                              safeguard_year_records_are_incomplete (records));
  safeguard_json_add_integer (builder, "other_files", records->n_other_files);
  safeguard_json_add_text (builder, "not_used", records->not_used);
  safeguard_json_begin_list (builder, "not_read");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearOmission, omission, records->omissions)
    {
      begin_placed (builder, &omission->at);
      safeguard_json_add_text (builder, "reason", omission->reason);
      safeguard_json_add_boolean (builder, "may_hide_actions", omission->may_hide);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
count (GPtrArray *said, guint n, const char *one, const char *many)
{
  if (n > 0)
    g_ptr_array_add (said, g_strdup_printf ("%u %s", n, n == 1 ? one : many));
}

void
safeguard_year_report_faults (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  const SafeguardYearRecords *records = asked->records;
  const struct
  {
    const GArray *list;
    const char *name;
  } looked_for[] = {
      {records->indicators, "figures"}, {records->risks, "risks"}, {records->meetings, "meetings"}};
  g_autoptr (GPtrArray) absent = g_ptr_array_new ();
  g_autoptr (GPtrArray) said = g_ptr_array_new_with_free_func (g_free);
  guint n[G_N_ELEMENTS (kinds)] = {0};

  for (guint i = 0; i < G_N_ELEMENTS (looked_for); i++)
    if (looked_for[i].list->len == 0)
      g_ptr_array_add (absent, (char *)looked_for[i].name);
  safeguard_year_report_some (lines, "Missing from the files, so not checked", absent);
  for (guint i = 0; i < records->remarks->len; i++)
    n[g_array_index (records->remarks, SafeguardYearRemark, i).kind]++;

  g_autofree char *files = safeguard_year_records_name_faulty (records);
  guint n_errors = n[SAFEGUARD_YEAR_REMARK_FAULT];

  if (n_errors > 0)
    g_ptr_array_add (said, g_strdup_printf ("%u %s (in %s)", n_errors,
                                            n_errors == 1 ? "error" : "errors", files));
  count (said, n[SAFEGUARD_YEAR_REMARK_READ_AS], "assumption", "assumptions");
  count (said, n[SAFEGUARD_YEAR_REMARK_MISSING], "missing detail", "missing details");

  g_autofree char *all = safeguard_year_say_some (said, G_MAXINT);

  if (said->len > 0)
    g_ptr_array_add (lines, g_strdup_printf ("Data quality: %s.", all));
}
