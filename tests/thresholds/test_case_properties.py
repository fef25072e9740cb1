# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks eight properties of a concern on random histories.

Histories mix orderly work with stray, late, corrected and retracted entries, imports, moves and deaths.
"""
import random
import unittest
from datetime import datetime, timedelta

from safeguard import Area


def facts(names):
    return [('observed', {'indicators': [name]}) if '/' in name else ('facts', {name: 'yes'}) for name in names.split()]


def events(names):
    return [(name, {}) for name in names.split()]


def notes(*texts):
    return [('note', {'text': text}) for text in texts]


EMERGENCIES = facts('immediate-danger overdose') + events('immediate-danger overdose')
HARM = facts("""abuse sexual-abuse child-told unexplained-injury non-accidental-injury significant-harm
    likely-significant-harm criminal-exploitation forced-marriage high-risk-domestic-abuse fgm-found
    injuries/looks-inflicted basic-care/not-fed domestic-abuse/getting-worse discipline/object-or-blow""")
HARM += events('abuse sexual-abuse')
WORRIES = facts("""neglect domestic-abuse self-harm suicidal goes-missing allegation-against-staff person-posing-a-risk
    sibling-harmed radicalisation online-grooming-or-images""") + events('neglect went-missing')
NEEDS = facts("""disabled young-carer additional-need bereaved family-without-a-home education/often-absent
    disability/substantial-care""")
BAD_NOTES = notes('She said that her stepfather hit her with a belt.',
                  'He has swallowed a lot of tablets and will not wake up.')
HARMLESS = [*facts('good-progress protective-factor health-care/usual-illnesses'),
            ('referral-details', {'strengths': 'A close family'}),
            *notes('She enjoyed her swimming lesson.', 'Visit. Home conditions good enough.',
                   'No new concerns this week.', 'Phoned to move the meeting to Tuesday.',
                   'He says that he feels safe at home.')]
ENQUIRY = """referral-received referral-decided strategy-discussion section-47-enquiry-started
    section-47-enquiry-completed assessment-completed"""
ANSWERED = [f'{ENQUIRY} {rest} case-closed' for rest in (
    'conference-not-required',
    'initial-conference-held core-group-held review-conference-held child-protection-plan-ended',
    """conference-not-required became-looked-after looked-after-child-visited looked-after-review-held
    ceased-to-be-looked-after""")]
PATHS = ANSWERED + [
    'contact-received no-further-action', 'early-help-began early-help-reviewed early-help-ended case-closed',
    """referral-received referral-decided child-seen assessment-completed child-in-need-plan-began
    child-in-need-review-held child-in-need-plan-ended case-closed"""]
STRAY = events(' '.join(PATHS) + """ taken-into-police-protection emergency-protection-order-made transferred-out
    seen-at-hospital paused child-found-or-returned immediate-danger-ended signs-of-harm-decided
    private-fostering-notified private-fostering-ended child-death-known""")
STRAY += 3 * [('facts', {'immediate-danger': 'no', 'significant-harm': 'no', 'likely-significant-harm': 'no'}),
              ('facts', {'age': 18}),
              ('judgement', {'duty': 'early-help', 'by': 'social worker', 'reason': 'Visited'}),
              ('judgement', {'duty': 'section-47', 'by': 'social worker', 'reason': 'Visited'})]
ALIASES = [events('became-looked-after first-day-in-care'),
           events('review-conference-held first-review-conference-held'),
           events('looked-after-review-held looked-after-first-review-held'),
           events('looked-after-child-visited looked-after-first-visit-held'),
           events('private-fostering-notified private-fostering-known'), events('went-missing goes-missing'),
           events('allegation-known allegation-against-staff'), events('neglect') + facts('neglect'),
           events('child-found-or-returned') + facts('child-back'), events('child-death-known') + facts('child-died')]


class Child:
    def __init__(self, seed):
        self.dice, self.now, self.log = random.Random(seed), datetime(2024, 2, 5, 10), []
        self.pick = self.dice.choice
        self.place = self.pick(['rutland', 'leeds', 'kent'])
        self.record = self.area().create('concern', 'c')
        self.add(('facts', {'age': self.dice.randrange(15), 'reporter': self.pick(['teacher', 'social-worker',
                                                                                   'public'])}))

    def area(self):
        return Area.open(self.place, now=self.now.isoformat())

    def wait(self, days=None):
        self.now += timedelta(days=self.pick([0, 0, 1, 3, 10, 30]) if days is None else days,
                              minutes=self.pick([1, 20]))
        self.record = self.area().load(self.record.to_json())
        return self

    def add(self, event, late=0):
        fields = event[1] | ({'at': str(self.now.date() - timedelta(days=late))} if late else {})
        self.log.append((str(self.now), event[0], fields))
        return self.record.add(event[0], fields)

    def live(self):
        """Adds any history."""
        if self.dice.random() < .1:
            self.add(('imported', {'stage': self.pick(['assessment', 'child-protection-plan', 'looked-after'])}),
                     late=1)
        path = events(self.pick(PATHS) + ' ' + self.pick(PATHS))
        for _ in range(self.pick([1, 3, 6, 10, 15, 20, 25, 70])):
            roll = self.wait().dice.random()
            event = path.pop(0) if path and roll < .5 else self.pick(
                STRAY if roll > .85 else EMERGENCIES + HARM + WORRIES + NEEDS + BAD_NOTES + HARMLESS)
            entry, roll = self.add(event, self.pick([0, 0, 0, 0, 2, 20])), self.dice.random()
            if roll < .04:
                self.record.retract(entry, 'Mistake')
            elif roll < .08:
                self.record.correct(entry, 'Wrong date', at=str(self.now.date() - timedelta(days=5)))
            elif roll < .1:
                self.place = 'devon' if self.place != 'devon' else 'york'
                self.record = self.area().transfer(self.record)
            if roll < .1:
                self.log.append('retracted' if roll < .04 else 'redated' if roll < .08 else 'moved')
        return self.wait()

    def tasks(self):
        return {item.id: item for item in self.record.evaluate().checklist if item.state in ('due', 'overdue')}

    def checklist(self):
        return {(item.id, str(item.state), item.due) for item in self.record.evaluate().checklist}


def emergency_leads(seed):
    """A new confirmed emergency leads."""
    child = Child(seed).live()
    event = child.pick(EMERGENCIES)
    child.add(event)
    summary = child.record.evaluate().summary
    service = 'overdose' not in str(event) or summary.emergency_service == 'ambulance'
    leads = summary.danger and summary.urgency == 'now' and '999' in summary.headline and service
    return child, not leads and summary.headline


def harm_is_for_today(seed):
    """A new confirmed sign of harm gives a step for today that names its entry."""
    child = Child(seed).live()
    entry = child.add(child.pick(HARM + WORRIES), child.pick([0, 0, 0, 40]))
    urgent = [item for item in child.tasks().values() if item.urgency in ('now', 'today')]
    named = any(item.started_by == entry or item.id.endswith('@' + entry) for item in urgent)
    return child, not named and ('only earlier entries are named' if urgent else 'nothing is for today')


def bad_news_ends_nothing(seed):
    """Bad news never ends an undone task."""
    child = Child(seed).live()
    earlier = {id for id,
               item in child.tasks().items() if item.act != 'facts' or '999' in id}  # Facts do answer "find out".
    child.add(child.pick(EMERGENCIES + HARM + WORRIES + NEEDS + BAD_NOTES + facts('unborn-child help-refused')),
              child.pick([0, 0, 0, 40]))
    return child, earlier - set(child.tasks())


def closed_harm_starts_nothing(seed):
    """After an answered and closed episode, a need starts no harm step."""
    child = Child(seed)
    for event in [*child.dice.sample(HARM, 2), *events(child.pick(ANSWERED))]:
        child.wait().add(event)
    earlier = child.wait(child.pick([1, 60, 500])).tasks()
    child.add(child.pick(NEEDS))
    new = [item for id, item in child.tasks().items() if id not in earlier]
    return child, [item.id for item in new if item.act in ('strategy-discussion',
                                                           'section-47-enquiry-started') or item.urgency == 'now'
                   or item.id.startswith(('decide-on-harm', 'weigh-harm',
                                          'make-safe'))] if new else 'the need starts nothing'


def other_names_agree(seed):
    """Aliases give the same checklist."""
    pair = Child(seed).live(), Child(seed).live()
    for child, event in zip(pair, pair[0].pick(ALIASES)):
        child.add(event)
    return pair[0], pair[0].checklist() ^ pair[1].checklist()


def harmless_entry_changes_nothing(seed):
    """A harmless entry changes no task (a prompt to read it is allowed)."""
    def work():
        return {(id, str(item.state), item.due) for id, item in child.tasks().items() if item.act != 'note-reviewed'}
    child = Child(seed).live()
    earlier = work()
    child.add(child.pick(HARMLESS))
    return child, earlier ^ work()


def closure_is_never_silent(seed):
    """Closure with unanswered harm is never silent."""
    child = Child(seed)
    if child.pick([True, False]):
        child.live()
    child.add(child.pick(HARM))
    for event in events(child.pick(['', 'contact-received', 'referral-received', 'referral-received referral-decided',
                                    'referral-received referral-decided assessment-completed'])
                        + child.pick([' case-closed', ' no-further-action', ' no-further-action case-closed'])):
        child.wait().add(event)
    about = [id for id, item in child.tasks().items() if item.act in ('strategy-discussion', 'referral-received')
             or any(word in id for word in ('manager', 'harm', 'death', 'adult'))]
    return child, (child.record.evaluate().status == 'closed' or not about) and 'silent'


def retraction_restores(seed):
    """Retracting the last event restores the checklist."""
    child = Child(seed).live()
    earlier = child.checklist()
    child.record.retract(child.add(child.pick(EMERGENCIES + HARM + BAD_NOTES + STRAY), child.pick([0, 20])), 'Mistake')
    return child, earlier ^ child.checklist()


class Properties(unittest.TestCase):
    def test_random_histories(self):
        for check in (emergency_leads, harm_is_for_today, bad_news_ends_nothing, closed_harm_starts_nothing,
                      other_names_agree, harmless_entry_changes_nothing, closure_is_never_silent, retraction_restores):
            for run in range(20):
                with self.subTest(check.__name__, run=run):
                    child, fault = check(f'{check.__name__} {run}')
                    self.assertTrue(child.log and child.record.evaluate().summary.headline)
                    self.assertFalse(fault, child.log)


if __name__ == '__main__':
    unittest.main()
