# SPDX-License-Identifier: LGPL-2.1-or-later
# What an incident's events and facts mean for its review. These apply to every edition, including pinned ones.
# An id that the edition does not have counts as absent.

groups:
  # Events.
  awareness: [authority-aware, partners-aware]
  # An incident can record these even if no timescale counts from them.
  always-allowed: [authority-aware, partners-aware, notification-sent, review-undertaken]
  accepts-criteria: [criteria-met, notification-sent]
  # A report after the first of these is news.
  decides-criteria: [criteria-not-met, notification-sent, review-undertaken]
  # Later facts can bring back the duties that these end.
  ends-duties: [criteria-not-met, review-closed]
  begins-review: [notification-sent, review-undertaken]
  # `imported` counts only for a stage after the rapid review.
  completes-rapid-review: [rapid-review-sent, panel-answered, review-written, local-review-published, imported]
  ends-immediate-actions:
    [rapid-review-sent, panel-answered, review-written, local-review-published, imported, review-closed]
  decides-further-review: [local-review-decided, learning-review-decided, no-review-decided]
  # The review is called off if a later decision replaces one of these.
  starts-local-review: [local-review-decided, local-review-commissioned, review-written]
  starts-learning-review: [learning-review-decided, learning-review-commissioned]
  # Their text goes into the rapid review's report.
  findings: [improvements-considered, good-practice-recognised, learning-shared]

  # Facts.
  harm: [child-died, child-seriously-harmed]
  # A form or a note often repeats these.
  describes-incident: [child-died, child-seriously-harmed, abuse-or-neglect-known-or-suspected]
  # These apply to every child, even if the same entries describe a child with no id.
  about-every-child: [abuse-or-neglect-known-or-suspected, in-area]
  # These lower the response, so they are never assumed of several children.
  about-one-child: [death-expected, seen-at-hospital]

  # Timescales.
  for-each-death: [notify-looked-after-death, notify-care-leaver-death]

# `all`, `any` and `none` work as they do in a pack's conditions.
states:
  # Of the review, from its events.
  criteria-settled: {any: [rapid-review-sent, criteria-not-met]}
  awaits-notification: {all: [criteria-met], none: [notification-sent]}
  commissioned: {any: [local-review-commissioned, review-written]}
  awaits-publication: &unpublished {all: [local-review-decided], none: [local-review-published, publication-withheld]}
  must-send-report: &unsent {all: [publication-withheld], none: [local-review-published, report-sent-before-publication]}
  under-way: &under-way {any: [*unpublished, {all: [learning-review-decided], none: [learning-review-completed]}]}
  # The national panel can still ask for a local review that the partners decided against.
  concluded:
    any: [local-review-decided, learning-review-completed, {all: [no-review-decided, panel-answered]}]
    none: [*under-way, *unsent]

  # Of a child, from their facts.
  dead-or-harmed: &harmed {any: [child-died, child-seriously-harmed]}
  # Entries with no id then count as another child.
  separate-child: {any: [*harmed, overdose]}
  untreated-overdose: {all: [overdose], none: [seen-at-hospital, child-died]}
