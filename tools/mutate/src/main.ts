// Mutates the packages' decision logic, one mutant at a time, and reports the mutants that no test detects:
// `npm run mutate [PACKAGE [FILE…]]`.
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { instrument } from './instrument.js';
import { judge } from './judge.js';
import type { Judged } from './plan.js';

/** The files with each package's decision logic, as globs relative to the package. */
const cores: Readonly<Record<string, readonly string[]>> = {
  checkers: ['src/**/*.ts'],
  codec: ['src/**/*.ts'],
  percolator: ['src/**/*.ts'],
  'region-cache': ['src/{region,replica,verdict}/**/*.ts'],
  txnkv: ['src/**/*.ts'],
};

const [name, ...files] = process.argv.slice(2);
const packages = fileURLToPath(new URL('../../../packages', import.meta.url));
const wrong = name === undefined ? undefined : mistakeIn(name, files);
if (wrong !== undefined) {
  process.stderr.write(`${wrong}\n`);
  process.exit(2);
}
for (const core of name === undefined ? Object.keys(cores) : [name]) {
  const globs = files.length > 0 ? files : cores[core]!;
  const folder = `${packages}/${core}`;
  const { judged, spoilt } = await judge(folder, await instrument(folder, globs));
  const unnoticed = judged.filter(({ verdict }) => verdict === 'survived' || verdict === 'not tested');
  for (const one of unnoticed) process.stdout.write(`${textOf(folder, one)}\n`);
  for (const test of spoilt)
    process.stdout.write(`fails without an active mutant, possibly because of an earlier one: ${test}\n`);
  process.stdout.write(`${core}: ${summaryOf(judged)}\n`);
}

/** Returns the problem with the arguments, if any. Files can be in any package, and are relative to its folder. */
function mistakeIn(core: string, named: readonly string[]): string | undefined {
  if (!existsSync(`${packages}/${core}`)) return `there is no package ${core}`;
  if (named.length === 0 && !Object.hasOwn(cores, core))
    return `name files of ${core}, as in src/index.ts; only these packages can be mutated whole: ${Object.keys(cores).join(', ')}`;
  const missing = named.find((file) => !/[*{]/.test(file) && !existsSync(`${packages}/${core}/${file}`));
  return missing && `${core} has no file ${missing}; paths are relative to the package, as in src/index.ts`;
}

function textOf(folder: string, { mutant, verdict }: Judged): string {
  const { fileName, location, mutatorName, replacement } = mutant;
  const place = `${relative(folder, fileName)}:${location.start.line + 1}:${location.start.column + 1}`;
  return `${verdict} ${place} ${mutatorName}: ${replacement.replaceAll(/\s+/g, ' ').slice(0, 120)}`;
}

function summaryOf(judged: readonly Judged[]): string {
  const count = (wanted: Judged['verdict']): number => judged.filter(({ verdict }) => verdict === wanted).length;
  const found = count('noticed') + count('hangs');
  const tried = judged.length - count('constant');
  const share = ((100 * found) / tried).toFixed(1);
  const rest = `${count('survived')} survived, ${count('not tested')} not tested`;
  const constant = `${count('constant')} in code that runs at module load, not checked`;
  return `${found} of ${tried} detected (${share} %), ${rest}; ${constant}`;
}
