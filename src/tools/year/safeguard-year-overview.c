/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The year for a screen that also shows the tables: alerts, three key figures and notices. Unlike
 * the summary, it is not shortened to fit a terminal. */
#include "safeguard-year-overview-private.h"

#include "safeguard-json-strings-private.h"
#include "safeguard-year-rules-private.h"

typedef struct
{
  const char *id, *table, *title;
  const char *one, *many; /* the label after the number */
  const char *unknown;    /* the label if there is no number */
  GArray *rows;           /* of guint: positions in the table */
  gboolean is_provisional;
  gboolean is_complete; /* nothing could be missing, so no rows means none */
} KeyFigure;

typedef struct
{
  guint actions, others, uncertain, undated;
  gboolean has_uncertain_other;
} Overdue;

static const char *
plural (guint n)
{
  return n == 1 ? "" : "s";
}

/* (transfer full) */
static char *
describe_overdue (const Overdue *overdue, gboolean is_complete)
{
  guint certain = overdue->actions + overdue->others;

  if (certain + overdue->uncertain == 0 && is_complete && overdue->undated > 0)
    return g_strdup_printf ("%u open %s no due date, and nothing else in these files is overdue",
                            overdue->undated, overdue->undated > 1 ? "actions have" : "action has");
  if (certain + overdue->uncertain == 0)
    return g_strdup (is_complete ? "Nothing in these files is overdue"
                                 : "It is not known whether anything is overdue");
  if (certain == 0)
    return g_strdup_printf ("%u %s%s may be overdue", overdue->uncertain,
                            overdue->has_uncertain_other ? "item" : "action",
                            plural (overdue->uncertain));

  GString *text = g_string_new (NULL);

  if (overdue->actions > 0)
    g_string_append_printf (text, "%u action%s%s", overdue->actions, plural (overdue->actions),
                            overdue->others > 0 ? " and " : "");
  if (overdue->others > 0)
    g_string_append_printf (text, "%u %sitem%s", overdue->others,
                            overdue->actions > 0 ? "other " : "", plural (overdue->others));
  g_string_append (text, certain == 1 ? " is overdue" : " are overdue");
  if (overdue->uncertain > 0)
    g_string_append_printf (text, ", and %u more may be", overdue->uncertain);

  return g_string_free (text, FALSE);
}

static gboolean
is_table_provisional (const SafeguardYearAsked *asked, const char *name)
{
  return safeguard_year_subject_is_provisional (safeguard_year_find_subject (name, NULL),
                                                asked->records);
}

static void
write_figure (const KeyFigure *figure, SafeguardJson *builder)
{
  gboolean is_known = figure->rows->len > 0 || (figure->is_complete && !figure->is_provisional);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", figure->id);
  if (is_known)
    safeguard_json_add_integer (builder, "count", figure->rows->len);
  else
    safeguard_json_add_text (builder, "count", NULL);
  safeguard_json_add_text (builder, "label",
                           !is_known                ? figure->unknown
                           : figure->rows->len == 1 ? figure->one
                                                    : figure->many);
  safeguard_json_add_boolean (builder, "provisional", figure->is_provisional);
  safeguard_json_add_text (builder, "title", figure->title);
  safeguard_json_add_text (builder, "table", figure->table);
  safeguard_json_begin_list (builder, "rows");
  for (guint i = 0; i < figure->rows->len; i++)
    safeguard_json_put_integer (builder, g_array_index (figure->rows, guint, i));
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

/* Writes the figures for overdue and upcoming items, and returns the headline. If nothing is
 * overdue, that is @unsettled, unless it is NULL. (transfer full) */
static char *
write_due_figures (const SafeguardYearAsked *asked,
                   gboolean is_complete,
                   guint n_undated,
                   const char *unsettled,
                   SafeguardJson *builder)
{
  g_autoptr (GArray) statuses = safeguard_year_get_due_statuses (asked);
  g_autoptr (GArray) overdue_rows = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (GArray) soon_rows = g_array_new (FALSE, FALSE, sizeof (guint));
  gboolean is_provisional = is_table_provisional (asked, "late");
  Overdue overdue = {.undated = n_undated};

  for (guint i = 0; i < statuses->len; i++)
    {
      const SafeguardYearDueStatus *status = &g_array_index (statuses, SafeguardYearDueStatus, i);

      g_array_append_val (status->is_overdue ? overdue_rows : soon_rows, i);
      is_provisional |= status->is_uncertain;
      if (!status->is_overdue)
        continue;
      ++*(status->is_uncertain ? &overdue.uncertain
          : status->is_action  ? &overdue.actions
                               : &overdue.others);
      overdue.has_uncertain_other |= status->is_uncertain && !status->is_action;
    }

  const char *label = overdue.uncertain > 0 ? "may be overdue" : "overdue";

  write_figure (&(KeyFigure){"overdue", "late", "Overdue", label, label, "how many are overdue",
                             overdue_rows, is_provisional, is_complete},
                builder);
  write_figure (&(KeyFigure){"due-soon", "late", "Due within four weeks", "due within four weeks",
                             "due within four weeks", "how many are due within four weeks",
                             soon_rows, is_provisional, is_complete},
                builder);

  if (overdue_rows->len == 0 && unsettled != NULL)
    return g_strdup (unsettled);

  return describe_overdue (&overdue, is_complete && !is_provisional);
}

static void
write_risk_figure (const SafeguardYearAsked *asked, gboolean is_complete, SafeguardJson *builder)
{
  g_autoptr (GArray) risks = safeguard_year_score_listed_risks (asked);
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < risks->len; i++)
    {
      const SafeguardYearScored *scored = &g_array_index (risks, SafeguardYearScored, i);

      if (scored->is_above)
        g_array_append_val (rows, i);
      is_complete &= scored->score >= 0 && scored->limit >= 0;
    }
  write_figure (&(KeyFigure){"high-risks", "risks", "Risks above their limit",
                             "risk above its limit", "risks above their limit",
                             "how many risks are above their limit", rows,
                             is_table_provisional (asked, "risks"),
                             is_complete && asked->records->risks->len > 0},
                builder);
}

/* Adds the sentences about serious incidents that are overdue or due soon. */
static void
add_incidents (const SafeguardYearAsked *asked, GPtrArray *alerts)
{
  g_autoptr (GPtrArray) unused = g_ptr_array_new_with_free_func (g_free);
  guint first = alerts->len;
  char *most_urgent = safeguard_year_report_late (asked, alerts, unused);

  if (most_urgent != NULL)
    g_ptr_array_insert (alerts, (gint)first, most_urgent);
}

/* These are in neither list, however long they have been open. Returns how many there are. */
static guint
add_undated_actions (const SafeguardYearAsked *asked, GPtrArray *caveats)
{
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (asked);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];

      if (action->due == 0)
        g_ptr_array_add (names, (char *)safeguard_year_name (action->title, action->ref));
    }
  safeguard_year_report_some (caveats, "Open actions with no due date, so not counted", names);

  return names->len;
}

void
safeguard_year_write_overview (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) dangers = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) alerts = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) caveats = safeguard_year_describe_omissions (asked->records, G_MAXUINT);
  g_autoptr (GPtrArray) notices = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *scope = safeguard_year_say_scope (asked);
  guint n_omissions = caveats->len;

  safeguard_year_report_dangers (asked, dangers, alerts);
  add_incidents (asked, alerts);
  if (asked->records->unsynced != NULL)
    g_ptr_array_insert (alerts, 0, g_strdup (asked->records->unsynced));
  safeguard_year_add_hidden_items (asked->records, caveats);

  gboolean is_all_read = caveats->len == n_omissions;
  g_autoptr (GPtrArray) omissions = g_ptr_array_new ();

  g_ptr_array_extend (omissions, caveats, NULL, NULL);
  safeguard_year_report_incident_gaps (asked, caveats);
  safeguard_year_add_unclear_dates (asked, caveats);
  safeguard_year_add_undated_ends (asked, caveats);

  gboolean are_dates_clear
      = caveats->len == n_omissions && safeguard_year_are_actions_understood (asked->records);

  if (asked->records->not_used != NULL)
    g_ptr_array_add (notices, g_strdup (asked->records->not_used));

  guint n_undated = add_undated_actions (asked, caveats);
  g_autofree char *unsettled = safeguard_year_report_unsettled (asked, notices);

  if (asked->records->actions->len == 0)
    g_ptr_array_add (caveats, g_strdup ("No actions were found in the files."));
  safeguard_year_add_lapsed_rules (asked, notices);
  safeguard_year_add_table_summaries (asked, notices);

  safeguard_json_set_name (builder, "overview");
  safeguard_json_begin_object (builder);
  safeguard_json_begin_list (builder, "key_figures");

  g_autofree char *headline
      = write_due_figures (asked, are_dates_clear, n_undated, unsettled, builder);

  write_risk_figure (asked, is_all_read && !safeguard_year_has_undated_closure (asked), builder);
  safeguard_json_end_array (builder);
  safeguard_json_add_text (builder, "headline", headline);
  safeguard_json_add_text (builder, "scope", scope);
  safeguard_json_add_strings (builder, "dangers", dangers);
  safeguard_json_add_strings (builder, "alerts", alerts);
  safeguard_json_add_strings (builder, "caveats", caveats);
  safeguard_json_add_strings (builder, "omissions", omissions);
  safeguard_json_add_strings (builder, "notices", notices);
  safeguard_json_end_object (builder);
}
