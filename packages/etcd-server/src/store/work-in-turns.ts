import type { Awaitable } from '@tikv-client/engine';
import type { Clock } from '@tikv-client/runtime';
import { continueWith } from './continue-with.js';

/**
 * The number of records (stored key-values) read, compared or encoded per event-loop iteration, which is about 10 ms of
 * work.
 */
const recordsPerTurn = 5_000;

/** Copying this many bytes costs as much as the fixed work per record. */
const bytesPerRecord = 2048;

/** Returns the work of handling one record of this size, for `TurnBudget.spend`. */
export function recordsIn(bytes: number): number {
  return 1 + Math.floor(bytes / bytesPerRecord);
}

/** A function that yields to the event loop. */
export type NextTurn = () => Promise<void>;

export function turnsOf(clock: Pick<Clock, 'nextTurn'>): NextTurn {
  return () => new Promise((resolve) => clock.nextTurn(resolve));
}

/** A counter that makes a long series of short tasks yield to the event loop periodically. */
export class TurnBudget {
  readonly nextTurn: NextTurn;
  #left = recordsPerTurn;

  constructor(nextTurn: NextTurn) {
    this.nextTurn = nextTurn;
  }

  /** Accounts for work on `records` records. Returns a promise to await when it is time to yield. */
  spend(records: number): Promise<void> | undefined {
    this.#left -= records;
    if (this.#left > 0) return undefined;
    this.#left = recordsPerTurn;
    return this.nextTurn();
  }
}

/** Applies `act` to the items in chunks, yielding to the event loop between them. It is synchronous for a few items. */
export function mapInTurns<Item, Result>(
  items: readonly Item[],
  act: (some: readonly Item[]) => Awaitable<readonly Result[]>,
  nextTurn: NextTurn,
): Awaitable<readonly Result[]> {
  if (items.length <= recordsPerTurn) return act(items);
  return (async () => {
    const results: Result[] = [];
    for (let start = 0; start < items.length; start += recordsPerTurn) {
      await nextTurn();
      for (const result of await act(items.slice(start, start + recordsPerTurn))) results.push(result);
    }
    return results;
  })();
}

/** Sorts like `toSorted`, yielding to the event loop for large arrays. */
export function sortInTurns<Item>(
  items: readonly Item[],
  compare: (a: Item, b: Item) => number,
  nextTurn: NextTurn,
): Awaitable<Item[]> {
  if (items.length <= recordsPerTurn) return items.toSorted(compare);
  const middle = items.length >>> 1;
  return continueWith(sortInTurns(items.slice(0, middle), compare, nextTurn), (low) =>
    continueWith(sortInTurns(items.slice(middle), compare, nextTurn), (high) => merge(low, high, compare, nextTurn)),
  );
}

async function merge<Item>(
  low: readonly Item[],
  high: readonly Item[],
  compare: (a: Item, b: Item) => number,
  nextTurn: NextTurn,
): Promise<Item[]> {
  const merged: Item[] = [];
  let [fromLow, fromHigh] = [0, 0];
  while (fromLow < low.length || fromHigh < high.length) {
    if (merged.length % recordsPerTurn === 0) await nextTurn();
    const isHigh = fromLow === low.length || (fromHigh < high.length && compare(high[fromHigh]!, low[fromLow]!) < 0);
    merged.push(isHigh ? high[fromHigh++]! : low[fromLow++]!);
  }
  return merged;
}
