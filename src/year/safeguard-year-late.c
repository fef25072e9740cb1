/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

/* Whatever has a day that is past or near: actions, audits and their reports, and policies. */

typedef struct
{
  const char *kind, *ref, *title, *owner, *group;
  const SafeguardYearAction *action; /* or NULL */
  SafeguardDayNumber due;
  const SafeguardCellPlace *at;
} Owed;

static void
add_owed (const SafeguardYearAsked *asked, GArray *all, Owed owed)
{
  if (safeguard_year_has_come (owed.due, asked->on + SAFEGUARD_YEAR_SOON)
      && safeguard_year_asks_group (asked, owed.group)
      && (owed.action != NULL || safeguard_year_asks_owner (asked, owed.owner)))
    g_array_append_val (all, owed);
}

/* The rules have chosen by owner and group. */
static void
add_what_rules_ask (const SafeguardYearAsked *asked, GArray *all)
{
  g_autoptr (GArray) ruled = safeguard_year_find_owed (asked);

  for (guint i = 0; i < ruled->len; i++)
    {
      const SafeguardYearOwed *one = &g_array_index (ruled, SafeguardYearOwed, i);
      Owed owed = {one->kind, one->ref, one->what, one->owner, NULL, NULL, one->due, one->at};

      if (one->due <= asked->on + SAFEGUARD_YEAR_SOON)
        g_array_append_val (all, owed);
    }
}

static int
compare_due (gconstpointer a, gconstpointer b)
{
  const Owed *one = a, *other = b;

  return (one->due > other->due) - (one->due < other->due);
}

/* The earliest first. (transfer full) */
static GArray *
find_owed (const SafeguardYearAsked *asked)
{
  const SafeguardYearRecords *records = asked->records;
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (asked);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Owed));

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];

      add_owed (asked, all,
                (Owed){"action", action->ref, action->title, NULL, action->group, action,
                       action->due, &action->at});
    }
  for (guint i = 0; i < records->audits->len; i++)
    {
      const SafeguardYearAudit *audit = &g_array_index (records->audits, SafeguardYearAudit, i);
      gboolean is_done = safeguard_year_has_come (audit->done, asked->on);

      if (!safeguard_year_has_come (audit->reported, asked->on))
        add_owed (asked, all,
                  (Owed){is_done ? "report of audit" : "audit", audit->ref, audit->theme,
                         audit->lead, audit->group, NULL,
                         is_done || audit->planned == 0 ? audit->report_due : audit->planned,
                         &audit->at});
    }
  for (guint i = 0; i < records->policies->len; i++)
    {
      const SafeguardYearPolicy *policy
          = &g_array_index (records->policies, SafeguardYearPolicy, i);

      if (policy->agreed <= asked->on && !safeguard_year_has_come (policy->reviewed, asked->on))
        add_owed (asked, all,
                  (Owed){"review of policy", NULL, policy->title, policy->group, policy->group,
                         NULL, policy->due, &policy->at});
    }
  add_what_rules_ask (asked, all);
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

  for (guint i = 0; i < all->len; i++)
    {
      const Owed *owed = &g_array_index (all, Owed, i);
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
      safeguard_listing_put_number (listing, owed->due < asked->on, (double)asked->on - owed->due);
      if (owed->at != NULL)
        safeguard_year_put_place (listing, owed->at);
      else
        safeguard_listing_put_text (listing, NULL);
    }

  return listing;
}

/* A day that can be read in two ways is told only where the other way changes what is late. */
static void
tell_doubts (const SafeguardYearAsked *asked, GPtrArray *lines)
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
  safeguard_year_tell_some (lines, "Other unclear due dates", others);
}

void
safeguard_year_tell_late (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GArray) all = find_owed (asked);
  g_autoptr (GPtrArray) late = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) soon = g_ptr_array_new_with_free_func (g_free);

  safeguard_year_tell_incidents (asked, lines);
  tell_doubts (asked, lines);
  for (guint i = 0; i < all->len; i++)
    {
      const Owed *owed = &g_array_index (all, Owed, i);

      if (owed->action == NULL && strcmp (owed->kind, "incident") != 0)
        g_ptr_array_add (
            owed->due < asked->on ? late : soon,
            g_strconcat (owed->kind, " ", safeguard_year_name (owed->ref, owed->title), NULL));
    }
  safeguard_year_tell_some (lines, "Also overdue", late);
  safeguard_year_tell_some (lines, "Also due soon", soon);
}
