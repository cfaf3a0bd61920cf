import { InvalidArgumentError } from '@tikv-client/errors';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import * as harness from '../src/index.js';

/** The package as an untyped program sees it. */
type Untyped = Readonly<Record<string, (...args: readonly unknown[]) => Promise<Record<string, never>>>>;
const untyped = harness as unknown as Untyped;
const server = new ScriptedServer();
const url = 'tidb://root@127.0.0.1:4000';

test.each<[string, string, ...unknown[]]>([
  ['names must be an array of names', 'openSessions', server, 'Ann'],
  ['names must be an array of names', 'openSessions', server],
  ['names[1] must be a non-empty string', 'openSessions', server, ['Ann', undefined]],
  ['server must be a server returned by `await openSqlServer(…)`, got tidb:', 'openSessions', url, ['Ann']],
  ['got an object (Promise)', 'openSessions', Promise.resolve(server), ['Ann']],
  ['schedule must be a string, got undefined', 'runSchedule', server],
  ['server must be', 'recordSchedule', url, 'A: SELECT 1'],
  ['workload must be a workload such as sqlBank(), got bank', 'runSqlWorkload', server, 'bank'],
  ['got a function', 'runSqlWorkload', server, harness.sqlWorkloads['bank']],
  ['clients must be a positive integer', 'runSqlWorkload', server, harness.sqlBank(), { clients: 0 }],
  ['anomaly must be one of G0, ', 'probeIsolation', server, 'write skew'],
  ['test must be an object with id', 'runTest', {}, server],
  ['server must be', 'runTest', server, harness.suiteTests[0]],
  ['session must be a session', 'runSqlTransaction', server],
])('%s: %s', async (message, name, ...args) => {
  const error = await untyped[name]!(...args).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(InvalidArgumentError);
  expect((error as InvalidArgumentError).message).toContain(message);
});

test.each<[string, () => unknown]>([
  ['test must be', () => untyped['defineTest']!({ id: 'one' })],
  ['text must be', () => untyped['goldenTest']!({ id: 'one' })],
  ['recording must be', () => untyped['replayServer']!('{}')],
  ['server must be', () => untyped['recordServer']!(url)],
  ['server must be', () => new harness.SessionPool(url as unknown as ScriptedServer)],
  ['members must be', () => new harness.Coordinator('Ann' as unknown as string[])],
])('%s, thrown synchronously', (message, call) => {
  expect(call).toThrow(InvalidArgumentError);
  expect(call).toThrow(message);
});

test('a statement must be a string, and an address a string or an object', async () => {
  await using sessions = await harness.openSessions(server, ['Ann']);
  expect(() => sessions.Ann.start(undefined as unknown as string)).toThrow('statement must be a string');
  await expect(untyped['openSqlServer']!()).rejects.toThrow('address must be a URL such as mysql://');
});
