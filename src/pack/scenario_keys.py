# SPDX-License-Identifier: LGPL-2.1-or-later
"""The schema of scenarios as it is installed: a scenario has its own keys, and those of a request.

Usage: scenario_keys.py SCENARIOS-SCHEMA REQUEST-SCHEMA OUTPUT

They are copied in, not referred to: people put that one file beside their pack, and an editor would look for another
under the `$id`, where there is none.
"""
import json
import pathlib
import re
import sys
from typing import Any

# The library writes the first itself, and a scenario calls the second `day`.
NOT_OF_A_SCENARIO = ('safeguard-request', 'on')


def add_definitions(part: Any, definitions: dict[str, Any], request: Any) -> None:
    """What the part refers to, and that in turn, unless scenarios have their own."""
    for name in re.findall(r'"#/\$defs/([\w-]+)"', json.dumps(part)):
        if name not in definitions:
            definitions[name] = request['$defs'][name]
            add_definitions(definitions[name], definitions, request)


def main(own: str, of_requests: str, output: str) -> None:
    schema, request = (json.loads(pathlib.Path(path).read_text(encoding='utf-8')) for path in (own, of_requests))
    scenario = schema['$defs']['scenario']
    for key, described in request['properties'].items():
        if key not in NOT_OF_A_SCENARIO:
            scenario['properties'].setdefault(key, described)
    scenario['additionalProperties'] = False
    add_definitions(scenario, schema['$defs'], request)
    pathlib.Path(output).write_text(json.dumps(schema, indent=2) + '\n', encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
