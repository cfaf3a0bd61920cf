import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** One importable path of a published package. File paths are absolute. */
export interface EntryPoint {
  /** What users import, such as `@tikv-client/raft/rafttest`. */
  readonly specifier: string;
  /** Name of its report, such as `raft.rafttest`. */
  readonly name: string;
  readonly packageFolder: string;
  readonly declarations: string;
  readonly module: string;
}

export interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | { readonly import?: { types: string; default: string } }>>;
}

export function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
}

/** Folder names of the published packages under `packages/`. */
export function publishedPackages(root: string): string[] {
  return readdirSync(join(root, 'packages'))
    .filter((name) => existsSync(join(root, 'packages', name, 'package.json')))
    .filter((name) => readManifest(join(root, 'packages', name)).private !== true)
    .toSorted();
}

/** @throws Error if an entry point has not been built. */
export function findEntryPoints(root: string): EntryPoint[] {
  return publishedPackages(root).flatMap((folder) => {
    const packageFolder = join(root, 'packages', folder);
    const { name, exports = {} } = readManifest(packageFolder);
    return Object.entries(exports).flatMap(([subpath, target]) => {
      // Only sibling packages import `./internal`, so it carries no compatibility promise.
      if (subpath.startsWith('./internal') || typeof target === 'string' || target.import === undefined) return [];
      const declarations = join(packageFolder, target.import.types);
      if (!existsSync(declarations)) throw new Error(`${declarations} is missing: run npm run build`);
      return {
        specifier: name + subpath.slice(1),
        name: folder + subpath.slice(1).replaceAll('/', '.'),
        packageFolder,
        declarations,
        module: join(packageFolder, target.import.default),
      };
    });
  });
}
