import { deepEqual, match } from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseServer } from './database-server.js';
import type { DatabaseProduct } from './database-server.js';
import { harnessFolder, runHarness } from './run-harness.js';
import type { HarnessResult } from './run-harness.js';
import type { SqlCase } from './sql-case.js';

/** Runs the JavaScript and Python examples in `docs/testing` that kill their server, without changing them. */
async function runKillers(product: DatabaseProduct, flushAtCommit: 0 | 1): Promise<readonly HarnessResult[]> {
  await using server = await DatabaseServer.start({ product, flushAtCommit });
  // From here on, the harness starts the server.
  await server.kill();
  const folder = mkdtempSync(join(tmpdir(), 'peers-killers-'));
  try {
    mkdirSync(join(folder, 'node_modules/@tikv-client'), { recursive: true });
    symlinkSync(join(harnessFolder, '../sql-test'), join(folder, 'node_modules/@tikv-client/sql-test'));
    const blocks = ['writing-tests.md', 'python-plugins.md']
      .flatMap((page) => readFileSync(join(harnessFolder, '../../docs/testing', page), 'utf8').split('```'))
      .filter((block) => block.includes('kill-server') && block.includes('INSERT'));
    const results = blocks.flatMap((block) => {
      const [, language = '', code = ''] = /^(\w+)\n(.*)$/s.exec(block) ?? [];
      const file = join(folder, language === 'js' ? 'survives.mjs' : 'survives.py');
      writeFileSync(file, code);
      const flags = ['--target', server.url.replace(/\/\w+$/, ''), '--start', server.command];
      return runHarness([language === 'js' ? 'run' : 'python', file, ...flags]);
    });
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const faultCases = (product: DatabaseProduct): readonly SqlCase[] => [
  {
    id: 'JavaScript and Python tests kill the server started by --start, and their committed rows survive the restart',
    async run() {
      const results = await runKillers(product, 1);
      deepEqual(
        results.map(({ outcome, reason }) => [outcome, reason]),
        [
          ['passed', undefined],
          ['passed', undefined],
        ],
      );
    },
  },
  {
    id: 'the same tests fail where commits are not flushed',
    async run() {
      // The log is flushed about once a second, so the tests may pass by chance.
      let failed: HarnessResult | undefined;
      for (let run = 0; run < 3 && failed === undefined; run++)
        failed = (await runKillers(product, 0)).find(({ outcome }) => outcome === 'failed');
      match(failed?.reason ?? 'none failed', /orders/);
    },
  },
];
