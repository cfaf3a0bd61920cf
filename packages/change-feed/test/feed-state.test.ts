import assert from 'node:assert/strict';
import type { cdcpb } from '@tikv-client/kvproto';
import { SeededRandom } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { FeedState } from '../src/core/feed-state.js';
import type { Registration } from '../src/core/feed-state.js';
import { noRetry } from '../src/core/range-table.js';
import type { Span } from '../src/core/range-table.js';
import { commit, committed, describeChange, initialized, prewrite, rollback } from './rows.js';

const everything = { start: '', end: '' };
const big = 'x'.repeat(6000);

function stateOf(bufferBytes = 10_000): FeedState {
  return new FeedState({ range: everything, prefix: new Uint8Array(), after: 10n, bufferBytes });
}

function ready(state: FeedState, region: Span = everything): Registration {
  const registration = state.register(region) ?? expect.unreachable();
  state.accept(registration, [initialized]);
  state.verify(registration);
  return registration;
}

function take(state: FeedState, maxBytes = Infinity): [string[], bigint] | undefined {
  const batch = state.take(maxBytes);
  return batch && [batch.changes.map(describeChange), batch.timestamp];
}

describe('FeedState', () => {
  test('delivers up to the lowest resolved timestamp of all parts, including parts without a registration', () => {
    const state = stateOf();
    const left = ready(state, { start: '', end: 'm' });
    state.accept(left, [committed('a', 11, 12, '1'), committed('a', 13, 14, '2')]);
    state.resolve(left, 20n);
    expect(take(state)).toBeUndefined();
    state.resolve(ready(state, { start: 'm', end: '' }), 13n);
    expect([take(state), take(state)]).toEqual([[['a=1'], 13n], undefined]);
  });

  test('a resolved timestamp counts only after the scan has ended and been verified, and never steps back', () => {
    const state = stateOf();
    const registration = state.register(everything) ?? expect.unreachable();
    state.resolve(registration, 30n);
    state.accept(registration, [initialized]);
    state.resolve(registration, 20n);
    expect(state.resolvedTs).toBe(10n);
    state.verify(registration);
    state.resolve(registration, 15n);
    expect(state.resolvedTs).toBe(20n);
  });

  test('a registration that has missed a commit, or has ended, resolves nothing', () => {
    const state = stateOf();
    const incomplete = ready(state);
    state.accept(incomplete, [commit('k', 11, 12, '')]);
    state.resolve(incomplete, 20n);
    state.release(incomplete, noRetry);
    const unverified = state.register(everything) ?? expect.unreachable();
    state.accept(unverified, [initialized]);
    state.resolve(unverified, 20n);
    state.release(unverified, noRetry);
    state.verify(unverified);
    expect(state.resolvedTs).toBe(10n);
  });

  test('a change at or below the resolved timestamp is an error', () => {
    const state = stateOf();
    const registration = ready(state);
    state.resolve(registration, 20n);
    expect(() => state.accept(registration, [committed('k', 19, 20, 'v')])).toThrow(/after the resolved timestamp 20/);
  });

  test('a batch that is cut short ends at its last commit', () => {
    const state = stateOf();
    const registration = ready(state);
    state.accept(registration, [committed('a', 11, 12, '1'), committed('a', 13, 14, '2')]);
    state.resolve(registration, 20n);
    expect([take(state, 1), take(state, 1)]).toEqual([
      [['a=1'], 12n],
      [['a=2'], 20n],
    ]);
  });

  test('a full buffer drops the newest changes, and continues below them once it is empty', () => {
    const state = stateOf();
    const first = ready(state);
    state.accept(first, [committed('b', 15, 16, big), committed('a', 11, 12, big), committed('c', 17, 18, 'v')]);
    expect(state.isFull).toBe(false);
    state.resolve(first, 30n);
    expect([state.isFull, state.tryResume()]).toEqual([true, false]);
    state.release(first, noRetry);
    expect([state.tryResume(), take(state), state.tryResume()]).toEqual([false, [['a=6000 bytes'], 15n], true]);
    expect(ready(state).checkpointTs).toBe(15n);
  });

  test.each([
    ['starts later', 13, 0n],
    ['is older, but the first is resolved', 5, 12n],
  ])('two transactions that each fit do not fail the feed if the second %s', (_, startTs, resolvedTs) => {
    const state = stateOf();
    const registration = ready(state);
    state.accept(registration, [committed('a', 11, 12, big)]);
    state.resolve(registration, resolvedTs);
    state.accept(registration, [prewrite('b', startTs, big)]);
    state.resolve(registration, 13n);
    expect([state.isFull, take(state)]).toEqual([true, [['a=6000 bytes'], 12n]]);
  });

  test.each([
    ['one commit', [committed('a', 11, 12, big), committed('b', 11, 12, big)]],
    ['the open prewrites', [prewrite('a', 11, big), prewrite('b', 12, big)]],
  ])('fails if %s cannot fit', (_, rows) => {
    const state = stateOf();
    expect(() => state.accept(ready(state), rows)).toThrow(/cannot hold .* raise bufferBytes/);
  });

  test('a full buffer drops only the commits that do not fit', () => {
    const state = stateOf();
    const registration = ready(state);
    state.accept(registration, [committed('a', 11, 12, big), committed('b', 13, 14, 'v'), committed('c', 15, 16, big)]);
    state.resolve(registration, 20n);
    expect(take(state)).toEqual([['a=6000 bytes', 'b=v'], 15n]);
  });

  test('delivers every change once and in order, under random registrations, scans and pauses', () => {
    let pauses = 0;
    for (let seed = 0; seed < 60; seed += 1) {
      const model = new Model(seed);
      for (let step = 0; step < 600; step += 1) model.step();
      model.finish();
      expect({ seed, changes: model.delivered }).toEqual({ seed, changes: model.expected() });
      pauses += model.pauses;
    }
    expect(pauses).toBeGreaterThan(60);
  });
});

interface Write {
  readonly key: string;
  readonly value: string;
  readonly startTs: number;
  commitTs?: number;
}

/** One store, whose regions change at random, and a consumer that is often slow. */
class Model {
  readonly delivered: string[] = [];
  pauses = 0;
  readonly #random: SeededRandom;
  readonly #state = stateOf(12_000);
  readonly #locks = new Map<string, Write>();
  readonly #history: Write[] = [];
  /** The rows that each registration's scan has yet to send. */
  readonly #scans = new Map<Registration, cdcpb.Event_Row[]>();
  #now = 10;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  expected(): string[] {
    return this.#history.map(({ key, value }) => `${key}=${value}`);
  }

  step(): void {
    const dice = this.#random.below(100);
    if (dice < 45) this.#write(this.#pick(['a', 'b', 'c', 'd']) ?? '');
    else if (dice < 60)
      this.#register({ start: this.#pick(['', 'b', 'c']) ?? '', end: this.#pick(['c', 'd', '']) ?? '' });
    else if (dice < 85) this.#scan(this.#random.below(30));
    else if (dice < 96) this.#resolve();
    else if (dice < 98) this.#release(this.#pick([...this.#scans.keys()]));
    else this.#consume();
    assert.ok(this.#state.bytes <= 12_000);
  }

  finish(): void {
    while (this.#locks.size > 0) for (const key of this.#locks.keys()) this.#write(key);
    for (let round = 0; round < 100 && this.delivered.length < this.#history.length; round += 1) {
      for (const registration of this.#scans.keys()) this.#release(registration);
      this.#register(everything);
      this.#scan(Infinity);
      this.#resolve();
      this.#consume();
    }
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items[this.#random.below(Math.max(1, items.length))];
  }

  #write(key: string): void {
    const lock = this.#locks.get(key);
    this.#now += 1;
    let row: cdcpb.Event_Row;
    if (lock === undefined) {
      this.#locks.set(key, { key, value: `v${this.#now}`, startTs: this.#now });
      row = prewrite(key, this.#now, `v${this.#now}`);
    } else if (this.#locks.delete(key) && this.#random.below(5) === 0) {
      row = rollback(key, lock.startTs);
    } else {
      this.#history.push({ ...lock, commitTs: this.#now });
      row = commit(key, lock.startTs, this.#now, '');
    }
    // Like TiKV 6.5, it ignores the range of a registration.
    for (const registration of this.#scans.keys()) this.#send(registration, [row]);
  }

  #register(region: Span): void {
    const registration = this.#state.isFull ? undefined : this.#state.register(region);
    if (registration === undefined) return;
    const changes = this.#history
      .filter(({ commitTs = 0 }) => commitTs > registration.checkpointTs)
      .map(({ key, startTs, commitTs = 0, value }) => committed(key, startTs, commitTs, value));
    const locks = Array.from(this.#locks.values(), ({ key, startTs, value }) => prewrite(key, startTs, value));
    this.#scans.set(registration, [...changes.reverse(), ...locks, initialized]);
  }

  #scan(count: number): void {
    for (const [registration, rows] of this.#scans) {
      this.#send(registration, rows.splice(0, count));
      if (rows.length === 0) this.#state.verify(registration);
    }
  }

  #send(registration: Registration, rows: readonly cdcpb.Event_Row[]): void {
    this.#state.accept(registration, rows);
    assert.ok(!registration.matcher.isIncomplete);
    this.#pauseIfFull();
  }

  #resolve(): void {
    const timestamp = Math.min(this.#now, ...Array.from(this.#locks.values(), ({ startTs }) => startTs));
    for (const registration of this.#scans.keys()) this.#state.resolve(registration, BigInt(timestamp));
    this.#pauseIfFull();
  }

  #pauseIfFull(): void {
    if (this.#state.isFull) for (const registration of this.#scans.keys()) this.#release(registration);
  }

  #release(registration: Registration | undefined): void {
    if (registration !== undefined && this.#scans.delete(registration)) this.#state.release(registration, noRetry);
  }

  #consume(): void {
    this.#pauseIfFull();
    const batch = this.#state.take(this.#random.below(20_000) + 1);
    if (batch === undefined) return;
    this.delivered.push(...batch.changes.map(describeChange));
    assert.equal(this.delivered.length, this.#history.filter(({ commitTs = 0 }) => commitTs <= batch.timestamp).length);
    if (this.#state.tryResume()) this.pauses += 1;
  }
}
