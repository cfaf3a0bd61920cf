import { linkSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { membersOnDisk, pathIn } from './members-on-disk.js';
import type { Files } from './members-on-disk.js';

const engineLog = /^engine.*\.log$/;

/**
 * Returns the files of a crash during a flush: RocksDB has a new log and a new table, which its MANIFEST does not list
 * yet. The first `synced` bytes of `older`, the previous log, hold the entry of the member's snapshot.
 */
async function crashDuringFlush() {
  const [member] = await membersOnDisk(1, '--engine=rocksdb', '--snapshot-count=10');
  await member!.start();
  for (let key = 0; key < 8; key++) await member!.put(`synced-${key}`);
  await expect.poll(() => member!.lines.join()).toContain('saved a snapshot');
  // A hash makes the store write its changes to RocksDB.
  await member!.state();
  const before = member!.read();
  const older = pathIn(before, engineLog);
  const kept = `${member!.dataDir}.log`;
  linkSync(join(member!.dataDir, older), kept);
  for (const key of ['a', 'b']) await member!.put(key);
  await member!.defragment();
  for (const key of ['c', 'd']) await member!.put(key);
  const state = await member!.state();
  const manifest = pathIn(before, /MANIFEST/);
  const files: Files = { ...member!.read(), [manifest]: before[manifest]!, [older]: readFileSync(kept) };
  await member!.stop();
  return { member: member!, state, files, older, newer: pathIn(files, engineLog), synced: before[older]!.length };
}

test('a power failure that leaves a gap in the logs of RocksDB is repaired from the WAL', async (context) => {
  needEngine('rocksdb', context);
  const { member, state, files, older, newer, synced } = await crashDuringFlush();
  const [first, second] = [files[older]!, files[newer]!];
  const crashes: Record<string, Files> = {
    'nothing is lost': {},
    'the older log loses whole writes': { [older]: first.subarray(0, synced) },
    'the older log ends inside a write': { [older]: first.subarray(0, -5) },
    'the older log ends in zeros': { [older]: Buffer.from(first).fill(0, synced) },
    'the newer log is empty': { [newer]: Buffer.alloc(0) },
    'the newer log ends inside a write': { [newer]: second.subarray(0, -5) },
    'a start was killed while it inspected the gap': {
      [older]: first.subarray(0, synced),
      'engine/inspecting/CURRENT': Buffer.alloc(0),
    },
  };
  for (const [name, changed] of Object.entries(crashes)) {
    member.write({ ...files, ...changed });
    for (const run of ['first', 'second']) {
      const served = (await member.start()) ? await member.state() : member.lines.at(-1);
      await member.stop();
      const warnings = member.lines.filter((line) => /"level":"(warn|error)".*(RocksDB|WAL|log\b)/.test(line));
      expect({ name, run, served, warnings }).toEqual({ name, run, served: state, warnings: [] });
    }
    expect(pathIn(member.read(), /inspecting/)).toBeUndefined();
  }
});

test('a gap before the last sync of RocksDB is rejected by name, and no file changes', async (context) => {
  needEngine('rocksdb', context);
  const { member, files, older, newer } = await crashDuringFlush();
  const { [older]: _lost, ...left } = files;
  member.write(left);
  expect(await member.start()).toBe(false);
  expect(member.lines.at(-1)).toMatch(RegExp(`${newer} does not continue.*MANIFEST-\\d+.*put them back.*--data-dir`));
  expect(member.read()).toEqual(left);
});
