# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that a concern never goes quiet about a risk or a duty that nobody has dealt with.

Each probe is an invented history and what must be true after it. In a history, a date moves the clock. The last group
checks the opposite: work that has been dealt with stays quiet.
"""
import re
import unittest

from safeguard import Area
from results import not_empty


def event(name, **fields):
    return name, {key.replace('_', '-'): value for key, value in fields.items()}


def events(*names):
    return [event(name) for name in names]


def facts(*names, **fields):
    return event('facts', **dict.fromkeys(names, 'yes'), **fields)


def seen(indicator):
    return event('observed', indicators=[indicator])


def note(text):
    return event('note', id='note', text=text)


def judgement(duty, by='social worker'):
    return event('judgement', duty=duty, by=by, reason='The housing problem is settled')


def tick(*steps):
    """Marks these steps as done, if they are open."""
    def act(record):
        for item in open_items(record.evaluate()):
            if step_of(item) in steps:
                record.add('step-done', step=item.id)
    return act


def play(history):
    record = Area.open('england', now='2025-03-03T11:00').create('concern')
    for one in history:
        if isinstance(one, str):
            record = Area.open('england', now=f'{one}T11:00').load(record.to_json())
        elif callable(one):
            one(record)
        else:
            record.add(*one)
    return record.evaluate()


# What must be true.

def open_items(result):
    return [item for item in not_empty(result).checklist if item.state in ('due', 'overdue')]


def step_of(item):
    return re.split('[@/]', item.id)[0]


def asks(*steps):
    return lambda result: any(step_of(item) in steps for item in open_items(result))


def family(*answers):
    return lambda result: result.summary.tell_family in answers


def now(result):
    return result.summary.urgency == 'now'


def today(result):
    return result.status == 'open' and result.summary.urgency in ('now', 'today')


def quiet(result):
    return result.summary.urgency not in ('now', 'today')


def reconsidered(result):
    return today(result) or asks('review-pattern', 'refer')(result)


passed_on = asks('refer', 'call-social-care', 'update-social-worker')
discussed = asks('strategy-discussion')
not_first = family('not-first')
not_the_abuser = family('victim-only', 'not-first')

# Histories. The plans and care reach 14 April with nothing late.

REFERRED = events('referral-received', 'referral-decided')
ENQUIRY = [*REFERRED, event('strategy-discussion'), '2025-03-04']
PROTECTION_PLAN = [*ENQUIRY, '2025-03-17', *events('section-47-enquiry-completed', 'assessment-completed',
                                                   'initial-conference-held'),
                   '2025-03-24', event('core-group-held'), '2025-04-14']
NEED_PLAN = [*REFERRED, '2025-03-24', *events('assessment-completed', 'child-in-need-plan-began'), '2025-04-14']
CARE = [*REFERRED, *events('assessment-completed', 'became-looked-after', 'looked-after-child-visited'), '2025-03-24',
        *events('initial-health-assessment-completed', 'looked-after-review-held', 'looked-after-child-visited'),
        '2025-04-14']
NEGLECTED = facts('neglect', 'significant-harm', age=9)
IN_NEED = facts('significant-welfare-concern', age=9)
SCHOOL_REFERRED = [facts('neglect', age=9, reporter='teacher'), *REFERRED, '2025-03-20']
SCHOOL_KNOWS_OF_PLAN = [facts('child-protection-plan', age=9, reporter='teacher'),
                        tick('update-social-worker', 'refer'), '2025-03-20']
DISCLOSURE = note('She said her stepdad touches her private parts at night')
NO_HARM = {'significant-harm': 'no', 'likely-significant-harm': 'no'}

PROBES = {
    # A warning about the family outlasts the task that it came with, and the strictest wins.
    'forced marriage, the day after the strategy discussion': (not_first, [facts('forced-marriage', age=15), *ENQUIRY]),
    'possible fabricated illness, during the enquiry': (not_first, [
        facts(age=5), seen('health-care/illness-does-not-fit'), *ENQUIRY]),
    'self-harm during an enquiry into honour-based abuse': (not_first, [
        facts('honour-based-abuse', age=15), *ENQUIRY, facts('self-harm')]),
    'a child at risk of forced marriage runs away': (not_first, [
        facts('forced-marriage', age=15), *PROTECTION_PLAN, facts('goes-missing')]),
    'neglect reported with domestic abuse': (not_the_abuser, [facts('neglect', 'domestic-abuse', age=5)]),
    'domestic abuse, during the assessment': (not_the_abuser, [facts('domestic-abuse', age=5), *REFERRED]),

    # Routine work that was already under way does not answer a new report.
    'a dangerous adult appears the day before a review': (today, [
        NEGLECTED, *PROTECTION_PLAN, facts('person-posing-a-risk', reporter='teacher'), '2025-04-15',
        event('review-conference-held')]),
    'grooming is reported the day before a looked-after review': (today, [
        facts(age=14), *CARE, facts('online-grooming-or-images', reporter='teacher'), '2025-04-15',
        event('looked-after-review-held')]),
    'sexual abuse is reported the day before a conference about neglect': (discussed, [
        NEGLECTED, *ENQUIRY, '2025-03-14', event('section-47-enquiry-completed'), '2025-03-17', facts('sexual-abuse'),
        '2025-03-18', event('initial-conference-held', plan='no')]),
    'a new referral is undecided at a review': (asks('referral-decision'), [
        NEGLECTED, *PROTECTION_PLAN, event('referral-received'), '2025-04-15', event('review-conference-held')]),
    'a new contact is undecided when an assessment ends': (asks('contact-decision'), [
        IN_NEED, *REFERRED, '2025-04-14', event('contact-received'), '2025-04-15', event('assessment-completed')]),
    'finishing an assessment does not find a bed': (today, [
        facts(age=16), *REFERRED, '2025-04-14', facts('homeless-at-16-or-17'), event('assessment-completed')]),
    'an unread disclosure, then a judgement about housing': (today, [
        IN_NEED, *NEED_PLAN, DISCLOSURE, '2025-04-15', judgement('section-17')]),
    'an unread disclosure, then a step down and closure': (today, [
        IN_NEED, *NEED_PLAN, DISCLOSURE, '2025-04-15', judgement('early-help'), event('case-closed')]),
    'significant harm is reported the day before a plan ends and the case closes': (today, [
        NEGLECTED, *PROTECTION_PLAN, facts('neglect', 'significant-harm', reporter='nurse'), '2025-04-15',
        *events('review-conference-held', 'child-protection-plan-ended', 'case-closed')]),

    # Confirming a note is news on the day that it is confirmed.
    'a disclosure is confirmed after closure': (today, [
        IN_NEED, *NEED_PLAN, DISCLOSURE, '2025-04-15', event('case-closed'), tick('manager-review'),
        '2025-04-22', event('note-reviewed', note='note', sexual_abuse='confirmed')]),
    'domestic abuse is confirmed after a review': (today, [
        NEGLECTED, *PROTECTION_PLAN, note('Dad punched mum in front of him'), '2025-04-15',
        event('review-conference-held'),
        '2025-04-22', event('note-reviewed', note='note', domestic_abuse='confirmed')]),

    # Another agency must tell children's social care, and cannot decide in its place.
    'a school sees an inflicted injury after its referral': (passed_on, [
        *SCHOOL_REFERRED, seen('injuries/looks-inflicted')]),
    'a school learns of domestic abuse a year after its referral': (passed_on, [
        *SCHOOL_REFERRED, event('assessment-completed'), '2026-03-10', facts('domestic-abuse')]),
    'a school closes its file without passing on new abuse': (passed_on, [
        *SCHOOL_REFERRED, facts('sexual-abuse', reporter='teacher'), '2025-03-21', event('case-closed', by='teacher')]),
    'an early help assessment is not a referral': (passed_on, [
        facts('additional-need', age=9), event('early-help-began'), '2025-03-20',
        facts('neglect', 'domestic-abuse', reporter='teacher'),
        '2025-03-21', event('assessment-completed', by='teacher')]),
    'a teacher cannot rule out sexual abuse': (passed_on, [
        facts('sexual-abuse', age=9, reporter='teacher'), '2025-03-04', event('signs-of-harm-decided', by='teacher')]),
    'a parent cannot rule out neglect': (passed_on, [
        facts('neglect', age=9, reporter='teacher'), '2025-03-04', event('signs-of-harm-decided', by='father')]),
    "a health manager is not children's social care": (passed_on, [
        facts('unexplained-injury', age=2, reporter='nurse'), '2025-03-04',
        judgement('early-help', 'health visiting team manager')]),
    'a school sees neglect of a child on a protection plan': (passed_on, [
        *SCHOOL_KNOWS_OF_PLAN, facts('neglect', reporter='teacher', **NO_HARM)]),
    'a school learns of self-harm by a child on a protection plan': (passed_on, [
        *SCHOOL_KNOWS_OF_PLAN, facts('self-harm', reporter='teacher')]),

    # Worse or different harm is not a repeat.
    'sexual exploitation after making new friends': (discussed, [
        facts(age=14), seen('exploitation/new-friends'), *CARE, facts('child-sexual-exploitation')]),
    'sexual exploitation on a plan for criminal exploitation': (discussed, [
        facts('criminal-exploitation', age=14), *PROTECTION_PLAN, facts('child-sexual-exploitation')]),
    'serious domestic abuse after arguments': (discussed, [
        NEGLECTED, seen('domestic-abuse/frequent-arguments'), *PROTECTION_PLAN,
        seen('domestic-abuse/serious-or-persistent')]),
    'a child who was neglected at home is not fed in care': (discussed, [
        facts('neglect', age=6), *CARE, seen('basic-care/not-fed')]),
    'a family is homeless a second time': (today, [
        facts('family-without-a-home', age=5), tick('ask-housing'), *NEED_PLAN, '2025-09-01',
        facts('family-without-a-home')]),

    # Having a social worker does not make a child's need less urgent.
    'a note of a bruised baby on an open case': (now, [
        facts('significant-welfare-concern', age=0), *NEED_PLAN,
        note('Bruise on the cheek of a 6 week old baby who is not yet mobile')]),
    'a note that a child is afraid to go home': (now, [
        *SCHOOL_REFERRED, note('He told me his dad hits him and he is scared to go home tonight')]),
    'a note that a child in care is still missing': (now, [
        facts(age=14), *CARE, note('She went missing last night and has not come back, nobody knows where she is')]),
    'a child on a protection plan is missing from school': (today, [
        NEGLECTED, *PROTECTION_PLAN, facts('missing-from-education', reporter='teacher')]),
    'an injured baby has not been seen in the enquiry': (today, [
        facts('non-accidental-injury', 'significant-harm', age=0), *ENQUIRY]),
    'nothing has been done 18 days into an enquiry about a child in care': (today, [
        facts(age=14), *CARE, facts('sexual-abuse'), event('strategy-discussion'), '2025-05-02']),

    # Facts add up, however they are entered.
    'the child turns out to be 12': (discussed, [facts('sexual-activity', age=14), '2025-03-04', facts(age=12)]),
    'the injured child turns out to be a baby': (asks('see-paediatrician'), [
        facts('unexplained-injury', age=1), '2025-03-04', facts(age=0)]),
    'three risks around a baby, saved one at a time': (passed_on, [
        facts(age=0), facts('domestic-abuse'), facts('substance-misuse-in-the-family'),
        facts('mental-health-problems-in-the-family'),
        facts(**NO_HARM)]),
    'care gets worse during early help': (reconsidered, [
        facts(age=5), seen('basic-care/occasional-gaps'), event('early-help-began'), '2025-04-01',
        seen('basic-care/weekly-gaps'),
        '2025-05-01', seen('health-care/often-missed'), '2025-06-02', seen('education/mostly-absent'), '2025-07-01',
        seen('unseen-child/visits-missed')]),
    'a toddler declines on a child in need plan': (reconsidered, [
        facts('significant-welfare-concern', age=1), *NEED_PLAN, seen('development/growth-falling'), '2025-05-01',
        seen('injuries/frequent-accidents'), '2025-06-02', seen('unseen-child/visits-missed')]),
    'a child in care goes missing four times in a fortnight': (reconsidered, [facts(age=14), *CARE, *(
        one for day in (15, 19, 23, 28) for one in (
            f'2025-04-{day}', *events('went-missing', 'child-found-or-returned', 'return-home-interview-held'),
            event('signs-of-harm-decided', by='social worker')))]),

    # What has been dealt with stays quiet.
    'a protection plan that is up to date': (quiet, [NEGLECTED, *PROTECTION_PLAN, event('review-conference-held')]),
    'an ordinary note on a plan': (quiet, [
        NEGLECTED, *PROTECTION_PLAN, note('A settled week, and he enjoyed football')]),
    'social care has decided on a repeat of known neglect': (quiet, [
        NEGLECTED, *PROTECTION_PLAN, facts('neglect', reporter='social-worker'),
        event('signs-of-harm-decided', by='social worker')]),
    'self-harm that was assessed weeks ago': (quiet, [facts('self-harm', age=14), *NEED_PLAN]),
}


class Hazards(unittest.TestCase):
    def test_probes(self):
        for name, (holds, history) in PROBES.items():
            with self.subTest(name):
                result = play(history)
                self.assertTrue(result.checklist)
                self.assertTrue(holds(result), [item.id for item in open_items(result)])


if __name__ == '__main__':
    unittest.main()
