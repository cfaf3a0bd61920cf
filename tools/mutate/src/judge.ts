import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Instrumented } from './instrument.js';
import { planVariable } from './plan.js';
import type { Judged, Plan, TestEvent, Verdict } from './plan.js';

/** A mutant counts as hanging if the tests report no event for this long. */
const silenceMs = 60_000;
/**
 * The CPU budget for running one test under all its mutants. It is low in the first pass. The second pass runs the
 * tests that exceeded it, with a higher budget, once the quick tests have detected most mutants.
 */
const longestCpuMs = { first: 5000, second: 20_000 };

export interface Judgement {
  readonly judged: readonly Judged[];
  /** Tests that fail without an active mutant, possibly because an earlier run under a mutant left bad state behind. */
  readonly spoilt: readonly string[];
}

/** Runs the tests of the package in `folder` under every mutant. */
export async function judge(folder: string, { sources, mutants }: Instrumented): Promise<Judgement> {
  const work = mkdtempSync(join(tmpdir(), 'mutate-'));
  try {
    const events: TestEvent[] = [];
    const hanging = new Set<string>();
    const ended = new Set<string>();
    let isSecond = false;
    for (let run = 0; ; run += 1) {
      const plan: Plan = {
        sources,
        events: join(work, `events-${run}`),
        settled: [...hanging, ...events.flatMap((event) => (event.kind === 'noticed' ? [event.mutant] : []))],
        ended: [...ended],
        longestCpuMs: isSecond ? longestCpuMs.second : longestCpuMs.first,
      };
      const isWhole = await runTests(folder, plan, join(work, 'plan.json'));
      const newEvents = eventsIn(plan.events);
      events.push(...newEvents);
      for (const event of newEvents) if (event.kind === 'ended') ended.add(event.test);
      if (isWhole) {
        const leftOut = events.flatMap((event) => (event.kind === 'ended' && event.leftOut ? [event.test] : []));
        if (isSecond || leftOut.length === 0) break;
        isSecond = true;
        for (const test of leftOut) ended.delete(test);
        continue;
      }
      const last = newEvents.at(-1);
      if (last?.kind !== 'try') throw new Error('the test process exited early while no mutant was active');
      hanging.add(last.mutant);
    }
    return verdicts(mutants, events, hanging);
  } finally {
    rmSync(work, { recursive: true });
  }
}

/** Returns whether the run completed. */
async function runTests(folder: string, plan: Plan, path: string): Promise<boolean> {
  writeFileSync(path, JSON.stringify(plan));
  writeFileSync(plan.events, '');
  const vitest = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')));
  const config = fileURLToPath(new URL('vitest.config.ts', import.meta.url));
  const child = spawn(process.execPath, [vitest, 'run', '--root', folder, '--config', config], {
    env: { ...process.env, [planVariable]: path, NODE_NO_WARNINGS: '1' },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const watch = setInterval(() => {
    const isSilent = Date.now() - statSync(plan.events).mtimeMs > silenceMs;
    if (isSilent && eventsIn(plan.events).at(-1)?.kind === 'try') child.kill('SIGKILL');
  }, 1000);
  await new Promise<void>((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', () => resolve());
  });
  clearInterval(watch);
  return eventsIn(plan.events).at(-1)?.kind === 'static';
}

function eventsIn(path: string): TestEvent[] {
  if (!existsSync(path)) return [];
  const lines = readFileSync(path, 'utf8').split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as TestEvent);
}

function verdicts(
  mutants: Instrumented['mutants'],
  events: readonly TestEvent[],
  hanging: ReadonlySet<string>,
): Judgement {
  const noticed = new Set<string>();
  const covered = new Set<string>();
  const constant = new Set<string>();
  const spoilt = new Set<string>();
  for (const event of events) {
    if (event.kind === 'noticed') noticed.add(event.mutant);
    if (event.kind === 'static') for (const id of event.mutants) constant.add(id);
    if (event.kind !== 'ended') continue;
    for (const id of event.covered) covered.add(id);
    if (event.spoilt) spoilt.add(event.name);
  }
  const verdictOf = (id: string): Verdict => {
    if (noticed.has(id)) return 'noticed';
    if (hanging.has(id)) return 'hangs';
    // A value that is computed at module load time was computed without the mutant, so tests cannot detect it.
    if (constant.has(id)) return 'constant';
    return covered.has(id) ? 'survived' : 'not tested';
  };
  return { judged: mutants.map((mutant) => ({ mutant, verdict: verdictOf(mutant.id) })), spoilt: [...spoilt] };
}
