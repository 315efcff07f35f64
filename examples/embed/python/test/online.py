"""Plays at a running server: python online.py NETWORK URL"""

import contextlib
import http.server
import io
import signal
import subprocess
import sys
import threading
import time
import unittest
from unittest import mock

from cardverse import Document
from cardverse.learn import Network
from cardverse.online import _play, _send

COMMAND = [sys.executable, "-m", "cardverse.online", *sys.argv[1:]]
NETWORK = sys.argv[1]
TABLES = sys.argv[2].rstrip("/") + "/api/tables"


class Online(unittest.TestCase):
    def test_join(self):
        """The client gives up its seat after an interrupt and after its match."""
        ann = _send(TABLES, body={"game": "president", "name": "Ann"})
        url = f"{TABLES}/{ann['table']}"
        for seat, interrupt in (1, True), (2, False):
            with subprocess.Popen([*COMMAND, "--table", ann["table"]], stdout=subprocess.PIPE, text=True) as client:
                self.assertIn(f"Seat {seat}", client.stdout.readline())
                self.assertTrue(_send(url)["seats"][seat]["here"])
                if interrupt:
                    client.send_signal(signal.SIGINT)
                else:
                    _send(f"{url}/matches", ann["token"], {})
                    _send(f"{url}/seats", ann["token"], method="DELETE")
                client.communicate(timeout=120)
                self.assertEqual(client.returncode, 130 if interrupt else 0)
            self.assertFalse(_send(url)["seats"][seat]["here"])
        self.assertEqual(_send(url)["state"], "over")

    def test_between_matches(self):
        """After a finished match, the client waits for the next one and plays it."""
        ann = _send(TABLES, body={"game": "president", "name": "Ann"})
        url = f"{TABLES}/{ann['table']}"
        _send(f"{url}/matches", ann["token"], {})
        while (table := _send(url, ann["token"]))["state"] != "over":
            for action in table["view"]["legal"][:1]:
                _send(f"{url}/actions", ann["token"], {"match": 1, "made": table["made"], "action": action})
            time.sleep(0.05)
        with subprocess.Popen([*COMMAND, "--table", ann["table"]], stdout=subprocess.PIPE, text=True) as client:
            self.assertIn("Seat 1", client.stdout.readline())
            self.assertRaises(subprocess.TimeoutExpired, client.wait, 2)
            _send(f"{url}/matches", ann["token"], {})
            _send(f"{url}/seats", ann["token"], method="DELETE")
            client.communicate(timeout=120)
            self.assertEqual(client.returncode, 0)
        table = _send(url)
        self.assertEqual((table["match"], table["state"]), (2, "over"))

    def test_rematch_between_polls(self) -> None:
        """The client prints the ending of its match, even if no poll finds the table over."""
        ann = _send(TABLES, body={"game": "president", "name": "Ann"})
        url = f"{TABLES}/{ann['table']}"
        _send(f"{url}/matches", ann["token"], {})
        whole: list[str] = []

        def send_after_rematch(address: str, token: str, body: Document | None = None, cursor: str = "") -> Document:
            response = _send(address, token, body, cursor=cursor)
            if whole or response.get("state") != "over":
                return response
            whole.extend(_send(url, token)["sentences"])
            _send(f"{url}/matches", token, {})
            return _send(address, token)

        with mock.patch("cardverse.online._send", send_after_rematch), contextlib.redirect_stdout(io.StringIO()) as output:
            _play(Network.load(NETWORK), url, ann["token"])
        self.assertRegex(whole[-1], "wins the match|tie for first place")
        self.assertEqual(output.getvalue().splitlines(), whole)

    def test_truncated_response(self):
        """A response that breaks off is retried with the same idempotency key."""
        responses, keys = [], []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                keys.append(self.headers["Idempotency-Key"])
                self.wfile.write(responses.pop(0))

        with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server, mock.patch("time.sleep"):
            threading.Thread(target=server.serve_forever, daemon=True).start()
            for truncated in (
                b"HTTP/1.1 2",
                b'HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{"a',
                b'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n63\r\n{"a',
                b'HTTP/1.1 200 OK\r\n\r\n{"a',
                b'HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\ndata: {"a',
                b'HTTP/1.1 503 Service Unavailable\r\nContent-Length: 99\r\n\r\n{"a',
                b'HTTP/1.1 409 Conflict\r\n\r\n{"a',
            ):
                with self.subTest(truncated):
                    responses[:] = truncated, b'HTTP/1.1 200 OK\r\n\r\n{"a": 1}'
                    self.assertEqual(_send(f"http://127.0.0.1:{server.server_port}"), {"a": 1})
                    self.assertEqual(keys[-1], keys[-2])
            server.shutdown()

    def test_no_table(self):
        result = subprocess.run([*COMMAND, "--table", "nope"], capture_output=True, text=True, check=False)
        self.assertRegex(result.stderr, "nope: no such table")


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it, and children would inherit that
    unittest.main(argv=sys.argv[:1])
