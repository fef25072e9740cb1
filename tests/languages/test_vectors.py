# SPDX-License-Identifier: LGPL-2.1-or-later
"""The conformance vectors through the door of each language, which answers as plain C does."""
import concurrent.futures
import os
import pathlib
import sys
import tempfile
import unittest

import doors
import records_expected

sys.path.insert(0, str(doors.CONFORMANCE))
from matching import missing  # noqa: E402


def without_column(answer):
    """A place in a text that the asker never saw: an object has no columns."""
    if isinstance(answer, list):
        return [without_column(item) for item in answer]
    if isinstance(answer, dict):
        return {key: without_column(value) for key, value in answer.items() if key != 'column'}
    return answer


class VectorsTest(unittest.TestCase):
    def test_plain_c(self):
        self.assertGreater(len(doors.VECTORS), 200)
        for (name, vector), answer in zip(doors.VECTORS.items(), doors.plain_answers(*doors.PACKS), strict=True):
            with self.subTest(name):
                self.assertIsNone(missing(vector['expect'], answer))

    def test_each_language(self):
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            answered = pool.map(lambda command: doors.ask(*command, *doors.PACKS), doors.DOORS.values())
            for language, answers in zip(doors.DOORS, answered):
                for name, answer, plain in zip(doors.VECTORS, answers, doors.plain_answers(*doors.PACKS), strict=True):
                    with self.subTest(f'{language}: {name}'):
                        self.assertEqual(without_column(answer), without_column(plain))

    def test_record_scripts_as_requests(self):
        requests, expected = records_expected.as_requests()
        for language, command in doors.DOORS.items():
            with self.subTest(language):
                answers = doors.ask(*command, *doors.PACKS, requests=requests)
                self.assertEqual(without_column(answers), without_column(expected))

    def test_with_the_library_alone(self):
        """A server has it by the name with its number, and not what programs are built with."""
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'libsafeguard-1.so.0').symlink_to(os.environ['SAFEGUARD_LIBRARY'])
            for language, command in doors.DOORS.items():
                with self.subTest(language):
                    answer, = doors.ask(*command, requests=doors.REQUESTS[:1], LD_LIBRARY_PATH=folder)
                    self.assertNotIn('error', answer)


if __name__ == '__main__':
    unittest.main()
