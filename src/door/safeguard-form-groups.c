/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Divides the events and agencies that a form offers into short lists. */
#include "safeguard-form-groups-private.h"

#include "area/safeguard-result-private.h"

#define ANY_KIND "any"

static void
write_event (const char *kind, const SafeguardFields *event, SafeguardJson *json)
{
  const SafeguardNode *labels = safeguard_form_defaults_get ("done");
  const char *label = safeguard_node_say (safeguard_node_get (labels, kind), event->type);

  if (label == NULL)
    label = safeguard_node_say (safeguard_node_get (labels, ANY_KIND), event->type);
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", event->type);
  safeguard_json_add_text (json, "done_label", label != NULL ? label : event->title);
  safeguard_json_end_object (json);
}

/* Takes the stage's events out of @left. */
static void
write_stage (const char *kind, const SafeguardNode *stage, GPtrArray *left, SafeguardJson *json)
{
  g_autoptr (GPtrArray) events = g_ptr_array_new ();

  SAFEGUARD_NODE_FOREACH (glob, stage)
    {
      for (guint i = 0; i < left->len;)
        if (g_pattern_match_simple (glob->text, ((const SafeguardFields *)left->pdata[i])->type))
          g_ptr_array_add (events, g_ptr_array_steal_index (left, i));
        else
          i++;
    }
  if (events->len == 0)
    return;
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "name", stage->key);
  safeguard_json_begin_list (json, "events");
  for (guint i = 0; i < events->len; i++)
    write_event (kind, events->pdata[i], json);
  safeguard_json_end_array (json);
  safeguard_json_end_object (json);
}

void
safeguard_form_groups_write (const char *kind, GPtrArray *events, SafeguardJson *json)
{
  g_autoptr (GPtrArray) left = g_ptr_array_new ();
  const SafeguardNode *own = safeguard_node_get (safeguard_form_defaults_get ("stages"), kind);
  const SafeguardNode *shared
      = safeguard_node_get (safeguard_form_defaults_get ("stages"), ANY_KIND);
  const SafeguardNode *agencies = safeguard_form_defaults_get ("agencies");

  g_ptr_array_extend (left, events, NULL, NULL);
  safeguard_json_begin_list (json, "stages");
  SAFEGUARD_NODE_FOREACH (stage, own)
    write_stage (kind, stage, left, json);
  SAFEGUARD_NODE_FOREACH (stage, shared)
    write_stage (kind, stage, left, json);
  safeguard_json_end_array (json);
  safeguard_json_begin_list (json, "agency_groups");
  SAFEGUARD_NODE_FOREACH (group, agencies)
    {
      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "name", group->key);
      safeguard_json_begin_list (json, "ids");
      SAFEGUARD_NODE_FOREACH (id, group)
        safeguard_json_put_text (json, id->text);
      safeguard_json_end_array (json);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}
