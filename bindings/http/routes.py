# SPDX-License-Identifier: LGPL-2.1-or-later
"""The routes of safeguard-http. generate.py makes the server's table and both descriptions from them."""
from typing import Any, NamedTuple

Json = dict[str, Any]


class Route(NamedTuple):
    path: str
    operation: str
    summary: str
    answer: str  # the name of a schema, or the media types of a file
    request: Json = {}  # the fixed part of the library's request. A GET route has none
    members: str = ''  # all that a body may have, apart from `now`. A star means required
    example: Json = {}
    output: str = ''  # the function http_write_OUTPUT, unless the library's answer is sent unchanged

    def list_members(self) -> dict[str, bool]:
        """Says whether each member is required."""
        return {name.rstrip('*'): name.endswith('*') for name in [*self.members.split(), 'now']}

    def get_key(self, member: str) -> str:
        """The member's name in the library's request, or '' if it is not passed on."""
        now = 'today' if self.request['verb'] == 'diary' else 'now'
        keys = {'area': 'policy', 'record': 'input', 'facts': 'input', 'records': 'inputs', 'table': '', 'now': now}
        return keys.get(member, member)


CHECKLIST_COLUMNS = 'id name section state urgency who due due_at suggested done act subject'.split()
DUE_COLUMNS = ('list record checklist_id name kind holder_name due overdue urgency assumed proposed basis '
               'record_id area record_kind source code count checklist_due suggested').split()
# A required member can be left out if the body has this one.
INSTEAD = {'type': 'events'}

# A record has no listed properties, so that no generated client drops the fields of its events.
RECORD = {'type': 'object', 'description': 'The whole record. Store it, and send it back unchanged.'}
FACT_IDS = {'type': 'array', 'items': {'type': 'string'}}

# These replace or add to the members of safeguard-request.schema.json.
MEMBERS: dict[str, Json] = {
    'area': {'description': 'The council, by its name or id.'},
    'record': RECORD,
    'facts': {'type': 'object', 'description': 'What is known about the child. Any other fact is unknown.',
              'required': ['present'],
              'properties': {'present': {**FACT_IDS, 'description': 'The ids of the facts that are true.'},
                             'absent': {**FACT_IDS, 'description': 'The ids of the facts that are known to be false.'},
                             'age': {'type': 'integer', 'description': "The child's age in years."}}},
    'source': {**RECORD, 'description': 'The record to update from.'},
    'relation': {'description': 'For two concerns: `same-child` or `sibling`.'},
    'records': {'items': RECORD, 'description': 'The records, from any areas.'},
    'events': {'type': 'array', 'items': {'$ref': '#/$defs/event'},
               'description': 'Events to add, oldest first. If one is rejected, none is added.'},
    'rows': {'type': 'array', 'items': {'$ref': '#/$defs/event'},
             'description': "All of the source's current rows for this record, in any order. Each needs an `id`."},
    'now': {'description': "The current date and time. The default is the server's clock."},
    'at': {'description': 'The date and time of the result. The default is now.'},
    'on': {'description': 'The date of the arrangements. The default is today.'},
    'from': {'description': 'The first date of a period.'},
    'owner': {'description': "List only this agency's tasks, such as `police`. The list also has every warning, all "
                             'work to protect a child and any task whose agency is not certain. The summary is still '
                             "about everyone's work."},
    'by': {'description': "Give `team` to get each team's morning list in `teams`. It cannot be given with `owner`, "
                          '`from`, `to` or `icalendar`.'},
    'kind': {'description': 'concern, incident, dispute, meeting, fund, audit, risk, partnership or process.'},
    'type': {'description': 'The type of event, such as `authority-aware`. The route `describe` lists them.'},
    'fields': {'description': "The event's fields. A null is ignored, so use an empty string to remove a field. "
                              'For `load`, your own `x-` members of the record. '
                              'For `update`, `accept` and `recorded-by`. '
                              'For `sync`, those, `live-from`, `not-held` and `held`.'},
    'corrects': {'description': 'The id of the event.'},
    'earlier': {'description': 'The text of an earlier result or calendar file, to find what has changed.'},
    'attribute': {'description': 'Return only this part, such as `levels` or `bodies`.'},
    'query': {'description': 'List the rules that match these words.'},
    'document': {'description': 'The document to make.'},
    'table': {'type': 'string', 'description': 'The id of a table, such as `chronology`. The default is `checklist`.'},
}

INCIDENT: Json = {'safeguard-record': 1, 'kind': 'incident', 'id': 'r-1', 'area': 'leeds', 'events': [
    {'id': 'e1', 'type': 'authority-aware', 'at': '2026-12-21'},
    {'id': 'e2', 'type': 'facts', 'at': '2026-12-21', 'child-seriously-harmed': 'yes', 'in-area': 'yes',
     'abuse-or-neglect-known-or-suspected': 'yes'}]}
REFERRAL = [{'id': 'e1', 'type': 'referral-received', 'at': '2026-12-01'}]
CONCERN: Json = {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', 'events': REFERRAL}
ONE, MANY = {'record': INCIDENT}, {'records': [INCIDENT, CONCERN]}
MISTAKE = {'record': CONCERN, 'corrects': 'e1', 'reason': 'Entered by mistake'}
FACTS = {'id': 'e1', 'type': 'facts', 'at': '2026-12-01'}
REFERRED: Json = {'record': {**CONCERN, 'events': [{**FACTS, 'record-keeper': 'social-worker'}]},
                  'source': {**CONCERN, 'id': 's-1', 'events': [{**FACTS, 'neglect': 'yes'}]}, 'relation': 'same-child'}
CHRONOLOGY = {'record': CONCERN, 'table': 'chronology'}
REVIEW: Json = {**ONE, 'document': {'name': 'rapid-review'}}

OPEN, ADD, DOCUMENT = {'verb': 'record-open'}, {'verb': 'record-add'}, {'verb': 'record-document'}
DIARY = {'verb': 'diary'}
BRIEF: Json = {'verb': 'record-evaluate', 'brief': True}
TABLES: Json = {**BRIEF, 'with-tables': True}

ROUTES = [
    Route('/health', 'getHealth', 'Get the versions of the library and the packs', 'health', output='health'),
    Route('/openapi.json', 'getOpenApi', 'Describe the routes in OpenAPI 3.0', 'description', output='openapi'),
    Route('/swagger.json', 'getSwagger', 'Describe the routes in OpenAPI 2.0', 'description', output='swagger'),
    Route('/v1/records/create', 'createRecord', 'Create a record', 'record-open', OPEN, 'area* kind* id events',
          {'area': 'leeds', 'kind': 'incident', 'id': 'r-1'}),
    Route('/v1/records/load', 'loadRecord', 'Check a stored record, or convert a simple file', 'record-open', OPEN,
          'record* area kind current fields', {**ONE, 'current': True}),
    Route('/v1/records/import', 'importRecord', "Import another system's events", 'record-open',
          {'verb': 'record-import'}, 'area* kind* record* id',
          {'area': 'leeds', 'kind': 'concern', 'record': {'events': REFERRAL}}),
    Route('/v1/records/add', 'addEvent', 'Add one or more events', 'record-add', ADD, 'record* type* fields events',
          {**ONE, 'type': 'notification-sent', 'fields': {'at': '2026-12-22'}}),
    Route('/v1/records/correct', 'correctEvent', 'Correct an event', 'record-add', ADD,
          'record* corrects* reason* fields', {**MISTAKE, 'fields': {'at': '2026-12-02'}}),
    Route('/v1/records/retract', 'retractEvent', 'Retract an event', 'record-add', {**ADD, 'type': 'retracted'},
          'record* corrects* reason* fields', {**MISTAKE, 'fields': {'recorded-by': 'u-17'}}),
    Route('/v1/records/erase', 'eraseEvent', 'Erase an event permanently', 'record-add', {**ADD, 'type': 'erased'},
          'record* corrects* reason* fields', MISTAKE),
    Route('/v1/records/transfer', 'transferRecord', 'Transfer a concern to another council', 'record-open',
          {'verb': 'record-transfer'}, 'record* area* fields overlays',
          {'record': CONCERN, 'area': 'kent', 'fields': {'at': '2026-12-10'}}),
    Route('/v1/records/update', 'updateRecord', 'Update a record from another', 'record-update',
          {'verb': 'record-update'}, 'record* source* relation fields', REFERRED),
    Route('/v1/records/sync', 'syncRecord', "Make a record equal to another system's rows", 'record-update',
          {'verb': 'record-sync'}, 'rows* record area kind id fields',
          {'area': 'leeds', 'kind': 'concern', 'id': 'c-1', 'rows': REFERRAL, 'fields': {'live-from': '2026-12-01'}}),
    Route('/v1/records/describe', 'describeEvents', 'List the events that a record accepts, with their fields',
          'record-describe', {'verb': 'record-describe'}, 'record* type', {**ONE, 'type': 'notification-sent'}),
    Route('/v1/records/evaluate', 'evaluateRecord', 'Get the summary and checklist', 'brief', BRIEF,
          'record* at known earlier with-tables with-next-steps with-next-change', ONE),
    Route('/v1/records/evaluate-full', 'evaluateRecordInFull', 'Get the whole result, with its sources', 'full',
          {'verb': 'record-evaluate'},
          'record* at known explain with-checklist with-tables with-form with-statement with-workbook', ONE),
    Route('/v1/records/rows', 'getRows', "Get a record's table as flat rows", 'rows', TABLES,
          'record* table at known', CHRONOLOGY, 'rows'),
    Route('/v1/records/csv', 'getCsv', "Get a record's table as CSV", 'text/csv', TABLES,
          'record* table at known', CHRONOLOGY, 'csv'),
    Route('/v1/records/documents', 'listDocuments', "List a record's documents", 'record-document', DOCUMENT,
          'record* at', ONE),
    Route('/v1/records/document', 'makeDocument', 'Make a document, in base64', 'record-document', DOCUMENT,
          'record* document* at', REVIEW),
    Route('/v1/records/file', 'downloadDocument', 'Make a document, as a file',
          'application/vnd.openxmlformats-officedocument.wordprocessingml.document text/html', DOCUMENT,
          'record* document* at', REVIEW, 'file'),
    Route('/v1/due', 'listDue', 'List the due dates in many records', 'diary', DIARY,
          'records* at from to owner by icalendar earlier stamp', MANY),
    Route('/v1/due/rows', 'getDueRows', 'List due dates as flat rows', 'due-rows', DIARY,
          'records* at from to owner', MANY, 'due_rows'),
    Route('/v1/due/csv', 'getDueCsv', 'List due dates as CSV', 'text/csv', DIARY,
          'records* at from to owner', MANY, 'due_csv'),
    Route('/v1/level', 'findLevel', 'Find the level of need and the duty, without advice', 'level-answer',
          {'verb': 'level'}, 'area* facts*',
          {'area': 'rutland', 'facts': {'present': ['significant-harm'], 'absent': ['immediate-danger'], 'age': 7}}),
    Route('/v1/arrangements', 'getArrangements', "Read an area's arrangements", 'arrangements',
          {'verb': 'arrangements'}, 'area* on attribute whole body act matter query',
          {'area': 'leeds', 'attribute': 'levels'}),
]
