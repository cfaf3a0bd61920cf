import { connectToHost, systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { ServerProcess } from '@tikv-client/simulator';
import type { TargetFault, TargetFaults } from '@tikv-client/workloads';
import { processFaultNames } from '@tikv-client/workloads/internal';

/** The command of `--start` did not produce a running server. */
export class ServerStartError extends Error {
  override readonly name = 'ServerStartError';
}

/** A server that the harness started, and may therefore kill. */
export interface StartedServer extends AsyncDisposable {
  readonly faults: TargetFaults;
  close(): Promise<void>;
}

/** How long a server may take to start. */
const startTimeoutMs = 60_000;
const probeIntervalMs = 50;
/** How long one probe waits for a connection or a greeting. */
const probeTimeoutMs = 2_000;

export interface StartServerOptions {
  /** Whether to wait for a greeting. SQL servers open their port before they accept logins. @default false */
  readonly greets?: boolean | undefined;
  readonly clock?: Clock | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a shell command and waits until every `host:port` address accepts connections. Rejects with ServerStartError if
 * an address is in use beforehand, or if the command exits or times out first.
 */
export async function startServer(
  command: string,
  addresses: readonly string[],
  { greets = false, clock = systemClock, signal }: StartServerOptions = {},
): Promise<StartedServer> {
  if (process.platform === 'win32')
    throw new ServerStartError('--start: not supported on Windows; start the server yourself, or use WSL');
  const [taken] = await listening(addresses, false);
  if (taken !== undefined)
    throw new ServerStartError(`--start: ${taken} is already in use; stop that server, or omit --start`);
  const server = new ServerProcess({ command }, { clock });
  const ready = async (): Promise<void> => {
    const deadline = clock.monotonic() + startTimeoutMs;
    while ((await listening(addresses, greets)).length < addresses.length) {
      const why = server.running
        ? `the server is not listening on ${addresses.join(', ')} after ${startTimeoutMs / 1000} s`
        : 'the command exited';
      if (!server.running || clock.monotonic() > deadline)
        throw new ServerStartError(`--start: ${why}; its last output:\n${server.output.trim() || '(nothing)'}`);
      await clock.sleep(probeIntervalMs, signal);
    }
  };
  try {
    await ready();
  } catch (error) {
    await server.kill();
    throw error;
  }
  const catalogue: Readonly<Record<string, Omit<TargetFault, 'name' | 'lasts'>>> = {
    'kill-server': {
      text: 'the server is killed',
      async perform() {
        await server.kill();
        return async () => {
          server.start();
          await ready();
        };
      },
    },
    'pause-server': {
      text: 'the server is paused',
      async perform() {
        server.pause();
        return () => server.resume();
      },
    },
  };
  return {
    faults: { names: processFaultNames, draw: (name) => ({ name, lasts: true, ...catalogue[name]! }) },
    close: () => server.stop(),
    [Symbol.asyncDispose]: () => server.stop(),
  };
}

/** The addresses that accept connections and, with `greets`, send data. */
async function listening(addresses: readonly string[], greets: boolean): Promise<readonly string[]> {
  const found = await Promise.all(addresses.map((address) => acceptsConnections(address, greets)));
  return addresses.filter((_, at) => found[at]);
}

function acceptsConnections(address: string, greets: boolean): Promise<boolean> {
  const [, host = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  return new Promise((resolve) => {
    const socket = connectToHost({ host, port: Number(port) });
    const end = (isUp: boolean): void => {
      socket.destroy();
      resolve(isUp);
    };
    socket.once(greets ? 'data' : 'connect', () => end(true));
    socket.once('error', () => end(false));
    socket.once('close', () => end(false));
    socket.setTimeout(probeTimeoutMs, () => end(false));
  });
}
