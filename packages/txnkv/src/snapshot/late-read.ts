import { equalBytes } from '@tikv-client/codec';
import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import type { State } from '../state/transaction-state.js';
import type { ReadComponents } from './components.js';
import { SnapshotReader } from './snapshot-reader.js';

/** It is not a `ReadConflictError`, because a caller must not repeat a transaction that has committed. */
export function lateReadError(): Error {
  return new InvalidArgumentError(
    'a serializable read',
    'awaited before commit()',
    'one that finished later and could not be validated (this does not stop the commit)',
  );
}

/**
 * Validates a point read that finished after its transaction's commit had begun. It waits for the `commit`, and throws
 * unless the keys have the same values at the commit timestamp.
 */
export async function validateLateRead(
  components: ReadComponents,
  commit: Promise<State>,
  results: readonly { readonly key: Uint8Array; readonly value: Uint8Array | undefined }[],
  limits: CallLimits,
): Promise<void> {
  const late = (): Error => new DeadlineExceededError({ what: "a read that waits for its transaction's commit" });
  const state = await waitWithin(commit, components.clock, limits, late);
  if (state.kind === 'rolledBack') return;
  if (state.kind !== 'committed' || state.commitTs === undefined) throw lateReadError();
  const keys = results.map(({ key }) => key);
  const values = await new SnapshotReader(components, state.commitTs, { cache: false }).batchGet(keys, limits);
  results.forEach(({ value }, at) => {
    const committed = values[at];
    if (value && committed ? !equalBytes(value, committed) : value !== committed) throw lateReadError();
  });
}
