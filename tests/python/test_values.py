# SPDX-License-Identifier: LGPL-2.1-or-later
"""What people have in a notebook goes in as they mean it, or is refused in words that help."""
import datetime
import decimal
import fractions
import inspect
import pathlib
import unittest
import zoneinfo

from recording import Safeguard
from gi.repository import GLib

UTC = datetime.timezone.utc
NAN = float('nan')


class Timestamp(datetime.datetime):
    """As that of pandas: a datetime that writes its nanoseconds too."""

    def isoformat(self, *arguments, **named):
        return super().isoformat(*arguments, **named) + '000'


class NaTType(datetime.datetime):
    """As the empty cell in a column of dates: a datetime without a day."""

    def date(self):
        raise ValueError('NaTType does not support date')


class Scalar:
    """As one number or truth value of numpy."""
    shape = ()

    def __init__(self, value):
        self.value = value

    def item(self):
        return self.value

    def __int__(self):
        return int(self.value)


def stockport():
    return Safeguard.Policy.load('stockport', '2019-10-01')


def cheshire():
    return Safeguard.Policy.load('cheshire-west-and-chester', '2019-10-01').governance


class Days(unittest.TestCase):
    def test_a_day_is_wanted_and_a_datetime_given(self):
        add = stockport().calendar.add
        for given, day in (
                (datetime.datetime(2019, 10, 14, 23, 59), 14),
                (Timestamp(2019, 10, 14), 14),
                (datetime.datetime(2019, 10, 14, 22, 59, tzinfo=UTC), 14),
                # Half past eleven in the evening by UTC is the next day in London's summer.
                (datetime.datetime(2019, 10, 14, 23, 30, tzinfo=UTC), 15),
                (datetime.datetime(2019, 10, 14, 23, 30,
                                   tzinfo=zoneinfo.ZoneInfo('America/New_York')), 15)):
            self.assertEqual(add(given, 0), datetime.date(2019, 10, day), given)

    def test_what_is_no_day_is_told_by_the_name_of_the_argument(self):
        add = stockport().calendar.add
        for given in (20191014, (2019, 10, 14), 2019.5):
            with self.assertRaisesRegex(TypeError, 'date must be a date'):
                add(given, 5)
        for given in (None, NaTType(1, 1, 1), NAN):
            with self.assertRaisesRegex(TypeError, 'date is required'):
                add(given, 5)

    def test_a_day_as_text_may_have_a_time(self):
        partnership = Safeguard.Partnership(stockport().governance)
        partnership.add_organisation('trust-a', 'health', from_=Timestamp(2019, 4, 1))
        partnership.succeed('trust-a', 'trust-b', datetime.datetime(2020, 3, 31, 23, 30, tzinfo=UTC))
        self.assertEqual(partnership.get_organisations('health', '2020-03-31'), ['trust-a'])
        self.assertEqual(partnership.get_organisations('health', '2020-04-01'), ['trust-b'])


class Moments(unittest.TestCase):
    def when(self, given):
        return Safeguard.Event('visit', given).when_text

    def test_the_hour_that_comes_twice(self):
        once = datetime.datetime(2019, 10, 27, 1, 30)
        self.assertEqual(self.when(once), '2019-10-27T01:30:00+01:00')
        self.assertEqual(self.when(once.replace(fold=1)), '2019-10-27T01:30:00+00:00')
        self.assertEqual(self.when(Timestamp(2019, 10, 27, 1, 30, fold=1)),
                         '2019-10-27T01:30:00+00:00')

    def test_the_hour_that_the_clocks_skip_is_refused_as_text_too(self):
        with self.assertRaisesRegex(ValueError, 'does not exist in London'):
            self.when(datetime.datetime(2019, 3, 31, 1, 30))

    def test_a_moment_is_wanted_and_a_day_or_text_given(self):
        record = Safeguard.Chronology(events=[
            {'type': 'visit', 'at': '2019-10-07', 'recorded': datetime.datetime(2019, 10, 8, 9)}])
        for known, n in ((datetime.date(2019, 10, 7), 0), (datetime.date(2019, 10, 8), 1),
                         ('2019-10-08', 1), ('2019-10-08T08:59', 0), ('2019-10-08T08:00:00Z', 1)):
            self.assertEqual(len(record.as_known(known).events), n, known)
        with self.assertRaisesRegex(ValueError, 'known: .*impossible-date'):
            record.as_known('yesterday')
        with self.assertRaisesRegex(TypeError, 'known must be a datetime'):
            record.as_known(20191008)


class Numbers(unittest.TestCase):
    def test_a_sum_in_pounds_is_not_taken_for_pence(self):
        for sum_ in (decimal.Decimal('12.34'), decimal.Decimal('12.00'), 12.0):
            with self.assertRaisesRegex(TypeError, 'pence must be a whole number.*money in pence'):
                Safeguard.Shares(sum_)
            with self.assertRaisesRegex(TypeError, 'pence must be a whole number.*money in pence'):
                Safeguard.Chronology(events=[{'type': 'paid', 'at': '2019-10-07', 'pence': sum_}])

    def test_what_is_whole_is_taken(self):
        add = stockport().calendar.add
        for given in (5, decimal.Decimal(5), decimal.Decimal('5.0'), Scalar(5)):
            self.assertEqual(add('2019-12-20', given), datetime.date(2019, 12, 31), given)

    def test_what_is_not_whole_is_not_cut(self):
        for given in (decimal.Decimal('5.5'), decimal.Decimal('NaN'), decimal.Decimal('Infinity'),
                      fractions.Fraction(11, 2), Scalar(5.5), '5', True):
            with self.assertRaisesRegex(TypeError, 'n_days must be a whole number'):
                stockport().calendar.add('2019-12-20', given)


class Choices(unittest.TestCase):
    def test_a_member_by_its_name(self):
        governance = cheshire()
        for yes in ('yes', 'YES', Safeguard.Ballot.YES, int(Safeguard.Ballot.YES)):
            vote = Safeguard.Vote(governance, 'notify-serious-incident')
            for voter in governance.get_voters('notify-serious-incident'):
                vote.cast(voter, yes)
            self.assertEqual(governance.assess_vote(vote).outcome, Safeguard.VoteOutcome.CARRIED)
        for other in ('aye', 17, True):
            with self.assertRaisesRegex(ValueError, 'ballot must be one of yes, no, abstain, absent'):
                Safeguard.Vote(governance, 'notify-serious-incident').cast('police', other)

    def test_a_member_is_written_by_its_name(self):
        outcome = Safeguard.VoteOutcome.NOT_CARRIED
        self.assertEqual((str(outcome), f'{outcome}', int(outcome) == outcome),
                         ('not-carried', 'not-carried', True))

    def test_a_list_of_facts_says_nothing_of_their_values(self):
        thresholds = Safeguard.Policy.load('stockport', '2019-10-01').thresholds
        for given in ({'present': {'significant-harm': False}}, {'absent': {'significant-harm': True}},
                      {'present': 'significant-harm'}):
            with self.subTest(given), self.assertRaisesRegex(TypeError, 'lists of facts'):
                Safeguard.Concern(thresholds, **given)
        with self.assertRaisesRegex(GLib.Error, 'If you do not know, leave it out'):
            Safeguard.Concern(thresholds, facts={'significant-harm': 'unknown'})

    def test_no_is_not_true(self):
        meeting = Safeguard.Meeting(cheshire(), 'executive', '2019-10-07')
        meeting.add_attendee('p1', 'substitute', 'police', None)
        for given in ('no', 2, None):
            with self.assertRaisesRegex(TypeError, 'equivalent (must be True|is required)'):
                meeting.set_authority('p1', given)
        for given in (False, 0, Scalar(False)):
            self.assertTrue(meeting.set_authority('p1', given))


class Rows(unittest.TestCase):
    """A row of a table, with its empty cells."""

    def test_an_empty_cell_is_not_recorded(self):
        event = Safeguard.Chronology(events=[
            {'type': 'visit', 'at': Timestamp(2019, 10, 7, 9), 'by': NAN, 'recorded': NaTType(1, 1, 1),
             'note': NAN, 'pence': Scalar(1200), 'score': 15.0, 'seen': datetime.date(2019, 10, 8)}]).events[0]
        self.assertIsNone(event.by)
        self.assertIsNone(event.recorded)
        self.assertEqual(event.payload, '{"pence": 1200, "score": 15, "seen": "2019-10-08"}')

    def test_a_table_has_an_event_in_each_row(self):
        class Table:
            columns = ['type', 'at', 'by']

            def to_dict(self, orient):
                rows = ('visit', Timestamp(2019, 10, 7, 9), NAN), ('call', '2019-10-08', 'police')
                return [dict(zip(self.columns, row)) for row in rows] if orient == 'records' else None

        record = Safeguard.Chronology(events=Table())
        self.assertEqual([(event.event_type, event.by) for event in record.events],
                         [('visit', None), ('call', 'police')])

    def test_an_unknown_fact_is_neither_present_nor_absent(self):
        concern = Safeguard.Concern(stockport().thresholds,
                                    facts={'neglect': NAN, 'abuse': None, 'self-harm': Scalar(False)})
        self.assertEqual([concern.get_fact(fact) for fact in ('neglect', 'abuse', 'self-harm')],
                         ['unknown', 'unknown', 'absent'])
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.Concern(stockport().thresholds, facts={'neglekt': None})
        self.assertEqual(caught.exception.nick, 'unknown-fact')

    def test_facts_as_a_spreadsheet_has_them(self):
        concern = Safeguard.Concern(stockport().thresholds, facts={'neglect': 'Yes', 'abuse': 'no'})
        self.assertEqual([concern.get_fact(fact) for fact in ('neglect', 'abuse')], ['present', 'absent'])
        with self.assertRaises(GLib.Error):
            Safeguard.Concern(stockport().thresholds, facts={'neglect': 'perhaps'})

    def test_nothing_may_be_none(self):
        concern = Safeguard.Concern(stockport().thresholds, present=None, absent=None, facts=None,
                                    events=None)
        self.assertEqual(concern.events, ())

    def test_one_event_needs_no_list(self):
        record = Safeguard.Chronology(events={'type': 'visit', 'at': '2019-10-07'})
        self.assertEqual([event.event_type for event in record.events], ['visit'])


class Attributes(unittest.TestCase):
    def test_what_an_area_has_no_rules_of_is_not_there(self):
        england = Safeguard.Policy.load('england', '2019-10-01')
        self.assertFalse(hasattr(england, 'funding'))
        self.assertIsNone(getattr(england, 'funding', None))
        with self.assertRaises(GLib.Error) as caught:
            england.funding
        self.assertEqual(caught.exception.nick, 'section-absent')
        self.assertTrue(caught.exception.matches(Safeguard.Error.quark(),
                                                 Safeguard.Error.SECTION_ABSENT))

    def test_editors_see_the_arguments(self):
        self.assertEqual(str(inspect.signature(Safeguard.Calendar.add)), '(self, date, n_days)')
        self.assertEqual(list(inspect.signature(Safeguard.Concern).parameters),
                         ['thresholds', 'present', 'absent', 'facts', 'events'])


class Texts(unittest.TestCase):
    def test_an_empty_value_ends_no_list(self):
        escalation = Safeguard.Policy.load('stockport', '2019-10-01').escalation
        for empty in (None, float('nan')):
            with self.assertRaisesRegex(TypeError, 'parties must not contain None'):
                Safeguard.Dispute(escalation, 'd-1', 'between-partners', parties=['police', empty, 'health'])

    def test_facts_with_values_are_no_list(self):
        thresholds = Safeguard.Policy.load('stockport', '2019-10-01').thresholds

        class Table(list):
            """As one of pandas, which gives its columns one by one."""
            columns = ['significant-harm']

        for named in ('present', 'absent'):
            for given in ({'significant-harm': False}, Table(['significant-harm'])):
                with self.assertRaisesRegex(TypeError, f'{named} must be a list of strings, not'):
                    thresholds.assess_facts(**{'present': [], 'absent': [], named: given})
        self.assertEqual(thresholds.assess_facts(('significant-harm',)).level.id, 'safeguarding-concerns')

    def test_a_list_is_no_text(self):
        with self.assertRaisesRegex(TypeError, 'paths must be a list of strings'):
            Safeguard.Catalogue('/no/such/folder')
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.Catalogue(path for path in [pathlib.Path('/no/such/folder')])
        self.assertEqual(caught.exception.nick, 'file-unreadable')


if __name__ == '__main__':
    unittest.main()
