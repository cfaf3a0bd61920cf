import { concatBytes } from '@tikv-client/codec';
import type { KeyRange, KeyspaceCodec } from '@tikv-client/codec';
import { callStore } from '@tikv-client/connection/internal';
import type { StoreAccess } from '@tikv-client/connection/internal';
import { debugCommands, debugpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';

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

/** Compacts one store, one column family at a time. */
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
  // `write` comes first, because dropping old versions there deletes their values in `default`.
  for (const cf of codec.mode === 'txn' ? ['write', 'default'] : ['default']) {
    await callStore(access, store, debugCommands.Compact, { ...request, cf }, limits);
  }
}

const dataPrefix = Buffer.from('z');

/** Adds the storage engine's data prefix. An empty key stays empty, which means unbounded. */
function engineKey(key: Uint8Array): Uint8Array {
  return key.length === 0 ? key : concatBytes(dataPrefix, key);
}
