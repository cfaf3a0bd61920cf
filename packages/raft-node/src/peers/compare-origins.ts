import type { Membership } from '../membership/membership.js';
import type { Origin } from '../model/origin.js';
import type { PeerAddressing } from './peer-protocol.js';

interface Receiver {
  readonly origin: Origin | undefined;
  readonly membership: Membership;
  /** The commit index. */
  readonly committed: bigint;
}

/**
 * Decides whether a caller shares this member's history. Returns the reason to reject the caller, or the origin that
 * this member lacks and must adopt, or neither.
 */
export function compareOrigins(
  { origin: own, membership, committed }: Receiver,
  { from, to, origin }: PeerAddressing,
): { readonly mismatch?: string; readonly adopt?: Origin } {
  if (origin === undefined) return {};
  const theirs = origin === 'none' ? undefined : origin;
  if (own?.digest === theirs?.digest) return {};
  if (own === undefined) {
    // This member has no history yet, or it was added to the caller's.
    if (committed === 0n || !theirs!.founders.includes(to)) return { adopt: theirs! };
  } else if (theirs === undefined) {
    // The caller was added to this history, and has yet to adopt its origin.
    if (!own.founders.includes(from) && (membership.get(from) !== undefined || membership.wasRemoved(from))) return {};
  }
  const remedy =
    'Restore the same file on all members, or remove the member that differs and add it again with an empty data directory';
  return { mismatch: `history mismatch: ${describe(to, own)}, and ${describe(from, theirs)}. ${remedy}` };
}

function describe(id: bigint, origin: Origin | undefined): string {
  return `member ${id.toString(16)} ${origin === undefined ? 'records no restore' : `descends from restore ${origin.digest}`}`;
}
