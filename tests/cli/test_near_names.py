# SPDX-License-Identifier: LGPL-2.1-or-later
"""Questions asked in the words of the areas' own documents."""
import json
import pathlib
import unittest

from command import CommandTest

BOARD = ('--policy', 'stockport', '--on', '2012-05-14')
REPORT = ('--policy', 'stockport', '--on', '2017-10-02')
STOCKPORT = ('--policy', 'stockport', '--on', '2020-01-15')
SALFORD = ('--policy', 'salford', '--on', '2023-06-01')
CHESHIRE = ('--policy', 'cheshire-west-and-chester', '--on', '2019-10-01')
MODEL = ('--policy', 'leeds', '--on', '2026-06-01', '--model')
FORM = 'case-review-notification-form'
EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'examples' / 'files'


def codes(answer):
    return [finding['code'] for finding in answer['findings']]


class May(CommandTest):
    def test_the_only_name_that_fits_is_used_and_reported(self):
        for policy, question, matter, may in (
                (BOARD, ('chair', 'summon', 'chief executive'), 'partner', 'yes'),
                (BOARD, ('the chair', 'summons', 'chief executive of the police'), 'partner', 'yes'),
                (BOARD, ('chair of the LSCB', 'refer', 'inspectorate'), 'concerns', 'yes'),
                (BOARD, ('LSCB chair', 'referred', 'concerns to Ofsted'), 'concerns', 'yes'),
                (BOARD, ('LSCB', 'review and update', 'terms of reference'), 'terms-of-reference', 'yes'),
                (REPORT, ('LADO', 'conduct', 'investigations'), 'allegation-investigation', 'no'),
                (STOCKPORT, ('QA subgroup', 'moderate', 'action plans'), 'action-plan', 'yes'),
                (SALFORD, ('reviewer', 'lead', 'practice review'), 'practice-review', 'yes'),
                (SALFORD, ('agency involved', 'leading', 'practice review'), 'practice-review', 'no'),
                (CHESHIRE, ('school', 'send', 'notification form'), FORM, 'yes')):
            with self.subTest(question=question):
                answer = self.answer('may', *policy, *question)
                self.assertEqual((answer['result']['matter'], answer['result']['may']), (matter, may))
                self.assertIn('right-name-matched', codes(answer))
                self.assertTrue(answer['summary']['notices'])

    def test_an_earlier_step_has_its_terms(self):
        step, = self.answer('may', *BOARD, 'chair', 'summon', 'partner')['summary']['steps']
        self.assertIn('full agreement', step['do'])

    def test_a_listed_name_is_not_reported(self):
        self.assertNotIn('right-name-matched', codes(self.answer('may', *BOARD, 'chair', 'summon', 'partner')))

    def test_a_word_that_changes_the_meaning_is_not_ignored(self):
        for policy, question, code in ((BOARD, ('deputy chair', 'summon', 'partner'), 'unknown-body'),
                                       (BOARD, ('chair', 'summon', 'meeting'), 'unknown-matter'),
                                       (SALFORD, ('executive', 'set', 'school budget'), 'unknown-matter'),
                                       (STOCKPORT, ('quality-assurance', 'manage', 'risks above 12'), 'unknown-matter'),
                                       (MODEL, ('lay member', 'agree', 'budget'), 'unknown-body')):
            with self.subTest(question=question):
                error = self.assert_refused(('may', *policy, *question), code)
                self.assertNotIn('lead-member', json.dumps(error))

    def test_a_transition_of_one_to_two_years_has_no_certain_end(self):
        for act, matter in ('mediate', 'dispute'), ('scrutinise', 'arrangements'):
            answer = self.answer('may', '--policy', 'stockport', '--on', '2021-12-10', 'independent-chair', act, matter)
            self.assertEqual((answer['result']['may'], codes(answer)[0]), ('no', 'right-ended'))
            self.assertIn('28 Sep 2021 at the latest', answer['summary']['headline'])
            self.assertIn('transition-length', [gap['id'] for gap in answer['undecided']])

    def test_a_suggestion_is_marked(self):
        rights = self.answer('may', *MODEL, 'executive', 'appoint', 'reviewer')['result']['said_of_body']
        self.assertTrue(next(right for right in rights if right['matter'] == 'action-plan')['suggested'])


class Who(CommandTest):
    def test_names(self):
        for policy, said, expected, matched in ((BOARD, 'chair of the LSCB', 'chair-of-the-board', True),
                                                (BOARD, 'lscb', 'partnership', False),
                                                (BOARD, 'CAF', 'common-assessment-framework', False),
                                                (REPORT, 'front door', 'massh', False),
                                                (REPORT, 'Operation Strive', 'strive', False),
                                                (STOCKPORT, 'length of the transition', 'transition-period', True),
                                                (STOCKPORT, 'data controller', 'local-authority', True),
                                                (SALFORD, 'chair of the education sub-group', 'head-teacher', True),
                                                (CHESHIRE, 'notification form', FORM, True)):
            with self.subTest(said=said):
                who = self.answer('who', *policy, said)['who']
                self.assertEqual((who['id'], 'matched' in who), (expected, matched))

    def test_one_word_must_be_the_main_noun(self):
        for said in ('child', 'protection', 'who is the child'):
            self.assertEqual(self.run_command('who', '-p', 'leeds', said)[0], 1)
        self.assertEqual(self.answer('who', '-p', 'leeds', 'protection team')['who']['id'], 'child-protection-team')

    def test_a_chair_whose_year_has_ended_is_not_named(self):
        who = self.answer('who', *CHESHIRE[:3], '2021-01-04', 'chair of the executive')['who']
        self.assertEqual((who['id'], who['chair']), ('executive', None))

    def test_thresholds(self):
        for policy, act in (BOARD, 'agree'), (STOCKPORT, 'agree'), (SALFORD, 'publish'), (CHESHIRE, 'publish'):
            with self.subTest(policy=policy):
                acts = self.answer('who', *policy, '--decides', 'thresholds')['decides']['acts']
                self.assertIn('partnership', next(one for one in acts if one['act'] == act)['who'])

    def test_checklists(self):
        for policy, said, fact in ((BOARD, 'independent chair', 'independent-of-the-authority'),
                                   (SALFORD, 'Reviewer', 'independent-of-the-agencies-involved')):
            answer = self.answer('check', *policy, said, '-', given=json.dumps({'absent': [fact]}).encode())
            self.assertEqual(answer['result']['answer'], 'no')


class Concerns(CommandTest):
    def summary(self, policy, at, fact, *absent):
        facts = {'present': [fact], 'absent': ['immediate-danger', *absent]}
        return self.answer('assess', *policy, '--at', at, '-', given=json.dumps(facts).encode())['summary']

    def test_early_help_in_2012_used_the_common_assessment_framework(self):
        summary = self.summary(BOARD, '2012-05-14T10:00', 'additional-need', 'significant-harm',
                               'likely-significant-harm')
        self.assertIn('CAF', summary['headline'])

    def test_the_front_door_is_named_at_any_hour(self):
        for at in '2017-10-02T10:00', '2017-10-02T22:00':
            self.assertIn('MASSH', self.summary(REPORT, at, 'exposed-to-domestic-abuse')['steps'][0]['contact'])


class Fund(CommandTest):
    def statement(self, area, year, at, entries):
        return self.answer('fund', 'statement', '--policy', area, '--year', f'{year}-{year - 1999}', '--at', at, '-',
                           given=json.dumps({'entries': entries}).encode())

    def test_cuts_during_a_standstill(self):
        cheshire = CHESHIRE[1]
        for area, kind, pounds, at, expected in (
                (cheshire, 'pledged', {2019: 25000, 2020: 20000}, '2020-09-01', ['standstill-cut']),
                (cheshire, 'pledged', {2019: 25000, 2020: 25000}, '2020-09-01', []),
                (cheshire, 'pledged', {2018: 25000, 2019: 20000, 2020: 20000}, '2020-09-01', ['standstill-cut']),
                (cheshire, 'pledged', {2018: 20000, 2019: 25000, 2020: 20000}, '2020-09-01', []),
                (cheshire, 'pledged', {2019: 25000, 2021: 20000}, '2021-09-01', ['standstill-perhaps-cut']),
                (cheshire, 'pledged', {2019: 25000, 2022: 20000}, '2022-09-01', []),
                (cheshire, 'received', {2019: 25000, 2020: 20000}, '2020-09-01', []),
                (cheshire, 'received', {2019: 25000, 2020: 20000}, '2021-04-01', ['standstill-cut']),
                ('stockport', 'pledged', {2018: 13800, 2019: 12000}, '2020-01-15', ['standstill-cut'])):
            with self.subTest(area=area, kind=kind, pounds=pounds, at=at):
                entries = [{'type': kind, 'at': f'{year}-07-01', 'from': 'police', 'pence': amount * 100,
                            'year': f'{year}-{year - 1999}'} for year, amount in pounds.items()]
                found = codes(self.statement(area, max(pounds), at, entries))
                self.assertEqual([code for code in found if code.endswith('-cut')], expected)

    def test_the_remedy_for_a_wrong_year_gives_a_year(self):
        error = self.assert_refused(('fund', 'shares', *REPORT[:2], '--year', '2017/19'), 'impossible-date')
        self.assertIn('2017-18', error['remedy'])

    def test_contributors_who_share_a_heading_have_their_own_shares(self):
        entries = [{'type': 'received', 'at': '2019-07-01', 'from': who, 'pence': pence}
                   for who, pence in (('local-authority', 7500), ('police', 2500))]
        result = self.statement(CHESHIRE[1], 2019, '2020-03-31', entries)['result']
        self.assertEqual({one['from']: one['share'] for one in result['contributions']},
                         {'local-authority': 7500, 'police': 2500})

    def test_shares_of_the_166789_pounds_in_stockports_report(self):
        result = self.answer('fund', 'statement', '--policy', 'stockport', '--year', '2017-18',
                             str(EXAMPLES / 'fund.json'))['result']
        self.assertEqual({one['pence'] // 100: one['share'] for one in result['contributions']},
                         {pounds: round(pounds * 10000 / 166789) for pounds in (550, 4000, 13800, 2664, 32000, 95235)})


if __name__ == '__main__':
    unittest.main()
