# SPDX-License-Identifier: LGPL-2.1-or-later
"""A list that is typed as one text with commas is stored as a list, unless the commas may be part of a name."""
import json
import unittest

from safeguard import Area, Error

NOW = '2026-11-20T11:00'
AREA = Area.open('leeds', now=NOW)


def stored(record, field):
    return json.loads(record.to_json())['events'][-1][field]


def request_returns(*lists):
    record = AREA.create('audit')
    record.add('opened', at='2026-10-01', under='section-175')
    for agencies in lists:
        record.add('return-requested', at='2026-10-01', agencies=agencies, due='2026-11-02')
    return record


def list_notices(record):
    return [notice for notice in record.evaluate().summary.notices if "'agencies'" in notice]


class TypedListTest(unittest.TestCase):
    def test_a_comma_with_no_space_divides_a_list(self):
        for text, names in (('Oak School,Elm School', ['Oak School', 'Elm School']),
                            ('Oak School,,Elm School, ', ['Oak School', 'Elm School']),
                            ('Oak School (police,health),Elm School', ['Oak School (police,health)', 'Elm School']),
                            ('The 1,001 Days Project,police', ['The 1,001 Days Project', 'police'])):
            record = request_returns(text)
            self.assertEqual((stored(record, 'agencies'), list_notices(record)), (names, []))

    def test_choices_can_have_spaces_between_them(self):
        for text in 'school,local-authority', 'school, local-authority':
            record = AREA.create('dispute')
            record.add('raised', parties=text)
            self.assertEqual(stored(record, 'parties'), ['school', 'local-authority'])

    def test_three_organisations_are_split_and_counted(self):
        for text in 'Oak School, Elm School, Ash School', 'Oak School, Elm School, and Ash School':
            record = request_returns(text)
            self.assertEqual(stored(record, 'agencies'), ['Oak School', 'Elm School', 'Ash School'])
            self.assertEqual(['3 names' in notice for notice in list_notices(record)], [True])

    def test_an_unclosed_bracket_does_not_swallow_the_list(self):
        record = request_returns('Oak School (north,Elm School,police')
        self.assertEqual((len(stored(record, 'agencies')), len(list_notices(record))), (3, 1))

    def test_one_reply_leaves_the_other_returns_overdue(self):
        record = request_returns('Oak School, Elm School, Ash School')
        record.add('return-received', at='2026-10-20', by='Oak School')
        self.assertEqual(sum(item.act == 'return-received' and item.state == 'overdue'
                             for item in record.evaluate().checklist), 2)

    def test_other_parts_stay_whole_and_the_summary_says_so(self):
        for text in ('Leeds City Council, Housing', 'Oak School, Elm School', 'Children, Schools and Families',
                     'Bournemouth, Christchurch, and Poole Council', 'Blue Door, Harehills, Leeds'):
            record = request_returns(text)
            self.assertEqual(stored(record, 'agencies'), [text])
            self.assertEqual(['one name' in notice for notice in list_notices(record)], [True])

    def test_a_real_list_and_a_name_that_the_record_has_stay_whole(self):
        for name in 'Oak School,Elm Trust', 'Oak School, Elm School, Ash School':
            record = request_returns([name, 'police'])
            self.assertEqual(stored(record, 'agencies'), [name, 'police'])
            record.add('reminder-sent', agencies=name)
            self.assertEqual((stored(record, 'agencies'), list_notices(record)), ([name], []))
            record.add('reminder-sent', agencies=f'{name},police')
            self.assertEqual(stored(record, 'agencies'), [name, 'police'])

    def test_agenda_items_are_split_only_where_there_is_no_space(self):
        for text, items in (('Budget,Audit', ['Budget', 'Audit']), ('Approve £1,200pa', None),
                            ('Years 7,8 and 9', None), ('Police, health, schools', None)):
            record = AREA.create('meeting')
            record.add('planned', body='executive', date='2026-12-01', items=text)
            self.assertEqual(stored(record, 'items'), items or [text])

    def test_a_correction_is_split_too_and_ends_the_notice(self):
        record = request_returns('Oak School, Elm School')
        record.correct('e2', 'They are two schools', agencies='Oak School,Elm School')
        self.assertEqual((stored(record, 'agencies'), list_notices(record)), (['Oak School', 'Elm School'], []))

    def test_a_retry_is_still_recognised(self):
        record, nicks = request_returns(), []
        for text in 'police,health', 'Oak School, Elm School':
            record.add('return-requested', id=f'r{len(text)}', agencies=text)
            with self.assertRaises(Error) as caught:
                record.add('return-requested', id=f'r{len(text)}', agencies=text)
            nicks.append((caught.exception.code, caught.exception.remedy))
        self.assertEqual(nicks[0], nicks[1])

    def test_a_stored_record_does_not_change(self):
        text = request_returns(['Oak School,Elm School']).to_json()
        self.assertEqual(AREA.load(text).to_json(), text)


if __name__ == '__main__':
    unittest.main()
