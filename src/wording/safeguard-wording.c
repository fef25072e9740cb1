/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-wording-private.h"

#include <string.h>

#include "safeguard-issue-remedy-private.h"
#include "safeguard-layouts-private.h"
#include "safeguard-nearest-private.h"

#define SECTION "documents"

/* Each document starts with an entry that has no id, and whose text is the document's name. */
static const SafeguardWording defaults[] = {
#define DOCUMENT(name) {NULL, name},
#define WORDING(id, text) {id, text},
#include "safeguard-wording.def"
#undef WORDING
#undef DOCUMENT
    {NULL, NULL},
};

const SafeguardWording *
safeguard_wording_list (const char *document)
{
  for (const SafeguardWording *entry = defaults; entry->text != NULL; entry++)
    if (entry->id == NULL && strcmp (entry->text, document) == 0)
      return entry + 1;

  return NULL;
}

/* The default text of @id in @document or in the common wording, or NULL. */
static const char *
find_default (const char *document, const char *id)
{
  for (const SafeguardWording *entry = safeguard_wording_list (document); entry->id != NULL;
       entry++)
    if (strcmp (entry->id, id) == 0)
      return entry->text;

  return strcmp (document, SAFEGUARD_WORDING_COMMON) != 0
             ? find_default (SAFEGUARD_WORDING_COMMON, id)
             : NULL;
}

static const SafeguardNode *
get_section (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), SECTION);
}

static void
collect (GHashTable *texts, const SafeguardLayers *layers, const char *document)
{
  for (const SafeguardWording *entry = safeguard_wording_list (document);
       entry != NULL && entry->id != NULL; entry++)
    g_hash_table_insert (texts, (gpointer)entry->id, (gpointer)entry->text);
  for (guint layer = 0; layer < safeguard_layers_get_n_packs (layers); layer++)
    {
      const SafeguardNode *changes = safeguard_node_get (get_section (layers, layer), document);

      if (changes == NULL || changes->kind != SAFEGUARD_NODE_MAP)
        continue;
      SAFEGUARD_NODE_FOREACH (change, changes)
        {
          if (change->kind == SAFEGUARD_NODE_SCALAR)
            g_hash_table_insert (texts, (gpointer)change->key, (gpointer)change->text);
        }
    }
}

GHashTable *
safeguard_wording_collect (const SafeguardLayers *layers, const char *document)
{
  GHashTable *texts = g_hash_table_new (g_str_hash, g_str_equal);

  collect (texts, layers, SAFEGUARD_WORDING_COMMON);
  collect (texts, layers, document);

  return texts;
}

/* --- checking an overlay */

static char **
list_documents (void)
{
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  for (const SafeguardWording *entry = defaults; entry->text != NULL; entry++)
    if (entry->id == NULL)
      g_strv_builder_add (names, entry->text);

  return g_strv_builder_end (names);
}

static char **
list_ids (const char *document)
{
  const char *const sources[] = {document, SAFEGUARD_WORDING_COMMON};
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = 0; i < G_N_ELEMENTS (sources); i++)
    for (const SafeguardWording *entry = safeguard_wording_list (sources[i]); entry->id != NULL;
         entry++)
      g_strv_builder_add (ids, entry->id);

  return g_strv_builder_end (ids);
}

/* Each with its braces. The closing brace is missing if the text does not have it. */
static char **
list_placeholders (const char *text)
{
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  for (const char *at = strchr (text, '{'); at != NULL; at = strchr (at + 1, '{'))
    {
      g_autofree char *name = g_strndup (at, strcspn (at, "}") + 1);

      g_strv_builder_add (names, name);
    }

  return g_strv_builder_end (names);
}

static gboolean
has_matching_brackets (const char *text)
{
  gboolean is_open = FALSE;

  for (const char *at = strpbrk (text, "[]"); at != NULL; at = strpbrk (at + 1, "[]"))
    {
      if (is_open == (*at == '['))
        return FALSE;
      is_open = !is_open;
    }

  return !is_open;
}

static void
check_text (const SafeguardNode *node, const char *original, SafeguardIssueLog *log)
{
  g_auto (GStrv) allowed = list_placeholders (original);
  g_auto (GStrv) used = list_placeholders (node->text);
  g_autofree char *list = g_strjoinv (", ", allowed);

  if (!has_matching_brackets (node->text))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "each prompt must start with '[' and end with ']'");
  for (guint i = 0; used[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *)allowed, used[i]))
      {
        safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                 safeguard_nearest (used[i], (const char *const *)allowed),
                                 "'%s' is not a placeholder of this wording, which has %s", used[i],
                                 allowed[0] != NULL ? list : "none");
        return;
      }
  for (guint i = 0; allowed[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *)used, allowed[i]))
      safeguard_node_complain_at (
          node, log, SAFEGUARD_ERROR_WRONG_VALUE, SAFEGUARD_ISSUE_SEVERITY_WARNING, NULL,
          "this wording leaves out %s, so the document will not show it here", allowed[i]);
}

static void
reject_key (const SafeguardNode *node, char **known, const char *what, SafeguardIssueLog *log)
{
  safeguard_node_complain_key_at (node, log, SAFEGUARD_ERROR_UNKNOWN_KEY,
                                  SAFEGUARD_ISSUE_SEVERITY_ERROR,
                                  safeguard_nearest (node->key, (const char *const *)known),
                                  "there is no %s '%s'", what, node->key);
  g_strfreev (known);
}

static void
check_document (const SafeguardNode *changes, SafeguardIssueLog *log)
{
  if (safeguard_wording_list (changes->key) == NULL)
    {
      reject_key (changes, list_documents (), "document called", log);
      return;
    }
  if (!safeguard_node_is_map (changes, log))
    return;
  SAFEGUARD_NODE_FOREACH (change, changes)
    {
      const char *original = find_default (changes->key, change->key);

      if (original == NULL)
        reject_key (change, list_ids (changes->key), "wording with the id", log);
      else if (safeguard_node_as_text (change, log) != NULL)
        check_text (change, original, log);
    }
}

void
safeguard_wording_check (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  safeguard_layouts_check (layers, log);
  for (guint layer = 0; layer < safeguard_layers_get_n_packs (layers); layer++)
    {
      const SafeguardNode *section = get_section (layers, layer);

      if (!safeguard_node_is_map (section, log))
        continue;
      SAFEGUARD_NODE_FOREACH (changes, section)
        {
          check_document (changes, log);
        }
    }
}

/* --- for pack authors */

static void
append_quoted (GString *yaml, const char *text)
{
  g_string_append_c (yaml, '"');
  for (const char *at = text; *at != '\0'; at++)
    if (*at == '\n')
      g_string_append (yaml, "\\n");
    else
      g_string_append_printf (yaml, *at == '"' || *at == '\\' ? "\\%c" : "%c", *at);
  g_string_append_c (yaml, '"');
}

char *
safeguard_wording_to_yaml (const char *document, GError **error)
{
  const SafeguardWording *entry = safeguard_wording_list (document);

  if (entry == NULL)
    {
      g_auto (GStrv) names = list_documents ();
      g_autofree char *list = g_strjoinv (", ", names);
      g_autofree char *remedy = g_strdup_printf ("Use one of: %s.", list);

      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE,
                                       &(SafeguardPlace){.path = "name"}, remedy,
                                       "there is no document with this name");
      return NULL;
    }

  GString *yaml = g_string_new (NULL);

  g_string_append_printf (yaml, SECTION ":\n  %s:\n", document);
  for (; entry->id != NULL; entry++)
    {
      g_string_append_printf (yaml, "    %s: ", entry->id);
      append_quoted (yaml, entry->text);
      g_string_append_c (yaml, '\n');
    }

  return g_string_free (yaml, FALSE);
}
