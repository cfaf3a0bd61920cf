import { authMethods, kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, etcdserverpb, Method } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import type { Metadata } from '@tikv-client/transport';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runServer } from '../../../src/cli/run-server.js';
import { runSnapshot } from '../../../src/cli/run-snapshot.js';
import { entryRecord, stateRecord } from '../../../../etcd-server/test/etcd-log-records.js';
import { Command, endpointOf } from '../command.js';

const digestBytes = 32;
/**
 * A snapshot from `etcdctl snapshot save` of etcd 3.7.1. It contains:
 *
 * - 200 keys `key/…`, on several pages
 * - `old`, which was put, deleted and compacted
 * - `twice` with two revisions, `long` with a value larger than a page, and `leased` with a lease
 * - the user `ann` with the role `reader`, and authentication enabled
 */
let saved: Buffer;
let folder: string;
beforeEach(async () => {
  saved = gunzipSync(
    await readFile(new URL('../../../../etcd-server/test/snapshots/etcd-3.7.1.db.gz', import.meta.url)),
  );
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
});
afterEach(() => rm(folder, { recursive: true }));

async function restore(bytes: Uint8Array, ...flags: string[]): Promise<Command> {
  const file = join(folder, 'etcd.db');
  await writeFile(file, bytes);
  const command = new Command(runSnapshot, 'snapshot', 'restore', file, '--data-dir', join(folder, 'one'), ...flags);
  await command.exitCode;
  return command;
}

async function statusOf(bytes: Uint8Array): Promise<{ readonly revision: number; readonly totalKey: number }> {
  const file = join(folder, 'status.db');
  await writeFile(file, bytes);
  const command = new Command(runSnapshot, 'snapshot', 'status', file, '--skip-hash-check', '-w', 'json');
  expect([await command.exitCode, command.lines]).toEqual([0, []]);
  return JSON.parse(command.out) as { readonly revision: number; readonly totalKey: number };
}

test('an etcd snapshot restores keys with their revisions, leases, users and passwords', async () => {
  const restored = await restore(saved);
  expect([await restored.exitCode, restored.lines]).toEqual([0, []]);
  const server = new Command(
    runServer,
    `--data-dir=${join(folder, 'one')}`,
    '--listen-client-urls=http://127.0.0.1:0',
    '--advertise-client-urls=http://127.0.0.1:0',
    '--listen-peer-urls=http://127.0.0.1:0',
  );
  const channel = createGrpcTransport().open(await endpointOf(server));
  let metadata: Metadata = [];
  const call = <Req, Res>(method: Method<Req, Res>, fields: DeepPartial<Req>): Promise<Res> =>
    callMethod(channel, method, method.request.fromPartial(fields), {
      deadline: systemClock.monotonic() + 10_000,
      metadata,
    });
  const logIn = async (name: string, password: string): Promise<void> => {
    const { token } = await call(authMethods.Authenticate, { name, password });
    metadata = [['token', token]];
  };
  const read = (key: string, more: DeepPartial<etcdserverpb.RangeRequest> = {}): Promise<etcdserverpb.RangeResponse> =>
    call(kvMethods.Range, { key: Buffer.from(key), ...more });

  await expect(read('twice')).rejects.toThrow('user name is empty');
  await logIn('ann', 'p');
  const all = await read('key/', { rangeEnd: Buffer.from('key0') });
  expect([all.count, all.kvs[7]!.value]).toEqual([200n, new Uint8Array(Buffer.from('value 8'))]);
  await expect(read('twice')).rejects.toThrow('permission denied');

  await logIn('root', 'secret');
  const { header, kvs } = await read('twice');
  const [twice] = kvs;
  expect(twice).toMatchObject({ createRevision: twice!.modRevision - 1n, version: 2n });
  expect(header!.revision).toBe(twice!.modRevision + 2n);
  const before = await read('twice', { revision: twice!.createRevision });
  expect(Buffer.from(before.kvs[0]!.value).toString()).toBe('1');
  await expect(read('twice', { revision: 12n })).rejects.toThrow('required revision has been compacted');
  expect((await read('long')).kvs[0]!.value).toHaveLength(10_000);
  expect((await read('old')).kvs).toEqual([]);
  const [leased] = (await read('leased')).kvs;
  const lease = await call(leaseMethods.LeaseTimeToLive, { ID: leased!.lease, keys: true });
  expect(lease).toMatchObject({ grantedTTL: 6_000n, keys: [new Uint8Array(Buffer.from('leased'))] });
  // Clients of the old cluster avoid members with a lower term, so the restore must not reset the term.
  expect(header!.raftTerm).toBeGreaterThan(1_000_002n);
  channel.close();
  server.stop();
  expect(await server.exitCode).toBe(0);
});

test('--check verifies a file and writes nothing', async () => {
  const checked = await restore(saved, '--check');
  expect([await checked.exitCode, checked.out]).toEqual([0, expect.stringContaining('Nothing was written')]);
  expect(checked.out).toMatch(/--engine=rocksdb: \d+ MiB of memory, .*--max-old-space-size=\d+/);
  const torn = await restore(saved.subarray(0, -1), '--check');
  expect([await torn.exitCode, torn.lines[0]]).toEqual([1, expect.stringContaining('checksum')]);
  expect(await readdir(folder)).toEqual(['etcd.db']);
});

test('the database of a stopped etcd has no checksum, and needs --skip-hash-check', async () => {
  const database = saved.subarray(0, -digestBytes);
  const rejected = await restore(database);
  expect(await rejected.exitCode).toBe(1);
  expect(rejected.lines[0]).toContain('--skip-hash-check');
  const accepted = await restore(database, '--skip-hash-check');
  expect([await accepted.exitCode, accepted.lines]).toEqual([0, []]);
});

test('the database of a killed etcd is rejected if the WAL beside it has newer entries', async () => {
  const database = join(folder, 'etcd/member/snap/db');
  for (const name of ['snap', 'wal']) await mkdir(join(folder, 'etcd/member', name), { recursive: true });
  await writeFile(database, saved.subarray(0, -digestBytes));
  const statusWith = async (...records: readonly Buffer[]): Promise<Command> => {
    await writeFile(join(folder, 'etcd/member/wal/0-0.wal'), Buffer.concat(records));
    return new Command(runSnapshot, 'snapshot', 'status', database, '--skip-hash-check');
  };
  const whole = await statusWith(entryRecord(7n), stateRecord(7n));
  expect([await whole.exitCode, whole.lines]).toEqual([0, []]);
  const behind = await statusWith(entryRecord(7n), stateRecord(7n), entryRecord(1_000n));
  expect(await behind.exitCode).toBe(1);
  expect(behind.lines[0]).toMatch(/etcd was killed before .* \(\d+ log entries are missing\)\. Start etcd again/);
  await writeFile(database, saved);
  expect(await (await statusWith(entryRecord(1_000n))).exitCode).toBe(0);
});

test.each([
  ['simple', '9bf32ba2, 17, 203, 74 kB, 3.7.0'],
  ['json', '{"hash":2616404898,"revision":17,"totalKey":203,"totalSize":73728,"version":"3.7.0"}'],
  ['fields', '"Hash" : 2616404898\n"Revision" : 17\n"Keys" : 203\n"Size" : 73728\n"Version" : 3.7.0'],
])('snapshot status prints the same as etcdutl 3.7.1 (%s)', async (format, expected) => {
  const file = join(folder, 'saved.db');
  await writeFile(file, saved);
  const status = new Command(runSnapshot, 'snapshot', 'status', file, '-w', format);
  expect([await status.exitCode, status.lines]).toEqual([0, []]);
  expect(status.out).toBe(`${expected}\n`);
});

test('a snapshot with a flipped bit is rejected', async () => {
  saved[5_000]! ^= 1;
  const rejected = await restore(saved);
  expect(await rejected.exitCode).toBe(1);
  expect(rejected.lines).toEqual(['Error: the snapshot is incomplete or corrupt: its checksum does not match']);
});

test('a database with a bumped revision, which has a record without a key, is restored', async () => {
  // The result of `etcdutl snapshot restore --bump-revision 1000 --mark-compacted` (etcd 3.7.1) on the snapshot above.
  const database = gunzipSync(await readFile(new URL('etcd-3.7.1-bumped.db.gz', import.meta.url)));
  const before = await statusOf(saved);
  // etcdutl counts that record as a key too.
  expect(await statusOf(database)).toMatchObject({ revision: before.revision + 1_000, totalKey: before.totalKey + 1 });
  const restored = await restore(database, '--skip-hash-check');
  expect([await restored.exitCode, restored.lines]).toEqual([0, []]);
});
