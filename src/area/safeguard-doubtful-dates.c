/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Questions dates that look like typos, such as last year's. The entries still count. */
#include "safeguard-area-internal.h"

#include "safeguard-finding-message-private.h"
#include "safeguard-lazy-table-private.h"
#include "safeguard-summary-notices-private.h"

#define YEAR 365
#define SIX_MONTHS 182
#define MAX_DAYS_TO_ENTER 60 /* after the event */
#define NOTICE_DAYS 28
#define MAX_NOTICES 2

typedef struct
{
  SafeguardEvent *event;
  SafeguardDayNumber day;   /* that is in doubt */
  SafeguardDayNumber other; /* that it should not be before */
  gboolean is_due_date;
} Doubt;

/* 0 if it is not known. */
static SafeguardDayNumber
get_day_entered (SafeguardEvent *event)
{
  gint64 recorded = safeguard_event_peek_recorded (event);

  return recorded != G_MININT64 ? safeguard_moment_from_instant (recorded).day : 0;
}

static void
find_last_years_dates (SafeguardResult *result, GArray *doubts)
{
  /* The dates on which someone was entering the child's or the record's older history. */
  g_autoptr (GHashTable) history_days = NULL;
  SafeguardDayNumber latest = 0;

  for (guint i = 0; i < result->entries->len; i++)
    {
      SafeguardEvent *event = result->entries->pdata[i];
      SafeguardDayNumber day = safeguard_event_get_day_number (event);

      if (day + SIX_MONTHS < latest && !safeguard_event_is_of_type (event, "imported"))
        {
          SafeguardDayNumber entered = get_day_entered (event);

          if (day + YEAR <= entered && entered <= day + YEAR + MAX_DAYS_TO_ENTER)
            g_array_append_vals (doubts, &(Doubt){event, day, latest}, 1);
          else
            g_hash_table_add (safeguard_lazy_table_by_pointer (&history_days),
                              GUINT_TO_POINTER (entered));
        }
      latest = MAX (latest, MIN (day, result->context.at.day));
    }
  if (history_days == NULL)
    return;

  guint n = 0;

  for (guint i = 0; i < doubts->len; i++)
    {
      Doubt doubt = g_array_index (doubts, Doubt, i);

      if (!g_hash_table_contains (history_days, GUINT_TO_POINTER (get_day_entered (doubt.event))))
        g_array_index (doubts, Doubt, n++) = doubt;
    }
  g_array_set_size (doubts, n);
}

static void
find_actions_due_before_meeting (SafeguardResult *result, GArray *doubts)
{
  for (guint i = 0; i < result->entries->len; i++)
    {
      SafeguardEvent *event = result->entries->pdata[i];
      const char *text = safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_AGREED)
                             ? safeguard_event_peek_particular (event, "due")
                             : NULL;
      SafeguardDayNumber due, held = safeguard_event_get_day_number (event);

      if (text != NULL && safeguard_day_number_parse (text, NULL, &due, NULL) && due < held)
        g_array_append_vals (doubts, &(Doubt){event, due, held, TRUE}, 1);
    }
}

/* (transfer full) */
static GArray *
list_doubts (SafeguardResult *result)
{
  GArray *doubts = g_array_new (FALSE, FALSE, sizeof (Doubt));

  if (result->entries == NULL)
    return doubts;
  if (!result->kind->mixes_years)
    find_last_years_dates (result, doubts);
  if (result->kind->has_agenda)
    find_actions_due_before_meeting (result, doubts);

  return doubts;
}

/* The title of the entry's form. (transfer full) */
static char *
name_entry (SafeguardResult *result, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  if (safeguard_event_names_action (event))
    return g_strdup (safeguard_actions_get_title (type));

  g_autoptr (SafeguardFields) fields = result->kind->describe (&result->context, type, NULL);

  return fields != NULL ? g_strdup (fields->title) : g_strdelimit (g_strdup (type), "-", ' ');
}

/* The codes are those that a program already shows for a date that is out of order. */
static SafeguardFinding *
make_finding (SafeguardResult *result, const Doubt *doubt)
{
  g_autofree char *name = name_entry (result, doubt->event);
  g_autofree char *when = safeguard_day_number_to_text (doubt->day);
  g_autofree char *since = safeguard_day_number_to_text (doubt->other);

  if (doubt->is_due_date)
    return safeguard_finding_take_message (
        safeguard_finding_new ("event-before-start", NULL, NULL, "name", name, "when", when,
                               "since", since, (char *)NULL),
        g_strdup_printf ("An action is due on %s, which is before its meeting on %s. Check the "
                         "due date.",
                         when, since));

  return safeguard_finding_take_message (
      safeguard_finding_new ("event-before-stage", NULL, NULL, "act", name, "when", when, "since",
                             since, (char *)NULL),
      g_strdup_printf ("The entry '%s' is dated %s, but was made after one dated %s. Check the "
                       "year.",
                       name, when, since));
}

void
safeguard_doubtful_dates_add_findings (SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (GArray) doubts = list_doubts (result);

  for (guint i = 0; i < doubts->len; i++)
    g_ptr_array_add (out, make_finding (result, &g_array_index (doubts, Doubt, i)));
}

void
safeguard_doubtful_dates_add_notices (SafeguardResult *result, SafeguardSummaryParts *parts)
{
  g_autoptr (GArray) doubts = list_doubts (result);
  guint n = 0;

  for (guint i = doubts->len; n < MAX_NOTICES && i-- > 0;)
    {
      const Doubt *doubt = &g_array_index (doubts, Doubt, i);

      if (result->context.at.day > get_day_entered (doubt->event) + NOTICE_DAYS)
        continue;

      g_autoptr (SafeguardFinding) finding = make_finding (result, doubt);

      safeguard_summary_add_entry_notice (parts, safeguard_finding_get_message (finding));
      n++;
    }
}
