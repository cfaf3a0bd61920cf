// @module-tag slow
import { UndeterminedError } from '@tikv-client/etcd-client';
import { GRPCCancelledError, GRPCUnavailableError, isRecoverableError } from '@tikv-client/etcd3';
import type { Etcd3 } from '@tikv-client/etcd3';
import { expect, test } from 'vitest';
import { useSimulatedCluster } from './simulated.js';

const { etcd, connect, run, warnings } = useSimulatedCluster();
type Attempt = (context?: { signal: AbortSignal }) => Promise<unknown>;

const retrying = {
  execute: (attempt: Attempt): Promise<unknown> =>
    attempt().catch((error: Error) => (isRecoverableError(error) ? retrying.execute(attempt) : Promise.reject(error))),
};

function loseResponses(): void {
  etcd().cutOff({ host: 'client', oneWay: 'answers' });
  etcd().clock.setTimer(500, () => (etcd().breakConnections('client'), etcd().heal()));
}

test.each<[string, (client: Etcd3) => PromiseLike<unknown>]>([
  ['a read', (client) => client.getAll()],
  ['a write', (client) => client.put('k')],
  ['a lock', (client) => client.lock('k').ttl(5).acquire()],
  ['a campaign', (client) => client.election('e', 5).campaign('me').wait()],
])('a policy carries %s through an outage, with a new deadline for each attempt', async (_name, call) => {
  const { clock } = etcd();
  const defaultCallOptions = () => ({ deadline: clock.now() + 2_000 });
  etcd().cutOff({ host: 'client' });
  clock.setTimer(15_000, () => etcd().heal());
  const client = connect('client', { faultHandling: { global: retrying }, defaultCallOptions });
  await expect(run(call(client))).resolves.toBeDefined();
  expect(warnings('faultHandling')).toEqual([]);
});

test('a policy resends a write whose response was lost, which is then applied twice', { tags: 'quick' }, async () => {
  const client = connect('client', { faultHandling: { global: retrying } });
  await run(client.get('k'));
  loseResponses();
  await run(client.put('k'));
  expect((await run(client.get('k').exec())).kvs[0]?.version).toBe('2');
});

test.each<[string, (client: Etcd3) => Promise<() => Promise<unknown>>]>([
  ['a software transaction', async (client) => () => client.stm().transact((tx) => tx.put('k'))],
  ['a lock', async (client) => () => client.lock('k').acquire()],
  [
    'an election',
    async (client) => {
      const campaign = await client.election('e').campaign('old').wait();
      return () => campaign.proclaim('new');
    },
  ],
])('a policy does not resend the commit of %s', async (_name, prepare) => {
  let onCommit = (): void => {};
  const client = connect('client', {
    faultHandling: { global: retrying },
    defaultCallOptions: ({ method }) => (method === 'txn' && onCommit(), {}),
  });
  await run(client.get('k'));
  const commit = await run(prepare(client));
  let commits = 0;
  onCommit = () => void (++commits === 1 && loseResponses());
  await expect(run(commit())).rejects.toMatchObject({ cause: expect.any(UndeterminedError) });
  expect(commits).toBe(1);
});

test('a write that its policy has cancelled is not sent after the outage', async () => {
  const timeout = new AbortController();
  const client = connect('client', { faultHandling: { global: { execute: (attempt: Attempt) => attempt(timeout) } } });
  etcd().cutOff({ host: 'client' });
  etcd().clock.setTimer(1_000, () => (timeout.abort(), etcd().heal()));
  await expect(run(client.put('k'))).rejects.toBeInstanceOf(GRPCCancelledError);
  expect(await run(connect().get('k'))).toBeNull();
});

test('a call that opens a circuit breaker fails with its own error', async () => {
  const open = Object.assign(new Error('the circuit is open'), { isBrokenCircuitError: true });
  const global = { execute: (attempt: Attempt) => attempt().catch(() => Promise.reject(open)) };
  const client = connect('client', { faultHandling: { global } });
  await run(client.get('k'));
  loseResponses();
  await expect(run(client.put('k'))).rejects.toBeInstanceOf(GRPCUnavailableError);
});

test('the other fields of faultHandling, and an object that is not a policy, are ignored with a warning', async () => {
  const client = connect('client', { faultHandling: { global: {}, host: () => retrying, watchBackoff: {} } });
  expect(await run(client.get('k'))).toBeNull();
  expect(warnings('faultHandling')).toHaveLength(3);
});
