// Reads the workspace with Node alone, for scripts that run before anything is installed.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest, root } from '../commands.mjs';

/** The published packages, as `{ folder, manifest }`. */
export function publishedPackages(workspace = root) {
  return readdirSync(join(workspace, 'packages'))
    .map((name) => join(workspace, 'packages', name))
    .filter((folder) => existsSync(join(folder, 'package.json')))
    .map((folder) => ({ folder, manifest: readManifest(folder) }));
}

/** The version of `name` in the catalog of `pnpm-workspace.yaml`. */
export function catalogVersion(name) {
  const [, catalog = ''] = readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8').split(/^catalog:/m);
  for (const [, key, version] of catalog.matchAll(/^ {2}['"]?([^'":\s]+)['"]?: ['"]?([^'"\s]+)/gm)) {
    if (key === name) return version;
  }
  throw new Error(`${name} is not in the catalog of pnpm-workspace.yaml`);
}

/** The specifiers that a package exports code under, such as `@tikv-client/raft/rafttest`. */
export function entryPoints({ name, exports }) {
  return Object.keys(exports)
    .filter((subpath) => !subpath.endsWith('.json'))
    .map((subpath) => name + subpath.slice(1));
}

/** The subpath under which the root package exports an entry point: its specifier without the scope. */
export function toolkitSubpath(entryPoint) {
  return entryPoint.replace(/^@[^/]+\//, '');
}
