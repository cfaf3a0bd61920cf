import { beginMember } from './begin-member.js';
import type { Beginning } from './begin-member.js';
import { openDataDirectory } from '../directory/data-directory.js';
import { resolveNodeOptions } from '../model/node-options.js';
import type { RaftNodeDeps, RaftNodeOptions } from '../model/node-options.js';
import { RaftNode } from '../node/raft-node.js';
import { readMember } from './read-member.js';
import type { StateMachine } from '../model/state-machine.js';

/**
 * Opens the data directory of a member, or begins one with what `begin` says when it is empty. `stateMachine` is fed from the newest
 * snapshot now, and from the log once the node is started.
 * @throws StorageError when the data cannot be read or be trusted, ConfigError for an option that cannot be
 */
export async function openRaftNode<Result>(
  stateMachine: StateMachine<Result>,
  begin: () => Beginning | Promise<Beginning>,
  options: RaftNodeOptions,
  deps: RaftNodeDeps,
): Promise<RaftNode<Result>> {
  const settled = resolveNodeOptions(options);
  const directory = await openDataDirectory(deps.disk, deps.logDisk);
  try {
    let { identity } = directory;
    if (identity === undefined) {
      const beginning = await begin();
      identity = beginning.identity;
      await beginMember(beginning, directory, deps);
    }
    return new RaftNode(await readMember(stateMachine, identity, directory, settled, deps), settled, deps);
  } catch (error) {
    await directory.release();
    throw error;
  }
}
