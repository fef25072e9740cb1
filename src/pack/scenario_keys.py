# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the schema of scenarios: a scenario has its own keys, and those of a request.

They are copied in, not referred to: people put that one file beside their pack, and an editor would look for another
under the `$id`, where there is none.
"""
import json
import pathlib
import re
from typing import Any

HERE = pathlib.Path(__file__).parent
SOURCES = (HERE / 'safeguard-scenarios.own.schema.json', HERE.parent / 'door' / 'safeguard-request.schema.json')
# The library writes the first itself, and a scenario calls the second `day`.
NOT_OF_A_SCENARIO = ('safeguard-request', 'on')


def add_definitions(part: Any, definitions: dict[str, Any], request: Any) -> None:
    """What the part refers to, and that in turn, unless scenarios have their own."""
    for name in re.findall(r'"#/\$defs/([\w-]+)"', json.dumps(part)):
        if name not in definitions:
            definitions[name] = request['$defs'][name]
            add_definitions(definitions[name], definitions, request)


def lay_out(part: Any, indent: str = '', depth: int = 4) -> str:
    """A key a line, as in the other schemas."""
    if depth == 0 or not isinstance(part, dict) or (depth == 2 and 'properties' not in part):
        return json.dumps(part)
    lines = (f'{indent}  {json.dumps(key)}: {lay_out(value, indent + "  ", depth - 1)}' for key, value in part.items())
    return '{\n' + ',\n'.join(lines) + f'\n{indent}}}'


def main() -> None:
    schema, request = (json.loads(path.read_text(encoding='utf-8')) for path in SOURCES)
    schema['$comment'] = 'SPDX-License-Identifier: LGPL-2.1-or-later. Made by ./run scenarios-schema.'
    scenario = schema['$defs']['scenario']
    for key, described in request['properties'].items():
        if key not in NOT_OF_A_SCENARIO:
            scenario['properties'].setdefault(key, described)
    scenario['additionalProperties'] = False
    add_definitions(scenario, schema['$defs'], request)
    print(lay_out(schema))


if __name__ == '__main__':
    main()
