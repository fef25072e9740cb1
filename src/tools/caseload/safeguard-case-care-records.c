/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Collects placements, health checks, missing incidents and visits from the files, and works out
 * the dates that each file covers for them. */
#include "safeguard-case-care-private.h"

#include <string.h>

#include "safeguard-case-codes-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-ledger-private.h"

#define FIELD(name) SAFEGUARD_CASE_FIELD_##name
#define BIT(name) SAFEGUARD_CASE_BIT (FIELD (name))

/* Fewer records than this cannot show which dates a file covers. */
#define MIN_RECORDS 10
/* A list was exported at most this many days after the last date in the lists. */
#define DAYS_TO_EXPORT 31
#define NO_END (G_MAXUINT32 - 1)

typedef struct
{
  guint first, end; /* its records, until they are sorted */
  gboolean is_yearly;
  /* For every event, the dates covered. Otherwise, the dates on which the file may be current. */
  SafeguardCaseYear dates[SAFEGUARD_CARE_N_TOPICS][SAFEGUARD_CARE_N_FORMS];
} CareFile;

struct _SafeguardCareRecords
{
  GArray *records; /* of SafeguardCareRecord */
  GArray *files;   /* of CareFile, in the order of the files */
  guint n_filed;   /* the records that belong to a file so far */
  guint32 *starts; /* the index of each child's first record; NULL if there are no records */
};

SafeguardCareRecords *
safeguard_care_records_new (void)
{
  SafeguardCareRecords *self = g_new0 (SafeguardCareRecords, 1);

  self->records = g_array_new (FALSE, FALSE, sizeof (SafeguardCareRecord));
  self->files = g_array_new (FALSE, TRUE, sizeof (CareFile));

  return self;
}

void
safeguard_care_records_free (SafeguardCareRecords *self)
{
  g_array_unref (self->records);
  g_array_unref (self->files);
  g_free (self->starts);
  g_free (self);
}

static SafeguardCareRecord *
record_at (const SafeguardCareRecords *self, guint i)
{
  return &g_array_index (self->records, SafeguardCareRecord, i);
}

/* --- codes. In a frame, 0 is an empty cell, so a number or a flag is stored with 1 added. */

gboolean
safeguard_care_is_code (SafeguardCaseField field)
{
  const guint64 codes = BIT (PLACEMENT_TYPE) | BIT (PLACEMENT_COUNT) | BIT (HAD_HEALTH_ASSESSMENT)
                        | BIT (HAD_DENTAL_CHECK) | BIT (MISSING_TYPE) | BIT (MISSING_COUNT)
                        | BIT (AWAY_COUNT) | BIT (CASE_STATUS);

  return (codes & SAFEGUARD_CASE_BIT (field)) != 0;
}

static guint
read_case_status (const char *text)
{
  static const char *const others[]
      = {"looked", "protection", "assessment", "closed", "cpplan", "leaver", "incare"};
  static const char *const other_codes[] = {"a", "b", "d", "e", "cla", "lac", "cp", "cpp", NULL};
  g_autofree char *bare = safeguard_case_name_strip (text);

  if (strstr (bare, "inneed") != NULL || strstr (bare, "cinplan") != NULL
      || g_str_equal (bare, "cin") || g_str_equal (bare, "c"))
    return SAFEGUARD_CARE_STATUS_NEED_PLAN;
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (strstr (bare, others[i]) != NULL)
      return SAFEGUARD_CARE_STATUS_OTHER;

  return g_strv_contains (other_codes, bare) ? SAFEGUARD_CARE_STATUS_OTHER
                                             : SAFEGUARD_CARE_STATUS_BLANK;
}

static gboolean
is_away (const char *text)
{
  g_autofree char *bare = safeguard_case_name_strip (text);

  return g_str_equal (bare, "a") || strstr (bare, "away") != NULL || strstr (bare, "absen") != NULL;
}

gboolean
safeguard_care_read_code (SafeguardCaseField field,
                          const char *text,
                          gsize length,
                          SafeguardDayNumber *value)
{
  SafeguardDayNumber number = 0;
  gboolean is_valid = TRUE, yes = FALSE;

  if (field == FIELD (PLACEMENT_TYPE))
    *value = safeguard_case_code_read_placement (text);
  else if (field == FIELD (CASE_STATUS))
    *value = read_case_status (text);
  else if (field == FIELD (MISSING_TYPE))
    *value = is_away (text) ? 1 : 0;
  else
    {
      is_valid = safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_COUNT
                     ? safeguard_cell_read_count (text, length, 1000, &number)
                     : safeguard_case_code_read_yes (field, text, &yes);
      *value = is_valid ? (yes ? 1 : number) + 1 : 0;
    }

  return is_valid;
}

/* --- reading */

/* The columns that give one record each. */
static const struct
{
  SafeguardCaseField field;
  SafeguardCareTopic topic;
  SafeguardCareForm form; /* safeguard_care_end_file() may change LATEST to EVERY */
} columns[] = {
    {FIELD (HEALTH_ASSESSMENT), SAFEGUARD_CARE_HEALTH, SAFEGUARD_CARE_LATEST},
    {FIELD (DENTAL_CHECK), SAFEGUARD_CARE_DENTAL, SAFEGUARD_CARE_LATEST},
    {FIELD (PLAN_VISIT), SAFEGUARD_CARE_PLAN_VISIT, SAFEGUARD_CARE_LATEST},
    {FIELD (NEED_VISIT), SAFEGUARD_CARE_NEED_VISIT, SAFEGUARD_CARE_LATEST},
    {FIELD (HAD_HEALTH_ASSESSMENT), SAFEGUARD_CARE_HEALTH, SAFEGUARD_CARE_TOTAL},
    {FIELD (HAD_DENTAL_CHECK), SAFEGUARD_CARE_DENTAL, SAFEGUARD_CARE_TOTAL},
    {FIELD (PLACEMENT_COUNT), SAFEGUARD_CARE_PLACEMENT, SAFEGUARD_CARE_TOTAL},
    {FIELD (MISSING_COUNT), SAFEGUARD_CARE_MISSING, SAFEGUARD_CARE_TOTAL},
    {FIELD (AWAY_COUNT), SAFEGUARD_CARE_AWAY, SAFEGUARD_CARE_TOTAL},
};

#define ANY_FIELD                                                                                  \
  (BIT (CARE_EPISODE) | BIT (PLACEMENT) | ((BIT (CASE_STATUS) << 1) - BIT (PLACEMENT_TYPE)))

static void
add_record (SafeguardCaseRows *rows, SafeguardCareRecord record)
{
  /* The readers report future dates only for the fields that create duties. */
  if (rows->today != 0 && record.from > rows->today)
    {
      safeguard_case_rows_report (rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS,
                                  SAFEGUARD_CASE_COSTS_VALUE, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                  "the date of a visit, health check or missing incident is in the "
                                  "future, so it is ignored");
      if (record.form == SAFEGUARD_CARE_EVERY)
        return;
      record.from = 0;
    }
  g_array_append_val (rows->care->records, record);
}

/* An episode that begins with S, P or B has a new carer. One that begins with L, T or U does not.
 */
static void
take_placement (SafeguardCaseRows *rows, const SafeguardCaseFrame *frame, guint32 child)
{
  SafeguardDayNumber episode = safeguard_case_frame_get (frame, FIELD (CARE_EPISODE));
  SafeguardDayNumber placement = safeguard_case_frame_get (frame, FIELD (PLACEMENT));
  guint type = safeguard_case_frame_get (frame, FIELD (PLACEMENT_TYPE));
  char reason = 'P';
  guint16 value
      = type != 0 && type <= SAFEGUARD_CASE_ADOPTION_BY_OTHERS ? SAFEGUARD_CARE_FOR_ADOPTION : 0;

  if (episode == 0 && placement == 0)
    return;
  if (episode != 0)
    reason = safeguard_case_frame_has (frame, FIELD (CARE_EPISODE_BEGAN_WITH))
                 ? g_ascii_toupper (frame->codes[0][0])
                 : '\0';
  if (reason == '\0' || strchr ("SPBLTU", reason) == NULL)
    value |= SAFEGUARD_CARE_NO_REASON;
  else if (reason == 'S'
           || (strchr ("PB", reason) != NULL && type != SAFEGUARD_CASE_ADOPTION_BY_CARER))
    value |= SAFEGUARD_CARE_NEW_CARER;
  else
    value |= SAFEGUARD_CARE_SAME_CARER;
  add_record (rows,
              (SafeguardCareRecord){child, 0, SAFEGUARD_CARE_PLACEMENT,
                                    episode != 0 ? SAFEGUARD_CARE_EVERY : SAFEGUARD_CARE_LATEST,
                                    value, episode != 0 ? episode : placement, 0});
}

static void
take_incident (SafeguardCaseRows *rows, const SafeguardCaseFrame *frame, guint32 child)
{
  SafeguardDayNumber from = safeguard_case_frame_get (frame, FIELD (MISSING));
  SafeguardDayNumber to = safeguard_case_frame_get (frame, FIELD (MISSING_ENDED));
  gboolean away = safeguard_case_frame_get (frame, FIELD (MISSING_TYPE)) != 0;

  /* An incident with only an end date still happened. */
  if (from != 0 || to != 0)
    add_record (rows,
                (SafeguardCareRecord){child, 0, away ? SAFEGUARD_CARE_AWAY : SAFEGUARD_CARE_MISSING,
                                      SAFEGUARD_CARE_EVERY, 0, from != 0 ? from : to,
                                      to != 0 ? MAX (from, to) : 0});
}

void
safeguard_care_take_frame (SafeguardCaseRows *rows, const SafeguardCaseFrame *frame, guint32 child)
{
  if ((frame->has & ANY_FIELD) == 0)
    return;
  take_placement (rows, frame, child);
  take_incident (rows, frame, child);
  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    {
      SafeguardDayNumber value = safeguard_case_frame_get (frame, columns[i].field);
      SafeguardCareRecord record
          = {child, 0, (guint8)columns[i].topic, (guint8)columns[i].form, 0, 0, 0};

      if (columns[i].form == SAFEGUARD_CARE_LATEST)
        record.from = value;
      else
        record.value = (guint16)(value - 1);
      if (value != 0
          || (columns[i].form == SAFEGUARD_CARE_LATEST
              && safeguard_case_frame_has (frame, columns[i].field)))
        add_record (rows, record);
    }
  if (safeguard_case_frame_has (frame, FIELD (CASE_STATUS))
      && safeguard_case_frame_has (frame, FIELD (NEED_VISIT)))
    add_record (rows,
                (SafeguardCareRecord){child, 0, SAFEGUARD_CARE_CASE_STATUS, SAFEGUARD_CARE_LATEST,
                                      (guint16)frame->days[FIELD (CASE_STATUS)],
                                      safeguard_case_frame_get (frame, FIELD (CASE)),
                                      safeguard_case_frame_get (frame, FIELD (CLOSURE))});
}

/* Whether a file has one row per event, rather than one per child with the latest date. */
static gboolean
has_every_date (const SafeguardCaseRows *rows,
                const SafeguardCaseFile *file,
                SafeguardCaseField field)
{
  g_autofree char *heading
      = safeguard_case_name_strip (rows->called[field] != NULL ? rows->called[field] : "");

  return (file->fields & (BIT (CARE) | BIT (PLAN) | BIT (CASE) | BIT (NEED_PLAN))) == 0
         && strstr (heading, "last") == NULL && strstr (heading, "latest") == NULL;
}

void
safeguard_care_end_file (SafeguardCaseRows *rows)
{
  SafeguardCareRecords *self = rows->care;
  guint index = rows->files->len - 1;
  const SafeguardCaseFile *file = rows->files->pdata[index];
  const char *start = rows->called[FIELD (MISSING)];
  gboolean is_dataset
      = file->source == SAFEGUARD_CASE_SOURCE_SSD || file->source == SAFEGUARD_CASE_SOURCE_CONCERNS;
  gboolean has_every[SAFEGUARD_CARE_N_TOPICS] = {[SAFEGUARD_CARE_PLACEMENT] = is_dataset};

  if (self->n_filed == self->records->len)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    if (columns[i].form == SAFEGUARD_CARE_LATEST)
      has_every[columns[i].topic] = is_dataset || has_every_date (rows, file, columns[i].field);
  g_array_set_size (self->files, index + 1);
  g_array_index (self->files, CareFile, index) = (CareFile){
      .first = self->n_filed,
      .end = self->records->len,
      .is_yearly
      = file->is_return
        || (file->fields & (BIT (HAD_HEALTH_ASSESSMENT) | BIT (HAD_DENTAL_CHECK))) != 0
        || (!is_dataset && start != NULL && g_ascii_strcasecmp (start, "MIS_START") == 0)};
  for (; self->n_filed < self->records->len; self->n_filed++)
    {
      SafeguardCareRecord *record = record_at (self, self->n_filed);

      record->file = index;
      if (record->form == SAFEGUARD_CARE_LATEST && has_every[record->topic])
        record->form = SAFEGUARD_CARE_EVERY;
    }
}

gboolean
safeguard_care_add_visit_dates (const SafeguardCaseRows *rows,
                                const SafeguardCaseFile *file,
                                GArray *days)
{
  const SafeguardCareRecords *self = rows->care;
  guint before = days->len;

  if ((file->fields & (BIT (PLAN_VISIT) | BIT (NEED_VISIT))) == 0)
    return FALSE;
  for (guint i = 0; i < self->records->len; i++)
    {
      const SafeguardCareRecord *record = record_at (self, i);

      if ((record->topic == SAFEGUARD_CARE_PLAN_VISIT || record->topic == SAFEGUARD_CARE_NEED_VISIT)
          && record->from != 0 && i < self->n_filed && rows->files->pdata[record->file] == file)
        g_array_append_val (days, record->from);
    }

  return days->len > before;
}

/* --- the dates that each file covers */

/* The dates of one kind of record in one file. */
typedef struct
{
  GArray *days; /* of SafeguardDayNumber; NULL if there are no such records */
  guint n_records;
} Series;

static SafeguardDayNumber
year_begin (SafeguardDayNumber day)
{
  return safeguard_financial_year_begin (safeguard_day_number_get_financial_year (day));
}

static SafeguardDayNumber
year_end (SafeguardDayNumber day)
{
  return safeguard_financial_year_end (safeguard_day_number_get_financial_year (day));
}

/* These two ignore one date in 50, in case it was mistyped. @days is sorted and not empty. */
static SafeguardDayNumber
find_first (const GArray *days)
{
  return g_array_index (days, SafeguardDayNumber, days->len / 50);
}

static SafeguardDayNumber
find_last (const GArray *days)
{
  return g_array_index (days, SafeguardDayNumber, days->len - 1 - days->len / 50);
}

/* An OC2 table has no dates, so it belongs to the latest return of episodes. */
static SafeguardCaseYear
cover_return (const SafeguardCaseRows *rows,
              const SafeguardCaseFile *file,
              SafeguardCareForm form,
              const GArray *days)
{
  gint year = (gint)(file->year != 0 ? file->year : rows->care_year);
  SafeguardDayNumber end = year != 0 ? safeguard_financial_year_end (year) : 0;

  if (form == SAFEGUARD_CARE_TOTAL || end == 0)
    return (SafeguardCaseYear){end, end};
  if (file->year != 0 || days->len == 0)
    return (SafeguardCaseYear){year_begin (end), end};
  if (days->len < MIN_RECORDS)
    return (SafeguardCaseYear){year_begin (MIN (find_first (days), end)), end};

  return (SafeguardCaseYear){year_begin (find_first (days)), year_end (find_last (days))};
}

/* @listed has the last date of the file's other columns, and the latest possible export date. */
static SafeguardCaseYear
cover_list (const SafeguardCaseFile *file,
            SafeguardCareTopic topic,
            SafeguardCareForm form,
            const Series *series,
            SafeguardCaseYear listed)
{
  gboolean is_few = series->n_records < MIN_RECORDS;
  SafeguardDayNumber end = is_few ? NO_END : listed.to;

  if (file->source == SAFEGUARD_CASE_SOURCE_CONCERNS)
    return (SafeguardCaseYear){1, NO_END};
  if (form == SAFEGUARD_CARE_TOTAL)
    return (SafeguardCaseYear){listed.from, end};
  /* A column that is empty in every row was not filled in. But in a short list, the children may
   * really have had no visit, and they must stay on the list. */
  if (series->days->len == 0)
    return is_few && topic != SAFEGUARD_CARE_HEALTH && topic != SAFEGUARD_CARE_DENTAL
               ? (SafeguardCaseYear){1, end}
               : (SafeguardCaseYear){0, 0};
  if (form == SAFEGUARD_CARE_LATEST)
    return (SafeguardCaseYear){is_few ? 1 : find_last (series->days), end};
  if (is_few || file->source == SAFEGUARD_CASE_SOURCE_SSD)
    return (SafeguardCaseYear){1, end};

  return (SafeguardCaseYear){MAX (year_begin (g_array_index (series->days, SafeguardDayNumber, 0)),
                                  find_first (series->days) - DAYS_TO_EXPORT),
                             end};
}

/* The last date in a file, or 0 if it has none. */
static SafeguardDayNumber
find_last_in_file (const SafeguardCaseRows *rows, guint index, gboolean with_records)
{
  const SafeguardCaseFile *file = rows->files->pdata[index];
  const CareFile *care = &g_array_index (rows->care->files, CareFile, index);
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);
      SafeguardDayNumber day = MAX (row->from, row->to);

      g_array_append_val (days, day);
    }
  for (guint i = care->first; with_records && i < care->end; i++)
    if (record_at (rows->care, i)->from != 0)
      g_array_append_val (days, record_at (rows->care, i)->from);
  safeguard_case_sort_days (days);

  return days->len > 0 ? g_array_index (days, SafeguardDayNumber, days->len - 1 - days->len / 200)
                       : 0;
}

static void
cover_file (SafeguardCaseRows *rows, guint index, SafeguardCaseYear listed)
{
  const SafeguardCaseFile *file = rows->files->pdata[index];
  CareFile *care = &g_array_index (rows->care->files, CareFile, index);
  Series all[SAFEGUARD_CARE_N_TOPICS][SAFEGUARD_CARE_N_FORMS] = {{{NULL, 0}}};

  for (guint i = care->first; i < care->end; i++)
    {
      const SafeguardCareRecord *record = record_at (rows->care, i);
      gboolean is_incident
          = record->form == SAFEGUARD_CARE_EVERY && record->topic == SAFEGUARD_CARE_AWAY;
      Series *series = &all[is_incident ? SAFEGUARD_CARE_MISSING : record->topic][record->form];
      SafeguardDayNumber day = MAX (record->from, record->to);

      if (series->n_records++ == 0)
        series->days = g_array_new (FALSE, FALSE, sizeof day);
      if (day != 0)
        g_array_append_val (series->days, day);
    }
  for (guint topic = 0; topic < SAFEGUARD_CARE_N_TOPICS; topic++)
    for (guint form = 0; form < SAFEGUARD_CARE_N_FORMS; form++)
      {
        g_autoptr (GArray) days = all[topic][form].days;

        if (days == NULL)
          continue;
        safeguard_case_sort_days (days);
        care->dates[topic][form] = care->is_yearly
                                       ? cover_return (rows, file, form, days)
                                       : cover_list (file, topic, form, &all[topic][form], listed);
      }
  if ((file->fields & BIT (CARE_EPISODE)) != 0)
    care->dates[SAFEGUARD_CARE_PLACEMENT][SAFEGUARD_CARE_EVERY]
        = file->covers[SAFEGUARD_CASE_EVENT_PLACEMENTS].likely;
  if ((file->fields & BIT (MISSING_TYPE)) != 0)
    care->dates[SAFEGUARD_CARE_AWAY][SAFEGUARD_CARE_EVERY]
        = care->dates[SAFEGUARD_CARE_MISSING][SAFEGUARD_CARE_EVERY];
}

static void
cover_files (SafeguardCaseRows *rows)
{
  GArray *files = rows->care->files;
  g_autofree SafeguardDayNumber *lasts = g_new0 (SafeguardDayNumber, rows->files->len);
  SafeguardDayNumber last = 0;

  g_array_set_size (files, rows->files->len);
  for (guint i = 0; i < files->len; i++)
    if (!((const SafeguardCaseFile *)rows->files->pdata[i])->is_return
        && !g_array_index (files, CareFile, i).is_yearly)
      {
        /* A health check may be a booked appointment, so it does not show that a total is later. */
        SafeguardDayNumber with_records = find_last_in_file (rows, i, TRUE);

        lasts[i] = find_last_in_file (rows, i, FALSE);
        last = MAX (last, with_records);
      }
  for (guint i = 0; i < files->len; i++)
    cover_file (rows, i,
                (SafeguardCaseYear){MAX (lasts[i], 1), last != 0 ? last + DAYS_TO_EXPORT : NO_END});
}

/* --- after reading */

static guint
get_key (const SafeguardCareRecord *record)
{
  return (guint)record->topic * SAFEGUARD_CARE_N_FORMS + record->form;
}

static int
compare_records (gconstpointer a, gconstpointer b)
{
  const SafeguardCareRecord *one = a, *two = b;

  if (one->child != two->child)
    return one->child < two->child ? -1 : 1;
  if (get_key (one) != get_key (two))
    return get_key (one) < get_key (two) ? -1 : 1;

  return one->from < two->from ? -1 : one->from > two->from;
}

/* Two returns both have an episode or incident that was open at the end of a year. But a child can
 * go missing twice in one day. */
static gboolean
is_repeat (const SafeguardCareRecord *kept, const SafeguardCareRecord *record)
{
  return record->form == SAFEGUARD_CARE_EVERY && compare_records (kept, record) == 0
         && (kept->file != record->file || kept->to != kept->from || record->to == 0);
}

void
safeguard_care_finish (SafeguardCaseRows *rows)
{
  SafeguardCareRecords *self = rows->care;
  guint n = 0;
  gboolean has_placements = FALSE; /* a table has every move, so an episode needs no reason */

  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];

      has_placements |= file->source == SAFEGUARD_CASE_SOURCE_SSD
                        && (file->fields & BIT (PLACEMENT)) != 0 && file->end_row > file->first_row;
    }
  g_array_set_size (self->records, self->n_filed);
  if (self->records->len == 0)
    return;
  cover_files (rows);
  g_array_sort (self->records, compare_records);
  self->starts = g_new0 (guint32, (gsize)rows->ids->len + 1);
  for (guint i = 0; i < self->records->len; i++)
    {
      SafeguardCareRecord record = *record_at (self, i);

      if (has_placements && record.topic == SAFEGUARD_CARE_PLACEMENT)
        record.value &= (guint16)~SAFEGUARD_CARE_NO_REASON;

      if (n > 0 && is_repeat (record_at (self, n - 1), &record))
        {
          SafeguardCareRecord *kept = record_at (self, n - 1);

          kept->to = MAX (kept->to, record.to);
          kept->value |= record.value;
          /* The reason for an episode is more exact than a row in a table of placements. */
          if ((kept->value & SAFEGUARD_CARE_SAME_CARER) != 0)
            kept->value &= (guint16)~SAFEGUARD_CARE_NEW_CARER;
          if ((kept->value & (SAFEGUARD_CARE_SAME_CARER | SAFEGUARD_CARE_NEW_CARER)) != 0)
            kept->value &= (guint16)~SAFEGUARD_CARE_NO_REASON;
          continue;
        }
      *record_at (self, n++) = record;
      self->starts[record.child + 1]++;
    }
  g_array_set_size (self->records, n);
  for (guint i = 0; i < rows->ids->len; i++)
    self->starts[i + 1] += self->starts[i];
}

SafeguardCareRange
safeguard_care_get_records (const SafeguardCaseRows *rows,
                            guint32 child,
                            SafeguardCareTopic topic,
                            SafeguardCareForm form)
{
  const SafeguardCareRecords *self = rows->care;
  guint key = (guint)topic * SAFEGUARD_CARE_N_FORMS + form;

  if (self->starts == NULL)
    return (SafeguardCareRange){NULL, NULL};

  SafeguardCareRange range
      = {record_at (self, self->starts[child]), record_at (self, self->starts[child + 1])};

  while (range.first != range.end && get_key (range.first) < key)
    range.first++;
  while (range.first != range.end && get_key (range.end - 1) > key)
    range.end--;

  return range;
}

static const SafeguardCaseYear *
get_dates (const SafeguardCaseRows *rows, guint file, guint topic, guint form)
{
  return &g_array_index (rows->care->files, CareFile, file).dates[topic][form];
}

gboolean
safeguard_care_is_current (const SafeguardCaseRows *rows,
                           const SafeguardCareRecord *record,
                           SafeguardDayNumber date)
{
  return safeguard_case_year_has (get_dates (rows, record->file, record->topic, record->form),
                                  date);
}

SafeguardDayNumber
safeguard_care_covered_since (const SafeguardCaseRows *rows,
                              SafeguardCareTopic topic,
                              SafeguardCareForm form,
                              SafeguardDayNumber date)
{
  SafeguardDayNumber gap = date;

  for (SafeguardDayNumber before = 0; gap != before;)
    {
      before = gap;
      for (guint i = 0; i < rows->care->files->len && gap != 0; i++)
        if (safeguard_case_year_has (get_dates (rows, i, topic, form), gap))
          gap = MAX (get_dates (rows, i, topic, form)->from, 1) - 1;
    }

  return gap < date ? gap + 1 : 0;
}

gboolean
safeguard_care_is_listed (const SafeguardCareCounter *self, SafeguardCareTopic topic)
{
  const SafeguardCaseRows *rows = self->all;
  SafeguardDayNumber date = self->period.to;
  SafeguardCareRange listed
      = safeguard_care_get_records (rows, self->child, topic, SAFEGUARD_CARE_LATEST);

  SAFEGUARD_FOREACH_CARE_RECORD (record, listed)
  if (record->from <= date && safeguard_care_is_current (rows, record, date))
    return TRUE;
  for (guint i = 0; i < rows->care->files->len; i++)
    if (((const SafeguardCaseFile *)rows->files->pdata[i])->source != SAFEGUARD_CASE_SOURCE_CONCERNS
        && safeguard_case_year_has (get_dates (rows, i, topic, SAFEGUARD_CARE_EVERY), date))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_care_has_form (const SafeguardCaseRows *rows,
                         SafeguardCareTopic topic,
                         SafeguardCareForm form)
{
  for (guint i = 0; i < rows->care->files->len; i++)
    if (get_dates (rows, i, topic, form)->to != 0)
      return TRUE;

  return FALSE;
}
