# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pictures of rulings and of a caseload, and which of them a notebook shows by itself."""
import base64
import json
import os
import pathlib
import unittest
import xml.etree.ElementTree as ElementTree

from recording import Safeguard

EXAMPLES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples')
TITLE = '{http://www.w3.org/2000/svg}title'


def title_of(picture):
    return ElementTree.fromstring(picture).findtext(TITLE)


class PicturesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.policy = Safeguard.Policy.load('stockport', on='2020-03-02')

    def test_what_names_a_case_is_not_saved_with_a_notebook(self):
        dispute = Safeguard.Dispute(self.policy.escalation, 'case-1', 'between-partners', parties=['police', 'health'],
                                    events=[('raised', '2020-03-02', 'police')])
        ruling = self.policy.escalation.assess(dispute)
        self.assertTrue(title_of(ruling.to_svg()))
        self.assertFalse(hasattr(ruling, '_repr_svg_'))

    def test_a_diary(self):
        diary = Safeguard.Diary()
        diary.put('r-1', self.policy.assess_duties(Safeguard.Chronology(), None))
        self.assertIn('with no set date', title_of(diary.to_svg('2020-04-01', '2021-03-31', None)))
        self.assertEqual(title_of(Safeguard.Diary().to_svg(None, None, None)), '0 due')

    def test_totals_are_shown(self):
        caseload = Safeguard.Caseload.read([EXAMPLES / 'files' / 'census.xml'])
        self.assertIn('31 Mar 2024', title_of(caseload.to_svg(None)))
        self.assertEqual(caseload._repr_svg_(), caseload.to_svg(None))
        self.assertNotIn('C-0', caseload._repr_svg_())
        self.assertIn(base64.b64encode(caseload._repr_svg_().encode()).decode(), caseload._repr_html_())

    def test_a_year_of_the_fund(self):
        funding = Safeguard.Policy.load('stockport', on='2017-04-01').funding
        entries = json.loads((EXAMPLES / 'stockport-2017-18' / 'fund.json').read_text(encoding='utf-8'))['entries']
        ruling = funding.assess(Safeguard.Fund(funding, 'board', events=entries), '2017-18')
        self.assertIn('2017-18', title_of(ruling._repr_svg_()))

    def test_what_has_no_picture(self):
        governance = Safeguard.Policy.load('cheshire-west-and-chester', on='2019-10-01').governance
        self.assertIsNone(governance.assess_vote(Safeguard.Vote(governance, 'notify-serious-incident')).to_svg())


if __name__ == '__main__':
    unittest.main()
