# SPDX-License-Identifier: LGPL-2.1-or-later
# The county alone: the city of Nottingham has a threshold document of its own.
safeguard-pack: 1
id: nottinghamshire-2025
area: nottinghamshire
title: Pathway to Provision
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Pathway to Provision
    by: Nottinghamshire Safeguarding Children Partnership
    url: https://nottinghamshire.gov.uk/care/childrens-social-care/nottinghamshire-children-and-families-alliance/pathway-to-provision
  version-4:
    title: "Pathway to Provision, version 4 (2014; since replaced)"
    published: 2014
    url: https://readkong.com/page/pathway-to-provision-multi-agency-thresholds-guidance-for-6858321
  escalation:
    title: "Escalating for the Right Outcome"
    published: 2025-01
    url: https://nottinghamshirescp.trixonline.co.uk/chapter/escalating-for-the-right-outcome-conflict-resolution-and-professional-disagreement-policy
status:
  reading: >-
    libsafeguard's own summary of the start of version 8 and the start of the chapter on disagreements. It does not
    cover the current levels of need
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Multi-Agency Safeguarding Hub (MASH)"
      cite: {document: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Nottinghamshire's policy Escalating for the Right Outcome"
        says: "The policy was rewritten in January 2025. Its stages and timescales are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

# The levels are from version 4 (2014), which has been replaced.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    in-need-of-help-services: early-help
    in-need-of-early-help-services: targeted-help
    in-need-of-specialist-services: child-in-need
  thresholds:
    levels:
      - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: version-4, section: Level 1}}
      - number: 2
        id: in-need-of-help-services
        name: In need of help services
        contact: the Early Help Unit
        cite: {document: version-4, section: Level 2}
      - number: 3
        id: in-need-of-early-help-services
        name: In need of early help services
        duty: early-help
        contact: the Early Help Unit
        cite: {document: version-4, section: Level 3}
      - number: 4
        id: in-need-of-specialist-services
        name: In need of specialist services
        cite: {document: version-4, section: Level 4}
    table:
      rows:
        - id: more-than-universal
          when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
          then: {level: 2}
          cite:
            document: version-4
            section: Level 2
            verified: false
            because: "this is based only on the name of the level"
        - id: doing-well
          when: {any: [good-progress, single-need-met-by-universal]}
          then: {level: 1}
          cite: {document: version-4, section: Level 1}
