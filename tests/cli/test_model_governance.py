# SPDX-License-Identifier: LGPL-2.1-or-later
"""Meetings, votes, risks and attendance under the model arrangements."""
import itertools
import json
import re
import unittest

from command import CommandTest

DAY = '2026-12-15'
PARTNERS = ('local-authority', 'health', 'police')
OVERLAY = '''safeguard-pack: 1
id: own-rules
overlays: kingston-upon-hull
title: Our terms of reference
in-force: {from: 2026-04-01}
sources: {terms: {title: Terms of reference}}
x-cite: &cite {document: terms}
governance:
%s
'''
BOARD = '''  bodies:
    executive:
      name: the Executive Board
      %s
      cite: *cite
      quorum:
        rows:
          - {id: enough, then: quorate, cite: *cite,
             when: {members: {at-least: %s}, present: [local-authority, health, police]}}
          - {id: too-few, when: otherwise, then: not-quorate, cite: *cite}
        cite: *cite'''


def meeting(body, agencies):
    return {'body': body, 'at': DAY,
            'present': [{'person': f'p{i}', 'agency': agency} for i, agency in enumerate(agencies)]}


def vote(decision, ballots):
    return {'decision': decision, 'at': DAY, 'votes': dict(zip(PARTNERS, ballots))}


class ModelGovernanceTest(CommandTest):
    def ask(self, verb, record, *options, area='hull'):
        return self.answer(verb, '--policy', area, '--on', DAY, '--model', *options, '-',
                           given=json.dumps(record).encode())

    def reject(self, verb, record, *options):
        status, out, _ = self.run_command(verb, '--policy', 'hull', '--on', DAY, '--model', '--json', *options,
                                          '-', given=json.dumps(record).encode())
        self.assertEqual(status, 1)
        return json.loads(out)['error']

    def overlay(self, governance):
        return '--packs', self.file('own.yaml', OVERLAY % governance)

    def test_groups_without_a_quorum_get_the_models(self):
        for area, body, expected in (('stockport', 'executive', 'no'),
                                     ('stockport', 'complex-safeguarding', 'chair-decides'),
                                     ('stockport', 'cdop', 'undecided'),
                                     ('salford', 'rapid-review-panel', 'no'),
                                     ('cheshire-west-and-chester', 'exploitation', 'chair-decides'),
                                     ('hull', 'Neglect Group', 'chair-decides')):
            with self.subTest(area=area, body=body):
                answer = self.ask('meeting', meeting(body, PARTNERS[:2]), area=area)
                self.assertEqual(answer['result']['quorate'], expected)

    def test_an_expired_group_keeps_its_members(self):
        then = self.answer('meeting', '--policy', 'stockport', '-', given=json.dumps(
            dict(meeting('executive', ()), at='2019-10-15')).encode())
        now = self.ask('meeting', meeting('executive', ()), area='stockport')
        self.assertEqual(now['result']['absent'], then['result']['absent'])

    def test_a_suggestion_is_never_a_breach(self):
        record = meeting('executive', PARTNERS[:2])
        record['present'] += [{'person': 'a', 'as': 'substitute', 'for': 'police-delegate', 'authority': False},
                              {'person': 'b', 'as': 'substitute'}]
        findings = {each['code']: each['severity'] for each in self.ask('meeting', record)['findings']}
        for code in ('suggested-quorum-not-met', 'substitute-without-authority', 'substitute-for-nobody'):
            self.assertEqual(findings[code], 'advice')

    def test_fractions_round_up(self):
        for fraction, size, needed in (('half', 9, 5), ('half', 8, 4), ('more-than-half', 8, 5),
                                       ('more-than-half', 9, 5), ('a-third', 10, 4), ('a-third', 12, 4),
                                       ('two-thirds', 10, 7), ('two-thirds', 9, 6)):
            overlay = self.overlay(BOARD % (f'size: {size}', fraction))
            for present, expected in ((needed, 'yes'), (needed - 1, 'no')):
                with self.subTest(fraction=fraction, size=size, present=present):
                    agencies = itertools.islice(itertools.cycle(PARTNERS), present)
                    answer = self.ask('meeting', meeting('executive', agencies), *overlay)
                    self.assertEqual((answer['result']['quorate'], answer['summary']['basis']),
                                     (expected, 'local'))

    def test_the_summary_says_what_was_missing(self):
        summary = self.ask('meeting', meeting('executive', PARTNERS[:2] * 2),
                           *self.overlay(BOARD % ('size: 9', 'half')))['summary']
        self.assertEqual(summary['headline'], 'The Executive Board was not quorate on Tue 15 Dec 2026. '
                                              'The police did not attend, and only 4 members were present.')
        self.assertEqual([step['do'] for step in summary['steps']], ['Confirm its decisions at a quorate meeting.'])
        self.assertEqual(summary['rule'],
                         "Kingston upon Hull's own rule: half of the members (5 of 9) and all 3 partners.")

    def test_a_fraction_needs_a_size(self):
        error = self.reject('meeting', meeting('executive', PARTNERS), *self.overlay(BOARD % ('', 'half')))
        self.assertEqual(error['code'], 'missing-key')

    def test_a_group_can_be_switched_off(self):
        overlay = self.overlay('  bodies: {lead-partners-group: {off: we have no such group}}')
        self.assertEqual(self.ask('meeting', meeting('executive', PARTNERS), *overlay)['result']['quorate'], 'yes')

    def test_the_minority_disagreed(self):
        for ballots, outcome, dissent in ((('yes', 'yes', 'no'), 'referred', ['police']),
                                          (('yes', 'no', 'no'), 'referred', ['local-authority']),
                                          (('yes', 'yes', 'abstain'), 'referred', []),
                                          (('yes', 'yes', 'yes'), 'carried', []),
                                          (('no', 'no', 'no'), 'not-carried', [])):
            with self.subTest(ballots=ballots):
                result = self.ask('vote', vote('Buy a new website', ballots))['result']
                self.assertEqual((result['decision'], result['outcome'], result['dissent']),
                                 ('decision', outcome, dissent))

    def test_findings_say_that_the_general_rule_was_used(self):
        for verb, record, codes in (
                ('meeting', meeting('Neglect Group', PARTNERS), {'quorate', 'group-not-listed'}),
                ('vote', vote('Buy a new website', ('yes', 'yes', 'no')),
                 {'vote-referred', 'decision-not-listed', 'council-decides-notifying'})):
            self.assertLessEqual(codes, {finding['code'] for finding in self.ask(verb, record)['findings']})

    def test_a_local_vote_does_not_change(self):
        for ballots, outcome in ((('no', 'yes', 'yes'), 'carried'), (('no', 'yes', 'no'), 'undecided')):
            answer = self.ask('vote', vote('notify-serious-incident', ballots), area='cheshire-west-and-chester')
            self.assertEqual((answer['result']['outcome'], answer['summary']['basis']), (outcome, 'expired'))

    def test_a_likely_typo_is_rejected(self):
        for verb, record, meant in (('meeting', meeting('exectuive', PARTNERS), 'executive'),
                                    ('vote', vote('aprove-budget', ('yes',) * 3), 'approve-budget'),
                                    ('vote', vote('do not notify', ('yes',) * 3), 'notify-serious-incident')):
            with self.subTest(meant=meant):
                self.assertEqual(self.reject(verb, record)['nearest'], meant)

    def codes(self, answer):
        return {finding['code'] for finding in answer['findings']}

    def test_other_names_for_a_group_are_accepted(self):
        for area, name, body in (('hull', 'ICPC', 'child-protection-conference'),
                                 ('hull', 'initial child protection conference', 'child-protection-conference'),
                                 ('hull', 'Delegated Safeguarding Partners', 'executive'),
                                 ('stockport', 'Executive Board', 'executive')):
            with self.subTest(name=name):
                answer = self.ask('meeting', meeting(name, PARTNERS[1:]), area=area)
                self.assertEqual((answer['result']['body'], answer['result']['quorate']), (body, 'no'))
                self.assertIn('group-name-matched', self.codes(answer))

    def test_only_a_subgroup_gets_the_subgroup_quorum(self):
        for name in ('strategy discussion', 'core group', 'Child in need meeting', 'CDOP', 'board'):
            with self.subTest(name=name):
                self.assertEqual(self.reject('meeting', meeting(name, PARTNERS[1:]))['code'], 'unknown-body')

    def test_other_names_for_a_vote_are_accepted(self):
        for name, decision in (('tell the national panel', 'notify-serious-incident'),
                               ('report death to ofsted', 'notify-serious-incident'),
                               ('SIN', 'notify-serious-incident'), ('budget', 'approve-budget')):
            with self.subTest(name=name):
                answer = self.ask('vote', vote(name, ('yes', 'yes', 'no')))
                self.assertEqual(answer['result']['decision'], decision)
                self.assertIn('decision-name-matched', self.codes(answer))

    def test_a_split_vote_to_notify_is_referred(self):
        for ballots, outcome in ((('no', 'yes', 'no'), 'referred'), (('absent', 'yes', 'yes'), 'referred'),
                                 (('yes', 'no', 'no'), 'carried'), (('no', 'no', 'no'), 'not-carried')):
            with self.subTest(ballots=ballots):
                answer = self.ask('vote', vote('notify-serious-incident', ballots))
                self.assertEqual((answer['result']['outcome'], answer['summary']['basis']), (outcome, 'law'))

    def test_a_local_vote_to_notify_has_a_due_date(self):
        answer = self.ask('vote', vote('notify', ('no', 'yes', 'yes')), area='cheshire-west-and-chester')
        self.assertEqual([step['due'] for step in answer['summary']['steps']], ['2026-12-22'])

    def test_a_group_without_an_id_is_an_error(self):
        error = self.reject('meeting', meeting('executive', PARTNERS), *self.overlay('  bodies: [{off: true}]'))
        self.assertEqual(error['code'], 'missing-key')

    def test_adopting_an_edition_does_not_adopt_the_counting_rules(self):
        overlay = OVERLAY.replace('kingston-upon-hull', 'kent') % (BOARD % ('', '2'))
        path = self.file('own.yaml', overlay + 'adopts: {edition: kent-2025, by: the executive}\n')
        record = meeting('executive', PARTNERS)
        record['present'][2]['person'] = record['present'][1]['person']
        self.assertEqual(self.ask('meeting', record, '--packs', path, area='kent')['result']['quorate'], 'undecided')

    def test_suggested_members_count_only_if_recorded(self):
        absent = self.ask('meeting', meeting('executive', PARTNERS[:2]))['result']['absent']
        self.assertEqual([seat['seat'] for seat in absent], ['police-delegate'])
        for body, seats in (('executive', ['council-delegate', 'health-delegate', 'police-delegate',
                                           'education-member']),
                            ('Neglect Group', [*PARTNERS, 'school'])):
            answer = self.ask('attendance', {'body': body, 'from': '2026-04-01', 'to': '2027-03-31',
                                             'meetings': [{'at': DAY, 'present': ['council', 'school']}]})
            self.assertEqual([seat['seat'] for seat in answer['result']['seats']], seats)

    def test_a_local_risk_rule_is_stated(self):
        summary = self.answer('risk', '--policy', 'stockport', '--on', '2019-10-15', '--score', '40')['summary']
        self.assertEqual(re.findall(r'\d+', summary['rule']), ['0', '11', '13'])

    def test_risks_follow_the_scale(self):
        def risk(**score):
            return {'id': 'r1', 'events': [{'type': 'scored', 'at': DAY, **score}]}

        for likelihood, impact, to in ((2, 5, None), (3, 4, 'executive'), (4, 5, 'lead-partners-group')):
            result = self.ask('risk', risk(likelihood=likelihood, impact=impact))['result']
            self.assertEqual((result['score'], result['to']), (likelihood * impact, to))
        for score, code in (({'score': 40}, 'out-of-range'), ({'score': 0}, 'out-of-range'),
                            ({'likelihood': 6, 'impact': 1}, 'out-of-range'), ({'impact': 2}, 'missing-key'),
                            ({'likelihood': 2, 'impact': 2, 'score': 5}, 'wrong-value')):
            with self.subTest(score=score):
                self.assertEqual(self.reject('risk', risk(**score))['code'], code)

    def test_who_marks_a_suggested_group(self):
        lines = self.text('who', '--policy', 'stockport', '--on', DAY, columns=200).splitlines()
        marked = {line.split()[0] for line in lines if '(suggested)' in line}
        self.assertEqual(marked, {'lead-partners-group', 'child-protection-conference'})

    def test_an_agency_is_credited_to_its_only_voting_member(self):
        answer = self.ask('attendance', {'body': 'executive', 'from': '2026-04-01', 'to': '2027-03-31',
                                         'meetings': [{'at': DAY, 'present': ['council', 'health']}]})
        attended = {seat['seat'] for seat in answer['result']['seats'] if seat['attended']}
        self.assertEqual(attended, {'council-delegate', 'health-delegate'})
        self.assertEqual(answer['summary']['basis'], 'model')
        self.assertNotIn('breach', [finding['severity'] for finding in answer['findings']])


if __name__ == '__main__':
    unittest.main()
