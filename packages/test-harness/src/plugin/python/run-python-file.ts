import { SeededRandom } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import type { TestFailure, TestResult } from '@tikv-client/sql-test';
import { describeOpen, TestFaults } from '@tikv-client/sql-test/internal';
import { realFaultNames } from '../../target/faults/real-faults.js';
import type { FaultInjection } from '../../target/faults/real-faults.js';
import { PhaseTimes } from './phase-times.js';
import { PluginSessions } from './plugin-sessions.js';
import { PythonEndedError, PythonProcess } from './python-process.js';

/** The connection settings in the `context` argument of a handler (a Python test class). Unknown values are null. */
export interface PluginContext {
  readonly host: string | null;
  readonly port: number | null;
  readonly username: string | null;
  readonly password: string | null;
  readonly database: string | null;
}

export interface PythonRunOptions {
  /** The interpreter. Default `python3`. */
  readonly python?: string | undefined;
  /** The server that handlers connect to. Without it, they get mock connections. */
  readonly server?: SqlServer | undefined;
  /** The server for handlers that declare faults, with the faults to inject. Without it, those handlers are skipped. */
  readonly injection?: FaultInjection | undefined;
  /** Names a temporary schema for each handler. By default, all handlers use the schema of the context. */
  readonly schemaOf?: ((handler: string) => string) | undefined;
  /** Keeps the schemas of failed handlers. */
  readonly keepFailedSchemas?: boolean | undefined;
  readonly context: PluginContext;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The timeout of one handler, and of importing the file. */
  readonly timeoutMs: number;
  /** Selects the handlers to run. The others are not reported. By default, all run. */
  readonly selects?: ((handler: string, faults: readonly string[]) => boolean) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface PythonRunDeps {
  readonly clock: Clock;
  readonly openServer: (options: SqlServerOptions) => Promise<SqlServer>;
}

/** A Python file cannot be imported or defines no handler. The message is one line and names the file. */
export class PluginLoadError extends Error {
  override readonly name = 'PluginLoadError';
  /** `empty` if the file imports but defines no handler. */
  readonly kind: 'failed' | 'empty';

  constructor(message: string, kind: 'failed' | 'empty' = 'failed', options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

interface FoundHandler {
  readonly name: string;
  /** Why it is skipped. */
  readonly skip: string | null;
  /** Why it fails without running, such as a misspelt `execute`. */
  readonly defect: string | null;
  /** The faults that it injects. */
  readonly faults: readonly string[];
}

interface HandlerOutcome {
  readonly state: string | null;
  /** The phase that returned the state: `enter`, `execute`, or a state of a workflow. */
  readonly phase: string | null;
  readonly assertions: number;
  readonly failure: null | {
    readonly kind: 'assertion' | 'exception' | 'unanswered';
    readonly phase: string;
    readonly type: string;
    readonly message: string;
    readonly line: number | null;
    /** The source text of that line. */
    readonly text: string | null;
  };
}

/** A Python process that has imported the file. */
interface LoadedPlugin {
  readonly process: PythonProcess;
  readonly handlers: readonly FoundHandler[];
}

/**
 * Runs the handlers of one Python file in order, each with separate connections. If a handler hangs or crashes the
 * process, only that handler fails, and the next one gets a new process. Throws PluginLoadError or PythonMissingError.
 */
export async function* runPythonFile(
  file: string,
  options: PythonRunOptions,
  deps: PythonRunDeps,
): AsyncGenerator<TestResult, void> {
  const { clock } = deps;
  const { timeoutMs, signal } = options;
  const sessions = new PluginSessions({ openServer: deps.openServer, clock });
  let steps = new PhaseTimes(clock);
  let loaded: LoadedPlugin | undefined;

  const load = async (): Promise<LoadedPlugin> => {
    const process = await PythonProcess.start({
      python: options.python ?? 'python3',
      environment: options.environment,
      clock,
      handle: sessions.handle,
      onPhase: (phase) => steps.enter(phase),
      onStatement: (statement) => sessions.note(statement),
    });
    try {
      const loading = process.request<{ readonly handlers?: FoundHandler[]; readonly refused?: string }>('load', {
        path: file,
      });
      const response = await within(clock, timeoutMs, signal, loading);
      if (response === late) {
        const where = placeIn(file, await process.dumpStackAndClose());
        throw new PluginLoadError(`${file} cannot be loaded: the import timed out after ${timeoutMs} ms${where}`);
      }
      if (response.refused !== undefined) throw new PluginLoadError(`${file} cannot be loaded: ${response.refused}`);
      const handlers = response.handlers ?? [];
      const known = realFaultNames(true);
      const unknown = handlers.flatMap(({ faults }) => faults).find((name) => !known.includes(name));
      if (unknown !== undefined)
        throw new PluginLoadError(`${file}: unknown fault ${unknown}; available: ${known.join(', ')}`);
      return { process, handlers };
    } catch (error) {
      await process.close();
      if (error instanceof PythonEndedError)
        throw new PluginLoadError(`${file} cannot be loaded: ${error.message} while importing it`, 'failed', {
          cause: error,
        });
      throw error;
    }
  };

  /** The part of a result that running the handler determines. */
  type Ended = Partial<TestResult> & Pick<TestResult, 'outcome'>;

  const perform = async (handler: FoundHandler, context: PluginContext, real: boolean): Promise<Ended> => {
    loaded ??= await load();
    const { process } = loaded;
    try {
      const parameters = { name: handler.name, context, real };
      const outcome = await within(clock, timeoutMs, signal, process.request<HandlerOutcome>('run', parameters));
      const output = await process.takeOutput();
      if (outcome !== late) {
        const failure = failureOf(file, outcome);
        // The check that the handler finished in the state Completed counts as one more assertion.
        return { ...endedBy(failure), assertions: outcome.assertions + (failure === undefined ? 1 : 0), output };
      }
      const phase = steps.phase;
      const where = placeIn(file, await process.dumpStackAndClose());
      loaded = undefined;
      const message = `timed out in ${phase}${where} after ${timeoutMs} ms`;
      return { ...endedBy({ kind: 'timeout', message, steps: [phase] }), output };
    } catch (error) {
      if (signal?.aborted === true) return { outcome: 'skipped', reason: 'interrupted' };
      if (!(error instanceof PythonEndedError)) throw error;
      const output = await process.takeOutput();
      loaded = undefined;
      const message = `${error.message} in ${steps.phase}`;
      return { ...endedBy({ kind: 'crash', message, steps: [steps.phase] }), output };
    }
  };

  const run = async (handler: FoundHandler): Promise<TestResult> => {
    const startedAt = clock.now();
    const begin = clock.monotonic();
    const id = `${file}::${handler.name}`;
    const faults = new TestFaults(handler.faults, options.injection?.faults, new SeededRandom(id));
    const faultsUnavailable = options.server === undefined && handler.faults.length > 0 ? onMocks : faults.skipReason;
    if (handler.defect !== null)
      return {
        ...resultOf(file, handler),
        ...endedBy({ kind: 'error', message: handler.defect, steps: [] }),
        startedAt,
      };
    const skip = handler.skip ?? faultsUnavailable;
    if (skip !== undefined) return { ...resultOf(file, handler), outcome: 'skipped', reason: skip, startedAt };
    steps = new PhaseTimes(clock);
    const server = handler.faults.length > 0 ? options.injection?.server : options.server;
    sessions.begin({ handler: id, server, faults, steps });
    const schema = server === undefined ? undefined : options.schemaOf?.(handler.name);
    const manage = async (statement: string): Promise<void> => {
      if (schema === undefined || options.server === undefined) return;
      await using connection = await options.server.connect({ name: `${id}/schema` });
      await connection.query(`${statement} ${schema}`);
    };
    await manage('CREATE DATABASE');
    const database = schema ?? options.context.database;
    let ended = await perform(handler, { ...options.context, database }, server !== undefined);
    const phases = steps.end(ended.outcome === 'failed');
    // Heal the injected faults first, because connections cannot close on a stalled network.
    const healing = await faults.end().catch((error: unknown) => error);
    const statements = await sessions.end();
    const open = describeOpen(statements.statements.filter(({ durationMs }) => durationMs === undefined));
    if (ended.failure?.kind === 'timeout' && open !== '')
      ended = { ...ended, ...endedBy({ ...ended.failure, message: `${ended.failure.message}: ${open}` }) };
    const cleanupFailures = healing === undefined ? [] : [`healing faults: ${messageOf(healing)}`];
    if (ended.outcome !== 'failed' || options.keepFailedSchemas !== true)
      await manage('DROP DATABASE IF EXISTS').catch((error: unknown) =>
        cleanupFailures.push(`dropping the schema ${schema}: ${messageOf(error)}`),
      );
    if (cleanupFailures.length > 0) ended = { ...ended, cleanupFailures };
    const times = { startedAt, durationMs: clock.monotonic() - begin };
    const { output, ...verdict } = ended;
    return {
      ...resultOf(file, handler),
      steps: phases,
      ...statements,
      ...verdict,
      ...(output ? { output } : {}),
      ...times,
    };
  };

  try {
    loaded = await load();
    const { handlers } = loaded;
    if (handlers.length === 0)
      throw new PluginLoadError(
        `${file} defines no handler: add a subclass of PyStateHandler with execute(self, context)`,
        'empty',
      );
    for (const handler of handlers) {
      if (signal?.aborted === true) return;
      if (options.selects?.(handler.name, handler.faults) !== false) yield await run(handler);
    }
  } finally {
    await loaded?.process.close();
    await sessions.close();
  }
}

function resultOf(file: string, { name }: FoundHandler): Omit<TestResult, 'outcome'> {
  return {
    id: `${file}::${name}`,
    suite: 'python',
    title: name,
    tags: ['python'],
    assertions: 0,
    steps: [],
    notes: [],
    statements: [],
    statementsLeftOut: 0,
    seed: '',
    startedAt: 0,
    durationMs: 0,
  };
}

function endedBy(failure: TestFailure | undefined): Pick<TestResult, 'outcome' | 'reason' | 'failure'> {
  return failure === undefined ? { outcome: 'passed' } : { outcome: 'failed', reason: failure.message, failure };
}

function failureOf(file: string, { failure, state, phase: last }: HandlerOutcome): TestFailure | undefined {
  if (failure !== null) {
    const { kind, phase, type, message, line, text } = failure;
    const source = line === null ? undefined : { file, line, text: text ?? '' };
    const where = line === null ? '' : ` (line ${line})`;
    const summary = kind === 'exception' ? `${type} in ${phase}: ${message}` : message;
    return {
      kind: kind === 'assertion' ? 'assertion' : 'error',
      message: `${summary}${where}`,
      steps: [phase],
      source,
    };
  }
  if (state?.toLowerCase() === 'completed') return undefined;
  const step = last ?? 'execute';
  const message = /^error\b/i.test(state ?? '')
    ? `returned ${state}${step === 'execute' || step === 'enter' ? '' : ` (in ${step})`}`
    : `finished in state ${state ?? 'None'}, expected Completed`;
  return { kind: 'assertion', message, steps: [step], expected: 'Completed', actual: state ?? 'None' };
}

/** Finds the innermost frame in this file in faulthandler's traceback. */
function placeIn(file: string, traceback: string): string {
  const name = file.split('/').at(-1) ?? file;
  const frames = [...traceback.matchAll(/File "([^"]+)", line (\d+)/g)];
  const own = frames.find(([, path]) => path?.split('/').at(-1) === name);
  return own === undefined ? '' : ` at line ${own[2]}`;
}

const onMocks = 'faults need a server: specify one with --target';

const late: unique symbol = Symbol('late');

/** Resolves to the promise's value, or to `late` after the timeout. Rejects with the signal's reason. */
async function within<T>(
  clock: Clock,
  timeoutMs: number,
  signal: AbortSignal | undefined,
  promise: Promise<T>,
): Promise<T | typeof late> {
  const done = new AbortController();
  const signals = signal === undefined ? done.signal : AbortSignal.any([signal, done.signal]);
  const timeout = clock.sleep(timeoutMs, signals).then((): typeof late => late);
  timeout.catch(() => undefined);
  try {
    return await Promise.race([promise, timeout]);
  } finally {
    done.abort();
    promise.catch(() => undefined);
  }
}
