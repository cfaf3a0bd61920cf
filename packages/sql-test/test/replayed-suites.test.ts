// @module-tag slow
import { replayServer } from '@tikv-client/sql-session';
import { describe, expect, test } from 'vitest';
import { mutateTest, runTest } from '../src/index.js';
import { suiteTests } from '../src/suites/index.js';
import { recordingOf } from './recorded.js';

describe.each([
  ['MariaDB 10.11', 'mariadb-10.11'],
  ['MySQL 9.6', 'mysql-9.6'],
] as const)('on the recording of %s', (_, file) => {
  const recording = recordingOf(file);
  const server = replayServer(recording);
  const replayed = suiteTests.filter(({ needs }) => needs.every((capability) => server.has(capability)));

  for (const each of replayed) {
    const isQuick = file === 'mariadb-10.11' && /^[DT]0/.test(each.id);
    test(`${each.id}: ${each.title}`, { tags: isQuick ? ['quick'] : [] }, async () => {
      const result = await runTest(each, replayServer(recording));
      expect(result.reason).toBeUndefined();
      expect(result.outcome).toBe('passed');
      expect(result.assertions).toBeGreaterThan(0);
    });
  }

  test('every test detects a corrupted response', async () => {
    const blind: string[] = [];
    for (const each of replayed) {
      const report = await mutateTest(each, () => replayServer(recording), { untilCaught: true });
      if (report.caught === 0) blind.push(`${each.id}: ${report.problem ?? 'no wrong answer was noticed'}`);
    }
    expect(blind).toEqual([]);
  });
});
