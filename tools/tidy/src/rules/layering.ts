import { builtinModules } from 'node:module';
import { layers } from '../layers.js';
import { isTest, memberOf } from '../repository.js';
import type { Manifest, Member, Problem, Repository } from '../repository.js';
import { importsOf, normalise } from '../source-facts.js';
import type { Source } from '../source-facts.js';

const rule = 'layering';
const builtins = new Set(builtinModules);

/** Packages that every test may import, because the root manifest declares them. */
const testTools = new Set(['vitest']);

/**
 * Checks manifests and imports against the layering table:
 *
 * - A package uses only the packages that the table allows.
 * - Every import is declared in a section of the manifest that the importing file may use.
 * - Every declared workspace package is used.
 * - No relative import reaches into another package.
 */
export function checkLayering(repository: Repository, sources: readonly Source[]): Problem[] {
  const problems: Problem[] = [];
  const names = new Map(repository.members.map((member) => [member.manifest.name, member]));
  for (const member of repository.members) {
    problems.push(...checkManifest(member, names));
    // Skip build and test configuration files, whose imports come from the root manifest.
    const own = sources.filter(({ path }) => memberOf(repository, path) === member && !path.endsWith('.config.ts'));
    problems.push(...checkImports(member, own, names));
  }
  return problems;
}

function checkManifest(member: Member, names: ReadonlyMap<string, Member>): Problem[] {
  const problems: Problem[] = [];
  const file = `${member.folder}/package.json`;
  const { packageName, manifest } = member;
  const table = packageName === undefined ? undefined : layers[packageName];
  if (packageName !== undefined && table === undefined) {
    problems.push({ rule, file, message: `the package ${packageName} has no row in the layering table` });
  }
  for (const [name, where] of declarations(manifest)) {
    const target = names.get(name);
    if (target === undefined) continue;
    const use = where === 'devDependencies' ? 'test' : isOptionalPeer(manifest, name, where) ? 'load' : 'source';
    const problem = forbidden(member, target, use);
    if (problem !== undefined) problems.push({ rule, file, message: `${where}: ${problem}` });
  }
  return problems;
}

/** How a package uses another: in its sources, in tests only, or on demand with `await import(…)`. */
type Use = 'source' | 'test' | 'load';

/** Why one package may not use another; undefined when it may. */
function forbidden(member: Member, target: Member, use: Use): string | undefined {
  if (target.packageName === undefined) return `nothing imports ${target.folder}`;
  if (member.packageName === undefined) return undefined;
  const table = layers[member.packageName];
  if (table === undefined || table.mayImport.includes(target.packageName)) return undefined;
  if (table.mayLoad?.includes(target.packageName) && use !== 'test') {
    const how = `${target.packageName} is an optional peer of ${member.packageName}, loaded by \`await import\``;
    return use === 'load' ? undefined : how;
  }
  if (table.testsMayImport?.includes(target.packageName)) {
    return use === 'test' ? undefined : `${target.packageName} is for the tests of ${member.packageName} only`;
  }
  const across = [table.layer, layers[target.packageName]?.layer];
  if (across.includes('client') && across.includes('server')) {
    return `client and server packages never import each other (${member.packageName} → ${target.packageName})`;
  }
  return `${member.packageName} may not import ${target.packageName}`;
}

function checkImports(member: Member, sources: readonly Source[], names: ReadonlyMap<string, Member>): Problem[] {
  const problems: Problem[] = [];
  const used = new Set<string>();
  for (const source of sources) {
    for (const { specifier, line, lazy } of importsOf(source)) {
      const report = (message: string) => problems.push({ rule, file: source.path, line, message });
      if (specifier.startsWith('.')) {
        if (leaves(member, source.path, specifier)) report(`"${specifier}" reaches out of ${member.folder}`);
        continue;
      }
      const name = packageOf(specifier);
      if (specifier.startsWith('node:') || builtins.has(name)) continue;
      if (name === member.manifest.name) {
        report(`"${specifier}" is the package itself: import the file`);
        continue;
      }
      used.add(name);
      const test = isTest(source.path);
      const target = names.get(name);
      const use = test ? 'test' : lazy ? 'load' : 'source';
      const problem = target === undefined ? undefined : forbidden(member, target, use);
      if (problem !== undefined) report(problem);
      else if (target !== undefined && !exported(target, specifier))
        report(`"${specifier}" is not exported by ${name}`);
      else if (!isDeclared(member, name, test)) {
        report(
          `${name} is not declared in ${member.folder}/package.json${test ? '' : ' (devDependencies are for tests)'}`,
        );
      }
    }
  }
  for (const [name, where] of declarations(member.manifest)) {
    if (!names.has(name) || used.has(name) || member.packageName === undefined) continue;
    // An optional peer dependency may be loaded by a name from a setting, and so have no import.
    if (isOptionalPeer(member.manifest, name, where)) continue;
    problems.push({ rule, file: `${member.folder}/package.json`, message: `${where}: ${name} is not used` });
  }
  return problems;
}

function leaves(member: Member, path: string, specifier: string): boolean {
  if (member.packageName === undefined) return false;
  const target = normalise(`${path.slice(0, path.lastIndexOf('/') + 1)}${specifier}`);
  if (isTest(path) && target === 'tools/vitest/need-program.js') return false;
  // Tests may share the helpers in the `test` folder of a package that their own package may import.
  const lender = /^packages\/([^/]+)\/test\//.exec(target)?.[1];
  if (isTest(path) && lender !== undefined && layers[member.packageName]?.mayImport.includes(lender)) return false;
  return !target.startsWith(`${member.folder}/`);
}

function isDeclared(member: Member, name: string, test: boolean): boolean {
  const { dependencies, peerDependencies, optionalDependencies, devDependencies } = member.manifest;
  const inSources = [dependencies, peerDependencies, optionalDependencies];
  const places = test || member.packageName === undefined ? [...inSources, devDependencies] : inSources;
  if (places.some((place) => place !== undefined && Object.hasOwn(place, name))) return true;
  return (test || member.packageName === undefined) && testTools.has(name);
}

function declarations(manifest: Manifest): [string, string][] {
  return (['dependencies', 'devDependencies', 'peerDependencies', 'optionalDependencies'] as const).flatMap((where) =>
    Object.keys(manifest[where] ?? {}).map((name): [string, string] => [name, where]),
  );
}

function isOptionalPeer({ peerDependenciesMeta }: Manifest, name: string, where: string): boolean {
  return where === 'peerDependencies' && peerDependenciesMeta?.[name]?.optional === true;
}

function packageOf(specifier: string): string {
  const [first = '', second = ''] = specifier.split('/');
  return first.startsWith('@') ? `${first}/${second}` : first;
}

function exported(target: Member, specifier: string): boolean {
  const subpath = `.${specifier.slice(target.manifest.name.length)}`;
  return target.manifest.exports === undefined || Object.hasOwn(target.manifest.exports, subpath);
}
