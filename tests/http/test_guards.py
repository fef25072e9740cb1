# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""The server's access checks, limits, log and shutdown."""
import base64
import contextlib
import http.client
import json
import os
import pathlib
import select
import socket
import ssl
import subprocess
import tempfile
import time
import unittest
import urllib.request

from server import NOW, PROGRAM, TIMEOUT, Server, read_reply

CREATE, ADD = '/v1/records/create', '/v1/records/add'
BODY = {'area': 'leeds', 'kind': 'concern', 'now': NOW}
TEXT = json.dumps(BODY).encode()
RECORD = {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', 'events': []}
HEAD = b'POST /v1/records/create HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n'
TOKEN = '0123456789abcdef' * 2
LONG_RECORD = {**RECORD, 'events': [{'type': 'child-seen', 'at': '2026-12-01'}] * 1001}


def make_slow_list():
    """A calendar evaluates a record again for each entry that is out of order."""
    events = [{'type': 'referral-received', 'at': f'2026-{11 - n // 28:02}-{28 - n % 28:02}'} for n in range(50)]
    records = [{**RECORD, 'id': f'c-{n}', 'events': events} for n in range(1000)]
    return {'now': NOW, 'icalendar': True, 'records': records}


def receive(link):
    response = http.client.HTTPResponse(link)
    response.begin()
    return read_reply(response)


def is_closed(link):
    try:
        return link.recv(1) == b''
    except ConnectionResetError:
        return True


class GuardsTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / 'token').write_text(TOKEN + '\r\n', encoding='utf-8-sig')
        self.token_option = f'--token-file={self.folder}/token'

    def check(self, reply, status, code):
        self.assertEqual((reply.status, reply.headers['Content-Type']),
                         (status, 'application/problem+json; charset=utf-8'))
        self.assertEqual((reply.json['status'], reply.json['code']), (status, code))

    def test_every_route_under_v1_needs_the_token(self):
        with Server(self.token_option) as server:
            for path in server.ask('/openapi.json').json['paths']:
                if path.startswith('/v1/'):
                    self.check(server.ask(path, BODY), 401, 'unauthorised')
            for wrong in ('', 'Bearer', TOKEN, f'Basic {TOKEN}', f'Bearer {TOKEN[:-1]}', f'Bearer {TOKEN}0',
                          f'Bearer {TOKEN.upper()}'):
                self.check(server.ask(CREATE, BODY, {'Authorization': wrong}), 401, 'unauthorised')
            with contextlib.closing(server.connect()) as link:
                reply = server.ask(CREATE, BODY, {'Authorization': f'bearer {TOKEN}'}, connection=link)
                self.assertEqual((reply.status, server.ask(CREATE, BODY, connection=link).status), (200, 401))
        self.assertNotIn(TOKEN, server.log)

    def test_the_token_as_a_basic_password(self):
        with Server(self.token_option) as server:
            for pair, status in ((f'flow:{TOKEN}', 200), (f':{TOKEN}', 200), (TOKEN, 401), (f'{TOKEN}:', 401),
                                 (f'flow:{TOKEN}\0', 401), ('', 401)):
                reply = server.ask(CREATE, BODY, {'Authorization': 'Basic ' + base64.b64encode(pair.encode()).decode()})
                self.assertEqual(reply.status, status, pair)
            self.assertEqual([one.split()[0] for one in reply.headers.get_all('WWW-Authenticate')], ['Bearer', 'Basic'])

    def test_a_client_that_sends_its_password_only_when_asked(self):
        with Server(self.token_option) as server:
            address = f'http://127.0.0.1:{server.port}'
            passwords = urllib.request.HTTPPasswordMgrWithDefaultRealm()
            passwords.add_password(None, address, 'nightly', TOKEN)
            client = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                                 urllib.request.HTTPBasicAuthHandler(passwords))
            request = urllib.request.Request(address + CREATE, TEXT.ljust(8 << 20),
                                             {'Content-Type': 'application/json'})
            with client.open(request, timeout=TIMEOUT) as reply:
                self.assertEqual(json.load(reply)['kind'], 'concern')
            self.assertEqual(list(server.ask('/swagger.json').json['securityDefinitions']), ['basic', 'token'])

    def test_invalid_json_has_a_position(self):
        with Server() as server:
            for body, position in (('{\n "é": 1,\n}'.encode(), (3, 1)), ('{"é" 1}'.encode(), (1, 6)), (b'{} x', (1, 4)),
                                   (b'{"\xa3" 1}', (1, 6)), (b'{"a": "b', (1, 9)), (b'', (1, 1))):
                problem = server.ask(CREATE, body).json
                self.assertEqual((problem['line'], problem['column']), position, body)

    def test_health_identifies_the_overlays(self):
        digests = set()
        for month in ('04', '05'):
            pack = self.folder / 'own.yaml'
            pack.write_text(f'safeguard-pack: 1\nid: own\noverlays: leeds\nin-force: {{from: 2026-{month}-01}}\n')
            with Server(f'--packs={pack}') as server:
                [overlay] = server.ask('/health').json['overlays']
            self.assertEqual((overlay['id'], overlay['area']), ('own', 'leeds'))
            digests.add(overlay['digest'])
        self.assertEqual(len(digests), 2)

    def test_a_list_stops_at_its_time_limit(self):
        def send_slowly():
            yield b' '
            time.sleep(1.5)
            yield json.dumps({'records': [RECORD]}).encode()
        with Server('--batch-seconds=1') as server:
            self.check(server.ask('/v1/due', send_slowly()), 503, 'stopped')

    def test_lists_delay_no_record_and_stop_when_their_clients_go(self):
        events = [{'type': 'referral-received', 'at': '2026-12-01'}]
        body = json.dumps({'now': NOW, 'records': [{**RECORD, 'id': f'c-{n}', 'events': events} for n in range(9000)]})
        with Server() as server, contextlib.ExitStack() as stack:
            links = [stack.enter_context(contextlib.closing(server.connect())) for _ in range(5)]
            for link in links:
                link.request('POST', '/v1/due', body, {'Content-Type': 'application/json'})
            self.assertEqual(server.ask('/v1/records/evaluate', {'record': {**RECORD, 'x-a': 'a' * 9000}}).status, 200)
            self.assertEqual(select.select([link.sock for link in links], [], [], 0)[0], [])
        self.assertIn('/v1/due 503', server.log)
        self.assertNotIn('/v1/due 200', server.log)

    def test_every_request_obeys_the_time_limit_while_it_waits(self):
        with Server('--batch-seconds=1') as server, contextlib.ExitStack() as stack:
            bodies = [('/v1/due', make_slow_list())] * 5 + [('/v1/due/rows', {'records': [RECORD]}),
                                                            ('/v1/records/evaluate', {'record': LONG_RECORD})]
            links = [stack.enter_context(contextlib.closing(server.connect())) for _ in bodies]
            for link, (path, body) in zip(links, bodies):
                link.request('POST', path, json.dumps(body), {'Content-Type': 'application/json'})
            for link in links[:5]:
                self.check(read_reply(link.getresponse()), 503, 'stopped')
            # Each may get a worker just before its own time is up.
            self.assertLessEqual({link.getresponse().status for link in links[5:]}, {200, 503})

    def test_one_record_stops_when_its_client_goes(self):
        with Server() as server, contextlib.ExitStack() as stack:
            for path, body in [('/v1/due', make_slow_list())] * 4 + [('/v1/records/evaluate', {'record': LONG_RECORD})]:
                link = stack.enter_context(contextlib.closing(server.connect()))
                link.request('POST', path, json.dumps(body), {'Content-Type': 'application/json'})
                time.sleep(0.3)
            link.close()
            time.sleep(1)
            stack.close()
            self.assertEqual(server.ask('/v1/due', {'records': [RECORD]}).status, 200)
        self.assertIn('/v1/records/evaluate 503', server.log)
        self.assertEqual(server.log.count('/v1/due 200'), 1)

    def send_and_half_close(self, server, version, n_records):
        """The list takes long enough for the server to see that the client has finished sending."""
        slow = make_slow_list()
        body = json.dumps({**slow, 'records': slow['records'][:n_records]}).encode()
        link = self.enterContext(socket.create_connection(('127.0.0.1', server.port), TIMEOUT))
        link.sendall(HEAD.replace(b'records/create HTTP/1.1', b'due HTTP/' + version)
                     + b'Content-Length: %d\r\n\r\n' % len(body) + body)
        link.shutdown(socket.SHUT_WR)
        return receive(link)

    def test_a_client_that_has_only_finished_sending_gets_its_answer(self):
        with Server() as server:
            reply = self.send_and_half_close(server, b'1.1', 100)
            self.assertEqual((reply.status, reply.json['incomplete']), (200, False))

    def test_an_old_client_that_closes_its_side_is_told_the_true_cause(self):
        with Server() as server:
            reply = self.send_and_half_close(server, b'1.0', 1000)
            self.check(reply, 503, 'stopped')
            self.assertIn('closed its side', reply.json['detail'])

    def test_long_records_delay_no_new_report(self):
        cycle = [{'type': 'facts', 'neglect': 'yes'}, {'type': 'referral-received'}, {'type': 'case-closed'}]
        events = [{**event, 'at': f'{2018 + n // 48}-{1 + n // 4 % 12:02}-{1 + n % 4 * 7:02}'}
                  for n in range(400) for event in cycle]
        body = json.dumps({'now': NOW, 'record': {**RECORD, 'events': events}, 'with-next-change': True})
        with Server() as server, contextlib.ExitStack() as stack:
            # More than the server has workers for other requests.
            links = [stack.enter_context(contextlib.closing(server.connect()))
                     for _ in range(min(2 * os.cpu_count() + 2, 24))]
            for link in links:
                link.request('POST', '/v1/records/evaluate', body, {'Content-Type': 'application/json'})
            reply = server.ask(CREATE, {**BODY, 'events': [{'type': 'facts', 'immediate-danger': True}]})
            self.assertTrue(reply.json['summary']['danger'])
            self.assertLess(len(select.select([link.sock for link in links], [], [], 0)[0]), len(links) // 2)
            self.assertEqual({link.getresponse().status for link in links}, {200})

    def test_the_host(self):
        with Server() as server:
            self.assertEqual(server.url, f'http://127.0.0.1:{server.port}')
            for host in ('cases.example', 'localhost.example', '127.0.0.1.example', 'localhost:80@a.example', '[', ''):
                self.check(server.ask(CREATE, BODY, {'Host': host}), 421, 'wrong-host')
            for host in ('localhost', f'LOCALHOST:{server.port}'):
                self.assertEqual(server.ask('/health', None, {'Host': host}).status, 200)
        with Server('--behind-tls-proxy', self.token_option) as server:
            self.check(server.ask(CREATE, BODY, {'Host': 'cases.example'}), 401, 'unauthorised')

    def test_unsafe_options(self):
        (self.folder / 'short').write_text(TOKEN[:-1])
        public = '--address=0.0.0.0'
        # If the options are accepted, the missing pack stops it with status 1 before it listens.
        for status, *options in ((2, public), (2, '--address=::'), (2, public, self.token_option),
                                 (2, public, '--behind-tls-proxy'), (2, public, '--certificate=a', '--key=b'),
                                 (2, '--token-file=short'), (2, '--allow-origin=*'),
                                 (1, public, self.token_option, '--behind-tls-proxy')):
            done = subprocess.run([PROGRAM, '--packs=missing.yaml', '--port=0', *options], cwd=self.folder,
                                  capture_output=True, timeout=TIMEOUT, check=False)
            self.assertEqual((done.returncode, done.stdout), (status, b''), (options, done.stderr))

    def test_https(self):
        subprocess.run('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test '
                       '-addext subjectAltName=IP:127.0.0.1 -keyout key -out certificate'.split(),
                       cwd=self.folder, capture_output=True, check=True)
        trust = ssl.create_default_context(cafile=self.folder / 'certificate')
        with Server(f'--certificate={self.folder}/certificate', f'--key={self.folder}/key') as server:
            with contextlib.closing(http.client.HTTPSConnection('127.0.0.1', server.port, context=trust)) as link:
                self.assertEqual(server.ask(CREATE, BODY, connection=link).status, 200)
            with self.assertRaises((ConnectionError, http.client.BadStatusLine)):
                server.ask('/health')

    def test_only_a_named_site_gets_cors_headers(self):
        site = 'https://cases.example'
        for allowed in (None, site):
            with Server(*([f'--allow-origin={site}'] if allowed else [])) as server:
                for method in ('POST', 'OPTIONS'):
                    found = [server.ask(CREATE, BODY, {'Origin': origin}, method).headers['Access-Control-Allow-Origin']
                             for origin in (site, site + '.example', 'null')]
                    self.assertEqual(found, [allowed, None, None])

    def test_oversized_requests(self):
        with Server('--max-body=1000') as server:
            self.assertEqual(server.ask(CREATE, TEXT.ljust(1000)).status, 200)
            self.check(server.ask(CREATE, iter([TEXT.ljust(1000), b' '])), 413, 'too-large')
            for length in (1001, 2 ** 40):
                with server.send(HEAD + b'Content-Length: %d\r\n\r\n' % length) as link:
                    self.check(receive(link), 413, 'too-large')
            with server.send(HEAD + b'X-Long: ' + b'a' * 40000 + b'\r\n\r\n') as link:
                self.assertRegex(link.recv(100), rb'^HTTP/1.1 431')

    def test_encodings(self):
        with Server() as server:
            for name, encoding, label in (('2025–26 (£)', 'cp1252', ''), ('2025–26 (£)', 'utf-16', ''),
                                          ('2025–26 (£)', 'cp1252', '; charset=ISO-8859-1'),
                                          ('Łódź', 'iso-8859-2', '; Charset="ISO-8859-2"'),
                                          ('Łódź', 'utf-8', '; charset=iso-8859-1')):
                body = json.dumps({**BODY, 'id': name}, ensure_ascii=False).encode(encoding)
                reply = server.ask(CREATE, body, {'Content-Type': 'application/json' + label})
                self.assertEqual(json.loads(reply.data)['id'], name)

    def test_malformed_requests(self):
        with Server() as server:
            for body in (b'', b'[]', b'area: leeds', TEXT[:-1], TEXT * 2, TEXT + b'\0', b'{"id": \xff}',
                         b'{"id": "\\', b'{"id":' + b'[' * 100000, json.dumps(BODY).encode('utf-16')[:-1]):
                self.check(server.ask(CREATE, body), 400, 'malformed-text')
            self.check(server.ask(CREATE, b'{"kind": "fund",' + TEXT[1:]), 400, 'duplicate-key')
            self.check(server.ask(CREATE, {}), 400, 'missing-key')
            self.check(server.ask(CREATE, BODY, {'Content-Type': 'text/plain'}), 415, 'wrong-content-type')
            self.check(server.ask(CREATE, BODY, {'Content-Encoding': 'gzip'}), 415, 'wrong-content-encoding')
            self.check(server.ask(CREATE), 405, 'wrong-method')
            self.check(server.ask('/v1/../health'), 404, 'unknown-route')
            for rest in (b'Content-Length: ten\r\n\r\n', b'Transfer-Encoding: chunked\r\n\r\nzz\r\n'):
                with server.send(HEAD + rest) as link:
                    self.assertRegex(link.recv(100), rb'^HTTP/1.1 400')
            self.assertEqual(server.ask(CREATE, b'\xef\xbb\xbf' + TEXT).status, 200)

    def test_unfinished_requests_are_closed(self):
        with Server('--idle-seconds=1') as server:
            start = HEAD + b'Content-Length: 9999\r\n\r\n{'
            server.send(start).close()
            links = [self.enterContext(server.send(data)) for data in (start, b'', HEAD, start)]
            self.assertEqual(server.ask('/health').status, 200)
            # The first is never idle.
            with contextlib.suppress(ConnectionError):
                for _ in range(4 * TIMEOUT):
                    if select.select(links[:1], [], [], 0.25)[0]:
                        break
                    links[0].sendall(b' ')
                else:
                    self.fail('a slow request kept its connection')
            self.assertEqual([is_closed(link) for link in links], [True] * 4)

    def test_too_many_connections(self):
        with Server('--max-connections=1') as server, contextlib.closing(server.connect()) as link:
            self.assertEqual(server.ask('/health', connection=link).status, 200)
            self.check(server.ask(CREATE, BODY), 503, 'busy')
            self.assertEqual(server.ask(CREATE, BODY, connection=link).status, 200)

    def test_a_long_request_blocks_nobody_and_outlasts_sigterm(self):
        events = [{'id': 'e1', 'type': 'facts', 'at': '2026-12-21', 'neglect': 'yes'}]
        body = {'now': NOW, 'records': [{**RECORD, 'id': f'c-{n}', 'events': events} for n in range(3000)]}
        with Server() as server:
            slow, *others = [self.enterContext(contextlib.closing(server.connect())) for _ in range(9)]
            slow.request('POST', '/v1/due', json.dumps(body), {'Content-Type': 'application/json'})
            for link in others * 2:
                self.assertEqual(server.ask('/health', connection=link).status, 200)
            self.assertEqual(select.select([slow.sock], [], [], 0)[0], [])
            server.process.terminate()
            self.assertEqual(read_reply(slow.getresponse()).status, 200)

    def test_a_request_is_finished_after_sigterm(self):
        head = HEAD + b'Expect: 100-continue\r\nContent-Length: %d\r\n\r\n' % len(TEXT)
        with Server() as server, server.send(head) as link:
            self.assertRegex(link.recv(100), rb'^HTTP/1.1 100')
            server.process.terminate()
            time.sleep(0.3)
            link.sendall(TEXT)
            self.assertEqual(receive(link).json['record']['kind'], 'concern')
            self.assertEqual(server.process.wait(TIMEOUT), 0)

    def test_a_request_cannot_name_a_file_or_an_address(self):
        pack, record = self.folder / 'own.yaml', self.folder / 'record.json'
        pack.write_text('safeguard-pack: 1\nid: own\noverlays: leeds\nin-force: {from: 2026-04-01}\n')
        record.write_text(json.dumps(RECORD))
        with Server() as server, socket.create_server(('127.0.0.1', 0)) as listener:
            for name in (str(pack), str(record), f'http://127.0.0.1:{listener.getsockname()[1]}/own.yaml'):
                for member in ('verb', 'packs', 'policy', 'files', 'input-text', 'keep', 'kept'):
                    self.check(server.ask(CREATE, {**BODY, member: name}), 400, 'unknown-key')
                for path, body in ((CREATE, {**BODY, 'area': name}), ('/v1/due', {'records': [name]}),
                                   ('/v1/records/load', {'area': 'leeds', 'record': name}),
                                   ('/v1/records/evaluate', {'record': {**RECORD, 'area': name}})):
                    self.assertIn(server.ask(path, body).status, (400, 422), body)
            self.assertEqual(select.select([listener], [], [], 0)[0], [])

    def test_a_rejected_body_still_reports_danger(self):
        body = {'record': RECORD, 'type': 'facts', 'fields': {'immediate-danger': 'yes'}}
        with Server() as server:
            for wrong in ({**body, 'colour': 1}, {**body, 'record': None}, {**body, 'record': {}},
                          {**body, 'fields': json.dumps(body['fields'], indent=1)[:-1]}, {**body, 'record': 'text'},
                          {**body, 'now': 'soon'}, {**body, 'type': 'party'}, json.dumps(body).encode()[:-1]):
                reply = server.ask(ADD, wrong)
                self.assertEqual((reply.status // 100, reply.json['danger']['fact']), (4, 'immediate-danger'), wrong)
            reply = server.ask(ADD, {**body, 'fields': {'age': 'old'}})
            self.assertEqual((reply.status, reply.json['field'], reply.json.get('danger')), (422, 'age', None))

    def test_the_log_has_only_the_route_status_and_time(self):
        with Server() as server:
            server.ask(ADD + '?private', {'record': RECORD, 'type': 'note', 'fields': {'text': 'private'}})
            server.ask(ADD, {'record': RECORD, 'type': 'private'})
            server.ask('/private')
        self.assertRegex(server.log, r'\A([-\dT:.Z]+ \S+ \d+ [\d.]+ms\n)+\Z')
        self.assertCountEqual([line.split()[1:3] for line in server.log.splitlines()],
                              [[ADD, '200'], [ADD, '422'], ['-', '404']])


if __name__ == '__main__':
    unittest.main()
