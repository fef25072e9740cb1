# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership can write its own rules without adopting the model."""
import unittest

import safeguard
from overlay_case import ADOPTS, DAY, DOOR, OverlayCase, due_dates, record

THREE = ['local-authority', 'health', 'police']


def starter(area='rutland', **more):
    return DOOR.ask('policy-new', policy=area, starter=True, **{'from': '2026-09-01', **more})['text']


def meeting(area, agencies):
    return record(area, 'meeting', ('opened', {'body': 'executive'}),
                  *(('attended', {'person': agency, 'agency': agency}) for agency in agencies))


class Starter(OverlayCase):
    def setUp(self):
        self.path = self.write('')
        self.path.write_text(starter(), encoding='utf-8')
        self.area = safeguard.Area.open('rutland', packs=self.path, now='2029-01-10')

    def test_it_passes_the_check(self):
        for area in 'Rutland', 'Leeds', 'East Sussex', 'Stockport', 'Salford', 'Bournemouth, Christchurch and Poole':
            self.assertEqual(DOOR.ask('policy-check', input_text=starter(area))['issues'], [], area)

    def test_it_covers_every_subject_and_adopts_nothing(self):
        overview = safeguard.Door(self.path).ask('policy-show', policy='rutland', on=DAY, model=True)['overview']
        self.assertEqual([{line['origin'] for line in section['lines']} & {'own', 'adopted'}
                          for section in overview['sections'] if section['id'] != 'risks'], [{'own'}] * 7)

    def test_its_duties_count_from_its_own_date(self):
        for opened, due in ('2026-04-01', '2028-09-01'), (DAY, '2028-09-01'), ('2028-12-01', '2030-12-01'):
            unit = record(self.area, 'partnership', ('opened', {'at': opened}))
            self.assertEqual([str(item.due) for item in unit.evaluate().checklist if item.id == 'chair-appointment/1'],
                             [due])
        year = safeguard.Year([meeting(self.area, THREE)], on=DAY, door=safeguard.Door(self.path))
        self.assertEqual([str(row['due']) for row in year.table('duties') if row['duty'] == 'Appoint the chair'],
                         ['2028-09-01'])

    def test_returns_count_from_the_request(self):
        incident = record(self.area, 'incident', ('notification-sent', {'at': '2026-11-03'}),
                          ('information-requested', {'agencies': ['police']}))
        self.assertEqual(due_dates(incident)['agency-returns'], '2026-11-17')

    def test_mistakes(self):
        for more in {'area': 'Atlantis'}, {'from': '2019-01-01'}, {'model': True}, {'recipes': ['flat-grant']}:
            with self.assertRaises(safeguard.Error):
                starter(**more)


class Rules(OverlayCase):
    def test_a_group_that_is_off_has_no_meetings(self):
        rules = 'governance: {bodies: {quality-assurance: {"off": we have none}}}'
        for adopts in ADOPTS, '':
            area = self.open(rules, adopts=adopts)
            year = safeguard.Year([meeting(area, THREE)], on=DAY, door=safeguard.Door(self.write(rules, adopts=adopts)))
            names = [row['duty'] for row in year.table('duties')] + [duty.name for duty in area.arrangements().duties]
            self.assertIn('Meeting of the executive' if adopts else 'Reports from the subgroups', names)
            self.assertNotIn('Meeting of the quality assurance subgroup', names)
        self.assertEqual(self.places(rules.replace('quality-', 'x'), adopts='')[0][0], 'error')

    def test_a_quorum_can_name_either_council(self):
        councils = 'local-authority', 'redcar-and-cleveland-council'
        for phrase, expected in (('either council', ['yes', 'yes']), ('middlesbrough-council', ['yes', 'no']),
                                 ('Redcar and Cleveland Borough Council', ['no', 'yes']),
                                 ('either Middlesbrough or Redcar and Cleveland', ['yes', 'yes'])):
            path = self.write('governance: {bodies: {executive: {quorum: %s and the police}}}' % phrase,
                              area='[middlesbrough, redcar-and-cleveland]')
            area = safeguard.Area.open('middlesbrough', packs=path, now='2026-12-18')
            self.assertEqual([meeting(area, [one, 'police']).evaluate().meeting.quorate for one in councils], expected)

    def test_a_fund_rule_with_no_effect_is_reported(self):
        for rules in ('funding: {add: {year-end: {says: It is shared., overspend: made-up-by-contributors}}}',
                      'funding: {add: {year-end: {says: The council meets an overspend.}}}',
                      'funding: {add: {contributions: {says: Partners pay by 30 June.}}}',
                      'timescales: {contribution: 2026-06-30}',
                      'timescales: {add: {subs: {name: Contributions, repeats: {every-year: 30 June}, '
                      'starts: arrangements-in-force, met-by: all-paid}}}',
                      'timescales: {add: {pay: {name: Pay, repeats: {every-year: 30 June}, '
                      'starts: arrangements-in-force, met-by: contribution-received}}}'):
            self.assertEqual([issue['code'] for issue in self.check(rules)], ['no-effect'], rules)
        self.assertEqual(self.check('funding: {add: {year-end: {says: Carried., overspend: carried-forward}}}'), [])

    def test_shares_stay_local_beside_an_addition(self):
        area = self.open('funding: {shares: {police: 10%, health: the rest}, '
                         'reserves: {add: {rainy: {name: Rainy day, purpose: surprises}}}}', adopts='')
        self.assertEqual([share.basis for share in area.arrangements().shares], ['local', 'local'])

    def test_a_second_overlay_can_add_to_a_fund_with_local_shares(self):
        reserve = 'reserves: {add: {%s: {name: Spare, purpose: surprises}}}'
        first = self.write('funding: {shares: {police: 10%, health: the rest}, ' + reserve % 'one' + '}', adopts='')
        second = self.write('funding: {' + reserve % 'two' + '}', adopts='', name='theirs')
        answer = safeguard.Door([first, second]).ask('policy-show', policy='rutland', on=DAY, lapsed=True)
        self.assertIn('overview', answer)

    def test_the_year_has_a_report_that_was_brought_forward(self):
        path = self.write('timescales: {add: {yearly-report: {repeats: {every-year: 31 July}}}}')
        year = safeguard.Year(b'Action,Owner,Due\nName a lead,Police,01/06/2027\n', on=DAY, policy='rutland',
                              door=safeguard.Door(path))
        self.assertIn('2027-07-31', [str(row['due']) for row in year.table('duties')])

    def test_an_unknown_start_is_reported(self):
        for adopts in ADOPTS, '':
            for start in 'the request', 'information-requestd', '?':
                self.assertTrue(self.check(f'timescales:\n  agency-returns: 5 days from {start}', adopts=adopts))


if __name__ == '__main__':
    unittest.main()
