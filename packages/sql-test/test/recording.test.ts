import {
  formatRecording,
  NotRecordedError,
  parseRecording,
  RecordingError,
  recordServer,
  replayServer,
  SqlError,
} from '@tikv-client/sql-session';
import type { Recording, SqlResult, SqlServer } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { defineTest, runTest } from '../src/index.js';

/**
 * Records the statements that `work` sends to a scripted server, and round-trips the recording through its file format.
 */
async function recordingOf(server: ScriptedServer, work: (server: SqlServer) => Promise<unknown>): Promise<Recording> {
  const recorded = recordServer(server);
  await work(recorded.server);
  return parseRecording(formatRecording(recorded.recording()));
}

async function* bytes(text: string): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(text);
}

test('every kind of value and result field is replayed unchanged', async () => {
  const answer: Partial<SqlResult> = {
    columns: ['big', 'bytes', 'none', 'text', 'money'],
    rows: [{ big: 2n ** 63n, bytes: new Uint8Array([0, 255]), none: null, text: 'ä', money: '1.50' }],
    kinds: { money: 'decimal' },
    affectedRows: 1,
    insertId: 7n,
    warnings: 2,
    info: 'Records: 1',
  };
  const work = async (server: SqlServer): Promise<SqlResult> =>
    (await server.connect({ name: 'A' })).query('SELECT ?', { parameters: [1n, 'x'] });
  const server = new ScriptedServer(() => answer);
  const recording = await recordingOf(server, work);
  expect(await work(replayServer(recording))).toEqual(await work(server));
});

test('a statement that was not recorded fails with an error that names it', async () => {
  const recording = await recordingOf(new ScriptedServer(), async (server) =>
    (await server.connect({ name: 'A' })).query('SELECT 1'),
  );
  const connection = await replayServer(recording).connect({ name: 'A' });
  await expect(connection.query('SELECT 2')).rejects.toThrow(
    'A: not in the recording: SELECT 2 (recorded statement 1 is SELECT 1)',
  );
  await connection.query('SELECT 1');
  await expect(connection.query('SELECT 1')).rejects.toThrow('the recorded session ends before statement 2');
  await expect(replayServer(recording).connect({ name: 'B' })).rejects.toThrow(NotRecordedError);

  const sendsMore = defineTest({
    id: 'X1',
    suite: 'x',
    title: 'x',
    run: async (t) => void (await (await t.sessions('A')).A.query('SELECT 3')),
  });
  expect(await runTest(sendsMore, replayServer(recording))).toMatchObject({
    outcome: 'failed',
    failure: { kind: 'error' },
  });
});

test('recorded schema names are mapped to those of the current run', async () => {
  const work = (schema: string) => async (server: SqlServer) =>
    (await server.connect({ name: 'A', database: schema })).query(`SHOW TABLES FROM ${schema}_b`);
  const answer = {
    columns: ['Tables_in_th_d01_aaaaaaaa_b'],
    rows: [{ Tables_in_th_d01_aaaaaaaa_b: 'with_th_d01_aaaaaaaa' }],
  };
  const recording = await recordingOf(new ScriptedServer(() => answer), work('th_d01_aaaaaaaa'));
  expect(await work('th_d01_bbbbbbbb')(replayServer(recording))).toMatchObject({
    columns: ['Tables_in_th_d01_bbbbbbbb_b'],
    rows: [{ Tables_in_th_d01_bbbbbbbb_b: 'with_th_d01_bbbbbbbb' }],
  });
});

test('a statement that waited for another session also waits on replay, and appears in lockWaits', async () => {
  const server = new ScriptedServer((statement) => (statement === 'wants' ? released : undefined));
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const recording = await recordingOf(server, async (recorded) => {
    const [A, B] = [await recorded.connect({ name: 'X/A' }), await recorded.connect({ name: 'X/B' })];
    server.waits = [{ waiter: B.serverId, blockers: [A.serverId], kind: 'row' }];
    const wants = B.query('wants');
    await recorded.lockWaits();
    await A.query('COMMIT');
    release();
    await wants;
  });
  const replay = replayServer(recording);
  const [A, B] = [await replay.connect({ name: 'X/A' }), await replay.connect({ name: 'X/B' })];
  const order: string[] = [];
  const wants = B.query('wants').then(() => order.push('wants'));
  expect(await replay.lockWaits()).toMatchObject([{ waiter: B.serverId, kind: 'row', statement: 'wants' }]);
  await A.query('COMMIT').then(() => order.push('COMMIT'));
  await wants;
  expect(order).toEqual(['COMMIT', 'wants']);
});

test('on replay, a wait that timed out lasts until lockWaits has reported it', async () => {
  const late = new SqlError({ errno: 1205, sqlState: 'HY000', serverMessage: 'Lock wait timeout', statement: 'wants' });
  const server = new ScriptedServer(async () => {
    await observed;
    return late;
  });
  let markObserved = (): void => {};
  const observed = new Promise<void>((resolve) => {
    markObserved = resolve;
  });
  const work = async (target: SqlServer): Promise<unknown> => {
    const connection = await target.connect({ name: 'A' });
    server.waits = [{ waiter: connection.serverId, blockers: [], kind: 'row' }];
    const wants = connection.query('wants').catch((error: unknown) => error);
    expect(await target.lockWaits()).toHaveLength(1);
    markObserved();
    return wants;
  };
  const recording = await recordingOf(server, work);
  expect(await work(replayServer(recording))).toMatchObject({ errno: 1205 });
});

test('a slow poll does not mark a statement that was sent after the poll was requested', async () => {
  let respond = (): void => {};
  const server = new ScriptedServer(() => new Promise<void>((resolve) => (respond = resolve)));
  const recording = await recordingOf(server, async (recorded) => {
    const connection = await recorded.connect({ name: 'A' });
    server.waits = [{ waiter: connection.serverId, blockers: [], kind: 'metadata' }];
    const poll = recorded.lockWaits();
    const later = connection.query('later');
    await poll;
    respond();
    await later;
  });
  expect(recording.sessions[0]?.answers).toEqual([{ ask: 'later' }]);
});

test('LOAD DATA with a different file does not match the recording', async () => {
  const work = (text: string) => async (server: SqlServer) =>
    (await server.connect({ name: 'A' })).query('LOAD DATA', { infile: bytes(text) });
  const reading = new ScriptedServer();
  const recording = await recordingOf(reading, work('1,2'));
  await expect(work('1,3')(replayServer(recording))).rejects.toThrow('the file differs');
});

test('the error for a damaged recording names the line', () => {
  const header = '{"format":"tikv-harness recording 1","product":"tidb","version":"8"}';
  expect(parseRecording(`${header}\n`)).toMatchObject({ product: 'tidb', sessions: [] });
  expect(() => parseRecording('hello')).toThrow(RecordingError);
  expect(() => parseRecording(`${header}\n{"session":"A"}\n`)).toThrow('line 2 of the recording: serverId');
});
