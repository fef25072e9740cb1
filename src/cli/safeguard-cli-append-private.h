/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "safeguard-issue-private.h"

/* A FILE that is written to whole or not at all: whoever else wants to waits, or is told. */
typedef struct _SafeguardHeldFile SafeguardHeldFile;

/* Waits until nobody else holds it, and makes it if it is not there. NULL with FILE_UNWRITABLE. */
SafeguardHeldFile *safeguard_held_file_new (const char *path, GError **error);
/* Lets go of it; what was made and not written to is taken away again. */
void safeguard_held_file_free (SafeguardHeldFile *self);
/* All that it holds; (transfer full). NULL with FILE_UNREADABLE. */
GBytes *safeguard_held_file_read (SafeguardHeldFile *self, GError **error);
/* Puts @content in its place at once, with the same permissions; or leaves it as it was, with
 * FILE_UNWRITABLE. */
gboolean safeguard_held_file_replace (SafeguardHeldFile *self, GBytes *content, GError **error);

/* FILE_UNWRITABLE, with what stands in the way; FALSE always. */
static inline gboolean
safeguard_held_file_refuse (const char *path, const char *what, GError **error)
{
  SafeguardPlace place = {path, 0, 0, NULL};

  safeguard_error_set (error, SAFEGUARD_ERROR_FILE_UNWRITABLE, &place, NULL,
                       "nothing was written: %s", what);

  return FALSE;
}

/* The same where it could be written, but somebody's work would be lost. */
static inline gboolean
safeguard_held_file_spare (const char *path, const char *what, const char *remedy, GError **error)
{
  SafeguardPlace place = {path, 0, 0, NULL};
  g_autofree char *message = g_strconcat ("nothing was written: ", what, NULL);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_FILE_UNWRITABLE, &place, message, remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHeldFile, safeguard_held_file_free)
