/** Describes the work that metrics and tracing observe: a call, a flush or a lock resolution. */
export type ObservedWork =
  | { readonly name: 'get' | 'batchGet' | 'lockKeys' | 'rollback'; readonly startTs: bigint }
  | {
      /** A commit, which resolves to `{ commitTs, mode }`, or a flush of a pipelined transaction. */
      readonly name: 'commit' | 'flush';
      readonly startTs: bigint;
      readonly keys: number;
      /** Total size of the keys and values. */
      readonly bytes: number;
    }
  | {
      /** Resolution of the locks that block a read or a write. */
      readonly name: 'resolveLocks';
      /** Start timestamp of the blocked transaction or snapshot, or 0n if it is irrelevant. */
      readonly startTs: bigint;
      readonly locks: number;
      readonly access: 'read' | 'write';
    };

/** A wrapper for metrics and tracing. It must call `work` immediately and exactly once, and return its result. */
export type ObserveWork = <T>(about: ObservedWork, work: () => Promise<T>) => Promise<T>;
