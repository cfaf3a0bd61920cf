import { kvrpcpb } from '@tikv-client/kvproto';
import type { TransactionCore } from '../state/transaction-core.js';

const nothing = new Uint8Array(0);

/** KvCommit: turns a transaction's locks into commit records. */
export function commitRequest(
  { startTs, primary = nothing }: TransactionCore,
  keys: Uint8Array[],
  commitTs: bigint,
  role: 'primary' | 'secondary',
  useAsyncCommit = false,
): kvrpcpb.CommitRequest {
  return {
    context: undefined,
    startVersion: startTs,
    keys,
    commitVersion: commitTs,
    commitRole: role === 'primary' ? kvrpcpb.CommitRole.Primary : kvrpcpb.CommitRole.Secondary,
    primaryKey: primary,
    useAsyncCommit,
    isTxnFile: false,
  };
}
