import { formatRecording, parseRecording, recordServer, replayServer } from '@tikv-client/sql-session';
import { expect, test } from 'vitest';
import { runTest } from '../src/index.js';
import type { TestResult } from '../src/index.js';
import { scheduleTests } from '../src/suites/isolation/schedule-tests.js';
import { suiteTests } from '../src/suites/index.js';
import { recordingOf } from './recorded.js';

const recording = recordingOf('tidb-unistore');
const orphanTest = 'parent-delete-against-open-child';
const recordedIds = recording.sessions.flatMap(({ session }) => /^(.+)\/schema$/.exec(session)?.[1] ?? []);

function replay(id: string, from = recording): Promise<TestResult> {
  return runTest(
    suiteTests.find((each) => each.id === id)!,
    replayServer(from),
  );
}

test.each(recordedIds.filter((id) => id !== orphanTest))('%s passes on TiDB', async (id) => {
  const { outcome, reason } = await replay(id);
  expect([outcome, reason]).toEqual(['passed', undefined]);
});

test("a test that meets unistore's bug fails, and names the bug only on that store", async () => {
  const { outcome, reason } = await replay(orphanTest);
  expect([outcome, reason]).toEqual(['failed', expect.stringMatching(/got 1 changed \(known server bug: unistore/)]);
  expect((await replay(orphanTest, { ...recording, store: 'tikv' })).reason).toMatch(/got 1 changed$/);
});

test.each([
  ['I01', 'import-into'],
  ['children-of-two-parents-crosswise.tidb_foreign_key_check_in_shared_lock-on', 'shared-locks'],
  ['G0.RU', 'read-uncommitted'],
  ['G0.SER', 'serializable'],
])('%s is skipped for lack of %s, before any statement', async (id, capability) => {
  expect(await replay(id)).toMatchObject({
    outcome: 'skipped',
    reason: `tidb ${recording.version} on unistore does not support ${capability}`,
    statements: [],
  });
});

test('a recording keeps the store, and one without a store has the capabilities of its version', () => {
  const again = parseRecording(formatRecording(recordServer(replayServer(recording)).recording()));
  expect(replayServer(again).has('import-into')).toBe(false);
  expect(replayServer({ ...again, store: undefined }).has('import-into')).toBe(true);
});

test.each(['D23', 'children-of-two-parents-crosswise.tidb_foreign_key_check_in_shared_lock-on'])(
  'a recording of 0.7, which has no store, skips %s',
  async (id) => {
    expect((await replay(id, { ...recording, store: undefined })).outcome).toBe('skipped');
  },
);

/** Recorded from a file `held.txt`. */
const held = `setup: CREATE TABLE t (id INT PRIMARY KEY, v INT)
D: [hold in write only, A on the previous schema] ALTER TABLE t ADD COLUMN w INT DEFAULT 7 => 'write only'
A: INSERT INTO t VALUES (1, 10)
A: COMMIT
D: [hold in public]
D: [cancel] => 'too late'
D: [hold] => no rows
D: [finish]
D: [hold] ALTER TABLE t ADD INDEX (v) => 'delete only'
D: [cancel] => 'cancelled'
D: [finish] => error 8214
D: [hold] ALTER TABLE t DROP COLUMN missing => no rows
D: [finish] => error 1091
D: [hold, A on the previous schema] ALTER TABLE t DROP COLUMN v
finally: SELECT * FROM t => (1, 7)
`;

test.each([
  ['holds, cancels and finishes changes', held, undefined],
  [
    'fails if its change ends before the state',
    held.replace('[hold] => no rows', '[hold in delete only]'),
    expect.stringMatching(/line 7.*its steps were: delete only, write only, write reorganization, public/s),
  ],
])('a schedule %s', async (_, text, reason) => {
  const [schedule] = scheduleTests('held', text, { suite: 'schedules' });
  expect((await runTest(schedule!, replayServer(recordingOf('tidb-held-changes')))).reason).toEqual(reason);
});
