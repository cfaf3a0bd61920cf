import { InvalidArgumentError } from '@tikv-client/errors';
import { SeededRandom } from '@tikv-client/runtime';
import { countOrders, everyOrder, sampleOrders } from './enumerate-orders.js';
import type { Order, OrderResult } from './run-order.js';

/** Above this many orders, a search tries a sample of this size. */
export const defaultMaxOrders = 2000;

/** How much of a schedule's orders a search has covered. */
export interface OrderCoverage {
  /** The number of orders that keep each session's sequence. Lock waits make some of them impossible. */
  readonly upperBound: bigint;
  /** Whether the upper bound is above the limit, so that the search tries a sample. */
  readonly isSample: boolean;
  /** The number of orders tried. */
  readonly tried: number;
  /** How many of them ended while a statement was still blocked. */
  readonly endedInWait: number;
  /** How many of the others had a session that failed, rolled back and skipped its remaining lines. */
  readonly stoppedByError: number;
  /**
   * How many orders had a wait that no lock view confirmed. If that statement was only slow, possible orders were left
   * out.
   */
  readonly withInferredWait: number;
  /** Whether the search has tried every possible order, or its whole sample. */
  readonly isFinished: boolean;
}

export interface WalkOptions {
  readonly maxOrders?: number | undefined;
  /** Selects the sample. */
  readonly seed?: number | string | undefined;
  /** Called before the first order, and after each order. */
  readonly onProgress?: ((coverage: OrderCoverage) => void) | undefined;
}

/** Runs an order. */
export type Visit = (order: Order) => Promise<{ readonly result: OrderResult; readonly stop?: boolean }>;

/** Calls `visit` with every order of a schedule, or with a sample of `maxOrders`, until it sets `stop`. */
export async function walkOrders(
  written: Order,
  { maxOrders = defaultMaxOrders, seed = 1, onProgress }: WalkOptions,
  visit: Visit,
): Promise<OrderCoverage> {
  if (!Number.isSafeInteger(maxOrders) || maxOrders < 1)
    throw InvalidArgumentError.of('orders', 'a positive integer', maxOrders);
  const upperBound = countOrders(written.lines);
  const isSample = upperBound > maxOrders;
  const random = new SeededRandom(String(seed)).fork('orders');
  const orders = isSample ? sampleOrders(written.lines, maxOrders, random) : everyOrder(written.lines);
  let coverage: OrderCoverage = {
    upperBound,
    isSample,
    tried: 0,
    endedInWait: 0,
    stoppedByError: 0,
    withInferredWait: 0,
    isFinished: false,
  };
  onProgress?.(coverage);
  for (let next = orders.next(); next.done !== true;) {
    const { result, stop = false } = await visit({ ...written, lines: next.value });
    next = orders.next(result.choices);
    coverage = { ...withOrder(coverage, result), isFinished: next.done === true };
    onProgress?.(coverage);
    if (stop) break;
  }
  return coverage;
}

function withOrder(coverage: OrderCoverage, { events, endsInWait, hasStoppedSession }: OrderResult): OrderCoverage {
  return {
    ...coverage,
    tried: coverage.tried + 1,
    endedInWait: coverage.endedInWait + Number(endsInWait),
    stoppedByError: coverage.stoppedByError + Number(hasStoppedSession && !endsInWait),
    withInferredWait: coverage.withInferredWait + Number(events.some(({ wait }) => wait?.kind === 'unknown')),
  };
}
