import type { AddressInfo, Server as NetServer } from 'node:net';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { ImportJobs } from './import-jobs.js';
import { ImportSession } from './import-session.js';
import type { ImportData } from './import-session.js';
import { serveConnection } from './protocol.js';
import type { ProtocolConnection } from './protocol.js';

/** A running mock server. */
export interface ImportServer extends AsyncDisposable {
  /** Its address, `tidb://root@127.0.0.1:PORT`. */
  readonly url: string;
  /** The port that it listens on. */
  readonly port: number;
  /** Closes every connection and stops listening. */
  close(): Promise<void>;
}

/** Options of {@link startImportServer}. */
export interface ImportServerOptions {
  /** The loopback port to listen on. Default: a free port. */
  readonly port?: number | undefined;
}

/** The result of VERSION(). It has no TiDB version number. The mock behaves like a TiDB build from July 2026. */
const version = '8.0.11-TiDB-import-jobs-of-the-harness';

/**
 * Starts a mock of TiDB's import jobs that speaks the MySQL protocol on the loopback interface.
 *
 * It supports IMPORT INTO from CSV files with its options, SHOW and CANCEL IMPORT JOB, and enough SQL to create tables
 * and inspect the imported rows. Other statements fail with error 1105.
 *
 * @example
 * await using mock = await startImportServer();
 * const connection = await mysql.createConnection({ host: '127.0.0.1', port: mock.port, user: 'root' });
 */
export async function startImportServer(
  { port = 0 }: ImportServerOptions = {},
  { clock = systemClock }: { readonly clock?: Clock } = {},
): Promise<ImportServer> {
  const { createServer } = await import('mysql2');
  const data: ImportData = { version, schemas: new Map(), jobs: new ImportJobs(clock) };
  const open = new Set<ProtocolConnection>();
  let connections = 0;
  const server = createServer((connection) => {
    const client = connection as unknown as ProtocolConnection;
    const id = ++connections;
    open.add(client);
    client.on('end', () => open.delete(client));
    serveConnection(client, id, version, (schema) => new ImportSession(data, id, schema));
  });
  // mysql2 does not expose its TCP server, and its listen() takes no host.
  const { _server: socket } = server as unknown as { _server: NetServer };
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.listen(port, '127.0.0.1', resolve);
  });
  const close = async (): Promise<void> => {
    const closed = new Promise<void>((resolve) => socket.close(() => resolve()));
    for (const client of open) client.stream.destroy();
    await closed;
  };
  const bound = (socket.address() as AddressInfo).port;
  return { port: bound, url: `tidb://root@127.0.0.1:${bound}`, close, [Symbol.asyncDispose]: close };
}
