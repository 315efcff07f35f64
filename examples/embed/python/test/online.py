"""Plays at a running server: python online.py NETWORK URL"""

import signal
import subprocess
import sys
import unittest

from cardverse.online import _send

COMMAND = [sys.executable, "-m", "cardverse.online", *sys.argv[1:]]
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

    def test_no_table(self):
        result = subprocess.run([*COMMAND, "--table", "nope"], capture_output=True, text=True, check=False)
        self.assertRegex(result.stderr, "nope: no such table")


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it, and children would inherit that
    unittest.main(argv=sys.argv[:1])
