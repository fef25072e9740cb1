/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A cancelled sync or import reads no note, and changes nothing. */
#include <json-glib/json-glib.h>

#include "feed/safeguard-feed-internal.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-result-private.h"
#include "feed/safeguard-feed-private.h"
#include "safeguard-document-rows-private.h"
#include "safeguard-stop-private.h"

#define NOTE(id, at, more)                                                                         \
  "{\"id\": \"" id "\", \"type\": \"note\", \"at\": \"" at "\", "                                  \
  "\"text\": \"She has a bruise on her arm\"" more "}"
#define RECORDED ", \"recorded\": \"2026-06-03T09:00:00Z\""
#define FIRST NOTE ("a", "2026-06-01", RECORDED)
#define SECOND NOTE ("b", "2026-06-02", RECORDED)
/* This is rejected, but its text is still read for harm. */
#define UNDATED NOTE ("c", "", "")

static GCancellable *cancelled;

static SafeguardAreaRecord *
create_concern (void)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);

  return safeguard_area_create (area, "concern", "c-1", NULL);
}

/* A row's note is read to make either its event or its stand-in. */
static guint
count_notes_read (GCancellable *cancellable)
{
  g_autoptr (SafeguardAreaRecord) record = create_concern ();
  g_autoptr (SafeguardDocument) rows
      = safeguard_document_read_rows ("[" FIRST ", " SECOND ", " UNDATED "]", NULL);
  g_auto (SafeguardSync) sync = {NULL};
  guint n_read = 0;

  safeguard_sync_init (&sync, record);
  safeguard_feed_log_init (&sync.log, SAFEGUARD_RECORD (record)->events);
  safeguard_row_types_init (&sync.types, record);
  SAFEGUARD_NODE_FOREACH (node, safeguard_document_get_root (rows))
    {
      SafeguardSyncRow row = {.id = safeguard_node_say (node, "id"), .given = node};

      g_ptr_array_add (sync.rows, g_memdup2 (&row, sizeof row));
    }

  GCancellable *outer = safeguard_stop_begin (cancellable);

  safeguard_sync_read_rows (&sync);
  safeguard_sync_weigh_deletions (&sync);
  safeguard_stop_end (outer);
  SAFEGUARD_SYNC_FOREACH (row, sync.rows)
    n_read += row->event != NULL || row->stand_in != NULL ? 1 : 0;

  return n_read;
}

static void
test_sync_reads_no_note (void)
{
  g_assert_cmpuint (count_notes_read (NULL), ==, 3);
  g_assert_cmpuint (count_notes_read (cancelled), ==, 0);
}

static void
test_sync_changes_nothing (void)
{
  static const char *const changes[] = {"[" FIRST ", " SECOND ", " UNDATED "]", "[" FIRST "]", "[]",
                                        "[" FIRST ", " NOTE ("b", "2026-06-03", RECORDED) "]"};

  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_concern ();
      g_autoptr (SafeguardTable) loaded
          = safeguard_area_record_sync (record, "[" FIRST ", " SECOND "]", NULL, NULL);
      g_autoptr (SafeguardDocument) rows = safeguard_document_read_rows (changes[i], NULL);
      g_autofree char *before = safeguard_area_record_to_json (record);
      g_autoptr (GError) error = NULL;
      GCancellable *outer = safeguard_stop_begin (cancelled);
      g_autoptr (SafeguardTable) table = safeguard_area_record_sync_node (
          record, safeguard_document_get_root (rows), NULL,
          (SafeguardSyncContext){SAFEGUARD_MISSING_RETRACTED}, NULL, &error);

      safeguard_stop_end (outer);

      g_autofree char *after = safeguard_area_record_to_json (record);

      g_assert_nonnull (loaded);
      g_assert_null (table);
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_STOPPED);
      g_assert_cmpstr (after, ==, before);
    }
}

static void
test_import_reads_no_note (void)
{
  /* The first list is sorted, and the second is added as it is. */
  static const char *const lists[]
      = {"[" SECOND ", " FIRST "]",
         "[" NOTE ("b", "2026-06-02", "") ", " NOTE ("a", "2026-06-01", "") "]"};

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_concern ();
      g_autoptr (SafeguardDocument) events = safeguard_document_read_rows (lists[i], NULL);
      g_autoptr (GError) error = NULL;
      GCancellable *outer = safeguard_stop_begin (cancelled);

      g_assert_false (safeguard_feed_import (record, safeguard_document_get_root (events), &error));
      safeguard_stop_end (outer);
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_STOPPED);
      g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 0);
    }
}

/* (transfer full) */
static JsonObject *
ask (SafeguardDoor *door, const char *members)
{
  g_autofree char *request = g_strdup_printf (
      "{\"safeguard-request\": 1, \"policy\": \"leeds\", \"now\": \"2026-12-22\", %s}", members);
  g_autofree char *answer = safeguard_door_answer (door, request);
  g_autoptr (JsonNode) root = json_from_string (answer, NULL);

  return json_node_dup_object (root);
}

static void
test_request_leaves_kept_record (void)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (safeguard_area_peek_catalogue (area));
  g_autoptr (JsonObject) opened
      = ask (door, "\"verb\": \"record-open\", \"kind\": \"concern\", \"keep\": true");
  const char *token = json_object_get_string_member (opened, "kept");
  g_autofree char *sync = g_strdup_printf (
      "\"verb\": \"record-sync\", \"kept\": \"%s\", \"rows\": [%s]", token, FIRST);
  g_autofree char *reopen = g_strdup_printf ("\"verb\": \"record-open\", \"kept\": \"%s\"", token);

  g_cancellable_push_current (cancelled);

  g_autoptr (JsonObject) stopped = ask (door, sync);

  g_cancellable_pop_current (cancelled);

  g_autoptr (JsonObject) kept = ask (door, reopen);
  g_autoptr (JsonObject) repeated = ask (door, sync);

  g_assert_cmpstr (
      json_object_get_string_member (json_object_get_object_member (stopped, "error"), "code"), ==,
      "stopped");
  g_assert_cmpint (json_object_get_int_member (kept, "revision"), ==, 0);
  g_assert_cmpint (json_object_get_int_member (repeated, "revision"), ==, 1);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GCancellable) cancellable = g_cancellable_new ();

  g_cancellable_cancel (cancellable);
  cancelled = cancellable;
  g_test_add_func ("/cancelled/sync-reads-no-note", test_sync_reads_no_note);
  g_test_add_func ("/cancelled/sync-changes-nothing", test_sync_changes_nothing);
  g_test_add_func ("/cancelled/import-reads-no-note", test_import_reads_no_note);
  g_test_add_func ("/cancelled/request-leaves-kept-record", test_request_leaves_kept_record);

  return g_test_run ();
}
