import type { Random } from '@tikv-client/runtime';

/** A distribution of packet delays, as plain data. All times are in milliseconds. */
export type Latency =
  | { readonly kind: 'constant'; readonly ms: number }
  | { readonly kind: 'uniform'; readonly fromMs: number; readonly toMs: number }
  /** A memoryless distribution: mostly short delays, and occasionally long ones. */
  | { readonly kind: 'exponential'; readonly meanMs: number }
  /** A realistic distribution: a narrow peak with a long tail. A `sigma` of 0.5 is steady, and 1.5 is erratic. */
  | { readonly kind: 'lognormal'; readonly medianMs: number; readonly sigma: number };

/** Samples a latency, which is never negative. Each kind of distribution consumes a fixed amount of randomness. */
export function sampleLatency(latency: Latency, random: Random): number {
  switch (latency.kind) {
    case 'constant':
      return Math.max(0, latency.ms);
    case 'uniform':
      return Math.max(0, latency.fromMs + (latency.toMs - latency.fromMs) * random.next());
    case 'exponential':
      return -latency.meanMs * Math.log(1 - random.next());
    case 'lognormal':
      return latency.medianMs * Math.exp(latency.sigma * normal(random));
  }
}

/** The Box-Muller transform. Its second value is discarded, so that sampling keeps no state. */
function normal(random: Random): number {
  const radius = Math.sqrt(-2 * Math.log(1 - random.next()));
  return radius * Math.cos(2 * Math.PI * random.next());
}
