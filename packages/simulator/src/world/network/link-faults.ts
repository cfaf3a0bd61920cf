import type { Random } from '@tikv-client/runtime';
import { sampleLatency } from './latency.js';
import type { LinkRule, Partition } from './link-rules.js';
import { calmLink, cuts } from './link-rules.js';

/**
 * What happens to one packet. A `stall` holds the packet's stream until the partition heals, and a `break` closes the
 * connection.
 */
export type PacketDecision =
  | { readonly kind: 'deliver'; readonly delayMs: number; readonly bytesPerSecond?: number }
  | { readonly kind: 'stall' }
  | { readonly kind: 'break' };

/** The packet counters of `LinkFaults`. */
export interface LinkFaultCounts {
  /** The number of packets sent. */
  readonly packets: number;
  /** The number of packets lost on links and in partitions. */
  readonly dropped: number;
  /** The number of connections broken. */
  readonly broken: number;
}

/**
 * The link rules and partitions of a simulated network. It decides what happens to each packet, with no side effects
 * except on its counters and `random`.
 */
export class LinkFaults {
  readonly #random: Random;
  readonly #rules = new Map<string, LinkRule>();
  readonly #partitions = new Set<Partition>();
  #onHeal: () => void = () => undefined;
  #base: LinkRule;
  #packets = 0;
  #dropped = 0;
  #broken = 0;

  constructor(random: Random, base: Partial<LinkRule> = {}) {
    this.#random = random;
    this.#base = { ...calmLink, ...base };
  }

  /**
   * Calls `listener` whenever blocked traffic may flow again. It replaces any earlier listener. Use it to call a memory
   * network's `wake`.
   */
  onHeal(listener: () => void): void {
    this.#onHeal = listener;
  }

  /** Changes the rule of every link that has no specific rule. */
  setDefault(rule: Partial<LinkRule>): void {
    this.#base = { ...this.#base, ...rule };
  }

  /** Sets the rule of the link from one address to another, in that direction only. `undefined` removes the rule. */
  setLink(from: string, to: string, rule: Partial<LinkRule> | undefined): void {
    if (rule === undefined) this.#rules.delete(`${from}>${to}`);
    else this.#rules.set(`${from}>${to}`, { ...this.#base, ...rule });
  }

  /** Partitions two groups of addresses. Returns a function that heals the partition. */
  partition(partition: Partition): () => void {
    this.#partitions.add(partition);
    return () => {
      if (this.#partitions.delete(partition)) this.#onHeal();
    };
  }

  /** Removes all partitions, specific link rules, packet loss and bandwidth limits. The default latency stays. */
  heal(): void {
    this.#partitions.clear();
    this.#rules.clear();
    this.#base = { ...this.#base, dropRate: 0, bytesPerSecond: undefined };
    this.#onHeal();
  }

  /** Returns whether a partition currently blocks packets from one address to the other. */
  isCut(from: string, to: string): boolean {
    return this.#cut(from, to) !== undefined;
  }

  /** Decides what happens to the next packet from one address to another. */
  decide(from: string, to: string): PacketDecision {
    this.#packets += 1;
    const partition = this.#cut(from, to);
    if (partition !== undefined) {
      this.#dropped += 1;
      return partition.effect === 'break' ? this.#break() : { kind: 'stall' };
    }
    const rule = this.#rules.get(`${from}>${to}`) ?? this.#base;
    const delayMs = sampleLatency(rule.latency, this.#random);
    const limit = rule.bytesPerSecond === undefined ? {} : { bytesPerSecond: rule.bytesPerSecond };
    if (rule.dropRate > 0 && this.#random.next() < rule.dropRate) {
      this.#dropped += 1;
      if (rule.onDrop === 'break') return this.#break();
      return { kind: 'deliver', delayMs: delayMs + sampleLatency(rule.retransmit, this.#random), ...limit };
    }
    return { kind: 'deliver', delayMs, ...limit };
  }

  /** Returns the packet counters. */
  counts(): LinkFaultCounts {
    return { packets: this.#packets, dropped: this.#dropped, broken: this.#broken };
  }

  #break(): PacketDecision {
    this.#broken += 1;
    return { kind: 'break' };
  }

  #cut(from: string, to: string): Partition | undefined {
    for (const partition of this.#partitions) if (cuts(partition, from, to)) return partition;
    return undefined;
  }
}
