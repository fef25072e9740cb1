/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The due dates of an audit. Requests with the same date share a clock, so that 600 schools make
 * one entry in a diary. */
#include "safeguard-audit-private.h"

#include "safeguard-clock-private.h"

typedef struct
{
  const char *id;
  const char *one, *several; /* what is due */
  const char *starts;
  SafeguardAuditEventType met_by;
} Subject;

static const Subject returns = {.id = "audit-return",
                                .one = "return",
                                .several = "returns",
                                .starts = "return-due",
                                .met_by = SAFEGUARD_AUDIT_RETURN_RECEIVED};
static const Subject evidence = {.id = "audit-evidence",
                                 .one = "evidence",
                                 .several = "evidence",
                                 .starts = "evidence-due",
                                 .met_by = SAFEGUARD_AUDIT_EVIDENCE_RECEIVED};

typedef struct
{
  SafeguardDayNumber due;
  GHashTable *open, *lapsed, *received; /* sets of agencies */
  SafeguardEvent *last_received;
} Group;

static void
free_group (gpointer data)
{
  Group *group = data;

  g_hash_table_unref (group->open);
  g_hash_table_unref (group->lapsed);
  g_hash_table_unref (group->received);
  g_free (group);
}

static void
add_to_group (Group *group, const SafeguardAuditRequest *request)
{
  g_hash_table_add (safeguard_audit_request_is_open (request) ? group->open
                    : request->received == NULL               ? group->lapsed
                                                              : group->received,
                    request->agency);
  if (safeguard_event_get_day_number (request->received)
      > safeguard_event_get_day_number (group->last_received))
    group->last_received = request->received;
}

static GPtrArray *
group_by_date (const GPtrArray *requests)
{
  GPtrArray *groups = g_ptr_array_new_with_free_func (free_group);
  g_autoptr (GHashTable) by_date = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < requests->len; i++)
    {
      const SafeguardAuditRequest *request = requests->pdata[i];
      Group *group = g_hash_table_lookup (by_date, GUINT_TO_POINTER (request->due));

      if (request->due == 0 || request->state == SAFEGUARD_AUDIT_REQUEST_EXCUSED)
        continue;
      if (group == NULL)
        {
          group = g_new (Group, 1);
          *group = (Group){.due = request->due,
                           .open = g_hash_table_new (NULL, NULL),
                           .lapsed = g_hash_table_new (NULL, NULL),
                           .received = g_hash_table_new (NULL, NULL),
                           .last_received = NULL};
          g_hash_table_insert (by_date, GUINT_TO_POINTER (request->due), group);
          g_ptr_array_add (groups, group);
        }
      add_to_group (group, request);
    }

  return groups;
}

static void
replace_list (char ***list, const char *only)
{
  g_strfreev (*list);
  *list = g_strdupv ((char *[]){(char *)only, NULL});
}

/* The date is the partnership's own, so no pack has a timescale for it. */
static SafeguardTimescaleRule *
make_rule (const Subject *subject)
{
  g_autoptr (SafeguardTimescaleRule) blank = safeguard_timescale_rule_blank ();
  SafeguardTimescaleRule *rule = safeguard_timescale_rule_dup (blank);

  g_free (rule->id);
  g_free (rule->name);
  g_free (rule->starts_text);
  rule->id = g_strdup (subject->id);
  rule->name = g_strconcat ("Audit ", subject->one, NULL);
  rule->starts_text = g_strdup (subject->starts);
  rule->start.kind = SAFEGUARD_START_EVENT;
  rule->stated = rule->limit = (SafeguardLimit){SAFEGUARD_UNIT_AT_ONCE, 0};
  rule->before = TRUE;
  rule->verified = TRUE;
  replace_list (&rule->start.events, subject->starts);
  replace_list (&rule->met_by, safeguard_audit_event_types[subject->met_by]);
  replace_list (&rule->falls_away, safeguard_audit_event_types[SAFEGUARD_AUDIT_SIGNED_OFF]);
  safeguard_timescale_rule_retell (rule);

  return rule;
}

static void
name_clock (SafeguardClock *clock, const char *title, const Subject *subject, GHashTable *agencies)
{
  guint n;
  g_autofree const SafeguardAuditAgency **all
      = (const SafeguardAuditAgency **)g_hash_table_get_keys_as_array (agencies, &n);
  g_autofree char *name
      = n == 1 ? g_strdup_printf ("%s %s from %s", title, subject->one, all[0]->name)
               : g_strdup_printf ("%s %s from %u agencies", title, subject->several, n);

  safeguard_clock_give_name (clock, name);
  if (n > 1)
    return;
  safeguard_clock_give_holder (clock, all[0]->given);
  clock->holder_name = g_strdup (all[0]->name);
}

static void
add_clocks (const SafeguardAudit *self,
            const Subject *subject,
            const GPtrArray *requests,
            SafeguardTimescales *timescales,
            gint64 at,
            GPtrArray *out)
{
  g_autoptr (GPtrArray) groups = group_by_date (requests);
  g_autoptr (SafeguardTimescaleRule) rule = make_rule (subject);

  for (guint i = 0; i < groups->len; i++)
    {
      const Group *group = groups->pdata[i];
      SafeguardMoment due = safeguard_moment_from_day (group->due);
      g_autoptr (SafeguardCircumstances) circumstances
          = safeguard_circumstances_new (timescales, NULL, rule, &due, at);
      GHashTable *agencies = g_hash_table_size (group->open) > 0     ? group->open
                             : g_hash_table_size (group->lapsed) > 0 ? group->lapsed
                                                                     : group->received;

      if (agencies != group->open)
        g_ptr_array_add (
            circumstances->events,
            g_object_ref (agencies == group->lapsed ? self->signed_off : group->last_received));

      SafeguardClock *clock = safeguard_clock_new (circumstances, rule, rule, NULL);

      /* The date is outside the calendar, but the request must not disappear. */
      if (clock == NULL)
        clock = safeguard_clock_new_unreckoned (circumstances, rule, rule);
      name_clock (clock, self->scheme->title, subject, agencies);
      g_ptr_array_add (out, clock);
    }
}

void
safeguard_audit_add_clocks (const SafeguardAudit *self,
                            SafeguardTimescales *timescales,
                            SafeguardMoment at,
                            GPtrArray *out)
{
  add_clocks (self, &returns, self->returns, timescales, safeguard_moment_end (&at), out);
  add_clocks (self, &evidence, self->evidence, timescales, safeguard_moment_end (&at), out);
}
