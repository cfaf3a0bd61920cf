"""What plugins written in Python import: handlers, their context, and connections.

`tikv-harness python FILE` serves this module as `src.common.test_rig_python` and as `test_rig_python`, whatever the plugin's own
folders hold. It needs no database driver: a real connection is a session of the harness, which talks to the server.
"""

import math
import re
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import date, time, timedelta
from decimal import Decimal
from typing import Any, Callable, Dict, List, Mapping, Optional, Pattern, Sequence, Tuple, Type, Union

__all__ = [
    "DatabaseError",
    "Fault",
    "MultiConnectionTestHandler",
    "NoAnswerError",
    "PyConnection",
    "PyState",
    "PyStateContext",
    "PyStateHandler",
    "PyWorkflow",
    "RealPyConnection",
    "Row",
    "Rows",
    "StartedQuery",
]


class DatabaseError(Exception):
    """A server's refusal. `errno` and `sqlstate` are the server's; None where the connection itself failed.

    `error_class` is the same on all servers: `connection`, `conflict`, `lock-timeout`, `constraint`, `statement` and others.
    """

    def __init__(
        self, message: str, errno: Optional[int] = None, sqlstate: Optional[str] = None, error_class: str = "other"
    ) -> None:
        super().__init__(message if errno is None else f"{errno} ({sqlstate}): {message}")
        self.msg = message
        self.errno = errno
        self.sqlstate = sqlstate
        self.error_class = error_class


class NoAnswerError(Exception):
    """A mock connection was asked something that it has no answer for."""


class Row(Dict[str, Any]):
    """A row by column name; `col_0`, `col_1` and so on name the columns by their place as well."""

    def __missing__(self, key: Any) -> Any:
        place = re.fullmatch(r"col_(\d+)", key) if isinstance(key, str) else None
        values = list(self.values())
        if place is None or int(place[1]) >= len(values):
            raise KeyError(key)
        return values[int(place[1])]

    def get(self, key: Any, default: Any = None) -> Any:
        try:
            return self[key]
        except KeyError:
            return default


class Rows(List[Dict[str, Any]]):
    """The rows of an answer: a list, empty where the statement has none."""

    #: Rows that the statement changed. None of a mock, which does not know.
    affected_rows: Optional[int] = None


class PyState:
    """Names of states, as `enter` and `execute` return them."""

    @staticmethod
    def initial() -> str:
        return "Initial"

    @staticmethod
    def parsing_config() -> str:
        return "ParsingConfig"

    @staticmethod
    def connecting() -> str:
        return "Connecting"

    @staticmethod
    def testing_connection() -> str:
        return "TestingConnection"

    @staticmethod
    def verifying_database() -> str:
        return "VerifyingDatabase"

    @staticmethod
    def getting_version() -> str:
        return "GettingVersion"

    @staticmethod
    def testing_isolation() -> str:
        return "TestingIsolation"

    @staticmethod
    def checking_import_jobs() -> str:
        return "CheckingImportJobs"

    @staticmethod
    def showing_import_job_details() -> str:
        return "ShowingImportJobDetails"

    @staticmethod
    def completed() -> str:
        return "Completed"

    @staticmethod
    def error(message: str) -> str:
        return f"Error: {message}"


Answer = Union[List[Dict[str, Any]], Exception]

# Statements that answer with no rows. A mock takes them as done; what they would have changed it does not know.
_WITHOUT_ROWS = re.compile(
    r"\s*(insert|update|delete|replace|create|drop|alter|truncate|rename|set|use|begin|start|commit|rollback|savepoint|release|"
    r"grant|revoke|lock|unlock|load|flush|analyze)\b",
    re.IGNORECASE,
)
_LITERAL = re.compile(
    r"""\s*(?:(?P<number>-?\d+)|'(?P<text>[^'\\]*)'|(?P<null>null)|(?P<version>version\(\)))(?:\s+(?:as\s+)?`?(?P<name>\w+)`?)?\s*""",
    re.IGNORECASE,
)


def _squeezed(statement: str) -> str:
    return " ".join(statement.split()).rstrip("; ").lower()


def _literals(statement: str) -> Optional[List[Row]]:
    """The row of a `SELECT` that needs no server: numbers, texts, NULL, VERSION()."""
    selected = re.fullmatch(r"\s*select\s+(.*?)[\s;]*", statement, re.IGNORECASE | re.DOTALL)
    if selected is None:
        return None
    row = Row()
    for part in selected[1].split(","):
        literal = _LITERAL.fullmatch(part)
        if literal is None:
            return None
        if literal["number"] is not None:
            value: Any = int(literal["number"])
        elif literal["version"] is not None:
            value = "mock"
        else:
            value = literal["text"]
        row[literal["name"] or part.strip().strip("'")] = value
    return [row]


_Parameters = Union[None, Sequence[Any], Mapping[str, Any]]


def _bind(query: str, parameters: _Parameters) -> str:
    """Replaces the placeholders `%s` or `%(name)s` with SQL literals, as Python's MySQL drivers do."""
    if parameters is None:
        return query
    if isinstance(parameters, Mapping):
        if "%s" in query.replace("%%", ""):
            raise ValueError("named parameters need placeholders such as %(name)s, not %s")
        literals: Any = {name: _sql_literal(value) for name, value in parameters.items()}
    elif isinstance(parameters, (list, tuple)):
        literals = tuple(_sql_literal(value) for value in parameters)
    else:
        raise TypeError(f"parameters must be a tuple, a list or a dict, got {type(parameters).__name__}")
    try:
        return query % literals
    except (KeyError, TypeError, ValueError) as error:
        raise ValueError(
            f"the parameters do not match the placeholders ({error}); write %s or %(name)s for a value, and %% for %"
        ) from None


def _sql_literal(value: Any) -> str:
    if value is None:
        return "NULL"
    if isinstance(value, int):
        return str(int(value))
    if isinstance(value, (float, Decimal)):
        if not (value.is_finite() if isinstance(value, Decimal) else math.isfinite(value)):
            raise ValueError(f"SQL has no number {value}")
        return format(value, "f") if isinstance(value, Decimal) else repr(float(value))
    if isinstance(value, str):
        # A doubled quote cannot end the string in any sql_mode, unlike an escaped one.
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'"
    if isinstance(value, (bytes, bytearray)):
        return f"x'{value.hex()}'"
    if isinstance(value, (date, time)):
        return f"'{value}'"
    if isinstance(value, timedelta):
        length = abs(value)
        minutes, seconds = divmod(length.days * 86400 + length.seconds, 60)
        return f"'{'' if length == value else '-'}{minutes // 60}:{minutes % 60:02}:{seconds:02}.{length.microseconds:06}'"
    if isinstance(value, (list, tuple)):
        return "(" + ", ".join(_sql_literal(each) for each in value) + ")"
    raise TypeError(f"a parameter of type {type(value).__name__} has no SQL literal")


# The harness's ends of a plugin: questions for the server, what mock connections were asked, and the state that is reached. The bridge
# sets them.
_request: Optional[Callable[[str, Dict[str, Any]], "Future[Any]"]] = None
_noted: Callable[[str, str], None] = lambda connection_id, statement: None
_reached: Callable[[str], None] = lambda state: None


class StartedQuery:
    """A statement that was sent, and whose answer nobody has waited for yet."""

    def __init__(self, answer: "Future[Any]", blocked: Callable[[], bool]) -> None:
        self._answer = answer
        self._blocked = blocked

    def blocked(self) -> bool:
        """True as soon as it waits for another session, False when it has ended."""
        return self._blocked()

    def result(self) -> Rows:
        """Its rows, when they are there. Raises what `execute_query` raises."""
        answer = self._answer.result()
        rows = Rows(Row(zip(answer["columns"], row)) for row in answer["rows"])
        rows.affected_rows = answer.get("affectedRows")
        return rows


class PyConnection:
    """A connection without a server. It answers what `answer` told it, and literals such as `SELECT 1`.

    Any other question raises `NoAnswerError`, so that nothing passes for a reason that was made up.
    """

    def __init__(self, connection_info: Optional[Dict[str, Any]] = None, connection_id: str = "default") -> None:
        self.connection_info = connection_info or {}
        self.connection_id = connection_id
        #: Every statement that was sent, in order.
        self.statements: List[str] = []
        self._answers: List[Tuple[Union[str, Pattern[str]], Answer]] = []
        self._lock = threading.Lock()

    def answer(self, statement: Union[str, Pattern[str]], rows: Answer) -> None:
        """Sets the answer of statements that hold this text (case and spaces do not count) or match this pattern.

        An exception as the answer is raised. The answer that was set last wins.
        """
        self._answers.insert(0, (statement if isinstance(statement, re.Pattern) else _squeezed(statement), rows))

    def execute_query(self, query: str, parameters: _Parameters = None) -> Rows:
        query = _bind(query, parameters)
        with self._lock:
            _noted(self.connection_id, query)
            self.statements.append(query)
            for wanted, answer in self._answers:
                if wanted in _squeezed(query) if isinstance(wanted, str) else wanted.search(query):
                    if isinstance(answer, Exception):
                        raise answer
                    return Rows(Row(row) for row in answer)
            if _WITHOUT_ROWS.match(query):
                return Rows()
            rows = _literals(query)
            if rows is not None:
                return Rows(rows)
            raise NoAnswerError(
                f"the mock connection {self.connection_id!r} has no answer for: {query}; "
                "set one with connection.answer(statement, rows), or give a server with --target"
            )

    def start_query(self, query: str, parameters: _Parameters = None) -> StartedQuery:
        """A mock never waits."""
        query = _bind(query, parameters)
        answer: "Future[Any]" = Future()
        try:
            rows = self.execute_query(query)
            answer.set_result({"columns": list(rows[0]) if rows else [], "rows": [list(row.values()) for row in rows]})
        except Exception as error:  # pylint: disable=broad-except
            answer.set_exception(error)
        return StartedQuery(answer, lambda: False)

    def start_transaction(self) -> None:
        self.execute_query("START TRANSACTION")

    def commit(self) -> None:
        self.execute_query("COMMIT")

    def rollback(self) -> None:
        self.execute_query("ROLLBACK")

    def reconnect(self) -> None:
        """Does nothing: there is no server."""

    def close(self) -> None:
        """Does nothing: there is no server."""


def _ask(method: str, parameters: Dict[str, Any]) -> "Future[Any]":
    if _request is None:
        raise RuntimeError("a real connection is a session of the harness: run this file by `tikv-harness python FILE`")
    return _request(method, parameters)


class RealPyConnection:
    """A session of the harness on a real server, in autocommit until a transaction is begun.

    Without `host` it is the server of `--target` (or TIDB_HOST and its like); `host` may hold the port. Statements are performed in
    the order in which they come. Integers are exact at 64 bits.
    """

    def __init__(
        self,
        connection_info: Optional[Dict[str, Any]] = None,
        connection_id: str = "default",
        host: Optional[str] = None,
        port: Optional[int] = None,
        username: Optional[str] = None,
        password: Optional[str] = None,
        database: Optional[str] = None,
    ) -> None:
        self.connection_info = connection_info or {}
        self.connection_id = connection_id
        self._lock = threading.Lock()
        opened = _ask(
            "connect",
            {
                "name": connection_id,
                "host": host,
                "port": port,
                "user": username,
                "password": password,
                "database": database,
            },
        ).result()
        self._number = opened["connection"]
        #: TiDB, MySQL or MariaDB.
        self.server_type: str = opened["product"]
        self.server_version: str = opened["version"]

    def execute_query(self, query: str, parameters: _Parameters = None) -> Rows:
        return self.start_query(_bind(query, parameters)).result()

    def start_query(self, query: str, parameters: _Parameters = None) -> StartedQuery:
        """Sends a statement without waiting for its answer. The next one of this connection is sent when that has come."""
        query = _bind(query, parameters)
        self._lock.acquire()  # pylint: disable=consider-using-with
        try:
            answer = _ask("query", {"connection": self._number, "statement": query})
        except BaseException:
            self._lock.release()
            raise
        answer.add_done_callback(lambda _: self._lock.release())
        return StartedQuery(answer, lambda: not answer.done() and _ask("blocked", {"connection": self._number}).result())

    def start_transaction(self) -> None:
        self.execute_query("START TRANSACTION")

    def commit(self) -> None:
        self.execute_query("COMMIT")

    def rollback(self) -> None:
        self.execute_query("ROLLBACK")

    def reconnect(self) -> None:
        """Opens the session anew, also where its connection broke. What was open in it is rolled back."""
        _ask("reconnect", {"connection": self._number}).result()

    def close(self) -> None:
        """Ends the session; what is open in it is rolled back. The harness does so after every handler."""
        _ask("close", {"connection": self._number}).result()


Connection = Union[PyConnection, RealPyConnection]


class Fault:
    """Something that happens to the server. It is over after `heal`, at the end of its `with` block, or with the handler."""

    def __init__(self, number: int) -> None:
        self._number = number

    def heal(self) -> None:
        """Takes it back; a server that was killed runs again then, on the same data."""
        _ask("heal", {"fault": self._number}).result()

    def __enter__(self) -> "Fault":
        return self

    def __exit__(self, *_: Any) -> None:
        self.heal()


@dataclass
class PyStateContext:
    """What a handler gets. `connection` is real when the harness has a server, else a mock."""

    host: Optional[str] = None
    port: Optional[int] = None
    username: Optional[str] = None
    password: Optional[str] = None
    database: Optional[str] = None
    connection: Optional[Connection] = None
    connections: Optional[List[Connection]] = None
    #: Whatever the states of a workflow tell each other.
    data: Dict[str, Any] = field(default_factory=dict)

    def __repr__(self) -> str:
        shown = {**vars(self), "password": None if self.password is None else "***"}
        return f"{type(self).__name__}({', '.join(f'{name}={value!r}' for name, value in shown.items())})"

    def fault(self, name: str) -> Fault:
        """Lets one of the handler's `faults` happen to the server."""
        return Fault(_ask("fault", {"name": name}).result())


class PyStateHandler:
    """A handler. The harness calls `enter`, `execute` and, whatever happened, `exit`.

    It passes when `execute` returns `PyState.completed()`; an exception, `PyState.error(…)` or any other state fails.
    """

    #: What it does to its server with `context.fault`: `kill-server`, `lost-answers` and others. It runs alone then.
    faults: Sequence[str] = ()

    def __init__(self) -> None:
        pass

    def enter(self, context: PyStateContext) -> str:
        return PyState.connecting()

    def execute(self, context: PyStateContext) -> str:
        return PyState.completed()

    def exit(self, context: PyStateContext) -> None:
        pass


class _LazyConnections(list):
    """A handler's connections, opened on the first read unless the handler has added its own."""

    def __init__(self, connect: Callable[[], List[Connection]]) -> None:
        super().__init__()
        self._connect: Optional[Callable[[], List[Connection]]] = connect
        self._lock = threading.Lock()
        self.opened: List[Connection] = []
        #: `enter` may test for an empty list before it adds its own connections, so its `len` opens none.
        self.is_entering = True

    def copy(self) -> List[Connection]:
        with self._lock:
            connect, self._connect = self._connect, None
            if connect is not None and super().__len__() == 0:
                self.opened = connect()
                self.extend(self.opened)
        return super().copy()

    def __iter__(self) -> Any:
        return iter(self.copy())

    def __reversed__(self) -> Any:
        return reversed(self.copy())

    def __getitem__(self, index: Any) -> Any:
        return self.copy()[index]

    def __add__(self, other: Any) -> Any:
        return super().__add__(other) if self.is_entering and other else self.copy() + other

    def __radd__(self, other: Any) -> Any:
        return other + self.copy()

    def __len__(self) -> int:
        return super().__len__() if self.is_entering else len(self.copy())


class MultiConnectionTestHandler(PyStateHandler):
    """A handler with several connections, in `self.connections` and `context.connections`."""

    connection_count: int = 3

    def __init__(self, connection_count: int = 3) -> None:
        super().__init__()
        self.connection_count = connection_count
        self.connections: List[Connection] = []

    def enter(self, context: PyStateContext) -> str:
        opened = getattr(getattr(self, "connections", None), "opened", None)
        self.connections = context.connections = opened or self._default_connections(context)
        return PyState.connecting()

    def _default_connections(self, context: PyStateContext) -> List[Connection]:
        names = [f"conn_{number}" for number in range(self.connection_count)]
        if isinstance(context.connection, RealPyConnection):
            return [RealPyConnection({"id": name}, connection_id=name, database=context.database) for name in names]
        return [PyConnection({"id": name}, connection_id=name) for name in names]

    def _enter_with_connections(self, context: PyStateContext) -> str:
        """Calls `enter`, and provides the connections whether or not an override calls `super().enter`."""
        # A list from an earlier visit of this state stays.
        own = getattr(self, "connections", [])
        if own != [] or isinstance(getattr(type(self), "connections", None), property):
            return self.enter(context)
        self.connections = lazy = _LazyConnections(lambda: self._default_connections(context))
        try:
            return self.enter(context)
        finally:
            lazy.is_entering = False
            # `enter` may have filled the original list through another name.
            if own != [] and self.connections is lazy:
                self.connections = own

    def execute_concurrent_operations(self, operations: List[Dict[str, Any]]) -> List[Dict[str, Any]]:
        """Performs operations on all connections at once; those of one connection keep their order.

        An operation has `connection_id` (an index), `operation` (query, start_transaction, commit, rollback) and, for a query, `query`.
        A query may also have `parameters`.
        Results come in the order of the operations. One that failed has the status `error` and says why in `error`.
        """
        queues: Dict[Any, List[int]] = {}
        for place, operation in enumerate(operations):
            queues.setdefault(operation.get("connection_id", 0), []).append(place)
        results: List[Dict[str, Any]] = [{} for _ in operations]

        def perform(places: List[int]) -> None:
            for place in places:
                results[place] = self._perform(operations[place])

        with ThreadPoolExecutor(max_workers=max(1, len(queues))) as threads:
            list(threads.map(perform, queues.values()))
        return results

    def _perform(self, operation: Dict[str, Any]) -> Dict[str, Any]:
        number = operation.get("connection_id", 0)
        name = operation.get("operation")
        outcome: Dict[str, Any] = {"connection_id": number, "result": None}
        if not isinstance(number, int) or not 0 <= number < len(self.connections):
            return {**outcome, "status": "error", "error": f"there is no connection {number!r}"}
        connection = self.connections[number]
        try:
            if name == "query":
                query = _bind(operation["query"], operation.get("parameters"))
                return {**outcome, "result": connection.execute_query(query), "status": "success"}
            if name == "start_transaction":
                connection.start_transaction()
                return {**outcome, "status": "transaction_started"}
            if name == "commit":
                connection.commit()
                return {**outcome, "status": "committed"}
            if name == "rollback":
                connection.rollback()
                return {**outcome, "status": "rolled_back"}
            return {**outcome, "status": "error", "error": f"there is no operation {name!r}"}
        except Exception as error:  # pylint: disable=broad-except
            return {**outcome, "status": "error", "error": str(error), "exception": error}


def _is_error(state: Any) -> bool:
    return isinstance(state, str) and state.lower().startswith("error")


def _enter(handler: PyStateHandler, context: PyStateContext) -> str:
    if isinstance(handler, MultiConnectionTestHandler):
        return handler._enter_with_connections(context)  # pylint: disable=protected-access
    return handler.enter(context)


class PyWorkflow(MultiConnectionTestHandler):
    """Named states, each with a handler, as one test. What `execute` of one returns is the next, until `PyState.completed()`.

    All of them get the same context: its connections, `connection_count` of them, and its `data`. A handler is made once, and keeps its
    attributes when its state is reached again.
    """

    #: How many are in `context.connections`.
    connection_count: int = 1
    initial: str = ""
    states: Dict[str, Type[PyStateHandler]] = {}
    #: Where a state may lead. One that is not listed may lead anywhere.
    transitions: Dict[str, List[str]] = {}
    #: States that it may pass through: one that runs in circles ends there.
    max_steps: int = 1000

    def __init__(self) -> None:
        super().__init__(connection_count=type(self).connection_count)

    def enter(self, context: PyStateContext) -> str:
        # One is there already.
        return super().enter(context) if self.connection_count > 1 else PyState.connecting()

    def _default_connections(self, context: PyStateContext) -> List[Connection]:
        return super()._default_connections(context) if self.connection_count > 1 else list(context.connections or [])

    def execute(self, context: PyStateContext) -> str:
        known = [*self.states, PyState.completed()]
        for name in [self.initial, *self.transitions, *(to for all_of_one in self.transitions.values() for to in all_of_one)]:
            if name not in known:
                raise ValueError(f"{type(self).__name__} names {name!r}, which has no handler")
        if self.connection_count > 1 and context.connections == [context.connection]:
            context.connections = list(self.connections)
        handlers = {name: handler() for name, handler in self.states.items()}
        state = self.initial
        for _ in range(self.max_steps):
            _reached(state)
            following = self._visit(handlers[state], context)
            if _is_error(following):
                return following
            allowed = self.transitions.get(state, known)
            if following not in allowed:
                return PyState.error(f"it may lead to {', '.join(allowed) or 'nothing'}, not to {following}")
            if following == PyState.completed():
                return following
            state = following
        return PyState.error(f"no end after {self.max_steps} steps")

    @staticmethod
    def _visit(handler: PyStateHandler, context: PyStateContext) -> str:
        try:
            entered = _enter(handler, context)
            following = entered if _is_error(entered) else handler.execute(context)
        except BaseException:
            try:
                handler.exit(context)
            except Exception:  # pylint: disable=broad-except
                pass  # The first failure is the one to tell.
            raise
        handler.exit(context)
        return following
