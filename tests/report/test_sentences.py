# SPDX-License-Identifier: LGPL-2.1-or-later
"""report check reads the figures in sentences. Every sentence here is invented."""
import html
import io
import json
import unittest
import zipfile

import test_drafts

# The sentence, the check that fails, the figure that is reported and the true value.
WRONG = [
    ('Placements rose from 200 to 342, an increase of 171%.', 'change', '171%', '71.0%'),
    ('Placements rose by 171% from 200 in 2022/23 to 342 in 2025/26.', 'change', '171%', '71.0%'),
    ('The number of children placed here grew from 267 in March 2022 to 457 in March 2025, a rise of 171 per cent.',
     'change', '171 per cent', '71.2%'),
    ('Visits went from 80 to 100. This is a 20% increase.', 'change', '20%', '25.0%'),
    ('We saw a 30% fall in complaints, from 50 to 40.', 'change', '30%', '20.0%'),
    ('Audits fell to 45 from 60, a drop of 12.', 'change', '12', 'down 15'),
    ('There were 540 calls, up 12% from 500 last year.', 'change', '12%', '8.0%'),
    ('There were 540 calls, an increase of 12% on the 500 in 2024-25.', 'change', '12%', '8.0%'),
    ('We had 889 alerts, compared with 984 the previous year, a reduction of 25%.', 'change', '25%', '9.7%'),
    ('We trained 540 staff, 12% more than the 500 last year.', 'change', '12%', '8.0%'),
    ('We trained 540 staff (2024-25: 500), an increase of 12%.', 'change', '12%', '8.0%'),
    ('Income rose from £120,000 to £150,000 (up 35%).', 'change', '35%', '25.0%'),
    ('Calls rose from 400 to 500 (+35%).', 'change', '35%', '25.0%'),
    ('Attendance rose from 60% to 72%, an increase of 20 percentage points.', 'change', '20 percentage points',
     'up 12'),
    ('Visits rose from 239 to 332, an increase of almost 38%.', 'change', 'almost 38%', '38.9%'),
    ('Calls fell from 1,200 to 900, a fall of more than 30%.', 'change', 'more than 30%', '25.0%'),
    ('Complaints rose from 80 to 72.', 'direction', 'rose', 'down 8'),
    ('There were 72 complaints, up from 80.', 'direction', 'up', 'down 8'),
    ('Absences went from 329 to 311, a slight increase.', 'direction', 'increase', 'down 18'),
    ('Of the 40 schools, 30 (85%) replied.', 'share', '85%', '75.0%'),
    ('In 2025-26, of the 40 schools, 30 sent a reply (85%).', 'share', '85%', '75.0%'),
    ('Out of a population of 310,000, 21.6% (68,400) are aged 0-17.', 'share', '21.6%', '22.1%'),
    ('In all, 450 of the 1,084 cases (84.1%) went further.', 'share', '84.1%', '41.5%'),
    ('Police came to 9 out of 12 meetings (90%).', 'share', '90%', '75.0%'),
    ('So far 30 (85%) of the 40 schools have replied.', 'share', '85%', '75.0%'),
    ('By May, 85% of schools (30 of 40) had replied.', 'share', '85%', '75.0%'),
    ('We held 1,084 talks, of which 450 (84%) led to action.', 'share', '84%', '41.5%'),
    ('The council paid £90,000 (70%) of the £150,000 budget.', 'share', '70%', '60.0%'),
    ('We finished 14 of the 12 audits.', 'share', '14', '12'),
    ('There are 60 schools: 45 primary, 10 secondary and four special.', 'total', '60', '59'),
    ('We have 83 schools, 70 primary schools, 9 secondary schools and 3 special schools.', 'total', '83', '82'),
    ('The budget of £150,000 was made up of £90,000 from the council, £30,000 from health and £12,500 from the police.',
     'total', '£150,000', '£132,500'),
    ('Of the 50 actions, 30 are complete and the remaining 15 are open.', 'total', '50', '45'),
    ('In all, 60% were accepted and the remaining 45% were closed.', 'percentages', '45%', '105.0%'),
    ('Of these children, 55% were boys and 52% were girls.', 'percentages', '52%', '107.0%'),
    ('Neglect accounted for 53%, emotional abuse 43% and physical abuse 14%.', 'percentages', '14%', '110.0%'),
    ('Placements rose from 267 to 457 over three years, which is a 171% increase.', 'change', '171%', '71.2%'),
    ('There was a 171% rise in the number of children placed here, from 267 to 457.', 'change', '171%', '71.2%'),
    ('We trained 1,200 people, compared with 1,000 in 2024-25, which is 25% more.', 'change', '25%', '20.0%'),
    ('We had 200 calls, and 50 of these (35%) came from the police.', 'share', '35%', '25.0%'),
    ('We had 200 calls. Of these, 50 (35%) came from the police.', 'share', '35%', '25.0%'),
    ('In all, 18 (75%) were planned and 6 (35%) were not.', 'share', '35%', '25.0%'),
    ('Of the 300 cases, 170 were neglect, 120 abuse and 9 exploitation.', 'total', '300', '299'),
    ('The council gave £90,000, health £40,000 and the police £13,000, a total of £150,000.', 'total', '£150,000',
     '£143,000'),
    ('There were 18 planned visits and 6 others, making 26 in total.', 'total', '26', '24'),
]
RIGHT = [
    'Placements rose from 200 to 342, an increase of 71%.',
    'Alerts fell from 1,195 to 889, a fall of 25%.',
    'Visits rose from 239 to 332, an increase of about 40%.',
    'Visits rose from 239 to 332, an increase of nearly 40%.',
    'Visits rose from 239 to 332, an increase of over 35%.',
    'Attendance rose from 60% to 72%, up 12%.',
    'Attendance rose from 60% to 72%, up 20%.',
    'Calls rose from 100 to 120, compared with a national increase of 5%.',
    'Calls rose from 100 to 120, while emails fell by 5%.',
    'Calls rose from 100 to 120, an increase of 50% since 2019.',
    'Calls rose from 100 in 2021 to 121 in 2023, an increase of 10% a year.',
    'Pay rose from £100 to £110, a fall of 2% in real terms.',
    'Calls rose from 100 to 150 to 180, an increase of 80%.',
    'Calls rose from 100 in 2022 to 150 in 2023 and then to 180, up 20%.',
    'Calls fell by 269 (14.8%), from 1,817 to 1,548.',
    'Calls rose from 100 in 2020 to 150 in 2025, up 5% on last year.',
    'Calls rose from 100 to 150 over five years, up 5% on last year.',
    'A 10% rise in calls took visits from 200 to 300.',
    'Replies came from 18 (90%) schools and 6 (50%) nurseries.',
    'We added 5 trainers and 3 assistants, bringing the total to 10.',
    'We had 200 calls and 100 emails. Of these, 75 (25%) were urgent.',
    'An increase in staff cut caseloads from 25 to 18.',
    'Our ranking rose from 40 to 12.',
    'The wait fell from 2 months to 10 days.',
    'Cases did not rise from 80 to 72.',
    'The rate was 45, compared with 50 in England, an increase of 5% on last year.',
    'The rate rose to 45 compared with 50 nationally.',
    'Ages ranged from 17 to 3, and children aged 5 to 10 made up 40%.',
    'Of the 40 schools, 30 (75%) replied, and 15 (50%) of these met the standard.',
    'Of the 40 schools, 30 replied and 15 (50%) met the standard.',
    'Of the 40 schools, 10 were closed, and 15 (50%) replied.',
    'Of the 500 calls, 100 (40%) of the police calls were repeats.',
    'We had 1,084 calls, of which 450 (41.5%) were new and 90 (20%) of those were urgent.',
    'We completed 9 of 12 audits (target 90%).',
    'We completed 9 of 12 audits, against a target of 90%.',
    'There were 500 calls: 200 from the police and 150 from schools.',
    'There were 100 cases, including 60 of neglect and 45 of abuse.',
    'Of 100 cases, 60 involved neglect, 30 abuse and 15 drugs.',
    'We ran 40 courses: 500 people came from 30 agencies.',
    'There are 60 schools: 45 primary, 15 secondary and 2 with sixth forms.',
    'Neglect was a factor in 60%, abuse in 30% and drugs in 15%.',
    'In all, 55% of boys and 52% of girls replied.',
    'The sample comprised 33% teachers, 33% nurses and 33% officers.',
    'Half, or 50%, were new. Another 30% were repeats and the remaining 20% were transfers.',
    'Section 47 of the 1989 Act applies, as does paragraph 12 of the 3 protocols.',
    'On 31 March 2026, 12 of the 20 children aged 0-17 were seen at 10:30.',
]
TABLE = '''<table><tr><th>Measure<th>2023-24<th>2024-25<th>2025-26
    <tr><td>Referrals<td>3,000<td>3,200<td>3,520
    <tr><td>Children subject to a child protection plan<td>250<td>239<td>332
    <tr><td>Missing episodes<td>180<td>329<td>311
    <tr><td>Placed here by others<td>267<td>388<td>457</table>'''
WRONG_BY_TABLE = [
    ('There were 3,442 referrals in 2025/26.', 'repeated', '3,442', '3,520'),
    ("We received 3,442 referrals to children's social care this year.", 'repeated', '3,442', 'cell D2'),
    ('In 2024-25, the number of referrals was 3,520.', 'repeated', '3,520', '3,200'),
    ('Referrals rose by 15% in 2025-26.', 'change', '15%', '10.0%'),
    ('Referrals have risen by 10% since 2023-24.', 'change', '10%', '17.3%'),
    ('At the end of March 2026, there were 332 children on a protection plan, an increase of almost 38% from the '
     'previous year.', 'change', 'almost 38%', '38.9%'),
    ('There was a slight increase in missing episodes in 2025-26.', 'direction', 'increase', 'down 18'),
    ('The number of children from elsewhere keeps growing, with an increase of 171% in two years.', 'change', '171%',
     '71.2%'),
]
RIGHT_BY_TABLE = [
    'There were 3,520 referrals in 2025/26, up 10%.',
    'There were about 3,400 referrals in 2025/26.',
    'There were 3,500 referrals in 2025/26.',
    'There were 3,200 referrals last year.',
    'In 2025-26, 3,442 referrals led to an assessment.',
    'In the north, there were 3,442 referrals.',
    'There were 3,442 referrals in 2019-20.',
    'There were 216 referrals in 2025-26, up 50%.',
    'Referrals from schools rose by 15% in 2025-26.',
    'Referrals rose by 15% nationally.',
    'Referrals have risen by 40% since 2019-20.',
    'Referrals rose by 15% over five years.',
    'During the year, 361 children were subject to a child protection plan.',
    'Missing episodes have increased since 2023-24.',
    'Calls to the helpline rose by 140%.',
]


class SentenceTest(unittest.TestCase):
    maxDiff = None
    check = test_drafts.DraftTest.check

    def answer(self, name, content):
        return json.loads(self.check({name: content if isinstance(content, bytes) else content.encode()}, '--json'))

    def faults(self, sentences, before=''):
        return self.answer('d.html', before + ''.join('<p>' + html.escape(one) for one in sentences))['faults']

    def assert_found(self, faults, cases):
        self.assertEqual([(one['sentence'], one['check'], one['figure']) for one in faults], [one[:3] for one in cases])
        for number, (fault, case) in enumerate(zip(faults, cases), 1):
            self.assertEqual((fault['paragraph'], fault['place']), (number, f'd.html, paragraph {number}'))
            self.assertIn(case[3], fault['says'].split(': "')[0].split(', but ')[1])

    def test_mistakes_within_a_sentence(self):
        self.assert_found(self.faults(one[0] for one in WRONG), WRONG)

    def test_usual_readings_are_not_reported(self):
        self.assertEqual([one['says'] for one in self.faults(RIGHT)], [])

    def test_against_a_table(self):
        self.assert_found(self.faults((one[0] for one in WRONG_BY_TABLE), TABLE), WRONG_BY_TABLE)
        self.assertEqual([one['says'] for one in self.faults(RIGHT_BY_TABLE, TABLE)], [])

    def test_against_another_sentence(self):
        faults = self.faults(['In 2025-26 we received 5,908 contacts.', 'In 2024-25 there were 5,700 contacts.',
                              'There were 5,809 contacts in 2025/2026.',
                              'Of the 5,908 contacts in 2025-26, few were late.'])
        self.assertEqual([(one['paragraph'], one['check'], one['figure']) for one in faults],
                         [(3, 'repeated', '5,809')])
        self.assertIn('5,908 in d.html, paragraph 1', faults[0]['says'])

    def test_every_format(self):
        wrong = 'Placements rose from 200 to 342, an increase of 171%.'
        word = io.BytesIO()
        with zipfile.ZipFile(word, 'w') as package:
            package.writestr('word/document.xml', (
                '<w:document xmlns:w="w"><w:body><w:p><w:r><w:t>Title</w:t></w:r></w:p><w:p/><w:p><w:r><w:t>'
                + wrong.replace('171', '1</w:t></w:r><w:r><w:t>71') + '</w:t></w:r></w:p></w:body></w:document>'))
        for name, content, place in [
                ('d.docx', word.getvalue(), 'd.docx, paragraph 2'),
                ('d.txt', 'Title\r\n\r\n' + wrong.replace(' an ', '\r\nan '), 'd.txt, paragraph 2'),
                ('d.html', f'<table><tr><td>Note<td><p>We ran 3 of 4<p>{"Words. " * 80}{wrong}</table>',
                 'd.html, table 1, cell B1'),
                ('d.csv', f'Topic,Note\nCare,"{wrong}"\n', 'd.csv, cell B2')]:
            with self.subTest(name):
                answer = self.answer(name, content)
                self.assertEqual([(one['place'], one['sentence']) for one in answer['faults']], [(place, wrong)])
                self.assertEqual(answer['tables'], 0)

    def test_a_very_long_sentence_is_passed_over(self):
        answer = self.answer('d.txt', 'It rose from 9 to 1, ' * 5000 + 'at last. Calls rose from 9 to 1.')
        self.assertEqual((answer['sentences'], len(answer['faults'])), (1, 1))


if __name__ == '__main__':
    unittest.main()
