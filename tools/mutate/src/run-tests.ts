import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { planVariable } from './plan.js';
import type { Plan, TestEvent } from './plan.js';
import type { Sandbox } from './sandbox.js';
import type { Outcome, Run } from './search.js';

const vitest = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')));
const config = fileURLToPath(new URL('vitest.config.ts', import.meta.url));
const pollMs = 200;

/** Runs tests in a new process group, and then ends every process in it. */
export async function runTests(sandbox: Sandbox, { silenceMs, ...run }: Run, signal: AbortSignal): Promise<Outcome> {
  const plan: Plan = { ...run, events: sandbox.eventsPath };
  writeFileSync(sandbox.planPath, JSON.stringify(plan));
  writeFileSync(plan.events, '');
  const temporary = sandbox.newTemporaryFolder();
  const begin = performance.now();
  // The default loader would write a bundle of the configuration into the work tree.
  const child = spawn(process.execPath, [vitest, 'run', '--config', config, '--configLoader', 'runner'], {
    cwd: sandbox.root,
    env: {
      ...process.env,
      [planVariable]: sandbox.planPath,
      TEST_BUILT_PACKAGES: '1',
      NODE_EXTRA_CA_CERTS: '',
      TMPDIR: temporary,
      TEMP: temporary,
    },
    // The output of a mutant's crash is noise, but that of a run without a mutant explains a problem.
    stdio: ['ignore', 'ignore', run.mutant === undefined ? 'inherit' : 'ignore'],
    detached: true,
    windowsHide: true,
  });
  let end: Outcome['end'] | undefined;
  let progress = { count: 0, at: begin };
  const watchdog = setInterval(
    () => {
      const events = eventsIn(plan.events);
      if (events.length > progress.count) progress = { count: events.length, at: performance.now() };
      if (signal.aborted) end ??= 'aborted';
      if (run.mutant !== undefined && events.some(isFailure)) end ??= 'failed';
      if (performance.now() - progress.at > silenceMs(events.at(-1))) end ??= 'hung';
      if (end !== undefined) killGroup(child);
    },
    run.mutant === undefined ? 5 * pollMs : pollMs,
  );
  try {
    const [code] = await once(child, 'exit');
    end ??= code === 0 ? 'passed' : 'failed';
    return { end, events: eventsIn(plan.events), ms: performance.now() - begin };
  } finally {
    clearInterval(watchdog);
    killGroup(child);
    rmSync(temporary, { recursive: true, force: true, maxRetries: 5 });
  }
}

function isFailure(event: TestEvent): boolean {
  return event.kind === 'result' ? event.state === 'fail' : event.kind === 'file-end' && event.hasFailed;
}

function eventsIn(path: string): TestEvent[] {
  // The last element is empty, or a line that is still being written.
  const lines = readFileSync(path, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as TestEvent);
}

function killGroup(child: ChildProcess): void {
  try {
    process.kill(-child.pid!, 'SIGKILL');
  } catch {
    // The group is empty, or the system has no process groups.
    child.kill('SIGKILL');
  }
}
