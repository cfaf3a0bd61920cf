import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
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

test('a server is killed, started again, paused, resumed and stopped', async () => {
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
  const server = new ServerProcess({ command: ['./no-such-server'] });
  await expect.poll(() => server.running).toBe(false);
  expect(server.output).toContain('ENOENT');
});

function stateOf(pid: string): string {
  return spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.trim();
}

test('a simple shell command leaves no process after it is killed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'server-process-'));
  try {
    const file = join(folder, 'server.mjs');
    writeFileSync(file, program);
    const server = new ServerProcess({ command: `${process.execPath} ${file}` });
    await expect.poll(() => pids(server.output)).toHaveLength(1);
    const [pid] = pids(server.output);
    await server.kill();
    // It must not be a zombie, which some servers mistake for a running predecessor.
    expect(stateOf(pid!)).toBe('');
  } finally {
    rmSync(folder, { recursive: true });
  }
});
