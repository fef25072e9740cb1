# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-composer.c',
  'safeguard-document-escalation.c',
  'safeguard-document-info.c',
  'safeguard-document-minutes.c',
  'safeguard-documents.c',
)
