import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { createWorld } from './harness.js';
import type { World } from './harness.js';

type Fields = Parameters<typeof kvrpcpb.Context.fromPartial>[0];

const { High, Low } = kvrpcpb.CommandPri;
const group = (overridePriority: bigint): Fields => ({ resourceControlContext: { overridePriority } });

function put(world: World, name: string, context: Fields = {}, more: object = {}): void {
  const request = kvrpcpb.RawGetRequest.fromPartial({ key: Buffer.from(name), context });
  const options = { deadline: world.clock.monotonic() + 30_000, ...more };
  world.rpc.send(world.store.address, commands.RawGet, request, options, () => undefined);
}

/** Names of the requests that have arrived and have no response yet, in order. */
const arrived = ({ store }: World): string[] => store.held.map(({ request }) => Buffer.from(request.key).toString());

async function busyWorld(capacity: number): Promise<World> {
  const world = await createWorld({ maxInFlightPerConnection: capacity });
  world.store.echo = false;
  for (let i = 0; i < capacity; i += 1) put(world, `first ${i}`);
  await world.clock.settle();
  return world;
}

/** Responds to one request at a time, and returns the order in which the rest arrived. */
async function orderOfTheRest(world: World): Promise<string[]> {
  const order: string[] = [];
  while (world.store.held.length > 0) {
    world.store.answer((held) => held.slice(0, 1));
    await world.clock.settle();
    for (const name of arrived(world)) if (!order.includes(name)) order.push(name);
  }
  return order;
}

describe('requests that have to wait', () => {
  test('client-go: internal/client/priority_queue_test.go TestPriority: are sent by the priority of their group, else by their own, and then in arrival order', async () => {
    const world = await busyWorld(1);
    put(world, 'low', { priority: Low });
    put(world, 'usual 1');
    put(world, 'group of 3', group(3n));
    put(world, 'group of 9, low', { ...group(9n), priority: Low });
    put(world, 'usual 2', group(8n));
    put(world, 'group of 4', group(4n));
    put(world, 'usual 3');
    expect(await orderOfTheRest(world)).toEqual([
      'group of 9, low',
      'usual 1',
      'usual 2',
      'usual 3',
      'group of 4',
      'group of 3',
      'low',
    ]);
    world.rpc.close();
  });

  test('client-go: internal/client/client_test.go TestPrioritySentLimit: the in-flight limit delays all but urgent requests', async () => {
    const world = await busyWorld(2);
    put(world, 'usual');
    put(world, 'group of 9', group(9n));
    put(world, 'high', { priority: High });
    put(world, 'group of 10', group(10n));
    await world.clock.settle();
    expect(arrived(world)).toEqual(['first 0', 'first 1', 'high', 'group of 10']);
    // Urgent requests count too: two responses free no capacity yet, but the third does.
    world.store.answer((held) => held.slice(0, 2));
    await world.clock.settle();
    expect(arrived(world)).toEqual(['high', 'group of 10']);
    world.store.answer((held) => held.slice(0, 1));
    await world.clock.settle();
    expect(arrived(world)).toEqual(['group of 10', 'group of 9']);
    world.rpc.close();
  });

  test('a request that reaches its deadline frees capacity for the next one', async () => {
    const world = await createWorld({ maxInFlightPerConnection: 1 });
    world.store.echo = false;
    put(world, 'first', {}, { deadline: world.clock.monotonic() + 100 });
    await world.clock.settle();
    put(world, 'second');
    await world.clock.settle();
    expect(arrived(world)).toEqual(['first']);
    await world.clock.advance(200);
    expect(arrived(world)).toEqual(['first', 'second']);
    world.rpc.close();
  });
});
