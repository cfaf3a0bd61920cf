import { InvalidArgumentError } from '@tikv-client/errors';
import { shareSignal, systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { capabilityOf } from '../sql/capabilities.js';
import type { ConnectOptions, QueryOptions, SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';
import { InfileDigest } from './infile-digest.js';
import { hiddenTexts, unmask } from './recorded-statement.js';
import { replayValue } from './recorded-value.js';
import type { RecordedResponse, RecordedSession, Recording } from './recording.js';
import { SchemaNames } from './schema-names.js';
import { connectionNameOf, SessionNames } from './session-names.js';

/**
 * The error for a statement or connection that is not in the recording. The run took another path, or the tests
 * changed.
 */
export class NotRecordedError extends Error {
  override readonly name = 'NotRecordedError';
  /** The name of the session. */
  readonly session: string;
  /** The statement that was sent. */
  readonly statement: string;

  constructor(session: string, statement: string, problem: string) {
    super(`${session}: not in the recording: ${statement} (${problem})`);
    this.session = session;
    this.statement = statement;
  }
}

/**
 * Creates a server that replays a recording. Each session must send its recorded statements in order.
 *
 * A response that waited for another session waits for that session again. A wait that ended by timeout lasts until
 * `lockWaits` has reported it, and a statement that was killed lasts until `kill`. Recorded delays are not reproduced.
 *
 * @example
 * const server = replayServer(parseRecording(await readFile('run.jsonl', 'utf8')));
 */
export function replayServer(
  recording: Recording,
  { name = 'recording' }: { readonly name?: string } = {},
  { clock = systemClock }: { readonly clock?: Pick<Clock, 'nextTurn'> } = {},
): SqlServer {
  if (!Array.isArray((recording as Partial<Recording> | undefined)?.sessions))
    throw InvalidArgumentError.of('recording', 'a recording returned by parseRecording(text)', recording);
  return new ReplayServer(recording, name, clock);
}

/**
 * A recording marks no lock waits if the server's lock views (its system tables of lock waits) were unavailable. A
 * pending statement then counts as blocked after this many `lockWaits` calls without a response to any session.
 * Sessions poll every 5 ms.
 */
const stalledPolls = 1_000;

interface Pending {
  readonly serverId: number;
  readonly answer: RecordedResponse;
  seenWaiting: boolean;
  readonly release: () => void;
}

class ReplayServer implements SqlServer {
  readonly product: SqlServer['product'];
  readonly version: string;
  readonly store: string | undefined;
  readonly address: string;
  readonly #sessions: ReadonlyMap<string, RecordedSession>;
  readonly #names = new SessionNames();
  readonly #schemas = new SchemaNames();
  /** The secrets that statements have supplied, by the number of their mask. */
  readonly #secrets = new Map<number, string>();
  readonly #responseCounts = new Map<string, number>();
  readonly #pending = new Set<Pending>();
  /** The connections that `kill` has named, until their killed statements have responded. */
  readonly #killed = new Set<number>();
  #pollsSinceAnswer = 0;
  readonly #clock: Pick<Clock, 'nextTurn'>;

  constructor({ product, version, store, sessions }: Recording, name: string, clock: Pick<Clock, 'nextTurn'>) {
    this.#clock = clock;
    this.product = product;
    this.version = version;
    this.store = store;
    this.address = `replay:${name}`;
    this.#sessions = new Map(sessions.map((session) => [session.session, session]));
  }

  has(capability: Parameters<SqlServer['has']>[0]): boolean {
    // A recording of TiDB without a store is from 0.7 or earlier. It lacks statements of the tests that need these.
    const isOld = this.product === 'tidb' && this.store === undefined;
    if (isOld && (capability === 'schema-states' || capability === 'shared-locks')) return false;
    return capabilityOf(this, capability);
  }

  readonly hasRecorded = (statement: string, connectionName: string): boolean => {
    const neutralStatement = this.#schemas.toNeutral(statement);
    return [...this.#sessions.values()].some(
      ({ session, answers }) =>
        connectionNameOf(session) === connectionName &&
        answers.some((answer) => hiddenTexts(answer, neutralStatement, undefined, (text) => text) !== undefined),
    );
  };

  async connect(options: ConnectOptions = {}): Promise<SqlConnection> {
    options.signal?.throwIfAborted();
    if (options.database !== undefined) this.#schemas.toNeutral(options.database);
    const name = this.#names.next(options.name);
    const session = this.#sessions.get(name);
    if (session === undefined)
      throw new NotRecordedError(name, 'a connection', 'no recorded session with this name remains');
    return new ReplayConnection(session, this.#schemas, this.#secrets, (answer, signal) =>
      this.#waitUntilDue(session, answer, signal),
    );
  }

  async lockWaits(): Promise<readonly LockWait[]> {
    const waits: LockWait[] = [];
    const isStalled = ++this.#pollsSinceAnswer >= stalledPolls;
    for (const each of this.#pending) {
      const kind = each.answer.waits ?? (isStalled ? 'unknown' : undefined);
      if (kind === undefined) continue;
      each.seenWaiting = true;
      waits.push({ waiter: each.serverId, blockers: [], kind, statement: each.answer.ask });
    }
    // Release responses in the next event-loop iteration, so that the caller sees the wait before the statement
    // completes.
    this.#clock.nextTurn(() => this.#releaseReady());
    return waits;
  }

  /** Releases the response that the recorded kill caused. */
  async kill(serverId: number): Promise<void> {
    this.#killed.add(serverId);
    this.#releaseReady();
  }

  async close(): Promise<void> {}

  async [Symbol.asyncDispose](): Promise<void> {}

  /**
   * Waits until the response that preceded this one in the recording has been delivered, then adds this response to its
   * session's count.
   */
  async #waitUntilDue(
    session: RecordedSession,
    answer: RecordedResponse,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    signal?.throwIfAborted();
    let leave = (): void => {};
    try {
      await new Promise<void>((resolve, reject) => {
        const pending = { serverId: session.serverId, answer, seenWaiting: false, release: resolve };
        const onAbort = (): void => reject(signal?.reason);
        if (signal !== undefined) shareSignal(signal).addEventListener('abort', onAbort, { once: true });
        leave = () => {
          signal?.removeEventListener('abort', onAbort);
          this.#pending.delete(pending);
        };
        this.#pending.add(pending);
        this.#releaseReady();
      });
    } finally {
      leave();
      if (answer.killed === true) this.#killed.delete(session.serverId);
      this.#pollsSinceAnswer = 0;
      this.#responseCounts.set(session.session, (this.#responseCounts.get(session.session) ?? 0) + 1);
      this.#releaseReady();
    }
  }

  #releaseReady(): void {
    for (const { serverId, answer, seenWaiting, release } of this.#pending) {
      const [session, count] = answer.after ?? ['', 0];
      const isDue = (this.#responseCounts.get(session) ?? 0) >= count;
      // A wait that no other response ended, such as a lock timeout, lasts until `lockWaits` has reported it.
      const hasWaited = answer.waits === undefined || answer.after !== undefined || seenWaiting;
      if (isDue && (answer.killed === true ? this.#killed.has(serverId) : hasWaited)) release();
    }
  }
}

class ReplayConnection implements SqlConnection {
  readonly serverId: number;
  readonly #session: RecordedSession;
  readonly #schemas: SchemaNames;
  readonly #secrets: Map<number, string>;
  readonly #waitUntilDue: (answer: RecordedResponse, signal: AbortSignal | undefined) => Promise<void>;
  #next = 0;

  constructor(
    session: RecordedSession,
    schemas: SchemaNames,
    secrets: Map<number, string>,
    waitUntilDue: (answer: RecordedResponse, signal: AbortSignal | undefined) => Promise<void>,
  ) {
    this.serverId = session.serverId;
    this.#session = session;
    this.#schemas = schemas;
    this.#secrets = secrets;
    this.#waitUntilDue = waitUntilDue;
  }

  async query(statement: string, options: QueryOptions = {}): Promise<SqlResult> {
    const answer = this.#match(statement, options);
    if (options.infile !== undefined) await this.#checkFile(statement, answer, options.infile);
    await this.#waitUntilDue(answer, options.signal);
    if (answer.abandoned === true)
      throw new NotRecordedError(this.#session.session, statement, 'the recorded run did not wait for its response');
    if (answer.error !== undefined) {
      const [errno, sqlState, message] = answer.error;
      throw new SqlError({ errno, sqlState, serverMessage: this.#schemas.toOwn(message), statement });
    }
    return this.#result(answer);
  }

  async reset(): Promise<void> {}

  drop(): void {}

  async close(): Promise<void> {}

  async [Symbol.asyncDispose](): Promise<void> {}

  #match(statement: string, { parameters }: QueryOptions): RecordedResponse {
    const text = (value: string): string => this.#schemas.toNeutral(value);
    const answer = this.#session.answers[this.#next];
    const place = `statement ${this.#next + 1}`;
    if (answer === undefined)
      throw new NotRecordedError(this.#session.session, statement, `the recorded session ends before ${place}`);
    const hidden = hiddenTexts(answer, statement, parameters, text);
    if (hidden === undefined)
      throw new NotRecordedError(this.#session.session, statement, `recorded ${place} is ${answer.ask}`);
    for (const [at, secret] of hidden.entries()) {
      const number = answer.masks?.[at];
      if (number !== undefined) this.#secrets.set(number, secret);
    }
    this.#next += 1;
    return answer;
  }

  async #checkFile(statement: string, answer: RecordedResponse, infile: AsyncIterable<Uint8Array>): Promise<void> {
    const sent = new InfileDigest(infile);
    for await (const _ of sent);
    if (sent.digest() !== answer.infile) {
      throw new NotRecordedError(this.#session.session, statement, 'the file differs from the recorded one');
    }
  }

  #result(answer: RecordedResponse): SqlResult {
    const text = (value: string): string => this.#schemas.toOwn(unmask(value, this.#secrets));
    const columns = (answer.columns ?? []).map(text);
    return {
      columns,
      rows: (answer.rows ?? []).map((row) =>
        Object.fromEntries(columns.map((column, at) => [column, replayValue(row[at] ?? null, text)])),
      ),
      ...(answer.kinds !== undefined && { kinds: answer.kinds }),
      affectedRows: answer.affected ?? 0,
      changedRows: answer.changed ?? 0,
      insertId: BigInt(answer.insertId ?? 0),
      warnings: answer.warnings ?? 0,
      info: text(answer.info ?? ''),
    };
  }
}
