/** The timestamps below which no client reads any more. */
export interface GcSafePoints {
  /** The cluster's safe point, or 0. Stores apply it to all keys. */
  readonly common: bigint;
  /** The safe points of keyspaces that manage their own GC, by ID. Stores ignore them, as TiKV does. */
  readonly keyspaces: ReadonlyMap<number, bigint>;
}
