# SPDX-License-Identifier: LGPL-2.1-or-later
if not get_option('introspection')
  error('The .vapi is made from the introspection data: add -Dintrospection=true.')
endif
# Not gnome.generate_vapi(), because a custom target cannot depend on what that returns.
safeguard_vapi_file = custom_target('vapi',
  input: safeguard_gir[0],
  output: 'safeguard-' + api_version + '.vapi',
  command: [
    find_program('vapigen'), '--quiet', '--library=safeguard-' + api_version, '--pkg=gio-2.0', '--directory=@OUTDIR@',
    '@INPUT@',
  ],
  install: true,
  install_dir: get_option('datadir') / 'vala' / 'vapi',
)
install_data('safeguard-' + api_version + '.deps', install_dir: get_option('datadir') / 'vala' / 'vapi')
