import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatRecording, parseRecording } from '@tikv-client/sql-session';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const harness = 'packages/test-harness/dist/cli/main.js';

/** Runs a program of this repository on the built packages. It must exit with `exitCode`. */
function run(program: string, flags: readonly string[], exitCode: number): void {
  const command = [...(program.endsWith('.ts') ? ['--import', 'tsx'] : []), program, ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  if (status !== exitCode)
    throw new Error(`${program} exited with ${status}, not ${exitCode}: ${`${stdout}${stderr}`.slice(-800)}`);
}

/** Writes the report of a run on a server that loses an update. T21 fails, and the other tests pass. */
export function writeFailingRun(folder: string): string {
  const recording = parseRecording(
    readFileSync(join(root, 'packages/sql-test/test/recordings/mariadb-10.11.jsonl'), 'utf8'),
  );
  const sessions = recording.sessions.map((one) => ({
    ...one,
    answers: one.answers.map((answer) =>
      one.session === 'T21/B' && answer.ask.startsWith('UPDATE') ? { ...answer, affected: 1 } : answer,
    ),
  }));
  const file = join(folder, 'losing.jsonl');
  writeFileSync(file, formatRecording({ ...recording, sessions }));
  const page = join(folder, 'failing-run.html');
  run(harness, ['run', '--tests', 'T21,T22,T25', '--target', `replay:${file}`, '--scale', '1', '--report', page], 1);
  return page;
}

/** Writes the timeline of a simulated etcd-raft cluster for one seed. */
export function writeSimulation(folder: string, seed: number): string {
  const page = join(folder, `etcd-seed-${seed}.html`);
  run('e2e/simulation/main.ts', ['--scenario', 'etcd', '--seed', String(seed), '--report', page], 0);
  return page;
}

/** The report of the demo. */
export function writeDemo(folder: string): string {
  const page = join(folder, 'demo.html');
  run(harness, ['demo', '--mode', 'raw', '--workloads', 'A', '--duration', '1s', '--report', page], 0);
  return page;
}
