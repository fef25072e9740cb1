# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's own records agree, whether a program updates them or only lists them."""
import json
import unittest

import safeguard

NOW = '2026-11-20'
AREA = safeguard.Area.open('rutland', now=NOW)
APRIL, JUNE, JULY = '2026-04-14', '2026-06-16', '2026-07-21'
STARTS = {'meeting': ('opened', {'body': 'executive'}), 'incident': ('imported', {'stage': 'local-review'}),
          'audit': ('opened', {'under': 'section-11'}), 'process': ('opened', {'process': 'early-help'}),
          'dispute': ('raised', {'by': 'health', 'parties': ['health', 'police']}), 'partnership': ('opened', {})}


def start(kind, id, day=APRIL, **fields):
    record = AREA.create(kind, id)
    record.add(STARTS[kind][0], {**STARTS[kind][1], **fields}, at=day)
    return record


def meet(id, day, agencies=('local-authority', 'health', 'police')):
    record = start('meeting', id, day)
    for agency in agencies:
        record.add('attended', id=agency, at=day, person=agency, agency=agency)
    return record


def review(kind='meeting', status='completed', **fields):
    owner, minutes = start(kind, 'R1'), meet('M2', JUNE)
    owner.add('action-agreed', at=APRIL, action='A1', what='Rewrite the leaflet', due='2026-06-01')
    minutes.add('action-reviewed', id='heard', at=JUNE, meeting='r1', action='a1', status=status, **fields)
    return owner, minutes


def update(target, source, **fields):
    return [(row['outcome'], row['why']) for row in target.update_from(source, **fields).rows]


def completed(record):
    day = record.evaluate().find_table('actions').rows[0]['completed']
    return day and str(day)


def count_faults(*records):
    return [row['kind'] for row in AREA.year(list(records)).table('faults')].count('fault')


def is_open_in_lists(*records):
    diary = safeguard.Door().ask('diary', at=NOW, inputs=[json.loads(record.to_json()) for record in records])
    return {any(entry['checklist_id'] == 'action-completed/A1' for entry in diary['entries']),
            any(row['ref'] == 'R1/A1' for row in AREA.year(list(records)).table('actions'))}


def rebuild(record):
    """The same entries, recorded at another time."""
    stored = json.loads(record.to_json())
    stored['events'] = [{**event, 'recorded': '2026-11-19T23:00:00+00:00'} for event in stored['events']]
    return AREA.load(json.dumps(stored))


class Actions(unittest.TestCase):
    def test_rebuilt_minutes_repeat_nothing(self):
        for fields in {}, {'status': 'dropped'}, {'status': 'open', 'due': '2026-12-01'}:
            owner, minutes = review(**fields)
            self.assertEqual([update(owner, one) for one in (minutes, rebuild(minutes))], [[('added', None)], []])
            self.assertEqual(count_faults(owner, rebuild(minutes)), 0)
            owner.erase(owner.events[-1].id, 'Wrong action')
            self.assertEqual(update(owner, rebuild(minutes)), [('to-decide', 'erased-here')])
            self.assertEqual([update(owner, rebuild(minutes), accept=['heard']), update(owner, rebuild(minutes))],
                             [[('added', None)], []])

    def test_a_meeting_completes_any_records_action(self):
        for kind in 'meeting', 'incident', 'audit':
            owner, minutes = review(kind)
            self.assertEqual((is_open_in_lists(owner), is_open_in_lists(minutes, owner)), ({True}, {False}))
            self.assertEqual(update(owner, minutes), [('added', None)])
            self.assertEqual(update(minutes, owner), [('changed', 'filled')])
            self.assertEqual(update(owner, minutes) + update(minutes, owner), [])
            self.assertEqual((completed(owner), minutes.current_events[-1]['what']), (JUNE, 'Rewrite the leaflet'))

    def test_an_action_is_completed_when_it_was_done(self):
        for said, day, faults in ('2026-05-28', '2026-05-28', 0), ('2025-05-28', JUNE, 1), (JULY, JUNE, 1):
            owner, minutes = review(completed_on=said)
            self.assertEqual(count_faults(owner, minutes), faults)
            update(owner, minutes)
            self.assertEqual(completed(owner), day)
        owner, minutes = review()
        owner.add('action-completed', at='2026-05-20', action='A1')
        self.assertEqual((update(owner, minutes), completed(owner)), ([], '2026-05-20'))

    def test_a_copy_follows_the_minutes_but_not_an_older_version(self):
        for why, method, fields in (('corrected', 'correct', {'status': 'open'}), ('retracted', 'retract', {}),
                                    ('erased', 'erase', {})):
            owner, minutes = review()
            older = AREA.load(minutes.to_json())
            update(owner, minutes)
            getattr(minutes, method)('heard', 'A mistake', fields)
            self.assertEqual(is_open_in_lists(owner, minutes), {True})
            self.assertEqual(update(owner, minutes) + update(owner, older), [('changed', why)])
            self.assertIsNone(completed(owner))

    def test_a_copy_that_a_person_removed_stays_out(self):
        for method, why in ('retract', 'differs'), ('erase', 'erased-here'):
            owner, minutes = review()
            update(owner, minutes)
            getattr(owner, method)(owner.events[-1].id, 'Not finished')
            update(minutes, owner)
            self.assertEqual((update(owner, minutes), completed(owner)), ([('to-decide', why)], None))

    def test_a_different_status_needs_a_person(self):
        for type, status, day in ('action-dropped', 'completed', JUNE), ('action-completed', 'open', None):
            owner, minutes = review(status=status)
            owner.add(type, at='2026-05-20', action='A1', reason='Replaced')
            self.assertEqual((update(owner, minutes), count_faults(owner, minutes)), ([('to-decide', 'differs')], 1))
            self.assertEqual(is_open_in_lists(owner, minutes), {status == 'open'})
            update(owner, minutes, accept=['heard'])
            self.assertEqual((completed(owner), update(owner, minutes), count_faults(owner, minutes)), (day, [], 0))

    def test_minutes_can_disagree_however_the_action_ended(self):
        for kind, type, fields in (('meeting', 'action-signed-off', {'action': 'A1'}),
                                   ('meeting', 'action-moderated', {'action': 'A1', 'outcome': 'accepted'}),
                                   ('incident', 'actions-completed', {})):
            owner, minutes = review(kind, 'open')
            owner.add(type, fields, at='2026-05-20')
            self.assertEqual((update(owner, minutes), count_faults(owner, minutes)), ([('to-decide', 'differs')], 1))
            if kind == 'meeting':
                self.assertEqual(is_open_in_lists(owner, minutes), {True})
            update(owner, minutes, accept=['heard'])
            self.assertEqual((is_open_in_lists(owner), update(owner, minutes)), ({True}, []))

    def test_later_minutes_reopen_an_action_in_a_list(self):
        records = meet('M3', JULY), *review()
        records[0].add('action-reviewed', at=JULY, meeting='R1', action='A1', status='open')
        self.assertEqual((is_open_in_lists(*records), count_faults(*records)), ({True}, 0))

    def test_an_action_about_a_child_needs_a_person_and_keeps_its_words(self):
        for kind in 'dispute', 'process':
            owner, minutes = review(kind)
            self.assertEqual(update(minutes, owner) + update(owner, minutes), [('to-decide', 'about-a-child')])
            self.assertEqual(update(owner, minutes, accept=['heard']), [('added', None)])


class OtherLinks(unittest.TestCase):
    def test_a_post_makes_the_quorum_that_confirms_a_decision(self):
        posts, first = start('partnership', 'P'), meet('M1', APRIL, ['police'])
        second = meet('M2', JUNE, ['police', 'local-authority'])
        for day, person in (APRIL, 'Officer A'), (JULY, 'Officer B'):
            posts.add('appointed', at=day, post='health-delegate', person=person)
        first.add('decision', at=APRIL, what='Hold a conference')
        second.add('decision-confirmed', at=JUNE, meeting='M1')
        self.assertEqual(update(second, posts) + update(first, second), [])
        second.add('attended', at=JUNE, person='officer a')
        self.assertEqual([row['vote'] for row in AREA.year([first, second, posts]).table('decisions')], ['confirmed'])
        self.assertEqual(update(second, posts), [('changed', 'filled')])
        update(first, second)
        self.assertEqual((first.evaluate().status, update(first, second)), ('closed', []))
        second.retract('police', 'Did not attend')
        self.assertEqual(set(update(first, second)), {('to-decide', 'differs')})

    def test_posts_are_those_on_the_date_of_the_meeting(self):
        posts, meeting, panel = start('partnership', 'P'), AREA.create('meeting'), start('incident', 'R1')
        for day, person in (APRIL, 'Officer A'), (JULY, 'Officer B'):
            for post in 'partnership-chair', 'police-delegate':
                posts.add('appointed', at=day, post=post, person=person)
        meeting.add('planned', at=JUNE, body='executive', date=JULY)
        meeting.add('attended', at=JULY, person='Officer A', role='police-delegate')
        meeting.add('attended', at=JULY, person='A guest')
        panel.add('attended', at=JUNE, person='Officer A')
        self.assertEqual(update(meeting, posts) + update(panel, posts),
                         [('to-decide', 'differs'), ('changed', 'filled'), ('changed', 'filled')])
        self.assertEqual((meeting.current_events[0]['chair'], panel.current_events[1]['role']),
                         ('Officer B', 'police-delegate'))

    def test_finished_scrutiny_meets_the_years_duty(self):
        def count_tasks(*records):
            return [row['ref'] for row in AREA.year(list(records)).table('tasks')].count('P')

        duties, work = start('partnership', 'P'), start('process', 'S1', process='scrutiny')
        work.add('scrutiny-reported', at=JUNE)
        self.assertEqual(count_tasks(duties, work), count_tasks(duties) - 1)
        self.assertEqual(update(duties, work) + update(duties, work), [('added', None)])
        self.assertEqual((duties.events[-1]['duty'], str(duties.events[-1].day)), ('independent-scrutiny', JUNE))

    def test_a_fund_learns_only_when_its_review_ended(self):
        fund, incident = AREA.create('fund'), start('incident', 'R1')
        incident.add('local-review-published', at=JUNE, reason='Agreed with the family')
        incident.add('review-closed', at=JULY)
        self.assertEqual(update(fund, incident), [])
        fund.add('review-started', at=APRIL, review='R1', pence=500000)
        self.assertEqual(update(fund, incident) + update(fund, incident), [('added', None)])
        self.assertEqual((fund.events[-1].type, str(fund.events[-1].day)), ('review-ended', JUNE))
        self.assertNotIn('family', fund.to_json())

    def test_finishing_a_replaced_learning_review_does_not_end_the_local_one(self):
        for first, second, expected in (('learning', 'local', []), ('local', 'learning', [('added', None)])):
            fund, incident = AREA.create('fund'), start('incident', 'R1')
            fund.add('review-started', at=APRIL, review='R1', pence=500000)
            incident.add(f'{first}-review-decided', at=APRIL)
            incident.add(f'{second}-review-decided', at=JUNE)
            incident.add('learning-review-completed', at=JULY)
            self.assertEqual(update(fund, incident), expected)


if __name__ == '__main__':
    unittest.main()
