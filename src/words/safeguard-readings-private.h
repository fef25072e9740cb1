/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-words-news-private.h"

/* A request checks a note, and then stores it in a record. The object that checked it keeps the
 * reading, so that the note is not read again. */

typedef struct
{
  GPtrArray *taken; /* of SafeguardTaken; shared, so do not change it */
  SafeguardNoteTraits traits;
  SafeguardNoteNews news;
} SafeguardNoteReading;

/* Reads @text, unless the GObject @owner already has its reading. If @owner is NULL, nothing is
 * kept. The caller must unref `taken`. */
SafeguardNoteReading safeguard_readings_read (gpointer owner, const char *text);
/* Makes the GObject @other use the readings of @owner. */
void safeguard_readings_share (gpointer owner, gpointer other);
