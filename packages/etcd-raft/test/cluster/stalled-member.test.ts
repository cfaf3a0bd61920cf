import { createMemoryEngine } from '@tikv-client/engine';
import {
  electionMethods,
  kvMethods,
  leaseMethods,
  lockMethods,
  maintenanceMethods,
  watchMethods,
} from '@tikv-client/etcd-proto';
import { engineFamilies } from '@tikv-client/etcd-server';
import { MemoryDisk, SeededRandom, silentLogger, SimulatedClock } from '@tikv-client/runtime';
import { callMethod, MemoryNetwork, StatusCode } from '@tikv-client/transport';
import type { HttpHandler, Listener } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';
import { AsyncEngine } from '../../../etcd-server/test/async-engine.js';
import { TestStream } from '../../../etcd-server/test/served-store.js';
import { EtcdMember } from '../../src/member/etcd-member.js';

type Part = 'wal' | 'snapshots' | 'engine' | 'reclaim';
const names = ['a', 'b', 'c'];
const key = Buffer.from('k');

/** A member whose disk operations wait for its `delays`. */
async function startMember(name: string, clock: SimulatedClock, network: MemoryNetwork) {
  const delays: Partial<Record<Part, () => Promise<void>>> = {};
  class DiskEngine extends AsyncEngine {
    override get isPersistent(): boolean {
      return true;
    }

    override async reclaim(): Promise<void> {
      await delays.reclaim?.();
    }
  }
  const warnings: string[] = [];
  let http!: HttpHandler;
  const clients: Listener = {
    listen(handlers, options) {
      http = handlers.http!;
      return network.listen(handlers, options);
    },
  };
  const members = names.map((one) => ({ name: one, peerUrls: [`http://${one}:2380`] }));
  const member = await EtcdMember.open(
    {
      initialCluster: { name, members, state: 'new', token: 't' },
      peerAddresses: [`${name}:2380`],
      clientAddresses: [`${name}:2379`],
    },
    {
      disk: new MemoryDisk({ before: () => delays.snapshots?.() }),
      logDisk: new MemoryDisk({ before: (step) => (step === 'append' ? delays.wal?.() : undefined) }),
      engine: new DiskEngine(createMemoryEngine({ families: engineFamilies }), async () => delays.engine?.()),
      peers: { transport: network.from(name), listener: network },
      clients,
      clock,
      random: new SeededRandom(names.indexOf(name) + 1),
      logger: { ...silentLogger, warn: (message) => void warnings.push(message) },
    },
  );
  await member.join();
  const channel = network.open(`${name}:2379`);
  const call = <Request, Response>(
    method: Parameters<typeof callMethod<Request, Response>>[1],
    request: Parameters<typeof method.request.fromPartial>[0],
  ) => callMethod(channel, method, method.request.fromPartial(request), { deadline: Infinity });
  const watch = () => {
    const stream = new TestStream(clock, channel, watchMethods.Watch);
    stream.send({ requestUnion: { $case: 'createRequest', createRequest: { key } } });
    return stream;
  };
  const probe = async (url: string) => {
    const request = { method: 'GET', url, headers: {}, body: key, signal: new AbortController().signal };
    return (await clock.runUntil(Promise.resolve(http(request))))!.status;
  };
  return { member, delays, warnings, channel, call, watch, probe, firstWatch: watch() };
}

async function start() {
  const clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
  const network = new MemoryNetwork({ clock, link: () => ({ delayMs: 1 }) });
  const all = (await clock.runUntil(Promise.all(names.map((name) => startMember(name, clock, network)))))!;
  onTestFinished(async () => void (await clock.runUntil(Promise.all(all.map(({ member }) => member.kill())))));
  await clock.advance(500);
  const status = () => all[0]!.member.node.status;
  const { term } = status();
  const leader = all.find(({ member }) => member.node.status.memberId === status().leader)!;
  const [follower, other] = all.filter((one) => one !== leader) as [typeof leader, typeof leader];
  const stall = ({ delays }: typeof leader, part: Part, ms: number): void => {
    const over = clock.sleep(ms);
    delays[part] = () => over;
  };
  const writeFor = async (ms: number, everyMs = 250): Promise<void> => {
    for (let at = 0; at < ms; at += everyMs) {
      other.call(kvMethods.Put, { key }).catch(() => undefined);
      await clock.advance(everyMs);
    }
  };
  const effects = () => ({
    elections: Number(status().term - term),
    endedWatches: all.filter(({ firstWatch }) => firstWatch.ended !== undefined).length,
  });
  return { clock, all, leader, follower, other, stall, writeFor, effects };
}

describe('no leader moves and no watch ends', () => {
  const none = { elections: 0, endedWatches: 0 };

  test.each([250, 1_450, 2_650])('with syncs of 1.2 s on every member, and a write every %i ms', async (everyMs) => {
    const { clock, all, writeFor, effects } = await start();
    for (const { delays } of all) delays.wal = delays.engine = () => clock.sleep(1_200);
    await writeFor(20_000, everyMs);
    expect(effects()).toEqual(none);
    expect(all.flatMap(({ warnings }) => warnings)).not.toContain('this member is stalled');
  });

  test.each(['wal', 'engine'] as const)('while the %s of every member stalls for 30 s', async (part) => {
    const { all, leader, follower, other, stall, writeFor, effects } = await start();
    // The leader stalls first, so it stays a little behind the others.
    stall(leader, part, 30_500);
    await writeFor(250);
    for (const one of [follower, other]) stall(one, part, 30_000);
    await writeFor(20_000);
    for (const { probe } of all) expect([await probe('/readyz'), await probe('/livez')]).toEqual([503, 200]);
    await writeFor(12_000);
    expect(effects()).toEqual(none);
  });

  test('during a large delete, a compaction and a defragmentation on a slow engine', async () => {
    const { clock, leader, stall, writeFor, effects } = await start();
    for (let batch = 0; batch < 40; batch++) {
      const success = Array.from({ length: 128 }, (_, at) => ({
        request: { $case: 'requestPut', requestPut: { key: Buffer.from(`x${batch}/${at}`) } } as const,
      }));
      await clock.runUntil(leader.call(kvMethods.Txn, { success }));
    }
    leader.delays.engine = () => clock.sleep(1_500);
    leader.delays.reclaim = () => clock.sleep(10_000);
    const maintain = async (): Promise<void> => {
      await leader.call(kvMethods.DeleteRange, { key: Buffer.from('x'), rangeEnd: Buffer.from('y') });
      await leader.call(kvMethods.Compact, { revision: 42n });
      stall(leader, 'engine', 3_000);
      await leader.call(maintenanceMethods.Defragment, {});
    };
    await Promise.all([maintain(), writeFor(40_000, 1_000)]);
    expect(effects()).toEqual(none);
    expect(leader.warnings).not.toContain('this member is stalled');
  });

  test('if a member keeps applying while its snapshot file is stalled, but it is not ready', async () => {
    const { leader, stall, writeFor, effects } = await start();
    stall(leader, 'snapshots', 10_000);
    void leader.member.node.saveSnapshot();
    await writeFor(8_000);
    expect([await leader.probe('/readyz'), await leader.probe('/livez')]).toEqual([503, 200]);
    expect(leader.warnings).toContain('a snapshot file is stalled; check the disk');
    expect(effects()).toEqual(none);
  });
});

test.each([
  ['follower', 'wal', 7_000],
  ['follower', 'engine', 250],
  ['leader', 'wal', 7_000],
  ['leader', 'engine', 250],
] as const)('a %s whose %s alone stalls sends its clients elsewhere until it recovers', async (role, part, everyMs) => {
  const { clock, stall, writeFor, effects, [role]: stalled } = await start();
  await clock.runUntil(stalled.call(lockMethods.Lock, { name: key }));
  const waitErrors: unknown[] = [];
  stalled.call(lockMethods.Lock, { name: key }).catch((error: unknown) => waitErrors.push(error));
  stalled.call(electionMethods.Campaign, { name: key }).catch((error: unknown) => waitErrors.push(error));
  const observer = new TestStream(clock, stalled.channel, electionMethods.Observe);
  observer.send({ name: key });
  await clock.advance(500);
  stall(stalled, part, 20_000);
  await writeFor(7_000, everyMs);
  expect(effects()).toEqual({ elections: role === 'leader' ? 1 : 0, endedWatches: 1 });
  const status = { code: StatusCode.UNAVAILABLE, message: expect.stringContaining('is stalled') as unknown };
  expect(waitErrors).toMatchObject([{ status }, { status }]);
  expect([stalled.firstWatch.ended, observer.ended, await stalled.watch().end()]).toMatchObject([
    status,
    status,
    status,
  ]);
  expect([await stalled.probe('/readyz'), await stalled.probe('/livez')]).toEqual([503, 200]);
  expect([await stalled.probe('/health'), await stalled.probe('/health?serializable=true')]).toEqual([503, 200]);
  expect(await clock.runUntil(stalled.call(maintenanceMethods.Status, {}))).toMatchObject({ errors: [status.message] });

  await clock.advance(14_000);
  expect(await stalled.probe('/readyz')).toBe(200);
  expect((await stalled.watch().next()).created).toBe(true);
});

test.each(['wal', 'engine'] as const)(
  'a waiter that leaves a stalled %s keeps the lock it gets elsewhere',
  async (part) => {
    const { clock, follower, other, stall, writeFor } = await start();
    const holder = await clock.runUntil(other.call(lockMethods.Lock, { name: key }));
    await clock.runUntil(other.call(leaseMethods.LeaseGrant, { ID: 1n, TTL: 600n }));
    const request = { name: key, lease: 1n };
    const waiter = follower.call(lockMethods.Lock, request).catch(() => other.call(lockMethods.Lock, request));
    await clock.advance(500);
    stall(follower, part, 9_000);
    await writeFor(7_000);
    await clock.runUntil(other.call(lockMethods.Unlock, { key: holder!.key }));
    const lock = await clock.runUntil(waiter);
    await clock.advance(10_000);
    expect(await clock.runUntil(follower.call(kvMethods.Range, { key: lock!.key }))).toMatchObject({ count: 1n });
  },
);
