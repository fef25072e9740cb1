/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps what was found in a record's reasons while it is evaluated under two policies. */
#pragma once

#include <glib.h>

/* A policy decides whether a reason is read for new harm. What is then found depends only on the
 * text and the type of event, so it is the same for every policy that reads it. */
typedef struct
{
  const char *name;
  char *facts;         /* or NULL */
  const char *recency; /* or NULL */
} SafeguardReasonReading;

typedef struct _SafeguardSharedReasons SafeguardSharedReasons;

/* This thread keeps its readings until safeguard_shared_reasons_end(). (transfer full) */
SafeguardSharedReasons *safeguard_shared_reasons_begin (void);
void safeguard_shared_reasons_end (SafeguardSharedReasons *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSharedReasons, safeguard_shared_reasons_end)

/* Returns NULL if this thread has not kept a reading of @text for this @type of event. */
const SafeguardReasonReading *safeguard_shared_reasons_find (const char *type, const char *text);
/* Takes the facts of @reading, and frees them at once if this thread is not keeping readings. */
void
safeguard_shared_reasons_take (const char *type, const char *text, SafeguardReasonReading reading);
