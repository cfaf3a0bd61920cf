import { UndeterminedError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import type { RpcInterceptor } from '../src/index.js';
import { ScriptedCluster } from './scripted-cluster.js';
import type { Reply } from './scripted-cluster.js';

const deadlineMs = 4000;

async function failing(replies: readonly Reply[], interceptors?: RpcInterceptor): Promise<unknown> {
  const cluster = new ScriptedCluster();
  const last = replies.at(-1) ?? 'silent';
  cluster.script = [...replies];
  cluster.respond = () => cluster.script.shift() ?? last;
  const { requester, cache } = cluster.create({ attemptTimeoutMs: 1000 });
  const call = requester.send(
    commands.KvCommit,
    kvrpcpb.CommitRequest.fromPartial({ keys: [Buffer.from('k')] }),
    { key: Buffer.from('k'), deadline: deadlineMs, decisive: true, operation: 'commit', interceptors },
    ({ error }) => {
      if (error !== undefined) throw new Error('refused in words');
    },
  );
  const error = await cluster.clock.runUntil(
    call.then(
      () => 'done',
      (reason: unknown) => reason,
    ),
  );
  cache.close();
  return error;
}

const notLeader: Reply = { regionError: { notLeader: {} } };
const lost: Reply = { status: 14, sent: true };
const removed: Reply = { regionError: { message: 'region 1 not found', regionNotFound: {} } };
const lockNotFound: Reply = { response: { error: { retryable: 'Error(Mvcc(Error(TxnLockNotFound { .. })))' } } };
const ioError: Reply = { response: { error: { abort: 'Error(Engine(Error(Other(IoError))))' } } };

describe('a decisive call that fails', () => {
  test.each<[name: string, replies: readonly Reply[], open: boolean]>([
    ['only rejected by the region', [notLeader], false],
    [
      'client-go: integration_tests/2pc_test.go TestFailWithUndeterminedResult: a store that does not know',
      [{ regionError: { undeterminedResult: {} } }, notLeader],
      true,
    ],
    ['nothing was ever sent', [{ status: 14, sent: false }], false],
    ['sent without a response', ['silent'], true],
    ['a response without a body', ['noBody'], true],
    ['a response to another attempt does not settle the lost one', [lost, notLeader], true],
    ['a response settles the lost attempts before it', [lost, lockNotFound], false],
    ['a key error rules out its own attempt', [ioError], false],
    ['an error of the storage engine does not settle a lost attempt', [lost, ioError], true],
    ['a stale command may have been committed', [{ regionError: { staleCommand: {} } }, notLeader], true],
    ['so may the proposal of a removed peer', [removed, notLeader], true],
  ])('%s', async (_name, replies, open) => {
    const error = await failing(replies);
    expect(error).toBeInstanceOf(Error);
    expect(error instanceof UndeterminedError).toBe(open);
  });

  test('is undetermined if an interceptor withholds the response, but not if it never sends', async () => {
    const greedy: RpcInterceptor = {
      name: 'greedy',
      intercept: async (call, next) => {
        await next(call);
        throw new Error('mine');
      },
    };
    const idle: RpcInterceptor = { name: 'idle', intercept: async () => Promise.reject(new Error('not today')) };
    expect(await failing([{ response: {} }], greedy)).toBeInstanceOf(UndeterminedError);
    expect(await failing([notLeader], greedy)).toMatchObject({ message: 'mine' });
    expect(await failing([{ response: {} }], idle)).toMatchObject({ message: 'not today' });
  });
});
