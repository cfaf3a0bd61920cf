import type { Random } from '@tikv-client/runtime';
import type { TargetFaults } from '@tikv-client/workloads';
import { processFaultNames } from '@tikv-client/workloads/internal';
import type { StepLog } from './step-log.js';

/** A function that heals a fault. A second call does nothing. */
export type Heal = () => Promise<void>;

/** The faults that a test injects. All are healed when the test finishes. */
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

  /** The reason why the test cannot run on this target, if any. */
  get skipReason(): string | undefined {
    const missing = this.#declared.filter((name) => this.#available?.names.includes(name) !== true);
    if (missing.length === 0) return undefined;
    const remedy = missing.some((name) => processFaultNames.includes(name))
      ? 'pass --start with the command that starts the server'
      : 'use a real server, without --record';
    return `cannot inject ${missing.join(', ')}: ${remedy}`;
  }

  /**
   * Injects a fault. Throws RangeError if the test did not declare it. Declaring a fault makes a test run alone, so an
   * undeclared fault could disturb other tests.
   */
  async begin(name: string, steps: Pick<StepLog, 'run'>): Promise<Heal> {
    if (!this.#declared.includes(name)) throw new RangeError(`the test does not declare ${name} in its faults`);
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
