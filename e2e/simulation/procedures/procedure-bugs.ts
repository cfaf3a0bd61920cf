import { pdMethods } from '@tikv-client/kvproto';
import type { Channel, Transport } from '@tikv-client/transport';
import type { RpcInterceptor } from 'tikv-client';
import { over } from '../over.js';

interface Connections {
  readonly transport: Transport;
  readonly interceptors: readonly RpcInterceptor[];
}

interface Bug {
  /** The subcommand of `tikv` that has the bug. */
  readonly program: string;
  readonly apply: (connections: Connections) => Connections;
}

const { UpdateServiceGCSafePoint, SetGCBarrier } = pdMethods;

function withUnary({ transport, interceptors }: Connections, wrap: (inner: Channel) => Channel['unary']): Connections {
  const open: Transport['open'] = (address, options) => {
    const channel = transport.open(address, options);
    return over(channel, { unary: wrap(channel) });
  };
  return { transport: { open }, interceptors };
}

/** PD drops each hold of the process a second after it was set. */
function dropHolds(connections: Connections): Connections {
  const shortened = (path: string, bytes: Uint8Array): Uint8Array => {
    if (path === SetGCBarrier.path)
      return SetGCBarrier.request.encode({ ...SetGCBarrier.request.decode(bytes), ttlSeconds: 1n });
    if (path !== UpdateServiceGCSafePoint.path) return bytes;
    const request = UpdateServiceGCSafePoint.request.decode(bytes);
    return UpdateServiceGCSafePoint.request.encode({ ...request, TTL: request.TTL > 0n ? 1n : 0n });
  };
  return withUnary(
    connections,
    (inner) =>
      (path, bytes, ...rest) =>
        inner.unary(path, shortened(path, bytes), ...rest),
  );
}

/** The process never learns that the safe point has moved: each request about it gets the result of the first one. */
function freezeSafePoint(connections: Connections): Connections {
  const first = new Map<string, Parameters<Parameters<Channel['unary']>[3]>>();
  return withUnary(connections, (inner) => (path, bytes, options, done) => {
    if (!/GC|etcdserverpb/.test(path)) return inner.unary(path, bytes, options, done);
    return inner.unary(path, bytes, options, (...result) => {
      if (!first.has(path)) first.set(path, result);
      done(...first.get(path)!);
    });
  });
}

/** The second transaction of the process is acknowledged, but never sent. */
function skipSecondTransaction({ transport, interceptors }: Connections): Connections {
  const started = new Set<bigint>();
  const intercept: RpcInterceptor['intercept'] = async (call, next) => {
    if (call.command.name !== 'KvPrewrite' && call.command.name !== 'KvCommit') return next(call);
    const { startVersion } = call.request as { readonly startVersion: bigint };
    const isSecond = [...started.add(startVersion)][1] === startVersion;
    return isSecond ? call.command.response.decode(new Uint8Array(0)) : next(call);
  };
  return { transport, interceptors: [...interceptors, { name: 'skip', intercept }] };
}

/** Deliberate bugs between a command and its cluster, by the names that the command line takes. */
export const procedureBugs: Readonly<Record<string, Bug>> = {
  'dropped-hold': { program: 'dump', apply: dropHolds },
  'skipped-restore-block': { program: 'restore', apply: skipSecondTransaction },
  'scan-outlives-snapshot': { program: 'scan', apply: (connections) => freezeSafePoint(dropHolds(connections)) },
};

/** Returns the dependencies of a process with the named bug, if its program is the one that has it. */
export function withProcedureBug<T extends Connections>(name: string | undefined, program: string, deps: T): T {
  const bug = procedureBugs[name ?? ''];
  return bug?.program === program ? { ...deps, ...bug.apply(deps) } : deps;
}
