"""Runs the handlers of one file for the harness, which asks by JSON-RPC over file descriptor 3; print and stdin stay the plugin's."""

import ast
import base64
import difflib
import faulthandler
import importlib.abc
import importlib.machinery
import importlib.util
import inspect
import json
import os
import queue
import signal
import sys
import threading
import traceback
from concurrent.futures import Future
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, Dict, List, Optional

HERE = os.path.dirname(os.path.abspath(__file__))


class Channel:
    """JSON-RPC 2.0 in frames with a Content-Length. Any thread may ask; requests of the harness wait for the main one."""

    def __init__(self, descriptor: int) -> None:
        os.set_inheritable(descriptor, False)
        self._in = os.fdopen(descriptor, "rb")
        self._out = os.fdopen(os.dup(descriptor), "wb", buffering=0)
        self._lock = threading.Lock()
        self._next = 0
        self._waiting: Dict[int, "Future[Any]"] = {}
        self.requests: "queue.SimpleQueue[Dict[str, Any]]" = queue.SimpleQueue()
        threading.Thread(target=self._read, daemon=True).start()

    def send(self, message: Dict[str, Any]) -> None:
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        frame = memoryview(b"Content-Length: %d\r\n\r\n%b" % (len(body), body))
        with self._lock:
            while len(frame) > 0:
                frame = frame[self._out.write(frame) :]

    def ask(self, method: str, parameters: Dict[str, Any]) -> "Future[Any]":
        answer: "Future[Any]" = Future()
        with self._lock:
            self._next += 1
            number = self._next
            self._waiting[number] = answer
        self.send({"id": number, "method": method, "params": parameters})
        return answer

    def _settle(self, message: Dict[str, Any]) -> None:
        answer = self._waiting.pop(message["id"])
        if "error" not in message:
            answer.set_result(message["result"])
            return
        error = message["error"]
        data = error.get("data") or {}
        if data.get("unanswered"):
            answer.set_exception(rig.NoAnswerError(error["message"]))
        elif data.get("wrongCall"):
            answer.set_exception(ValueError(error["message"]))
        else:
            answer.set_exception(
                rig.DatabaseError(error["message"], data.get("errno"), data.get("sqlState"), data.get("errorClass", "other"))
            )

    def _read(self) -> None:
        while True:
            length = 0
            while True:
                line = self._in.readline()
                if line == b"":
                    # The harness has what it wanted, or is gone: nothing here must outlive it.
                    sys.stdout.flush()
                    os._exit(0)
                if line == b"\r\n":
                    break
                name, _, value = line.partition(b":")
                if name.lower() == b"content-length":
                    length = int(value)
            message = json.loads(self._in.read(length), object_hook=exact)
            if "method" in message:
                self.requests.put(message)
            else:
                self._settle(message)


def time_of(text: str) -> timedelta:
    """MySQL's TIME is a length of time, up to 838 hours either way."""
    hours, minutes, seconds = text.lstrip("-").split(":")
    length = timedelta(hours=int(hours), minutes=int(minutes), seconds=float(seconds))
    return -length if text.startswith("-") else length


# What JSON has no form for comes as an object with one of these keys. Dates are what Python's drivers for MySQL make of them.
FORMS = {
    "$integer": int,
    "$bytes": base64.b64decode,
    "$decimal": Decimal,
    "$date": date.fromisoformat,
    "$datetime": datetime.fromisoformat,
    "$time": time_of,
}


def exact(value: Dict[str, Any]) -> Any:
    if len(value) != 1:
        return value
    [(key, text)] = value.items()
    if key not in FORMS:
        return value
    try:
        return FORMS[key](text)
    except ValueError:
        # 0000-00-00, and fractions that older versions do not read.
        return None if text.startswith("0000-00-00") else text


class Shim(importlib.abc.MetaPathFinder, importlib.abc.Loader):
    """Serves the harness's module under the names that plugins import it by."""

    names = ("test_rig_python", "src.common.test_rig_python")

    def find_spec(self, fullname: str, path: Any = None, target: Any = None) -> Any:
        return importlib.machinery.ModuleSpec(fullname, self) if fullname in self.names else None

    def create_module(self, spec: Any) -> Any:
        return rig

    def exec_module(self, module: Any) -> None:
        pass


class Folders(importlib.abc.MetaPathFinder, importlib.abc.Loader):
    """Stands in for the packages above that module where the plugin's own folders have none."""

    def find_spec(self, fullname: str, path: Any = None, target: Any = None) -> Any:
        if fullname not in ("src", "src.common"):
            return None
        return importlib.machinery.ModuleSpec(fullname, self, is_package=True)

    def create_module(self, spec: Any) -> Any:
        return None

    def exec_module(self, module: Any) -> None:
        pass


class CountedAssertions(ast.NodeTransformer):
    """Counts every `assert` that is reached, and lets a comparison that fails say what its two sides were."""

    def __init__(self, source: str) -> None:
        self._source = source
        self._number = 0

    def visit_Assert(self, node: ast.Assert) -> List[ast.stmt]:
        self.generic_visit(node)
        self._number += 1
        number = ast.Constant(self._number)
        text = ast.Constant(ast.get_source_segment(self._source, node.test) or "")
        counted = ast.copy_location(ast.Expr(self._call("counted", number)), node)
        if isinstance(node.test, ast.Compare) and len(node.test.ops) == 1:
            node.test.left = self._call("keep", number, node.test.left)
            node.test.comparators = [self._call("keep", number, node.test.comparators[0])]
        node.msg = self._call("explain", number, text, *([] if node.msg is None else [node.msg]))
        return [ast.fix_missing_locations(counted), ast.fix_missing_locations(node)]

    @staticmethod
    def _call(method: str, *arguments: ast.expr) -> ast.Call:
        harness = ast.Name("__harness__", ast.Load())
        return ast.Call(ast.Attribute(harness, method, ast.Load()), list(arguments), [])


class Assertions:
    """What rewritten assertions call."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._sides = threading.local()
        self.count = 0

    def counted(self, number: int) -> None:
        with self._lock:
            self.count += 1
        vars(self._sides)[str(number)] = []

    def keep(self, number: int, value: Any) -> Any:
        vars(self._sides)[str(number)].append(value)
        return value

    def explain(self, number: int, text: str, *message: Any) -> str:
        said = "".join(f"{part}: " for part in message) + f"assert {text}"
        sides = [short(side) for side in vars(self._sides)[str(number)]]
        return f"{said}, but the left side was {sides[0]} and the right one {sides[1]}" if len(sides) == 2 else said


def short(value: Any) -> str:
    text = repr(value)
    return text if len(text) <= 300 else f"{text[:300]}…"


class PluginLoader(importlib.machinery.SourceFileLoader):
    """Reads a plugin from its source always, with its assertions counted."""

    def get_code(self, fullname: str) -> Any:
        data = self.get_data(self.path)
        source = importlib.util.decode_source(data)
        tree = CountedAssertions(source).visit(ast.parse(source, self.path))
        return compile(tree, self.path, "exec", dont_inherit=True)


class Plugin:
    """One file and its handlers."""

    def __init__(self, path: str) -> None:
        self.path = os.path.abspath(path)
        name = "plugin_" + os.path.splitext(os.path.basename(path))[0]
        sys.path[:0] = [os.path.dirname(self.path), os.getcwd()]
        spec = importlib.util.spec_from_loader(name, PluginLoader(name, self.path))
        assert spec is not None and spec.loader is not None
        self.module = importlib.util.module_from_spec(spec)
        self.assertions = Assertions()
        vars(self.module)["__harness__"] = self.assertions
        sys.modules[name] = self.module
        spec.loader.exec_module(self.module)
        self.handlers = {
            name: found
            for name, found in vars(self.module).items()
            if inspect.isclass(found)
            and issubclass(found, rig.PyStateHandler)
            and found.__module__ == self.module.__name__
            and found.__name__ == name
        }
        # A state's handler is a part of its workflow, and no test.
        parts = [part for found in self.handlers.values() if issubclass(found, rig.PyWorkflow) for part in found.states.values()]
        self.handlers = {name: found for name, found in self.handlers.items() if found not in parts}

    def describe(self) -> List[Dict[str, Any]]:
        return [
            {
                "name": name,
                "skip": self._reason(found),
                "defect": self._defect(found),
                "faults": [str(fault) for fault in found.faults],
            }
            for name, found in self.handlers.items()
        ]

    def _reason(self, found: type) -> Optional[str]:
        if found.__name__.startswith("_"):
            return "its name begins with _"
        if inspect.isabstract(found):
            return "it is abstract"
        if issubclass(found, rig.PyWorkflow) and not found.states:
            return "it has no states"
        bases = (rig.PyStateHandler, rig.MultiConnectionTestHandler)
        if all(getattr(found, phase) in [getattr(base, phase) for base in bases] for phase in ("enter", "execute", "exit")):
            return "it has no enter, execute or exit of its own"
        return None

    def _defect(self, found: type) -> Optional[str]:
        """Why a handler must fail: its test is in a method that nothing calls."""
        if found.__name__.startswith("_") or inspect.isabstract(found) or found.__subclasses__():
            return None
        bases = (rig.PyStateHandler, rig.MultiConnectionTestHandler, rig.PyWorkflow)
        phases = ("enter", "execute", "exit")
        missing = [phase for phase in phases if getattr(found, phase) in [getattr(base, phase) for base in bases]]
        with open(self.path, "rb") as source:
            used = {node.attr for node in ast.walk(ast.parse(source.read())) if isinstance(node, ast.Attribute)}
        unused = [
            name
            for name, _ in inspect.getmembers(found, inspect.isfunction)
            if not name.startswith("_") and not hasattr(rig.PyWorkflow, name) and name not in used
        ]
        for name in unused:
            for phase in difflib.get_close_matches(name.lower(), missing, 1, 0.75):
                return f"{found.__name__}.{name} is never called: rename it to {phase}"
        if unused and len(missing) == len(phases) and not issubclass(found, rig.PyWorkflow):
            return f"{found.__name__} has no execute method, so {', '.join(unused)} would never be called"
        return None

    def run(self, name: str, context: Dict[str, Any], real: bool) -> Dict[str, Any]:
        self.assertions.count = 0
        outcome: Dict[str, Any] = {"state": None, "phase": None, "failure": None}
        handler = None
        given = None
        phase = "connect"

        def at(now: str) -> None:
            nonlocal phase
            phase = now
            channel.send({"method": "phase", "params": {"phase": now}})

        rig._reached = at  # pylint: disable=protected-access
        try:
            at("connect")
            given = rig.PyStateContext(**context)
            given.connection = rig.RealPyConnection(database=given.database) if real else rig.PyConnection(dict(context))
            given.connections = [given.connection]
            at("create")
            handler = self.handlers[name]()
            at("enter")
            entered = rig._enter(handler, given)  # pylint: disable=protected-access
            if isinstance(entered, str) and entered.lower().startswith("error"):
                outcome["state"] = entered
            else:
                at("execute")
                outcome["state"] = handler.execute(given)
            outcome["phase"] = phase
        except BaseException as error:  # pylint: disable=broad-except
            outcome["failure"] = self._failure(error, phase)
        if handler is not None:
            try:
                at("exit")
                handler.exit(given)
            except BaseException as error:  # pylint: disable=broad-except
                outcome["failure"] = outcome["failure"] or self._failure(error, phase)
        state = outcome["state"]
        outcome["state"] = state if state is None or isinstance(state, str) else f"{short(state)}, which is no state"
        outcome["assertions"] = self.assertions.count
        sys.stdout.flush()
        sys.stderr.flush()
        return outcome

    def _failure(self, error: BaseException, phase: str) -> Dict[str, Any]:
        own = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename == self.path]
        kind = "assertion" if isinstance(error, AssertionError) else "exception"
        return {
            "kind": "unanswered" if isinstance(error, rig.NoAnswerError) else kind,
            "phase": phase,
            "type": type(error).__name__,
            "message": str(error),
            "line": own[-1].lineno if own else None,
            "text": own[-1].line if own else None,
        }


def refusal(error: BaseException, path: str) -> str:
    """Why a file cannot be loaded, in one line."""
    if isinstance(error, SyntaxError):
        return f"line {error.lineno}: {error.msg}"
    own = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == os.path.abspath(path)]
    where = f"line {own[-1]}: " if own else ""
    return f"{where}{type(error).__name__}: {error}"


def serve() -> None:
    plugin: Optional[Plugin] = None
    while True:
        request = channel.requests.get()
        method, parameters = request["method"], request.get("params", {})
        if method == "load":
            try:
                plugin = Plugin(parameters["path"])
                answer: Dict[str, Any] = {"result": {"handlers": plugin.describe()}}
            except BaseException as error:  # pylint: disable=broad-except
                answer = {"result": {"refused": refusal(error, parameters["path"])}}
        elif method == "run" and plugin is not None:
            answer = {"result": plugin.run(**parameters)}
        else:
            answer = {"error": {"code": -32601, "message": f"no method {method}"}}
        channel.send({"id": request["id"], **answer})


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.path.remove(HERE)
    # Asked by this signal, a process that hangs says where.
    faulthandler.register(signal.SIGUSR1)
    location = os.path.join(HERE, "src", "common", "test_rig_python.py")
    rig_spec = importlib.util.spec_from_file_location("src.common.test_rig_python", location)
    assert rig_spec is not None and rig_spec.loader is not None
    rig = importlib.util.module_from_spec(rig_spec)
    sys.modules["src.common.test_rig_python"] = rig
    rig_spec.loader.exec_module(rig)
    del sys.modules["src.common.test_rig_python"]
    sys.meta_path.insert(0, Shim())
    sys.meta_path.append(Folders())
    channel = Channel(3)
    rig._request = channel.ask  # pylint: disable=protected-access
    rig._noted = lambda name, query: channel.send(  # pylint: disable=protected-access
        {"method": "noted", "params": {"name": name, "statement": query}}
    )
    serve()
