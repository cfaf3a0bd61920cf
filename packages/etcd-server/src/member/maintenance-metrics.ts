import { maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import type { Handlers, StreamHandler, UnaryHandler } from '@tikv-client/transport';
import { StatusCode } from '@tikv-client/transport';
import { exponentialBuckets, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';

type Calls = Pick<Handlers, 'unary' | 'stream'>;

/** Wraps the handlers of defragmentation, hashing and snapshots to measure their duration. */
export function withMaintenanceMetrics({ unary = {}, stream = {} }: Calls, clock: Clock, registry: Registry): Calls {
  const registers = [registry];
  const { Defragment, Hash, HashKV, Snapshot } = maintenanceMethods;
  const histogram = (name: string, help: string, buckets: number[]): ((startedAt: number) => void) => {
    const seconds = new Histogram({ name, help, buckets, registers });
    return (startedAt) => seconds.observe((clock.monotonic() - startedAt) / 1_000);
  };
  const timed = (path: string, observe: (startedAt: number) => void): UnaryHandler => {
    const handler = unary[path]!;
    return async (request, call) => {
      const startedAt = clock.monotonic();
      const response = await handler(request, call);
      observe(startedAt);
      return response;
    };
  };
  const defragment = timed(
    Defragment.path,
    histogram(
      'etcd_disk_backend_defrag_duration_seconds',
      'How long defragmenting took.',
      exponentialBuckets(0.1, 2, 13),
    ),
  );
  const inflight = new Gauge({
    name: 'etcd_disk_defrag_inflight',
    help: 'Whether the member is defragmenting.',
    registers,
  });
  const sent = histogram(
    'etcd_disk_backend_snapshot_duration_seconds',
    'How long it took to send a snapshot to a client.',
    exponentialBuckets(0.01, 2, 17),
  );
  const snapshot: StreamHandler = (call, context) => {
    const startedAt = clock.monotonic();
    return stream[Snapshot.path]!(
      {
        send: (message) => call.send(message),
        end: (status) => {
          if ((status?.code ?? StatusCode.OK) === StatusCode.OK) sent(startedAt);
          call.end(status);
        },
      },
      context,
    );
  };
  const hashBuckets = exponentialBuckets(0.01, 2, 15);
  return {
    unary: {
      ...unary,
      [Defragment.path]: async (request, call) => {
        inflight.inc();
        try {
          return await defragment(request, call);
        } finally {
          inflight.dec();
        }
      },
      [Hash.path]: timed(
        Hash.path,
        histogram('etcd_mvcc_hash_duration_seconds', 'How long hashing all of the data took.', hashBuckets),
      ),
      [HashKV.path]: timed(
        HashKV.path,
        histogram('etcd_mvcc_hash_rev_duration_seconds', 'How long hashing up to a revision took.', hashBuckets),
      ),
    },
    stream: { ...stream, [Snapshot.path]: snapshot },
  };
}
