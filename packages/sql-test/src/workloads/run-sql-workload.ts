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

export interface RunSqlWorkloadOptions extends Omit<SessionOptions, 'database'> {
  /** An empty schema. Default: one of its own, dropped in the end. */
  readonly database?: string | undefined;
  /** Default 8. */
  readonly clients?: number | undefined;
  /** Of all clients together. Default 1,000 where no `durationMs` is given. */
  readonly operations?: number | undefined;
  readonly durationMs?: number | undefined;
  /** Ends the work early, and what was done is judged; `signal` ends everything. */
  readonly until?: AbortSignal | undefined;
  /** Filled in while clients work. */
  readonly statistics?: RunStatistics | undefined;
  /** How transactions begin. Default `BEGIN`. */
  readonly begin?: string | undefined;
  /** Default 1. */
  readonly seed?: number | string | undefined;
  /** How long a client goes on trying to connect to a server that is down. Default 30,000. */
  readonly patienceMs?: number | undefined;
  /** Told after every operation how many there were: the moment for a fault. */
  readonly onProgress?: ((operations: number) => void) | undefined;
  /** Waited for when all clients have stopped, and before what they left is read. */
  readonly beforeJudging?: (() => Promise<void>) | undefined;
  readonly clock?: Clock | undefined;
}

export interface SqlWorkloadResult {
  readonly workload: string;
  /** Whether every promise was kept, as far as was shown. */
  readonly ok: boolean;
  readonly invariants: readonly Invariant[];
  readonly operations: Readonly<Record<OperationOutcome, number>>;
  readonly seed: string;
}

/** Lets clients work on a server, whatever happens to it meanwhile, and judges what they saw. */
export async function runSqlWorkload(
  server: SqlServer,
  workload: SqlWorkload,
  options: RunSqlWorkloadOptions = {},
): Promise<SqlWorkloadResult> {
  checkServer(server);
  if (typeof (workload as Partial<SqlWorkload> | undefined)?.begin !== 'function')
    throw InvalidArgumentError.of('workload', 'a workload, as sqlBank() makes one', workload);
  const { clock = systemClock, clients = 8, seed = 1 } = options;
  // Nobody at work keeps every promise.
  if (!Number.isInteger(clients) || clients < 1)
    throw InvalidArgumentError.of('clients', 'an integer above 0', clients);
  const database = options.database ?? `workload_${workload.name.replaceAll('-', '_')}_${Math.trunc(clock.now())}`;
  const admin = { ...options, database: undefined, isolation: undefined, prepare: undefined, clock };
  const own = options.database === undefined;
  try {
    {
      await using s = await openSessions(server, ['setup'], admin);
      if (own) await s.setup.query(`CREATE DATABASE ${database}`);
      await s.setup.query(`USE ${database}`);
      for (const statement of workload.tables) await s.setup.query(statement);
    }
    const run = workload.begin(() => clock.monotonic());
    const crowd = new Crowd(server, run, { ...options, database, clock });
    await crowd.workTogether(clients, new SeededRandom(String(seed)));
    options.statistics?.end(clock.monotonic());
    await options.beforeJudging?.();
    await using s = await crowd.connect('judge');
    const judged = await run.judge(s.judge);
    const setting = workload.wantsSnapshots === true ? settingForSnapshots(server) : undefined;
    const isLess = setting !== undefined && options.prepare?.includes(setting) !== true;
    const invariants = isLess ? judged.map((one) => withSetting(one, setting)) : judged;
    return {
      workload: workload.name,
      ok: invariants.every(({ result }) => result === 'held'),
      invariants,
      operations: crowd.counts,
      seed: String(seed),
    };
  } finally {
    // Whatever became of it. Only a server that is gone keeps the schema.
    if (own) await dropSchema(server, database, { ...admin, signal: undefined }).catch(() => {});
  }
}

async function dropSchema(server: SqlServer, database: string, options: SessionOptions): Promise<void> {
  await using s = await openSessions(server, ['cleaner'], options);
  await s.cleaner.query(`DROP DATABASE IF EXISTS ${database}`);
}

/** Who never asked for snapshot isolation is told how: the server may be as good as it says. */
function withSetting(invariant: Invariant, setting: string): Invariant {
  if (invariant.result !== 'violated') return invariant;
  const hint = `unless it is set, servers keep less than snapshot isolation: --prepare "${setting}"`;
  return { ...invariant, findings: [...invariant.findings, hint] };
}

class Crowd {
  readonly counts: Record<OperationOutcome, number> = { done: 0, failed: 0, unknown: 0 };
  readonly #server: SqlServer;
  readonly #run: SqlWorkloadRun;
  readonly #options: RunSqlWorkloadOptions & { readonly clock: Clock };
  readonly #until: number;
  readonly #most: number;
  #begun = 0;
  /** What no client can go on after. */
  #problem: { readonly error: unknown } | undefined;

  constructor(server: SqlServer, run: SqlWorkloadRun, options: RunSqlWorkloadOptions & { readonly clock: Clock }) {
    this.#server = server;
    this.#run = run;
    this.#options = options;
    const { clock, durationMs, operations = durationMs === undefined ? 1_000 : Infinity } = options;
    this.#until = clock.monotonic() + (durationMs ?? Infinity);
    this.#most = operations;
  }

  /** Rejects with the first error that ends a client, when all the others have ended, too. */
  async workTogether(clients: number, random: SeededRandom): Promise<void> {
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
    // A client whose connection broke comes back as another one: what it last did may still take place.
    for (let life = 0; this.#goesOn(); life++) {
      await using sessions = await this.connect(name);
      let alive = true;
      while (alive && this.#goesOn()) {
        this.#begun++;
        const operation = this.#run.next(`${name}.${life}`, random);
        const { end, connected } = await this.#perform(operation, sessions[name] as Session);
        operation.ended(end);
        this.counts[end]++;
        alive = connected;
        onProgress?.(this.#begun);
      }
    }
  }

  #goesOn(): boolean {
    const { clock, signal, until } = this.#options;
    const isAsked = signal?.aborted !== true && until?.aborted !== true && this.#problem === undefined;
    return isAsked && this.#begun < this.#most && clock.monotonic() < this.#until;
  }

  connect<const Name extends string>(name: Name): ReturnType<typeof openSessions<Name>> {
    const { clock, patienceMs = 30_000, signal } = this.#options;
    const deadline = clock.monotonic() + patienceMs;
    return retry(() => openSessions(this.#server, [name], this.#options), {
      attempts: Number.MAX_SAFE_INTEGER,
      baseMs: 20,
      maxMs: 200,
      clock,
      signal,
      worthwhile: (error) => sqlErrorOf(error)?.class === 'connection' && clock.monotonic() < deadline,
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
      // A transaction that never came to its COMMIT has left nothing.
      const open = !operation.transaction && (!connected || cause.class === 'interrupted');
      note(open ? undeterminedCode : cause.class);
      return { end: open ? 'unknown' : 'failed', connected };
    }
  }
}
