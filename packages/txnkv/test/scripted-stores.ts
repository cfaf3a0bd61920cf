import { backoffBudgets } from '@tikv-client/backoff';
import { compareBytes, composeTimestamp } from '@tikv-client/codec';
import { UndeterminedError } from '@tikv-client/errors';
import type { Command } from '@tikv-client/kvproto';
import { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regroup } from '@tikv-client/region-request';
import type { BatchContext, ContextFields, RpcCall, RpcInterceptor, ShardJob } from '@tikv-client/region-request';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { BackgroundWork } from '../src/lock/background-work.js';
import { LockResolver } from '../src/lock/lock-resolver.js';
import type { ResolveContext } from '../src/lock/resolve-context.js';
import { lazyBackoffer } from '../src/request/new-backoffer.js';
import { RecentTimestamp } from '../src/timestamp/recent-timestamp.js';
import type { SafePointSource } from '../src/snapshot/safe-point.js';
import { SafePoint } from '../src/snapshot/safe-point.js';
import type { ReadComponents } from '../src/snapshot/components.js';
import type { TxnSettings } from '../src/request/txn-settings.js';
import { defaultTxnSettings } from '../src/request/txn-settings.js';
import type { TxnRequester } from '../src/request/txn-requester.js';

type Region = BatchContext['region'];

/** One request as a store saw it. */
export interface Seen {
  readonly command: string;
  readonly region: bigint;
  readonly request: Readonly<Record<string, unknown>>;
  readonly context: ContextFields | undefined;
}

/** An `Error` means that the request fails after all the requester's retries. */
export type Answer = object | Error | 'regroup';

interface SendLike {
  readonly key?: Uint8Array | undefined;
  readonly before?: boolean | undefined;
  readonly region?: Region | undefined;
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  readonly context?: ContextFields | undefined;
  readonly interceptors?: RpcInterceptor | undefined;
  readonly decisive?: boolean | undefined;
  readonly onOutcomeUnknown?: (() => void) | undefined;
  readonly items?: number | undefined;
}

const everyFeature = { has: () => Promise.resolve(true), assertSupported: () => Promise.resolve() };

export const utf8 = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'utf8'));
export const text = (bytes: Uint8Array | undefined): string | undefined =>
  bytes === undefined ? undefined : Buffer.from(bytes).toString('utf8');

/**
 * Regions split at `splits`, whose stores respond through `serve` after a millisecond of simulated time. It replaces a
 * `RegionRequester`, and omits only the failures that a requester retries by itself.
 */
export class ScriptedStores {
  readonly clock = new SimulatedClock();
  readonly random = new SeededRandom(1);
  readonly seen: Seen[] = [];
  readonly background = new BackgroundWork(100, silentLogger);
  serve: (seen: Seen) => Answer;
  regions: Region[];
  /** How many timestamps have been requested from the oracle. */
  timestamps = 0;
  safePoint: bigint | undefined = 0n;
  readonly components: ReadComponents;
  readonly oracle = {
    getTimestamp: async (): Promise<bigint> => {
      this.timestamps += 1;
      await this.clock.sleep(1);
      return this.now();
    },
  };

  constructor(splits: readonly string[], serve: (seen: Seen) => Answer, settings: Partial<TxnSettings> = {}) {
    this.serve = serve;
    this.regions = regionsOf(splits);
    const { clock, random, background } = this;
    const safePoint: SafePointSource = { txnSafePoint: async () => Promise.resolve(this.safePoint) };
    const components = {
      requester: this.requester,
      features: everyFeature,
      timestamps: new RecentTimestamp(this.oracle, clock),
      clock,
      random,
      logger: silentLogger,
      background,
      settings: { ...defaultTxnSettings, ...settings },
    };
    this.components = {
      ...components,
      resolver: new LockResolver(components),
      safePoint: new SafePoint(safePoint, clock, background),
    };
  }

  /** The present as a timestamp. */
  now(): bigint {
    return composeTimestamp(Math.floor(this.clock.now()), 1);
  }

  /** A timestamp of `ms` milliseconds ago. */
  ago(ms: number): bigint {
    return composeTimestamp(Math.floor(this.clock.now()) - ms, 0);
  }

  limits(): { deadline: number; signal: undefined } {
    return { deadline: this.clock.monotonic() + 30_000, signal: undefined };
  }

  context(): ResolveContext {
    const limits = this.limits();
    return { ...limits, backoffer: lazyBackoffer(this.components, backoffBudgets.snapshotGet, limits) };
  }

  /** Runs simulated time until the promise has settled. */
  async run<T>(work: Promise<T>): Promise<T> {
    return (await this.clock.runUntil(work)) as T;
  }

  split(...at: string[]): void {
    this.regions = regionsOf(at, 100n);
  }

  /** Names of the commands seen. */
  commands(): string[] {
    return this.seen.map(({ command }) => command);
  }

  #regionOf(key: Uint8Array, before = false): Region {
    const found = this.regions.findLast(({ startKey }) => {
      const order = compareBytes(startKey, key);
      return before ? order < 0 || startKey.length === 0 : order <= 0;
    });
    if (found === undefined) throw new Error('no region');
    return found;
  }

  async #send<T>(
    command: Command<unknown, unknown>,
    given: unknown,
    options: SendLike,
    read: (response: never, region: Region, items: number) => T,
  ): Promise<T | typeof regroup> {
    options.signal?.throwIfAborted();
    if (options.deadline <= this.clock.monotonic()) throw new Error('the deadline has passed');
    const region = options.region ?? this.#regionOf(options.key ?? utf8(''), options.before);
    if (!this.regions.includes(region)) return regroup;
    const request = (
      typeof given === 'function'
        ? (given as (region: Region, items: number) => object)(region, options.items ?? 0)
        : given
    ) as Record<string, unknown>;
    const attempt = async (): Promise<unknown> => {
      await this.clock.sleep(1, options.signal);
      const seen = { command: command.name, region: region.id, request, context: options.context };
      this.seen.push(seen);
      const answer = this.serve(seen);
      if (answer instanceof Error) throw answer;
      const response = answer === 'regroup' ? { regionError: errorpb.Error.fromPartial({}) } : answer;
      return command.response.fromPartial(response as never);
    };
    const call = { command, request } as unknown as RpcCall;
    const response = await (options.interceptors?.intercept(call, attempt) ?? attempt()).catch((error: unknown) => {
      // Whatever the failure, the store may have received the request.
      options.onOutcomeUnknown?.();
      throw options.decisive === true ? new UndeterminedError('commit', { cause: error }) : error;
    });
    if ((response as { regionError?: object }).regionError !== undefined) return regroup;
    return read(response as never, region, options.items ?? 0);
  }

  readonly requester: TxnRequester = {
    features: everyFeature,
    cache: {
      closing: new AbortController().signal,
      tryLocate: (key: Uint8Array) => this.#regionOf(key),
      locateKey: async (key: Uint8Array) => Promise.resolve(this.#regionOf(key)),
    },
    send: async (command, request, options, read) => {
      for (;;) {
        const outcome = await this.#send(command as Command<unknown, unknown>, request, options, read as never);
        if (outcome !== regroup) return outcome as never;
      }
    },
    start: (command, request, options, read, resolve, reject) => {
      this.#send(command as Command<unknown, unknown>, request, options, read as never).then(
        (value) => resolve(value as never),
        reject,
      );
    },
    sendToRegion: async (command, request, options, read) =>
      this.#send(command as Command<unknown, unknown>, request, options, read as never) as never,
    // Sends all batches in parallel. The first failure cancels the others, and is thrown once all have finished.
    sendShards: async (job) => {
      const limits = { deadline: job.deadline, signal: job.signal };
      const backoffer = lazyBackoffer(this.components, backoffBudgets.snapshotGet, limits);
      const end = new AbortController();
      const signal =
        job.independent === true
          ? (job.signal ?? end.signal)
          : AbortSignal.any([end.signal, ...(job.signal === undefined ? [] : [job.signal])]);
      let failure: { readonly error: unknown } | undefined;
      let pending = Array.from({ length: job.count }, (_, index) => index).filter(
        (index) => job.skip?.(index) !== true,
      );
      while (pending.length > 0 && failure === undefined) {
        const groups = new Map<Region, number[]>();
        for (const index of pending) {
          const region = this.#regionOf(job.key(index));
          groups.set(region, [...(groups.get(region) ?? []), index]);
        }
        pending = [];
        const batches: Promise<void>[] = [];
        for (const [region, indexes] of groups) {
          for (const part of batchesOf(indexes, job)) {
            const send = async (): Promise<void> => {
              try {
                const outcome = await job.send(part, {
                  region,
                  deadline: job.deadline,
                  signal,
                  backoffer,
                  items: undefined,
                });
                if (outcome === regroup) pending.push(...part);
              } catch (error) {
                failure ??= { error };
                end.abort(error);
              }
            };
            batches.push(send());
          }
        }
        await Promise.all(batches);
        pending.sort((a, b) => a - b);
      }
      if (failure !== undefined) throw failure.error;
    },
  };
}

/** Groups items into batches. An oversized item is sent alone. */
function batchesOf(indexes: readonly number[], job: Pick<ShardJob, 'bytes' | 'maxBytes' | 'maxItems'>): number[][] {
  const batches: number[][] = [];
  let bytes = Infinity;
  for (const index of indexes) {
    const size = job.bytes(index);
    const last = batches.at(-1);
    if (last === undefined || last.length >= job.maxItems || bytes + size > job.maxBytes) {
      batches.push([index]);
      bytes = size;
    } else {
      last.push(index);
      bytes += size;
    }
  }
  return batches;
}

function regionsOf(splits: readonly string[], firstId = 1n): Region[] {
  const edges = ['', ...splits, ''];
  return edges.slice(0, -1).map((start, i) => {
    const id = firstId + BigInt(i);
    const region = {
      id,
      startKey: utf8(start),
      endKey: utf8(edges[i + 1] ?? ''),
      epoch: { confVer: 1n, version: firstId },
      valid: true,
    };
    return region as unknown as Region;
  });
}

/** A lock as stores report it. */
export function lockInfo(
  lock: Partial<kvrpcpb.LockInfo> & { readonly at: string; readonly of?: string },
): kvrpcpb.LockInfo {
  const { at, of = at, ...fields } = lock;
  return kvrpcpb.LockInfo.fromPartial({ key: utf8(at), primaryLock: utf8(of), lockTtl: 3000n, txnSize: 1n, ...fields });
}
