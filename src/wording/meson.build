# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files('safeguard-layouts.c', 'safeguard-step-wording.c', 'safeguard-task-outcomes.c',
  'safeguard-wording.c')
