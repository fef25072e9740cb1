# SPDX-License-Identifier: LGPL-2.1-or-later
"""What nobody has read, or not for a year; what the documents leave open; and the manual's list of actors."""
import json
import os
import pathlib
import re
import unittest

from command import CommandTest

PACK = '''safeguard-pack: 1
id: borchester-2026
area: borchester
in-force: {from: 2026-01-01}
builds-on: [england]
sources:
  steps: {title: Our steps, url: "https://example.org/steps", read: 2026-06-01}
  memo: {title: A memo, verified: false, because: it was lost}
  list: {title: Our list}
contacts:
  desk: {name: The desk, telephone: 01632 960000, cite: {document: list}}
timescales:
  managers-settle:
    {name: The managers settle it, limit: 1 day, starts: not-stated, met-by: left-managers, gap: from-when,
     cite: [{document: steps, section: one}, {document: steps, section: two}]}
escalation:
  ladders:
    between-practitioners:
      name: A disagreement
      stages:
        - {id: managers, name: The managers, do: settle it, holder: parties, leads-to: [heads],
           clocks: [managers-settle], cite: {document: memo}}
        - {id: heads, name: The heads, do: settle it, holder: parties, cite: {document: memo}}
      cite: {document: memo}
gaps:
  - {id: from-when, where: timescales/managers-settle, says: from when is not said, cite: {document: steps}}
'''


class ToCheckTest(CommandTest):
    def setUp(self):
        super().setUp()
        self.packs = ('--packs', self.file('borchester.yaml', PACK))

    def own(self, day):
        listed = self.answer('policy', 'list', '--to-check', '--on', day, *self.packs)['to_check']
        return {one['document']: one for one in listed if one['areas'] == ['borchester']}

    def test_the_time_limits_of_2026_come_first(self):
        listed = self.answer('policy', 'list', '--to-check', '--on', '2026-12-01')['to_check']
        first = listed[0]
        self.assertEqual((first['document'], first['state'], first['every_area']),
                         ('Working Together to Safeguard Children 2026', 'not-read', True))
        self.assertTrue(first['url'].startswith('https://www.gov.uk/'))
        self.assertEqual(first['rules'][0]['section'], 'timescales')
        limits = {rule['name']: rule['value'] for one in listed if one['url'] == first['url'] for rule in one['rules']
                  if rule['section'] == 'timescales'}
        self.assertEqual((limits['Child and family assessment'], limits['Rapid review']),
                         ('45 working days', '15 working days'))
        used = [len(one['areas']) for one in listed]
        self.assertEqual(used, sorted(used, reverse=True))
        self.assertIn('read-in-part', {one['state'] for one in listed if one['areas'] == ['leeds']})

    def test_one_screen_with_an_address_that_can_be_opened(self):
        text = self.text('policy', 'list', '--to-check', '--on', '2026-12-01', columns=80)
        self.assertLessEqual(len(text.splitlines()), 25)
        self.assertRegex(text, r'link +https://\S+summary-of-changes\n')
        self.assertIn('Child and family assessment: 45 working days',
                      self.text('policy', 'list', '--to-check', '--on', '2026-12-01', '--explain'))

    def test_what_was_read_is_listed_after_a_year(self):
        self.assertEqual({title: one['state'] for title, one in self.own('2027-06-01').items()},
                         {'A memo': 'not-read', 'Our list': 'not-checked'})
        self.assertEqual(self.own('2027-06-01')['A memo']['because'], 'it was lost')
        steps = self.own('2027-06-02')['Our steps']
        self.assertEqual((steps['state'], steps['read'], steps['url'], len(steps['rules'])),
                         ('read-long-ago', '2026-06-01', 'https://example.org/steps', 1))
        self.assertEqual(self.own('2025-06-01'), {})

    def test_what_makes_no_sense_is_refused(self):
        self.assert_misused(('policy', 'list', '--explain'), '--to-check')
        request = b'{"safeguard-request": 1, "verb": "policy-list", "to-check": true}\n'
        _, out, _ = self.run_command('serve', given=request)
        self.assertEqual(json.loads(out)['error']['code'], 'day-not-given')
        self.file('borchester.yaml', PACK.replace('read: 2026-06-01', 'read: lately'))
        self.assertEqual(self.run_command('policy', 'check', 'borchester.yaml')[0], 1)

    def test_gaps_are_a_section(self):
        asked = ('policy', 'show', '--section', 'gaps', '--on', '2026-12-01', *self.packs, 'borchester')
        gap = next(gap for gap in self.answer(*asked)['gaps'] if gap['id'] == 'from-when')
        self.assertEqual((gap['where'], gap['says']), ('timescales/managers-settle', 'from when is not said'))
        self.assertIn('from-when: from when is not said (Our steps)', self.text(*asked))

    def test_a_limit_without_a_start_is_told_once(self):
        due = self.text('due', *self.packs, '-p', 'borchester', 'managers-settle', '2026-12-18', '--readings')
        self.assertEqual(set(re.findall(r'by (\w+ \d+ \w+ \d+)', due)), {'Sat 19 Dec 2026'})
        dispute = {'id': 'd', 'parties': ['school', 'local-authority'], 'kind': 'between-practitioners',
                   'events': [{'type': 'raised', 'at': '2026-12-18', 'by': 'school'}]}
        asked = ('dispute', *self.packs, '-p', 'borchester', '-')
        self.assertIn('allows 1 day but does not say when that starts',
                      ' '.join(self.text(*asked, given=json.dumps(dispute).encode()).split()))
        told = self.text(*asked, '--no-model', given=json.dumps(dispute).encode())
        self.assertIn('allows 1 day but does not say when that starts', told)
        self.assertNotIn('no set timescale', told)

    def test_the_manual_lists_the_national_actors(self):
        page = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'doc/reference/pack-format.md').read_text('utf-8')
        table = page.split('| Who | Ids |')[1].split('\n\n')[0]
        actors = self.answer('policy', 'show', '--section', 'procedures', '--on', '2026-12-01', 'england')['actors']
        self.assertEqual(set(re.findall(r'`([a-z-]+)`', table)), {actor['id'] for actor in actors})


if __name__ == '__main__':
    unittest.main()
