# SPDX-License-Identifier: LGPL-2.1-or-later
words_sources = files(
  'safeguard-pattern-filter.c',
  'safeguard-pattern.c',
  'safeguard-readings.c',
  'safeguard-shared-reasons.c',
  'safeguard-words-age.c',
  'safeguard-words-dispute.c',
  'safeguard-words-enquiry.c',
  'safeguard-words-find.c',
  'safeguard-words-neutral.c',
  'safeguard-words-news.c',
  'safeguard-words-other-child.c',
  'safeguard-words-points.c',
  'safeguard-words-prose.c',
  'safeguard-words-quote.c',
  'safeguard-words-recognised.c',
  'safeguard-words-replies.c',
  'safeguard-words-roles.c',
  'safeguard-words-routine.c',
  'safeguard-words-signs.c',
  'safeguard-words-text.c',
  'safeguard-words-traits.c',
  'safeguard-words-triage.c',
  'safeguard-words.c',
)
lexicon_script = files('lexicon.py')
lexicon_folder = meson.current_source_dir() / 'lists'
lexicon_lists = files(
  'lists/classes.txt',
  'lists/codes.txt',
  'lists/facts.txt',
  'lists/frames.txt',
  'lists/incidents.txt',
  'lists/not-slips.txt',
  'lists/people.txt',
  'lists/phrases.txt',
  'lists/points.txt',
  'lists/spelling.txt',
  'lists/topics.txt',
)
safeguard_sources += words_sources
safeguard_generated += custom_target('lexicon',
  output: 'safeguard-lexicon.c',
  command: [python, lexicon_script, lexicon_folder, '@OUTPUT@'],
  depend_files: lexicon_lists,
)
