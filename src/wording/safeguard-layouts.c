/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and checks the documents whose headings and fields a pack chooses. */
#include "safeguard-layouts-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-wording-private.h"

#define DEFAULTS "/org/safeguard/defaults/record-documents.yaml"

static const SafeguardNode *
get_section (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), "record-documents");
}

static const SafeguardNode *
get_defaults (void)
{
  static SafeguardDocument *defaults;

  return safeguard_step_defaults_load (DEFAULTS, &defaults);
}

gboolean
safeguard_layout_is_default (const SafeguardNode *layout)
{
  return safeguard_node_get (get_defaults (), layout->key) == layout;
}

static gboolean
has_key (gconstpointer node, gconstpointer key)
{
  return g_str_equal (((const SafeguardNode *)node)->key, key);
}

static void
collect (GPtrArray *layouts, const SafeguardNode *section)
{
  if (section == NULL || section->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (layout, section)
    {
      guint place;

      if (g_ptr_array_find_with_equal_func (layouts, layout->key, has_key, &place))
        layouts->pdata[place] = (gpointer)layout;
      else
        g_ptr_array_add (layouts, (gpointer)layout);
    }
}

GPtrArray *
safeguard_layouts_list (const SafeguardLayers *layers)
{
  GPtrArray *layouts = g_ptr_array_new ();

  collect (layouts, get_defaults ());
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    collect (layouts, get_section (layers, i));

  return layouts;
}

static void
check_section (const SafeguardNode *section, SafeguardIssueLog *log)
{
  if (!safeguard_node_check_keys (section, safeguard_pack_document_section_keys, log))
    return;
  safeguard_node_require_text (section, "heading", log);
  safeguard_node_check_texts (section, (const char *const[]){"prompt", "table", NULL}, log);
  safeguard_node_as_choice (safeguard_node_get (section, "show"), safeguard_pack_document_part_keys,
                            log);
  g_free (safeguard_node_as_texts (safeguard_node_get (section, "fields"), log));
}

static void
check_layout (const SafeguardNode *layout, SafeguardIssueLog *log)
{
  if (!safeguard_node_check_keys (layout, safeguard_pack_record_document_keys, log))
    return;
  /* The name is also used for the file. */
  if (layout->key[0] == '\0'
      || layout->key[strspn (layout->key, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0'
      || safeguard_wording_list (layout->key) != NULL)
    safeguard_node_complain (layout, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "a document needs an id in lower case that no built-in document has");

  const SafeguardNode *sections = safeguard_node_require (layout, "sections", log);
  gboolean is_confidential;

  safeguard_node_require_text (layout, "name", log);
  safeguard_node_check_texts (layout, (const char *const[]){"process", "needs", "for-each", NULL},
                              log);
  safeguard_node_as_choice (safeguard_node_get (layout, "kind"), safeguard_pack_record_kind_keys,
                            log);
  safeguard_node_as_boolean (safeguard_node_get (layout, "confidential"), log, &is_confidential);
  if (safeguard_node_get (layout, "for-each") != NULL)
    safeguard_node_require (layout, "needs", log);
  if (safeguard_node_is_list (sections, log))
    SAFEGUARD_NODE_FOREACH (section, sections)
      check_section (section, log);
}

void
safeguard_layouts_check (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (safeguard_node_is_map (get_section (layers, i), log))
      SAFEGUARD_NODE_FOREACH (layout, get_section (layers, i))
        check_layout (layout, log);
}
