import type { Random } from '@tikv-client/runtime';

/** A function that heals an injected fault. Idempotent. */
export type UndoFault = () => void | Promise<void>;

/**
 * A kind of fault that can be injected into a system. Simulations, the harness, admin APIs and tests share one
 * catalogue of these. `Details` must be plain data, because it is stored in plans and reports.
 */
export interface FaultKind<System, Limits, Details> {
  /** The fault's name, such as `stop-store`. */
  readonly name: string;
  /** Picks random parameters, such as the target and the severity. `limits` describes the size of the system. */
  draw(random: Random, limits: Limits): Details;
  /** Injects the fault. Resolves, once it is in effect, with the function that heals it. */
  perform(system: System, details: Details): Promise<UndoFault>;
  /** Describes the fault for progress output and reports, such as `store 2 stops`. */
  describe(details: Details): string;
}
