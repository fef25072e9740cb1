# SPDX-License-Identifier: LGPL-2.1-or-later
"""Starts safeguard-http on a free loopback port."""
import http.client
import json
import os
import socket
import subprocess
import tempfile

PROGRAM = os.environ['SAFEGUARD_HTTP']
NOW = '2026-12-22T09:00:00Z'
TIMEOUT = 60


def make_record(*events, **members):
    return {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', **members,
            'events': [{'id': f'e{number}', **event} for number, event in enumerate(events, 1)]}


def read_reply(response):
    """Adds `data`, and `json` if that is its type."""
    response.data = response.read()
    if response.data and 'json' in response.headers.get('Content-Type', ''):
        response.json = json.loads(response.data)
    return response


class Server:
    def __init__(self, *options):
        self.errors = tempfile.TemporaryFile('w+')
        self.process = subprocess.Popen([PROGRAM, '--port=0', *options], stdout=subprocess.PIPE, stderr=self.errors,
                                        text=True)
        self.url = self.process.stdout.readline().removeprefix('Listening on ').strip()
        if not self.url:
            self.__exit__()
        self.port = int(self.url.rpartition(':')[2])

    def __enter__(self):
        return self

    def __exit__(self, *_):
        """Sets `log`. A crash or a sanitizer's report fails the test."""
        with self.errors, self.process:
            self.process.terminate()
            try:
                status = self.process.wait(TIMEOUT)
            finally:
                self.process.kill()
            self.errors.seek(0)
            self.log = self.errors.read()
        assert status == 0, f'exit status {status}: {self.log[-4000:]}'

    def connect(self):
        return http.client.HTTPConnection('127.0.0.1', self.port, timeout=TIMEOUT)

    def ask(self, path, body=None, headers=(), method=None, connection=None):
        own = connection or self.connect()
        try:
            own.request(method or ('GET' if body is None else 'POST'), path,
                        json.dumps(body).encode() if isinstance(body, dict) else body,
                        {'Content-Type': 'application/json', **dict(headers)})
            return read_reply(own.getresponse())
        finally:
            if connection is None:
                own.close()

    def send(self, data):
        """Returns the open socket."""
        link = socket.create_connection(('127.0.0.1', self.port), TIMEOUT)
        link.sendall(data)
        return link
