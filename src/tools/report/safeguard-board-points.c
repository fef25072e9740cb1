/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-board-points-private.h"

#include "safeguard-join-private.h"
#include "safeguard-report-public-private.h"

enum
{
  TOPIC,
  STATUS,
  TEXT,
  MISSING,
};

/* --- writing */

SafeguardBoardPage
safeguard_board_page_begin (const SafeguardReportMaking *making)
{
  static const SafeguardListingColumn columns[] = {{"topic", "Topic"},
                                                   {"status", "Status"},
                                                   {"text", "Point"},
                                                   {"missing", "Missing records"},
                                                   {NULL}};
  SafeguardBoardPage self = {making, making->report};

  self.points = safeguard_report_begin_table (self.report, "attention", "For the board's attention",
                                              columns, SAFEGUARD_REPORT_INTERNAL);
  self.date = safeguard_board_say_day (&self, making->asked.on);

  return self;
}

/* Takes @text. */
static void
put_point (SafeguardBoardPage *self, const char *status, char *text, const char *missing)
{
  text[0] = g_ascii_toupper (text[0]);
  safeguard_listing_put_text (self->points, self->topic);
  safeguard_listing_put_text (self->points, status);
  safeguard_listing_put_text (self->points, text);
  safeguard_listing_put_text (self->points, missing);
  g_free (text);
}

void
safeguard_board_add_point (SafeguardBoardPage *self, const char *status, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  put_point (self, status, g_strdup_vprintf (format, arguments), NULL);
  va_end (arguments);
}

/* (transfer full) */
static char *
say_missing (const char *what)
{
  return g_strdup_printf ("The files have no records of %s for this period.", what);
}

void
safeguard_board_add_unknown (SafeguardBoardPage *self, const char *what, const char *kind)
{
  if (safeguard_year_records_withholds (self->making->records, kind, NULL))
    safeguard_board_add_point (self, SAFEGUARD_BOARD_NOT_KNOWN,
                               "%s: some of the records are in doubt, so they are left out.", what);
  else
    put_point (self, SAFEGUARD_BOARD_NOT_KNOWN, say_missing (what), what);
}

static const char *
get_text (const SafeguardListing *points, guint row, guint column)
{
  return safeguard_listing_get_cell (points, row, column)->text;
}

static gboolean
has_point (const SafeguardListing *points, const char *topic, const char *status)
{
  for (guint row = 0; row < safeguard_listing_get_n_rows (points); row++)
    if (g_str_equal (get_text (points, row, TOPIC), topic)
        && g_str_equal (get_text (points, row, STATUS), status))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_board_has_point (const SafeguardBoardPage *self, const char *topic, const char *status)
{
  return has_point (self->points, topic, status);
}

void
safeguard_board_add_note (SafeguardBoardPage *self, const char *what, const char *ref)
{
  if (ref != NULL)
    g_ptr_array_add (self->report->notes,
                     (char *)safeguard_report_print (self->report,
                                                     "The first page raises %s in %s.", what, ref));
}

gboolean
safeguard_board_is_certain (const SafeguardBoardPage *self, const SafeguardCellPlace *at)
{
  return safeguard_year_find_guess (safeguard_report_get_full_records (self->report), at).reason
         == NULL;
}

/* --- words */

const char *
safeguard_board_say_day (const SafeguardBoardPage *self, SafeguardDayNumber day)
{
  g_autofree char *text = safeguard_year_say_day (day);

  return safeguard_report_print (self->report, "%s", text);
}

const char *
safeguard_board_name_agency (const SafeguardBoardPage *self, const char *agency)
{
  return safeguard_year_name (
      safeguard_report_decide_label (self->report, SAFEGUARD_LABEL_AGENCY, agency).text,
      "another agency");
}

const char *
safeguard_board_name_group (const SafeguardBoardPage *self, const char *group)
{
  const char *name
      = safeguard_report_decide_label (self->report, SAFEGUARD_LABEL_GROUP, group).text;

  return name == NULL || g_ascii_strncasecmp (name, "the ", strlen ("the ")) == 0
             ? name
             : safeguard_report_print (self->report, "the %s", name);
}

const char *
safeguard_board_continue_with (const SafeguardBoardPage *self, const char *text)
{
  return text[0] == '\0' || g_ascii_isupper (text[1])
             ? text
             : safeguard_report_print (self->report, "%c%s", g_ascii_tolower (text[0]), text + 1);
}

/* --- reading */

GArray *
safeguard_board_list_points (const SafeguardYearlyReport *report,
                             const char *status,
                             GStringChunk *texts)
{
  const SafeguardListing *points = safeguard_report_find_table (report, "attention")->listing;
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardBoardPoint));
  g_autoptr (GPtrArray) missing = g_ptr_array_new ();

  for (guint row = 0; row < safeguard_listing_get_n_rows (points); row++)
    {
      SafeguardBoardPoint point = {get_text (points, row, TOPIC), get_text (points, row, TEXT)};

      if (!g_str_equal (get_text (points, row, STATUS), status))
        continue;
      if (get_text (points, row, MISSING) != NULL)
        g_ptr_array_add (missing, (char *)get_text (points, row, MISSING));
      else
        g_array_append_val (all, point);
    }
  if (missing->len > 0)
    {
      g_autofree char *what = safeguard_join (missing, " or ");
      g_autofree char *text = say_missing (what);
      SafeguardBoardPoint merged = {"missing", g_string_chunk_insert (texts, text)};

      g_array_append_val (all, merged);
    }

  return all;
}

char *
safeguard_board_say_checked (const SafeguardYearlyReport *report)
{
  static const struct
  {
    const char *topic, *name;
  } topics[] = {{"incidents", "serious incidents"},
                {"disputes", "disputes"},
                {"duties", "the partnership's duties"},
                {"forecast", "the fund's forecast"},
                {"votes", "decisions"},
                {"actions", "actions"},
                {"risks", "risks"},
                {"contributions", "contributions"},
                {"returns", "quarterly returns"}};
  const SafeguardListing *points = safeguard_report_find_table (report, "attention")->listing;
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (topics); i++)
    if (has_point (points, topics[i].topic, SAFEGUARD_BOARD_CLEAR))
      g_ptr_array_add (names, (char *)topics[i].name);

  g_autofree char *list = safeguard_join (names, " and ");

  return names->len > 0 ? g_strdup_printf ("The checks covered %s.", list) : NULL;
}
