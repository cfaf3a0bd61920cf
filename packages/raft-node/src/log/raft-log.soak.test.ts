import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import type { Entry } from '@tikv-client/raft';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { StorageError } from '../model/storage-error.js';
import { frameOverheadBytes, scanFrames, sealFrame } from './frame.js';
import { encodeSegmentHead } from './log-record.js';
import type { LogBatch } from './log-record.js';
import { RaftLog } from './raft-log.js';
import { openLog } from '../../test/open-log.js';
import { RecoveredLog } from './recovered-log.js';

const options = { segmentBytes: 2_000 };
const beginning: LogBatch = { installed: { index: 0n, term: 0n }, entries: [] };

function depsOf(disk: MemoryDisk, random = new SeededRandom(1)) {
  return { disk, random, logger: silentLogger };
}

function entriesFrom(index: bigint, term: bigint, count: number, bytes: number): Entry[] {
  return Array.from({ length: count }, (_, at) => ({
    type: 0,
    term,
    index: index + BigInt(at),
    data: new Uint8Array(bytes).fill(Number(index % 251n) + at),
  }));
}

/**
 * Generates batches like Raft's. Entries continue the log or overwrite its tail, and a snapshot sometimes replaces it.
 */
const script = fc.array(
  fc.record({
    kind: fc.constantFrom('append', 'append', 'append', 'replace', 'install', 'hardState' as const),
    count: fc.integer({ min: 1, max: 5 }),
    bytes: fc.integer({ min: 0, max: 700 }),
  }),
  { minLength: 1, maxLength: 25 },
);

type Script = typeof script extends fc.Arbitrary<infer T> ? T : never;

function batchesOf(steps: Script): LogBatch[] {
  let last = 0n;
  let term = 1n;
  return steps.map(({ kind, count, bytes }) => {
    if (kind === 'hardState') return { entries: [], hardState: { term: ++term, vote: BigInt(count), commit: last } };
    if (kind === 'install') {
      last += BigInt(10 * count);
      return { installed: { index: last, term }, entries: [], hardState: { term, vote: 0n, commit: last } };
    }
    if (kind === 'replace' && last > BigInt(count)) last -= BigInt(count);
    const entries = entriesFrom(last + 1n, kind === 'replace' ? ++term : term, count, bytes);
    last += BigInt(count);
    return { entries };
  });
}

function stateAfter(batches: readonly LogBatch[]): RecoveredLog {
  const state = new RecoveredLog();
  for (const batch of [beginning, ...batches]) expect(state.replay(batch)).toBe(true);
  return state;
}

const viewOf = ({ base, entries, hardState }: RecoveredLog) => ({
  base,
  hardState,
  entries: entries.map(({ index, term, data }) => `${index}/${term} ${Buffer.from(data).toString('hex')}`),
});

describe('write-ahead log', () => {
  test('after a power failure at any step, it has all acknowledged writes and nothing that was never written', async () => {
    await fc.assert(
      fc.asyncProperty(script, fc.integer({ min: 0, max: 120 }), fc.nat(), async (steps, diesAt, seed) => {
        const batches = batchesOf(steps);
        const random = new SeededRandom(seed);
        let step = 0;
        let died = false;
        const disk = new MemoryDisk({
          before: () => {
            if (++step > diesAt) died = true;
            if (died) throw Object.assign(new Error('no power'), { code: 'EIO' });
          },
        });
        let confirmed = -1;
        try {
          const log = await RaftLog.create(beginning, depsOf(disk, random), options);
          confirmed = 0;
          for (const batch of batches) {
            await log.append([batch]);
            confirmed += 1;
          }
        } catch (error) {
          expect(died).toBe(true);
          if (confirmed >= 0) expect(error).toMatchObject({ name: 'StorageError', code: 'failed' });
        }
        died = false;
        step = -Infinity;
        // Nothing was acknowledged before the log existed, so the member bootstraps again.
        if (confirmed < 0) return;
        const after = disk.crash(random);
        const { log, recovered } = await openLog(depsOf(after), options);
        const possible = [confirmed, confirmed + 1].filter((count) => count <= batches.length);
        const states = possible.map((count) => viewOf(stateAfter(batches.slice(0, count))));
        expect(states).toContainEqual(viewOf(recovered));
        // The log accepts further appends, and can be read again.
        const next = entriesFrom((recovered.entries.at(-1)?.index ?? recovered.base!.index) + 1n, 99n, 3, 10);
        await log.append([{ entries: next }]);
        await log.close();
        const again = await openLog(depsOf(after), options);
        expect(viewOf(again.recovered).entries).toEqual([
          ...viewOf(recovered).entries,
          ...viewOf(entriesOnly(next)).entries,
        ]);
      }),
      { numRuns: 150 },
    );
  });

  test('any corrupt byte in acknowledged data is detected, with its file and offset', async () => {
    await fc.assert(
      fc.asyncProperty(script, fc.nat(), fc.integer({ min: 1, max: 255 }), async (steps, where, change) => {
        const disk = new MemoryDisk();
        const log = await RaftLog.create(beginning, depsOf(disk), options);
        for (const batch of batchesOf(steps)) await log.append([batch]);
        await log.close();
        const names = await disk.list('log');
        const path = `log/${names[where % names.length]}`;
        let at = 0;
        await damage(disk, path, (bytes) => {
          at = where % bytes.length;
          const was = bytes[at]!;
          // A zero at the end is the mark of a torn write.
          bytes[at] = was ^ change || (was === 1 ? 2 : 1);
        });
        const refusal = await openLog(depsOf(disk), options).catch((error: unknown) => error);
        expect(refusal).toBeInstanceOf(StorageError);
        expect(refusal).toMatchObject({ code: 'corrupt', file: path });
        expect((refusal as StorageError).offset).toBeLessThanOrEqual(at);
      }),
      { numRuns: 100 },
    );
  });

  // etcd-io/etcd#11488, #16596.
  test('a lost sector is truncated in the last write, and rejected in any other', async () => {
    const disk = new MemoryDisk();
    const log = await RaftLog.create(beginning, depsOf(disk), { segmentBytes: 50_000 });
    for (let index = 1n; index <= 20n; index++) await log.append([{ entries: entriesFrom(index, 1n, 1, 4_000) }]);
    await log.close();
    const [first, last] = await disk.list('log');
    const copy = disk.crash();
    await damage(copy, `log/${last}`, (bytes) => {
      const sector = Math.floor((bytes.length - 2_000) / 512) * 512;
      bytes.fill(0, sector, sector + 512);
    });
    const { recovered } = await openLog(depsOf(copy));
    expect(recovered.entries.at(-1)?.index).toBe(19n);
    await damage(copy, `log/${first}`, (bytes) => bytes.fill(0, 5_120, 5_632));
    await expect(openLog(depsOf(copy))).rejects.toMatchObject({ code: 'corrupt', file: `log/${first}` });
  });

  test('segments that a snapshot covers are removed, and later ones are still read', async () => {
    const disk = new MemoryDisk();
    const log = await RaftLog.create(beginning, depsOf(disk), options);
    for (let index = 1n; index <= 40n; index++) await log.append([{ entries: entriesFrom(index, 1n, 1, 300) }]);
    const before = (await disk.list('log')).length;
    await log.release(25n);
    expect((await disk.list('log')).length).toBeLessThan(before);
    await log.close();
    const { recovered } = await openLog(depsOf(disk), options);
    expect(recovered.after({ index: 25n, term: 1n })?.map(({ index }) => index)).toEqual(
      Array.from({ length: 15 }, (_, at) => BigInt(26 + at)),
    );
    // The snapshot conflicts with this log, so the entries after it are dropped.
    expect(recovered.after({ index: 25n, term: 2n })).toEqual([]);
    expect(recovered.after({ index: 2n, term: 1n })).toBeUndefined();
  });

  test('the term and vote survive the removal of their segment', async () => {
    const disk = new MemoryDisk();
    const hardState = { term: 7n, vote: 3n, commit: 0n };
    const log = await RaftLog.create({ ...beginning, hardState }, depsOf(disk), options);
    for (let index = 1n; index <= 40n; index++) await log.append([{ entries: entriesFrom(index, 1n, 1, 300) }]);
    await log.release(40n);
    expect(await disk.list('log')).toHaveLength(1);
    await log.close();
    expect((await openLog(depsOf(disk), options)).recovered.hardState).toEqual(hardState);
  });

  test('a later format is rejected, and the error gives its number', async () => {
    const disk = new MemoryDisk();
    await disk.makeFolder('log');
    const file = await disk.open('log/0000000000000000-0000000000000001.log');
    await file.append(encodeSegmentHead({ format: 7, sequence: 0n, salt: 1 }));
    await expect(openLog(depsOf(disk))).rejects.toMatchObject({
      code: 'newer-format',
      message: expect.stringContaining('format 7 of a later version') as string,
    });
  });

  test('a value that looks like a frame is not mistaken for one after a torn write', () => {
    const frame = new Uint8Array(20 + frameOverheadBytes);
    sealFrame(frame, 0, 5);
    const around = new Uint8Array(frame.length + 40 + frameOverheadBytes);
    around.set(frame, 30);
    sealFrame(around, 0, 5);
    around.fill(0, around.length - 5);
    around[3] = 0;
    expect(scanFrames(around, 0, 5)).toMatchObject({ end: 0, how: 'torn' });
  });

  test('data that is read on opening is made as durable as new appends', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const first = new MemoryDisk();
      const careless = await RaftLog.create(beginning, depsOf(first), { fsync: false });
      await careless.append([{ entries: entriesFrom(1n, 1n, 3, 700) }]);
      await careless.close();
      const { log, recovered } = await openLog(depsOf(first));
      await log.close();
      const after = await openLog(depsOf(first.crash(new SeededRandom(seed))));
      expect(viewOf(after.recovered), `seed ${seed}`).toEqual(viewOf(recovered));
      await after.log.close();
    }
  });
});

function entriesOnly(entries: Entry[]): RecoveredLog {
  const log = new RecoveredLog();
  log.entries = entries;
  return log;
}

async function damage(disk: MemoryDisk, path: string, change: (bytes: Uint8Array) => void): Promise<void> {
  const file = await disk.open(path);
  const bytes = (await file.read(0, await file.size())).slice();
  change(bytes);
  await file.truncate(0);
  await file.append(bytes);
  await file.sync();
  await file.close();
}

test('recovery keeps no entries that the snapshot covers, and finds the same ones after it', async () => {
  await fc.assert(
    fc.asyncProperty(script, fc.bigInt(0n, 60n), async (steps, index) => {
      const batches = batchesOf(steps);
      const disk = new MemoryDisk();
      const written = await RaftLog.create(beginning, depsOf(disk), options);
      for (const batch of batches) await written.append([batch]);
      await written.close();
      const { log, recovered } = await openLog(depsOf(disk), options, index);
      await log.close();
      expect(recovered.entries.filter((entry) => entry.index < index).length).toBeLessThanOrEqual(1);
      const whole = stateAfter(batches);
      const indexesOf = (entries?: readonly Entry[]) => entries?.map((entry) => entry.index);
      for (let term = 0n; term <= 26n; term += 1n) {
        expect(indexesOf(recovered.after({ index, term }))).toEqual(indexesOf(whole.after({ index, term })));
        expect(recovered.endsAt({ index, term })).toBe(whole.endsAt({ index, term }));
      }
    }),
  );
});
