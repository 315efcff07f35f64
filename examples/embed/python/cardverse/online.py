"""Seat a network saved by cardverse.learn at a server table, and play one match.

    python -m cardverse.online network.npz http://127.0.0.1:8080             # opens a table against bots
    python -m cardverse.online network.npz http://127.0.0.1:8080 --table ID  # joins, and waits for a player to start
"""

from __future__ import annotations

import argparse
import contextlib
import http.client
import json
import time
import urllib.error
import urllib.request
import uuid

from . import LEVELS, Document
from .learn import Network
from .policy import choose

__all__: list[str] = []


def _fetch(request: urllib.request.Request) -> tuple[int, bytes]:
    """Send a request once. Return the status and the body or, for an event stream, the data of the first event."""
    try:
        with urllib.request.urlopen(request, timeout=15) as response:
            if response.headers.get_content_type() != "text/event-stream":
                return response.status, response.read()
            for line in response:
                if line.startswith(b"data:"):
                    return response.status, line.removeprefix(b"data:")
            raise ConnectionError("the stream ended without an event")
    except urllib.error.HTTPError as error:
        return error.code, error.read()


def _send(url: str, token: str = "", body: Document | None = None, method: str | None = None, cursor: str = "") -> Document:
    """Send a request, retrying with one idempotency key while its outcome is unknown.

    For an event stream, return the first event after cursor.
    """
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid.uuid4())}
    if cursor:
        headers["Last-Event-ID"] = cursor
    request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), headers, method=method)
    for delay in 0, 1, 2, 4, 8:
        time.sleep(delay)
        try:
            status, content = _fetch(request)
            if status < 300:
                return dict(json.loads(content))
            failure = content.decode(errors="replace")
            if status == 409 and json.loads(failure).get("reason") == "stale":  # the turn timed out
                return {}
            if status < 500 and status != 429:
                break
        except OSError as error:
            failure = str(error)
        except (http.client.HTTPException, json.JSONDecodeError, UnicodeDecodeError) as error:
            failure = f"incomplete or invalid response: {error}"
    with contextlib.suppress(ValueError, KeyError, TypeError):  # a proxy's error need not be JSON
        failure = json.loads(failure)["message"]
    raise SystemExit(f"{url}: {failure}")


def _main() -> None:
    parser = argparse.ArgumentParser(prog="python -m cardverse.online", description=__doc__.split("\n")[0])
    parser.add_argument("network", help="a file saved by cardverse.learn")
    parser.add_argument("server", help="the server's URL")
    where = parser.add_mutually_exclusive_group()
    where.add_argument("--table", help="the ID of a table to join")
    where.add_argument("--against", default="hard", choices=LEVELS, help="the bots at a new table")
    arguments = parser.parse_args()
    tables = arguments.server.rstrip("/") + "/api/tables"
    try:
        network = Network.load(arguments.network)
    except (OSError, ValueError) as error:
        parser.error(str(error))

    if arguments.table:
        if len(_send(f"{tables}/{arguments.table}")["seats"]) != network.players:
            raise SystemExit(f"this network needs a President table with {network.players} seats")
        seated = _send(f"{tables}/{arguments.table}/seats", body={"name": "Network"})
    else:
        options = {"game": "president", "rules": {"players": network.players}, "level": arguments.against}
        seated = _send(tables, body={**options, "name": "Network"})
        _send(f"{tables}/{seated['table']}/matches", seated["token"], {})

    url = f"{tables}/{seated['table']}"
    try:
        waiting = "; a player must start the match" if arguments.table else ""
        print(f"Seat {seated['seat']} at table {seated['table']}{waiting}.", flush=True)
        _play(network, url, seated["token"])
    except KeyboardInterrupt:
        raise SystemExit(130) from None
    finally:  # a client that polls never leaves automatically, so this match or a rematch would wait forever
        _send(f"{url}/seats", seated["token"], method="DELETE")


def _play(network: Network, url: str, token: str) -> None:
    """Play one match and print its narration."""
    match, seen = 0, 0
    observations: list[Document] = []
    while True:
        table = _send(f"{url}?from={match}.{seen}", token)
        if not match and table["state"] == "over":  # joined between matches
            time.sleep(0.5)
            continue
        if match and table["match"] != match:  # a rematch began between two polls, and only a stream still has the ending
            table = _send(f"{url}/events?watch=true", token, cursor=f"{match}.{seen}")
            if table["match"] != match:
                return
        match, seen = table["match"], table["observed"]
        observations += table["observations"]
        for sentence in table["sentences"]:
            print(sentence)
        if table["state"] == "over":
            return
        if match and table["view"]["legal"]:
            action = choose(network.choose, table["view"], observations)
            _send(f"{url}/actions", token, {"match": match, "made": table["made"], "action": action})
        time.sleep(0.1)


if __name__ == "__main__":
    _main()
