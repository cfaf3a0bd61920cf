import type { Clock, Random } from '@tikv-client/runtime';
import { randomSchedule } from '@tikv-client/simulator';
import type { Schedule } from '@tikv-client/simulator';
import type { UndoFault } from '@tikv-client/transport';
import { catalogue } from './catalogue.js';
import type { SimulatedLimits, SimulatedSystem } from './simulated-fault.js';

/** The faults of a scenario, by their names in the catalogue. */
export interface FaultMix {
  /** The faults that occur once in every seed. */
  readonly always: readonly string[];
  /** The faults from which `extra` more are picked at random. */
  readonly sometimes: readonly string[];
  readonly extra: number;
}

/** The faults that most TiKV scenarios start from. Those that move regions are more frequent. */
export const commonFaults: FaultMix = {
  always: [
    'packet-loss',
    'packet-delay',
    'duplicate-requests',
    'rpc-drop',
    'split',
    'transfer-leader',
    'stop-store',
    'depose-after-commit',
  ],
  sometimes: [
    'split',
    'split',
    'merge',
    'merge',
    'transfer-leader',
    'transfer-leader',
    'depose-after-commit',
    'duplicate-requests',
    'rpc-drop',
    'rpc-delay',
    'rpc-error',
    'partition-client',
    'partition-client',
    'partition-client-from-pd',
    'partition-store',
    'partition-store',
    'slow-store',
    'busy-store',
    'full-disk',
    'stop-store',
    'move-store-address',
    'pd-leaderless',
    'pd-transfer-leader',
    'pd-freeze-heartbeats',
    'tso-step-back',
  ],
  extra: 7,
};

/** Returns the names of all faults in a mix. */
export function faultNamesOf({ always, sometimes }: FaultMix): readonly string[] {
  return [...new Set([...always, ...sometimes])];
}

/** A planned fault. It serializes to its description, for traces. */
export interface PlannedFault {
  readonly name: string;
  readonly durationMs: number;
  perform(system: SimulatedSystem): Promise<UndoFault>;
  toJSON(): string;
}

export interface FaultPlanOptions {
  /** The time within which every fault begins. */
  readonly durationMs: number;
  /** The maximum duration of a fault. @default 800 */
  readonly longestMs?: number | undefined;
  readonly mix: FaultMix;
  readonly limits: SimulatedLimits;
}

/** Generates the faults of one seed. */
export function planFaults(
  random: Random,
  { durationMs, longestMs = 800, mix, limits }: FaultPlanOptions,
): Schedule<PlannedFault> {
  let drawn = 0;
  return randomSchedule(random, {
    durationMs,
    count: mix.always.length + mix.extra,
    draw: (draws) => {
      const name = mix.always[drawn++] ?? mix.sometimes[draws.below(mix.sometimes.length)];
      const row = catalogue.find((one) => one.name === name);
      if (row === undefined) throw new RangeError(`there is no fault ${name}`);
      const fault = row.draw(draws, limits);
      const lasts = Math.ceil((100 + draws.below(longestMs - 100)) * row.share);
      const toJSON = (): string => `${row.name} for ${lasts} ms: ${fault.text}`;
      return {
        action: {
          name: row.name,
          durationMs: lasts,
          perform: (system: SimulatedSystem) => fault.perform(system),
          toJSON,
        },
      };
    },
  });
}

/** Injects a fault, and heals it after its duration. Resolves to the reason if it could not be injected. */
export async function performFault(
  fault: PlannedFault,
  system: SimulatedSystem,
  clock: Clock,
): Promise<string | undefined> {
  let undo: UndoFault;
  try {
    undo = await fault.perform(system);
  } catch (error) {
    // For example, the region is already split at that key, or no replica can take over the leadership yet.
    return `${fault.name} was refused: ${error instanceof Error ? error.message : String(error)}`;
  }
  await clock.sleep(fault.durationMs);
  await undo();
  return undefined;
}
