# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the server's route table and its OpenAPI descriptions.

Usage: generate.py VERSION REQUEST-SCHEMA RESULT-SCHEMA OUT.c OPENAPI.json SWAGGER.json"""
import json
import re
import sys
from pathlib import Path

from routes import CHECKLIST_COLUMNS, DUE_COLUMNS, MEMBERS, RECORD, ROUTES, Json, Route

JSON, PROBLEM = 'application/json', 'application/problem+json'
TEXT, OPTIONAL_TEXT = {'type': 'string'}, {'type': ['string', 'null']}
# The server never asks for these, because it keeps no records.
HIDDEN = ('kept', 'record_text', 'event_text')
ABOUT = ("Applies England's child safeguarding arrangements to a case. The server stores nothing, so send the whole "
         'record each time. Show `danger` and `summary` before anything else.')


def ref(name: str) -> Json:
    return {'$ref': '#/$defs/' + name}


def object_of(**properties: Json) -> Json:
    return {'type': 'object', 'properties': properties}


def add_answers(defs: Json) -> None:
    """Adds the schemas of the answers that only the server gives."""
    summary, table = ref('summary'), defs['table']['properties']
    due = object_of(**{name: {'type': ['boolean' if name in ('overdue', 'assumed', 'proposed') else 'string', 'null']}
                       for name in DUE_COLUMNS})
    defs['brief']['properties']['tables'] = {'type': 'array', 'items': ref('table')}
    for name in ('record-open', 'record-add'):
        defs[name]['properties']['record'] = RECORD
    defs['record-add']['properties']['danger'] = ref('danger')
    defs.update({
        'health': object_of(status=TEXT, library_version=TEXT, packs_version=TEXT),
        'description': {'type': 'object'},
        'full': {**object_of(summary=summary, result={'type': 'object'}), 'additionalProperties': True,
                 'description': 'safeguard-ruling.schema.json describes all the members.'},
        'rows': object_of(summary=summary, columns=table['columns'], rows=table['rows']),
        'due-rows': object_of(summary=summary, rows={'type': 'array', 'items': due}),
        'problem': {**object_of(title=TEXT, danger=ref('danger'), status={'type': 'integer'}, code=TEXT, detail=TEXT,
                                field=OPTIONAL_TEXT, remedy=OPTIONAL_TEXT, nearest=OPTIONAL_TEXT),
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
            'required': [name for name in members if members[name]], 'example': route.example})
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
                     'responses': {'200': answer, 'default': problem}, **({'produces': types} if self.is_2 else {})}
        if route.request:
            return {'post': {**operation, **self.describe_body(route), 'security': [{'token': []}]}}
        return {'get': operation}

    def write(self, version: str) -> str:
        common = {'info': {'title': 'libsafeguard', 'version': version, 'description': ABOUT},
                  'paths': {route.path: self.describe_route(route) for route in ROUTES}}
        if self.is_2:
            token = {'type': 'apiKey', 'in': 'header', 'name': 'Authorization',
                     'description': "The word Bearer, a space and the server's token."}
            return json.dumps({'swagger': '2.0', 'host': 'localhost:8080', 'basePath': '/', 'schemes': ['https'],
                               'consumes': [JSON], **common, 'definitions': self.schemas,
                               'securityDefinitions': {'token': token}})
        token = {'type': 'http', 'scheme': 'bearer', 'description': 'Needed if the server has a token file.'}
        return json.dumps({'openapi': '3.0.3', 'servers': [{'url': '/'}], **common,
                           'components': {'schemas': self.schemas, 'securitySchemes': {'token': token}}})


def quote(text: str) -> str:
    return json.dumps(text) if text else 'NULL'


def write_route(route: Route) -> str:
    output = 'http_write_' + route.output if route.output else 'NULL'
    if not route.request:
        return f'{{{quote(route.path)}, NULL, NULL, {output}}},'
    start = json.dumps({'safeguard-request': 1, **route.request})[:-1]
    members = ''.join(f'{{{quote(name)}, {quote(route.get_key(name))}, {int(required)}}}, '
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
