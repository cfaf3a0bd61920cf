// @module-tag slow
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { fstatSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { ServerProcess } from '../src/index.js';

/** A program that prints its process ID and runs until it is terminated. */
const program = `
  process.on('SIGTERM', () => { console.log('bye'); process.exit(); });
  console.log('up ' + process.pid);
  setInterval(() => console.log('tick'), 5);
`;

function pids(output: string): string[] {
  return [...output.matchAll(/up (\d+)/g)].map(([, pid]) => pid!);
}

test('a server is killed, started again, paused, resumed and stopped', { tags: 'quick' }, async () => {
  needProgram('ps');
  await using server = new ServerProcess({ command: [process.execPath, '-e', program] });
  await expect.poll(() => server.output).toContain('tick');
  await server.kill();
  expect(server.running).toBe(false);
  expect(server.output).not.toContain('bye');
  server.start();
  await expect.poll(() => new Set(pids(server.output)).size).toBe(2);
  const [pid] = pids(server.output).toReversed();
  server.pause();
  // In the process state, T means stopped.
  await expect.poll(() => stateOf(pid!)).toContain('T');
  server.resume();
  await expect.poll(() => stateOf(pid!)).not.toContain('T');
  await server.stop();
  expect(server.output).toMatch(/bye\n$/);
  expect(server.running).toBe(false);
});

test('killing a shell command also kills the processes that it started', async () => {
  needProgram('ps');
  const server = new ServerProcess({
    command: `'${process.execPath}' -e 'setInterval(() => {}, 1e6)' & echo "up $!"; wait`,
  });
  await expect.poll(() => pids(server.output)).toHaveLength(1);
  await server.kill();
  const [pid] = pids(server.output);
  // The process is gone, or a zombie.
  await expect.poll(() => stateOf(pid!)).toMatch(/^(Z.*)?$/);
});

test('a server that cannot start reports why', async () => {
  const server = new ServerProcess({ command: ['./no-such-server'], readyLine: /up/ });
  await server.kill();
  expect(server.running).toBe(false);
  expect(server.output).toContain('ENOENT');
  await expect(server.untilReady()).rejects.toThrow('did not start');
});

test.each([true, false])(
  'each start has its ready line, and a paused server stops (detached: %s)',
  async (detached) => {
    await using server = new ServerProcess({ command: [process.execPath, '-e', program], readyLine: /^up/, detached });
    await once(server.child.stdout!, 'data');
    expect(await server.untilReady()).toBe(`up ${server.child.pid}`);
    server.pause();
    await server.stopWith('SIGTERM');
    expect(server.output).toContain('bye');
    server.start();
    expect(await server.untilReady()).toBe(`up ${server.child.pid}`);
  },
);

test('output that arrives after the exit is part of the error', async () => {
  // The subshell prints only after this process has reaped the shell. The clock never ends the wait for it.
  const command = '(while kill -0 $$ 2>/dev/null; do :; done; echo late) & exit 3';
  const server = new ServerProcess({ command, readyLine: /up/ }, { clock: new SimulatedClock() });
  await expect(server.untilReady()).rejects.toThrow('exited with 3: late');
});

test('a log file keeps the output of all starts, and only an unrequested exit is a crash', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'server-process-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [logFile, crashes] = [join(folder, 'log'), [] as string[]];
  const command = 'echo out; echo error >&2; exit 3';
  const server = new ServerProcess({ command, logFile, onCrash: (cause) => crashes.push(cause) });
  await once(server.child, 'exit');
  server.start();
  await once(server.child, 'exit');
  expect(readFileSync(logFile, 'utf8')).toBe('out\nerror\n'.repeat(2));
  server.start();
  await server.kill();
  expect(crashes).toEqual(['exited with 3', 'exited with 3']);
  expect(isOpenInThisProcess(logFile)).toBe(false);
});

function stateOf(pid: string): string {
  return spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.trim();
}

test('a simple shell command leaves no process after it is killed', async () => {
  needProgram('ps');
  const folder = mkdtempSync(join(tmpdir(), 'server-process-'));
  try {
    const file = join(folder, 'server.mjs');
    writeFileSync(file, program);
    const server = new ServerProcess({ command: `'${process.execPath}' '${file}'` });
    await expect.poll(() => pids(server.output)).toHaveLength(1);
    const [pid] = pids(server.output);
    await server.kill();
    // It must not be a zombie, which some servers mistake for a running predecessor.
    expect(stateOf(pid!)).toBe('');
  } finally {
    rmSync(folder, { recursive: true });
  }
});

function isOpenInThisProcess(path: string): boolean {
  const file = statSync(path, { bigint: true });
  return Array.from({ length: 256 }).some((_, descriptor) => {
    try {
      const { dev, ino } = fstatSync(descriptor, { bigint: true });
      return dev === file.dev && ino === file.ino;
    } catch {
      return false;
    }
  });
}
