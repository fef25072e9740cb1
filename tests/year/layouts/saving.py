# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes sheets as flat OpenDocument XML, and has LibreOffice save them in each format."""
import dataclasses
import datetime
import subprocess
from xml.sax.saxutils import escape, quoteattr

NAMESPACES = ' '.join(f'xmlns:{prefix}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for prefix, name in [
    ('office', 'office'), ('table', 'table'), ('text', 'text'), ('style', 'style'), ('number', 'datastyle'),
    ('fo', 'xsl-fo-compatible'), ('svg', 'svg-compatible')])
DAY, YEAR = '<number:day number:style="long"/>', '<number:year number:style="long"/>'
DATE_FORMATS = {
    'slashes': f'{DAY}<number:text>/</number:text><number:month number:style="long"/>'
               f'<number:text>/</number:text>{YEAR}',
    'short': f'{DAY}<number:text>-</number:text><number:month number:textual="true"/><number:text>-</number:text>'
             '<number:year/>',
}
POUNDS = '<number:number number:decimal-places="2" number:min-integer-digits="1" number:grouping="true"/>'
STRUCK = '<style:text-properties style:text-line-through-style="solid" style:text-line-through-type="single"/>'
LOOKS = {
    'plain': '',
    'bold': '<style:text-properties fo:font-weight="bold"/>',
    'struck': STRUCK,
    'green': '<style:table-cell-properties fo:background-color="#92d050"/>',
    'symbol': '<style:text-properties style:font-name="Wingdings"/>',
}
FILTERS = {'xlsx': 'xlsx', 'ods': 'ods', 'xls': 'xls', 'docx': 'docx',
           # UTF-8, cells as they are shown, and one file for each sheet
           'csv': 'csv:Text - txt - csv (StarCalc):44,34,76,1,,0,false,true,true,false,false,-1'}
COVERED = object()


class Pounds(int):
    pass


@dataclasses.dataclass
class Cell:
    value: object
    look: str = 'plain'
    rows: int = 1
    columns: int = 1


def as_cell(value):
    return value if isinstance(value, Cell) else Cell(value)


def write_cell(cell, date_format, in_text):
    if cell is COVERED:
        return '<table:covered-table-cell/>'
    cell = as_cell(cell)
    value, number_format, typed = cell.value, 'general', ''
    if isinstance(value, datetime.date):
        number_format, typed = date_format, f'office:value-type="date" office:date-value="{value}"'
        value = f'{value:%d/%m/%Y}'
    elif isinstance(value, int):
        number_format = 'pounds' if isinstance(value, Pounds) else 'general'
        typed = f'office:value-type="float" office:value="{value}"'
    lines = [] if value in (None, '') else escape(str(value)).split('\n')
    style = ' text:style-name="struck"' if in_text and cell.look == 'struck' else ''
    return (f'<table:table-cell table:style-name="{cell.look}-{number_format}" {"" if in_text else typed} '
            f'table:number-rows-spanned="{cell.rows}" table:number-columns-spanned="{cell.columns}">'
            + ''.join(f'<text:p{style}>{line}</text:p>' for line in lines) + '</table:table-cell>')


def write_table(sheet, in_text=False):
    width = max(map(len, sheet.rows))
    rows = ''.join('<table:table-row>' + ''.join(write_cell(cell, sheet.date_format, in_text)
                                                 for cell in row + [None] * (width - len(row)))
                   + '</table:table-row>' for row in sheet.rows)
    style = ' table:style-name="hidden"' if sheet.is_hidden else ''
    return (f'<table:table table:name={quoteattr(sheet.name)}{style}><table:table-column table:style-name="wide" '
            f'table:number-columns-repeated="{width}"/>{rows}</table:table>')


def write_document(path, kind, body):
    british = 'number:language="en" number:country="GB"'
    styles = ''.join(f'<number:date-style style:name="{name}" {british}>{parts}</number:date-style>'
                     for name, parts in DATE_FORMATS.items())
    styles += (f'<number:number-style style:name="pounds" {british}><number:text>£</number:text>{POUNDS}'
               '</number:number-style>')
    for look, properties in LOOKS.items():
        for name in ['general', 'pounds', *DATE_FORMATS]:
            data = '' if name == 'general' else f' style:data-style-name="{name}"'
            styles += (f'<style:style style:name="{look}-{name}" style:family="table-cell"{data}>{properties}'
                       '</style:style>')
    path.write_text(
        f'<?xml version="1.0" encoding="UTF-8"?><office:document {NAMESPACES} office:version="1.2" '
        f'office:mimetype="application/vnd.oasis.opendocument.{kind}"><office:font-face-decls><style:font-face '
        'style:name="Wingdings" svg:font-family="Wingdings" style:font-charset="x-symbol"/></office:font-face-decls>'
        f'<office:automatic-styles>{styles}<style:style style:name="struck" style:family="paragraph">{STRUCK}'
        '</style:style><style:style style:name="hidden" style:family="table"><style:table-properties '
        'table:display="false"/></style:style><style:style style:name="wide" style:family="table-column">'
        '<style:table-column-properties style:column-width="4cm"/></style:style></office:automatic-styles>'
        f'<office:body><office:{kind}>{body}</office:{kind}></office:body></office:document>', encoding='utf-8')
    return path


def write_workbook(stem, sheets):
    return write_document(stem.with_suffix('.fods'), 'spreadsheet', ''.join(map(write_table, sheets)))


def write_minutes(stem, sheet):
    return write_document(stem.with_suffix('.fodt'), 'text', (
        '<text:p>Minutes of the Executive</text:p><text:p>The minutes of the last meeting were agreed.</text:p>'
        f'<text:p>Action log</text:p>{write_table(sheet, True)}<text:p>The meeting closed at noon.</text:p>'))


def convert(paths, ending, folder):
    if paths:
        subprocess.run(['soffice', f'-env:UserInstallation={(folder / "profile").as_uri()}', '--headless',
                        '--convert-to', FILTERS[ending], '--outdir', folder, *paths],
                       check=True, capture_output=True)
