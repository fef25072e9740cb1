# SPDX-License-Identifier: LGPL-2.1-or-later
test('report-public', executable('test-public', 'test-public.c', dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'report'], protocol: 'tap')
test('report-check', executable('test-check', 'test-check.c', dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'report'], protocol: 'tap')
test('report-numbers', python, args: files('test_numbers.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-verb', python, args: files('test_verb.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-page', python, args: files('test_page.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-drafts', python, args: files('test_drafts.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
foreach name : ['paper', 'word', 'html', 'percent', 'sentences']
  test('report-' + name, python, args: files('test_' + name + '.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
endforeach
test('report-apart', python, args: files('test_apart.py'), depends: safeguard_cli, env: cli_env, suite: 'report')
test('report-edges', python, args: files('test_edges.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-secrets', python, args: files('test_secrets.py'), depends: safeguard_cli, env: cli_env,
  suite: 'report', timeout: 120)
test('report-private', python, args: files('test_private.py'), depends: safeguard_cli, env: cli_env,
  suite: ['report', 'many-questions', 'extended'], timeout: 120)
test('report-unknown', python, args: files('test_unknown.py'), depends: safeguard_cli, env: cli_env, suite: 'report')
test('report-former-labels', python, args: files('test_former_labels.py'), depends: safeguard_cli, env: cli_env, suite: 'report')
test('report-disputes', python, args: files('test_disputes.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-finance-totals', python, args: files('test_finance_totals.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-ledger-layouts', python, args: files('test_ledger_layouts.py'), depends: safeguard_cli, env: cli_env,
  suite: ['report', 'extended'], timeout: 300)
test('report-true-notes', python, args: files('test_true_notes.py'), depends: safeguard_cli, env: cli_env, suite: 'report')
test('report-board-paper', python, args: files('test_board_paper.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
test('report-withheld', python, args: files('test_withheld.py'), depends: safeguard_cli, env: cli_env, suite: 'report', timeout: 120)
