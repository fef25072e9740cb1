/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds other commands' JSON records to the business unit's: meetings, attendance, decisions, risks
 * and fund statements. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-attendance-private.h"
#include "safeguard-event-private.h"
#include "safeguard-fund-ruling-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-list-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-whole-number-private.h"

typedef struct
{
  const SafeguardReportMaking *making;
  SafeguardYearRecords *records;
  SafeguardGovernance *governance; /* may be NULL */
  GHashTable *meetings;            /* from "DAY GROUP" to its position, from 1 */
  const char *file;
  guint n_taken;
} Reader;

const SafeguardNode *
safeguard_report_get_node (const SafeguardNode *map, const char *key)
{
  return map != NULL && map->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (map, key) : NULL;
}

const char *
safeguard_report_get_text (const SafeguardNode *map, const char *key)
{
  const SafeguardNode *node = safeguard_report_get_node (map, key);

  return node != NULL && node->kind == SAFEGUARD_NODE_SCALAR ? node->text : NULL;
}

static const char *
keep (Reader *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert_const (self->records->texts, text) : NULL;
}

static SafeguardCellPlace
place (const Reader *self, const SafeguardNode *node)
{
  return (SafeguardCellPlace){self->file, NULL, node->line};
}

/* Reports an error and returns 0 if there is no date. */
static SafeguardDayNumber
read_day (Reader *self, const SafeguardNode *node)
{
  const char *text = safeguard_report_get_text (node, "at");
  SafeguardMoment moment;
  SafeguardYearRemark fault = {place (self, node), SAFEGUARD_YEAR_REMARK_FAULT};

  if (text != NULL && safeguard_moment_parse (text, NULL, &moment, NULL))
    return moment.day;
  fault.says = safeguard_report_print (
      self->making->report, "%s, line %u: \"at\" is not a date, so this entry is not counted",
      self->file, node->line);
  g_array_append_val (self->making->report->faults, fault);

  return 0;
}

/* NULL if the rules have no such body. */
static const char *
name_body (Reader *self, const char *id)
{
  const SafeguardBody *body = self->governance != NULL && id != NULL
                                  ? safeguard_governance_find_body (self->governance, id, NULL)
                                  : NULL;

  return body != NULL ? keep (self, body->name) : NULL;
}

/* Several records may describe one meeting. Returns the position of the first, or @place if it is
 * new. */
static guint
find_first (Reader *self, const SafeguardYearMeeting *meeting, guint place)
{
  g_autofree char *key
      = g_strdup_printf ("%u %s", meeting->day, safeguard_year_name (meeting->group, NULL));

  if (!g_hash_table_contains (self->meetings, key))
    g_hash_table_insert (self->meetings, g_strdup (key), GUINT_TO_POINTER (place + 1));

  return GPOINTER_TO_UINT (g_hash_table_lookup (self->meetings, key)) - 1;
}

/* Borrowed until the next is added; NULL if it has no day. */
static SafeguardYearMeeting *
add_meeting (Reader *self, const SafeguardNode *node, const char *body)
{
  GArray *all = self->records->meetings;
  SafeguardYearMeeting meeting = {
      .at = place (self, node),
      .group = name_body (self, body) != NULL ? name_body (self, body) : keep (self, body),
      .day = read_day (self, node),
      .is_cancelled = g_strcmp0 (safeguard_report_get_text (node, "held"), "false") == 0,
  };

  self->n_taken++;
  if (meeting.day == 0)
    return NULL;

  guint first = find_first (self, &meeting, all->len);

  if (first == all->len)
    g_array_append_val (all, meeting);

  return &g_array_index (all, SafeguardYearMeeting, first);
}

/* The agency of a seat, or the seat where it has none. @id may be an agency's. */
static const char *
name_agency (Reader *self, const char *body, const char *id)
{
  for (guint i = 0; i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = self->governance->seats->pdata[i];

      if (strcmp (seat->id, id) != 0 || !safeguard_seat_is_of (seat, body))
        continue;
      if (seat->agency == NULL)
        return keep (self, seat->name);
      id = seat->agency;
      break;
    }

  return keep (self, safeguard_actors_name (self->governance->actors, id));
}

/* Adds the agencies that were at @meeting and are not in @agencies yet. */
static gboolean
find_present (Reader *self,
              const char *body,
              const SafeguardNode *meeting,
              GPtrArray *agencies,
              GError **error)
{
  const SafeguardNode *present = safeguard_report_get_node (meeting, "present");

  SAFEGUARD_NODE_FOREACH (one, present)
    {
      const char *id = safeguard_attendance_find_present (
          self->governance, body, one->kind == SAFEGUARD_NODE_SCALAR ? one->text : "", error);
      const char *name = id != NULL ? name_agency (self, body, id) : NULL;

      if (name == NULL)
        return FALSE;
      if (!g_ptr_array_find (agencies, name, NULL))
        g_ptr_array_add (agencies, (char *)name);
    }

  return TRUE;
}

/* As for safeguard attendance: the members of the body, and whoever else came to any of its
 * meetings. NULL if that is not known, which is noted. (transfer container) */
static GPtrArray *
find_expected (Reader *self, const char *body, const SafeguardNode *meetings)
{
  g_autoptr (GPtrArray) agencies = g_ptr_array_new ();
  g_autoptr (GError) error = NULL;
  SafeguardYearlyReport *report = self->making->report;
  const char *what = safeguard_report_print (report, "Attendance in %s", self->file);

  if (name_body (self, body) == NULL || self->governance->assurance == NULL)
    {
      safeguard_report_note (
          report, what,
          SAFEGUARD_HINT ("choose-area",
                          "choose the area whose board or subgroup held the meeting"));
      return NULL;
    }
  for (guint i = 0; i < self->governance->assurance->seats->len; i++)
    {
      const SafeguardSeatTerms *seat = self->governance->assurance->seats->pdata[i];
      const char *name = seat->is_member && safeguard_seat_terms_is_of (seat, body)
                             ? name_agency (self, body, seat->id)
                             : NULL;

      if (name != NULL && !g_ptr_array_find (agencies, name, NULL))
        g_ptr_array_add (agencies, (char *)name);
    }
  SAFEGUARD_NODE_FOREACH (node, meetings)
    if (!find_present (self, body, node, agencies, &error))
      {
        safeguard_report_note (report, what,
                               error != NULL ? safeguard_report_explain_error (report, error)
                                             : "a member has no name");
        return NULL;
      }

  return g_steal_pointer (&agencies);
}

/* The business unit's own register takes priority. */
static void
seat_agencies (Reader *self,
               const char *body,
               const SafeguardNode *node,
               const GPtrArray *expected,
               SafeguardYearMeeting *meeting)
{
  g_autoptr (GPtrArray) present = g_ptr_array_new ();

  if (safeguard_report_get_node (node, "present") == NULL
      || (meeting->seats != NULL && meeting->seats->len > 0)
      || !find_present (self, body, node, present, NULL))
    return;
  if (meeting->seats == NULL)
    meeting->seats = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSeat));
  for (guint i = 0; i < expected->len; i++)
    {
      SafeguardYearSeat seat
          = {place (self, node), expected->pdata[i],
             g_ptr_array_find (present, expected->pdata[i], NULL) ? SAFEGUARD_YEAR_PRESENCE_CAME
                                                                  : SAFEGUARD_YEAR_PRESENCE_ABSENT};

      g_array_append_val (meeting->seats, seat);
    }
}

static void
read_meetings (Reader *self, const SafeguardNode *root)
{
  const SafeguardNode *meetings = safeguard_report_get_node (root, "meetings");
  const char *body = safeguard_report_get_text (root, "body");

  if (body != NULL && safeguard_report_get_node (root, "at") != NULL)
    add_meeting (self, root, body);
  if (meetings == NULL)
    return;

  g_autoptr (GPtrArray) expected = body != NULL ? find_expected (self, body, meetings) : NULL;

  SAFEGUARD_NODE_FOREACH (node, meetings)
    {
      const char *own = safeguard_report_get_text (node, "body");
      SafeguardYearMeeting *meeting = add_meeting (self, node, own != NULL ? own : body);

      if (meeting != NULL && expected != NULL && own == NULL)
        seat_agencies (self, body, node, expected, meeting);
    }
}

static void
read_risk (Reader *self, const SafeguardNode *root, const SafeguardNode *events)
{
  SafeguardYearRisk risk = {.at = place (self, root),
                            .ref = keep (self, safeguard_report_get_text (root, "id")),
                            .likelihood = SAFEGUARD_NOT_COUNTED,
                            .impact = SAFEGUARD_NOT_COUNTED,
                            .typed_score = SAFEGUARD_NOT_COUNTED,
                            .score_before = SAFEGUARD_NOT_COUNTED};

  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const char *type = safeguard_report_get_text (event, "type");
      const char *score = safeguard_report_get_text (event, "score");
      SafeguardDayNumber day = read_day (self, event);
      gint64 number;

      if (g_strcmp0 (type, "raised") == 0)
        risk.opened = day;
      else if (g_strcmp0 (type, "closed") == 0)
        risk.closed = day;
      if (score != NULL && day >= risk.reviewed && day <= self->making->last
          && safeguard_whole_number_parse (score, 0, G_MAXINT, &number))
        {
          risk.reviewed = day;
          risk.typed_score = (int)number;
        }
    }
  self->n_taken++;
  g_array_append_val (self->records->risks, risk);
}

static void
read_events (Reader *self, const SafeguardNode *root, const SafeguardNode *events)
{
  static const char *const deciding[] = {"agree", "approve", "decide", "endorse", NULL};
  gboolean is_risk = FALSE;

  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const char *type = safeguard_year_name (safeguard_report_get_text (event, "type"), NULL);
      const char *matter = safeguard_report_get_text (event, "matter");
      g_autofree char *body = g_str_has_suffix (type, "-met")
                                  ? g_strndup (type, strlen (type) - strlen ("-met"))
                                  : NULL;

      is_risk |= strcmp (type, "scored") == 0;
      if (name_body (self, body) != NULL)
        add_meeting (self, event, body);
      else if (matter != NULL && g_strv_contains (deciding, type))
        {
          SafeguardYearDecision decision
              = {.at = place (self, event),
                 .title = keep (self, matter),
                 .group = name_body (self, safeguard_report_get_text (event, "by")),
                 .day = read_day (self, event)};

          self->n_taken++;
          g_array_append_val (self->records->decisions, decision);
        }
    }
  if (is_risk)
    read_risk (self, root, events);
}

/* (transfer full) */
static SafeguardFund *
make_fund (Reader *self, SafeguardFunding *funding, const SafeguardNode *entries, GError **error)
{
  g_autoptr (SafeguardFund) fund = safeguard_fund_new (funding, "fund", error);

  if (fund == NULL)
    return NULL;
  SAFEGUARD_NODE_FOREACH (node, entries)
    {
      g_autoptr (SafeguardDocument) payload = safeguard_document_excerpt (
          self->file, node->kind == SAFEGUARD_NODE_MAP ? node : NULL, safeguard_request_event_keys);
      const char *type = safeguard_report_get_text (node, "type"),
                 *at = safeguard_report_get_text (node, "at");
      SafeguardEventParts parts = {.type = type != NULL ? type : "",
                                   .id = safeguard_report_get_text (node, "id"),
                                   .by = safeguard_report_get_text (node, "by"),
                                   .read = payload};
      g_autoptr (SafeguardEvent) event
          = safeguard_event_make_at (&parts, at != NULL ? at : "", error);

      if (event == NULL || !safeguard_record_append (SAFEGUARD_RECORD (fund), event, error))
        return NULL;
    }

  return g_steal_pointer (&fund);
}

static void
add_entry (Reader *self, SafeguardYearEntryKind kind, const char *name, gint64 pence)
{
  SafeguardYearEntry entry
      = {.at = {self->file}, .kind = kind, .day = self->making->last, .pence = pence};

  *(kind == SAFEGUARD_ENTRY_CONTRIBUTION ? &entry.party : &entry.purpose) = keep (self, name);
  g_array_append_val (self->records->entries, entry);
}

static gboolean
is_contribution (const SafeguardFunding *funding, SafeguardFundLine *line)
{
  int heading
      = safeguard_funding_find_heading (funding, safeguard_fund_line_get_heading (line), NULL);

  for (guint i = 0; heading >= 0 && i < funding->contributors->len; i++)
    if (safeguard_funding_get_contributor (funding, i)->heading == heading)
      return TRUE;

  return FALSE;
}

static gboolean
read_fund (Reader *self, const SafeguardNode *entries, GError **error)
{
  const SafeguardReportMaking *making = self->making;
  g_autoptr (SafeguardPolicy) policy
      = safeguard_year_get_local_policy (&making->asked, making->last, error);
  SafeguardFunding *funding = policy != NULL ? safeguard_policy_get_funding (policy, error) : NULL;
  g_autoptr (SafeguardFund) fund
      = funding != NULL ? make_fund (self, funding, entries, error) : NULL;
  g_autoptr (SafeguardFundRuling) ruling
      = fund != NULL
            ? safeguard_funding_assess_year (funding, fund, (gint)making->report->year, NULL, error)
            : NULL;

  if (ruling == NULL)
    return FALSE;

  g_autoptr (GListModel) income = safeguard_fund_ruling_get_income (ruling);
  g_autoptr (GListModel) spending = safeguard_fund_ruling_get_expenditure (ruling);

  making->report->reserves = safeguard_statement_get_reserves (ruling->book, ruling->year);
  add_entry (self, SAFEGUARD_ENTRY_BROUGHT_FORWARD, NULL,
             safeguard_fund_ruling_get_brought_forward (ruling));
  for (guint i = 0; i < g_list_model_get_n_items (income); i++)
    {
      SafeguardFundLine *line = safeguard_list_peek (income, i);

      add_entry (self,
                 is_contribution (funding, line) ? SAFEGUARD_ENTRY_CONTRIBUTION
                                                 : SAFEGUARD_ENTRY_OTHER_INCOME,
                 safeguard_fund_line_get_name (line), safeguard_fund_line_get_pence (line));
    }
  for (guint i = 0; i < g_list_model_get_n_items (spending); i++)
    {
      SafeguardFundLine *line = safeguard_list_peek (spending, i);

      add_entry (self, SAFEGUARD_ENTRY_SPENDING, safeguard_fund_line_get_name (line),
                 safeguard_fund_line_get_pence (line));
    }

  return TRUE;
}

/* Returns why the file is left out, or NULL. */
static const char *
read_file (Reader *self, GBytes *bytes, GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record (self->file, length > 0 ? text : "", length, error);

  if (document == NULL)
    return safeguard_report_explain_error (self->making->report, *error);

  const SafeguardNode *root = safeguard_document_get_root (document);
  const SafeguardNode *entries = safeguard_report_get_node (root, "entries");
  const SafeguardNode *events = safeguard_report_get_node (root, "events");

  if (entries != NULL && safeguard_report_is_board_paper (self->making->report))
    return "a board paper needs the fund as a stored record or a ledger";
  if (entries != NULL && self->records->entries->len > 0)
    return "another file already has the fund's transactions";
  if (entries != NULL)
    return read_fund (self, entries, error)
               ? NULL
               : safeguard_report_explain_error (self->making->report, *error);
  self->n_taken = 0;
  read_meetings (self, root);
  if (events != NULL)
    read_events (self, root, events);

  return self->n_taken > 0 ? NULL : "it has no meetings, decisions, risks or fund transactions";
}

void
safeguard_report_take_records (const SafeguardReportMaking *making,
                               GBytes *const *files,
                               const char *const *names)
{
  /* Without rules for the year, bodies go by their ids. */
  g_autoptr (SafeguardPolicy) policy
      = safeguard_year_get_policy (&making->asked, making->last, NULL);
  g_autoptr (GHashTable) meetings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Reader reader
      = {making, making->report->records,
         policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL, meetings};

  for (guint i = 0; i < reader.records->meetings->len; i++)
    find_first (&reader, &g_array_index (reader.records->meetings, SafeguardYearMeeting, i), i);
  for (guint i = 0; files[i] != NULL; i++)
    {
      g_autofree char *name = g_utf8_make_valid (names[i], -1);
      g_autoptr (GError) error = NULL;

      reader.file = keep (&reader, name);

      const char *why = read_file (&reader, files[i], &error);

      if (why != NULL)
        safeguard_report_note (making->report, name, why);
    }
}
