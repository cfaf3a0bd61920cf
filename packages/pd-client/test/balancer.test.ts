import { SeededRandom } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { createPdClient } from '../src/index.js';
import type { PdClientOptions } from '../src/index.js';
import { createWorld } from './harness.js';

/** A PD behind a load balancer that sends each new connection to the next member. */
async function setUp() {
  const world = await createWorld();
  const { clock, network, pd, run } = world;
  const opened: string[] = [];
  const transport: Transport = {
    open(address, options) {
      const turn = opened.filter((one) => one === address).length;
      opened.push(address);
      return network.open(address === 'balancer:2379' ? pd.addresses[turn % 3]! : address, options);
    },
  };
  const connect = async (options: Partial<PdClientOptions> = {}) => {
    const deps = { transport, clock, random: new SeededRandom(1) };
    const client = await run(createPdClient({ endpoints: ['balancer:2379'], ...options }, deps));
    onTestFinished(() => client.close());
    return client;
  };
  return { ...world, connect, connections: (to = 'balancer:2379') => opened.filter((one) => one === to).length };
}

test('a client starts although its first connection reaches a member that cannot list the members', async () => {
  const { pd, connect, run } = await setUp();
  pd.leader = 1;
  pd.views.set(0, 'error');
  const client = await connect();
  expect(await run(client.getTimestamp())).toBeGreaterThan(0n);
});

test('a client finds the new leader although the member behind its connection reports the old one', async () => {
  const { pd, connect, run } = await setUp();
  pd.leader = 2;
  const client = await connect();
  await run(client.getTimestamp());
  pd.views.set(0, 2);
  pd.leader = 1;
  await run(pd.stop(2));
  await run(client.getTimestamp());
  expect(client.debugSnapshot().leader).toBe('pd-1:2379');
});

test('a cluster without a leader gets few new connections, and none at the addresses of its members', async () => {
  const { pd, connect, connections, run } = await setUp();
  const client = await connect();
  pd.leader = undefined;
  await expect(run(client.getTimestamp({ timeoutMs: 60_000 }))).rejects.toThrow(/no leader/);
  expect(connections()).toBeGreaterThan(1);
  expect(connections()).toBeLessThanOrEqual(11);
  expect(connections('pd-1:2379')).toBe(1);
});

test('with forwarding, an unreachable leader does not cost the connection that forwards to it', async () => {
  const { pd, blackHoles, clock, connect, connections, run } = await setUp();
  pd.leader = 2;
  blackHoles.add('pd-2:2379');
  const client = await connect({ forwarding: true, memberRefreshMs: 500 });
  await run(client.getTimestamp());
  await run(clock.sleep(20_000));
  expect(connections()).toBe(1);
});
