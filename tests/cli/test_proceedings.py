# SPDX-License-Identifier: LGPL-2.1-or-later
"""`dispute` and `review` as people type them: layout, refusals with their place, exit status."""
import json
import pathlib
import unittest

from command import CommandTest

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'examples' / 'stockport'
RAISED = {'type': 'raised', 'at': '2020-03-02', 'by': 'health'}
NOTIFIED = [{'type': 'authority-aware', 'at': '2019-10-07', 'by': 'local-authority'},
            {'type': 'partners-aware', 'at': '2019-10-09'},
            {'type': 'notification-sent', 'at': '2019-10-11', 'by': 'local-authority'}]


def dispute(*events, kind='between-partners', parties=('local-authority', 'health'), **more):
    return {'id': 'd-1', 'kind': kind, 'parties': list(parties), 'events': list(events), **more}


class ProceedingsTest(CommandTest):
    def show(self, verb, matter, *options, policy='stockport', columns=None):
        return self.text(verb, '--policy', policy, *options, '-',
                         given=json.dumps(matter).encode(), columns=columns)

    def test_a_dispute_begins_with_what_to_do(self):
        matter = dispute(RAISED, {'type': 'escalated', 'at': '2020-03-09'},
                         {'type': 'escalated', 'at': '2020-03-12'})
        shown = self.show('dispute', matter, '--at', '2020-03-20T12:00')
        lines = shown.splitlines()
        self.assertTrue(lines[0].startswith('Ask the three safeguarding partners together to decide'), lines[0])
        said = ' '.join(shown.split())
        self.assertIn('do Decide how to resolve the disagreement. who the three safeguarding partners together '
                      'when by an agreed date', said)
        self.assertIn('d-1 stage The three statutory partners determine the resolution, since Thu 12 Mar 2020', said)
        for word in ('Chronology', 'Possible next steps', 'Due dates', 'Sources'):
            self.assertNotIn(word, shown)

    def test_the_way_is_behind_explain(self):
        shown = self.show('dispute', dispute(
            RAISED, {'type': 'escalated', 'at': '2020-03-09'},
            {'type': 'escalated', 'at': '2020-03-12'}), '--at', '2020-03-20T12:00', '--explain',
                          columns=400)
        order = [shown.index(word) for word in (
            'd-1', 'Details', 'Chronology', 'Possible next steps', 'Due dates',
            'For information', 'Sources')]
        self.assertEqual(order, sorted(order))
        self.assertRegex(shown, r'The two agencies meet +Mon 2 Mar 2020 +Mon 9 Mar 2020')
        self.assertRegex(shown, r'Thu 12 Mar 2020 +now ')
        self.assertRegex(shown, r'escalated +Escalated +(- +)*mediation: the independent chair')

    def test_who_may_do_what_is_named_once(self):
        events = [('authority-aware', '2019-10-07'), ('partners-aware', '2019-10-09'),
                  ('criteria-met', '2019-10-10'), ('notification-sent', '2019-10-11')]
        shown = self.show('review', {'id': 'r-1', 'events': [{'type': type_, 'at': at}
                                                             for type_, at in events]},
                          '--at', '2019-10-15', '--explain')
        steps = shown[shown.index('Possible next steps'):shown.index('Duties')]
        self.assertRegex(steps, r'facts-gathered +The available facts are gathered')
        named = [' '.join(line.split()) for line in steps.splitlines() if line.startswith('  (')]
        self.assertEqual([line[:3] for line in named], ['(a)', '(b)', '(c)', '(d)'])
        self.assertEqual(' '.join(steps.split()).count(
            'the Rapid Review Panel, the three safeguarding partners together'), 1)

    def test_lines_stay_within_the_screen(self):
        shown = self.show('dispute', dispute(RAISED, {'type': 'escalated', 'at': '2020-03-09',
                                                      'to': 'three-partners'}), columns=72)
        self.assertLessEqual(max(map(len, shown.splitlines())), 72)

    def test_a_breach_stands_below_the_answer(self):
        shown = self.show('dispute', dispute(RAISED, {'type': 'mediated', 'at': '2020-03-09'}),
                          policy='cheshire-west-and-chester')
        self.assertRegex(' '.join(shown.split()), r'Mediated, Mon 9 Mar 2020: this step is not part of')
        self.assertLess(shown.index('  do  '), shown.index('Mediated, '))

    def test_three_partners_may_go_to_the_chief_officers(self):
        """Stockport, Escalation and Dispute Resolution: a disagreement of the statutory partners
        may need to go to the chief officers, and nothing has to come first."""
        for area in ('stockport', 'cheshire-west-and-chester'):
            matter = dispute({'type': 'raised', 'at': '2019-11-04'},
                             {'type': 'escalated', 'at': '2019-11-14', 'to': 'chief-officers'},
                             parties=('police', 'health', 'local-authority'))
            answer = self.answer('dispute', '--policy', area, '-',
                                 given=json.dumps(matter).encode())
            self.assertEqual(answer['result']['stage'], 'chief-officers')
            self.assertFalse([each for each in answer['findings']
                              if each['severity'] == 'breach' or 'skipped' in each['code']])
            # It may go there, and begins with the three, who have primacy in determining it.
            matter['events'].pop()
            answer = self.answer('dispute', '--policy', area, '-',
                                 given=json.dumps(matter).encode())
            self.assertEqual(answer['result']['stage'], 'three-partners')

    def test_whoever_requires_an_action_plan_has_found_the_failing(self):
        """Stockport's Statement of Commitment, section 8."""
        for event in ('action-plan-required', 'agenda-item-placed'):
            matter = {'id': 'w-1', 'kind': 'remedies', 'parties': ['probation'],
                      'events': [{'type': event, 'at': '2012-04-02', 'by': 'partnership'}]}
            answer = self.answer('workstream', '--policy', 'stockport', '-',
                                 given=json.dumps(matter).encode())
            self.assertEqual(answer['result']['stage'], 'remedies')
            self.assertEqual(answer['result']['breaches'], [])

    def test_the_rapid_review_of_august_2018_counts_from_awareness(self):
        """Stockport, Reporting Serious Incidents, tells it of the time since 29 June 2018."""
        incident = {'aware': {'local-authority': '2018-08-06', 'partners': '2018-08-06'},
                    'notified': '2018-08-13',
                    'present': ['abuse-or-neglect-known-or-suspected', 'child-died', 'in-area']}
        for area in ('stockport', 'england'):
            answer = self.answer('incident', '--policy', area, '-',
                                 given=json.dumps(incident).encode())
            due = {clock['id']: clock['due'] for clock in answer['clocks']}
            self.assertEqual(due, {'notify-panel': '2018-08-13', 'rapid-review': '2018-08-28'})

    def incident(self, *present, aware='2026-12-01', on='2026-12-18', policy='england', **more):
        given = {'aware': aware, 'present': list(present), **more}
        return ' '.join(self.show('incident', given, '--at', on, policy=policy).split())

    def test_immediate_danger_always_surfaces(self):
        """A brother or sister may be at risk from whoever harmed the child."""
        for policy, aware in (('england', '2026-12-14'), ('stockport', '2019-12-02'),
                              ('stockport', '2012-12-03')):
            for facts in (['child-died', 'neglect', 'in-area'], []):
                shown = self.incident('immediate-danger', *facts, aware=aware, policy=policy)
                self.assertTrue(shown.startswith('!!! IMMEDIATE DANGER'), shown)
        answer = self.answer('incident', '-', given=b'{"present": ["immediate-danger"]}')
        self.assertEqual((answer['findings'][0]['code'], answer['findings'][0]['severity']),
                         ('immediate-danger', 'duty'))
        self.assertNotIn('IMMEDIATE', self.incident('child-died', absent=['immediate-danger']))
        for verb, matter in (('dispute', dispute(RAISED)), ('review', {'id': 'r', 'events': []})):
            for word in ('immediate-danger', 'immediate-risk', 'Immediate danger'):
                matter['events'] = matter['events'][:1] + [{'type': word, 'at': '2020-03-03'}]
                self.assertTrue(self.show(verb, matter).startswith('!!! IMMEDIATE DANGER'))

    def test_recorded_abuse_is_abuse_known_or_suspected(self):
        """Children Act 2004, section 16C(1)."""
        for sign in ('abuse', 'neglect', 'sexual-abuse', 'domestic-abuse', 'cse', 'fgm'):
            shown = self.incident(sign, 'child-died', 'in-area')
            self.assertIn('Start the joint agency response now. Notifying the national panel is also overdue.',
                          ' '.join(shown.split()))
            self.assertRegex(shown, r'overdue since Tue 8 Dec 2026')
        asked = 'Is abuse or neglect of the child known or suspected?'
        self.assertIn(asked, self.incident('child-died', 'in-area', absent=['abuse', 'neglect']))
        self.assertIn(asked, self.incident('child-died', 'in-area', 'neglect',
                                           absent=['abuse-or-neglect-known-or-suspected']))

    def test_an_act_does_not_change_with_the_guidance(self):
        given = {'aware': '2026-12-17', 'present': ['neglect', 'child-seriously-harmed', 'in-area']}
        shown = self.show('incident', given, '--at', '2026-12-29', policy='england')
        self.assertIn('(Children Act 2004, section 16C)', ' '.join(shown.split()))
        self.assertIn('not been checked against the 2026 guidance', self.incident('neglect', 'child-died', 'in-area'))

    def test_only_what_is_open_is_spoken_of(self):
        shown = self.incident('child-died', absent=['abuse-or-neglect-known-or-suspected'])
        self.assertNotIn('whether abuse or neglect is known', shown)
        self.assertIn('whether abuse or neglect is known', self.incident('child-died', 'in-area'))

    def test_the_rapid_review_after_a_late_notification(self):
        """Notified on 18 December, 15 working days with three bank holidays end on 13 January."""
        self.assertIn('send it to the national panel. (council, health and police; by Wed 13 Jan 2027 '
                      'if the panel is notified today)', self.incident('neglect', 'child-died', 'in-area'))

    def test_one_answer_on_the_rapid_review_of_2018(self):
        """Counted from the partners' awareness: by the day of the notification at the latest."""
        known = {'type': 'authority-aware', 'at': '2018-08-01'}
        told = {'type': 'notification-sent', 'at': '2018-08-06'}
        partners = {'type': 'partners-aware', 'at': '2018-08-01'}
        facts = ['neglect', 'child-died', 'in-area']
        self.assertIn('by Tue 28 Aug 2018', self.incident(*facts, aware='2018-08-01',
                                                          on='2018-08-07', notified='2018-08-06'))
        self.assertIn('by Thu 23 Aug 2018 if the panel is notified today', self.incident(
            *facts, aware='2018-08-01', on='2018-08-02'))
        for events, by in (([known, told], 'by Tue 28 Aug 2018'),
                           ([known, partners, told], 'by Wed 22 Aug 2018')):
            review = self.show('review', {'id': 'r', 'events': events}, '--at', '2018-08-07',
                               policy='england')
            self.assertIn(by, ' '.join(review.split()))
        due = self.text('due', 'rapid-review', '2018-08-01')
        self.assertIn('by Wed 22 Aug 2018', due)
        self.assertNotIn('Stockport', due + review)

    def test_what_is_left_to_do_in_a_review(self):
        events = [{'type': 'authority-aware', 'at': '2026-12-01'},
                  {'type': 'notification-sent', 'at': '2026-12-02'},
                  {'type': 'rapid-review-completed', 'at': '2026-12-16'}]
        not_met = [events[0], {'type': 'criteria-not-met', 'at': '2026-12-02'}]
        for policy in ('hull', 'stockport', 'cheshire-west-and-chester'):
            for happened, left in ((events, '^send the rapid review to the national panel'),
                                   (not_met, '^no notification or rapid review is required')):
                shown = self.show('review', {'id': 'r', 'events': happened}, '--at', '2026-12-18',
                                  policy=policy)
                self.assertRegex(' '.join(shown.split()), '(?i)' + left)
        met = self.show('review', {'id': 'r', 'events': not_met + [
            {'type': 'criteria-met', 'at': '2026-12-03'}]}, '--at', '2026-12-18', policy='hull')
        self.assertIn('Notify the Child Safeguarding Practice Review Panel', met)

    def test_people_s_words(self):
        events = [{'type': 'Authority aware', 'at': '2019-10-07', 'by': 'DCS'},
                  {'type': 'notified', 'at': '2019-10-09', 'by': 'DCS'},
                  {'type': 'Rapid review done', 'at': '2019-10-20', 'by': 'rapid review panel'}]
        answer = self.answer('review', '--policy', 'stockport', '--at', '2019-10-21', '-',
                             given=json.dumps({'id': 'r-1', 'events': events}).encode())
        self.assertEqual((answer['result']['stage'], answer['result']['breaches']),
                         ('rapid-review', []))
        states = {clock['id']: clock['state'] for clock in answer['clocks']}
        self.assertEqual(states, {'notify-panel': 'met', 'rapid-review': 'met'})
        matter = dispute({'type': 'Raised', 'at': '2020-03-02', 'by': 'CCG'},
                         {'type': 'escalated', 'at': '2020-03-03', 'to': 'Chief officers'},
                         kind='Between partners', parties=('CCG', 'Police'))
        answer = self.answer('dispute', '--policy', 'stockport', '-',
                             given=json.dumps(matter).encode())
        self.assertEqual((answer['result']['kind'], answer['result']['stage']),
                         ('between-partners', 'chief-officers'))

    def test_an_area_accepts_the_national_names_of_events(self):
        for area, day in (('stockport', '2020-01-06'), ('salford', '2023-01-09'),
                          ('cheshire-west-and-chester', '2020-01-06')):
            with self.subTest(area):
                said, exact = (
                    self.answer('review', '--policy', area, '--at', day, '-', given=json.dumps(
                        {'id': 'r-1', 'events': [{'type': name, 'at': day} for name in names]}).encode())['result']
                    for names in (('notification-sent', 'rapid review', 'LCSPR'),
                                  ('notification-sent', 'review-undertaken', 'local-review-decided')))
                self.assertEqual(said, exact)

    def test_what_is_not_understood_gets_the_nearest_or_the_list(self):
        for verb, matter, words in (
                ('dispute', dispute(RAISED, kind='professional disagreement'),
                 "Did you mean 'between-practitioners'"),
                ('dispute', dispute(RAISED, kind='xyz'), 'between-practitioners'),
                ('dispute', dispute({'type': 'xyz', 'at': '2020-03-02'}), 'raised, acknowledged'),
                ('review', {'id': 'r-1', 'events': [{'type': 'notification-snet-out', 'at': '2020-03-02'}]},
                 "Did you mean 'notification-sent'"),
                ('review', {'id': 'r-1', 'events': [{'type': 'xyz', 'at': '2020-03-02'}]},
                 'authority-aware, partners-aware')):
            with self.subTest(matter):
                status, _, err = self.run_command(verb, '--policy', 'stockport', '-',
                                                  given=json.dumps(matter).encode())
                self.assertEqual(status, 1)
                self.assertIn(words, ' '.join(err.split()))

    def test_a_child_at_risk_comes_first(self):
        shown = self.show('dispute', dispute(
            RAISED, {'type': 'immediate-risk', 'at': '2020-03-03'}))
        self.assertLess(shown.index('Call 999'), shown.index('d-1'))

    def test_a_policy_that_is_not_held_is_named(self):
        shown = self.show('dispute', dispute(RAISED, kind='between-practitioners'))
        self.assertIn('Follow the Greater Manchester Escalation Policy.', ' '.join(shown.split()))
        self.assertNotIn('Chronology', shown)

    def test_a_kind_that_goes_elsewhere(self):
        shown = self.show('dispute', dispute(RAISED, kind='allegation-against-staff'))
        self.assertRegex(shown, '^Take it today to the local authority designated officer')

    def test_a_review_begins_with_the_next_deadline(self):
        shown = self.show('review', {'id': 'r-1', 'events': NOTIFIED}, '--at', '2019-10-29T09:00')
        self.assertEqual(shown.splitlines()[0], 'Send the rapid review to the national panel by Wed 30 Oct 2019')
        self.assertRegex(shown, r'  do +Gather the facts')
        self.assertRegex(shown, r'  who +the Rapid Review Panel')
        self.assertEqual(shown.count('Wed 30 Oct 2019'), 1)
        self.assertRegex(shown, r'  why +The national panel has been notified, and a rapid review follows. \(Safeguarding')

    def test_what_is_overdue_is_told_once(self):
        aware = {'id': 'r-1', 'events': NOTIFIED[:1]}
        shown = self.show('review', aware, '--at', '2019-10-16T09:00')
        self.assertRegex(shown, r'^Decide .* notify the national panel today \(overdue\ssince Mon 14 Oct 2019')
        self.assertRegex(shown, r'  when +overdue since Mon 14 Oct 2019')
        self.assertNotIn('Requirements not met', shown)

    def test_what_is_due_sooner_comes_first(self):
        """A review that was begun, with no notification on record: that is due first."""
        matter = {'id': 'r-1', 'events': [{'type': 'authority-aware', 'at': '2026-01-05'},
                                          {'type': 'local-review-commissioned',
                                           'at': '2026-01-06'}]}
        lines = self.show('review', matter, '--at', '2026-01-07', policy='england').splitlines()
        self.assertEqual(lines[0], 'Notify the national panel by Mon 12 Jan 2026')
        self.assertRegex(lines[2], r'^  who +the council')
        self.assertIn('then Make sure the report is written', ' '.join(' '.join(lines).split()))

    def test_text_speaks_for_today(self):
        """Without --at, people and programs both ask about now."""
        aware = {'id': 'r-1', 'events': NOTIFIED[:1]}
        self.assertRegex(self.show('review', aware), r'overdue since Mon 14 Oct 2019')
        answer = self.answer('review', '--policy', 'stockport', '-',
                             given=json.dumps(aware).encode())
        self.assertIn('overdue', [clock['state'] for clock in answer['clocks']])

    def test_an_incident_says_who_notifies_whom_by_when(self):
        incident = {'aware': {'local-authority': '2026-01-05'},
                    'present': ['abuse-or-neglect-known-or-suspected', 'child-died', 'in-area']}
        shown = ' '.join(self.show('incident', incident, '--at', '2026-01-07', policy='england')
                         .split())
        self.assertIn('then Notify the national panel of the serious incident. (the council where it happened; by Mon '
                      '12 Jan 2026)', shown)
        # 15 working days from Wednesday 7 January.
        self.assertIn('by Wed 28 Jan 2026 if the panel is notified today', shown)
        self.assertNotIn('if it turns out', shown)

    def test_where_the_law_sends_other_deaths(self):
        for fact, day in (('looked-after', '2026-01-05'), ('care-leaver-under-25', '2026-01-05'),
                          ('looked-after', '2019-10-07')):
            incident = {'aware': {'local-authority': day}, 'present': [fact, 'child-died'],
                        'absent': ['abuse-or-neglect-known-or-suspected']}
            shown = self.show('incident', incident, '--at', day, policy='england')
            self.assertIn('Notify Ofsted and the Secretary of State', shown)
            self.assertNotIn('rapid review', shown)

    def test_an_edition_that_nobody_checked_is_named_once(self):
        incident = {'aware': {'local-authority': '2026-12-14'}, 'notified': '2026-12-15',
                    'present': ['abuse-or-neglect-known-or-suspected', 'child-died', 'in-area',
                                'looked-after']}
        for verb, matter in (
                ('incident', incident),
                ('review', {'id': 'r-1', 'events': [{'type': 'authority-aware',
                                                     'at': '2026-12-14'}]})):
            shown = self.show(verb, matter, '--at', '2026-12-16', policy='england')
            self.assertEqual(' '.join(shown.split()).count('not been checked against the 2026 guidance'), 1)

    def test_who_decides_what_is_one_answer(self):
        """What `may` allows a body the records take from it as well, and what it refuses they do
        not."""
        review, plan = {'id': 'r-1'}, {'id': 'w-1', 'kind': 'action-plan'}
        for area, day, verb, matter, before, event, act, subject in (
                ('england', '2024-02-05', 'review', review, NOTIFIED, 'notification-sent', 'notify',
                 'serious-incident'),
                ('england', '2024-02-05', 'review', review, NOTIFIED, 'national-review-decided',
                 'decide', 'national-review'),
                ('stockport', '2019-10-07', 'review', review, NOTIFIED, 'local-review-decided',
                 'decide', 'practice-review'),
                ('stockport', '2019-10-07', 'workstream', plan, [], 'action-plan-moderated',
                 'moderate', 'action-plan'),
                ('salford', '2022-09-07', 'review', review, NOTIFIED, 'local-review-decided',
                 'decide', 'kind-of-review'),
                ('cheshire-west-and-chester', '2019-10-07', 'review', review, NOTIFIED,
                 'local-review-decided', 'decide', 'practice-review')):
            known = {actor['id'] for actor in
                     self.answer('policy', 'show', '--on', day, area)['actors']}
            for body in sorted(known & {'local-authority', 'health', 'panel', 'safeguarding-partners',
                                        'rapid-review-panel', 'practice-review', 'executive',
                                        'quality-assurance', 'practice-improvement',
                                        'director-of-childrens-services'}):
                with self.subTest(area=area, event=event, body=body):
                    may = self.answer('may', '--policy', area, '--on', day, body, act,
                                      subject)['result']['may']
                    events = [{**each, 'at': day} for each in before]
                    done = self.answer(
                        verb, '--policy', area, '-', given=json.dumps(
                            {**matter, 'events': [*events, {'type': event, 'at': day,
                                                            'by': body}]}).encode())
                    refused = 'act-by-another' in {each['code'] for each in
                                                   done['result']['breaches']}
                    if may == 'yes':
                        self.assertFalse(refused)
                    if may == 'no':
                        self.assertTrue(refused)

    def test_first_screens_have_25_lines_at_most(self):
        """Every example, at every day on which something happened in it."""
        names = ('disputes', 'reviews', 'incidents')
        seen = 0
        for name in names:
            for path in sorted((EXAMPLES / name).glob('*.json')):
                matter = json.loads(path.read_text())
                days = ({event['at'][:10] for event in matter.get('events', [])}
                        or set(matter['aware'].values()))
                for day in sorted(days) + [None]:
                    with self.subTest(path.name, day=day):
                        shown = self.text(name[:-1], '--policy', 'stockport',
                                          *(('--at', day) if day else ()), str(path))
                        self.assertLessEqual(len(shown.splitlines()), 25)
                        seen += 1
        self.assertGreater(seen, 50)

    def test_many_parties_and_long_names_fit_as_well(self):
        parties = ('local-authority', 'health', 'police', 'school', 'probation', 'cafcass')
        matter = dispute(RAISED, parties=parties)
        matter['id'] = 'a-reference-of-the-case-system-' * 4
        for policy in ('stockport', 'cheshire-west-and-chester'):
            shown = self.show('dispute', matter, '--at', '2020-03-04', policy=policy, columns=80)
            self.assertLessEqual(len(shown.splitlines()), 25)

    def test_explained_day_by_day(self):
        plain = self.show('review', {'id': 'r-1', 'events': NOTIFIED})
        explained = self.show('review', {'id': 'r-1', 'events': NOTIFIED}, '--explain')
        self.assertNotIn('Saturday', plain)
        self.assertIn('Saturday', explained)

    def test_a_breach_is_an_answer(self):
        matter = dispute(RAISED, {'type': 'resolved', 'at': '2020-03-03'},
                         {'type': 'responded', 'at': '2020-03-04'})
        status, out, err = self.run_command('dispute', '--policy', 'stockport', '--json', '-',
                                            given=json.dumps(matter).encode())
        self.assertEqual((status, err), (0, ''))
        breaches = json.loads(out)['result']['breaches']
        self.assertEqual([breach['code'] for breach in breaches], ['act-after-closure'])

    def test_what_was_known_then(self):
        matter = dispute({**RAISED, 'recorded': '2020-03-02'},
                         {'type': 'resolved', 'at': '2020-03-04', 'recorded': '2020-03-20'})
        for known, state in (('2020-03-19', 'open'), ('2020-03-20', 'resolved')):
            answer = self.answer('dispute', '--policy', 'stockport', '--known-on', known, '-',
                                 given=json.dumps(matter).encode())
            self.assertEqual(answer['result']['state'], state)

    def test_parties_as_people_call_them(self):
        # What the answers themselves call it; a post stands for whom it works for.
        for word, id_ in (("Children's Social Care", 'local-authority'), ('CSC', 'local-authority'),
                          ('Stockport Council', 'local-authority'), ('Greater Manchester Police', 'police'),
                          ('social worker', 'local-authority'), ('ICB', 'health')):
            with self.subTest(word):
                matter = {**dispute({**RAISED, 'by': word}), 'parties': [word, 'probation']}
                same = {**dispute({**RAISED, 'by': id_}), 'parties': [id_, 'probation']}
                answers = [self.answer('dispute', '--policy', 'stockport', '--on', '2020-03-02', '-',
                                       given=json.dumps(one).encode())['result'] for one in (matter, same)]
                self.assertEqual(*answers)
        matter = {**dispute(RAISED), 'parties': ['West Yorkshire Police']}
        self.assert_refused(('dispute', '--policy', 'stockport', '--on', '2020-03-02', '-'), 'unknown-actor',
                            'another place', given=json.dumps(matter).encode())

    def test_refusals_have_their_place_in_the_file(self):
        for verb, text, code, path, nearest in (
                ('dispute', '{"id": "d-1", "kind": "between-partner",\n "events": []}',
                 'unknown-kind', 'kind', 'between-partners'),
                ('dispute', '{"id": "d-1", "kind": "between-partners",\n "parties": ["polise"],'
                 ' "events": []}', 'unknown-actor', 'parties', 'police'),
                ('dispute', '{"id": "d-1", "kind": "between-partners", "events": [\n'
                 '{"type": "raised", "at": "2020-03-02"},\n{"type": "escalated", "at": '
                 '"2020-03-03", "to": "mediatoin"}]}', 'unknown-stage', 'events[1].to',
                 'mediation'),
                ('dispute', '{"id": "d-1", "kind": "between-partners", "events": [\n'
                 '{"type": "raised", "at": "2020-03-02", "id": "a"},\n'
                 '{"type": "resolved", "at": "2020-03-03", "id": "a"}]}', 'duplicate-event',
                 'events[1].id', None),
                ('dispute', '{"id": "d-1", "kind": "between-partners", "evnts": []}',
                 'unknown-key', None, 'events'),
                ('dispute', '{"id": "", "kind": "between-partners", "events": []}', 'wrong-value',
                 None, None),
                ('review', '{"id": "r-1", "events": [\n{"type": "authority-awre", "at": '
                 '"2019-10-07"}]}', 'unknown-event', 'events[0].type', 'authority-aware'),
                ('review', '{"id": "r-1", "events": [\n{"type": "authority-aware", "at": '
                 '"2019-02-29"}]}', 'impossible-date', 'events[0].at', None),
                ('review', '{"id": "r-1", "events": {}}', 'wrong-type', 'events', None)):
            with self.subTest(text):
                name = self.file('matter.json', text)
                error = self.assert_refused((verb, '--policy', 'stockport', '--on', '2020-03-02',
                                             name), code)
                if path is not None:
                    self.assertEqual(error['at']['path'], path)
                    self.assertGreater(error['at']['line'], 0)
                if nearest is not None:
                    self.assertEqual(error['nearest'], nearest)

    def test_an_area_that_says_nothing_of_reviews(self):
        self.assert_refused(('review', '--policy', 'greater-manchester', '--on', '2019-10-07', '-'),
                            'section-absent', given=b'{"id": "r-1", "events": []}')

    def test_misused(self):
        for verb in ('dispute', 'review'):
            self.assert_misused((verb,), 'FILE')
            self.assert_misused((verb, 'a.json', 'b.json'), 'FILE')
            self.assert_misused((verb, '--clock', 'x', 'a.json'), '--clock')

    def test_policy_show_lists_ladders_and_events(self):
        shown = self.text('policy', 'show', '--section', 'procedures', '--on', '2020-03-02',
                          'stockport', columns=400)
        for words in ('Process between-partners', 'Process between-practitioners',
                      '  follows         the Greater Manchester Escalation Policy',
                      'The review process in Stockport', 'Review events',
                      'action-plan-signed-off'):
            self.assertIn(words, shown)
        self.assertRegex(' '.join(shown.split()),
                         r'the independent chair \(until Mon 28 Sep 2020\)')

    def test_policy_show_in_json(self):
        answer = self.answer('policy', 'show', '--on', '2020-03-02', 'stockport')
        ladders = {ladder['kind']: ladder for ladder in answer['ladders']}
        self.assertEqual(ladders['between-practitioners']['by_reference'],
                         'the Greater Manchester Escalation Policy')
        self.assertEqual(ladders['between-practitioners']['stages'], [])
        self.assertIn('designated officer', ladders['allegation-against-staff']['goes_to'])
        stages = ladders['between-partners']['stages']
        self.assertEqual(stages[3]['holders'], [
            {'id': 'independent-chair', 'name': 'the independent chair', 'from': None,
             'until': '2020-09-28', 'gap': None},
            {'id': 'independent-chair', 'name': 'the independent chair', 'from': '2020-09-29',
             'until': '2021-09-28', 'gap': 'transition-length'}])
        self.assertEqual(stages[0]['leads_to'],
                         ['full-partnership', 'three-partners', 'mediation', 'chief-officers'])
        acts = {act['id']: act for act in answer['review']['acts']}
        self.assertEqual((acts['notification-sent']['enters'], acts['notification-sent']['by']),
                         ('rapid-review', ['local-authority']))
        # Cheshire has no mediation, Stockport has.
        self.assertIn('mediated', {act['id'] for act in ladders['between-partners']['acts']})
        health = next(actor for actor in answer['actors'] if actor['id'] == 'health')
        self.assertTrue(health['partner'])
        self.assertIn('ccg', health['also'])
        salford = self.answer('policy', 'show', '--on', '2022-09-01', 'salford')
        ladder = next(each for each in salford['ladders'] if each['kind'] == 'between-partners')
        self.assertEqual([(stage['optional'], stage['final']) for stage in ladder['stages']],
                         [(False, False), (False, False), (True, False), (False, True)])
        board = self.answer('policy', 'show', '--on', '2020-03-02', 'greater-manchester')
        self.assertIsNone(board['review'])


if __name__ == '__main__':
    unittest.main()
