# SPDX-License-Identifier: LGPL-2.1-or-later
"""A dispute's checklist: who responds, risks to the child, and closure."""
import tempfile
import unittest
from pathlib import Path

import safeguard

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


def raised(area=AREA, **fields):
    record = area.create('dispute')
    record.add('raised', at='2026-11-04', by='school', parties=['school', 'local-authority'], **fields)
    return record


def items(record):
    return {item.id: item for item in record.evaluate().checklist}


def first_step(record):
    result = record.evaluate()
    return result.summary.steps[0].checklist_id, result.next_steps[0].act, result.summary.urgency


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


class Risks(unittest.TestCase):
    def test_closure_covers_only_an_earlier_doubt(self):
        doubt = {'risk-not-known': True}
        record = raised(**doubt)
        record.add('resolved', at='2026-11-04')
        self.assertEqual(record.evaluate().status, 'closed')
        record.add('raised', doubt)
        self.assertEqual(first_step(record), ('risk-not-known', 'at-risk-ended', 'today'))
        self.assertEqual(record.evaluate().status, 'open')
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

    def test_a_late_closure_ends_the_later_stage(self):
        record = raised()
        record.add('escalated')
        record.add('resolved', at='2026-11-04')
        self.assertEqual(items(record)['outcome/2'].state, 'not-needed')

    def test_a_closure_before_it_was_raised_leaves_it_open(self):
        record = raised(about='allegation-against-staff')
        record.add('step-done', step='other-route')
        record.add('withdrawn', at='2026-11-02')
        self.assertEqual(first_step(record)[1], 'resolved')

    def test_an_allegation_takes_its_own_route(self):
        self.assertEqual(first_step(raised(about='allegation-against-staff')), ('other-route', 'step-done', 'today'))


if __name__ == '__main__':
    unittest.main()
