import { openSqlServer } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { startImportServer } from '@tikv-client/tidb-import-mock';
import type { ImportServer } from '@tikv-client/tidb-import-mock';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mutateTest, runTest } from '../src/index.js';
import { suiteTests } from '../src/suites/index.js';

const imports = suiteTests.filter(({ needs }) => needs.includes('import-into'));
/** Scales every test down to its minimum row count. */
const scale = 1e-9;

describe('on the import-job server', () => {
  let jobs: ImportServer;
  let server: SqlServer;

  beforeAll(async () => {
    jobs = await startImportServer();
    server = await openSqlServer(jobs.url);
  });

  afterAll(async () => {
    await server.close();
    await jobs.close();
  });

  test.each(imports.map((each) => [`${each.id}: ${each.title}`, each] as const))('%s', async (_, each) => {
    const result = await runTest(each, server, { scale });
    expect(result.reason).toBeUndefined();
    expect(result.outcome).toBe('passed');
  });

  test('every test detects a corrupted response', async () => {
    const blind: string[] = [];
    for (const each of imports) {
      const report = await mutateTest(each, () => server, { untilCaught: true, scale });
      if (report.caught === 0) blind.push(`${each.id}: ${report.problem ?? 'no wrong answer was noticed'}`);
    }
    expect(blind).toEqual([]);
  });
});
