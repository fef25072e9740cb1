# SPDX-License-Identifier: LGPL-2.1-or-later. A pack begun from this is its author's: this line is left out.
# yaml-language-server: $schema=safeguard-pack.schema.json
## The arrangements of @NAME@, in your own words.
##
## One file is one published document in one edition. Go through the document from its first line to
## its last, a section at a time. What is a rule, a limit, a membership, a route or a duty goes here;
## every rule cites its place. Copy no sentences, and fill in nothing that only seems likely: where the
## document says nothing, declare a gap; what you have not read yourself is `verified: false`.
##
##     safeguard policy check @ID@.yaml
##
## lists what is still to be filled in (FILL IN) and what is wrong, and runs the scenarios that stand
## beside this file in @ID@.scenarios.yaml. Below, the lines that begin with one # are examples:
## take the # and the one space after it away, and put what your document says in their place. The
## lines that begin with two explain, and the first line of the file is for editors: leave those.
## Each example passes the check by itself.
## The manual's pages "The pack format" and "Writing a pack" say the rest.
safeguard-pack: 1
id: @ID@
area: @AREA@
title: "FILL IN: the title of the document, as it is printed"
in-force:
  from: @FROM@
## Without a last day the pack is in force until you give it one.
#   to: @TO@
## A day that the document does not give is not verified, and every ruling says so. If it does give
## the day, leave these two out.
  verified: false
  because: "FILL IN: where the first day in force comes from; the document itself may give none"
## The first day on which it could be known. A question as known before does not see it.
published: @FROM@
## The areas that this document stands on, the lowest first. What they say holds here too, until a rule
## with the same id takes its place.
builds-on: [@BUILDS-ON@]
sources:
  arrangements:
    title: "FILL IN: the title of the document, as it is printed"
    by: @NAME@
##  The others that the document sends its reader to. One that you have not read is not verified.
#   threshold-document:
#     title: Levels of need
#     verified: false
#     because: the arrangements link to it; its text was not read

## Who does something, holds a stage or has a seat, beside those of the national layer.
# actors:
#   executive:
#     name: the Executive
#     cite: {document: arrangements, section: "1"}

## What can be recorded of a case. Each is asked of a person, so write it as a question.
# facts:
#   carer-in-prison: {ask: "Is somebody who cares for the child in prison?", cite: {document: arrangements, section: "2"}}

## By when something has to be done. A source that gives no limit gets `limit: none`. A row or a stage
## starts it with `clocks: [first-contact]`.
# timescales:
#   first-contact:
#     name: The first visit to the family
#     limit: 3 working days
#     starts: referral-received
#     met-by: family-visited
#     holder: local-authority
#     cite: {document: arrangements, section: "2"}

## The levels of need: the highest whose row is met. A row names national facts, as here, or your own.
## What no row meets is undecided, and the check says of which combinations that is so.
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
#     emergency: {id: police-999, name: ring 999 and ask for the police, when: immediate-danger, cite: {document: arrangements, section: "2"}}

## Those who disagree, such as a school and social care, and who decides in the end. Steps that are for
## the safeguarding partners alone stand under between-partners.
# escalation:
#   ladders:
#     between-practitioners:
#       name: A disagreement between agencies
#       stages:
#         - {id: between-agencies, name: The agencies meet, holder: parties, leads-to: [partners], cite: {document: arrangements, section: "3"}}
#         - {id: partners, name: The safeguarding partners decide, holder: safeguarding-partners, final: true, cite: {document: arrangements, section: "3"}}
#       cite: {document: arrangements, section: "3"}

## Who sits where, and who decides what.
# governance:
#   bodies:
#     executive:
#       name: the Executive
#       kind: executive
#       cite: {document: arrangements, section: "1"}

## What the document does not say, or says in two ways. Nobody fills it in but those whom it binds. A
## stage names its gap with `gap: ID`, a body with `quorum: {gap: ID}`.
# gaps:
#   - id: between-the-levels
#     where: thresholds
#     says: which level a child is at who is not doing well and was not harmed is not said
#     cite: {document: arrangements, section: "2"}
