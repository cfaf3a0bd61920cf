import type { StateMachine } from '@tikv-client/replication';
import { bootstrapMember } from './bootstrap-member.js';
import type { BootstrapPlan } from './bootstrap-member.js';
import { missingIdentity, openDataDirectory } from '../directory/data-directory.js';
import { assertNoUnfinishedRestore } from '../directory/restore-marker.js';
import { findSegments } from '../log/raft-log.js';
import { resolveNodeOptions } from '../model/node-options.js';
import type { RaftNodeDeps, RaftNodeOptions } from '../model/node-options.js';
import { RaftNode } from '../node/raft-node.js';
import { checkApplied, checkMember } from './check-member.js';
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
export function openRaftNode<Result>(
  stateMachine: StateMachine<Result>,
  bootstrap: () => BootstrapPlan | Promise<BootstrapPlan>,
  options: RaftNodeOptions,
  deps: RaftNodeDeps,
): Promise<RaftNode<Result>> {
  return loadRaftNode(() => Promise.resolve(stateMachine), bootstrap, options, deps);
}

/**
 * Like `openRaftNode`, for a state machine whose files change when they are opened. `load` is called once the directories
 * are locked and checked. Before it changes a file, it passes the index that it would open with to `check`, which
 * throws a StorageError if the member cannot continue from there.
 */
export async function loadRaftNode<Result>(
  load: (check: (appliedIndex: bigint) => void) => Promise<StateMachine<Result>>,
  bootstrap: () => BootstrapPlan | Promise<BootstrapPlan>,
  options: RaftNodeOptions,
  deps: RaftNodeDeps,
): Promise<RaftNode<Result>> {
  const resolved = resolveNodeOptions(options);
  const directory = await openDataDirectory(deps.disk, deps.logDisk);
  try {
    let { identity } = directory;
    let stateMachine: StateMachine<Result> | undefined;
    if (identity === undefined) {
      await assertNoUnfinishedRestore(deps.disk);
      stateMachine = await load(assertNothingApplied);
      assertNothingApplied(stateMachine.appliedIndex);
      identity = await bootstrapMember(await bootstrap(), directory, deps);
    }
    const checked = await checkMember(identity, { disk: deps.disk, logDisk: directory.logDisk }, resolved);
    stateMachine ??= await load((appliedIndex) => checkApplied(checked, appliedIndex));
    return new RaftNode(await recoverMember(stateMachine, checked, directory, resolved, deps), resolved, deps);
  } catch (error) {
    await directory.release();
    throw error;
  }
}

function assertNothingApplied(appliedIndex: bigint): void {
  if (appliedIndex > 0n) throw missingIdentity("the state machine's storage");
}

/**
 * Rejects the directories that `openRaftNode` would reject before it reads the log. Call it before creating other
 * files in them.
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
