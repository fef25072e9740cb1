# SPDX-License-Identifier: LGPL-2.1-or-later
"""A done label in a concern is true of the entry that did the task."""
import pathlib
import tempfile
import unittest

from safeguard import Area

DAY = '2026-12-01'
OVERLAY = '''safeguard-pack: 1
id: ours
overlays: leeds
in-force: {from: 2026-04-01}
record-steps:
  common:
    done-by-another-entry: {done: "{entry} ({task})"}
  choices:
    strategy-discussion: {enquiry/no: "Dim ymholiad, am y tro…"}
'''


def build(*entries, area=None, keeper='social-worker'):
    case = (area or Area.open('leeds', now='2026-12-03T12:00')).create('concern')
    case.add('facts', at=DAY, record_keeper=keeper, age=9)
    for entry in entries:
        case.add(*([entry] if isinstance(entry, str) else entry), at=DAY)
    return case


def list_done(case):
    """The labels of the tasks that the last entry did, by id."""
    last = case.current_events[-1].id
    return {item.id: item.done_label for item in case.evaluate().checklist
            if item.state == 'done' and item.ended_by == last}


class DoneLabelTest(unittest.TestCase):
    def test_a_refusal_is_not_an_acceptance(self):
        accepted = list_done(build('referral-received', 'referral-decided'))
        refused = list_done(build('referral-received', ('no-further-action', {'reason': 'The school meets the need'})))
        self.assertEqual(accepted['referral-decision'], 'Referral accepted')
        self.assertEqual(refused['referral-decision'], 'The decision on the referral: No further action')

    def test_a_hospital_visit_does_not_say_that_the_danger_ended(self):
        overdose = 'facts', {'overdose': 'yes'}
        for entry in 'seen-at-hospital', ('facts', {'seen-at-hospital': 'yes', 'neglect': 'yes'}):
            label = list_done(build(overdose, entry))['call-999@e2']
            self.assertIn('hospital', label)
            self.assertNotRegex(label, 'ended|[Nn]eglect')

    def test_the_end_of_danger_keeps_its_label(self):
        done = list_done(build(('facts', {'immediate-danger': 'yes'}), ('facts', {'immediate-danger': 'no'})))
        self.assertEqual(done['call-999@e2'], 'Immediate danger ended')

    def test_a_duty_that_names_its_event_keeps_its_label(self):
        for event in 'referral-sent', 'referral-received':
            case = build(('facts', {'neglect': 'yes'}), event, keeper='teacher')
            self.assertIn('Referral made', list_done(case).values())

    def test_a_carers_approval_keeps_its_label(self):
        case = build('became-looked-after', ('placement-made', {'placement-type': 'temporary-carer'}),
                     ('placement-described', {'placement-type': 'other'}))
        self.assertEqual(list(list_done(case).values()), ['Carer fully approved'])

    def test_an_overlay_can_reword_the_label_and_the_decision(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(OVERLAY, encoding='utf-8')
            area = Area.open('leeds', now='2026-12-03T12:00', packs=path)
        case = build('early-help-began', ('early-help-reviewed', {'change': 'worse'}),
                     ('strategy-discussion', {'enquiry': 'no'}), area=area)
        self.assertEqual(list_done(case)['act-on-worse-review@e3'],
                         'Strategy discussion held. Dim ymholiad, am y tro… (the response to a worse review)')


if __name__ == '__main__':
    unittest.main()
