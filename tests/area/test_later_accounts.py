# SPDX-License-Identifier: LGPL-2.1-or-later
"""A later account adds to an earlier one in every document. Only a correction replaces text."""
import json
import unittest

from printed import list_rows, read
from safeguard import Area

NOW = '2026-11-20T12:00'
HARM = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
RAISED = {'by': 'school', 'parties': ['school', 'local-authority'], 'challenge': 'We disagree'}


def make(kind, *entries, area='stockport'):
    record = Area.open(area, now=NOW).create(kind)
    for event, day, fields in entries:
        record.add(event, fields, at=f'2026-11-{day:02}')
    return record


def incident(*entries, area='stockport'):
    return make('incident', ('authority-aware', 2, {}), ('facts', 2, HARM), *entries, area=area)


def between(page, start, end):
    return page.split(f'\n{start}\n', 1)[1].split(f'\n{end}\n', 1)[0]


def read_field(page, label):
    [value] = [line.split(' | ')[1] for line in page.split('\n') if line.startswith(label + ' | ')]
    return value


class IncidentDetails(unittest.TestCase):
    FIRST = {'child': 'A', 'incident-date': '2026-10-30', 'place': 'Home', 'account': 'A broken arm.'}
    SECOND = {'child': 'B', 'incident-date': '2026-11-01', 'place': 'A flat', 'account': 'Found cold.'}

    def read_all(self, *details):
        record = incident(*(('incident-details', 3 + place, one) for place, one in enumerate(details)),
                          ('information-requested', 9, {'agencies': ['GP']}))
        return record, [read(record, 'notification'), read(record, 'rapid-review'),
                        read(record, 'information-request', to='GP')]

    def test_each_account_is_under_its_own_child_and_date(self):
        for page in self.read_all(self.FIRST, self.SECOND)[1]:
            for first, second in (('A broken arm.', 'Found cold.'), ('Home', 'A flat'),
                                  ('30 October 2026', '1 November 2026')):
                self.assertRegex(page, f'Child A[^;|]*3 November 2026: {first}; Child B[^;|]*4 November 2026: {second}')

    def test_one_child_keeps_an_earlier_account_and_disability(self):
        details = ({'account': 'A broken arm.', 'disability': 'Deaf'},
                   {'account': 'Older breaks.', 'disability': 'Autism'})
        for page in self.read_all(*details)[1]:
            self.assertRegex(page, '3 November 2026: A broken arm.; .*4 November 2026: Older breaks.')
            self.assertRegex(page, 'Deaf; .*Autism')

    def test_a_repeat_is_printed_once_without_a_date(self):
        page = self.read_all({'place': 'Home'}, {'place': 'Home'})[1][0]
        self.assertEqual(read_field(page, 'Place'), 'Home')

    def test_a_correction_replaces_the_text(self):
        record = incident()
        record.correct(record.add('incident-details', account='Wrong.'), 'A mistake', account='Right.')
        self.assertEqual(read_field(read(record, 'notification'), 'What happened'), 'Right.')

    def test_details_that_name_none_of_several_children_are_kept(self):
        record = make('incident', ('facts', 2, {**HARM, 'child': 'A'}), ('facts', 2, {**HARM, 'child': 'B'}),
                      ('incident-details', 3, {'ethnicity': 'Roma'}))
        self.assertIn('Roma', read(record, 'notification'))


class RapidReview(unittest.TestCase):
    def test_the_family_section_has_each_reason_in_place_of_its_prompt(self):
        page = read(incident(('family-engaged', 5, {'reason': 'Mother met us'}),
                             ('family-engaged', 6, {'reason': 'Father wrote'})), 'rapid-review')
        section = between(page, 'Involving the family', 'Recommendation and decision')
        self.assertRegex(section, '^[^[]*Mother met us[^[]*Father wrote$')
        self.assertEqual(page.count('Mother met us'), 1)

    def test_every_reason_of_its_own_steps_is_printed_once(self):
        steps = [('criteria-met', {}), ('notification-sent', {}), ('information-requested', {'agencies': ['GP']}),
                 ('information-received', {'by': 'GP', 'summary': 'Seen twice'}), ('facts-gathered', {}),
                 ('information-received', {'by': 'Elm Academy', 'nil': 'yes'}), ('rapid-review-convened', {}),
                 ('learning-shared', {'what': 'A brief'}), ('good-practice-recognised', {}),
                 ('recommendation-made', {'recommendation': 'no-review'}),
                 ('recommendation-made', {'recommendation': 'local-review'}),
                 ('recommendation-made', {'recommendation': 'local-review'}), ('no-review-decided', {}),
                 ('local-review-decided', {}), ('local-review-decided', {}), ('rapid-review-signed-off', {}),
                 ('rapid-review-sent', {})]
        entries = [(event, 3 + place, {**fields, 'reason': f'Mark {place}.'})
                   for place, (event, fields) in enumerate(steps)]
        page = read(incident(*entries, area='rutland'), 'rapid-review')
        self.assertEqual([page.count(f'Mark {place}.') for place in range(len(steps))], [1] * len(steps))
        recommended = between(page, "The rapid review panel's recommendation", "The safeguarding partners' decision")
        self.assertEqual([f'Mark {place}.' in recommended for place in (9, 10, 11)], [False, True, True])

    def test_the_steps_of_a_later_review_are_left_out(self):
        page = read(incident(('rapid-review-sent', 9, {'reason': 'By email'}), ('local-review-decided', 9, {}),
                             ('family-engaged', 16, {'reason': 'Met the reviewer'})), 'rapid-review')
        self.assertIn('By email', page)
        self.assertNotIn('Met the reviewer', page)

    def test_a_revised_report_has_the_steps_of_the_revision(self):
        record = incident(('facts-gathered', 5, {}), ('rapid-review-sent', 9, {}),
                          ('panel-answered', 12, {'outcome': 'more-information'}),
                          ('facts-gathered', 16, {'reason': 'Asked the GP again'}), area='rutland')
        self.assertIn('Asked the GP again', read(record, 'rapid-review'))

    def test_a_partner_keeps_both_of_its_comments(self):
        page = read(incident(('partner-signed-off', 9, {'by': 'police', 'comment': 'Agreed'}),
                             ('partner-signed-off', 10, {'by': 'police', 'comment': 'One more point'})), 'rapid-review')
        self.assertRegex(between(page, 'Sign-off', 'Chronology of this review'), 'Agreed; .*One more point')


class OtherDocuments(unittest.TestCase):
    def test_a_referral_has_every_strength(self):
        record = make('concern', ('referral-details', 3, {'strengths': 'A close aunt'}),
                      ('referral-details', 4, {'strengths': 'Likes school'}))
        self.assertEqual(between(read(record, 'referral'), 'Strengths', 'Consent').split('\n'),
                         ['3 November 2026: A close aunt', '4 November 2026: Likes school'])

    def test_a_challenge_has_every_outcome_that_was_wanted(self):
        stored = json.loads(make('dispute', ('raised', 3, {**RAISED, 'wanted': 'A visit'}), area='rutland').to_json())
        stored['events'].append({**stored['events'][0], 'id': 'e2', 'at': '2026-11-04', 'wanted': 'A meeting'})
        record = Area.open('rutland', now=NOW).load(json.dumps(stored))
        self.assertRegex(read(record, 'escalation'), 'A visit; .*A meeting')
        self.assertRegex(record.evaluate().table('stages').rows[0]['wanted'], 'A visit\n.*A meeting')

    def test_a_second_closure_adds_to_the_outcome(self):
        record = make('dispute', ('raised', 3, RAISED), ('resolved', 4, {'outcome': 'A visit'}),
                      ('resolved', 5, {'outcome': 'A meeting too'}), area='rutland')
        self.assertRegex(read(record, 'escalation'), '(?s)4 November 2026:; A visit.*5 November 2026:; A meeting too')

    def test_an_action_plan_has_all_the_evidence_and_responses(self):
        action = {'action': 'A1', 'what': 'Train staff', 'owner': 'police', 'due': '2026-12-01'}
        record = make('partnership', ('action-agreed', 2, action),
                      ('recommendation-received', 2, {'recommendation': 'R1', 'what': 'Listen'}),
                      *(('action-completed', day, {'action': 'A1', 'evidence': text})
                        for day, text in ((3, 'Slides'), (4, 'Slides'), (5, 'Register'))),
                      *(('recommendation-answered', day, {'recommendation': 'R1', 'response': text})
                        for day, text in ((3, 'Accepted'), (5, 'In place'))))
        page = read(record, 'action-plan')
        self.assertIn('Tue 3 Nov 2026: Slides; Thu 5 Nov 2026: Register', page)
        self.assertIn('Tue 3 Nov 2026: Accepted; Thu 5 Nov 2026: In place', page)

    def test_a_repeated_assessment_adds_to_the_plan(self):
        record = make('process', ('opened', 2, {'process': 'early-help'}),
                      ('early-help-assessed', 3, {'needs': 'Sleep'}),
                      ('early-help-assessed', 4, {'needs': 'Debt'}), area='rutland')
        self.assertRegex(read(record, 'early-help-plan'), '3 November 2026: Sleep; [^;]*4 November 2026: Debt\n')

    def test_a_subgroup_report_has_everything_from_its_own_date(self):
        record = make('partnership', *(('subgroup-reported', day, {'group': 'Neglect', 'progress': text})
                                       for day, text in ((2, 'Last quarter'), (9, 'An audit'), (9, 'A survey'))),
                      area='rutland')
        page = read(record, 'subgroup-report', to='Neglect')
        self.assertRegex(page, 'An audit; .*A survey')
        self.assertNotIn('Last quarter', page)

    def test_a_plan_has_every_goal_but_only_the_latest_date(self):
        record = make('process', ('opened', 2, {'process': 'early-help'}),
                      ('early-help-assessed', 3, {'needs': 'Sleep'}),
                      ('early-help-planned', 4, {'goals': 'A routine', 'review-on': '2026-12-01'}),
                      ('early-help-planned', 9, {'goals': 'A new bed', 'review-on': '2026-12-15'}), area='rutland')
        page = read(record, 'early-help-plan')
        self.assertRegex(page, '4 November 2026: A routine; .*9 November 2026: A new bed')
        self.assertEqual(read_field(page, 'Date of the next review'), '15 Dec 2026')

    def test_a_vote_to_notify_does_not_make_the_facts_unknown(self):
        facts = {**HARM, 'child-seriously-harmed': 'no', 'child-died': 'no'}
        ballots = {'decision': 'notify-serious-incident', 'local-authority': 'yes', 'health': 'yes', 'police': 'yes'}
        record = make('incident', ('authority-aware', 18, {}), ('facts', 18, facts), ('vote', 19, ballots))
        page = read(record, 'notification')
        self.assertIn('do not meet the criteria', page)
        self.assertIn('should be notified by 25 November 2026', page)


class Sources(unittest.TestCase):
    def test_a_suggestion_quotes_the_latest_note_that_makes_it(self):
        record = make('concern', ('note', 2, {'text': 'She said her stepfather hit her.'}),
                      ('note', 9, {'text': 'He told me that his uncle punched him.'}))
        quotes = [one.words for one in record.evaluate().suggestions]
        self.assertTrue(quotes)
        self.assertNotRegex(' '.join(quotes), 'stepfather|hit her|She said')

    def test_a_closed_dispute_cites_the_process_that_it_followed(self):
        record = make('dispute', ('raised', 3, RAISED), ('resolved', 4, {}), area='salford')
        self.assertEqual(record.evaluate().summary.basis, 'model')


class Reporters(unittest.TestCase):
    def who(self, event, by, **fields):
        page = read(make('concern', (event, 3, {'by': by, **fields}), area='leeds'), 'referral')
        return list_rows(page, 'Chronology')[0][2]

    def test_a_referral_never_names_who_reported(self):
        for event in ('sexual-abuse', 'immediate-danger', 'contact-received', 'referral-received',
                      'information-received', 'abuse-suspected', 'significant-harm-suspected',
                      'allegation-known', 'fgm-found', 'went-missing'):
            for by in ('Mrs Example next door', 'Sam Example (teacher)', 'PC Example, police'):
                with self.subTest(event=event, by=by):
                    self.assertRegex(self.who(event, by), '^(?!.*Example).')

    def test_it_gives_an_agency_or_a_role(self):
        self.assertEqual(self.who('neglect', 'police'), 'police')
        self.assertIn('police', self.who('neglect', 'West Yorkshire Police').lower())
        self.assertIn('teacher', self.who('neglect', 'teacher').lower())

    def test_it_names_whoever_did_the_work(self):
        self.assertEqual(self.who('child-seen', 'Sam Example'), 'Sam Example')
        self.assertEqual(self.who('judgement', 'Sam Example', duty='section-47', reason='A bruise'), 'Sam Example')

    def test_the_full_record_names_the_reporter(self):
        self.assertIn('Mrs Example', read(make('concern', ('neglect', 3, {'by': 'Mrs Example'})), 'record'))


if __name__ == '__main__':
    unittest.main()
