import type { ChildProcess } from 'node:child_process';

/** Kills a process that was started `detached`, and all its descendants. Failed tests can leave servers behind. */
export function endGroup(child: ChildProcess): void {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // All processes of the group have already exited.
  }
}
