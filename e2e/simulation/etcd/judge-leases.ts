import type { Change, Invariant, RevisionedCall } from '@tikv-client/workloads';

/** A time during which a lease was kept alive, so its key had to be there. */
export interface LeasedKey {
  readonly key: string;
  readonly value: string;
  /** Until so long after its last renewal was sent. */
  readonly until: number;
}

/** Whether no lease has ended early: nobody may have seen a revision in which its key was gone before its time was over. */
export function judgeLeases(
  truth: readonly Change[],
  calls: readonly RevisionedCall[],
  leased: readonly LeasedKey[],
): Invariant {
  const findings = leased.flatMap(({ key, value, until }) => {
    const changes = truth.filter((change) => change.key === key);
    const written = changes.find((change) => change.value === value)?.revision ?? Infinity;
    const gone = changes.find((change) => change.value === null && change.revision > written)?.revision;
    const witness =
      gone === undefined
        ? undefined
        : calls.find(({ answer, ended }) => answer !== undefined && answer.revision >= gone && ended < until);
    return witness === undefined ? [] : [`${key} went with its lease at ${witness.ended}, which lived until ${until}`];
  });
  return {
    name: 'no lease ends before its time',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${leased.length} leases`,
    findings: findings.slice(0, 3),
  };
}
