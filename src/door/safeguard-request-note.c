/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a request's notes into events, and its relative dates into full dates. */
#include "safeguard-request-note-private.h"

#include <string.h>

#include "safeguard-document-write-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-relative-date-private.h"
#include "safeguard-request-types-private.h"

/* A document cannot be changed, so this file changes shallow copies of its nodes. A copy keeps its
 * line and column for error messages. */

/* Frees @memory with the request, and returns it. */
static gpointer
keep (SafeguardRequest *request, gpointer memory)
{
  if (request->copies == NULL)
    request->copies = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (request->copies, memory);

  return memory;
}

/* Copies @node, and its children followed by those of @more, which may be NULL. In a map, a child
 * of @more is left out if @node has the same key. */
static SafeguardNode *
copy_node (SafeguardRequest *request, const SafeguardNode *node, const SafeguardNode *more)
{
  SafeguardNode *copy
      = keep (request, g_new (SafeguardNode, 1 + node->n_children + (more ? more->n_children : 0)));
  guint n = 0;

  *copy = *node;
  SAFEGUARD_NODE_FOREACH (child, node)
    copy[++n] = *child;
  SAFEGUARD_NODE_FOREACH (child, more)
    if (child->key == NULL || safeguard_node_get (node, child->key) == NULL)
      copy[++n] = *child;
  copy->n_children = n;
  copy->first = n > 0 ? &copy[1] : NULL;
  /* The path of a list item is found by looking for that very node among its parent's children. */
  if (node->key == NULL)
    copy->parent = NULL;
  for (guint i = 1; i <= n; i++)
    {
      copy[i].next = i < n ? &copy[i + 1] : NULL;
      if (copy[i].key == NULL)
        copy[i].parent = copy;
    }

  return copy;
}

/* @copy must come from copy_node(), and have a child with @key. */
static SafeguardNode *
edit_child (const SafeguardNode *copy, const char *key)
{
  return (SafeguardNode *)safeguard_node_get (copy, key);
}

/* --- relative dates */

/* Returns @map, or a copy in which the relative date under @key is a full date. */
static const SafeguardNode *
resolve_date (SafeguardRequest *request,
              const SafeguardNode *map,
              const char *key,
              const SafeguardMoment *now,
              SafeguardDateFlags flags,
              SafeguardDayNumber from)
{
  const char *text = safeguard_node_say (map, key);
  char *date = text != NULL ? safeguard_relative_date_resolve (text, now, flags, from, NULL) : NULL;

  if (date == NULL)
    return map;

  SafeguardNode *copy = copy_node (request, map, NULL);

  edit_child (copy, key)->text = keep (request, date);

  return copy;
}

/* The `events` of a `due` request have already happened. */
static void
resolve_events (SafeguardRequest *request, const SafeguardMoment *now)
{
  const SafeguardNode *events = safeguard_node_get (request->root, "events");

  if (events == NULL || events->kind != SAFEGUARD_NODE_MAP)
    return;

  SafeguardNode *copy = copy_node (request, events, NULL);

  for (guint i = 1; i <= copy->n_children; i++)
    {
      char *date
          = copy[i].kind == SAFEGUARD_NODE_SCALAR
                ? safeguard_relative_date_resolve (copy[i].text, now, SAFEGUARD_DATE_PAST, 0, NULL)
                : NULL;

      if (date != NULL)
        copy[i].text = keep (request, date);
    }
  request->root = copy_node (request, request->root, NULL);
  edit_child (request->root, "events")->first = copy->first;
}

/* The first day of the request's window, or 0. */
static SafeguardDayNumber
find_start (const SafeguardNode *root)
{
  const char *from = safeguard_node_say (root, "from");
  const char *text = from != NULL ? from : safeguard_node_say (root, "on");
  SafeguardDayNumber day;

  return text != NULL && safeguard_day_number_parse (text, NULL, &day, NULL) ? day : 0;
}

void
safeguard_request_resolve_dates (SafeguardRequest *request, const SafeguardMoment *now)
{
  gboolean is_due = g_strcmp0 (request->verb, "due") == 0;
  const char *days = safeguard_node_say (request->root, "days");
  /* Working days are counted back from a date that is still to come. */
  SafeguardDateFlags counted
      = days != NULL && *days == '-' ? SAFEGUARD_DATE_FUTURE : SAFEGUARD_DATE_PAST;
  const struct
  {
    const char *key;
    SafeguardDateFlags flags;
  } dates[] = {
      {"on", SAFEGUARD_DATE_NO_TIME},
      {"at", SAFEGUARD_DATE_NEAREST},
      {"known-on", SAFEGUARD_DATE_PAST},
      {"since", SAFEGUARD_DATE_PAST | SAFEGUARD_DATE_NO_TIME},
      {"from", is_due ? SAFEGUARD_DATE_PAST : SAFEGUARD_DATE_NO_TIME},
      {"date", counted | SAFEGUARD_DATE_NO_TIME},
  };

  for (guint i = 0; i < G_N_ELEMENTS (dates); i++)
    request->root = resolve_date (request, request->root, dates[i].key, now, dates[i].flags, 0);
  if (safeguard_node_get (request->root, "to") != NULL)
    request->root
        = resolve_date (request, request->root, "to", now,
                        SAFEGUARD_DATE_FUTURE | SAFEGUARD_DATE_NO_TIME, find_start (request->root));
  if (is_due)
    resolve_events (request, now);
}

const SafeguardNode *
safeguard_request_resolve_file_dates (const SafeguardNode *root,
                                      SafeguardIssueLog *log,
                                      GPtrArray **copies)
{
  const SafeguardNode *today = safeguard_node_get (root, "today");
  SafeguardRequest request = {.root = root};
  SafeguardMoment now;

  if (safeguard_node_as_moment (today, log, &now))
    {
      SafeguardNode on = *today;

      on.key = "on";
      on.text = "today";
      on.next = NULL;
      request.root
          = copy_node (&request, root,
                       &(SafeguardNode){.kind = SAFEGUARD_NODE_MAP, .first = &on, .n_children = 1});
      safeguard_request_resolve_dates (&request, &now);
    }
  *copies = request.copies;

  return request.root;
}

/* --- notes */

SafeguardMoment
safeguard_request_get_note_time (const SafeguardRequest *request)
{
  SafeguardMoment day = safeguard_moment_from_day (request->at.day != 0  ? request->at.day
                                                   : request->today != 0 ? request->today
                                                                         : request->on);

  /* An `at` without a time has become the end of its day. */
  return request->at.day != 0 && request->at.instant != safeguard_moment_end (&day) ? request->at
                                                                                    : day;
}

void
safeguard_request_report_note (SafeguardRequest *request, SafeguardNote *note)
{
  if (safeguard_request_type_find_kind (request->verb) == NULL)
    return;
  if (request->note_events == NULL)
    request->note_events = g_ptr_array_ref (note->events);
  else
    while (note->events->len > 0)
      g_ptr_array_add (request->note_events, g_ptr_array_steal_index (note->events, 0));
  for (guint i = 0; i < note->left_out->len; i++)
    g_ptr_array_add (request->left_out, g_object_ref (g_ptr_array_index (note->left_out, i)));
}

/* Returns the record's note. Returns NULL if it has none, or after a complaint. */
static const char *
get_text (SafeguardRequest *request, const SafeguardNode *record)
{
  const SafeguardNode *node = safeguard_node_get (record, "note");
  const char *text = safeguard_node_as_text (node, request->log);

  if (text != NULL && !safeguard_door_allows_reading (request->door, request->document))
    {
      safeguard_node_complain_with_remedy (node, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                           "List the events in a record instead.",
                                           "the note was not read, because reading is switched "
                                           "off. If a child is in danger, call 999");
      return NULL;
    }
  if (text == NULL || strlen (text) <= SAFEGUARD_WORDS_MAX_LENGTH)
    return text;
  safeguard_node_complain_with_remedy (
      node, request->log, SAFEGUARD_ERROR_TOO_LARGE, "Shorten the note.",
      "the note is longer than %d bytes, so it was not read. If a child is in danger, call 999",
      SAFEGUARD_WORDS_MAX_LENGTH);

  return NULL;
}

/* Returns NULL after a complaint. */
static SafeguardNote *
divide_note (SafeguardRequest *request, const SafeguardNode *record, const char *text)
{
  const SafeguardNode *node = safeguard_node_get (record, "note");
  SafeguardMoment now = safeguard_request_get_note_time (request);

  if (now.day == 0)
    {
      safeguard_node_complain_with_remedy (node, request->log, SAFEGUARD_ERROR_MISSING_KEY,
                                           "Add 'today' or 'at' to the request.",
                                           "the note's events cannot be dated");
      return NULL;
    }

  g_autoptr (SafeguardNote) note = safeguard_note_new (text, &now, request->today);

  if (!note->has_too_many_parts)
    return g_steal_pointer (&note);
  safeguard_node_complain_with_remedy (
      node, request->log, SAFEGUARD_ERROR_TOO_LARGE, "List the events in a record instead.",
      "the note has more than %d parts. If a child is in danger, call 999",
      SAFEGUARD_NOTE_MAX_PARTS);

  return NULL;
}

static void
write_record (gpointer item, SafeguardJson *json)
{
  const SafeguardNote *note = item;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", "note");
  safeguard_json_begin_list (json, "events");
  for (guint i = 0; i < note->events->len; i++)
    {
      const SafeguardNoteEvent *event = g_ptr_array_index (note->events, i);
      g_autofree char *at = event->at.day != 0 ? safeguard_moment_to_iso (&event->at) : NULL;

      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "type", event->type);
      safeguard_json_add_text (json, "at", at);
      safeguard_json_add_text (json, "suggested-by", event->suggested_by);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
  safeguard_json_end_object (json);
}

/* Returns a copy of @record that has an id, and the events of @note after any of its own. */
static const SafeguardNode *
add_events (SafeguardRequest *request,
            const SafeguardNode *record,
            SafeguardNote *note,
            GError **error)
{
  SafeguardDocument *document = safeguard_document_write_record ("note", write_record, note, error);

  if (document == NULL)
    return NULL;
  g_ptr_array_add (request->more, document);
  safeguard_request_report_note (request, note);

  const SafeguardNode *read = safeguard_document_get_root (document);
  const SafeguardNode *own = safeguard_node_get (record, "events");

  request->note_record = copy_node (request, record, read);
  if (own != NULL && own->kind == SAFEGUARD_NODE_LIST)
    {
      const SafeguardNode *all = copy_node (request, own, safeguard_node_get (read, "events"));

      edit_child (request->note_record, "events")->first = all->first;
      edit_child (request->note_record, "events")->n_children = all->n_children;
    }

  return request->note_record;
}

const SafeguardNode *
safeguard_request_read_journey_note (SafeguardRequest *request,
                                     const SafeguardNode *record,
                                     GError **error)
{
  const SafeguardNode *facts = safeguard_node_get (record, "confirmed");

  if (record == request->note_record
      || (facts == NULL && safeguard_node_get (record, "note") == NULL))
    return record;

  const char *text
      = safeguard_node_require (record, "note", request->log) ? get_text (request, record) : NULL;
  g_autofree const char **confirmed
      = facts != NULL ? safeguard_node_as_texts (facts, request->log) : NULL;
  g_autoptr (SafeguardNote) note = text != NULL ? divide_note (request, record, text) : NULL;

  if (!safeguard_request_check (request, error))
    return NULL;
  safeguard_note_read_journey (note, confirmed);
  /* A note is never rejected for its words. */
  request->leaves_out = TRUE;

  return add_events (request, record, note, error);
}

const SafeguardNode *
safeguard_request_read_dispute_note (SafeguardRequest *request,
                                     const SafeguardNode *record,
                                     GError **error)
{
  if (safeguard_node_get (record, "note") == NULL)
    return record;

  const char *text = get_text (request, record);
  /* A record's own events would be counted twice if its note described them too. */
  g_autoptr (SafeguardNote) note = text != NULL && safeguard_node_get (record, "events") == NULL
                                       ? divide_note (request, record, text)
                                       : NULL;

  if (!safeguard_request_check (request, error))
    return NULL;
  if (note == NULL)
    return record;
  safeguard_note_read_dispute (note);

  return add_events (request, record, note, error);
}
