import { MemoryDisk } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Membership } from '../membership/membership.js';
import type { SnapshotHead } from './snapshot-head.js';
import { SnapshotStore } from './snapshot-store.js';

/** A disk on which renames and removals of snapshots fail with `code`, as they do on Windows while a file is open. */
class RefusingDisk extends MemoryDisk {
  code: string | undefined;

  override async rename(from: string, to: string): Promise<void> {
    this.#check(to);
    return super.rename(from, to);
  }

  override async remove(path: string): Promise<void> {
    this.#check(path);
    return super.remove(path);
  }

  #check(path: string): void {
    if (this.code !== undefined && path.endsWith('.snapshot'))
      throw Object.assign(new Error(path), { code: this.code });
  }
}

function headAt(index: bigint): SnapshotHead {
  const confState = { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
  return { clusterId: 1n, index, term: 1n, confState, membership: new Membership() };
}

async function* state(): AsyncGenerator<Uint8Array> {
  yield Buffer.from('state');
}

/** A store with a full snapshot at index 1, and one without state at index 2. */
async function prepare(code: string) {
  const disk = new RefusingDisk();
  const store = new SnapshotStore(disk);
  await store.prepare();
  await store.write(headAt(1n), state());
  await store.writeHead(headAt(2n));
  disk.code = code;
  return { disk, store };
}

test('a snapshot that arrives again while its file is in use keeps that file', async () => {
  const { disk, store } = await prepare('EPERM');
  await store.write(headAt(1n), state());
  const chunks: Uint8Array[] = [];
  for await (const chunk of (await store.at(headAt(1n))).chunks) chunks.push(chunk);
  expect(Buffer.concat(chunks).toString()).toBe('state');
  expect(await disk.list('snapshots')).toHaveLength(2);
});

test.each([
  ['the file in use has no state', 2n, 'EPERM'],
  ['no file has its position', 3n, 'EPERM'],
  ['the disk fails', 1n, 'EIO'],
])('a snapshot that cannot get its name is rejected if %s', async (_, index, code) => {
  const { disk, store } = await prepare(code);
  await expect(store.write(headAt(index), state())).rejects.toMatchObject({ code });
  expect(await disk.list('snapshots')).toHaveLength(2);
});

test('an old snapshot that is in use is removed by a later call, and other failures are reported', async () => {
  const { disk, store } = await prepare('EBUSY');
  await store.removeBefore(2n);
  disk.code = 'EIO';
  await expect(store.removeBefore(2n)).rejects.toMatchObject({ code: 'EIO' });
  disk.code = undefined;
  await store.removeBefore(2n);
  expect(await disk.list('snapshots')).toHaveLength(1);
});
