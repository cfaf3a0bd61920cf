import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { formatFault, phasesOf } from './fault.js';
import type { Access, Fault, FaultKind, Phase, Plan } from './fault.js';
import type { RequestLog } from './request-log.js';

const maxFaults = 4;
/**
 * One of this many seeds has only a pause, at a turning point. Stale knowledge does harm only if other processes make
 * progress meanwhile, which further faults tend to prevent.
 */
const singlePauseInterval = 4;
/** In one of this many seeds, the randomly placed pauses are short. */
const shortPauseInterval = 3;
/** Each fault is aimed at the least used of this many random requests. */
const candidates = 8;

/** The relative frequency of each kind. The clients hide splits and leader changes, so those are rare. */
const weights: Readonly<Record<FaultKind, number>> = {
  crash: 2,
  restart: 2,
  pause: 3,
  'lost-request': 2,
  'lost-response': 4,
  split: 1,
  'leader-change': 1,
};

/** Plans the faults of one seed after another, and spreads them evenly over the application's requests. */
export class FaultPlanner {
  readonly #kinds: readonly FaultKind[];
  readonly #counts: readonly RequestLog['counts'][];
  readonly #pauses: readonly Fault[];
  readonly #untriedPauses: Set<Fault>;
  readonly #untriedShortPauses: Fault[];
  readonly #uses = new Map<string, number>();

  /** `logs` has each process's requests in the run without faults. There must be at least one. */
  constructor(kinds: readonly FaultKind[], logs: readonly RequestLog[]) {
    this.#kinds = kinds.flatMap((kind) => Array.from({ length: weights[kind] }, () => kind));
    this.#counts = logs.map(({ counts }) => counts);
    this.#pauses = (kinds.includes('pause') ? logs : []).flatMap((log, process) =>
      log.turningPoints().map((point): Fault => ({ kind: 'pause', process, ...point })),
    );
    this.#untriedPauses = new Set(this.#pauses);
    this.#untriedShortPauses = this.#pauses.filter(({ access }) => access === 'write').map(shorten);
  }

  plan(seed: number): Plan {
    const random = new SeededRandom(seed).fork('plan');
    if (seed % singlePauseInterval === 0 && this.#pauses.length > 0) return this.#singlePause(seed, random);
    // Halfway between those seeds, each turning point at a write gets one short pause.
    const untried = this.#untriedShortPauses;
    if (seed % singlePauseInterval === singlePauseInterval / 2 && untried.length > 0) {
      return { seed: 0, faults: untried.splice(random.below(untried.length), 1) };
    }
    const faults: Fault[] = [];
    for (let left = this.#kinds.length === 0 ? 0 : 1 + random.below(maxFaults); left > 0; left -= 1) {
      const fault = this.#next(random, faults);
      if (fault === undefined) continue;
      faults.push(fault);
      this.#uses.set(formatFault(fault), this.#usesOf(fault) + 1);
    }
    return randomPlan(seed, faults);
  }

  /** Tries each turning point once, those at writes first, and then again with other timing. */
  #singlePause(seed: number, random: Random): Plan {
    const untried = [...this.#untriedPauses];
    if (untried.length === 0) return randomPlan(seed, [pick(random, this.#pauses)]);
    const atWrites = untried.filter(({ access }) => access === 'write');
    const fault = pick(random, atWrites.length > 0 ? atWrites : untried);
    this.#untriedPauses.delete(fault);
    // Seed 0 repeats the run without faults up to the pause, so the same process wins each race.
    return { seed: 0, faults: [fault] };
  }

  #next(random: Random, planned: readonly Fault[]): Fault | undefined {
    const kind = pick(random, this.#kinds);
    const phase = pick(random, phasesOf[kind]);
    const prefersWrite = random.next() < writeShare(kind, phase);
    const senders = [...this.#counts.entries()].filter(([, sent]) => sent.read + sent.write > 0);
    let best: { readonly fault: Fault; readonly cost: number } | undefined;
    for (let tries = 0; tries < candidates; tries += 1) {
      const [process, sent] = pick(random, senders);
      const access: Access = sent.read === 0 || (prefersWrite && sent.write > 0) ? 'write' : 'read';
      const others = planned.filter((other) => other.process === process);
      // A process that recovers from a fault sends more requests, and those are targets too.
      const fault = { kind, process, phase, access, nth: 1 + random.below(sent[access] + others.length) };
      if (others.some((other) => other.access === access && other.nth === fault.nth)) continue;
      // A process may not survive its first fault, so a second one is worth less.
      const cost = (this.#usesOf(fault) + 1) * (2 * others.length + 1);
      if (best === undefined || cost < best.cost) best = { fault, cost };
    }
    return best?.fault;
  }

  #usesOf(fault: Fault): number {
    return this.#uses.get(formatFault(fault)) ?? 0;
  }
}

function randomPlan(seed: number, faults: readonly Fault[]): Plan {
  return { seed, faults: seed % shortPauseInterval === 0 ? faults.map(shorten) : faults };
}

function shorten(fault: Fault): Fault {
  return fault.kind === 'pause' ? { ...fault, isShort: true } : fault;
}

/** Most faults matter because they leave a write undone, late or in doubt. A pause also outdates what was just read. */
function writeShare(kind: FaultKind, phase: Phase): number {
  return kind === 'pause' && phase === 'after' ? 0.3 : 0.85;
}

function pick<T>(random: Random, choices: readonly T[]): T {
  return choices[random.below(choices.length)]!;
}
