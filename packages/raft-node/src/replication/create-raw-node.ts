import { RawNode } from '@tikv-client/raft';
import type { Logger } from '@tikv-client/runtime';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import { entryOverheadBytes } from './entry-memory.js';
import type { OpenedMember } from './opened-member.js';

/**
 * The maximum bytes of unacknowledged entries per follower. It is below the queue size at which a `PeerLink` drops
 * appends, which Raft would have to resend.
 */
const maxInflightBytes = 16 * 1024 * 1024;

/** Configures the Raft core for one member. A tick is one heartbeat interval. */
export function createRawNode(
  { identity, storage, applied }: OpenedMember<unknown>,
  options: ResolvedNodeOptions,
  { random, logger }: RaftNodeDeps,
  rateLimited: Logger,
): RawNode {
  return new RawNode({
    id: identity.memberId,
    storage,
    random,
    electionTick: electionTicks(options),
    heartbeatTick: 1,
    applied,
    asyncStorageWrites: true,
    maxInflightMsgs: 512,
    maxInflightBytes,
    // A call of `apply` cannot be interrupted. This size limits it to a few thousand small entries.
    maxCommittedSizePerReady: 256 * 1024,
    // A proposal stays in the log after its caller times out. Without a bound, such proposals would fill memory while a
    // quorum's disks stall.
    maxUncommittedEntriesSize: options.maxPendingBytes,
    entryOverheadBytes,
    checkQuorum: true,
    followersConfirmOwnReads: true,
    preVote: options.preVote,
    logger: {
      debug: (line) => logger.debug(line),
      // Raft logs this line for overlapping writes, which are routine here.
      info: (line) => (line.startsWith('entry at index') ? logger.debug(line) : logger.info(line)),
      warn: (line) => rateLimited.warn(line),
      error: (line) => logger.error(line),
    },
  });
}

export function electionTicks({ electionMs, heartbeatMs }: ResolvedNodeOptions): number {
  return Math.ceil(electionMs / heartbeatMs);
}
