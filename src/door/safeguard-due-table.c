/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-due-table-private.h"

static const char *const states[] = {
    [SAFEGUARD_DUE_DANGER] = "danger",
    [SAFEGUARD_DUE_URGENT] = "urgent",
    [SAFEGUARD_DUE_UNREADABLE] = "unreadable",
    [SAFEGUARD_DUE_OVERLAY_MISSING] = "overlay-missing",
    [SAFEGUARD_DUE_OVERDUE] = "overdue",
    [SAFEGUARD_DUE_TODAY] = "today",
    [SAFEGUARD_DUE_LATER] = "due",
    [SAFEGUARD_DUE_EXPIRES] = "expires",
    [SAFEGUARD_DUE_NO_DATE] = "no-date",
    [SAFEGUARD_DUE_SUGGESTED] = "suggested",
    [SAFEGUARD_DUE_CHECK] = "check",
};

typedef struct
{
  SafeguardDueState state;
  SafeguardDueRecord record;
  const char *name, *who, *checklist_id;
  SafeguardMoment due;
  gboolean is_suggested, is_protective, is_for_now;
} Row;

struct _SafeguardDueTable
{
  GDateTime *at;
  GArray *rows;
  GStringChunk *texts;
};

SafeguardDueTable *
safeguard_due_table_new (GDateTime *at)
{
  SafeguardDueTable *self = g_new0 (SafeguardDueTable, 1);

  self->at = at != NULL ? g_date_time_ref (at) : NULL;
  self->rows = g_array_new (FALSE, FALSE, sizeof (Row));
  self->texts = g_string_chunk_new (1024);

  return self;
}

void
safeguard_due_table_free (SafeguardDueTable *self)
{
  g_clear_pointer (&self->at, g_date_time_unref);
  g_array_unref (self->rows);
  g_string_chunk_free (self->texts);
  g_free (self);
}

static const char *
keep (SafeguardDueTable *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert_const (self->texts, text) : NULL;
}

void
safeguard_due_table_add (SafeguardDueTable *self,
                         SafeguardDueState state,
                         SafeguardDueRecord record,
                         const char *name,
                         const char *who,
                         const char *checklist_id)
{
  Row row = {state,
             {keep (self, record.id), keep (self, record.kind), keep (self, record.area)},
             keep (self, name),
             keep (self, who),
             keep (self, checklist_id)};

  g_array_append_val (self->rows, row);
}

/* A date that only follows from an assumed start is left out. */
static SafeguardMoment
find_due (SafeguardDiaryEntry *entry)
{
  if (safeguard_diary_entry_is_assumed (entry))
    return SAFEGUARD_MOMENT_NONE;
  if (safeguard_diary_entry_has_day (entry))
    return safeguard_due_to_moment (&entry->due);

  return entry->item_due != 0 ? safeguard_moment_from_day (entry->item_due) : SAFEGUARD_MOMENT_NONE;
}

static gboolean
is_suggested (SafeguardDiaryEntry *entry)
{
  return entry->is_suggested || safeguard_diary_entry_is_proposed (entry);
}

static SafeguardDueState
find_state (SafeguardDiaryEntry *entry, GDateTime *at)
{
  if (at != NULL && safeguard_diary_entry_is_overdue_at (entry, at))
    return SAFEGUARD_DUE_OVERDUE;
  if (entry->urgency >= SAFEGUARD_URGENCY_TODAY)
    return SAFEGUARD_DUE_TODAY;
  if (find_due (entry).day == 0)
    return SAFEGUARD_DUE_NO_DATE;
  if (safeguard_clock_get_kind (entry->clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY)
    return SAFEGUARD_DUE_EXPIRES;
  /* A duty is not optional just because nobody has recorded when it started. */
  if (entry->assumes_start && !safeguard_diary_entry_is_proposed (entry))
    return SAFEGUARD_DUE_LATER;

  return is_suggested (entry) ? SAFEGUARD_DUE_SUGGESTED : SAFEGUARD_DUE_LATER;
}

const char *
safeguard_due_table_name_state (SafeguardDiaryEntry *entry, GDateTime *at)
{
  return states[find_state (entry, at)];
}

void
safeguard_due_table_add_entry (SafeguardDueTable *self,
                               SafeguardDueRecord record,
                               SafeguardDiaryEntry *entry)
{
  safeguard_due_table_add (
      self, SAFEGUARD_DUE_LATER, record, safeguard_diary_entry_get_words (entry),
      safeguard_diary_entry_get_owner (entry), safeguard_clock_get_checklist_id (entry->clock));

  Row *row = &g_array_index (self->rows, Row, self->rows->len - 1);

  row->due = find_due (entry);
  row->is_suggested = row->due.day != 0 && is_suggested (entry);
  row->is_protective = entry->is_protective;
  row->is_for_now = entry->urgency == SAFEGUARD_URGENCY_NOW;
  row->state = find_state (entry, self->at);
}

static void
put_row (const SafeguardDueTable *self, const Row *row, SafeguardListing *listing)
{
  g_autoptr (GDateTime) time = row->due.has_time ? safeguard_moment_to_date_time (&row->due) : NULL;
  g_autofree char *time_text = time != NULL ? g_date_time_format (time, "%H:%M") : NULL;
  gint64 days_late = row->state == SAFEGUARD_DUE_OVERDUE && row->due.day != 0
                         ? (gint64)safeguard_moment_from_date_time (self->at).day - row->due.day
                         : -1;

  safeguard_listing_put_text (listing, states[row->state]);
  safeguard_listing_put_text (listing, row->record.id);
  safeguard_listing_put_text (listing, row->record.kind);
  safeguard_listing_put_text (listing, row->name);
  safeguard_listing_put_text (listing, row->who);
  safeguard_listing_put_day (listing, row->due.day);
  safeguard_listing_put_text (listing, time_text);
  safeguard_listing_put_number (listing, TRUE, row->is_suggested);
  safeguard_listing_put_count (listing, days_late);
  safeguard_listing_put_text (listing, row->record.area);
  safeguard_listing_put_text (listing, row->checklist_id);
}

/* Between the alarms and the other states comes protective work for now, and then for today. */
static guint
find_place (const Row *row)
{
  if (row->is_protective)
    return SAFEGUARD_DUE_URGENT + (row->is_for_now ? 1 : 2);

  return row->state > SAFEGUARD_DUE_URGENT ? row->state + 2 : row->state;
}

SafeguardListing *
safeguard_due_table_to_listing (SafeguardDueTable *self)
{
  static const SafeguardListingColumn columns[] = {
      {"state", "Status", SAFEGUARD_COLUMN_TEXT},
      {"record", "Record", SAFEGUARD_COLUMN_TEXT},
      {"kind", "Kind", SAFEGUARD_COLUMN_TEXT},
      {"name", "What", SAFEGUARD_COLUMN_TEXT},
      {"who", "Who", SAFEGUARD_COLUMN_TEXT},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"time", "Time", SAFEGUARD_COLUMN_TEXT},
      {"suggested", "Date is only suggested", SAFEGUARD_COLUMN_BOOLEAN},
      {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      {"area", "Area", SAFEGUARD_COLUMN_TEXT},
      {"checklist_id", "Checklist id", SAFEGUARD_COLUMN_TEXT},
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("due", "What is due", columns);

  for (guint place = 0; place <= find_place (&(Row){SAFEGUARD_DUE_CHECK}); place++)
    for (guint i = 0; i < self->rows->len; i++)
      if (find_place (&g_array_index (self->rows, Row, i)) == place)
        put_row (self, &g_array_index (self->rows, Row, i), listing);

  return listing;
}
