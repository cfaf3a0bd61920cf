import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { medianTables } from '../measure/median-tables.js';
import { root } from '../measure/processes.js';
import type { Build } from '../measure/settings.js';
import { printRows, say, tablesVariable } from '../measure/tables.js';
import type { TextTable } from '../measure/tables.js';
import { compareTables } from './compare-tables.js';

/** One benchmark, with the arguments that run a single round of it. */
export interface AlternatedRun {
  readonly name: string;
  readonly rounds: number;
  readonly roundArgs: readonly string[];
}

/** Alternates rounds of a benchmark between another build and this checkout, and prints their medians side by side. */
export function alternate({ label: commit, tree: otherTree }: Build, { name, rounds, roundArgs }: AlternatedRun): void {
  const other = { label: commit, tree: otherTree, rounds: [] as TextTable[][] };
  const current = { label: 'this checkout', tree: root, rounds: [] as TextTable[][] };
  for (let round = 0; round < rounds; round += 1) {
    // Alternate the order, so that a machine that warms up or slows down favours neither side.
    for (const side of round % 2 === 0 ? [other, current] : [current, other]) {
      say(`\n${name}, round ${round + 1} of ${rounds}: ${side.label}`);
      const tables = runRound(side.tree, roundArgs);
      if (tables === undefined) {
        say(`${name}: not compared, because ${side.label} cannot run it`);
        if (side === current) process.exitCode = 1;
        return;
      }
      side.rounds.push(tables);
    }
  }
  say(`\n${name}: medians of ${rounds} rounds. In parentheses: this checkout divided by ${commit}.`);
  say('Alternating rounds show only large differences. To compare CPU per call, use the per-call benchmark.');
  const compared = compareTables(medianTables(current.rounds), medianTables(other.rounds), commit);
  for (const { head, rows } of compared) printRows(head, rows);
}

/** Returns the tables that the round printed, or undefined if it failed. */
function runRound(tree: string, args: readonly string[]): TextTable[] | undefined {
  const folder = mkdtempSync(join(tmpdir(), 'bench-against-'));
  const file = join(folder, 'tables');
  try {
    writeFileSync(file, '');
    const { status } = spawnSync(process.execPath, ['--import', 'tsx', 'tools/bench/src/main.ts', ...args], {
      cwd: tree,
      stdio: 'inherit',
      env: { ...process.env, [tablesVariable]: file },
    });
    const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
    return status === 0 ? lines.map((line) => JSON.parse(line) as TextTable) : undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
