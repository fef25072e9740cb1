# SPDX-License-Identifier: LGPL-2.1-or-later
"""A caseload of stored concerns, and the intervals that a caseload shares with them."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

import safeguard

ROOT = Path(__file__).resolve().parents[2]
MAKE = ROOT.parent / 'shared' / 'data' / 'caseload' / 'make.py'
DATES = {'CINreferralDate': 'referral-received', 'AssessmentActualStartDate': 'assessment-started',
         'AssessmentAuthorisationDate': 'assessment-completed', 'S47ActualStartDate': 'strategy-discussion',
         'DateOfInitialCPC': 'initial-conference-held', 'CPPstartDate': 'child-protection-plan-began',
         'CPPreviewDate': 'review-conference-held', 'CPPendDate': 'child-protection-plan-ended',
         'CINclosureDate': 'case-closed'}
OVERLAY = {'safeguard-pack': 1, 'id': 'trial', 'title': 'Invented rules', 'overlays': 'rutland',
           'in-force': {'from': '2024-01-01'}, 'sources': {'ours': {'title': 'Our procedures'}},
           'timescales': {'plan-visit': {'name': 'Visit', 'limit': '1 week', 'starts': 'child-protection-plan-began',
                                         'met-by': 'child-seen', 'repeats': {'every': '2 weeks'},
                                         'cite': {'document': 'ours'}}}}


def store(child, *events, area='england', **more):
    """Each event is (type, date) or (type, date, fields)."""
    return {'safeguard-record': 1, 'kind': 'concern', 'id': child, 'area': area, **more,
            'events': [{'type': name, 'at': day, **dict(*fields)} for name, day, *fields in events]}


def as_lines(*records):
    return '\n'.join(map(json.dumps, records)).encode()


def read_events(child):
    for block in child.iter():
        for element in block:
            if element.tag in DATES and element.text:
                fields = {'DateOfInitialCPC': {'plan': False},
                          'CPPstartDate': {'x-number-of-previous-cpp': block.findtext('NumberOfPreviousCPP')}}
                yield DATES[element.tag], element.text, fields.get(element.tag, {})
        if block.findtext('ReferralNFA') in ('1', 'true'):
            yield 'no-further-action', block.findtext('CINreferralDate')
        if block.findtext('ICPCnotRequired') in ('1', 'true'):
            yield 'conference-not-required', block.findtext('S47ActualStartDate')


def convert(census):
    return [store(child.findtext('.//LAchildID'),
                  *sorted(read_events(child), key=lambda event: (event[1], event[0] == 'case-closed')))
            for child in ElementTree.parse(census).iter('Child')]


def list_figures(caseload):
    return {row['id']: (row['numerator'], row['denominator'], row['status']) for row in caseload.measures}


def list_overdue(files, **keys):
    caseload = safeguard.Caseload(files, **{'year': '2025-03-31', **keys})
    return [(row['child'], row['duty'], str(row['due'])) for row in caseload.overdue]


class Census(unittest.TestCase):
    maxDiff = None

    def compare(self, path):
        census, records = safeguard.Caseload(path), as_lines(*convert(path))
        for files in records, [path, records]:
            found = safeguard.Caseload(files, year=str(census.last_day))
            self.assertEqual(list_figures(found), list_figures(census))
            self.assertEqual(found.n_children, census.n_children)
        return list_figures(census)

    def test_example(self):
        self.assertTrue(self.compare(ROOT / 'examples' / 'files' / 'census.xml'))

    @unittest.skipUnless(MAKE.exists(), 'the test data is not beside the tree')
    def test_generated_council(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([sys.executable, str(MAKE), folder, '400'], check=True)
            self.assertEqual(len(self.compare(max(Path(folder).glob('c*.xml')))), 8)


class Files(unittest.TestCase):
    # 45 working days are nine weeks.
    A, B = (store(child, ('referral-received', '2025-01-06'), **{'x-team': 'North'}) for child in 'AB')
    LATE = [('A', 'assessment', '2025-03-10'), ('B', 'assessment', '2025-03-10')]

    def test_each_form(self):
        area = safeguard.Area.open('england')
        for files in (as_lines(self.A, self.B), json.dumps([self.A, self.B], indent=0).encode('utf-16'),
                      [json.dumps(one, indent=2).encode('utf-8-sig') for one in (self.A, self.B, self.A)],
                      [area.load(json.dumps(one)) for one in (self.A, self.B)]):
            self.assertEqual(list_overdue(files), self.LATE)

    def test_defaults_and_columns(self):
        caseload = safeguard.Caseload(as_lines(self.A), today='2025-03-20', by='team')
        self.assertEqual((str(caseload.first_day), str(caseload.last_day)), ('2024-04-01', '2025-03-20'))
        self.assertEqual([row['team'] for row in caseload.overdue], ['North'])
        self.assertEqual({row['group'] for row in caseload.measures}, {None, 'North'})

    def test_a_damaged_record_costs_only_itself(self):
        text = as_lines(self.A, store('C'))[:-9] + b'\n' + as_lines(self.B, store('D', kind='dispute'))
        self.assertEqual(list_overdue(text), self.LATE)
        self.assertEqual([row['line'] for row in safeguard.Caseload(text).faults], [2, 4])
        with self.assertRaises(safeguard.Error):
            safeguard.Caseload(as_lines(store('D', kind='dispute')))

    def test_the_newer_copy_counts_up_to_the_date_asked_for(self):
        newer = store('A', ('referral-received', '2025-01-06'), ('assessment-completed', '2025-03-21'))
        for records in ((self.A, newer), (newer, self.A)):
            self.assertEqual(list_overdue(as_lines(*records)), [])
            self.assertEqual(list_overdue(as_lines(*records), year='2025-03-20'), self.LATE[:1])

    def test_missing_local_rules_are_reported(self):
        caseload = safeguard.Caseload(as_lines({**self.A, 'x-safeguard-overlays': ['trial']}))
        self.assertEqual(len(caseload.faults), 1)

    def test_a_damaged_item_in_a_list(self):
        for item in (b'null,', as_lines(store('C'))[:-9] + b'\n  '):
            text = b'[' + item + as_lines(self.A) + b',' + as_lines(self.B) + b']'
            self.assertEqual(list_overdue(text), self.LATE)
            self.assertEqual(len(safeguard.Caseload(text).faults), 1)

    def test_null_is_an_empty_column(self):
        record = store('A', ('referral-received', '2025-01-06', {'x-cin-referral-date': None}), **{'x-team': None})
        caseload = safeguard.Caseload(as_lines(record))
        self.assertEqual(([row['team'] for row in caseload.overdue], len(caseload.faults)), ([None], 0))


class Gaps(unittest.TestCase):
    PLANS = b'Child ID,Child protection plan start date\nA,2024-06-03\n'
    SEEN = as_lines(store('B', ('child-protection-plan-began', '2025-03-03'), ('child-seen', '2025-03-20')))

    def test_a_record_does_not_hide_work_that_only_a_table_has(self):
        table = b'Child ID,Child protection plan start date,Date of latest review conference\nA,2024-06-03,\n'
        late = [('A', 'plan-review', '2024-09-03')]
        self.assertEqual(list_overdue([table, as_lines(Files.A)]), late + Files.LATE[:1])
        record = store('A', ('child-protection-plan-began', '2024-06-03'))
        self.assertEqual(list_overdue([table, as_lines(record)]), late)

    def test_a_record_does_not_make_other_children_overdue(self):
        caseload = safeguard.Caseload([self.PLANS, self.SEEN], year='2025-03-31')
        self.assertEqual((len(caseload.overdue), len(caseload.unknown)), (0, 1))

    def test_a_review_that_is_overdue_from_last_year_is_not_on_time(self):
        caseload = safeguard.Caseload(as_lines(store('A', ('became-looked-after', '2023-06-01'))), year='2025-03-31')
        self.assertEqual(list_figures(caseload)['looked-after-reviewed-in-time'][:2], (0, 1))

    def test_unknown_visits_are_left_out(self):
        imported = ('imported', '2024-06-03', {'stage': 'child-protection-plan', 'not-held': ['child-seen']})
        listed = b'Child ID,Child protection plan start date,Date of the last statutory visit\nA,2024-06-03,\n'
        for file, known in ((self.PLANS, 1), (listed, 2), (as_lines(store('A', imported)), 1),
                            (as_lines(store('A', imported, ('child-seen', '2025-01-06'))), 2),
                            (as_lines(store('A', ('child-protection-plan-began', '2024-06-03'))), 2)):
            caseload = safeguard.Caseload([file, self.SEEN], year='2025-03-31')
            self.assertEqual(list_figures(caseload)['protection-visits'][:2], (1, known))


class Intervals(unittest.TestCase):
    def check(self, table, record, duty, due, **keys):
        for files in (table.encode(), as_lines(record)):
            with self.subTest(files=files):
                self.assertEqual([row for row in list_overdue(files, **keys) if row[1] == duty], [('A', duty, due)])
                journey = safeguard.Caseload(files, child='A', year='2025-03-31', **keys).answer
                self.assertEqual([one['due'] for one in journey['result']['next'] if 'visit' in one['id']], [due])

    def test_placements(self):
        headings = ('Child ID,Date started to be looked after,Start date of most recent placement,Placement type,'
                    "Child's legal status,Date of latest statutory review,Date of last social work visit\n")
        parent = ('placement-described', '2023-06-01', {'placement-type': 'parent-interim-order'})
        review = ('looked-after-review-held', '2024-10-14')
        for cells, events, due in (('U6,C1,', (), '2024-12-16'), ('P1,C2,', (), '2024-12-16'),
                                   ('P1,C1,', (parent,), '2024-11-11'),
                                   ('P1,C1,2024-10-14', (parent, review), '2024-12-02'),
                                   ('U4,C2,', (('lasting-placement-a-year-old', '2024-06-01'),), '2025-02-04')):
            record = store('A', ('became-looked-after', '2023-06-01'), *events,
                           ('looked-after-child-visited', '2024-11-04'))
            self.check(f'{headings}A,2023-06-01,2023-06-01,{cells},2024-11-04\nB,2025-03-28,,,,,2025-03-31\n',
                       record, 'looked-after-visit', due)

    def test_local_visits(self):
        headings = 'Child ID,Child protection plan start date,Date of the last statutory visit\n'
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'trial.yaml').write_text(json.dumps(OVERLAY))
            door = safeguard.Door(packs=[folder])
        for seen, due in (('', '2025-02-10'), ('2025-03-03', '2025-03-17')):
            record = store('A', ('child-protection-plan-began', '2025-02-03'),
                           *([('child-seen', seen)] if seen else []), area='rutland')
            self.check(f'{headings}A,2025-02-03,{seen}\n', record, 'plan-visit', due, door=door, policy='rutland')
            self.assertEqual(list_overdue(f'{headings}A,2025-02-03,{seen}\n'.encode()), [])


if __name__ == '__main__':
    unittest.main()
