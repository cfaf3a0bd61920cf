import { commands } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';

/** Creates an interceptor that counts prewrites by commit protocol, and flushes. */
export function countWays(count: (way: 'twoPhase' | 'asyncCommit' | 'onePhase' | 'flushes') => void): RpcInterceptor {
  return {
    name: 'ways of committing',
    intercept: (call, next) => {
      if (call.command.name === commands.KvPrewrite.name) {
        const { tryOnePc, useAsyncCommit } = call.request as kvrpcpb.PrewriteRequest;
        count(tryOnePc ? 'onePhase' : useAsyncCommit ? 'asyncCommit' : 'twoPhase');
      }
      if (call.command.name === commands.KvFlush.name) count('flushes');
      return next(call);
    },
  };
}
