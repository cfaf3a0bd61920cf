import { createTcpProxy } from '@tikv-client/simulator';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import type { TargetFaults } from '@tikv-client/workloads';
import { networkFaults } from '../target/trouble/network-faults.js';
import { joinFaults, needProxy } from '../target/trouble/real-faults.js';
import { startServer } from '../target/trouble/started-server.js';
import type { CliIo } from './io.js';
import { logIn, openServer } from './open-server.js';

/** A server for SQL that things may happen to. */
export interface FaultyServer extends AsyncDisposable {
  /** Reached directly. */
  readonly server: SqlServer;
  /** For those who are to notice what happens on the way. */
  readonly exposed: SqlServer;
  readonly faults: TargetFaults;
}

/** Starts the server first where there is a command for it, and puts a proxy before it where one of `faultNames` needs that. */
export async function openFaultyServer(
  options: SqlServerOptions,
  { start, faultNames }: { readonly start: string | undefined; readonly faultNames: readonly string[] },
  config: Parameters<typeof openServer>[1],
  io: CliIo,
): Promise<FaultyServer> {
  const { host = '127.0.0.1', port = 4000 } = options;
  const address = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  const opened: AsyncDisposable[] = [];
  const keep = <Resource extends AsyncDisposable>(one: Resource): Resource => {
    opened.push(one);
    return one;
  };
  const close = async (): Promise<void> => {
    for (let last = opened.pop(); last !== undefined; last = opened.pop()) await last[Symbol.asyncDispose]();
  };
  try {
    const process =
      start === undefined ? undefined : keep(await startServer(start, [address], { greets: true, signal: io.signal }));
    const login = await logIn(options, config, io);
    const server = keep(login.server);
    const way = needProxy(faultNames) ? keep(await createTcpProxy({ target: address })) : undefined;
    const through = {
      ...login.options,
      ...(options.tls !== undefined && { serverName: options.serverName ?? host }),
      host: '127.0.0.1',
      port: Number(way?.address.split(':')[1]),
    };
    const exposed = way === undefined ? server : keep(await openServer(through, config, io));
    const faults = joinFaults(process?.faults, way === undefined ? undefined : networkFaults(way, 'COMMIT'));
    return { server, exposed, faults, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}
