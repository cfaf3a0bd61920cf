// Reads and writes the files in the `.changeset` folder of a workspace.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { highestBump } from './plan.mjs';

/** The highest bump that a pending changeset requests for each package, by name. */
export function requestedBumps(workspace) {
  const folder = join(workspace, '.changeset');
  const requested = new Map();
  for (const file of readdirSync(folder).filter((name) => name.endsWith('.md') && name !== 'README.md')) {
    const [, header = ''] = readFileSync(join(folder, file), 'utf8').split(/^---\s*$/m);
    for (const [, name, bump] of header.matchAll(/^\s*['"]?([^'":\s]+)['"]?:\s*['"]?(patch|minor|major)\b/gm))
      requested.set(name, highestBump(requested.get(name), bump));
  }
  return requested;
}

/** Returns the path of the file. */
export function writeChangeset(workspace, { name, bump, summary }) {
  const file = join(workspace, '.changeset', `release-${name.replace(/^@.*\//, '')}.md`);
  writeFileSync(file, `---\n'${name}': ${bump}\n---\n\n${summary}\n`, { flag: 'wx' });
  return file;
}
