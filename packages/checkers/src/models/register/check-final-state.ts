import type { Attempt } from '../../history/attempt.js';
import type { Value } from '../../history/value.js';

/** A key whose final value no write explains. */
export interface LostWrite {
  /** The key, as `keyOf` represents it. */
  readonly key: string;
  /** The key's final value. */
  readonly found: Value;
  /** The acknowledged write that the final value should reflect or supersede. If there are several, it is the last. */
  readonly lost: Attempt | undefined;
}

/** The result of `checkFinalState`. */
export interface FinalStateVerdict {
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of keys checked. */
  readonly keys: number;
  /** The number of acknowledged writes checked. */
  readonly acknowledgedWrites: number;
  /** The keys whose final value is wrong. */
  readonly lost: readonly LostWrite[];
}

/**
 * Checks that every acknowledged write is in the final state or was overwritten. A key's final value must come from a
 * write after which no other write was both sent and acknowledged. A write with an unknown outcome may take effect at
 * any time, so its value is always accepted.
 *
 * This is weaker than linearizability, and independent of its search. Read `final` after every call has completed.
 */
export function checkFinalState(
  keys: ReadonlyMap<string, readonly Attempt[]>,
  final: (key: string) => Value,
): FinalStateVerdict {
  const lost: LostWrite[] = [];
  let acknowledgedWrites = 0;
  for (const [key, attempts] of keys) {
    const writes = attempts.filter(mayWrite);
    const acknowledged = writes.filter(isAcknowledged);
    acknowledgedWrites += acknowledged.length;
    const last = acknowledged.reduce<Attempt | undefined>(
      (a, b) => (a === undefined || b.invoked > a.invoked ? b : a),
      undefined,
    );
    const found = final(key);
    const explained =
      writes.some((write) => written(write) === found && !(write.completed < (last?.invoked ?? 0))) ||
      (found === null && last === undefined);
    if (!explained) lost.push({ key, found, lost: last });
  }
  return { ok: lost.length === 0, keys: keys.size, acknowledgedWrites, lost };
}

function mayWrite(attempt: Attempt): boolean {
  if (attempt.op === 'get' || attempt.outcome === 'fail') return false;
  return attempt.op !== 'compareAndSwap' || attempt.output?.swapped !== false;
}

/**
 * Whether a write certainly took effect. A compare-and-swap without a reported result may have written the final value,
 * but its absence from the final state is not a lost write.
 */
function isAcknowledged({ outcome, op, output }: Attempt): boolean {
  return outcome === 'ok' && (op !== 'compareAndSwap' || output?.swapped === true);
}

function written(write: Attempt): Value {
  return write.op === 'delete' ? null : (write.input.value ?? null);
}
