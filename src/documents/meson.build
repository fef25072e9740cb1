# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-composer.c',
  'safeguard-document-audit-request.c',
  'safeguard-document-contribution-request.c',
  'safeguard-document-escalation.c',
  'safeguard-document-fund-statement.c',
  'safeguard-document-info.c',
  'safeguard-document-information-request.c',
  'safeguard-document-minutes.c',
  'safeguard-document-notification.c',
  'safeguard-document-rapid-review.c',
  'safeguard-document-record.c',
  'safeguard-document-referral.c',
  'safeguard-documents.c',
  'safeguard-incident-sections.c',
  'safeguard-pack-documents.c',
)
