import { StoreLimitError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { RpcCall } from '@tikv-client/region-request';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { ResourceControl } from './resource-control.js';
import { maxWaiters } from './wait-queue.js';

/** A put of the group `web`. */
const call: RpcCall = {
  target: { storeId: 1n, address: 's:1', regionId: 2n, replicas: 1 },
  command: commands.RawPut as unknown as RpcCall['command'],
  request: {
    key: new Uint8Array(0),
    value: new Uint8Array(0),
    keys: [],
    primaryKey: new Uint8Array(0),
    primaryLock: new Uint8Array(0),
    context: {
      requestSource: '',
      resourceControlContext: { resourceGroupName: 'web', penalty: undefined, overridePriority: 0n },
    },
  },
  attempt: 1,
};

type AcquireTokens = ConstructorParameters<typeof ResourceControl>[0]['groups']['acquireTokens'];

const away: AcquireTokens = async () => Promise.reject(new Error('PD is away'));

function metered(unitsPerSecond: number, acquireTokens = away) {
  const clock = new SimulatedClock();
  const asked = { settings: 0, tokens: 0 };
  const groups = {
    get: async (name: string) => {
      asked.settings += 1;
      return Promise.resolve({ name, unitsPerSecond });
    },
    acquireTokens: async (...args: Parameters<AcquireTokens>) => {
      asked.tokens += 1;
      return acquireTokens(...args);
    },
    unitCosts: async () => Promise.resolve({}),
  };
  const control = new ResourceControl({ groups, clock, random: new SeededRandom(1), logger: silentLogger });
  let sent = 0;
  const send = async (): Promise<unknown> =>
    control.intercept(call, async () => {
      sent += 1;
      return Promise.resolve({});
    });
  return { clock, control, asked, send, sent: () => sent };
}

test('settings are loaded once for all waiters, and without PD the rate of the group applies', async () => {
  const { clock, asked, send, sent, control } = metered(17);
  const all = Promise.all(Array.from({ length: 100 }, send));
  await clock.advance(3000);
  expect(asked.settings).toBe(1);
  // 17 units at once and 17 a second, at 1.7 a put.
  expect(sent()).toBeGreaterThan(30);
  expect(sent()).toBeLessThanOrEqual(41);
  await clock.runUntil(all);
  expect(sent()).toBe(100);
  control.close();
});

test('close fails waiting requests, and leaves no timer', async () => {
  const { clock, control, send } = metered(1);
  const waiting = Promise.allSettled(Array.from({ length: 10 }, send));
  await clock.advance(500);
  control.close();
  const outcomes = await waiting;
  expect(outcomes.filter(({ status }) => status === 'rejected').length).toBeGreaterThan(5);
  expect(clock.pendingTimers).toBe(0);
});

test('requests within the rate of the group are not rejected while PD is unresponsive', async () => {
  const state = { silent: false };
  const { clock, control, send } = metered(100, async ([request], _client, { timeoutMs }) => {
    if (state.silent) {
      await clock.sleep(timeoutMs ?? 0);
      throw new Error('deadline exceeded');
    }
    return [{ group: 'web', units: request?.units ?? 0, overMs: 0, isLimited: true }];
  });
  const outcomes: Promise<unknown>[] = [];
  for (let second = 0; second < 60; second += 1) {
    state.silent = second >= 20 && second < 40;
    for (let i = 0; i < 40; i += 1) {
      outcomes.push(send());
      await clock.advance(25);
    }
  }
  const settled = await clock.runUntil(Promise.allSettled(outcomes));
  expect(settled?.filter(({ status }) => status === 'rejected')).toEqual([]);
  control.close();
});

const finishing = [
  'KvCommit',
  'KvBatchRollback',
  'KVPessimisticRollback',
  'KvTxnHeartBeat',
  'KvCheckTxnStatus',
  'KvCheckSecondaryLocks',
  'KvResolveLock',
  'KvCleanup',
] as const;

function callOf(name: keyof typeof commands): RpcCall {
  return { ...call, command: commands[name] as unknown as RpcCall['command'] };
}

const writeUnits = (control: ResourceControl): number => control.snapshot()['web']?.writeUnits ?? 0;

test.each(finishing)('%s is paid for and never waits: not for PD, for a backlog, or after close', async (name) => {
  const { clock, control, send } = metered(17);
  expect(control.admit(callOf(name))?.granted).toBeUndefined();
  await clock.advance(1);
  expect(writeUnits(control)).toBeCloseTo(1.7);
  const backlog = Promise.allSettled(Array.from({ length: 100 }, send));
  await clock.advance(1);
  const before = writeUnits(control);
  expect(control.admit(callOf(name))?.granted).toBeUndefined();
  expect(writeUnits(control) - before).toBeCloseTo(1.7);
  control.close();
  await expect(control.intercept(callOf(name), async () => Promise.resolve('sent'))).resolves.toBe('sent');
  await backlog;
});

test('a retry goes ahead of new work', async () => {
  const { clock, control, send, sent } = metered(17);
  const backlog = Promise.allSettled(Array.from({ length: 100 }, send));
  await clock.advance(1);
  const before = sent();
  await clock.runUntil(control.intercept({ ...call, attempt: 2 }, async () => Promise.resolve({})));
  expect(sent()).toBe(before);
  control.close();
  await backlog;
});

test('an attempt that was not sent is refunded once, and one that may have been sent is not', async () => {
  const { clock, control, send } = metered(100);
  await clock.runUntil(send());
  const permit = control.admit(call);
  expect(writeUnits(control)).toBeCloseTo(2 * 1.7);
  permit?.cancel();
  permit?.cancel();
  expect(writeUnits(control)).toBeCloseTo(1.7);
  const failWith = async (error: Error): Promise<void> =>
    expect(control.intercept(call, async () => Promise.reject(error))).rejects.toBe(error);
  await failWith(new StoreLimitError('s:1', 1));
  expect(writeUnits(control)).toBeCloseTo(1.7);
  await failWith(new Error('connection reset'));
  expect(writeUnits(control)).toBeCloseTo(2 * 1.7);
  control.close();
});

test('the queue is bounded, and a cancelled request frees its place', async () => {
  const { clock, control, send } = metered(1.7);
  await clock.runUntil(send());
  const permits = Array.from({ length: maxWaiters }, () => control.admit(call));
  await expect(send()).rejects.toMatchObject({ code: 'THROTTLED' });
  for (const permit of permits) permit?.cancel();
  await clock.runUntil(send());
  expect(writeUnits(control)).toBeCloseTo(2 * 1.7);
  control.close();
});

test('no request is rejected when a late grant does not cover the requests that queued up in the meantime', async () => {
  const { clock, control, send } = metered(17, async ([request]) => {
    await clock.sleep(1000);
    return [{ group: 'web', units: request?.units ?? 0, overMs: 0, isLimited: true }];
  });
  // The first token request is sent before the burst, so its grant does not cover it.
  await clock.runUntil(send());
  const burst = Promise.allSettled(Array.from({ length: 100 }, send));
  const settled = await clock.runUntil(burst);
  expect(settled?.filter(({ status }) => status === 'rejected')).toHaveLength(0);
  control.close();
});
