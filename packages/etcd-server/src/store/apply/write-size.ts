import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { run, settled } from '../coroutine.js';
import type { Coroutine } from '../coroutine.js';
import type { KeyString } from '../key-string.js';
import { keyRange } from '../mvcc/key-range.js';
import type { KeyValueStore } from '../mvcc/key-value-store.js';
import { isByValue, scanLimit } from '../mvcc/range-read.js';
import { deletedKeyBytes, foundKeyBytes } from '../mvcc/read-meter.js';
import type { TurnBudget } from '../work-in-turns.js';
import { needsRecord } from './txn-compare.js';

/** The memory that a write takes for the keys that it reads or deletes, in the units of `ReadMeter`. */
export interface WriteSize {
  heapBytes: number;
  recordBytes: number;
}

/** What one comparison or operation does with a range. */
interface RangeUse {
  readonly key: Uint8Array;
  readonly rangeEnd?: Uint8Array;
  /** The heap for each key that it finds. */
  readonly keyBytes: number;
  /** The maximum number of keys that it finds. */
  readonly found: number;
  /** The maximum number of records that it loads. */
  readonly loaded: number;
}

/** The number of keys visited between two checks of the `TurnBudget`. */
const keysPerStep = 5_000;

/**
 * Estimates from the current index what applying a transaction would take, in its more expensive branch. An entry
 * cannot be rejected for its memory, so this is checked before the write is proposed.
 */
export function writeSize(store: KeyValueStore, txn: rpc.TxnRequest, budget: TurnBudget): Awaitable<WriteSize> {
  return run(sizeOfTxn({ store, budget }, txn, false));
}

interface Measuring {
  readonly store: KeyValueStore;
  readonly budget: TurnBudget;
}

function* sizeOfTxn(measuring: Measuring, txn: rpc.TxnRequest, isNested: boolean): Coroutine<WriteSize> {
  // `--max-txn-ops` bounds the single keys of the outermost transaction, and most transactions have nothing else.
  const matters = (use: RangeUse | undefined): use is RangeUse =>
    use !== undefined && (isNested || (use.rangeEnd?.length ?? 0) > 0);
  const size = { heapBytes: 0, recordBytes: 0 };
  for (const operations of [txn.success, txn.failure]) {
    const branch = { heapBytes: 0, recordBytes: 0 };
    for (const { request } of operations) {
      const use = useOf(request);
      if (matters(use)) add(branch, yield* sizeOfRange(measuring, use));
      else if (request?.$case === 'requestTxn') add(branch, yield* sizeOfTxn(measuring, request.requestTxn, true));
    }
    size.heapBytes = Math.max(size.heapBytes, branch.heapBytes);
    size.recordBytes = Math.max(size.recordBytes, branch.recordBytes);
  }
  for (const compare of txn.compare) {
    const { key, rangeEnd } = compare;
    const loaded = needsRecord(compare) ? Infinity : 0;
    const use = { key, rangeEnd, keyBytes: foundKeyBytes, found: Infinity, loaded };
    if (matters(use)) add(size, yield* sizeOfRange(measuring, use));
  }
  return size;
}

function useOf(request: rpc.RequestOp['request']): RangeUse | undefined {
  if (request?.$case === 'requestRange') {
    const read = request.requestRange;
    if (read.countOnly) return undefined;
    const returned = read.limit > 0n ? Number(read.limit) : Infinity;
    const loaded = isByValue(read) ? scanLimit(read) : read.keysOnly ? 0 : returned;
    return { key: read.key, rangeEnd: read.rangeEnd, keyBytes: foundKeyBytes, found: scanLimit(read), loaded };
  }
  if (request?.$case === 'requestDeleteRange') {
    const { key, rangeEnd, prevKv } = request.requestDeleteRange;
    const keyBytes = deletedKeyBytes + (prevKv ? foundKeyBytes : 0);
    return { key, rangeEnd, keyBytes, found: Infinity, loaded: prevKv ? Infinity : 0 };
  }
  if (request?.$case !== 'requestPut' || !request.requestPut.prevKv) return undefined;
  return { key: request.requestPut.key, keyBytes: foundKeyBytes, found: 1, loaded: 1 };
}

function* sizeOfRange({ store, budget }: Measuring, use: RangeUse): Coroutine<WriteSize> {
  const { index, revision } = store;
  const range = keyRange(use.key, use.rangeEnd ?? new Uint8Array(0));
  let [found, loaded, recordBytes] = [0, 0, 0];
  let after: KeyString | undefined;
  do {
    const part = index.countSome(range, revision, { after, most: keysPerStep });
    found += part.count;
    after = part.last;
    // A count takes whole leaves of the index at once.
    yield* settled(budget.spend(after === undefined ? 1 + (part.count >> 7) : keysPerStep));
  } while (after !== undefined && found < use.found);
  after = undefined;
  while (loaded < use.loaded) {
    const before = loaded;
    after = index.visitSome(range, revision, { after, most: keysPerStep }, ({ bytes }) => {
      recordBytes += bytes;
      return ++loaded < use.loaded;
    });
    yield* settled(budget.spend(after === undefined ? loaded - before : keysPerStep));
    if (after === undefined) break;
  }
  return { heapBytes: Math.min(found, use.found) * use.keyBytes, recordBytes };
}

function add(sum: WriteSize, { heapBytes, recordBytes }: WriteSize): void {
  sum.heapBytes += heapBytes;
  sum.recordBytes += recordBytes;
}
