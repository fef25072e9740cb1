# SPDX-License-Identifier: LGPL-2.1-or-later. A pack begun from this is its author's: this line is left out.
# yaml-language-server: $schema=safeguard-pack.schema.json
## The safeguarding arrangements for @NAME@, in your own words.
##
## Each file covers one edition of one published document. Work through the document a section at a
## time. Add each rule, timescale, membership, referral route and duty, and cite where it appears.
## Do not copy sentences, and do not guess. If the document does not cover something, declare a gap.
## Mark anything that you have not read yourself with `verified: false`.
##
##     safeguard policy check @ID@.yaml
##
## This command lists errors and the places still marked FILL IN. It also runs the scenarios in
## @ID@.scenarios.yaml, in the same folder.
## Lines that begin with one # are examples, and each example passes the check by itself. To use one,
## remove the # and the space after it, then replace the details with those in your document.
## Lines that begin with ## are explanations, and the first line is for text editors. Leave those.
## For more help, see "The pack format" and "Writing a pack" in the manual.
safeguard-pack: 1
id: @ID@
area: @AREA@
title: "FILL IN: the title of the document, as it is printed"
in-force:
  from: @FROM@
## The pack stays in force until you give it an end date.
#   to: @TO@
## If the document gives the start date, remove the next two lines. Otherwise the date is not verified,
## and every answer says so.
  verified: false
  because: "FILL IN: the source of the start date, if the document does not give one"
## The publication date. A request with an earlier --known-on date ignores this pack.
published: @FROM@
## The areas that this document builds on, lowest first. Their rules also apply here, unless you replace
## one by using the same id.
builds-on: [@BUILDS-ON@]
sources:
  arrangements:
    title: "FILL IN: the title of the document, as it is printed"
    by: @NAME@
##  Other documents that it refers to. Mark any that you have not read as not verified.
#   threshold-document:
#     title: Levels of need
#     verified: false
#     because: the arrangements link to it, but it has not been checked

## The people, groups and organisations that have a role, in addition to the national ones.
# actors:
#   executive:
#     name: the Executive
#     cite: {document: arrangements, section: "1"}

## The facts that can be recorded about a case. Write each one as a question.
# facts:
#   carer-in-prison: {ask: "Is one of the child's carers in prison?", cite: {document: arrangements, section: "2"}}

## Timescales. If the document gives no time, use `limit: none`. A row or a stage starts a
## timescale with `clocks: [first-contact]`.
# timescales:
#   first-contact:
#     name: The first visit to the family
#     limit: 3 working days
#     starts: referral-received
#     met-by: family-visited
#     holder: local-authority
#     cite: {document: arrangements, section: "2"}

## Levels of need. The highest level with a matching row applies. A row can use national facts, as here,
## or your own. A case that matches no row is undecided, and the check lists those combinations.
# thresholds:
#   levels:
#     - {number: 1, id: universal, name: Universal services, cite: {document: arrangements, section: "2"}}
#     - {number: 4, id: protection, name: Protection, cite: {document: arrangements, section: "2"}}
#   table:
#     pick: highest
#     rows:
#       - id: harm
#         when: significant-harm
#         then: {level: 4, statute: section-47}
#         cite: {document: arrangements, section: "2"}
#       - id: doing-well
#         when: {all: [good-progress, {not: significant-harm}]}
#         then: {level: 1}
#         cite: {document: arrangements, section: "2"}
#   routes:
#     emergency: {id: police-999, name: call 999 and ask for the police, when: immediate-danger, cite: {document: arrangements, section: "2"}}

## The escalation process for a disagreement, such as between a school and social care. Put stages that
## are only for the safeguarding partners under between-partners.
# escalation:
#   ladders:
#     between-practitioners:
#       name: A disagreement between agencies
#       stages:
#         - {id: between-agencies, name: The agencies meet, holder: parties, leads-to: [partners], cite: {document: arrangements, section: "3"}}
#         - {id: partners, name: The safeguarding partners decide, holder: safeguarding-partners, final: true, cite: {document: arrangements, section: "3"}}
#       cite: {document: arrangements, section: "3"}

## The boards and subgroups, their members, and the decisions that they can make.
# governance:
#   bodies:
#     executive:
#       name: the Executive
#       kind: executive
#       cite: {document: arrangements, section: "1"}

## Gaps: points that the document omits or contradicts itself on. Only the partnership can decide them.
## A stage refers to a gap with `gap: ID`, and a group with `quorum: {gap: ID}`.
# gaps:
#   - id: between-the-levels
#     where: thresholds
#     says: the document gives no level for a child who is not doing well but has not been harmed
#     cite: {document: arrangements, section: "2"}
