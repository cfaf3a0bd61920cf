// `npm run removals`: for 30 sampled rows of the coverage map, checks that their tests fail when the behaviour is
// removed from the sources, and pass when it is present.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readResults } from '../coverage-map.js';
import type { Results, Row } from '../coverage-map.js';
import { caseOf, draw } from './draw.js';
import { planVariable, switchName } from './plan.js';
import type { Plan } from './plan.js';
import { removals } from './removals.js';

const seed = 13;
const count = 30;

const root = fileURLToPath(new URL('../../../..', import.meta.url)).replace(/\/$/, '');
const rows = draw(
  JSON.parse(readFileSync(join(root, 'tools/coverage-map/maps/client-go.json'), 'utf8')) as Row[],
  seed,
  count,
);
const drawn = rows.map((row) => ({ row, removal: removals.findIndex(({ of }) => of === caseOf(row)) }));
const missing = drawn.filter(({ removal }) => removal < 0).map(({ row }) => caseOf(row));
if (missing.length > 0) throw new Error(`removals.ts does not specify what to remove for ${missing.join(', ')}`);

const sources = withSwitches();
const kept = await run(() => -1);
const removed = await run((removal) => removal);
let unnoticed = 0;
for (const { row, removal } of drawn) {
  const ids = row.ids ?? [];
  const fine = ids.every((id) => kept.get(id) === true);
  const noticed = ids.some((id) => removed.get(id) === false);
  if (!fine || !noticed) unnoticed += 1;
  const verdict = !fine ? 'fails anyway' : noticed ? 'noticed' : 'NOT NOTICED';
  process.stdout.write(`${verdict.padEnd(12)} ${caseOf(row)}: ${removals[removal]?.what}\n`);
}
process.stdout.write(
  `${count - unnoticed} of ${count} rows sampled with seed ${seed} have tests that detect the removal\n`,
);
process.exitCode = unnoticed === 0 ? 0 : 1;

/** Returns the sources with each behaviour behind a runtime switch. */
function withSwitches(): Record<string, string> {
  const changed: Record<string, string> = {};
  for (const [index, { source, from, to }] of removals.entries()) {
    const path = join(root, source);
    const code = changed[path] ?? readFileSync(path, 'utf8');
    const parts = code.split(from);
    if (parts.length !== 2)
      throw new Error(
        `${source} must contain this text from removals.ts once, but has it ${parts.length - 1} times: ${from}`,
      );
    changed[path] = parts.join(`(globalThis.${switchName} === ${index} ? (${to}) : (${from}))`);
  }
  return changed;
}

async function run(turned: (removal: number) => number): Promise<Results> {
  const work = mkdtempSync(join(tmpdir(), 'removals-'));
  try {
    const ids = drawn.flatMap(({ row, removal }) => (row.ids ?? []).map((id) => [id, turned(removal)] as const));
    const plan: Plan = { root, sources, tests: Object.fromEntries(ids) };
    writeFileSync(join(work, 'plan.json'), JSON.stringify(plan));
    const vitest = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')));
    const config = fileURLToPath(new URL('vitest.config.ts', import.meta.url));
    const report = join(work, 'report.json');
    const flags = ['run', '--config', config, '--reporter=json', `--outputFile=${report}`];
    const child = spawn(process.execPath, [vitest, ...flags], {
      env: { ...process.env, [planVariable]: join(work, 'plan.json'), NODE_NO_WARNINGS: '1' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    await once(child, 'exit');
    return readResults([JSON.parse(readFileSync(report, 'utf8'))], root);
  } finally {
    rmSync(work, { recursive: true });
  }
}
