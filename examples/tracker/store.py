# SPDX-License-Identifier: LGPL-2.1-or-later
"""The database that the tracker and its jobs share."""
import os
import sqlite3

from safeguard import AreaRecord

KINDS = {'concern': 'Concern', 'incident': 'Rapid review', 'dispute': 'Escalation'}
# Without secure_delete, SQLite leaves erased text in the file's unused pages.
SETUP = '''PRAGMA secure_delete = ON;
CREATE TABLE IF NOT EXISTS records (id TEXT PRIMARY KEY, text TEXT, revision INTEGER);
CREATE TABLE IF NOT EXISTS links (id TEXT, source TEXT, relation TEXT, PRIMARY KEY (id, source));
CREATE TABLE IF NOT EXISTS dismissed (id TEXT, key TEXT);
CREATE TABLE IF NOT EXISTS briefs (id TEXT PRIMARY KEY, brief TEXT, seen INTEGER, rules TEXT, wake REAL)'''


def connect(path: str) -> sqlite3.Connection:
    if not os.path.isfile(path):  # Closing a file that is in use would release another thread's locks on it.
        os.close(os.open(path, os.O_CREAT | os.O_RDWR, 0o600))
    os.chmod(path, 0o600)
    db = sqlite3.connect(os.path.abspath(path))
    db.executescript(SETUP)
    return db


def insert(db: sqlite3.Connection, record: AreaRecord) -> bool:
    """Returns False if the id is in use."""
    with db:
        return db.execute('INSERT OR IGNORE INTO records VALUES (?, ?, ?)',
                          (record.id, record.to_json(), record.revision)).rowcount == 1
