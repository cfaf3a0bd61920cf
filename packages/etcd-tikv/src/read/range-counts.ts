import type { NextTurn } from '@tikv-client/etcd-server/internal';
import { costPerTurn, rowCost } from './budget.js';
import type { KeyView, Span } from './key-view.js';

/** The page of a list that has been read: the number of its keys, and the range that follows it. */
export interface Page {
  readonly keys: number;
  readonly rest: Span;
}

interface CountedSpan extends Span {
  readonly count: number;
}

interface KnownCount extends CountedSpan {
  readonly revision: number;
  /** The range after the page that was read, which the next page of the list requests. */
  readonly rest: CountedSpan | undefined;
}

/** The number of paged lists that can be in progress before one has to be counted again. */
const maxKnownCounts = 256;
const keysPerTurn = costPerTurn / rowCost(0);

/**
 * Counts the keys of ranges. Every page of a list must report the exact count of the rest, and TiKV can only count by
 * scanning. A count is therefore derived from that of an earlier page, so that a list costs one pass in total.
 */
export class RangeCounts {
  /** In order of last use. */
  #known: KnownCount[] = [];

  async count(view: KeyView, revision: number, span: Span, nextTurn: NextTurn, page?: Page): Promise<number> {
    const earlier = this.#known.findLast((known) => known.revision === revision && isPageOf(known, span));
    const near = earlier?.rest !== undefined && isPageOf(earlier.rest, span) ? earlier.rest : earlier;
    const counting = (part: Span): Promise<number> => countKeys(view, part, nextTurn);
    let count: number;
    if (near === undefined) count = await counting(span);
    else if (near.end === span.end) count = near.count - (await counting({ start: near.start, end: span.start }));
    else count = near.count - (await counting({ start: span.end!, end: near.end }));
    this.#known = this.#known.filter((known) => known !== earlier).slice(1 - maxKnownCounts);
    const rest = page && { ...page.rest, count: count - page.keys };
    this.#known.push({ start: span.start, end: span.end, revision, count, rest });
    return count;
  }
}

/** Returns whether `span` is a later page of an ascending or descending list of `known`. */
function isPageOf(known: Span, { start, end }: Span): boolean {
  if (end !== undefined && end <= start) return false;
  if (known.end === end) return known.start <= start;
  return known.start === start && end !== undefined && (known.end === undefined || end < known.end);
}

async function countKeys(view: KeyView, span: Span, nextTurn: NextTurn): Promise<number> {
  let count = 0;
  for await (const { length } of view.scan(span, { keyOnly: true })) {
    if ((count % keysPerTurn) + length >= keysPerTurn) await nextTurn();
    count += length;
  }
  return count;
}
