# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: soffice pdftotext
"""LibreOffice opens each kind of Word document and workbook, and finds every word that was written in it."""
import re
import subprocess
import unittest
from xml.etree import ElementTree

import docx
import openpyxl

from outputs import FILES, KINDS, OutputTest
from test_files import AT, NAMES, SAMPLES

OFFICE = str(FILES / 'office')
BODY = '{urn:oasis:names:tc:opendocument:xmlns:office:1.0}body'


def find_words(texts):
    return {word for text in texts for word in re.findall(r'[A-Za-z]{3,}', text)}


def read_document(path):
    return find_words(docx.Document(path).element.body.xpath('.//w:t/text()'))


def read_workbook(path):
    cells = [cell for sheet in openpyxl.load_workbook(path) for row in sheet.iter_rows() for cell in row]
    return find_words(cell.value for cell in cells if cell.data_type == 's' and cell.value)


class LibreOffice(OutputTest):
    def ask_for_document(self, name):
        sample = str(SAMPLES / f'{name}.json')
        to = next(one['to'] for one in self.answer('document', sample, *AT)['documents'] if one['name'] == name)
        return 'document', name, sample, *AT, *(('--to', to) if to else ()), '--output'

    def list_commands(self, ending):
        """Each command takes the path of the file next."""
        commands = {name: (*kind.command[:-1], *kind.second, kind.command[-1]) for name, kind in KINDS.items()
                    if kind.path.endswith(ending)}
        commands['sample report'] = 'report', OFFICE, '--year', '2025-26', '--output'
        if ending == '.docx':
            commands['board paper'] = 'report', OFFICE, '--period', '2025-26 Q3', '--output'
            commands.update({name: self.ask_for_document(name) for name in NAMES})
        return commands

    def check(self, ending, flat_ending, read):
        paths = []
        for name, command in self.list_commands(ending).items():
            paths.append(self.out / (name + ending))
            self.expect(0, *command, str(paths[-1]))
        self.assertGreater(len(paths), 5)
        subprocess.run(['soffice', f'-env:UserInstallation={(self.folder / "profile").as_uri()}', '--headless',
                        '--convert-to', flat_ending, '--outdir', self.out, *paths], check=True, capture_output=True)
        for path in paths:
            with self.subTest(path.name):
                written = read(path)
                shown = ' '.join(ElementTree.parse(path.with_suffix('.' + flat_ending)).find(BODY).itertext())
                self.assertTrue(written)
                self.assertEqual({word for word in written if word not in shown}, set())
                self.assertNotRegex(shown, r'#(REF!|NAME\?|VALUE!|DIV/0!)|Err:\d')

    def test_word_documents(self):
        self.check('.docx', 'fodt', read_document)

    def test_no_word_or_amount_breaks_in_a_table(self):
        office = self.folder / 'fund'
        office.mkdir()
        (office / 'budget.csv').write_text('Expenditure,Budget 2025-26\nCommunications,1250500\nStaffing,2140000\n')
        (office / 'ledger.csv').write_text('Date,Paid to or from,Category,Money in,Money out\n' + ''.join(
            f'14/{month}/2025,Council,Contribution,1150500.00,\n15/{month}/2025,Payroll,Staffing,,1050500.00\n'
            f'16/{month}/2025,Printers,Communications,,50500.00\n' for month in ('07', '10')))
        path = self.out / 'paper.docx'
        self.expect(0, 'report', str(office), '--period', '2025-26 Q3', '--output', str(path))
        subprocess.run(['soffice', f'-env:UserInstallation={(self.folder / "profile").as_uri()}', '--headless',
                        '--convert-to', 'pdf', '--outdir', self.out, path], check=True, capture_output=True)
        shown = subprocess.run(['pdftotext', '-raw', path.with_suffix('.pdf'), '-'], check=True, capture_output=True,
                               encoding='utf-8').stdout.split()
        written = ' '.join(docx.Document(path).element.body.xpath('.//w:tc//w:t/text()')).split()
        self.assertIn('£2,202,000.00', written)
        self.assertEqual([word for word in written if shown.count(word) < written.count(word)], [])

    def test_workbooks(self):
        self.check('.xlsx', 'fods', read_workbook)


if __name__ == '__main__':
    unittest.main()
