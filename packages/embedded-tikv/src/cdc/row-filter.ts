import { decodeBytes } from '@tikv-client/codec';
import type { EngineRange } from '@tikv-client/engine';
import type { cdcpb } from '@tikv-client/kvproto';
import { isWithin } from '../region/merge-region.js';
import { containsKey } from '../region/region-range.js';
import type { KeySpan } from '../region/region-range.js';

/** The bits of `txn_source` that name the TiCDC that replicated a write. Higher bits mark imports and schema changes. */
const replicationBits = 0xffn;

/** Decides which CDC rows of a region one subscription receives. */
export class RowFilter {
  /** The encoded keys of the requested range. Both bounds are open if the store ignores the range. */
  readonly range: EngineRange = {};
  readonly #decoded: KeySpan | undefined;
  readonly #filterLoop: boolean;

  /** @param honoursRange False for versions that ignore `start_key` and `end_key`. */
  constructor(request: cdcpb.ChangeDataRequest, region: KeySpan, honoursRange: boolean) {
    this.#filterLoop = request.filterLoop;
    if (!honoursRange || isWithin(region, request)) return;
    try {
      this.#decoded = { startKey: decodeBytes(request.startKey).value, endKey: decodeBytes(request.endKey).value };
      this.range = { start: request.startKey, end: request.endKey };
    } catch {
      // TiKV ignores both bounds if it cannot decode one of them, which includes an empty bound.
    }
  }

  /** Checks only the row's `txn_source`, because the incremental scan is already limited to `range`. */
  passesScanned({ txnSource }: cdcpb.Event_Row): boolean {
    return txnSource === 0n || (txnSource <= replicationBits && !this.#filterLoop);
  }

  passesLive(row: cdcpb.Event_Row): boolean {
    return this.passesScanned(row) && (this.#decoded === undefined || containsKey(this.#decoded, row.key));
  }
}
