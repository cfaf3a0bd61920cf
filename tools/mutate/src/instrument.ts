import { readdirSync, readFileSync } from 'node:fs';
import { matchesGlob, resolve } from 'node:path';
import type { Mutant } from '@stryker-mutator/api/core';
import { Instrumenter } from '@stryker-mutator/instrumenter';

export interface Instrumented {
  readonly sources: Readonly<Record<string, string>>;
  readonly mutants: readonly Mutant[];
}

const silent = (): void => undefined;
const never = (): boolean => false;
const logger = {
  isTraceEnabled: never,
  isDebugEnabled: never,
  isInfoEnabled: never,
  isWarnEnabled: never,
  isErrorEnabled: never,
  isFatalEnabled: never,
  trace: silent,
  debug: silent,
  info: silent,
  warn: silent,
  error: silent,
  fatal: silent,
};

/** Instruments the files (globs relative to `folder`) with all their mutants, each behind a switch. */
export async function instrument(folder: string, globs: readonly string[]): Promise<Instrumented> {
  const files = readdirSync(`${folder}/src`, { recursive: true, encoding: 'utf8' })
    .map((name) => `src/${name}`)
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts') && name !== 'src/index.ts')
    .filter((name) => globs.some((glob) => matchesGlob(name, glob)))
    .toSorted()
    .map((name) => resolve(folder, name))
    .map((name) => ({ name, mutate: true, content: readFileSync(name, 'utf8') }));
  if (files.length === 0) throw new Error(`no sources in ${folder} match ${globs.join(' or ')}`);
  const result = await new Instrumenter(logger).instrument(files, {
    plugins: null,
    ignorers: [],
    // String literals are checked by review, and object literals by the compiler.
    excludedMutations: ['StringLiteral', 'ObjectLiteral'],
  });
  return {
    sources: Object.fromEntries(result.files.map(({ name, content }) => [name, content])),
    mutants: result.mutants.filter(({ status }) => status !== 'Ignored'),
  };
}
