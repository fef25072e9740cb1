# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the server's route table and its OpenAPI descriptions.

Usage: generate.py VERSION REQUEST-SCHEMA RESULT-SCHEMA OUT.c OPENAPI.json SWAGGER.json"""
import json
import re
import sys
from pathlib import Path

from routes import CHECKLIST_COLUMNS, DUE_COLUMNS, INSTEAD, MEMBERS, RECORD, ROUTES, Json, Route

JSON, PROBLEM = 'application/json', 'application/problem+json'
TEXT, OPTIONAL_TEXT = {'type': 'string'}, {'type': ['string', 'null']}
# The server never asks for these, because it keeps no records.
HIDDEN = ('kept', 'record_text', 'event_text')
LICENSE = {'name': 'LGPL-2.1-or-later', 'url': 'https://spdx.org/licenses/LGPL-2.1-or-later.html'}
ABOUT = ("Applies England's child safeguarding arrangements to a case. The server stores nothing, so send the whole "
         'record each time. Show `danger` and `summary` before anything else.')


def ref(name: str) -> Json:
    return {'$ref': '#/$defs/' + name}


def object_of(**properties: Json) -> Json:
    return {'type': 'object', 'properties': properties}


def list_of(name: str) -> Json:
    return {'type': 'array', 'items': ref(name)}


def row_of(names: list[str]) -> Json:
    flags = 'overdue', 'assumed', 'proposed', 'later_round', 'suggested', 'stalled'
    types = {'count': 'integer', **dict.fromkeys(flags, 'boolean')}
    return object_of(**{name: {'type': [types.get(name, 'string'), 'null']} for name in names})


def add_row_types(defs: Json) -> None:
    """Types the lists of due dates. Their rows can have further members, which a client must keep."""
    record = 'record record_id area record_kind '
    for name, lists, members in (
            ('due-entry', 'entries undated later', record + 'checklist_id clock name kind holder holder_name limit due '
             'started overdue left urgency later_round assumed proposed basis last checklist_due suggested'),
            ('alarm', 'alarms', record + 'checklist_id code message'),
            ('unreadable-record', 'unreadable', record + 'source code message remedy'),
            ('record-warning', 'warnings', record + 'message stalled'),
            ('open-process', 'matters', record + 'kind stage name holder since'),
            ('not-listed', 'not_listed', 'count overdue message')):
        defs[name] = {**row_of(members.split()), 'additionalProperties': True}
        for key in lists.split():
            defs['diary']['properties'][key]['items'] = ref(name)


def add_event_type(defs: Json) -> None:
    defs['event'] = {
        **object_of(type=TEXT, at={**TEXT, 'description': 'When it happened. The default is now.'},
                    id={**TEXT, 'description': 'Give your own id to make a retry safe.'}, by=TEXT,
                    recorded={**TEXT, 'description': 'When it was entered. Leave this out of a new event.'},
                    **{'recorded-by': TEXT}),
        'description': 'An event. Its other fields depend on its type, and the route `describe` lists them.',
        'required': ['type'], 'additionalProperties': True}
    defs['record-add']['properties']['event'] = ref('event')
    defs['record-open']['properties']['current_events']['items'] = ref('event')


def add_answers(defs: Json) -> None:
    """Adds the schemas of the answers that only the server gives."""
    summary, table = ref('summary'), defs['table']['properties']
    add_row_types(defs)
    add_event_type(defs)
    defs['brief']['properties']['tables'] = list_of('table')
    for name in ('value', 'record_texts'):
        del defs['record-update']['properties'][name]
    for name in ('record-open', 'record-add', 'record-update'):
        defs[name]['properties']['record'] = RECORD
        defs[name]['properties']['danger'] = ref('danger')
    defs.update({
        'health': object_of(status=TEXT, library_version=TEXT, packs_version=TEXT, overlays=list_of('overlay')),
        'overlay': row_of(['id', 'area', 'digest']),
        'due-row': row_of(DUE_COLUMNS),
        'description': {'type': 'object'},
        'full': {**object_of(summary=summary, result={'type': 'object'}), 'additionalProperties': True,
                 'description': 'safeguard-ruling.schema.json describes all the members.'},
        'rows': object_of(summary=summary, columns=table['columns'], rows=table['rows']),
        'due-rows': object_of(summary=summary, incomplete=defs['diary']['properties']['incomplete'],
                              rows=list_of('due-row')),
        'problem': {**object_of(title=TEXT, danger=ref('danger'), status={'type': 'integer'}, code=TEXT, detail=TEXT,
                                field=OPTIONAL_TEXT, remedy=OPTIONAL_TEXT, nearest=OPTIONAL_TEXT,
                                line={'type': 'integer'}, column={'type': 'integer'}),
                    'required': ['title', 'status', 'code', 'detail']}})


def resolve(schema: Json, defs: Json) -> Json:
    """Replaces a reference, or a choice between one schema and null."""
    own = {key: value for key, value in schema.items() if key not in ('$ref', 'anyOf')}
    if '$ref' in schema:
        return {**resolve(defs[schema['$ref'].split('/')[-1]], defs), **own}
    if schema.get('anyOf', [])[1:] == [{'type': 'null'}]:
        return {**resolve(schema['anyOf'][0], defs), **own, 'nullable': True}
    return own


def list_types(schema: Json) -> list[str]:
    names = {str: 'string', int: 'integer', bool: 'boolean', type(None): 'null'}
    values = [schema['const']] if 'const' in schema else schema.get('enum', [])
    types = schema.get('type', sorted({names[type(value)] for value in values}))
    return [types] if isinstance(types, str) else list(types)


class Description:
    """Power Automate needs version 2.0, and neither version has all of JSON Schema."""

    def __init__(self, requests: Json, defs: Json, is_2: bool) -> None:
        self.requests, self.defs, self.is_2 = requests, defs, is_2
        self.schemas: Json = {}

    def add_schema(self, name: str, schema: Json) -> Json:
        title = ''.join(word[0].upper() + word[1:] for word in name.split('-'))
        self.schemas[title] = self.convert(schema)
        return {'$ref': ('#/definitions/' if self.is_2 else '#/components/schemas/') + title}

    def convert(self, schema: Json) -> Json:
        name = schema.get('$ref', '').split('/')[-1]
        if name and self.defs[name].get('type') == 'object':
            return self.add_schema(name, self.defs[name])
        schema = resolve(schema, self.defs)
        types = [one for one in list_types(schema) if one != 'null']
        out: Json = {'type': types[0]} if len(types) == 1 else {}
        if out and ('null' in list_types(schema) or schema.get('nullable')):
            out['x-nullable' if self.is_2 else 'nullable'] = True
        # A generated client would reject a value that a later version adds to an enum.
        values = ', '.join(f'`{value}`' for value in schema.get('enum', []) if value is not None)
        if text := f"{schema.get('description', '')} {values and f'Values: {values}.'}".strip():
            out['description'] = text
        if types == ['array']:
            out['items'] = self.convert(schema.get('items', {}))
        if 'properties' in schema:
            out['properties'] = {key: self.convert(value) for key, value in schema['properties'].items()
                                 if key not in HIDDEN}
        if types == ['object'] and ('properties' not in schema or schema.get('additionalProperties')):
            out['additionalProperties'] = True
        return {**out, **{key: schema[key] for key in ('required', 'example') if schema.get(key)}}

    def describe_member(self, route: Route, name: str) -> Json:
        given = self.requests['properties'][route.get_key(name)] if route.get_key(name) else {}
        schema = {**resolve(given, self.requests['$defs']), **MEMBERS.get(name, {})}
        text = re.sub(r'^For [^:]*: ', '', schema['description'])
        types = list_types(schema)
        return {**schema, 'type': 'string' if 'string' in types else types[0],
                'description': text[0].upper() + text[1:]}

    def describe_body(self, route: Route) -> Json:
        members = route.list_members()
        schema = self.add_schema(route.operation + '-request', {
            **object_of(**{name: self.describe_member(route, name) for name in members}),
            'required': [name for name in members if members[name] and name not in INSTEAD], 'example': route.example})
        if self.is_2:
            return {'parameters': [{'name': 'body', 'in': 'body', 'required': True, 'schema': schema}]}
        return {'requestBody': {'required': True, 'content': {JSON: {'schema': schema, 'example': route.example}}}}

    def describe_response(self, text: str, types: list[str], schema: Json) -> Json:
        return {'description': text,
                **({'schema': schema} if self.is_2 else {'content': {one: {'schema': schema} for one in types}})}

    def describe_route(self, route: Route) -> Json:
        is_file = '/' in route.answer
        types = route.answer.split() if is_file else [JSON]
        answer = self.describe_response(
            'The answer.', types, {**TEXT, 'format': 'binary'} if is_file else self.convert(ref(route.answer)))
        if is_file:
            flag: Json = {'type': 'boolean'}
            answer['headers'] = {'Safeguard-Danger': {'description': 'Whether the advice is to call 999.',
                                                      **(flag if self.is_2 else {'schema': flag})}}
        problem = self.describe_response('The request was rejected.', [PROBLEM], self.convert(ref('problem')))
        operation = {'operationId': route.operation, 'summary': route.summary, 'description': route.summary + '.',
                     'responses': {'200': answer, '400': problem, 'default': problem},
                     **({'produces': types} if self.is_2 else {})}
        if route.request:
            return {'post': {**operation, **self.describe_body(route), 'security': [{'basic': []}, {'token': []}]}}
        return {'get': {**operation, 'security': []}}

    def write(self, version: str) -> str:
        common = {'info': {'title': 'libsafeguard', 'version': version, 'description': ABOUT, 'license': LICENSE},
                  'paths': {route.path: self.describe_route(route) for route in ROUTES}}
        basic = {'description': "Any user name, with the server's token as the password."}
        if self.is_2:
            token = {'type': 'apiKey', 'in': 'header', 'name': 'Authorization',
                     'description': "The word Bearer, a space and the server's token."}
            # Power Automate imports only the first security definition, and its gateway needs Basic.
            return json.dumps({'swagger': '2.0', 'host': 'localhost:8080', 'basePath': '/', 'schemes': ['https'],
                               'consumes': [JSON], **common, 'definitions': self.schemas,
                               'securityDefinitions': {'basic': {'type': 'basic', **basic}, 'token': token}})
        token = {'type': 'http', 'scheme': 'bearer', 'description': 'Needed if the server has a token file.'}
        schemes = {'token': token, 'basic': {'type': 'http', 'scheme': 'basic', **basic}}
        # A relative address keeps the routes under a proxy's path prefix.
        return json.dumps({'openapi': '3.0.3', 'servers': [{'url': '.'}], **common,
                           'components': {'schemas': self.schemas, 'securitySchemes': schemes}})


def quote(text: str) -> str:
    return json.dumps(text) if text else 'NULL'


def write_route(route: Route) -> str:
    output = 'http_write_' + route.output if route.output else 'NULL'
    if not route.request:
        return f'{{{quote(route.path)}, NULL, NULL, {output}}},'
    start = json.dumps({'safeguard-request': 1, **route.request})[:-1]
    members = ''.join(f'{{{quote(name)}, {quote(route.get_key(name))}, {int(required)}, '
                      f'{quote(INSTEAD.get(name, ""))}}}, '
                      for name, required in route.list_members().items())
    return f'{{{quote(route.path)}, {quote(start)}, (const HttpMember[]){{{members}{{0}}}}, {output}}},'


def main(version: str, request_schema: str, result_schema: str, source: str, *descriptions: str) -> None:
    requests, results = (json.loads(Path(path).read_bytes()) for path in (request_schema, result_schema))
    add_answers(results['$defs'])
    lines = ['#include "http-answer.h"', 'const HttpRoute http_routes[] = {', *map(write_route, ROUTES), '{0}};']
    for name, columns in (('checklist', CHECKLIST_COLUMNS), ('due', DUE_COLUMNS)):
        lines.append(f'const char *const http_{name}_columns[] = {{{", ".join(map(quote, columns))}, NULL}};')
    for name, path in zip(('openapi', 'swagger'), descriptions):
        data = Description(requests, results['$defs'], name == 'swagger').write(version).encode()
        Path(path).write_bytes(data)
        lines.append(f'const char http_{name}[] = {{{",".join(map(str, data))},0}};')
    Path(source).write_text('\n'.join(lines) + '\n')


if __name__ == '__main__':
    main(*sys.argv[1:])
