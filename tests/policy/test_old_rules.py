# SPDX-License-Identifier: LGPL-2.1-or-later
"""Expired overlays, old packs and the end of the list of bank holidays are reported, and change nothing else."""
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import safeguard

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACKS = datetime.date(*map(int, (ROOT / 'src/packs/VERSION').read_text().split('.')))
OURS = {'safeguard-pack': 1, 'id': 'ours-2026', 'overlays': 'leeds', 'title': 'Our rules',
        'in-force': {'from': '2026-04-01', 'to': '2027-03-31'},
        'adopts': {'model': 2026, 'by': 'the lead safeguarding partners'},
        'governance': {'bodies': {'executive': {'name': 'the Board', 'quorum': '4 members and all three partners'}}}}
RENEWED = OURS | {'id': 'ours-2027', 'in-force': {'from': '2027-04-15', 'to': '2027-09-30'}}
HOLIDAY = {'safeguard-pack': 1, 'id': 'holiday', 'overlays': 'leeds', 'title': 'A holiday',
           'in-force': {'from': '2027-04-01'},
           'calendar': {'one-offs': {'extra': {'date': '2027-05-10', 'name': 'Bank holiday',
                                               'published': '2027-01-04'}}}}


def years_after(day, years):
    return day.replace(year=day.year + years)


def meeting(area):
    record = area.create('meeting', 'm-1')
    record.add('opened', body='executive')
    for agency in ('police', 'health', 'local-authority'):
        record.add('attended', person=f'P-{agency}', agency=agency)
    return record


class OldRulesTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def save(self, *overlays):
        paths = [self.folder / f'{overlay["id"]}.json' for overlay in overlays]
        for path, overlay in zip(paths, overlays):
            path.write_text(json.dumps(overlay))
        return paths

    def open(self, day, *overlays, area='leeds'):
        return safeguard.Area.open(area, now=f'{day}T10:00', packs=self.save(*overlays))

    def command(self, day, *arguments):
        run_at = ROOT / 'tests/clock/run-at'
        done = subprocess.run([run_at, f'{day}T10:00', os.environ['SAFEGUARD'], *arguments], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ''))
        return ' '.join(done.stdout.split())


class ExpiredOverlay(OldRulesTest):
    def named(self, day, *overlays, area='leeds'):
        result = meeting(self.open(day, *overlays, area=area)).evaluate()
        named = [overlay['id'] for overlay in overlays if f"'{overlay['id']}'" in (result.summary.caveat or '')]
        self.assertEqual('overlay-expired' in [finding.code for finding in result.findings], bool(named))
        return named

    def test_it_is_named_from_the_day_after_it_ends(self):
        for area in ('leeds', 'rutland', 'stockport', 'kent'):
            with self.subTest(area):
                ours = OURS | {'overlays': area}
                self.assertEqual(self.named('2027-03-31', ours, area=area), [])
                self.assertEqual(self.named('2027-04-01', ours, area=area), ['ours-2026'])

    def test_every_kind_of_record_names_it(self):
        area = self.open('2027-04-02', OURS)
        for kind in ('concern', 'meeting', 'incident', 'dispute', 'fund', 'audit', 'risk', 'partnership'):
            with self.subTest(kind):
                self.assertIn('ours-2026', str(area.create(kind).evaluate().summary))

    def test_another_areas_overlay_is_not_named(self):
        self.assertEqual(self.named('2027-04-02', OURS, area='kent'), [])

    def test_a_replacement_ends_the_notice_once_it_starts(self):
        for day, named in (('2027-04-14', ['ours-2026']), ('2027-04-15', []), ('2027-10-01', ['ours-2027'])):
            self.assertEqual(self.named(day, OURS, RENEWED), named, day)

    def test_an_overlay_about_something_else_replaces_nothing(self):
        subgroup = {key: HOLIDAY[key] for key in HOLIDAY if key != 'calendar'} | {
            'id': 'subgroup', 'governance': {'bodies': {'neglect-group': {'name': 'the Neglect Group'}}}}
        for other in (HOLIDAY, subgroup):
            self.assertEqual(self.named('2027-06-01', OURS, other), ['ours-2026'])

    def test_a_copy_with_a_later_end_replaces_it(self):
        longer = RENEWED | {'in-force': {'from': '2026-04-01', 'to': '2028-03-31'}}
        self.assertEqual(self.named('2027-06-01', OURS, longer), [])

    def test_a_result_for_an_earlier_time_does_not_name_it(self):
        record = meeting(self.open('2027-03-30', OURS))
        later = self.open('2027-06-01', OURS).load(record.to_json())
        self.assertNotIn('ours-2026', later.evaluate('2027-03-30T12:00').summary.caveat or '')

    def test_the_check_warns_and_passes(self):
        def expiry_warnings(day, *overlays):
            answers = json.loads(self.command(day, 'policy', 'check', '--json', *self.save(*overlays, HOLIDAY)))
            return [(issue['severity'], issue['code']) for answer in answers for issue in answer['issues']
                    if issue['at']['path'] == 'in-force.to']

        self.assertEqual(expiry_warnings('2027-03-31', OURS), [])
        self.assertEqual(expiry_warnings('2027-04-01', OURS), [('warning', 'no-effect')])
        self.assertEqual(expiry_warnings('2027-05-01', OURS, RENEWED), [])

    def test_an_answer_with_its_own_layout_names_it(self):
        (self.folder / 'cases.jsonl').write_text('{"present": ["neglect"]}\n' * 2)
        (self.folder / 'records').mkdir()
        meeting(self.open('2027-03-30', OURS)).save(self.folder / 'records/m-1.json')
        for asked in (('policy', 'show', 'leeds'), ('assess', 'cases.jsonl', '--area', 'leeds'),
                      ('year', 'records', '--area', 'leeds'), ('show', 'records')):
            with self.subTest(asked):
                text = self.command('2031-04-02', *asked, '--packs', *self.save(OURS))
                self.assertEqual((text.count("'ours-2026'"), text.count('4 years old')), (1, 1))


class OldPacks(OldRulesTest):
    def concern(self):
        record = self.open(PACKS, area='rutland').create('concern')
        record.add('facts', neglect=True)
        return record

    def test_the_notice_starts_after_12_months_and_changes_nothing_else(self):
        record, first = self.concern(), years_after(PACKS, 1)
        before, after = (record.evaluate(day).summary for day in (first - datetime.timedelta(1), first))
        self.assertNotIn('months old', before.caveat)
        self.assertIn('12 months old', after.caveat)
        # The advice changes before a weekend or a holiday, so compare the same day of the week, well before Christmas.
        before = record.evaluate(first - datetime.timedelta(weeks=5)).summary
        self.assertNotIn('months old', before.caveat)
        self.assertEqual((after.headline, after.urgency, after.safety_notices, after.other_notices),
                         (before.headline, before.urgency, before.safety_notices, before.other_notices))
        self.assertIn('4 years old', str(record.evaluate(years_after(PACKS, 4)).summary))

    def test_it_depends_on_the_results_time(self):
        record = self.open(years_after(PACKS, 4), area='rutland').load(self.concern().to_json())
        self.assertNotIn(' old', record.evaluate(PACKS).summary.caveat)

    def test_a_new_overlay_is_printed_without_it(self):
        text = self.command(years_after(PACKS, 4), 'policy', 'new', '--starter', 'rutland')
        self.assertIn('overlays: rutland', text)
        self.assertNotIn('years old', text)


class BankHolidays(OldRulesTest):
    def test_a_later_date_says_where_the_list_ends(self):
        for asked in (('working-days', 'today', '10'), ('due', 'icpc', 'today'), ('due', 'icpc', 'today', '--explain')):
            with self.subTest(asked):
                self.assertNotIn('31 Dec 2028', self.command('2028-06-01', *asked))
                text = self.command('2032-06-01', *asked)
                self.assertIn('31 Dec 2028', text)
                self.assertNotRegex(text, 'not (been )?published')


if __name__ == '__main__':
    unittest.main()
