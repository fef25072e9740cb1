/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Identifies a record that could not be read, and searches it for danger. */

/* One damaged record must not hide the others, and must itself be easy to find. */
#include "safeguard-record-batch-private.h"

#include <string.h>

#include "safeguard-danger-limit-private.h"
#include "safeguard-unparsed-words-private.h"

/* Returns NULL unless the current scrap is the whole of a quoted value, because part of an id could
 * be the id of another record. */
static char *
dup_whole_value (const SafeguardScraps *scraps)
{
  const char *start = scraps->place, *end = start + strlen (scraps->scrap);

  if (scraps->is_key)
    return NULL;

  gboolean is_quoted = end < scraps->end && *end == '"' && start[-1] == '"';

  if (!is_quoted || !g_utf8_validate (start, end - start, NULL))
    return NULL;

  return g_strndup (start, (gsize)(end - start));
}

/* In damaged text, only what comes before the events is known to be about the record itself. */
static char *
find_in_text (GBytes *bytes, const char *key)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  SafeguardScraps scraps;
  gboolean is_next = FALSE;

  safeguard_scraps_begin (&scraps, text != NULL ? text : "", length);
  while (safeguard_scraps_next (&scraps) && !g_str_equal (scraps.scrap, "events"))
    {
      if (is_next)
        return dup_whole_value (&scraps);
      is_next = scraps.is_key && g_str_equal (scraps.scrap, key);
    }

  return NULL;
}

static char *
find_member (const SafeguardBeside *file, const SafeguardNode *node, const char *key)
{
  return node != NULL ? g_strdup (safeguard_node_say (node, key)) : find_in_text (file->bytes, key);
}

/* (transfer full) */
static char *
describe_problem (SafeguardIssue *issue)
{
  const char *field = safeguard_issue_get_path (issue),
             *message = safeguard_issue_get_message (issue);

  return field != NULL && *field != '\0' ? g_strdup_printf ("%s: %s", field, message)
                                         : g_strdup (message);
}

SafeguardUnreadable *
safeguard_unreadable_new (SafeguardDangerSearch search,
                          const SafeguardLoaded *loaded,
                          const GError *error)
{
  SafeguardUnreadable *self = g_new0 (SafeguardUnreadable, 1);
  g_auto (SafeguardDanger) danger = {0};
  g_autoptr (SafeguardDocument) document = NULL;
  const SafeguardNode *node = loaded->node;
  g_autofree char *json = node == NULL && loaded->text == NULL
                              ? safeguard_area_record_to_json (loaded->record)
                              : NULL;
  g_autoptr (GBytes) written = json != NULL ? g_bytes_new_static (json, strlen (json)) : NULL;
  const SafeguardBeside *file
      = &(SafeguardBeside){loaded->source, NULL, written != NULL ? written : loaded->text};

  search.found = &danger;
  self->source = g_strdup (loaded->source);
  self->issue = g_object_ref (safeguard_error_peek_issue (error));
  self->problem = describe_problem (self->issue);
  if (node != NULL)
    self->has_danger = safeguard_danger_search_node (&search, node);
  else if (loaded->is_too_large
           || safeguard_danger_search_is_limited (error, g_bytes_get_size (file->bytes)))
    self->has_danger = safeguard_danger_search_too_large (&search, file);
  else
    self->has_danger = safeguard_danger_search_file (&search, file);
  if (loaded->has_no_id)
    return self;
  if (node == NULL && g_bytes_get_size (file->bytes) > 0)
    document = safeguard_document_read_record (file->name, g_bytes_get_data (file->bytes, NULL),
                                               g_bytes_get_size (file->bytes), NULL);
  if (document != NULL)
    node = safeguard_document_get_root (document);
  self->id = find_member (file, node, "id");
  self->area = find_member (file, node, "area");
  self->kind = find_member (file, node, "kind");

  return self;
}
