# SPDX-License-Identifier: LGPL-2.1-or-later
# Section 2 of the Children's Wellbeing and Schools Act 2026. It is an overlay, because it starts on a date of its own
# and applies whichever edition of the guidance is in force.
safeguard-pack: 1
id: england-2027-education
overlays: england
title: Safeguarding arrangements must include designated childcare and education agencies
in-force:
  from: 2027-01-31
published: 2026-11-04
sources:
  wellbeing-and-schools-act:
    title: Children's Wellbeing and Schools Act 2026
    law: true
    url: https://www.legislation.gov.uk/ukpga/2026/21
    published: 2026-04-29
    note: >-
      Section 2, and its start date in regulation 5 of SI 2026/1165, were read in a third party's copy of
      legislation.gov.uk (legalize-dev/legalize-uk).
status:
  reading: libsafeguard's own interpretation of the Act
  read: 2026-12-26

definitions:
  designated-education-agency:
    name: Designated childcare or education agency
    says: >-
      a relevant agency in childcare or education that regulations designate. Since 31 January 2027 the partners must
      include these agencies in their arrangements. They are not a fourth safeguarding partner
    note: The regulations that designate the agencies are not included in libsafeguard.
    cite: {document: wellbeing-and-schools-act, section: section 2}
