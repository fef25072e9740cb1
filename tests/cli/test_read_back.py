# SPDX-License-Identifier: LGPL-2.1-or-later
"""The check and the read-back show where a partnership's own rules run, and give their figures."""
import os
import pathlib
import re
import unittest

from command import CommandTest

HEAD = 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
MANUAL = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'doc', 'model.md')


def timescales(**starts):
    return 'timescales:\n  add:\n' + ''.join(
        f'    {name}: {{name: Task, limit: 10 working days, starts: {event}, met-by: {name}-sent}}\n'
        for name, event in starts.items())


class ReadBack(CommandTest):
    def warnings(self, rules, code=None):
        """The path of each warning, or of those with this code. The overlay must pass the check."""
        status, out, err = self.run_command('policy', 'check', self.file('ours.yaml', HEAD + rules))
        self.assertEqual(status, 0, out + err)
        found = re.findall(r'(\S+): warning: .*?^  \[([a-z-]+)\]$', out + err, re.S | re.M)
        return [path for path, its_code in found if code in (None, its_code)]

    def read(self, rules, section):
        answer = self.answer('policy', 'show', 'rutland', '--model', '--on', '2026-06-01',
                             '--packs', self.file('ours.yaml', HEAD + rules))
        return {line['id']: line for each in answer['overview']['sections'] if each['id'] == section
                for line in each['lines']}

    def test_a_start_that_nothing_else_uses_is_reported(self):
        minutes = timescales(minutes='meeting-held')
        for rules, expected in (
                (minutes, ['minutes']),
                (timescales(minutes='meeting-held', log='meeting-held'), ['minutes', 'log']),
                (timescales(minutes='meeting-held', reply='minutes-sent'), ['minutes']),
                (minutes + 'reasons: {timescales.minutes: It is a family meeting.}\n', []),
                (minutes + 'casework: {events: {meeting-held: {name: Family meeting held}}}\n', []),
                (timescales(letter='referral-received', note='child-seen'), [])):
            with self.subTest(rules):
                self.assertEqual(self.warnings(rules, 'no-effect'), [f'timescales.add.{name}' for name in expected])

    def test_an_unknown_reporter_is_reported(self):
        for condition, n in (('reporter: teachr', 1), ('reporter: gp', 1), ('record-keeper: head', 1),
                             ('reporter: teacher', 0), ('reporter: childminder', 0)):
            with self.subTest(condition):
                rules = f'casework: {{steps: {{tell-head: {{starts: [{{{condition}}}], do: Tell the head.}}}}}}\n'
                self.assertEqual(len(self.warnings(rules)), n)

    def test_each_own_timescale_has_its_kind_of_record(self):
        rules = (timescales(minutes='meeting-held', receipt='pledged')
                 + '    audit: {name: Audit, repeats: {every: 2 years}, starts: arrangements-in-force, met-by: did}\n'
                 + '  agency-returns: 5 working days\n'
                 + 'escalation: {ladders: {between-practitioners: [Workers: 2 days, Managers: no limit]}}\n')
        for section, line, expected in (('timescales', 'minutes', "'concern'"), ('timescales', 'receipt', 'not on any'),
                                        ('duties', 'record', "'partnership'"), ('reviews', 'record', "'incident'"),
                                        ('escalation/between-practitioners', 'record', "'dispute'")):
            with self.subTest(section=section, line=line):
                self.assertIn(expected, self.read(rules, section)[line]['text'])

    def test_a_timescale_from_another_record_is_not_put_in_a_childs_case(self):
        rules = ('timescales:\n  add:\n    notify-looked-after-death: 2 working days\n'
                 '    offer: {name: Offer, kind: expiry, limit: 3 days, starts: pledged}\n'
                 '    draft: {name: Draft, limit: 9 days, direction: before, starts: {due-of: yearly-report},'
                 ' met-by: drafted}\n'
                 '    ring: {name: Ring, limit: 3 days, starts: {due-of: referral-decision}, met-by: rang}\n')
        answer = self.text('policy', 'show', 'rutland', '--model', '--on', '2026-06-01',
                           '--packs', self.file('ours.yaml', HEAD + rules))
        found = re.findall(r"kind '(\w+)'|not on any", ' '.join(answer.partition('Other timescales')[2].split()))
        self.assertEqual(found, ['incident', '', '', 'concern'])
        self.assertEqual(self.warnings(rules, 'no-effect'), [])

    def test_each_proportion_has_its_figure(self):
        for shares, expected in (
                ('proportions: {local-authority: 1, health: 1, police: 1}', ['1 part in 3 (33.3%) of the total'] * 2),
                ('flat: {police: 100}, proportions: {local-authority: 3, health: 1}',
                 ['3 parts in 4 (75%) of what is left', '1 part in 4 (25%) of what is left'])):
            lines = self.read(f'funding: {{shares: {{says: We share the cost., {shares}}}}}\n', 'fund')
            for who, text in zip(('local-authority', 'health'), expected):
                self.assertIn(text, lines[who]['text'])

    def test_the_manuals_risk_threshold_reads_back(self):
        rules = re.search(r'## The risk threshold.*?```yaml\n(.*?)```', MANUAL.read_text('utf-8'), re.S)[1]
        self.assertEqual(self.warnings(rules), [])
        for text, expected in ((rules, [('own', '0 to 14'), ('own', '15 or more')]),
                               ('', [('suggested', scores) for scores in ('0 to 11', '12 to 19', '20 or more')])):
            lines = self.read(text, 'risks').values()
            self.assertEqual([(line['origin'], line['label'].partition(' of ')[2]) for line in lines], expected)


if __name__ == '__main__':
    unittest.main()
