/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-office-stored-private.h"

#include <string.h>

#include "safeguard-actors-private.h"
#include "safeguard-area-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-office-stored-readers-private.h"
#include "safeguard-record-text-private.h"

/* Enough to pass a byte order mark and blank lines, in UTF-16 too. */
#define MAX_BYTES_BEFORE_BRACE 64

/* (transfer full) */
static char *
decode (GBytes *bytes, GError **error)
{
  g_autofree char *decoded = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  return safeguard_encoding_decode ("record", &text, &length, &decoded, error)
             ? g_strndup (text, length)
             : NULL;
}

SafeguardStoredKind
safeguard_office_find_stored_kind (GBytes *bytes)
{
  gsize length;
  const char *start = g_bytes_get_data (bytes, &length);

  if (length == 0 || length > SAFEGUARD_OFFICE_MAX_BYTES
      || memchr (start, '{', MIN (length, MAX_BYTES_BEFORE_BRACE)) == NULL)
    return SAFEGUARD_STORED_NONE;

  g_autofree char *json = decode (bytes, NULL);
  g_auto (SafeguardRecordText) text = {NULL, NULL};

  if (json == NULL || !safeguard_text_is_stored_record (json))
    return SAFEGUARD_STORED_NONE;

  const char *kind = safeguard_record_text_open (&text, json, NULL)
                         ? safeguard_node_say (safeguard_document_get_root (text.head), "kind")
                         : NULL;

  static const char *const counted[] = {"dispute", "incident", "meeting", "fund", NULL};

  return kind == NULL || g_strv_contains (counted, kind) ? SAFEGUARD_STORED_COUNTED
                                                         : SAFEGUARD_STORED_OTHER;
}

SafeguardStoredKind
safeguard_office_find_stored_kind_at (const char *path)
{
  g_autoptr (GMappedFile) file = g_mapped_file_new (path, FALSE, NULL);
  g_autoptr (GBytes) bytes = file != NULL ? g_mapped_file_get_bytes (file) : NULL;

  return bytes != NULL ? safeguard_office_find_stored_kind (bytes) : SAFEGUARD_STORED_NONE;
}

SafeguardAreaRecord *
safeguard_office_load_stored (GBytes *bytes,
                              SafeguardCatalogue *catalogue,
                              GHashTable *areas,
                              GError **error)
{
  g_autofree char *json = decode (bytes, error);
  g_auto (SafeguardRecordText) text = {NULL, NULL};

  if (json == NULL)
    return NULL;

  const char *named = safeguard_record_text_open (&text, json, NULL)
                          ? safeguard_node_say (safeguard_document_get_root (text.head), "area")
                          : NULL;
  /* If the area is missing or unknown, loading the record for England says so. */
  const char *name = named != NULL && safeguard_catalogue_find_area (catalogue, named) != NULL
                         ? named
                         : "england";
  SafeguardArea *area = g_hash_table_lookup (areas, name);

  if (area == NULL)
    {
      area = safeguard_area_new (name, catalogue, SAFEGUARD_MOMENT_NONE, error);
      if (area == NULL)
        return NULL;
      g_hash_table_insert (areas, g_strdup (name), area);
    }

  return safeguard_area_load (area, json, NULL, error);
}

/* If the record reports danger, the whole message starts with the advice to call 999. */
void
safeguard_office_warn_stored (SafeguardOffice *self, const char *file, const GError *error)
{
  g_autofree char *message = g_strdelimit (g_strdup (error->message), "\n", ' ');

  safeguard_office_warn (
      self, (SafeguardCellPlace){file},
      safeguard_office_print (self, "the stored record cannot be read (%s)", message));
}

const char *
safeguard_office_tidy_name (SafeguardOffice *self, const char *name)
{
  g_autofree char *bare
      = g_strdup (g_str_has_prefix (name, "the ") ? name + strlen ("the ") : name);

  bare[0] = g_ascii_toupper (bare[0]);

  return safeguard_office_print (self, "%s", bare);
}

/* The agency in the sheets that the rules take for @actor. NULL unless there is exactly one. */
static const char *
find_only_agency (SafeguardOffice *self, const SafeguardActors *actors, const char *actor)
{
  const char *found = NULL;
  GHashTableIter each;
  gpointer name;

  g_hash_table_iter_init (&each, self->agencies);
  while (g_hash_table_iter_next (&each, NULL, &name))
    {
      if (name == NULL || name == found
          || g_strcmp0 (safeguard_actors_understand (actors, name, NULL), actor) != 0)
        continue;
      if (found != NULL)
        return NULL;
      found = name;
    }

  return found;
}

const char *
safeguard_office_name_stored_agency (SafeguardOffice *self,
                                     const SafeguardActors *actors,
                                     const char *id,
                                     const char *name)
{
  const gconstpointer key[] = {safeguard_office_print (self, "stored agency %s %s", id, name)};
  gconstpointer *known = safeguard_office_find_entry (self, key, G_N_ELEMENTS (key));
  const char *found = *known;

  if (found != NULL)
    return found;
  name = safeguard_office_tidy_name (self, name);
  found = safeguard_office_find_agency (self, name);
  if (found == NULL)
    found = find_only_agency (self, actors, id);
  if (found == NULL)
    found = safeguard_office_name_agency (self, name);
  if (found == NULL)
    found = safeguard_office_keep (self, name);
  *known = found;

  return found;
}
