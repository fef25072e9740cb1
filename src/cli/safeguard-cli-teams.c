/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints each team's list, for `safeguard show --by team`. */
#include "safeguard-cli-record-private.h"

#include "safeguard-cli-first-private.h"
#include "safeguard-cli-record-names-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-shown-private.h"

/* (transfer full) */
static char *
name_record (JsonObject *row)
{
  g_autofree char *id = safeguard_shown_name (safeguard_json_text (row, "shown_id"));

  return safeguard_cli_name_record (id);
}

static gboolean
has_state (JsonObject *task, const char *state)
{
  return g_str_equal (safeguard_json_text (task, "state"), state);
}

/* Only a child's case should have a worker and visits. (transfer full) */
static char *
describe_child (JsonObject *child)
{
  const char *worker = safeguard_json_text (child, "worker");

  if (!json_object_get_boolean_member (child, "is_concern"))
    return worker != NULL ? safeguard_shown_name (worker) : NULL;

  g_autofree char *name = safeguard_shown_name (worker != NULL ? worker : "No worker");
  g_autofree char *seen = safeguard_json_moment (child, "last_seen");
  JsonArray *teams = json_object_get_array_member (child, "also_with");
  GString *text = g_string_new (name);

  for (guint i = 0; i < json_array_get_length (teams); i++)
    {
      g_autofree char *team = safeguard_shown_name (json_array_get_string_element (teams, i));

      g_string_append_printf (text, "%s%s", i == 0 ? ", also with " : " and ", team);
    }
  if (seen != NULL)
    g_string_append_printf (text, ", last seen %s", seen);
  else
    g_string_append (text, ", no visit recorded");

  return g_string_free (text, FALSE);
}

/* Such as "NEW    004817  C. Patel, last seen Tue 3 Nov 2026", and then a line for each task. */
static void
print_child (JsonObject *child, SafeguardPage *page)
{
  const char *change = safeguard_json_text (child, "change");
  g_autofree char *mark = g_ascii_strup (change != NULL ? change : "", -1);
  g_autofree char *record = name_record (child);
  g_autofree char *details = describe_child (child);
  g_autofree char *line = g_strdup_printf ("%-6s %s%s%s", mark, record, details != NULL ? "  " : "",
                                           details != NULL ? details : "");

  safeguard_page_whole_line (page, SAFEGUARD_TONE_PLAIN, line);
  for (guint i = 0; i < safeguard_json_length (child, "tasks"); i++)
    {
      JsonObject *task = safeguard_json_element (child, "tasks", i);
      gboolean is_danger = has_state (task, "danger"), is_urgent = has_state (task, "urgent");

      safeguard_page_paragraph (
          page, is_danger || is_urgent ? SAFEGUARD_TONE_ALARM : SAFEGUARD_TONE_PLAIN,
          is_danger   ? "       !!! "
          : is_urgent ? "         ! "
                      : "         - ",
          safeguard_json_text (task, "text"));
    }
}

static void
print_gone (JsonObject *team, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (team, "gone"); i++)
    {
      JsonObject *gone = safeguard_json_element (team, "gone", i);
      gboolean is_kept = safeguard_json_boolean (gone, "is_kept");
      g_autofree char *record = name_record (gone);
      g_autofree char *first = g_strdup_printf ("       %s  ", record);

      if (i == 0
          || is_kept
                 != safeguard_json_boolean (safeguard_json_element (team, "gone", i - 1),
                                            "is_kept"))
        safeguard_page_heading (page, is_kept ? "Kept, but no longer in the source:"
                                              : "Gone, but not done:");
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first,
                                safeguard_json_text (gone, "text"));
    }
}

static void
print_week (JsonObject *team, SafeguardPage *page)
{
  if (safeguard_json_length (team, "this_week") == 0)
    return;

  g_autofree char *end = safeguard_json_moment (team, "week_end");
  g_autofree char *heading = g_strdup_printf ("Due by %s:", end);

  safeguard_page_heading (page, heading);
  for (guint i = 0; i < safeguard_json_length (team, "this_week"); i++)
    {
      JsonObject *task = safeguard_json_element (team, "this_week", i);
      const char *worker = safeguard_json_text (task, "worker");
      g_autofree char *record = name_record (task);
      g_autofree char *first = g_strdup_printf ("       %s  ", record);
      g_autofree char *name = safeguard_shown_name (worker != NULL ? worker : "");
      g_autofree char *text = g_strconcat (worker != NULL ? name : "", worker != NULL ? ": " : "",
                                           safeguard_json_text (task, "text"), NULL);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first, text);
    }
}

static void
print_doubts (JsonObject *team, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (team, "may_be_due"); i++)
    {
      if (i == 0)
        safeguard_page_heading (page, "May be due, because a code is not known:");
      safeguard_page_paragraph (
          page, SAFEGUARD_TONE_PLAIN, "       ",
          safeguard_json_text (safeguard_json_element (team, "may_be_due", i), "text"));
    }
}

/* Each list is complete in itself, because a team may be sent only its own. */
void
safeguard_cli_print_team (JsonObject *answer, JsonObject *team, SafeguardPage *page)
{
  const char *out_of_date = safeguard_json_text (answer, "out_of_date");
  const char *not_checked = safeguard_json_text (team, "not_checked");
  JsonArray *notices = json_object_get_array_member (team, "notices");
  g_autofree char *headline = safeguard_shown_text (safeguard_json_text (team, "headline"));

  safeguard_page_break (page);
  if (out_of_date != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", out_of_date);
  safeguard_page_line (page, SAFEGUARD_TONE_STRONG, headline);
  for (guint i = 0; i < json_array_get_length (notices); i++)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "",
                              json_array_get_string_element (notices, i));
  if (safeguard_json_length (team, "children") > 0)
    safeguard_page_break (page);
  for (guint i = 0; i < safeguard_json_length (team, "children"); i++)
    print_child (safeguard_json_element (team, "children", i), page);
  print_gone (team, page);
  print_week (team, page);
  print_doubts (team, page);
  if (not_checked == NULL)
    return;
  safeguard_page_break (page);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", not_checked);
}

/* Danger must not wait until somebody reaches the last team. */
static void
print_danger (JsonObject *team, SafeguardPage *page)
{
  const char *name = safeguard_json_text (team, "team");
  g_autofree char *shown = safeguard_shown_name (name != NULL ? name : "no team");

  for (guint i = 0; i < safeguard_json_length (team, "children"); i++)
    {
      JsonObject *child = safeguard_json_element (team, "children", i);
      JsonObject *task = safeguard_json_element (child, "tasks", 0);

      if (!has_state (task, "danger"))
        continue;

      g_autofree char *record = name_record (child);
      g_autofree char *text
          = g_strdup_printf ("%s (%s): %s", record, shown, safeguard_json_text (task, "text"));

      safeguard_page_mark_headline (page, SAFEGUARD_TONE_ALARM, text);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_ALARM, "!!! ", text);
    }
}

void
safeguard_cli_print_teams (JsonObject *answer, SafeguardPage *page)
{
  guint n_teams = safeguard_json_length (answer, "teams");

  for (guint i = 0; n_teams > 1 && i < n_teams; i++)
    print_danger (safeguard_json_element (answer, "teams", i), page);
  for (guint i = 0; i < n_teams; i++)
    safeguard_cli_print_team (answer, safeguard_json_element (answer, "teams", i), page);
}
