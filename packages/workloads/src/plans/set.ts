import type { Operation } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

/** An element to add, or a question for all of them. */
export type SetCall<Element extends string | number = number> = Element | 'read';

/** Lost: acknowledged before a read began, and not in it. Never added: in a read, though it was refused or never asked for. */
export function checkSet<Element extends string | number>(
  operations: readonly Operation<SetCall<Element>, readonly Element[]>[],
): Invariant {
  const added = operations.filter(({ input }) => input !== 'read');
  const possible = new Set(added.flatMap(({ input, outcome }) => (outcome === 'fail' ? [] : [input])));
  const lost = new Set<SetCall<Element>>();
  const strange = new Set<SetCall<Element>>();
  let reads = 0;
  for (const { input, output, outcome, invoked } of operations) {
    if (input !== 'read' || outcome !== 'ok' || output === undefined) continue;
    reads++;
    const there = new Set<SetCall<Element>>(output);
    for (const one of added)
      if (one.outcome === 'ok' && one.completed < invoked && !there.has(one.input)) lost.add(one.input);
    for (const one of output) if (!possible.has(one)) strange.add(one);
  }
  const say = (what: string, found: ReadonlySet<SetCall<Element>>): string[] =>
    found.size === 0 ? [] : [`${found.size} ${what}: ${[...found].slice(0, 5).join(', ')}`];
  const acknowledged = added.reduce((sum, { outcome }) => sum + Number(outcome === 'ok'), 0);
  return {
    name: 'every acknowledged row is there',
    result: lost.size + strange.size === 0 ? 'held' : 'violated',
    detail: `${acknowledged} acknowledged rows, ${reads} reads`,
    findings: [...say('acknowledged rows lost', lost), ...say('rows that nobody added', strange)],
  };
}
