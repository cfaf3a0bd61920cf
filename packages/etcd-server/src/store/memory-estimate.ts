import { createMemoryEngine, WriteBatch } from '@tikv-client/engine';
import { KeyStates } from './key-states.js';
import { attachmentBytes, encodeLease, leaseBytes, leaseKey } from './lease/lease-table.js';
import { checksumBytes } from './mvcc/checksum-ledger.js';
import { historyHeapBytes } from './mvcc/key-history.js';
import { readRecordFields } from './mvcc/record.js';
import { decodeRevisionKey, revisionKey } from './mvcc/revision.js';
import type { StoreMemory } from './served-store.js';
import type { StoredPair } from './store-snapshot.js';

/** The state of a key: two flags, and above them the number of its revisions. */
const [live, leased, oneRevision] = [1, 2, 4];

/** Predicts `EtcdStore.memory` from a stream of stored pairs, without holding them. */
export class MemoryEstimate {
  readonly #keys = new KeyStates();
  readonly #store = { heapBytes: 0, externalBytes: 0, liveKeys: 0 };
  readonly #engine = { heapBytes: 0, externalBytes: 0 };

  /** The memory with an engine on disk. It includes the checksums that the first compaction adds. */
  get onDisk(): StoreMemory {
    return { ...this.#store };
  }

  /** The memory with the memory engine. */
  get inMemory(): StoreMemory {
    const { heapBytes, externalBytes, liveKeys } = this.#store;
    const engine = this.#engine;
    return { heapBytes: heapBytes + engine.heapBytes, externalBytes: externalBytes + engine.externalBytes, liveKeys };
  }

  /** Adds pairs. The records of a key must come in revision order. */
  add(pairs: readonly StoredPair[]): void {
    const batch = new WriteBatch();
    for (const { family, key, value } of pairs) {
      batch.put(key, value);
      if (family === 'key') this.#addRecord(value, decodeRevisionKey(key).tombstone);
      else if (family === 'lease') this.#store.heapBytes += leaseBytes;
    }
    // Only the engine knows what its pairs take.
    const engine = createMemoryEngine({ packValues: true });
    engine.write(batch);
    const { heapBytes, externalBytes } = engine.memoryUse();
    this.#engine.heapBytes += heapBytes;
    this.#engine.externalBytes += externalBytes;
  }

  /** Adds encoded `mvccpb.KeyValue` messages, each as a new revision. */
  addRecords(records: readonly Uint8Array[]): void {
    this.add(records.map((value, sub) => ({ family: 'key', key: revisionKey(1, sub, false), value })));
  }

  addLease(id: bigint): void {
    this.add([{ family: 'lease', key: leaseKey(id), value: encodeLease({ ttl: 1n, remainingTtl: 0n }) }]);
  }

  #addRecord(record: Uint8Array, isTombstone: boolean): void {
    const { key, lease } = readRecordFields(record);
    const flags = isTombstone ? 0 : live + (lease === 0n ? 0 : leased);
    this.#store.externalBytes += checksumBytes;
    this.#keys.update(key, (before) => {
      const after = before - (before % oneRevision) + oneRevision + flags;
      this.#store.heapBytes += heapOf(key.length, after) - heapOf(key.length, before);
      this.#store.liveKeys += (after & live) - (before & live);
      return after;
    });
  }
}

function heapOf(keyLength: number, state: number): number {
  if (state === 0) return 0;
  const attachment = (state & leased) === 0 ? 0 : attachmentBytes + keyLength;
  return historyHeapBytes(keyLength, Math.floor(state / oneRevision)) + attachment;
}
