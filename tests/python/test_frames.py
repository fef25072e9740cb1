# SPDX-License-Identifier: LGPL-2.1-or-later
"""`import safeguard` and introspection make the same DataFrames."""
import datetime
import os
import pathlib
import unittest

import safeguard
from recording import Safeguard

try:
    import pandas
except ImportError:
    pandas = None

CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')
HEAD = b'Child ID,Date of referral,Assessment start date,Assessment completed,Allocated Team\n'
FILES = {'a census': CENSUS, 'no deadline': HEAD + b'A-1,,,,North\n',
         'a mistyped year': HEAD + b'A-1,1600-01-08,1600-01-08,,North\nA-2,2024-01-08,2024-01-09,2024-03-13,\n'}


@unittest.skipUnless(pandas, 'pandas is not installed')
class FramesTest(unittest.TestCase):
    def test_alike(self):
        for name, file in FILES.items():
            with self.subTest(name):
                caseload = safeguard.Caseload(file, year='2023-24')
                expected = Safeguard.Caseload.read(file, '2023-24').to_pandas()
                pandas.testing.assert_frame_equal(caseload.to_pandas(), expected)
                pandas.testing.assert_frame_equal(caseload.deadlines().to_pandas(), expected, check_categorical=False)

    def test_a_dict_of_frames(self):
        referrals = pandas.DataFrame({'cine_person_id': [1, 2], 'cine_referral_id': [11, 12],
                                      'cine_referral_date': pandas.to_datetime(['2024-01-08 09:30',
                                                                                '2024-01-08 00:00']),
                                      'cine_referral_nfa': [False, False], 'cine_close_date': [pandas.NaT, 'soon']})
        assessments = pandas.DataFrame({'cina_referral_id': [11.0, 12.0],
                                        'cina_assessment_start_date': pandas.to_datetime(['2024-01-08'] * 2),
                                        'cina_assessment_auth_date': pandas.to_datetime(['2024-02-01', None])})
        frames = {'Assessments': assessments, 2024: referrals}
        caseload = safeguard.Caseload(frames, year='2023-24')
        self.assertEqual([(row['child'], row['state']) for row in caseload.deadlines()],
                         [('1', 'met'), ('2', 'overdue')])
        self.assertEqual([file['name'] for file in caseload.answer['files']], ['2024', 'Assessments'])
        self.assertEqual([(fault['file'], fault['row']) for fault in caseload.faults], [('2024', 3)])
        pandas.testing.assert_frame_equal(caseload.to_pandas(), Safeguard.Caseload.read(frames, '2023-24').to_pandas())

    def test_a_due_list(self):
        plain, area = (module.Area.open('kent', now='2026-12-08T10:00') for module in (safeguard, Safeguard))
        record = area.create('concern', 'C1')
        record.add('referral-received', at='2026-07-01')
        record.add('action-agreed', action='A1', what='Visit', owner='police', due='2026-12-10')
        frame = area.list_due(record).to_pandas()
        pandas.testing.assert_frame_equal(frame, plain.list_due([record.to_json()]).to_pandas())
        # 45 working days after 1 July.
        self.assertEqual(frame.set_index('checklist_id').loc['assessment', ['due', 'days_late']].tolist(),
                         [pandas.Timestamp(2026, 9, 3), 96])

        own = area.list_due(record, owner='police')
        self.assertEqual(own.to_pandas()['checklist_id'].tolist(), [row.checklist_id for row in own])
        self.assertLess(len(own), len(frame))
        for police in own.to_pandas(), pandas.DataFrame(own):
            self.assertEqual(police[police['due'].map(pandas.Timestamp) == '2026-12-10']['days_late'].isna().tolist(),
                             [True])
        self.assertIn(datetime.date(2026, 12, 10), [dict(row)['due'] for row in own])

    def test_a_year_has_the_date_of_its_area(self):
        for now, days_late in (('2026-06-30', []), ('2026-08-03', [3])):
            area = Safeguard.Area.open('rutland', now=now)
            meeting = area.create('meeting', 'M-1')
            meeting.add('opened', at='2026-04-21', body='executive')
            meeting.add('action-agreed', action='A1', what='Circulate the strategy', owner='police', due='2026-07-31')
            actions = area.year([meeting]).to_pandas('actions')
            self.assertEqual((len(actions), actions['days_late'].dropna().tolist()), (1, days_late))


if __name__ == '__main__':
    unittest.main()
