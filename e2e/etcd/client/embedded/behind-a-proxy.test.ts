// Scripted proxies on a simulated clock. `npm run peers etcd-proxies` runs the real ones.
import { createEtcdClient } from '@tikv-client/etcd-client';
import { kvMethods, leaseMethods, maintenanceMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, etcdserverpb } from '@tikv-client/etcd-proto';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork, StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';

const { Put, Range } = kvMethods;
const { Watch } = watchMethods;

async function setUp(handlersOf: (clock: SimulatedClock, place: number) => Handlers, proxies = 1) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  const run = <T>(work: Promise<T>) => clock.runUntil(work, { limitMs: 600_000 }) as Promise<T>;
  const endpoints = Array.from({ length: proxies }, (_, place) => `proxy${place}:2379`);
  for (const [place, address] of endpoints.entries()) await run(network.listen(handlersOf(clock, place), { address }));
  const deps = { clock, transport: network.from('client'), random: new SeededRandom(1) };
  const client = createEtcdClient({ endpoints }, deps);
  onTestFinished(() => client.close());
  return { client, clock, run };
}

/** A response that has only a header, which is the same for every method. */
const responseOf = (member: number) =>
  Put.response.encode(Put.response.fromPartial({ header: { memberId: BigInt(member + 1), revision: 5n } }));

describe('members that respond to status requests, but not to reads', () => {
  /** Each word is an endpoint, and each letter a member behind it: hung, slow, lagging or working. */
  async function cluster(layout: string) {
    const words = layout.split(' ');
    const reads: number[] = [];
    const proxies = await setUp((clock, place) => {
      const members = words[place]!;
      let turn = 0;
      const read = async (request: Uint8Array) => {
        const member = turn++ % members.length;
        if (!Range.request.decode(request).countOnly) reads.push(place);
        await clock.sleep({ h: 100_000, s: 9_000, l: 700 }[members[member]!] ?? 1);
        return responseOf(member);
      };
      const status = async () => responseOf(turn++ % members.length);
      return { unary: { [Range.path]: read, [maintenanceMethods.Status.path]: status } };
    }, words.length);
    const readAll = (timeoutMs: number) =>
      proxies.run(Promise.all(Array.from({ length: 30 }, () => proxies.client.range('a', { timeoutMs }))));
    return { clock: proxies.clock, reads, readAll };
  }

  test.each([
    ['h h h w w', 10_000],
    ['h h h w w', 1_000],
    ['h h h l', 10_000],
    ['hh hh w', 10_000],
    ['hww hww', 10_000],
    ['hhwww', 10_000],
    ['hhwww hhwww', 10_000],
  ])('reads reach a working member of "%s" within %i ms', async (layout, timeoutMs) => {
    const { readAll } = await cluster(layout);
    await expect(readAll(timeoutMs)).resolves.toHaveLength(30);
  });

  test('health checks delay the read of a working member by at most 500 ms', async () => {
    const { clock, readAll } = await cluster('h h h w');
    await readAll(10_000);
    expect(clock.monotonic()).toBeLessThanOrEqual(3 * 2_000 + 500 + 1);
  });

  test.each([
    ['h w', 2_000, 1],
    ['h l', 2_000, 1],
    ['l l', 1_000, 0],
  ])('after reads of "%s" within %i ms, the next start at member %i', async (layout, timeoutMs, first) => {
    const { reads, readAll } = await cluster(layout);
    await readAll(timeoutMs);
    reads.length = 0;
    await readAll(10_000);
    expect(new Set(reads)).toEqual(new Set([first]));
  });

  test.each(['s s s s s', 'sss sss'])('"%s" gets three requests, and the first response counts', async (layout) => {
    const { clock, reads, readAll } = await cluster(layout);
    await readAll(10_000);
    expect(reads).toHaveLength(90);
    expect(clock.monotonic()).toBe(9_000);
  });
});

describe('a proxy that passes each call to the next member', () => {
  /** `delays` has each member's time for a read or write. A member with `frozen` responds to nothing. */
  const frozen = 100_000;
  async function roundRobin(delays: readonly number[], proxies = 1) {
    const calls: ServerCall[] = [];
    const proxy = await setUp((clock) => {
      let turn = 0;
      const serve = async (call?: ServerCall) => {
        const member = turn++ % delays.length;
        if (call !== undefined) calls.push(call);
        if (call !== undefined || delays[member] === frozen) await clock.sleep(delays[member]!);
        return responseOf(member);
      };
      return {
        unary: {
          [Range.path]: (request, call) => serve(Range.request.decode(request).countOnly ? undefined : call),
          [Put.path]: (_, call) => serve(call),
          [leaseMethods.LeaseGrant.path]: (_, call) => serve(call),
          [maintenanceMethods.Status.path]: () => serve(),
        },
      };
    }, proxies);
    return { ...proxy, calls };
  }

  test.each([
    [[frozen, 0, 0], 10_000],
    [[frozen, 0], 10_000],
    [[frozen, 0, 0], 500],
  ])('serves every read of members %j within %i ms, and leaves none running', async (delays, timeoutMs) => {
    const { client, clock, run, calls } = await roundRobin(delays);
    const ranges = await run(Promise.all(Array.from({ length: 30 }, () => client.range('a', { timeoutMs }))));
    expect(new Set(ranges.map(({ revision }) => revision))).toEqual(new Set([5n]));
    await run(clock.sleep(50));
    expect(calls[0]!.signal.aborted).toBe(true);
  });

  test.each([
    [[9_000], 1],
    [[9_000, 9_000, 9_000], 3],
  ])('a slow read of members %j finishes, and is sent %i times', async (delays, times) => {
    const { client, run, calls } = await roundRobin(delays);
    await run(client.range('a'));
    expect(calls).toHaveLength(times);
  });

  test.each([1, 2, 5])('equally slow members behind %i proxies get three times the requests', async (proxies) => {
    const { client, run, calls } = await roundRobin([9_000, 9_000, 9_000], proxies);
    await run(Promise.all(Array.from({ length: 20 }, () => client.range('a'))));
    expect(calls).toHaveLength(60);
  });

  test.each([1, 2, 3])('reads and lease grants through %i proxies get past a frozen member', async (proxies) => {
    for (const timeoutMs of [10_000, 3_000, 500]) {
      const { client, run } = await roundRobin([frozen, 0, 0], proxies);
      const call = (_: unknown, index: number): Promise<unknown> =>
        index % 2 === 0 ? client.range('a', { timeoutMs }) : client.leases.grantExpiring(5, { timeoutMs });
      await expect(run(Promise.all(Array.from({ length: 90 }, call)))).resolves.toHaveLength(90);
    }
  });

  test('a read that ends while the members are probed is not sent again', async () => {
    const { client, clock, run, calls } = await roundRobin([2_200, frozen]);
    await run(client.range('a'));
    await run(clock.sleep(10_000));
    expect(calls).toHaveLength(1);
  });

  test('a write is sent once', async () => {
    const { client, run, calls } = await roundRobin([frozen, 0, 0]);
    await expect(run(client.put('a', 'b'))).rejects.toMatchObject({ name: 'UndeterminedError' });
    expect(calls).toHaveLength(1);
  });
});

test("a proxy's errors for other calls do not fail a write", async () => {
  const { client, run } = await setUp((clock) => ({
    unary: {
      [Put.path]: () => clock.sleep(1_000).then(() => responseOf(0)),
      [Range.path]: () => Promise.reject(new StatusError(StatusCode.UNAVAILABLE, 'HTTP status 502')),
    },
  }));
  const [write] = await run(Promise.allSettled([client.put('a', 'b'), client.get('a', { timeoutMs: 900 })]));
  expect(write).toMatchObject({ value: { revision: 5n } });
});

describe('a proxy that assigns its own watch IDs', () => {
  /** `treat` returns the delay of the acknowledgement and one event, or the reason for a rejection. */
  const watchProxy = (treat: (key: string) => number | string) =>
    setUp((clock) => ({
      stream: {
        [Watch.path]: (stream) => {
          let nextId = 0n;
          const send = (fields: DeepPartial<etcdserverpb.WatchResponse>) =>
            void stream.send(Watch.response.encode(Watch.response.fromPartial(fields)));
          return {
            onMessage(bytes) {
              const { requestUnion: request } = Watch.request.decode(bytes);
              if (request?.$case !== 'createRequest') return;
              const key = Uint8Array.from(request.createRequest.key);
              const treatment = treat(Buffer.from(key).toString());
              if (typeof treatment === 'string')
                return send({ watchId: -1n, created: true, canceled: true, cancelReason: treatment });
              const watchId = nextId++;
              clock.setTimer(treatment, () => {
                send({ watchId, created: true, header: { revision: 5n } });
                send({ watchId, events: [{ kv: { key, modRevision: 6n } }] });
              });
            },
          };
        },
      },
    }));

  test.each([
    ['acknowledges a watch late', 'b', 50],
    ['never acknowledges the first watch', 'a', 500_000],
    ['never acknowledges a later watch', 'b', 500_000],
    ['loses its member', 'b', 'rpc error: code = Unavailable desc = error reading from server: EOF'],
    ['passes on a timeout', 'b', 'etcdserver: request timed out'],
    ['has no leader', 'b', 'etcdserver: no leader'],
  ])('each watch gets its own events if it %s', async (_, victim, treatment) => {
    const once = [treatment];
    const { client, run } = await watchProxy((key) => (key === victim ? (once.pop() ?? 0) : 0));
    const firstKey = async (key: string) =>
      (await (await client.watch(key, { timeoutMs: 20_000 })).next()).value?.events[0]?.kv.keyText;
    expect(await run(Promise.all(['a', 'b', 'c'].map(firstKey)))).toEqual(['a', 'b', 'c']);
  });
});
