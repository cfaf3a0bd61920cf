import { SeededRandom } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import type { TestFailure, TestResult } from '@tikv-client/sql-test';
import { describeOpen, TestFaults } from '@tikv-client/sql-test/internal';
import type { TargetFaults } from '@tikv-client/workloads';
import { realFaultNames } from '../../target/trouble/real-faults.js';
import { PhaseTimes } from './phase-times.js';
import { PluginSessions } from './plugin-sessions.js';
import { PythonEndedError, PythonProcess } from './python-process.js';

/** What handlers find in their context. Null where nothing is known. */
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
  /** Handlers get real connections to it; without it mock ones. */
  readonly server?: SqlServer | undefined;
  /** Whom handlers with faults connect to, and what can happen to it. Without it they are skipped. */
  readonly trouble?: { readonly server: SqlServer; readonly faults: TargetFaults } | undefined;
  /** Names a schema for a handler, which is made before it and dropped after it. Default: all work in the one of the context. */
  readonly schemaOf?: ((handler: string) => string) | undefined;
  /** Leaves the schemas of handlers that failed. */
  readonly keepFailedSchemas?: boolean | undefined;
  readonly context: PluginContext;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Longest time of one handler, and of loading the file. */
  readonly timeoutMs: number;
  /** Which handlers run; the others are not reported. Default: all. */
  readonly selects?: ((handler: string, faults: readonly string[]) => boolean) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface PythonRunDeps {
  readonly clock: Clock;
  readonly openServer: (options: SqlServerOptions) => Promise<SqlServer>;
}

/** A file that is no plugin: it does not import, or holds no handler. The message is one line and names the file. */
export class PluginLoadError extends Error {
  override readonly name = 'PluginLoadError';
  /** `empty`: it loads, and there is nothing to run in it. */
  readonly kind: 'refused' | 'empty';

  constructor(message: string, kind: 'refused' | 'empty' = 'refused', options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

interface FoundHandler {
  readonly name: string;
  /** Why it does not run. */
  readonly skip: string | null;
  /** Why it fails without running, such as a misspelt `execute`. */
  readonly defect: string | null;
  /** What it does to its server. */
  readonly faults: readonly string[];
}

interface HandlerOutcome {
  readonly state: string | null;
  /** Where it returned that: `enter`, `execute`, or a state of a workflow. */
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

/** A process with the file loaded in it. */
interface LoadedPlugin {
  readonly process: PythonProcess;
  readonly handlers: readonly FoundHandler[];
}

/**
 * Runs the handlers of one Python file, in their order, each with connections of its own. A handler that hangs or takes its process down
 * fails alone: the next one gets a new process. Throws PluginLoadError and PythonMissingError.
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
      answer: sessions.answer,
      onPhase: (phase) => steps.enter(phase),
      onStatement: (asked) => sessions.note(asked),
    });
    try {
      const asked = process.ask<{ readonly handlers?: FoundHandler[]; readonly refused?: string }>('load', {
        path: file,
      });
      const answer = await within(clock, timeoutMs, signal, asked);
      if (answer === late) {
        const where = placeIn(file, await process.interrogate());
        throw new PluginLoadError(`${file} does not load: it still hangs after ${timeoutMs} ms${where}`);
      }
      if (answer.refused !== undefined) throw new PluginLoadError(`${file} does not load: ${answer.refused}`);
      const handlers = answer.handlers ?? [];
      const known = realFaultNames(true);
      const unknown = handlers.flatMap(({ faults }) => faults).find((name) => !known.includes(name));
      if (unknown !== undefined)
        throw new PluginLoadError(`${file}: there is no fault ${unknown}; known: ${known.join(', ')}`);
      return { process, handlers };
    } catch (error) {
      await process.close();
      if (error instanceof PythonEndedError)
        throw new PluginLoadError(`${file} does not load: ${error.message} while importing it`, 'refused', {
          cause: error,
        });
      throw error;
    }
  };

  /** What the handler's end leaves for people to see. */
  type Ended = Partial<TestResult> & Pick<TestResult, 'outcome'>;

  const perform = async (handler: FoundHandler, context: PluginContext, real: boolean): Promise<Ended> => {
    loaded ??= await load();
    const { process } = loaded;
    try {
      const parameters = { name: handler.name, context, real };
      const outcome = await within(clock, timeoutMs, signal, process.ask<HandlerOutcome>('run', parameters));
      const output = await process.takeOutput();
      if (outcome !== late) {
        const failure = failureOf(file, outcome);
        // The state that it ended in is judged, too.
        return { ...endedBy(failure), assertions: outcome.assertions + (failure === undefined ? 1 : 0), output };
      }
      const phase = steps.phase;
      const where = placeIn(file, await process.interrogate());
      loaded = undefined;
      const message = `hung in ${phase}${where}, given up after ${timeoutMs} ms`;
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
    const faults = new TestFaults(handler.faults, options.trouble?.faults, new SeededRandom(id));
    const obstacle = options.server === undefined && handler.faults.length > 0 ? onMocks : faults.skipReason;
    if (handler.defect !== null)
      return {
        ...resultOf(file, handler),
        ...endedBy({ kind: 'error', message: handler.defect, steps: [] }),
        startedAt,
      };
    const skip = handler.skip ?? obstacle;
    if (skip !== undefined) return { ...resultOf(file, handler), outcome: 'skipped', reason: skip, startedAt };
    steps = new PhaseTimes(clock);
    const server = handler.faults.length > 0 ? options.trouble?.server : options.server;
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
    // Before connections end: on a network that stands still none would.
    const healing = await faults.end().catch((error: unknown) => error);
    const asked = await sessions.end();
    const open = describeOpen(asked.statements.filter(({ durationMs }) => durationMs === undefined));
    if (ended.failure?.kind === 'timeout' && open !== '')
      ended = { ...ended, ...endedBy({ ...ended.failure, message: `${ended.failure.message}: ${open}` }) };
    const cleanupFailures = healing === undefined ? [] : [`healing faults: ${messageOf(healing)}`];
    if (ended.outcome !== 'failed' || options.keepFailedSchemas !== true)
      await manage('DROP DATABASE IF EXISTS').catch((error: unknown) =>
        cleanupFailures.push(`dropping the schema ${schema}: ${messageOf(error)}`),
      );
    if (cleanupFailures.length > 0) ended = { ...ended, cleanupFailures };
    const times = { startedAt, durationMs: clock.monotonic() - begin };
    const { output, ...told } = ended;
    return { ...resultOf(file, handler), steps: phases, ...asked, ...told, ...(output ? { output } : {}), ...times };
  };

  try {
    loaded = await load();
    const { handlers } = loaded;
    if (handlers.length === 0)
      throw new PluginLoadError(
        `${file} holds no handler: define a class on PyStateHandler, with execute(self, context)`,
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

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function endedBy(failure: TestFailure | undefined): Pick<TestResult, 'outcome' | 'reason' | 'failure'> {
  return failure === undefined ? { outcome: 'passed' } : { outcome: 'failed', reason: failure.message, failure };
}

function failureOf(file: string, { failure, state, phase: last }: HandlerOutcome): TestFailure | undefined {
  if (failure !== null) {
    const { kind, phase, type, message, line, text } = failure;
    const source = line === null ? undefined : { file, line, text: text ?? '' };
    const where = line === null ? '' : ` (line ${line})`;
    const said = kind === 'exception' ? `${type} in ${phase}: ${message}` : message;
    return { kind: kind === 'assertion' ? 'assertion' : 'error', message: `${said}${where}`, steps: [phase], source };
  }
  if (state?.toLowerCase() === 'completed') return undefined;
  const step = last ?? 'execute';
  const message = /^error\b/i.test(state ?? '')
    ? `returned ${state}${step === 'execute' || step === 'enter' ? '' : ` (in ${step})`}`
    : `ended in ${state === null ? 'no state' : state}, not in Completed`;
  return { kind: 'assertion', message, steps: [step], expected: 'Completed', actual: state ?? 'None' };
}

/** The innermost line of the file in what faulthandler printed. */
function placeIn(file: string, traceback: string): string {
  const name = file.split('/').at(-1) ?? file;
  const frames = [...traceback.matchAll(/File "([^"]+)", line (\d+)/g)];
  const own = frames.find(([, path]) => path?.split('/').at(-1) === name);
  return own === undefined ? '' : ` at line ${own[2]}`;
}

const onMocks = 'mock connections suffer no faults: name a server with --target';

const late: unique symbol = Symbol('late');

/** The answer, or `late`. Rejects with the signal's reason. */
async function within<T>(
  clock: Clock,
  timeoutMs: number,
  signal: AbortSignal | undefined,
  answer: Promise<T>,
): Promise<T | typeof late> {
  const done = new AbortController();
  const signals = signal === undefined ? done.signal : AbortSignal.any([signal, done.signal]);
  const timeout = clock.sleep(timeoutMs, signals).then((): typeof late => late);
  timeout.catch(() => undefined);
  try {
    return await Promise.race([answer, timeout]);
  } finally {
    done.abort();
    answer.catch(() => undefined);
  }
}
