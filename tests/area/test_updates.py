# SPDX-License-Identifier: LGPL-2.1-or-later
"""One concern is updated from another. Every detail is invented."""
import json
import pathlib
import random
import tempfile
import unittest

import safeguard

NOW = '2026-05-15T17:00'
AREA = safeguard.Area.open('leeds', now=NOW)
EMERGENCIES = {'call-999', 'get-medical-help', 'see-paediatrician', 'report-missing'}


def concern(id, keeper='social-worker', **facts):
    record = AREA.create('concern', id)
    record.add('facts', id='first', at='2026-05-11', record_keeper=keeper, **facts)
    return record


def referrer(**facts):
    return concern('nursery', 'safeguarding-lead', **facts)


def copy(record):
    return AREA.load(record.to_json())


def open_items(record):
    return [item for item in record.evaluate().checklist if item.state in ('due', 'overdue')]


def work(record):
    return {item.id.partition('@')[0] for item in open_items(record)}


def warns(record):
    return record.evaluate().summary.tell_family == 'not-first'


def update(target, source, relation='same-child', **fields):
    """Returns the reasons in the rows to decide."""
    return {row['why'] for row in target.update_from(source, relation, **fields).rows if row['outcome'] == 'to-decide'}


class SameChild(unittest.TestCase):
    def test_only_reports_and_a_missing_age_arrive(self):
        target = concern('C1')
        source = referrer(abuse=True, neglect=False, good_progress=True, date_of_birth='2022-02-02', x_room='yes')
        source.add('case-closed')
        update(target, source, recorded_by='u-4')
        common = {'id', 'type', 'at', 'recorded', 'recorded-by'}
        self.assertEqual([(set(dict(event)) - common, event['recorded-by']) for event in target.events[1:]],
                         [({'abuse'}, 'u-4'), ({'date-of-birth'}, 'u-4')])
        self.assertTrue(warns(target))

    def test_an_ending_needs_a_person_only_if_it_ends_work_here(self):
        target, source = concern('C1'), referrer(immediate_danger=True)
        source.add('immediate-danger-ended', at='2026-05-12')
        target.add('facts', at='2026-05-13', immediate_danger=True)
        late = source.add('immediate-danger-ended', at='2026-05-14')
        rows = target.update_from(source, 'same-child').rows
        self.assertEqual([(row['outcome'], row['why']) for row in rows],
                         [('added', None), ('added', None), ('to-decide', 'would-end-work')])
        self.assertIn('call-999', work(target))
        self.assertEqual(update(target, source, accept=[late]), set())
        self.assertFalse(target.evaluate().summary.danger)

    def test_danger_in_the_text_of_an_ending_arrives(self):
        for type in 'child-found-or-returned', 'immediate-danger-ended', 'seen-at-hospital':
            target, source = concern('C1'), referrer(additional_need=True)
            source.add(type, reason='He is not breathing.')
            self.assertEqual([update(target, source) for _ in range(2)], [set()] * 2)
            self.assertEqual(('check-for-danger' in work(target), target.revision), (True, 3))

    def test_work_from_the_rest_of_an_entry_is_listed(self):
        for facts in {'abuse': True, 'unborn_child': True}, {'age': 4, 'child_protection_plan': True}:
            self.assertEqual(update(concern('C1'), concern('C2', **facts)), {'open-work'})
        self.assertEqual(update(concern('C1', unborn_child=True), concern('C2', abuse=True, unborn_child=True)), set())

    def test_a_duplicates_open_work_and_closed_history_are_listed(self):
        target, source = concern('C1'), concern('C2', additional_need=True)
        source.add('referral-received', at='2026-05-11')
        self.assertEqual(update(copy(target), source), {'open-work'})
        source.add('no-further-action', at='2026-05-12', approved_by='team manager')
        source.add('facts', at='2026-05-14', neglect=True)
        self.assertEqual((update(target, source), target.revision), ({'answered'}, 2))
        self.assertEqual((update(target, source, accept=['first']), target.revision), (set(), 3))

    def test_a_closure_under_review_withholds_only_answered_reports(self):
        for is_discussed in False, True:
            target, source = concern('C1'), concern('C2', abuse=True)
            source.add('referral-received')
            if is_discussed:
                source.add('strategy-discussion', enquiry=False, warning_lifted=True)
            source.add('case-closed')
            self.assertEqual('answered' in update(target, source), is_discussed)
            self.assertEqual('strategy-discussion' in work(target), not is_discussed)

    def test_a_change_is_listed_until_a_person_applies_it(self):
        for why, method, fields in (('corrected', 'correct', {'overdose': False, 'neglect': True}),
                                    ('retracted', 'retract', {}), ('erased', 'erase', {})):
            target, source = concern('C1'), referrer(overdose=True)
            update(target, source)
            getattr(source, method)('first', 'A mistake', fields)
            self.assertEqual([update(target, source) for _ in range(2)], [{why}] * 2)
            self.assertIn('call-999', work(target))
            self.assertEqual('neglect' in target.to_json(), why == 'corrected')
            target.retract(target.events[1].id, 'As the nursery says')
            self.assertEqual(update(target, source), {'erased'} & {why})

    def test_a_confirmation_arrives_only_while_it_is_true(self):
        for answer, n_reports in ('rejected', 0), ('confirmed', 1):
            earlier, source = concern('C1'), referrer()
            note = source.add('note', text='She told me her dad hits her')
            source.add('note-reviewed', note=note, child_told='confirmed')
            update(earlier, source)
            source.retract(note, 'Wrong pupil')
            source.add('note-reviewed', note=note, child_told=answer)
            for relation in 'same-child', 'sibling':
                target = concern('C2')
                update(target, source, relation)
                self.assertEqual(len(target.events) - 1, n_reports, (answer, relation))
            # The copy of the note is always listed. A person must also withdraw a confirmation that was wrong.
            rows = earlier.update_from(source, 'same-child').rows
            self.assertEqual(sum(row['why'] == 'retracted' for row in rows), 2 - n_reports, answer)

    def test_erased_and_older_text_stays_out(self):
        target, other, source = concern('C1'), concern('C2'), referrer()
        note = source.add('note', text='The lodger said that she is often hungry.')
        older = copy(source)
        update(target, source)
        target.erase(target.events[-1].id, 'Another child')
        source.correct(note, 'Too much detail', text='She is often hungry.')
        for version in source, older:
            self.assertEqual(update(target, version), {'erased-here'})
            update(other, version)
        self.assertNotIn('hungry', target.to_json())
        self.assertEqual([event['text'] for event in other.events[1:]], ['She is often hungry.'])

    def test_an_entry_arrives_once_by_any_route(self):
        for id in 'nursery', 'é' * 100, 'a@b/c~1.0':
            target, between, source = concern('C1'), concern('C2'), concern(id, 'teacher', neglect=True)
            update(between, source)
            for route in between, source, safeguard.Area.open('york', now=NOW).transfer(source):
                update(target, route)
            self.assertEqual(target.revision, 2)
            update(target, concern(id, 'teacher', overdose=True))
            self.assertIn('call-999', work(target))

    def test_another_readers_suggestions_arrive_with_the_note(self):
        target, source = concern('C1'), referrer()
        source.add('note', text='Seen at lunch.', suggested=['overdose'], suggested_by='our-reader')
        self.assertEqual([update(target, source) for _ in range(2)], [set()] * 2)
        self.assertEqual([event['suggested'] for event in target.events[1:]], [source.events[1]['suggested']])

    def test_an_unknown_sign_arrives_as_possible_harm(self):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'york.yaml')
            pack.write_text(json.dumps({'safeguard-pack': 1, 'id': 'own', 'title': 'Own', 'overlays': ['york'],
                                        'in-force': {'from': '2026-01-01'}, 'facts': {'no-bed': {'ask': 'No bed?'}}}))
            source = safeguard.Area.open('york', now=NOW, packs=pack).create('concern')
            source.add('facts', no_bed=True, neglect=True)
        target = concern('C1')
        self.assertEqual([update(target, source) for _ in range(2)], [{'not-understood'}] * 2)
        self.assertEqual([(event['neglect'], event['signs-of-harm']) for event in target.events[1:]], [('yes', 'yes')])


class RebuiltSource(unittest.TestCase):
    """A school keeps its own rows, and its record is made from them again each night."""
    ROWS = [{'type': 'facts', 'id': 'row-1', 'at': '2026-05-11', 'record-keeper': 'teacher', 'neglect': True, 'age': 7},
            {'type': 'note', 'id': 'row-2', 'at': '2026-05-12T10:30', 'text': 'The lodger said that she is hungry.'},
            {'type': 'went-missing', 'id': 'row-3', 'at': '2026-05-12'},
            {'type': 'child-found-or-returned', 'id': 'row-4', 'at': '2026-05-13'}]

    def build(self, minute, rows=ROWS):
        return safeguard.Area.open('leeds', now=f'2026-05-15T16:{minute:02}').import_record('concern', rows, 'school')

    def test_nothing_arrives_again(self):
        for relation, count in ('same-child', 5), ('sibling', 1):
            target, between = concern('C1'), concern('C2')
            first = update(target, self.build(0), relation)
            self.assertEqual(target.revision, 1 + count)
            update(between, self.build(1))
            self.assertEqual(update(target, self.build(2), relation), first)
            update(target, between, relation)
            self.assertEqual(target.revision, 1 + count)

    def test_another_date_or_answer_is_a_new_report(self):
        for change in {'at': '2026-05-14'}, {'overdose': True}:
            target = concern('C1', age=7)
            update(target, self.build(0, self.ROWS[:1]))
            for minute in 1, 2:
                update(target, self.build(minute, [self.ROWS[0] | change]))
                self.assertEqual(target.revision, 3, change)

    def test_erased_and_retracted_entries_stay_out(self):
        for method, expected in ('erase', {'erased-here', 'open-work'}), ('retract', set()):
            target = concern('C1')
            update(target, self.build(0, self.ROWS[:2]))
            [note] = [event.id for event in target.events if event.type == 'note']
            getattr(target, method)(note, 'Another child')
            before = target.to_json()
            self.assertEqual(update(target, self.build(1, self.ROWS[:2])), expected)
            self.assertEqual((target.to_json(), 'lodger' in before), (before, method == 'retract'))

    def test_a_new_report_with_an_erased_id_can_be_accepted(self):
        target, first = concern('C1', age=7), self.build(0, self.ROWS[1:2])
        update(target, first)
        target.erase(target.events[-1].id, 'Another child')
        self.assertEqual(update(target, first, accept=['row-2']), {'erased-here'})
        rows = [{'type': 'facts', 'id': 'row-2', 'at': '2026-05-14', 'sexual-abuse': True}]
        self.assertEqual(update(target, self.build(1, rows)), {'erased-here', 'open-work'})
        self.assertEqual([update(target, self.build(2, rows), accept=['row-2']), update(target, self.build(3, rows))],
                         [set(), set()])
        self.assertEqual((target.revision, 'strategy-discussion' in work(target)), (4, True))
        self.assertEqual(update(target, self.build(4, [self.ROWS[1]])), {'erased-here', 'open-work'})
        self.assertNotIn('lodger', target.to_json())

    def test_a_later_change_in_the_source_is_listed(self):
        for why, method, fields in (('corrected', 'correct', {'text': 'She is hungry.'}),
                                    ('retracted', 'retract', {}), ('erased', 'erase', {})):
            target, source = concern('C1'), self.build(1, self.ROWS[:2])
            update(target, self.build(0, self.ROWS[:2]))
            getattr(source, method)('row-2', 'A mistake', fields)
            self.assertEqual(update(target, source), {why})

    def test_a_correction_in_a_namesake_hides_no_report(self):
        target, other = concern('C1', age=7), self.build(0, self.ROWS[:1])
        other.correct('row-1', 'Wrong sign', neglect=False, abuse=True)
        update(target, other)
        update(target, self.build(1, [self.ROWS[0] | {'overdose': True}]))
        self.assertIn('call-999', work(target))

    def test_a_copy_that_version_1_6_stored_is_recognised(self):
        stored = json.loads(concern('C1', age=7).to_json())
        stored['events'].append({'id': 'school~row-1~3f9a61c2~0.0', 'type': 'facts', 'at': '2026-05-11',
                                 'neglect': 'yes', 'recorded': '2026-05-12T09:00:00+01:00'})
        target = AREA.load(json.dumps(stored))
        self.assertEqual((update(target, self.build(0, self.ROWS[:1])), target.revision), (set(), 2))

    def test_an_id_says_nothing_about_the_content(self):
        ids = set()
        for text in 'She is hungry.', 'He has no coat.':
            target = concern('C1')
            update(target, self.build(0, [self.ROWS[1] | {'text': text}]))
            ids.add(target.events[1].id)
        self.assertEqual(len(ids), 1)


class Ages(unittest.TestCase):
    def test_ages_must_be_within_two_years(self):
        for ours, theirs, is_same in (({'age': 8}, {'age': 10}, True), ({'age': 8}, {'age': 11}, False),
                                      ({'age': 11}, {'date_of_birth': '2018-05'}, False),
                                      ({'date_of_birth': '2018-01-10'}, {'age': 7}, True),
                                      ({'date_of_birth': '2026-01-10'}, {'age': 15}, False),
                                      ({'expected_birth': '2026-08-01'}, {'age': 15}, False),
                                      ({'expected_birth': '2026-05-01'}, {'age': 0}, True),
                                      ({'date_of_birth': '2015-06-10'}, {'age': 8}, True),
                                      ({'date_of_birth': '2015-06-10'}, {'age': 13}, False),
                                      ({'unborn_child': True}, {'age': 15}, False),
                                      ({'age': 15, 'expected_birth': '2026-09-01'}, {'age': 15}, True),
                                      ({'date_of_birth': '2011-01'}, {'age': 15, 'expected_birth': '2026-09'}, True),
                                      ({'date_of_birth': '2026-01'}, {'age': 15, 'expected_birth': '2026-09'}, False),
                                      ({'expected_birth': '2026-09'}, {'age': 16, 'expected_birth': '2026-09'}, True),
                                      ({'date_of_birth': 'unknown'}, {'age': 15}, True)):
            with self.subTest(ours=ours, theirs=theirs):
                target, source = concern('C1', **ours), referrer(immediate_danger=True, **theirs)
                if is_same:
                    update(target, source)
                else:
                    with self.assertRaises(safeguard.Error) as caught:
                        update(target, source)
                    self.assertEqual((caught.exception.code, bool(caught.exception.danger)), ('wrong-value', True))
                self.assertEqual(target.evaluate().summary.danger, is_same)

    def test_an_old_age_has_grown_since(self):
        target = AREA.create('concern', 'C1')
        target.add('facts', at='2021-05-11', record_keeper='social-worker', age=3)
        update(target, referrer(age=8, neglect=True))
        self.assertEqual(target.revision, 2)
        self.assertRaises(safeguard.Error, update, target, referrer(age=3, neglect=True))


class Sibling(unittest.TestCase):
    def test_a_protection_plan_or_enquiry_is_listed_while_it_is_open(self):
        for stage, end in (('child-protection-plan', 'child-protection-plan-ended'), ('section-47-enquiry', None),
                           ('early-help', None)):
            target, source = concern('C1'), concern('C2')
            start = source.add('imported', at='2026-05-11', stage=stage)
            rows = target.update_from(source, 'sibling').rows
            self.assertEqual([(row['source_event'], row['why']) for row in rows if row['outcome'] == 'to-decide'],
                             [] if stage == 'early-help' else [(start, 'open-work')])
            self.assertEqual((len(rows), target.revision), (2, 1))
            if end:
                source.add(end, at='2026-05-14')
                self.assertEqual(update(target, source, 'sibling'), set())

    def test_a_plan_that_a_school_reports_is_listed(self):
        self.assertEqual(update(concern('C1'), referrer(child_protection_plan=True), 'sibling'), {'open-work'})

    def test_possible_harm_is_listed_but_does_not_arrive(self):
        for fact in 'in-police-protection', 'child-sexual-exploitation', 'child-died', 'nobody-to-care', 'disabled':
            for source in concern('C2', **{fact: True}), referrer(**{fact: True}):
                target = concern('C1')
                self.assertEqual((update(target, source, 'sibling'), target.revision),
                                 (set() if fact == 'disabled' else {'open-work'}, 1), fact)

    def test_confirmed_harm_gives_one_fact_that_goes_no_further(self):
        for type, fields in (('facts', {'abuse': True}), ('neglect', {'reason': 'Left alone'}),
                             ('observed', {'indicators': ['warmth/humiliated']})):
            target, source, third = concern('C1'), concern('C2', date_of_birth='2019-01-01'), concern('C3')
            source.add(type, fields)
            source.add('note', text='He has a bruise on his ear.')
            update(target, source, 'sibling')
            update(third, target, 'sibling')
            self.assertEqual([set(dict(event)) for event in target.events[1:]],
                             [{'id', 'type', 'at', 'recorded', 'sibling-harmed'}])
            self.assertEqual((warns(target), third.revision), (True, 1))


class AnyPair(unittest.TestCase):
    def test_an_error_names_its_field_and_changes_nothing(self):
        ours, theirs = concern('C1', date_of_birth='2020-03'), referrer(immediate_danger=True)
        twin, meeting = concern('C2', date_of_birth='2020-04-01'), AREA.create('meeting')
        for target, source, relation, fields, expected in (
                (ours, theirs, None, {}, 'wrong-value relation'), (ours, theirs, 'cousin', {}, 'wrong-value relation'),
                (theirs, ours, 'sibling', {}, 'wrong-value relation'),
                (ours, twin, 'same-child', {}, 'wrong-value relation'),
                (ours, copy(ours), 'sibling', {}, 'wrong-value source'),
                (meeting, ours, None, {}, 'wrong-value source'), (ours, meeting, None, {}, 'wrong-value source'),
                (meeting, AREA.create('risk'), 'sibling', {}, 'wrong-value relation'),
                (meeting, safeguard.Area.open('york').create('risk'), None, {}, 'other-policy source'),
                (ours, 'C2', None, {}, 'wrong-type source'),
                (ours, theirs, 'same-child', {'accept': ['e9']}, 'unknown-entry accept'),
                (ours, theirs, 'same-child', {'at': NOW}, 'unknown-key at')):
            before = target.to_json()
            with self.assertRaises(safeguard.Error) as caught:
                target.update_from(source, relation, fields)
            error = caught.exception
            self.assertEqual((f'{error.code} {error.path}', target.to_json()), (expected, before))
            self.assertEqual(bool(error.danger), theirs in (target, source), expected)

    def test_a_kept_record_gets_a_new_token(self):
        def ask(verb, **keys):
            return door.answer({'safeguard-request': 1, 'verb': verb, 'policy': 'leeds', 'now': NOW, **keys})

        door, source = safeguard.Door(), json.loads(referrer(immediate_danger=True).to_json())
        token = ask('record-evaluate', input=json.loads(concern('C1').to_json()), keep=True)['kept']
        answer = ask('record-update', kept=token, source=source, relation='same-child')
        self.assertEqual((answer['kept'] == token, len(answer['record']['events'])), (False, 2))
        self.assertTrue(ask('record-evaluate', kept=answer['kept'])['summary']['danger'])

    def test_random_pairs_lose_no_emergency_and_never_echo(self):
        events = [('facts', {fact: True}) for fact in ('abuse', 'overdose', 'immediate-danger', 'seen-at-hospital',
                                                       'non-mobile-baby-with-bruise', 'seen-by-childrens-doctor')]
        events += [(type, {}) for type in ('went-missing', 'child-found-or-returned', 'immediate-danger-ended',
                                           'referral-received', 'strategy-discussion', 'child-death-known')]
        for seed in range(60):
            rng, relation = random.Random(seed), 'same-child' if seed % 4 else 'sibling'
            target, source = pair = concern('C1'), concern('C2')
            for _ in range(8):
                rng.choice(pair).add(*rng.choice(events), at=f'2026-05-{rng.randint(12, 15)}')
            stored, wanted, warned = target.to_json()[:-2], work(target), warns(target)
            listed = {row['source_event'] for row in target.update_from(source, relation).rows
                      if row['why'] == 'open-work'}
            if relation == 'same-child':
                wanted |= {item.id.partition('@')[0] for item in open_items(source) if item.started_by not in listed}
            self.assertLessEqual(wanted & EMERGENCIES, work(target), seed)
            self.assertGreaterEqual(warns(target), warned, seed)
            once = target.to_json()
            for one, other in pair, pair[::-1], pair:
                update(one, other, relation)
            self.assertEqual((target.to_json(), once[:len(stored)]), (once, stored), seed)


if __name__ == '__main__':
    unittest.main()
