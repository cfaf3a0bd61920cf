import { commands } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';

/** The client's minimum TTL for the locks of a small transaction, and for pipelined flushes. */
const defaultTtlMs = { prewritten: 3000n, flushed: 20_000n } as const;

/**
 * Creates an interceptor that changes the TTL of written locks. Short TTLs expire while their client is still alive.
 */
export function lockLives(lives: { readonly prewritten: number; readonly flushed: number }): RpcInterceptor {
  const shortened = (lockTtl: bigint, kind: keyof typeof defaultTtlMs): bigint =>
    lockTtl - defaultTtlMs[kind] + BigInt(lives[kind]);
  return {
    name: 'lock lives',
    intercept: (call, next) => {
      if (call.command.name === commands.KvPrewrite.name) {
        const request = call.request as kvrpcpb.PrewriteRequest;
        return next({ ...call, request: { ...request, lockTtl: shortened(request.lockTtl, 'prewritten') } });
      }
      if (call.command.name === commands.KvFlush.name) {
        const request = call.request as kvrpcpb.FlushRequest;
        return next({ ...call, request: { ...request, lockTtl: shortened(request.lockTtl, 'flushed') } });
      }
      return next(call);
    },
  };
}
