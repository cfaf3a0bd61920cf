import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { CallOptions } from './call/options.js';
import { isRecoverableError } from './errors.js';
import type { Lease } from './lease.js';

const giveUpMs = 1_000;

/**
 * Revokes the lease of a lock or campaign that has failed. Await it before reporting the failure, because the program
 * may then close its client. It resolves within a second, and continues in the background. It never rejects.
 *
 * It replaces the deadline in `options`, which may be the cause of the failure.
 */
export async function giveUp(lease: Lease, clock: Clock, options?: CallOptions): Promise<void> {
  // With a short deadline, the call also goes to the next member in time if one hangs.
  const revoked = lease.revoke({ ...options, deadline: clock.now() + giveUpMs }).catch(async (error: Error) => {
    if (isRecoverableError(error)) await lease.revoke({ ...options, deadline: undefined });
  });
  // A user's retry policy or mock can outlast the deadline.
  await waitWithin(revoked, clock, { deadline: clock.monotonic() + giveUpMs }, () => new Error('late')).catch(() => {});
}
