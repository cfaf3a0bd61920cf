/** The number of awaiting functions that `awaitingMarks` examines. */
const maxFrames = 100;

/**
 * Runs `work` so that the calls that it awaits can find `mark` with `awaitingMarks`. The mark consists of letters and
 * digits, and becomes part of a function's name in V8's async stack traces.
 *
 * `AsyncLocalStorage` does the same job more reliably, but before Node 24 it slows every promise of the process.
 */
export function runMarked<T>(mark: string, work: () => Promise<T>): Promise<T> {
  const marked = async (): Promise<T> => {
    // Only a function that is suspended at an `await` appears in the trace.
    const result = await work();
    return result;
  };
  return Object.defineProperty(marked, 'name', { value: `awaitedBy_${mark}` })();
}

/**
 * Returns the marks of the `runMarked` calls that are waiting for the caller, which must have passed an `await` itself.
 * It costs one stack trace. It misses marks beyond a queue, an event emitter, or a promise with several consumers.
 */
export function awaitingMarks(): string[] {
  const limit = Error.stackTraceLimit;
  // Unlike an assignment, this does not throw under `--frozen-intrinsics`.
  Reflect.set(Error, 'stackTraceLimit', maxFrames);
  const trace = new Error('trace');
  Reflect.set(Error, 'stackTraceLimit', limit);
  return String(trace.stack).match(/(?<=awaitedBy_)\w+/g) ?? [];
}
