import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { afterRequest, fill } from './run-command.js';
import type { RunOptions } from './run-command.js';
import { onSimulatedTime } from './simulated-command.js';
import type { SimulatedSetup } from './simulated-command.js';

/** Enough keys for a dump of two blocks. */
const keys = 1030;
const undone = {
  code: 1,
  stdout: '',
  stderr: expect.stringMatching(/^error: the range was changed during the restore/m),
};

/** Returns a dump of the keys `k/00000` and so on, and leaves the cluster empty. */
async function dumpAndDelete(
  { client, tikv }: SimulatedSetup,
  raw: '' | ' --raw',
  ttlSeconds?: number,
): Promise<Buffer> {
  const pairs = Array.from({ length: keys }, (_, n) => ({ key: `k/${String(n).padStart(5, '0')}`, value: `v${n}` }));
  await (raw === '' ? fill(client, 'k/', keys) : client.raw.batchPut(pairs, { ttlSeconds }));
  const { bytes } = await tikv(`dump -${raw}`);
  await tikv(`delete --all --yes${raw}`);
  return bytes;
}

/** A pipe that runs `action` once the command has processed the header and `blocks` blocks. */
function suspendedAfter(dump: Buffer, blocks: number, action: () => Promise<unknown>): RunOptions {
  async function* lines(): AsyncGenerator<Uint8Array> {
    for (const [index, line] of dump.toString().split('\n').entries()) {
      if (index === blocks + 1) await action();
      yield Buffer.from(`${line}\n`);
    }
  }
  return { stdin: lines() };
}

describe.each([
  ['transactional', ''],
  ['raw', ' --raw'],
] as const)('a restore of %s keys', (_kind, raw) => {
  const withDump = (body: (setup: SimulatedSetup, dump: Buffer) => Promise<void>): Promise<void> =>
    onSimulatedTime({ apiVersion: 'v2' }, async (setup) => body(setup, await dumpAndDelete(setup, raw)));

  test.each(['restore -', 'restore - --overwrite'])('"%s" writes no more once its range was emptied', (args) =>
    withDump(async ({ tikv }, dump) => {
      const result = await tikv(
        args,
        suspendedAfter(dump, 1, () => tikv(`delete --all --yes${raw}`)),
      );
      expect([result, (await tikv(`scan${raw}`)).stdout]).toMatchObject([undone, '']);
      expect(result.stderr).not.toContain('--resume');
    }),
  );

  test.each(['delete k/00007', 'put k/00007 theirs'])('fails after "%s", also if it was resumed', (change) =>
    withDump(async ({ tikv }, dump) => {
      const disturbed = (): RunOptions => suspendedAfter(dump, 2, () => tikv(change + raw));
      expect(await tikv('restore -', disturbed())).toMatchObject(undone);
      expect(await tikv('restore - --overwrite', disturbed())).toMatchObject(undone);
      expect((await tikv('restore - --overwrite', { stdin: dump })).code).toBe(0);
      expect(await tikv('restore - --resume', disturbed())).toMatchObject(undone);
    }),
  );

  test('with --overwrite reads back only its own keys', () =>
    withDump(async ({ tikv }, stdin) => {
      let scans = 0;
      const intercept: RpcInterceptor['intercept'] = (call, next) => {
        if (call.command.name.endsWith('Scan')) scans += 1;
        return next(call);
      };
      const deps = { interceptors: [{ name: 'count', intercept }] };
      expect((await tikv('restore - --overwrite --force', { stdin, deps })).code).toBe(0);
      expect(scans).toBe(0);
    }));

  test('ignores other keys, and all changes with --allow-changes', () =>
    withDump(async ({ tikv }, dump) => {
      const restored = await tikv(
        'restore -',
        suspendedAfter(dump, 1, () => tikv(`put k/00007/note x${raw}`)),
      );
      expect(restored).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Restored 1,030 /) });
      const changed = suspendedAfter(dump, 1, () => tikv(`delete k/01023${raw}`));
      const written = await tikv('restore - --overwrite --allow-changes', changed);
      expect(written).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Wrote 1,030 /) });
    }));
});

test('a restore names a key that another client wrote before it', () =>
  onSimulatedTime({}, async (setup) => {
    const dump = await dumpAndDelete(setup, '');
    const result = await setup.tikv(
      'restore -',
      suspendedAfter(dump, 1, () => setup.tikv('put k/01029 theirs')),
    );
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('another client wrote k/01029') });
    expect(result.stderr).not.toContain('--resume');
  }));

test.each([
  ['between its check of the last key and its commit', 'KvGet', 1],
  ['while it reads its keys back', 'KvScan', 2],
])('a restore that is suspended %s fails if its range is emptied', (_when, command, nth) =>
  onSimulatedTime({}, async (setup) => {
    const { tikv } = setup;
    const stdin = await dumpAndDelete(setup, '');
    const deps = afterRequest(command, nth, () => tikv('delete --all --yes --force'));
    const result = await tikv('restore - --force', { stdin, deps });
    expect([result, (await tikv('scan')).stdout]).toMatchObject([undone, '']);
  }),
);

test.each([
  ['expire', 0, undefined],
  ['are deleted before they expire', 1, 'k/00007'],
  ['are deleted at the end of a block', 1, 'k/01023'],
])('raw keys that %s during a restore give exit code %d', (_fate, code, key) =>
  onSimulatedTime({ apiVersion: 'v1ttl' }, async (setup) => {
    const { client, clock, tikv } = setup;
    const dump = await dumpAndDelete(setup, ' --raw', 60);
    const action = (): Promise<void> => (key === undefined ? clock.sleep(70_000) : client.raw.delete(key));
    expect((await tikv('restore -', suspendedAfter(dump, 1, action))).code).toBe(code);
    // The loss of a block's last key stops the restore before the next block.
    if (key === 'k/01023') expect(await client.raw.get('k/01024')).toBeUndefined();
  }),
);
