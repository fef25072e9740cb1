# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard document`: every document in the table, opened with python-docx and an HTML parser."""
import collections
import html.parser
import json
import os
import pathlib
import re
import unittest
import unittest.mock
import zipfile
from xml.etree import ElementTree

import docx
import yaml

from command import CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
SAMPLES = ROOT / 'tests' / 'documents' / 'samples'
MINUTES = str(SAMPLES / 'minutes.json')
NAMES = [name.replace('_', '-') for name in re.findall(
    r'^DOCUMENT \((\w+)\)', (ROOT / 'src' / 'documents' / 'safeguard-documents.def').read_text(), re.M)]
AT = ('--at', '2027-03-01')
OVERLAY = '''\
safeguard-pack: 1
id: our-wording
overlays: leeds
title: Our wording
in-force: {from: 2026-01-01}
'''


class Page(html.parser.HTMLParser):
    def __init__(self, text):
        super().__init__()
        self.tags, self.open, self.text = collections.Counter(), [], ''
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags[tag] += 1
        assert not {'src', 'href'} & dict(attrs).keys()
        if tag not in ('meta', 'br', 'hr'):
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag

    def handle_data(self, data):
        if 'main' in self.open and 'footer' not in self.open:
            self.text += data


def all_text(document):
    return ''.join(document.element.body.xpath('.//w:t/text()'))


def prompts(document):
    return document.element.body.xpath('.//w:r[w:rPr/w:highlight]/w:t/text()')


def rows(table):
    return [[cell.text for cell in row.cells] for row in table.rows]


class DocumentTest(CommandTest):
    def make(self, name, record, *options):
        self.answer('document', name, record, '--output', 'out.docx', *options)
        return docx.Document(self.folder / 'out.docx')


class EveryDocument(DocumentTest):
    def check_word_file(self, document, title):
        section = document.sections[0]
        properties = document.core_properties
        self.assertEqual((round(section.page_width.mm), round(section.page_height.mm)), (210, 297))
        self.assertEqual(document.paragraphs[0].style.name, 'Title')
        self.assertEqual((properties.title, properties.author, properties.language), (title, 'libsafeguard', 'en-GB'))
        self.assertEqual(section.footer.paragraphs[0]._p.xpath('w:fldSimple/@w:instr'), [' PAGE ', ' NUMPAGES '])
        self.assertLessEqual(set(document.element.xpath('//w:pStyle/@w:val')),
                             {style.style_id for style in document.styles})
        for table in document.tables:
            self.assertEqual({len(row._tr.tc_lst) for row in table.rows}, {len(table.columns)})
            self.assertEqual(len(table._tbl.xpath('w:tr[1]/w:trPr/w:tblHeader')),
                             len(table._tbl.xpath('w:tblPr/w:tblLook[@w:firstRow]')))
        levels = [0] + [int(one.style.name[-1]) for one in document.paragraphs if one.style.name.startswith('Heading')]
        self.assertTrue(all(after <= before + 1 for before, after in zip(levels, levels[1:])), levels)
        self.assertNotRegex(all_text(document), r'\{[a-z-]+\}|\(null\)|\ufffd')
        with zipfile.ZipFile(self.folder / 'out.docx') as archive:
            for part in archive.namelist():
                ElementTree.fromstring(archive.read(part))

    def test_each_opens_and_says_the_same_in_both_formats(self):
        os.umask(0o022)
        for name in NAMES:
            with self.subTest(name):
                sample = str(SAMPLES / f'{name}.json')
                info = next(one for one in self.answer('document', sample, *AT)['documents'] if one['name'] == name)
                options = AT + (('--to', info['to']) if info['to'] else ())
                document = self.make(name, sample, *options)
                self.check_word_file(document, info['title'])
                self.answer('document', name, sample, '--output', 'out.html', *options)
                page = Page((self.folder / 'out.html').read_text(encoding='utf-8'))
                self.assertEqual((page.open, page.tags['h1'], page.tags['script']), ([], 1, 0))
                self.assertEqual(page.text.replace('\n', ''), all_text(document))
                self.assertEqual(page.tags['mark'], len(prompts(document)))
                for path in (self.folder / 'out.docx', self.folder / 'out.html'):
                    self.assertEqual(path.stat().st_mode & 0o777, 0o600 if info['confidential'] else 0o644)
                    path.unlink()
                if info['to']:
                    for to, code in (((), 'missing-key'), (('--to', 'A Person'), 'unknown-actor')):
                        error = self.assert_refused(('document', name, sample, '--output', 'out.docx', *AT, *to), code)
                        # Other agencies are the user's text, so only a fund's partners are listed.
                        self.assertEqual(f"'{info['to']}'" in error['remedy'], name == 'contribution-request')
                        self.assertNotIn('A Person', json.dumps(error))

    def test_a_notified_cut_is_not_requested_as_if_agreed(self):
        letter = self.make('contribution-request', str(SAMPLES / 'fund-statement.json'), *AT, '--to', 'police')
        self.assertIn('notice of a cut', all_text(letter))

    def test_the_guide_lists_each(self):
        listed = re.findall(r'^\| `([a-z-]+)` \|', (ROOT / 'doc' / 'documents.md').read_text(), re.M)
        from_packs = yaml.safe_load((ROOT / 'src/packs/defaults/record-documents.yaml').read_text())
        self.assertEqual(sorted(listed), sorted([*NAMES, *from_packs]))

    def test_the_default_wording_is_a_valid_overlay(self):
        texts = [self.text('policy', 'wording', name) for name in ['common'] + NAMES]
        self.file('ours.yaml', OVERLAY + 'documents:\n' + ''.join(text.partition('\n')[2] for text in texts))
        self.assertEqual([issue for issue in self.answer('policy', 'check', 'ours.yaml')['issues']
                          if issue['at']['path'].startswith('documents')], [])
        for name, text in zip(NAMES, texts[1:]):
            self.assertIn('name', yaml.safe_load(text)['documents'][name])

    def test_the_code_names_only_wording_that_exists(self):
        ids = {name: set(yaml.safe_load(self.text('policy', 'wording', name))['documents'][name])
               for name in ['common'] + NAMES}
        for path in (ROOT / 'src' / 'documents').glob('*.c'):
            name = path.stem.removeprefix('safeguard-document-')
            used = re.findall(r'composer_(?:text|fill|add_\w+|new_table) \(\s*\w+,\s*(?:\d,\s*)?"([^"]+)"',
                              path.read_text())
            self.assertEqual(set(used) - ids['common'] - ids.get(name, set().union(*ids.values())), set(), path.name)


class Minutes(DocumentTest):
    def test_content(self):
        document = self.make('minutes', MINUTES, *AT)
        details, attendance, budget, training, _approval = map(rows, document.tables)
        self.assertEqual(details[:2], [['Date', '15 December 2026'], ['Start time', '10:00']])
        self.assertEqual([(row[0], row[3]) for row in attendance[1:]], [
            ('Attendee A', 'Member'), ('Attendee B', 'Member'), ('Attendee C', 'Member'), ('Attendee D', 'Observer')])
        self.assertEqual(len(dict(budget)['For'].split('\n')), 3)
        self.assertEqual([row[0] for row in training],
                         ['Outcome', 'Voting rule', 'Quorum', 'For', 'Abstained', 'Absent',
                          'Conflicts of interest', 'Next steps'])
        # The police left between the two votes.
        self.assertNotIn('Quorum', dict(budget))
        self.assertEqual([one.text for one in document.paragraphs if one.style.name == 'List Bullet'],
                         ['Attendee C left at 11:00.'])

    def test_later_events_are_left_out(self):
        document = self.make('minutes', MINUTES, '--at', '2026-12-15T10:50')
        self.assertIn('Budget for 2027/28', all_text(document))
        self.assertNotIn('Training programme', all_text(document))

    def test_typed_text_is_neither_a_prompt_nor_a_property(self):
        typed = '[x] {group} <b>&amp; </w:t>'
        record = self.file('m.json', pathlib.Path(MINUTES).read_text().replace('Attendee C', typed))
        document = self.make('minutes', record, *AT)
        self.assertEqual(rows(document.tables[1])[3][0], typed)
        self.assertIn(f'{typed} left at 11:00.', all_text(document))
        self.assertEqual(prompts(document), prompts(self.make('minutes', MINUTES, *AT)))

    def test_the_bytes_do_not_depend_on_the_time_zone(self):
        files = set()
        for zone in ('Pacific/Auckland', 'America/Los_Angeles'):
            with unittest.mock.patch.dict(os.environ, TZ=zone):
                self.make('minutes', MINUTES, *AT)
            files.add((self.folder / 'out.docx').read_bytes())
        self.assertEqual(len(files), 1)

    def test_an_older_file(self):
        document = self.make('minutes', str(ROOT / 'examples' / 'files' / 'meeting.json'), '--policy', 'stockport')
        self.assertEqual(rows(document.tables[0])[0], ['Date', '15 October 2019'])
        # Stockport's arrangements give the executive no quorum.
        self.assertIn('[State whether the meeting was quorate.]', prompts(document))


class Errors(DocumentTest):
    def test_errors_list_the_right_names(self):
        self.assert_refused(('document', 'minute', MINUTES, '--output', 'a.docx'), 'wrong-value', "'minutes'")
        self.assert_refused(('document', 'minutes', str(ROOT / 'examples' / 'files' / 'records' / 'd-1.json'),
                             '--output', 'a.docx'), 'unknown-kind', "'meeting'")
        for words in (('minutes', MINUTES), ('minutes', MINUTES, '--output', 'a.pdf'), (MINUTES, '--output', 'a.docx')):
            self.assertEqual(self.run_command('document', *words)[0], 2)
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_file_that_was_edited_is_kept(self):
        self.make('minutes', MINUTES, *AT).save(self.folder / 'out.docx')
        edited = (self.folder / 'out.docx').read_bytes()
        self.assert_refused(('document', 'minutes', MINUTES, '--output', 'out.docx'), 'file-unwritable')
        self.assertEqual((self.folder / 'out.docx').read_bytes(), edited)

    def test_danger_is_reported(self):
        record = self.file('d.json', json.dumps({
            'safeguard-record': 1, 'kind': 'dispute', 'id': 'd', 'area': 'leeds', 'events': [
                {'id': 'e1', 'type': 'raised', 'at': '2027-02-26', 'by': 'school',
                 'parties': ['school', 'local-authority']},
                {'id': 'e2', 'type': 'immediate-risk', 'at': '2027-03-01', 'by': 'school'}]}))
        self.assertTrue(self.answer('document', record, *AT)['summary']['danger'])

    def test_danger_that_only_words_suggest_is_not_stated_as_a_fact(self):
        record = self.file('d.json', json.dumps({
            'safeguard-record': 1, 'kind': 'dispute', 'id': 'd', 'area': 'leeds', 'events': [
                {'id': 'e1', 'type': 'raised', 'at': '2027-02-26', 'by': 'school',
                 'parties': ['school', 'local-authority'], 'challenge': 'He is being strangled now'}]}))
        self.assertRegex(all_text(self.make('escalation', record, *AT)), 'may be at immediate risk. If so, call 999')


class Wording(DocumentTest):
    def overlay(self, **documents):
        return self.file('ours.yaml', OVERLAY + yaml.safe_dump({'documents': documents}))

    def test_an_overlay_changes_it(self):
        ours = self.overlay(common={'page': 'Sheet'}, minutes={'name': 'Notes', 'title': '{group} [Chair]'})
        document = self.make('minutes', MINUTES, '--packs', ours, *AT)
        self.assertEqual(prompts(document)[0], '[Chair]')
        self.assertIn('Sheet', document.sections[0].footer.paragraphs[0].text)
        self.assertEqual(self.answer('document', MINUTES, '--packs', ours)['documents'][0]['title'], 'Notes')

    def test_mistakes_stop_a_document_but_not_advice(self):
        for documents, code, nearest in (({'minuets': {'title': 'A'}}, 'unknown-key', 'minutes'),
                                         ({'minutes': {'apologis': 'A'}}, 'unknown-key', 'apologies'),
                                         ({'minutes': {'title': '{gruop}'}}, 'wrong-value', '{group}'),
                                         ({'minutes': {'title': '{group'}}, 'wrong-value', '{group}'),
                                         ({'minutes': {'actions': '[A'}}, 'wrong-value', None),
                                         ({'minutes': {'actions': ['A']}}, 'wrong-type', None)):
            with self.subTest(documents):
                ours = self.overlay(**documents)
                status, out, _err = self.run_command('policy', 'check', ours, '--json')
                self.assertEqual((status, [(issue['code'], issue.get('nearest')) for issue in json.loads(out)['issues']
                                           if issue['severity'] == 'error']), (1, [(code, nearest)]))
                self.assert_refused(('document', 'minutes', MINUTES, '--output', 'a.docx', '--packs', ours), code)
                self.answer('meeting', MINUTES, '--packs', ours)


if __name__ == '__main__':
    unittest.main()
