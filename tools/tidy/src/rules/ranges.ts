import { isTest, memberOf } from '../repository.js';
import type { Member, Problem, Repository } from '../repository.js';
import { importsOf } from '../source-facts.js';
import type { Source } from '../source-facts.js';

const rule = 'ranges';

/** Checks the version ranges with which published packages depend on each other. */
export function checkRanges(repository: Repository, sources: readonly Source[]): Problem[] {
  const names = new Set(repository.members.map(({ manifest }) => manifest.name));
  const published = repository.members.filter(({ packageName }) => packageName !== undefined);
  return published.flatMap((member) => {
    const { dependencies = {}, peerDependencies = {} } = member.manifest;
    const pinned = internalsImportedBy(member, repository, sources);
    const messages: string[] = [];
    for (const [name, range] of Object.entries(dependencies).filter(([name]) => names.has(name))) {
      const [expected, verb] = pinned.has(name) ? ['workspace:*', 'import'] : ['workspace:^', 'do not import'];
      if (range !== expected) messages.push(`${name} must be ${expected}, because the sources ${verb} its /internal`);
    }
    for (const [name, range] of Object.entries(peerDependencies).filter(([name]) => names.has(name))) {
      // Changesets gives a package a major version when its peer leaves the range.
      if (!range.startsWith('workspace:>=')) messages.push(`the peer ${name} must be workspace:>=VERSION`);
      if (pinned.has(name)) messages.push(`the peer ${name} cannot be pinned, so do not import its /internal`);
    }
    return messages.map((message) => ({ rule, file: `${member.folder}/package.json`, message }));
  });
}

/** The names of the packages whose `/internal` entries the member imports outside its tests. */
function internalsImportedBy(member: Member, repository: Repository, sources: readonly Source[]): Set<string> {
  const imports = sources
    .filter(({ path }) => memberOf(repository, path) === member && !isTest(path))
    .flatMap((source) => importsOf(source));
  return new Set(imports.flatMap(({ specifier }) => /^(.+?)\/internal(?:\/|$)/.exec(specifier)?.[1] ?? []));
}
