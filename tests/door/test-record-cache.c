/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-record-cache-private.h"

#define N_EVENTS 99990
#define N_RECORDS 40

/* Returns TRUE if the record was still kept. Replaces @token. */
static gboolean
use (SafeguardDoor *door, SafeguardAreaRecord *record, char **token)
{
  SafeguardHeldRecord *held = *token != NULL ? safeguard_door_take_held (door, *token) : NULL;
  gboolean was_kept = held != NULL;

  if (!was_kept)
    {
      held = g_new0 (SafeguardHeldRecord, 1);
      held->record = g_object_ref (record);
    }
  safeguard_door_ensure_token (door, held);
  g_free (*token);
  *token = g_strdup (held->token);
  safeguard_door_hold (door, held);

  return was_kept;
}

/* There is room for 5 of these among the latest records, and for 20 among the older ones. */
static void
test_size_limit (void)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (safeguard_area_peek_catalogue (area));
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", "c-1", NULL);
  SafeguardEvent *event = safeguard_area_record_change (
      record, &(SafeguardEventChange){.type = "contact-received"}, NULL);
  g_auto (GStrv) tokens = g_new0 (char *, N_RECORDS + 1);

  for (guint i = 1; i < N_EVENTS; i++)
    g_ptr_array_add (SAFEGUARD_RECORD (record)->events, g_object_ref (event));
  for (guint round = 0; round < 6; round++)
    {
      guint n_kept = 0;

      for (guint i = 0; i < N_RECORDS; i++)
        n_kept += use (door, record, &tokens[i]);
      g_assert_cmpuint (n_kept, <=, 25);
      if (round >= 2)
        g_assert_cmpuint (n_kept, >=, 15);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/record-cache/size-limit", test_size_limit);

  return g_test_run ();
}
