import type { Random } from '@tikv-client/runtime';
import type { Schedule } from '@tikv-client/simulator';

/** @deprecated Use `Target.faults.names`. `kill-store` is called `stop-store` there. */
export const faultNames = ['split', 'transfer-leader', 'kill-store', 'pd-leaderless'] as const;

/** @deprecated Fault names are strings from `Target.faults.names`. */
export type FaultName = (typeof faultNames)[number];

/**
 * One action on a cluster. `start-store` undoes `kill-store`, and `pd-leader` undoes `pd-leaderless`.
 * @deprecated Use `TargetFault`.
 */
export type FaultAction =
  | { readonly fault: 'split' }
  | { readonly fault: 'transfer-leader' }
  | { readonly fault: 'kill-store'; readonly store: number }
  | { readonly fault: 'pd-leaderless' }
  | { readonly fault: 'start-store'; readonly store: number }
  | { readonly fault: 'pd-leader' };

/** @deprecated Use `FaultPlanOptions`. */
export interface FaultActionPlanOptions {
  readonly faults: readonly FaultName[];
  readonly durationMs: number;
  readonly stores: number;
}

/** Translates a deprecated fault name to its name in the embedded cluster's catalogue. Other names are unchanged. */
export function currentFaultName(name: string): string {
  return name === 'kill-store' ? 'stop-store' : name;
}

const maxPdLeaderlessMs = 2000;

/**
 * Plans those of the following that `faults` names: two splits, four leader transfers, one store restart and one PD
 * outage. The store and PD recover before the run ends.
 */
export function planFaultActions(
  { faults, durationMs, stores }: FaultActionPlanOptions,
  random: Random,
): Schedule<FaultAction> {
  const plan: Array<{ atMs: number; action: FaultAction }> = [];
  const within = (from: number, to: number): number => Math.floor((from + (to - from) * random.next()) * durationMs);
  const add = (atMs: number, action: FaultAction): void => void plan.push({ atMs, action });
  for (const fault of faults) {
    switch (fault) {
      case 'split':
        add(within(0.05, 0.25), { fault });
        add(within(0.4, 0.8), { fault });
        break;
      case 'transfer-leader':
        for (const from of [0.05, 0.25, 0.5, 0.75]) add(within(from, from + 0.2), { fault });
        break;
      case 'kill-store': {
        const store = random.below(stores);
        add(within(0.2, 0.35), { fault, store });
        add(within(0.5, 0.65), { fault: 'start-store', store });
        break;
      }
      case 'pd-leaderless': {
        const lengthMs = Math.min(maxPdLeaderlessMs, durationMs / 2);
        const from = Math.floor(random.next() * (durationMs - lengthMs));
        add(from, { fault });
        add(from + lengthMs, { fault: 'pd-leader' });
        break;
      }
    }
  }
  return plan.sort((a, b) => a.atMs - b.atMs);
}

/**
 * Parses `none`, `all`, or a comma-separated list of `faultNames`.
 * @throws TypeError for an unknown name
 * @deprecated Pass names from `Target.faults.names` in `DemoOptions.faults`.
 */
export function parseFaults(text: string): readonly FaultName[] {
  if (text === 'none') return [];
  if (text === 'all') return faultNames;
  return [...new Set(text.split(','))].map((name) => {
    const fault = faultNames.find((known) => known === name.trim());
    if (fault === undefined)
      throw new TypeError(`unknown fault "${name}"; available: none, all, ${faultNames.join(', ')}`);
    return fault;
  });
}

/**
 * Describes an action for progress lines and reports.
 * @deprecated Use `TargetFault.text`.
 */
export function describeFault(action: FaultAction): string {
  switch (action.fault) {
    case 'split':
      return 'split a region';
    case 'transfer-leader':
      return 'move a leader';
    case 'kill-store':
      return `store ${action.store + 1} dies`;
    case 'start-store':
      return `store ${action.store + 1} returns`;
    case 'pd-leaderless':
      return 'PD loses its leader';
    case 'pd-leader':
      return 'PD has a leader again';
  }
}
