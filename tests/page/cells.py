# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the sheets of a workbook as JSON, each cell with its value, type and format: cells.py FILE"""
import json
import sys

import openpyxl

json.dump([[sheet.title, [[[cell.value, cell.data_type, cell.number_format] for cell in row] for row in sheet.rows]]
           for sheet in openpyxl.load_workbook(sys.argv[1])], sys.stdout, default=str)
