import { SeededRandom } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { deletion, memoryRows, put, revisionsOf } from '../../test/memory-rows.js';
import { emptyHead } from '../format/head.js';
import { Layout, logName } from '../format/layout.js';
import { encodeLogRow } from '../format/log-row.js';
import { LogPages } from './log-pages.js';
import { PositionReader } from './position-reader.js';
import { RangeCounts } from './range-counts.js';
import { RecentBatches } from './recent-batches.js';
import type { RowReader } from './tikv-access.js';

const layout = new Layout('default', 4096);
const keys = ['a', 'b'];
const revisions = [1, 2, 3, 4, 5, 6, 7];
/** A timestamp is the revision that it reads. */
const batches = [
  [put('a', 2), put('b', 2, 1), put('a', 3)],
  [deletion('a', 4), put('b', 4, 1), deletion('b', 4, 2)],
  [put('a', 5), put('b', 6), put('a', 7), put('b', 7, 1)],
].map((changes) => {
  const baseRevision = changes[0]!.main - 1;
  return { baseTs: BigInt(baseRevision), baseRevision, changes, previous: [] };
});
const log = batches.flatMap(({ changes }) => changes);

function recordAt(revision: number, key: string): Uint8Array | undefined {
  const last = log.findLast((change) => change.key === key && change.main <= revision);
  return last?.deleted === false ? last.record : undefined;
}

/** Returns TiKV's rows at a revision. Each change has its own log row, except for the one named `lost`. */
function snapshotAt(revision: number, lost?: string): RowReader {
  const rows: [Uint8Array, Uint8Array][] = [];
  for (const key of keys) {
    const record = recordAt(revision, key);
    if (record !== undefined) rows.push([layout.keys.keyOf(key), record]);
  }
  for (const batch of batches) {
    for (const change of batch.changes) {
      const name = logName(change.main, change.sub);
      if (name !== lost) rows.push([layout.log.keyOf(name), encodeLogRow({ ...batch, changes: [change] })]);
    }
  }
  return memoryRows(rows).reader;
}

function readerOf(cachedBatches: number, open: (revision: number) => RowReader = snapshotAt): PositionReader {
  const recent = new RecentBatches();
  for (const batch of batches.slice(batches.length - cachedBatches)) recent.add(batch);
  const snapshots = { open: async (timestamp: bigint) => open(Number(timestamp)) };
  const parts = { snapshots, layout, recent, pages: new LogPages(), counts: new RangeCounts() };
  return new PositionReader(parts, { ...emptyHead(new SeededRandom(1)), revision: 7, readTs: 7n });
}

const hex = (records: readonly (Uint8Array | undefined)[]): unknown[] =>
  records.map((record) => record && Buffer.from(record).toString('hex'));

/** Returns the changes from a revision on, as a watcher reads them. */
async function eventsOf(reader: PositionReader, from: number): Promise<typeof log> {
  const events: typeof log = [];
  await reader.events(from, 7, (change) => events.push(change) > 0);
  return events;
}

describe.each([0, 1, 3])('with %i batches in memory', (cachedBatches) => {
  test('every revision and every range of changes can be read', async () => {
    const reader = readerOf(cachedBatches);
    for (const to of revisions) {
      expect(hex(await (await reader.viewAt(to)).getMany(keys))).toEqual(hex(keys.map((key) => recordAt(to, key))));
      for (const from of revisions) {
        const expected = log.map(({ main }) => main).filter((main) => from <= main && main <= to);
        expect(await revisionsOf((take) => reader.changes(from, to, take))).toEqual(expected);
        expect(await revisionsOf((take) => reader.changes(from, to, take), 2)).toEqual(expected.slice(0, 2));
        expect(await revisionsOf((take) => reader.events(from, to, take))).toEqual(expected);
      }
    }
  });

  test('watchers at different revisions that ask together each get their previous records', async () => {
    const reader = readerOf(cachedBatches);
    const watchers = [];
    for (const from of [7, 5, 2, 4]) watchers.push(await eventsOf(reader, from));
    const found = await Promise.all(watchers.map((events) => reader.previousRecords(events)));
    expect(found.map(hex)).toEqual(
      watchers.map((events) => hex(events.map(({ key, main }) => recordAt(main - 1, key)))),
    );
  });
});

test.each([
  [2, 0],
  [3, 0],
  [4, 1],
  [6, 0],
])('the loss of the change %i.%i from the log is an error', async (main, sub) => {
  const reader = readerOf(0, (revision) => snapshotAt(revision, logName(main, sub)));
  const gap = `has a gap at revision ${sub === 0 ? main : main + 1}`;
  await expect(reader.changes(2, 7, () => true)).rejects.toThrow(gap);
});

test('a log that lacks a whole revision is an error', async () => {
  const reader = readerOf(0, (revision) => snapshotAt(revision, logName(3, 0)));
  await expect(reader.viewAt(2)).rejects.toThrow('has a gap at revision 3');
  await expect(readerOf(0).changes(6, 8, () => true)).rejects.toThrow('has a gap at revision 8');
  await expect(readerOf(0).changes(8, 8, () => true)).rejects.toThrow('has a gap at revision 8');
  await expect(readerOf(0, () => memoryRows([]).reader).viewAt(3)).rejects.toThrow('has a gap at revision 4');
});

test('a snapshot is shared, and is opened again only after a failure', async () => {
  const opened: number[] = [];
  const reader = readerOf(0, (revision) => {
    if (opened.push(revision) % 2 === 1) throw new Error('unreachable');
    return snapshotAt(revision);
  });
  await expect(reader.rows()).rejects.toThrow('unreachable');
  const events = await eventsOf(reader, 5);
  await expect(reader.previousRecords(events)).rejects.toThrow('unreachable');
  expect(await reader.previousRecords(events)).toEqual(await reader.previousRecords(events));
  expect(opened).toEqual([7, 7, 4, 4]);
});
