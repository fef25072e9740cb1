# SPDX-License-Identifier: LGPL-2.1-or-later
cli_system_sources = files('safeguard-cli-append.c', 'safeguard-cli-system-unix.c')
cli_system_dep = dependency('gio-unix-2.0', required: host_machine.system() != 'windows')
if host_machine.system() == 'windows'
  cli_system_sources = files('safeguard-cli-append-windows.c', 'safeguard-cli-system-windows.c')
endif

# The table of relocations, which every start reads, is then some kilobytes instead of hundreds. An older C library
# would not start such a program.
cli_link_args = []
if cc.get_define('__GLIBC_MINOR__', prefix: '#include <limits.h>').version_compare('>= 36')
  cli_link_args = cc.get_supported_link_arguments('-Wl,-z,pack-relative-relocs')
endif

# The inside of the library is linked in: safeguard-cli-ask.c says why.
safeguard_cli = executable('safeguard',
  cli_system_sources,
  'safeguard-cli-ask.c',
  'safeguard-cli-assess.c',
  'safeguard-cli-assurance.c',
  'safeguard-cli-attendance.c',
  'safeguard-cli-caseload-activity.c',
  'safeguard-cli-caseload-list.c',
  'safeguard-cli-caseload-sheet.c',
  'safeguard-cli-caseload-workbook.c',
  'safeguard-cli-caseload.c',
  'safeguard-cli-cases.c',
  'safeguard-cli-clocks.c',
  'safeguard-cli-command.c',
  'safeguard-cli-day.c',
  'safeguard-cli-deadline.c',
  'safeguard-cli-diary.c',
  'safeguard-cli-due.c',
  'safeguard-cli-governance.c',
  'safeguard-cli-first.c',
  'safeguard-cli-fund-act.c',
  'safeguard-cli-fund-append.c',
  'safeguard-cli-fund-import.c',
  'safeguard-cli-fund-shares.c',
  'safeguard-cli-fund.c',
  'safeguard-cli-held.c',
  'safeguard-cli-incident.c',
  'safeguard-cli-input.c',
  'safeguard-cli-interview.c',
  'safeguard-cli-issue.c',
  'safeguard-cli-journey.c',
  'safeguard-cli-json.c',
  'safeguard-cli-output.c',
  'safeguard-cli-overlays.c',
  'safeguard-cli-note-dispute.c',
  'safeguard-cli-note-journey.c',
  'safeguard-cli-note-parts.c',
  'safeguard-cli-note.c',
  'safeguard-cli-page.c',
  'safeguard-cli-particulars.c',
  'safeguard-cli-partnership.c',
  'safeguard-cli-picture.c',
  'safeguard-cli-policy-check.c',
  'safeguard-cli-policy-compare.c',
  'safeguard-cli-policy-diff.c',
  'safeguard-cli-policy-impact.c',
  'safeguard-cli-policy-list.c',
  'safeguard-cli-policy-new.c',
  'safeguard-cli-policy-show.c',
  'safeguard-cli-policy-sign.c',
  'safeguard-cli-procedures.c',
  'safeguard-cli-proceeding.c',
  'safeguard-cli-report.c',
  'safeguard-cli-rights.c',
  'safeguard-cli-ruling.c',
  'safeguard-cli-serve.c',
  'safeguard-cli-sides.c',
  'safeguard-cli-summary.c',
  'safeguard-cli-who.c',
  'safeguard-cli-working-days.c',
  'safeguard-cli-year-questions.c',
  'safeguard-cli-year-save.c',
  'safeguard-cli-year.c',
  'safeguard-cli.c',
  c_args: ['-DSAFEGUARD_CLI_VERSION="' + meson.project_version() + '"'],
  dependencies: [internal_dep, json_dep, cli_system_dep],
  link_args: cli_link_args,
  install: true,
)
