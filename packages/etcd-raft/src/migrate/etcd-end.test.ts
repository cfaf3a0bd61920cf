import { leaseMethods } from '@tikv-client/etcd-proto';
import { SimulatedClock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Status } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { EtcdEnd } from './etcd-end.js';

const exists = { code: StatusCode.FAILED_PRECONDITION, message: 'etcdserver: lease already exists' };

/** Starts a lease grant against a member that fails with these statuses in order, and repeats the last one. */
function grant(statuses: Status[]) {
  const clock = new SimulatedClock();
  const channel = {
    unary: (...[, , , done]: Parameters<Channel['unary']>) => {
      done(statuses.length > 1 ? statuses.shift() : statuses[0], undefined);
      return () => undefined;
    },
  } as unknown as Channel;
  const stopping = new AbortController();
  const reported: string[] = [];
  const report = (line: string) => void reported.push(`${clock.monotonic()} ms: ${line}`);
  const end = new EtcdEnd({ name: 'http://old:2379', channels: [channel], clock, signal: stopping.signal, report });
  const outcome = end.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 60n }).then(
    () => 'done',
    (error: Error) => error.message,
  );
  return { clock, outcome, stopping, reported };
}

test.each<[string, Status[], string]>([
  [
    'a retry of a call that was applied without a response succeeds',
    [{ code: StatusCode.UNAVAILABLE, message: 'lost' }, exists],
    'done',
  ],
  ['a conflict on the first attempt is an error', [exists], exists.message],
])('%s', async (_, statuses, expected) => {
  const { clock, outcome } = grant(statuses);
  expect(await clock.runUntil(outcome, { limitMs: 10_000 })).toContain(expected);
});

test('an unresponsive cluster is reported early, and an abort includes the last error', async () => {
  const { clock, outcome, stopping, reported } = grant([{ code: StatusCode.UNAVAILABLE, message: 'refused' }]);
  await clock.advance(10_000);
  expect(reported).toEqual(['1500 ms: no response from http://old:2379 (refused); retrying for up to a minute']);
  stopping.abort(new Error('stopped'));
  expect(await clock.runUntil(outcome, { limitMs: 1_000 })).toBe('no response from http://old:2379 (refused): stopped');
});

test.each([
  'TLS: self-signed certificate',
  'this port may speak plain text, not TLS: TLS: wrong version number',
  'the server requires a client certificate: the connection broke: tlsv13 alert certificate required',
])('a permanent TLS error is not retried: %s', async (message) => {
  const { clock, outcome } = grant([{ code: StatusCode.UNAVAILABLE, message }]);
  expect(await outcome).toBe(`no response from http://old:2379 (${message})`);
  expect(clock.monotonic()).toBe(0);
});
