import { pdMethods, pdpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import type { PdCaller } from '../call/pd-caller.js';
import { RegionOperationCalls } from './region-operations.js';

/** A PD up to 8.1, which reports only a percentage. It rejects the given regions, and any region that is moving already. */
function olderPd(rejected: readonly bigint[]): RegionOperationCalls {
  const moving = new Set<bigint>();
  const respond = async (method: unknown, { regionsId = [], regionId = 0n }: Partial<pdpb.ScatterRegionRequest>) => {
    if (method === pdMethods.GetOperator) {
      const status = moving.has(regionId) ? pdpb.OperatorStatus.RUNNING : pdpb.OperatorStatus.CANCEL;
      return Promise.resolve(pdpb.GetOperatorResponse.fromPartial({ desc: Buffer.from('scatter-region'), status }));
    }
    const accepted = regionsId.filter((id) => !rejected.includes(id) && !moving.has(id));
    for (const id of accepted) moving.add(id);
    const finishedPercentage = 100n - BigInt(100 * (regionsId.length - accepted.length)) / BigInt(regionsId.length);
    return pdpb.ScatterRegionResponse.fromPartial({ finishedPercentage });
  };
  const within = async (_: unknown, work: () => Promise<unknown>) => work();
  return new RegionOperationCalls({ call: respond, callWithin: respond, within } as unknown as PdCaller);
}

test.each([
  [1, [1n]],
  [3, [2n]],
  [250, [170n]],
  [250, []],
])(
  'a scatter of %i regions returns the rejected ones, even if PD reports only a percentage',
  async (count, rejected) => {
    const ids = Array.from({ length: count }, (_, index) => BigInt(index + 1));
    expect(await olderPd(rejected).scatter(ids)).toEqual(rejected);
  },
);
