/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The built-in events and tables that a pack can name. A pack is checked before there is a record
 * to ask. The test record-added-fields compares these lists with real records. */
#include "safeguard-record-names-private.h"

#define COMMON_EVENTS                                                                              \
  "note action-agreed action-changed action-completed action-dropped action-moderated "            \
  "action-signed-off"
#define COMMON_TABLES "actions notes recommendation-progress"
#define RECOMMENDATION_EVENTS " recommendation-answered recommendation-received"

static const struct
{
  const char *kind;
  const char *tables, *events; /* each may be NULL */
} kinds[] = {
    {"concern", "chronology"},
    {"incident", "children councils returns"},
    {"dispute", "stages",
     "acknowledged adviser-commissioned adviser-reported at-risk at-risk-ended decided escalated "
     "immediate-risk immediate-risk-ended mediated partners-split paused raised redated reopened "
     "resolved responded resumed step-booked withdrawn"},
    {"process", NULL, "opened step-booked" RECOMMENDATION_EVENTS},
    {"meeting", "attendance decisions matters-arising",
     "action-reviewed apologies arrived attended cancelled decision decision-confirmed discussion "
     "interest-declared item left opened planned signed-off vote"},
    {"fund",
     "accounts budget contributions cuts forecast grants income partners recent-contributions "
     "reviews shares spending totals",
     "budget-proposed budgeted carried-forward case-refused case-submitted committed "
     "contribution-requested contributions-agreed contributions-discussed corrected cut-notified "
     "decided due entry in-kind income-reversed lapsed paid period-locked pledged price-index "
     "received released "
     "reservation-posted reservation-voided reserve-added reserve-drawn reserved review-ended "
     "review-started rows-missing shares-pledged signed spent tested undertaken uplift-agreed "
     "waived"},
    {"audit", "evidence grades moderation returns standards",
     "evidence-received evidence-requested excused moderated opened reminder-sent return-received "
     "return-requested signed-off" RECOMMENDATION_EVENTS},
    {"risk", "risk scores",
     "closed escalated immediate-risk-ended raised reopened reviewed scored"},
    {"partnership", "duties posts priorities requirements",
     "appointed delegated delegation-ended duty-done evidenced opened organisation-joined "
     "priority-ended priority-set redated requested scrutinised stood-down submitted "
     "substitute-named team-established" RECOMMENDATION_EVENTS},
};

char **
safeguard_record_names_list_events (const char *kind)
{
  g_autoptr (GString) names = g_string_new (COMMON_EVENTS);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (kinds[i].kind, kind) && kinds[i].events != NULL)
      g_string_append_printf (names, " %s", kinds[i].events);

  return g_strsplit (names->str, " ", -1);
}

char **
safeguard_record_names_list_tables (const char *kind)
{
  g_autoptr (GString) names = g_string_new (COMMON_TABLES);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if ((kind == NULL || g_str_equal (kinds[i].kind, kind)) && kinds[i].tables != NULL)
      g_string_append_printf (names, " %s", kinds[i].tables);

  return g_strsplit (names->str, " ", -1);
}
