import type { Random } from '@tikv-client/runtime';
import type { TargetFaults } from '@tikv-client/workloads';
import { processFaultNames } from '@tikv-client/workloads/internal';
import type { StepLog } from './step-log.js';

/** Takes a fault back; does nothing the second time. */
export type Heal = () => Promise<void>;

/** What a test does to its server. Nothing of it outlives the test. */
export class TestFaults {
  readonly #declared: readonly string[];
  readonly #available: TargetFaults | undefined;
  readonly #random: Random;
  readonly #begun: Heal[] = [];

  constructor(declared: readonly string[], available: TargetFaults | undefined, random: Random) {
    this.#declared = declared;
    this.#available = available;
    this.#random = random;
  }

  /** Why the test cannot run here. */
  get obstacle(): string | undefined {
    const missing = this.#declared.filter((name) => this.#available?.names.includes(name) !== true);
    if (missing.length === 0) return undefined;
    const remedy = missing.some((name) => processFaultNames.includes(name))
      ? '--start has to name the command that starts it'
      : 'that takes a real server, and no --record';
    return `the server cannot suffer ${missing.join(', ')} here: ${remedy}`;
  }

  /** Throws RangeError for a fault that the test did not declare: others may be at work then. */
  async begin(name: string, steps: Pick<StepLog, 'run'>): Promise<Heal> {
    if (!this.#declared.includes(name)) throw new RangeError(`the test does not have ${name} among its faults`);
    const fault = this.#available!.draw(name, this.#random, 'txn', []);
    const undo = await steps.run(fault.text, () => fault.perform());
    let healed: Promise<void> | undefined;
    const heal = (): Promise<void> => (healed ??= (async () => undo())());
    this.#begun.push(heal);
    return heal;
  }

  async end(): Promise<void> {
    for (const heal of this.#begun.toReversed()) await heal();
  }
}
