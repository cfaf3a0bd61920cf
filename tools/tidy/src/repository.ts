import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceFiles } from './source-files.js';

/** One finding. `line` counts from 1. */
export interface Problem {
  readonly rule: string;
  readonly file: string;
  readonly line?: number | undefined;
  readonly message: string;
}

export interface Manifest {
  readonly name: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, unknown>>;
}

/** A workspace member. */
export interface Member {
  /** Its folder, as `packages/codec`. */
  readonly folder: string;
  /** Its folder name under `packages/`. Undefined for the other members: the tools, `e2e` and `examples`. */
  readonly packageName: string | undefined;
  readonly manifest: Manifest;
}

/** The repository as data, so that tests can construct a fake repository. */
export interface Repository {
  readonly members: readonly Member[];
  /** Text files by path from the root, with `/`. Images are listed with no text, so that links to them resolve. */
  readonly files: ReadonlyMap<string, string>;
}

/** Reads the files that are, or would be, under version control. */
export function readRepository(root: string): Repository {
  const files = new Map<string, string>();
  for (const path of sourceFiles(root)) {
    const bytes = readFileSync(join(root, path));
    if (isImage(path)) files.set(path, '');
    else if (!bytes.includes(0)) files.set(path, bytes.toString('utf8'));
  }
  return repositoryOf(files);
}

/** Builds a `Repository` from its files, finding the workspace members by their `package.json`. */
export function repositoryOf(files: ReadonlyMap<string, string>): Repository {
  const members: Member[] = [];
  for (const [path, text] of files) {
    const folder = /^((?:packages|tools)\/[^/]+|e2e|examples)\/package\.json$/.exec(path)?.[1];
    if (folder === undefined) continue;
    const packageName = folder.startsWith('packages/') ? folder.slice('packages/'.length) : undefined;
    members.push({ folder, packageName, manifest: JSON.parse(text) as Manifest });
  }
  return { members, files };
}

/** The member that a file belongs to. */
export function memberOf(repository: Repository, path: string): Member | undefined {
  return repository.members.find((member) => path.startsWith(`${member.folder}/`));
}

/**
 * Whether a file is an image, which has no text to check.
 * @public The documentation site imports it, and knip does not read that folder.
 */
export function isImage(path: string): boolean {
  return path.endsWith('.png');
}

export function isSource(path: string): boolean {
  return /\.[cm]?tsx?$/.test(path) && !path.endsWith('.d.ts');
}

/** Whether the code generator wrote the file. */
export function isGenerated(path: string): boolean {
  return /^packages\/[^/]+\/src\/gen\//.test(path);
}

/** Whether the file is a test or a test helper. */
export function isTest(path: string): boolean {
  return /\.test\.tsx?$/.test(path) || /^packages\/[^/]+\/test\//.test(path) || path.startsWith('e2e/');
}
