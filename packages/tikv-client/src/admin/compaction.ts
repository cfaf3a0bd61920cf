import { concatBytes } from '@tikv-client/codec';
import type { KeyRange, KeyspaceCodec } from '@tikv-client/codec';
import { debugCommands, debugpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { askStore } from '../stores/ask-stores.js';
import type { StoreAccess } from '../stores/ask-stores.js';

/** How a compaction treats the bottommost level, which holds most data. The names are TiKV's. */
export type BottommostCompaction = 'skip' | 'default' | 'force';

export const bottommostLevels: Readonly<Record<BottommostCompaction, debugpb.BottommostLevelCompaction>> = {
  skip: debugpb.BottommostLevelCompaction.Skip,
  default: debugpb.BottommostLevelCompaction.IfHaveCompactionFilter,
  force: debugpb.BottommostLevelCompaction.Force,
};

export interface CompactionPlan {
  readonly codec: KeyspaceCodec;
  readonly range: KeyRange;
  readonly threads: number;
  readonly bottommost: BottommostCompaction;
}

/** Compacts one store, a column family after the other. */
export async function compactStore(
  access: Pick<StoreAccess, 'rpc'>,
  store: metapb.Store,
  { codec, range, threads, bottommost }: CompactionPlan,
  limits: CallLimits,
): Promise<void> {
  const { startKey, endKey } = codec.encodeRegionRange(range);
  const request = {
    db: debugpb.DB.KV,
    fromKey: engineKey(range.startKey.length === 0 && codec.prefix.length === 0 ? range.startKey : startKey),
    toKey: engineKey(endKey),
    threads,
    bottommostLevelCompaction: bottommostLevels[bottommost],
  };
  // That of versions first: what drops old ones there leaves their values to the other.
  for (const cf of codec.mode === 'txn' ? ['write', 'default'] : ['default']) {
    await askStore(access, store, debugCommands.Compact, { ...request, cf }, limits);
  }
}

const dataPrefix = Buffer.from('z');

/** As the engine of a store has keys of data; empty stays without a bound. */
function engineKey(key: Uint8Array): Uint8Array {
  return key.length === 0 ? key : concatBytes(dataPrefix, key);
}
