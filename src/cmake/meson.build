# SPDX-License-Identifier: LGPL-2.1-or-later
# The files for CMake's find_package(). Meson's own module for this would need CMake to be installed.
is_static = get_option('default_library') == 'static'
cmake_modules = []
foreach needed : public_deps + (is_static ? private_deps : [])
  if needed.found() and needed.type_name() == 'pkgconfig'
    cmake_modules += needed.name()
  endif
endforeach
foreach name : ['SafeguardConfig.cmake', 'SafeguardConfigVersion.cmake']
  configure_file(input: name + '.in', output: name,
    configuration: {
      'version': meson.project_version(),
      'major': api_version,
      'kind': is_static ? 'STATIC' : 'SHARED',
      'library': fs.name(libsafeguard.full_path()),
      'libdir': get_option('prefix') / get_option('libdir'),
      'includedir': get_option('prefix') / get_option('includedir') / 'safeguard-' + api_version,
      'modules': ' '.join(cmake_modules),
      # These have no pkg-config file.
      'others': is_static ? 'csv;m' : '',
    },
    install_dir: get_option('libdir') / 'cmake' / 'Safeguard',
    install_tag: 'devel',
  )
endforeach
