# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""

INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


@intended
def care_ends_the_handover(loss):
    """A child who comes into our care is still this council's responsibility, so there is nobody to hand over to."""
    return loss.what == 'handover-out' and any(step.startswith('looked-after-') for step in loss.case.view.steps)


@intended
def a_restored_conference_is_the_next_step(loss):
    """A later "yes" restores the conference, which decides what follows."""
    return (loss.what == 'decide-next-step' and loss.event == 'section-47-enquiry-completed'
            and 'initial-conference' in loss.case.view.steps)


@intended
def the_other_enquiry_still_asks_to_see_the_child(loss):
    """An outcome leaves another enquiry open, so its task to see the child does not pass to the assessment."""
    return (loss.what == 'assessment/prepare' and loss.event == 'section-47-enquiry-completed'
            and {'section-47-enquiry', 'see-in-enquiry'} <= loss.case.view.steps)
