/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the kind of a rule from its path, with the weight and words that a search gives it. */
#include "safeguard-search-index-private.h"

#include <string.h>

#define SECTION SAFEGUARD_MORE_SECTION
#define WHO SAFEGUARD_MORE_WHO

/* The first pattern that fits is used. */
static const SafeguardSearchKind kinds[] = {
    /* clang-format off */
    {"actors/*", "role", NULL, WHO, 0.85, "role"},
    {"commitments/*", "commitment", "commitments", SECTION, 0.9, "commitment"},
    {"contacts/*", "contact", "contacts", SECTION, 1, "contact telephone"},
    {"definitions/*", "definition", "definitions", SECTION, 1.05, "definition meaning"},
    {"escalation/ladders/*/stages/*", "escalation stage", NULL, SECTION, 0.95, "escalation stage"},
    {"escalation/ladders/*/acts/*", "event", NULL, SECTION, 0.8, "escalation"},
    {"escalation/ladders/*/*", "escalation", NULL, SECTION, 1, "escalation process"},
    {"escalation/ladders/*", "escalation", NULL, SECTION, 1.05, "", "escalation|escalation process|escalation procedure|dispute"},
    {"escalation/*", "escalation", NULL, SECTION, 0.9, "dispute"},
    {"facts/*", "fact", "facts", SECTION, 0.9, "fact"},
    {"figures/*", "figure", "figures", SECTION, 1, "figure number many"},
    {"funding/contributors/*", "contributor", "money", SECTION, 1.05, "contribution fund"},
    {"funding/headings/*", "fund heading", NULL, SECTION, 0.7, "fund heading"},
    {"funding/*", "funding", "money", SECTION, 1, "fund"},
    {"gaps/*", "gap", "gaps", SECTION, 0.75, "gap"},
    {"governance/agencies/*", "agency", NULL, WHO, 0.85, "agency"},
    {"governance/attendance*", "attendance", NULL, SECTION, 1, "attendance"},
    {"governance/audits/*", "audit", "audits", SECTION, 1, "audit"},
    {"governance/boards/*", "other board", NULL, SECTION, 0.95, "board"},
    {"governance/bodies/*", "body", NULL, WHO, 1.1, "body members"},
    {"governance/checklists/*/tests/*", "checklist question", "checklists", SECTION, 0.85, "checklist"},
    {"governance/checklists/*", "checklist", "checklists", SECTION, 1, "checklist criteria"},
    {"governance/expectations/*", "expectation", "expectations", SECTION, 0.9, "expectation"},
    {"governance/grades/*", "audit grade", NULL, SECTION, 0.85, "grade"},
    {"governance/information/*", "information sharing", NULL, SECTION, 1, "information"},
    {"governance/leads/*", "lead", NULL, WHO, 0.9, "lead delegate"},
    {"governance/multi-agency-meetings/*", "meeting", NULL, WHO, 1, "meeting"},
    {"governance/events/*", "event", NULL, SECTION, 0.85, ""},
    {"governance/procedures/*/acts/*", "event", NULL, SECTION, 0.85, ""},
    {"governance/procedures/*", "procedure", NULL, SECTION, 0.95, "procedure"},
    {"governance/quorum/*", "quorum", NULL, SECTION, 1, "", "quorum"},
    {"governance/report-contents/*", "report topic", NULL, SECTION, 0.7, "report contents"},
    {"governance/reports/*", "report", "reports", SECTION, 1, "report"},
    {"governance/responsibilities/*", "responsibility", "responsibilities", SECTION, 0.9, "responsibility"},
    {"governance/rights/*", "decision", NULL, SAFEGUARD_MORE_DECIDES, 0.9, "decision power"},
    {"governance/risks*", "risk rule", NULL, SECTION, 1, "risk score"},
    {"governance/scrutiny/*", "scrutiny", NULL, SECTION, 0.9, "scrutiny"},
    {"governance/seats/*", "seat", NULL, WHO, 0.95, "seat member"},
    {"governance/sources-of-assurance/*", "evidence", NULL, SECTION, 0.9, "assurance"},
    {"governance/submissions/*", "submission", NULL, SECTION, 0.9, "submission"},
    {"governance/votes/*", "vote", "governance", SECTION, 1, "vote"},
    {"governance/*", "governance", NULL, SECTION, 0.9, ""},
    {"not-shown/*", "not included", "not-shown", SECTION, 0.85, ""},
    {"priorities/*", "priority", "priorities", SECTION, 1, "priority"},
    {"reviews/procedure/acts/*", "event", NULL, SECTION, 0.8, "review"},
    {"reviews/*", "review", NULL, SECTION, 0.9, "review"},
    {"thresholds/duties/early-help", "threshold", NULL, SECTION, 0.95, "threshold", "team around the child|team around the family"},
    {"thresholds/levels/*", "level", "levels", SECTION, 1.05, "level threshold"},
    {"thresholds/patterns/*", "pattern", NULL, SECTION, 0.9, "pattern threshold"},
    {"thresholds/routes/*", "contact", NULL, SECTION, 0.95, "contact referral"},
    {"thresholds/topics/*", "indicator", NULL, SECTION, 0.9, "indicator threshold"},
    {"thresholds/*", "threshold", NULL, SECTION, 0.95, "threshold"},
    {"timescales/*", "timescale", NULL, SAFEGUARD_MORE_DUE, 1.05, "timescale deadline due long often"},
    /* clang-format on */
};

const SafeguardSearchKind *
safeguard_search_kind_find (const char *path)
{
  static const SafeguardSearchKind other
      = {.path = "*", .name = "rule", .section = NULL, .more = SECTION, .weight = 1, .words = ""};

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (kinds[i].path[0] == path[0]
        && strncmp (kinds[i].path, path, strcspn (kinds[i].path, "*")) == 0
        && g_pattern_match_simple (kinds[i].path, path))
      return &kinds[i];

  return &other;
}

gboolean
safeguard_search_kind_is (const SafeguardSearchKind *self, const char *name)
{
  return g_str_equal (self->name, name);
}
