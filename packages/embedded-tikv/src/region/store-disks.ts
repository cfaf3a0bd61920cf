import { kvrpcpb } from '@tikv-client/kvproto';
import type { DiskUsage } from '../faults/disk-usage.js';

const { DiskFullOpt } = kvrpcpb;

const usageNames = { normal: 'Normal', almostFull: 'AlmostFull', alreadyFull: 'AlreadyFull' } as const;

/** A region's replicas, as seen by its leader. */
interface Voters {
  /** The leader's store. */
  readonly id: bigint;
  readonly peers: readonly bigint[];
  readonly quorum: number;
}

/** The full disks that block a command. */
export interface FullDisks {
  readonly storeIds: readonly bigint[];
  readonly reason: string;
  /** Stores with free space that could take over leadership. */
  readonly roomier: readonly bigint[];
}

/** The disk usage of all stores, which real stores report to each other. */
export class StoreDisks {
  /** Stores with normal usage are omitted. */
  readonly #full = new Map<bigint, DiskUsage>();

  set(storeId: bigint, usage: DiskUsage): void {
    if (usage === 'normal') this.#full.delete(storeId);
    else this.#full.set(storeId, usage);
  }

  of(storeId: bigint): DiskUsage {
    return this.#full.get(storeId) ?? 'normal';
  }

  /**
   * The full disks that prevent a command from being proposed, or undefined if it may be proposed. The leader's disk is
   * checked first. Then a quorum, counting the leader, must have free space. With `AllowedOnAlmostFull`, an almost full
   * disk counts as having space.
   */
  refuse({ id: leader, peers, quorum }: Voters, allowed: kvrpcpb.DiskFullOpt): FullDisks | undefined {
    if (this.#full.size === 0) return undefined;
    const own = this.of(leader);
    const others = peers.filter((id) => id !== leader);
    const full = others.filter((id) => this.#full.has(id));
    const quorumHasSpace = peers.length - full.length >= quorum;
    const reason = `propose failed: tikv disk full, cmd diskFullOpt=${optName(allowed)}, leader diskUsage=${usageNames[own]}`;
    if (own === 'alreadyFull' || (own === 'almostFull' && allowed === DiskFullOpt.NotAllowedOnFull)) {
      const roomier = quorumHasSpace ? others.filter((id) => !this.#full.has(id)) : [];
      return { storeIds: [leader], reason, roomier };
    }
    if (quorumHasSpace) return undefined;
    const alreadyFull = others.filter((id) => this.of(id) === 'alreadyFull');
    // As in TiKV, only `AllowedOnAlmostFull` passes here. The more permissive `AllowedOnAlreadyFull` is rejected.
    const passes = allowed === DiskFullOpt.AllowedOnAlmostFull && peers.length - alreadyFull.length >= quorum;
    return passes ? undefined : { storeIds: full, reason, roomier: [] };
  }

  /** Whether disk usage allows a leader transfer from `leader` to `next`. */
  mayLeadAfter(leader: bigint, next: bigint): boolean {
    const usage = this.of(next);
    return usage === 'normal' || (usage === 'almostFull' && this.#full.has(leader));
  }
}

function optName(allowed: kvrpcpb.DiskFullOpt): string {
  return Object.entries(DiskFullOpt).find(([, value]) => value === allowed)?.[0] ?? String(allowed);
}
