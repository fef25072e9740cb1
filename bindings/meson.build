# SPDX-License-Identifier: LGPL-2.1-or-later
if get_option('introspection')
  subdir('python')
  if not python_wheel
    subdir('javascript')
  endif
endif
if get_option('vapi')
  subdir('vala')
endif
if host_machine.system() == 'emscripten'
  subdir('javascript/web')
endif
has_http = false
# A program that brings the library along calls it from C.
if not meson.is_subproject()
  subdir('dotnet')
  subdir('http')
  subdir('java')
  subdir('node')
  subdir('sql')
endif
