import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { SeededRandom } from '@tikv-client/runtime';
import { bytes } from './world.js';

/** Few enough keys for commands to overlap. Some are prefixes of others, and some contain the bytes 0x00 or 0xff. */
const keys = ['\0', 'a', 'a\0', 'a/1', 'a/2', 'a/3', 'b', 'b/1', 'c', 'd', 'e', '\xff', '\xff\xff'];
export const leaseIds = [1n, 2n, 255n, -1n];

/** Makes requests, many of them invalid, around a store's current revision. */
export class RandomCommands {
  revision = 1;
  readonly random: SeededRandom;

  constructor(random: SeededRandom) {
    this.random = random;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.random.below(items.length)]!;
  }

  oneIn(count: number): boolean {
    return this.random.below(count) === 0;
  }

  someRevision(): bigint {
    return BigInt(this.oneIn(4) ? this.random.below(this.revision + 2) - 1 : this.revision + 3 - this.random.below(14));
  }

  span(): { key: Uint8Array; rangeEnd: Uint8Array } {
    const rangeEnd = this.oneIn(2) ? '' : this.oneIn(3) ? '\0' : this.pick(keys);
    return { key: bytes(this.pick(keys)), rangeEnd: bytes(rangeEnd) };
  }

  put(): rpc.PutRequest {
    const [ignoreValue, ignoreLease] = [this.oneIn(12), this.oneIn(12)];
    return {
      key: bytes(this.pick(keys)),
      value: bytes(ignoreValue ? '' : this.pick(['', 'x', 'y', 'long'.repeat(20)])),
      lease: !ignoreLease && this.oneIn(3) ? this.pick(leaseIds) : 0n,
      prevKv: this.oneIn(2),
      ignoreValue,
      ignoreLease,
    };
  }

  deleteRange(): rpc.DeleteRangeRequest {
    return { ...this.span(), prevKv: this.oneIn(2) };
  }

  range(): rpc.RangeRequest {
    const filter = (): bigint => (this.oneIn(10) ? this.someRevision() : 0n);
    const isSorted = this.oneIn(2);
    return rpc.RangeRequest.fromPartial({
      ...this.span(),
      limit: BigInt(this.oneIn(2) ? this.random.below(5) - 1 : 0),
      revision: this.oneIn(3) ? this.someRevision() : 0n,
      sortOrder: isSorted ? this.pick([0, 1, 2] as const) : 0,
      sortTarget: isSorted ? this.pick([0, 1, 2, 3, 4] as const) : 0,
      keysOnly: this.oneIn(5),
      countOnly: this.oneIn(8),
      minModRevision: filter(),
      maxModRevision: filter(),
      minCreateRevision: filter(),
      maxCreateRevision: filter(),
    });
  }

  txn(isReadOnly = false, depth = 0): rpc.TxnRequest {
    const some = <Item>(make: () => Item): Item[] => Array.from({ length: this.random.below(3) }, make);
    const operation = (): rpc.RequestOp => {
      const kind = isReadOnly ? 0 : this.random.below(depth < 2 ? 7 : 6);
      if (kind < 2) return { request: { $case: 'requestRange', requestRange: this.range() } };
      if (kind < 5) return { request: { $case: 'requestPut', requestPut: this.put() } };
      if (kind < 6) return { request: { $case: 'requestDeleteRange', requestDeleteRange: this.deleteRange() } };
      return { request: { $case: 'requestTxn', requestTxn: this.txn(false, depth + 1) } };
    };
    return { compare: some(() => this.compare()), success: some(operation), failure: some(operation) };
  }

  compare(): rpc.Compare {
    const operands: NonNullable<rpc.Compare['targetUnion']>[] = [
      { $case: 'version', version: BigInt(this.random.below(3)) },
      { $case: 'createRevision', createRevision: this.someRevision() },
      { $case: 'modRevision', modRevision: this.someRevision() },
      { $case: 'value', value: bytes('x') },
      { $case: 'lease', lease: this.pick([0n, ...leaseIds]) },
    ];
    const target = this.pick([0, 1, 2, 3, 4] as const);
    return { ...this.span(), result: this.pick([0, 1, 2, 3] as const), target, targetUnion: operands[target] };
  }
}
