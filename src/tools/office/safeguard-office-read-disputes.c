/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads stored records, and adds the disputes to those from a business unit's tables. */
#include "safeguard-office-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/dispute/safeguard-kind-dispute-private.h"
#include "links/safeguard-links-private.h"
#include "loader/safeguard-loader-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-office-organisations-private.h"
#include "safeguard-office-stored-readers-private.h"
#include "safeguard-record-private.h"

typedef struct
{
  SafeguardOffice *office;
  SafeguardLoader *loader;
  GHashTable *rows; /* from a folded reference and a date to a position in the disputes, from 1 */
  GHashTable *incidents;
  const char *incident_file, *dispute_file; /* the first of each */
  const char *concern_file;                 /* the latest */
  guint n_incidents, n_disputes;
  gboolean has_unreadable;
  GArray *meetings, *funds, *others; /* of SafeguardLoadedRecord */
  GPtrArray *records, *files;        /* each record that is used, and where it is */
} Reader;

static SafeguardYearDispute
describe (SafeguardOffice *self, const char *file, const SafeguardDisputeLog *log)
{
  SafeguardYearDispute dispute = {.at = {file},
                                  .ref = safeguard_office_keep (self, log->id),
                                  .step = SAFEGUARD_NOT_COUNTED,
                                  .raised = log->began,
                                  .settled = log->closed};

  if (log->stages->len > 0)
    {
      const SafeguardDisputeStage *first = &g_array_index (log->stages, SafeguardDisputeStage, 0);

      dispute.by = safeguard_office_name_typed_agency (self, first->challenger);
      dispute.with = safeguard_office_name_typed_agency (self, first->respondents);
    }

  return dispute;
}

static const char *
name_row (SafeguardOffice *self, const char *ref, SafeguardDayNumber raised)
{
  return safeguard_office_print (self, "%s %u", safeguard_office_key (self, ref),
                                 raised > SAFEGUARD_SOME_DAY ? raised : 0);
}

/* The position of the row that has the same dispute, from 1; or 0. */
static guint
take_row (Reader *self, const SafeguardYearDispute *dispute)
{
  const SafeguardDayNumber days[] = {dispute->raised, 0};
  gpointer position = NULL;

  for (guint i = 0; position == NULL && i < G_N_ELEMENTS (days); i++)
    g_hash_table_steal_extended (self->rows, name_row (self->office, dispute->ref, days[i]), NULL,
                                 &position);

  return GPOINTER_TO_UINT (position);
}

static void
add_dispute (Reader *self, const SafeguardYearDispute *dispute)
{
  GArray *disputes = self->office->records->disputes;
  guint position = take_row (self, dispute);

  if (position != 0)
    safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_READ_AS,
                             g_array_index (disputes, SafeguardYearDispute, position - 1).at,
                             "%s also has a stored record, which is used instead of this row",
                             dispute->ref);
  else
    position = g_array_set_size (disputes, disputes->len + 1)->len;
  g_array_index (disputes, SafeguardYearDispute, position - 1) = *dispute;
  if (self->n_disputes++ == 0)
    self->dispute_file = dispute->at.file;
}

static gboolean
count_record (SafeguardOffice *self, const SafeguardLoadedRecord *loaded)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (loaded->record, &error);

  if (result != NULL)
    safeguard_office_count_stored (self, loaded, result, NULL);
  else
    safeguard_office_warn_stored (self, loaded->file, error);

  return result != NULL;
}

static void
count_others (SafeguardOffice *self, const GArray *others)
{
  static const char *fields[] = {NULL};

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, incident, self->records->incidents)
    if (incident->record != NULL)
      count_record (self, &(SafeguardLoadedRecord){incident->at.file, incident->record});
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDispute, dispute, self->records->disputes)
    if (dispute->record != NULL
        && count_record (self, &(SafeguardLoadedRecord){dispute->at.file, dispute->record}))
      {
        GArray *counted = self->records->counted;
        SafeguardYearStored *stored
            = &g_array_index (counted, SafeguardYearStored, counted->len - 1);

        stored->parties[0] = dispute->by;
        stored->parties[1] = dispute->with;
      }
  SAFEGUARD_ARRAY_FOREACH (SafeguardLoadedRecord, loaded, others)
    count_record (self, loaded);
  if (others->len > 0)
    g_array_append_vals (
        self->records->sources,
        &(SafeguardYearSource){{g_array_index (others, SafeguardLoadedRecord, 0).file},
                               "records",
                               others->len,
                               fields},
        1);
}

/* A fund or meeting whose figures are withheld is still evaluated, because it may report danger. */
static GArray *
choose_list (const Reader *self, const char *kind)
{
  const SafeguardYearRecords *records = self->office->records;

  if (g_str_equal (kind, "fund") && !safeguard_year_records_withholds (records, "fund", NULL))
    return self->funds;
  if (g_str_equal (kind, "meeting")
      && !safeguard_year_records_withholds (records, "meetings", NULL))
    return self->meetings;

  return self->others;
}

static void
read_record (Reader *self, const char *file, SafeguardAreaRecord *record)
{
  SafeguardOffice *office = self->office;
  g_autoptr (GError) error = NULL;
  const char *kind = safeguard_area_record_get_kind (record);

  if (safeguard_record_overlays_find_missing (record) != NULL)
    safeguard_office_warn (office, (SafeguardCellPlace){file},
                           "the record was kept under local rules that are not loaded");
  if (safeguard_stored_has_rejected_rows (record))
    safeguard_office_warn (office, (SafeguardCellPlace){file},
                           "a row from the record's source was rejected, so the figures from this "
                           "record may be incomplete");
  if (!g_str_equal (kind, "incident") && !g_str_equal (kind, "dispute"))
    {
      g_ptr_array_add (office->records->stored, g_object_ref (record));
      g_array_append_vals (choose_list (self, kind), &(SafeguardLoadedRecord){file, record}, 1);
      return;
    }
  if (g_str_equal (kind, "incident"))
    {
      if (!safeguard_office_add_stored_incident (office, file, record, self->incidents, &error))
        safeguard_office_warn_stored (office, file, error);
      else if (self->n_incidents++ == 0)
        self->incident_file = file;
      return;
    }

  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (record, &error);
  g_autoptr (SafeguardDisputeLog) log = result != NULL ? safeguard_dispute_log_new (result) : NULL;

  if (log == NULL)
    {
      safeguard_office_warn_stored (office, file, error);
      return;
    }
  if (log->began == 0 && log->closed == 0 && !log->is_danger && !log->is_at_risk)
    {
      safeguard_office_remark (office, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){file},
                               "the dispute has not been raised, so it is not counted");
      /* Its steps are still listed, and may include a check for danger. */
      g_ptr_array_add (office->records->stored, g_object_ref (record));
      g_array_append_vals (self->others, &(SafeguardLoadedRecord){file, record}, 1);
      return;
    }

  SafeguardYearDispute dispute = describe (office, file, log);

  dispute.record = record;
  g_ptr_array_add (office->records->stored, g_object_ref (record));
  add_dispute (self, &dispute);
}

static void
add_fault (guint position, const char *text, gpointer reader)
{
  Reader *self = reader;
  const char *file = self->files->pdata[position];

  safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){file},
                           "%s", text);
}

/* A concern may share a folder with the other records, so it is not among the faults. */
static void
omit_concern (Reader *self, const char *file)
{
  SafeguardYearOmission omission
      = {{safeguard_office_keep (self->office, file)},
         "the year leaves out every concern, even if it reports danger or overdue work. To see "
         "those, list what is due in the folder"};

  if (file != self->concern_file)
    g_array_append_val (self->office->records->omissions, omission);
  self->concern_file = file;
}

static void
report_unreadable (Reader *self, const char *file, const SafeguardLoaded *loaded)
{
  if (loaded->state == SAFEGUARD_LOADED_UNREADABLE && !loaded->is_about_file)
    safeguard_office_warn_stored (self->office, file, loaded->error);
  else
    safeguard_office_omit (
        self->office, (SafeguardCellPlace){file}, TRUE,
        safeguard_office_keep (self->office, safeguard_issue_get_message (
                                                 safeguard_error_peek_issue (loaded->error))));
  self->has_unreadable = TRUE;
  if (safeguard_loader_finds_danger (self->loader, loaded))
    g_ptr_array_add (self->office->records->unread_dangers, (char *)file);
}

static void
add_diverged (Reader *self, const char *file, SafeguardAreaRecord *record)
{
  SafeguardYearRecords *year = self->office->records;

  g_ptr_array_add (year->stored, g_object_ref (record));
  if (!count_record (self->office, &(SafeguardLoadedRecord){file, record}))
    return;

  SafeguardYearStored copy
      = g_array_index (year->counted, SafeguardYearStored, year->counted->len - 1);

  copy.counted_copy = self->records->pdata[self->records->len - 1];
  g_array_append_val (year->diverged, copy);
  g_array_set_size (year->counted, year->counted->len - 1);
}

static gboolean
take_loaded (const SafeguardLoaded *loaded, gpointer data, GError **error)
{
  Reader *self = data;
  SafeguardOffice *office = self->office;

  if (loaded->state == SAFEGUARD_LOADED_CONCERN)
    {
      omit_concern (self, loaded->file);
      return TRUE;
    }

  SafeguardCellPlace at = {safeguard_office_keep (office, loaded->source)};
  g_autofree char *problem = safeguard_loaded_describe_problem (loaded);

  if (loaded->state == SAFEGUARD_LOADED_DIVERGED)
    safeguard_office_warn (office, at, safeguard_office_print (office, "%s", problem));
  else if (problem != NULL)
    safeguard_office_remark (office, SAFEGUARD_YEAR_REMARK_FAULT, at, "%s", problem);
  if (loaded->error != NULL)
    report_unreadable (self, at.file, loaded);
  else if (loaded->state == SAFEGUARD_LOADED_DIVERGED)
    add_diverged (self, at.file, loaded->record);
  else if (loaded->state == SAFEGUARD_LOADED_COPY)
    safeguard_office_remark (office, SAFEGUARD_YEAR_REMARK_FAULT, at,
                             "another file has the same %s, so this copy is not counted",
                             safeguard_area_record_get_kind (loaded->record));
  else
    {
      g_ptr_array_add (self->records, g_object_ref (loaded->record));
      g_ptr_array_add (self->files, (char *)at.file);
    }

  return TRUE;
}

static void
read_files (Reader *self, const GArray *files)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardStoredFile, file, files)
    safeguard_loader_add_file (self->loader, file->name, file->bytes, file->is_misnamed);
  safeguard_loader_run (self->loader, take_loaded, self, NULL);
  safeguard_records_update_all (self->records, NULL, add_fault, self);
  for (guint i = 0; i < self->records->len; i++)
    read_record (self, self->files->pdata[i], self->records->pdata[i]);
}

static void
count_year (guint *counts, SafeguardDayNumber day)
{
  guint quarter;

  if (day > SAFEGUARD_SOME_DAY && safeguard_ledger_quarter_of (day, &quarter))
    counts[quarter / 4]++;
}

/* The year with the most records, and the later one if two are equal. */
static guint
find_year (const SafeguardYearRecords *records)
{
  guint counts[SAFEGUARD_LEDGER_N_QUARTERS / 4] = {0}, found = 0, most = 1;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDispute, dispute, records->disputes)
    count_year (counts, dispute->raised);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, incident, records->incidents)
    count_year (counts, safeguard_year_incident_get_first_date (incident));
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, records->meetings)
    count_year (counts, meeting->day);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, records->entries)
    count_year (counts, entry->day);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    if (stored->first != G_MAXINT && records->meetings->len + records->entries->len == 0)
      count_year (counts, stored->first);
  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    if (counts[i] >= most)
      {
        most = counts[i];
        found = SAFEGUARD_LEDGER_FIRST_YEAR + i;
      }

  return found;
}

void
safeguard_office_read_stored_records (SafeguardOffice *self,
                                      const GArray *files,
                                      SafeguardCatalogue *catalogue)
{
  static const char *fields[] = {"ref", "raised", "by", "with", "step", "settled", NULL};
  static const char *incident_fields[]
      = {"ref", "known", "notified", "rapid", "decision", "published", NULL};

  if (files->len == 0)
    return;

  g_autoptr (SafeguardCatalogue) packs = catalogue != NULL
                                             ? g_object_ref (catalogue)
                                             : safeguard_catalogue_new (NULL, &self->refusal);
  g_autoptr (SafeguardLoader) loader
      = safeguard_loader_new (&(SafeguardLoaderOptions){packs, .skips_concerns = TRUE});
  g_autoptr (GHashTable) rows = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) incidents = safeguard_office_index_incidents (self);
  g_autoptr (GArray) meetings = g_array_new (FALSE, FALSE, sizeof (SafeguardLoadedRecord));
  g_autoptr (GArray) funds = g_array_new (FALSE, FALSE, sizeof (SafeguardLoadedRecord));
  g_autoptr (GArray) others = g_array_new (FALSE, FALSE, sizeof (SafeguardLoadedRecord));
  g_autoptr (GPtrArray) used = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) places = g_ptr_array_new ();
  Reader reader = {self,
                   loader,
                   rows,
                   incidents,
                   .meetings = meetings,
                   .funds = funds,
                   .others = others,
                   .records = used,
                   .files = places};
  gboolean had_groups = self->records->groups->len > 0;
  GArray *disputes = self->records->disputes;

  if (packs == NULL)
    return;
  for (guint i = 0; i < disputes->len; i++)
    {
      const SafeguardYearDispute *row = &g_array_index (disputes, SafeguardYearDispute, i);

      if (row->ref != NULL)
        g_hash_table_insert (rows, (gpointer)name_row (self, row->ref, row->raised),
                             GUINT_TO_POINTER (i + 1));
    }
  read_files (&reader, files);
  if (reader.n_disputes > 0 || reader.has_unreadable)
    g_array_append_vals (
        self->records->sources,
        &(SafeguardYearSource){{reader.n_disputes > 0
                                    ? reader.dispute_file
                                    : g_array_index (files, SafeguardStoredFile, 0).name},
                               reader.n_disputes > 0 ? "disputes" : "records",
                               reader.n_disputes,
                               fields},
        1);
  if (reader.n_incidents > 0)
    g_array_append_vals (
        self->records->sources,
        &(SafeguardYearSource){
            {reader.incident_file}, "incidents", reader.n_incidents, incident_fields},
        1);
  SAFEGUARD_ARRAY_FOREACH (SafeguardLoadedRecord, other, others)
    safeguard_office_learn_members (self, other->record);
  safeguard_office_add_stored_meetings (self, meetings);
  safeguard_office_add_stored_funds (self, funds);
  safeguard_office_pass_on_meetings (self, others);
  count_others (self, others);
  safeguard_office_excuse_new_members (self);
  if (!had_groups && self->records->groups->len > 0)
    safeguard_office_finish_groups (self);
  safeguard_office_name_partnership (self);
  if (self->records->year == 0)
    self->records->year = find_year (self->records);
}
