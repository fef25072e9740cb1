# SPDX-License-Identifier: LGPL-2.1-or-later
"""A dispute's checklist: who responds, risks to the child, and closure."""
import json
import tempfile
import unittest
from pathlib import Path

import safeguard
from results import not_empty

AREA = safeguard.Area.open('rutland', now='2026-11-05')
OVERLAY = '''safeguard-pack: 1
id: ours
overlays: rutland
in-force: {from: 2026-04-01}
escalation:
  ladders:
    between-practitioners:
      - The practitioners: 2 working days
      - %s
      - The Partnership Board: 10 working days
'''
PAUSES = '''safeguard-pack: 1
id: ours
overlays: coventry
in-force: {from: 2026-04-01}
timescales:
  front-line-agrees: {limit: 3 working days, starts: raised, met-by: resolved, pauses: {from: paused, until: resumed}}
'''
FOLLOW_UP = OVERLAY % 'Managers: 3 working days' + '''  further-steps:
    check: {name: Check the agreement, covers: between-practitioners, after: resolved, within: 5 working days,
            do: Check that the agreement was kept., who: the managers}
'''
SHARING = '''safeguard-pack: 1
id: ours
overlays: rutland
in-force: {from: 2026-04-01}
escalation:
  ladders:
    sharing:
      name: Disagreements about sharing information
      covers: [sharing-of-information]
      when: {party: {at-least: {count: 2, of: [local-authority, health, police]}}}
      stages:
        - {id: leads, name: The information leads, holder: parties, final: true}
'''
COVENTRY = safeguard.Area.open('coventry', now='2026-11-20')


def raised(area=AREA, **fields):
    record = area.create('dispute')
    record.add('raised', at='2026-11-04', by='school', parties=['school', 'local-authority'], **fields)
    return record


def items(record):
    return {item.id: item for item in not_empty(record.evaluate()).checklist}


def first_step(record):
    result = record.evaluate()
    return result.summary.steps[0].checklist_id, result.next_steps[0].act, result.summary.urgency


class ClosureWhileAtRisk(unittest.TestCase):
    def close(self, event, area=AREA):
        record = raised(area)
        record.add('at-risk', at='2026-11-04')
        return record, record.add(event, at='2026-11-04')

    def test_a_withdrawal_does_not_do_the_task(self):
        record, withdrawal = self.close('withdrawn')
        item, result = items(record)['at-risk'], record.evaluate()
        self.assertEqual((item.state, item.done, item.ended_by), ('not-recorded', None, withdrawal))
        self.assertEqual((result.status, result.summary.steps[0].checklist_id), ('open', 'risk-after-closure'))

    def test_no_closure_says_that_the_risk_ended(self):
        for event in 'resolved', 'decided':
            item = items(self.close(event)[0])['at-risk']
            self.assertEqual((item.state, item.done_label),
                             ('done', 'Dispute closed after a risk to the child was reported'))

    def test_raising_it_again_does_not_say_that_the_risk_ended(self):
        for event in 'withdrawn', 'resolved':
            record, _ = self.close(event)
            record.add('raised', at='2026-11-05')
            self.assertEqual(items(record)['escalate-for-risk'].ended_because,
                             'The disagreement was closed after the risk was reported.')
            record.add('at-risk-ended', at='2026-11-05')
            self.assertEqual(items(record)['escalate-for-risk'].ended_because, 'The child is no longer at risk.')

    def test_the_risk_ends_when_somebody_says_so(self):
        for event in 'withdrawn', 'resolved':
            record, _ = self.close(event)
            ending = record.add('at-risk-ended', at='2026-11-05')
            item = items(record)['at-risk']
            self.assertEqual((item.state, item.done_label, item.ended_by, str(item.done)),
                             ('done', 'The risk has been dealt with', ending, '2026-11-05'))

    def test_an_overlay_can_reword_both_endings(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(
                OVERLAY % 'Managers: 3 working days'
                + 'record-steps: {dispute: {at-risk: {done-closed: Closed, ended-withdrawn: Withdrawn.}}}',
                encoding='utf-8')
            area = safeguard.Area.open('rutland', packs=folder, now='2026-11-05')
        self.assertEqual(items(self.close('resolved', area)[0])['at-risk'].done_label, 'Closed')
        self.assertEqual(items(self.close('withdrawn', area)[0])['at-risk'].ended_because, 'Withdrawn.')


class WhoResponds(unittest.TestCase):
    def response_at(self, stage):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(OVERLAY % stage, encoding='utf-8')
            record = raised(safeguard.Area.open('rutland', packs=folder, now='2026-11-05'))
        record.add('escalated', by='school')
        record.add('responded', by='local-authority')
        return items(record)['response/2'].state

    def test_the_name_does_not_decide(self):
        for name in ('Team managers', 'Team leaders'):
            self.assertEqual(self.response_at(f'{name}: 3 working days'), 'done')

    def test_the_key_decides(self):
        stage = '{id: second, name: Team managers, limit: 3 working days, responds: %s}'
        self.assertEqual(self.response_at(stage % 'holder'), 'due')
        self.assertEqual(self.response_at(stage % 'parties'), 'done')
        with self.assertRaises(safeguard.Error):
            self.response_at(stage % 'nobody')


class Advice(unittest.TestCase):
    def test_waiting_advice_ends(self):
        for area in (AREA, COVENTRY, safeguard.Area.open('pan-cheshire', now='2026-11-05')):
            record = area.create('dispute')
            record.add('raised', kind='between-practitioners')
            for event in ('escalated', 'at-risk', 'at-risk-ended', 'immediate-risk', 'immediate-risk-ended',
                          'resolved', 'raised', 'resolved'):
                before = set(items(record))
                record.add(event)
                self.assertEqual(before - set(items(record)), set(), event)
            self.assertNotIn('later', [item.state for item in items(record).values()])

    def test_a_later_suggested_date_is_not_for_today(self):
        record = raised()
        self.assertEqual(first_step(record)[2], 'today')
        record.add('escalated')
        self.assertEqual(first_step(record), ('outcome/2', 'resolved', 'next'))
        record.add('at-risk')
        self.assertEqual(first_step(record)[2], 'today')

    def test_advice_on_the_first_conversation_ends_when_it_is_late(self):
        # Raised on Wednesday 4 November, with 2 working days to agree.
        for day, is_advised in ('2026-11-06', True), ('2026-11-09', False):
            record = raised(safeguard.Area.open('rutland', now=day))
            steps = [step.checklist_id for step in record.evaluate().summary.steps]
            self.assertIn('outcome/1', steps, day)
            self.assertEqual('about-a-child-1' in steps, is_advised, day)

    def test_a_process_that_covers_the_matter_is_named_before_both_parties_are_known(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(SHARING, encoding='utf-8')
            area = safeguard.Area.open('rutland', packs=folder, now='2026-11-05')
        for parties, is_named in (['health'], True), (['health', 'police'], True), (['health', 'school'], False):
            record = area.create('dispute')
            record.add('raised', kind='between-practitioners', about='sharing-of-information', parties=parties)
            codes = [finding.code for finding in not_empty(record.evaluate()).findings]
            self.assertEqual('ladder-not-for-it' in codes, is_named, parties)

    def test_a_challenger_that_is_not_listed_cannot_answer_itself(self):
        record = AREA.create('dispute')
        record.add('raised', by='school', parties=['police', 'health'], kind='between-practitioners')
        for agency, state in (('school', 'due'), ('police', 'due'), ('health', 'done')):
            record.add('responded', by=agency)
            self.assertEqual(items(record)['response/1'].state, state)

    def test_escalating_takes_it_to_the_conference_chair(self):
        record = raised(kind='conference-decision')
        record.add('escalated')
        self.assertEqual(items(record)['other-route'].state, 'done')
        self.assertEqual(first_step(record)[:2], ('outcome/2', 'resolved'))
        self.assertRegex(record.evaluate().summary.headline, '^Find out what was decided')

    def test_a_pack_changes_a_label(self):
        pack = OVERLAY % 'Managers: 3 working days' + 'record-steps: {dispute: {response: {name: Reply}}}'
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(pack, encoding='utf-8')
            record = raised(safeguard.Area.open('rutland', packs=folder, now='2026-11-05'))
        self.assertEqual(items(record)['response/1'].name, 'Reply')

    def test_a_pack_changes_the_order_and_a_headline(self):
        pack = OVERLAY % 'Managers: 3 working days' + (
            'record-steps: {dispute: {outcome: {order: 1}, accept-or-escalate: {headline: "Choose {by}."}}}')
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(pack, encoding='utf-8')
            record = raised(safeguard.Area.open('rutland', packs=folder, now='2026-11-05'))
        record.add('responded', by='local-authority')
        self.assertEqual(list(items(record))[:3], ['outcome/1', 'challenge/1', 'response/1'])
        self.assertIn('Choose by Fri 6 Nov', record.evaluate().summary.headline)
        record.add('escalated')
        table = json.loads(record.evaluate().tables[0].to_json())
        self.assertEqual([row['due'] for row in table['rows']], ['2026-11-06', '2026-11-10'])

    def test_text_gives_the_turn_only_if_no_step_does(self):
        record = raised()
        for is_shown in True, False:
            result = record.evaluate()
            row, = json.loads(result.to_json())['summary']['rows']
            self.assertEqual((row['name'], row['text'] in str(result.summary)), ('next', is_shown))
            record.add('responded', by='local-authority')

    def test_a_risk_never_waits_for_a_suggested_date(self):
        for risk, urgency in ('at-risk', 'today'), ('immediate-risk', 'now'):
            record = raised()
            for name in risk, 'escalated', 'escalated', 'responded':
                record.add(name)
                self.assertEqual(record.evaluate().summary.urgency, urgency)


class Risks(unittest.TestCase):
    def test_only_an_answer_ends_a_doubt(self):
        doubt = {'risk-not-known': True}
        record = raised(**doubt)
        record.add('resolved', at='2026-11-04')
        self.assertEqual(first_step(record), ('risk-not-known', 'at-risk-ended', 'next'))
        record.add('raised', doubt)
        self.assertEqual(first_step(record), ('risk-not-known', 'at-risk-ended', 'today'))
        self.assertEqual(record.evaluate().status, 'open')
        record.add('resolved', decision='upheld')
        self.assertEqual(first_step(record), ('risk-not-known', 'at-risk-ended', 'today'))
        record.add('at-risk-ended')
        self.assertEqual(record.evaluate().status, 'closed')

    def test_a_risk_goes_to_senior_managers(self):
        record = raised()
        record.add('at-risk')
        self.assertEqual(record.evaluate().next_steps[0].to, 'model-senior-managers')
        record.add('escalated')
        self.assertEqual(first_step(record), ('escalate-for-risk', 'escalated', 'today'))
        record.add('escalated')
        self.assertEqual(first_step(record), ('at-risk', 'at-risk-ended', 'today'))

    def test_a_new_report_opens_a_closed_dispute(self):
        for risk, urgency in (('at-risk', 'today'), ('immediate-risk', 'now')):
            record = raised()
            record.add(risk)
            ending = record.add(f'{risk}-ended')
            record.add('resolved')
            self.assertEqual((record.evaluate().status, items(record)[risk].ended_by), ('closed', ending))
            record.add(risk)
            record.add('step-done', step=risk)
            self.assertEqual(record.evaluate().status, 'open')
            self.assertEqual(first_step(record), (risk, f'{risk}-ended', urgency))

    def test_withdrawing_does_not_show_that_the_child_is_safe(self):
        record = raised()
        record.add('at-risk')
        record.add('withdrawn')
        self.assertEqual(first_step(record), ('risk-after-closure', 'at-risk-ended', 'today'))
        record.add('at-risk-ended')
        self.assertEqual(record.evaluate().status, 'closed')

    def test_an_unknown_risk_comes_first(self):
        record = raised(risk_not_known=True)
        self.assertEqual(first_step(record), ('risk-not-known', 'at-risk-ended', 'today'))
        record.add('at-risk-ended')
        self.assertEqual(items(record)['risk-not-known'].state, 'done')


class Steps(unittest.TestCase):
    def test_the_first_conversation_is_asked_for_once(self):
        record = raised()
        record.add('step-done', step=first_step(record)[0])
        self.assertEqual(first_step(record), ('outcome/1', 'resolved', 'next'))

    def test_a_backdated_resolution_does_not_end_a_later_escalation(self):
        record = raised()
        record.add('escalated')
        record.add('resolved', at='2026-11-04')
        self.assertEqual(items(record)['outcome/2'].state, 'due')

    def test_a_closure_before_it_was_raised_leaves_it_open(self):
        record = raised(about='allegation-against-staff')
        record.add('step-done', step='other-route')
        record.add('withdrawn', at='2026-11-02')
        self.assertEqual(first_step(record)[1], 'resolved')

    def test_an_allegation_takes_its_own_route(self):
        self.assertEqual(first_step(raised(about='allegation-against-staff')), ('other-route', 'step-done', 'today'))


class Ids(unittest.TestCase):
    def test_an_id_stays_with_its_stage(self):
        record, sections = raised(), {}

        def check():
            checklist = record.evaluate().checklist
            self.assertEqual(len(checklist), len({item.id for item in checklist}))
            for item in checklist:
                self.assertEqual(sections.setdefault(item.id, item.section), item.section, item.id)

        second = record.add('escalated')
        check()
        record.add('escalated', to='stage-3')
        check()
        record.retract(second, 'Entered by mistake.')
        check()
        self.assertEqual(first_step(record)[0], 'outcome/3')
        self.assertEqual(items(record)['stage/model-line-managers'].state, 'not-needed')
        self.assertEqual(items(record)['stage/model-senior-managers'].state, 'done')
        back = record.add('escalated', to='stage-1')
        check()
        self.assertEqual((first_step(record)[0], items(record)['outcome/1'].state), (f'outcome/1@{back}', 'done'))


class Reopening(unittest.TestCase):
    def test_the_stages_and_dates_start_again(self):
        record = raised(COVENTRY)
        record.add('escalated', at='2026-11-05')
        record.add('resolved', at='2026-11-06')
        again = record.add('raised', by='school', parties=['school', 'local-authority'])
        result = record.evaluate()
        # Coventry allows one working day, and 20 November is a Friday.
        self.assertEqual([(clock.checklist_id, str(clock.due)) for clock in result.due],
                         [(f'outcome/1@{again}', '2026-11-23')])
        self.assertEqual((result.status, items(record)['outcome/2'].state), ('open', 'done'))
        record.add('resolved')
        result = record.evaluate()
        self.assertEqual(result.status, 'closed')
        self.assertFalse({'act-repeated', 'act-after-closure'} & {finding.code for finding in result.findings})

    def test_a_different_disagreement_needs_its_own_record(self):
        record = raised()
        record.add('resolved')
        for fields in ({'about': 'allegation-against-staff'}, {'parties': ['school', 'police']}):
            with self.assertRaises(safeguard.Error) as caught:
                record.add('raised', fields)
            self.assertEqual(caught.exception.code, 'duplicate-event')

    def test_an_old_step_does_not_cover_a_new_allegation(self):
        record = raised(about='allegation-against-staff')
        record.add('step-done', step='other-route')
        record.add('resolved')
        self.assertNotIn('LADO', ' '.join(record.evaluate().summary.notices))
        again = record.add('raised')
        self.assertEqual(first_step(record), (f'other-route@{again}', 'step-done', 'today'))
        record.add('withdrawn')
        self.assertIn('LADO', ' '.join(record.evaluate().summary.notices))


class Timescales(unittest.TestCase):
    def test_a_pause_puts_it_on_hold(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(PAUSES, encoding='utf-8')
            record = raised(safeguard.Area.open('coventry', packs=folder, now='2026-11-12'))
        record.add('paused', at='2026-11-05')
        self.assertEqual((record.evaluate().status, *first_step(record)), ('on-hold', 'outcome/1', 'resumed', 'next'))
        risk = record.add('at-risk')
        self.assertEqual(record.evaluate().status, 'open')
        record.retract(risk, 'Entered by mistake.')
        record.add('resumed')
        # It was due on 9 November, and was paused for a week.
        self.assertEqual((record.evaluate().status, str(items(record)['outcome/1'].due)), ('open', '2026-11-16'))

    def test_a_pause_that_no_rule_allows_does_not(self):
        adopted = Path(__file__).parents[1] / 'escalation/london-adopted.yaml'
        record = raised(safeguard.Area.open('islington', packs=adopted, now='2026-11-20'))
        record.add('paused', at='2026-11-04')
        self.assertEqual((record.evaluate().status, items(record)['outcome/1'].state), ('open', 'overdue'))

    def test_a_deadline_of_a_later_stage_is_for_those_who_have_it_now(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(OVERLAY % 'Team managers: 5 working days from the start',
                                                 encoding='utf-8')
            record = raised(safeguard.Area.open('rutland', packs=folder, now='2026-11-20'))
        self.assertEqual([(str(step.due_day), step.who) for step in record.evaluate().summary.steps if step.due_day],
                         [('2026-11-06', 'the practitioners'), ('2026-11-11', 'the practitioners')])

    def test_going_straight_to_senior_managers_ends_the_first_stage(self):
        record = raised(COVENTRY)
        record.add('escalated', at='2026-11-04', to='second-tier-managers')
        self.assertEqual([clock.checklist_id for clock in record.evaluate().due], ['outcome/3'])


class ShortLimits(unittest.TestCase):
    """Disputes are raised on Wednesday 4 November 2026."""
    PRIORITY = 'Managers: {limit: {urgent: 1 working day, otherwise: 3 working days}}'

    def open(self, *stages, more='', area='rutland'):
        text = OVERLAY[:OVERLAY.index('    between' if stages else 'escalation')].replace('rutland', area)
        text += '    between-practitioners:\n' * bool(stages) + ''.join(f'      - {stage}\n' for stage in stages)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(text + more, encoding='utf-8')
            self.door = safeguard.Door([folder])
            return safeguard.Area.open(area, packs=folder, now='2026-11-20T15:00')

    def count(self, record):
        """Returns the numbers of breaches and diary entries."""
        diary = self.door.ask('diary', inputs=[json.loads(record.to_json())], at='2026-11-20T15:00')
        return len(record.evaluate().dispute.breaches), len(diary['entries'])

    def overdue(self, record):
        return [str(item.due) for item in items(record).values() if item.state == 'overdue']

    def test_a_shared_limit_is_missed_once(self):
        for limit in ('same limit', '5 working days from the start'):
            record = raised(self.open('Workers: 5 working days', f'Managers: {limit}', f'Heads: {limit}',
                                      'Directors: no limit'))
            for stage, day in enumerate(('05', '13', '16'), 1):
                self.assertEqual(items(record)[f'outcome/{stage}'].state, 'overdue')
                self.assertEqual(self.overdue(record), ['2026-11-11'])
                self.assertEqual(len(record.evaluate().due), 1)
                self.assertEqual(self.count(record), (1, 1))
                record.add('escalated', at=f'2026-11-{day}')
            self.assertEqual(self.overdue(record), [])
            self.assertEqual(self.count(record), (1, 0))

    def test_a_shared_limit_starts_at_whichever_stage_is_first(self):
        area = self.open('Workers: no limit', 'Managers: 2 working days', 'Heads: same limit')
        for stages in (['managers'], ['managers', 'heads'], ['heads']):
            record = raised(area)
            for day, stage in enumerate(stages, 5):
                record.add('escalated', at=f'2026-11-0{day}', to=stage)
            self.assertEqual(self.overdue(record), ['2026-11-09'])

    def test_a_shared_limit_keeps_running_at_an_earlier_stage(self):
        record = raised(self.open('Workers: no limit', 'Managers: 2 working days', 'Heads: same limit'))
        record.add('escalated', at='2026-11-05')
        for stage, state in (('workers', 'overdue'), ('heads', 'not-needed')):
            record.add('escalated', at='2026-11-06', to=stage)
            self.assertEqual(items(record)['between-practitioners-managers'].state, state)
            self.assertEqual(self.overdue(record), ['2026-11-09'])

    def test_hours(self):
        area = self.open('Workers: 4 hours', 'Managers: no limit')
        for at, overdue in (('2026-11-20T10:30', 1), ('2026-11-20T11:30', 0), ('2026-11-18', 1)):
            record = area.create('dispute')
            record.add('raised', at=at, parties=['school', 'police'])
            self.assertEqual(len(self.overdue(record)), overdue, at)

    def test_an_optional_stage_must_be_named(self):
        area = self.open('Workers: no limit', 'Mediation: {limit: 4 working days from the start, optional: true}',
                         'Heads: 1 working day', '{id: chair, name: The chair, limit: no limit, optional: true}')
        for fields, due in (({'to': 'mediation'}, '2026-11-10'), ({}, '2026-11-06')):
            record = raised(area)
            record.add('escalated', at='2026-11-05', **fields)
            self.assertEqual(self.overdue(record), [due])
        self.assertIn('decided', [step.act for step in record.evaluate().next_steps])

    def test_priority(self):
        area = self.open(self.PRIORITY, self.PRIORITY.replace('Managers', 'Heads'))
        self.assertEqual(self.overdue(raised(area)), ['2026-11-09'])
        self.assertEqual(self.overdue(raised(area, priority='urgent')), ['2026-11-05'])
        record = raised(area)
        record.add('escalated', at='2026-11-09', priority='urgent')
        self.assertEqual(self.overdue(record), ['2026-11-10'])
        self.assertEqual(str(items(record)['outcome/1'].due), '2026-11-09')
        self.assertEqual(self.count(record), (1, 1))
        record.add('resolved', at='2026-11-10')
        record.add('reopened', at='2026-11-11')
        self.assertEqual(self.overdue(record), ['2026-11-12'])
        with self.assertRaises(safeguard.Error):
            raised(area, priority='high')

    def test_the_letter_gives_the_time(self):
        record = raised(self.open('Workers: 4 hours'), time='10:30')
        self.assertIn(b'4 November 2026, 14:30', record.document('escalation', 'html'))

    def test_the_letter_says_that_a_date_is_not_confirmed(self):
        for name in ('camden', 'wakefield'):
            letter = raised(safeguard.Area.open(name, now='2026-11-20')).document('escalation', 'html')
            self.assertIn(b'includes only in part', letter)

    def test_mistakes(self):
        for limit in ('same limit', '{limit: {urgent: 1 hour}}', '{limit: [1 hour]}', '{limit: 1 hour, optional: true}',
                      '{limit: 1 hour, optinal: true}', '{limit: {otherwise: [1 hour]}}', '{limit: {}}',
                      '{limit: 1 hour, optional: perhaps}'):
            with self.subTest(limit), self.assertRaises(safeguard.Error):
                raised(self.open(f'Workers: {limit}', 'Heads: no limit'))

    def test_a_second_process_must_be_chosen(self):
        area = self.open('Workers: 1 working day', more='    placements:\n      name: Placements\n'
                         '      stages: [{Panel: 2 working days}]\n')
        self.assertEqual(self.overdue(raised(area)), ['2026-11-05'])
        self.assertEqual(self.overdue(raised(area, kind='placements')), ['2026-11-06'])

    def test_councils_share_their_regions_limit(self):
        for name in ('wakefield', 'calderdale', 'kirklees', 'bradford', 'camden', 'west-sussex'):
            with self.subTest(name):
                record = raised(safeguard.Area.open(name, now='2026-11-20'))
                self.assertEqual((self.overdue(record), str(items(record)['outcome/1'].due)), ([], '2026-11-11'))
                for stage in ('line-managers', 'senior-managers', 'delegated-partners'):
                    record.add('escalated', to=f'model-{stage}')
                record.add('decided')
                self.assertEqual(record.evaluate().status, 'closed')

    def test_a_region_keeps_the_models_other_routes(self):
        for name in ('camden', 'bradford'):
            record = raised(safeguard.Area.open(name, now='2026-11-20'), kind='conference-decision')
            self.assertEqual(self.overdue(record), [])

    def test_own_rules_replace_the_regions(self):
        for name in ('calderdale', 'bradford'):
            self.assertEqual(self.overdue(raised(self.open('Workers: 1 working day', area=name))), ['2026-11-05'])
            adopted = self.open(more='adopts: {model: 2026, by: the executive}\n', area=name)
            self.assertIn('stage/model-line-managers', items(raised(adopted)))


class Headlines(unittest.TestCase):
    def test_a_response_needs_an_answer(self):
        for name in ('rutland', 'leeds', 'coventry'):
            record = raised(safeguard.Area.open(name, now='2026-11-05'))
            for _ in range(2):
                record.add('responded')
                summary = record.evaluate().summary
                self.assertRegex(summary.headline, '^Accept the response, or escalate to .+ by')
                self.assertEqual(summary.steps[0].who, 'the school')
                record.add('escalated')

    def test_mediation(self):
        record = safeguard.Area.open('stockport', now='2020-03-02').create('dispute')
        record.add('raised', kind='between-partners', parties=['school', 'local-authority'])
        record.add('escalated', to='mediation')
        result = record.evaluate()
        self.assertRegex(result.summary.headline, '^Ask the independent chair to mediate')
        # The chair does not decide, and only the statutory partners can go to their chief officers.
        self.assertEqual((result.next_steps[0].act, len(result.summary.steps)), ('resolved', 1))

    def test_a_policy_that_is_not_included(self):
        record = safeguard.Area.open('pan-cheshire', now='2026-11-05').create('dispute')
        record.add('raised')
        self.assertEqual(record.evaluate().summary.headline,
                         'Follow the Pan-Cheshire Escalation Policy to resolve the disagreement.')

    def test_a_risk_after_closure_has_no_stage_to_escalate_to(self):
        record = raised()
        record.add('resolved')
        record.add('at-risk')
        self.assertRegex(record.evaluate().summary.headline, 'Ask senior managers to agree today')


class FurtherSteps(unittest.TestCase):
    """Working Together 2023, paragraphs 113 and 226 to 228, and page 91."""

    def shown(self, record):
        return {step.checklist_id for step in record.evaluate().summary.steps}

    def test_the_secretary_of_state_follows_the_last_local_stage(self):
        for name in 'rutland', 'salford', 'stockport':
            record = safeguard.Area.open(name, now='2026-11-05').create('dispute')
            record.add('raised', by='police', parties=['police', 'local-authority'], kind='between-partners')
            self.assertNotIn('secretary-of-state', self.shown(record))
            for _ in range(5):
                if 'secretary-of-state' not in self.shown(record):
                    record.add('escalated', by='police')
            self.assertIn('secretary-of-state', self.shown(record))
            record.add('resolved')
            self.assertEqual(items(record)['secretary-of-state'].state, 'not-needed')
            record.add('reopened')
            record.add('escalated', by='police')
            self.assertEqual(items(record)['secretary-of-state'].state, 'done')
        self.assertNotIn('secretary-of-state', items(raised(kind='between-practitioners')))

    def test_a_practitioner_can_ask_for_a_conference(self):
        for about in 'conference-request', 'social care decided not to hold a child protection conference':
            self.assertIn('request-conference', self.shown(raised(about=about)))

    def test_an_allegation_may_need_a_barring_referral(self):
        self.assertLessEqual({'tell-senior-manager', 'barring-referral'},
                             self.shown(raised(about='allegation-against-staff')))


class AfterResolution(unittest.TestCase):
    def resolved(self, pack=OVERLAY % 'Managers: 3 working days'):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(pack, encoding='utf-8')
            record = raised(safeguard.Area.open('rutland', packs=folder, now='2026-11-20'))
        record.add('escalated', at='2026-11-05')
        record.add('resolved', at='2026-11-06')
        return record

    def position(self, record):
        result = record.evaluate()
        return result.status, [(clock.checklist_id, str(clock.due)) for clock in result.due]

    def test_the_stage_and_its_new_date(self):
        for act, item, due in (('reopened', 'outcome/reopened@e4', '2026-11-25'),
                               ('escalated', 'outcome/3', '2026-12-04')):
            record = self.resolved()
            self.assertEqual([step.act for step in record.evaluate().next_steps], ['reopened'])
            record.add(act)
            self.assertEqual(self.position(record), ('open', [(item, due)]))
            record.retract('e4', 'Wrong record')
            self.assertEqual(self.position(record), ('closed', []))

    def test_reopening_keeps_every_id(self):
        for act, at, state in (('escalated', '2026-11-05', 'due'), ('reopened', '2026-11-10', 'not-needed')):
            record = self.resolved()
            record.add('reopened')
            self.assertEqual(items(record)['outcome/2'].ended_by, 'e3')
            record.add(act, at=at)
            self.assertEqual(items(record)['outcome/reopened@e4'].state, state)

    def test_a_note_can_reopen_it(self):
        for words, closed in (('but we reopened it yesterday', False), ('the nursery reopened yesterday', True)):
            note = f'school and social care disagree, raised 10 days ago, resolved last week, {words}'
            answer = safeguard.Door().ask('dispute', policy='rutland', at='2026-11-20', today='2026-11-20',
                                          model=True, input={'note': note})
            self.assertEqual(answer['result']['closed'], closed)

    def test_the_letter_gives_the_follow_ups_date(self):
        self.assertIn(b'13 November 2026', self.resolved(FOLLOW_UP).document('escalation', 'html'))

    def test_reopening_an_open_dispute_changes_nothing(self):
        record = raised()
        record.add('responded', by='local-authority')
        record.add('reopened', by='school')
        self.assertEqual(items(record)['response/1'].state, 'done')

    def test_a_process_with_no_stages(self):
        record = raised(about='allegation-against-staff')
        for act in 'escalated', 'resolved', 'reopened', 'resolved', 'escalated':
            record.add(act)
        self.assertEqual({id: item.state for id, item in items(record).items() if id.startswith('outcome')},
                         {'outcome/1': 'done', 'outcome/2': 'done', 'outcome/reopened@e4': 'done', 'outcome/3': 'due'})

    def test_each_resolution_has_its_own_follow_up(self):
        record = self.resolved(FOLLOW_UP)
        self.assertEqual(self.position(record), ('open', [('check@e3', '2026-11-13')]))
        self.assertEqual(items(record)['check@e3'].state, 'overdue')
        record.add('reopened')
        self.assertEqual(items(record)['check@e3'].state, 'not-needed')
        record.add('resolved')
        self.assertEqual(self.position(record), ('open', [('check@e5', '2026-11-27')]))
        record.add('step-done', step='check@e5')
        self.assertEqual(self.position(record), ('closed', []))

    def test_a_follow_up_that_cannot_work_is_rejected(self):
        for old, new in (('after: resolved', 'after: raised'), ('after: resolved,', ''), ('5 working days', '4 hours')):
            with self.assertRaises(safeguard.Error):
                self.resolved(FOLLOW_UP.replace(old, new))


class Names(unittest.TestCase):
    def test_the_letter_names_the_school_or_asks(self):
        for fields, name in (({'by': 'Elm Academy'}, b'Elm Academy'), ({'by': 'school'}, b'[Name of the school]'),
                             ({'by': 'school', 'agency-name': 'The Elms'}, b'The Elms')):
            record = AREA.create('dispute')
            record.add('raised', parties=['school', 'local-authority'], **fields)
            record.add('escalated', by='school')
            self.assertIn(name, record.document('escalation', 'html'))

    def test_two_schools(self):
        record = AREA.create('dispute')
        record.add('raised', by='Oak Primary School', parties=['Elm Academy', 'Oak Primary School'])
        self.assertEqual(items(record)['response/1'].who, 'Elm Academy')
        record.add('responded', by='elm academy')
        self.assertEqual(items(record)['response/1'].state, 'done')


class OutsideReplies(unittest.TestCase):
    def reply(self, parties, by, area=AREA):
        """The first of the parties raises the dispute."""
        record = area.create('dispute')
        record.add('raised', at='2026-10-05', by=parties[0], parties=parties, kind='between-practitioners')
        record.add('responded', {'by': by} if by else {}, at='2026-10-06')
        return record.evaluate('2026-10-06T18:00')

    def state(self, parties, by):
        return next(item.state for item in self.reply(parties, by).checklist if item.id == 'response/1')

    def test_an_agency_that_is_not_a_party_completes_no_response(self):
        for parties, by in ((['school', 'local-authority'], 'police'), (['school', 'local-authority'], 'midwife'),
                            (['school', 'local-authority', 'health'], 'probation'), (['health', 'police'], 'GP'),
                            (['local-authority', 'Elm Academy'], 'Oak Academy')):
            self.assertEqual(self.state(parties, by), 'due', (parties, by))
            self.assertTrue(any('Entry e2' in notice for notice in self.reply(parties, by).summary.notices))

    def test_a_reply_that_may_be_for_a_party_counts(self):
        for by in 'social worker', 'MASH', 'line managers', None:
            self.assertEqual(self.state(['school', 'local-authority'], by), 'done', by)
        for parties, by in ((['school', 'health'], 'midwife'), (['school', 'nhs-trust'], 'health'),
                            (['local-authority', 'Elm Academy'], 'DSL'), (['local-authority', 'school'], 'Oak Academy'),
                            (['local-authority', 'Elm Academy'], 'elm academy'), (['school'], 'police')):
            self.assertEqual(self.state(parties, by), 'done', (parties, by))

    def test_a_party_can_be_named_with_one_of_its_staff(self):
        for name in 'Jo Hill (Elm Academy)', 'Jo Hill, Elm Academy', 'Head of year at Elm Academy':
            self.assertEqual(self.state(['local-authority', 'Elm Academy'], name), 'done', name)
            self.assertEqual(self.state(['local-authority', name], 'Elm Academy'), 'done', name)
            self.assertEqual(self.state(['local-authority', 'Oak Academy'], name), 'due', name)

    def test_it_meets_no_timescale(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'ours.yaml')
            overlay = OVERLAY.replace('2 working days', 'respond within 2 working days')
            path.write_text(overlay % 'Managers: 3 working days')
            area = safeguard.Area.open('rutland', now='2026-11-05', packs=[path])
        for by, expected in ('Elm Academy', ['met']), ('Oak Academy', ['running']), ('police', ['running']):
            clocks = self.reply(['local-authority', 'Elm Academy'], by, area).clocks
            self.assertEqual([clock.state for clock in clocks if str(clock.due) == '2026-10-07'], expected, by)


if __name__ == '__main__':
    unittest.main()
