import { StatusCode } from '@tikv-client/transport';
import type { Status } from '@tikv-client/transport';
import { describe, expect, test } from 'vitest';
import { runSeed } from '../src/index.js';
import type { CrashKind, Machine, World } from '../src/index.js';

const path = '/test.Log/Append';
const address = 'server:1';

/** A server that appends each request to a file, and syncs every second one before it responds. */
async function serve({ disk, network }: Machine): Promise<number> {
  const file = await disk.open('log');
  const found = await file.size();
  await disk.syncFolder('');
  let messages = 0;
  const append = async (request: Uint8Array): Promise<Uint8Array> => {
    await file.append(request);
    messages += 1;
    if (messages % 2 === 0) await file.sync();
    return request;
  };
  await network.listen({ unary: { [path]: append } }, { address });
  return found;
}

function send({ network, clock }: Pick<Machine, 'network' | 'clock'>, bytes: number): Promise<Status | undefined> {
  const channel = network.open(address);
  return new Promise((resolve) => {
    channel.unary(path, new Uint8Array(bytes).fill(7), { deadline: clock.monotonic() + 5000 }, (failure) => {
      channel.close();
      resolve(failure);
    });
  });
}

async function inWorld(run: (world: World) => Promise<void>): Promise<void> {
  const { error } = await runSeed(1, { name: 'machines', run });
  if (error !== undefined) throw error as Error;
}

/** How much of 10 synced and 10 other bytes the next process finds. */
async function survivors(seed: number, kind: CrashKind): Promise<number> {
  let found = 0;
  const { error } = await runSeed(seed, {
    name: 'survivors',
    async run(world) {
      await serve(world.start('server'));
      for (const bytes of [5, 5, 10]) expect(await send(world, bytes)).toBeUndefined();
      await world.crash('server', kind);
      found = await serve(world.start('server'));
    },
  });
  expect(error).toBeUndefined();
  return found;
}

describe('machines', () => {
  test('a process crash keeps all writes, and a power failure keeps the synced ones and any part of the rest', async () => {
    const found = new Set<number>();
    for (let seed = 0; seed < 30; seed++) {
      expect(await survivors(seed, 'process')).toBe(20);
      found.add(await survivors(seed, 'machine'));
    }
    expect(Math.min(...found)).toBe(10);
    expect(Math.max(...found)).toBe(20);
    expect(found.size).toBeGreaterThan(3);
  });

  test('a dead process runs no more code, and the calls to it fail', () =>
    inWorld(async (world) => {
      const server = world.start('server');
      await serve(server);
      const events: string[] = [];
      server.clock.setTimer(100, () => events.push('timer'));
      void server.clock.sleep(100).then(() => events.push('sleep'));
      void server.clock.sleep(49).then(async () => {
        const file = await server.disk.open('other');
        await server.clock.sleep(2);
        await file.append(new Uint8Array(1)).finally(() => events.push('append'));
      });
      world.clock.setTimer(50, () => void world.crash('server'));
      await world.clock.sleep(49.5);
      const lost = send(world, 1);
      expect(await lost).toMatchObject({ code: StatusCode.UNAVAILABLE });
      await world.clock.sleep(1000);
      expect(events).toEqual([]);
      expect(server.running).toBe(false);
      expect(() => world.start('server')).not.toThrow();
      expect(() => world.start('server')).toThrow('server is already running');
    }));

  test('a client that dies gets no response, and can call again after a restart', () =>
    inWorld(async (world) => {
      await serve(world.start('server'));
      const client = world.start('client');
      let answered = false;
      void send(client, 1).then(() => (answered = true));
      await world.crash('client');
      await world.clock.sleep(10_000);
      expect(answered).toBe(false);
      expect(await send(world.start('client'), 1)).toBeUndefined();
    }));

  test('a skewed clock affects only the timers and deadlines of its machine, also across restarts', () =>
    inWorld(async (world) => {
      const { clock } = world;
      await serve(world.start('server'));
      const fast = world.start('fast');
      const begun = clock.monotonic();
      world.skew('fast', { wallMs: -5_000, rate: 2 });
      expect(fast.clock.now()).toBe(clock.now() - 5_000);
      await fast.clock.sleep(1_000);
      expect(clock.monotonic() - begun).toBeCloseTo(500);
      expect(fast.clock.monotonic() - begun).toBeCloseTo(1_000);

      // A pending timer follows its own clock when that slows down.
      const slept = fast.clock.sleep(1_000);
      await clock.sleep(250);
      world.skew('fast', { wallMs: 0, rate: 0.5 });
      await slept;
      expect(clock.monotonic() - begun).toBeCloseTo(500 + 250 + 1_000);

      world.links.partition({ from: ['fast'], to: ['server'] });
      await world.crash('fast');
      world.skew('fast', { wallMs: 0, rate: 4 });
      const asked = clock.monotonic();
      await send(world.start('fast'), 1);
      expect(clock.monotonic() - asked).toBeCloseTo(1_250);
    }));

  test('a partition by machine name covers all of its ports', () =>
    inWorld(async (world) => {
      await serve(world.start('server'));
      const client = world.start('client');
      const heal = world.links.partition({ from: ['client'], to: ['server'] });
      expect(await send(client, 1)).toBeDefined();
      heal();
      expect(await send(client, 1)).toBeUndefined();
    }));
});
