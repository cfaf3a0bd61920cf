import type { ChildProcess } from 'node:child_process';

/** Ends a process that was started `detached`, and all that it has started: tests that fail leave servers behind. */
export function endGroup(child: ChildProcess): void {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // They have all ended.
  }
}
