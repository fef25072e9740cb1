/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Actions, audits, their reports and policies that are overdue or due soon. */
#include "safeguard-year-overview-private.h"
#include "safeguard-year-area-records-private.h"
#include "safeguard-year-missed-private.h"

typedef struct
{
  const char *kind, *ref, *title, *owner, *group;
  const SafeguardYearAction *action; /* or NULL */
  SafeguardDayNumber due;
  const SafeguardCellPlace *at;
  gboolean is_uncertain; /* a guess decides whether it is overdue */
  gboolean is_urgent;    /* a notification or a rapid review */
  const char *brief;     /* or NULL */
  gboolean is_policy;
} Owed;

static void
add_owed (const SafeguardYearAsked *asked, GArray *all, Owed owed)
{
  if (safeguard_year_has_come (owed.due, asked->on + SAFEGUARD_YEAR_SOON)
      && safeguard_year_asks_group (asked, owed.group))
    g_array_append_val (all, owed);
}

/* These items are already filtered by owner and group. @seen has those that were added earlier. */
static void
add_duties (const SafeguardYearAsked *asked, GArray *all, GHashTable *seen)
{
  g_autoptr (GArray) ruled = safeguard_year_find_owed (asked);
  gboolean is_repeat = g_hash_table_size (seen) > 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearOwed, one, ruled)
    {
      Owed owed = {one->kind,          one->ref, one->what,
                   one->owner,         NULL,     NULL,
                   one->due,           one->at,  .is_urgent = one->is_urgent,
                   .brief = one->brief};

      if (one->due > asked->on + SAFEGUARD_YEAR_SOON)
        continue;

      g_autofree char *place = one->at != NULL ? safeguard_cell_place_to_text (one->at) : NULL;
      char *key
          = g_strdup_printf ("%s|%d|%s|%s", safeguard_year_name (place, ""), one->due < asked->on,
                             safeguard_year_name (one->ref, ""), one->what);

      if (g_hash_table_add (seen, key) || !is_repeat)
        g_array_append_val (all, owed);
    }
}

static int
compare_due (gconstpointer a, gconstpointer b)
{
  const Owed *one = a, *other = b;

  return (one->due > other->due) - (one->due < other->due);
}

static void
add_audits_and_policies (const SafeguardYearAsked *asked,
                         const SafeguardYearRecords *records,
                         GArray *all)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearAudit, audit, records->audits)
    {
      gboolean is_done = safeguard_year_has_come (audit->done, asked->on)
                         && !safeguard_year_is_guessed (records, &audit->at, "done");

      if (audit->record == NULL && !safeguard_year_has_come (audit->reported, asked->on)
          && safeguard_year_keeps (safeguard_year_match_name (asked, audit->lead)))
        add_owed (asked, all,
                  (Owed){is_done ? "report of audit" : "audit", audit->ref, audit->theme,
                         audit->lead, audit->group, NULL,
                         is_done || audit->planned == 0 ? audit->report_due : audit->planned,
                         &audit->at});
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearPolicy, policy, records->policies)
    if (policy->agreed <= asked->on && !safeguard_year_has_come (policy->reviewed, asked->on)
        && safeguard_year_shares_work (asked, policy->group))
      add_owed (asked, all,
                (Owed){"review of policy", NULL, policy->title, policy->group, policy->group, NULL,
                       policy->due, &policy->at, .is_policy = TRUE});
}

GArray *
safeguard_year_find_overdue_rows (const SafeguardYearAsked *asked)
{
  const SafeguardYearRecords *records = safeguard_year_get_cautious_records (asked->records);
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (Owed));
  GArray *overdue = g_array_new (FALSE, FALSE, sizeof (SafeguardYearOverdueRow));

  add_audits_and_policies (asked, records, all);
  g_array_sort (all, compare_due);
  SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
    {
      SafeguardYearOverdueRow row = {owed->is_policy, owed->due, owed->at};

      if (owed->due < asked->on)
        g_array_append_val (overdue, row);
    }

  return overdue;
}

/* The earliest first. (transfer full) */
static GArray *
find_owed (const SafeguardYearAsked *asked)
{
  const SafeguardYearRecords *records = safeguard_year_get_cautious_records (asked->records);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (asked);
  SafeguardYearAsked cautious = *asked;
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Owed));

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];

      add_owed (asked, all,
                (Owed){"action", action->ref, action->title, NULL, action->group, action,
                       action->due, &action->at});
    }
  add_audits_and_policies (asked, records, all);
  add_duties (asked, all, seen);
  /* A guessed date can start a timescale as well as end one, so both readings count. */
  cautious.records = records;
  if (records->incidents != asked->records->incidents
      || records->disputes != asked->records->disputes)
    add_duties (&cautious, all, seen);
  SAFEGUARD_ARRAY_FOREACH (Owed, owed, all)
    owed->is_uncertain = owed->action != NULL
                             ? safeguard_year_action_is_uncertain (records, owed->action, asked->on)
                             : safeguard_year_find_guess (records, owed->at).decides;
  g_array_sort (all, compare_due);

  return all;
}

SafeguardListing *
safeguard_year_list_late (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref"},
      {"what", "Item"},
      {"kind", "Type"},
      {"owner", "Owner"},
      {"group", "Group"},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing
      = safeguard_listing_new ("late", "Overdue or due within four weeks", columns);
  g_autoptr (GArray) all = find_owed (asked);

  SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
    {
      gboolean is_action = owed->action != NULL;
      g_autofree char *owners
          = is_action ? safeguard_year_action_say_owners (owed->action) : g_strdup (owed->owner);
      g_autofree char *what
          = is_action ? g_strdup (owed->title)
                      : g_strdup_printf ("%c%s: %s", g_ascii_toupper (*owed->kind), owed->kind + 1,
                                         safeguard_year_name (owed->title, NULL));

      safeguard_listing_put_text (listing, owed->ref);
      safeguard_listing_put_text (listing, what);
      safeguard_listing_put_text (listing, owed->kind);
      safeguard_listing_put_text (listing, owners);
      safeguard_listing_put_text (listing, owed->group);
      safeguard_listing_put_day (listing, owed->due);
      safeguard_year_put_days_late (listing, owed->due, asked->on, owed->is_uncertain);
      if (owed->at != NULL)
        safeguard_year_put_place (listing, owed->at);
      else
        safeguard_listing_put_text (listing, NULL);
    }

  return listing;
}

GArray *
safeguard_year_get_due_statuses (const SafeguardYearAsked *asked)
{
  g_autoptr (GArray) all = find_owed (asked);
  GArray *statuses = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardYearDueStatus), all->len);

  SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
    {
      SafeguardYearDueStatus status
          = {owed->action != NULL, owed->due < asked->on, owed->is_uncertain};

      g_array_append_val (statuses, status);
    }

  return statuses;
}

/* An ambiguous date is reported only if its other meaning would change what is overdue. */
void
safeguard_year_add_unclear_dates (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (asked);
  g_autoptr (GPtrArray) others = g_ptr_array_new ();
  gboolean is_first = TRUE;

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];
      const SafeguardYearDoubt *doubt = &action->due_doubt;
      const char *name = safeguard_year_name (action->ref, action->title);

      if (doubt->other == 0 || action->due == 0
          || (doubt->other < asked->on) == (action->due < asked->on))
        continue;
      if (!is_first)
        {
          g_ptr_array_add (others, (char *)name);
          continue;
        }

      g_autofree char *taken = safeguard_year_say_day (action->due);
      g_autofree char *other = safeguard_year_say_day (doubt->other);

      g_ptr_array_add (
          lines, g_strdup_printf (
                     "The due date of %s, \"%s\", is read as %s. If it means %s, the action is %s.",
                     name, safeguard_year_name (doubt->typed, ""), taken, other,
                     doubt->other < asked->on ? "overdue" : "not overdue"));
      is_first = FALSE;
    }
  safeguard_year_report_some (lines, "Other unclear due dates", others);
}

gboolean
safeguard_year_audit_may_have_been_late (const SafeguardYearAsked *asked,
                                         const SafeguardYearAudit *audit)
{
  return safeguard_year_may_have_been_late (audit->report_due, audit->reported, asked->on,
                                            asked->today)
         || (!safeguard_year_has_come (audit->reported, asked->on)
             && safeguard_year_may_have_been_late (audit->planned, audit->done, asked->on,
                                                   asked->today));
}

/* A log that says only "Done" does not show that the work was done by an earlier date. */
void
safeguard_year_add_undated_ends (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) actions = safeguard_year_select_undated_ends (asked);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  safeguard_year_name_undated_steps (asked, names);
  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];

      g_ptr_array_add (names, g_strdup (safeguard_year_name (action->ref, action->title)));
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearAudit, audit, asked->records->audits)
    if (safeguard_year_audit_may_have_been_late (asked, audit)
        && safeguard_year_asks_group (asked, audit->group)
        && safeguard_year_keeps (safeguard_year_match_name (asked, audit->lead)))
      g_ptr_array_add (
          names, g_strconcat ("audit ", safeguard_year_name (audit->ref, audit->theme), NULL));
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearPolicy, policy, asked->records->policies)
    if (safeguard_year_may_have_been_late (policy->due, policy->reviewed, asked->on, asked->today)
        && safeguard_year_asks_group (asked, policy->group)
        && safeguard_year_shares_work (asked, policy->group))
      g_ptr_array_add (names, g_strconcat ("review of policy ", policy->title, NULL));
  safeguard_year_report_some (
      lines, "These ended on an unknown date, so they may have been overdue", names);
}

/* "send the rapid review for SI3 (overdue, was due 3 Dec 2025)"; (transfer full) */
static char *
describe_incident (const Owed *owed, SafeguardDayNumber on)
{
  g_autofree char *date = safeguard_year_say_day (owed->due);
  const char *status = owed->due < on
                           ? (owed->is_uncertain ? "may be overdue since" : "overdue, was due")
                           : (owed->is_uncertain ? "may be due by" : "by");

  const char *what = owed->brief != NULL ? owed->brief : owed->title;

  return g_strdup_printf ("%c%s for %s (%s %s)", g_ascii_tolower (*what), what + 1,
                          safeguard_year_name (owed->ref, "an incident"), status, date);
}

static gboolean
is_incident (const Owed *owed)
{
  return g_str_equal (owed->kind, "incident");
}

/* Incidents have their own sentence, so that no other list can crowd them out. */
static char *
summarise_incidents (const GArray *all, SafeguardDayNumber on, GPtrArray *lines)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  const Owed *lead = NULL;

  SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
    if (owed->is_urgent && owed->due < on
        && (lead == NULL || (lead->is_uncertain && !owed->is_uncertain)))
      lead = owed;
  /* Overdue steps come first, and then those that are urgent. */
  for (int rank = 3; rank >= 0; rank--)
    SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
      if (owed != lead && is_incident (owed) && rank == (owed->due < on ? 2 : 0) + owed->is_urgent)
        g_ptr_array_add (texts, describe_incident (owed, on));
  safeguard_year_report_some (
      lines, lead != NULL ? "Also for serious incidents" : "Serious incidents", texts);
  if (lead == NULL)
    return NULL;

  g_autoptr (GPtrArray) first = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (first, describe_incident (lead, on));

  g_autofree char *text = safeguard_year_say_some (first, 130);

  return g_strdup_printf ("Serious incident: %s.", text);
}

char *
safeguard_year_report_late (const SafeguardYearAsked *asked, GPtrArray *urgent, GPtrArray *lines)
{
  static const char *const headings[]
      = {"Also overdue", "May also be overdue", "Also due soon", "May also be due soon"};
  g_autoptr (GArray) all = find_owed (asked);

  safeguard_year_add_unclear_dates (asked, lines);
  safeguard_year_add_undated_ends (asked, lines);
  for (guint list = 0; list < G_N_ELEMENTS (headings); list++)
    {
      g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
      g_autoptr (GHashTable) named
          = g_hash_table_new (NULL, NULL); /* a record can have many steps */

      SAFEGUARD_ARRAY_FOREACH (const Owed, owed, all)
        if (owed->action == NULL && !is_incident (owed)
            && list == (owed->due < asked->on ? 0u : 2u) + (owed->is_uncertain ? 1u : 0u)
            && (owed->ref == NULL || g_hash_table_add (named, (gpointer)owed->at)))
          g_ptr_array_add (names, g_strconcat (owed->kind, " ",
                                               safeguard_year_name (owed->ref, owed->title),
                                               (char *)NULL));
      safeguard_year_report_some (lines, headings[list], names);
    }

  char *lead = summarise_incidents (all, asked->on, urgent);

  safeguard_year_report_undated (asked, lines);

  return lead;
}
