// Runs publint and "Are the types wrong?" on the tarballs in a folder. One process does them all, because starting the
// tools takes longer than checking a package.
import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { problemAffectsResolutionKind } from '@arethetypeswrong/core/problems';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';

// Subpath exports do not resolve under `node10`, which ignores the `exports` field.
const resolutions = ['node16-cjs', 'node16-esm', 'bundler'];
const [folder] = process.argv.slice(2);

for (const file of readdirSync(folder).filter((name) => name.endsWith('.tgz'))) {
  const bytes = new Uint8Array(readFileSync(join(folder, file)));
  const contents = createPackageFromTarballData(bytes);
  const problems = [await manifestProblems(bytes), await typeProblems(contents), mapProblems(contents)];
  for (const problem of problems.flat()) {
    process.stderr.write(`${file}: ${problem}\n`);
    process.exitCode = 1;
  }
}

async function manifestProblems(bytes) {
  const { messages, pkg } = await publint({ pack: { tarball: bytes.buffer }, strict: true });
  return messages.filter(({ type }) => type === 'error').map((message) => formatMessage(message, pkg));
}

/** In a package that ships its sources, the map of each declaration file must lead to one of them. */
function mapProblems(contents) {
  const files = contents.listFiles();
  if (!files.some((file) => file.endsWith('/src/index.ts'))) return [];
  const hasSource = (file) => {
    const map = contents.tryReadFile(`${file}.map`);
    return map !== undefined && contents.fileExists(posix.join(file, '..', JSON.parse(map).sources[0]));
  };
  return files.filter((file) => /\.d\.c?ts$/.test(file) && !hasSource(file)).map((file) => `${file} maps to no source`);
}

async function typeProblems(contents) {
  const analysis = await checkPackage(contents);
  if (!analysis.types) return ['the package has no types'];
  return analysis.problems
    .filter((problem) => resolutions.some((kind) => problemAffectsResolutionKind(problem, kind, analysis)))
    .map((problem) => JSON.stringify(problem));
}
