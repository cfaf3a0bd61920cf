import { smallestPart } from '@tikv-client/simulator';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlProduct } from '@tikv-client/sql-session';
import type { Reuse, SequentialRunner } from '../sequential-runner.js';
import type { CaseKind, Finding, ListOf, Shrinking } from './case-kind.js';
import type { Case } from './case.js';
import { signatureFeatures } from './features.js';
import { runCase } from './finding.js';

/** Shrinking stops after this many candidates that do not show the finding. */
const maxMisses = 300;
/** A shrunk finding must repeat this often in a row, on new tables and new connections. */
const confirmingRuns = 3;

export interface ShrinkerParts<Kind extends Case> {
  readonly kind: CaseKind<Kind>;
  readonly runner: SequentialRunner;
  readonly product: SqlProduct;
  /** Whether there is time for another candidate. */
  readonly hasTime: () => boolean;
}

/**
 * Shrinks a finding, on new tables for every candidate. A candidate of an unpaced kind may fail another check than the
 * original did, so that the symptoms of one bug converge on the simplest. It never trades wrong rows for an error, or the
 * reverse.
 */
export class Shrinker<Kind extends Case> implements Shrinking<Kind> {
  smallest: Finding<Kind>;
  /** Whether a candidate was left out for lack of time. */
  isCutShort = false;
  readonly #parts: ShrinkerParts<Kind>;
  readonly #misses = new Set<string>();

  constructor(parts: ShrinkerParts<Kind>, finding: Finding<Kind>) {
    this.#parts = parts;
    this.smallest = finding;
  }

  get case(): Kind {
    return this.smallest.testCase;
  }

  /**
   * Returns whether the case uses these features of a signature, and fails at the same step without the others. It takes
   * at most one run, even if the time is up. A bug that needs fewer features is found in the cases that lack one.
   */
  async needsOnly(wanted: readonly string[]): Promise<boolean> {
    const without = (testCase: Kind, isDropped: (feature: string) => boolean): Kind => ({
      ...testCase,
      features: testCase.features.filter((feature) => !isDropped(feature)),
    });
    const candidate = without(this.case, (one) => signatureFeatures.some((f) => f === one) && !wanted.includes(one));
    const sql = this.#sqlOf(candidate);
    if (wanted.some((feature) => this.#sqlOf(without(candidate, (one) => one === feature)) === sql)) return false;
    const { check, line } = this.smallest;
    return await this.#run(candidate, 'connections', (found) => found.check === check && found.line.step === line.step);
  }

  /** Removes unnecessary features. That takes few runs, and usually settles the signature. */
  async shrinkFeatures(): Promise<Finding<Kind>> {
    await this.#parts.kind.trim(this);
    await this.shrinkList('features' as ListOf<Kind>);
    return this.smallest;
  }

  /** Shrinks every part of the case, as far as the time allows. Returns undefined if the result does not repeat. */
  async shrinkFully(): Promise<Finding<Kind> | undefined> {
    if (this.#parts.hasTime() && !(await this.#run(this.case, 'connections'))) return undefined;
    await this.#parts.kind.shrink(this);
    if (this.smallest.hasOpenOrder === true) await this.#run({ ...this.case, isSorted: true }, 'connections');
    for (let run = 0; run < confirmingRuns; run++) if (!(await this.#run(this.case, 'nothing'))) return undefined;
    return this.smallest;
  }

  async shrinkList(list: ListOf<Kind>): Promise<void> {
    const items = this.case[list] as readonly unknown[];
    await smallestPart(items, (kept) => this.try({ [list]: kept } as Partial<Kind>), Infinity);
  }

  /** The same SQL is never run twice. */
  async try(change: Partial<Kind>): Promise<boolean> {
    const testCase = { ...this.case, ...change };
    const sql = this.#sqlOf(testCase);
    if (sql === this.#sqlOf(this.case)) {
      this.smallest = { ...this.smallest, testCase };
      return true;
    }
    if (this.#misses.has(sql) || this.#misses.size >= maxMisses) return false;
    this.isCutShort ||= !this.#parts.hasTime();
    if (this.isCutShort) return false;
    const isShown = await this.#run(testCase, 'connections');
    if (!isShown) this.#misses.add(sql);
    return isShown;
  }

  async #run(
    testCase: Kind,
    reuse: Reuse,
    isSame = ({ check }: Finding): boolean => !this.#parts.kind.isPaced || check === this.smallest.check,
  ): Promise<boolean> {
    const found = await runCase(this.#parts, testCase, reuse);
    if (found === undefined || found instanceof SqlError) return false;
    if (found.error?.errno !== this.smallest.error?.errno || !isSame(found)) return false;
    this.smallest = found;
    return true;
  }

  #sqlOf(testCase: Kind): string {
    const { setup, lines } = this.#parts.kind.programOf(testCase, this.#parts.product);
    return [...setup, ...lines.map(({ session, sql }) => `${session}: ${sql}`)].join('\n');
  }
}
