/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-allocation-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-event-private.h"

#define TEAM "x-team"
#define WORKER "x-worker"

static const char *
say (const SafeguardNode *value)
{
  return value != NULL && value->kind == SAFEGUARD_NODE_SCALAR
                 && value->text[strspn (value->text, " \t\r\n")] != '\0'
                 && !safeguard_node_is_nothing (value)
             ? value->text
             : NULL;
}

const SafeguardNode *
safeguard_record_peek_member (const SafeguardAreaRecord *record, const char *name)
{
  return record->extras != NULL
             ? safeguard_node_get (safeguard_document_get_root (record->extras), name)
             : NULL;
}

const char *
safeguard_record_say_member (const SafeguardAreaRecord *record, const char *name)
{
  return say (safeguard_record_peek_member (record, name));
}

char *
safeguard_allocation_make_team_key (const char *team)
{
  return g_strstrip (g_utf8_casefold (team, -1));
}

static gboolean
is_same_team (const char *one, const char *other)
{
  g_autofree char *key = safeguard_allocation_make_team_key (one);
  g_autofree char *other_key = safeguard_allocation_make_team_key (other);

  return g_str_equal (key, other_key);
}

/* A worker does not follow the child to another team, unless the entry names them again. */
static SafeguardAllocation
read_entries (const GPtrArray *entries)
{
  SafeguardAllocation found = {};

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardNode *fields = safeguard_event_peek_payload (entries->pdata[i], NULL);
      const char *team = say (safeguard_node_get (fields, TEAM));
      const char *worker = say (safeguard_node_get (fields, WORKER));

      if (worker != NULL
          || (team != NULL && found.team != NULL && !is_same_team (team, found.team)))
        found.worker = worker;
      if (team != NULL)
        found.team = team;
    }

  return found;
}

SafeguardAllocation
safeguard_allocation_find (const SafeguardAreaRecord *record, const SafeguardResult *result)
{
  SafeguardAllocation own
      = {safeguard_record_say_member (record, TEAM), safeguard_record_say_member (record, WORKER)};

  if (own.team != NULL && own.worker != NULL)
    return own;

  SafeguardAllocation entered = read_entries (result->entries);

  if (own.team == NULL && entered.team == NULL && safeguard_events_are_fed (result->log))
    {
      SafeguardAllocation last = read_entries (result->log);

      if (last.team != NULL)
        entered = (SafeguardAllocation){last.team,
                                        entered.worker != NULL ? entered.worker : last.worker};
    }
  if (own.team == NULL)
    own.team = entered.team;
  if (own.worker == NULL && (entered.team == NULL || is_same_team (entered.team, own.team)))
    own.worker = entered.worker;

  return own;
}

GArray *
safeguard_allocation_list_others (const SafeguardAreaRecord *record)
{
  const SafeguardNode *list = safeguard_record_peek_member (record, "x-also-with");

  if (list == NULL)
    return NULL;

  GArray *others = g_array_new (FALSE, FALSE, sizeof (SafeguardAllocation));

  SAFEGUARD_NODE_FOREACH (item, list)
    {
      SafeguardAllocation other
          = {say (safeguard_node_get (item, "team")), say (safeguard_node_get (item, "worker"))};

      if (other.team != NULL)
        g_array_append_val (others, other);
    }

  return others;
}

gboolean
safeguard_allocation_changed_since (const SafeguardAreaRecord *record, gint64 instant)
{
  const char *text = safeguard_record_say_member (record, "x-team-since");
  SafeguardMoment since;

  return text != NULL && safeguard_moment_parse (text, NULL, &since, NULL)
         && safeguard_moment_start (&since) >= instant;
}
