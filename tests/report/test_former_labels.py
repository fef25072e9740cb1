# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard report check compares a new draft with last year's page, whose tables version 1.2 labelled differently."""
import json
import pathlib
import re
import subprocess
import unittest

import test_verb

CENSUS = str(test_verb.EXAMPLES / 'files' / 'census.xml')
CENSUS_YEAR = '2023-24'
# The title, first heading and rows that version 1.2 wrote.
ACTIVITY = ('Activity beside last year', 'Indicator', ['Referrals'])
RETURNS = ("From the council's returns", 'What',
           ['Referrals', 'Assessments completed', 'Section 47 enquiries', 'Initial conferences',
            'Protection plans begun', 'Protection plans ended', 'Protection plans open'])
# So far from this year's figures that only a table with the same labels is compared.
REPORTED = 9000


def old_page(table, suffix=''):
    title, heading, labels = table
    rows = ''.join(f'<tr><th>{label}{suffix}</th><td>1</td><td>{REPORTED}</td></tr>' for label in labels)
    return (f'<!DOCTYPE html><html><body><table><caption>{title}</caption><thead><tr><th>{heading}</th>'
            f'<th>2023-24</th><th>2024-25</th></tr></thead><tbody>{rows}</tbody></table></body></html>')


class FormerLabelsTest(unittest.TestCase):
    setUp, write, call = (getattr(test_verb.VerbTest, name) for name in ('setUp', 'write', 'call'))

    def draft(self, year='2025-26'):
        """The page's tables for two years, as for 2025-26. Small numbers are suppressed, so every figure is set."""
        # A table with only small numbers is left out, so the census has each child six times.
        census = pathlib.Path(CENSUS).read_text('utf-8')
        children = re.search(r'<Child>.*</Child>', census, re.S)[0]
        copies = ''.join(children.replace('</LAchildID>', f'{i}</LAchildID>') for i in range(6))
        (self.home / 'census.xml').write_text(census.replace(children, copies), 'utf-8')
        done = self.call('office', '--year', year, '--returns', 'census.xml', '--output', 'draft.html')
        self.assertEqual(done.returncode, 0, done.stderr)
        page = (self.home / 'draft.html').read_text('utf-8').replace('2022-23', '2024-25').replace('2023-24', '2025-26')
        tables = re.findall(r'<table aria-label.*?</table>', page, re.S)
        return re.sub(r'<td[^>]*>.*?</td>', '<td>50</td>', ''.join(t for t in tables if '>2024-25<' in t))

    def count_faults(self, draft, last_year):
        (self.home / 'this.html').write_text(draft, 'utf-8')
        (self.home / 'last.html').write_text(last_year, 'utf-8')
        done = subprocess.run([test_verb.COMMAND, 'report', 'check', 'this.html', 'last.html', '--json'],
                              cwd=self.home, check=False, capture_output=True, encoding='utf-8')
        count = len(json.loads(done.stdout)['faults'])
        self.assertEqual(done.returncode, min(count, 1), done.stderr)
        return count

    def test_activity(self):
        self.assertEqual(self.count_faults(self.draft(), old_page(ACTIVITY)), 1)

    def test_returns(self):
        draft = re.sub(r' \(part of the year only\)', '', self.draft(CENSUS_YEAR))
        self.assertEqual(self.count_faults(draft, old_page(RETURNS)), len(RETURNS[2]))

    def test_returns_for_part_of_a_year(self):
        draft = re.sub(r'(<th scope="row">[^<(]*?)(?: \([^<]*)?</th>', r'\1 (part of the year only)</th>',
                       self.draft(CENSUS_YEAR))
        self.assertEqual(self.count_faults(draft, old_page(RETURNS, ' (in a part of the year)')), len(RETURNS[2]))

    def test_another_table_is_not_compared(self):
        self.assertEqual(self.count_faults(self.draft(), old_page(('Neighbouring areas', *ACTIVITY[1:]))), 0)


if __name__ == '__main__':
    unittest.main()
