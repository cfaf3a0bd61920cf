import { TikvError } from './tikv-error.js';

/*
 * An error that is created when a response or a timer arrives has no frame of the application. While a promise's
 * handler runs, V8 can list the async functions that await its result. The functions here capture that list once a
 * call has failed, so a successful call pays for one promise and no stack trace.
 */

/** The errors that a caller has received, each with the stack that it had before. */
const delivered = new WeakMap<Error, string>();
/** A stack with this many lines is not extended. */
const maxStackLines = 50;

/**
 * Settles like `call`, and adds the functions that await the result to the stack of a `TikvError`. If one error fails
 * several calls, each further caller gets a copy with its own stack. Other errors, and the reason of `options.signal`,
 * pass unchanged.
 */
export function withCallerStack<T>(
  call: Promise<T>,
  options?: { readonly signal?: AbortSignal | undefined },
): Promise<T> {
  const signal = options?.signal;
  if (signal === undefined || signal === null) return call.catch(deliver);
  return call.catch((error: unknown) => {
    if (error === signal.reason) throw error;
    return deliver(error);
  });
}

/**
 * Like `withCallerStack`, for a call that runs the application's callback. An error that passes through the callback
 * stays the same object, and keeps the frames that it got there.
 */
export function withOuterCallerStack<T>(call: Promise<T>): Promise<T> {
  return call.catch(extend);
}

function deliver(error: unknown): never {
  if (!(error instanceof TikvError)) throw error;
  const stack = delivered.get(error) ?? String(error.stack);
  const own = delivered.has(error) ? copyOf(error) : error;
  delivered.set(own, stack);
  setStack(own, stack, deliver);
  throw own;
}

function extend(error: unknown): never {
  if (error instanceof TikvError) setStack(error, String(error.stack), extend);
  throw error;
}

/** Sets the stack to `stack`, followed by the frames below `handler` that it lacks. */
function setStack(error: Error, stack: string, handler: (error: unknown) => never): void {
  const trace: { stack?: unknown } = {};
  Error.captureStackTrace(trace, handler);
  const lines = stack.split('\n');
  const frames = lines.length < maxStackLines ? String(trace.stack).split('\n').slice(1) : [];
  // Unlike an assignment, this does not throw for a frozen error.
  Reflect.set(error, 'stack', [stack, ...frames.filter((frame) => !lines.includes(frame))].join('\n'));
}

function copyOf(error: Error): Error {
  const { stack: _stack, ...fields } = Object.getOwnPropertyDescriptors(error);
  // Start from a native error, which loggers and `util.types.isNativeError` recognise.
  const copy = Object.defineProperties(new Error(error.message), fields);
  const prototype = Reflect.getPrototypeOf(error);
  Reflect.setPrototypeOf(copy, prototype);
  // Getters and methods may use private fields, which only the original has.
  for (let from = prototype; from instanceof TikvError; from = Reflect.getPrototypeOf(from)) {
    for (const name of Object.getOwnPropertyNames(from)) {
      if (name === 'constructor' || name === 'name' || name === 'toJSON' || Object.hasOwn(copy, name)) continue;
      const member: unknown = Reflect.get(error, name);
      Object.defineProperty(copy, name, { value: typeof member === 'function' ? member.bind(error) : member });
    }
  }
  return copy;
}
