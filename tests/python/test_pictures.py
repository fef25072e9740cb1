# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pictures of rulings and of a caseload, and which of them a notebook shows by itself."""
import base64
import datetime
import json
import os
import pathlib
import random
import unittest
import xml.etree.ElementTree as ElementTree

from recording import Safeguard

EXAMPLES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples')
SVG = '{http://www.w3.org/2000/svg}'
TITLE = f'{SVG}title'
AREAS = ('stockport', 'england', 'cheshire-west-and-chester')
STEPS = {'review': ('authority-aware', 'partners-aware', 'criteria-met', 'notification-sent', 'rapid-review-sent'),
         'dispute': ('raised', 'escalated', 'escalated', 'resolved'),
         'journey': ('referral-received', 'referral-decided', 'strategy-discussion', 'section-47-enquiry-completed',
                     'initial-conference-held', 'core-group-held', 'assessment-completed')}


def title_of(picture):
    return ElementTree.fromstring(picture).findtext(TITLE)


class PicturesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.policy = Safeguard.Policy.load('stockport', on='2020-03-02')

    def test_what_names_a_case_is_not_saved_with_a_notebook(self):
        dispute = Safeguard.Dispute(self.policy.escalation, 'case-1', 'between-partners', parties=['police', 'health'],
                                    events=[('raised', '2020-03-02', 'police')])
        ruling = self.policy.escalation.assess(dispute)
        self.assertTrue(title_of(ruling.to_svg()))
        self.assertFalse(hasattr(ruling, '_repr_svg_'))

    def test_a_diary(self):
        diary = Safeguard.Diary()
        diary.put('r-1', self.policy.assess_duties(Safeguard.Chronology(), None))
        self.assertIn('with no set date', title_of(diary.to_svg('2020-04-01', '2021-03-31', None)))
        self.assertEqual(title_of(Safeguard.Diary().to_svg(None, None, None)), '0 due')

    def test_totals_are_shown(self):
        caseload = Safeguard.Caseload.read([EXAMPLES / 'files' / 'census.xml'])
        self.assertIn('31 Mar 2024', title_of(caseload.to_svg(None)))
        self.assertEqual(caseload._repr_svg_(), caseload.to_svg(None))
        self.assertNotIn('C-0', caseload._repr_svg_())
        self.assertIn(base64.b64encode(caseload._repr_svg_().encode()).decode(), caseload._repr_html_())

    def test_a_year_of_the_fund(self):
        funding = Safeguard.Policy.load('stockport', on='2017-04-01').funding
        entries = json.loads((EXAMPLES / 'stockport-2017-18' / 'fund.json').read_text(encoding='utf-8'))['entries']
        ruling = funding.assess(Safeguard.Fund(funding, 'board', events=entries), '2017-18')
        self.assertIn('2017-18', title_of(ruling._repr_svg_()))

    def test_what_has_no_picture(self):
        governance = Safeguard.Policy.load('cheshire-west-and-chester', on='2019-10-01').governance
        self.assertIsNone(governance.assess_vote(Safeguard.Vote(governance, 'notify-serious-incident')).to_svg())


def make_histories(kind):
    """Gives an area, the events and a later date. Some steps are late, and some are forgotten."""
    rng = random.Random(kind)
    for area in AREAS * 10:
        day, events = datetime.date(2019, 10, 7), []
        for step in STEPS[kind][:rng.randint(1, len(STEPS[kind]))]:
            day += datetime.timedelta(rng.choice((0, 1, 3, 20)))
            if not events or rng.random() < 0.7:
                events.append({'type': step, 'at': str(day), **({'by': 'police'} if step == 'raised' else {})})
        yield area, events, day + datetime.timedelta(rng.choice((0, 2, 30, 200)))


def short_date(text):
    day = datetime.date.fromisoformat(text[:10])
    return f'{day.day} {day:%b %Y}'


class NoChecklistTest(unittest.TestCase):
    """The picture of a handle or a simple file agrees with its summary and its timescales."""

    def check(self, svg, answer):
        """Returns the states of the timescales that were checked."""
        picture, summary = ElementTree.fromstring(svg), answer['summary']
        self.assertIn(summary['headline'], picture.findtext(TITLE) + picture.findtext(f'{SVG}desc', ''))
        step = picture.findtext(f'{SVG}desc', '').partition('Next step: ')[2]
        if step:
            self.assertTrue(step.startswith(summary['steps'][0]['do']), step)
        rows = [row.findtext(f'{SVG}g/{TITLE}') for row in picture.iter(f'{SVG}g') if row.get('role') == 'listitem']
        clocks = [clock for clock in answer['clocks'] if clock['due']]
        for clock in clocks:
            row = next(row for row in rows if row.startswith(f'{clock["name"]}: '))
            rows.remove(row)
            self.assertIn(short_date(clock['due']), row)
            self.assertEqual('OVERDUE' in row, clock['state'] == 'overdue', row)
            self.assertEqual('LATE' in row, clock['state'] == 'met-late', row)
            if 'on time' in row:
                self.assertLessEqual(clock['met'][:10], clock['due'][:10], row)
            if 'OVERDUE' in row:
                self.assertIn(summary['urgency'], ('now', 'today'), row)
        return {clock['state'] for clock in clocks}

    def test_simple_files(self):
        door, states = Safeguard.Door(Safeguard.Catalogue()), set()
        for kind in STEPS:
            for area, events, today in make_histories(kind):
                record = {'id': 'r', 'events': events}
                if kind == 'dispute':
                    record.update(kind='between-practitioners', parties=['police', 'health'])
                with self.subTest(area=area, events=events, today=today):
                    request = {'safeguard-request': 1, 'verb': kind, 'policy': area, 'input': record,
                               'at': str(today), 'svg': True}
                    answer = json.loads(door.answer(json.dumps(request)))
                    states |= self.check(answer['svg'], answer)
        self.assertLessEqual({'running', 'overdue', 'met', 'met-late'}, states)

    def test_handles(self):
        states = set()
        policies = {area: Safeguard.Policy.load(area, on='2019-10-07') for area in AREAS}
        for kind in ('review', 'dispute'):
            for area, events, today in make_histories(kind):
                reviews, escalation = policies[area].reviews, policies[area].escalation
                at = datetime.datetime(today.year, today.month, today.day, 18, tzinfo=datetime.timezone.utc)
                with self.subTest(area=area, events=events, today=today):
                    if kind == 'review':
                        ruling = reviews.follow_at(Safeguard.Review(reviews, 'r', events=events), at)
                    else:
                        ruling = escalation.assess_at(Safeguard.Dispute(
                            escalation, 'r', 'between-practitioners', parties=['police', 'health'], events=events), at)
                    states |= self.check(ruling.to_svg(), json.loads(ruling.to_json()))
        self.assertLessEqual({'running', 'overdue', 'met', 'met-late'}, states)


if __name__ == '__main__':
    unittest.main()
