import { createEtcdClient } from '@tikv-client/etcd-client';
import { kvMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork, StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';

/** A client of members that respond as the test scripts them. */
async function setUp(count: number, handlersOf: (place: number, clock: SimulatedClock) => Handlers) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  const run = <T>(work: Promise<T>) => clock.runUntil(work, { limitMs: 600_000 }) as Promise<T>;
  const endpoints = Array.from({ length: count }, (_, place) => `m${place}:2379`);
  for (const [place, address] of endpoints.entries()) await run(network.listen(handlersOf(place, clock), { address }));
  const client = createEtcdClient(
    { endpoints },
    { clock, transport: network.from('client'), random: new SeededRandom(1) },
  );
  onTestFinished(() => client.close());
  return { client, clock, run, reconnect: () => network.breakConnections('client', endpoints[0]!) };
}

const rangeAt = (revision: bigint) =>
  kvMethods.Range.response.encode(kvMethods.Range.response.fromPartial({ header: { revision } }));

describe('a slow read with three endpoints', () => {
  async function slowMembers(respond: (place: number, call: ServerCall, clock: SimulatedClock) => Promise<Uint8Array>) {
    const asked: number[] = [];
    const cluster = await setUp(3, (place, clock) => ({
      unary: {
        [kvMethods.Range.path]: (request, call) => {
          const isHealthCheck = kvMethods.Range.request.decode(request).countOnly;
          if (!isHealthCheck) asked.push(place);
          return respond(place, call, clock);
        },
      },
    }));
    return { ...cluster, asked };
  }

  test.each([3_000, 9_900])('finishes after the %i ms that the first member needs', async (ms) => {
    const { client, clock, run, asked } = await slowMembers((_, __, time) => time.sleep(ms).then(() => rangeAt(5n)));
    const startedAt = clock.monotonic();
    expect((await run(client.range('a'))).revision).toBe(5n);
    expect(clock.monotonic() - startedAt).toBeLessThan(ms + 50);
    expect(asked).toEqual([...new Set(asked)]);
  });

  test('is not sent to other members once its response has begun, while bytes keep arriving', async () => {
    const durations = [5_000];
    const { client, clock, run, asked } = await slowMembers(async (_, call, time) => {
      call.sendMetadata([]);
      await time.sleep(durations.shift() ?? 0);
      return rangeAt(5n);
    });
    // This network delivers a message in one piece, so the bytes in between are those of other reads.
    const reads = [0, 1, 2, 3, 4].map((second) => clock.sleep(second * 1_000).then(() => client.range('a')));
    await run(Promise.all(reads));
    expect(new Set(asked)).toEqual(new Set([0]));
  });

  test('is sent to the next member when its response stops halfway', async () => {
    const { client, run } = await slowMembers(async (place, call, clock) => {
      call.sendMetadata([]);
      if (place === 0) await clock.sleep(60_000);
      return rangeAt(BigInt(place));
    });
    expect((await run(client.range('a', { timeoutMs: 3_000 }))).revision).toBe(1n);
  });

  test('takes the response of a faster member, and cancels the slow attempt', async () => {
    const signals: AbortSignal[] = [];
    const { client, clock, run } = await slowMembers(async (place, call, time) => {
      signals.push(call.signal);
      if (place === 0) await time.sleep(8_000);
      return rangeAt(BigInt(place));
    });
    expect((await run(client.range('a'))).revision).toBe(1n);
    await run(clock.sleep(100));
    expect(signals[0]?.aborted).toBe(true);
  });

  test('reports a rejection that comes late', async () => {
    const { client, run } = await slowMembers(async (_, __, clock) => {
      await clock.sleep(3_000);
      throw new StatusError(StatusCode.PERMISSION_DENIED, 'etcdserver: permission denied');
    });
    await expect(run(client.range('a'))).rejects.toMatchObject({ kind: 'permissionDenied' });
  });

  test('is not cancelled when other reads on its connection time out', async () => {
    const { client, run } = await slowMembers((_, __, clock) => clock.sleep(20_000).then(() => rangeAt(5n)));
    const patient = client.range('a', { timeoutMs: 21_000 });
    await run(Promise.allSettled(Array.from({ length: 4 }, () => client.range('b', { timeoutMs: 3_000 }))));
    expect((await run(patient)).revision).toBe(5n);
  });
});

describe.each([StatusCode.UNAVAILABLE, StatusCode.FAILED_PRECONDITION])(
  'a learner that rejects with status %i',
  (code) => {
    const withLearner = (count: number) =>
      setUp(count, (place) => ({
        unary: {
          [kvMethods.Put.path]: async () => {
            if (place === 0) throw new StatusError(code, 'etcdserver: rpc not supported for learner');
            return kvMethods.Put.response.encode(kvMethods.Put.response.fromPartial({ header: { revision: 2n } }));
          },
        },
      }));

    test('does not fail a write if there is another endpoint', async () => {
      const { client, run } = await withLearner(2);
      expect((await run(client.put('a', 'b'))).revision).toBe(2n);
    });

    test('is reported at once if it is the only endpoint', async () => {
      const { client, run } = await withLearner(1);
      await expect(run(client.put('a', 'b'))).rejects.toMatchObject({
        code: 'ETCD',
        text: expect.stringContaining('learner'),
      });
    });
  },
);

describe('a cluster that is replaced by another one', () => {
  /** Its member sends one event to each new watch, or reports a compaction 100 ms later. */
  async function replaceable() {
    const state = { header: { clusterId: 1n, revision: 10n }, compacted: 0n, reads: 0, isProxied: false };
    const { Watch } = watchMethods;
    const { LeaseGrant, LeaseKeepAlive } = leaseMethods;
    const cluster = await setUp(1, (_, clock) => ({
      unary: {
        [kvMethods.Range.path]: async (bytes) => {
          state.reads += 1;
          const { revision } = kvMethods.Range.request.decode(bytes);
          if (revision === 0n || revision >= state.compacted) return rangeAt(state.header.revision);
          throw new StatusError(StatusCode.OUT_OF_RANGE, 'etcdserver: mvcc: required revision has been compacted');
        },
        [LeaseGrant.path]: async () =>
          LeaseGrant.response.encode(LeaseGrant.response.fromPartial({ header: state.header, ID: 7n, TTL: 30n })),
      },
      stream: {
        [LeaseKeepAlive.path]: (stream) => ({
          onMessage: () =>
            void stream.send(
              LeaseKeepAlive.response.encode(
                LeaseKeepAlive.response.fromPartial({ header: state.header, ID: 7n, TTL: 30n }),
              ),
            ),
        }),
        [Watch.path]: (stream) => {
          return {
            onMessage(bytes) {
              const { requestUnion: request } = Watch.request.decode(bytes);
              if (request?.$case !== 'createRequest') return;
              const { watchId } = request.createRequest;
              const send = (fields: object) =>
                stream.send(
                  Watch.response.encode(Watch.response.fromPartial({ header: state.header, watchId, ...fields })),
                );
              // etcd's gRPC proxy omits the cluster id when it adds a watch to one that it already has.
              send({ created: true, ...(state.isProxied && { header: { revision: state.header.revision } }) });
              if (state.compacted > 0n)
                clock.setTimer(100, () => send({ canceled: true, compactRevision: state.compacted }));
              else send({ events: [{ kv: { modRevision: state.header.revision } }] });
            },
          };
        },
      },
    }));
    return { ...cluster, state };
  }

  test.each([
    ['clusterChanged', { header: { clusterId: 2n, revision: 50n } }],
    ['clusterChanged', { header: { clusterId: 2n, revision: 50n }, isProxied: true }],
    ['futureRevision', { header: { clusterId: 2n, revision: 3n } }],
    ['compacted', { header: { clusterId: 2n, revision: 50n }, compacted: 50n }],
  ])('fails a watch with %s, before any event of the new cluster is delivered', async (kind, restored) => {
    const { client, run, reconnect, state } = await replaceable();
    const watch = await run(client.watch('a'));
    expect(watch.clusterId).toBe(1n);
    Object.assign(state, restored);
    reconnect();
    await expect(run(watch.next())).rejects.toMatchObject({ kind });
  });

  test('ends a watch that resumes with the id of the old cluster', async () => {
    const { client, run } = await replaceable();
    const [same, other] = await run(
      Promise.all([1n, 9n].map((clusterId) => client.watch('a', { from: 4n, clusterId }))),
    );
    expect((await run(same!.next())).value?.revision).toBe(10n);
    await expect(run(other!.next())).rejects.toMatchObject({ kind: 'clusterChanged' });
  });

  test('is not assumed when a proxy omits the cluster id', async () => {
    const { client, run, reconnect, state } = await replaceable();
    const watch = await run(client.watch('a'));
    Object.assign(state, { header: { clusterId: 1n, revision: 50n }, isProxied: true });
    reconnect();
    expect((await run(watch.next())).value?.revision).toBe(50n);
  });

  test.each([undefined, 0n])(
    'can be detected by a proxied watch, which takes the cluster id from its first event if clusterId is %s',
    async (clusterId) => {
      const { client, run, state } = await replaceable();
      state.isProxied = true;
      const watch = await run(client.watch('a', { from: 4n, clusterId }));
      await run(watch.next());
      expect(watch.clusterId).toBe(1n);
    },
  );

  test('is detected for a thousand watches with a few reads', async () => {
    const { client, run, reconnect, state } = await replaceable();
    const watches = await run(Promise.all(Array.from({ length: 1_000 }, () => client.watch('a'))));
    state.header = { clusterId: 1n, revision: 3n };
    reconnect();
    const ends = await run(Promise.allSettled(watches.map((watch) => watch.next())));
    expect(ends.filter(({ status }) => status === 'rejected')).toHaveLength(1_000);
    expect(state.reads).toBeLessThan(10);
  });

  test('makes a lease count as lost, even if the new cluster has a lease with the same id', async () => {
    const { client, clock, run, state } = await replaceable();
    const lease = await run(client.leases.grant(30));
    await run(clock.sleep(45_000));
    expect(lease.lost.aborted).toBe(false);
    state.header = { clusterId: 2n, revision: 50n };
    await run(clock.sleep(11_000));
    expect(lease.lost.reason).toMatchObject({
      kind: 'leaseLost',
      message: expect.stringContaining('different cluster'),
    });
  });
});

describe('a lease that the user may not renew', () => {
  /** Like etcd, its member ends the stream at the first renewal of a lease in `denied`. */
  async function denying() {
    const denied = new Set([1n]);
    const { LeaseGrant, LeaseKeepAlive } = leaseMethods;
    const cluster = await setUp(1, () => ({
      unary: {
        [LeaseGrant.path]: async (bytes) =>
          LeaseGrant.response.encode(LeaseGrant.response.fromPartial(LeaseGrant.request.decode(bytes))),
      },
      stream: {
        [LeaseKeepAlive.path]: (stream) => ({
          onMessage(bytes) {
            const { ID } = LeaseKeepAlive.request.decode(bytes);
            if (denied.has(ID))
              stream.end({ code: StatusCode.PERMISSION_DENIED, message: 'etcdserver: permission denied' });
            else void stream.send(LeaseKeepAlive.response.encode(LeaseKeepAlive.response.fromPartial({ ID, TTL: 6n })));
          },
        }),
      },
    }));
    return { ...cluster, denied };
  }

  test('is lost with that cause, and does not stop the renewals of other leases', async () => {
    const { client, clock, run } = await denying();
    const grants = [2n, 1n, 3n].map((id) => client.leases.grant(id === 1n ? 30 : 6, { id }));
    const leases = await run(Promise.all(grants));
    const failed: bigint[] = [];
    for (const lease of leases) lease.onRenewal(({ type }) => type === 'failed' && failed.push(lease.id));
    await run(clock.sleep(31_000));
    expect(leases.map(({ lost }) => lost.aborted)).toEqual([false, true, false]);
    expect(failed).toEqual([1n, 1n]);
    expect(leases[1]?.lost.reason).toMatchObject({
      kind: 'leaseLost',
      message: 'lease 1 is lost: the server rejected its renewal: etcdserver: permission denied',
      cause: { kind: 'permissionDenied' },
    });
  });

  test('survives if the permission returns within its TTL', async () => {
    const { client, clock, run, denied } = await denying();
    const lease = await run(client.leases.grant(6, { id: 1n }));
    await run(clock.sleep(3_000));
    denied.clear();
    await run(clock.sleep(20_000));
    expect(lease.lost.aborted).toBe(false);
    lease.release();
    expect(lease.lost.reason).not.toHaveProperty('cause');
  });
});
