import { runInNewContext } from 'node:vm';
import type { Bytes } from 'tikv-client';
import { expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

/** Bytes from another realm, as Jest's environments and `vm` create them. They fail `instanceof` in this one. */
const foreign = (text: string): Uint8Array =>
  runInNewContext(`Uint8Array.from(${JSON.stringify([...Buffer.from(text)])})`) as Uint8Array;

/** A signal that is not Node's `AbortSignal`, like those of polyfills and DOM implementations. */
class ForeignSignal {
  aborted = false;
  reason: unknown;
  onabort = null;
  readonly listeners = new Set<unknown>();

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  addEventListener(_type: string, listener: unknown): void {
    this.listeners.add(listener);
  }

  removeEventListener(_type: string, listener: unknown): void {
    this.listeners.delete(listener);
  }

  dispatchEvent(): boolean {
    return true;
  }

  abort(reason: unknown): void {
    this.aborted = true;
    this.reason = reason;
    for (const listener of this.listeners) {
      if (typeof listener === 'function') (listener as () => void)();
      else (listener as { handleEvent(): void }).handleEvent();
    }
  }
}

const show = (bytes: Uint8Array | undefined) => (bytes === undefined ? undefined : Buffer.from(bytes).toString());

const key: Bytes = foreign('k');
const value: Bytes = foreign('v');

test('bytes from another realm are accepted in raw calls and region lookups', async () => {
  expect(foreign('x') instanceof Uint8Array).toBe(false);
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client({ raw: { atomic: true } });
  const { raw } = client;
  await simulated.run(raw.put(key, value));
  expect(show(await simulated.run(raw.get(key)))).toBe('v');
  await simulated.run(raw.compareAndSwap(key, { previous: value, value: foreign('w') }));
  await simulated.run(raw.batchPut([{ key: foreign('l'), value }]));
  expect(await simulated.run(raw.batchGet([key, foreign('l')]))).toHaveLength(2);
  expect(await simulated.run(raw.scan({ start: key, end: foreign('z') }))).toHaveLength(2);
  await simulated.run(raw.deleteRange({ start: key, end: foreign('z') }));
  await simulated.run(simulated.cluster.splitRegion(foreign('m')));
  expect((await simulated.run(client.pd.getRegion(foreign('m'))))?.meta.startKey).toEqual(
    new Uint8Array(Buffer.from('m')),
  );
});

test('bytes from another realm are accepted in transactions', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const txn = await simulated.run(client.begin({ mode: 'pessimistic', resourceGroupTag: foreign('tag') }));
  txn.put(key, value);
  await simulated.run(txn.lockKeys([foreign('l')]));
  expect(show(await simulated.run(txn.get(foreign('k'))))).toBe('v');
  await simulated.run(txn.commit());
  const snapshot = await simulated.run(client.snapshot());
  expect(show(await simulated.run(snapshot.get(key)))).toBe('v');
});

test('signals from another realm abort every call with their reason, and keep no listener', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const txn = await simulated.run(client.begin());
  txn.put('t', 'v');
  const calls: ((signal: AbortSignal) => Promise<unknown>)[] = [
    (signal) => client.raw.get('k', { signal }),
    (signal) => client.raw.batchGet(['a', 'z'], { signal }),
    (signal) => client.raw.scan({}, { signal }),
    (signal) => client.pd.getTimestamp({ signal }),
    (signal) => client.pd.getRegionById(1n, { signal }),
    (signal) => client.health({ signal }),
    (signal) => client.snapshot({ signal }).then((snapshot) => snapshot.get('k', { signal })),
    (signal) => client.runTransaction((one) => one.get('k'), { signal }),
    (signal) => txn.commit({ signal }),
  ];
  for (const call of calls) {
    const signal = new ForeignSignal();
    const served = call(signal as unknown as AbortSignal).catch((error: unknown) => error);
    expect(await simulated.run(served)).not.toBeInstanceOf(Error);
    await simulated.clock.advance(1000);
    expect(signal.listeners.size).toBe(0);
  }
  for (const { id } of simulated.cluster.stores) await simulated.run(simulated.cluster.stopStore(id));
  await simulated.run(simulated.cluster.stopPd(0));
  for (const call of calls.slice(0, -1)) {
    const signal = new ForeignSignal();
    const reason = new Error('enough');
    const ended = call(signal as unknown as AbortSignal).catch((error: unknown) => error);
    simulated.clock.setTimer(100, () => signal.abort(reason));
    expect(await simulated.run(ended)).toBe(reason);
  }
  // Shared background work continues for a while, and store lookups are retried until PD responds.
  await simulated.run(simulated.cluster.startPd(0));
  await simulated.clock.advance(60_000);
  expect(client.debugSnapshot().pd.callsInFlight).toBe(0);
  // However the calls finished, none still counts as in flight.
  const start = simulated.clock.monotonic();
  await simulated.run(client.close({ drainMs: 600_000 }));
  expect(simulated.clock.monotonic() - start).toBeLessThan(1000);
});
