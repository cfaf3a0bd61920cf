import type { Clock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { LinkVerdict } from '@tikv-client/transport';

/** Which of a member's messages are affected: all, those that it sends, or those that are sent to it. */
export type PartitionDirection = 'both' | 'outbound' | 'inbound';

/**
 * The in-memory network between members. A partition behaves like a broken switch: connections stay open, and their
 * data is delivered after healing, unless they time out first.
 */
export class PeerNetwork {
  readonly network: MemoryNetwork;
  readonly #cannotSend = new Set<string>();
  readonly #cannotReceive = new Set<string>();
  readonly #bytesPerSecond = new Map<string, number>();
  readonly #delaysMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.network = new MemoryNetwork({ clock, link: (from, to) => this.#verdict(from, to) });
  }

  partition(member: string, direction: PartitionDirection): void {
    if (direction !== 'inbound') this.#cannotSend.add(member);
    if (direction !== 'outbound') this.#cannotReceive.add(member);
  }

  /** Whether the member is partitioned in either direction. */
  isPartitioned(member: string): boolean {
    return this.#cannotSend.has(member) || this.#cannotReceive.has(member);
  }

  /** Limits each connection from and to the member. */
  limitBandwidth(member: string, bytesPerSecond: number): void {
    this.#bytesPerSecond.set(member, bytesPerSecond);
  }

  /** Adds `ms` milliseconds of latency to all packets from and to the member. */
  delay(member: string, ms: number): void {
    if (ms > 0) this.#delaysMs.set(member, ms);
    else this.#delaysMs.delete(member);
  }

  heal(member: string): void {
    this.#cannotSend.delete(member);
    this.#cannotReceive.delete(member);
    this.#bytesPerSecond.delete(member);
    this.#delaysMs.delete(member);
    this.network.wake();
  }

  #verdict(from: string, to: string): LinkVerdict {
    // A member sends its Raft messages on connections that it opens, so the sender is the end that dialed. Only the
    // address of the listening end has a port, which tells the two ends apart.
    const [sender, receiver] = from.includes(':') ? [to, nameOf(from)] : [from, nameOf(to)];
    if (this.#cannotSend.has(sender) || this.#cannotReceive.has(receiver)) return 'stall';
    const limitOf = (member: string): number => this.#bytesPerSecond.get(member) ?? Infinity;
    return {
      delayMs: (this.#delaysMs.get(sender) ?? 0) + (this.#delaysMs.get(receiver) ?? 0),
      bytesPerSecond: Math.min(limitOf(sender), limitOf(receiver)),
    };
  }
}

function nameOf(host: string): string {
  return host.split(':', 1)[0]!;
}
