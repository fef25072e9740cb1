/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies a list of bank holidays. A whole year's list implies that an omitted holiday has moved,
 * but an announcement of one day does not. We cannot tell which we have, and lists can be partial
 * or wrong. So a holiday is removed only if the list has its new date. Under the Banking and
 * Financial Dealings Act 1971, a holiday is never dropped without a replacement. */
#include "safeguard-holiday-list-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-nearest-private.h"

#include <string.h>

/* A date more than this many days from a holiday is a separate holiday. The longest move so far has
 * been eight days. */
#define MAX_DAYS_MOVED 28
/* A year's list has at least this many of its holidays. */
#define LEAST_OF_A_LIST 3

typedef struct
{
  const SafeguardHolidayLaw *law;
  GArray *current; /* SafeguardHoliday, in order, as the calendar has them */
  SafeguardHolidayList *list;
  gboolean *listed;               /* for each current holiday: the list has its date */
  gboolean *moved;                /* for each current holiday: the list has another date */
  gboolean *left;                 /* for each line: it has not been matched yet */
  SafeguardDayNumber first, last; /* the list's range of dates */
  gint64 known;
  GArray *moves; /* SafeguardHolidayMove */
} Taking;

static const SafeguardHoliday *
current_at (const Taking *self, guint i)
{
  return &g_array_index (self->current, SafeguardHoliday, i);
}

static SafeguardListedHoliday *
line_at (const Taking *self, guint i)
{
  return &g_array_index (self->list->holidays, SafeguardListedHoliday, i);
}

/* The first of the current holidays that is not before @day. */
static guint
find_from (const Taking *self, SafeguardDayNumber day)
{
  guint low = 0, high = self->current->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (current_at (self, middle)->day < day)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

static guint
find_year (const Taking *self, guint year)
{
  SafeguardDayNumber first = 0;

  safeguard_day_number_from_ymd (year, 1, 1, &first);

  return find_from (self, first);
}

static gboolean
is_in_year (const Taking *self, guint i, guint year)
{
  return i < self->current->len
         && safeguard_day_number_get_year (current_at (self, i)->day) == year;
}

/* --- names */

/* "Early May bank holiday (VE day)" and "early may Bank Holiday" are "early may": a note is left
 * off, and so are apostrophes, which are written in several ways. */
static char *
fold_name (const char *name)
{
  g_autofree char *lower = g_utf8_strdown (name, -1);
  GString *folded = g_string_new (NULL);

  lower[strcspn (lower, "(")] = '\0';
  for (const char *c = lower; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_isalnum (g_utf8_get_char (c)))
      g_string_append_len (folded, c, g_utf8_next_char (c) - c);
    else if (*c == ' ' && folded->len > 0 && folded->str[folded->len - 1] != ' ')
      g_string_append_c (folded, ' ');
  g_strchomp (folded->str);
  folded->len = strlen (folded->str);
  if (g_str_has_suffix (folded->str, " bank holiday"))
    g_string_truncate (folded, folded->len - strlen (" bank holiday"));

  return g_string_free (folded, FALSE);
}

/* The holiday of that year that the line names, though on another day; -1: none. */
static int
find_named (const Taking *self, const SafeguardListedHoliday *line)
{
  guint year = safeguard_day_number_get_year (line->day);
  g_autofree char *name = line->name != NULL ? fold_name (line->name) : NULL;

  for (guint i = find_year (self, year); is_in_year (self, i, year); i++)
    {
      const SafeguardHoliday *holiday = current_at (self, i);

      if (holiday->yearly < 0 || self->listed[i] || self->moved[i])
        continue;

      const SafeguardYearlyHoliday *yearly
          = &g_array_index (self->law->yearly, SafeguardYearlyHoliday, holiday->yearly);
      g_autofree char *usual = fold_name (yearly->name);

      if (line->holiday != NULL ? strcmp (line->holiday, yearly->id) == 0
                                : strcmp (name, usual) == 0)
        return (int)i;
    }

  return -1;
}

/* --- impossible lines */

static gboolean
reject (const Taking *self,
        const SafeguardListedHoliday *line,
        const SafeguardHoliday *holiday,
        const char *why,
        GError **error)
{
  SafeguardPlace place = {self->list->source, line->line, 0, NULL};
  g_autofree char *found = safeguard_day_number_to_text (line->day);
  g_autofree char *expected = safeguard_day_number_to_text (holiday->day);

  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, &place, NULL,
                       "%.60s is listed on %s, but it falls on %s%s", holiday->name, found,
                       expected, why);

  return FALSE;
}

static guint
distance (SafeguardDayNumber a, SafeguardDayNumber b)
{
  return a > b ? a - b : b - a;
}

/* Christmas Day and Good Friday are holidays by common law, which no proclamation moves. */
static gboolean
can_move (const Taking *self, const SafeguardHoliday *holiday)
{
  SafeguardHolidayRule rule
      = g_array_index (self->law->yearly, SafeguardYearlyHoliday, holiday->yearly).rule;

  return rule != SAFEGUARD_HOLIDAY_RULE_CHRISTMAS_DAY && rule != SAFEGUARD_HOLIDAY_RULE_GOOD_FRIDAY;
}

static gboolean
check_move (const Taking *self,
            const SafeguardListedHoliday *line,
            const SafeguardHoliday *holiday,
            GError **error)
{
  if (line->month_first != 0
      && distance (line->month_first, holiday->day) < distance (line->day, holiday->day))
    return reject (self, line, holiday, " (check that the day comes before the month)", error);
  if (!can_move (self, holiday))
    return reject (self, line, holiday, " and is never moved", error);

  return TRUE;
}

/* Fails if more of the dates would be yearly holidays if the month came first. */
static gboolean
check_order (const Taking *self, GError **error)
{
  const SafeguardListedHoliday *example = NULL;
  guint n_usual = 0, n_turned = 0;

  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      const SafeguardListedHoliday *line = line_at (self, i);
      guint usual = find_from (self, line->day), turned = find_from (self, line->month_first);

      if (line->month_first == 0)
        continue;
      n_usual += usual < self->current->len && current_at (self, usual)->day == line->day;
      if (turned < self->current->len && current_at (self, turned)->day == line->month_first
          && current_at (self, turned)->kind < SAFEGUARD_HOLIDAY_MOVED)
        {
          n_turned++;
          example = line;
        }
    }
  if (n_turned <= n_usual)
    return TRUE;

  SafeguardPlace place = {self->list->source, example->line, 0, NULL};
  g_autofree char *found = safeguard_day_number_to_text (example->day);
  g_autofree char *meant = safeguard_day_number_to_text (example->month_first);

  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, &place,
                                   "Write the day before the month, or put the year first.",
                                   "the list has %s, but the bank holiday is %s", found, meant);

  return FALSE;
}

/* --- line by line */

static void
move (Taking *self, guint i, SafeguardListedHoliday *line)
{
  const SafeguardHoliday *holiday = current_at (self, i);
  SafeguardHolidayMove to = {
      .name = g_strdup (line->name),
      .yearly = (guint)holiday->yearly,
      .year = safeguard_day_number_get_year (line->day),
      .to = line->day,
      .published = line->published,
      .certain = TRUE,
  };

  g_array_append_val (self->moves, to);
  if (line->name == NULL)
    line->name = g_strdup (holiday->name);
  line->is_new = TRUE;
  line->moved_from = holiday->day;
  self->moved[i] = TRUE;
}

/* Which lines have a day that is a holiday anyway. */
static void
match_days (Taking *self)
{
  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      SafeguardListedHoliday *line = line_at (self, i);
      guint at = find_from (self, line->day);

      self->first = self->first == 0 ? line->day : MIN (self->first, line->day);
      self->last = MAX (self->last, line->day);
      self->left[i] = TRUE;
      for (; at < self->current->len && current_at (self, at)->day == line->day; at++)
        {
          self->listed[at] = TRUE;
          self->left[i] = FALSE;
          if (line->name == NULL)
            line->name = g_strdup (current_at (self, at)->name);
        }
    }
}

/* A list from before a holiday moved has its old date. */
static gboolean
is_outdated (const Taking *self, const SafeguardListedHoliday *line)
{
  guint year = safeguard_day_number_get_year (line->day);

  for (guint i = find_year (self, year); is_in_year (self, i, year); i++)
    {
      const SafeguardHoliday *holiday = current_at (self, i);

      if (holiday->kind == SAFEGUARD_HOLIDAY_MOVED
          && safeguard_holiday_law_day_by_rule (self->law, (guint)holiday->yearly, year)
                 == line->day)
        return TRUE;
    }

  return FALSE;
}

static int
find_day (const Taking *self, SafeguardDayNumber day)
{
  guint i = find_from (self, day);

  return i < self->current->len && current_at (self, i)->day == day ? (int)i : -1;
}

/* A holiday with the same name that the list also has on another date, or -1. */
static int
find_twice (const Taking *self, const SafeguardListedHoliday *line)
{
  guint year = safeguard_day_number_get_year (line->day);
  g_autofree char *name = line->name != NULL ? fold_name (line->name) : NULL;

  for (guint i = find_year (self, year); name != NULL && is_in_year (self, i, year); i++)
    {
      const SafeguardHoliday *holiday = current_at (self, i);
      g_autofree char *other = fold_name (holiday->name);

      if (holiday->yearly >= 0 && self->listed[i] && strcmp (name, other) == 0)
        return (int)i;
    }

  return -1;
}

static gboolean
reject_days (const Taking *self,
             const SafeguardListedHoliday *line,
             SafeguardDayNumber first,
             const char *why,
             GError **error)
{
  SafeguardPlace place = {self->list->source, line->line, 0, NULL};
  g_autofree char *from = safeguard_day_number_to_text (first);
  g_autofree char *to = safeguard_day_number_to_text (line->day);

  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, &place, NULL,
                       "%.60s is listed on both %s and %s: %s",
                       line->name != NULL ? line->name : "a bank holiday", from, to, why);

  return FALSE;
}

/* A line that says from which day to which a holiday moves. */
static gboolean
take_move (Taking *self, SafeguardListedHoliday *line, gboolean is_holiday, GError **error)
{
  int from = find_day (self, line->from);

  if (from < 0 && is_holiday)
    return TRUE;
  if (from < 0 || current_at (self, (guint)from)->yearly < 0)
    return reject_days (self, line, line->from,
                        "there is no regular bank holiday on the first date that could be moved",
                        error);
  if (is_holiday)
    return reject_days (
        self, line, line->from,
        "both dates are already bank holidays (give each date in a range its own row)", error);
  if (safeguard_day_number_get_year (line->from) != safeguard_day_number_get_year (line->day)
      || safeguard_day_number_weekday (line->day) > 5)
    return reject_days (self, line, line->from,
                        "a bank holiday can only move to a weekday in the same year", error);
  if (!check_move (self, line, current_at (self, (guint)from), error))
    return FALSE;
  move (self, (guint)from, line);

  return TRUE;
}

static gboolean
match_moves (Taking *self, GError **error)
{
  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      SafeguardListedHoliday *line = line_at (self, i);

      if (line->from == 0 || line->from == line->day)
        continue;
      if (!take_move (self, line, !self->left[i], error))
        return FALSE;
      self->left[i] = FALSE;
    }

  return TRUE;
}

/* England and Wales may have a line each. */
static gboolean
has_moved_to (const Taking *self, SafeguardDayNumber day)
{
  for (guint i = 0; i < self->moves->len; i++)
    if (g_array_index (self->moves, SafeguardHolidayMove, i).to == day)
      return TRUE;

  return FALSE;
}

static gboolean
match_names (Taking *self, GError **error)
{
  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      SafeguardListedHoliday *line = line_at (self, i);
      int named = -1;

      if (!self->left[i])
        continue;
      self->left[i]
          = !has_moved_to (self, line->day) && (line->holiday != NULL || !is_outdated (self, line));
      if (self->left[i])
        named = find_named (self, line);
      /* A weekend is already not a working day, and the rules give its substitute. */
      if (safeguard_day_number_weekday (line->day) > 5)
        {
          self->left[i] = FALSE;
          if (named >= 0)
            self->listed[named] = TRUE;
          continue;
        }
      if (named < 0 && self->left[i])
        named = find_twice (self, line);
      if (named >= 0 && self->listed[named])
        return reject_days (self, line, current_at (self, (guint)named)->day,
                            "this holiday happens only once a year", error);
      if (named < 0)
        continue;
      if (!check_move (self, line, current_at (self, (guint)named), error))
        return FALSE;
      move (self, (guint)named, line);
      self->left[i] = FALSE;
    }

  return TRUE;
}

/* --- year by year */

/* The nearest line that could replace an omitted holiday, or -1. */
static int
find_instead (const Taking *self, const SafeguardHoliday *holiday)
{
  guint nearest = MAX_DAYS_MOVED + 1;
  int found = -1;

  if (holiday->yearly < 0 || !can_move (self, holiday))
    return -1;
  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      const SafeguardListedHoliday *line = line_at (self, i);

      if (self->left[i] && distance (line->day, holiday->day) < nearest
          && safeguard_day_number_get_year (line->day)
                 == safeguard_day_number_get_year (holiday->day))
        {
          nearest = distance (line->day, holiday->day);
          found = (int)i;
        }
    }

  return found;
}

static void
note_lacking (Taking *self, const SafeguardHoliday *holiday)
{
  SafeguardListedHoliday lacking = {.name = g_strdup (holiday->name), .day = holiday->day};

  g_array_append_val (self->list->lacking, lacking);
}

/* Marks the year as published, unless that would leave a gap. */
static void
note_published (SafeguardHolidayLaw *law, guint year, gint64 known)
{
  gint64 *listed = &law->listed[year - SAFEGUARD_CALENDAR_FIRST_YEAR];

  if (law->last_listed == 0 || year > law->last_listed + 1)
    return;
  if (year > law->last_listed || *listed > known)
    *listed = G_MININT64;
  law->last_listed = MAX (law->last_listed, year);
}

/* If the list has most of the year's holidays in its range, any others have moved or were
 * forgotten. */
static void
compare_year (Taking *self, SafeguardHolidayLaw *law, guint year)
{
  guint n_yearly = 0, n_found = 0, n_lacking = 0;
  guint first = find_year (self, year);

  for (guint i = first; is_in_year (self, i, year); i++)
    {
      const SafeguardHoliday *holiday = current_at (self, i);
      gboolean found = self->listed[i] || self->moved[i];

      n_yearly += holiday->yearly >= 0;
      n_found += holiday->yearly >= 0 && found;
      n_lacking += !found && holiday->day > self->first && holiday->day < self->last;
    }
  if (n_found < LEAST_OF_A_LIST || n_found <= n_lacking)
    return;

  for (guint i = first; n_lacking > 0 && is_in_year (self, i, year); i++)
    {
      const SafeguardHoliday *holiday = current_at (self, i);
      int instead;

      if (self->listed[i] || self->moved[i] || holiday->day <= self->first
          || holiday->day >= self->last)
        continue;
      instead = find_instead (self, holiday);
      if (instead < 0)
        {
          note_lacking (self, holiday);
          continue;
        }
      move (self, i, line_at (self, (guint)instead));
      self->left[instead] = FALSE;
      n_found++;
    }
  /* A complete list confirms the year's holidays. */
  if (n_found == n_yearly)
    note_published (law, year, self->known);
}

static void
compare_years (Taking *self, SafeguardHolidayLaw *law)
{
  gboolean has_year[SAFEGUARD_CALENDAR_LAST_YEAR - SAFEGUARD_CALENDAR_FIRST_YEAR + 1] = {FALSE};

  for (guint i = 0; i < self->list->holidays->len; i++)
    has_year[safeguard_day_number_get_year (line_at (self, i)->day) - SAFEGUARD_CALENDAR_FIRST_YEAR]
        = TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (has_year); i++)
    if (has_year[i])
      compare_year (self, law, SAFEGUARD_CALENDAR_FIRST_YEAR + i);
}

/* Each remaining date is an extra holiday. Duplicates count once. */
static void
add_one_offs (Taking *self, SafeguardHolidayLaw *law)
{
  g_autoptr (GHashTable) days = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      SafeguardListedHoliday *line = line_at (self, i);
      SafeguardOneOffHoliday one_off = {NULL, line->day, line->published, TRUE};

      if (!self->left[i] || !g_hash_table_add (days, GUINT_TO_POINTER (line->day)))
        continue;
      one_off.name = g_strdup (line->name != NULL ? line->name : "Bank holiday");
      line->is_new = TRUE;
      g_array_append_val (law->one_offs, one_off);
    }
}

static gboolean
check_ids (const Taking *self, GError **error)
{
  g_autofree const char **ids = g_new0 (const char *, self->law->yearly->len + 1);

  for (guint i = 0; i < self->law->yearly->len; i++)
    ids[i] = g_array_index (self->law->yearly, SafeguardYearlyHoliday, i).id;
  for (guint i = 0; i < self->list->holidays->len; i++)
    {
      const SafeguardListedHoliday *line = line_at (self, i);
      SafeguardPlace place = {self->list->source, line->line, 0, NULL};

      if (line->holiday == NULL || g_strv_contains (ids, line->holiday))
        continue;

      g_autofree char *expected = g_strjoinv (", ", (char **)ids);

      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, &place,
                           safeguard_nearest (line->holiday, ids),
                           "the calendar has no holiday '%.60s' to move. The choices are: %s",
                           line->holiday, expected);
      safeguard_error_set_remedy (error, "Use one of the listed values.");
      return FALSE;
    }

  return TRUE;
}

SafeguardHolidayLaw *
safeguard_holiday_law_with_list (const SafeguardHolidayLaw *self,
                                 gint64 known,
                                 SafeguardHolidayList *list,
                                 GError **error)
{
  g_autoptr (GArray) current = safeguard_holiday_law_list (self, known);
  g_autoptr (SafeguardHolidayLaw) law = safeguard_holiday_law_copy (self);
  g_autofree gboolean *listed = g_new0 (gboolean, current->len + 1);
  g_autofree gboolean *moved = g_new0 (gboolean, current->len + 1);
  g_autofree gboolean *left = g_new0 (gboolean, list->holidays->len + 1);
  g_autoptr (GArray) moves = safeguard_holiday_moves_new ();
  Taking taking = {.law = self,
                   .current = current,
                   .list = list,
                   .listed = listed,
                   .moved = moved,
                   .left = left,
                   .known = known,
                   .moves = moves};

  match_days (&taking);
  if (!check_ids (&taking, error) || !check_order (&taking, error) || !match_moves (&taking, error)
      || !match_names (&taking, error))
    return NULL;
  compare_years (&taking, law);
  add_one_offs (&taking, law);
  /* If a holiday has several moves in a year, the first one applies. */
  g_array_prepend_vals (law->moves, moves->data, moves->len);
  g_array_set_clear_func (moves, NULL);

  return g_steal_pointer (&law);
}
