/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks that the tables and the process named by a pack's document exist. A record leaves out its
 * empty tables, so a wrong name can only be found by checking the rules. */
#include "safeguard-policy-layouts-private.h"

#include "safeguard-layouts-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-policy-processes-private.h"
#include "safeguard-record-names-private.h"

/* An event with `fields` has a table. */
static void
add_tables (const SafeguardNode *node, GStrvBuilder *out)
{
  if (node == NULL)
    return;

  const char *id = node->key != NULL ? node->key : safeguard_node_say (node, "id");

  if (safeguard_node_say (node, "register") != NULL && safeguard_node_get (node, "fields") != NULL)
    g_strv_builder_add (out, safeguard_node_say (node, "register"));
  if (id != NULL && safeguard_node_get (node, "fields") != NULL)
    g_strv_builder_add (out, id);
  else
    SAFEGUARD_NODE_FOREACH (child, node)
      add_tables (child, out);
}

static void
add_names (SafeguardPack *pack, GStrvBuilder *tables, GStrvBuilder *processes)
{
  static const char *const sections[] = {"casework", "escalation", "governance", "reviews"};
  const SafeguardNode *procedures = safeguard_pack_find (pack, "governance.procedures");

  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    add_tables (safeguard_pack_find (pack, sections[i]), tables);
  if (procedures != NULL && procedures->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (procedure, procedures)
      g_strv_builder_add (processes, procedure->key);
}

static void
check_name (const SafeguardNode *node,
            const char *key,
            const char *noun,
            char **known,
            SafeguardIssueLog *log)
{
  const char *name = safeguard_node_say (node, key);

  if (name != NULL && !g_strv_contains ((const char *const *)known, name))
    safeguard_node_complain (safeguard_node_get (node, key), log, SAFEGUARD_ERROR_WRONG_VALUE,
                             safeguard_nearest (name, (const char *const *)known),
                             "there is no %s '%.60s' for this document", noun, name);
}

static void
check_layout (const SafeguardLayers *layers, const SafeguardNode *layout, SafeguardIssueLog *log)
{
  g_autoptr (GStrvBuilder) table_builder = g_strv_builder_new ();
  g_autoptr (GStrvBuilder) process_builder = g_strv_builder_new ();
  g_auto (GStrv) built_in = safeguard_record_names_list_tables (
      safeguard_node_get (layout, "process") != NULL ? "process"
                                                     : safeguard_node_say (layout, "kind"));

  g_strv_builder_addv (table_builder, (const char **)built_in);
  add_names (safeguard_model_peek_processes (), table_builder, process_builder);
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    add_names (safeguard_layers_get_pack (layers, i), table_builder, process_builder);

  g_auto (GStrv) tables = g_strv_builder_end (table_builder);
  g_auto (GStrv) processes = g_strv_builder_end (process_builder);
  const SafeguardNode *sections = safeguard_node_get (layout, "sections");

  check_name (layout, "process", "process", processes, log);
  check_name (layout, "needs", "table", tables, log);
  SAFEGUARD_NODE_FOREACH (section, sections)
    check_name (section, "table", "table", tables, log);
}

void
safeguard_layouts_check_names (const SafeguardLayers *layers,
                               const char *name,
                               SafeguardIssueLog *log)
{
  g_autoptr (GPtrArray) layouts = safeguard_layouts_list (layers);

  for (guint i = 0; i < layouts->len; i++)
    {
      const SafeguardNode *layout = layouts->pdata[i];

      if (!safeguard_layout_is_default (layout)
          && (name == NULL || g_str_equal (name, layout->key)))
        check_layout (layers, layout, log);
    }
}
