import { smallestPart } from '@tikv-client/simulator';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlProduct } from '@tikv-client/sql-session';
import type { Reuse, SequentialRunner } from '../sequential-runner.js';
import { hasOpenOrder } from './checks.js';
import { runCase } from './finding.js';
import type { Finding } from './finding.js';
import { scriptOf } from './script.js';
import type { Step, TestCase } from './test-case.js';

/** Shrinking stops after this many candidates that do not show the finding. */
const maxMisses = 300;
/** A shrunk finding must repeat this often in a row, on new tables and new connections. */
const confirmingRuns = 3;

/**
 * Shrinks a finding, on new tables for every candidate. A candidate may fail another check than the original did, so
 * that the symptoms of one bug converge on the simplest. It never trades wrong rows for an error, or the reverse.
 */
export class Shrinker {
  readonly #runner: SequentialRunner;
  readonly #product: SqlProduct;
  readonly #misses = new Set<string>();
  #smallest: Finding;

  constructor(runner: SequentialRunner, product: SqlProduct, finding: Finding) {
    this.#runner = runner;
    this.#product = product;
    this.#smallest = finding;
  }

  /** Removes unnecessary features. That takes few runs, and usually settles the signature. */
  async shrinkFeatures(): Promise<Finding> {
    const { steps } = this.#case;
    const { step } = this.#smallest.line;
    const upToViolation = steps.slice(0, steps.findIndex((one) => one === step) + 1);
    const withoutReads = upToViolation.filter((one) => one.kind !== 'read' || one === step);
    const hasReplay = this.#smallest.check === 'replay';
    if (!(await this.#try({ steps: withoutReads, hasReplay }))) await this.#try({ steps: upToViolation, hasReplay });
    await this.#shrinkList('features');
    return this.#smallest;
  }

  /** Shrinks every part of the case. Returns undefined if the result does not repeat. */
  async shrinkFully(): Promise<Finding | undefined> {
    if (!(await this.#run(this.#case, 'connections'))) return undefined;
    for (let before: TestCase | undefined; before !== this.#case;) {
      before = this.#case;
      for (const list of ['steps', 'indexes', 'rows'] as const) await this.#shrinkList(list);
      for (const at of this.#case.steps.keys()) await this.#simplifyStep(at);
      for (const list of ['columns', 'features'] as const) await this.#shrinkList(list);
    }
    await this.#try({ hasReplay: false });
    await this.#try({ level: undefined });
    const { reference } = this.#smallest;
    if (reference !== undefined && hasOpenOrder(reference)) await this.#try({ isSorted: true });
    for (let run = 0; run < confirmingRuns; run++) if (!(await this.#run(this.#case, 'nothing'))) return undefined;
    return this.#smallest;
  }

  get #case(): TestCase {
    return this.#smallest.testCase;
  }

  async #shrinkList(list: 'features' | 'columns' | 'indexes' | 'rows' | 'steps'): Promise<void> {
    await smallestPart<unknown>(this.#case[list], (kept) => this.#try({ [list]: kept }), Infinity);
  }

  async #simplifyStep(at: number): Promise<void> {
    const { steps } = this.#case;
    for (const simpler of simplerForms(steps[at]!))
      if (await this.#try({ steps: steps.with(at, simpler) })) return this.#simplifyStep(at);
  }

  /** Keeps a change if the case still shows the finding. The same SQL is never run twice. */
  async #try(change: Partial<TestCase>): Promise<boolean> {
    const testCase = { ...this.#case, ...change };
    const sql = this.#sqlOf(testCase);
    if (sql === this.#sqlOf(this.#case)) {
      this.#smallest = { ...this.#smallest, testCase };
      return true;
    }
    if (this.#misses.has(sql) || this.#misses.size >= maxMisses) return false;
    const isShown = await this.#run(testCase, 'connections');
    if (!isShown) this.#misses.add(sql);
    return isShown;
  }

  async #run(testCase: TestCase, reuse: Reuse): Promise<boolean> {
    const found = await runCase(this.#runner, testCase, scriptOf(testCase, this.#product), reuse);
    if (found === undefined || found instanceof SqlError || found.error?.errno !== this.#smallest.error?.errno)
      return false;
    this.#smallest = found;
    return true;
  }

  #sqlOf(testCase: TestCase): string {
    const { setup, lines } = scriptOf(testCase, this.#product);
    return [...setup, ...lines.map(({ session, sql }) => `${session}: ${sql}`)].join('\n');
  }
}

/** Yields steps that are strictly simpler than this one. */
function* simplerForms(step: Step): Generator<Step> {
  if (step.kind === 'insert' || step.kind === 'update')
    yield { kind: 'delete', table: step.table, where: [], joins: false };
  if ('where' in step) for (const where of withoutOne(step.where)) yield { ...step, where };
  if (step.kind === 'update' && step.change !== undefined) yield { ...step, change: undefined };
  if (step.kind === 'insert') {
    if (step.onDuplicate !== 'fail') yield { ...step, onDuplicate: 'fail' };
    if (step.rows.length > 1) for (const rows of withoutOne(step.rows)) yield { ...step, rows };
  }
  if (step.kind === 'read') {
    if (step.shape !== 'rows') yield { ...step, shape: 'rows' };
    if (step.session === 'reader') yield { ...step, session: 'writer' };
  }
}

function withoutOne<Item>(items: readonly Item[]): Item[][] {
  return items.map((_, at) => items.toSpliced(at, 1));
}
