# SPDX-License-Identifier: LGPL-2.1-or-later
"""unknown-rows.py SAFEGUARD [RECORDS]: times a first load whose rows have an unknown type, beside one of good rows.

Each record has a referral and a few visits. In the second file, every visit has a type that libsafeguard does not know.
"""
import os
import pathlib
import subprocess
import sys
import tempfile


def measure(n_records, n_visits, kind):
    with tempfile.TemporaryDirectory() as folder:
        rows = pathlib.Path(folder, 'rows.csv')
        rows.write_text('record,id,type,at\n' + ''.join(
            f'c{record},r,referral-received,2026-10-01\n'
            + ''.join(f'c{record},{visit},{kind},2026-10-{visit + 2:02}\n' for visit in range(n_visits))
            for record in range(n_records)))
        process = subprocess.Popen(
            [sys.argv[1], 'sync', rows, f'{folder}/cases', '--area', 'leeds', '--kind', 'concern', '--dry-run',
             '--live-from', '2026-11-09', '--at', '2026-11-09T02:00', '--json'], stdout=subprocess.PIPE)
        n_rejected = process.stdout.read().count(b'"unknown-event"')
        usage = os.wait4(process.pid, 0)[2]
    if n_rejected != (0 if kind == 'child-seen' else n_records * n_visits):
        sys.exit(f'{n_rejected} rows of the type {kind} were rejected')
    return usage.ru_utime + usage.ru_stime


count = int(sys.argv[2]) if len(sys.argv) > 2 else 1000
for visits in 1, 10:
    good, unknown = (measure(count, visits, kind) for kind in ('child-seen', 'HOME_VISIT_STAT'))
    print(f'{count:,} records with {visits} of those rows each: {unknown:.2f} s, which is {unknown / good:.1f} times '
          'as long as with good rows', flush=True)
