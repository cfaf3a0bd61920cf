import type { OrderCoverage } from '@tikv-client/sql-schedule';
import type { OrdersResult } from '../suite/result.js';
import type { ServerComparison } from './comparison.js';
import type { Findings } from './findings.js';

const verdicts = ['differs', 'unconfirmed', 'varies'] as const;

/** The line that announces a search. */
export function describeBound(upperBound: bigint, maxOrders: number): string {
  const sample = upperBound > maxOrders ? `; trying a sample of ${format(maxOrders)}` : '';
  return `at most ${orders(upperBound)}${sample}`;
}

/** The state of a running search, in a few words. */
export function describeProgress({ tried, upperBound, isSample }: OrderCoverage, maxOrders: number): string {
  return `${format(tried)} of ${isSample ? orders(maxOrders) : `at most ${orders(upperBound)}`}`;
}

/** The result of checking a schedule's rules on one server. */
export function checkedOrders(coverage: OrderCoverage, isViolated: boolean): OrdersResult {
  const { endedInWait, stoppedByError, tried } = coverage;
  if (isViolated) return resultOf(coverage, `a rule is violated in order ${format(tried)}`);
  return resultOf(
    coverage,
    `the rules hold in ${scopeOf(coverage)}`,
    endedInWait > 0 && `finally: was not checked in ${orders(endedInWait)} that ended in a wait`,
    stoppedByError > 0 && `finally: was not checked in ${orders(stoppedByError)} in which a session failed`,
  );
}

/** The result of comparing two servers. */
export function comparedOrders(coverage: OrderCoverage, { result, outage }: Findings): ServerComparison {
  const { groups } = result;
  const [different = 0, unconfirmed = 0, varying = 0] = verdicts.map((verdict) =>
    groups.reduce((sum, group) => sum + (group.verdict === verdict ? group.orders : 0), 0),
  );
  const verdict =
    different > 0
      ? `different in ${format(different)} of`
      : result.verdict === 'inconclusive' && unconfirmed === 0
        ? 'nothing was compared in'
        : groups.length > 0
          ? 'no confirmed difference in'
          : 'the same in';
  const parts = [
    `${verdict} ${scopeOf(coverage, different === 0)}`,
    unconfirmed > 0 && `${format(unconfirmed)} inconclusive`,
    varying > 0 && `results vary between runs in ${format(varying)}`,
    coverage.endedInWait > 0 && `${format(coverage.endedInWait)} ended in a wait`,
  ];
  const covered = resultOf(coverage, ...parts);
  return { ...covered, ...result, ...(outage && { summary: `${outage.message}; before that, ${covered.summary}` }) };
}

function resultOf(coverage: OrderCoverage, ...parts: readonly (string | false)[]): OrdersResult {
  const { upperBound, tried, isSample, isFinished, withInferredWait } = coverage;
  const doubt =
    withInferredWait > 0 &&
    `no lock view confirmed a wait in ${orders(withInferredWait)}, so possible orders may have been left out`;
  const summary =
    tried === 0 ? 'no order was completed' : [...parts, doubt].filter((part) => part !== false).join('; ');
  return { summary, upperBound: String(upperBound), tried, isExhaustive: isFinished && !isSample && doubt === false };
}

function scopeOf({ tried, upperBound, isSample, isFinished, withInferredWait }: OrderCoverage, saysAll = true): string {
  if (!isFinished) return `the first ${format(tried)} of at most ${orders(upperBound)}`;
  if (isSample) {
    const percent = Number((BigInt(tried) * 10_000n) / upperBound) / 100;
    const share = percent === 0 ? 'less than 0.01' : percent;
    return `${format(tried)} sampled orders (${share}% of at most ${format(upperBound)})`;
  }
  if (withInferredWait > 0) return orders(tried);
  const impossible = upperBound > tried ? ` (the other ${format(upperBound - BigInt(tried))} cannot occur)` : '';
  return `${saysAll && tried > 1 ? 'all ' : ''}${orders(tried)}${impossible}`;
}

function orders(count: number | bigint): string {
  return `${format(count)} ${BigInt(count) === 1n ? 'order' : 'orders'}`;
}

export function format(count: number | bigint): string {
  const digits = String(count);
  if (digits.length > 15) return `${digits[0]}.${digits[1]}e${digits.length - 1}`;
  return digits.replaceAll(/\B(?=(\d{3})+$)/g, ',');
}
