import { ConfigError } from '@tikv-client/errors';

/** A kind of fault. `restart` is a crash after which the process runs again. Only TiKV has `split`. */
export type FaultKind = 'crash' | 'restart' | 'pause' | 'lost-request' | 'lost-response' | 'split' | 'leader-change';

/** The moment of a fault: before a request leaves its process, or after the cluster has handled it. */
export type Phase = 'before' | 'after';

/** The moments at which each kind of fault can strike. */
export const phasesOf: Readonly<Record<FaultKind, readonly Phase[]>> = {
  crash: ['before', 'after'],
  restart: ['before', 'after'],
  pause: ['before', 'after'],
  'lost-request': ['before'],
  'lost-response': ['after'],
  split: ['before'],
  'leader-change': ['before'],
};

export const faultKinds = Object.keys(phasesOf) as readonly FaultKind[];

export type Access = 'read' | 'write';

/** A fault that is aimed at the `nth` read or write of a process, counted from 1 and across restarts. */
export interface Fault {
  readonly kind: FaultKind;
  readonly process: number;
  readonly phase: Phase;
  readonly access: Access;
  readonly nth: number;
  /** Whether a pause ends before the call's timeout, so that the process goes on with stale knowledge. */
  readonly isShort?: boolean;
}

/** Everything that determines a run. The seed decides the latencies, the random sources and each fault's details. */
export interface Plan {
  readonly seed: number;
  readonly faults: readonly Fault[];
}

export function formatFault({ kind, process, phase, access, nth, isShort }: Fault): string {
  return `p${process}:${kind}:${phase}-${access}-${nth}${isShort === true ? ':short' : ''}`;
}

/** Formats a plan as a value of the option `replay`. */
export function formatPlan({ seed, faults }: Plan): string {
  return [seed, ...faults.map(formatFault)].join(' ');
}

/** Parses the option `replay`. Throws `ConfigError` if it is malformed or belongs to another simulation. */
export function parsePlan(text: unknown, processes: number, kinds: readonly FaultKind[]): Plan {
  const [seed = '', ...words] = typeof text === 'string' ? text.trim().split(/\s+/) : [];
  if (!/^\d{1,15}$/.test(seed)) throw new ConfigError('replay', 'must be the string that a failure printed');
  const faults = words.map((word): Fault => {
    const match = /^p(\d+):([a-z-]+):(before|after)-(read|write)-([1-9]\d*)(:short)?$/.exec(word) ?? [];
    const process = Number(match[1]);
    const kind = kinds.find((known) => known === match[2]);
    const phase = kind && phasesOf[kind].find((known) => known === match[3]);
    if (kind === undefined || phase === undefined || process >= processes) {
      throw new ConfigError('replay', `${word} is not a fault of this simulation`);
    }
    const fault: Fault = {
      kind,
      process,
      phase,
      access: match[4] === 'read' ? 'read' : 'write',
      nth: Number(match[5]),
    };
    return match[6] === undefined ? fault : { ...fault, isShort: true };
  });
  return { seed: Number(seed), faults };
}
