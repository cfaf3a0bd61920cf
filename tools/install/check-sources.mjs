// Checks the committed files that installations depend on.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest, root } from '../commands.mjs';
import { run } from './user-project.mjs';
import { catalogVersion, publishedPackages } from './workspace.mjs';

/** npm reads the root manifest before any script runs, so it has to repeat the packages' third-party dependencies. */
export function checkRootManifest() {
  const { dependencies, peerDependencies, devDependencies } = readManifest(root);
  const needed = publishedPackages()
    .flatMap(({ manifest }) => Object.entries(manifest.dependencies ?? {}))
    .filter(([, range]) => !range.startsWith('workspace:'))
    .map(([name]) => name);
  const expected = [...needed, ...Object.keys(devDependencies)].map((name) => [name, catalogVersion(name)]);
  try {
    assert.deepEqual({ ...dependencies, ...peerDependencies, ...devDependencies }, Object.fromEntries(expected));
  } catch ({ message }) {
    throw new Error(`the root package.json must list the packages' dependencies at their catalog versions\n${message}`);
  }
}

/** Users can take a security patch only if its version is in our range, and if no build contains a copy of the library. */
export function checkPatchability() {
  const { dependencies, peerDependencies } = readManifest(root);
  const pinned = Object.entries({ ...dependencies, ...peerDependencies }).filter(([, range]) => !/^[~^]/.test(range));
  assert.ok(pinned.length === 0, `these dependencies need a range: ${pinned.map(([name]) => name).join(', ')}`);
  // esbuild names each bundled file in a comment.
  const copies = publishedPackages()
    .flatMap(({ folder }) =>
      readdirSync(join(folder, 'dist'), { recursive: true }).map((file) => join(folder, 'dist', file)),
    )
    .filter((file) => /\.c?js$/.test(file) && /^\/\/ node_modules\//m.test(readFileSync(file, 'utf8')));
  assert.ok(copies.length === 0, `these files contain third-party code:\n${copies.join('\n')}`);
}

/** Our names in the registry may belong to anyone, so no document may suggest a command that downloads them. */
export async function checkDocumentedCommands() {
  const commands = Object.keys(readManifest(root).bin).join('|');
  const downloads = '(?:npx|bunx|npm (?:i|install|add|exec)|(?:pnpm|yarn|bun) (?:add|dlx))';
  const pattern = new RegExp(`\\b${downloads}(?: -(?!-no-install)\\S+)* (?:@?tikv-client|${commands})\\b.*`, 'g');
  const found = (await run(root, ['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.md']))
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(root, file)))
    .flatMap((file) => (readFileSync(join(root, file), 'utf8').match(pattern) ?? []).map((line) => `${file}: ${line}`));
  assert.ok(found.length === 0, `these commands can download our names; use npx --no-install\n${found.join('\n')}`);
}
