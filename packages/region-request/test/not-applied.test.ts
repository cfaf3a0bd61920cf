import { UndeterminedError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import type { RpcInterceptor } from '../src/index.js';
import { ScriptedCluster } from './scripted-cluster.js';
import type { Reply } from './scripted-cluster.js';

/** Sends a compare-and-swap whose first attempt gets `reply`. A second attempt would succeed. */
async function swap(reply: Reply, interceptors?: RpcInterceptor): Promise<{ outcome: unknown; attempts: number }> {
  const cluster = new ScriptedCluster();
  cluster.respond = () => (cluster.seen.length === 1 ? reply : { response: {} });
  const { requester, cache } = cluster.create();
  const key = Buffer.from('k');
  const options = { key, deadline: 20_000, repeatable: false, interceptors };
  const call = requester.send(
    commands.RawCompareAndSwap,
    kvrpcpb.RawCASRequest.fromPartial({ key }),
    options,
    () => 'ok',
  );
  const outcome = await cluster.clock.runUntil(call.catch((error: unknown) => error));
  cache.close();
  return { outcome, attempts: cluster.seen.length };
}

const undetermined = { outcome: expect.any(UndeterminedError) as unknown, attempts: 1 };

describe('a write that must not be applied twice', () => {
  test.each<object>([
    { notLeader: {} },
    { epochNotMatch: {} },
    { keyNotInRegion: {} },
    { serverIsBusy: { reason: 'scheduler is busy' } },
    { serverIsBusy: { reason: 'deadline is exceeded' } },
    { message: 'Deadline is exceeded' },
    { storeNotMatch: {} },
    { mismatchPeerId: {} },
    { message: '"[components/raftstore/src/store/util.rs:385]: mismatch peer id 11 != 14"' },
    { message: 'Raft raft: proposal dropped' },
    { message: 'region 1 is missing', regionNotFound: {} },
    { regionNotInitialized: {} },
    { maxTimestampNotSynced: {} },
    { proposalInMergingMode: {} },
    { readIndexNotReady: {} },
    { diskFull: {} },
    { isWitness: {} },
    { RecoveryInProgress: {} },
  ])('is retried after %j', async (regionError) => {
    expect(await swap({ regionError })).toEqual({ outcome: 'ok', attempts: 2 });
  });

  test.each<object>([
    { raftEntryTooLarge: {} },
    { FlashbackInProgress: {} },
    { FlashbackNotPrepared: {} },
    { message: 'invalid max_ts update' },
  ])('fails with a RegionError, not as undetermined, after %j', async (regionError) => {
    expect(await swap({ regionError })).toMatchObject({ outcome: { name: 'RegionError' }, attempts: 1 });
  });

  test.each<object>([
    { message: 'stale command', staleCommand: {} },
    { message: 'region 1 not found', regionNotFound: {} },
    { regionNotFound: {} },
    { undeterminedResult: {}, notLeader: {} },
    { message: 'TiKV is Closing' },
    { message: 'an error of a future release' },
  ])('is undetermined after %j', async (regionError) => {
    expect(await swap({ regionError })).toEqual(undetermined);
  });

  test.each([3, 8, 12, 14])('is undetermined after gRPC status %i', async (status) => {
    expect(await swap({ status, sent: true, message: 'larger than max' })).toEqual(undetermined);
  });

  test('is undetermined when an interceptor replaces its success', async () => {
    const fails: RpcInterceptor = {
      name: 'fails',
      intercept: (call, next) => next(call).then(() => Promise.reject(new Error('no'))),
    };
    const rejects: RpcInterceptor = {
      name: 'rejects',
      intercept: (call, next) =>
        next(call).then(() => kvrpcpb.RawCASResponse.fromPartial({ regionError: { notLeader: {} } })),
    };
    expect(await swap({ response: {} }, fails)).toEqual(undetermined);
    expect(await swap({ response: {} }, rejects)).toEqual(undetermined);
  });
});
