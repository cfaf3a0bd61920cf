import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Mutant } from './mutants.js';

/** The lines from `first` to `last`, inclusive. They count from 1. */
export type LineRange = readonly [first: number, last: number];

export const everyLine: LineRange = [1, Infinity];

/** Whether a file is handwritten code of a package. */
export function isMutable(file: string): boolean {
  return /^packages\/[^/]+\/src\/.*\.ts$/.test(file) && !/\.(test|d)\.ts$|\/gen\//.test(file);
}

/** Whether a file tests the packages, in either tier. */
export function isTestFile(file: string): boolean {
  return /^(packages\/[^/]+\/(src|test)|e2e)\/.*\.test\.ts$/.test(file);
}

/** Returns the lines that a filter selects in a file. A filter is a file, a folder or a glob, with an optional `:LINE` or `:FIRST-LAST`. */
export function linesSelectedBy(filter: string, file: string): LineRange[] {
  const [, path = '', first, last = first] = /^(?:\.\/)?(.*?)\/?(?::(\d+)(?:-(\d+))?)?$/.exec(filter) ?? [];
  const isGlob = /[*?{[]/.test(path);
  const matches = isGlob ? posix.matchesGlob(file, `${path}{,/**}`) : `${file}/`.startsWith(`${path}/`);
  if (!matches) return [];
  return [first === undefined ? everyLine : [Number(first), Number(last)]];
}

/** Returns the added and changed lines of each file, from the output of `git diff --unified=0 --no-prefix`. */
export function changedLines(diff: string): Map<string, LineRange[]> {
  const changes = new Map<string, LineRange[]>();
  for (const section of diff.split(/^diff --git /m)) {
    const file = /^\+\+\+ ([^\t\n]+)/m.exec(section)?.[1];
    const ranges = Array.from(section.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm))
      .map(([, first, count = '1']): LineRange => [Number(first), Number(first) + Number(count) - 1])
      .filter(([first, last]) => last >= first);
    if (file !== undefined && ranges.length > 0) changes.set(file, ranges);
  }
  return changes;
}

/** Whether a mutant is on one of the lines. An emptied block is on its first line only, so an edit does not select every block around it. */
export function isOnLines({ location: { start, end }, mutator }: Mutant, ranges: readonly LineRange[]): boolean {
  const endLine = mutator === 'BlockStatement' ? start.line : end.line;
  return ranges.some(([first, last]) => start.line + 1 <= last && endLine + 1 >= first);
}

/**
 * Picks `size` mutants at random, and keeps their order. A mutant's rank depends on its text and not on its line, so a seed
 * picks mostly the same mutants after an edit.
 */
export function sample(mutants: readonly Mutant[], seed: number, size: number): Mutant[] {
  const occurrences = new Map<string, number>();
  const ranked = mutants.map((mutant) => {
    const text = JSON.stringify([seed, mutant.file, mutant.original, mutant.replacement]);
    occurrences.set(text, (occurrences.get(text) ?? 0) + 1);
    const hash = createHash('sha256').update(`${text} ${occurrences.get(text)}`);
    return { mutant, rank: hash.digest().readUIntBE(0, 6) };
  });
  const picked = new Set(ranked.toSorted((a, b) => a.rank - b.rank).slice(0, size));
  return ranked.filter((entry) => picked.has(entry)).map(({ mutant }) => mutant);
}
