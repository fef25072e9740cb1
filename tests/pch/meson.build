# SPDX-License-Identifier: LGPL-2.1-or-later
# Reading the headers is about half of the time that a C test takes to compile. Meson would precompile them again for
# each test, so one library does it, and the tests borrow its result. The tests of private functions define other macros,
# so they need their own.
foreach name, dependency : {'safeguard': safeguard_dep, 'internal': internal_dep}
  owner = static_library(name + '-pch', 'empty.c',
    c_pch: 'header/test-pch.h',
    dependencies: [dependency.partial_dependency(compile_args: true, includes: true), json_dep],
    pic: false,
  )
  # The tests include this empty header. So they wait for the precompiled one, and are compiled again when it changes.
  stamp = custom_target(input: owner, output: name + '-pch-stamp.h', command: ['touch', '@OUTPUT@'])
  folder = 'tests' / 'pch' / fs.name(owner.full_path()) + '.p'
  if cc.get_id() == 'clang'
    arguments = ['-include-pch', folder / 'test-pch.h.pch']
  else
    arguments = ['-I' + folder, '-fpch-preprocess', '-includetest-pch.h']
  endif
  set_variable(name + '_dep', declare_dependency(
    dependencies: [dependency, json_dep.partial_dependency(compile_args: true, includes: true)],
    compile_args: [arguments, '-includetests/pch' / name + '-pch-stamp.h'],
    sources: stamp,
  ))
endforeach
