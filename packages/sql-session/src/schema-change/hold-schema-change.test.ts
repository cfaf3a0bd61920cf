import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { openSessions } from '../session/open-sessions.js';
import { failure, ScriptedServer } from '../testing/scripted-server.js';
import { holdSchemaChange } from './hold-schema-change.js';
import { changedState, changedTableOf, waitingJobOf } from './schema-job.js';

const addIndex = 'ALTER TABLE t ADD INDEX (v)';

/**
 * A job that takes a step whenever no transaction has an older version. Its node loads each version after `loadMs`,
 * which a recording of a real server cannot vary.
 */
async function stage({ states = [1, 2, 3, 3, 5], loadMs = 0, hasLocks = 1 } = {}) {
  const clock = new SimulatedClock();
  const locks = new Map<number, number>();
  const job = { version: 0, publishedAt: -Infinity, isRunning: false };
  const loaded = (): number => job.version - Number(clock.monotonic() < job.publishedAt + loadMs);
  const isBlocked = (): boolean => loaded() < job.version || [...locks.values()].some((one) => one < job.version);
  async function runJob(): Promise<void> {
    job.isRunning = true;
    while (job.version < states.length) {
      Object.assign(job, { version: job.version + 1, publishedAt: clock.monotonic() });
      do await clock.sleep(7);
      while (isBlocked());
    }
    job.isRunning = false;
  }
  const server = new ScriptedServer((sql, id) => {
    if (sql.includes('DATABASE()')) return { rows: [{ db: 'shop', has_locks: hasLocks }] };
    if (sql.includes('tidb_mdl_info'))
      return { rows: job.isRunning ? [{ job_id: 9, version: job.version, state: states[job.version - 1]! }] : [] };
    if (sql.includes('LIMIT 0')) locks.set(id, loaded());
    if (sql === 'BEGIN' || sql === 'COMMIT') locks.delete(id);
    if (sql.includes('missing')) return failure(1054);
    return sql.startsWith('ALTER') ? runJob() : undefined;
  });
  const connect = server.connect.bind(server);
  server.connect = async (options) => {
    const connection = await connect(options);
    return { ...connection, close: () => (locks.delete(connection.serverId), connection.close()) };
  };
  const { A, B } = await openSessions(server, ['A', 'B'], { clock });
  return { clock, server, A, B, job, locks };
}

test.each([0, 300])('a change stops in every step if its node loads a version in %i ms', async (loadMs) => {
  const { clock, server, A, B, job, locks } = await stage({ loadMs });
  const seen: unknown[] = [];
  async function walk(): Promise<void> {
    const change = await holdSchemaChange(server, A, addIndex, { clock, previous: [B] });
    for (; change.state !== undefined; await change.hold({ previous: [B] })) {
      seen.push([change.state, job.version, locks.get(B.serverId)]);
      await B.query('COMMIT');
    }
    await change.finish();
  }
  await clock.runUntil(walk());
  expect(seen).toEqual([
    ['delete only', 1, 0],
    ['write only', 2, 1],
    ['write reorganization', 3, 2],
    ['write reorganization', 4, 3],
    ['public', 5, 4],
  ]);
});

test('a change stays in its state for longer than any timeout, and continues when it is disposed of', async () => {
  const { clock, server, A, job } = await stage();
  const change = (await clock.runUntil(holdSchemaChange(server, A, addIndex, { clock, state: 'write only' })))!;
  await clock.runUntil(clock.sleep(60_000));
  expect(job.version).toBe(2);
  await change[Symbol.asyncDispose]();
  await clock.runUntil(clock.sleep(100));
  expect(job).toMatchObject({ version: 5, isRunning: false });
  await expect(change.hold()).rejects.toThrow('no longer held');
});

test('an open transaction that blocks the next step is named after the timeout', async () => {
  const { clock, server, A, B } = await stage();
  const change = (await clock.runUntil(
    holdSchemaChange(server, A, addIndex, { clock, previous: [B], timeoutMs: 5000 }),
  ))!;
  await expect(clock.runUntil(change.hold())).rejects.toThrow('within 5000 ms; an open transaction that has used t');
  await expect(clock.runUntil(change.finish())).rejects.toThrow('did not end within 5000 ms');
});

test.each([
  [addIndex, { state: 'delete reorganization' }, {}, 'its steps were: delete only, write only, write reorganization'],
  ['ALTER TABLE t ADD INDEX (missing)', { state: 'write only' }, {}, '1054'],
  [addIndex, { state: 'write-only' }, {}, 'state must be one of'],
  ['DROP TABLE t', {}, {}, 'an ALTER TABLE, CREATE INDEX or DROP INDEX'],
  [addIndex, {}, { hasLocks: 0 }, 'tidb_enable_metadata_lock = ON'],
])('%s with %j and %j is rejected, and leaves no lock', async (sql, options, setup, message) => {
  const { clock, server, A, locks } = await stage(setup);
  await expect(clock.runUntil(holdSchemaChange(server, A, sql, { clock, ...(options as object) }))).rejects.toThrow(
    message,
  );
  expect(locks.size).toBe(0);
});

test('a second change of the table is rejected', async () => {
  const { clock, server, A, B } = await stage();
  await clock.runUntil(holdSchemaChange(server, A, addIndex, { clock }));
  await expect(clock.runUntil(holdSchemaChange(server, B, addIndex, { clock }))).rejects.toThrow(
    'another schema change',
  );
});

test.each([
  ['alter table t add x int', undefined, 't'],
  ['/* why */ ALTER TABLE `my``db` . `a b` DROP x', 'my`db', 'a b'],
  ['ALTER TABLE`t`DROP x', undefined, 't'],
  ['CREATE UNIQUE INDEX on_hand ON shop.stock(v)', 'shop', 'stock'],
  ['DROP INDEX IF EXISTS i ON t', undefined, 't'],
])('the table of %s is found', (sql, schema, table) => {
  expect(changedTableOf(sql)).toEqual({ schema, table });
});

test('the state of a change with several clauses is that of the clause that has moved', () => {
  const [before, after] = ['[3, 1]', '[3, 2]'].map((parts) =>
    waitingJobOf({ rows: [{ job_id: 1, version: 1, state: '0', parts }] } as never),
  );
  expect([changedState(after!, before), changedState(after!, after)]).toEqual(['write only', undefined]);
});
