# SPDX-License-Identifier: LGPL-2.1-or-later
## A shorter timescale for rapid reviews than the national one
## days = 10: Within how many working days of the notification must the rapid review be sent?
timescales:
  rapid-review:
    name: Rapid review
    limit: @days@ working days
    starts: notification-sent
    met-by: rapid-review-sent
    falls-away-with: criteria-not-met
    stands-again-with: [criteria-met, notification-sent]
    holder: safeguarding-partners
    cite: {document: arrangements, section: "FILL IN: the section of the document"}
