/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

/* Takes what is written as the values that it is, one after the other, where nobody needs the text.
 */
typedef struct
{
  void (*begin) (gpointer data, gboolean is_object); /* or a list */
  void (*end) (gpointer data);
  void (*name) (gpointer data, const char *name);
  /* A word or a number stands in no quotation marks; NULL is null. */
  void (*value) (gpointer data, const char *text, gboolean quoted);
} SafeguardJsonTaker;

/* Has no text. */
SafeguardJson *safeguard_json_new_for (const SafeguardJsonTaker *taker, gpointer data);
