# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds the HTML manual, with signposts from its first page and from each class that a subject handle takes.

Usage: signposts.py GIR OUTPUT GI-DOCGEN ARGUMENT...

gi-docgen gets the arguments, and a copy of the GIR in which each of those classes names its equivalent in the Area API.
"""
import pathlib
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree

CORE = '{http://www.gtk.org/introspection/core/1.0}'


def record(kind: str, guide: str) -> str:
    return f'For a case that you keep, use [class@AreaRecord] with [the kind `{kind}`]({guide}.html).'


def request(name: str) -> str:
    return f'It has no kind of record. You can send [`{name}`](reference-requests.html#{name}) to [class@Door].'


ANY_RECORD = 'For a case that you keep, use [class@AreaRecord].'
REPLACEMENTS = {
    'Assurance': request('assurance'),
    'Attendance': 'For meetings that you keep, use [class@Year], with an [class@AreaRecord] for each.',
    'Case': ANY_RECORD,
    'Check': request('check'),
    'Chronology': ANY_RECORD,
    'Concern': record('concern', 'thresholds'),
    'DecisionLog': 'Use [class@AreaRecord] to record decisions, and [method@Arrangements.may] to ask who may decide.',
    'Dispute': record('dispute', 'escalation'),
    'Form': 'For a record, use the schema of each [class@NextStep].',
    'FormQuestion': 'For a record, use the schema of each [class@NextStep].',
    'Fund': record('fund', 'funding'),
    'Incident': record('incident', 'rapid-reviews'),
    'InformationLog': request('information'),
    'Journey': record('concern', 'cases'),
    'Journeys': record('concern', 'cases'),
    'Meeting': record('meeting', 'governance'),
    'Partnership': record('partnership', 'partnership'),
    'Proceeding': ANY_RECORD,
    'Review': record('incident', 'rapid-reviews'),
    'Risk': record('risk', 'processes'),
    'Vote': record('meeting', 'governance'),
    'Workstream': record('process', 'processes'),
}
# The results that only a subject handle gives.
REPLACEMENTS.update({f'{name}Ruling': REPLACEMENTS[name] for name in (
    'Assurance', 'Attendance', 'Check', 'DecisionLog', 'Journey', 'Partnership', 'Workstream')})
REPLACEMENTS['InformationRuling'] = REPLACEMENTS['InformationLog']
HANDLE_NOTE = ("This class is used with [the handles' older calls](reference-subject-handles.html). In a new program, "
               '[give a handle a list of events](handles.html) instead.')

# Each subject's name, guide, kind of record and handle.
SUBJECTS = [
    ('Thresholds', 'thresholds', 'concern', 'Thresholds'),
    ('Governance', 'governance', 'meeting', 'Governance'),
    ('Rapid reviews', 'rapid-reviews', 'incident', 'Reviews'),
    ('Escalation', 'escalation', 'dispute', 'Escalation'),
    ('The pooled fund', 'funding', 'fund', 'Funding'),
]
AREA_API = {
    'Area': "Open a council's rules",
    'AreaRecord': 'Record what happened',
    'Result': 'Read the answer',
    'Summary': 'Show what to do, who, by when and why',
    'ChecklistItem': 'List every step',
    'NextStep': 'Offer the steps to record next',
}


def add_notes(gir: ElementTree.ElementTree) -> None:
    classes = {element.attrib['name']: element for element in gir.iter(f'{CORE}class')}
    records = {name for name, element in classes.items() if element.get('parent') in ('Record', 'Case', 'Proceeding')}
    if missing := records - {'AreaRecord', *REPLACEMENTS}:
        sys.exit(f'{__file__} gives no replacement for {", ".join(sorted(missing))}')

    def add(name: str, before: str = '', after: str = '') -> None:
        doc = classes[name].findall(f'{CORE}doc')[0]
        doc.text = f'{before}\n\n{doc.text}\n\n{after}'.strip()

    # The list of classes shows each one's first paragraph.
    for name, advice in REPLACEMENTS.items():
        add(name, before=f'**For the subject handles.** {advice}\n\n{HANDLE_NOTE}')
    for _subject, guide, kind, handle in SUBJECTS:
        add(handle, after=f'Make this handle from an [class@Area], and then [ask it or start a record](handles.html) '
                          f'of [the kind `{kind}`]({guide}.html).')


def link(name: str) -> str:
    return f'<a href="class.{name}.html"><code>Safeguard{name}</code></a>'


def write_start() -> str:
    steps = ''.join(f'<li>{purpose}: {link(name)}</li>\n' for name, purpose in AREA_API.items())
    rows = ''.join(f'<tr><td><a href="{guide}.html">{subject}</a></td><td><code>{kind}</code></td>'
                   f'<td>{link(handle)}</td></tr>\n' for subject, guide, kind, handle in SUBJECTS)
    return f'''
<section id="start-here"><h4>Start here: the five handles</h4><div class="docblock">
<p>Open an area, make a subject's handle, and then <a href="handles.html">ask it or start a record</a>.</p>
<table><tr><th>Subject</th><th>Kind of record</th><th>Handle</th></tr>
{rows}</table>
<ol>{steps}</ol>
<p>Follow the tutorial for <a href="c.html">C</a>, <a href="python.html">Python</a> or
<a href="javascript.html">JavaScript</a>, and then read <a href="api.html">The API</a>.</p>
<p>The classes <code>Concern</code>, <code>Incident</code>, <code>Meeting</code>, <code>Dispute</code> and
<code>Fund</code> are what <a href="reference-subject-handles.html">the handles' older calls</a> take.
They cannot be saved.</p>
</div></section>
'''


def add_start(index: pathlib.Path) -> None:
    """gi-docgen has no setting for text on the first page, so this adds it under the title."""
    page = index.read_text('utf-8')
    position = page.index('<div class="meta', page.index('id="main"'))
    index.write_text(page[:position] + write_start() + page[position:], 'utf-8')


def main(gir_path: str, output: str, *command: str) -> None:
    gir = ElementTree.parse(gir_path)
    add_notes(gir)
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder, pathlib.Path(gir_path).name)
        gir.write(copy, 'utf-8')
        subprocess.run([*command, '--output-dir', output, copy], check=True)
    add_start(pathlib.Path(output, 'index.html'))


if __name__ == '__main__':
    main(*sys.argv[1:])
