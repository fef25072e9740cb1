/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An agenda as a Word file, ready to complete and send. */
#include "safeguard-year-agenda-private.h"

#include "safeguard-paper-writers-private.h"
#include "safeguard-year-guesses-private.h"
#include "safeguard-year-rules-private.h"

#define PROMPT(text) SAFEGUARD_PROMPT_START text SAFEGUARD_PROMPT_END

/* "Thursday 15 January 2026" (transfer full) */
static char *
format_date (SafeguardDayNumber date)
{
  static const char *const weekdays[]
      = {"Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"};
  g_autoptr (GDate) parts = safeguard_day_number_to_date (date);

  return g_strdup_printf ("%s %u %s %u", weekdays[g_date_get_weekday (parts) - 1],
                          g_date_get_day (parts), safeguard_months[g_date_get_month (parts) - 1],
                          g_date_get_year (parts));
}

/* A meeting's record does not name a lead for each item, so its agenda does not ask for one. */
static gboolean
is_stored (const SafeguardAgenda *agenda)
{
  return agenda->meeting.body != NULL;
}

static const char *
describe_status (const SafeguardAgenda *agenda, const SafeguardAgendaItem *item)
{
  gboolean is_guessed = safeguard_year_find_guess (agenda->asked.records, item->at).decides;

  if (safeguard_year_has_come (item->due, agenda->asked.on - 1))
    return is_guessed ? "May be overdue" : "Overdue";

  return is_guessed ? "To be confirmed" : NULL;
}

/* Adds "Label: value." if there is a value. @label may be NULL. */
static void
add_detail (GString *text, const char *label, const char *value)
{
  if (value == NULL || *value == '\0')
    return;
  if (text->len > 0 && text->str[text->len - 1] != '\n')
    g_string_append_c (text, ' ');
  if (label != NULL)
    g_string_append_printf (text, "%s: ", label);
  g_string_append_printf (text, "%s%s", value, g_str_has_suffix (value, ".") ? "" : ".");
}

static void
add_item (SafeguardPaper *paper, const char *title, const char *lead, const char *purpose)
{
  g_autoptr (GString) details = g_string_new (NULL);

  add_detail (details, "Lead", lead);
  add_detail (details, "Purpose", purpose);
  safeguard_paper_add_numbered_title (paper, title);
  if (details->len > 0)
    safeguard_paper_add_item_text (paper, details->str);
}

static void
add_heading (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  const SafeguardYearRecords *records = agenda->asked.records;
  g_autofree char *title = agenda->body != NULL
                               ? g_strconcat ("Agenda: ", agenda->body, (char *)NULL)
                               : g_strdup ("Agenda");
  g_autofree char *date = agenda->next != 0 ? format_date (agenda->next) : NULL;
  g_autofree char *as_at = safeguard_listing_say_number (agenda->asked.on, SAFEGUARD_COLUMN_DAY);
  g_autofree char *footer = g_strdup_printf ("%s. Records as at %s", title, as_at);

  safeguard_paper_set_name (paper, "Agenda");
  safeguard_paper_set_title (paper, title);
  safeguard_paper_set_footer (paper, footer, "Page", "of");
  safeguard_paper_add_paragraph (paper, records->partnership);
  safeguard_paper_add_field (paper, "Date", date != NULL ? date : PROMPT ("date of the meeting"));
  safeguard_paper_add_field (
      paper, "Time", safeguard_year_name (agenda->meeting.time, PROMPT ("start and finish")));
  safeguard_paper_add_field (paper, "Venue",
                             safeguard_year_name (agenda->meeting.place, PROMPT ("room or link")));
  safeguard_paper_add_field (paper, "Chair",
                             safeguard_year_name (agenda->meeting.chair, PROMPT ("name")));
  if (safeguard_year_is_provisional (records))
    safeguard_paper_add_notice (
        paper, "This agenda is provisional. Answer the questions about how the records were read, "
               "and then make it again.");
}

/* These cannot wait for the meeting. */
static void
add_dangers (SafeguardPaper *paper, const SafeguardYearAsked *asked)
{
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func (g_free);

  safeguard_year_report_dangers (asked, lines, lines);
  for (guint i = 0; i < lines->len; i++)
    safeguard_paper_add_notice (paper, lines->pdata[i]);
}

static void
add_opening (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  g_autofree char *last = agenda->has_met ? format_date (agenda->last) : NULL;
  g_autofree char *minutes = last != NULL
                                 ? g_strconcat ("Minutes of the meeting on ", last, (char *)NULL)
                                 : g_strdup ("Minutes of the last meeting");

  add_item (paper, "Welcome, apologies and declarations of interest", "Chair", NULL);
  add_item (paper, minutes, "Chair", "Approval");
}

static void
add_actions (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref"},       {"action", "Action"},
      {"owner", "Owner"},   {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"status", "Status"}, {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("actions", "Actions", columns);

  for (SafeguardAgendaPart part = SAFEGUARD_AGENDA_ACTIONS_DUE;
       part <= SAFEGUARD_AGENDA_ACTIONS_WITHOUT_DAY; part++)
    for (guint i = 0; i < agenda->items[part]->len; i++)
      {
        const SafeguardAgendaItem *item
            = &g_array_index (agenda->items[part], SafeguardAgendaItem, i);
        const char *status = describe_status (agenda, item);

        safeguard_listing_put_text (table, item->ref);
        safeguard_listing_put_text (table, item->title);
        safeguard_listing_put_text (table, item->who);
        safeguard_listing_put_day (table, item->due);
        safeguard_listing_put_text (table, status != NULL   ? status
                                           : item->due != 0 ? "Open"
                                                            : "No due date");
      }
  add_item (paper, "Actions and matters arising", "Chair", "Update");
  if (!safeguard_year_are_actions_understood (agenda->asked.records))
    safeguard_paper_add_item_text (
        paper, "Some of the records could not be read for certain, so actions may be missing.");
  else if (safeguard_listing_get_n_rows (table) == 0)
    safeguard_paper_add_item_text (paper, "The records show no actions for this meeting.");
  safeguard_paper_take_table (paper, table);
}

static void
add_forward_plan (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  const GArray *items = agenda->items[SAFEGUARD_AGENDA_PLAN];

  SAFEGUARD_ARRAY_FOREACH (const SafeguardAgendaItem, item, items)
    {
      if (is_stored (agenda) && item->title != NULL)
        add_item (paper, item->title, item->who, item->purpose);
      else
        add_item (paper, item->title != NULL ? item->title : PROMPT ("item"),
                  item->who != NULL ? item->who : PROMPT ("name"),
                  item->purpose != NULL ? item->purpose
                                        : PROMPT ("decision, discussion or information"));
    }
}

/* An item that lists records from one of the registers. */
typedef struct
{
  SafeguardAgendaPart part;
  const char *title, *purpose;
  const char *who_label, *note_label, *due_label;
} Register;

static void
add_entry (SafeguardPaper *paper,
           const SafeguardAgenda *agenda,
           const Register *kind,
           const SafeguardAgendaItem *item)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (GStrv) steps = item->steps != NULL ? g_strsplit (item->steps, "\n", -1) : NULL;
  g_autofree char *due
      = item->due != 0 ? safeguard_listing_say_number (item->due, SAFEGUARD_COLUMN_DAY) : NULL;

  add_detail (text, item->ref, item->title != NULL ? item->title : PROMPT ("title"));
  add_detail (text, kind->who_label, item->who);
  add_detail (text, kind->note_label, item->purpose);
  add_detail (text, safeguard_year_name (kind->due_label, "Due"), due);
  /* A decision whose date fell between two meetings is reviewed in time. */
  if (kind->part != SAFEGUARD_AGENDA_DECISIONS)
    add_detail (text, NULL, describe_status (agenda, item));
  for (guint i = 0; steps != NULL && steps[i] != NULL; i++)
    g_string_append_printf (text, "\n• %s", steps[i]);
  safeguard_paper_add_numbered (paper, 2, text->str);
}

static void
add_registers (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  static const Register registers[] = {
      {SAFEGUARD_AGENDA_TO_CONFIRM, "Decisions that may have been made without a quorum",
       "Confirmation"},
      {SAFEGUARD_AGENDA_REFERRED, "Referred matters", "Decision", "Referred by"},
      {SAFEGUARD_AGENDA_REVIEWS, "Local reviews that are not yet published", "Assurance",
       .due_label = "Publication due"},
      {SAFEGUARD_AGENDA_RISKS, "Risks above their group's limit", "Decision", "Group", "Score"},
      {SAFEGUARD_AGENDA_DISPUTES, "Open disputes", "Assurance", "Raised by",
       .due_label = "Stage due to end"},
      {SAFEGUARD_AGENDA_AUDITS, "Audit reports", "Assurance", "Lead"},
      {SAFEGUARD_AGENDA_DECISIONS, "Decisions to review", "Decision"},
      {SAFEGUARD_AGENDA_POLICIES, "Policies to review", "Decision"},
      {SAFEGUARD_AGENDA_STEPS, "Other outstanding work", "Update", "Responsible"},
      {SAFEGUARD_AGENDA_MISSED, "Meetings not recorded as held", "Information"},
      {SAFEGUARD_AGENDA_FIGURES, "Missing performance figures", "Information", "From", "Quarter"},
  };

  for (const Register *kind = registers; kind < registers + G_N_ELEMENTS (registers); kind++)
    {
      const GArray *items = agenda->items[kind->part];

      if (items->len > 0)
        add_item (paper, kind->title, is_stored (agenda) ? NULL : PROMPT ("name"), kind->purpose);
      for (guint i = 0; i < items->len; i++)
        add_entry (paper, agenda, kind, &g_array_index (items, SafeguardAgendaItem, i));
    }
}

static void
add_closing (SafeguardPaper *paper, const SafeguardAgenda *agenda)
{
  g_autofree char *date = agenda->following != 0 ? format_date (agenda->following) : NULL;

  add_item (paper, "Any other business", "Chair", NULL);
  safeguard_paper_add_numbered_title (paper, "Date of the next meeting");
  safeguard_paper_add_item_text (paper, date != NULL ? date : PROMPT ("date"));
}

GBytes *
safeguard_year_write_agenda_docx (const SafeguardYearAsked *asked, GError **error)
{
  g_auto (SafeguardAgenda) agenda = safeguard_agenda_find (asked);
  g_autoptr (SafeguardPaper) paper = safeguard_paper_new ();

  safeguard_agenda_find_missing_figures (&agenda);
  add_heading (paper, &agenda);
  add_dangers (paper, asked);
  add_opening (paper, &agenda);
  add_actions (paper, &agenda);
  add_forward_plan (paper, &agenda);
  add_registers (paper, &agenda);
  add_closing (paper, &agenda);

  return safeguard_paper_to_docx (paper, FALSE, error);
}
