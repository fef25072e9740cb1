# SPDX-License-Identifier: LGPL-2.1-or-later
"""The full record says who made each entry, and what was changed. It never shows words that were taken out."""
import json
import unittest

from printed import list_history, list_rows, read
from safeguard import Area

KINDS = ['concern', 'incident', 'dispute', 'meeting', 'fund', 'process', 'partnership', 'audit', 'risk']
HEADING = 'Corrections and withdrawals'


def later(record):
    return Area.open('rutland', now='2026-11-09T15:30').load(record.to_json())


def start(event='note', kind='concern', **fields):
    """A record with one entry, as it is opened five days later."""
    record = Area.open('rutland', now='2026-11-04T12:00').create(kind)
    entry = record.add(event, at='2026-11-03', recorded_by='Writer A', **fields)
    return later(record), entry


def list_changes(record, at=None):
    page = read(record, 'record', at)
    return list_rows(page, HEADING) if HEADING in page else []


class AuditTrail(unittest.TestCase):
    def test_a_note_has_its_author_in_every_kind_of_record(self):
        for kind in KINDS:
            with self.subTest(kind):
                record, _ = start(kind=kind, text='First words')
                self.assertRegex(read(record, 'record'), 'Writer A [|] First words')
                self.assertEqual(list_changes(record), [])

    def test_a_correction_keeps_the_first_author_and_hides_the_old_words(self):
        record, entry = start('child-seen', reason='Old words')
        record.correct(entry, 'Wrong visit', {'reason': 'New words'}, recorded_by='Writer B')
        [(_, _, details)] = list_history(record)
        self.assertEqual(details, 'Reason: New words; Recorded by: Writer A; Corrected on 9 November 2026')
        self.assertEqual(list_changes(record), [[
            '9 Nov 2026, 15:30', 'Child seen (3 November 2026); Recorded by: Writer A',
            'Corrected by Writer B', 'Wrong visit']])
        self.assertNotIn('Old words', read(record, 'record'))

    def test_a_withdrawal_is_listed_in_every_kind_without_its_words(self):
        for kind in KINDS:
            with self.subTest(kind):
                record, entry = start(kind=kind, text='Old words')
                record.correct(entry, 'A typo', text='Newer words')
                record.retract(entry, 'Wrong record', recorded_by='Writer B')
                self.assertEqual([row[2:] for row in list_changes(record)],
                                 [['Corrected', 'A typo'], ['Withdrawn by Writer B', 'Wrong record']])
                self.assertNotRegex(read(record, 'record'), 'Old words|Newer words')

    def test_a_withdrawn_sign_is_not_named(self):
        for event in ('sexual-abuse', 'forced-marriage', 'fgm-found'):
            record, entry = start(event)
            record.retract(entry, 'Wrong child')
            self.assertRegex(list_changes(record)[0][1], '^Report about the child')

    def test_an_erasure_leaves_only_its_own_details(self):
        record, entry = start('child-seen', reason='Old words')
        record.correct(entry, 'Old reason', {'reason': 'Newer words'})
        record.erase(entry, 'Wrong child', recorded_by='Writer B')
        self.assertEqual(list_changes(record),
                         [['9 Nov 2026, 15:30', 'An entry (4 November 2026)', 'Erased by Writer B', 'Wrong child']])

    def test_erased_text_and_erased_reasons_stay_out(self):
        record, entry = start(text='Sam Example saw it')
        record.correct(entry, 'It named Sam Example', text='A neighbour saw it')
        record.erase(entry, 'Sam Example asked', only_replaced=True)
        record.erase(json.loads(record.to_json())['events'][-1]['id'], 'It had a name')
        self.assertEqual([row[2] for row in list_changes(record)], ['Corrected', 'Text erased', 'Text erased'])
        self.assertNotIn('Example', read(record, 'record'))

    def test_an_earlier_position_leaves_out_changes_to_later_entries(self):
        record, entry = start('child-seen')
        record.retract(entry, 'A mistake')
        self.assertEqual([len(list_changes(record, at)) for at in ('2026-11-02', '2026-11-03')], [0, 1])

    def test_a_change_with_no_time_says_so(self):
        record, entry = start('child-seen')
        record.retract(entry, 'A mistake')
        stored = json.loads(record.to_json())
        for event in stored['events']:
            del event['recorded']
        loaded = Area.open('rutland', now='2026-11-10').load(json.dumps(stored))
        self.assertEqual(list_changes(loaded)[0][0], '[Not recorded]')

    def test_an_entry_names_its_note_in_words(self):
        record, note = start(text='She said that her stepfather hit her.')
        record.add('note-reviewed', {'note': note, 'child-told': 'confirmed'})
        self.assertRegex(list_history(record)[0][2], '^Which note[?] the note of 3 November 2026')
        record.retract(note, 'Wrong pupil')
        self.assertRegex(list_history(record)[0][2], '^Which note[?] an entry that was withdrawn')

    def test_a_referral_shows_only_current_entries(self):
        record, entry = start(text='Old words')
        record.correct(entry, 'Wrong pupil', text='New words')
        self.assertIn('New words', read(record, 'referral'))
        self.assertNotRegex(read(record, 'referral'), 'Old words|Wrong pupil|Corrected|Writer')


if __name__ == '__main__':
    unittest.main()
