# SPDX-License-Identifier: LGPL-2.1-or-later
# Reports what is skipped. This comes last, when every folder has declared its tests.
skipped = {}
foreach tool, missing : missing_tools
  # Only ./run test-all installs the other parts.
  is_usual = missing['part'] in ['languages', 'testing']
  # This names the tool in the results, even if tests only skip some of their cases without it.
  test('needs-' + tool, skip, args: tool, suite: ['tools', is_usual ? [] : 'extended'])
  skipped += {tool: ['needs-' + tool] + missing['scripts']}
endforeach
foreach name, tool : undeclared_tests
  test(name, skip, args: tool, suite: 'tools')
  skipped += {tool: skipped.get(tool, []) + name}
endforeach
summary(skipped, list_sep: ' ', section: 'Missing tools, and the tests that are skipped')
