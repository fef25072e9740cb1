/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads and saves the file of a record, for the bindings that keep it as text. */
#pragma once

#include <safeguard/safeguard.h>

/* The arguments of safeguard_plain_save_record(). Saving is not a request type, so that nobody who
 * can only send requests, such as a client of the HTTP server, can write a file. */
typedef struct
{
  const char *path, *record, *earlier;
  gint64 earlier_revision;
  const char *now;
} SafeguardSaving;

/* Returns the answer or the error as JSON. (transfer full) */
char *safeguard_door_save (SafeguardDoor *self, const SafeguardSaving *saving);
/* Answers @request about the record in the file at @path. For the same reason, no request can name
 * that file itself. (transfer full) */
char *safeguard_door_load (SafeguardDoor *self, const char *path, const char *request);
