import type { Member, Repository } from './repository.js';
import { isSource } from './repository.js';
import { cyclesOf } from './cycles.js';
import { rootOf } from './rules/floors.js';
import { importsOf, parse, resolveRelative } from './source-facts.js';

/**
 * Returns a `folders.json` that matches a package's current imports, or the import cycles between its folders that make
 * one impossible.
 */
export function suggestFloors(repository: Repository, member: Member): string {
  const root = rootOf(repository, member);
  const paths = [...repository.files.keys()].filter(
    (path) =>
      path.startsWith(root) && isSource(path) && !/(\.test|\.config)\.tsx?$/.test(path) && path !== `${root}index.ts`,
  );
  const entryOf = (path: string): string => path.slice(root.length).split('/')[0] ?? '';
  const graph = new Map<string, Set<string>>(paths.map((path) => [entryOf(path), new Set()]));
  for (const path of paths) {
    for (const { specifier } of importsOf(parse(path, repository.files.get(path) ?? ''))) {
      const target = specifier.startsWith('.')
        ? resolveRelative(path, specifier, (one) => repository.files.has(one))
        : undefined;
      if (target?.startsWith(root) === true && entryOf(target) !== entryOf(path))
        graph.get(entryOf(path))?.add(entryOf(target));
    }
  }
  const loops = cyclesOf(new Map([...graph].map(([entry, targets]) => [entry, [...targets]])));
  if (loops.length > 0) return loops.map((loop) => `loop: ${[...loop, loop[0]].join(' → ')}`).join('\n');
  const rows: (string | string[])[] = [];
  for (const left = new Map(graph); left.size > 0;) {
    const free = [...left.keys()].filter((entry) => ![...left.values()].some((targets) => targets.has(entry))).sort();
    for (const entry of free) left.delete(entry);
    // Files directly in `src` are on the top level by default, so they need no entry there.
    const listed = free.filter((entry) => rows.length > 0 || !entry.endsWith('.ts'));
    if (listed.length > 0) rows.push(listed.length === 1 ? (listed[0] ?? '') : listed);
  }
  return JSON.stringify(rows);
}
