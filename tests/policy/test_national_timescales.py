# SPDX-License-Identifier: LGPL-2.1-or-later
"""No overlay can make a national due date later or absent, except by switching it off.

SAFEGUARD_OVERLAY_SEEDS=100 tries more overlays.
"""
import datetime
import functools
import json
import os
import pathlib
import random
import tempfile
import unittest

import safeguard
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACK = yaml.safe_load((ROOT / 'src/packs/england-2023.yaml').read_text(encoding='utf-8'))
TERMS = ('limit', 'starts', 'met-by', 'direction', 'kind', 'day-one', 'repeats')
NATIONAL = {name: {key: rule[key] for key in TERMS if key in rule} for name, rule in PACK['timescales'].items()}
NOW = '2026-12-28T12:00'
SERIOUS = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
LIMITS = ('none', 'at once', '4 hours', '2000 hours', '2 working days', '90 working days', '3 school days', '6 days',
          '2 weeks', '9 months', '2 years', '2030-01-01')
EVENTS = ('incident-occurred', 'partners-aware', 'referral-decided', 'contact-received', 'local-form-sent')
HISTORIES = (
    ('incident', 'authority-aware partners-aware paused notification-sent rapid-review-sent local-review-decided'),
    ('concern', 'referral-received paused referral-decided strategy-discussion initial-conference-held '
                'first-review-conference-held'),
    ('concern', 'became-looked-after placement-made looked-after-first-visit-held looked-after-first-review-held'),
    ('concern',
     'child-found-or-returned return-home-interview-held child-found-or-returned allegation-known fgm-found'),
    ('concern',
     'private-fostering-known private-fostering-notified private-fostering-visited taken-into-police-protection'),
)


def change(rng, rule):
    """Returns a valid timescale that differs from `rule` in its limit, one other term or both."""
    once = {'limit': '10 days', 'starts': rule['starts'], 'met-by': rule['met-by']}
    rule = {**rule, 'limit': rng.choice(LIMITS)} if rng.random() < 0.7 else rule
    event = rng.choice(EVENTS)
    return rng.choice([
        rule,
        {**rule, 'starts': event},
        {**rule, 'starts': rng.choice(['not-stated', {'later-of': rng.sample(EVENTS, 2)}])},
        {**rule, 'met-by': event},
        {**rule, 'falls-away-with': event},
        {**rule, 'proposed': True},
        {**rule, 'after-hours': '08:00'},
        {**rule, 'readings': [{'id': 'longer', 'changes': {'limit': '3 years'}}]},
        {**once, 'kind': rng.choice(['duty', 'expiry', 'not-before'])},
        {**once, 'direction': 'before'},
        {**once, 'counted-as': '70 working days'},
        {**once, 'repeats': rng.choice([{'every': '2 years'}, {'times': 1, 'per': 'year'}])},
        {**once, 'pauses': {'from': 'paused', 'until': 'resumed'}},
    ])


def change_reviews(rng):
    stages = [{key: stage[key] for key in ('id', 'name', 'holder', 'leads-to', 'when') if key in stage}
              for stage in PACK['reviews']['procedure']['stages'] if 'clocks' in stage]
    row = {'id': 'abuse-here', 'when': rng.choice(['child-died', 'in-area']),
           'then': {'by': 'local-authority', 'to': 'ofsted'}}
    return {'criteria': {'rows': [row]}, 'procedure': {'stages': stages}}


def deadline(due):
    """Sorts a date after every time on that date."""
    return (str(due).replace(' ', 'T') + 'T24:00')[:16]


def make_record(area, kind, events):
    record = area.create(kind, 'r-1')
    if kind == 'incident':
        record.add('facts', SERIOUS, at=events[0]['at'])
    elif len(events) % 2:
        record.add('facts', significant_harm=True, at=events[0]['at'])
    for event in events:
        if kind == 'concern' or event['type'] != 'paused':
            record.add(event['type'], at=event['at'])
    return record


def list_dates(area, door, seed):
    """Yields the place, due date and overdue flag of everything that a user sees. The seed picks the records."""
    rng = random.Random(seed)
    ask = functools.partial(door.ask, policy='slough', model=True)
    for name, rule in NATIONAL.items():
        if rule.get('limit') not in ('none', '10 school days'):
            clock = ask('due', clock=name, at=NOW, **{'from': '2026-06-01T10:00'})['clocks'][0]
            yield ('request', name), clock['due'], clock['overdue']
    for number, (kind, history) in enumerate(HISTORIES):
        day, events = datetime.date(2026, 3, 20), []
        for name in history.split()[:rng.randint(1, 6)]:
            day += datetime.timedelta(rng.randint(1, 6))
            events.append({'type': name, 'at': f"{day}{rng.choice(['', 'T15:00'])}"})
        at = f'{day + datetime.timedelta(rng.choice([1, 12, 200]))}T12:00'
        record = make_record(area, kind, events)
        result = record.evaluate(at)
        for clock in result.due:
            if clock.id in NATIONAL:
                yield (number, 'due', clock.id), clock.due_text, clock.overdue
        if any(clock.overdue for clock in result.due):
            for step in result.summary.steps:
                yield (number, 'summary'), step.due_day, False
        for item in result.checklist:
            if item.state in ('due', 'overdue') and not item.suggested:
                yield (number, 'checklist'), item.due, item.state == 'overdue'
        for entry in ask('diary', inputs=[json.loads(record.to_json())], at=at)['entries']:
            if entry['clock'] in NATIONAL:
                yield (number, 'diary', entry['clock']), entry['due'], entry['overdue']
        if kind == 'concern':
            for clock in ask('journey', input={'id': 'c-1', 'events': events}, at=at)['clocks']:
                # As in result.due, work that may have gone unrecorded has a date but no state.
                if clock['state'] in ('running', 'overdue', 'expired', None):
                    yield (number, 'journey', clock['id']), clock['due'], clock['overdue']
    for entry in ask('duties', at=NOW)['entries']:
        if entry['clock'] in NATIONAL:
            yield ('duties', entry['clock']), entry['due'], entry['overdue']


class NationalTimescales(unittest.TestCase):
    def write(self, *overlays):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        for number, sections in enumerate(overlays):
            pack = {'safeguard-pack': 1, 'id': f'ours-{number}', 'overlays': 'slough',
                    'in-force': {'from': '2024-01-01'}, **sections}
            pathlib.Path(folder.name, f'{number}.yaml').write_text(json.dumps(pack))
        return folder.name

    def incident(self, overlay, *events):
        """The council became aware on Monday 1 June, so the national due date is 8 June."""
        area = safeguard.Area.open('slough', packs=self.write(overlay), now=NOW)
        events = [{'type': name, 'at': at} for name, at in (('authority-aware', '2026-06-01'), *events)]
        return make_record(area, 'incident', events).evaluate('2026-06-20')

    def notification(self, result):
        return [(clock.due_text, clock.state) for clock in result.clocks if clock.id == 'notify-panel']

    def test_random_overlays(self):
        plain = safeguard.Area.open('slough', now=NOW), safeguard.Door()
        for seed in range(int(os.environ.get('SAFEGUARD_OVERLAY_SEEDS', 8))):
            rng = random.Random(seed)
            overlays = [{'overlays': area, 'timescales': {name: change(rng, rule)
                                                          for name, rule in NATIONAL.items() if rng.random() < 0.8}}
                        for area in rng.choice([['slough'], ['england', 'slough'], ['slough', 'slough']])]
            if seed % 2:
                overlays[-1]['reviews'] = change_reviews(rng)
            packs = self.write(*overlays)
            ours = list(list_dates(safeguard.Area.open('slough', packs=packs, now=NOW), safeguard.Door(packs=packs),
                                   seed))
            for place, due, overdue in list_dates(*plain, seed):
                found = [row[1:] for row in ours if row[0] == place]
                with self.subTest(seed=seed, place=place):
                    self.assertTrue(not due or any(date and deadline(date) <= deadline(due) and late >= overdue
                                                   for date, late in found),
                                    (due, overdue, found,
                                     [overlay['timescales'].get(place[-1]) for overlay in overlays]))

    def test_the_national_date_shows_everywhere(self):
        rule = NATIONAL['notify-panel']
        gap = {'id': 'days', 'where': 'timescales/notify-panel', 'says': 'how many days', 'could-be': ['few', 'many'],
               'means': {'few': 'stands', 'many': {'limit': '30 days'}}}
        for overlay in (
            {'timescales': {'notify-panel': {**rule, 'starts': 'incident-occurred'}}},
            {'timescales': {'notify-panel': {**rule, 'limit': '30 days'}}},
            {'gaps': [gap], 'decides': {'days': {'as': 'many', 'by': 'the executive', 'because': 'we need longer',
                                                 'decided': '2025-01-01'}}},
        ):
            with self.subTest(overlay):
                result = self.incident(overlay)
                self.assertEqual(self.notification(result), [('2026-06-08', 'overdue')])
                self.assertIn('2026-06-08', [str(step.due_day) for step in result.summary.steps])
                self.assertIn(('2026-06-08', 'overdue'), [(str(item.due), item.state) for item in result.checklist])
                self.assertIn('national-timescale-counts', [finding.code for finding in result.findings])
                self.assertEqual(self.notification(self.incident(overlay, ('notification-sent', '2026-06-10'))),
                                 [('2026-06-08', 'met-late')])

    def test_an_earlier_local_date_counts_until_it_is_met(self):
        overlay = {'timescales': {'notify-panel': {'limit': '2 days', 'starts': 'authority-aware',
                                                   'met-by': 'partners-aware'}}}
        self.assertEqual(self.notification(self.incident(overlay)), [('2026-06-03', 'overdue')])
        self.assertEqual(self.notification(self.incident(overlay, ('partners-aware', '2026-06-02'))),
                         [('2026-06-08', 'overdue')])

    def test_a_short_form_can_only_be_stricter(self):
        self.assertEqual(self.notification(self.incident({'timescales': {'notify-panel': '2 days'}})),
                         [('2026-06-03', 'overdue')])
        with self.assertRaises(safeguard.Error) as caught:
            self.incident({'timescales': {'notify-panel': '30 days'}})
        self.assertEqual(caught.exception.code, 'looser-timescale')

    def test_a_stricter_limit_does_not_turn_a_duty_into_a_question(self):
        packs = self.write({'timescales': {'looked-after-first-review': '2 days'}})
        record = safeguard.Area.open('slough', packs=packs, now=NOW).create('concern')
        record.add('became-looked-after', at='2026-06-01')
        record.add('placement-made', at='2026-06-05')
        clock = record.evaluate('2026-06-06').due[0]
        self.assertEqual((clock.id, clock.due_text, clock.overdue), ('looked-after-first-review', '2026-06-03', True))

    def test_a_timescale_can_be_switched_off(self):
        result = self.incident({'timescales': {'notify-panel': {'off': 'another system tracks it'}}})
        self.assertEqual(self.notification(result), [])
        self.assertIn('rule-switched-off', [finding.code for finding in result.findings])

    def test_a_new_bank_holiday_moves_the_date_and_is_reported(self):
        for date, due, reported in (('2026-06-03', '2026-06-09', True), ('2026-07-03', '2026-06-08', False)):
            result = self.incident({'calendar': {'one-offs': {'extra': {'date': date,
                                                                        'name': 'An extra bank holiday'}}}})
            self.assertEqual(self.notification(result), [(due, 'overdue')])
            messages = [finding.message for finding in result.findings if finding.code == 'holiday-from-overlay']
            self.assertEqual([message in result.summary.notices for message in messages], [True] * reported)

    def test_only_a_bank_holiday_moves_the_date(self):
        for day, due in (({'name': 'Offices closed'}, '2026-06-08'), ({'name': 'Coronation'}, '2026-06-08'),
                         ({'name': 'Closed after the bank holiday'}, '2026-06-08'),
                         ({'name': 'Bank holiday', 'bank-holiday': False}, '2026-06-08'),
                         ({'name': 'Coronation', 'bank-holiday': True}, '2026-06-09')):
            with self.subTest(day):
                result = self.incident({'calendar': {'one-offs': {'extra': {'date': '2026-06-03', **day}}}})
                self.assertEqual(self.notification(result), [(due, 'overdue')])
                self.assertEqual('holiday-from-overlay' in [finding.code for finding in result.findings],
                                 due != '2026-06-08')

    def test_a_comparison_shows_whether_a_day_is_a_bank_holiday(self):
        def pack(day):
            overlay = {'overlays': 'rutland', 'calendar': {'one-offs': {'extra': {'date': '2026-06-03', **day}}}}
            return {'pack-text': pathlib.Path(self.write(overlay), '0.yaml').read_text(encoding='utf-8')}

        named = {'name': 'Coronation bank holiday'}
        for other, count in (({'name': 'Coronation'}, 1), ({**named, 'bank-holiday': False}, 1),
                             ({**named, 'bank-holiday': True}, 0), ({'name': 'Coronation', 'bank-holiday': True}, 0)):
            answer = safeguard.Door().ask('policy-diff', first=pack(named), second=pack(other))
            self.assertEqual(len(answer['differences']), count, other)

    def test_a_closure_is_still_not_a_working_day(self):
        closed = {'calendar': {'one-offs': {'shut': {'date': '2026-06-03', 'name': 'Offices closed'},
                                            'extra': {'date': '2026-07-03', 'name': 'An extra bank holiday'}}}}
        path = pathlib.Path(self.write({'overlays': 'rutland', **closed}), '0.yaml')
        door = safeguard.Door([path])
        self.assertEqual(str(door.working_days('2026-06-01', 5, policy='rutland')), '2026-06-09')
        self.assertEqual(door.due('notify-panel', '2026-06-01', policy='rutland')['due'], '2026-06-08')
        with open(path, encoding='utf-8') as pack:
            check = safeguard.Door().ask('policy-check', **{'input-text': pack.read()})
        self.assertEqual([(issue['code'], issue['severity']) for issue in check['issues']],
                         [('no-effect', 'information'), ('looser-timescale', 'information')])

    def test_an_overlay_can_use_a_short_name(self):
        for names in (('hull', 'kingston-upon-hull'), ('kingston-upon-hull', 'hull')):
            packs = self.write(*({'overlays': name, 'timescales': {'notify-panel': limit}}
                                 for name, limit in zip(names, ('3 days', '2 days'))))
            record = safeguard.Area.open('hull', packs=packs, now=NOW).create('incident')
            record.add('authority-aware', at='2026-06-01')
            self.assertEqual(self.notification(record.evaluate()), [('2026-06-03', 'overdue')])

    def test_the_yearly_report_is_still_due_in_september(self):
        own = {**NATIONAL['yearly-report'], 'repeats': {'every-year': '1 December'}}
        for overlay in ({'calendar': {'meetings': {'yearly-report': ['2026-12-01']}}},
                        {'timescales': {'our-report': own}}):
            answer = safeguard.Door(packs=self.write(overlay)).ask(
                'duties', policy='slough', model=True, at='2026-10-05',
                input={'id': 'p-1', 'events': [{'type': 'annual-report-published', 'at': '2025-09-29'}]})
            self.assertIn(('yearly-report', '2026-09-30', True),
                          [(row['clock'], row['due'], row['overdue']) for row in answer['entries']])

    def test_a_caseload_keeps_its_overdue_children(self):
        def overdue(**options):
            return {(row['child'], row['name']): row['due']
                    for row in safeguard.Caseload(ROOT / 'examples/files/census.xml',
                                                  door=safeguard.Door(**options)).overdue}

        national = overdue()
        self.assertEqual(len(national), 3)
        for limit in LIMITS:
            timescales = {name: {**rule, 'limit': limit} for name, rule in NATIONAL.items()}
            ours = overdue(packs=self.write({'overlays': 'england', 'timescales': timescales}))
            for duty, due in national.items():
                self.assertLessEqual(ours[duty], due, limit)
            if limit == '6 days':
                self.assertLess(ours['C-03', 'Assessment'], national['C-03', 'Assessment'])


if __name__ == '__main__':
    unittest.main()
