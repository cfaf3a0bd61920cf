import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';

/** Keys and values as text. */
export type Pairs = ReadonlyMap<string, string>;

interface Version {
  readonly commitTs: bigint;
  readonly value: string | undefined;
}

interface Prewritten {
  readonly primary: Uint8Array;
  readonly writes: Map<string, string | undefined>;
}

/** Decodes the scenario's keys and values, which are ASCII. */
export function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1');
}

/**
 * A record of every version that was ever committed to a cluster, including those that garbage collection has removed.
 * It takes the writes from all clients' prewrite requests and each outcome from the stores, so it also knows the
 * commits of killed processes.
 */
export class CommitLog {
  readonly #cluster: EmbeddedCluster;
  readonly #keyspaceBytes: number;
  readonly #undecided = new Map<bigint, Prewritten>();
  readonly #decided = new Set<bigint>();
  readonly #versions = new Map<string, Version[]>();

  /** Records the prewrites. Every client of the cluster must use this interceptor. */
  readonly interceptor: RpcInterceptor = {
    name: 'commit-log',
    intercept: async (call, next) => {
      if (call.command.name === 'KvPrewrite') this.#addWrites(call.request as kvrpcpb.PrewriteRequest);
      const response = await next(call);
      if (call.command.name !== 'KvScan') this.#readOutcomes();
      return response;
    },
  };

  /** `keyspaceBytes` is the length of the prefix that keys have on the wire. */
  constructor(cluster: EmbeddedCluster, keyspaceBytes: number) {
    this.#cluster = cluster;
    this.#keyspaceBytes = keyspaceBytes;
  }

  /** Whether the outcome of every transaction that holds a lock is known. */
  isSettled(): boolean {
    this.#readOutcomes();
    return this.#cluster.locks().every(({ lock }) => !this.#undecided.has(lock.startTs));
  }

  /** Returns the pairs with a prefix at a timestamp. It is exact while the log is settled. */
  at(timestamp: bigint, prefix: string): Pairs {
    const pairs = new Map<string, string>();
    for (const [key, versions] of this.#versions) {
      if (!key.startsWith(prefix)) continue;
      let newest: Version | undefined;
      for (const version of versions) {
        if (version.commitTs <= timestamp && version.commitTs > (newest?.commitTs ?? 0n)) newest = version;
      }
      if (newest?.value !== undefined) pairs.set(key, newest.value);
    }
    return pairs;
  }

  /** Looks up the primary keys of undecided transactions. It has to run before garbage collection removes their records. */
  #readOutcomes(): void {
    for (const [startTs, { primary, writes }] of this.#undecided) {
      const outcome = this.#cluster.mvcc(primary).writes.find(({ record }) => record.startTs === startTs);
      if (outcome === undefined) continue;
      this.#undecided.delete(startTs);
      this.#decided.add(startTs);
      if (outcome.record.kind === 'rollback') continue;
      for (const [key, value] of writes) {
        const versions = this.#versions.get(key) ?? [];
        versions.push({ commitTs: outcome.commitTs, value });
        this.#versions.set(key, versions);
      }
    }
  }

  #addWrites({ startVersion, primaryLock, mutations }: kvrpcpb.PrewriteRequest): void {
    if (this.#decided.has(startVersion)) return;
    const known = this.#undecided.get(startVersion) ?? { primary: Uint8Array.from(primaryLock), writes: new Map() };
    this.#undecided.set(startVersion, known);
    for (const { op, key, value } of mutations) {
      if (op === kvrpcpb.Op.Lock) continue;
      known.writes.set(textOf(key.subarray(this.#keyspaceBytes)), op === kvrpcpb.Op.Del ? undefined : textOf(value));
    }
  }
}

/** Describes how `actual` differs from `expected`, or returns undefined if they are equal. */
export function differenceOf(actual: Pairs, expected: Pairs): string | undefined {
  const keys = [...new Set([...expected.keys(), ...actual.keys()])];
  const wrong = keys.filter((key) => actual.get(key) !== expected.get(key));
  const [first] = wrong;
  if (first === undefined) return undefined;
  const show = (pairs: Pairs): string => JSON.stringify(pairs.get(first)?.substring(0, 12)) ?? 'absent';
  return `has ${actual.size} keys for ${expected.size}, and ${wrong.length} differ: ${first} is ${show(actual)}, not ${show(expected)}`;
}
