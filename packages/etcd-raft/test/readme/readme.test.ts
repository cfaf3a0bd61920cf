import { readFile } from 'node:fs/promises';
import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => vi.restoreAllMocks());

/** Runs an example and returns what it prints. `page` must contain it verbatim, apart from the import path. */
async function run(page: string, name: string, load: () => Promise<unknown>): Promise<unknown[]> {
  const text = await readFile(new URL(page, import.meta.url), 'utf8');
  const source = await readFile(new URL(`${name}.ts`, import.meta.url), 'utf8');
  expect(text).toContain(source.replaceAll('../../src/index.js', '@tikv-client/etcd-raft'));
  const printed: unknown[] = [];
  vi.spyOn(console, 'log').mockImplementation((line) => void printed.push(line));
  await load();
  return printed;
}

test('the cluster example in the README runs', async () => {
  const [endpoints] = await run('../../README.md', 'cluster', () => import('./cluster.js'));
  expect(endpoints).toHaveLength(3);
});
