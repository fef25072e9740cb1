# SPDX-License-Identifier: LGPL-2.1-or-later
# Section 3 of the Children's Wellbeing and Schools Act 2026, which adds sections 16EA and 16EB to the Children Act
# 2004. It is an overlay, because it starts on a date of its own and applies whichever edition of the guidance is in force.
safeguard-pack: 1
needs-library: "1.5"
id: england-2027-teams
overlays: england
title: Every area must have a multi-agency child protection team
in-force:
  from: 2027-04-01
published: 2026-11-04
sources:
  wellbeing-and-schools-act:
    title: Children's Wellbeing and Schools Act 2026
    law: true
    url: https://www.legislation.gov.uk/ukpga/2026/21
    published: 2026-04-29
    note: >-
      Section 3, and its start date in regulation 6 of SI 2026/1165, were read in a third party's copy of
      legislation.gov.uk (legalize-dev/legalize-uk).
status:
  reading: libsafeguard's own interpretation of the Act
  read: 2026-12-26

definitions:
  child-protection-team:
    name: Multi-agency child protection team
    says: >-
      a team that helps the council with its section 47 duties. Since 1 April 2027 every area must have at least one,
      with members from social work, education, health and the police
    cite: &section-3 {document: wellbeing-and-schools-act, section: section 3}
  team-memorandum:
    name: Memorandum about the child protection team
    says: >-
      an agreement on how a relevant agency will help the multi-agency child protection team to operate. The partners can
      require one from an agency that regulations designate, and both sides must then follow it
    note: The regulations that designate the agencies are not included in libsafeguard.
    cite: *section-3

casework:
  notices:
    child-protection-team: {when: [[{in: enquiry}, {not: waits}]], says: Involve the multi-agency child protection team in the enquiry.}

actors:
  child-protection-team:
    name: the multi-agency child protection team
    also: [macpt, multi-agency-child-protection-team]
    cite: *section-3

governance:
  bodies:
    child-protection-team:
      name: the multi-agency child protection team
      kind: group
      members: at least one member each from social work, education, health and the police
      note: >-
        Each member needs experience of working with children in their own field. For the police member, this means
        experience in child protection. The council can add others after consulting the other partners. Councils that
        share a partnership each nominate their own social worker and education member.
      quorum:
        rows:
          - id: all-four-members
            when:
              all:
                - {seat: team-social-worker}
                - {seat: team-education-member}
                - {present: health}
                - {present: police}
            then: quorate
            cite: *section-3
        cite: *section-3
      cite: *section-3
  seats:
    team-social-worker:
      name: a children's social worker
      body: child-protection-team
      agency: local-authority
      class: core
      cite: *section-3
    # No agency: the council nominates this member, who need not work for one of the three partners.
    team-education-member:
      name: an education member nominated by the council
      body: child-protection-team
      class: core
      cite: *section-3
    team-health-member:
      name: a registered health professional
      body: child-protection-team
      agency: health
      class: core
      cite: *section-3
    team-police-member:
      name: a police officer or employee
      body: child-protection-team
      agency: police
      class: core
      cite: *section-3
  report-contents:
    how-effective-it-was:
      name: How well the arrangements worked
      force: must
      section: effect
      ask: >-
        say how effective the arrangements were, including what did not work. If an agency has a memorandum about the
        child protection team, say what it and the partners did as a result, and how effective the memorandum was
      cite: {document: wellbeing-and-schools-act, section: section 3(3)(c)}
  rights:
    - {id: partners-set-up-child-protection-team, body: safeguarding-partners, act: establish, matter: child-protection-team, cite: *section-3}

gaps:
  - id: team-member-absent
    where: governance/quorum/child-protection-team
    says: the Act requires the team to have all four members, but does not say whether it can meet without one of them
    could-be: [not-quorate, quorate]
    cite: *section-3
