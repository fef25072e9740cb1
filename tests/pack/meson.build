# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['digest', 'document', 'editions', 'json']
  test('pack-' + name,
    executable('test-' + name, 'test-' + name + '.c', dependencies: internal_dep),
    suite: ['unit', 'pack'], protocol: 'tap')
endforeach
if meson.can_run_host_binaries()
  test('pack-document-image',
    executable('test-document-image', 'test-document-image.c', pack_resources[1],
      # The resources are hidden in any shared library.
      dependencies: static_internal_dep),
    suite: ['unit', 'pack'], protocol: 'tap')
endif
