import type { NextTurn } from '@tikv-client/etcd-server/internal';
import type { Page } from '@tikv-client/etcd-server/internal/state';
import { costPerTurn, rowCost } from './budget.js';
import type { KeyView, Span } from './key-view.js';

interface CountedSpan extends Span {
  readonly count: number;
}

interface KnownCount extends CountedSpan {
  readonly revision: number;
  /** The range after the page that was read. The client is expected to request it next. */
  readonly rest: CountedSpan | undefined;
}

/** The number of paginated range reads whose counts are remembered. An evicted read has to count its range again. */
const maxKnownCounts = 256;
const keysPerTurn = costPerTurn / rowCost(0);

/**
 * Counts the keys of ranges. Each page of a paginated range read must report the exact number of keys in the remaining
 * range, and TiKV can only count by scanning. A page's count is therefore derived from an earlier page's count, so that
 * all pages together cost one counting scan.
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

/**
 * Returns whether the second range can be a later page of a paginated read of `known`, in ascending or descending
 * order.
 */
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
