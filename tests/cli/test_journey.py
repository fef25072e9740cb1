# SPDX-License-Identifier: LGPL-2.1-or-later
"""`journey`: the first screen, an area's own time limits, and a child of a council's files."""
import datetime
import json
import os
import pathlib
import unittest

from command import CommandTest

CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')
# Conferences sooner than the nation asks, and visits of which the nation says nothing.
TOWN = """
safeguard-pack: 1
id: made-up-port-2024
area: made-up-port
title: A made-up port
in-force: {from: 2024-01-01, to: 2029-12-31}
builds-on: [england]
sources:
  doc: {title: Procedures of a made-up port, published: 2024}
timescales:
  initial-conference:
    name: Initial child protection conference
    limit: 10 working days
    starts: strategy-discussion
    met-by: initial-conference-held
    holder: local-authority
    cite: {document: doc, section: "4"}
  plan-visit:
    name: Visit to a child with a plan
    limit: 10 working days
    starts: child-protection-plan-began
    met-by: child-visited
    repeats: {every: 10 working days}
    holder: local-authority
    cite: {document: doc, section: "5"}
"""


DANGER = 'Is a child in danger right now? Call 999.'
LAST_DAY = 'If a child may be at risk, do not wait. Act today.'
NO_ACTION = 'No action identified'
# When, what happened; then how soon, the headline, and of the steps what, who and the day that a rule sets.
SCREENS = (
    ('2026-12-24T11:00', [('referral-received', '2026-12-24T10:00')],
     'by', 'Decide on the referral by Tue 29 Dec 2026',
     [('Decide what happens next', 'qualified social work supervisor or manager', '2026-12-29'),
      ('See the child', 'social worker', None),
      ('Complete the assessment', "children's social care", '2027-03-02')]),
    ('2026-12-24T21:00', [('referral-received', '2026-12-22'), ('significant-harm-suspected', '2026-12-24T20:30')],
     'now', 'Hold the strategy discussion today, and begin child protection enquiries (section 47). '
     'Overdue: the decision on the referral.',
     [('how to keep the child safe', 'social worker', None),
      ('Begin the section 47 enquiries', 'social worker', None)]),
    ('2026-12-24T11:00', [('referral-received', '2026-12-22'), ('strategy-discussion', '2026-12-24T10:00')],
     'today', 'See the child today, and continue the section 47 enquiry',
     [('See the child', 'social worker', None),
      ('Hold the initial child protection conference', 'council', '2027-01-19')]),
    ('2026-12-24T11:00', [('strategy-discussion', '2026-09-18'), ('section-47-enquiry-completed', '2026-10-01'),
                          ('initial-conference-held', '2026-10-08'), ('core-group-held', '2026-10-15')],
     'by', 'Hold the review conference by Fri 8 Jan 2027',
     [('Find out what has changed', 'social worker', '2027-01-08')]),
    ('2026-12-24T11:00', [('became-looked-after', '2026-12-24T09:30')],
     'by', 'Visit the child by Thu 31 Dec 2026',
     [('Visit the child', 'social worker', '2026-12-31'),
      ('Hold the first looked-after review', 'council', '2027-01-26')]),
    ('2026-12-24T21:00', [('taken-into-police-protection', '2026-12-22T09:00')],
     'now', 'Decide tonight where the child can safely go next',
     [('section 47 (child protection) enquiry', 'duty social worker', None),
      ('emergency protection order', 'duty social worker', '2026-12-25')]),
)


def journey(*events):
    return json.dumps({'id': 'c-1', 'events': [{'type': kind, 'at': at} for kind, at in events]}).encode()


def owed(answer):
    return [(one['id'], one['due']) for one in answer['result']['next']]


class JourneyTest(CommandTest):
    def test_what_no_rule_knows_costs_one_event(self):
        child = {'id': 'c', 'events': [{'type': 'police protection', 'at': '2026-12-23'},
                                       {'type': 'seen by the neighbour', 'at': '2026-12-23'}]}
        given = json.dumps(child).encode()
        shown = self.text('journey', '--at', '2026-12-24T09:00', '-', given=given)
        self.assertIn('Police protection ends no later than Sat 26 Dec 2026', ' '.join(shown.split()))
        self.assertIn('This entry was skipped', ' '.join(shown.split()))
        status, out, _ = self.run_command('journey', '--json', '-', given=given)
        self.assertEqual((status, json.loads(out)['error']['code']), (1, 'unknown-event'))

    def test_a_sign_without_a_day_counts_from_today(self):
        child = {'id': 'c', 'events': [{'type': 'abuse'}, {'type': 'referral'}]}
        for extra in ((), ('--json',)):
            shown = self.text('journey', *extra, '--at', '2026-12-24T09:00', '-', given=json.dumps(child).encode())
            self.assertIn("Tell children's social care today", shown)
            self.assertIn('events[1]: the event has no date', shown)

    def test_a_sign_of_a_contact_is_one_on_the_way(self):
        """What asks for harm in a contact does so on a child's way, under the same name."""
        asked = self.answer('assess', '-', given=b'{"present": ["signs-of-harm"]}')['questions']
        signs = {question['fact'] for question in asked if question.get('narrows') == 'signs-of-harm'}
        self.assertGreater(len(signs), 15)
        for sign in signs - {'child-seriously-harmed', 'abuse-or-neglect-known-or-suspected'}:
            with self.subTest(sign=sign):
                child = {'id': 'c', 'events': [{'type': 'referral-received', 'at': '2026-12-01'},
                                               {'type': sign, 'at': '2026-12-20'}]}
                answer = self.answer('journey', '--at', '2026-12-24T09:00', '-', given=json.dumps(child).encode())
                self.assertIn('harm-comes-first', [finding['code'] for finding in answer['findings']])

    def test_an_overdose_that_a_hospital_has_seen(self):
        events = [('overdose', '2026-12-20'), ('seen-at-hospital', '2026-12-21')]
        for happened, code in ((events[:1], 'immediate-danger'), (events, 'harm-comes-first')):
            answer = self.answer('journey', '--at', '2026-12-24T09:00', '-', given=journey(*happened))
            self.assertEqual(answer['findings'][0]['code'], code)

    def test_danger_comes_first(self):
        out = self.text('journey', '--at', '2026-01-07', '-',
                        given=journey(('Referral', '2026-01-05'), ('neglect', '2026-01-06'),
                                      ('immediate danger', '2026-01-07')))
        said = ' '.join(out.split())
        self.assertTrue(said.startswith('!!! IMMEDIATE DANGER'), out)
        self.assertIn('Call 999', said.split(' who ')[0])

    def test_danger_alone_is_printed_and_drawn(self):
        out = self.text('journey', '--at', '2026-01-07', '--svg', 'danger.svg', '-',
                        given=journey(('immediate danger', '2026-01-07')))
        self.assertTrue(out.startswith('!!! IMMEDIATE DANGER'), out)
        self.assertNotIn(NO_ACTION, out)
        self.assertIn('Call 999 now', (self.folder / 'danger.svg').read_text())

    def test_what_has_no_limit_is_done_now(self):
        out = self.text('journey', '--at', '2026-01-07', '-',
                        given=journey(('Referral', '2026-01-05'), ('harm suspected', '2026-01-06')))
        self.assertTrue(out.startswith('Hold the strategy discussion today'), out)

    def test_a_conference_that_may_not_have_been_required_is_asked_about(self):
        enquired = journey(('strategy discussion', '2026-09-03'), ('section-47-enquiry-completed', '2026-09-16'),
                           ('closed', '2026-10-10'))
        out = ' '.join(self.text('journey', '--at', '2026-10-12', '-', given=enquired).split())
        self.assertIn('if the enquiry found that the child is at risk, a conference was due by Thu 24 Sep 2026', out)
        self.assertNotIn('not done', out)
        self.assertNotIn(NO_ACTION, out)

    def test_a_child_who_moves_gets_no_false_comfort(self):
        moved_in = self.text('journey', '--at', '2026-02-03', '-',
                             given=journey(('Moved in from another area', '2026-02-02')))
        self.assertNotIn(NO_ACTION, moved_in)
        self.assertIn('whether it has transferred here and a conference has been held', ' '.join(moved_in.split()))
        moved_out = self.text('journey', '--at', '2026-02-03', '-',
                              given=journey(('cp plan', '2026-01-12'), ('moved out', '2026-02-02')))
        self.assertNotIn(NO_ACTION, moved_out)
        self.assertIn('Ask whether it has taken over', ' '.join(moved_out.split()))

    def test_danger_dated_after_today_is_there_now(self):
        later = f'{datetime.date.today().year + 1}-12-30'
        for event, expected in (('immediate-danger', 'Call 999 now'), ('overdose', 'Ask for an ambulance'),
                                ('police protection', "Tell children's social care today")):
            with self.subTest(event=event):
                said = self.text('journey', '-', given=journey((event, later)))
                self.assertIn(expected, said)
                self.assertIn('Check the year', ' '.join(said.split()))
        # Of a day in the past, what happened since is no danger.
        told = self.text('journey', '--at', '2020-01-08', '-', given=journey(('immediate-danger', '2020-03-02')))
        self.assertNotIn('Call 999 now', told)

    def test_protection_is_no_task(self):
        """It ends; enquiries are what is owed, and where the child goes next is what has to be decided."""
        protected = journey(('police protection', '2026-12-24T02:00'))
        said = ' '.join(self.text('journey', '--at', '2026-12-24T09:00', '-', given=protected).split())
        self.assertIn('enquiry, if it has not started. (duty social worker; now)', said)
        self.assertIn('ends no later than Sun 27 Dec 2026 02:00.', said)
        answer = self.answer('journey', '--at', '2026-12-24T09:00', '-', given=protected)
        self.assertEqual(owed(answer), [('enquiries-in-protection', None)])
        self.assertEqual(answer['result']['protection'],
                         {'name': 'Police protection', 'from': '2026-12-24', 'ended': None, 'whereabouts_known': True,
                          'ends_at_latest': '2026-12-27T02:00:00+00:00'})
        over = ' '.join(self.text('journey', '--at', '2026-12-28', '-', given=protected).split())
        self.assertTrue(over.startswith('Find out now where the child is'), over)
        self.assertIn('enquiry, if it has not started. (duty social worker; now)', over)
        self.assertNotIn('No open case', over)

    def test_an_order_ends_on_the_day_written_in_it(self):
        def ends(**order):
            events = [{'type': 'EPO granted', 'at': '2026-12-22', **order}]
            answer = self.answer('journey', '--at', '2026-12-23', '-',
                                 given=json.dumps({'id': 'c-1', 'events': events}).encode())
            return answer['result']['protection']['ends_at_latest']

        self.assertEqual(ends(), '2026-12-29')
        self.assertEqual(ends(until='2026-12-24'), '2026-12-24')
        # A day that no court can have meant, or that is none, is a slip.
        for slip in ('2027-12-24', '2026-12-21', 'soon'):
            self.assertEqual(ends(until=slip), '2026-12-29', slip)

    def test_a_sign_comes_before_what_has_days_left(self):
        out = self.text('journey', '--at', '2026-12-24T09:00', '--explain', '-',
                        given=journey(('cp plan', '2026-11-02'), ('abuse', '2026-12-22'), ('assessment', '2026-12-23')))
        said = ' '.join(out.split())
        self.assertTrue(said.startswith('Make sure the child is safe, then hold a strategy discussion'), said)
        self.assertIn('conference. (social worker; by Tue 2 Feb 2027)', said)

    def summary(self, at, *events):
        return self.answer('journey', '--at', at, '-', given=journey(*events))['summary']

    def test_the_first_screen(self):
        """How soon, what, by whom and by which day: a day only where a rule sets one."""
        for at, events, urgency, headline, steps in SCREENS:
            with self.subTest(headline=headline):
                summary = self.summary(at, *events)
                self.assertEqual((summary['danger'], summary['urgency']), (False, urgency))
                self.assertEqual(summary['headline'], headline)
                self.assertLess(len(summary['short']), 50)
                self.assertNotIn('\u2026', summary['short'])
                told = [(step['do'], step['who'], step['due']) for step in summary['steps']]
                for act, who, due in steps:
                    self.assertTrue([one for one in told if act in one[0] and who in one[1] and one[2] == due],
                                    (act, who, due, told))
                self.assertTrue(all(step['by'] for step in summary['steps']
                                    if step['urgency'] in ('now', 'today', 'by')), summary['steps'])
                self.assertTrue(summary['family'])
                self.assertRegex(summary['why'], r'\((Working Together|Children Act 1989|Care Planning)')
                notice = DANGER if urgency != 'by' and 'where the child' not in headline else LAST_DAY
                self.assertEqual(any(notice in one for one in summary['notices']), 'where the child' not in headline)

    def test_a_child_is_safe_until_somebody_decides(self):
        received = ('referral-received', '2026-12-24T16:00')
        summary = self.summary('2026-12-24T21:00', received)
        self.assertIn('Is the child safe until Tue 29 Dec 2026?', ' '.join(summary['notices']))
        self.assertIn('emergency duty team', ' '.join(summary['notices']))
        said = ' '.join(self.text('journey', '--at', '2026-12-24T21:00', '-', given=journey(received)).split())
        self.assertIn('Is the child safe until Tue 29 Dec 2026? If not, or if you are not sure, call now:', said)
        decided = ('referral-decided', '2026-12-24T17:00')
        self.assertNotIn('safe until', ' '.join(self.summary('2026-12-24T21:00', received, decided)['notices']))

    def test_a_sign_that_is_reason_by_itself(self):
        """Nobody has to ask first, and an open case has children's social care."""
        case = (('referral-received', '2026-12-01'), ('referral-decided', '2026-12-02'))
        for sign in ('sexual-abuse', 'child-told', 'fgm', 'unexplained-injury', 'exploitation', 'suicidal'):
            with self.subTest(sign=sign):
                # A lesser sign that was known before does not hide it.
                events = (*case, ('neglect', '2026-12-20'), (sign, '2026-12-24'))
                said = ' '.join(self.text('journey', '--at', '2026-12-24T11:00', '-', given=journey(*events)).split())
                summary = self.summary('2026-12-24T11:00', *events)
                response = 'needs a strategy discussion' if sign == 'suicidal' else 'how to keep the child safe'
                self.assertIn(response, said)
                self.assertEqual(summary['urgency'], 'now')
                self.assertIn(response, ' '.join(step['do'] for step in summary['steps']))
                self.assertEqual('medical help now' in said, sign == 'suicidal')
                self.assertEqual('medical help now' in summary['headline'], sign == 'suicidal')
        weighed = self.summary('2026-12-24T11:00', *case, ('neglect', '2026-12-20'))
        self.assertEqual((weighed['urgency'], weighed['steps'][0]['by']), ('today', 'today'))

    def test_danger_is_the_first_screen(self):
        summary = self.summary('2026-12-24T11:00', ('referral', '2026-12-23'), ('immediate danger', '2026-12-24'))
        self.assertEqual((summary['danger'], summary['urgency']), (True, 'now'))
        self.assertEqual((summary['action'], summary['emergency_service']), ('emergency', None))
        self.assertEqual(summary['headline'], 'Call 999 now')
        swallowed = self.summary('2026-12-24T11:00', ('referral', '2026-12-23'), ('overdose', '2026-12-24'))
        self.assertIn('Ask for an ambulance, even if the child feels well', swallowed['headline'])

    def test_what_a_sign_brings_with_it(self):
        summary = self.summary('2026-12-24T11:00', ('referral', '2026-12-23'), ('fgm-found', '2026-12-24'))
        self.assertEqual(summary['headline'], 'Make sure the child is safe, then hold a strategy discussion')
        self.assertIn('Report the FGM to the police yourself, on 101.', [step['do'] for step in summary['steps']])

    def test_what_is_late_is_done_today(self):
        summary = self.summary('2026-12-24T11:00', ('referral', '2026-10-12'), ('referral-decided', '2026-10-13'))
        self.assertEqual(summary['urgency'], 'today')
        self.assertEqual(summary['headline'],
                         'See the child today, then complete the assessment (overdue since Mon 14 Dec 2026)')
        self.assertEqual([step['due'] for step in summary['steps']], ['2026-12-14', None, None])

    def test_two_councils_share_an_enquiry(self):
        out = self.text('journey', '--at', '2026-12-24T09:00', '-',
                        given=journey(('strategy discussion', '2026-12-10'), ('moved away', '2026-12-14')))
        said = ' '.join(out.split())
        self.assertIn('do Agree with the other council today, in writing, who will see the child', said)
        self.assertIn('Section 47 enquiry since Thu 10 Dec 2026', said)

    def test_a_referral_from_before_the_files_is_asked_about(self):
        """A census has no place for what came of it then; an empty cell in its own row says nothing did."""
        self.file('census.xml', '<Message><ReferenceDate>2026-03-31</ReferenceDate><Child><LAchildID>A-1</LAchildID>'
                                '<CINdetails><CINreferralDate>2025-03-20</CINreferralDate></CINdetails></Child>'
                                '</Message>')
        self.file('own.csv', 'Child ID,Referral date,Assessment start,Assessment completed\n'
                             'A-1,2025-03-20,,\nA-2,2025-04-02,2025-04-03,2025-05-01\n')
        for name, expected in (('census.xml', [('assessment', '2025-05-28')]), ('own.csv', [])):
            answer = self.answer('journey', name, '--child', 'A-1', '--at', '2026-03-31')
            self.assertEqual([(one['id'], one['due']) for one in answer['result']['unknown']], expected, name)
        shown = self.text('journey', 'own.csv', '--child', 'A-1', '--at', '2026-03-31')
        self.assertIn('overdue since Wed 28 May 2025', ' '.join(shown.split()))

    def test_an_area_has_its_own_limits(self):
        self.file('town.yaml', TOWN)
        town = ('--packs', 'town.yaml', '--policy', 'made-up-port')
        discussed = journey(('referral', '2026-01-05'), ('strategy discussion', '2026-01-08'))
        self.assertIn(('initial-conference', '2026-01-29'),
                      owed(self.answer('journey', '--at', '2026-01-12', '-', given=discussed)))
        self.assertIn(('initial-conference', '2026-01-22'),
                      owed(self.answer('journey', *town, '--at', '2026-01-12', '-', given=discussed)))
        # Ten working days from 12 January, 23 January and 9 February; the second visit was a working day late.
        visited = journey(('cp plan', '2026-01-12'), ('child-visited', '2026-01-23'), ('child-visited', '2026-02-09'))
        answer = self.answer('journey', *town, '--at', '2026-02-10', '-', given=visited)
        self.assertEqual(owed(answer), [('plan-visit', '2026-02-23'), ('first-review-conference', '2026-04-12')])
        self.assertEqual([(late['due'], late['done'], late['days_late']) for late in answer['result']['late']],
                         [('2026-02-06', '2026-02-09', 3)])

    def test_a_day_that_cannot_be_is_told_with_its_place(self):
        out = self.text('journey', '--at', '2026-01-12', '-',
                        given=b'{"id": "c-1", "events": [\n{"type": "referral", "at": "2026-01-05"},\n'
                              b'{"type": "assessment", "at": "2026-02-30"}]}')
        self.assertIn('Line 3, events[1].at', out)
        self.assertIn('Complete the assessment. (children\'s social care; by Mon 9 Mar 2026)', ' '.join(out.split()))

    def test_a_child_of_the_census(self):
        out = self.text('journey', str(CENSUS), '--child', 'C-07')
        self.assertIn('C-07: Child protection plan since Mon 6 Nov 2023', out)
        self.assertIn('Hold the review conference today (overdue since Tue 6 Feb 2024)', out)
        self.assert_refused(('journey', str(CENSUS), '--child', 'nobody'), 'unknown-person', 'has that ID')


if __name__ == '__main__':
    unittest.main()
