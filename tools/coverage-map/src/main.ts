// coverage-map [--results FILE]… [--adopt] [--totals]: checks tools/coverage-map/maps against a run of our tests and prints the counts.
// By default it reads the latest results of `npm test` and `npm run soak`.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { adopt, counts, problems, readResults, statuses } from './coverage-map.js';
import type { Row } from './coverage-map.js';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');
const { values } = parseArgs({
  options: {
    results: {
      type: 'string',
      multiple: true,
      default: [join(root, 'reports/tests.json'), join(root, 'reports/soak.json')],
    },
    adopt: { type: 'boolean', default: false },
    totals: { type: 'boolean', default: false },
  },
});

const results = readResults(
  values.results.map((file): unknown => JSON.parse(readFileSync(file, 'utf8'))),
  root,
);
const folder = join(root, 'tools/coverage-map/maps');
for (const name of readdirSync(folder)
  .filter((each) => each.endsWith('.json'))
  .toSorted()) {
  const file = join(folder, name);
  let rows = JSON.parse(readFileSync(file, 'utf8')) as Row[];
  if (values.adopt) {
    rows = adopt(rows, results);
    writeFileSync(file, `[\n${rows.map((row) => `  ${JSON.stringify(row)}`).join(',\n')}\n]\n`);
  }
  const title = `${name.replace(/\.json$/, '')}: ${rows.length} cases`;
  if (values.totals) console.log(`  ${title}`);
  else printTable(title, rows);
  for (const problem of problems(rows, results)) {
    console.error(`coverage map: ${problem}`);
    process.exitCode = 1;
  }
}

function printTable(title: string, rows: readonly Row[]): void {
  console.log(`\n${title}`);
  console.log(''.padEnd(32) + statuses.map((status) => status.padStart(15)).join(''));
  for (const { folder: of, by } of counts(rows)) {
    console.log(of.padEnd(32) + statuses.map((status) => String(by[status]).padStart(15)).join(''));
  }
}
