import type { Latency } from './latency.js';

/** The behaviour of a link between two addresses, as plain data. */
export interface LinkRule {
  /** The delay of each packet. */
  readonly latency: Latency;
  /** The probability that a packet is lost, from 0 to 1. */
  readonly dropRate: number;
  /**
   * The effect of a loss on the packet's stream. `stall` holds the stream until the retransmission, and `break` closes
   * the connection.
   */
  readonly onDrop: 'stall' | 'break';
  /** The delay until a lost packet's retransmission arrives. */
  readonly retransmit: Latency;
  /** The bandwidth of each connection on the link. @default unlimited */
  readonly bytesPerSecond?: number | undefined;
}

/** A lossless link with a latency of one millisecond. */
export const calmLink: LinkRule = {
  latency: { kind: 'constant', ms: 1 },
  dropRate: 0,
  onDrop: 'stall',
  retransmit: { kind: 'constant', ms: 200 },
};

/** A network partition between two groups of addresses. */
export interface Partition {
  /** The addresses on one side. */
  readonly from: readonly string[];
  /** The addresses on the other side. */
  readonly to: readonly string[];
  /** Whether only packets from `from` to `to` are lost. @default false */
  readonly oneWay?: boolean | undefined;
  /**
   * The effect on connections. With `stall`, nothing arrives until the partition heals. With `break`, a connection
   * closes when it is used.
   * @default 'stall'
   */
  readonly effect?: 'stall' | 'break' | undefined;
}

/**
 * Whether a partition blocks packets from one address to another. In a group, `*` matches every address, and a host
 * without a port matches all of its ports.
 */
export function cuts(partition: Partition, from: string, to: string): boolean {
  if (inGroup(partition.from, from) && inGroup(partition.to, to)) return true;
  return partition.oneWay !== true && inGroup(partition.from, to) && inGroup(partition.to, from);
}

function inGroup(group: readonly string[], address: string): boolean {
  if (group.includes(address) || group.includes('*')) return true;
  const colon = address.lastIndexOf(':');
  return colon !== -1 && group.includes(address.slice(0, colon));
}
