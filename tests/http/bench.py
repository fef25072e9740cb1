# SPDX-License-Identifier: LGPL-2.1-or-later
"""The server's CPU time with 64 connections, as a ratio to the same calls in one thread of this process.

It fails if an answer differs from the library's, or if the server's memory keeps growing.
It also times one record behind four long lists, as a ratio to its time on an idle server.
"""
import concurrent.futures
import contextlib
import ctypes
import json
import os
import pathlib
import select
import statistics
import sys
import time

from server import NOW, Server, make_record

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'bindings' / 'http'))
from routes import ROUTES  # noqa: E402

CONNECTIONS, ROUNDS, REPEATS = 64, 10, 25
LIBRARY = ctypes.CDLL(os.environ['SAFEGUARD_LIBRARY'])
LIBRARY.safeguard_plain_answer.restype = ctypes.POINTER(ctypes.c_char)
DOOR = ctypes.c_int64(LIBRARY.safeguard_plain_open(None))


def make_call(route):
    """The path, the body, the same request for the library, and its answer."""
    body = {**route.example, 'now': NOW}
    request = json.dumps({'safeguard-request': 1, 'policy': body['record']['area'], **route.request,
                          **{route.get_key(name): value for name, value in body.items()}}).encode()
    answer = ctypes.string_at(LIBRARY.safeguard_plain_answer(DOOR, request))
    return route.path, json.dumps(body).encode(), request, answer


CALLS = [make_call(route) for route in ROUTES if route.operation in ('addEvent', 'evaluateRecord')] * REPEATS


def count_errors(connection):
    errors = 0
    for path, body, _, answer in CALLS:
        connection.request('POST', path, body, {'Content-Type': 'application/json'})
        reply = connection.getresponse()
        errors += (reply.status, reply.read()) != (200, answer)
    return errors


def time_in_process():
    start = time.thread_time()
    for _, _, request, _ in CALLS * CONNECTIONS:
        LIBRARY.safeguard_plain_free(LIBRARY.safeguard_plain_answer(DOOR, request))
    return time.thread_time() - start


def read_usage(server):
    """User and system CPU time in seconds, and resident memory in MB."""
    fields = pathlib.Path(f'/proc/{server.process.pid}/stat').read_text().rpartition(')')[2].split()
    return ((int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK'),
            int(fields[21]) * os.sysconf('SC_PAGE_SIZE') / 1e6)


def time_record(server, body):
    """The mean, so that one long wait would show."""
    start = time.perf_counter()
    for _ in range(REPEATS):
        assert server.ask('/v1/records/evaluate', body).json['summary']['danger']
    return (time.perf_counter() - start) / REPEATS


def measure_waiting(n_events):
    events = [{'type': 'contact-received', 'at': '2026-12-01'}] * (n_events - 1)
    body = {'now': NOW, 'record': make_record(*events, {'type': 'facts', 'at': NOW, 'immediate-danger': 'yes'})}
    referral = {'type': 'referral-received', 'at': '2026-12-01'}
    batch = json.dumps({'now': NOW, 'records': [make_record(referral, id=f'c-{n}') for n in range(40000)]})
    with Server() as server, contextlib.ExitStack() as stack:
        time_record(server, body)
        idle = time_record(server, body)
        links = [stack.enter_context(contextlib.closing(server.connect())) for _ in range(4)]
        for link in links:
            link.request('POST', '/v1/due/rows', batch, {'Content-Type': 'application/json'})
        busy = time_record(server, body)
        assert len(select.select([link.sock for link in links], [], [], 0)[0]) < 4, 'the lists finished too soon'
    print(f'A record of {n_events} events behind four lists: {busy / idle:.1f} times its idle {idle * 1000:.1f} ms')


def main():
    for n_events in (10, 100, 1000):
        measure_waiting(n_events)
    errors, times, memory = 0, [], []
    with Server('--idle-seconds=600') as server, contextlib.ExitStack() as stack:
        pool = stack.enter_context(concurrent.futures.ThreadPoolExecutor(CONNECTIONS))
        connections = [stack.enter_context(contextlib.closing(server.connect())) for _ in range(CONNECTIONS)]
        for _ in range(ROUNDS):
            before, _ = read_usage(server)
            errors += sum(pool.map(count_errors, connections))
            after, resident = read_usage(server)
            times.append((after - before, time_in_process()))
            memory.append(resident)
    count = len(CALLS) * CONNECTIONS
    ratios = [served / direct for served, direct in times]
    print(f'{ROUNDS * count} requests on {CONNECTIONS} connections, {errors} errors')
    print(f'CPU ratio: median {statistics.median(ratios):.2f}, from {min(ratios):.2f} to {max(ratios):.2f}')
    print('Microseconds per request, over HTTP and in-process:',
          *(round(statistics.median(column) / count * 1e6) for column in zip(*times)))
    print('MB after each round:', *(f'{size:.1f}' for size in memory))
    sys.exit(errors > 0 or memory[-1] > 1.1 * memory[ROUNDS // 2 - 1])


if __name__ == '__main__':
    main()
