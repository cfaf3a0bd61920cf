import { kvMethods, lockMethods, watchMethods } from '@tikv-client/etcd-proto';
import { silentLogger, SimulatedClock } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { ServerCall, UnaryHandler } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import { expect, test, vi } from 'vitest';
import { Refusal, UndeterminedOutcome } from '../store/etcd-errors.js';
import { CallMetrics } from './call-metrics.js';

const call = { metadata: [['client-api-version', '3.7']], peer: '' } as unknown as ServerCall;

/** Wraps the handler of one method in call metrics. Returns helpers to invoke it and to read the metrics. */
function create(path: string, handler: UnaryHandler) {
  const registry = new Registry();
  const metrics = new CallMetrics({ registry, clock: new SimulatedClock(), logger: silentLogger });
  const { unary } = metrics.counted({ unary: { [path]: handler } });
  const valueOf = async (name: string): Promise<number> =>
    Number(new RegExp(`^${name} (.*)$`, 'm').exec(await registry.metrics())?.[1]);
  return { invoke: async () => unary![path]!(new Uint8Array(), call), registry, valueOf };
}

test('every status code is exported before its first failure, because a rate needs two samples', async () => {
  const { registry } = create(kvMethods.Put.path, () => new Uint8Array());
  const text = await registry.metrics();
  const codes = [...text.matchAll(/^grpc_server_handled_total\{grpc_code="(\w+)".* 0$/gm)].map(([, code]) => code);
  expect(codes).toHaveLength(17);
  expect(codes).toEqual(expect.arrayContaining(['Unavailable', 'DeadlineExceeded', 'ResourceExhausted', 'Unknown']));
});

test.each([
  ['a client that has stopped waiting', new StatusError(StatusCode.CANCELLED, ''), 1],
  ['a client whose deadline has passed', new StatusError(StatusCode.DEADLINE_EXCEEDED, ''), 1],
  ['members without a leader', new Refusal('no-leader'), 1],
  ['a write that timed out', new UndeterminedOutcome('timeout'), 1],
  ['a key that may not be written', new Refusal('permission-denied'), 0],
])('the counters of failed proposals and failed reads are correct for %s', async (_who, error, failed) => {
  const put = create(kvMethods.Put.path, () => Promise.reject(error));
  await expect(put.invoke()).rejects.toBe(error);
  expect(await put.valueOf('etcd_server_proposals_failed_total')).toBe(failed);
  const range = create(kvMethods.Range.path, () => Promise.reject(error));
  await expect(range.invoke()).rejects.toBe(error);
  expect(await range.valueOf('etcd_server_proposals_failed_total')).toBe(0);
  expect(await range.valueOf('etcd_server_read_indexes_failed_total')).toBe(failed);
});

test('a call that waits for a lock is not a pending proposal', async () => {
  const never = new Promise<Uint8Array>(() => undefined);
  const lock = create(lockMethods.Lock.path, () => never);
  void lock.invoke();
  expect(await lock.valueOf('etcd_server_proposals_pending')).toBe(0);
  const put = create(kvMethods.Put.path, () => never);
  void put.invoke();
  expect(await put.valueOf('etcd_server_proposals_pending')).toBe(1);
});

test('requests are counted by client version', async () => {
  const { invoke, valueOf } = create(kvMethods.Put.path, () => new Uint8Array());
  await invoke();
  expect(await valueOf('etcd_server_client_requests_total\\{type="unary",client_api_version="3.7"\\}')).toBe(1);
});

test('a logger that throws changes neither the response nor the error of a slow call', async () => {
  const warn = vi.fn<() => void>(() => {
    throw new Error('cannot log');
  });
  const times = { warnAfterMs: -1, isMetric: true };
  const deps = { registry: new Registry(), clock: new SimulatedClock(), logger: { ...silentLogger, warn }, times };
  const [{ Put, Range }, error] = [kvMethods, new Refusal('no-leader')];
  const { unary } = new CallMetrics(deps).counted({
    unary: { [Range.path]: (request) => request, [Put.path]: () => Promise.reject(error) },
  });
  const message = Uint8Array.of(0x0a, 9);
  expect(await unary![Range.path]!(message, call)).toBe(message);
  await expect(unary![Put.path]!(message, call)).rejects.toBe(error);
  expect(warn).toHaveBeenCalledTimes(2);
});

test('a rejected watch stream does not count as open', async () => {
  const registry = new Registry();
  const metrics = new CallMetrics({ registry, clock: new SimulatedClock(), logger: silentLogger });
  const { path } = watchMethods.Watch;
  const reject = (): never => {
    throw new Refusal('no-leader');
  };
  const { stream } = metrics.counted({ stream: { [path]: reject } });
  expect(() => stream![path]!({ send: () => true, end: () => undefined }, call)).toThrow('no leader');
  expect(await registry.metrics()).toMatch(/^etcd_debugging_mvcc_watch_stream_total 0$/m);
});
