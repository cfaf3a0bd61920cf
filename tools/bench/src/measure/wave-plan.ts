/** What the `per-call` benchmark passes to a load generator. */
export interface WavePlan {
  /** The TiKV client, the etcd client, or plain gRPC calls to etcd's API. */
  readonly client: 'tikv' | 'etcd' | 'grpc';
  /** A name in `load/operations.ts` for the TiKV client, and otherwise `get` or `put`. */
  readonly call: string;
  readonly endpoints: readonly string[];
  /** The number of calls in a wave. */
  readonly inFlight: number;
  /** This generator's index among `sides`. Generators that share a TiKV cluster lock different keys. */
  readonly side: number;
  readonly sides: number;
}
