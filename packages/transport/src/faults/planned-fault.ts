import type { FaultKind, UndoFault } from './fault-kind.js';

/** A fault with its parameters chosen, ready to be injected. */
export interface PlannedFault<System> {
  /** The name of the fault's kind. */
  readonly name: string;
  /** The fault's parameters, as plain data that can be saved. */
  readonly details: object;
  /** A description of the fault. */
  readonly text: string;
  /** Injects the fault, and resolves with the function that heals it. */
  perform(system: System): Promise<UndoFault>;
}

/** Binds a kind of fault to its parameters, so that it can be injected without knowing their type. */
export function planFault<System, Limits, Details extends object>(
  kind: FaultKind<System, Limits, Details>,
  details: Details,
): PlannedFault<System> {
  return {
    name: kind.name,
    details,
    text: kind.describe(details),
    perform: (system) => kind.perform(system, details),
  };
}
