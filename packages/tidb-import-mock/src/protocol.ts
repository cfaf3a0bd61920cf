import type { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { Done, ImportSession } from './import-session.js';
import type { ResultColumn, ResultSet } from './select.js';
import { ServerError } from './server-error.js';

interface WireColumn {
  readonly catalog: string;
  readonly schema: string;
  readonly table: string;
  readonly orgTable: string;
  readonly name: string;
  readonly orgName: string;
  readonly characterSet: number;
  readonly columnLength: number;
  readonly columnType: number;
  readonly flags: number;
  readonly decimals: number;
}

/** The server side of a mysql2 connection, which mysql2's types omit. */
export interface ProtocolConnection extends EventEmitter {
  /** The next packet's sequence number, which each command restarts at 0. mysql2 leaves resetting it to the server. */
  sequenceId: number;
  readonly stream: Socket;
  serverHandshake(greeting: object): void;
  writeOk(end?: { readonly affectedRows: number }): void;
  writeError(error: { readonly code: number; readonly message: string }): void;
  writeColumns(columns: readonly WireColumn[]): void;
  writeTextRow(row: readonly (string | number | null)[]): void;
  writeEof(): void;
}

// Capability flags, in order: LONG_PASSWORD, CONNECT_WITH_DB, LOCAL_FILES, PROTOCOL_41, TRANSACTIONS, SECURE_CONNECTION
// and PLUGIN_AUTH.
const capabilities = 0x00000001 | 0x00000008 | 0x00000080 | 0x00000200 | 0x00002000 | 0x00008000 | 0x00080000;
const utf8mb4 = 45;
/** COM_RESET_CONNECTION, which pools send before they reuse a connection. */
const resetConnection = 31;
const wireTypes: Readonly<Record<ResultColumn['kind'], number>> = {
  integer: 3,
  count: 8,
  decimal: 246,
  text: 253,
  date: 10,
};

/** Performs the handshake, accepts any login, and responds to statements in order. */
export function serveConnection(
  connection: ProtocolConnection,
  connectionId: number,
  serverVersion: string,
  open: (schema: string) => ImportSession,
): void {
  let session: ImportSession | undefined;
  let last = Promise.resolve();
  const enqueue = (work: (known: ImportSession) => Promise<ResultSet | Done>): void => {
    last = last.then(async () => {
      try {
        if (session !== undefined) respond(connection, await work(session));
      } catch (error) {
        const code = error instanceof ServerError ? error.errno : 1105;
        connection.writeError({ code, message: error instanceof Error ? error.message : String(error) });
      }
      connection.sequenceId = 0;
    });
  };
  const onQuery = (statement: string): void => enqueue((known) => known.perform(statement));
  connection.on('query', onQuery);
  // mysql2 emits this event for statements that start with SET.
  connection.on('stmt_prepare', onQuery);
  connection.on('init_db', (schema: string) =>
    enqueue(async (known) => {
      known.use(schema);
      return { affectedRows: 0 };
    }),
  );
  connection.on('ping', () => enqueue(async () => ({ affectedRows: 0 })));
  connection.on('packet', (_packet: object, isKnown: boolean, command: number) => {
    if (isKnown) return;
    enqueue(async () => {
      if (command !== resetConnection) throw new ServerError(1047, 'Unknown command');
      session = open('');
      return { affectedRows: 0 };
    });
  });
  connection.on('error', () => connection.stream.destroy());
  connection.stream.setNoDelay(true);
  connection.serverHandshake({
    protocolVersion: 10,
    serverVersion,
    connectionId,
    statusFlags: 2,
    characterSet: utf8mb4,
    capabilityFlags: capabilities,
    authCallback: ({ database }: { database?: string }, done: (error: null, rejection?: object) => void) => {
      session = open('');
      try {
        if (database !== undefined && database !== '') session.use(database);
        done(null);
      } catch (error) {
        done(null, error instanceof ServerError ? { code: error.errno, message: error.message } : { code: 1105 });
      }
      connection.sequenceId = 0;
    },
  });
}

function respond(connection: ProtocolConnection, result: ResultSet | Done): void {
  if (!('columns' in result)) {
    connection.writeOk(result);
    return;
  }
  connection.stream.cork();
  connection.writeColumns(result.columns.map(wireColumn));
  for (const row of result.rows) connection.writeTextRow(row);
  connection.writeEof();
  connection.stream.uncork();
}

function wireColumn({ name, kind }: ResultColumn): WireColumn {
  return {
    catalog: 'def',
    schema: '',
    table: '',
    orgTable: '',
    name,
    orgName: name,
    characterSet: utf8mb4,
    columnLength: 1024,
    columnType: wireTypes[kind],
    flags: 0,
    decimals: 0,
  };
}
