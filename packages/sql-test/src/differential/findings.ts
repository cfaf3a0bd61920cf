import type { Schedule } from '@tikv-client/sql-schedule';
import { shrinkOrder } from '@tikv-client/sql-schedule/internal';
import type { Order } from '@tikv-client/sql-schedule/internal';
import type { OrderGroup } from '../suite/result.js';
import { compareRounds } from './compare-order.js';
import type { ComparedServer, ComparisonOptions, ServerComparison } from './comparison.js';
import { categoryOf, describeOutage, sideBySide, writeExample } from './describe-example.js';
import type { Example } from './describe-example.js';
import { hasEvidence, remarksOn } from './evidence.js';
import type { Round } from './observe.js';
import type { Outage } from './outage.js';
import { describeSettings, namesOf } from './server-pair.js';
import type { ServerPair } from './server-pair.js';

/** A difference must repeat this often. Two fair coins, such as deadlock victims, pass that once in 2^19 orders. */
const confirmingRounds = 10;
/** While shrinking, a second round tells a difference from a random value before it. */
const shrinkingRounds = 2;
const maxCandidates = 4;
const maxWarnings = 50;
const verdicts: readonly OrderGroup['verdict'][] = ['crash', 'hang', 'differs', 'unconfirmed', 'varies'];
const categories = ['data', 'error', 'wait', undefined] as const;

/** A schedule under comparison, and how its disagreements are grouped. */
export interface Subject {
  readonly pair: ServerPair;
  readonly schedule: Schedule;
  /** Returns a key that is equal for the examples of one group. Shrinking preserves it. */
  readonly keyOf: (example: Example) => string;
  /** Leading lines that shrinking keeps as long as their session has other lines. */
  readonly pinned?: Order['lines'];
}

/** Confirms, groups, shrinks and replays disagreements. It holds a few examples of each group. */
export class Findings {
  readonly names: readonly [string, string];
  readonly #sides: readonly [ComparedServer, ComparedServer];
  readonly #save: ComparisonOptions['save'];
  readonly #groups = new Map<string, OrderGroup>();
  /** The first examples of each difference, as they were found. */
  readonly #candidates = new Map<string, (readonly [Subject, Example])[]>();
  readonly #fileNumbers = new Map<string, number>();
  readonly #warnings = new Set<string>();
  #hasEvidence = false;
  #outage: Outage | undefined;

  constructor(sides: readonly [ComparedServer, ComparedServer], save: ComparisonOptions['save']) {
    this.names = namesOf(sides);
    this.#sides = sides;
    this.#save = save;
  }

  /** The first crash or hang. */
  get outage(): Outage | undefined {
    return this.#outage;
  }

  get result(): Pick<ServerComparison, 'verdict' | 'servers' | 'groups' | 'warnings'> {
    const groups = [...this.#groups.values()].toSorted(
      (a, b) =>
        verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict) ||
        categories.indexOf(a.category) - categories.indexOf(b.category) ||
        a.example.length - b.example.length,
    );
    const worst = groups[0]?.verdict;
    const otherwise = this.#hasEvidence && worst !== 'unconfirmed' ? 'same' : 'inconclusive';
    const verdict = this.#outage?.verdict ?? (worst === 'differs' ? 'different' : otherwise);
    return { verdict, servers: this.names, groups, warnings: [...this.#warnings] };
  }

  warn(warning: string): void {
    if (this.#warnings.size < maxWarnings) this.#warnings.add(warning);
  }

  /** Notes a round's warnings, and whether it compared the result of one of `steps`. */
  note(round: Round, steps: readonly object[]): void {
    this.#hasEvidence ||= hasEvidence(round, steps);
    for (const remark of remarksOn(round, this.names)) this.warn(remark);
  }

  /** Repeats an order while the servers appear to differ, unless the difference belongs to a known group. */
  confirm(subject: Subject, order: Order, round: Round): Promise<Example | undefined> {
    return repeat(subject, order, [round], confirmingRounds, (found) => this.#groups.has(idOf(subject, found)));
  }

  /** Counts an example in its group. The first example of a difference is shrunk and saved. */
  async add(subject: Subject, example: Example, signature?: string): Promise<void> {
    const id = idOf(subject, example);
    const known = this.#groups.get(id);
    this.#groups.set(
      id,
      known === undefined
        ? { ...describe(example), signature, orders: 1, schedule: undefined }
        : { ...known, orders: known.orders + 1 },
    );
    if (example.verdict !== 'differs') return;
    this.#candidates.set(
      id,
      [...(this.#candidates.get(id) ?? []), [subject, example] as const].slice(0, maxCandidates),
    );
    if (known !== undefined) return;
    // Offer the example at once, because shrinking may be interrupted.
    await this.#offer(subject, example);
    const smallest = await shrink(subject, example);
    if (smallest !== undefined) await this.#offer(subject, smallest);
  }

  /**
   * Replays each difference once nothing else runs, as a user will. A deadlock's victim, for example, can depend on the
   * server's load. If the difference is gone, another example of the group takes its place.
   */
  async replayAlone(pair: ServerPair): Promise<void> {
    for (const [id, candidates] of this.#candidates) {
      const group = this.#groups.get(id)!;
      const [{ schedule }, { order }] = candidates[0]!;
      const passes = group.schedule === undefined ? [] : await pair.replay(group.schedule, schedule, order);
      let isShown = passes[0] === true && passes[1] === false;
      for (const [subject, example] of candidates) isShown ||= await this.#retry({ ...subject, pair }, example);
      if (!isShown && group.schedule !== undefined)
        this.#store(id, {
          ...group,
          schedule: `${group.schedule}# This difference showed only while other schedules were running.\n`,
        });
    }
  }

  async #retry(subject: Subject, example: Example): Promise<boolean> {
    const again = await repeat(subject, example.order, [], shrinkingRounds);
    if (again === undefined || idOf(subject, again) !== idOf(subject, example)) return false;
    const smallest = await shrink(subject, again);
    return smallest !== undefined && (await this.#offer(subject, smallest));
  }

  addOutage(outage: Outage): void {
    if (this.#outage !== undefined && outage.step === undefined) return;
    this.#outage ??= outage;
    const group = describeOutage(outage);
    this.#store(`outage ${this.#groups.size}`, {
      ...group,
      schedule: group.schedule && group.schedule + this.#settingsNote(outage.side),
    });
  }

  /** Makes an example that of its group, if its schedule passes on the first server. Returns whether it does. */
  async #offer(subject: Subject, example: Example): Promise<boolean> {
    const text = writeExample(subject.schedule, example, this.names[1]) + this.#settingsNote(0);
    const [passesOnFirst, passesOnSecond] = await subject.pair.replay(text, subject.schedule, example.order);
    if (!passesOnFirst) return false;
    const advice = passesOnSecond
      ? '# The expected results do not show this difference. Replay it with --against.\n'
      : '';
    const id = idOf(subject, example);
    this.#store(id, { ...this.#groups.get(id)!, ...describe(example), schedule: text + advice });
    return true;
  }

  #settingsNote(side: 0 | 1): string {
    const settings = describeSettings(this.#sides[side]);
    return settings && `# Run this with --target-set "${settings}".\n`;
  }

  #store(id: string, group: OrderGroup): void {
    this.#groups.set(id, group);
    if (group.schedule === undefined) return;
    const number = this.#fileNumbers.get(id) ?? this.#fileNumbers.size + 1;
    this.#fileNumbers.set(id, number);
    this.#groups.set(id, { ...group, file: this.#save?.(group.schedule, number) });
  }
}

function idOf({ keyOf }: Subject, example: Example): string {
  return `${example.verdict} ${keyOf(example)}`;
}

function describe(example: Example): Omit<OrderGroup, 'orders'> {
  const { verdict } = example;
  const steps = sideBySide(example);
  return {
    verdict,
    category: verdict === 'differs' ? categoryOf(example) : undefined,
    step: steps.at(-1)!.step,
    example: steps,
  };
}

/** Adds rounds while the servers appear to differ, until there are `count`, or `isEnough` accepts the example. */
async function repeat(
  { pair, schedule }: Subject,
  order: Order,
  earlier: readonly Round[],
  count: number,
  isEnough: (example: Example) => boolean = () => false,
): Promise<Example | undefined> {
  const rounds = [...earlier];
  for (;;) {
    if (rounds.length > 0) {
      const found = compareRounds(rounds);
      if (found === undefined) return undefined;
      const example = { ...found, order, rounds };
      if (found.verdict === 'varies' || rounds.length >= count || isEnough(example)) return example;
    }
    rounds.push((await pair.run(schedule, order)).round);
  }
}

async function shrink(subject: Subject, found: Example): Promise<Example | undefined> {
  const { order, rounds, at } = found;
  const { pinned = [] } = subject;
  const reproduce = async (
    candidate: Order,
    earlier: readonly Round[],
    count: number,
  ): Promise<Example | undefined> => {
    // A schedule without a session's line cannot be run.
    if (candidate.lines.length === 0) return undefined;
    const kept = pinned.filter(({ session }) => candidate.lines.some((line) => line.session === session));
    const again = await repeat(subject, { ...candidate, lines: [...kept, ...candidate.lines] }, earlier, count);
    return again !== undefined && idOf(subject, again) === idOf(subject, found) ? again : undefined;
  };
  // Start from the lines that were sent up to the difference, in the order in which they were sent.
  const sent = rounds[0]![0].slice(0, at + 1).filter(({ isLate }) => !isLate);
  const lines = sent.flatMap(({ line }) => order.lines.filter((one) => one === line && !pinned.includes(one)));
  const [smallest, shown] = await shrinkOrder<Example | undefined>({ ...order, lines }, undefined, (candidate) =>
    reproduce(candidate, [], shrinkingRounds),
  );
  // Shrinking can turn a difference into a race, so the result is confirmed like any other.
  return reproduce(smallest, shown?.rounds ?? [], confirmingRounds);
}
