import type { Operation } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

/** An element to add, or a read of all elements. */
export type SetCall<Element extends string | number = number> = Element | 'read';

/**
 * Checks a grow-only set. A read must contain every element acknowledged before it began, and none whose add failed or
 * was never sent.
 */
export function checkSet<Element extends string | number>(
  operations: readonly Operation<SetCall<Element>, readonly Element[]>[],
): Invariant {
  const added = operations.filter(({ input }) => input !== 'read');
  const possible = new Set(added.flatMap(({ input, outcome }) => (outcome === 'fail' ? [] : [input])));
  const lost = new Set<SetCall<Element>>();
  const unexpected = new Set<SetCall<Element>>();
  let reads = 0;
  for (const { input, output, outcome, invoked } of operations) {
    if (input !== 'read' || outcome !== 'ok' || output === undefined) continue;
    reads++;
    const there = new Set<SetCall<Element>>(output);
    for (const one of added)
      if (one.outcome === 'ok' && one.completed < invoked && !there.has(one.input)) lost.add(one.input);
    for (const one of output) if (!possible.has(one)) unexpected.add(one);
  }
  const describe = (what: string, found: ReadonlySet<SetCall<Element>>): string[] =>
    found.size === 0 ? [] : [`${found.size} ${what}: ${[...found].slice(0, 5).join(', ')}`];
  const acknowledged = added.reduce((sum, { outcome }) => sum + Number(outcome === 'ok'), 0);
  return {
    name: 'every acknowledged row is there',
    title: 'every acknowledged row is present',
    result: lost.size + unexpected.size === 0 ? 'held' : 'violated',
    detail: `${acknowledged} acknowledged rows, ${reads} reads`,
    findings: [...describe('acknowledged rows lost', lost), ...describe('rows that were never added', unexpected)],
  };
}
