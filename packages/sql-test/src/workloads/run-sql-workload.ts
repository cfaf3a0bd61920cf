import { InvalidArgumentError } from '@tikv-client/errors';
import { SeededRandom, systemClock } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';
import { openSessions, retry, runSqlTransaction, sqlErrorOf } from '@tikv-client/sql-session';
import type { Session, SessionOptions, SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import type { Invariant, RunStatistics } from '@tikv-client/workloads';
import { undeterminedCode } from '@tikv-client/workloads/internal';
import { settingForSnapshots } from './snapshot-isolation.js';
import type { OperationOutcome, SqlOperation, SqlWorkload, SqlWorkloadRun } from './sql-workload.js';

/** MySQL's `ER_DB_CREATE_EXISTS`. */
const schemaExists = 1007;

/** Options of {@link runSqlWorkload}. */
export interface RunSqlWorkloadOptions extends Omit<SessionOptions, 'database'> {
  /** An existing empty schema to work in. Default: a temporary schema that is dropped afterwards. */
  readonly database?: string | undefined;
  /** The number of concurrent clients. Default 8. */
  readonly clients?: number | undefined;
  /** The total number of operations. Default 1,000, or no limit if `durationMs` is set. */
  readonly operations?: number | undefined;
  /** How long to run, in milliseconds. Default: no limit. */
  readonly durationMs?: number | undefined;
  /** Stops the clients early and checks the history so far. By contrast, `signal` cancels the whole run. */
  readonly until?: AbortSignal | undefined;
  /** Receives the latency and outcome of each operation. */
  readonly statistics?: RunStatistics | undefined;
  /** The statement that starts each transaction. Default `BEGIN`. */
  readonly begin?: string | undefined;
  /** The seed of the clients' operations. Default 1. */
  readonly seed?: number | string | undefined;
  /** How long a client keeps trying to connect to a server that is down, in milliseconds. Default 30,000. */
  readonly reconnectTimeoutMs?: number | undefined;
  /** @deprecated Use `reconnectTimeoutMs`. */
  readonly patienceMs?: number | undefined;
  /** Called after each operation with the number started so far. Use it to inject faults. */
  readonly onProgress?: ((operations: number) => void) | undefined;
  /** Awaited after all clients have stopped and before the final state is read. Use it to heal faults. */
  readonly beforeCheck?: (() => Promise<void>) | undefined;
  /** @deprecated Use `beforeCheck`. */
  readonly beforeJudging?: (() => Promise<void>) | undefined;
  /** The clock for the duration and the history. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** The result of {@link runSqlWorkload}. */
export interface SqlWorkloadResult {
  /** The workload's name. */
  readonly workload: string;
  /** Whether every invariant held. */
  readonly ok: boolean;
  /** The result of each invariant. */
  readonly invariants: readonly Invariant[];
  /** The number of operations with each outcome. */
  readonly operations: Readonly<Record<OperationOutcome, number>>;
  /** The seed of the run. */
  readonly seed: string;
}

/**
 * Runs a workload with concurrent clients, which reconnect after faults, and checks its invariants.
 *
 * @example
 * const { ok, invariants } = await runSqlWorkload(server, sqlBank(), { clients: 8, durationMs: 10_000 });
 */
export async function runSqlWorkload(
  server: SqlServer,
  workload: SqlWorkload,
  options: RunSqlWorkloadOptions = {},
): Promise<SqlWorkloadResult> {
  checkServer(server);
  if (typeof (workload as Partial<SqlWorkload> | undefined)?.begin !== 'function')
    throw InvalidArgumentError.of('workload', 'a workload such as sqlBank()', workload);
  const { clock = systemClock, clients = 8, seed = 1 } = options;
  // With no clients, every invariant would hold vacuously.
  if (!Number.isInteger(clients) || clients < 1)
    throw InvalidArgumentError.of('clients', 'a positive integer', clients);
  const database = options.database ?? `workload_${workload.name.replaceAll('-', '_')}_${Math.trunc(clock.now())}`;
  const admin = { ...options, database: undefined, isolation: undefined, prepare: undefined, clock };
  let own = options.database === undefined;
  try {
    {
      await using s = await openSessions(server, ['setup'], admin);
      if (own) {
        await s.setup.query(`CREATE DATABASE ${database}`).catch((error: unknown) => {
          // An existing schema belongs to another run. After any other error, the statement may have taken effect.
          own = sqlErrorOf(error)?.errno !== schemaExists;
          throw error;
        });
      }
      await s.setup.query(`USE ${database}`);
      for (const statement of workload.tables) await s.setup.query(statement);
    }
    const run = workload.begin(() => clock.monotonic());
    const group = new ClientGroup(server, run, { ...options, database, clock });
    await group.runAll(clients, new SeededRandom(String(seed)));
    options.statistics?.end(clock.monotonic());
    await (options.beforeCheck ?? options.beforeJudging)?.();
    await using s = await group.connect('judge');
    const checked = await run.judge(s.judge);
    const setting = workload.wantsSnapshots === true ? settingForSnapshots(server) : undefined;
    const lacksSetting = setting !== undefined && options.prepare?.includes(setting) !== true;
    const invariants = lacksSetting ? checked.map((one) => withSetting(one, setting)) : checked;
    return {
      workload: workload.name,
      ok: invariants.every(({ result }) => result === 'held'),
      invariants,
      operations: group.counts,
      seed: String(seed),
    };
  } finally {
    // Drop the schema whatever the outcome. Ignore a failure to drop it, because the server may be down.
    if (own) await dropSchema(server, database, { ...admin, signal: undefined }).catch(() => {});
  }
}

async function dropSchema(server: SqlServer, database: string, options: SessionOptions): Promise<void> {
  await using s = await openSessions(server, ['cleaner'], options);
  await s.cleaner.query(`DROP DATABASE IF EXISTS ${database}`);
}

/**
 * Adds to a violated invariant a hint on how to enable snapshot isolation. Without that setting, the violation may be
 * allowed at the server's isolation level, and need not be a bug.
 */
function withSetting(invariant: Invariant, setting: string): Invariant {
  if (invariant.result !== 'violated') return invariant;
  const hint = `the server provides snapshot isolation only with this setting: --prepare "${setting}"`;
  return { ...invariant, findings: [...invariant.findings, hint] };
}

class ClientGroup {
  readonly counts: Record<OperationOutcome, number> = { done: 0, failed: 0, unknown: 0 };
  readonly #server: SqlServer;
  readonly #run: SqlWorkloadRun;
  readonly #options: RunSqlWorkloadOptions & { readonly clock: Clock };
  readonly #until: number;
  readonly #maxOperations: number;
  #begun = 0;
  /** The first fatal error, which stops all clients. */
  #problem: { readonly error: unknown } | undefined;

  constructor(server: SqlServer, run: SqlWorkloadRun, options: RunSqlWorkloadOptions & { readonly clock: Clock }) {
    this.#server = server;
    this.#run = run;
    this.#options = options;
    const { clock, durationMs, operations = durationMs === undefined ? 1_000 : Infinity } = options;
    this.#until = clock.monotonic() + (durationMs ?? Infinity);
    this.#maxOperations = operations;
  }

  /** Runs the clients. After all have stopped, rejects with the first fatal error, if any. */
  async runAll(clients: number, random: SeededRandom): Promise<void> {
    await Promise.all(
      Array.from({ length: clients }, async (_, at) => {
        try {
          await this.#work(`c${at}`, random.fork(`c${at}`));
        } catch (error) {
          this.#problem ??= { error };
        }
      }),
    );
    if (this.#problem !== undefined) throw this.#problem.error;
  }

  async #work(name: string, random: Random): Promise<void> {
    const { onProgress } = this.#options;
    // A client whose connection broke continues under a new process name in the history, because its last operation may
    // still take effect.
    for (let incarnation = 0; this.#shouldContinue(); incarnation++) {
      await using sessions = await this.connect(name);
      let alive = true;
      while (alive && this.#shouldContinue()) {
        this.#begun++;
        const operation = this.#run.next(`${name}.${incarnation}`, random);
        const { end, connected } = await this.#perform(operation, sessions[name] as Session);
        operation.ended(end);
        this.counts[end]++;
        alive = connected;
        onProgress?.(this.#begun);
      }
    }
  }

  #shouldContinue(): boolean {
    const { clock, signal, until } = this.#options;
    const isActive = signal?.aborted !== true && until?.aborted !== true && this.#problem === undefined;
    return isActive && this.#begun < this.#maxOperations && clock.monotonic() < this.#until;
  }

  connect<const Name extends string>(name: Name): ReturnType<typeof openSessions<Name>> {
    const { clock, patienceMs = 30_000, reconnectTimeoutMs = patienceMs, signal } = this.#options;
    const deadline = clock.monotonic() + reconnectTimeoutMs;
    return retry(() => openSessions(this.#server, [name], this.#options), {
      attempts: Number.MAX_SAFE_INTEGER,
      baseMs: 20,
      maxMs: 200,
      clock,
      signal,
      shouldRetry: (error) => sqlErrorOf(error)?.class === 'connection' && clock.monotonic() < deadline,
    });
  }

  async #perform(operation: SqlOperation, session: Session): Promise<{ end: OperationOutcome; connected: boolean }> {
    const { begin, clock, signal, statistics } = this.#options;
    const from = clock.monotonic();
    const note = (error?: string): void => {
      const to = clock.monotonic();
      statistics?.record(operation.transaction ? 'transaction' : 'statement', to, to - from, error);
    };
    try {
      if (!operation.transaction) {
        await operation.perform(session);
        note();
        return { end: 'done', connected: true };
      }
      const { end } = await runSqlTransaction(session, () => operation.perform(session), {
        attempts: 1,
        begin,
        clock,
        signal,
      });
      note(end === 'committed' ? undefined : undeterminedCode);
      return end === 'committed' ? { end: 'done', connected: true } : { end: 'unknown', connected: false };
    } catch (error) {
      const cause = sqlErrorOf(error);
      if (cause === undefined || cause.class === 'statement') throw error;
      const connected = cause.class !== 'connection';
      // A transaction that never reached COMMIT has had no effect.
      const open = !operation.transaction && (!connected || cause.class === 'interrupted');
      note(open ? undeterminedCode : cause.class);
      return { end: open ? 'unknown' : 'failed', connected };
    }
  }
}
