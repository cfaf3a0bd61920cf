import { RaftLog, readLog } from '../src/log/raft-log.js';
import type { RaftLogDeps, RaftLogOptions } from '../src/log/raft-log.js';

/** Reads a log and opens it for writing, without the checks of a member's start. */
export async function openLog(deps: RaftLogDeps, options?: RaftLogOptions, fromIndex?: bigint) {
  const stored = await readLog(deps.disk, fromIndex);
  return { log: await RaftLog.resume(stored, deps, options), recovered: stored.recovered };
}
