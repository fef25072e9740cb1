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


def count_overdue(record, act='return-received'):
    return sum(item.act == act and item.state == 'overdue' for item in record.evaluate().checklist)


class TypedListTest(unittest.TestCase):
    def test_the_ids_of_two_agencies_are_two_names(self):
        record = AREA.create('incident')
        record.add('information-requested', agencies='police, School')
        self.assertEqual(stored(record, 'agencies'), ['police', 'School'])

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
        self.assertEqual(count_overdue(record), 2)

    def test_semicolons_and_line_breaks_divide_organisations(self):
        schools = ['Oak School', 'Elm School', 'Ash School']
        for text, names in (('Oak School; Elm School; Ash School', schools), ('Oak School;Elm School;', schools[:2]),
                            ('Oak School\r\n\r\nElm School\r\n', schools[:2]),
                            ('Oak School;\nElm School; and Ash School', schools),
                            ('Oak School,Elm School; Ash School', schools),
                            ('Oak School; Elm Primary', ['Oak School', 'Elm Primary']),
                            ('Oak School; police', ['Oak School', 'police']),
                            ('Oak School (north; south); GP', ['Oak School (north; south)', 'GP'])):
            record = request_returns(text)
            self.assertEqual((stored(record, 'agencies'), list_notices(record)), (names, []))
            record.add('return-received', at='2026-10-20', by='Oak School')
            self.assertEqual(count_overdue(record), len(names) - 1)

    def test_semicolons_divide_a_dispute_but_not_an_agenda(self):
        dispute, meeting = AREA.create('dispute'), AREA.create('meeting')
        dispute.add('raised', parties='school; local-authority')
        meeting.add('planned', body='executive', date='2026-12-01', items='Police; health')
        self.assertEqual(stored(dispute, 'parties'), ['school', 'local-authority'])
        self.assertEqual(stored(meeting, 'items'), ['Police; health'])

    def test_an_item_of_a_real_list_is_split_if_it_has_three_organisations(self):
        names = ['Fern Nursery', 'Beech Academy', 'Holly College']
        for mark in ', ', ',', '; ', '\n':
            record = request_returns([mark.join(names), 'police'])
            self.assertEqual(stored(record, 'agencies'), [*names, 'police'])
            self.assertEqual(['4 names' in notice for notice in list_notices(record)], [True])
            record.add('return-received', at='2026-10-20', by='Fern Nursery')
            self.assertEqual(count_overdue(record), 3)

    def test_other_parts_stay_whole_and_the_summary_says_so(self):
        for text in ('Leeds City Council, Housing', 'Oak School, Elm School', 'Children, Schools and Families',
                     'Bournemouth, Christchurch, and Poole Council', 'Blue Door, Harehills, Leeds',
                     'Oak School; safeguarding lead', 'Oak School; Porchlight', 'Oak Primary\nSchool'):
            record = request_returns(text)
            self.assertEqual(stored(record, 'agencies'), [text])
            self.assertEqual(['one name' in notice for notice in list_notices(record)], [True])

    def test_a_real_list_and_a_name_that_the_record_has_stay_whole(self):
        for name in 'Oak School,Elm Trust', 'Oak School, Elm School', 'Blue Door, Harehills, Leeds':
            record = request_returns([name, 'police'])
            self.assertEqual(stored(record, 'agencies'), [name, 'police'])
            record.add('reminder-sent', agencies=name)
            self.assertEqual((stored(record, 'agencies'), list_notices(record)), ([name], []))
            record.add('reminder-sent', agencies=f'{name},police')
            self.assertEqual(stored(record, 'agencies'), [name, 'police'])

    def test_two_names_in_an_item_of_a_real_list_stay_whole(self):
        name = 'Oak School; Elm School'
        record = request_returns([name])
        record.add('reminder-sent', agencies=name)
        self.assertEqual((stored(record, 'agencies'), list_notices(record)), ([name], []))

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


class JoinedNamesTest(unittest.TestCase):
    JOINED = ('Oak Nursery and Elm School', 'Oak Nursery & Elm School', 'Oak Nursery, Elm School',
              'Oak Nursery / Elm Primary', 'Oak Nursery; Porchlight', 'Oak Nursery and police',
              'Oak Nursery (north) and Elm School', 'Oak Nursery, Elm School, Porchlight',
              'Oak Nursery and Elmshire NHS Trust', 'Oak Nursery and Oak Park Nursery')

    def count_missing(self, asked, by):
        record = AREA.create('incident')
        record.add('authority-aware', at='2026-11-02')
        record.add('facts', at='2026-11-02', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
                   in_area=True)
        record.add('notification-sent', at='2026-11-02')
        record.add('information-requested', at='2026-11-02', agencies=[asked], due='2026-11-09')
        record.add('information-received', at='2026-11-03', by=by)
        return count_overdue(record, 'information-received')

    def test_a_shortening_does_not_answer_for_a_second_organisation(self):
        for asked in self.JOINED:
            with self.subTest(asked):
                self.assertEqual((self.count_missing(asked, 'Oak Nursery'), self.count_missing(asked, asked)), (1, 0))

    def test_one_force_does_not_answer_for_two(self):
        for asked in 'West Yorkshire Police; Kent Police', 'Kent Police and West Yorkshire Police':
            for by in 'West Yorkshire Police', 'Kent Police', 'police':
                self.assertEqual(self.count_missing(asked, by), 1, (asked, by))

    def test_an_audit_rejects_that_return(self):
        record = request_returns(['Oak Nursery and Elm School'])
        with self.assertRaises(Error) as caught:
            record.add('return-received', at='2026-10-20', by='Oak Nursery')
        self.assertEqual((caught.exception.code, count_overdue(record)), ('unknown-actor', 1))

    def test_one_school_does_not_respond_for_two_in_a_dispute(self):
        joined = 'Oak School and Elm School'
        for party, by, is_awaited in ((joined, 'Oak School', True), (joined, 'Elm School', True),
                                      (joined, joined, False), (joined, None, False),
                                      ('Oak Nursery and Infant School', 'Oak Nursery', False)):
            with self.subTest(party=party, by=by):
                record = AREA.create('dispute')
                record.add('raised', at='2026-11-02', by='local-authority', parties=['local-authority', party])
                record.add('responded', at='2026-11-03', by=by)
                self.assertEqual(any(item.act == 'responded' and item.state in ('due', 'overdue')
                                     for item in record.evaluate().checklist), is_awaited)

    def test_a_shortening_answers_for_one_organisation(self):
        for asked, by in (('Oak Nursery and Infant School', 'Oak Nursery'),
                          ('Oak School, Old School Road', 'Oak School'), ('Headteacher, Oak School', 'school'),
                          ('Devon and Cornwall Police', 'Devon & Cornwall Constabulary'),
                          ('Safeguarding Unit, West Yorkshire Police', 'police'),
                          ('West Yorkshire Police; safeguarding lead', 'police'),
                          ('Oak Academy (Elm Academies)', 'Oak Academy'), ('Oak School; head of school', 'Oak School'),
                          ('Oak Academy, Elm Academy Trust', 'Oak Academy'),
                          ('Oak Hospital, Elmshire Hospitals NHS Trust', 'Oak Hospital'),
                          ('Oak Surgery, Elmfield Health Centre', 'Oak Surgery'),
                          ('St Peter and St Paul School', 'St Peter'), ('NHS Kent and Medway ICB', 'NHS Kent')):
            with self.subTest(asked):
                self.assertEqual(self.count_missing(asked, by), 0)

    def test_a_shortening_still_pays_for_both(self):
        fund = AREA.create('fund')
        fund.add('pledged', at='2026-04-01', from_=self.JOINED[0], pence=900)
        fund.add('due', at='2026-04-02', from_='Oak Nursery', pence=500)
        fund.add('received', at='2026-05-01', from_='Oak Nursery', pence=500)
        self.assertEqual(sum(row['unpaid'] or 0 for row in fund.evaluate().find_table('accounts').rows), 400)


if __name__ == '__main__':
    unittest.main()
