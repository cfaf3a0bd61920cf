import { FutureTimestampError } from 'tikv-client';
import type { Position } from '../format/head.js';
import { logName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import { decodeLogRow } from '../format/log-row.js';
import { EtcdStoreError } from '../format/store-error.js';
import type { Ownership } from '../read/ownership.js';
import { isUnreachable, readAt } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';
import type { Timing } from '../sequencer/timing.js';

/** The resources of a `SameStoreCheck`. */
export interface SameStoreDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
  readonly timing: Timing;
}

/**
 * Detects that a store was deleted or restored under a running front end. The front end's clients have already seen the
 * revisions up to its current (`adopted`) position, so serving another history would break their watches silently.
 */
export class SameStoreCheck {
  readonly #deps: SameStoreDeps;
  /**
   * The epoch and secret of the sequencer under which the change log was last checked. A restored store gets a new
   * sequencer before its first write.
   */
  #checkedOwner = '';

  constructor(deps: SameStoreDeps) {
    this.#deps = deps;
  }

  /** @throws EtcdStoreError `replaced`, unless the store in TiKV continues from the position `adopted` */
  async verify(adopted: Position, found: Ownership | undefined): Promise<void> {
    if (adopted.batch === 0) return;
    if (found?.head.clusterId === adopted.clusterId) {
      if (found.head.batch >= adopted.batch && found.head.revision >= adopted.revision) {
        if (!(await this.#isRewritten(adopted, found))) return;
      } else if (found.readTs < adopted.readTs) {
        // A commit timestamp can be ahead of PD's clock, if another client has read at a timestamp that PD had not
        // issued.
        throw new FutureTimestampError(adopted.readTs, found.readTs);
      }
    }
    const problem = `the store ${JSON.stringify(this.#deps.layout.name)} was deleted or restored while this front end was running`;
    throw new EtcdStoreError('replaced', `${problem}; restart the front end and its clients`);
  }

  /**
   * Returns whether the adopted revision was written again later, by a restored store whose counters have caught up.
   */
  async #isRewritten({ readTs, revision }: Position, found: Ownership): Promise<boolean> {
    const { layout, tikv, timing } = this.#deps;
    const owner = `${found.head.epoch} ${Buffer.from(found.owner.secret).toString('hex')}`;
    // Watchers that are behind the compact revision are cancelled and must reread their range in any case.
    if (owner === this.#checkedOwner || revision <= Math.max(found.head.compactRevision, 1)) return false;
    const range = { start: layout.log.keyOf(logName(revision, 0)), end: layout.log.end };
    const reader = await readAt(tikv, found.readTs);
    const [row] = await reader.scan(range, { limit: 1, timeoutMs: timing.stallMs }).catch((error: unknown) => {
      // A front end that cannot reach the change log's region must still follow the sequencer, to forward writes and
      // lease renewals.
      if (isUnreachable(error)) return [];
      throw error;
    });
    this.#checkedOwner = owner;
    return row !== undefined && decodeLogRow(row.value).baseTs >= readTs;
  }
}
