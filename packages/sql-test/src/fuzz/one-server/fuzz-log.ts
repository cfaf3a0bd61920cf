import type { SqlError } from '@tikv-client/sql-session';
import { describeOutage } from '../../differential/describe-example.js';
import { format } from '../../differential/describe-orders.js';
import type { Outage } from '../../differential/outage.js';
import type { OrderGroup, OrdersResult } from '../../suite/result.js';
import type { FuzzServersOptions } from '../budget.js';
import { describeError } from '../probe-levels.js';
import type { Finding } from './case-kind.js';
import type { Case } from './case.js';
import type { Executed } from './checks.js';
import { groupFindings, parseSignature } from './grouping.js';
import type { TestCase } from './test-case.js';

/** The result of checking one server with generated schedules. */
export interface FuzzServerResult extends OrdersResult {
  /**
   * `passed`: no wrong result repeated that is not accepted. `inconclusive`: the server declined at least half of the
   * schedules, or did not return a schedule's initial rows. `crash` and `hang` end the run early, unless only a
   * schema change hangs.
   */
  readonly verdict: 'passed' | 'wrong' | 'inconclusive' | 'crash' | 'hang';
  /** The findings: a crash or a hang, and then the wrong results, starting with those that need the fewest features. */
  readonly groups: readonly OrderGroup[];
  /** Statements that the server declined, and findings that did not repeat. At most 50. */
  readonly warnings: readonly string[];
}

const maxWarnings = 50;

/** Counts the schedules of a run on one server, and saves the first finding of each signature. */
export class FuzzLog {
  tried = 0;
  leftOut: readonly string[] = [];
  readonly #options: Pick<FuzzServersOptions, 'accepted' | 'save'>;
  #findings: OrderGroup[] = [];
  readonly #warnings = new Map<string, string>();
  readonly #counts = { accepted: 0, declined: 0, unconfirmed: 0, unread: 0, saved: 0 };
  /** The known signatures that a finding of this run was shrunk to. */
  readonly #seen = new Set<string>();
  #outage: Outage | undefined;

  constructor(options: Pick<FuzzServersOptions, 'accepted' | 'save'>) {
    this.#options = options;
  }

  get hasCrash(): boolean {
    return this.#outage?.verdict === 'crash';
  }

  get headline(): string {
    const { length: count } = this.#wrong;
    const adjective = this.#counts.accepted > 0 ? 'new ' : '';
    const found = count === 0 ? `no ${adjective}` : `${count} ${adjective}${count === 1 ? 'kind' : 'kinds'} of `;
    return `${found}wrong result in ${format(this.tried)} ${this.tried === 1 ? 'schedule' : 'schedules'}`;
  }

  get result(): FuzzServerResult {
    const { tried, leftOut } = this;
    const { accepted, declined, unconfirmed, unread } = this.#counts;
    const summary = [
      this.#outage?.message,
      this.headline,
      accepted > 0 && `${format(accepted)} had an accepted finding`,
      unconfirmed > 0 && `${format(unconfirmed)} had a finding that did not repeat`,
      unread > 0 && `${format(unread)} did not read back the inserted rows`,
      declined > 0 && `the server declined ${format(declined)}`,
    ];
    const otherwise = unread === 0 && declined < tried / 2 ? 'passed' : 'inconclusive';
    return {
      verdict: this.#outage?.verdict ?? (this.#wrong.length > 0 ? 'wrong' : otherwise),
      summary: summary.filter(Boolean).join('; '),
      groups: groupFindings(this.#findings),
      warnings: [...this.#warnings.values()],
      leftOut,
      tried,
      upperBound: String(tried),
      isExhaustive: false,
    };
  }

  /** The accepted and saved signatures that have the same check as this one, and only features that it has too. */
  knownWithin(signature: string): string[] {
    const { symptom, features } = parseSignature(signature);
    const known = [...(this.#options.accepted ?? []), ...this.#findings.flatMap((group) => group.signature ?? [])];
    return known.filter((one) => {
      const other = parseSignature(one);
      return other.symptom === symptom && other.features.every((feature) => features.includes(feature));
    });
  }

  hasSeen(signature: string): boolean {
    return this.#seen.has(signature);
  }

  /** Counts a finding if its signature is accepted or was found before, and returns whether it did. */
  countIfKnown(signature: string): boolean {
    this.#seen.add(signature);
    if (this.#options.accepted?.includes(signature) === true) {
      this.#counts.accepted++;
      return true;
    }
    const at = this.#findings.findIndex((group) => group.signature === signature);
    const group = this.#findings[at];
    if (group !== undefined) this.#findings[at] = { ...group, orders: group.orders + 1 };
    return group !== undefined;
  }

  add(group: Omit<OrderGroup, 'orders'>): void {
    const file = group.schedule && this.#options.save?.(group.schedule, ++this.#counts.saved);
    this.#findings.push({ ...group, orders: 1, file });
  }

  addOutage(outage: Outage): void {
    if (this.#outage !== undefined && outage.step === undefined) return;
    // An outage without a schedule is listed only until there is one with a schedule.
    this.#findings = this.#findings.filter(({ schedule }) => schedule !== undefined);
    if (this.#outage === undefined || (outage.verdict === 'crash' && !this.hasCrash)) this.#outage = outage;
    this.add(describeOutage(outage));
  }

  /** Counts the rows of the first scan. The checks only compare results, so they all hold if every result is empty. */
  checkReadBack({ title, rows }: TestCase, lines: readonly Executed[]): void {
    const scan = lines.find(({ role, step }) => role === 'read' && step?.kind === 'snapshot');
    if (scan?.outcome.ok !== true) return;
    const inserted = rows.filter(({ table }) => table === 't').length;
    const returned = scan.outcome.result.rows.length;
    if (returned === inserted) return;
    this.#counts.unread++;
    this.warn(
      `${title}: "${scan.sql}" returned ${returned} of ${inserted} inserted rows; check the storage engine, and any proxy`,
      'unread',
    );
  }

  addDeclined({ title }: Case, error: SqlError): void {
    this.#counts.declined++;
    this.warn(`${title} was not checked to its end: ${describeError(error)}`, String(error.errno));
  }

  addUnconfirmed({ testCase, check, line }: Finding): void {
    this.#counts.unconfirmed++;
    this.warn(`${testCase.title} failed the check "${check}" at "${line.sql}", but not reliably on new tables`, check);
  }

  /** Keeps the first warning of each kind. */
  warn(warning: string, kind: string = warning): void {
    if (this.#warnings.size < maxWarnings && !this.#warnings.has(kind)) this.#warnings.set(kind, warning);
  }

  get #wrong(): readonly OrderGroup[] {
    return groupFindings(this.#findings).filter(({ verdict }) => verdict === 'wrong');
  }
}
