# SPDX-License-Identifier: LGPL-2.1-or-later
"""The check says when an overlay does more, or less, than it seems to."""
import pathlib
import re
import textwrap
import unittest

import safeguard
from overlay_case import DAY, DOOR, OverlayCase, record

STAGES = '[Practitioners: 1 working day, Managers: 5 working days]'
# Each has the place of the warning, and a rule that it must name.
LOSSES = {
    'governance: {seats: {lay-member: {name: the lay member, body: executive, class: lay}}}':
        ('governance.seats', 'police-delegate'),
    'governance: {seats: {education-member: {name: the head, body: executive, agency: school, class: core}}}':
        ('governance.seats', 'quality-assurance'),
    'governance: {seats: {add: {designated-professional: {body: quality-assurance}}}}':
        ('governance.seats', 'rapid-review-panel'),
    'timescales: {strategy: {name: Review the strategy, repeats: {times: 1, per: year}, '
    'starts: arrangements-in-force, met-by: strategy-reviewed}}': ('timescales.strategy', 'independent-scrutiny'),
    'thresholds: {topics: {ours: {name: Ours, indicators: {add: {says: Has ADD, response: early-help}}}}}':
        ('thresholds.topics', 'housing'),
    'governance: {risks: {register: quality-assurance}}': ('governance.risks', 'model-very-high'),
    'governance: {risks: {rows: [{id: ten, when: {score: {is: 10}}, then: {handling: escalated, to: executive}}]}}':
        ('governance.risks', 'model-high'),
    'governance: {attendance: {minimums: [{id: partners, per-cent: 80, of: [statutory]}]}}':
        ('governance.attendance', 'model-advisers'),
    'governance: {expectations: {s11-prevent: {name: Prevent, set: section-11, says: "Staff know it, and act."}}}':
        ('governance.expectations', 's11-training'),
    'governance: {grades: {exceeded: {name: Exceeded, meets: true}}}': ('governance.grades', 'not-met'),
    'governance: {rights: [{id: ours, body: lead-partners-group, act: sign-off, matter: action-plan}]}':
        ('governance.rights', 'model-action-plan-moderated'),
    'governance: {votes: {approve-budget: {name: The budget, voters: partners, '
    'rows: [{id: model-all-agree, when: {"yes": partners}, then: carried}, '
    '{id: model-all-against, when: otherwise, then: not-carried}]}}}':
        ('governance.votes.approve-budget', 'sign-off'),
    'funding: {headings: {conference: {name: Annual conference, kind: expenditure}}}': ('funding', 'health'),
    'funding: {host: {says: Health hosts the fund., agency: health}}': ('funding', 'review-reserve'),
    'timescales: {agency-returns: {limit: 5 working days, starts: notification-sent, met-by: returns-complete}}':
        ('timescales.agency-returns', 'falls-away-with'),
    'escalation: {ladders: {between-partners: [{id: model-executive, name: The Board, limit: 5 working days}]}}':
        ('escalation.ladders.between-partners', 'model-lead-partners'),
    'thresholds: {patterns: {visits: {name: Visits, count: {of: [visit-attempted], at-least: 2}, review: true}}}':
        ('thresholds.patterns', 'repeated-contacts'),
}


def named(issue):
    return re.findall(r"'([^' ]+)'", issue['message'] + issue['remedy'])


def lines_of(issue):
    return textwrap.dedent('\n'.join(line for line in issue['remedy'].splitlines() if line.startswith(' ')))


class Losses(OverlayCase):
    def warning(self, rules, path, **heading):
        found, = [issue for issue in self.check(rules, **heading) if issue['at']['path'] == path and lines_of(issue)]
        self.assertEqual((found['code'], found['severity']), ('rule-removed', 'warning'))
        return found

    def removed(self, rules):
        """Asks the comparison of policies, which shares no code with the check."""
        sides = {side: {'pack-text': self.write(text).read_text(encoding='utf-8')}
                 for side, text in (('first', ''), ('second', rules))}
        return [found['subject'] for found in DOOR.ask('policy-diff', model=True, **sides)['differences']
                if found['code'].endswith('only-under-the-first')]

    def test_the_warning_names_the_rule_and_its_lines_keep_it(self):
        for rules, (path, rule) in LOSSES.items():
            with self.subTest(path):
                warning = self.warning(rules, path)
                self.assertIn(rule, named(warning))
                self.assertEqual(self.check(lines_of(warning)), [])
                self.assertEqual(self.removed(lines_of(warning)), [])

    def test_the_comparison_sees_a_loss(self):
        self.assertNotEqual(self.removed(next(iter(LOSSES))), [])

    def test_a_suggestion_is_a_loss_too(self):
        rules = 'funding: {headings: {conference: {name: Annual conference, kind: expenditure}}}'
        self.assertIn('health', named(self.warning(rules, 'funding', adopts='')))

    def test_a_new_process_removes_the_other_routes(self):
        rules = 'escalation:\n  ladders: {about-money: {covers: money, stages: %s}}\n' % STAGES
        warning = self.warning(rules, 'escalation')
        self.assertIn('conference-decision', named(warning))
        self.assertEqual(self.check(rules + lines_of(warning).partition('\n')[2]), [])

    def test_a_suggested_process_is_a_loss_too(self):
        rules = 'governance: {procedures: {training: {name: Training, stages: [{id: a, name: A, holder: police}]}}}'
        self.assertIn('rule-removed', [issue['code'] for issue in self.check(rules)])

    def test_a_row_that_hides_the_models_is_reported_in_the_overlay(self):
        rules = ('governance: {risks: {rows: {add: '
                 '[{id: ten-up, when: {score: {at-least: 10}}, then: {handling: escalated, to: executive}}]}}}')
        for heading in ({}, {'adopts': ''}):
            self.assertEqual({(issue['code'], issue['source']) for issue in self.check(rules, **heading)},
                             {('shadowed-row', 'ours.yaml')})

    def test_a_reason_ends_the_warning(self):
        rules = 'governance: {grades: {good: {name: Good, meets: true}, poor: {name: Poor, meets: false}}}\n'
        self.assertEqual(self.check(rules + 'reasons: {governance.grades: We have two grades.}'), [])
        self.assertEqual(self.places(rules + 'reasons: {governance.grades: yes}'), [('warning', 'governance.grades')])
        self.assertEqual(self.check(rules, adopts='adopts: {model: 2026, by: us, except: [audits]}\n'), [])

    def test_what_is_meant_gives_no_warning(self):
        for rules in ('governance: {bodies: {executive: {name: the Board, meets: every 2 months, quorum: 4 members}}}',
                      'governance: {bodies: {practice-improvement: {"off": we have no such group}}}',
                      'governance: {votes: {decision: {"off": other decisions need no vote}}}',
                      'governance: {seats: {lead-member: {"off": the lead member does not attend}}}',
                      'governance: {substitutes: {needs: []}}',
                      'funding: {shares: {total: "£200,000", police: 10%, health: 30%, local-authority: the rest}}',
                      'thresholds: {levels: {All: universal, Help: early-help, Social care: [section-17, section-47]}}',
                      'escalation: {ladders: {between-practitioners: %s}}' % STAGES,
                      'timescales: {agency-returns: 5 working days, notify-panel: 3 working days}'):
            self.assertEqual(self.check(rules), [], rules)


class NoEffect(OverlayCase):
    def codes(self, rules, **heading):
        return [(issue['code'], issue['at']['path']) for issue in self.check(rules, **heading)]

    def test_a_process_that_is_never_chosen(self):
        self.assertEqual(self.codes('escalation: {ladders: {add: {ours: %s}}}' % STAGES),
                         [('no-effect', 'escalation.ladders.add.ours')])

    def test_a_duty_on_no_checklist(self):
        starts = ('notification-sent', 'raised', 'return-requested', 'appointed', 'not-stated',
                  '{due-of: rapid-review}', 'signposted')
        duty = 'timescales: {tell: {name: Tell the lead member, limit: 2 working days, met-by: told, %s}}'
        for start in starts:
            self.assertEqual(self.codes(duty % f'starts: {start}'), [('no-effect', 'timescales.tell')], start)
        for rest in ('starts: notification-sent, stage: rapid-review', 'starts: raised, stage: model-practitioners',
                     'starts: executive-met'):
            self.assertEqual(self.codes(duty % rest), [], rest)

    def test_a_duty_that_the_national_ones_hide(self):
        rules = 'thresholds: {duties: [{id: ours, name: Carers, when: young-carer, urgency: next, do: Offer help.}]}'
        self.assertEqual(self.codes(rules), [('no-effect', 'thresholds.duties[0]')])

    def test_the_limit_of_a_stage_that_was_replaced(self):
        rules = 'timescales: {model-stage-2: 5 days}\nescalation: {ladders: {between-practitioners: %s}}' % STAGES
        for heading in ({}, {'adopts': ''}):
            self.assertIn(('no-effect', 'timescales.model-stage-2'), self.codes(rules, **heading))

    def test_an_event_that_does_not_meet_the_national_timescale(self):
        rules = 'timescales: {notify-panel: {limit: 3 working days, starts: authority-aware, met-by: %s}}'
        self.assertEqual(self.codes(rules % 'our-form-sent'), [('no-effect', 'timescales.notify-panel.met-by')])
        self.assertEqual(self.codes(rules % 'notification-sent'), [])


class ReviewSteps(OverlayCase):
    def checklist(self, rules, *events):
        facts = {'child-seriously-harmed': True, 'in-area': True, 'abuse-or-neglect-known-or-suspected': True}
        made = record(self.open(rules), 'incident', 'authority-aware', ('facts', facts), 'notification-sent', *events)
        return {item.act: item for item in made.evaluate(DAY).checklist}

    def test_steps_in_the_wrong_order(self):
        for step, limit, other in (('rapid-review-meeting', '15 working days', 'rapid-review-sign-off'),
                                   ('agency-returns', '13 working days', 'rapid-review-meeting'),
                                   ('rapid-review-sign-off', '11 working days', 'rapid-review-meeting'),
                                   ('rapid-review-meeting', '1 week', 'agency-returns'),
                                   ('review-draft', '15 working days', 'review-sign-off')):
            for form in ('timescales: {%s: %s}', 'timescales: {add: {%s: {limit: %s}}}'):
                with self.subTest(form % (step, limit)):
                    warning, = self.check(form % (step, limit))
                    self.assertEqual((warning['code'], warning['severity']), ('no-effect', 'warning'))
                    self.assertEqual(warning['at']['path'].rpartition('.')[2], step)
                    self.assertIn(other, named(warning))

    def test_steps_in_order(self):
        for limits in ('rapid-review-meeting: 14 working days', 'agency-returns: 2 weeks',
                       'agency-returns: 5 working days, rapid-review-meeting: 7 working days',
                       'rapid-review-meeting: 7 working days, agency-returns: {"off": agencies report at the meeting}'):
            with self.subTest(limits):
                self.assertEqual(self.check('timescales: {%s}' % limits), [])

    def test_the_holder_of_the_sign_off_has_a_task_until_every_partner_signs(self):
        rules = 'timescales: {add: {rapid-review-sign-off: {holder: independent-scrutineer}}}'
        events = ['rapid-review-convened',
                  *(('partner-signed-off', {'by': partner}) for partner in ('local-authority', 'health', 'police'))]
        for count, state in ((0, 'later'), (3, 'due'), (4, 'done')):
            with self.subTest(count):
                items = self.checklist(rules, *events[:count])
                task = items['rapid-review-signed-off']
                self.assertEqual((task.id, task.state, str(task.due)), ('all-partners-signed-off', state, '2026-11-30'))
                self.assertIn('scrutineer', task.who)
                self.assertEqual(items['partner-signed-off'].state, state)
        self.assertNotIn('rapid-review-signed-off', self.checklist(''))

    def test_a_holder_who_gets_the_task(self):
        items = self.checklist('timescales: {add: {rapid-review-meeting: {holder: independent-scrutineer}}}')
        self.assertIn('scrutineer', items['rapid-review-convened'].who)

    def test_the_manuals_further_sign_off(self):
        page = (pathlib.Path(__file__).resolve().parents[2] / 'doc/reference/overlays.md').read_text(encoding='utf-8')
        items = self.checklist(page.partition('### Adding a step')[2].split('```')[1].removeprefix('yaml'))
        self.assertIn('scrutineer', items['scrutineer-signed-off'].who)
        self.assertEqual(items['scrutineer-signed-off'].due, items['partner-signed-off'].due)


class RiskScores(OverlayCase):
    ROWS = 'governance: {risks: {rows: {add: [%s]}}}'
    NEW = '{id: ours, when: {score: {%s}}, then: {handling: escalated, to: %s}}'

    def test_a_boundary_that_an_earlier_row_overrides(self):
        for row, scores, winner in (('model-high', 'at-least: 8', 'model-low-or-medium'),
                                    ('model-very-high', 'at-least: 10', 'model-low-or-medium'),
                                    ('model-high', 'at-least: 12, under: 25', 'model-very-high')):
            for heading in ({}, {'adopts': ''}):
                with self.subTest(row=row, scores=scores, **heading):
                    warning, = self.check(self.ROWS % ('{id: %s, when: {score: {%s}}}' % (row, scores)), **heading)
                    self.assertEqual((warning['code'], warning['source']), ('no-effect', 'ours.yaml'))
                    self.assertIn(winner, named(warning))

    def test_a_boundary_that_moves(self):
        lower = [None, 'executive', 'executive', 'lead-partners-group']
        for rows, groups in (('{id: model-low-or-medium, when: {score: {under: 8}}}', lower),
                             (self.NEW % ('at-least: 8, under: 20', 'executive'), lower),
                             (self.NEW % ('at-least: 15', 'lead-partners-group'),
                              [None, None, 'lead-partners-group', 'lead-partners-group'])):
            with self.subTest(rows):
                self.assertEqual(self.check(self.ROWS % rows), [])
                door = safeguard.Door(packs=[str(self.write(self.ROWS % rows))])
                self.assertEqual([door.ask('risk', policy='rutland', on=DAY, score=score)['result']['to']
                                  for score in (7, 8, 15, 20)], groups)

    def test_a_row_that_hides_another_is_the_one_to_correct(self):
        rows = self.NEW % ('at-least: 8', 'executive')
        warning, = self.check(self.ROWS % rows)
        self.assertEqual((warning['code'], warning['at']['path']),
                         ('shadowed-row', 'governance.risks.rows[0].when'))
        self.assertIn('model-very-high', named(warning))
        self.assertEqual(self.check(self.ROWS % (rows + ', {id: model-very-high, "off": one group is enough}')), [])


class StageLabels(OverlayCase):
    def test_a_changed_stage_keeps_its_label(self):
        rules = ('escalation: {ladders: {between-practitioners: {stages: {add: ['
                 '{id: model-practitioners, limit: 1 working day}, {id: model-line-managers, name: Team leaders}]}}}}')
        shown = safeguard.Door(packs=[str(self.write(rules))]).ask('policy-show', policy='rutland', on=DAY)
        first = shown['ladders'][0]['stages'][0]
        self.assertEqual((first['label'], first['leads_to_labels'][0]), ('The practitioners', 'Team leaders'))


class Endings(OverlayCase):
    EVENT = 'casework:\n  events:\n    signposted: {name: Signposted}\n'

    def is_discussion_open(self, rules):
        area = safeguard.Area.open('rutland', packs=[str(self.write(rules))], now='2026-12-18')
        made = record(area, 'concern', 'contact-received', ('facts', {'significant-harm': True}), 'signposted')
        return any(item.act == 'strategy-discussion' and item.state in ('due', 'overdue')
                   for item in made.evaluate().checklist)

    def test_an_event_that_ends_nothing(self):
        self.assertEqual(self.check(self.EVENT), [])
        self.assertTrue(self.is_discussion_open(self.EVENT))

    def test_an_event_that_counts_as_a_national_one(self):
        rules = self.EVENT + '    section-47-enquiry-started: {when: {add: [signposted]}}'
        note, = self.check(rules)
        self.assertFalse(self.is_discussion_open(rules))
        self.assertEqual((note['severity'], note['at']['path']), ('information', 'casework.events.signposted'))
        self.assertIn('strategy-discussion', named(note))
        self.assertEqual(self.check(rules + '\nreasons: {events.signposted: It is our name for an enquiry.}'), [])

    def test_it_names_only_what_can_end(self):
        note, = self.check(self.EVENT + '    return-home-interview-declined: {when: [signposted]}')
        self.assertIn('return-home-interview', named(note))
        self.assertNotIn('strategy-discussion', named(note))

    def test_an_event_with_no_safeguards_is_a_warning(self):
        note, = self.check(self.EVENT + '  terms: {closure: {add: [signposted]}}')
        self.assertEqual((note['code'], note['severity']), ('event-ends-tasks', 'warning'))
        self.assertIn('refer', named(note))

    def test_an_event_that_is_only_in_a_timescale(self):
        note, = self.check('timescales: {assessment: {limit: 9 days, starts: referral-received, met-by: signposted}}')
        self.assertIn('assessment', named(note))


if __name__ == '__main__':
    unittest.main()
