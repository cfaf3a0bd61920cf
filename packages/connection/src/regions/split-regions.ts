import { equalBytes } from '@tikv-client/codec';
import { commands } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { ModeRequester } from '../mode/mode-requester.js';

/** Limits per split request (client-go: `splitBatchRegionLimit`). */
const keysPerRequest = 2048;
const bytesPerRequest = 1024 * 1024;
/** Interval between two checks of a region's progress. */
const pollMs = 100;
/** The maximum number of scatter requests. Regions that PD rejects are retried with exponential backoff. */
const scatterRounds = 5;
const maxReportMs = 10_000;

const nothing = new Uint8Array(0);

export interface SplitRegionIds {
  readonly made: readonly bigint[];
  /** Regions that already started at one of the keys. */
  readonly there: readonly bigint[];
}

/** Splits regions at these user keys. */
export async function splitRegionsAt(
  { requester, cache }: Pick<ModeRequester, 'requester' | 'cache'>,
  keys: readonly Uint8Array[],
  isRawKv: boolean,
  { deadline, signal }: CallLimits,
): Promise<SplitRegionIds> {
  const made = new Set<bigint>();
  const there = new Set<bigint>();
  /** Indexes of the keys for which a split request has been sent. */
  const requested = new Set<number>();
  const key = (index: number): Uint8Array => keys[index] ?? nothing;
  await requester.sendShards({
    count: keys.length,
    key,
    bytes: (index) => key(index).length,
    maxItems: keysPerRequest,
    maxBytes: bytesPerRequest,
    deadline,
    signal,
    send: async (indexes, target) => {
      const { region } = target;
      const inside: number[] = [];
      for (const index of indexes) {
        if (!equalBytes(key(index), region.startKey)) inside.push(index);
        // The split succeeded, but its response was lost.
        else if (requested.has(index)) made.add(region.id);
        else there.add(region.id);
      }
      if (inside.length === 0) return undefined;
      for (const index of inside) requested.add(index);
      const splitKeys = inside.map(key);
      const request = { context: undefined, splitKey: nothing, splitKeys, isRawKv };
      return requester.sendToRegion(
        commands.SplitRegion,
        request,
        { ...target, operation: 'region split' },
        ({ regions }) => {
          for (const { id } of regions) if (id !== region.id) made.add(id);
          // Saves the next request an `EpochNotMatch` error.
          cache.invalidate(region, 'epochNotMatch');
        },
      );
    },
  });
  return { made: [...made], there: [...there] };
}

/**
 * Waits until PD knows these new regions, which stores report a moment after a split. Gives up after 10 s, because a region can
 * be merged away before PD has seen it.
 */
export async function waitUntilReported(
  pd: Pick<PdClient, 'getRegionById'>,
  clock: Clock,
  regionIds: readonly bigint[],
  { deadline, signal }: CallLimits,
): Promise<void> {
  const end = Math.min(deadline, clock.monotonic() + maxReportMs);
  let pauseMs = 5;
  for (const id of regionIds) {
    while ((await pd.getRegionById(id, { deadline, signal, leaderOnly: true })) === undefined) {
      if (clock.monotonic() + pauseMs >= end) return;
      await clock.sleep(pauseMs, signal);
      pauseMs = Math.min(2 * pauseMs, pollMs);
    }
  }
}

/**
 * Scatters regions over the stores, and waits until they have moved. PD learns of a new region shortly after the client
 * does, so regions that it rejects are retried. A region that it keeps rejecting stays in place.
 */
export async function scatterRegions(
  { operations }: Pick<PdClient, 'operations'>,
  clock: Clock,
  regionIds: readonly bigint[],
  { deadline, signal }: CallLimits,
): Promise<void> {
  const limits = { deadline, signal };
  const pause = async (ms: number): Promise<void> =>
    clock.sleep(Math.min(ms, Math.max(0, deadline - clock.monotonic())), signal);
  let rejected = await operations.scatter(regionIds, undefined, limits);
  for (let round = 1; rejected.length > 0 && round < scatterRounds; round += 1) {
    await pause(pollMs * 2 ** (round - 1));
    rejected = await operations.scatter(rejected, undefined, limits);
  }
  for (const id of regionIds) {
    if (rejected.includes(id)) continue;
    for (;;) {
      const operator = await operations.operator(id, limits);
      if (operator?.status !== 'running' || operator.description !== 'scatter-region') break;
      await pause(pollMs);
    }
  }
}
