/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes and reads the short form of a result. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <stdio.h>

#include "safeguard-clock-private.h"
#include "safeguard-level-compare-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-ruling-versions-private.h"

#define FORMAT_KEY "safeguard-brief"

/* It has a time if the item's timescale is in hours. */
static SafeguardMoment
get_due (const SafeguardItemParts *item)
{
  return item->clock != NULL && item->clock->dates.due.day == item->due
             ? safeguard_due_to_moment (&item->clock->dates.due)
             : safeguard_moment_from_day (item->due);
}

static const char *
get_level_id (SafeguardLevel *level)
{
  return level != NULL ? safeguard_level_get_id (level) : NULL;
}

static void
set_levels (SafeguardBrief *self, SafeguardLevelRuling *concern)
{
  SafeguardLevel *level = safeguard_level_ruling_peek_brief_level (concern);
  SafeguardLevel *suggested = safeguard_level_ruling_get_suggested_level (concern);

  self->suggested_level = get_level_id (suggested);
  self->suggested_level_name = suggested != NULL ? safeguard_level_get_name (suggested) : NULL;
  if (level == NULL || safeguard_level_ruling_is_below_suggestion (concern))
    return;
  self->level = safeguard_level_get_id (level);
  self->level_name = safeguard_level_get_name (level);
}

void
safeguard_brief_init (SafeguardBrief *self, SafeguardResult *result)
{
  const SafeguardPlan *plan = safeguard_result_peek_plan (result);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  SafeguardLevelRuling *concern = safeguard_result_get_concern (result);
  SafeguardDuty *duty = concern != NULL ? safeguard_level_ruling_get_duty (concern) : NULL;
  SafeguardUrgency urgency = safeguard_summary_get_urgency (summary);

  *self = (SafeguardBrief){
      .kind = result->kind->name,
      .id = result->context.id,
      .status = safeguard_enum_get_id (SAFEGUARD_TYPE_RECORD_STATUS, (int)plan->status),
      .urgency = safeguard_enum_get_id (SAFEGUARD_TYPE_URGENCY, (int)urgency),
      .duty = duty != NULL ? safeguard_duty_get_id (duty) : NULL,
      .duty_name = duty != NULL ? safeguard_duty_get_name (duty) : NULL,
      .tell_family = safeguard_enum_get_id (SAFEGUARD_TYPE_TELL_FAMILY,
                                            (int)safeguard_summary_get_tell_family (summary)),
      .library_version = safeguard_get_version (),
      .danger = safeguard_summary_is_danger (summary),
      .items = g_array_new (FALSE, FALSE, sizeof (SafeguardBriefItem))};
  if (concern != NULL)
    set_levels (self, concern);
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      SafeguardBriefItem item
          = {.id = parts->id,
             .name = parts->name,
             .state = safeguard_enum_get_id (SAFEGUARD_TYPE_ITEM_STATE, (int)parts->state),
             .urgency = safeguard_enum_get_id (SAFEGUARD_TYPE_URGENCY, (int)parts->urgency),
             .due = get_due (parts),
             .suggested = parts->suggested,
             .ignores_due = FALSE,
             .section = parts->section,
             .subject = parts->subject,
             .who = parts->who};

      g_array_append_val (self->items, item);
    }
}

void
safeguard_brief_clear (SafeguardBrief *self)
{
  g_clear_pointer (&self->items, g_array_unref);
}

static gboolean
read_items (SafeguardBrief *self, const SafeguardNode *list)
{
  if (list == NULL || list->kind != SAFEGUARD_NODE_LIST)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (node, list)
    {
      const char *due = safeguard_node_say (node, "due_at");
      SafeguardBriefItem item = {.id = safeguard_node_say (node, "id"),
                                 .name = safeguard_node_say (node, "name"),
                                 .state = safeguard_node_say (node, "state"),
                                 .urgency = safeguard_node_say (node, "urgency"),
                                 .section = safeguard_node_say (node, "section"),
                                 .subject = safeguard_node_say (node, "subject"),
                                 .who = safeguard_node_say (node, "who")};

      if (due == NULL)
        due = safeguard_node_say (node, "due");
      if (item.urgency == NULL)
        item.urgency = safeguard_enum_get_id (SAFEGUARD_TYPE_URGENCY, SAFEGUARD_URGENCY_UNKNOWN);
      if (item.id == NULL || item.name == NULL || item.state == NULL
          || (due != NULL && !safeguard_moment_parse (due, NULL, &item.due, NULL)))
        return FALSE;
      g_array_append_val (self->items, item);
    }

  return TRUE;
}

/* "Not stated" is written as null. */
static const char *
read_tell_family (const SafeguardNode *summary)
{
  const char *id = safeguard_node_say (summary, "tell_family");

  return id != NULL
             ? id
             : safeguard_enum_get_id (SAFEGUARD_TYPE_TELL_FAMILY, SAFEGUARD_TELL_FAMILY_NOT_STATED);
}

gboolean
safeguard_brief_read (SafeguardBrief *self, const SafeguardNode *root, GError **error)
{
  const SafeguardNode *summary = safeguard_node_get (root, "summary");

  *self
      = (SafeguardBrief){.kind = safeguard_node_say (root, "kind"),
                         .id = safeguard_node_say (root, "id"),
                         .status = safeguard_node_say (root, "status"),
                         .urgency = safeguard_node_say (summary, "urgency"),
                         .level = safeguard_node_say (root, "level"),
                         .duty = safeguard_node_say (root, "duty"),
                         .suggested_level = safeguard_node_say (root, "suggested_level"),
                         .tell_family = read_tell_family (summary),
                         .library_version = safeguard_node_say (root, "library_version"),
                         .danger = g_strcmp0 (safeguard_node_say (summary, "danger"), "true") == 0,
                         .items = g_array_new (FALSE, FALSE, sizeof (SafeguardBriefItem))};

  return (g_strcmp0 (safeguard_node_say (root, FORMAT_KEY), "1") == 0 && self->status != NULL
          && self->urgency != NULL && read_items (self, safeguard_node_get (root, "checklist")))
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_WRONG_VALUE, "earlier",
             "Give a result's brief JSON, not its full JSON or the record.",
             "this is not a complete brief result in format 1");
}

/* Most steps have no dates or urgency, so empty members are left out. */
static void
write_item (gpointer item, SafeguardJson *json)
{
  const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (item);
  SafeguardMoment due = get_due (parts);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", parts->id);
  safeguard_json_add_text (json, "name", parts->name);
  safeguard_json_add_optional_text (json, "section", parts->section);
  safeguard_json_add_nick (json, "state", SAFEGUARD_TYPE_ITEM_STATE, (int)parts->state);
  if (parts->urgency != SAFEGUARD_URGENCY_UNKNOWN)
    safeguard_json_add_nick (json, "urgency", SAFEGUARD_TYPE_URGENCY, (int)parts->urgency);
  safeguard_json_add_optional_text (json, "who", parts->who);
  if (parts->due != 0)
    safeguard_json_add_day (json, "due", parts->due);
  if (due.has_time)
    safeguard_json_add_moment (json, "due_at", &due);
  if (parts->suggested)
    safeguard_json_add_boolean (json, "suggested", TRUE);
  if (parts->done != 0)
    safeguard_json_add_day (json, "done", parts->done);
  safeguard_json_add_optional_text (json, "act", parts->act);
  safeguard_json_add_optional_text (json, "subject", parts->subject);
  safeguard_json_end_object (json);
}

void
safeguard_result_write_brief (SafeguardResult *self, SafeguardJson *json)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (self));
  g_auto (SafeguardBrief) brief = {NULL};

  safeguard_brief_init (&brief, self);
  safeguard_json_begin_object (json);
  safeguard_json_add_integer (json, FORMAT_KEY, 1);
  safeguard_json_add_text (json, "kind", brief.kind);
  safeguard_json_add_text (json, "id", brief.id);
  safeguard_json_add_text (json, "area", safeguard_area_get_id (self->context.area));
  safeguard_json_add_integer (json, "revision", self->revision);
  safeguard_json_add_moment (json, "at", &self->context.at);
  safeguard_json_add_text (json, "status", brief.status);
  safeguard_json_add_text (json, "level", brief.level);
  safeguard_json_add_text (json, "level_name", brief.level_name);
  safeguard_json_add_text (json, "suggested_level", brief.suggested_level);
  safeguard_json_add_text (json, "suggested_level_name", brief.suggested_level_name);
  safeguard_json_add_text (json, "duty", brief.duty);
  if (self->kind->write_brief != NULL)
    self->kind->write_brief (self, json);
  safeguard_json_set_name (json, "summary");
  safeguard_summary_write (summary, json);
  safeguard_json_add_list (json, "checklist", safeguard_result_peek_checklist (self), write_item);
  safeguard_json_add_list (json, "ended_undone", safeguard_result_get_ended_undone (self),
                           write_item);
  safeguard_json_end_object (json);
}

/**
 * safeguard_result_to_brief_json:
 * @self: a result
 *
 * Writes the status, level, open stages, summary and checklist as one line of JSON, with the
 * versions of the library and the packs. Store it to use [method@Result.changes_since_json] later.
 * It may contain personal data, so store it securely.
 *
 * Returns: (transfer full): the JSON, as `brief` in `safeguard-ruling.schema.json` describes it
 *
 * Since: 1.4
 */
char *
safeguard_result_to_brief_json (SafeguardResult *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self) && self->kind != NULL, NULL);

  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_result_write_brief (self, json);
  safeguard_ruling_write_versions (SAFEGUARD_RULING (self), json);

  return safeguard_json_to_text (json);
}
