import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { encodeSegmentHead } from '../log/log-record.js';
import { headBytes, RaftLog } from '../log/raft-log.js';
import { readWal } from './read-wal.js';

const batch = (index: bigint) => ({ entries: [{ type: 0, term: 1n, index, data: Uint8Array.of(7) } as const] });

/** Writes three segments of two entries, and returns the middle one. */
async function middleSegment() {
  const disk = new MemoryDisk();
  const deps = { disk, random: new SeededRandom(1), logger: silentLogger };
  const log = await RaftLog.create(batch(1n), deps, { segmentBytes: 100 });
  for (let index = 2n; index <= 6n; index++) await log.append([batch(index)]);
  await log.close();
  const path = `log/${(await disk.list('log'))[1]}`;
  const file = await disk.open(path);
  const bytes = Uint8Array.from(await file.read(0, await file.size()));
  const replace = (other: Uint8Array) => file.truncate(0).then(() => file.append(other));
  return { disk, path, bytes, replace };
}

/** The indexes that are read, with `-` for a hole. */
async function found(disk: MemoryDisk): Promise<string> {
  let text = '';
  for await (const part of readWal(disk)) {
    if (part.kind === 'batch') text += part.batch.entries[0]!.index;
    if (part.kind === 'hole') text += '-';
  }
  return text;
}

test('a wrong bit costs only its frame, and no entry if it is in the head', async () => {
  const { disk, bytes, replace } = await middleSegment();
  const second = (headBytes + bytes.length) / 2;
  for (const [at, byte] of bytes.entries()) {
    await replace(bytes.with(at, byte ^ 1));
    expect(await found(disk)).toBe(at < headBytes ? '12-3456' : at < second ? '12-456' : '123-56');
  }
});

test('a segment that is cut short, empty or missing is a hole', async () => {
  const { disk, path, bytes, replace } = await middleSegment();
  await replace(bytes.subarray(0, -3));
  expect(await found(disk)).toBe('123-56');
  await replace(new Uint8Array());
  expect(await found(disk)).toBe('12-56');
  await disk.remove(path);
  expect(await found(disk)).toBe('12-56');
});

test('a segment of another log or of a newer format is rejected', async () => {
  const { disk, path, replace } = await middleSegment();
  await disk.open(path.replace('3.log', '4.log'));
  await expect(found(disk)).rejects.toMatchObject({ code: 'foreign' });
  await replace(encodeSegmentHead({ format: 3, sequence: 1n, salt: 0 }));
  await expect(found(disk)).rejects.toMatchObject({ code: 'newer-format' });
});
