import { compareBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { keyText } from '../../store/txn/key-text.js';
import type { Release } from '../../version/release.js';

const { Op } = kvrpcpb;

interface WithMutations {
  readonly mutations: readonly kvrpcpb.Mutation[];
}

/** A real store's scheduler panics on a write command that has no key to latch, before it looks at the region. */
export function noKeysPanic(keys: readonly unknown[]): string | undefined {
  return keys.length > 0 ? undefined : 'write lock is expected for a command without keys';
}

/**
 * Why a real store panics on the operations of a pessimistic lock request, if it does. An older TiKV version decodes an
 * unknown operation as `Put`, which is invalid in this request.
 */
export function lockOpPanic(release: Release, { mutations }: WithMutations): string | undefined {
  for (const { op } of mutations) {
    if (op === Op.PessimisticLock || (op === Op.SharedPessimisticLock && release.hasSharedLocks)) continue;
    const hint = op === Op.SharedPessimisticLock ? ` (TiKV ${release.version} has no shared locks)` : '';
    return `mismatch Op in pessimistic lock mutations${hint}`;
  }
  return undefined;
}

/** Why a real store panics on the mutations of a prewrite or a flush. */
export function mutationsPanic({ mutations }: WithMutations, release: Release): string | undefined {
  const isForeign = ({ op }: kvrpcpb.Mutation): boolean =>
    op === Op.Rollback || op === Op.PessimisticLock || (op === Op.SharedPessimisticLock && release.hasSharedLocks);
  if (mutations.some(isForeign)) return 'mismatch Op in prewrite mutations';
  return writesKeyTwice(mutations) ? 'two mutations write the same key' : undefined;
}

function writesKeyTwice(mutations: readonly kvrpcpb.Mutation[]): boolean {
  const isAscending = mutations.every(({ key }, at) => at === 0 || compareBytes(mutations[at - 1]!.key, key) < 0);
  if (isAscending) return false;
  const keys = mutations.filter(({ op }) => op !== Op.CheckNotExists).map(({ key }) => keyText(key));
  return new Set(keys).size < keys.length;
}

/**
 * The scan limit from which a store is assumed to run out of memory: 48 GiB, at 48 bytes a row. The threshold of a real
 * store depends on its machine.
 */
const maxScanLimit = 2 ** 30;

/** A real store allocates memory for `limit` rows before it scans, and aborts if it cannot. */
export function scanLimitPanic(limit: number): string | undefined {
  return limit < maxScanLimit ? undefined : `memory allocation for a limit of ${limit} rows failed`;
}
