/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-hint-private.h"
#include "safeguard-json-private.h"

/* Receives the values as they are written, for callers that do not need JSON text. */
typedef struct
{
  void (*begin) (gpointer data, gboolean is_object); /* or a list */
  void (*end) (gpointer data);
  void (*name) (gpointer data, const char *name);
  /* Literals and numbers are not quoted. NULL means null. */
  void (*value) (gpointer data, const char *text, gboolean quoted);
  /* NULL means the library's own words. */
  SafeguardWriteHint write_hint;
  /* Whether to write a list of objects as the next member. NULL wants them all. */
  gboolean (*wants_list) (gpointer data, const char *name);
  /* The list that has just begun is for objects. May be NULL. */
  void (*expect_objects) (gpointer data);
} SafeguardJsonTaker;

/* Has no text. */
SafeguardJson *safeguard_json_new_for (const SafeguardJsonTaker *taker, gpointer data);
/* Adds a string that may have hints in it. */
void safeguard_json_add_hinted (SafeguardJson *self, const char *name, const char *hinted);
