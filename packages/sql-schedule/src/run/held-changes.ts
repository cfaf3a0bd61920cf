import { holdSchemaChange, SessionError, SqlError } from '@tikv-client/sql-session';
import type {
  SchemaChange,
  SchemaChangeOptions,
  Session,
  SqlResult,
  SqlServer,
  StepOutcome,
} from '@tikv-client/sql-session';
import type { ChangeAction } from '../syntax/change-action.js';

/** Runs the `[hold]`, `[cancel]` and `[finish]` lines of one run. Disposing of it releases the changes. */
export class HeldChanges implements AsyncDisposable {
  readonly #server: SqlServer;
  readonly #sessions: Readonly<Record<string, Session>>;
  readonly #options: SchemaChangeOptions;
  /** Each session's change, or the error that kept it from being held. */
  readonly #changes = new Map<string, SchemaChange | SqlError>();

  constructor(
    server: SqlServer,
    sessions: Readonly<Record<string, Session>>,
    options: Pick<SchemaChangeOptions, 'clock' | 'signal' | 'timeoutMs'>,
  ) {
    this.#server = server;
    this.#sessions = sessions;
    this.#options = options;
  }

  /**
   * Returns a line's outcome. That of `[hold]` is the state, or no rows once the change has ended. Rejects with
   * SessionError if the change misses the state, or takes too long.
   */
  async run(session: string, action: ChangeAction, statement: string): Promise<StepOutcome> {
    try {
      return { ok: true, result: await this.#run(session, action, statement) };
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      if (statement !== '') this.#changes.set(session, error);
      return { ok: false, error };
    }
  }

  /** Rolls back the other sessions, and waits for the changes that have no `[finish]` line, whatever their results. */
  async end(): Promise<void> {
    if (this.#changes.size === 0) return;
    for (const [name, session] of Object.entries(this.#sessions))
      if (!this.#changes.has(name)) await session.query('ROLLBACK').catch(() => undefined);
    for (const session of this.#changes.keys()) await this.run(session, { type: 'finish' }, '');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const change of this.#changes.values()) if (!(change instanceof SqlError)) await change[Symbol.asyncDispose]();
  }

  async #run(session: string, action: ChangeAction, statement: string): Promise<SqlResult> {
    const where = action.type === 'hold' && {
      state: action.state,
      previous: action.previous.map((name) => this.#sessions[name]!),
    };
    if (statement !== '') {
      const options = { ...this.#options, ...where };
      const started = await holdSchemaChange(this.#server, this.#sessions[session]!, statement, options);
      this.#changes.set(session, started);
      return resultOf(started.state);
    }
    const change = this.#changes.get(session);
    if (change === undefined) throw new SessionError(session, 'the line that starts the schema change was skipped');
    if (action.type === 'finish') this.#changes.delete(session);
    if (change instanceof SqlError) throw change;
    if (where !== false) return resultOf(await change.hold(where));
    return action.type === 'finish' ? change.finish() : resultOf((await change.cancel()) ? 'cancelled' : 'too late');
  }
}

function resultOf(state: string | undefined): SqlResult {
  const rows = state === undefined ? [] : [{ state }];
  return { columns: ['state'], rows, affectedRows: 0, changedRows: 0, insertId: 0n, warnings: 0, info: '' };
}
