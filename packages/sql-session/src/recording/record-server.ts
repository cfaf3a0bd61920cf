import { checkServer } from '../sql/check-arguments.js';
import type { SqlResult, SqlServer } from '../sql/connection.js';
import { interceptServer } from '../sql/intercept-server.js';
import type { QueryInterceptor } from '../sql/intercept-server.js';
import { maskSecrets } from '../sql/secret-patterns.js';
import { Secrets } from '../sql/secrets.js';
import { SqlError } from '../sql/sql-error.js';
import { InfileDigest } from './infile-digest.js';
import { hiddenTexts, numberedMask, recordStatement } from './recorded-statement.js';
import { recordValue } from './recorded-value.js';
import type { RecordedResponse, Recording } from './recording.js';
import { SchemaNames } from './schema-names.js';
import { groupOf, SessionNames } from './session-names.js';

type Growing = { -readonly [Field in keyof RecordedResponse]: RecordedResponse[Field] };

interface Listened {
  readonly session: string;
  readonly serverId: number;
  readonly answers: RecordedResponse[];
  pending: Growing | undefined;
}

/** A server wrapper that records statements and their responses. */
export interface RecordedServer {
  /** The server to use in place of the original. */
  readonly server: SqlServer;
  /** Returns everything recorded so far. */
  recording(): Recording;
}

/**
 * Records a server's responses for {@link replayServer}. Passwords in statements and results are masked.
 *
 * @param run the seed and scale of the tests, which the recording keeps
 * @param options `secrets`: further values to mask, such as the login's password
 */
export function recordServer(
  inner: SqlServer,
  run?: Recording['run'],
  options: { readonly secrets?: Iterable<string> | undefined } = {},
): RecordedServer {
  checkServer(inner);
  const schemas = new SchemaNames();
  const neutralize = (value: string): string => schemas.toNeutral(value);
  const secrets = new Secrets(options.secrets).distinctive();
  // A test may check that a password hash changed, so different secrets in results get different masks.
  const numbers = new Map<string, number>();
  const numberOf = (secret: string): number =>
    numbers.get(secret) ?? numbers.set(secret, numbers.size + 1).get(secret)!;
  const maskOf = (secret: string): string => numberedMask(numberOf(secret));
  const resultText = (value: string): string => secrets.maskValues(maskSecrets(neutralize(value), maskOf), maskOf);
  const names = new SessionNames();
  const sessions: Listened[] = [];
  /**
   * For each test, the number of responses so far, and the latest response as its session and that session's response
   * count. A statement that was pending meanwhile stores this pair in `after`, so that a replay keeps the order.
   */
  const newest = new Map<string, { readonly responseCount: number; readonly after: [string, number] }>();

  const listen = (session: Listened): QueryInterceptor => {
    const group = groupOf(session.session);
    return async (call, next) => {
      const before = newest.get(group)?.responseCount ?? 0;
      const infile = call.options.infile === undefined ? undefined : new InfileDigest(call.options.infile);
      const answer: Growing = recordStatement(call.statement, call.options.parameters, neutralize, secrets);
      const hidden = hiddenTexts(answer, call.statement, call.options.parameters, neutralize) ?? [];
      if (hidden.length > 0) answer.masks = hidden.map(numberOf);
      session.pending = answer;
      try {
        const result = await next(infile === undefined ? call : { ...call, options: { ...call.options, infile } });
        Object.assign(answer, outcome(result, resultText));
        return result;
      } catch (error) {
        if (error instanceof SqlError) {
          answer.error = [error.errno, error.sqlState, secrets.mask(neutralize(error.serverMessage))];
        } else answer.abandoned = true;
        throw error;
      } finally {
        session.pending = undefined;
        if (infile !== undefined) answer.infile = infile.digest();
        const latest = newest.get(group);
        if (latest !== undefined && latest.responseCount > before) answer.after = latest.after;
        session.answers.push(answer);
        newest.set(group, {
          responseCount: (latest?.responseCount ?? 0) + 1,
          after: [session.session, session.answers.length],
        });
      }
    };
  };

  const server = interceptServer(inner, {
    connected: (connection, { name }) => {
      const session = {
        session: names.next(name),
        serverId: connection.serverId,
        answers: [],
        pending: undefined,
      };
      sessions.push(session);
      return listen(session);
    },
  });
  return {
    server: {
      ...server,
      kill: (serverId, what) => {
        const pending = pendingOf(sessions, serverId);
        if (pending !== undefined) pending.killed = true;
        return inner.kill(serverId, what);
      },
      lockWaits: async () => {
        // A slow poll can report a wait that has ended, which must not be attributed to the session's next statement.
        const asked = new Set(sessions.flatMap(({ pending }) => pending ?? []));
        const waits = await inner.lockWaits();
        for (const { waiter, kind } of waits ?? []) {
          const pending = pendingOf(sessions, waiter);
          if (pending !== undefined && asked.has(pending)) pending.waits = kind;
        }
        return waits;
      },
    },
    recording: () => ({
      product: inner.product,
      version: inner.version,
      store: inner.store,
      run,
      sessions: sessions.map(({ session, serverId, answers }) => ({ session, serverId, answers: [...answers] })),
    }),
  };
}

/** Returns the fields of a result that differ from their defaults. */
function outcome(result: SqlResult, text: (value: string) => string): Partial<RecordedResponse> {
  const { columns, rows, kinds, affectedRows, changedRows, insertId, warnings, info } = result;
  return {
    ...(columns.length > 0 && {
      columns: columns.map(text),
      rows: rows.map((row) => columns.map((column) => recordValue(row[column] ?? null, text))),
    }),
    ...(kinds !== undefined && { kinds }),
    ...(affectedRows !== 0 && { affected: affectedRows }),
    ...(changedRows !== 0 && { changed: changedRows }),
    ...(insertId !== 0n && { insertId: String(insertId) }),
    ...(warnings !== 0 && { warnings }),
    ...(info !== '' && { info: text(info) }),
  };
}

function pendingOf(sessions: readonly Listened[], serverId: number): Growing | undefined {
  // A server reuses the id of a closed connection.
  return sessions.findLast((session) => session.serverId === serverId)?.pending;
}
