# SPDX-License-Identifier: LGPL-2.1-or-later
# Other names that could be read in two ways. The entry keeps the name in `entered-as`, and the summary says how it was read.
# These defaults apply to every edition, including pinned ones.

# Each of these is in an event's `also`, but people use it for a different act too.
events:
  rapid-review-started: >-
    This says that the rapid review panel has met, and ends the tasks to collect agencies' returns.
    To record asking for the returns, use 'information-requested'.
  rapid-review: &review-completed This says that the rapid review is complete. To record only its meeting, use 'rapid-review-convened'.
  rapid-review-held: *review-completed
  notified: &notified This says that the national panel was notified.
  serious-incident-notification: *notified
  aware: This says that the council became aware of the incident, which starts the time for notifying.
  published: This says that the report of the local review was published.
  cspr: &review-decided This says that the partners decided to hold the review.
  lcspr: *review-decided
  practice-review: *review-decided
  scr: *review-decided
  serious-case-review: *review-decided

# A new entry cannot have one of these names from the list above, because the wrong reading would end tasks. Each has its remedy.
rejected-events:
  rapid-review-started: >-
    If agencies have been asked for their returns, add 'information-requested'.
    If the rapid review panel has met, add 'rapid-review-convened'.

# Other names for a field's choices. A name that is added here must be accepted for ever.
# One that has nothing under `says` has only one meaning, so it is not kept.
choices:
  category:  # The census's codes, and the words in Ofsted's lists.
    {neg: {is: neglect}, phy: {is: physical-abuse}, sab: {is: sexual-abuse}, emo: {is: emotional-abuse}, mul: {is: multiple},
     physical: {is: physical-abuse}, sexual: {is: sexual-abuse}, emotional: {is: emotional-abuse}}
  placement-type:
    foster-care:
      is: other
      says: If the carer has only temporary approval to foster, use 'temporary-carer', which needs more visits.
