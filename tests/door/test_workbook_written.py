# SPDX-License-Identifier: LGPL-2.1-or-later
"""A caseload through the plain functions takes what the command takes, and gives its workbook."""
import base64
import ctypes
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import openpyxl

TEMPORARY = tempfile.TemporaryDirectory()
CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')
OWN = pathlib.Path(TEMPORARY.name, 'own')
OWN.mkdir()
os.environ['TMPDIR'] = str(OWN)

PLAIN = ctypes.CDLL(os.environ['SAFEGUARD_LIBRARY'])
PLAIN.safeguard_plain_open.restype = ctypes.c_int64
PLAIN.safeguard_plain_caseload.restype = ctypes.c_char_p
PLAIN.safeguard_plain_caseload.argtypes = [
    ctypes.c_int64, ctypes.c_char_p, ctypes.c_char_p, ctypes.POINTER(ctypes.c_int64), ctypes.c_int32, ctypes.c_void_p,
    ctypes.c_void_p]
DOOR = PLAIN.safeguard_plain_open(None)


def ask(files, **options):
    request = {'safeguard-request': 1, 'verb': 'caseload', 'files': [file.name for file in files], **options}
    data = [file.read_bytes() for file in files]
    return json.loads(PLAIN.safeguard_plain_caseload(
        DOOR, json.dumps(request).encode(), b''.join(data), (ctypes.c_int64 * len(data))(*map(len, data)), len(data),
        None, None))


def cells(data):
    return {sheet.title: list(sheet.values) for sheet in openpyxl.load_workbook(io.BytesIO(data))}


class WrittenTest(unittest.TestCase):
    def compare(self, files, **options):
        """The sheets, once they and the answer are found to be those of the command."""
        answer = ask(files, workbook=True, rows=0, **options)
        book = pathlib.Path(TEMPORARY.name, 'out.xlsx')
        words = [f'--{name}' if value is True else f'--{name}={value}' for name, value in options.items()]
        told = json.loads(subprocess.check_output(
            [os.environ['SAFEGUARD'], 'caseload', *files, *words, '--json', '--output', book]))
        self.assertEqual({member: answer[member] for member in told}, told)
        self.assertTrue(answer['activity'])
        self.assertEqual(set(answer) - set(told), {'workbook'})
        sheets = cells(base64.b64decode(answer['workbook'], validate=True))
        self.assertEqual(sheets, cells(book.read_bytes()))
        self.assertEqual(list(OWN.iterdir()), [])
        return sheets

    def test_as_the_command(self):
        for options in ({}, {'period': '2023-24 Q3', 'population': 62500}, {'period': '2023-24'},
                        {'period': 'rolling'}, {'year': '2024-01-31', 'rolling': True},
                        {'by': 'PrimaryNeedCode', 'policy': 'stockport'}):
            with self.subTest(options):
                self.assertIn('Overdue and due soon', self.compare([CENSUS], **options))
        self.assertNotIn('workbook', ask([CENSUS]))

    def test_last_year(self):
        earlier = pathlib.Path(TEMPORARY.name, 'earlier.xml')
        text = CENSUS.read_text(encoding='utf-8').replace('<LAchildID>', '<LAchildID>E')
        for year in range(2000, 2025):
            text = text.replace(f'>{year}', f'>{year - 1}')
        earlier.write_text(text.replace('-02-29', '-02-28'), encoding='utf-8')
        for options in ({}, {'period': '2023-24 Q2'}):
            measures = self.compare([CENSUS, earlier], **options)['Measures'][1:]
            self.assertTrue(any(row[5] is not None for row in measures))

    def test_published(self):
        for options in ({}, {'threshold': 3, 'by': 'PrimaryNeedCode'}):
            sheets = self.compare([CENSUS], publish=True, **options)
            self.assertEqual(list(sheets), ['Measures', 'Activity', 'Notes'])
            self.assertIn('*', [row[2] for row in sheets['Measures']])

    def test_several_periods(self):
        periods = ['2023-24', '2023-24 Q4', '2023-12-31 rolling']
        book = pathlib.Path(TEMPORARY.name, 'out.xlsx')
        for publish in (False, True):
            answer = ask([CENSUS], period=periods, publish=publish, workbook=True, rows=0)
            told = json.loads(subprocess.check_output(
                [os.environ['SAFEGUARD'], 'caseload', CENSUS, *(f'--period={one}' for one in periods), '--json',
                 '--output', book, *['--publish'] * publish]))['periods']
            self.assertEqual(answer['periods'], told)
            self.assertEqual(['overdue' in one for one in answer['periods']], [not publish] * 3)
            self.assertEqual(cells(base64.b64decode(answer['workbook'])), cells(book.read_bytes()))
        self.assertEqual(len(ask([CENSUS], period=periods[:1])['periods']), 1)
        self.assertEqual(ask([CENSUS], period=periods * 14)['error']['code'], 'too-large')

    def test_refused(self):
        for path, options in (('threshold', {'threshold': 5}), ('threshold', {'publish': True, 'threshold': 1}),
                              ('measure', {'publish': True, 'measure': 'assessments-in-45-days'}),
                              ('period', {'period': []}), ('period', {'period': '2023-24 Q5'}),
                              ('period[1]', {'period': ['2023-24', 'Q3']}), ('period[0]', {'period': [None]}),
                              ('period', {'period': '2023-24 Q1', 'year': '2023-24'}),
                              ('population', {'population': 0}), ('workbook', {'workbook': 'out.xlsx'}),
                              ('publish', {'publish': []})):
            with self.subTest(options):
                self.assertEqual(ask([CENSUS], **options)['error']['at']['path'], path)


if __name__ == '__main__':
    with TEMPORARY:
        unittest.main()
