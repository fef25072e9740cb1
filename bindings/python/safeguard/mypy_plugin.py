# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes mypy check the fields given to `AreaRecord.add()`. Turn it on with `plugins = safeguard.mypy_plugin`.

If your overlays add fields or facts, use `safeguard.mypy_plugin:with_overlays`. It checks values but not names.

Overloads cannot do this, because one that accepts any string for an overlay's event also accepts every mistake.
Keep the rules the same as in TypeScript's events.d.ts.
"""
from typing import Callable, Dict, Iterator, Optional, Set, Tuple

from mypy import errorcodes, nodes, types
from mypy.plugin import MethodContext, Plugin

from ._event_types import COMMON, EVENTS, SPELLINGS

_METHODS = ('safeguard._area.AreaRecord.add', 'gi.repository.Safeguard.AreaRecord.add')
_FIELDS = {event: {name: wanted for wanted, names in (*COMMON.items(), *fields.items()) for name in names.split()}
           for events, fields in EVENTS for event in events.split()}
_DESCRIPTIONS = {'date': 'a date', 'integer': 'a whole number', 'list': 'a list', 'text': 'text'}


def _to_id(name: str) -> str:
    return name.strip().lower().replace('_', '-').replace(' ', '-')


def _read_literal(given: types.Type) -> object:
    given = types.get_proper_type(given)
    literal = given.last_known_value if isinstance(given, types.Instance) else given
    return literal.value if isinstance(literal, types.LiteralType) else None


def _text_fits(wanted: str, text: str) -> bool:
    if '|' in wanted:
        return text in wanted.split('|') or text in SPELLINGS[wanted].split()
    return wanted != 'integer' or text == 'unknown' or any(map(str.isdigit, text))


def _fits(wanted: str, value: nodes.Expression, given: types.Type) -> bool:
    """Returns False only for a value that is known to be wrong."""
    literal = _read_literal(given)
    given = types.get_proper_type(given)
    if isinstance(given, types.LiteralType):
        given = given.fallback
    if wanted == 'any' or literal == '' or not isinstance(given, types.Instance):
        return True
    is_a = given.type.has_base
    if is_a('builtins.bool'):
        return wanted.startswith('yes|')
    if is_a('datetime.date'):
        return wanted in ('date', 'text')
    if is_a('builtins.list') or is_a('builtins.set'):
        return wanted == 'list'
    if wanted == 'date':
        return not (is_a('builtins.int') or is_a('builtins.float'))
    if wanted == 'integer' and isinstance(value, nodes.FloatExpr):
        return value.value.is_integer()
    return literal is None or _text_fits(wanted, _to_id(str(literal)))


def _shorten(name: str) -> Set[str]:
    return {name[:i] + name[i + 1:] for i in range(len(name) + 1)}


def _find_intended(name: str, fields: Dict[str, str]) -> Optional[str]:
    """One letter is missing, extra, wrong or moved. Numbered names are often that close on purpose."""
    if any(map(str.isdigit, name)):
        return None
    return next((known for known in fields if len(known) >= 5 and _shorten(known) & _shorten(name)), None)


def _list_fields(call: MethodContext) -> Iterator[Tuple[str, nodes.Expression, types.Type]]:
    for mapping in call.args[1]:
        for key, value in mapping.items if isinstance(mapping, nodes.DictExpr) else ():
            if isinstance(key, nodes.StrExpr):
                # mypy 1.0 has no public way to get the type of an expression.
                yield key.value, value, getattr(call.api, 'expr_checker').accept(value)
    for name, value, given in zip(call.arg_names[2], call.args[2], call.arg_types[2]):
        if name is not None:
            yield name.rstrip('_'), value, given


def _check_add(call: MethodContext, checks_names: bool) -> types.Type:
    event = _read_literal(call.arg_types[0][0]) if call.arg_types[0] else None
    fields = _FIELDS.get(str(event))
    if fields is None:
        return call.default_return_type
    for written, value, given in _list_fields(call):
        name = _to_id(written)
        if name in fields:
            if not _fits(fields[name], value, given):
                wanted = _DESCRIPTIONS.get(fields[name]) or 'one of: ' + fields[name].replace('|', ', ')
                call.api.fail(f'Field "{written}" of event "{event}" must be {wanted}', value, code=errorcodes.ARG_TYPE)
        elif checks_names and not name.startswith('x-'):
            intended = _find_intended(name, fields)
            if intended or '*' not in fields:
                hint = f'. Did you mean "{intended}"?' if intended else ''
                call.api.fail(f'Event "{event}" has no field "{written}"{hint}', value, code=errorcodes.CALL_ARG)
    return call.default_return_type


class _EventPlugin(Plugin):
    checks_names = True

    def get_method_hook(self, fullname: str) -> Optional[Callable[[MethodContext], types.Type]]:
        return (lambda call: _check_add(call, self.checks_names)) if fullname in _METHODS else None


class _OverlayPlugin(_EventPlugin):
    checks_names = False


def plugin(version: str) -> type:
    return _EventPlugin


def with_overlays(version: str) -> type:
    return _OverlayPlugin
