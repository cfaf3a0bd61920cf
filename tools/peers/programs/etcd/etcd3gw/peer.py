"""Uses etcd3gw as OpenStack does, step by step. It reads one JSON object per line, and replies with what it saw."""

from __future__ import annotations

import json
import queue
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable
from urllib.parse import urlparse

import etcd3gw
from etcd3gw.watch import Watcher


def connect() -> Any:
    url = urlparse(sys.argv[1])
    return etcd3gw.client(url.hostname, url.port)


def keys() -> object:
    etcd = connect()
    written = [etcd.create("k/a", "1"), etcd.create("k/a", "2"), etcd.replace("k/a", "1", "3"), etcd.put("k/b", "4")]
    return [written, etcd.get_prefix("k/"), etcd.delete("k/a"), etcd.delete_prefix("k/"), etcd.get("k/b")]


def leases() -> object:
    etcd = connect()
    lease = etcd.lease(60)
    etcd.put("leased", "1", lease=lease)
    return [lease.refresh(), lease.keys(), lease.revoke(), etcd.get("leased")]


def locks() -> object:
    first, second = connect().lock("job", 60), connect().lock("job", 60)
    return [first.acquire(), second.acquire(), first.refresh(), first.release(), second.acquire()]


def watch(name: str, count: int, value_bytes: int, *, from_history: bool = False) -> object:
    """Returns the key and value length of each event, with eight concurrent writers."""
    etcd = connect()

    def write() -> None:
        with ThreadPoolExecutor(8) as writers:
            list(writers.map(lambda at: etcd.put(f"{name}/{at}", "x" * value_bytes), range(count)))

    if from_history:
        write()
    events: queue.Queue[Any] = queue.Queue()
    watcher = Watcher(connect(), f"{name}/", events.put, range_end=f"{name}0", start_revision=int(from_history))
    try:
        if not from_history:
            write()
        pairs = [events.get(timeout=10)["kv"] for _ in range(count)]
        return sorted((pair["key"], len(pair["value"])) for pair in pairs)
    finally:
        watcher.stop()


STEPS: dict[str, Callable[[], object]] = {
    "keys": keys,
    "leases": leases,
    "locks": locks,
    "watch concurrent writers": lambda: watch("busy", 100, 10),
    "watch from an old revision": lambda: watch("old", 20, 5_000, from_history=True),
    "watch a large value": lambda: watch("large", 1, 100_000),
}


def main() -> None:
    print(json.dumps({"ready": True, "peer": "etcd3gw", "ops": list(STEPS)}), flush=True)
    for line in sys.stdin:
        step = json.loads(line)
        try:
            reply = {"ok": True, "answer": STEPS[step["op"]]()}
        except Exception as failure:
            reply = {"ok": False, "error": repr(failure)}
        print(json.dumps({"n": step["n"], **reply}, default=bytes.decode, sort_keys=True), flush=True)


main()
