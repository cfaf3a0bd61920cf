import type { metapb, pdpb } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import { runWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { HttpGet } from '../server-config/http-get.js';

/** A store's data disk, as of its last heartbeat to PD. */
export interface StoreDisk {
  /**
   * `almostFull` means that only the reserved space is left, which transactions need `diskFullOpt` to use. At
   * `alreadyFull`, half of that is gone, and the store accepts no write.
   */
  readonly usage: 'normal' | 'almostFull' | 'alreadyFull';
  /** The free space, including the reserved space. */
  readonly availableBytes: bigint;
  /** The size of the disk, or `raftstore.capacity` if that is lower. */
  readonly capacityBytes: bigint;
}

/** Access to PD and the stores' status ports. */
export interface DiskAccess {
  readonly pd: Pick<PdClient, 'getStoreStats'>;
  readonly http: HttpGet | undefined;
  readonly tls: boolean;
  readonly clock: Clock;
}

/** TiKV's default `storage.reserve-space`. */
const defaultReserve = 5n << 30n;
/** Status ports are often behind a firewall that drops packets. */
const statusPortMs = 1000;
const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Reads the state of a store's disk. Resolves to `undefined` if PD does not report it. */
export async function readStoreDisk(
  { pd, http, tls, clock }: DiskAccess,
  { id, statusAddress }: Pick<metapb.Store, 'id' | 'statusAddress'>,
  { deadline, signal }: CallLimits,
): Promise<StoreDisk | undefined> {
  const getConfig = async (running: AbortSignal): Promise<string | undefined> =>
    statusAddress === '' ? undefined : http?.(`${tls ? 'https' : 'http'}://${statusAddress}/config`, running);
  const limits = { deadline: Math.min(deadline, clock.monotonic() + statusPortMs), signal };
  const [stats, config] = await Promise.all([
    pd.getStoreStats?.(id, { deadline, ...(signal && { signal }) }).catch(() => undefined),
    runWithin(getConfig, clock, limits, () => new Error('timed out')).catch(() => undefined),
  ]);
  return stats && diskOf(stats, config ?? '');
}

/** Applies the thresholds of TiKV's `DiskUsageChecker`, whose result the stores report only to each other. */
function diskOf({ available, capacity }: pdpb.StoreStats, config: string): StoreDisk {
  const [, count, unit = ''] = /"reserve-space":\s*"(\d+)((?:[KMGTP]i)?B)"/.exec(config) ?? [];
  const configured = count === undefined ? defaultReserve : BigInt(count) << BigInt(10 * units.indexOf(unit));
  const reserve = configured === 0n || configured > capacity / 20n ? configured : capacity / 20n;
  const usage = available > reserve ? 'normal' : available > reserve / 2n ? 'almostFull' : 'alreadyFull';
  return { usage, availableBytes: available, capacityBytes: capacity };
}
