# SPDX-License-Identifier: LGPL-2.1-or-later
# The library for a browser. ./run web makes the package of npm with it.
web_functions = ['safeguard_plain_answer', 'safeguard_plain_answer_files', 'safeguard_plain_caseload',
                 'safeguard_plain_close', 'safeguard_plain_free',
                 'safeguard_plain_last_error', 'safeguard_plain_open', 'safeguard_plain_open_pinned',
                 'safeguard_plain_version', 'malloc', 'free']
# What starts GLib runs first if it is linked first: the packs register themselves with it.
glib_start = custom_target('glib-start',
  output: 'glib-init.c.o',
  command: [find_program('ar'), 'x', '--output', '@OUTDIR@', glib_dep.get_variable('libdir') / 'libglib-2.0.a', 'glib-init.c.o'],
)
executable('safeguard-web', 'module.c', glib_start,
  name_suffix: 'mjs',
  link_whole: libsafeguard,
  include_directories: root_inc,
  dependencies: public_deps + private_deps,
  link_args: [
    # From .ci/web/dependencies, in place of the C library's.
    '-lsmall-iconv',
    '-sEXPORT_ES6=1', '-sENVIRONMENT=web,worker', '-sWASM_BIGINT=1',
    '-sALLOW_MEMORY_GROWTH=1', '-sMAXIMUM_MEMORY=4GB', '-sSTACK_SIZE=4MB',
    # GLib calls functions through pointers of other shapes.
    '-sEMULATE_FUNCTION_POINTER_CASTS=1',
    # Data that has been split around its zeros compresses less well.
    '-sBINARYEN_EXTRA_PASSES=-O1,--skip-pass=memory-packing',
    '-sEXPORTED_FUNCTIONS=_' + ',_'.join(web_functions),
    '-sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToNewUTF8,FS,HEAPU8',
  ],
)
