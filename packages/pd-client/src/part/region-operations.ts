import { InvalidArgumentError, PdError } from '@tikv-client/errors';
import { pdMethods, pdpb } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import { checkKey, checkUint64 } from '../call/check-arguments.js';
import type { PdCaller, RunningLimits } from '../call/pd-caller.js';
import type { OperatorStatus, PdCallOptions, RegionOperations, RegionOperator, SplitResult } from '../pd-client.js';

const statuses: ReadonlyMap<number, OperatorStatus> = new Map([
  [pdpb.OperatorStatus.SUCCESS, 'success'],
  [pdpb.OperatorStatus.TIMEOUT, 'timeout'],
  [pdpb.OperatorStatus.CANCEL, 'cancelled'],
  [pdpb.OperatorStatus.REPLACE, 'replaced'],
  [pdpb.OperatorStatus.RUNNING, 'running'],
]);

/**
 * Regions per scatter request. PD rounds the percentage of accepted regions up, so a larger request with one failure
 * would still be reported as 100%.
 */
const regionsPerScatter = 100;

/** What a split key must be, for error messages. */
export const encodedSplitKey =
  'a Uint8Array that is encoded like a region boundary. An unencoded key makes two regions of transactional or API v2 data unusable: ' +
  'call admin.splitRegions, which encodes keys';

type SplitKeyGuard = (field: string, key: Uint8Array) => void;

/** A registered symbol, so that it is the same in every bundle. */
const splitKeyGuard = Symbol.for('@tikv-client/pd-client.splitKeyGuard');

/** Makes `split` pass each key to `guard`, which throws to reject the call. */
export function guardSplitKeys(operations: RegionOperations, guard: SplitKeyGuard): void {
  Object.defineProperty(operations, splitKeyGuard, { value: guard, configurable: true });
}

/** Region splits and scatters that PD carries out. */
export class RegionOperationCalls implements RegionOperations {
  readonly #caller: PdCaller;

  constructor(caller: PdCaller) {
    this.#caller = caller;
  }

  async split(keys: readonly Uint8Array[], options?: PdCallOptions): Promise<SplitResult> {
    const splitKeys = checkedKeys(keys, (this as { readonly [splitKeyGuard]?: SplitKeyGuard })[splitKeyGuard]);
    const response = await this.#caller.call(pdMethods.SplitRegions, { splitKeys }, options);
    return jsonReady({ regionIds: [...response.regionsId], finishedPercent: Number(response.finishedPercentage) });
  }

  async scatter(regionIds: readonly bigint[], group = '', options?: PdCallOptions): Promise<bigint[]> {
    if (!Array.isArray(regionIds)) throw InvalidArgumentError.of('regionIds', 'an array', regionIds);
    for (const [i, id] of regionIds.entries()) checkUint64(`regionIds[${i}]`, id);
    const ids = [...regionIds];
    return this.#caller.within(options, async (limits) => {
      const failed: bigint[] = [];
      for (let from = 0; from < ids.length; from += regionsPerScatter) {
        failed.push(...(await this.#scatterBatch(ids.slice(from, from + regionsPerScatter), group, limits)));
      }
      return jsonReady(failed);
    });
  }

  /** Resolves to the regions that PD did not accept. */
  async #scatterBatch(regionsId: bigint[], group: string, limits: RunningLimits): Promise<bigint[]> {
    try {
      const response = await this.#caller.callWithin(pdMethods.ScatterRegion, { regionsId, group }, limits);
      if (response.failedRegionsId.length > 0 || response.finishedPercentage >= 100n) return response.failedRegionsId;
    } catch (error) {
      // PD knows none of the regions.
      if (error instanceof PdError && error.kind === 'regionNotFound') return regionsId;
      throw error;
    }
    if (regionsId.length === 1) return regionsId;
    // PD up to 8.1 reports only a percentage. A region with a running scatter operator was accepted. The other regions
    // are resubmitted one at a time, to find out which ones PD rejects.
    const failed: bigint[] = [];
    for (const id of regionsId) {
      const operator = await this.operator(id, limits);
      if (operator?.status === 'running' && operator.description === 'scatter-region') continue;
      failed.push(...(await this.#scatterBatch([id], group, limits)));
    }
    return failed;
  }

  async operator(regionId: bigint, options?: PdCallOptions): Promise<RegionOperator | undefined> {
    checkUint64('regionId', regionId);
    try {
      const { desc, kind, status } = await this.#caller.call(pdMethods.GetOperator, { regionId }, options);
      const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
      const word = statuses.get(status) ?? 'unknown';
      return jsonReady({ regionId, description: text(desc), kind: text(kind), status: word });
    } catch (error) {
      if (error instanceof PdError && error.kind === 'regionNotFound') return undefined;
      throw error;
    }
  }
}

function checkedKeys(keys: unknown, guard: SplitKeyGuard | undefined): Uint8Array[] {
  if (!Array.isArray(keys)) throw InvalidArgumentError.of('keys', 'an array', keys);
  for (const [i, key] of keys.entries()) {
    checkKey(`keys[${i}]`, key, encodedSplitKey);
    guard?.(`keys[${i}]`, key as Uint8Array);
  }
  return [...(keys as Uint8Array[])];
}
