import { connect } from 'node:net';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { ServerProcess } from '@tikv-client/simulator';
import type { TargetFault, TargetFaults } from '@tikv-client/workloads';
import { processFaultNames } from '@tikv-client/workloads/internal';

/** The server that somebody wanted started does not come up. */
export class ServerStartError extends Error {
  override readonly name = 'ServerStartError';
}

/** A server that the harness started, and may therefore kill. */
export interface StartedServer extends AsyncDisposable {
  readonly faults: TargetFaults;
  close(): Promise<void>;
}

/** Longest wait for a server that begins. */
const patienceMs = 60_000;
const betweenLooksMs = 50;
/** Longest wait for the first word on one connection. */
const silenceMs = 2_000;

export interface StartServerOptions {
  /** It speaks first, as servers for SQL do: their ports are open before they let anybody in. Default: an open port is enough. */
  readonly greets?: boolean | undefined;
  readonly clock?: Clock | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a command line and waits until all these addresses, `host:port`, take connections. Rejects with ServerStartError where they do already,
 * and when the command ends or the time is up first.
 */
export async function startServer(
  command: string,
  addresses: readonly string[],
  { greets = false, clock = systemClock, signal }: StartServerOptions = {},
): Promise<StartedServer> {
  const [taken] = await answering(addresses, false);
  if (taken !== undefined)
    throw new ServerStartError(`--start: something answers at ${taken} already; stop it, or leave out --start`);
  const server = new ServerProcess({ command }, { clock });
  const ready = async (): Promise<void> => {
    const deadline = clock.monotonic() + patienceMs;
    while ((await answering(addresses, greets)).length < addresses.length) {
      const why = server.running
        ? `nobody answers at ${addresses.join(', ')} after ${patienceMs / 1000} s`
        : 'it ended';
      if (!server.running || clock.monotonic() > deadline)
        throw new ServerStartError(`--start: ${why}; the last it said:\n${server.output.trim() || '(nothing)'}`);
      await clock.sleep(betweenLooksMs, signal);
    }
  };
  try {
    await ready();
  } catch (error) {
    await server.kill();
    throw error;
  }
  const deeds: Readonly<Record<string, Omit<TargetFault, 'name' | 'lasts'>>> = {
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
      text: 'the server stands still',
      async perform() {
        server.pause();
        return () => server.resume();
      },
    },
  };
  return {
    faults: { names: processFaultNames, draw: (name) => ({ name, lasts: true, ...deeds[name]! }) },
    close: () => server.stop(),
    [Symbol.asyncDispose]: () => server.stop(),
  };
}

/** Those that take connections, and say something on them where `greets`. */
async function answering(addresses: readonly string[], greets: boolean): Promise<readonly string[]> {
  const found = await Promise.all(addresses.map((address) => takesConnections(address, greets)));
  return addresses.filter((_, at) => found[at]);
}

function takesConnections(address: string, greets: boolean): Promise<boolean> {
  const [, host = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  return new Promise((resolve) => {
    const socket = connect(Number(port), host);
    const end = (answer: boolean): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.once(greets ? 'data' : 'connect', () => end(true));
    socket.once('error', () => end(false));
    socket.once('close', () => end(false));
    socket.setTimeout(silenceMs, () => end(false));
  });
}
