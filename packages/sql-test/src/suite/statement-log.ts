import type { Clock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import type { ConnectOptions, SqlServer, StepOutcome } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { describeAnswer } from './answer.js';
import { noteWaits } from './open-statements.js';
import type { OpenStatement } from './open-statements.js';
import type { StatementRecord } from './result.js';
import { shorten } from './show.js';

const maxRecords = 2000;
const maxStatementLength = 500;

interface Pending extends OpenStatement {
  seenWaiting: boolean;
  /** Whether the test has finished, so that a response is no longer recorded. */
  isOver: boolean;
}

type Open = { -readonly [Field in keyof StatementRecord]: StatementRecord[Field] };

/** Records the statements of a test's sessions, with their timings and results. */
export class StatementLog {
  readonly #clock: Clock;
  readonly #start: number;
  readonly #records: Open[] = [];
  readonly #pending = new Set<Pending>();
  /** The names of open connections, by server id. */
  readonly #names = new Map<number, string>();
  /** The number of statements started and connections closed so far. Either can release a lock. */
  #events = 0;
  #leftOut = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#start = clock.monotonic();
  }

  get records(): readonly StatementRecord[] {
    return this.#records.map((record) => ({ ...record }));
  }

  get leftOut(): number {
    return this.#leftOut;
  }

  /**
   * The index of the last record of this statement. Undefined if there is none, or if any statements were left out of
   * the log.
   */
  indexOf(statement: string, session?: string): number | undefined {
    const text = shorten(statement, maxStatementLength);
    const index = this.#records.findLastIndex(
      (record) => record.statement === text && (session === undefined || record.session === session),
    );
    return index < 0 || this.#leftOut > 0 ? undefined : index;
  }

  /** Wraps a server so that its statements are recorded. `naming` gives each connection its name. */
  watch(server: SqlServer, naming: (name: string | undefined) => string): SqlServer {
    const watched = interceptServer(server, {
      connecting: (options) => ({ ...options, name: naming(options.name) }),
      ending: ({ serverId }) => {
        // Closing a connection can unblock other sessions, as a COMMIT does.
        this.#events += 1;
        this.#names.delete(serverId);
      },
      connected: ({ serverId }, { name = '' }: ConnectOptions) => {
        this.#names.set(serverId, name);
        return async (call, next) => {
          const record = this.#begin(name, call.statement);
          const pending: Pending = { record, serverId, seenWaiting: false, isOver: false };
          this.#pending.add(pending);
          const before = this.#events;
          const recordOutcome = (outcome: StepOutcome): void => {
            // A lock wait counts only if another statement started, or a connection closed, before this statement
            // finished.
            const waited = pending.seenWaiting && this.#events > before;
            Object.assign(record, describeAnswer(call.statement, outcome, waited));
          };
          try {
            const result = await next(call);
            if (pending.isOver) return result;
            if (result.columns.length > 0) record.rows = result.rows.length;
            record.affectedRows = result.affectedRows;
            recordOutcome({ ok: true, result });
            return result;
          } catch (error) {
            if (pending.isOver) throw error;
            if (error instanceof SqlError) record.errno = error.errno;
            record.error = shorten(error instanceof Error ? error.message : String(error), maxStatementLength);
            recordOutcome({ ok: false, error });
            throw error;
          } finally {
            this.#pending.delete(pending);
            if (!pending.isOver) record.durationMs = this.#clock.monotonic() - this.#start - record.startedMs;
          }
        };
      },
    });
    return {
      ...watched,
      lockWaits: async () => {
        const waits = await watched.lockWaits();
        for (const each of this.#pending)
          each.seenWaiting ||= waits?.some(({ waiter }) => waiter === each.serverId) === true;
        return waits;
      },
    };
  }

  /**
   * Marks each statement in flight with its lock wait, and returns their records. Responses that arrive later for these
   * statements are not recorded. `nameOf` gives a connection's display name.
   */
  async end(server: SqlServer, nameOf: (name: string) => string): Promise<readonly StatementRecord[]> {
    const open = [...this.#pending];
    for (const each of open) each.isOver = true;
    const named = (serverId: number): string | undefined => {
      const name = this.#names.get(serverId);
      return name === undefined ? undefined : nameOf(name);
    };
    await noteWaits(open, server, named, this.#clock);
    return open.map(({ record }) => record);
  }

  #begin(session: string, statement: string): Open {
    const startedMs = this.#clock.monotonic() - this.#start;
    this.#events += 1;
    const record: Open = { session, statement: shorten(statement, maxStatementLength), startedMs };
    if (this.#records.length < maxRecords) this.#records.push(record);
    else this.#leftOut += 1;
    return record;
  }
}
