import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LogSync } from '../src/log-sync.js';

test('a WAL file is opened with write access and only once at a time, as Windows requires', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'log-sync-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let number = 0;
  const held = new Set<string>();
  const log = new LogSync(
    { currentWalFile: async () => ({ path: `/${number}.log`, number }) },
    folder,
    async (path, flags) => {
      if (path !== folder) expect(flags).toBe('r+');
      expect(held).not.toContain(path);
      held.add(path);
      return { datasync: async () => undefined, close: async () => void held.delete(path) };
    },
  );
  for (number = 1; number <= 2; number += 1) {
    writeFileSync(join(folder, `${number}.log`), '');
    await log.sync();
  }
  expect([...held]).toEqual([join(folder, '2.log')]);
  await log.close();
});
