// @module-tag slow
import { concatBytes, encodeBytes, encodeUint } from '@tikv-client/codec';
import { encodeTuple } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { afterRequest, brokenPipe, commandFor, fill, jsonLines, scratchFile, setUp } from './run-command.js';

const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));

describe('get, put and scan', () => {
  test('write, read and delete a transactional key, and read its past', { tags: 'quick' }, async () => {
    const { client, tikv } = await setUp();
    const json = String.raw`{"path":"C:\\x64\n"}`;
    const [{ commitTs } = {}] = jsonLines((await tikv(['put', 'a', json, '--json'])).stdout);
    const stored = await (await client.snapshot()).getWithCommitTs('a');
    expect([Buffer.from(stored!.value).toString(), String(stored!.commitTs)]).toEqual([json, commitTs]);
    expect(jsonLines((await tikv('--json get a')).stdout)).toEqual([{ key: 'a', value: json }]);
    expect(await tikv('delete a')).toMatchObject({ code: 0, stdout: 'OK\n' });
    expect(await tikv('get a')).toMatchObject({ code: 3, stdout: '', stderr: 'error: key not found: a\n' });
    expect((await tikv(`get a --binary --at ${String(commitTs)}`)).stdout).toBe(json);
  });

  test('binary keys and values pass through unchanged, and are escaped for display', async () => {
    const { tikv } = await setUp();
    await tikv(String.raw`put k\x00\xff --stdin`, { stdin: everyByte });
    expect((await tikv('get 6b00ff --key-format hex --binary')).bytes).toEqual(everyByte);
    expect((await tikv('get 6b00ff --key-format hex --binary', { isTerminal: true })).code).toBe(2);
    expect((await tikv('scan')).stdout).toMatch(/^k\\x00\\xff\t[ -~]+\n$/);
    expect(jsonLines((await tikv('scan --json')).stdout)).toEqual([
      { keyBase64: 'awD/', valueBase64: everyByte.toString('base64') },
    ]);
    await tikv('put b --stdin --value-format base64', { stdin: 'AAEC\r\nAw==\r\n' });
    expect((await tikv('get b --value-format hex')).stdout).toBe('00010203\n');
  });

  test("tuple keys match the client's, and a tuple prefix selects whole elements", async () => {
    const { client, tikv } = await setUp();
    for (const tuple of ['("ada",10)', '("ada",9)', '("adam",1)', String.raw`("ada\u0000",1)`]) {
      await tikv(`put o/${tuple} x --key-format tuple`);
    }
    const key = concatBytes(Buffer.from('o/'), encodeTuple(['ada', 9n]));
    expect(await (await client.snapshot()).get(key)).toBeDefined();
    const { stdout } = await tikv('scan --key-format tuple --keys-only --prefix o/("ada")');
    expect(stdout).toBe('o/("ada", 9)\no/("ada", 10)\n');
  });

  test('scan takes bounds, an order and a limit, and stops early only on a terminal', async () => {
    const { client, tikv } = await setUp();
    await fill(client, 'k', 101);
    const last = await tikv('scan --start k00003 --end k00007 --reverse --limit 2');
    expect(last.stdout).toBe('k00006\tv6\nk00005\tv5\n');
    expect(jsonLines((await tikv('scan --json')).stdout)).toHaveLength(101);
    const capped = await tikv('scan --json', { isTerminal: true });
    expect(jsonLines(capped.stdout)).toHaveLength(100);
    expect(capped.stderr).toContain('stopped after 100 keys');
    expect((await tikv('scan --start k00001', { isTerminal: true })).stderr).toBe('');
  });

  test('a closed pipe ends a scan silently, and an interruption ends the wait for a stalled pipe', async () => {
    const { client, tikv } = await setUp();
    await fill(client, 'k', 3);
    expect(await tikv('scan', { onStdout: brokenPipe })).toMatchObject({ code: 0, stderr: '' });
    const interruption = new AbortController();
    const onStdout = (): Promise<void> => new Promise(() => interruption.abort());
    expect((await tikv('scan', { onStdout, signal: interruption.signal })).code).toBe(130);
    // Ctrl-C reaches the whole pipeline, so the reader may be gone first.
    const both = new AbortController();
    expect(
      (
        await tikv('scan', {
          signal: both.signal,
          onStdout: () => {
            both.abort();
            brokenPipe();
          },
        })
      ).code,
    ).toBe(130);
  });

  test('raw and transactional keys are separate in a keyspace, and raw keys can expire', async () => {
    const { client, url } = await setUp({ apiVersion: 'v2' });
    const tikv = commandFor(`${url}?keyspace=DEFAULT`);
    await tikv('put a txn');
    await tikv('put a raw --raw --ttl 1h');
    expect([(await tikv('scan')).stdout, (await tikv('scan --raw')).stdout]).toEqual(['a\ttxn\n', 'a\traw\n']);
    expect(await client.raw.getKeyTtl('a')).toBeGreaterThan(3500n);
    expect((await tikv('delete --raw --all --yes')).stdout).toBe('Deleted 1 key\n');
    expect([(await tikv('get a')).code, (await tikv('get a --raw')).code]).toEqual([0, 3]);
  });

  test('a cluster that accepts only raw keys gives an error that suggests --raw', async () => {
    const { tikv } = await setUp({ apiVersion: 'v1ttl' });
    expect(await tikv('put a b')).toMatchObject({ code: 2, stderr: expect.stringContaining('Add --raw') });
  });
});

describe('outcomes', () => {
  test('a write whose response is lost is undetermined, unless the cluster can still report it', async () => {
    const { cluster, client, url } = await setUp({ apiVersion: 'v2' });
    const tikv = commandFor(`${url}?timeoutMs=1000`);
    cluster.addFault({ method: 'RawPut', on: 'reply', action: 'drop' });
    cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'drop' });
    const [raw, txn] = await Promise.all([tikv('put a b --raw --json'), tikv('put a b')]);
    expect([raw.code, jsonLines(raw.stderr)[0]?.['kind']]).toEqual([4, 'undetermined']);
    expect(await client.raw.get('a')).toBeDefined();
    expect(txn).toMatchObject({ code: 0, stdout: 'OK\n' });
    expect(await (await client.snapshot()).get('a')).toBeDefined();
  });

  test('an interruption during the commit is reported as undetermined', async () => {
    const { client, tikv } = await setUp();
    const interruption = new AbortController();
    const deps = afterRequest('KvPrewrite', 1, () => {
      interruption.abort();
      interruption.signal.throwIfAborted();
    });
    const { code, stderr } = await tikv('put a b', { deps, signal: interruption.signal });
    expect([code, stderr]).toEqual([4, expect.stringContaining('the write may have been applied')]);
    expect(await (await client.snapshot()).get('a')).toBeDefined();
  });
});

describe('safety checks', () => {
  test.each([
    ['', ' --raw', 'transactional'],
    [' --raw', '', 'raw'],
  ])('under API v1, after put%s, put%s is rejected', async (first, second, found) => {
    const { tikv } = await setUp();
    // A long value of a transaction is stored in the column family that holds raw keys.
    expect((await tikv(`put a ${'x'.repeat(300)}${first}`)).code).toBe(0);
    for (const write of ['put b 1', 'delete a', 'delete --all --yes']) {
      const rejected = { code: 5, stderr: expect.stringContaining(`holds ${found} keys`) };
      expect(await tikv(write + second)).toMatchObject(rejected);
    }
    expect((await tikv(`put b 1${first}`)).code).toBe(0);
    expect((await tikv(`put c 1${second} --force`)).code).toBe(0);
  });

  test('under API v1, deleting a range of raw keys keeps the long values of transactions', async () => {
    const { tikv } = await setUp();
    const long = 'x'.repeat(300);
    await tikv(`put a ${long}`);
    await tikv('put b stray --raw --force');
    expect((await tikv('delete --raw --all')).stderr).toContain('holds 1 key;');
    expect((await tikv('delete --raw --all --yes')).stdout).toBe('Deleted 1 key\n');
    expect((await tikv('get a')).stdout).toBe(`${long}\n`);
  });

  test("writes to TiDB's keys are rejected only where TiDB has stored its metadata", async () => {
    const { client, tikv } = await setUp();
    const file = scratchFile();
    expect((await tikv('put mail 1')).code).toBe(0);
    await tikv(['dump', file]);
    const key = concatBytes(Buffer.from('m'), encodeBytes(Buffer.from('NextGlobalID')), encodeUint(0x73n));
    await client.runTransaction((txn) => Promise.resolve(txn.put(key, '120')));
    for (const write of [
      'put mail 2',
      String.raw`delete t\x80\x00`,
      'delete --all --yes',
      ['restore', file, '--overwrite'],
    ]) {
      expect(await tikv(write)).toMatchObject({ code: 5, stderr: expect.stringContaining('TiDB stores its data') });
    }
    expect([(await tikv('put task/1 x')).code, (await tikv('put mail 2 --force')).code]).toEqual([0, 0]);
  });

  test('a range is deleted only with --yes, and older snapshots still see it', async () => {
    const { client, tikv } = await setUp();
    await fill(client, 'a/', 1100);
    await fill(client, 'a0', 1);
    const before = await client.snapshot();
    const preview = await tikv('delete --prefix a/');
    expect(preview).toMatchObject({ code: 5, stderr: expect.stringContaining('holds 1,100 keys') });
    expect((await tikv('delete --prefix a/ --yes --json')).stdout).toBe('{"deleted":1100}\n');
    expect((await tikv('scan --keys-only')).stdout).toBe('a000000\n');
    expect(await before.scan({ prefix: 'a/' })).toHaveLength(1100);
  });
});
