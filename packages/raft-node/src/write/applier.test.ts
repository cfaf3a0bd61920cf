import { createMessage, EntryType, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { expect, test, vi } from 'vitest';
import { Applier } from './applier.js';
import type { ApplierDeps } from './applier.js';
import { Membership } from '../membership/membership.js';
import { Session } from './proposal.js';
import type { StateMachine } from '../model/state-machine.js';

test('when a snapshot cannot be taken in, nothing more is applied, and the member can still be closed', async () => {
  const apply = vi.fn<() => []>(() => []);
  const damaged = new Error('damaged');
  const applier = applierOf({ apply, restore: () => Promise.reject(damaged) });
  async function* none(): AsyncGenerator<Uint8Array> {}
  await expect(applier.restore(5n, new Membership(), none())).rejects.toBe(damaged);
  // Checked first: `settle` would never let go of the event loop.
  const isIdle = vi.fn<() => void>();
  applier.between(isIdle);
  expect(isIdle).toHaveBeenCalled();
  await applier.settle();
  applier.push(committed(6n));
  expect(apply).not.toHaveBeenCalled();
});

test('a snapshot finds its moment between two calls, however many wait', async () => {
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
  const seen = await new Promise((resolve) => applier.between(() => resolve({ calls, isApplying })));
  expect(seen).toEqual({ calls: 1, isApplying: false });
  await applier.settle();
  expect(calls).toBe(5);
});

test('it tells how long applying took', async () => {
  const clock = new SimulatedClock();
  const took: [ms: number, entries: number][] = [];
  const slow = {
    apply: async () => {
      await clock.sleep(150);
      return [undefined as never];
    },
  };
  const applier = applierOf(slow, { clock, onTook: (...each) => took.push(each) });
  applier.push(committed(1n));
  await clock.runUntil(applier.settle());
  expect(took).toEqual([[150, 1]]);
});

function applierOf(stateMachine: Partial<StateMachine<never>>, deps: Partial<ApplierDeps<never>> = {}): Applier<never> {
  return new Applier(new Membership(), {
    stateMachine: {
      appliedIndex: 0n,
      apply: () => [],
      snapshot: () => expect.unreachable(),
      restore: () => Promise.resolve(),
      ...stateMachine,
    },
    clock: new SimulatedClock(),
    onTook: () => undefined,
    requestOf: () => -1,
    applyConfChange: () => undefined,
    onResult: () => undefined,
    onMemberChange: () => undefined,
    onAttributes: () => undefined,
    onTermBegun: () => undefined,
    onApplied: () => undefined,
    fail: () => undefined,
    ...deps,
  });
}

function committed(index: bigint): Message {
  const { data } = new Session(new SeededRandom(1)).propose('state-machine', 1, new Uint8Array(1));
  const entries = [{ type: EntryType.EntryNormal, term: 1n, index, data }];
  return createMessage({ type: MessageType.MsgStorageApply, entries });
}
