# SPDX-License-Identifier: LGPL-2.1-or-later
"""An overlay's `add` changes what it names, and keeps the other rules."""
import json
import pathlib
import re
import unittest

import safeguard
from overlay_case import DAY, OverlayCase, dispute, due_dates, record

PARTNERS = ['local-authority', 'health', 'police']
LAY_MEMBER = 'governance: {seats: {add: {lay-member: {name: the lay member, body: executive, class: lay}}}}'
HEADING = 'funding: {headings: {add: {conference: {name: Annual conference, kind: expenditure}}}}'
TEN = '{id: ten, when: {score: {is: 10}}, then: {handling: escalated, to: executive}}'
SERIOUS = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}


def meeting(area, agencies=(), body='executive'):
    return record(area, 'meeting', ('opened', {'body': body}),
                  *[('attended', {'person': f'p{n}', 'agency': agency}) for n, agency in enumerate(agencies)])


def members(area, body='executive'):
    return [member['role'] for member in json.loads(meeting(area, body=body).evaluate().to_json())['result']['members']]


def is_escalated(area, likelihood, impact):
    result = record(area, 'risk', ('raised', {'what': 'x', 'likelihood': likelihood, 'impact': impact})).evaluate(DAY)
    return any(item.act == 'escalated' and item.state == 'due' for item in result.checklist)


def balance(area, *events):
    return record(area, 'fund', ('received', {'from': 'health', 'pence': 1000}), *events).evaluate().fund.balance


def audit(area, *events):
    return record(area, 'audit', ('opened', {'under': 'section-11'}), ('return-requested', {'agencies': ['police']}),
                  *events)


def incident(area):
    return record(area, 'incident', 'authority-aware', ('facts', SERIOUS), 'notification-sent')


class Governance(OverlayCase):
    def test_a_member_joins_the_others(self):
        usual = members(self.open(''))
        self.assertEqual(len(usual), 8)
        self.assertEqual(members(self.open(LAY_MEMBER)), usual + ['lay-member'])
        self.assertEqual(members(self.open(LAY_MEMBER, adopts='')), usual + ['lay-member'])

    def test_a_member_joins_a_new_group(self):
        area = self.open('governance:\n  bodies: {add: {exploitation: {name: the Group, quorum: two partners}}}\n'
                         '  seats: {add: {police-delegate: {body: {add: [exploitation]}}}}')
        self.assertIn('police-delegate', members(area, 'exploitation'))
        self.assertEqual(len(members(area)), 8)
        self.assertEqual(meeting(area, PARTNERS[:2], 'exploitation').evaluate().meeting.quorate, 'yes')

    def test_one_member_is_switched_off(self):
        area = self.open('governance: {seats: {add: {lead-member: {"off": the lead member does not attend}}}}')
        self.assertEqual(set(members(self.open(''))) - set(members(area)), {'lead-member'})

    def test_a_further_partner_keeps_its_places(self):
        area = self.open('actors: {transport: {name: the transport police, partner: true}}\n' + LAY_MEMBER)
        self.assertLessEqual({'transport-delegate', 'lay-member', 'police-delegate'}, set(members(area)))

    def test_a_vote_keeps_its_rows(self):
        area = self.open('governance: {votes: {add: {approve-budget: {sign-off: partnership-chair}}}}')
        made = meeting(area, PARTNERS)
        made.add('vote', {'at': DAY, 'decision': 'approve-budget', **dict.fromkeys(PARTNERS, 'yes')})
        result = made.evaluate()
        self.assertEqual(result.votes[0].outcome, 'carried')
        self.assertEqual(['chair' in item.who for item in result.checklist if item.act == 'signed-off'], [True])

    def test_the_register_moves_and_risks_are_still_escalated(self):
        area = self.open('governance: {risks: {add: {register: quality-assurance}}}')
        self.assertEqual([is_escalated(area, 5, 5), is_escalated(area, 2, 5)], [True, False])

    def test_an_added_row_comes_first(self):
        area = self.open('governance: {risks: {rows: {add: [%s]}}}' % TEN)
        self.assertEqual([is_escalated(area, n, 5) for n in (1, 2, 5)], [False, True, True])

    def test_a_standard_and_a_grade(self):
        area = self.open('governance:\n  grades: {add: {exceeded: {name: Exceeded, meets: true}}}\n'
                         '  expectations: {add: {s11-prevent: {name: Prevent, set: section-11, says: Staff know it.}}}')
        made = audit(area, ('return-received', {'by': 'police', 's11-prevent': 'exceeded', 's11-training': 'not-met'}))
        self.assertEqual(len(made.evaluate().find_table('standards').rows), 9)

    def test_a_grade_that_falls_short_is_not_the_worst(self):
        area = self.open('governance: {grades: {add: {mostly-met: {name: Mostly met, meets: false}}}}')
        schema = json.dumps(audit(area).describe('return-received'))
        self.assertEqual(list(dict.fromkeys(re.findall(r'"([a-z-]*met)"', schema))),
                         ['met', 'partly-met', 'mostly-met', 'not-met'])


class Fund(OverlayCase):
    def test_a_heading(self):
        for heading in ({}, {'adopts': ''}, {'area': 'stockport', 'adopts': ''}):
            area = self.open(HEADING, **heading)
            self.assertEqual(balance(area, ('spent', {'heading': 'conference', 'pence': 300})), 700, heading)

    def test_a_contributor_and_a_reserve_need_no_heading(self):
        area = self.open('funding:\n  contributors: {add: {probation: {name: probation}}}\n'
                         '  reserves: {add: {training-reserve: {name: Training reserve, purpose: training}}}')
        self.assertEqual(balance(area, ('received', {'from': 'probation', 'pence': 50})), 1050)
        for name in ('training-reserve', 'review-reserve'):
            new_money = {'pence': 1, 'from-balance': False}
            self.assertEqual(balance(area, ('reserve-added', {'reserve': name, **new_money})),
                             balance(self.open(''), ('reserve-added', {'reserve': 'review-reserve', **new_money})))

    def test_a_changed_clause_needs_its_own_words(self):
        self.assertEqual([issue['code'] for issue in self.check('funding: {add: {host: {agency: health}}}')],
                         ['missing-key'])
        self.assertEqual(balance(self.open('funding: {add: {host: {agency: health, says: Health hosts it.}}}')), 1000)

    def test_two_overlays_both_add(self):
        packs = [self.write(HEADING), self.write(HEADING.replace('conference', 'awards'), adopts='', name='more')]
        area = safeguard.Area.open('rutland', packs=[str(path) for path in packs], now='2026-12-18')
        spent = [('spent', {'heading': name, 'pence': 1}) for name in ('conference', 'awards')]
        self.assertEqual(balance(area, *spent), 998)


class Timescales(OverlayCase):
    def test_a_step_keeps_its_date(self):
        area = self.open('timescales: {add: {rapid-review-sign-off: {holder: independent-scrutineer}}}')
        step, = [item for item in incident(area).evaluate(DAY).due if item.id == 'rapid-review-sign-off']
        self.assertEqual(str(step.due)[:10], '2026-11-30')  # 14 working days
        self.assertIn('scrutineer', step.holder)

    def test_a_national_date_cannot_be_put_back(self):
        path = self.write('timescales: {add: {rapid-review: {limit: 40 working days}}}')
        area = safeguard.Area.open('rutland', packs=[str(path)], now='2026-12-18')
        self.assertEqual(due_dates(incident(area))['rapid-review'], '2026-12-01')

    def test_a_stage_is_renamed_and_given_a_limit(self):
        area = self.open('escalation: {ladders: {between-practitioners: {stages: {add: '
                         '[{id: model-line-managers, name: Team leaders, limit: 5 working days}]}}}}')
        self.assertEqual(due_dates(dispute(area))['model-stage-1'], '2026-11-12')
        self.assertEqual(due_dates(dispute(area, 'escalated'))['model-stage-2'], '2026-11-17')
        for result in dispute(area, 'escalated').evaluate(DAY), dispute(area).evaluate('2026-11-20'):
            self.assertIn('team leaders', str(result.summary).lower())
            self.assertNotIn('line managers', str(result.summary))

    def test_a_new_process_keeps_the_other_routes(self):
        area = self.open('escalation: {ladders: {add: {about-money: {covers: money, stages: '
                         '[Finance leads: 5 working days, Directors: 10 working days]}}}}')
        self.assertEqual(due_dates(dispute(area, about='money'))['about-money-finance-leads'], '2026-11-17')
        self.assertIn('conference chair', str(dispute(area, kind='conference-decision').evaluate(DAY).summary))

    def test_a_stage_can_ask_for_a_response(self):
        area = self.open('escalation: {ladders: {between-practitioners: '
                         '[Practitioners: 1 working day, Managers: respond within 5 days, Directors: no limit]}}')

        def states(*events):
            made = dispute(area, ('responded', {'by': 'local-authority'}), 'escalated', *events)
            return [(item.state, str(item.due)[:10]) for item in made.evaluate('2026-11-20').checklist
                    if str(item.due)[:10] == '2026-11-15']

        self.assertEqual(states(), [('overdue', '2026-11-15')])
        self.assertEqual(states(('responded', {'at': '2026-11-13', 'by': 'local-authority'})), [('done', '2026-11-15')])
        self.assertEqual(states(('responded', {'at': '2026-11-13', 'by': 'school'})), [('overdue', '2026-11-15')])

    def test_an_overdue_response_is_asked_for(self):
        area = self.open('escalation: {ladders: {between-practitioners: [A: respond within 2 days, Heads: 5 days]}}')
        self.assertIn('respond today', dispute(area).evaluate('2026-11-20').summary.headline)

    def test_a_regular_duty_joins_the_suggested_ones(self):
        def duties(rules):
            return {item.id for item in record(self.open(rules), 'partnership', 'opened').evaluate(DAY).checklist}

        added = duties('timescales: {add: {strategy: {name: Review the strategy, repeats: {times: 1, per: year}, '
                       'starts: arrangements-in-force, met-by: strategy-reviewed}}}')
        self.assertEqual(added ^ duties(''), {'strategy/1'})


class Thresholds(OverlayCase):
    def test_a_topic_joins_the_models(self):
        def offered(rules):
            schema = json.dumps(self.open(rules).create('concern').describe('observed'))
            return set(re.findall(r'"([a-z-]+/[a-z0-9-]+)"', schema))

        own = '{ours: {name: Ours, indicators: {damp: {says: The home is damp, response: early-help}}}}'
        self.assertEqual(offered('thresholds: {topics: {add: %s}}' % own) ^ offered(''), {'ours/damp'})

    def test_the_models_patterns_still_apply(self):
        def is_reviewed(area):
            made = record(area, 'concern', *[('referral-sent', {'at': f'2026-0{month}-02'}) for month in (5, 7, 9)])
            return 'repeated-referrals-sent' in made.evaluate(DAY).to_json()

        own = '{visits: {name: Two failed visits, count: {of: [visit-attempted], at-least: 2}, review: true}}'
        self.assertTrue(is_reviewed(self.open('thresholds: {patterns: {add: %s}}' % own)))
        self.assertFalse(is_reviewed(self.open('thresholds: {patterns: {}}')))


class Manual(OverlayCase):
    def test_its_examples_have_no_issues(self):
        doc = pathlib.Path(__file__).resolve().parents[2] / 'doc'
        pages = ''.join((doc / name).read_text(encoding='utf-8') for name in ('model.md', 'reference/overlays.md'))
        examples = [block for block in re.findall(r'```yaml\n(.*?)```', pages, re.S)
                    if re.search('add:|reasons:|respond within', block)]
        self.assertEqual(len(examples), 7)
        for example in examples:
            self.assertEqual(self.check(example), [], example)


class Mistakes(OverlayCase):
    def test_each_is_an_error_in_the_overlay(self):
        for rules in ('governance: {seats: {add: {lay-member: {name: the lay member, body: exec}}}}',
                      'governance: {seats: {add: {lay-member: {name: the lay member, body: executive, klass: lay}}}}',
                      'governance: {seats: {add: [the lay member]}}',
                      'governance: {seats: {add: the lay member}}',
                      'governance: {grades: {add: {met: [yes]}}}',
                      'governance: {votes: {add: {approve-budget: {add: [health]}}}}',
                      'governance: {votes: {add: {approve-budgt: {sign-off: partnership-chair}}}}',
                      'funding: {add: [conference]}',
                      'governance: {procedures: {training: {acts: {add: {booked: {name: Booked}}}}}}',
                      'escalation: {ladders: {between-practitioners: {stages: {add: '
                      '[{id: model-line-managers, limit: respond within 5 days}]}}}}',
                      'escalation: {ladders: {add: {between-practitioners: [A: 1 day, B: 2 days]}}}',
                      'escalation: {ladders: {between-practitioners: {stages: {add: [Mediation: 2 days]}}}}',
                      'escalation: {ladders: {between-practitioners: {stages: {add: [{id: managers, name: A}]}}}}'):
            for adopts in ({}, {'adopts': ''}):
                errors = [issue['source'] for issue in self.check(rules, **adopts) if issue['severity'] == 'error']
                self.assertEqual(errors[:1], ['ours.yaml'], (rules, adopts))

    def test_a_mistyped_id_is_a_warning(self):
        found, = self.check('governance: {expectations: {add: {s11-trainng: {name: Training}}}}')
        self.assertEqual(found['nearest'], 's11-training')

    def test_a_rule_can_still_be_called_add(self):
        area = self.open('governance: {bodies: {add: {name: the ADD group, quorum: two partners}}}')
        self.assertEqual(meeting(area, PARTNERS[:2], 'add').evaluate().meeting.quorate, 'yes')


if __name__ == '__main__':
    unittest.main()
