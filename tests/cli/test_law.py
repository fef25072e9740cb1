# SPDX-License-Identifier: LGPL-2.1-or-later
"""Sections 45 and 47 of the Children Act 1989, and sections 2 and 3 of the 2026 Act."""
import json
import unittest

from command import CommandTest

# The date of the order, its eighth day, and the noon until which the court may let it run.
ORDERS = (
    ('2026-12-20', '2026-12-27', '2026-12-29T12:00:00+00:00'),  # a Sunday, then a bank holiday
    ('2026-12-18', '2026-12-25', '2026-12-29T12:00:00+00:00'),  # Saturday 26 December is a bank holiday
    ('2026-12-19', '2026-12-26', '2026-12-29T12:00:00+00:00'),
    ('2021-12-25', '2022-01-01', None),  # the 1971 Act does not list 1 January, and Monday was appointed instead
    ('2026-12-25', '2027-01-01', '2027-01-02T12:00:00+00:00'),
    ('2027-03-19', '2027-03-26', '2027-03-27T12:00:00+00:00'),  # Good Friday
    ('2027-03-21', '2027-03-28', '2027-03-30T12:00:00+01:00'),  # Easter Day, when the clocks change
    ('2026-08-24', '2026-08-31', '2026-09-01T12:00:00+01:00'),
    ('2021-12-18', '2021-12-25', '2021-12-29T12:00:00+00:00'),  # Christmas Day on a Saturday
    ('2012-06-10', '2012-06-17', '2012-06-18T12:00:00+01:00'),
    ('2026-11-07', '2026-11-14', None),  # a Saturday is not a public holiday
    ('2026-11-04', '2026-11-11', None),
)
REFUSED = (
    'section 47 enquiry under way and parents refuse to let the social worker see the child',
    "S47 started yesterday. Mum won't let us in.",
    'Child protection enquiry: father denied the social worker access to the boy',
    'access refused during s.47 visit',
    'Joint s47 visit with police, family would not say where the baby is',
    'During the section 47 investigation the stepfather is withholding her whereabouts',
    'Parents are not allowing anyone to speak to the children. Section 47 is open.',
    'We were turned away at the door on the section 47 visit',
    'section 47: dad stopped the social worker from seeing her',
    'Mother refused to open the door for the child protection investigation',
    'section 47 enquiry, grandmother is hiding the child',
    'S47 enquiry.\nParents won’t let\nthe police see him',
    'During the s47 the family moved the child and refuse to say where',
    's47 parents refuse to let health visitor see the child',
    'CP enquiry, the worker was not allowed in',
    'section 47: parents will not allow the baby to be seen',
    'we are doing a section 47 and have been turned away at the door three times',
    "s47 enquiry: we've been turned away twice",
    's47 visit: no answer at first, then access refused',
    's47 last year, closed. New s47 today and mum refused entry',
    's47 closed in May but reopened today. Access refused',
    's47 visit ended when dad refused entry',
    's47 ended because dad refused entry',
    's47: mum refused entry to the gas engineer and the social worker',
    's47: at no point was access denied last week, but today they refused entry',
    's47: the social worker was refused access',
)
NOT_REFUSED = (
    'section 47 enquiry under way and the parents let the social worker see the child',
    'section 47 enquiry, access was not refused',
    "Mum won't let him see his friends after school",
    'Parents refused early help',
    "Section 47 is open. Mum won't let him see his friends after school",
    'section 47 enquiry, parents have not refused access',
    'Lives at number 47. Dad was refused entry to the pub.',
    "Dad says he's 47. He was refused entry to the pub.",
    'Section 47 enquiry. The teacher does not know where the bruise came from.',
    's47 enquiry: no access refused',
    'S47: at no point was access denied',
    's47: we have never been turned away at the door',
    's47 last year, closed. Mum refused entry to the gas engineer',
    's47 is open. Mum refused entry to the gas engineer',
    's47 ended. Dad was refused access to the children by the court',
    's47 is open. Dad was refused access to the children by the court',
    'The section 47 enquiry has been closed. Mum refused entry',
)
TEAM = (
    {'person': 'a', 'agency': 'local-authority', 'role': 'team-social-worker'},
    {'person': 'b', 'agency': 'school', 'role': 'team-education-member'},
    {'person': 'c', 'agency': 'health'},
    {'person': 'd', 'agency': 'police', 'role': 'team-police-member'},
)
# An area with a current pack, one whose pack has expired, and one with none.
AREAS = ('kent', 'stockport', 'rutland')


def encode(record):
    return json.dumps(record).encode()


class ProtectionOrder(CommandTest):
    def journey(self, at, *later, **order):
        events = [{'type': 'emergency-protection-order-made', 'at': '2026-12-20', **order}, *later]
        return self.answer('journey', '--at', at, '-', given=encode({'id': 'c-1', 'events': events}))

    def test_later_end(self):
        for made, due, later in ORDERS:
            with self.subTest(made):
                answer = self.answer('due', 'epo', made)
                for result in (answer['result'], answer['clocks'][0]):
                    self.assertEqual((result['due'], result.get('may_run_until')), (due, later))
                self.assertEqual('clock-may-run-on' in [one['code'] for one in answer['findings']], later is not None)

    def test_a_timescale_from_an_act_is_law(self):
        for timescale in ('epo', 'police-protection'):
            for at in ('2026-12-19', '2027-02-01'):
                summary = self.answer('due', timescale, '2026-12-18T10:00', '--at', at)['summary']
                self.assertEqual(summary['basis'], 'law')

    def test_the_position_at_a_time_does_not_depend_on_today(self):
        asked = {'safeguard-request': 1, 'verb': 'due', 'clock': 'epo', 'from': '2026-12-20', 'on': '2026-12-20',
                 'at': '2026-12-29T12:01', 'lapsed': True}
        requests = b'\n'.join(encode(asked | {'today': today}) for today in ('2026-12-29', '2027-06-15', '2031-03-01'))
        first, *later = map(json.loads, self.text('serve', given=requests).splitlines())
        self.assertEqual(first['summary']['urgency'], 'now')
        self.assertEqual(later, [first, first])

    def test_extension_does_not_run_on(self):
        result = self.answer('due', 'epo-extension', '2026-12-20')['result']
        self.assertEqual((result['due'], result.get('may_run_until')), ('2026-12-27', None))

    def test_not_ended_while_it_may_be_in_force(self):
        for at, state in (('2026-12-27T23:00', 'running'), ('2026-12-28T00:30', 'undecided'),
                          ('2026-12-29T11:59', 'undecided'), ('2026-12-29T12:01', 'expired')):
            with self.subTest(at):
                answer = self.answer('due', 'epo', '2026-12-20', '--at', at)
                self.assertEqual((answer['clocks'][0]['state'], answer['summary']['urgency']), (state, 'now'))
                protection = self.journey(at)['result']['protection']
                self.assertEqual((protection['ends_at_latest'], protection['may_run_until']), ORDERS[0][1:])
                self.assertEqual(protection['ended'], ORDERS[0][2] if state == 'expired' else None)

    def test_date_written_in_the_order_is_final(self):
        protection = self.journey('2026-12-28T10:00', until='2026-12-27')['result']['protection']
        self.assertEqual((protection['ended'], protection.get('may_run_until')), ('2026-12-27', None))

    def test_recorded_end_after_the_holiday(self):
        answer = self.journey('2026-12-30T10:00', {'type': 'emergency-protection-order-ended', 'at': '2026-12-28'})
        self.assertEqual(answer['result']['protection']['ended'], '2026-12-28')


class Enquiry(CommandTest):
    def steps(self, *arguments, given=b''):
        summary = self.answer('assess', '--at', '2026-12-24T11:00', *arguments, given=given)['summary']
        return summary['urgency'], {step['who'] for step in summary['steps']}

    def test_refused_access_leads_to_court(self):
        for area in AREAS:
            for present in (['access-refused'], ['access-refused', 'suicidal'], ['access-refused', 'child-told']):
                with self.subTest(area=area, present=present):
                    urgency, who = self.steps('--model', '--policy', area, '-', given=encode({'present': present}))
                    self.assertEqual(urgency, 'now')
                    self.assertIn('the council, with its lawyers', who)

    def test_notes(self):
        for note in REFUSED + NOT_REFUSED:
            with self.subTest(note):
                self.assertEqual('the council, with its lawyers' in self.steps(note)[1], note in REFUSED)

    def test_home_council_is_consulted_only_in_an_enquiry(self):
        for fact, consulted in (('likely-significant-harm', True), ('additional-need', False)):
            _, who = self.steps('-', given=encode({'present': [fact, 'lives-in-another-area']}))
            self.assertEqual('the council where the child is now' in who, consulted)
        for person, consulted in (('She', True), ('Her uncle', False)):
            _, who = self.steps(f'Girl taken into police protection. {person} lives in another borough.')
            self.assertEqual('the council where the child is now' in who, consulted)


class WellbeingAct(CommandTest):
    def meeting(self, area, present):
        record = {'body': 'child-protection-team', 'at': '2027-04-01T10:00', 'present': present}
        return self.answer('meeting', '--model', '--policy', area, '-', given=encode(record))

    def test_start_dates(self):
        for day, added in (('2027-01-30', []), ('2027-01-31', ['england-2027-education']),
                           ('2027-03-31', ['england-2027-education']),
                           ('2027-04-01', ['england-2027-education', 'england-2027-teams'])):
            layers = self.answer('due', 'rapid-review', day, '--no-model')['policy']['layers']
            self.assertEqual(layers[layers.index('england-2026') + 1:], added)

    def test_team_is_a_body_from_april(self):
        for area in AREAS:
            with self.subTest(area):
                asked = ('who', '--model', '--policy', area, '--on')
                team = self.answer(*asked, '2027-04-01', 'MACPT')['who']
                self.assertEqual([seat['agency'] for seat in team['seats']],
                                 ['local-authority', None, 'health', 'police'])
                # It has members from all three partners, but does not take their decisions.
                self.assertEqual((team['decides'], team['owes']), ([], []))
                self.assertNotIn('team-police-member', json.dumps(self.answer(*asked, '2027-03-31', 'police')))

    def test_meeting_needs_all_four(self):
        for area in AREAS:
            self.assertEqual(self.meeting(area, TEAM)['result']['quorate'], 'yes')
        for absent in TEAM:
            answer = self.meeting('kent', [one for one in TEAM if one is not absent])
            self.assertEqual(answer['result']['quorate'], 'undecided')

    def test_news_gives_notice(self):
        for area in (('kent',), ('rutland',)):
            asked = ('policy', 'news', '--since', '2026.12.26', '--on', '2026-12-27', *area)
            starts = {one['about']: one['from'] for one in self.answer(*asked)['changes'] if one['topic'] == 'editions'}
            self.assertEqual((starts['england-2027-education'], starts['england-2027-teams']),
                             ('2027-01-31', '2027-04-01'))
            self.assertEqual(self.text(*asked, columns=100).count('New law'), 2)


if __name__ == '__main__':
    unittest.main()
