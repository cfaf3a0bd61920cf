import type { Test } from '@tikv-client/sql-test';

export interface TestSelection {
  /** Names of suites. Undefined: all. */
  readonly suites?: readonly string[] | undefined;
  readonly tags?: readonly string[] | undefined;
  readonly withoutTags?: readonly string[] | undefined;
  /** Parts of ids or titles, whatever their case. */
  readonly texts?: readonly string[] | undefined;
  /** Exact ids. */
  readonly ids?: ReadonlySet<string> | undefined;
}

/** A selection names something that there is not. */
export class SelectionError extends Error {
  override readonly name = 'SelectionError';
}

/** The tests that are meant, in their order. Throws SelectionError for a name that fits none, and when nothing is left. */
export function selectTests<Named extends Pick<Test, 'id' | 'suite' | 'title' | 'tags'>>(
  all: readonly Named[],
  selection: TestSelection,
): readonly Named[] {
  const { suites, tags, withoutTags = [], texts, ids } = selection;
  const known = {
    suite: [...new Set(all.map(({ suite }) => suite))],
    tag: [...new Set(all.flatMap((test) => test.tags))],
  };
  demandKnown('suite', suites, known.suite);
  demandKnown('tag', [...(tags ?? []), ...withoutTags], known.tag);
  const isCalled = (test: Named, text: string): boolean =>
    `${test.id} ${test.title}`.toLowerCase().includes(text.toLowerCase());
  const stranger = texts?.find((text) => !all.some((test) => isCalled(test, text)));
  if (stranger !== undefined)
    throw new SelectionError(`no test has "${stranger}" in its id or title; tikv-harness list shows all`);
  const chosen = all.filter(
    (test) =>
      suites?.includes(test.suite) !== false &&
      (tags === undefined || tags.some((tag) => test.tags.includes(tag))) &&
      !withoutTags.some((tag) => test.tags.includes(tag)) &&
      texts?.some((text) => isCalled(test, text)) !== false &&
      ids?.has(test.id) !== false,
  );
  if (chosen.length === 0) throw new SelectionError('no test is left: suites, tags and names shut each other out');
  return chosen;
}

function demandKnown(what: string, names: readonly string[] = [], known: readonly string[]): void {
  const stranger = names.find((name) => !known.includes(name));
  if (stranger !== undefined) throw new SelectionError(`there is no ${what} ${stranger}; known: ${known.join(', ')}`);
}

/** Throws SelectionError when two tests have one id. */
export function demandUnique(tests: readonly Test[]): void {
  const seen = new Set<string>();
  for (const { id } of tests) {
    if (seen.has(id)) throw new SelectionError(`two tests have the id ${id}`);
    seen.add(id);
  }
}
