# SPDX-License-Identifier: LGPL-2.1-or-later
# One folder for each room, then those that look at the whole. A room's tests
# are C programs of GTest, `protocol: 'tap'`.
fatal_env = environment({'G_DEBUG': 'gc-friendly,fatal-warnings', 'MALLOC_CHECK_': '2'})
# What is installed on this machine is nothing to the tests of the command.
no_installed_packs = {'XDG_DATA_HOME': '/nonexistent', 'XDG_DATA_DIRS': '/nonexistent'}
# GTest picks a new seed for each run unless it is given one.
fixed_seed = ['--seed=R02S705ac6709d7519d504072d7204430a0a']
test_inc = include_directories('.')

static_internal_dep = internal_dep
optimised_safeguard_dep = safeguard_dep
if share_internals
  # Otherwise each test of private functions would have its own copy of the library.
  internal_dep = declare_dependency(
    link_with: shared_library('safeguard-for-tests', dependencies: internal_dep, link_args: '-Wl,-Bsymbolic-functions'),
    dependencies: [internal_dep.partial_dependency(compile_args: true, includes: true), public_deps, private_deps],
  )
endif
# Optimising a test's own code takes longer than running it. _FORTIFY_SOURCE needs optimisation.
unoptimised = ['-O0', '-U_FORTIFY_SOURCE']
internal_dep = declare_dependency(dependencies: internal_dep, compile_args: unoptimised)
safeguard_dep = declare_dependency(dependencies: safeguard_dep, compile_args: unoptimised)

subdir('fuzz')
subdir('lint')
if get_option('introspection')
  subdir('python')
  subdir('javascript')
  subdir('typelib')
  subdir('packs')
endif
if get_option('vapi')
  subdir('vala')
endif
subdir('base')
subdir('pack')
subdir('sheet')
subdir('disclosure')
subdir('record')
subdir('calendar')
subdir('condition')
subdir('words')
subdir('ruling')
subdir('procedure')
subdir('thresholds')
subdir('governance')
subdir('reviews')
subdir('escalation')
subdir('funding')
subdir('journey')
subdir('policy')
subdir('search')
subdir('diary')
subdir('door')
subdir('cli')
subdir('documents')
subdir('year')
subdir('report')
subdir('picture')
subdir('examples')
subdir('conformance')
subdir('languages')
subdir('caseload')
if has_http
  subdir('http')
endif
subdir('area')
subdir('kinds')
subdir('histories')
subdir('walk')
subdir('page')
if get_option('benchmarks')
  internal_dep = static_internal_dep
  safeguard_dep = optimised_safeguard_dep
  subdir('bench')
endif
subdir('installed')
subdir('packages')
subdir('run')
