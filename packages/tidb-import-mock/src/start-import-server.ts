import type { AddressInfo, Server as NetServer } from 'node:net';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { ImportJobs } from './import-jobs.js';
import { ImportSession } from './import-session.js';
import type { ImportData } from './import-session.js';
import { serveConnection } from './protocol.js';
import type { ProtocolConnection } from './protocol.js';

export interface ImportServer extends AsyncDisposable {
  /** `tidb://root@127.0.0.1:port`. */
  readonly url: string;
  readonly port: number;
  close(): Promise<void>;
}

export interface ImportServerOptions {
  /** Default: one that the system gives. */
  readonly port?: number | undefined;
}

/** Without a number of its own: it answers as a build of July 2026 does. */
const version = '8.0.11-TiDB-import-jobs-of-the-harness';

/**
 * Serves TiDB's import jobs over MySQL's protocol, on this machine alone, to try out what imports: IMPORT INTO of CSV files with its options,
 * SHOW and CANCEL IMPORT JOB, and as much SQL about tables as it takes to look at what came in. Everything else is refused with 1105.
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
  // mysql2 keeps the socket's server to itself, and its listen() knows no host.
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
