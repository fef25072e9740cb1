# SPDX-License-Identifier: LGPL-2.1-or-later
"""A list leaves out the tasks that are over, to save time. That must change none of its rows."""
import json
import unittest
from datetime import timedelta

import safeguard
from properties import PropertyTest

DOOR = safeguard.Door()


def list_work(case, days_later, **keys):
    at = case.now + timedelta(days_later)
    answer = DOOR.ask('diary', inputs=[json.loads(case.record.to_json())], at=at, today=at, explain=True, **keys)
    return {key: answer[key] for key in answer if key != 'svg'}


class OpenWork(PropertyTest):
    def test_a_list_is_the_same_as_one_that_is_drawn_from_whole_checklists(self):
        n_rows = 0
        for case in self.cases():
            for later in case, case.then('tick; wait 20; child-seen; wait 20; child-seen'):
                for days in 0, 3, 100:
                    listed = list_work(later, days)
                    self.assertEqual(listed, list_work(later, days, svg=True), later)
                    n_rows += len(listed['entries'])
        self.assertGreater(n_rows, len(self.cases()))


if __name__ == '__main__':
    unittest.main()
