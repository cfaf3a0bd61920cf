import { readFileSync } from 'node:fs';

const list = new URL('../../../../packages/percolator/docs/tikv-rules.md', import.meta.url);
const line = /^- `([\d.]+\/[^`]+)`: (.*)$/gm;

/**
 * Returns, by name, the rules of `tikv-rules.md` that a case list must cite: the rules that `isTheirs` selects, and any
 * other rules that the list already cites.
 */
export function rulesOf(
  cases: readonly { readonly rules: readonly string[] }[],
  isTheirs: (name: string) => boolean,
): Readonly<Record<string, string>> {
  const cited = new Set(cases.flatMap(({ rules }) => rules));
  const all = Array.from(
    readFileSync(list, 'utf8').matchAll(line),
    ([, name = '', text = '']) => [name, text] as const,
  );
  return Object.fromEntries(all.filter(([name]) => isTheirs(name) || cited.has(name)));
}

/**
 * Whether the raw case list must cite a rule. Of the region checks, which apply to all keys, only the check of
 * oversized Raft entries (7.1/20) belongs to that list.
 */
export function isRawRule(name: string): boolean {
  return /^6\.[45]\//.test(name) || name === '7.1/20';
}
