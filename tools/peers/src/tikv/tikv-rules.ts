import { readFileSync } from 'node:fs';

const list = new URL('../../../../packages/percolator/docs/tikv-rules.md', import.meta.url);
const line = /^- `([\d.]+\/[^`]+)`: (.*)$/gm;

/**
 * Returns, by name, the TiKV rules that a case list must cite: those that `isTheirs` selects, and any others that it
 * already cites.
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

/** Whether a rule is about raw keys. Region checks apply to all keys, except for the check of oversized entries. */
export function isRawRule(name: string): boolean {
  return /^6\.[45]\//.test(name) || name === '7.1/20';
}
