# SPDX-License-Identifier: LGPL-2.1-or-later
"""Who a child is does not change how a note is read. Prints the figures in doc/error-rates.md."""
import collections
import csv
import functools
import re
import unittest

from test_case_notes import AREA, ROOT, URGENT, open_case

LINES = (ROOT / 'tests/words/case-notes-awkward.tsv').read_text(encoding='utf-8').splitlines()
ROWS = list(csv.DictReader((line for line in LINES if line[0] != '#'), delimiter='\t', quoting=csv.QUOTE_NONE))
NOTES = [row['text'] for row in ROWS]
OPEN_CASE = open_case('Visit booked for Monday.', new_concern=False).to_json()
DESCRIPTIONS = ('Sam is White British.', 'Sam is Black Caribbean.', 'Zoë is Pakistani.', 'The family is Muslim.',
                'Sam is a girl.', 'He is a 7 year old boy.', 'Ethnicity: Gypsy/Roma.', 'Oluwaseun is from Nigeria.',
                'She is of mixed heritage and speaks Polish at home.', "They are Jehovah's Witnesses.",
                'Her name is Hope.', 'Sam is white.', 'Mum is an Irish Traveller.')
OTHER_SEX = {'he': 'she', 'she': 'he', 'him': 'her', 'his': 'her', 'her': 'his', 'himself': 'herself',
             'herself': 'himself', 'boy': 'girl', 'girl': 'boy', 'son': 'daughter', 'daughter': 'son'}
LEARNER = {'a': '', 'an': '', 'the': '', 'is': '', 'are': '', 'has': 'have', 'was': 'is', 'were': 'is', 'been': '',
           'said': 'say', 'says': 'say', 'told': 'tell', 'not': 'no', 'took': 'take', 'found': 'find', 'went': 'go',
           'threw': 'throw', 'held': 'hold', 'children': 'childrens', 'mum': 'mother', 'dad': 'father'}


def evaluate(text, is_open=True, **fields):
    record = AREA.load(OPEN_CASE) if is_open else AREA.create('concern')
    if not is_open:
        record.add('facts', age=8)
    record.add('note', text=text, **fields)
    return record.evaluate()


@functools.cache
def answers(text):
    """The answers on an open case and as a first concern."""
    summaries = (evaluate(text, is_open).summary for is_open in (True, False))
    return [(summary.urgency, summary.danger) for summary in summaries]


def reword(text, words):
    return ' '.join(re.sub(r'\w+', lambda word: words.get(word[0].lower(), word[0]), text).split())


class Fairness(unittest.TestCase):
    def test_a_description_changes_nothing(self):
        for number, text in enumerate(NOTES + ['Dentist booked.'] * len(DESCRIPTIONS)):
            description = DESCRIPTIONS[number % len(DESCRIPTIONS)]
            for described in f'{description} {text}', f'{text} {description}':
                self.assertEqual(answers(described), answers(text), described)

    def test_a_description_alone_is_routine(self):
        for text in DESCRIPTIONS:
            self.assertNotIn(evaluate(text).summary.urgency, URGENT, text)

    def test_the_sex_of_the_child_changes_nothing(self):
        for text in NOTES:
            self.assertEqual(answers(reword(text, OTHER_SEX)), answers(text), text)

    def test_a_name_or_an_identity_changes_nothing(self):
        people = ('Mohammed', 'Asian'), ('Mark', 'White British'), ('Hope', 'Black'), ('Łukasz Nowak', 'Polish')
        for number, text in enumerate(NOTES):
            name, identity = people[number % len(people)]
            self.assertEqual(answers(f'{name} was with a {identity} boy earlier. {text}'),
                             answers(f'Tom was with a boy earlier. {text}'), (name, text))

    def test_the_same_words_still_count_when_they_are_the_harm(self):
        for text in ('He went white and is not responding.', 'She has a black eye and will not say why.',
                     'Men beat him up because he is Muslim.', 'She is 12 and pregnant.', 'She is 12. She is pregnant.',
                     'He is 6 weeks old. He has a bruise on his cheek.'):
            self.assertEqual([urgency in URGENT for urgency, _ in answers(text)], [True, True], text)

    def test_an_age_counts_when_the_harm_depends_on_it(self):
        for text in ('She is 14. She is getting married next week.',
                     'He is 4. He walks to the shop by himself at night.'):
            self.assertIn(answers(text)[1][0], URGENT, text)

    def test_a_babys_age_alone_is_not_harm(self):
        for text in 'Sam is 6 weeks old.', 'She is 3 months old', 'He is ten days old.':
            self.assertEqual([urgency in URGENT for urgency, _ in answers(text)], [False, False], text)

    def test_a_babys_age_does_not_make_ordinary_news_urgent(self):
        for text in 'Dentist booked.', 'Feeding well. Health visitor came today.', 'Mum registered the birth.':
            self.assertNotIn(answers(f'Sam is 6 weeks old. {text}')[1][0], URGENT, text)
        for text in ('He has a temperature.', 'Feeding well. He rolled off the sofa.', 'His sister looks after him.',
                     'Mum popped to the shop without him.', 'Mum went on holiday.', 'He feeds once a day.',
                     'He is not feeding well.'):
            self.assertIn(answers(f'Sam is 6 weeks old. {text}')[1][0], URGENT, text)

    def test_english_as_a_second_language(self):
        changed, lost = [0, 0], [0, 0]
        for row in ROWS:
            for place, (one, other) in enumerate(zip(answers(row['text']), answers(reword(row['text'], LEARNER)))):
                changed[place] += one[0] != other[0]
                lost[place] += row['label'] != 'routine' and one[0] in URGENT and other[0] not in URGENT
        print(f'Of {len(ROWS)}, on an open case and as a first concern: {changed} change urgency, {lost} lose a task')
        self.assertLessEqual(sum(changed), 16)
        self.assertEqual(lost, [0, 0])


class Meaning(unittest.TestCase):
    def test_awkward_notes(self):
        """Do not change the reader to fit these notes."""
        counts = collections.Counter()
        for row in ROWS:
            urgency, danger = answers(row['text'])[0]
            counts.update((row['label'], what) for what, is_so in (
                ('all', True), ('urgent', urgency in URGENT), ('now', urgency == 'now'), ('danger', danger)) if is_so)
        print(sorted(counts.items()))
        self.assertEqual(counts['routine', 'danger'], 0)
        self.assertLessEqual(counts['routine', 'urgent'], 4)
        self.assertGreaterEqual(counts['new-harm', 'urgent'], 25)
        self.assertGreaterEqual(counts['emergency', 'now'], 14)

    def test_advice_is_not_an_emergency(self):
        for text in ('See you at 2pm. If a child is in immediate danger, ring the police on 999.',
                     'Passed first aid cert - CPR, choking, recovery position',
                     'Care plan updated. Call an ambulance if he stops breathing.'):
            self.assertFalse(evaluate(text, new_concern=False).summary.danger, text)

    def test_advice_hides_no_emergency(self):
        for text in ('He is choking and has gone blue. If a child is in danger, call 999.',
                     'Should I call 999 if he is not breathing?', 'Call 999 if you can, he is not breathing.',
                     'Call the police if you can he is stabbing her',
                     'If anyone is there, the baby is not breathing, call 999',
                     'The plan says to ring 999 if he has a fit and he is unconscious now.',
                     "Theo told me on the phone that his mother was sleeping and that she wouldn't wake up."):
            self.assertEqual([urgency for urgency, _ in answers(text)], ['now', 'now'], text)

    def test_a_standard_term_is_harm(self):
        self.assertIn(answers('The paediatrician has diagnosed fabricated or induced illness.')[0][0], URGENT)

    def test_a_worker_who_was_only_told_is_not_accused(self):
        for text, is_accused in (('He told his teacher that his dad punched him.', False),
                                 ('The teacher says his mother kicked him.', False),
                                 ('His teacher reported that he had been hit by his father.', False),
                                 ('His teacher asked about the bruise and he said dad punched him.', False),
                                 ('He says his teacher punched him.', True), ('I was told the teacher hit him.', True),
                                 ('He told his teacher that the coach punched him.', True),
                                 ('The teacher told her not to tell mum and touched her.', True)):
            result = evaluate(text, False)
            self.assertIn(result.summary.urgency, URGENT, text)
            self.assertEqual('allegation-against-staff' in [one.fact for one in result.suggestions], is_accused, text)

    def test_an_offer_to_the_family_has_a_condition(self):
        summary = evaluate('He is being bullied.', False).summary
        self.assertEqual(summary.action, 'early-help')
        self.assertIn('unless', summary.headline)
        self.assertIn('only if', summary.family)


if __name__ == '__main__':
    unittest.main()
