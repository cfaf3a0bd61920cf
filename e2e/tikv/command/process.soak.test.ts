import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { buffer, text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { fill, scratchFile, setUp } from './run-command.js';

const program = fileURLToPath(new URL('../../../packages/tikv-cli/dist/cli/main.js', import.meta.url));

test('the built program pipes bytes, and handles a closed pipe and SIGINT', async () => {
  const { client, url } = await setUp();
  const start = (...args: string[]) => {
    const child = spawn(process.execPath, [program, ...args], { env: { ...process.env, TIKV_URL: url } });
    onTestFinished(() => void child.kill('SIGKILL'));
    return { child, code: once(child, 'close').then(([code]) => code as number | null) };
  };
  const value = Buffer.alloc(300_000, Buffer.of(0, 0xff, 0x0d, 0x0a));
  const put = start('put', 'a', '--stdin');
  put.child.stdin.end(value);
  expect([await text(put.child.stdout), await put.code]).toEqual(['OK\n', 0]);
  await fill(client, 'k', 100, 'x'.repeat(10_000));

  const [get, scan, dump] = [start('get', 'a', '--binary'), start('scan'), start('dump', '-')];
  scan.child.stdout.destroy();
  expect((await buffer(get.child.stdout)).equals(value)).toBe(true);
  expect([await text(scan.child.stderr), await scan.code]).toEqual(['', 0]);
  // Their output is never read, so the dumps stall on the full pipe.
  const hungUp = start('dump', '-');
  await Promise.all([once(dump.child.stdout, 'readable'), once(hungUp.child.stdout, 'readable')]);
  expect(await client.admin.holds()).toHaveLength(2);
  // Windows terminates a process without running its handlers.
  const isWindows = process.platform === 'win32';
  dump.child.kill('SIGINT');
  hungUp.child.stderr.destroy();
  hungUp.child.kill(isWindows ? 'SIGTERM' : 'SIGHUP');
  expect([await dump.code, await hungUp.code]).toEqual(isWindows ? [null, null] : [130, 130]);
  expect(await client.admin.holds()).toHaveLength(isWindows ? 2 : 0);
});

test('the largest value prints with a heap of 128 MiB', async () => {
  const { tikv, url } = await setUp();
  const length = 8 * 2 ** 20 - 256;
  await tikv('put a --stdin', { stdin: new Uint8Array(length) });
  const child = spawn(process.execPath, ['--max-old-space-size=128', program, 'get', 'a', '--url', url]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const [stdout, [code]] = await Promise.all([buffer(child.stdout), once(child, 'close')]);
  expect([code, stdout.length]).toEqual([0, String.raw`\x00`.length * length + 1]);
});

test('a redirected result that does not fit on the disk is a failure', async () => {
  const { client, url } = await setUp();
  await fill(client, 'k', 1, 'x'.repeat(5000));
  const args = [process.execPath, program, 'get', 'k00000', '--url', url];
  // A limit on the size of files causes a short write, as a full disk does.
  const child = spawn('sh', ['-c', 'ulimit -f 1; exec "$@" > "$0"', scratchFile(), ...args]);
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  expect([code, stderr]).toEqual([1, 'error: cannot write: file too large\n']);
});
