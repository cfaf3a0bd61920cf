import type { kvrpcpb } from '@tikv-client/kvproto';
import type { TransactionCore } from '../state/transaction-core.js';

/**
 * KvFlush: a prewrite that can be repeated for the same keys. `generation` numbers the flushes, and the write with the
 * highest number wins.
 */
export function flushRequest(
  { startTs, assertionLevel }: TransactionCore,
  primaryKey: Uint8Array,
  flush: { readonly mutations: kvrpcpb.Mutation[]; readonly generation: bigint; readonly lockTtlMs: bigint },
): kvrpcpb.FlushRequest {
  const { mutations, generation, lockTtlMs: lockTtl } = flush;
  const minCommitTs = startTs + 1n;
  return { context: undefined, mutations, primaryKey, startTs, minCommitTs, generation, lockTtl, assertionLevel };
}
