/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-record-names-private.h"

#include <unistd.h>

#include "safeguard-cli-record-private.h"
#include "safeguard-shown-private.h"

/* One letter or a general word, and up to two numbers. Two letters could be a child's initials. */
#define REFERENCE                                                                                  \
  "^([a-z]|case|child|concern|dispute|incident|process|record|ref|review)?([-_]?[0-9]+){0,2}$"
/* More could be a date of birth, an NHS number or a telephone number. */
#define MAX_DIGITS 7
#define RANDOM_ID_LENGTH 36
/* This is enough to match the id in a calendar. */
#define SHORT_ID_LENGTH 8

static GHashTable *files;

gboolean
safeguard_cli_can_be_id (const char *kind, const char *stem)
{
  static const char *const never_about_a_child[]
      = {"audit", "fund", "meeting", "partnership", "risk", NULL};
  guint n_digits = 0;

  if (g_strv_contains (never_about_a_child, kind))
    return TRUE;
  for (const char *c = stem; *c != '\0'; c++)
    n_digits += g_ascii_isdigit (*c);

  return n_digits <= MAX_DIGITS && g_regex_match_simple (REFERENCE, stem, G_REGEX_CASELESS, 0);
}

GHashTable *
safeguard_cli_collect_record_files (const SafeguardCommand *command)
{
  /* Someone who saves an agency's list means to send it to that agency. */
  if (command->json || (safeguard_cli_get_list_owner () != NULL && !isatty (STDOUT_FILENO)))
    return NULL;
  if (files == NULL)
    files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  return files;
}

char *
safeguard_cli_name_record (const char *text)
{
  g_autofree char *id = g_strndup (text, RANDOM_ID_LENGTH);
  const char *path = files != NULL && id != NULL ? g_hash_table_lookup (files, id) : NULL;

  if (path == NULL)
    return g_strdup (text);

  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *shown = safeguard_shown_name (name);

  return g_strdup_printf ("%s (%.*s)%s", shown, SHORT_ID_LENGTH, id, text + RANDOM_ID_LENGTH);
}
