import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** An importable path of a published package. */
export interface SourceEntry {
  /** What users import, such as `@tikv-client/raft/rafttest`. */
  readonly specifier: string;
  /** Absolute path of its source file. */
  readonly source: string;
}

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | { readonly source?: string }>>;
}

/** These packages export code that is generated from `.proto` files. Those files are their documentation. */
const protobufPackages = new Set(['@tikv-client/kvproto', '@tikv-client/etcd-proto']);

/** The entry points that the API reference covers. */
export function documentedEntries(root: string): SourceEntry[] {
  return publicEntries(root).filter(({ specifier }) => !protobufPackages.has(specifier.split('/', 2).join('/')));
}

/** The entry points for programs. `/internal` entries serve sibling packages and are left out. */
export function publicEntries(root: string): SourceEntry[] {
  return manifests(root).flatMap(([folder, { name, exports = {} }]) =>
    Object.entries(exports).flatMap(([subpath, target]) =>
      typeof target === 'string' || target.source === undefined || subpath.startsWith('./internal')
        ? []
        : [{ specifier: name + subpath.slice(1), source: join(folder, target.source) }],
    ),
  );
}

/** The built file of each published command, by the command's name. */
export function publishedCommands(root: string): Map<string, string> {
  return new Map(
    manifests(root).flatMap(([folder, { bin = {} }]) =>
      Object.entries(bin).map(([name, file]): [string, string] => [name, join(folder, file)]),
    ),
  );
}

function manifests(root: string): [folder: string, manifest: Manifest][] {
  return readdirSync(join(root, 'packages'))
    .toSorted()
    .map((name) => join(root, 'packages', name))
    .filter((folder) => existsSync(join(folder, 'package.json')))
    .map((folder): [string, Manifest] => [
      folder,
      JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest,
    ])
    .filter(([, manifest]) => manifest.private !== true);
}
