# SPDX-License-Identifier: LGPL-2.1-or-later
"""who, and the parts of policy show that are looked up."""
import html.parser
import unittest

from command import CommandTest

LINES = 25
SALFORD = ('--policy', 'salford', '--on', '2022-10-03')
STOCKPORT = ('--policy', 'stockport', '--on', '2019-10-15')
CHESHIRE = ('--policy', 'cheshire-west-and-chester', '--on', '2019-10-01')
EDITIONS = (SALFORD, STOCKPORT, CHESHIRE, ('--policy', 'stockport', '--on', '2012-04-02'),
            ('--policy', 'stockport', '--on', '2018-03-01'), ('--policy', 'england', '--on', '2026-06-01'))
TOWN = """
safeguard-pack: 1
id: markup-2024
area: markup
title: Markup <2024>
in-force: {from: 2024-01-01}
published: 2024-01-01
sources: {it: {title: "Rules & <b>terms</b>"}}
actors:
  council: {name: "the council <script>alert(1)</script>", partner: true, cite: {document: it}}
governance:
  bodies:
    panel: {name: "the panel \\"A\\" & <i>B</i>", kind: panel, cite: {document: it}}
  seats:
    first: {name: "the <first> seat", body: [panel], agency: council, cite: {document: it}}
"""


class Page(html.parser.HTMLParser):
    """The texts of a page, and its elements."""

    def __init__(self, text):
        super().__init__()
        self.elements, self.texts = [], []
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.elements.append(tag)

    def handle_data(self, data):
        self.texts.append(data)


class Who(CommandTest):
    def test_who_sits_on_the_executive(self):
        # 003, section 7: three statutory partners, their advisers, and the Lead Member observes.
        out = self.text('who', *SALFORD, 'the Executive', columns=200)
        self.assertEqual(out.splitlines()[0], 'The Safeguarding Executive: 5 members')
        for words in ("the Lead Member for Children's Services", 'observer', 'set the budget',
                      'Meeting of the Safeguarding Executive (once in each quarter)'):
            self.assertIn(words, out)

    def test_a_role_with_several_holders_belongs_to_no_single_partner(self):
        today = ('--policy', 'leeds', '--on', '2026-12-22')
        for edition, role, lead, agency in (
                (today, 'delegated safeguarding partners', 'lead-safeguarding-partners', 'safeguarding-partners'),
                (today, 'lead safeguarding partners', None, None),
                (CHESHIRE, 'detective-superintendent', 'chief-constable', 'police')):
            who = self.answer('who', *edition, role)['who']
            self.assertEqual((who['delegate_of'], who['acts_for']), (lead, agency))

    def test_each_delegate_has_the_lead_of_their_own_agency(self):
        who = self.answer('who', '--policy', 'leeds', '--on', '2026-12-22', 'delegated safeguarding partners')['who']
        self.assertEqual({one['agency']: one['lead'] for one in who['delegations']},
                         {'local-authority': 'chief-executive-of-the-authority',
                          'health': 'chief-executive-of-the-board', 'police': 'chief-constable'})

    def test_words_as_people_type_them(self):
        for word, id_ in (('CCG', 'health'), ('EXECUTIVE', 'executive'),
                          ('designated nurse', 'designated-nurse-or-doctor'),
                          ('Directors of Childrens Services', 'director-of-childrens-services')):
            with self.subTest(word):
                self.assertEqual(self.answer('who', *STOCKPORT, word)['who']['id'], id_)

    def test_what_all_of_england_calls_them(self):
        for edition in (*EDITIONS, ('--on', '2024-06-03')):
            for word, id_ in (("Children's Social Care", 'local-authority'), ('CSC', 'local-authority'),
                              ('social services', 'local-authority'), ('constabulary', 'police'), ('CCG', 'health')):
                with self.subTest(edition=edition, word=word):
                    self.assertEqual(self.answer('who', *edition, word)['who']['id'], id_)

    def test_who_works_for_an_agency_leads_to_it(self):
        for word, id_, asked in (('midwife', 'nhs-trust', 'a midwife works for: '),
                                 ('health visitor', 'nhs-trust', 'a health visitor works for: '),
                                 ('social worker', 'local-authority', 'a social worker works for: '),
                                 ('DCS', 'local-authority', "the Director of Children's Services works for: "),
                                 ("Lead Member for Children's Services", 'local-authority', 'works for: '),
                                 ('MASH', 'local-authority', 'the multi-agency safeguarding hub is part of: ')):
            with self.subTest(word):
                who = self.answer('who', '--on', '2024-06-03', '--no-model', word)['who']
                self.assertEqual(who['id'], id_)
                self.assertIn(asked, who['asked'])
                shown = self.text('who', '--on', '2024-06-03', '--no-model', word, columns=200)
                self.assertIn(asked[1:], shown.splitlines()[0])
        self.assertIn('A midwife works for: an NHS trust',
                      self.text('who', '--on', '2024-06-03', '--format', 'html', 'midwife'))
        # No trust of the national rules is in force there yet: its own hospital is meant.
        self.assertEqual(self.answer('who', '--policy', 'stockport', '--on', '2012-05-14', 'midwife')['who']['id'],
                         'stockport-nhs-foundation-trust')
        self.assertNotIn('asked', self.answer('who', '--on', '2024-06-03', 'local-authority')['who'])

    def test_the_police_of_another_area(self):
        self.assertEqual(self.answer('who', *SALFORD, 'Greater Manchester Police')['who']['id'], 'police')
        self.assert_refused(['who', *SALFORD, 'West Yorkshire Police'], 'unknown-body', 'another place')
        self.assert_refused(['who', *SALFORD, 'Leeds City Council'], 'unknown-body', 'another place')

    def test_one_name_is_one_answer(self):
        # 002, section 8: the pack has the chair as who acts and as a seat.
        edition = ('--policy', 'stockport', '--on', '2012-05-14')
        for word in ('independent chair', 'chair', 'independent-chair'):
            with self.subTest(word):
                who = self.answer('who', *edition, word)['who']
                owes = [one['id'] for one in who['owes']]
                self.assertIn('chair-report', owes)
                self.assertIn('chair', [one['id'] for one in who['seats']])
        for word, n in (('general practitioner', 1), ('designated nurse', 4), ('designated doctor', 2)):
            with self.subTest(word):
                self.assertEqual(len(self.answer('who', *edition, word)['who']['seats']), n)

    def test_a_post_has_its_own_part_and_not_that_of_its_agency(self):
        # 002, Appendix 1.
        edition = ('--policy', 'stockport', '--on', '2012-05-14')
        owes = self.answer('who', *edition, 'business manager')['who']['owes']
        self.assertEqual([one['id'] for one in owes], ['business-manager-coordinates'])
        agency = [one['id'] for one in self.answer('who', *edition, 'local-authority')['who']['owes']]
        self.assertIn('referral-decision', agency)

    def test_a_group_that_the_text_describes_without_naming_seats(self):
        says = self.answer('who', *STOCKPORT, 'practice-improvement')['who']['says']
        self.assertRegex(says, 'senior representatives')
        # 004, sections 3.1 and 4.1.
        cheshire = ('--policy', 'cheshire-west-and-chester', '--on', '2019-10-10')
        agencies = {one['agency'] for one in self.answer('who', *cheshire, 'exploitation')['who']['seats']}
        self.assertLessEqual({'local-authority', 'health', 'police'}, agencies)
        self.assertEqual(self.answer('who', *cheshire, 'partnership')['who']['seats'], [])

    def test_a_name_of_several_words_needs_no_quotes(self):
        self.assertEqual(self.answer('who', *SALFORD, 'the', 'Executive')['who']['id'], 'executive')

    def test_nobody_of_that_name(self):
        error = self.assert_refused(['who', *SALFORD, 'executve'], 'unknown-body', "Did you mean 'executive'?")
        self.assertEqual(error['nearest'], 'executive')
        # Nothing unrelated is suggested.
        self.assertIsNone(self.assert_refused(['who', *SALFORD, 'zzz'], 'unknown-body')['nearest'])
        self.assert_refused(['who', *SALFORD, '--decides', 'zzz'], 'unknown-matter', 'the choices are')

    def test_one_question_at_a_time(self):
        self.assert_refused(['who', '--decides', 'budget', 'police'], 'wrong-value')

    def test_a_seat_and_its_agency(self):
        seat = self.answer('who', *STOCKPORT, 'executive-nurse')['who']
        self.assertEqual((seat['kind'], seat['seats'][0]['agency']), ('seat', 'health'))
        agency = self.answer('who', *STOCKPORT, 'health')['who']
        self.assertIn('executive-nurse', [one['id'] for one in agency['seats']])

    def test_the_national_rules(self):
        def members(who):
            return [one['id'] for one in self.answer('who', '--on', '2024-06-03', who)['who']['members']]
        self.assertEqual(members('lead safeguarding partners'),
                         ['chief-executive-of-the-authority', 'chief-executive-of-the-board', 'chief-constable'])
        self.assertEqual(members('strategy discussion'), ['local-authority', 'health', 'police'])
        for matter in ('arrangements', 'budget', 'annual report', 'thresholds'):
            acts = self.answer('who', '--on', '2024-06-03', '--decides', matter)['decides']['acts']
            self.assertIn(['lead-safeguarding-partners'],
                          [one['who'] for one in acts if one['act'] == 'sign-off'], matter)

    def test_what_comes_first(self):
        out = self.text('who', *STOCKPORT, '--decides', 'action plan', columns=200)
        self.assertIn('for the Safeguarding Children Executive to sign off', out.splitlines()[0])
        self.assertIn('recommend the action plan (the Quality Assurance and Scrutiny Partnership)',
                      ' '.join(out.split()))

    def test_the_first_screen(self):
        for edition in EDITIONS:
            answer = self.answer('who', *edition)
            matters = {one['matter'] for one in
                       self.answer('policy', 'show', *edition[2:], '--section', 'decisions', edition[1])['decisions']}
            asked = [()] + [(one['id'],) for one in answer['bodies']]
            asked += [('--decides', one) for one in sorted(matters - {None})]
            for words in asked:
                with self.subTest(edition=edition, words=words):
                    self.assertLessEqual(self.text('who', *edition, *words).count('\n'), LINES)

    def test_explain_leaves_nothing_out(self):
        out = self.text('who', '--explain', '--policy', 'stockport', '--on', '2012-04-02', 'partnership')
        self.assertNotIn(' more', out)


class Print(CommandTest):
    def test_a_page_for_each_body(self):
        bodies = self.answer('who', *SALFORD)['bodies']
        page = Page(self.text('who', *SALFORD, '--format', 'html'))
        self.assertEqual(page.elements.count('article'), len(bodies))
        self.assertIn('The Safeguarding Executive', page.texts)

    def test_text_stays_text(self):
        self.file('markup-2024.yaml', TOWN)
        page = Page(self.text('who', '--packs', '.', '--policy', 'markup', '--on', '2024-06-01', 'panel',
                              '--format', 'html'))
        self.assertEqual({'script', 'i', 'b', 'first'} & set(page.elements), set())
        for text in ('The panel "A" & <i>B</i>', 'the <first> seat', 'the council <script>alert(1)</script>'):
            self.assertIn(text, ''.join(page.texts))

    def test_a_name_with_a_colon(self):
        self.file('markup-2024.yaml', TOWN + 'definitions:\n  step-2: {name: "Step 2: early help", says: help that is '
                  'offered, cite: {document: it}}\n')
        page = Page(self.text('who', '--packs', '.', '--policy', 'markup', '--on', '2024-06-01', 'step-2',
                              '--format', 'html'))
        self.assertIn('Step 2: early help', page.texts)
        self.assertIn('Help that is offered', page.texts)

    def test_no_page_for_a_matter(self):
        self.assert_refused(['who', '--decides', 'budget', '--format', 'html'], 'wrong-value')


class Sections(CommandTest):
    def show(self, section, *edition):
        return self.answer('policy', 'show', *edition[2:], '--section', section, edition[1])

    def test_reports(self):
        # 003, section 10.4.
        reports = {one['id']: one for one in self.show('reports', *SALFORD)['reports']}
        self.assertEqual(reports['yearly-report']['recipients'], ['public'])

    def test_who_pays(self):
        # 000: the local authority pays for serious case reviews.
        money = self.show('money', *STOCKPORT)['money']
        self.assertIn('the local authority pays for serious case reviews', [one['says'] for one in money['clauses']])
        self.assertIn('probation', [one['id'] for one in money['contributors']])

    def test_the_years_audits(self):
        # 004, section 6.1.
        audit = self.show('audits', *CHESHIRE)['audits'][0]
        self.assertEqual((audit['by'], len(audit['topics'])), (['practice-improvement'], 5))

    def test_how_agencies_take_part(self):
        agencies = {one['id']: one for one in self.show('agencies', *STOCKPORT)['agencies']}
        self.assertTrue(agencies['police']['partner'])
        self.assertIn('wider-events', agencies['cafcass']['takes_part'])

    def test_checklists_have_their_questions(self):
        for one in self.show('checklists', *SALFORD)['checklists']:
            self.assertEqual(len(one['questions']), one['tests'])

    def test_each_as_text(self):
        for section in ('seats', 'decisions', 'reports', 'agencies', 'money', 'audits', 'checklists'):
            for edition in EDITIONS:
                with self.subTest(section=section, edition=edition):
                    out = self.text('policy', 'show', *edition[2:], '--section', section, edition[1])
                    self.assertGreater(out.count('\n'), 1)
                    self.assertLessEqual(out.count('\n'), LINES)


if __name__ == '__main__':
    unittest.main()
