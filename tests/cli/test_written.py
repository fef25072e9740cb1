# SPDX-License-Identifier: LGPL-2.1-or-later
"""Cases as people and programs write them: yes and no for a fact, null for what is not recorded."""
import json
import unittest

from command import STOCKPORT, CommandTest


class WrittenTest(CommandTest):
    def result(self, text, name='concern.yaml'):
        return self.answer('assess', *STOCKPORT, self.file(name, text))['result']

    def test_yes_and_no(self):
        plain = self.result('absent: [complex-needs, significant-harm]\npresent: [needs-unclear]\n')
        for no, yes in (('no', 'yes'), ('No', 'YES'), ('"no"', '"yes"'), ('false', 'true'),
                        ('absent', 'present')):
            with self.subTest(no=no):
                self.assertEqual(self.result(f'facts: {{complex-needs: {no}, significant-harm: {no}, '
                                             f'needs-unclear: {yes}}}\n'), plain)

    def test_not_known_is_not_absent(self):
        plain = self.result('present: [needs-unclear]\n')
        for unknown in ('unknown', '"not known"', 'null', '~', ''):
            with self.subTest(unknown=unknown):
                self.assertEqual(self.result('present: [needs-unclear]\n'
                                             f'facts:\n  significant-harm: {unknown}\n'), plain)

    def test_null_where_nothing_is_recorded(self):
        recorded = {'date': '2019-10-01', 'present': ['significant-harm']}
        nulls = {**recorded, 'absent': None, 'facts': None, 'judgements': None,
                 'events': {'referral-received': None}}
        self.assertEqual(self.result(json.dumps(nulls), 'concern.json'),
                         self.result(json.dumps(recorded), 'concern.json'))
        self.assert_refused(('incident', *STOCKPORT, self.file('c.json', '{"presant": null}')),
                            'unknown-key')

    def test_null_in_one_of_many_records(self):
        review = {'id': 'r-1', 'events': [{'type': 'authority-aware', 'at': '2019-10-07'}]}
        diary = [self.answer('diary', *STOCKPORT, '--at', '2019-10-08', self.file('r.json', text))
                 for text in (json.dumps(review), json.dumps({**review, 'parties': None}))]
        self.assertEqual(*diary)


AT = ('--at', '2026-03-20T12:00')
IN_LEEDS = ('--policy', 'leeds', *AT)


class Notes(CommandTest):
    """A journey and a dispute told in a note, in place of a file."""

    def filed(self, *arguments, **record):
        record['events'] = [{'type': kind, 'at': day} for kind, day in record['events']]
        return self.answer(*arguments, '-', given=json.dumps({'id': 'note', **record}).encode())

    def test_a_journey_is_answered_as_its_record(self):
        record = self.filed('journey', *AT, events=[('referral', '2026-03-02'), ('strategy', '2026-03-05')])
        for note in ('referral 2 March 2026, strat held 5 March 2026',
                     'Referred on 2/3/2026 and strategy meeting on the 5th March 2026.',
                     '2 March 2026: referral from school; 5 March 2026: strat',
                     'referral, March 2nd, 2026, then strat 2026-03-05'):
            with self.subTest(note):
                told = self.answer('journey', *AT, note)
                self.assertEqual((told['result'], told['summary']), (record['result'], record['summary']))
                self.assertEqual([one['for'] for one in told['taken']],
                                 ['Referral, Mon 2 Mar 2026', 'Strategy discussion, Thu 5 Mar 2026'])

    def test_days_are_counted_from_today(self):
        told = self.answer('journey', 'referral 3 days ago, strat held yesterday')
        self.assertEqual([level['days'] for level in told['result']['levels']][0], 2)

    def test_too_many_parts(self):
        note = 'seen at school, ' * 301
        self.assert_refused(('journey', *AT, note), 'too-large', 'more than 300 parts', 'call 999')
        status, out, _ = self.run_command('dispute', *IN_LEEDS, '--json', note + '. He is not breathing.')
        self.assertEqual((status, json.loads(out)['error']['code']), (1, 'too-large'))
        self.assertIn('danger', json.loads(out))

    def test_a_step_without_a_day(self):
        self.assertIn('Strategy discussion (no date given, so Mon 2 Mar 2026 is assumed)',
                      self.text('journey', *AT, 'referral 2 March 2026, strat held'))

    def test_what_has_not_happened_is_left_out(self):
        record = self.filed('journey', *AT, events=[('referral', '2026-03-02')])
        for more in ('no strat yet', 'case to be closed', 'not closed', 'ICPC booked for 25 March 2026', 'xyzzy',
                     'strat 23 March 2026', 'strat 30 Feb 2026', 'assessment overdue', "strat wasn't held"):
            with self.subTest(more):
                told = self.answer('journey', *AT, f'referral 2 March 2026, {more}')
                self.assertEqual(told['result'], record['result'])
                self.assertRegex(told['left_out'][0]['message'], '^part 2 of the note')

    def test_steps_that_sound_like_denials(self):
        for note, name in (('no further action', 'No further action'), ('child in need plan', 'Child in need plan')):
            self.assertRegex(self.answer('journey', *AT, note)['taken'][0]['for'], f'^{name}')

    def test_a_dispute_is_answered_as_its_record(self):
        record = self.filed('dispute', *IN_LEEDS, kind='between-practitioners', parties=['school', 'social care'],
                            events=[('raised', '2026-03-02'), ('escalated', '2026-03-09')])
        for more in ('', ', not resolved', ', he has settled at nursery'):
            told = self.answer('dispute', *IN_LEEDS, 'school disagrees with social care, raised 2 March 2026, '
                               f'escalated 9 March 2026{more}')
            self.assertEqual(told['result'], record['result'])
            self.assertNotIn('left_out', told)
        self.assertIn('resolved', self.text('dispute', *IN_LEEDS, 'raised 2 March 2026, it was resolved 9 March 2026')
                      .splitlines()[0])
        self.assertEqual(self.answer('dispute', 'the partners disagree')['result']['kind'], 'between-partners')

    def test_danger_always_surfaces(self):
        for verb in ('journey', 'dispute'):
            for note in ('baby not breathing', 'referral 2 March 2026, dad is outside, he has a knife',
                         'closed 3 March 2026, resolved 4 March 2026, she has taken 30 tablets 30 Feb 2026',
                         'overdose 25 March 2026'):
                for area in ('leeds', 'nowhere'):
                    with self.subTest(verb=verb, note=note, area=area):
                        out = self.run_command(verb, '--policy', area, *AT, note)[1]
                        self.assertRegex(out, '^!!! (IMMEDIATE|POSSIBLE) DANGER\n!!! .*all 999')

    def test_harm_in_a_dispute_is_not_passed_over(self):
        said = ' '.join(self.text('dispute', *IN_LEEDS, 'GP disagrees with MASH about bruises on a baby').split())
        self.assertIn("may describe harm, which needs to be assessed separately", said)

    def test_a_name_with_an_ending_is_a_file(self):
        for verb in ('journey', 'dispute'):
            self.assert_refused((verb, 'missing.json'), 'file-unreadable')


if __name__ == '__main__':
    unittest.main()
