import type { World } from '../world/world.js';

/** A simulation test: a system, a workload, faults and checks. */
export interface Scenario {
  /** The scenario's name in the replay command. */
  readonly name: string;
  /** Builds the system, runs it and checks the result. If it throws, the seed has failed. */
  run(world: World): Promise<void>;
  /** The simulated time limit in milliseconds. A run that exceeds it fails. @default 3600000 */
  readonly limitMs?: number | undefined;
}
