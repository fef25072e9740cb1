# SPDX-License-Identifier: LGPL-2.1-or-later
"""The server's CPU time with 64 connections, as a ratio to the same calls in one thread of this process.

It fails if an answer differs from the library's, or if the server's memory keeps growing.
"""
import concurrent.futures
import contextlib
import ctypes
import json
import os
import pathlib
import statistics
import sys
import time

from server import NOW, Server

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


def main():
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
