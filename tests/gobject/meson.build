# SPDX-License-Identifier: LGPL-2.1-or-later
test('gobject-result-summary',
  executable('test-result-summary', 'test-result-summary.c', dependencies: safeguard_dep),
  suite: ['unit', 'gobject'], protocol: 'tap', timeout: 120)
test('gobject-version-macros', python,
  args: [files('test_version_macros.py'), meson.project_source_root(), meson.project_build_root(), meson.project_version(),
    cc.cmd_array()],
  suite: ['gobject', 'extended'], timeout: 120)

if get_option('introspection')
  test('gobject-properties', python, args: files('test_properties.py'), depends: safeguard_gir,
    env: python_debug_env, suite: ['python', 'gobject'], timeout: 120)

  # Only ./run test-all installs GTK and Xvfb.
  xvfb_run = find_program('xvfb-run', required: false)
  if xvfb_run.found() and run_command(python, '-c', 'import gi; gi.require_version("Gtk", "4.0")',
      check: false).returncode() == 0
    gtk_env = python_env
    gtk_env.set('G_DEBUG', 'fatal-criticals')
    gtk_env.set('GDK_BACKEND', 'x11')
    gtk_env.set('GSK_RENDERER', 'cairo')
    gtk_env.set('GTK_A11Y', 'none')
    test('gobject-gtk', xvfb_run, args: ['--auto-servernum', python.full_path(), files('test_gtk.py')],
      depends: safeguard_gir, env: gtk_env, suite: ['gobject', 'examples', 'extended'], timeout: 180)
  endif
endif
