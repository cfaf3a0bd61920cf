import { composeTimestamp, extractPhysical } from '@tikv-client/codec';
import { silentLogger } from '@tikv-client/runtime';
import { afterEach, describe, expect, test } from 'vitest';
import { afterRegion, belowRegion, earlierEnd, isEmptyBounds, laterStart } from '../src/arguments/key-bounds.js';
import { toRange } from '../src/arguments/range.js';
import type { TxnClient } from '../src/index.js';
import { createTxnClient } from '../src/index.js';
import { openSnapshot } from '../src/snapshot/open-snapshot.js';
import { PercolatorModel } from './percolator-model.js';
import type { Answer, Seen } from './scripted-stores.js';
import { ScriptedStores, text, utf8 } from './scripted-stores.js';

// Each boundary is tested one below, at, and one above its value.

let made: ScriptedStores | undefined;
afterEach(async () => {
  await made?.background.close();
  made = undefined;
});

function client(answer?: (seen: Seen) => Answer | undefined): { on: ScriptedStores; client: TxnClient } {
  const model = new PercolatorModel(() => on.now());
  const on = (made = new ScriptedStores([], (seen) => answer?.(seen) ?? model.serve(seen)));
  const { clock, random, oracle, requester } = on;
  return {
    on,
    client: createTxnClient(
      { asyncCommit: false, onePhaseCommit: false },
      { requester, oracle, clock, random, logger: silentLogger },
    ),
  };
}

async function codeOf(work: Promise<unknown>): Promise<unknown> {
  return work.then(
    () => 'done',
    (error: unknown) => (error as { code?: string }).code,
  );
}

describe('ranges of keys', () => {
  test.each([
    // start, end: empty?
    ['b', 'a', true],
    ['b', 'b', true],
    ['b', 'b\0', false],
    ['b', '', false],
    ['', '', false],
  ])('whether the range from %j to %j is empty', (start, end, isEmpty) => {
    expect(isEmptyBounds({ start: utf8(start), end: utf8(end) })).toBe(isEmpty);
  });

  test('an end below the start is rejected, and one at the start is not', () => {
    expect(() => toRange({ start: 'b', end: 'a\xff' })).toThrow('range.end');
    expect(isEmptyBounds(toRange({ start: 'b', end: 'b' }))).toBe(true);
  });

  test.each([
    // end of the range, end of the region: the next cursor
    ['m', 'l', 'l'],
    ['m', 'm', undefined],
    ['m', 'n', undefined],
    ['m', '', undefined],
    ['', 'z', 'z'],
    ['', '', undefined],
  ])('the next cursor of a scan that ends at %j, after a region that ends at %j', (end, endKey, next) => {
    expect(text(afterRegion(utf8(end), { endKey: utf8(endKey) }))).toBe(next);
    expect(text(earlierEnd(utf8(end), utf8(endKey)))).toBe(next ?? end);
  });

  test.each([
    // start of the range, start of the region: the next cursor of a reverse scan
    ['m', 'n', 'n'],
    ['m', 'm', undefined],
    ['m', 'l', undefined],
    ['', 'a', 'a'],
    ['', '', undefined],
  ])('the next cursor of a reverse scan down to %j, after a region that starts at %j', (start, startKey, next) => {
    expect(text(belowRegion(utf8(start), { startKey: utf8(startKey) }))).toBe(next);
    expect(text(laterStart(utf8(start), utf8(startKey)))).toBe(next ?? start);
  });
});

describe('timestamps of snapshots', () => {
  test('only timestamps that PD has issued are readable', async () => {
    const { on } = client();
    // The timestamp that is fetched when the snapshot is opened, a millisecond from now.
    const next = (): bigint => composeTimestamp(Math.floor(on.clock.now()) + 1, 1);
    const open = async (timestamp: bigint): Promise<unknown> =>
      codeOf(on.run(openSnapshot(on.components, { timestamp })));
    expect(await open(next() - 1n)).toBe('done');
    expect(await open(next())).toBe('done');
    expect(await open(next() + 1n)).toBe('FUTURE_TIMESTAMP');
  });

  test('a snapshot can be opened at the safe point, but not below it', async () => {
    const { on } = client();
    on.safePoint = 1000n;
    const open = async (timestamp: bigint): Promise<unknown> =>
      codeOf(on.run(openSnapshot(on.components, { timestamp })));
    expect([await open(999n), await open(1000n), await open(1001n)]).toEqual(['TXN_ABORTED_BY_GC', 'done', 'done']);
  });
});

describe('timestamps of commits', () => {
  test('are strictly greater than waitUntilTs', async () => {
    for (const [more, asked] of [
      [-1n, 1],
      [0n, 2],
      [1n, 2],
    ] as const) {
      const { on, client: txns } = client();
      const txn = await on.run(txns.begin());
      txn.put('a', '1');
      // The prewrite takes one millisecond, and the request to PD another.
      const waitUntilTs = composeTimestamp(Math.floor(on.clock.now()) + 2, 1) + more;
      on.timestamps = 0;
      const { commitTs } = await on.run(txn.commit({ waitUntilTs }));
      expect(commitTs).toBeGreaterThan(waitUntilTs);
      expect([more, on.timestamps]).toEqual([more, asked]);
    }
  });

  test('a min_commit_ts an hour ahead fails with COMMIT_TS_LAG, and a later one with INVALID_ARGUMENT', async () => {
    const hour = composeTimestamp(3_600_000, 0);
    const commit = async (ahead: bigint): Promise<unknown> => {
      const { on, client: txns } = client(({ command, request }) => {
        if (command !== 'KvCommit') return undefined;
        const attemptedCommitTs = request.commitVersion as bigint;
        const minCommitTs = attemptedCommitTs + ahead;
        return { error: { commitTsExpired: { key: utf8('a'), attemptedCommitTs, minCommitTs } } };
      });
      const txn = await on.run(txns.begin());
      txn.put('a', '1');
      return codeOf(on.run(txn.commit()));
    };
    // A reader may push min_commit_ts up to an hour ahead. The commit does not wait that long, and reports the lag.
    expect(await commit(hour)).toBe('COMMIT_TS_LAG');
    expect(await commit(hour + 1n)).toBe('INVALID_ARGUMENT');
  });

  test('transactions of up to a day are committed', async () => {
    const day = 24 * 3_600_000;
    const ages: number[] = [];
    const { on, client: txns } = client(({ command }) => (command === 'MvccGetByKey' ? {} : undefined));
    for (let less = 10; less >= 0; less -= 1) {
      const startTs = composeTimestamp(Math.floor(on.clock.now()) - day + less, 1);
      const txn = await on.run(txns.begin({ startTs }));
      txn.put(`key ${less}`, '1');
      const committed = await on.run(txn.commit().catch(() => undefined));
      if (committed?.commitTs !== undefined) ages.push(extractPhysical(committed.commitTs) - extractPhysical(startTs));
    }
    expect(ages.length).toBeLessThan(11);
    expect(Math.max(...ages)).toBe(day);
  });
});
