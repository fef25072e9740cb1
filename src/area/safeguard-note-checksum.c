/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes a checksum of a note's text, which shows whether a correction has changed it. */
#include "safeguard-area-event-private.h"
#include "safeguard-event-private.h"

#define CHECKSUM_LENGTH 16

char *
safeguard_note_get_checksum (SafeguardEvent *note)
{
  const char *text = safeguard_event_peek_particular (note, "text");
  char *checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text != NULL ? text : "", -1);

  checksum[CHECKSUM_LENGTH] = '\0';

  return checksum;
}
