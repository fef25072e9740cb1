#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard assess --area leeds - <<'JSON'
{"present": ["neglect"]}
JSON
safeguard due --area leeds 'rapid review' 2026-12-24 --explain
safeguard working-days 2027-01-04 15
