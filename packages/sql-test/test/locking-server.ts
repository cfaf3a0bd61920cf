import { SqlError } from '@tikv-client/sql-session';
import type { ConnectOptions, LockWait, SqlConnection, SqlResult } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';

type Response = Partial<SqlResult> | SqlError | undefined;

/** Replaces the response to a statement, unless it returns undefined. */
export type Quirk = (statement: string, server: LockingServer, id: number) => Response | Promise<Response>;

export function sqlError(errno: number, serverMessage = 'scripted'): SqlError {
  return new SqlError({ errno, sqlState: 'HY000', serverMessage, statement: '' });
}

export function valueOf(v: number | string): Partial<SqlResult> {
  return { columns: ['v'], rows: [{ v }] };
}

/**
 * A fake server with one table `t (id, v)`, row locks and transactions that read committed data. It understands BEGIN,
 * COMMIT, `UPDATE t SET v = N WHERE id = N` and `SELECT v FROM t WHERE id = N`. It does not detect deadlocks.
 */
export class LockingServer extends ScriptedServer {
  readonly schemas = new Set<string>();
  readonly rows = new Map<number, number>();
  /** Called for each read of the lock views, with its result. */
  onPoll: (waits: readonly LockWait[]) => readonly LockWait[] | undefined = (waits) => waits;
  readonly #writes = new Map<number, Map<number, number>>();
  readonly #holders = new Map<number, number>();
  readonly #waiters = new Map<number, { readonly row: number; readonly wake: (error?: SqlError) => void }>();

  constructor(quirk: Quirk = () => undefined) {
    super(async (statement, id) => {
      this.log.length = 0;
      return (await quirk(statement, this, id)) ?? this.execute(statement, id);
    });
  }

  override async connect(options?: ConnectOptions): Promise<SqlConnection> {
    const connection = await super.connect(options);
    const close = (): Promise<void> => {
      this.#release(connection.serverId);
      return connection.close();
    };
    return { ...connection, close, [Symbol.asyncDispose]: close };
  }

  override kill(id: number): Promise<void> {
    this.#waiters.get(id)?.wake(sqlError(1317));
    return Promise.resolve();
  }

  override lockWaits(): Promise<readonly LockWait[] | undefined> {
    const waits = [...this.#waiters].map(([waiter, { row }]): LockWait => ({
      waiter,
      blockers: [this.#holders.get(row)!],
      kind: 'row',
    }));
    return Promise.resolve(this.onPoll(waits));
  }

  /** Fails a blocked statement as the victim of a deadlock. */
  abort(id: number): void {
    this.#waiters.get(id)?.wake(sqlError(1213));
    this.#release(id);
  }

  async execute(statement: string, id: number): Promise<Response> {
    const [, verb, schema = ''] = /^(CREATE|DROP) DATABASE (?:IF EXISTS )?(\w+)/.exec(statement) ?? [];
    if (verb === 'DROP') this.schemas.delete(schema);
    if (verb === 'CREATE') {
      this.schemas.add(schema);
      this.rows.clear();
    }
    if (statement === 'BEGIN') this.#writes.set(id, new Map());
    if (statement === 'COMMIT') this.#commit(id);
    if (statement.startsWith('SHOW FULL TABLES'))
      return { columns: ['name', 'type'], rows: [{ name: 't', type: 'BASE TABLE' }] };
    if (statement.startsWith('SELECT * FROM'))
      return { columns: ['id', 'v'], rows: [...this.rows].map(([key, v]) => ({ id: key, v })) };
    const [first = 0, second = 0] = statement.match(/\d+/g)?.map(Number) ?? [];
    if (statement.startsWith('SELECT v')) return valueOf(this.#writes.get(id)?.get(first) ?? this.rows.get(first) ?? 0);
    return statement.startsWith('UPDATE') ? this.#update(id, second, first) : undefined;
  }

  async #update(id: number, row: number, v: number): Promise<Response> {
    if ((this.#holders.get(row) ?? id) !== id) {
      const error = await new Promise<SqlError | undefined>((resolve) => {
        const wake = (reason?: SqlError): void => {
          this.#waiters.delete(id);
          resolve(reason);
        };
        this.#waiters.set(id, { row, wake });
      });
      if (error !== undefined) return error;
    }
    this.#holders.set(row, id);
    const open = this.#writes.get(id);
    this.#writes.set(id, (open ?? new Map<number, number>()).set(row, v));
    if (open === undefined) this.#commit(id);
    return { affectedRows: 1 };
  }

  #commit(id: number): void {
    for (const [row, v] of this.#writes.get(id) ?? []) this.rows.set(row, v);
    this.#release(id);
  }

  #release(id: number): void {
    this.#writes.delete(id);
    for (const [row, holder] of this.#holders) {
      if (holder !== id) continue;
      const [next, waiter] = [...this.#waiters].find(([, one]) => one.row === row) ?? [];
      if (next === undefined) this.#holders.delete(row);
      else this.#holders.set(row, next);
      waiter?.wake();
    }
  }
}
