import { createTcpProxy } from '@tikv-client/simulator';
import type { SqlServer } from '@tikv-client/sql-session';
import { networkFaults } from '../../target/faults/network-faults.js';
import { joinFaults, needProxy } from '../../target/faults/real-faults.js';
import type { FaultInjection } from '../../target/faults/real-faults.js';
import { startServer } from '../../target/faults/started-server.js';
import type { CliIo } from '../io.js';
import type { SqlTarget } from '../plan/choose-target.js';
import { addressOf, logIn } from './log-in.js';

/** An open SQL server. Disposing it also stops its proxy, and the server itself if the harness started it. */
export interface OpenedSqlTarget extends AsyncDisposable {
  /** The server, reached without the proxy, so that network faults do not affect its connections. */
  readonly server: SqlServer;
  readonly injection: FaultInjection;
}

/** Starts the server if the target has a command, logs in, and adds a proxy if one of `faultNames` needs it. */
export async function openSqlTarget(
  target: SqlTarget,
  faultNames: readonly string[],
  io: CliIo,
): Promise<OpenedSqlTarget> {
  const { options, start } = target;
  const { host = '127.0.0.1' } = options;
  const address = addressOf(options);
  const resources: AsyncDisposable[] = [];
  const keep = <Resource extends AsyncDisposable>(resource: Resource): Resource => {
    resources.push(resource);
    return resource;
  };
  const close = async (): Promise<void> => {
    for (let last = resources.pop(); last !== undefined; last = resources.pop()) await last[Symbol.asyncDispose]();
  };
  try {
    const started =
      start === undefined ? undefined : keep(await startServer(start, [address], { greets: true, signal: io.signal }));
    const login = await logIn(target, io);
    const server = keep(login.server);
    const proxy = needProxy(faultNames) ? keep(await createTcpProxy({ target: address })) : undefined;
    const viaProxy = {
      ...login.options,
      ...(options.tls !== undefined && { serverName: options.serverName ?? host }),
      host: '127.0.0.1',
      port: Number(proxy?.address.split(':')[1]),
    };
    const exposed = proxy === undefined ? server : keep((await logIn({ ...target, options: viaProxy }, io)).server);
    const faults = joinFaults(started?.faults, proxy && networkFaults(proxy, 'COMMIT'));
    return { server, injection: { server: exposed, faults }, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}
