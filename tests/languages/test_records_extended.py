# SPDX-License-Identifier: LGPL-2.1-or-later
"""The record scripts, through the Area of .NET and Java."""
import json
import os
import unittest

import records_expected


class RecordsTest(unittest.TestCase):
    maxDiff = None

    def test_each_language(self):
        for language, command in json.loads(os.environ['SAFEGUARD_RECORDS']).items():
            with self.subTest(language):
                self.assertEqual(records_expected.differences(records_expected.run(*command)), [])


if __name__ == '__main__':
    unittest.main()
