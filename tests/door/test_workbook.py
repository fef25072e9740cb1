# SPDX-License-Identifier: LGPL-2.1-or-later
"""A workbook through the plain functions: how far it has come is told in bytes of the file, which is packed."""
import ctypes
import io
import json
import os
import unittest
import zipfile

WATCH = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_int64, ctypes.c_int64, ctypes.c_void_p)
MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
N = 20000

PLAIN = ctypes.CDLL(os.environ['SAFEGUARD_LIBRARY'])
PLAIN.safeguard_plain_open.restype = ctypes.c_int64
PLAIN.safeguard_plain_caseload.restype = ctypes.c_void_p
PLAIN.safeguard_plain_caseload.argtypes = [
    ctypes.c_int64, ctypes.c_char_p, ctypes.c_char_p, ctypes.POINTER(ctypes.c_int64), ctypes.c_int32, WATCH,
    ctypes.c_void_p]
PLAIN.safeguard_plain_free.argtypes = [ctypes.c_void_p]


def workbook():
    rows = ''.join(f'<row><c t="str"><v>A-{i}</v></c><c><v>{45054 + i % 28}</v></c></row>' for i in range(N))
    names = '<row><c t="str"><v>Child ID</v></c><c t="str"><v>Date of referral</v></c></row>'
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, 'w', zipfile.ZIP_DEFLATED) as file:
        file.writestr('xl/workbook.xml', f'<workbook {MAIN} xmlns:r="{RELATIONS}"><sheets>'
                                         '<sheet name="List" r:id="a"/></sheets></workbook>')
        file.writestr('xl/_rels/workbook.xml.rels', f'<Relationships><Relationship Id="a" Type="{RELATIONS}/worksheet" '
                                                    'Target="list.xml"/></Relationships>')
        file.writestr('xl/list.xml', f'<worksheet {MAIN}><sheetData>{names}{rows}</sheetData></worksheet>')
    return packed.getvalue()


class WorkbookTest(unittest.TestCase):
    def ask(self, data, part):
        """The answer, and what was told until so large a part was read."""
        told = []

        def watch(read, size, _user):
            told.append((read, size))
            return read >= size * part

        answer = PLAIN.safeguard_plain_caseload(
            PLAIN.safeguard_plain_open(None), b'{"safeguard-request": 1, "verb": "caseload"}', data,
            ctypes.c_int64(len(data)), 1, WATCH(watch), None)
        text = ctypes.string_at(answer)
        PLAIN.safeguard_plain_free(answer)
        return json.loads(text), told

    def test_watched(self):
        data = workbook()
        answer, told = self.ask(data, 2)
        self.assertEqual(answer['children'], N)
        self.assertEqual(told, sorted(told))
        self.assertEqual(told[-1], (len(data), len(data)))
        # It does not come all at once.
        self.assertGreater(len({read for read, _size in told}), 3)

    def test_stopped(self):
        data = workbook()
        answer, told = self.ask(data, 0.5)
        self.assertEqual(answer['error']['code'], 'stopped')
        self.assertLess(told[-1][0], len(data))


if __name__ == '__main__':
    unittest.main()
