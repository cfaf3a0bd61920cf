import type { Test } from '@tikv-client/sql-test';
import { formerTitles } from './former-titles.js';

export interface TestSelection {
  /** Suite names. Undefined selects all. */
  readonly suites?: readonly string[] | undefined;
  readonly tags?: readonly string[] | undefined;
  readonly withoutTags?: readonly string[] | undefined;
  /** Substrings of IDs, titles or former titles, ignoring case. */
  readonly texts?: readonly string[] | undefined;
  /** Exact ids. */
  readonly ids?: ReadonlySet<string> | undefined;
}

/** A selection names an unknown suite, tag or test, or matches nothing. */
export class SelectionError extends Error {
  override readonly name = 'SelectionError';
}

/** Returns the selected tests in their original order. Throws SelectionError. */
export function selectTests<Named extends Pick<Test, 'id' | 'suite' | 'title' | 'tags'>>(
  all: readonly Named[],
  selection: TestSelection,
): readonly Named[] {
  const { suites, tags, withoutTags = [], texts, ids } = selection;
  const known = {
    suite: [...new Set(all.map(({ suite }) => suite))],
    tag: [...new Set(all.flatMap((test) => test.tags))],
  };
  assertKnown('suite', suites, known.suite);
  assertKnown('tag', [...(tags ?? []), ...withoutTags], known.tag);
  const matches = (test: Named, text: string): boolean =>
    [test.title, formerTitles[`${test.suite}/${test.id}`] ?? test.title].some((title) =>
      `${test.id} ${title}`.toLowerCase().includes(text.toLowerCase()),
    );
  const unknown = texts?.find((text) => !all.some((test) => matches(test, text)));
  if (unknown !== undefined)
    throw new SelectionError(`no test has "${unknown}" in its ID or title; "tikv-harness list" shows all tests`);
  const chosen = all.filter(
    (test) =>
      suites?.includes(test.suite) !== false &&
      (tags === undefined || tags.some((tag) => test.tags.includes(tag))) &&
      !withoutTags.some((tag) => test.tags.includes(tag)) &&
      texts?.some((text) => matches(test, text)) !== false &&
      ids?.has(test.id) !== false,
  );
  if (chosen.length === 0) throw new SelectionError('no test matches this combination of suites, tags and names');
  return chosen;
}

function assertKnown(what: string, names: readonly string[] = [], known: readonly string[]): void {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new SelectionError(`unknown ${what} ${unknown}; available: ${known.join(', ')}`);
}

/** Throws SelectionError when two tests have the same ID. */
export function assertUniqueIds(tests: readonly Test[]): void {
  const seen = new Set<string>();
  for (const { id } of tests) {
    if (seen.has(id)) throw new SelectionError(`two tests have the ID ${id}`);
    seen.add(id);
  }
}
