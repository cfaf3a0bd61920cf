import { createHash } from 'node:crypto';
import { chmodSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { systemClock } from '@tikv-client/runtime';
import type { Clock, TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { keyspaceApi } from '../api-v2/keyspaces.js';
import {
  afterRequest,
  brokenPipe,
  commandFor,
  fill,
  interruptedAfter,
  jsonLines,
  scratchFile,
  setUp,
} from './run-command.js';
import type { Setup } from './run-command.js';

/** Enough keys for a dump of three blocks. */
const keys = 2100;

async function collectEverything(client: TikvClient): Promise<string | undefined> {
  return (await client.admin.collectGarbage(await client.pd.getTimestamp(), { allKeyspaces: true })).blockedBy;
}

async function dumped(count = keys): Promise<Setup & { file: string; contents: string }> {
  const setup = await setUp();
  const file = scratchFile();
  await fill(setup.client, 'k/', count);
  await fill(setup.client, 'other', 1);
  expect((await setup.tikv(['dump', file, '--prefix', 'k/'])).code).toBe(0);
  return { ...setup, file, contents: (await setup.tikv('scan --prefix k/')).stdout };
}

describe('dump', () => {
  test.each(['8.5', 'main'] as const)(
    'on %s it reads one timestamp while writers and the collector run, and then releases it',
    async (version) => {
      const { client, tikv } = await setUp({ version });
      await fill(client, 'k/', 600);
      const expected = (await tikv('scan')).stdout;
      let blockedBy: string | undefined;
      const deps = afterRequest('KvScan', 1, async () => {
        await fill(client, 'k/', 700, 'new');
        blockedBy = await collectEverything(client);
      });
      const { code, bytes } = await tikv('dump -', { deps });
      expect([code, blockedBy]).toEqual([0, expect.stringContaining('tikv-dump-')]);
      expect(await collectEverything(client)).toBeUndefined();
      const target = await setUp({ apiVersion: 'v2' });
      expect((await target.tikv('restore -', { stdin: bytes })).code).toBe(0);
      expect((await target.tikv('scan')).stdout).toBe(expected);
    },
  );

  test('it protects the snapshot in a keyspace that has its own safe point', async () => {
    const { cluster, client, url } = await setUp({ apiVersion: 'v2', version: 'main' });
    const config = { gc_management_type: 'keyspace_level' };
    await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name: 'shop', config });
    const scope = { keyspaceId: (await client.pd.loadKeyspace('shop'))!.id };
    let barriers: unknown[] = [];
    const deps = afterRequest('KvScan', 1, async () => (barriers = await client.pd.gcBarriers.list(scope)));
    expect((await commandFor(`${url}?keyspace=shop`)('dump -', { deps })).code).toBe(0);
    expect([barriers.length, await client.pd.gcBarriers.list(scope)]).toEqual([1, []]);
  });

  test('a file that was truncated or damaged anywhere resumes to the same bytes', async () => {
    const { client, tikv, file } = await dumped();
    const whole = readFileSync(file);
    const at = String(jsonLines(whole.toString())[0]!['timestamp']);
    await fill(client, 'k/', 5, 'new');
    const lineEnds = [...whole.toString().matchAll(/\n/g)].map(({ index }) => index);
    const cuts = [0, 9, ...lineEnds.slice(0, -1).flatMap((end) => [end, end + 1, end + 50])];
    const zeroed = Buffer.from(whole).fill(0, lineEnds[1]! + 99, lineEnds[1]! + 999);
    for (const partial of [...cuts.map((cut) => whole.subarray(0, cut)), zeroed, whole]) {
      writeFileSync(file, partial);
      expect((await tikv(['dump', file, '--resume', '--prefix', 'k/', '--at', at])).code).toBe(0);
      expect(readFileSync(file).equals(whole), `from ${partial.length} bytes`).toBe(true);
    }
  });

  test('an interrupted dump stays protected until it is resumed', async () => {
    const { client, tikv } = await setUp();
    const file = scratchFile();
    await fill(client, 'k/', keys);
    const first = await tikv(['dump', file, '--resume'], interruptedAfter('KvScan', 7));
    expect(first).toMatchObject({ code: 130, stderr: expect.stringContaining('--resume') });
    expect((await tikv(['restore', file, '--check'])).code).toBe(6);
    expect(await collectEverything(client)).toContain('tikv-dump-');
    const second = await tikv(['dump', file, '--resume', '--json']);
    expect(second.stderr).toContain('Resuming after 1,024 verified keys');
    expect(jsonLines(second.stdout)).toMatchObject([{ keys }]);
    expect(await collectEverything(client)).toBeUndefined();
  });

  test('a resume below the safe point fails and leaves the file as it was', async () => {
    const { client, tikv, file } = await dumped(3);
    const partial = readFileSync(file).subarray(0, -20);
    writeFileSync(file, partial);
    await collectEverything(client);
    const failed = { code: 1, stderr: expect.stringContaining('garbage collection has passed') };
    expect(await tikv(['dump', file, '--resume'])).toMatchObject(failed);
    expect(readFileSync(file)).toEqual(partial);
  });

  test('it writes no end record if a collector ignored the protection', async () => {
    const { client, tikv } = await setUp({ version: '8.5' });
    await fill(client, 'k/', 3);
    const deps = afterRequest('KvScan', 1, async () => client.pd.updateGcSafePoint(await client.pd.getTimestamp()));
    const { code, stdout } = await tikv('dump -', { deps });
    expect([code, stdout.includes('"complete"')]).toEqual([1, false]);
  });

  test('it renews the protection while its output is stalled, and shows progress', async () => {
    const { client, tikv } = await setUp({ version: 'main' });
    await fill(client, 'k/', 3);
    const renewals: (() => void)[] = [];
    let onScheduled = (): void => undefined;
    let skippedMs = 0;
    const clock: Clock = {
      now: () => systemClock.now(),
      monotonic: () => systemClock.monotonic() + skippedMs,
      nextTurn: (fn) => systemClock.nextTurn(fn),
      sleep: (ms, signal) => systemClock.sleep(ms, signal),
      setTimer(ms, fn) {
        if (ms !== 44_000 / 4) return systemClock.setTimer(ms, fn);
        renewals.push(fn);
        onScheduled();
        return { cancel: () => undefined, unref: () => undefined };
      },
    };
    let renewed: unknown[] = [];
    const onStdout = async (line: string): Promise<void> => {
      if (!line.includes('"pairs"')) return;
      for (const { id } of await client.pd.gcBarriers.list()) await client.pd.gcBarriers.remove(id);
      await new Promise<void>((resolve) => {
        onScheduled = resolve;
        renewals.pop()!();
      });
      renewed = await client.pd.gcBarriers.list();
      skippedMs = 6000;
    };
    const { code, stderr } = await tikv('dump - --keep-snapshot 44s', { deps: { clock }, onStdout });
    expect([code, renewed.length, stderr]).toEqual([0, 1, expect.stringContaining('Dumping: 3 keys')]);
  });

  test('it does not overwrite an existing file, or resume the dump of another cluster or range', async () => {
    const { client, tikv, file } = await dumped(3);
    const partial = readFileSync(file).subarray(0, -20);
    writeFileSync(file, partial);
    const other = await setUp({ clusterId: 77n });
    for (const [run, flags, reason] of [
      [tikv, [], 'already exists'],
      [tikv, ['--resume', '--prefix', 'j/'], 'another range'],
      [tikv, ['--resume', '--raw'], 'Remove --raw'],
      [tikv, ['--resume', '--at', '2020-01-01T00:00:00Z'], 'at timestamp'],
      [other.tikv, ['--resume'], 'not 77'],
    ] as const) {
      expect(await run(['dump', file, ...flags])).toMatchObject({ code: 5, stderr: expect.stringContaining(reason) });
    }
    expect(readFileSync(file)).toEqual(partial);
    for (const contents of ['my notes', partial.toString().replaceAll('\n', '\r')]) {
      writeFileSync(file, contents);
      expect([(await tikv(['dump', file, '--resume'])).code, readFileSync(file, 'utf8')]).toEqual([6, contents]);
    }
    expect(await collectEverything(client)).toBeUndefined();
  });

  test('only its owner can read a new or a resumed file', async () => {
    const { tikv, file } = await dumped(3);
    // Windows has no permission bits for others.
    const expected = process.platform === 'win32' ? 0o666 : 0o600;
    expect(statSync(file).mode & 0o777).toBe(expected);
    for (const contents of [readFileSync(file).subarray(0, -20), '']) {
      writeFileSync(file, contents);
      chmodSync(file, 0o644);
      expect([(await tikv(['dump', file, '--resume'])).code, statSync(file).mode & 0o777]).toEqual([0, expected]);
    }
  });

  test('it continues a dump of format version 1 in that version', async () => {
    const { tikv, file, contents } = await dumped(3);
    const { data: _data, sha256: _sha256, ...fields } = jsonLines(readFileSync(file, 'utf8'))[0]!;
    const body = JSON.stringify({ ...fields, version: 1 }).slice(0, -1);
    const header = `${body},"sha256":"${createHash('sha256').update(body).digest('hex')}"}\n`;
    writeFileSync(file, header);
    expect((await tikv(['dump', file, '--resume'])).code).toBe(0);
    expect(readFileSync(file, 'utf8').startsWith(header)).toBe(true);
    const target = await setUp();
    await target.tikv(['restore', file]);
    expect((await target.tikv('scan')).stdout).toBe(contents);
  });

  test('the output of dump and restore names the cluster, the keyspace and the range', async () => {
    const { cluster, url, tikv } = await setUp({ apiVersion: 'v2', clusterId: 77n });
    await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name: 'shop' });
    const [shop, file] = [commandFor(`${url}?keyspace=shop`), scratchFile()];
    await shop('put order/1 paid');
    expect((await tikv('dump -')).stderr).toContain('Source: cluster 77, keyspace DEFAULT, all keys\n');
    expect((await tikv('get order/1')).stderr).toContain('keyspace DEFAULT');
    expect((await tikv('delete --all')).stderr).toContain('keyspace DEFAULT');
    const source = 'Source: cluster 77, keyspace shop, keys from order/ and before order0\n';
    expect((await shop(['dump', file, '--prefix', 'order/'])).stdout).toContain(source);
    expect((await tikv(['restore', file, '--check'])).stdout).toContain(source);
    expect((await tikv(['restore', file])).stdout).toContain(`${source}Target: cluster 77, keyspace DEFAULT\n`);
    expect(jsonLines((await tikv(['restore', file, '--resume', '--json'])).stdout)).toMatchObject([
      { data: 'txn', clusterId: '77', keyspace: 'shop', start: 'order/', end: 'order0', targetKeyspace: 'DEFAULT' },
    ]);
  });

  test('it fails, and damages nothing, if another dump takes over its file', async () => {
    const { client, tikv } = await setUp();
    const file = scratchFile();
    await fill(client, 'k/', 3);
    const deps = afterRequest('KvScan', 1, async () => {
      // The second run found the file before its header was written, and so chooses its own timestamp.
      writeFileSync(file, '');
      await tikv(['dump', file, '--resume']);
    });
    const failed = { code: 1, stderr: expect.stringContaining('another process is writing') };
    expect(await tikv(['dump', file, '--resume'], { deps })).toMatchObject(failed);
    expect((await tikv(['restore', file, '--check'])).code).toBe(0);
  });

  test.each(['removed', 'replaced'])('it fails if its file is %s', async (fate) => {
    const { client, tikv } = await setUp();
    const file = scratchFile();
    await fill(client, 'k/', 3);
    const deps = afterRequest('KvScan', 1, () => {
      rmSync(file);
      if (fate === 'replaced') writeFileSync(file, 'other');
    });
    const failed = { code: 1, stdout: '', stderr: expect.stringContaining('removed or replaced during the dump') };
    expect(await tikv(['dump', file], { deps })).toMatchObject(failed);
  });

  test('a closed pipe is a failure, and a future timestamp creates no file', async () => {
    const { client, tikv } = await setUp();
    expect((await tikv('dump -', { onStdout: brokenPipe })).code).toBe(1);
    const file = scratchFile();
    expect([(await tikv(['dump', file, '--at', '2200-01-01T00:00Z'])).code, existsSync(file)]).toEqual([1, false]);
    expect(await collectEverything(client)).toBeUndefined();
  });
});

describe('restore', () => {
  test('an interrupted restore continues with --resume, and writes each key once', async () => {
    const { file, contents } = await dumped();
    const { client, tikv } = await setUp();
    const first = await tikv(['restore', file], interruptedAfter('KvPrewrite', 1));
    expect(first.stderr).toContain('the restore is incomplete');
    const present = (await (await client.snapshot()).scan({})).length;
    expect(present).toBe(1024);
    expect((await tikv(['restore', file])).code).toBe(5);
    const second = await tikv(['restore', file, '--resume', '--json']);
    expect(jsonLines(second.stdout)).toMatchObject([{ keys, written: keys - present }]);
    expect((await tikv('scan')).stdout).toBe(contents);
  });

  test.each(['put k/00002 changed', 'delete k/00000', 'put k/z extra'])(
    'after "%s", only --overwrite writes to the range',
    async (change) => {
      const { tikv, file, contents } = await dumped(3);
      await tikv(change);
      const changed = (await tikv('scan')).stdout;
      expect([(await tikv(['restore', file])).code, (await tikv(['restore', file, '--resume'])).code]).toEqual([5, 5]);
      expect((await tikv('scan')).stdout).toBe(changed);
      expect((await tikv(['restore', file, '--overwrite'])).code).toBe(0);
      expect((await tikv('scan --end k/z')).stdout).toBe(contents);
    },
  );

  test("a restore to the dump's own emptied range warns that feeds can have missed the deletions", async () => {
    const { client, tikv, file } = await dumped(3);
    await client.txn.deleteRange({ prefix: 'k/' });
    const note = expect.stringContaining('change feeds have missed the deletions');
    expect(await tikv(['restore', file])).toMatchObject({ code: 0, stderr: note });
    expect(await tikv(['restore', file, '--overwrite'])).toMatchObject({ code: 0, stderr: '' });
    const elsewhere = await setUp();
    expect(await elsewhere.tikv(['restore', file])).toMatchObject({ code: 0, stderr: '' });
  });

  test("a restore to another keyspace of the dump's cluster does not warn about feeds", async () => {
    const { cluster, url, tikv } = await setUp({ apiVersion: 'v2' });
    await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name: 'shop' });
    const file = scratchFile();
    await tikv('put order/1 paid');
    await tikv(['dump', file]);
    const restored = await commandFor(`${url}?keyspace=shop`)(['restore', file]);
    expect(restored).toMatchObject({ code: 0, stderr: expect.not.stringContaining('change feeds') });
  });

  test('a key that another client writes during the restore is kept', async () => {
    const { file } = await dumped(3);
    const { tikv } = await setUp();
    const deps = afterRequest('KvScan', 1, () => tikv('put k/00001 theirs'));
    expect((await tikv(['restore', file], { deps })).code).toBe(1);
    expect((await tikv('scan')).stdout).toBe('k/00001\ttheirs\n');
  });

  test('a damaged file writes nothing, and a damaged pipe reports what it wrote', async () => {
    const { file } = await dumped();
    const { tikv } = await setUp();
    const damaged = readFileSync(file).subarray(0, -400);
    writeFileSync(file, damaged);
    expect(await tikv(['restore', file])).toMatchObject({ code: 6, stderr: expect.stringContaining('line 4') });
    expect((await tikv('scan')).stdout).toBe('');
    const piped = await tikv('restore -', { stdin: damaged });
    expect(piped).toMatchObject({ code: 6, stderr: expect.stringContaining('at least 2,048 keys written') });
  });

  test('the stored dump of format version 1 restores', async () => {
    const { tikv } = await setUp();
    const stored = new URL('../../../packages/tikv-cli/test/stored/written-by-format-1/', import.meta.url);
    expect((await tikv('restore -', { stdin: readFileSync(new URL('shop.dump', stored)) })).code).toBe(0);
    const { stdout } = await tikv('scan --key-format hex --value-format hex');
    expect(stdout).toBe(readFileSync(new URL('contents.tsv', stored), 'utf8'));
  });
});
