import { findFailingOrder, recordSchedule, runSchedule } from '@tikv-client/sql-schedule';
import {
  formatRecording,
  NotRecordedError,
  parseRecording,
  recordServer,
  replayServer,
} from '@tikv-client/sql-session';
import { failure, ScriptedServer, statementTimeout } from '@tikv-client/sql-session/internal';
import { describe, expect, test } from 'vitest';
import { goldenTest, runTest } from '../src/index.js';
import { scheduleTests } from '../src/suites/isolation/schedule-tests.js';

const noResponse = 'no response within 30000 ms, statement killed';

/** A server on which `SELECT slow` reaches the client's timeout, and `SELECT killed` is killed by another client. */
function slowServer(): ScriptedServer {
  return new ScriptedServer((statement) => {
    if (statement === 'SELECT slow') return statementTimeout(30_000, statement);
    if (statement === 'SELECT killed') return failure(1317, 'Query execution was interrupted');
    return statement.startsWith('SELECT') ? { columns: ['n'], rows: [{ n: 1 }] } : undefined;
  });
}

async function writeAnswers(text: string, server: ScriptedServer): Promise<{ written: string[]; reason?: string }> {
  const written: string[] = [];
  const [schedule] = scheduleTests('s', text, { suite: 'x', rewrite: (next) => void written.push(next) });
  const { reason = 'passed' } = await runTest(schedule!, server);
  return { written, reason };
}

describe("the client's timeout is not saved as the result", () => {
  test.each(['A: SELECT slow', 'finally: SELECT slow'])('of the line "%s"', async (line) => {
    expect(await writeAnswers(`A: SELECT 1\n${line}`, slowServer())).toEqual({
      written: [`A: SELECT 1 => 1\n${line}`],
      reason: `line 2: expected a result to record, got ${noResponse}`,
    });
  });

  test('of a statement that was blocked', async () => {
    let timeOut = (): void => {};
    const server = new ScriptedServer((statement, waiter) => {
      if (statement === 'COMMIT') timeOut();
      if (statement !== 'SELECT slow') return;
      server.waits = [{ waiter, blockers: [], kind: 'row' }];
      return new Promise((resolve) => {
        timeOut = () => resolve(statementTimeout(30_000, statement));
      });
    });
    expect(await writeAnswers('B: SELECT slow\nA: COMMIT', server)).toEqual({
      written: ['B: SELECT slow => waits (row)\nA: COMMIT'],
      reason: `line 1: expected a result to record, got ${noResponse}`,
    });
  });

  test('of a race, if it strikes on a rerun', async () => {
    let runs = 0;
    const server = new ScriptedServer((sql) => (sql === 'DO 1' && ++runs > 1 ? statementTimeout(30_000, sql) : {}));
    const { reason } = await writeAnswers('A: DO 1', server);
    expect(reason).toBe(`line 1, on a rerun: expected 0 changed, got ${noResponse}`);
  });

  test('in a golden file', async () => {
    const written: string[] = [];
    const text = 'query\nSELECT slow\n----\n';
    const golden = goldenTest({ id: 'G', suite: 'x', title: 'x', text, rewrite: (next) => void written.push(next) });
    expect((await runTest(golden, slowServer())).reason).toContain(noResponse);
    expect(written).toEqual([]);
  });

  test.each([
    ['a statement', 'A: SELECT slow\nB: SELECT 1\nalways: SELECT 1 => 2'],
    ['a rule', 'A: SELECT 1\nB: SELECT 1\nfinally: SELECT slow => 1'],
  ])('of %s in a failing interleaving', async (_, text) => {
    await expect(findFailingOrder(slowServer(), text)).rejects.toThrow(noResponse);
  });
});

test("the server's own error 1317 is saved, and a line may still expect the timeout", async () => {
  expect(await recordSchedule(slowServer(), 'A: SELECT killed')).toBe('A: SELECT killed => error 1317');
  expect(await runSchedule(slowServer(), 'A: SELECT slow => error 1317')).toMatchObject({ answers: 1 });
});

test('a statement that the recorded run abandoned does not succeed on replay', async () => {
  const recorded = recordServer(new ScriptedServer(() => Promise.reject(new Error('the test timed out'))));
  await expect((await recorded.server.connect()).query('UPDATE')).rejects.toThrow('the test timed out');
  const replay = replayServer(parseRecording(formatRecording(recorded.recording())));
  await expect((await replay.connect()).query('UPDATE')).rejects.toThrow(NotRecordedError);
});
