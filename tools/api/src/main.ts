// Checks the reports in `api/` against the built packages. With `--write`, updates them.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { flagRows } from './flag-rows.js';
import { formatList } from './name-list.js';
import { packageReports } from './package-reports.js';
import { reconcile } from './reconcile.js';
import { routeRows } from './route-rows.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { write } = parseArgs({ options: { write: { type: 'boolean', default: false } } }).values;
const reports = [
  { file: 'flags.txt', text: formatList('Commands, flags and their enumerated values', await flagRows()) },
  { file: 'routes.txt', text: formatList('HTTP routes', await routeRows()) },
  ...(await packageReports(root)),
];
const problems = reconcile(join(root, 'api'), reports, { write });
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;
else console.log(`${reports.length} API reports are up to date`);
