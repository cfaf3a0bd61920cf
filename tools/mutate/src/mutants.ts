import type { Location, Mutant as StrykerMutant } from '@stryker-mutator/api/core';
import { Instrumenter } from '@stryker-mutator/instrumenter';

/** One small bug. */
export interface Mutant {
  /** The path from the repository's root. */
  readonly file: string;
  /** Lines and columns count from 0. */
  readonly location: Location;
  readonly mutator: string;
  readonly original: string;
  readonly replacement: string;
}

/** A mutant that is in the sources, behind the switch `id`. */
export interface PlacedMutant extends Mutant {
  readonly id: string;
}

/** The text of files, by their path from the repository's root. */
export type Sources = ReadonlyMap<string, string>;

const silent = (): void => undefined;
const never = (): boolean => false;
const instrumenter = new Instrumenter({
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
});
// String literals are checked by review, and object literals by the compiler.
const options = { plugins: null, ignorers: [], excludedMutations: ['StringLiteral', 'ObjectLiteral'] };

/** Lists the mutants of a file. */
export async function listMutants(file: string, content: string): Promise<Mutant[]> {
  // Stryker reports ignored mutants without placing them, which is the expensive part.
  const reason = 'only listed';
  const ignorers = [{ shouldIgnore: () => reason }];
  const { mutants } = await instrumenter.instrument([{ name: file, content, mutate: true }], { ...options, ignorers });
  const lines = content.split('\n');
  return mutants
    .filter(({ statusReason }) => statusReason === reason)
    .map(({ location, mutatorName, replacement }) => ({
      file,
      location,
      mutator: mutatorName,
      original: textAt(lines, location),
      replacement,
    }));
}

/** Puts the mutants into their files, each behind a switch that the plan at `planPath` controls. */
export async function placeMutants(
  mutants: readonly Mutant[],
  sources: Sources,
  planPath: string,
): Promise<{ readonly mutants: PlacedMutant[]; readonly sources: Sources }> {
  const files = Array.from(new Set(mutants.map(({ file }) => file)), (name) => ({
    name,
    content: sources.get(name)!,
    mutate: mutants.filter(({ file }) => file === name).map(({ location }) => location),
  }));
  const placed = await instrumenter.instrument(files, options);
  const keyOf = ({ fileName, location, replacement }: Pick<StrykerMutant, 'fileName' | 'location' | 'replacement'>) =>
    JSON.stringify([fileName, location, replacement]);
  const ids = new Map(placed.mutants.map((mutant) => [keyOf(mutant), mutant.id]));
  const withPrelude = (content: string): string => content.replace(/^(#!.*\n)?/, (first) => first + prelude(planPath));
  return {
    mutants: mutants.map((mutant) => ({ ...mutant, id: ids.get(keyOf({ ...mutant, fileName: mutant.file }))! })),
    sources: new Map(placed.files.map(({ name, content }) => [name, withPrelude(content)])),
  };
}

/**
 * Code that connects Stryker's switches and counters to the plan. It contains the plan's path, so it also works in a
 * program that a test starts with an empty environment.
 */
function prelude(planPath: string): string {
  return `globalThis.__stryker__ ??= (() => {
  const fs = process.getBuiltinModule('node:fs');
  const { mutant: activeMutant, events } = JSON.parse(fs.readFileSync(${JSON.stringify(planPath)}, 'utf8'));
  const reported = new Set();
  const set = (_counts, mutant) => {
    if (!reported.has(mutant)) fs.appendFileSync(events, JSON.stringify({ kind: 'hit', mutant }) + '\\n');
    reported.add(mutant);
    return true;
  };
  const counts = activeMutant === undefined ? new Proxy({}, { set }) : {};
  return { activeMutant, reported, mutantCoverage: { static: counts, perTest: {} } };
})();
`;
}

function textAt(lines: readonly string[], { start, end }: Location): string {
  const spanned = lines.slice(start.line, end.line + 1);
  return [...spanned.slice(0, -1), spanned.at(-1)!.slice(0, end.column)].join('\n').slice(start.column);
}
