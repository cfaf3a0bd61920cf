import { InvalidArgumentError, checkTimestamp } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { CommitConstraints } from './commit-constraints.js';
import type { CommitWait } from '../timestamp/timestamp-wait.js';

/** Options of `commit`. */
export interface CommitOptions extends CallOptions {
  /**
   * Commits above this timestamp, which orders the commit after a read made elsewhere at that timestamp. The commit
   * waits for PD to pass it, and fails with `CommitTsLagError` if that takes too long.
   */
  readonly waitUntilTs?: bigint | undefined;
  /** Maximum wait for `waitUntilTs`, in milliseconds. 0 does not wait. @default 1000 */
  readonly waitTimeoutMs?: number | undefined;
  /**
   * Called with the commit timestamp before anything is committed. Returning `false` fails the commit with
   * `CommitTsTooLargeError`. It forces two-phase commit, because in the other protocols the stores choose the
   * timestamp.
   */
  readonly acceptCommitTs?: ((commitTs: bigint) => boolean) | undefined;
  /**
   * Validates an assumption of the writes, such as a table's schema. An exception fails the commit. Two-phase commit
   * passes the commit timestamp. 1PC and async commit pass the current timestamp before the prewrite, and the
   * assumption must then hold for two more seconds.
   */
  readonly checkSchema?: ((timestamp: bigint) => void | Promise<void>) | undefined;
}

export const commitOptionNames: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...(['waitUntilTs', 'waitTimeoutMs', 'acceptCommitTs', 'checkSchema'] satisfies (keyof CommitOptions)[]),
]);

/** client-go: the default of SetCommitWaitUntilTSOTimeout. */
const defaultTimeoutMs = 1000;

const noConstraints: CommitConstraints = Object.freeze({
  wait: undefined,
  acceptCommitTs: undefined,
  checkSchema: undefined,
});

export function resolveCommitConstraints(options: CommitOptions | undefined): CommitConstraints {
  if (options === undefined) return noConstraints;
  const { acceptCommitTs, checkSchema } = options;
  for (const [name, check] of Object.entries({ acceptCommitTs, checkSchema })) {
    if (check === undefined || typeof check === 'function') continue;
    throw InvalidArgumentError.of(`options.${name}`, 'a function', check);
  }
  return { wait: resolveCommitWait(options), acceptCommitTs, checkSchema };
}

function resolveCommitWait(options: CommitOptions | undefined): CommitWait | undefined {
  const untilTs: unknown = options?.waitUntilTs;
  const timeoutMs: unknown = options?.waitTimeoutMs ?? defaultTimeoutMs;
  if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) {
    throw InvalidArgumentError.of('options.waitTimeoutMs', 'a number of at least 0', timeoutMs);
  }
  return untilTs === undefined ? undefined : { untilTs: checkTimestamp('options.waitUntilTs', untilTs, 0n), timeoutMs };
}
