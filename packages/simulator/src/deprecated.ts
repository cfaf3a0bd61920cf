import type { Random } from '@tikv-client/runtime';
import type { ConnectionFaults } from './proxy/tcp-proxy.js';
import { smallestPart } from './run/smallest-part.js';
import type { Schedule } from './schedule/schedule.js';
import { maxClockDrift } from './world/machine-faults.js';
import { sampleLatency } from './world/network/latency.js';
import type { Latency } from './world/network/latency.js';
import type { PacketDecision } from './world/network/link-faults.js';

/** @deprecated Use `maxClockDrift`. */
export const mostClockDrift = maxClockDrift;

/** @deprecated Use `sampleLatency`. */
export function drawLatency(latency: Latency, random: Random): number {
  return sampleLatency(latency, random);
}

/** @deprecated Use `PacketDecision`. */
export type PacketFate = PacketDecision;

/** @deprecated Use `ConnectionFaults`. */
export interface Troublemaker extends Omit<ConnectionFaults, 'loseResponses'> {
  /** The former name of `loseResponses`. */
  loseAnswers(to?: string | Uint8Array): () => void;
}

/**
 * Finds the smallest part of a schedule that still fails. `fails` is called at most `maxRuns` times.
 * @deprecated Use `shrinkSeed`.
 */
export function shrinkSchedule<A>(
  schedule: Schedule<A>,
  fails: (part: Schedule<A>) => Promise<boolean>,
  maxRuns = 100,
): Promise<Schedule<A>> {
  return smallestPart(schedule, fails, maxRuns);
}
