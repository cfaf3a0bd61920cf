import { readFile } from 'node:fs/promises';
import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => vi.restoreAllMocks());

test('the README example runs as written', async () => {
  const readme = await readFile(new URL('../../README.md', import.meta.url), 'utf8');
  const source = await readFile(new URL('hello.ts', import.meta.url), 'utf8');
  expect(readme).toContain(source.replace('../../src/index.js', '@tikv-client/raft'));
  const printed: unknown[] = [];
  vi.spyOn(console, 'log').mockImplementation((line) => void printed.push(line));
  await import('./hello.js');
  expect(printed).toEqual(['3: hello']);
});
