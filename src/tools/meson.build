# SPDX-License-Identifier: LGPL-2.1-or-later
# Tools for analysts, business units and pack authors. They use the core, which must not call them.
foreach tool : ['authoring', 'caseload', 'office', 'year', 'report']
  room_folders += 'tools' / tool
  subdir(tool)
endforeach
