import type { Change, Invariant, RevisionedCall } from '@tikv-client/workloads';

/** A key whose lease was kept alive, so that it had to exist until a certain time. */
export interface LeasedKey {
  readonly key: string;
  readonly value: string;
  /** The earliest time at which the lease may expire, counted from when its last renewal was sent. */
  readonly until: number;
}

/** Checks that no lease expired early: no response before `until` may have a revision at which the key was gone. */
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
