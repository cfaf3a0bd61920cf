import { etcdserverpb as rpc, kvMethods } from '@tikv-client/etcd-proto';
import type { PeerHandler } from '@tikv-client/replication';
import { StatusCode } from '@tikv-client/transport';
import { BinaryReader, defaultDecodeLimits } from '@tikv-client/wire';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isDeepTxn } from '../src/server/deep-txns.js';
import { leaseRequests, leaseResponses } from '../src/server/lease-requests.js';
import type { Backend } from '../src/server/backend.js';
import { LocalBackend } from './local-backend.js';
import { ServedStore } from './served-store.js';

const key = Buffer.from('k');
let served: ServedStore;
let currentPeer: PeerHandler;

beforeEach(async () => {
  const spy = vi.spyOn(LocalBackend.prototype as Backend, 'setPeerHandler');
  served = await ServedStore.start();
  currentPeer = spy.mock.calls[0]![0];
  spy.mockRestore();
});
afterEach(() => served.close());

/** Returns a put inside `depth` nested transactions. */
function nested(depth: number, branch: 'success' | 'failure' = 'success'): rpc.TxnRequest {
  const request: rpc.RequestOp['request'] =
    depth === 0
      ? { $case: 'requestPut', requestPut: rpc.PutRequest.fromPartial({ key }) }
      : { $case: 'requestTxn', requestTxn: nested(depth - 1, branch) };
  return { compare: [], success: [], failure: [], [branch]: [{ request }] };
}

test('as in etcd, only the limit on operations bounds the nesting of a transaction', async () => {
  expect((await served.call(kvMethods.Txn, nested(127))).header!.revision).toBe(2n);
  for (const depth of [128, 490]) {
    await expect(served.call(kvMethods.Txn, nested(depth))).rejects.toThrow('too many operations');
  }
});

test.each(['success', 'failure'] as const)('a transaction is deep if release 0.4 cannot decode its %s', (branch) => {
  const decode = (depth: number): unknown => {
    const bytes = rpc.TxnRequest.encode(nested(depth, branch)).finish();
    return rpc.TxnRequest.decode(new BinaryReader(bytes, { ...defaultDecodeLimits, maxDepth: 100 }));
  };
  expect(() => decode(48)).not.toThrow();
  expect(() => decode(49)).toThrow('nested deeper');
  expect([isDeepTxn(nested(48, branch)), isDeepTxn(nested(49, branch))]).toEqual([false, true]);
});

test('a deep write is proposed only after every member has confirmed that it can apply it', async () => {
  const oldPeer: PeerHandler = async (request) => {
    leaseRequests.decode(request);
    return leaseResponses.encode(undefined);
  };
  const stoppedPeer: PeerHandler = () => Promise.reject(new Error('connection refused'));
  let third = oldPeer;
  Object.assign(served.backend, {
    membership: {},
    members: [1n, 2n, 3n].map((id) => ({ ...served.backend.members[0]!, id })),
    callPeer: (id: bigint, request: Uint8Array) => (id === 2n ? currentPeer : third)(request, 1n),
  });
  await served.call(kvMethods.Txn, nested(48));
  await expect(served.call(kvMethods.Txn, nested(49))).rejects.toMatchObject({
    status: { code: StatusCode.FAILED_PRECONDITION },
  });
  third = stoppedPeer;
  await expect(served.call(kvMethods.Txn, nested(49))).rejects.toMatchObject({
    status: { code: StatusCode.UNAVAILABLE },
  });
  expect(served.store.appliedIndex).toBe(1n);
  third = currentPeer;
  await served.call(kvMethods.Txn, nested(49));
  third = stoppedPeer;
  expect((await served.call(kvMethods.Txn, nested(49))).header!.revision).toBe(4n);
});
