import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { TransactionCore } from '../state/transaction-core.js';
import { OpenTransactions } from './open-transactions.js';

test.each([
  [59_000, 1],
  [61_000, 0],
])('without warnOnLeak, closing %i ms after a leak rolls back %i transactions', async (ms, rollbacks) => {
  let finalize = (_core: TransactionCore): void => {};
  class Registry extends FinalizationRegistry<TransactionCore> {
    constructor(callback: typeof finalize) {
      super(() => {});
      finalize = callback;
    }
  }
  vi.stubGlobal('FinalizationRegistry', Registry);
  onTestFinished(() => void vi.unstubAllGlobals());
  const clock = new SimulatedClock();
  const open = new OpenTransactions(clock, silentLogger, { warnOnLeak: false, maxTxnAgeMs: 60_000 });
  const core = { primary: Uint8Array.of(1), ageMs: 0, state: { kind: 'active' } } as unknown as TransactionCore;
  let released = 0;
  const abandon = (): void => void (released += 1);
  open.begun(core, { rollback: async () => abandon() }, { abandon });
  open.registerRecent();
  finalize(core);
  await clock.runUntil(clock.sleep(ms), { limitMs: 600_000 });
  await open.close(new AbortController().signal);
  expect(released).toBe(rollbacks);
});
