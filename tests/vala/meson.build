# SPDX-License-Identifier: LGPL-2.1-or-later
# valac compiles the program by itself, because the C that it writes does not pass this project's warnings.
vala_program = custom_target('vala-area',
  input: 'test-area.vala',
  output: 'test-area',
  command: [
    find_program('valac'), '--quiet', '--pkg=gio-2.0', '--Xcc=-w', '--Xcc=' + libsafeguard.full_path(),
    '--Xcc=-I' + meson.project_source_root() / 'include', '--Xcc=-I' + meson.project_build_root() / 'include',
    '--directory=@OUTDIR@', '--output=test-area', safeguard_vapi_file, '@INPUT@',
  ],
  depends: libsafeguard,
  build_by_default: true,
)
test('vala-area', find_program('env'), args: vala_program, env: {'LD_LIBRARY_PATH': typelib_folder}, suite: 'extended')
