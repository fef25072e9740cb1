# SPDX-License-Identifier: LGPL-2.1-or-later
"""The HTML manual leads to the Area API, and its list of owning getters agrees with the introspection data.

Usage: test_manual.py MANUAL GIR
"""
import pathlib
import re
import sys
import unittest
import xml.etree.ElementTree as ElementTree

MANUAL, GIR = map(pathlib.Path, sys.argv[1:])
CORE = '{http://www.gtk.org/introspection/core/1.0}'


def read(page):
    return (MANUAL / page).read_text('utf-8')


class ManualTest(unittest.TestCase):
    def check_links(self, html):
        links = re.findall(r'href="([^":#]+)(?:#([^"]+))?"', html)
        for page, anchor in links:
            self.assertTrue(f'id="{anchor}"' in read(page) if anchor else read(page), (page, anchor))
        return {page for page, _anchor in links}

    def test_the_first_page_starts_with_the_area_api_and_the_handles(self):
        start = read('index.html').partition('id="start-here"')[2].partition('</section>')[0]
        names = 'Area AreaRecord Result Thresholds Governance Reviews Escalation Funding'.split()
        self.assertLessEqual({f'class.{name}.html' for name in names}, self.check_links(start))

    def test_each_type_that_a_handle_takes_links_to_the_area_api(self):
        handles = pathlib.Path(__file__).resolve().parents[2] / 'doc' / 'reference' / 'subject-handles.md'
        rules = re.findall(r'^\| `Safeguard\w+` \| (.*)', handles.read_text('utf-8'), re.M)
        names = re.findall(r'`Safeguard(\w+)`', ' '.join(rules))
        self.assertLessEqual({'Concern', 'Incident', 'Meeting', 'Dispute', 'Fund'}, set(names))
        for name in names:
            page = re.sub(r'</?span[^>]*>', '', read(f'class.{name}.html'))
            note = re.search(r'<strong>For\sthe\ssubject\shandles\.(.*?)</p>(.*?)</p>', page, re.S)
            self.assertTrue({'class.AreaRecord.html', 'class.Door.html'} & self.check_links(note[1]), name)
            self.assertIn('reference-subject-handles.html', self.check_links(note[2]))

    def test_the_table_has_every_owning_getter(self):
        expected = {(holder.get('name'), method.get('name')) for holder in ElementTree.parse(GIR).iter(f'{CORE}class')
                    for method in holder.findall(f'{CORE}method') if method.get('name').startswith('get_')
                    and method.find(f'{CORE}return-value').get('transfer-ownership') != 'none'}
        rows = re.findall(r'<tr>\s*<td>.*?(get_\w+).*?</td>(.*?)</td>', read('reference-owning-getters.html'), re.S)
        self.assertIn(('Ruling', 'get_summary'), expected)
        self.assertEqual({(name, getter) for getter, cell in rows for name in re.findall(r'class\.(\w+)\.html', cell)},
                         expected)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
