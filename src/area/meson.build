# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-area-change.c',
  'safeguard-area-evaluate.c',
  'safeguard-area-format.c',
  'safeguard-area-record.c',
  'safeguard-area.c',
  'safeguard-checklist-item.c',
  'safeguard-error-danger.c',
  'safeguard-event-draft.c',
  'safeguard-event-error.c',
  'safeguard-fields-schema.c',
  'safeguard-fields-values.c',
  'safeguard-fields.c',
  'safeguard-future-events.c',
  'safeguard-history.c',
  'safeguard-random-id.c',
  'safeguard-record-text.c',
  'safeguard-result-steps.c',
  'safeguard-result-table.c',
  'safeguard-result.c',
  'safeguard-unused-events.c',
)
install_data('safeguard-record.schema.json', install_dir: schemas_folder)
