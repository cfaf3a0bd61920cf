import { commands } from '@tikv-client/kvproto';
import type { AnyCommand, DeepPartial, kvrpcpb } from '@tikv-client/kvproto';
import { SeededRandom } from '@tikv-client/runtime';
import type { ApiVersion } from '../peers.js';

/** One request of a history. */
export interface Step {
  readonly command: AnyCommand;
  /** The fields that differ from their defaults. The connection adds the region to the context. */
  readonly request: { readonly context?: Partial<kvrpcpb.Context> };
}

/** The keys and timestamps of one run of a history. No other run uses them, so the stores need no reset. */
export interface Scope {
  readonly api: ApiVersion;
  readonly prefix: Uint8Array;
  /** What the client sends as the end of an unbounded range: nothing, or under API v2 the end of the keyspace. */
  readonly openEnd: Uint8Array;
  /** The first of `scopeMs` milliseconds of timestamps. Both PDs have issued them, and neither store has seen them. */
  readonly firstTs: bigint;
}

/** A list of requests. It has the same steps in every scope, so that any part of it can be run again. */
export interface History {
  readonly name: string;
  readonly mode: 'raw' | 'txn';
  readonly steps: (scope: Scope) => readonly Step[];
}

export const scopeMs = 8n;
export const logicalBits = 18n;
export const maxUint64 = 2n ** 64n - 1n;
export const noBytes: Uint8Array = new Uint8Array(0);

type Commands = typeof commands;
type RequestOf<Name extends keyof Commands> = ReturnType<Commands[Name]['request']['decode']>;

export function step<Name extends keyof Commands>(name: Name, request: DeepPartial<RequestOf<Name>>): Step {
  return { command: commands[name] as unknown as AnyCommand, request: request as Step['request'] };
}

/** Seeded choices of keys, values and ranges in a scope. */
export class Choices {
  /** A few keys in ascending order. The second is the successor of the first. */
  readonly keys: readonly Uint8Array[];
  readonly #random: SeededRandom;
  readonly #scope: Scope;

  /** Some histories get a key of one of the `longKeyBytes`, which include the prefix. */
  constructor(seed: number, scope: Scope, longKeyBytes: readonly number[]) {
    this.#random = new SeededRandom(seed);
    this.#scope = scope;
    const names = ['a', 'a\0', 'b', 'c'].slice(0, this.pick([1, 2, 3, 3, 4]));
    if (this.chance(0.1)) names.push('d'.repeat(this.pick(longKeyBytes) - scope.prefix.length));
    this.keys = names.map((name) => Buffer.concat([scope.prefix, Buffer.from(name)]));
  }

  chance(probability: number): boolean {
    return this.#random.next() < probability;
  }

  pick<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)] as T;
  }

  /** Some items in their order, and at least one unless the list is empty. */
  some<T>(list: readonly T[]): T[] {
    const certain = this.pick(list.length === 0 ? [undefined] : list);
    return list.filter((item) => item === certain || this.chance(0.5));
  }

  /** Keys in any order, with repetitions. */
  anyKeys(): Uint8Array[] {
    return Array.from({ length: this.pick([0, 1, 2, 3, 4]) }, () => this.pick(this.keys));
  }

  /** A store keeps a transactional value of up to 255 bytes in its lock or commit record, and a longer one apart. */
  value(): Uint8Array {
    // 8 MiB is the client's limit for a key and its value, and the store's for a whole Raft entry.
    const length = this.chance(0.001) ? 2 ** 23 - 8192 : this.pick([0, 1, 1, 1, 1, 255, 256]);
    return Buffer.alloc(length, this.pick(['u', 'v', 'w', 'x', 'y', 'z']));
  }

  /** A range that can be unbounded, empty or reversed. */
  range(): { startKey: Uint8Array; endKey: Uint8Array } {
    const { prefix, openEnd } = this.#scope;
    return {
      startKey: this.chance(0.6) ? prefix : this.pick(this.keys),
      endKey: this.chance(0.6) ? openEnd : this.pick(this.keys),
    };
  }

  /** The fields of a scan. A reverse scan starts at the end of its range. */
  scan(): { startKey: Uint8Array; endKey: Uint8Array; limit: number; keyOnly: boolean; reverse: boolean } {
    const { startKey, endKey } = this.range();
    const rest = { limit: this.pick([0, 1, 2, 256, 256]), keyOnly: this.chance(0.2) };
    if (this.chance(0.6)) return { startKey, endKey, reverse: false, ...rest };
    return { startKey: closedEnd(endKey), endKey: startKey, reverse: true, ...rest };
  }
}

/** Replaces an empty end with a key above all others, as the client does where a store would misread it. */
export function closedEnd(endKey: Uint8Array): Uint8Array {
  return endKey.length > 0 ? endKey : new Uint8Array(8192).fill(0xff);
}
