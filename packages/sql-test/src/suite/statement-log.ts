import type { Clock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import type { ConnectOptions, SqlServer, StepOutcome } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { describeAnswer } from './answer.js';
import { noteWaits } from './open-statements.js';
import type { OpenStatement } from './open-statements.js';
import type { StatementRecord } from './result.js';
import { shorten } from './show.js';

const mostKept = 2000;
const longestStatement = 500;

interface Pending extends OpenStatement {
  seenWaiting: boolean;
  /** Its answer comes too late to be told. */
  isOver: boolean;
}

type Open = { -readonly [Field in keyof StatementRecord]: StatementRecord[Field] };

/** Notes what sessions ask and when they are answered. */
export class StatementLog {
  readonly #clock: Clock;
  readonly #start: number;
  readonly #records: Open[] = [];
  readonly #pending = new Set<Pending>();
  /** Names of connections by their numbers at the server. */
  readonly #names = new Map<number, string>();
  /** Statements and ends of connections so far. */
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

  /** The index of the last record of this statement. Undefined if it is not among the records that are kept. */
  indexOf(statement: string, session?: string): number | undefined {
    const text = shorten(statement, longestStatement);
    const index = this.#records.findLastIndex(
      (record) => record.statement === text && (session === undefined || record.session === session),
    );
    return index < 0 || this.#leftOut > 0 ? undefined : index;
  }

  /** The server, watched; its connections are called as `naming` says. */
  watch(server: SqlServer, naming: (name: string | undefined) => string): SqlServer {
    const watched = interceptServer(server, {
      connecting: (options) => ({ ...options, name: naming(options.name) }),
      // Others may go on because of it, as after a COMMIT.
      ending: () => void (this.#events += 1),
      connected: ({ serverId }, { name = '' }: ConnectOptions) => {
        this.#names.set(serverId, name);
        return async (call, next) => {
          const record = this.#begin(name, call.statement);
          const pending: Pending = { record, serverId, seenWaiting: false, isOver: false };
          this.#pending.add(pending);
          const before = this.#events;
          const answered = (outcome: StepOutcome): void => {
            // A lock that nobody had to give up was there for a moment only.
            const waited = pending.seenWaiting && this.#events > before;
            Object.assign(record, describeAnswer(call.statement, outcome, waited));
          };
          try {
            const result = await next(call);
            if (pending.isOver) return result;
            if (result.columns.length > 0) record.rows = result.rows.length;
            record.affectedRows = result.affectedRows;
            answered({ ok: true, result });
            return result;
          } catch (error) {
            if (pending.isOver) throw error;
            if (error instanceof SqlError) record.errno = error.errno;
            record.error = shorten(error instanceof Error ? error.message : String(error), longestStatement);
            answered({ ok: false, error });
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
   * The test is over: what has no answer yet gets none, but is told with whom it waits for. Returns the records of such statements.
   * `nameOf`: a connection's name for people.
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
    const record: Open = { session, statement: shorten(statement, longestStatement), startedMs };
    if (this.#records.length < mostKept) this.#records.push(record);
    else this.#leftOut += 1;
    return record;
  }
}
