/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads, checks and weighs a source's statement of what it does not record. */
#include "safeguard-feed-internal.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-result-private.h"
#include "casework/safeguard-casework-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-policy-casework-private.h"

#define HELD "held"

/* A value is a name, several with commas or spaces between them, or a list of those. */
static gboolean
add_names (GPtrArray *names, const char *option, const SafeguardNode *value, GError **error)
{
  if (value == NULL || safeguard_node_is_nothing (value))
    return TRUE;
  if (value->kind == SAFEGUARD_NODE_MAP)
    return safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_TYPE, option, NULL,
                                  "the value must be a list of names");

  g_auto (GStrv) parts
      = g_strsplit_set (value->kind == SAFEGUARD_NODE_SCALAR ? value->text : "", ", ", 0);

  for (char **part = parts; *part != NULL; part++)
    if (**part != '\0')
      g_ptr_array_add (names, g_strdelimit (g_ascii_strdown (*part, -1), "_", '-'));
  SAFEGUARD_NODE_FOREACH (member, value)
    if (!add_names (names, option, member, error))
      return FALSE;

  return TRUE;
}

/* Ticks come last, because the notice calls them "other tasks". */
static int
compare_names (gconstpointer a, gconstpointer b)
{
  const char *one = *(const char *const *)a, *other = *(const char *const *)b;
  int order = g_str_equal (one, SAFEGUARD_EVENT_STEP_DONE)
              - g_str_equal (other, SAFEGUARD_EVENT_STEP_DONE);

  return order != 0 ? order : strcmp (one, other);
}

/* The names as a mark stores them, so that their order makes no difference. (transfer full) */
static char *
read_names (const char *option, const SafeguardNode *value, GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  if (!add_names (names, option, value, error))
    return NULL;

  GString *text = g_string_new (NULL);

  g_ptr_array_sort (names, compare_names);
  for (guint i = 0; i < names->len; i++)
    if (i == 0 || !g_str_equal (names->pdata[i], names->pdata[i - 1]))
      g_string_append (g_string_append (text, i > 0 ? " " : ""), names->pdata[i]);

  return g_string_free (text, FALSE);
}

static gboolean
check_names (const SafeguardCaseworkRules *rules,
             const char *option,
             const char *text,
             GError **error)
{
  g_auto (GStrv) names = safeguard_feed_names_split (text);
  gboolean takes_events = !g_str_equal (option, HELD);

  for (char **name = names; *name != NULL; name++)
    {
      gboolean is_event
          = g_str_equal (*name, SAFEGUARD_EVENT_STEP_DONE)
            || safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_EVENTS, *name) != NULL;
      gboolean is_described
          = safeguard_node_get (safeguard_casework_rules_get_default (rules, "not-checked"), *name)
            != NULL;

      if (!(takes_events && (is_event || is_described))
          && safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_STEPS, *name) == NULL)
        return safeguard_field_error_with_remedy (
            error, SAFEGUARD_ERROR_WRONG_VALUE, option,
            takes_events ? "Give types of event, such as core-group-held, or tasks' ids."
                         : "Give tasks' ids, such as care-plan.",
            "a concern has no %s called '%.60s'", takes_events ? "event or task" : "task", *name);
    }

  return TRUE;
}

static gboolean
check (const SafeguardSync *self, const char *not_held, const char *held, GError **error)
{
  if (!self->record->kind->can_be_fed_in_part)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_KEY, SAFEGUARD_FIELD_NOT_HELD,
        "Leave it out for this kind of record.", "only a concern can have 'not-held'");

  g_autoptr (SafeguardPolicy) policy
      = safeguard_area_get_policy (self->record->area, self->now.day, error);
  SafeguardThresholds *thresholds
      = policy != NULL ? safeguard_policy_get_thresholds (policy, error) : NULL;

  if (thresholds == NULL)
    return FALSE;

  const SafeguardCaseworkRules *rules = safeguard_thresholds_peek_casework (thresholds);

  return check_names (rules, SAFEGUARD_FIELD_NOT_HELD, not_held, error)
         && check_names (rules, HELD, held, error);
}

gboolean
safeguard_sync_read_gaps (SafeguardSync *self,
                          const SafeguardNode *not_held,
                          const SafeguardNode *held,
                          GError **error)
{
  g_autofree char *lacking = read_names (SAFEGUARD_FIELD_NOT_HELD, not_held, error);
  g_autofree char *excepted = lacking != NULL ? read_names (HELD, held, error) : NULL;

  if (excepted == NULL)
    return FALSE;
  if (*lacking == '\0' && *excepted != '\0')
    return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_MISSING_KEY,
                                              SAFEGUARD_FIELD_NOT_HELD, "Give both, or neither.",
                                              "'held' lists only the exceptions to 'not-held'");

  const SafeguardFeedMark *old
      = safeguard_feed_log_find_gaps (SAFEGUARD_RECORD (self->record)->events);
  gboolean is_same = old != NULL ? g_str_equal (lacking, old->not_held)
                                       && g_str_equal (excepted, old->held != NULL ? old->held : "")
                                 : *lacking == '\0';

  if (not_held == NULL || is_same)
    return TRUE;
  if (!check (self, lacking, excepted, error))
    return FALSE;
  self->not_held = g_steal_pointer (&lacking);
  self->held = *excepted != '\0' ? g_steal_pointer (&excepted) : NULL;

  return TRUE;
}

/* Many feeds first learn what they do not record from a list full of routine and old work. So only
 * urgent work that came as news makes the change wait. */
void
safeguard_sync_weigh_gaps (SafeguardSync *self)
{
  if (self->not_held == NULL || *self->not_held == '\0'
      || SAFEGUARD_RECORD (self->record)->events->len == 0)
    return;

  SafeguardSync unchanged = *self;

  unchanged.not_held = NULL;

  g_autoptr (SafeguardResult) before = safeguard_sync_evaluate_listed (&unchanged, self->ordered);
  g_autoptr (SafeguardResult) after = safeguard_sync_evaluate_listed (self, self->ordered);

  if (before == NULL || after == NULL)
    return;

  g_auto (SafeguardLostProtection) lost
      = safeguard_lost_protection_find_with (&self->types, before, after);
  g_autoptr (GHashTable) by_id = safeguard_sync_index_rows (self->ordered);
  g_autoptr (GPtrArray) starts = g_ptr_array_new ();
  gboolean waits = FALSE;

  for (guint i = 0; i < lost.tasks->len; i++)
    {
      const SafeguardItemParts *item = lost.tasks->pdata[i];
      SafeguardSyncRow *row
          = item->started_by != NULL ? g_hash_table_lookup (by_id, item->started_by) : NULL;

      if (row == NULL || row->logged == NULL || item->urgency < SAFEGUARD_URGENCY_TODAY)
        continue;
      g_ptr_array_add (starts, row);
      row->keeps_gaps |= safeguard_task_is_pressing (item, self->now.day)
                         && safeguard_event_get_row_origin (row->event).news_day != 0
                         && !self->accepts_all && !g_hash_table_contains (self->accepted, row->id);
      waits |= row->keeps_gaps;
    }
  if (waits)
    {
      g_clear_pointer (&self->not_held, g_free);
      g_clear_pointer (&self->held, g_free);
      return;
    }
  SAFEGUARD_SYNC_FOREACH (row, starts)
    row->loss = MAX (row->loss, SAFEGUARD_LOSS_OF_PROTECTION);
}
