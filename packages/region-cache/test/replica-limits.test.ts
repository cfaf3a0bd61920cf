import { SeededRandom } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import type { SelectOptions } from '../src/index.js';
import { ReplicaSelector, leaderAttemptedMs, leaderAttempts } from '../src/index.js';
import { Stores, region } from './regions.js';

function setUp(options: Partial<SelectOptions> = {}) {
  const stores = new Stores();
  const target = region({ id: 1n }, stores);
  const selector = new ReplicaSelector(target, { read: true, ...options }, new SeededRandom(1));
  const pick = (): number | undefined => selector.next(0)?.index;
  return { stores, region: target, selector, pick };
}

describe('replicas that are never selected', () => {
  test('a witness, which has no data, unless it leads', () => {
    const { region: target, pick } = setUp({ replicaRead: 'mixed' });
    for (const { peer } of target.replicas) peer.isWitness = true;
    expect([pick(), pick()]).toEqual([0, undefined]);
  });

  test('a follower, with leaderOnly', () => {
    const { pick } = setUp({ replicaRead: 'mixed', leaderOnly: true });
    expect([pick(), pick()]).toEqual([0, undefined]);
  });

  test('a slow follower, where the leader is preferred', () => {
    const { stores, pick } = setUp({ replicaRead: 'preferLeader' });
    for (const id of [1n, 2n]) stores.get(id).health.markSlow();
    expect(new Set([pick(), pick(), pick()])).toEqual(new Set([0, 2, undefined]));
  });

  test('a removed store', () => {
    const { stores, pick } = setUp();
    for (const id of [1n, 3n]) stores.get(id).state = 'tombstone';
    expect([pick(), pick()]).toEqual([1, undefined]);
  });
});

describe('a leader named by a hint', () => {
  test.each([
    ['attempts', (selector: ReplicaSelector) => Array.from({ length: leaderAttempts }, () => selector.countAttempt(1))],
    ['time', (selector: ReplicaSelector) => selector.spent(1, leaderAttemptedMs)],
  ])('has one more chance when it has used up its %s', (_, use) => {
    const { region: target, selector, pick } = setUp();
    use(selector);
    target.leader = 1;
    selector.adoptLeader(1);
    expect(pick()).toBe(1);
  });

  test('is selected instead of the preferred replicas', () => {
    const { region: target, selector, pick } = setUp({ replicaRead: 'follower' });
    expect(pick()).not.toBe(0);
    target.leader = 1;
    selector.adoptLeader(1);
    expect([pick(), pick(), pick()]).toEqual([1, 1, 1]);
  });
});

describe('forwarded requests', () => {
  test('each other store is tried once, starting with the last proxy', () => {
    const { stores, region: target, selector } = setUp({ forwarding: true });
    stores.get(1n).liveness = 'unreachable';
    const [, , third] = target.replicas;
    target.proxy = third;
    expect(selector.next(0)).toMatchObject({ index: 0, proxy: { store: { id: 3n } } });
    expect(selector.next(0)).toMatchObject({ index: 0, proxy: { store: { id: 2n } } });
    expect(selector.proxiesFailed).toBe(false);
    expect(selector.next(0)).toBeUndefined();
    expect(selector.proxiesFailed).toBe(true);
  });

  test('go directly to the leader once it is reachable', () => {
    const { region: target, selector } = setUp({ forwarding: true });
    target.proxy = target.replicas[1];
    expect(selector.next(0)).toMatchObject({ index: 0, replicaRead: false });
    expect(target.proxy).toBeUndefined();
  });
});

test('if all stores exceed the busy threshold, the request goes to the leader without a threshold', () => {
  const { stores, selector } = setUp({ busyThresholdMs: 50 });
  for (const id of [1n, 2n, 3n]) stores.get(id).recordLoad(100, 0);
  expect(selector.next(0)).toMatchObject({ index: 0, replicaRead: false });
  expect(selector.busyThresholdMs).toBe(0);
});
