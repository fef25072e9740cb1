/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the case's id, and any reported danger, to an error. */
#include "safeguard-request-private.h"

#include <string.h>

#include "loader/safeguard-loader-private.h"
#include "safeguard-danger-limit-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-unparsed-words-private.h"

char *
safeguard_refusal_find_id (GBytes *bytes)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autoptr (SafeguardDocument) document
      = text != NULL ? safeguard_document_read_record ("line", text, length, NULL) : NULL;
  SafeguardScraps scraps;
  gboolean is_id = FALSE;

  if (document != NULL)
    {
      const SafeguardNode *id = safeguard_node_get (safeguard_document_get_root (document), "id");

      return id != NULL && id->kind == SAFEGUARD_NODE_SCALAR ? g_strdup (id->text) : NULL;
    }

  safeguard_scraps_begin (&scraps, text, text != NULL ? length : 0);
  while (safeguard_scraps_next (&scraps))
    if (is_id)
      return g_utf8_validate (scraps.scrap, -1, NULL) ? g_strdup (scraps.scrap) : NULL;
    else
      is_id = scraps.is_key && strcmp (scraps.scrap, "id") == 0;

  return NULL;
}

void
safeguard_refusal_begin (SafeguardJson *answer, SafeguardCatalogue *catalogue, const GError *error)
{
  safeguard_json_begin_object (answer);
  safeguard_json_set_name (answer, "error");
  safeguard_door_write_error (catalogue, error, answer);
}

void
safeguard_refusal_begin_with_danger (SafeguardDoor *door,
                                     SafeguardCatalogue *catalogue,
                                     const GError *error,
                                     const char *request,
                                     gsize length,
                                     const SafeguardAside *aside,
                                     SafeguardJson *answer)
{
  g_auto (SafeguardDanger) danger = {0};
  const SafeguardDangerSearch search
      = {safeguard_door_peek_danger_words (door), aside->request, &danger};
  g_autoptr (GBytes) text = g_bytes_new_static (request, length);
  g_autoptr (GError) shown = g_error_copy (error);
  gboolean is_limited = FALSE;

  /* The request itself comes last. */
  for (guint i = 0; !danger.is_named && i <= aside->n_beside; i++)
    {
      const SafeguardBeside file = i < aside->n_beside
                                       ? aside->beside[i]
                                       : (SafeguardBeside){.name = "request", .bytes = text};

      if (safeguard_danger_search_is_limited (error, g_bytes_get_size (file.bytes)))
        {
          safeguard_danger_search_too_large (&search, &file);
          is_limited = TRUE;
        }
      else if (i < aside->n_beside)
        safeguard_danger_search_file (&search, &file);
      else
        safeguard_danger_search_request (&search, request, length);
    }
  /* A kept record is not in the request, so only the error has its danger. */
  if (!danger.is_named && safeguard_error_has_danger (error))
    danger = (SafeguardDanger){.is_named = TRUE, .source = g_strdup ("record")};
  if (is_limited)
    safeguard_error_add_unchecked (&shown);
  safeguard_refusal_begin (answer, catalogue, shown);
  if (aside->id != NULL && *aside->id != NULL)
    safeguard_json_add_text (answer, "id", *aside->id);
  if (!danger.is_named)
    return;
  safeguard_json_set_name (answer, "danger");
  safeguard_danger_write (&danger, answer);
}

char *
safeguard_door_error_to_line (SafeguardCatalogue *catalogue, const GError *error)
{
  g_autoptr (SafeguardJson) answer = safeguard_json_new_line ();

  safeguard_refusal_begin (answer, catalogue, error);

  return safeguard_json_to_text (answer);
}

void
safeguard_door_write_refusal (SafeguardDoor *self,
                              SafeguardCatalogue *catalogue,
                              const GError *error,
                              const char *request,
                              gsize length,
                              const SafeguardAside *aside,
                              SafeguardJson *answer)
{
  g_autoptr (SafeguardDocument) document
      = aside->request != NULL ? safeguard_document_ref (aside->request)
                               : safeguard_document_read_record ("request", request, length, NULL);
  SafeguardAside read = *aside;

  read.request = document;
  if (aside->id != NULL)
    *aside->id = safeguard_refusal_find_id (aside->beside[0].bytes);
  safeguard_refusal_begin_with_danger (self, catalogue, error, request, length, &read, answer);
}

char *
safeguard_door_refuse_in_a_line (SafeguardDoor *self,
                                 SafeguardCatalogue *catalogue,
                                 const GError *error,
                                 const char *request,
                                 gsize length,
                                 const SafeguardAside *aside)
{
  g_autoptr (SafeguardJson) answer = safeguard_json_new_line ();

  safeguard_door_write_refusal (self, catalogue, error, request, length, aside, answer);

  return safeguard_json_to_text (answer);
}

gboolean
safeguard_door_line_is_error (const char *line)
{
  return g_str_has_prefix (line, "{\"error\":");
}
