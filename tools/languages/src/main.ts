// Runs ruff, mypy and `go vet` on the Python and Go files that `exempt.txt` does not list.
// That list is the files of release 0.2, and never grows.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { checkLanguages } from './check-languages.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const exempt = new Set(readFileSync(new URL('../exempt.txt', import.meta.url), 'utf8').split(/\r?\n/));
const { checked, findings, skipped } = checkLanguages(root, exempt);
for (const finding of [...findings, ...skipped]) console.error(finding);
console.log(`${checked} Python and Go files checked, ${findings.length} findings`);
const isRequired = process.env['LANGUAGE_TOOLS_REQUIRED'] === '1';
if (findings.length > 0 || (isRequired && skipped.length > 0)) process.exitCode = 1;
