import { mvccpb } from '@tikv-client/etcd-proto';
import type { Change } from '../../src/store/mvcc/key-value-store.js';
import type { Watcher, WatchTarget } from '../../src/store/watch/watcher.js';

/** Records a watcher's events, one line per revision. */
export class ScriptWatcher implements WatchTarget {
  isBlocked = false;
  #lines: string[] = [];

  take(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }

  sendEvents(_watcher: Watcher, changes: readonly Change[]): void {
    const revisions = new Map<number, string[]>();
    for (const change of changes) {
      const known = revisions.get(change.main);
      if (known === undefined) revisions.set(change.main, [describe(change)]);
      else known.push(describe(change));
    }
    for (const [revision, events] of revisions) this.#lines.push(`${revision}: ${events.join(', ')}`);
  }

  sendCompacted(_watcher: Watcher, compactRevision: number): void {
    this.#lines.push(`compacted at ${compactRevision}`);
  }

  sendFailure(_watcher: Watcher, error: unknown): void {
    this.#lines.push(`failed: ${String(error)}`);
  }

  caughtUp(): void {}
}

function describe({ key, deleted, created, record }: Change): string {
  if (deleted) return `delete ${key}`;
  return `put ${key}=${Buffer.from(mvccpb.KeyValue.decode(record).value).toString()} (${created})`;
}
