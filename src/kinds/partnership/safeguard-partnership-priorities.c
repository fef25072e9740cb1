/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's priorities. */
#include "safeguard-partnership-internal.h"

#include "safeguard-action-plan-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-listing-table-private.h"
#include "safeguard-name-key-private.h"

/* The strings are borrowed from the events. */
typedef struct
{
  const char *name, *aim, *lead;
  SafeguardDayNumber from, until;
} Priority;

void
safeguard_priorities_add_fields (SafeguardFields *fields)
{
  safeguard_fields_add (fields, "priority", "What is the priority called?", SAFEGUARD_FIELD_TEXT)
      ->is_required = TRUE;
  if (!g_str_equal (fields->type, SAFEGUARD_EVENT_PRIORITY_SET))
    return;
  safeguard_fields_add (fields, "aim", "What should change for children?", SAFEGUARD_FIELD_TEXT);
  safeguard_fields_add (fields, "lead", "Which agency or group leads on it?", SAFEGUARD_FIELD_TEXT);
  safeguard_fields_add (fields, "until", "When does it end?", SAFEGUARD_FIELD_DATE);
}

/* Setting a current priority again changes only the fields that are given. */
static void
update (Priority *self, SafeguardResult *result, SafeguardEvent *event)
{
  const char *aim = safeguard_event_peek_particular (event, "aim");
  const char *lead = safeguard_event_peek_particular (event, "lead");
  GError *error = NULL;

  if (!safeguard_event_read_day (event, "until", &self->until, &error))
    safeguard_result_skip_event (result, event, &error);
  self->aim = aim != NULL ? aim : self->aim;
  self->lead = lead != NULL ? lead : self->lead;
}

static SafeguardListing *
make_table (SafeguardResult *result, const GPtrArray *priorities)
{
  static const SafeguardListingColumn columns[] = {
      {"priority", "Priority"},
      {"aim", "Aim"},
      {"lead", "Lead"},
      {"from", "From", SAFEGUARD_COLUMN_DAY},
      {"until", "Until", SAFEGUARD_COLUMN_DAY},
      {NULL},
  };
  const SafeguardGovernance *governance
      = safeguard_policy_get_governance (result->context.policy, NULL);
  SafeguardListing *table = safeguard_listing_new ("priorities", "Priorities", columns);

  for (guint i = 0; i < priorities->len; i++)
    {
      const Priority *one = priorities->pdata[i];

      safeguard_listing_put_text (table, one->name);
      safeguard_listing_put_text (table, one->aim);
      safeguard_listing_put_text (
          table, one->lead != NULL ? safeguard_actors_name (governance->actors, one->lead) : NULL);
      safeguard_listing_put_day (table, one->from);
      safeguard_listing_put_day (table, one->until);
    }

  return table;
}

void
safeguard_priorities_evaluate (SafeguardResult *result, const GPtrArray *events)
{
  g_autoptr (GPtrArray) priorities = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) latest = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *name = safeguard_event_peek_particular (event, "priority");
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
      gboolean ends
          = g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_PRIORITY_ENDED);
      Priority *one = name != NULL ? g_hash_table_lookup (latest, name) : NULL;
      gboolean is_current = one != NULL && (one->until == 0 || one->until >= day);

      if (name == NULL || (ends && !is_current))
        {
          safeguard_unused_events_add (result, event, "it does not name a current priority");
          continue;
        }
      if (ends)
        {
          one->until = day;
          g_hash_table_remove (latest, name);
          continue;
        }
      if (!is_current)
        {
          one = g_new (Priority, 1);
          *one = (Priority){name, .from = day};
          g_ptr_array_add (priorities, one);
          g_hash_table_insert (latest, (gpointer)name, one);
        }
      update (one, result, event);
    }
  if (priorities->len > 0)
    safeguard_partnership_state (result)->priorities = make_table (result, priorities);
}

void
safeguard_priorities_add_table (SafeguardResult *result, GPtrArray *out)
{
  const SafeguardListing *table = safeguard_partnership_state (result)->priorities;

  if (table != NULL)
    g_ptr_array_add (out, safeguard_listing_copy (table));
}
