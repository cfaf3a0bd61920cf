import type { kvrpcpb } from '@tikv-client/kvproto';
import { resource_manager } from '@tikv-client/kvproto';
import type { RpcCall } from '@tikv-client/region-request';
import { meterOf } from './command-meters.js';

/** Prices of operations, in request units. */
export interface UnitCosts {
  /** Base cost of a read. */
  readonly read: number;
  /** Base cost of a batch of reads that a store serves together. */
  readonly readBatch: number;
  readonly readByte: number;
  /** Base cost of a write, per replica of the region. */
  readonly write: number;
  readonly writeBatch: number;
  readonly writeByte: number;
  /** Cost of one millisecond of a store's processing time for a read. */
  readonly workMs: number;
}

/** PD's default prices. */
export const defaultCosts: UnitCosts = Object.freeze({
  read: 1 / 8,
  readBatch: 1 / 2,
  readByte: 1 / (64 * 1024),
  write: 1,
  writeBatch: 1,
  writeByte: 1 / 1024,
  workMs: 1 / 3,
});

/** The fraction of a batch's base cost that each request pays, because stores serve several together. */
const batchShare = 0.7;

/** Resources that requests have consumed, as reported to PD. */
export type Consumption = resource_manager.Consumption;

export function nothingUsed(): Consumption {
  return resource_manager.Consumption.fromPartial({});
}

/** The part of a request's cost that is known before it is sent. */
export function costBefore({ command, request, target }: RpcCall, costs: UnitCosts): Consumption {
  const used = nothingUsed();
  if (command.access === 'read') {
    used.kvReadRpcCount = 1;
    used.rRU = costs.read + costs.readBatch * batchShare;
    return used;
  }
  used.kvWriteRpcCount = 1;
  used.writeBytes = meterOf(command).written?.(request) ?? 0;
  const one = costs.write + costs.writeBatch * batchShare + costs.writeByte * used.writeBytes;
  used.wRU = one * Math.max(1, target.replicas);
  return used;
}

/** The part of a request's cost that depends on its response. */
export function costAfter({ command }: RpcCall, response: unknown, costs: UnitCosts): Consumption {
  const used = nothingUsed();
  // As in PD's client, the work of a write is covered by its base price.
  const details = command.access === 'read' ? (response as Partial<kvrpcpb.GetResponse>).execDetailsV2 : undefined;
  const reported = Number(details?.scanDetailV2?.processedVersionsSize ?? 0n);
  used.readBytes = reported > 0 ? reported : (meterOf(command).read?.(response) ?? 0);
  used.totalCpuTimeMs = workedMs(details);
  used.rRU = costs.readByte * used.readBytes + costs.workMs * used.totalCpuTimeMs;
  return used;
}

export function unitsOf({ rRU, wRU }: Consumption): number {
  return rRU + wRU;
}

/** Adds `factor` times `more` to `sum`, in place. */
export function addTo(sum: Consumption, more: Consumption, factor: 1 | -1 = 1): void {
  const fields = sum as unknown as Record<string, number | bigint>;
  for (const [name, value] of Object.entries(more) as [string, number | bigint][]) {
    const before = fields[name];
    fields[name] =
      typeof value === 'bigint' ? (before as bigint) + BigInt(factor) * value : (before as number) + factor * value;
  }
}

/** The increase from `before` to `now`. A field that a refund has reduced counts as 0. */
export function increase(before: Consumption, now: Consumption): Consumption {
  const more = { ...now };
  addTo(more, before, -1);
  const positive = Object.entries(more).filter(([, value]) => Number(value) > 0);
  return { ...nothingUsed(), ...Object.fromEntries(positive) };
}

function workedMs(details: kvrpcpb.ExecDetailsV2 | undefined): number {
  const precise = details?.timeDetailV2?.processWallTimeNs;
  if (precise !== undefined) return Number(precise) / 1e6;
  return Number(details?.timeDetail?.processWallTimeMs ?? 0n);
}
