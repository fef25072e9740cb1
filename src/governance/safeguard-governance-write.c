/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the membership and decision rights for `policy show`. */
#include "safeguard-governance-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-json-private.h"

static void
write_basis (GListModel *citations, SafeguardJson *builder)
{
  safeguard_basis_write (safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL), builder);
}

static gboolean
is_suggested (const SafeguardDecision *quorum)
{
  return quorum->table != NULL && quorum->citations->len > 0
         && safeguard_citations_get_basis (quorum->citations->pdata[0], SAFEGUARD_BASIS_LOCAL)
                == SAFEGUARD_BASIS_MODEL;
}

static void
write_body (gpointer item, SafeguardJson *builder)
{
  const SafeguardBody *body = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", body->id);
  safeguard_json_add_text (builder, "name", body->name);
  safeguard_json_add_text (builder, "kind", body->kind);
  safeguard_json_add_day (builder, "from", body->from);
  safeguard_json_add_day (builder, "until", body->until);
  safeguard_json_add_text (builder, "reports_to", body->reports_to);
  safeguard_json_add_text (builder, "chair", body->chair);
  safeguard_json_add_boolean (builder, "quorum_held", body->quorum->table != NULL);
  safeguard_json_add_boolean (builder, "quorum_suggested", is_suggested (body->quorum));
  write_basis (body->citations, builder);
  safeguard_json_add_list (builder, "citations", body->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static void
write_seat (gpointer item, SafeguardJson *builder)
{
  const SafeguardSeat *seat = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", seat->id);
  safeguard_json_add_text (builder, "name", seat->name);
  safeguard_json_add_texts (builder, "bodies", (const char *const *)seat->bodies);
  safeguard_json_add_text (builder, "agency", seat->agency);
  safeguard_json_add_text (builder, "class", safeguard_seat_get_class (seat));
  if (seat->class_open)
    safeguard_json_add_text (builder, "votes", NULL);
  else
    safeguard_json_add_boolean (builder, "votes", seat->votes);
  safeguard_json_add_integer (builder, "count", seat->count);
  write_basis (seat->citations, builder);
  safeguard_json_end_object (builder);
}

static void
write_vote (gpointer item, SafeguardJson *builder)
{
  const SafeguardVoteRule *vote = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", vote->id);
  safeguard_json_add_text (builder, "name", vote->name);
  safeguard_json_add_text (builder, "body", vote->body);
  safeguard_json_add_texts (builder, "voters", (const char *const *)vote->voters);
  safeguard_json_add_text (builder, "sign_off", vote->sign_off);
  write_basis (vote->citations, builder);
  safeguard_json_add_list (builder, "citations", vote->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static void
write_question (gpointer item, SafeguardJson *builder)
{
  const SafeguardChecklistTest *test = item;

  safeguard_json_put_text (builder, test->ask != NULL ? test->ask : test->id);
}

/* Uses the name that a `check` request takes. */
static void
write_checklist (gpointer item, SafeguardJson *builder)
{
  const SafeguardChecklist *checklist = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", checklist->id);
  safeguard_json_add_text (builder, "name", checklist->name);
  safeguard_json_add_integer (builder, "tests", checklist->tests->len);
  safeguard_json_add_items (builder, "questions", checklist->tests, write_question);
  safeguard_json_add_list (builder, "citations", checklist->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

void
safeguard_governance_write_seats (SafeguardGovernance *self, SafeguardJson *builder)
{
  safeguard_json_add_items (builder, "seats", self != NULL ? self->seats : NULL, write_seat);
}

void
safeguard_governance_write_checklists (SafeguardGovernance *self, SafeguardJson *builder)
{
  safeguard_json_add_items (builder, "checklists",
                            self != NULL ? self->assurance->checklists : NULL, write_checklist);
}

void
safeguard_governance_write (SafeguardGovernance *self, SafeguardJson *builder)
{
  safeguard_json_add_items (builder, "bodies", self != NULL ? self->bodies : NULL, write_body);
  safeguard_governance_write_seats (self, builder);
  safeguard_json_add_items (builder, "votes", self != NULL ? self->votes : NULL, write_vote);
  safeguard_governance_write_checklists (self, builder);
}
