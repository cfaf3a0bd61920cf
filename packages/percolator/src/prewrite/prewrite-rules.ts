import type { kvrpcpb } from '@tikv-client/kvproto';

/** The check that a mutation's `pessimistic_actions` entry requests. */
export type Check =
  /** `DO_PESSIMISTIC_CHECK`: the transaction must hold a pessimistic lock on the key. */
  | 'lock'
  /** `DO_CONSTRAINT_CHECK`: check for conflicts as an optimistic transaction does. */
  | 'constraint'
  /** `SKIP_PESSIMISTIC_CHECK`, and every mutation of an optimistic transaction. */
  | 'none';

/** The parameters that all mutations of one request share. */
export interface PrewriteRules {
  readonly startTs: bigint;
  readonly primary: Uint8Array;
  readonly pessimistic: boolean;
  /** 0 in optimistic transactions. */
  readonly forUpdateTs: bigint;
  readonly ttlMs: bigint;
  readonly txnSize: bigint;
  readonly minCommitTs: bigint;
  readonly skipConstraintCheck: boolean;
  readonly isRetry: boolean;
  readonly assertionLevel: kvrpcpb.AssertionLevel;
  readonly txnSource: bigint;
  /** The generation (sequence number) of a KvFlush, or 0 for a prewrite. */
  readonly generation: bigint;
}

/** One mutation with its per-key parameters from the request. */
export interface PrewriteMutation {
  readonly mutation: kvrpcpb.Mutation;
  readonly check: Check;
  /** The pessimistic lock must have exactly this `for_update_ts`. */
  readonly expectedForUpdateTs: bigint | undefined;
}

/** Whether to skip the constraint check, which examines a key's newest record for a write conflict. */
export function skipsConstraint(rules: PrewriteRules, check: Check): boolean {
  if (!rules.pessimistic) return rules.skipConstraintCheck;
  if (check === 'constraint') return false;
  return check === 'lock' || !rules.isRetry;
}
