import { memberOf } from '../repository.js';
import type { Member, Problem, Repository } from '../repository.js';
import { importsOf, resolveRelative } from '../source-facts.js';
import type { Source } from '../source-facts.js';

const rule = 'floors';

/**
 * The folders and files of one package in levels ("floors"), from the top down. Entries on one level may not import
 * each other.
 */
type Floors = readonly (readonly string[])[];

/** A file's level, given by the longest entry of `folders.json` that contains the file. */
interface Place {
  readonly entry: string;
  /** 0 is the top. */
  readonly floor: number;
}

/**
 * Checks that imports inside a package point only to lower levels.
 *
 * A package declares its levels in `folders.json`, next to its manifest: a list of the folders of `src`, from the top
 * down. A nested list holds folders on the same level, which may not import each other. Files directly in `src` are on
 * top, unless they are listed too. Tests may import anything.
 */
export function checkFloors(repository: Repository, sources: readonly Source[]): Problem[] {
  return repository.members.flatMap((member) => {
    const file = `${member.folder}/folders.json`;
    const text = repository.files.get(file);
    if (text === undefined) return [];
    const floors = parseFloors(text);
    if (floors === undefined) return [{ rule, file, message: 'it must be a list of names and of lists of names' }];
    const own = sources.filter(({ path }) => memberOf(repository, path) === member && isOrdered(member, path));
    return [...checkEntries(repository, member, file, floors), ...checkArrows(repository, member, floors, own)];
  });
}

function parseFloors(text: string): Floors | undefined {
  const value: unknown = JSON.parse(text);
  if (!Array.isArray(value)) return undefined;
  const rows = value.map((row: unknown) => (Array.isArray(row) ? (row as unknown[]) : [row]));
  return rows.every((row) => row.every((name) => typeof name === 'string')) ? (rows as string[][]) : undefined;
}

/**
 * The folder that the entries of `folders.json` are relative to: `src`, or the workspace member's folder if it has no
 * `src`.
 */
export function rootOf(repository: Pick<Repository, 'files'>, { folder }: Member): string {
  for (const path of repository.files.keys()) if (path.startsWith(`${folder}/src/`)) return `${folder}/src/`;
  return `${folder}/`;
}

/** Whether the rule applies to a file. Tests, configuration files and `src/index.ts` may import from any level. */
function isOrdered({ folder }: Member, path: string): boolean {
  return !/(\.test|\.config)\.tsx?$/.test(path) && path !== `${folder}/src/index.ts`;
}

function checkEntries(repository: Repository, member: Member, file: string, floors: Floors): Problem[] {
  const root = rootOf(repository, member);
  const inside = [...repository.files.keys()].filter((path) => path.startsWith(root));
  const names = floors.flat();
  const gone = names.filter((name) => !inside.some((path) => holds(name, path.slice(root.length))));
  const twice = names.filter((name, at) => names.indexOf(name) !== at);
  const missing = new Set(
    inside
      .filter((path) => /\.tsx?$/.test(path) && isOrdered(member, path))
      .map((path) => path.slice(root.length))
      .filter((path) => path.includes('/') && !names.some((name) => holds(name, path)))
      .map((path) => path.slice(0, path.indexOf('/'))),
  );
  return [
    ...gone.map((name) => ({ rule, file, message: `there is no ${root}${name}` })),
    ...twice.map((name) => ({ rule, file, message: `${name} is listed twice` })),
    ...[...missing].map((name) => ({ rule, file, message: `${root}${name} is not listed` })),
  ];
}

function checkArrows(
  repository: Repository,
  member: Member,
  floors: Floors,
  sources: readonly Source[],
): readonly Problem[] {
  const root = rootOf(repository, member);
  const problems: Problem[] = [];
  for (const source of sources) {
    const from = placeOf(floors, source.path.slice(root.length));
    for (const { specifier, line } of importsOf(source)) {
      if (!specifier.startsWith('.')) continue;
      const target = resolveRelative(source.path, specifier, (path) => repository.files.has(path));
      if (target === undefined || !target.startsWith(root)) continue;
      const to = placeOf(floors, target.slice(root.length));
      if (to.entry === from.entry || to.floor > from.floor) continue;
      const how = to.floor === from.floor ? 'is on the same level' : 'is above it';
      const message = `${from.entry} may not import ${to.entry}, which ${how} in ${member.folder}/folders.json`;
      problems.push({ rule, file: source.path, line, message });
    }
  }
  return problems;
}

function placeOf(floors: Floors, path: string): Place {
  let found: Place = { entry: '.', floor: -1 };
  for (const [floor, names] of floors.entries()) {
    for (const entry of names)
      if (holds(entry, path) && (found.entry === '.' || entry.length > found.entry.length)) found = { entry, floor };
  }
  return found;
}

function holds(entry: string, path: string): boolean {
  return path === entry || path.startsWith(`${entry}/`);
}
