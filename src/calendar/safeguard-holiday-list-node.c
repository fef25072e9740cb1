/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads bank holidays from JSON or YAML. It accepts a list of {date, name, published}; a map
 * {holidays: [...]}; the government's own file, {"england-and-wales": {"events": [{"title", "date",
 * ...}]}, "scotland": ...}; or a pack whose calendar has one-offs and moves. */
#include "safeguard-holiday-list-private.h"

#include "safeguard-holiday-day-private.h"
#include "safeguard-holiday-heading-private.h"
#include "safeguard-node-remedy-private.h"

#include <string.h>

/* The government's file, in either of its languages. */
static const char *const our_divisions[] = {"england-and-wales", "cymru-a-lloegr"};

/* Finds the value with the best matching key. A list's items have no keys. */
static const SafeguardNode *
find (const SafeguardNode *map, SafeguardHolidayHeading heading)
{
  const SafeguardNode *found = NULL;
  int best = G_MAXINT;

  SAFEGUARD_NODE_FOREACH (child, map)
    {
      int rank = child->key != NULL ? safeguard_holiday_heading_rank (heading, child->key) : -1;

      if (rank < 0 || rank >= best)
        continue;
      found = child;
      best = rank;
    }

  return found;
}

static gint64
read_published (const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardMoment moment;

  if (node == NULL || safeguard_node_is_nothing (node)
      || !safeguard_node_as_moment (node, log, &moment))
    return G_MININT64;

  return safeguard_moment_end (&moment);
}

static gboolean
check_covered (const SafeguardNode *node, SafeguardDayNumber day, SafeguardIssueLog *log)
{
  if (safeguard_holiday_list_covers (day, NULL, NULL))
    return TRUE;

  safeguard_node_complain (node, log, SAFEGUARD_ERROR_OUTSIDE_CALENDAR, NULL,
                           "the date is outside the years that the calendar covers, %d to %d",
                           SAFEGUARD_CALENDAR_FIRST_YEAR, SAFEGUARD_CALENDAR_LAST_YEAR);
  return FALSE;
}

static gboolean
read_day (const SafeguardNode *node,
          SafeguardIssueLog *log,
          SafeguardDayNumber *out,
          SafeguardDayNumber *month_first)
{
  const char *text = safeguard_node_as_text (node, log);

  if (text == NULL)
    return FALSE;
  /* The usual date parser reports an invalid date. */
  if (!safeguard_holiday_day_read (text, 0, out, month_first)
      && !safeguard_node_as_day (node, log, out))
    return FALSE;
  if (safeguard_holiday_day_fits (text, *out))
    return check_covered (node, *out, log);

  g_autofree char *day = safeguard_day_number_to_text (*out);

  safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                           "the weekday or year in '%.40s' does not match %s", text, day);
  return FALSE;
}

/* Reads the date and, for a moved holiday, its old date. */
static gboolean
read_days (const SafeguardNode *node, SafeguardIssueLog *log, SafeguardHolidayLine *line)
{
  const SafeguardNode *date = find (node, SAFEGUARD_HOLIDAY_HEADING_DATE);
  const SafeguardNode *from = find (node, SAFEGUARD_HOLIDAY_HEADING_FROM);
  const SafeguardNode *to = find (node, SAFEGUARD_HOLIDAY_HEADING_TO);
  SafeguardDayNumber other;

  if (to != NULL && safeguard_node_is_nothing (to))
    to = NULL;
  if (from != NULL && safeguard_node_is_nothing (from))
    from = NULL;
  if (to != NULL && from == NULL)
    from = date;
  if (to == NULL)
    to = date != NULL ? date : safeguard_node_require (node, "date", log);

  return read_day (to, log, &line->day, &line->month_first)
         && (from == NULL || read_day (from, log, &line->from, &other));
}

/* The nation or nations that it applies to. (transfer full) */
static char *
read_nation (const SafeguardNode *node, SafeguardIssueLog *log)
{
  g_autofree const char **nations = node != NULL && !safeguard_node_is_nothing (node)
                                        ? safeguard_node_as_texts (node, log)
                                        : NULL;

  return nations != NULL ? g_strjoinv (" ", (char **)nations) : NULL;
}

/* Other keys are ignored, because the government's file may gain more. */
static void
read_holiday (SafeguardHolidayList *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardHolidayLine line = {.line = node->line, .published = G_MININT64};

  if (!safeguard_node_is_map (node, log))
    return;

  const SafeguardNode *name = find (node, SAFEGUARD_HOLIDAY_HEADING_NAME);
  g_autofree char *nation = read_nation (find (node, SAFEGUARD_HOLIDAY_HEADING_NATION), log);

  if (name == NULL)
    name = safeguard_node_require (node, "name", log);
  line.name = safeguard_node_as_text (name, log);
  line.nation = nation;
  line.published = read_published (find (node, SAFEGUARD_HOLIDAY_HEADING_PUBLISHED), log);
  if (read_days (node, log, &line) && line.name != NULL)
    safeguard_holiday_list_add (self, &line);
}

static void
read_holidays (SafeguardHolidayList *self, const SafeguardNode *list, SafeguardIssueLog *log)
{
  SAFEGUARD_NODE_FOREACH (child, list)
    read_holiday (self, child, log);
}

/* --- a pack */

static void
read_move (SafeguardHolidayList *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardListedHoliday listed = {.line = node->line};
  guint listed_year, month, day;
  gint64 year = 0;

  /* A hand-written list may give the old date without naming the holiday. */
  if (find (node, SAFEGUARD_HOLIDAY_HEADING_FROM) != NULL)
    {
      read_holiday (self, node, log);
      return;
    }
  if (!safeguard_holiday_move_check_keys (node, log))
    return;

  const SafeguardNode *to = safeguard_node_require (node, "to", log);
  const char *holiday = safeguard_node_as_id (safeguard_node_require (node, "holiday", log), log);
  const char *name = safeguard_node_as_text (safeguard_node_get (node, "name"), log);

  listed.published = read_published (safeguard_node_get (node, "published"), log);
  if (!safeguard_node_as_integer (safeguard_node_require (node, "year", log),
                                  SAFEGUARD_CALENDAR_FIRST_YEAR, SAFEGUARD_CALENDAR_LAST_YEAR, log,
                                  &year)
      || !safeguard_node_as_day (to, log, &listed.day) || !check_covered (to, listed.day, log)
      || holiday == NULL)
    return;
  safeguard_day_number_to_ymd (listed.day, &listed_year, &month, &day);
  if (listed_year != year)
    {
      safeguard_node_complain (to, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                               "the date is in %u, but it is listed under %" G_GINT64_FORMAT,
                               listed_year, year);
      return;
    }
  listed.holiday = g_strdup (holiday);
  listed.name = g_strdup (name);
  g_array_append_val (self->holidays, listed);
}

static gboolean
read_pack (SafeguardHolidayList *self, const SafeguardNode *calendar, SafeguardIssueLog *log)
{
  const SafeguardNode *one_offs = safeguard_node_get (calendar, "one-offs");
  const SafeguardNode *moves = safeguard_node_get (calendar, "moves");

  if (moves == NULL)
    moves = safeguard_node_get (calendar, "moved");

  gboolean is_overlay = safeguard_node_get (calendar->parent, "overlays") != NULL;

  SAFEGUARD_NODE_FOREACH (day, one_offs)
    if (!safeguard_holiday_is_closure (day, is_overlay))
      read_holiday (self, day, log);
  SAFEGUARD_NODE_FOREACH (move, moves)
    read_move (self, move, log);

  return one_offs != NULL || moves != NULL;
}

/* --- the government's file */

static gboolean
is_of_others (const char *division)
{
  const char *other;

  return safeguard_holiday_list_find_nation (division, &other) && other != NULL;
}

static const SafeguardNode *
find_events (const SafeguardNode *division)
{
  const SafeguardNode *events = safeguard_node_get (division, "events");

  return events != NULL ? events : division->kind == SAFEGUARD_NODE_LIST ? division : NULL;
}

static const SafeguardNode *
find_ours (const SafeguardNode *root)
{
  SAFEGUARD_NODE_FOREACH (child, root)
    for (guint i = 0; i < G_N_ELEMENTS (our_divisions); i++)
      if (g_ascii_strcasecmp (child->key, our_divisions[i]) == 0)
        return child;

  return NULL;
}

/* Each division has its own list: ours is read, and the others are noted. */
static gboolean
read_divisions (SafeguardHolidayList *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *ours = find_ours (root);
  const SafeguardNode *events = ours != NULL ? find_events (ours) : NULL;

  if (events != NULL)
    {
      read_holidays (self, events, log);
      return TRUE;
    }

  gboolean found = FALSE;

  SAFEGUARD_NODE_FOREACH (child, root)
    if (is_of_others (child->key) && find_events (child) != NULL)
      {
        safeguard_holiday_list_add (self, &(SafeguardHolidayLine){.nation = child->key});
        found = TRUE;
      }

  return found;
}

/* One division by itself: {"division": "scotland", "events": [...]}. */
static gboolean
read_division (SafeguardHolidayList *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *events = safeguard_node_get (root, "events");
  const char *division = safeguard_node_as_text (safeguard_node_get (root, "division"), log);

  if (events == NULL)
    return FALSE;
  if (division != NULL && is_of_others (division))
    safeguard_holiday_list_add (self, &(SafeguardHolidayLine){.nation = division});
  else
    read_holidays (self, events, log);

  return TRUE;
}

static gboolean
read_root (SafeguardHolidayList *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *calendar = safeguard_node_get (root, "calendar");
  const SafeguardNode *holidays = safeguard_node_get (root, "holidays");

  if (root->kind == SAFEGUARD_NODE_LIST)
    {
      read_holidays (self, root, log);
      return TRUE;
    }
  if (calendar != NULL)
    return read_pack (self, calendar, log);
  if (holidays != NULL && holidays->kind != SAFEGUARD_NODE_SCALAR)
    return read_root (self, holidays, log);

  return read_divisions (self, root, log) || read_division (self, root, log);
}

SafeguardHolidayList *
safeguard_holiday_list_read_node (const SafeguardNode *root, SafeguardIssueLog *log, GError **error)
{
  const char *source = safeguard_document_get_name (root->document);
  g_autoptr (SafeguardHolidayList) self = safeguard_holiday_list_new (source);

  if (!read_root (self, root, log))
    {
      safeguard_node_complain_with_remedy (
          root, log, SAFEGUARD_ERROR_MISSING_KEY,
          "Give the bank holidays file from GOV.UK, or a list of {date, name, published}.",
          "no bank holidays were found");
      return NULL;
    }
  if (safeguard_issue_log_get_n_errors (log) > 0 || !safeguard_holiday_list_check (self, error))
    return NULL;

  return g_steal_pointer (&self);
}
