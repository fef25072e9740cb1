/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides what counts of a rejected row, which is its last accepted version or the harm that it may
 * report. Nothing new in a rejected row answers or ends anything. */
#include "safeguard-feed-internal.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-danger-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-flag-words-private.h"
#include "safeguard-words-prose-private.h"

#define TEXT "text"
/* If a sign of harm is only a guess, this field names the facts whose answers could not be read,
 * with spaces between them. The name of an unknown fact is not stored, as it could be any text. */
#define GUESSED_FOR "x-guessed-for"
#define UNKNOWN_FACT "?"

/* What a rejected row says that its last accepted version did not. */
typedef struct
{
  const SafeguardSync *sync;
  const SafeguardSyncRow *row;
  const SafeguardRowType *own_type;
  const SafeguardFields *form; /* of `facts`; or NULL */
  SafeguardEvent *old;         /* that version; or NULL */
  GPtrArray *facts;            /* the names of those that count as "yes" */
  GPtrArray *unread;           /* the names of those whose answers cannot be read */
  gboolean is_guess;           /* the sign of harm among @facts is only there for @unread */
  gboolean has_death;
  gboolean has_doubt;     /* a value that cannot be counted may report harm */
  const char *text;       /* the most serious one; or NULL */
  SafeguardProse reading; /* of that text */
  SafeguardMoment at;
  const char *type; /* of the event that is being tried */
} News;

static const SafeguardNode *
get_rule (const char *key)
{
  return safeguard_node_get (safeguard_row_rules_get ("rejected"), key);
}

/* 1, 0, or -1 if @value is neither. */
static int
read_answer (const SafeguardNode *value)
{
  return value != NULL && value->kind == SAFEGUARD_NODE_SCALAR
             ? safeguard_word_to_answer (value->text)
             : -1;
}

/* A row whose date is missing or in the future must show now. If @may_keep, it keeps the date that
 * it was stored with, so that it is not stored again each night. */
static SafeguardMoment
find_date (const SafeguardSync *sync, const SafeguardSyncRow *row, gboolean may_keep)
{
  const SafeguardFeedMark *mark = safeguard_sync_row_peek_mark (row);
  SafeguardMoment own = row->stand_in->own.at;

  if (own.day != 0 && own.day <= sync->now.day)
    return own;

  return safeguard_moment_from_day (
      may_keep && mark != NULL && mark->rejected != NULL
          ? MIN (safeguard_event_get_day_number (row->logged->version), sync->now.day)
          : sync->now.day);
}

/* --- a "yes" that only a rejected row had */

/* The row's answer to @fact, or NULL. */
static const SafeguardNode *
find_answer (const SafeguardSyncRow *row, const SafeguardFields *form, const SafeguardField *fact)
{
  SAFEGUARD_NODE_FOREACH (value, row->fields)
    {
      g_autofree char *name = safeguard_name_to_id (value->key);

      if (safeguard_fields_find (form, name) == fact)
        return value;
    }

  return NULL;
}

/* How many facts have become "yes", apart from those that are @listed. Each may be the correction
 * of a misspelt name. */
static guint
count_new_facts (const SafeguardSyncRow *row, const SafeguardFields *form, GStrv listed)
{
  guint n = 0;

  SAFEGUARD_NODE_FOREACH (value, row->fields)
    {
      g_autofree char *name = safeguard_name_to_id (value->key);
      const SafeguardField *fact = safeguard_fields_find (form, name);

      n += fact != NULL && fact->type == SAFEGUARD_FIELD_ANSWER && read_answer (value) == 1
           && read_answer (safeguard_event_peek_field (row->logged->version, fact->name)) != 1
           && !safeguard_node_list_has (get_rule ("may-end-work"), fact->name)
           && !g_strv_contains ((const char *const *)listed, fact->name);
    }

  return n;
}

/* Whether the stored sign of harm was only a guess, and the row now has every answer that it was
 * guessed for. */
static gboolean
settles_guess (const SafeguardSyncRow *row, const SafeguardFields *form)
{
  const char *guessed_for = safeguard_event_peek_particular (row->logged->version, GUESSED_FOR);

  /* Earlier releases did not label a guess. A row that has never changed has blanked nothing, so a
   * sign that it does not give was a guess. A later version may be keeping a blanked sign. */
  if (guessed_for == NULL)
    return row->is_unchanged
           && safeguard_event_peek_particular (row->logged->version, SAFEGUARD_FIELD_CORRECTS)
                  == NULL;

  g_auto (GStrv) names = g_strsplit (guessed_for, " ", -1);
  guint n_unknown = 0;

  for (char **name = names; *name != NULL; name++)
    {
      const SafeguardField *fact = safeguard_fields_find (form, *name);

      if (fact == NULL)
        n_unknown++;
      else if (find_answer (row, form, fact) == NULL)
        return FALSE;
    }

  return count_new_facts (row, form, names) >= n_unknown;
}

gboolean
safeguard_sync_is_blanked_fact (const SafeguardSync *self,
                                const SafeguardSyncRow *row,
                                const SafeguardNode *old)
{
  const SafeguardFields *form
      = safeguard_row_types_find (&self->types, SAFEGUARD_EVENT_FACTS)->fields;
  const SafeguardField *fact = form != NULL ? safeguard_fields_find (form, old->key) : NULL;

  return fact != NULL && fact->type == SAFEGUARD_FIELD_ANSWER && read_answer (old) == 1
         && !safeguard_sync_row_is_erased (row, old->key) && find_answer (row, form, fact) == NULL
         && !(g_str_equal (old->key, get_rule ("unread-answer")->text)
              && settles_guess (row, form));
}

SafeguardEvent *
safeguard_sync_find_blanked_facts (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  const SafeguardFeedMark *mark = safeguard_sync_row_peek_mark (row);

  if (mark == NULL || mark->rejected == NULL || mark->is_earlier || self->trusts_endings
      || self->accepts_all || g_hash_table_contains (self->accepted, row->id)
      || !safeguard_event_is_of_type (row->logged->version, SAFEGUARD_EVENT_FACTS))
    return NULL;
  SAFEGUARD_NODE_FOREACH (old, safeguard_event_peek_payload (row->logged->version, NULL))
    if (safeguard_sync_is_blanked_fact (self, row, old))
      return row->logged->version;

  return NULL;
}

/* --- reading the news */

static const SafeguardField *
find_fact (const News *self, const char *name)
{
  const SafeguardField *field
      = self->form != NULL && name != NULL ? safeguard_fields_find (self->form, name) : NULL;

  return field != NULL && field->type == SAFEGUARD_FIELD_ANSWER ? field : NULL;
}

static const SafeguardNode *
find_old_value (const News *self, const char *name)
{
  return self->old != NULL ? safeguard_event_peek_field (self->old, name) : NULL;
}

/* @name may be NULL, or not a fact. */
static void
add_fact (News *self, const char *name)
{
  const SafeguardField *fact = find_fact (self, name);

  if (fact == NULL || read_answer (find_old_value (self, fact->name)) == 1
      || safeguard_node_list_has (get_rule ("may-end-work"), fact->name))
    return;
  if (fact
      == find_fact (self, safeguard_node_say (get_rule ("death"), self->sync->record->kind->name)))
    self->has_death = TRUE;
  else if (!g_ptr_array_find (self->facts, fact->name, NULL))
    g_ptr_array_add (self->facts, (gpointer)fact->name);
}

/* A database's "f" is a "no", and "suspected" is a "yes". */
static void
read_fact (News *self, const SafeguardNode *value)
{
  int answer = -1;

  if (!safeguard_flag_read (value->text, &answer)
      && !safeguard_cell_read_yes (value->text, &answer))
    g_ptr_array_add (self->unread, (gpointer)find_fact (self, value->key)->name);
  else if (answer == 1)
    add_fact (self, value->key);
}

/* A note's own text always counts. Any other counts only if it may describe harm. */
static void
read_text (News *self, const SafeguardNode *value)
{
  gboolean is_own
      = g_str_equal (self->own_type->id, SAFEGUARD_EVENT_NOTE) && g_str_equal (value->key, TEXT);
  const SafeguardNode *old = find_old_value (self, value->key);

  if ((!is_own && strchr (value->text, ' ') == NULL)
      || (old != NULL && g_strcmp0 (old->text, value->text) == 0))
    return;

  SafeguardProse reading = safeguard_words_read_prose (value->text, SAFEGUARD_PROSE_FOR_ALL);

  if (reading > self->reading && (is_own || reading >= SAFEGUARD_PROSE_HARM))
    {
      self->text = value->text;
      self->reading = reading;
    }
}

static void
read_value (News *self, const SafeguardNode *value)
{
  gboolean is_facts = g_str_equal (self->own_type->id, SAFEGUARD_EVENT_FACTS);
  gboolean is_fact = find_fact (self, value->key) != NULL;

  if (g_str_has_prefix (value->key, "x-") || g_str_equal (value->key, "id")
      || g_str_equal (value->key, "at") || safeguard_sync_row_is_erased (self->row, value->key))
    return;

  /* In such a row, a column that nothing knows may hold a fact. */
  gboolean is_stray
      = (is_facts || self->own_type->fields == NULL)
        && (self->form == NULL || safeguard_fields_find (self->form, value->key) == NULL);

  if (value->kind != SAFEGUARD_NODE_SCALAR)
    self->has_doubt |= is_fact || is_stray;
  else if (is_fact)
    read_fact (self, value);
  else if (read_answer (value) != 1)
    {
      read_text (self, value);
      self->has_doubt |= is_stray && find_fact (self, value->text) != NULL;
    }
  else if (is_stray && is_facts && self->form != NULL)
    g_ptr_array_add (self->unread, (gpointer)UNKNOWN_FACT);
  else
    self->has_doubt |= is_stray && self->old == NULL;
}

/* --- making its event */

static gboolean
adds_to_old (const News *self)
{
  return self->old != NULL && safeguard_event_is_of_type (self->old, SAFEGUARD_EVENT_FACTS);
}

static void
write_facts (const News *self, SafeguardJson *json)
{
  for (guint i = 0; i < self->facts->len; i++)
    safeguard_json_add_text (json, self->facts->pdata[i], "yes");
  if (self->is_guess)
    {
      g_autofree char *names = g_strjoinv (" ", (char **)self->unread->pdata);

      safeguard_json_add_text (json, GUESSED_FOR, names);
    }
  if (!adds_to_old (self))
    return;
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (self->old, NULL))
    {
      const SafeguardField *field = safeguard_fields_find (self->form, value->key);

      if (field != NULL && !g_ptr_array_find (self->facts, field->name, NULL))
        safeguard_field_write_member (value, json);
    }
}

/* Only the fields that the event cannot do without, such as what was observed. */
static void
write_required (const News *self, SafeguardJson *json)
{
  SAFEGUARD_NODE_FOREACH (value, self->row->fields)
    {
      const SafeguardField *field = safeguard_fields_find (self->own_type->fields, value->key);

      if (field != NULL && field->is_required && !g_str_equal (field->name, "at"))
        safeguard_field_write_member (value, json);
    }
}

static void
write_news (gpointer news, SafeguardJson *json)
{
  const News *self = news;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", self->row->id);
  safeguard_json_add_moment (json, "at", &self->at);
  if (g_str_equal (self->type, SAFEGUARD_EVENT_NOTE))
    safeguard_json_add_text (json, TEXT, self->text);
  else if (g_str_equal (self->type, SAFEGUARD_EVENT_FACTS))
    write_facts (self, json);
  else
    write_required (self, json);
  safeguard_json_end_object (json);
}

/* (transfer full) (nullable) */
static SafeguardEvent *
try_type (News *self, const char *type)
{
  self->type = type;

  g_autoptr (SafeguardDocument) fields = safeguard_document_write ("row", write_news, self, NULL);

  if (fields == NULL)
    return NULL;

  g_autoptr (SafeguardAreaRecord) trial = safeguard_sync_make_trial (self->sync);
  SafeguardSyncRow bare = *self->row;

  bare.fields = safeguard_document_get_root (fields);
  bare.row = self->row->stand_in->own;
  bare.row.at = self->at;

  SafeguardEvent *event = safeguard_sync_add_row (self->sync, trial, &bare, type, NULL);

  return event != NULL ? g_object_ref (event) : NULL;
}

/* Whether the row's type is itself a report, and a new one. */
static gboolean
is_new_report (const News *self)
{
  const char *id = self->own_type->id;

  return self->own_type->role == SAFEGUARD_ROLE_REPORT && self->own_type->fields != NULL
         && !g_str_equal (id, SAFEGUARD_EVENT_FACTS) && !g_str_equal (id, SAFEGUARD_EVENT_NOTE)
         && (self->old == NULL
             || !g_str_equal (id,
                              safeguard_row_types_find (&self->sync->types,
                                                        safeguard_event_get_event_type (self->old))
                                  ->id));
}

/* Call this last. A sign of harm that is there for any other reason is not a guess. */
static void
add_guess (News *self)
{
  guint n = self->facts->len;

  if (self->unread->len > 0)
    add_fact (self, get_rule ("unread-answer")->text);
  self->is_guess = self->facts->len > n;
}

/* A row has only one event. So a type that is a sign joins any other facts, and text about harm
 * becomes a fact too. (transfer full) (nullable) */
static SafeguardEvent *
make_event (News *self)
{
  gboolean is_report = is_new_report (self), has_text = self->reading >= SAFEGUARD_PROSE_HARM;
  gboolean is_alone = self->facts->len + self->unread->len == 0 && !adds_to_old (self);
  SafeguardEvent *event = NULL;

  if (is_report)
    add_fact (self, self->own_type->fields->sign);
  else if (self->own_type->fields == NULL)
    add_fact (self, self->own_type->id);
  if (is_report && is_alone && !has_text && !self->has_death)
    event = try_type (self, self->own_type->id);
  if (has_text && (self->facts->len + self->unread->len > 0 || adds_to_old (self)))
    add_fact (self, get_rule ("unread-answer")->text);
  add_guess (self);
  if (event == NULL && self->facts->len > 0)
    event = try_type (self, SAFEGUARD_EVENT_FACTS);
  if (event == NULL && self->text != NULL)
    event = try_type (self, SAFEGUARD_EVENT_NOTE);

  return event;
}

/* Fills in the stand-in's news. Returns whether that includes the earlier version. */
static gboolean
read_news (const SafeguardSync *sync, const SafeguardSyncRow *row)
{
  SafeguardStandIn *stand_in = row->stand_in;
  g_autoptr (GPtrArray) facts = g_ptr_array_new ();
  g_autoptr (GPtrArray) unread = g_ptr_array_new_null_terminated (0, NULL, TRUE);
  News self = {.sync = sync,
               .row = row,
               .own_type = safeguard_row_types_find (&sync->types, stand_in->own.type),
               .form = safeguard_row_types_find (&sync->types, SAFEGUARD_EVENT_FACTS)->fields,
               .old = stand_in->earlier,
               .facts = facts,
               .unread = unread,
               .at = find_date (sync, row, row->is_unchanged)};

  SAFEGUARD_NODE_FOREACH (value, row->fields)
    read_value (&self, value);
  if (stand_in->has_danger)
    add_fact (&self, get_rule ("danger")->text);

  SafeguardEvent *blanked = safeguard_sync_find_blanked_facts (sync, row);

  SAFEGUARD_NODE_FOREACH (old,
                          blanked != NULL ? safeguard_event_peek_payload (blanked, NULL) : NULL)
    if (safeguard_sync_is_blanked_fact (sync, row, old))
      add_fact (&self, old->key);
  stand_in->news = make_event (&self);
  stand_in->has_death = self.has_death;
  stand_in->has_doubt = self.has_doubt;
  stand_in->has_harm
      = facts->len > 0 || self.reading >= SAFEGUARD_PROSE_HARM || is_new_report (&self);
  stand_in->has_text_danger = self.reading >= SAFEGUARD_PROSE_DANGER;

  return stand_in->news != NULL && adds_to_old (&self)
         && safeguard_event_is_of_type (stand_in->news, SAFEGUARD_EVENT_FACTS);
}

/* --- the earlier version */

static gboolean
differs (const SafeguardField *field, const SafeguardNode *value, const SafeguardNode *before)
{
  g_autofree char *id = safeguard_name_to_id (value->text);

  if (field->type == SAFEGUARD_FIELD_CHOICE)
    return before == NULL || g_strcmp0 (id, before->text) != 0;

  return (field->type == SAFEGUARD_FIELD_ANSWER || field->type == SAFEGUARD_FIELD_BOOLEAN)
         && read_answer (value) != read_answer (before);
}

/* Whether the row has another type than its earlier version, or another answer or choice. */
static gboolean
has_other_outcome (const SafeguardSync *sync, const SafeguardSyncRow *row)
{
  SafeguardEvent *old = row->stand_in->earlier;
  const SafeguardRowType *type
      = safeguard_row_types_find (&sync->types, safeguard_event_get_event_type (old));

  if (type->fields == NULL || !g_str_equal (row->stand_in->own.type, type->id))
    return TRUE;
  SAFEGUARD_NODE_FOREACH (value, row->fields)
    {
      const SafeguardField *field = safeguard_fields_find (type->fields, value->key);

      if (field != NULL && value->kind == SAFEGUARD_NODE_SCALAR
          && differs (field, value, safeguard_event_peek_field (old, field->name)))
        return TRUE;
    }

  return FALSE;
}

static void
use_earlier (const SafeguardSync *sync, SafeguardSyncRow *row)
{
  safeguard_sync_row_set_event (row, sync, row->stand_in->earlier,
                                safeguard_event_peek_feed_mark (row->logged->accepted));
}

static void
use_news (const SafeguardSync *sync, SafeguardSyncRow *row)
{
  const gint64 *keys = row->stand_in->own.keys;

  safeguard_sync_row_set_event (row, sync, row->stand_in->news,
                                &(SafeguardFeedMark){.recorded = keys[SAFEGUARD_ROW_RECORDED],
                                                     .sequence = keys[SAFEGUARD_ROW_SEQUENCE]});
}

void
safeguard_sync_salvage (SafeguardSync *self, SafeguardSyncRow *row)
{
  SafeguardStandIn *stand_in = row->stand_in = g_new0 (SafeguardStandIn, 1);

  stand_in->own = row->row;
  row->row = (SafeguardRow){NULL};
  if (self->danger_words == NULL)
    self->danger_words = safeguard_area_collect_danger_words (self->record->area);
  stand_in->has_danger = safeguard_row_has_danger (self->danger_words, row->nodes);
  if (row->logged != NULL && row->logged->accepted != NULL)
    stand_in->earlier
        = safeguard_logged_row_read (row->logged, row->logged->accepted, &self->times);
  if ((self->record->kind->is_about_child && read_news (self, row)) || stand_in->earlier == NULL)
    {
      use_news (self, row);
      return;
    }
  use_earlier (self, row);
  stand_in->is_disputed = stand_in->news != NULL || has_other_outcome (self, row);
}

void
safeguard_sync_row_drop_stand_in (SafeguardSyncRow *self)
{
  g_autofree SafeguardStandIn *stand_in = g_steal_pointer (&self->stand_in);

  g_clear_error (&self->rejection);
  if (stand_in == NULL)
    return;
  safeguard_row_clear (&self->row);
  self->row = stand_in->own;
  self->is_final = FALSE;
  g_clear_object (&self->event);
  g_clear_object (&stand_in->earlier);
  g_clear_object (&stand_in->news);
}

static gboolean
begins_work (const SafeguardRow *row)
{
  return row->role < SAFEGUARD_ROLE_ANSWER
         || safeguard_node_list_has (safeguard_row_rules_get ("begin-work"), row->type);
}

/* The earlier version gives way if it ends protection that the row now leaves, or lacks protection
 * that the row now reports. One that begins work gives way only if no protection goes with it. */
gboolean
safeguard_sync_settle_disputes (SafeguardSync *self)
{
  g_autoptr (SafeguardResult) with = NULL;
  gboolean has_changed = FALSE;
  guint n_tried = 0;

  for (guint i = self->ordered->len; i-- > 0 && n_tried < SAFEGUARD_SYNC_MAX_TRIALS;)
    {
      SafeguardSyncRow *row = self->ordered->pdata[i];

      if (row->stand_in == NULL || !row->stand_in->is_disputed)
        continue;
      if (n_tried++ == 0)
        with = safeguard_sync_evaluate_sorted (self, self->ordered, self->now.day);

      gboolean begins = begins_work (&row->row);

      use_news (self, row);

      g_autoptr (SafeguardResult) without
          = safeguard_sync_evaluate_sorted (self, self->ordered, self->now.day);

      if (!safeguard_sync_loses (self, without, with, SAFEGUARD_WORK_PROTECTION)
          || (begins && safeguard_sync_loses (self, with, without, SAFEGUARD_WORK_PROTECTION)))
        {
          use_earlier (self, row);
          continue;
        }
      g_set_object (&with, without);
      has_changed = TRUE;
    }

  return has_changed;
}

/* --- what is stored */

void
safeguard_sync_row_mark_unread (const SafeguardSync *sync,
                                const SafeguardSyncRow *row,
                                SafeguardFeedMark *mark)
{
  const SafeguardStandIn *stand_in = row->stand_in;

  if (stand_in == NULL)
    return;

  gboolean has_news = row->event != NULL && row->event == stand_in->news;
  /* If the event has the danger too, the rules deal with it, and a later row can end it. */
  gboolean has_fact = row->event != NULL
                      && (safeguard_danger_is_name (sync->danger_words, row->row.type)
                          || safeguard_row_has_danger (sync->danger_words, row->row.node));
  gboolean has_text = has_news && safeguard_event_is_of_type (row->event, SAFEGUARD_EVENT_NOTE);

  mark->is_earlier = row->event != NULL && !has_news;
  mark->has_danger
      |= !has_fact && (stand_in->has_danger || (stand_in->has_text_danger && !has_text));
  if (stand_in->has_death)
    mark->unread = SAFEGUARD_UNREAD_DEATH;
  else if (stand_in->has_doubt || (stand_in->has_harm && !has_news))
    mark->unread = SAFEGUARD_UNREAD_HARM;
  else if (sync->record->kind->is_about_child && !mark->is_earlier
           && stand_in->own.role != SAFEGUARD_ROLE_IDENTITY
           && stand_in->own.role != SAFEGUARD_ROLE_REPORT && begins_work (&stand_in->own))
    mark->unread = SAFEGUARD_UNREAD_WORK;
}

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

  SAFEGUARD_SYNC_FOREACH (row, self->rows)
    {
      if (row->event != NULL)
        continue;
      if (row->stand_in != NULL)
        row->row.at = find_date (self, row, TRUE);
      g_ptr_array_add (rejected, row);
    }
  g_ptr_array_sort (rejected, compare_ids);
  g_ptr_array_extend_and_steal (self->ordered, rejected);
}
