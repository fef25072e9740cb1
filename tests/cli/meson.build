# SPDX-License-Identifier: LGPL-2.1-or-later
# The command, run as a person runs it, with any warning of GLib fatal.
cli_env = environment({
  'SAFEGUARD': safeguard_cli.full_path(),
  'G_DEBUG': 'gc-friendly,fatal-warnings,fatal-criticals',
  'PYTHONDONTWRITEBYTECODE': '1',
  'SAFEGUARD_DELAYED': ' '.join(delayed_libraries),
  'SAFEGUARD_SOURCE_ROOT': meson.project_source_root(),
} + no_installed_packs)
# These ask hundreds of questions, each of a process of its own.
many_questions = ['as_printed', 'overlays', 'documents', 'conformance', 'news', 'policies', 'screens', 'who']
foreach name : ['answers', 'areas_held', 'as_printed', 'assurance', 'authors', 'beside', 'check', 'circumstances', 'confirming_notes', 'conformance', 'contact', 'danger', 'dates', 'delayed', 'diary', 'documents', 'extracts', 'first_days', 'fund', 'fund_files', 'gaps', 'governance', 'installed', 'journey', 'journey_notes',
  'lapsed', 'news', 'overlays', 'owed', 'partnerships', 'pinned', 'planner', 'policies', 'proceedings', 'questions', 'reading', 'refusals', 'safe_advice', 'said_in_packs', 'screens', 'serve', 'short_packs', 'shown', 'signed', 'to_check', 'tonight', 'usage', 'what_was_done', 'who', 'written']
  test('cli-' + name, python,
    args: [files('test_' + name + '.py')],
    depends: safeguard_cli,
    env: cli_env,
    suite: many_questions.contains(name) ? ['cli', 'many-questions'] : 'cli',
    timeout: 300,
    # The longest begin first, so that none runs alone at the end.
    priority: many_questions.contains(name) ? 10 : 0,
  )
endforeach
