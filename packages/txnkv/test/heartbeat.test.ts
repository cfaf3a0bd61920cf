import { afterEach, describe, expect, test } from 'vitest';
import { Heartbeat } from '../src/lock/heartbeat.js';
import { MemBuffer } from '../src/state/membuffer/mem-buffer.js';
import { TransactionCore } from '../src/state/transaction-core.js';
import type { Answer } from './scripted-stores.js';
import { ScriptedStores, utf8 } from './scripted-stores.js';

let made: ScriptedStores | undefined;
afterEach(async () => {
  await made?.background.close();
  made = undefined;
});

/** A heartbeat with an interval of one second. */
function heart(answer: () => Answer, maxTxnAgeMs = 3_600_000) {
  const on = (made = new ScriptedStores([], answer, { managedLockTtlMs: 4000, maxTxnAgeMs }));
  const { clock, settings } = on.components;
  const buffer = new MemBuffer(settings);
  const fields = { mode: 'pessimistic', assertionLevel: 0, hooks: {}, ageMs: 0 } as const;
  const policy = { asyncCommit: true, onePhaseCommit: true, causalConsistency: false, checkInPrewrite: false };
  const core = new TransactionCore({ ...fields, startTs: on.now(), buffer, policy, clock });
  const heartbeat = new Heartbeat(on.components, core);
  const beatsAfter = async (ms: number): Promise<number> => {
    await on.run(clock.sleep(ms));
    return on.seen.length;
  };
  return { on, heartbeat, beatsAfter };
}

describe('a heartbeat', () => {
  test('that was started twice beats once', async () => {
    const { on, heartbeat, beatsAfter } = heart(() => ({}));
    heartbeat.start(utf8('a'));
    heartbeat.start(utf8('b'));
    expect(await beatsAfter(1500)).toBe(1);
    expect(on.seen[0]?.request.primaryLock).toEqual(utf8('a'));
    expect(on.background.heartbeats.size).toBe(1);
  });

  test('stops between beats and during one, and can be restarted', async () => {
    const { on, heartbeat, beatsAfter } = heart(() => ({}));
    heartbeat.start(utf8('a'));
    expect(await beatsAfter(500)).toBe(0);
    heartbeat.stop();
    expect(await beatsAfter(5000)).toBe(0);
    heartbeat.start(utf8('a'));
    // The heartbeat is in flight.
    expect(await beatsAfter(1000)).toBe(0);
    heartbeat.stop();
    expect(await beatsAfter(5000)).toBe(0);
    expect(on.background.heartbeats.size).toBe(0);
  });

  test('gives up after ten failures in a row, and only then', async () => {
    let failures = 9;
    const { on, heartbeat, beatsAfter } = heart(() => {
      failures -= 1;
      return failures >= 0 ? new Error('not reached') : {};
    });
    heartbeat.start(utf8('a'));
    expect(await beatsAfter(15_500)).toBe(15);
    failures = 10;
    expect(await beatsAfter(20_000)).toBe(25);
    expect(on.background.heartbeats.size).toBe(0);
  });

  test('stops when the lock is gone', async () => {
    const { on, heartbeat, beatsAfter } = heart(() => ({ error: { txnNotFound: { startTs: 1n } } }));
    heartbeat.start(utf8('a'));
    expect(await beatsAfter(10_000)).toBe(1);
    expect(on.background.heartbeats.size).toBe(0);
  });

  test('continues until the transaction reaches its maximum age', async () => {
    const { heartbeat, beatsAfter } = heart(() => ({}), 1000);
    heartbeat.start(utf8('a'));
    expect(await beatsAfter(10_000)).toBe(1);
  });

  test('stops when the client closes, and does not start afterwards', async () => {
    const { on, heartbeat, beatsAfter } = heart(() => ({}));
    heartbeat.start(utf8('a'));
    await on.background.close();
    expect([on.background.heartbeats.size, await beatsAfter(5000)]).toEqual([0, 0]);
    heartbeat.start(utf8('a'));
    expect([on.background.heartbeats.size, await beatsAfter(5000)]).toEqual([0, 0]);
  });
});
