"""Does what users of etcd-client-py do, step by step: one JSON object per line in, one per line out. It knows no expectations."""

import asyncio
import inspect
import json
import sys

from steps import Steps


async def main():
    steps = Steps(sys.argv[1:])
    names = [name for name, _ in inspect.getmembers(Steps, inspect.iscoroutinefunction) if not name.startswith("_")]
    names.sort(key=lambda name: getattr(Steps, name).__code__.co_firstlineno)
    emit({"ready": True, "peer": "etcd-client-py", "ops": [name.replace("_", " ") for name in names]})
    loop = asyncio.get_running_loop()
    while line := await loop.run_in_executor(None, sys.stdin.readline):
        step = json.loads(line)
        try:
            reply = {"ok": True, "answer": await getattr(steps, step["op"].replace(" ", "_"))()}
        except Exception as failure:
            reply = {"ok": False, "error": f"{type(failure).__name__}: {failure}"}
        emit({"n": step["n"], **reply})


def emit(reply):
    sys.stdout.write(json.dumps(reply) + "\n")
    sys.stdout.flush()


asyncio.run(main())
