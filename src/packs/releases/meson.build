# SPDX-License-Identifier: LGPL-2.1-or-later
# The packs of each release, which are unpacked only for whoever asks for them. A web page would load them for nothing.
if host_machine.system() != 'emscripten'
  safeguard_generated += gnome.compile_resources('safeguard-kept', 'safeguard-kept.gresource.xml',
    c_name: 'safeguard_kept',
    extra_args: ['--internal'],
  )
endif
