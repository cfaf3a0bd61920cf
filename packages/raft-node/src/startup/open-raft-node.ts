import type { StateMachine } from '@tikv-client/replication';
import { bootstrapMember } from './bootstrap-member.js';
import type { BootstrapPlan } from './bootstrap-member.js';
import { missingIdentity, openDataDirectory } from '../directory/data-directory.js';
import { assertNoUnfinishedRestore } from '../directory/restore-marker.js';
import { findSegments } from '../log/raft-log.js';
import { resolveNodeOptions } from '../model/node-options.js';
import type { RaftNodeDeps, RaftNodeOptions } from '../model/node-options.js';
import { RaftNode } from '../node/raft-node.js';
import { recoverMember } from './recover-member.js';

/**
 * Opens a member's data directory. If it is empty, `bootstrap` is called to decide how the member starts.
 * `stateMachine` is restored from the newest snapshot now, and receives the log after it once the node is started.
 *
 * @throws StorageError if the data cannot be read or trusted
 * @throws ConfigError if an option is invalid
 * @example
 * const node = await openRaftNode(counter, () => ({ kind: 'bootstrap', identity, members }), { name: 'a' }, deps);
 * await listener.listen(node.peerHandlers, { address: '127.0.0.1:2380' });
 * node.start();
 * const sum = await node.propose(Uint8Array.of(2));
 */
export async function openRaftNode<Result>(
  stateMachine: StateMachine<Result>,
  bootstrap: () => BootstrapPlan | Promise<BootstrapPlan>,
  options: RaftNodeOptions,
  deps: RaftNodeDeps,
): Promise<RaftNode<Result>> {
  const resolved = resolveNodeOptions(options);
  const directory = await openDataDirectory(deps.disk, deps.logDisk);
  try {
    let { identity } = directory;
    if (identity === undefined) {
      await assertNoUnfinishedRestore(deps.disk);
      if (stateMachine.appliedIndex > 0n) throw missingIdentity("the state machine's storage");
      identity = await bootstrapMember(await bootstrap(), directory, deps);
    }
    return new RaftNode(await recoverMember(stateMachine, identity, directory, resolved, deps), resolved, deps);
  } catch (error) {
    await directory.release();
    throw error;
  }
}

/**
 * Rejects the directories that `openRaftNode` would reject before it reads the log. Call it before a state machine
 * creates its own files in them.
 * @throws StorageError
 */
export async function checkDirectories({ disk, logDisk }: Pick<RaftNodeDeps, 'disk' | 'logDisk'>): Promise<void> {
  const directory = await openDataDirectory(disk, logDisk);
  try {
    if (directory.identity === undefined) await assertNoUnfinishedRestore(disk);
    else await findSegments(directory.logDisk);
  } finally {
    await directory.release();
  }
}
