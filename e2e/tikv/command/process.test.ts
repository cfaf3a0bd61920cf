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
  // Its output is never read, so the dump stalls on the full pipe.
  await once(dump.child.stdout, 'readable');
  dump.child.kill('SIGINT');
  // Windows terminates a process without running its handlers.
  expect(await dump.code).toBe(process.platform === 'win32' ? null : 130);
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
