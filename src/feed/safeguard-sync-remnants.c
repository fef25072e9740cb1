/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the remnant of a rejected row, which is the report or the danger that must still count. A
 * remnant never answers or ends anything. */
#include "safeguard-feed-internal.h"

#include "safeguard-document-write-private.h"
#include "safeguard-error-danger-private.h"

#define TEXT "text"

typedef struct
{
  SafeguardSync *sync;
  SafeguardAreaRecord *trial;
  const SafeguardFields *facts; /* NULL if the kind has no such event */
  SafeguardSyncRow *row;
  char *type;         /* the row's own */
  gboolean is_report; /* by that type */
  gboolean has_danger;
  void (*write) (gpointer, SafeguardJson *); /* the fields of the remnant that is being tried */
} Search;

static const char *
get_id (const char *key)
{
  return safeguard_node_say (safeguard_row_rules_get ("rejected"), key);
}

/* --- the date */

static SafeguardDayNumber
find_last_day (const SafeguardSync *self)
{
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < self->ordered->len; i++)
    {
      const SafeguardSyncRow *row = self->ordered->pdata[i];

      if (!row->has_remnant && row->row.at.day <= self->now.day)
        last = MAX (last, row->row.at.day);
    }

  return last;
}

/* A row with no date, or a future one, must show now. It is taken to be the latest news. */
static void
ensure_date (const SafeguardSync *self, SafeguardSyncRow *row, SafeguardDayNumber last)
{
  if (row->row.at.day != 0 && row->row.at.day <= self->now.day)
    return;
  if (last == 0)
    last = safeguard_sync_row_peek_mark (row) != NULL
               ? MIN (safeguard_event_get_day_number (row->logged->version), self->now.day)
               : self->now.day;
  row->row.at = safeguard_moment_from_day (last);
  row->row.keys[SAFEGUARD_ROW_TIME] = row->row.keys[SAFEGUARD_ROW_SEQUENCE] = SAFEGUARD_NOT_GIVEN;
}

/* --- what a remnant can have */

static const SafeguardField *
find_fact (const Search *self, const char *name)
{
  const SafeguardField *field = safeguard_fields_find (self->facts, name);

  return field != NULL && field->type == SAFEGUARD_FIELD_ANSWER ? field : NULL;
}

static int
read_answer (const SafeguardNode *value)
{
  return value->kind == SAFEGUARD_NODE_SCALAR ? safeguard_word_to_answer (value->text) : -1;
}

/* A wrong date of birth is not a sign of harm, but an unknown fact or answer may be. */
static gboolean
may_hide_report (const Search *self)
{
  static const char *const general[]
      = {"id", "by", SAFEGUARD_FIELD_TIME, SAFEGUARD_FIELD_RECORDED_BY, NULL};

  if (!g_str_equal (self->type, SAFEGUARD_EVENT_FACTS))
    return self->is_report;
  SAFEGUARD_NODE_FOREACH (value, &self->row->nodes[1])
    {
      g_autofree char *name = safeguard_name_to_id (value->key);
      gboolean is_general = g_strv_contains (general, name) || g_str_has_prefix (name, "x-");

      if (find_fact (self, value->key) != NULL
              ? read_answer (value) < 0 && g_strcmp0 (value->text, "unknown") != 0
              : !is_general && safeguard_fields_find (self->facts, value->key) == NULL)
        return TRUE;
    }

  return FALSE;
}

/* The fields of the facts that the row reports. (transfer container) */
static GPtrArray *
list_facts (const Search *self)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  GPtrArray *facts = g_ptr_array_new ();

  if (self->facts == NULL)
    return facts;
  g_ptr_array_add (names, self->type);
  SAFEGUARD_NODE_FOREACH (value, &self->row->nodes[1])
    if (read_answer (value) == 1)
      g_ptr_array_add (names, (gpointer)value->key);
  if (self->has_danger)
    g_ptr_array_add (names, (gpointer)get_id ("danger-fact"));
  if (may_hide_report (self))
    g_ptr_array_add (names, (gpointer)get_id ("unknown-report"));
  for (guint i = 0; i < names->len; i++)
    {
      const SafeguardField *fact = find_fact (self, names->pdata[i]);

      if (fact != NULL && !g_ptr_array_find (facts, fact, NULL))
        g_ptr_array_add (facts, (gpointer)fact);
    }

  return facts;
}

static void
write_facts (gpointer search, SafeguardJson *json)
{
  g_autoptr (GPtrArray) facts = list_facts (search);

  for (guint i = 0; i < facts->len; i++)
    safeguard_json_add_text (json, ((const SafeguardField *)facts->pdata[i])->name, "yes");
}

static void
write_text (gpointer search, SafeguardJson *json)
{
  safeguard_json_add_text (json, TEXT, safeguard_node_say (((Search *)search)->row->nodes, TEXT));
}

static void
write_remnant (gpointer search, SafeguardJson *json)
{
  const Search *self = search;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", self->row->id);
  safeguard_json_add_moment (json, "at", &self->row->row.at);
  if (self->write != NULL)
    self->write (search, json);
  safeguard_json_end_object (json);
}

/* --- choosing one */

/* @write is NULL for an event with no fields. */
static gboolean
try_remnant (Search *self, const char *type, void (*write) (gpointer, SafeguardJson *))
{
  SafeguardSyncRow *row = self->row;

  self->write = write;

  g_autoptr (SafeguardDocument) remnant
      = safeguard_document_write ("row", write_remnant, self, NULL);

  if (remnant == NULL)
    return FALSE;

  SafeguardSyncRow tried = *row;

  tried.has_remnant = TRUE;
  tried.row.type = (char *)type;
  tried.fields = safeguard_document_get_root (remnant);
  if (safeguard_sync_add_row (self->sync, self->trial, &tried, NULL) == NULL)
    return FALSE;
  safeguard_row_set_type (&row->row, type);
  g_clear_pointer (&row->row.names, g_strfreev);
  row->has_remnant = TRUE;
  row->fields = tried.fields;
  row->document = g_steal_pointer (&remnant);

  return TRUE;
}

static gboolean
try_facts (Search *self)
{
  g_autoptr (GPtrArray) facts = list_facts (self);

  return facts->len > 0 && try_remnant (self, SAFEGUARD_EVENT_FACTS, write_facts);
}

static gboolean
try_note (Search *self)
{
  return safeguard_node_say (self->row->nodes, TEXT) != NULL
         && try_remnant (self, SAFEGUARD_EVENT_NOTE, write_text);
}

static gboolean
try_danger (Search *self)
{
  return (self->facts != NULL && find_fact (self, get_id ("danger-fact")) != NULL
          && try_facts (self))
         || try_remnant (self, get_id ("danger-event"), NULL);
}

static gboolean
try_report (Search *self)
{
  if (g_str_equal (self->type, SAFEGUARD_EVENT_NOTE) && try_note (self))
    return TRUE;
  if (self->is_report && !g_str_equal (self->type, SAFEGUARD_EVENT_FACTS)
      && try_remnant (self, self->type, NULL))
    return TRUE;

  return try_facts (self) || try_note (self);
}

gboolean
safeguard_sync_find_remnants (SafeguardSync *self, SafeguardAreaRecord *trial)
{
  if (!trial->kind->is_about_child)
    return FALSE;

  g_autoptr (SafeguardVocabulary) words = safeguard_area_collect_danger_words (trial->area);
  g_autoptr (SafeguardFields) facts
      = safeguard_area_record_get_fields (trial, SAFEGUARD_EVENT_FACTS, NULL);
  SafeguardDayNumber last = find_last_day (self);
  gboolean has_any = FALSE;

  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardSyncRow *row = self->rows->pdata[i];

      if (row->rejection == NULL)
        continue;

      g_autofree char *type = g_strdup (row->row.type);
      Search search = {.sync = self,
                       .trial = trial,
                       .facts = facts,
                       .row = row,
                       .type = type,
                       .is_report = row->row.is_report,
                       .has_danger = safeguard_row_has_danger (words, row->nodes)};
      SafeguardRow own = row->row;

      row->has_unread_danger = search.has_danger;
      ensure_date (self, row, last);
      if (search.has_danger && try_danger (&search))
        row->has_unread_danger = FALSE;
      else if (!try_report (&search))
        row->row = own;
      has_any |= row->has_remnant;
    }

  return has_any;
}

/* --- the rows of which nothing counts */

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  return safeguard_row_ids_compare ((*(SafeguardSyncRow *const *)a)->id,
                                    (*(SafeguardSyncRow *const *)b)->id);
}

void
safeguard_sync_place_rejected (SafeguardSync *self)
{
  GPtrArray *rejected = g_ptr_array_new ();
  g_autoptr (SafeguardVocabulary) words = NULL;
  SafeguardDayNumber last = find_last_day (self);

  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardSyncRow *row = self->rows->pdata[i];

      if (row->event != NULL)
        continue;
      if (words == NULL)
        words = safeguard_area_collect_danger_words (self->record->area);
      row->has_unread_danger = row->given != NULL && safeguard_row_has_danger (words, row->nodes);
      ensure_date (self, row, last);
      g_ptr_array_add (rejected, row);
    }
  g_ptr_array_sort (rejected, compare_ids);
  g_ptr_array_extend_and_steal (self->ordered, rejected);
}
