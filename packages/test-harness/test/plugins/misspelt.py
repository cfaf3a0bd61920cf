"""Handlers whose test is in a method that the harness never calls, and two that only look like it."""

from test_rig_python import PyState, PyStateContext, PyStateHandler


class Misspelt(PyStateHandler):
    def exeucte(self, context: PyStateContext) -> str:
        return PyState.error("never reached")


class MisspeltBesideEnter(PyStateHandler):
    def enter(self, context: PyStateContext) -> str:
        return PyState.connecting()

    def excute(self, context: PyStateContext) -> str:
        return PyState.error("never reached")


class OtherName(PyStateHandler):
    def run(self, context: PyStateContext) -> str:
        return PyState.error("never reached")


class Base(PyStateHandler):
    def entry(self) -> int:
        return 1


class PrintsContext(Base):
    def execute(self, context: PyStateContext) -> str:
        print(context)
        assert self.entry() == 2
        return PyState.completed()
