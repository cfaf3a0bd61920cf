import { createMessage, EntryType, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import { SeededRandom, silentLogger, SimulatedClock } from '@tikv-client/runtime';
import { expect, test, vi } from 'vitest';
import { Applier } from './applier.js';
import { Proposals } from './proposals.js';
import { createNodeStats } from '../model/node-stats.js';
import { Membership } from '../membership/membership.js';
import { Session } from './proposal-format.js';

test('when a snapshot cannot be installed, nothing more is applied, and the member can still be closed', async () => {
  const apply = vi.fn<() => []>(() => []);
  const damaged = new Error('damaged');
  const applier = applierOf({ apply, restore: () => Promise.reject(damaged) });
  async function* none(): AsyncGenerator<Uint8Array> {}
  await expect(applier.restore(5n, new Membership(), none())).rejects.toBe(damaged);
  // Checked first, because `drain` would spin forever.
  const isIdle = vi.fn<() => void>();
  void applier.betweenBatches(isIdle);
  expect(isIdle).toHaveBeenCalled();
  await applier.drain();
  applier.push(committed(6n));
  expect(apply).not.toHaveBeenCalled();
});

test('a snapshot runs between two batches, however many are queued', async () => {
  let calls = 0;
  let isApplying = false;
  const applier = applierOf({
    async apply() {
      calls += 1;
      isApplying = true;
      await Promise.resolve();
      isApplying = false;
      return [undefined as never];
    },
  });
  for (let index = 1n; index <= 5n; index++) applier.push(committed(index));
  const seen = await applier.betweenBatches(() => ({ calls, isApplying }));
  expect(seen).toEqual({ calls: 1, isApplying: false });
  await applier.drain();
  expect(calls).toBe(5);
});

test('a long backlog is applied a mebibyte per event-loop iteration', async () => {
  const clock = new SimulatedClock();
  const apply = vi.fn<() => [never]>(() => [undefined as never]);
  const applier = applierOf({ apply }, clock);
  for (let index = 1n; index <= 10n; index++) {
    const message = committed(index);
    const [entry] = message.entries;
    applier.push({ ...message, entries: [{ ...entry!, data: Buffer.concat([entry!.data], 256 * 1024) }] });
  }
  const seen: number[] = [];
  clock.nextTurn(() => seen.push(apply.mock.calls.length));
  expect(apply).toHaveBeenCalledTimes(4);
  await clock.runUntil(applier.drain());
  expect([...seen, apply.mock.calls.length]).toEqual([8, 10]);
});

test('the event loop runs between the chunks of a snapshot, even if reading them never waits', async () => {
  const clock = new SimulatedClock();
  const seen: string[] = [];
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield* [Uint8Array.of(1), Uint8Array.of(2)];
  }
  const restore: StateMachine<never>['restore'] = async (_index, given) => {
    for await (const [byte] of given) seen.push(`chunk ${byte}`);
  };
  clock.nextTurn(() => seen.push('other work'));
  await clock.runUntil(applierOf({ restore }, clock).restore(5n, new Membership(), chunks()));
  expect(seen).toEqual(['chunk 1', 'other work', 'chunk 2']);
});

test('a slow batch is logged with its duration', async () => {
  const clock = new SimulatedClock();
  const warn = vi.fn<typeof silentLogger.warn>();
  const slow = {
    apply: async () => {
      await clock.sleep(150);
      return [undefined as never];
    },
  };
  const applier = applierOf(slow, clock, { ...silentLogger, warn });
  applier.push(committed(1n));
  await clock.runUntil(applier.drain());
  expect(warn.mock.calls).toEqual([
    ['apply request took too long', { took: '150.000ms', 'expected-duration': '100ms', requests: 1 }],
  ]);
});

function applierOf(
  methods: Partial<StateMachine<never>>,
  clock = new SimulatedClock(),
  logger = silentLogger,
): Applier {
  const idle = { propose: () => undefined, currentTerm: 1n, leadership: undefined, isBatchInFlight: false };
  const driver = {
    proposals: new Proposals(idle, { clock, random: new SeededRandom(2) }),
    memberProposals: { complete: () => undefined },
    stats: createNodeStats(),
    applyConfChange: () => undefined,
    onMembersChanged: () => undefined,
    onApplied: () => undefined,
    fail: () => undefined,
  };
  const stateMachine = {
    appliedIndex: 0n,
    apply: () => [],
    snapshot: () => expect.unreachable(),
    restore: () => Promise.resolve(),
    ...methods,
  };
  const options = { electionMs: 1_000, warningApplyMs: 100 };
  return new Applier(driver, { stateMachine, membership: new Membership() }, options, { clock, logger });
}

function committed(index: bigint): Message {
  const { data } = new Session(new SeededRandom(1)).encode('state-machine', 1, new Uint8Array(1));
  const entries = [{ type: EntryType.EntryNormal, term: 1n, index, data }];
  return createMessage({ type: MessageType.MsgStorageApply, entries });
}
