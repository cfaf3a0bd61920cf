import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const server = new URL('../../../etcd-server/src/', import.meta.url).href;

/** Returns the URLs of the source files and the names of the packages that loading `entry` loads. */
function staticImports(entry: URL): ReadonlySet<string> {
  const found = new Set([entry.href]);
  for (const file of found) {
    if (!file.startsWith('file:')) continue;
    const statements = readFileSync(new URL(file), 'utf8').matchAll(
      /^(?:import (?!type )|export \{)[^;]*?'([^']+)';/gm,
    );
    for (const [, name = ''] of statements) {
      const path = name.replace(
        /^@tikv-client\/etcd-server(?:\/(.*))?$/,
        (_, entry = 'index') => `${server}${entry}.js`,
      );
      found.add(/^(\.|file:)/.test(path) ? new URL(path.replace(/\.js$/, '.ts'), file).href : name);
    }
  }
  return found;
}

test('a server starts without loading the libraries for TLS, passwords and WebSockets, or the other commands', () => {
  const loaded = [...staticImports(new URL('../../src/cli/main.ts', import.meta.url))];
  expect(loaded.filter((name) => name.endsWith('/etcd-store.ts'))).toHaveLength(1);
  const optional =
    /^(bcrypt|jose|ws|yaml|selfsigned|@peculiar\/x509|node:child_process)$|\/run-(migrate|snapshot)\.ts$/;
  expect(loaded.filter((name) => optional.test(name))).toEqual([]);
});
