# SPDX-License-Identifier: LGPL-2.1-or-later
# What makes two of the lists anew, after a change of the others or of the notes: first
# `ninja learn-not-slips`, which needs Debian's package wbritish, then `ninja learn-points`.
learned_notes = files(
  'notes/case-contrasts.txt',
  'notes/case-emergencies.txt',
  'notes/case-records.txt',
  'notes/combinations.txt',
  'notes/community.txt',
  'notes/contrasts.txt',
  'notes/health.txt',
  'notes/indicators.txt',
  'notes/long-notes.txt',
  'notes/open-cases.txt',
  'notes/other-fields.txt',
  'notes/primary-schools.txt',
  'notes/reported-speech.txt',
  'notes/secondary-schools.txt',
  'notes/short.txt',
  'notes/visits.txt',
)
points_script = files('points.py')
words_learn = executable('words-learn',
  'learn.c',
  'news.c',
  custom_target('lexicon-of-notes',
    output: 'safeguard-lexicon-of-notes.c',
    command: [python, lexicon_script, lexicon_folder, '@OUTPUT@', learned_notes],
    depend_files: lexicon_lists,
  ),
  objects: safeguard_internal.extract_objects(words_sources),
  include_directories: [root_inc, include_directories('..')],
  dependencies: public_deps + private_deps + [meson.get_compiler('c').find_library('m', required: false)],
  build_by_default: false,
)
run_target('learn-not-slips',
  command: [python, files('not_slips.py'), '/usr/share/dict/british-english', words_learn,
            lexicon_folder / 'not-slips.txt'],
)
learn_inputs = [lexicon_folder, words_learn, learned_notes]
run_target('learn-points', command: [python, points_script, 'write', learn_inputs])
