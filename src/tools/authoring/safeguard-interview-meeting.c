/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a new pack's quorum and voting rules. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

/* A body has one id in all areas, whatever each calls it. */
#define BODY "executive"

static void
add_row (
    SafeguardNewPack *self, const char *id, const char *when, const char *then, const char *cite)
{
  safeguard_new_pack_add (
      self, SAFEGUARD_PART_GOVERNANCE,
      "        - id: %s\n          when: %s\n          then: %s\n          cite: %s", id, when,
      then, cite);
}

/* As a condition; NULL if the document has none. */
static const char *
spell_quorum (SafeguardNewPack *self)
{
  const char *members = safeguard_interview_say (self->interview, "quorum-members", 0);
  const char *agencies = safeguard_interview_say (self->interview, "quorum-agencies", 0);
  guint enough = safeguard_interview_count (self->interview, "quorum-of-them");

  if (members != NULL)
    members = safeguard_new_pack_print (self, "{members: {at-least: %s}}", members);
  if (agencies != NULL && enough > 0)
    agencies = safeguard_new_pack_print (self, "{present: {at-least: {count: %u, of: [%s]}}}",
                                         enough, agencies);
  else if (agencies != NULL)
    agencies = safeguard_new_pack_print (self, "{present: {all: [%s]}}", agencies);

  return members == NULL    ? agencies
         : agencies == NULL ? members
                            : safeguard_new_pack_print (self, "{all: [%s, %s]}", members, agencies);
}

static void
write_quorum (SafeguardNewPack *self, const char *cite)
{
  const SafeguardInterview *interview = self->interview;
  const char *quorum = spell_quorum (self);
  const char *missed
      = g_strcmp0 (safeguard_interview_say (interview, "quorum-chair", 0), "yes") == 0
            ? "chair-decides"
            : "not-quorate";

  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "  quorum:\n    " BODY ":");
  if (quorum == NULL)
    {
      safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "      gap: quorum\n      cite: %s",
                              cite);
      safeguard_new_pack_add_gap (self, "quorum", "governance/quorum/" BODY,
                                  "the document does not say who must be present", cite);
      return;
    }

  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "      rows:");
  add_row (self, "enough", quorum, "quorate", cite);
  if (!safeguard_interview_is_silent (interview, "quorum-of-them", 0))
    add_row (self, "too-few", "otherwise", missed, cite);
  else
    safeguard_new_pack_add_gap (
        self, "quorum", "governance/quorum/" BODY,
        "the document does not say whether all of the agencies must be present", cite);
  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "      cite: %s", cite);
}

/* "{"yes": {at-least: ...}}" */
static const char *
spell_ballots (SafeguardNewPack *self, const char *ballot, guint count, const char *voters)
{
  return safeguard_new_pack_print (self, "{\"%s\": {at-least: {count: %u, of: [%s]}}}", ballot,
                                   count, voters);
}

/* The interview does not ask whether abstentions and absences count, so that stays undecided. */
static void
write_votes (SafeguardNewPack *self)
{
  const char *voters = safeguard_interview_say (self->interview, "voters", 0);
  const char *rule = safeguard_interview_say (self->interview, "vote-rule", 0);
  const char *cite = safeguard_new_pack_cite (self, "votes", 0);
  guint n = safeguard_interview_count (self->interview, "voters");
  guint carry = g_strcmp0 (rule, "all") == 0 ? n : n / 2 + 1;

  if (safeguard_interview_is_silent (self->interview, "voters", 0))
    safeguard_new_pack_add_gap (self, "who-votes", "governance/votes",
                                "the document does not say who has a vote", cite);
  if (voters == NULL)
    return;

  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE,
                          "  votes:\n    decision:\n      name: A decision of the partnership\n"
                          "      body: " BODY "\n      voters: [%s]\n      gap: what-carries",
                          voters);
  if (rule != NULL)
    {
      safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "      rows:");
      add_row (self, "enough-for", spell_ballots (self, "yes", carry, voters), "carried", cite);
      add_row (self, "enough-against", spell_ballots (self, "no", n - carry + 1, voters),
               "not-carried", cite);
    }
  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE, "      cite: %s", cite);
  safeguard_new_pack_add_gap (
      self, "what-carries", "governance/votes/decision",
      rule != NULL ? "the document does not say how an abstention or an absence counts"
                   : "the document does not say how many votes a decision needs",
      cite);
}

void
safeguard_new_pack_write_meeting (SafeguardNewPack *self)
{
  const char *name = safeguard_interview_say (self->interview, "body", 0);
  const char *cite = safeguard_new_pack_cite (self, "quorum", 0);

  if (safeguard_interview_is_silent (self->interview, "body", 0))
    safeguard_new_pack_add_gap (
        self, "who-decides", "governance/bodies",
        "the document does not say which meeting takes the partnership's decisions", cite);
  if (name == NULL)
    return;

  safeguard_new_pack_make_actor (self, name, BODY, cite);
  safeguard_new_pack_add (self, SAFEGUARD_PART_GOVERNANCE,
                          "  bodies:\n    " BODY
                          ":\n      name: %s\n      kind: executive\n      cite: %s",
                          safeguard_new_pack_quote (self, name), cite);
  write_quorum (self, cite);
  write_votes (self);
}
