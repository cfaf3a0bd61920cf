import type { Problem, Repository } from '../repository.js';

const rule = 'citations';

/**
 * The numbered list of TiKV's behaviours. A citation such as `§4.6` in the files that `citing` matches refers to this
 * list.
 */
const list = 'packages/percolator/docs/tikv-rules.md';
const citing = /^packages\/(percolator|embedded-tikv)\/.*\.(ts|txt)$/;

/** Checks that every section cited in the sources and tests of `percolator` and `embedded-tikv` exists. */
export function checkCitations({ files }: Repository): Problem[] {
  const text = files.get(list);
  if (text === undefined) return [];
  const sections = sectionsOf(text);
  const problems: Problem[] = [];
  for (const [file, source] of files) {
    if (!citing.test(file) || !source.includes('§')) continue;
    for (const [i, line] of source.split('\n').entries()) {
      for (const [, section = ''] of line.matchAll(/§(\d+(?:\.\d+)?)/g)) {
        if (!sections.has(section)) problems.push({ rule, file, line: i + 1, message: `no §${section} in ${list}` });
      }
    }
  }
  return problems;
}

/** Numbers of headings, and of the numbered points below them: `9`, `9.12`. */
function sectionsOf(text: string): ReadonlySet<string> {
  const sections = new Set<string>();
  let heading = '';
  for (const line of text.split('\n')) {
    const section = /^#+ (\d+(?:\.\d+)?)\.? /.exec(line)?.[1];
    const point = /^(\d+)\. /.exec(line)?.[1];
    if (section !== undefined) sections.add((heading = section));
    else if (point !== undefined) sections.add(`${heading}.${point}`);
  }
  return sections;
}
