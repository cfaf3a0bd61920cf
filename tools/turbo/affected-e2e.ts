// Reads a JSON list of changed files, and prints the list of the folders of `e2e` whose tests can run their code. Turbo
// sees `e2e` as one member that depends on every package.
import { join, posix } from 'node:path';
import { json } from 'node:stream/consumers';
import { ImportGraph, packageOf } from '../mutate/src/import-graph.js';
import { readRepository } from '../tidy/src/repository.js';

const { files } = readRepository(join(import.meta.dirname, '../..'));
const code = new Map([...files].filter(([file]) => /\.[cm]?[jt]s$|\/package\.json$/.test(file)));
const graph = new ImportGraph(code);
const changed = (await json(process.stdin)) as string[];
// The examples of the manual use every package, and no import shows that.
const folders = [...new Set(['e2e/readme', ...changed.flatMap(foldersFor)])];
const outermost = folders.filter((folder) => !folders.some((other) => folder.startsWith(`${other}/`)));
process.stdout.write(JSON.stringify(outermost.toSorted()));

function foldersFor(file: string): string[] {
  if (file.startsWith('api/')) return [];
  if (file.endsWith('.md'))
    return foldersReaching([...code.keys()].filter((one) => code.get(one)?.includes(`../${file}`)));
  const owner = packageOf(file) ?? /^e2e\/[^/]+(?=\/)/.exec(file)?.[0];
  if (owner === undefined) return ['e2e'];
  if (file.endsWith('.test.ts')) return foldersReaching([file]);
  // Imports do not show who reads a fixture or a deleted file, so a change counts for its whole package or product.
  const part = file.startsWith(`${owner}/src/`) ? `${owner}/src/` : `${owner}/`;
  return foldersReaching([...code.keys()].filter((one) => one.startsWith(part)));
}

function foldersReaching(sources: readonly string[]): string[] {
  return graph
    .reaching(...sources)
    .filter((file) => /^e2e\/.*\.test\.ts$/.test(file))
    .map((file) => posix.dirname(file));
}
