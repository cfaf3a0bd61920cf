/** Bit flags that a transaction keeps for each key. */
export const keyFlags = Object.freeze({
  /** The key is presumed to be absent, and checked when it is locked or prewritten. */
  presumeNotExists: 1 << 0,
  /** A lock is held (pessimistic), or will be taken at commit (optimistic). */
  locked: 1 << 1,
  /** The lock is shared with others. */
  lockedShared: 1 << 2,
  /** The key had a value when it was locked. */
  lockedValueExists: 1 << 3,
  /** Inserted by this transaction. */
  newlyInserted: 1 << 4,
  assertExist: 1 << 5,
  assertNotExist: 1 << 6,
});

/** Flags that survive a revert, because reverting writes does not release locks. */
export const persistentFlags = keyFlags.locked | keyFlags.lockedValueExists | keyFlags.lockedShared;

/** The bits that one flag operation sets and clears. */
interface FlagChange {
  readonly set: number;
  readonly clear: number;
}

const change = (set: number, clear = 0): FlagChange => Object.freeze({ set, clear });
const f = keyFlags;

/** The named operations on a key's flags. One operation can change several bits. */
export const flagOps = Object.freeze({
  setPresumeNotExists: change(f.presumeNotExists),
  deletePresumeNotExists: change(0, f.presumeNotExists),
  setLocked: change(f.locked),
  deleteLocked: change(0, f.locked | f.lockedShared),
  setLockedShared: change(f.locked | f.lockedShared),
  setLockedValueExists: change(f.lockedValueExists),
  setLockedValueNotExists: change(0, f.lockedValueExists),
  setNewlyInserted: change(f.newlyInserted),
  deleteNewlyInserted: change(0, f.newlyInserted),
  setAssertExist: change(f.assertExist, f.assertNotExist),
  setAssertNotExist: change(f.assertNotExist, f.assertExist),
});

/** The name of an operation in `flagOps`. */
export type FlagOp = keyof typeof flagOps;

/** Applies the operations in order, and returns the resulting flags. */
export function applyFlagOps(flags: number, ops: readonly FlagOp[]): number {
  let result = flags;
  for (const op of ops) result = (result & ~flagOps[op].clear) | flagOps[op].set;
  return result;
}

/** The existence assertion in these flags. */
export function assertionOf(flags: number): 'exist' | 'notExist' | 'none' {
  if ((flags & keyFlags.assertExist) !== 0) return 'exist';
  return (flags & keyFlags.assertNotExist) !== 0 ? 'notExist' : 'none';
}
