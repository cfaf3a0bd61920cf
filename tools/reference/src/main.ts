// Checks that every public export has a docstring, and that the generated blocks of docs/reference are current.
// With `--write`, regenerates those blocks.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { helpBlock } from './command-help.js';
import { deprecationTable } from './deprecations.js';
import { Docstrings } from './docstrings.js';
import { regenerate } from './generated-blocks.js';
import { optionTable } from './option-table.js';
import { documentedEntries, publicEntries, publishedCommands } from './published.js';
import { SharedFlags } from './shared-flags.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { write } = parseArgs({ options: { write: { type: 'boolean', default: false } } }).values;
const docstrings = new Docstrings(publicEntries(root));
const commands = publishedCommands(root);
const shared = new SharedFlags();

/** `options ENTRY TYPE [without NAME…]`, `help COMMAND [SUBCOMMAND…]` or `deprecated`. */
function generate([kind, subject = '', ...rest]: readonly string[]): string {
  if (kind === 'deprecated') return deprecationTable(docstrings.deprecations());
  if (kind === 'options') return optionTable(docstrings.options(subject, rest[0] ?? ''), rest.slice(2));
  const program = kind === 'help' ? commands.get(subject) : undefined;
  if (program === undefined) throw new Error(`cannot generate "${kind} ${subject}"`);
  return shared.shorten([subject, ...rest].join(' '), helpBlock(program, rest));
}

const documented = documentedEntries(root).map(({ specifier }) => specifier);
const problems = docstrings
  .undocumented(documented)
  .map((place) => `${relative(root, place)} is public and has no docstring`);
for (const name of readdirSync(join(root, 'docs/reference')).sort()) {
  const path = `docs/reference/${name}`;
  const page = readFileSync(join(root, path), 'utf8');
  try {
    const current = regenerate(page, generate);
    if (current === page) continue;
    if (write) writeFileSync(join(root, path), current);
    else problems.push(`${path} is out of date: run npm run api`);
  } catch (error) {
    problems.push(`${path}: ${error instanceof Error ? error.message : String(error)}`);
  }
}
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;
else console.log('The reference pages are up to date');
