# SPDX-License-Identifier: LGPL-2.1-or-later
"""The progress of a review never ends a later concern or an unmet duty, and its papers say what happened."""
import itertools
import unittest

from test_ordinary_incidents import (AGREED, CLOSED, CONVENED, HARM, HELD, LOCAL, MET, NOTIFIED, SAFE, SENT, START,
                                     breaches, items, lead, make, open_acts, paper, result, states)

BEGUN = START + SAFE + NOTIFIED
WRITTEN = [('2025-06-02', 'review-written'), ('2025-06-10', 'local-review-signed-off')]
SHARED = [('2025-06-12', 'report-shared-with-family')]
REPORT_SENT = [('2025-06-13', 'report-sent-before-publication')]
PUBLISHED = [('2025-07-01', 'local-review-published')]
WITHHELD = [('2025-07-01', 'publication-withheld', {'reason': 'It would identify the child.'})]


def open_ids(found):
    return {item.id for item in found.checklist if item.state in ('due', 'overdue')}


def done(day, action, **fields):
    return [(day, 'immediate-action-done', {'action': action, **fields})]


class LaterReports(unittest.TestCase):
    # Each report, and the start of the id of the task that it needs.
    REPORTS = [
        ('facts', {'person_posing_a_risk': True}, 'new-concern'),
        ('facts', {'goes_missing': True}, 'new-concern'),
        ('facts', {'overdose': True}, 'overdose'),
        ('facts', {'sibling_harmed': True}, 'immediate-action-done/harmed-siblings'),
        ('facts', {'non_accidental_injury': True}, 'immediate-action-done/strategy-discussion'),
        ('facts', {'child_died': True}, 'immediate-action-done/joint-response'),
        ('facts', {'child_died': True}, 'later-death'),
        ('facts', {'child': 'B', **HARM}, 'further-child'),
        ('facts', {'child': 'B', **HARM}, 'immediate-action-done/other-children'),
        ('facts', {'immediate_danger': True}, ''),
        ('immediate-risk', {}, ''),
        ('note', {'text': 'Father has been bailed back to the family address and hit her again.'}, ('note', 'check')),
        ('note', {'text': 'Nobody has seen the sibling since the incident.'}, 'note-reviewed'),
        ('note', {'text': 'The twin has not had a medical.'}, 'check-for-harm'),
        ('information-received', {'by': 'police', 'summary': 'Her brother has bruises.'}, 'check-for'),
        ('immediate-action-determined', {'action': 'Visit the cousins'}, 'immediate-action-done/e'),
    ]
    REVIEWED = LOCAL[len(BEGUN):]
    STEPS = [MET, SENT, AGREED, CLOSED, MET + SENT + AGREED + CLOSED, REVIEWED, REVIEWED + HELD, REVIEWED + WRITTEN,
             REVIEWED + PUBLISHED, REVIEWED + WITHHELD, [('2025-02-05', 'criteria-not-met')],
             [('2025-03-10', 'learning-review-commissioned')], done('2025-02-05', 'child-death-review')]

    def urgent(self, events, on):
        return {item.id for item in result(events, on).checklist if item.urgency in ('now', 'today')}

    def test_no_later_step_ends_the_task_for_a_new_report(self):
        self.assertEqual(self.urgent(BEGUN, '2025-01-28'), set())
        for name, fields, task in self.REPORTS:
            reported = BEGUN + [('2025-01-28', name, fields)]
            tasks = {one for one in self.urgent(reported, '2025-01-28') if one.startswith(task)}
            for steps in self.STEPS:
                with self.subTest(report=fields or name, step=steps[-1][1]):
                    self.assertTrue(tasks)
                    self.assertLessEqual(tasks, self.urgent(reported + steps, steps[-1][0]))

    def test_notifying_does_not_end_a_concern(self):
        bailed = [('2025-01-21', 'facts', {'person_posing_a_risk': True})]
        self.assertEqual(states(result(START + SAFE + bailed + NOTIFIED + MET + SENT), 'new-concern'), ['due'])

    def test_a_concern_can_be_the_first_facts_on_the_record(self):
        missing = [('2025-01-28', 'facts', {'goes_missing': True})]
        self.assertEqual(states(result(START[:1] + NOTIFIED + missing + MET + SENT), 'new-concern'), ['due'])

    def test_only_its_own_answer_ends_a_concern(self):
        events = BEGUN + [('2025-01-23', 'immediate-action-determined', {'action': 'Secure the files'}),
                          ('2025-01-28', 'facts', {'person_posing_a_risk': True})] + MET + SENT
        for answer, state in ((done('2025-02-12', 'Secure the files'), 'due'),
                              (done('2025-02-12', 'strategy-discussion'), 'done'),
                              ([('2025-02-12', 'immediate-action-determined')], 'done')):
            self.assertEqual(states(result(events + answer), 'new-concern'), [state])

    def test_the_first_facts_are_not_a_later_concern(self):
        facts = [('2025-01-21', 'facts', {**HARM, 'overdose': True, 'person_posing_a_risk': True})]
        self.assertEqual(result(START[:1] + facts + NOTIFIED + MET + SENT + AGREED + CLOSED).status, 'closed')

    def test_the_name_of_a_procedure_is_not_another_child(self):
        note = [('2025-01-28', 'note', {'text': 'We will use the new child safeguarding practice review template.'})]
        self.assertEqual(self.urgent(BEGUN + note, '2025-01-28'), self.urgent(BEGUN, '2025-01-28'))

    def test_a_note_about_another_child_is_checked_until_the_review_is_sent(self):
        for text in ('Nobody has seen the sibling since the incident.', 'Her brother is still living with the father.',
                     'We do not know where the other children are.', 'The twin has not had a medical.'):
            with self.subTest(text):
                record = make(BEGUN + [('2025-01-28', 'note', {'text': text, 'id': 'n1'})])
                found = record.evaluate('2025-01-28')
                self.assertEqual(found.summary.urgency, 'today')
                if lead(found).act == 'step-done':
                    record.add('step-done', at='2025-01-28', step=lead(found).id)
                else:
                    facts = set(found.next_steps[0].schema['properties']) - {'at', 'note'}
                    record.add('note-reviewed', at='2025-01-28', note='n1', **dict.fromkeys(facts, 'rejected'))
                self.assertEqual(record.evaluate('2025-01-28').summary.urgency, 'by')
        note = [('2025-03-06', 'note', {'text': 'Her brother is doing well at school.'})]
        for end in MET + SENT, CLOSED:
            self.assertEqual(open_ids(result(BEGUN + end + note)), open_ids(result(BEGUN + end)))

    def test_the_name_of_a_service_is_not_another_child(self):
        for text in "Children's social care has booked the room.", "The children's services manager will chair.":
            found = result(BEGUN + [('2025-01-28', 'note', {'text': text})], '2025-01-28')
            self.assertEqual(found.summary.urgency, 'by')


class Letters(unittest.TestCase):
    OUTCOMES = [{}] + [{'outcome': one} for one in ('agrees', 'disagrees', 'more-information', 'national-review')]

    def test_a_duty_stays_until_it_is_recorded(self):
        duties = [('notification-sent', START + SAFE), ('rapid-review-sent', BEGUN)]
        for (duty, start), met, outcome, end in itertools.product(duties, ([], MET), self.OUTCOMES, ([], CLOSED)):
            with self.subTest(duty=duty, met=bool(met), outcome=outcome, closed=bool(end)):
                events = start + met + [('2025-03-04', 'panel-answered', outcome)] + end
                found = result(events)
                self.assertEqual((found.status, states(found, duty)), ('open', ['overdue']))
                self.assertIn('record the date', items(found, duty)[0].to_do_label)
                for day in '2025-02-10', '2025-03-20':
                    self.assertNotIn(duty, open_acts(result(events + [(day, duty)])))

    def test_an_extension_leaves_the_work_as_it_was(self):
        letter = [('2025-01-28', 'panel-answered', {'outcome': 'agrees', 'reason': 'Extension agreed.'})]
        for later in [], CONVENED, MET + SENT:
            self.assertEqual(open_ids(result(START + NOTIFIED + letter + later)),
                             open_ids(result(START + NOTIFIED + later)))

    def test_a_letter_does_not_show_that_ofsted_was_notified(self):
        died = [START[0], ('2025-01-20', 'facts', {**HARM, 'child_died': True, 'looked_after': True})]
        self.assertIn('secretary-of-state-and-ofsted-notified', open_acts(result(died + MET + SENT + AGREED)))


class FurtherReview(unittest.TestCase):
    def test_sending_with_no_decision_asks_for_one(self):
        sent = BEGUN + CONVENED + SENT
        self.assertEqual(lead(result(sent + AGREED)).id, 'partners-decision')
        for decision in 'no-review-decided', 'local-review-decided', 'learning-review-decided':
            self.assertEqual(states(result(sent + [('2025-02-20', decision)]), 'partners-decision'), ['done'])
        self.assertEqual(open_acts(result(BEGUN + MET + SENT)), {'panel-answered'})

    def test_publishing_never_comes_before_sharing_and_overdue_work_has_a_step(self):
        held = [('2025-06-20', 'put-on-hold', {'waiting_for': 'inquest'})]
        for parts in itertools.product(([], WRITTEN, WRITTEN + SHARED, WRITTEN + REPORT_SENT),
                                       ([], [('2025-06-16', 'publication-planned', {'date': '2025-10-01'})]),
                                       ([], held, held + [('2025-09-01', 'hold-ended')]),
                                       ([], [('2025-09-02', 'review-closed')])):
            for on in '2025-09-03', '2025-10-01':
                with self.subTest(events=[event[1] for event in sum(parts, [])], on=on):
                    found = result(sum(parts, LOCAL), on)
                    self.assertNotEqual(lead(found).act, 'local-review-published')
                    self.assertIn('overdue', states(found, 'local-review-published'))

    def test_publication_ends_an_earlier_hold(self):
        events = LOCAL + HELD + WRITTEN + REPORT_SENT + PUBLISHED
        self.assertEqual((result(events).status, states(result(events), 'hold-ended')), ('open', ['done']))
        self.assertEqual(result(events + [('2025-07-10', 'put-on-hold', {'waiting_for': 'inquest'})]).status, 'on-hold')

    def test_only_publication_or_closure_passes_over_ofsted(self):
        for later, state in ((REPORT_SENT, 'due'), (WITHHELD, 'due'), (PUBLISHED, 'not-recorded'),
                             (WITHHELD + [('2025-07-02', 'review-closed')], 'not-recorded')):
            for step in 'local-review-announced', 'report-sent-to-ofsted':
                self.assertEqual(states(result(LOCAL + WRITTEN + later, '2025-07-03'), step), [state], (later, step))

    def test_improvements_need_seven_working_days_of_notice(self):
        self.assertIn('7 working days', items(result(LOCAL + WITHHELD), 'improvements-published')[0].to_do_label)


class NoReview(unittest.TestCase):
    MINOR = [START[0], ('2025-01-20', 'facts', {**HARM, 'child_seriously_harmed': False})]

    def test_closing_is_the_last_step_and_names_what_is_undone(self):
        asked = [('2025-01-23', 'information-requested', {'agencies': ['police'], 'due': '2025-01-31'})]
        for decision in [], [('2025-01-21', 'criteria-not-met')]:
            events = self.MINOR + SAFE + decision + asked
            found, closed = result(events), result(events + CLOSED)
            self.assertEqual(found.summary.steps[-1].checklist_id, 'review-closed')
            self.assertIn(items(found, 'information-received')[0].name, found.summary.steps[-1].act)
            self.assertEqual((closed.status, breaches(closed)), ('closed', []))

    def test_work_for_a_child_prevents_closing_and_its_entry_is_named(self):
        safe = self.MINOR + SAFE + [('2025-01-21', 'criteria-not-met')]
        death = {'age': 9, 'child_died': True, 'abuse_or_neglect_known_or_suspected': False, 'looked_after': True}
        for events, entry in (
                (self.MINOR, 'immediate-action-done'),
                (safe + [('2025-02-03', 'immediate-risk')], 'immediate-risk-ended'),
                (safe + [('2025-02-03', 'facts', {'person_posing_a_risk': True})], 'immediate-action-determined'),
                (safe + [('2025-02-03', 'note', {'text': 'He has gone missing.'})], 'note-reviewed'),
                (safe + [('2025-02-03', 'information-received', {'by': 'GP', 'summary': 'Her brother has bruises.'})],
                 'facts'),
                ([START[0], ('2025-01-20', 'facts', death)], 'immediate-action-done'),
                ([START[0], ('2025-01-20', 'facts', death)], 'secretary-of-state-and-ofsted-notified')):
            with self.subTest(entry):
                found = result(events)
                self.assertEqual(states(found, 'review-closed'), ['later'])
                self.assertNotIn('review-closed', [step.act for step in found.next_steps])
                self.assertIn('Do not close this record yet', ' '.join(found.summary.notices))
                self.assertIn(entry, [item.act for item in found.checklist if item.state in ('due', 'overdue')])


class Papers(unittest.TestCase):
    def text(self, events, name='rapid-review', **options):
        return ' '.join(paper(make(events), name, **options).split())

    def test_a_later_death_is_in_the_opening_and_the_chronology(self):
        for child in {}, {'child': 'B'}:
            text = self.text(BEGUN + [('2025-01-29', 'facts', {'child_died': True, **child})] + MET + SENT)
            self.assertRegex(text[:text.index('<h2')], 'has died.*29 January 2025')
            self.assertRegex(text[text.rindex('<h2'):], '29 Jan.{,80}death')

    def test_a_death_that_a_note_only_suggests_is_left_out(self):
        text = self.text(BEGUN + [('2025-01-29', 'note', {'text': 'The baby died this morning.'})])
        self.assertIn('22 January 2025', text)
        self.assertNotIn('29 Jan', text)

    def test_a_request_about_three_children_does_not_speak_of_one(self):
        asked = NOTIFIED + [('2025-01-23', 'information-requested', {'agencies': ['police']})]
        three = [('2025-01-20', 'facts', {'child': child, **HARM}) for child in 'ABC']
        one = r'involving a child|the child\b'
        self.assertRegex(self.text(START + asked, 'information-request', to='police'), one)
        self.assertNotRegex(self.text(START[:1] + three + asked, 'information-request', to='police'), one)

    def test_an_action_that_was_not_needed_is_not_called_done(self):
        for name in 'notification', 'rapid-review':
            text = self.text(START + done('2025-01-20', 'other-children', outcome='Not needed: an only child.'), name)
            self.assertIn('Not needed: an only child.', text)
            self.assertNotRegex(text, 'Done on|action is done')


class Extension(unittest.TestCase):
    """The review is due on 12 February, 15 working days after the notification."""

    def extended(self, by, on, later=()):
        agreed = {'step': 'rapid-review-sent', 'due': '2025-03-14', 'by': by, 'reason': 'The police need more time.'}
        return result(BEGUN + MET + [('2025-02-06', 'redated', agreed), *later], on)

    def test_the_review_stays_overdue_but_is_not_urgent(self):
        for by in ('panel', 'the national panel', 'National Child Safeguarding Practice Review Panel'):
            for on, state in ('2025-02-12', 'due'), ('2025-03-13', 'overdue'):
                with self.subTest(by=by, on=on):
                    found = self.extended(by, on)
                    [item] = items(found, 'rapid-review-sent')
                    self.assertEqual((item.state, str(item.due), found.summary.urgency), (state, '2025-02-12', 'next'))

    def test_its_headline_gives_the_agreed_date(self):
        found = self.extended('panel', '2025-03-03', [('2025-02-20', 'rapid-review-signed-off')])
        self.assertEqual(lead(found).id, 'rapid-review-sent')
        self.assertIn('14 Mar', found.summary.headline)

    def test_it_is_urgent_on_that_date_or_after_a_new_risk(self):
        risk = [('2025-02-20', 'immediate-risk'), ('2025-02-21', 'immediate-risk-ended')]
        for found in self.extended('panel', '2025-03-14'), self.extended('panel', '2025-03-03', risk):
            self.assertEqual(items(found, 'rapid-review-sent')[0].urgency, 'today')

    def test_a_local_panel_does_not_count(self):
        for by in ('rapid review panel', 'Kent panel', 'Kent Child Safeguarding Practice Review Panel', 'police'):
            with self.subTest(by):
                self.assertEqual(self.extended(by, '2025-03-03').summary.urgency, 'today')


class LocalReviewWithoutNotification(unittest.TestCase):
    def test_the_advice_cites_the_duty_to_notify(self):
        found = result([START[0], ('2025-01-20', 'facts', {**HARM, 'child_seriously_harmed': False}),
                        ('2025-01-22', 'criteria-not-met'), ('2025-02-05', 'local-review-decided')], '2025-02-06')
        [advice] = items(found, 'review-focus-agreed')
        self.assertEqual(advice.state, 'advice')
        self.assertTrue(any('paragraph 337' in citation.to_text() for citation in advice.citations))


class MissingDates(unittest.TestCase):
    def test_after_the_panels_answer_the_headline_asks_for_the_date(self):
        for events, act in ((START + SAFE + MET + SENT + AGREED, 'notification-sent'),
                            (START[1:] + SAFE + MET + SENT + AGREED, 'notification-sent'),
                            (BEGUN + MET + AGREED, 'rapid-review-sent')):
            with self.subTest(act):
                found = result(events)
                self.assertEqual((lead(found).act, lead(found).state), (act, 'overdue'))
                self.assertRegex(found.summary.headline, '^Record the date')

    def test_an_earlier_letter_leaves_the_review_to_send(self):
        self.assertRegex(result(BEGUN + AGREED).summary.headline, '^Send')


class RepeatedActions(unittest.TestCase):
    def table(self, events):
        return paper(make(events), 'rapid-review').partition('Action</th>')[2].partition('</table>')[0]

    def test_the_report_keeps_each_time_that_an_action_was_done(self):
        died = START + done('2025-01-20', 'other-children', outcome='FIRST') + NOTIFIED + [
            ('2025-01-28', 'facts', {'child_died': True})]
        self.assertRegex(self.table(died), '(?s)20 January 2025: FIRST.*Not recorded as done')
        self.assertRegex(self.table(died + done('2025-01-28', 'other-children', outcome='SECOND')),
                         '(?s)20 January 2025: FIRST.*28 January 2025: SECOND')

    def test_an_action_that_is_agreed_twice_has_each_outcome_once(self):
        events = list(BEGUN)
        for day, outcome in ('2025-01-23', 'FIRST'), ('2025-01-30', 'SECOND'):
            events += [(day, 'immediate-action-determined', {'action': 'Visit the cousins'}),
                       *done(day, 'Visit the cousins', outcome=outcome)]
        table = self.table(events)
        self.assertEqual([table.count(words) for words in ('Visit the cousins', 'FIRST', 'SECOND')], [2, 1, 1])


class SignOff(unittest.TestCase):
    def test_the_summary_names_the_board_that_signed(self):
        for board, is_named in ('NHS Sussex ICB', True), ('NHS Kent and Medway ICB', True), ('ICB', False):
            signed = [('2025-02-06', 'partner-signed-off', {'by': by})
                      for by in ('Kent County Council', 'Kent Police', board)]
            [row] = [line for line in str(result(BEGUN + MET + signed, '2025-02-07').summary).splitlines()
                     if 'Every partner' in line]
            self.assertEqual(board in row, is_named, row)


class Pause(unittest.TestCase):
    def test_its_notice_says_what_to_record_for_an_agreed_date(self):
        notices = result(BEGUN + [('2025-01-28', 'paused')], '2025-01-29').summary.notices
        self.assertEqual(['record the new due date' in notice for notice in notices if 'pause' in notice], [True])


if __name__ == '__main__':
    unittest.main()
