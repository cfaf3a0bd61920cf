import type { Transaction } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

/**
 * Checks that reads of growing lists or counters are totally ordered. If one read saw more of list A and another saw
 * more of list B, they saw two writes in opposite orders. That anomaly is a long fork. It has two anti-dependencies, so
 * a search for cycles with only one does not find it.
 */
export function checkGrowth(history: readonly Transaction[]): Invariant {
  const groups = new Map<string, { readonly id: string; readonly lengths: readonly number[] }[]>();
  for (const { id, outcome, steps } of history) {
    const reads = steps.flatMap((step) => (step.op === 'list' || step.op === 'balance' ? [step] : []));
    // Skip writers, which see their own appends before they commit.
    if (outcome !== 'ok' || reads.length < 2 || reads.length < steps.length) continue;
    const group = reads.map(({ key }) => key).join();
    const all = groups.get(group) ?? [];
    all.push({
      id,
      lengths: reads.map((read) => (read.op === 'list' ? (read.elements?.length ?? 0) : (read.found ?? 0))),
    });
    groups.set(group, all);
  }
  const findings: string[] = [];
  let count = 0;
  for (const [group, reads] of groups) {
    count += reads.length;
    const total = (lengths: readonly number[]): number => lengths.reduce((sum, length) => sum + length, 0);
    const sorted = reads.toSorted((a, b) => total(a.lengths) - total(b.lengths));
    for (const [place, later] of sorted.entries()) {
      const earlier = sorted[place - 1];
      if (earlier?.lengths.some((length, at) => length > (later.lengths[at] ?? 0)) === true)
        findings.push(
          `reading ${group}, ${earlier.id} saw ${earlier.lengths.join()} and ${later.id} saw ${later.lengths.join()}`,
        );
    }
  }
  return {
    name: 'no two reads see lists grow in different orders',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${count} reads of ${groups.size} groups`,
    findings: findings.slice(0, 3),
  };
}
