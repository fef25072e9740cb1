/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds what any cell of a row says about whether its meeting or course went ahead. */
#include "safeguard-office-doubts-private.h"

#include <string.h>

static gboolean
starts_clause (const SafeguardTokens *tokens, const SafeguardToken *at)
{
  return at == tokens->data || at->sentence != at[-1].sentence
         || (at->mark != '\0' && (at->is_spaced || at->digits == 0));
}

/* "Two cancelled" and "3 delegates cancelled" are about learners, but "Day 2 cancelled" is not. */
static gboolean
follows_learners (const SafeguardTokens *tokens, const SafeguardToken *word)
{
  const SafeguardToken *at = word;

  while (!starts_clause (tokens, at))
    {
      at--;
      if (word - at > 2 || (at->digits == 0 && safeguard_office_match ("learners", at) == 0))
        return FALSE;
    }

  return at != word;
}

/* Returns STATUS if the text begins with a cancellation, and PLAIN if one is a clause by itself. */
static SafeguardCancellation
find_cancellation (const char *text)
{
  SafeguardCancellation found = SAFEGUARD_CANCELLATION_NONE;
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);

  const SafeguardToken *end = tokens.data + tokens.len, *last_to = tokens.data;

  for (const SafeguardToken *at = tokens.data; at < end; at++)
    last_to = g_str_equal (at->word, "to") ? at : last_to;
  for (const SafeguardToken *at = tokens.data; at < end; at++)
    {
      const SafeguardToken *next = at + safeguard_office_match ("cancelled", at);

      /* "Rescheduled from May" is about another date, but "from May to the autumn" may not be. */
      if (next == at || follows_learners (&tokens, at)
          || (g_str_equal (next->word, "from") && last_to < next))
        continue;

      const SafeguardToken *first
          = at > tokens.data && safeguard_office_match ("occasion", at - 1) > 0 ? at - 1 : at;

      if (first == tokens.data)
        return SAFEGUARD_CANCELLATION_STATUS;
      if (starts_clause (&tokens, first) && (next == end || starts_clause (&tokens, next)))
        found = SAFEGUARD_CANCELLATION_PLAIN;
      else
        found = MAX (found, SAFEGUARD_CANCELLATION_MENTIONED);
    }

  return found;
}

static gboolean
is_status (const SafeguardOfficeColumn *column)
{
  return safeguard_office_column_is (column, "state")
         && !safeguard_office_mentions ("comment-heading", column->heading);
}

/* These have no room for a remark about anything else. */
static gboolean
has_only_own_value (const SafeguardOfficeColumn *column)
{
  return safeguard_office_column_is (column, "day") || safeguard_office_column_is (column, "group")
         || safeguard_office_column_is (column, "came");
}

static SafeguardCancellation
read_cell (const SafeguardOfficeColumn *column, const char *text)
{
  if (safeguard_office_says ("yes", text))
    return safeguard_office_column_is (column, "cancelled")
                   || safeguard_office_says ("cancelled", column->heading)
               ? SAFEGUARD_CANCELLATION_PLAIN
               : SAFEGUARD_CANCELLATION_NONE;
  if (!safeguard_office_mentions ("cancelled", text))
    return SAFEGUARD_CANCELLATION_NONE;

  SafeguardCancellation said = find_cancellation (text);

  if (is_status (column))
    return said;

  return said == SAFEGUARD_CANCELLATION_MENTIONED && has_only_own_value (column)
             ? SAFEGUARD_CANCELLATION_PLAIN
             : MIN (said, SAFEGUARD_CANCELLATION_PLAIN);
}

static gboolean
is_understood (const SafeguardOfficeColumn *column, const char *status)
{
  return safeguard_office_says ("outcome-heading", column->heading)
         || safeguard_office_says ("yes", status) || safeguard_office_begins ("yes", status)
         || safeguard_office_mentions ("done", status)
         || safeguard_office_mentions ("went-ahead", status)
         || safeguard_office_says ("venue", status);
}

static gboolean
may_mean_not_held (const SafeguardOfficeColumn *column, const char *status)
{
  if (safeguard_office_begins ("dropped", status))
    return TRUE;
  /* An outcome can be awaited after the meeting. */
  if (safeguard_office_says ("outcome-heading", column->heading)
      && safeguard_office_says ("no-outcome-yet", status))
    return FALSE;

  return (safeguard_office_begins ("going-on", status)
          || safeguard_office_begins ("planned", status))
         && !safeguard_office_says ("planned-and-held", status);
}

SafeguardOfficeHeld
safeguard_office_read_held (const SafeguardOfficeLine *line)
{
  const char *const above[] = {line->row->section, line->table->sheet->sheet};
  SafeguardOfficeHeld held = {SAFEGUARD_CANCELLATION_NONE};

  for (guint i = 0; i < G_N_ELEMENTS (above); i++)
    if (above[i] != NULL && safeguard_office_begins ("cancelled", above[i]))
      held.cancellation = SAFEGUARD_CANCELLATION_PLAIN;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);

      if (*text == '\0')
        continue;

      SafeguardCancellation said = read_cell (column, text);

      held.cancellation = MAX (held.cancellation, said);
      if (said != SAFEGUARD_CANCELLATION_NONE || !is_status (column))
        continue;
      held.is_unticked = safeguard_office_says ("no", text);
      if (held.is_unticked || safeguard_office_says ("only-planned", text))
        continue;
      if (may_mean_not_held (column, text) || !is_understood (column, text))
        held.cancellation = MAX (held.cancellation, SAFEGUARD_CANCELLATION_POSSIBLE);
      else
        held.is_said_held = TRUE;
    }

  return held;
}

const char *
safeguard_office_remove_cancellation (SafeguardOffice *self, const char *name)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (name, &tokens);

  const SafeguardToken *end = tokens.data + tokens.len;

  for (const SafeguardToken *at = tokens.data; at < end; at++)
    {
      const SafeguardToken *next = at + safeguard_office_match ("cancelled", at);

      if (next > at && at == tokens.data && next < end && next->mark != '\0')
        return safeguard_office_print (self, "%s", name + next->start);
      if (next > at && at > tokens.data && next == end)
        return safeguard_office_print (self, "%.*s", (int)at[-1].end, name);
    }

  return name;
}
