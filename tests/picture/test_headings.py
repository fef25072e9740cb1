# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a picture's title and a calendar say about the state of a case."""
import json
import os
import re
import subprocess
import unittest
import xml.etree.ElementTree as ElementTree

SVG = '{http://www.w3.org/2000/svg}'
AT = '2026-12-01T10:00'
HARM = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
AWARE = [('authority-aware', '2026-09-01'), ('facts', '2026-09-01', HARM)]
SENT = [*AWARE, ('notification-sent', '2026-09-03'), ('rapid-review-sent', '2026-09-18')]
RAISED = ('raised', '2026-11-02', {'by': 'school', 'parties': ['school', 'local-authority']})
ESCALATED = ('escalated', '2026-11-05', {'by': 'school'})


def ask(verb, **members):
    request = json.dumps({'safeguard-request': 1, 'verb': verb, 'at': AT, 'model': True, **members})
    done = subprocess.run([os.environ['SAFEGUARD'], 'serve'], input=request, capture_output=True, text=True, check=True)
    answer = json.loads(done.stdout)
    assert 'error' not in answer, answer
    return answer


def make(kind, events, id='R-1', area='leeds'):
    return {'safeguard-record': 1, 'area': area, 'kind': kind, 'id': id,
            'events': [dict(*fields, id=f'e{number}', type=event, at=at, recorded=f'{at}T12:00:00Z')
                       for number, (event, at, *fields) in enumerate(events, 1)]}


class Picture:
    def __init__(self, kind, events, **options):
        answer = ask({'concern': 'journey'}.get(kind, kind), input=make(kind, events, **options), svg=True)
        root = ElementTree.fromstring(answer['svg'])
        self.summary, self.title = answer['summary'], root.findtext(f'{SVG}title')
        self.lines = [line.text for line in root.findall(f'{SVG}text')]
        red = [line.text for line in root.findall(f'{SVG}text') if line.get('class') == 'sg-alarm']
        self.red = ' '.join(' '.join(red).split())
        self.words = ' '.join(' '.join(self.lines).split())


class Titles(unittest.TestCase):
    def check(self, picture, title):
        self.assertEqual((picture.title, picture.lines[0]), (title, title))
        self.assertIn(picture.summary['headline'], picture.words)

    def test_an_incident_says_what_was_decided(self):
        local, none = ('local-review-decided', '2026-09-19'), ('no-review-decided', '2026-09-25')
        for events, says in ((SENT, 'rapid review sent; no decision is recorded'),
                             ([*SENT, local], 'local review decided'),
                             ([*SENT, ('learning-review-decided', '2026-09-19')], 'learning review decided'),
                             ([*SENT, local, none], 'no further review is needed'),
                             ([*SENT, none, ('panel-answered', '2026-10-20'), ('review-closed', '2026-10-21')],
                              'no further review is needed; closed'),
                             ([AWARE[0], ('criteria-not-met', '2026-09-02')], 'the criteria are not met')):
            with self.subTest(says):
                self.check(Picture('incident', events), f'R-1: {says}')

    def test_a_dispute_says_if_it_was_resolved_while_an_action_is_late(self):
        action = ('action-agreed', '2026-11-09', {'action': 'A1', 'what': 'Brief staff', 'owner': 'police',
                                                  'due': '2026-11-20'})
        picture = Picture('dispute', [RAISED, ESCALATED, ('resolved', '2026-11-09'), action])
        self.assertEqual(picture.summary['urgency'], 'today')
        self.check(picture, 'R-1: resolved on Mon 9 Nov 2026')
        self.check(Picture('dispute', [RAISED, ESCALATED]), 'R-1: still open, at stage 2')

    def test_danger_comes_before_the_status(self):
        danger = ('facts', '2026-11-30', {'immediate-danger': 'yes'})
        picture = Picture('incident', [*SENT, ('local-review-decided', '2026-09-19'), danger])
        self.check(picture, f'R-1: {picture.summary["headline"]}')
        self.assertTrue(picture.summary['danger'])
        self.assertIn('Local review decided', picture.lines)

    def test_a_long_id_has_its_own_line(self):
        long_id = '0f8fad5b-d9cb-469f-a165-70867728950e'
        picture = Picture('incident', SENT, id=long_id)
        self.check(picture, 'Rapid review sent; no decision is recorded')
        self.assertIn(f'Record {long_id}', picture.lines)


class Notices(unittest.TestCase):
    def test_advice_about_entries_is_left_out_and_warnings_are_kept(self):
        for kind, events in (('incident', [*SENT, ('notification-sent', '2026-09-20')]),
                             ('incident', [*AWARE, ('notification-sent', '2026-08-20')]),
                             ('incident', [*SENT, ('step-done', '2026-09-20', {'step': 'nothing'})]),
                             ('dispute', [RAISED, ('responded', '2026-11-03', {'by': 'police'})])):
            with self.subTest(events[-1]):
                picture, before = Picture(kind, events), Picture(kind, events[:-1])
                advice = set(picture.summary['other_notices']) - set(before.summary['other_notices'])
                self.assertTrue(advice and picture.summary['safety_notices'])
                self.assertEqual([notice for notice in advice if notice in picture.words], [])
                for notice in picture.summary['safety_notices']:
                    self.assertIn(notice, picture.words)

    def test_a_safety_notice_is_red_and_a_caveat_is_not(self):
        picture = Picture('incident', SENT, area='stockport')
        summary = picture.summary
        caveats = set(summary['notices']) - {*summary['safety_notices'], *summary['other_notices']}
        self.assertTrue(caveats and summary['safety_notices'])
        for notice in *caveats, *summary['safety_notices']:
            self.assertIn(notice, picture.words)
            self.assertEqual(notice in picture.red, notice not in caveats, notice)

    def test_a_report_of_risk_that_was_set_aside_is_kept(self):
        events = [RAISED, ('at-risk', '2026-11-03'), ('at-risk-ended', '2026-11-20'), ('at-risk', '2026-11-10')]
        picture = Picture('dispute', events)
        warning, = set(picture.summary['notices']) - set(Picture('dispute', events[:-1]).summary['notices'])
        self.assertIn(warning, picture.words)

    def test_an_old_report_of_danger_keeps_every_notice(self):
        picture = Picture('concern', [('facts', '2026-11-02', {'immediate-danger': 'yes'})])
        self.assertTrue(picture.summary['other_notices'])
        for notice in picture.summary['other_notices']:
            self.assertIn(notice, picture.red)


class Calendars(unittest.TestCase):
    def list_endings(self, record, **members):
        calendar = ask('diary', inputs=[record], icalendar=True, **members)['icalendar'].replace('\r\n ', '')
        return set(re.findall(r'DTSTART;VALUE=DATE:(\d+)\r\n.*?SUMMARY:([^:\r]+)', calendar, flags=re.S))

    def test_only_a_stage_that_was_resolved_is_done(self):
        for events, endings in (([ESCALATED, ('resolved', '2026-11-09')], ['Escalated', 'Done']),
                                ([ESCALATED, ('resolved', '2026-11-05')], ['Escalated', 'Done']),
                                ([('withdrawn', '2026-11-03')], ['Withdrawn'])):
            record = make('dispute', [RAISED, *events], area='rutland')
            simple = {'id': 'd', 'kind': 'between-practitioners', 'parties': RAISED[2]['parties'],
                      'events': [{'type': event, 'at': at} for event, at, *_ in [RAISED, *events]]}
            for found in (self.list_endings(record), self.list_endings(simple, policy='rutland')):
                self.assertEqual([ending for _, ending in sorted(found)], endings, events)


if __name__ == '__main__':
    unittest.main()
