import type { Change, RevisionedCall } from '@tikv-client/workloads';

/** What clients saw of some keys, as any checker of linearizability can read it: places in the order of events instead of times. */
export interface EtcdHistory {
  readonly model: 'kv';
  readonly operations: readonly {
    readonly input: {
      readonly op: RevisionedCall['kind'] | 'create';
      readonly key: string;
      readonly value: string;
      /** What a `compareAndSwap` replaces; a `create` wants nothing to be there. */
      readonly expected: string | undefined;
    };
    /** Null: never answered, and it may have taken effect at any later time, or never. */
    readonly output: { readonly value: string | null; readonly done: boolean } | null;
    readonly call: number;
    readonly return: number | null;
  }[];
}

/**
 * The history of a run whose changes are all known in the end. Writes that were never answered are left out where they did not take place,
 * and else had done so by the time of the first answer that is as new: without that a checker would have to try all of them everywhere.
 */
export function historyOf(calls: readonly RevisionedCall[], truth: readonly Change[]): EtcdHistory {
  const written = new Map(truth.flatMap(({ value, revision }) => (value === null ? [] : [[value, revision]])));
  const deletions = new Set(
    truth.flatMap(({ key, value, revision }) => (value === null ? [`${key} ${revision}`] : [])),
  );
  for (const { kind, key, answer } of calls) {
    if (kind === 'delete' && answer?.changed === true) deletions.delete(`${key} ${answer.revision}`);
  }
  // Of each key that was deleted by nobody who was told so.
  const unclaimed = new Set(Array.from(deletions, (deletion) => deletion.split(' ', 1)[0]));
  const answers = calls
    .flatMap(({ answer, ended }) => (answer === undefined ? [] : [{ revision: answer.revision, ended }]))
    .sort((a, b) => a.revision - b.revision);
  const earliest: number[] = [];
  for (let at = answers.length - 1; at >= 0; at -= 1) {
    earliest[at] = Math.min(answers[at]!.ended, earliest[at + 1] ?? Infinity);
  }
  const knownSince = (revision: number): number => {
    const at = answers.findIndex((answer) => answer.revision >= revision);
    return at === -1 ? Infinity : earliest[at]!;
  };

  const kept = calls.flatMap((call) => {
    const { kind, key, value, answer, ended } = call;
    if (answer !== undefined) return [{ call, ended, isAnswered: true }];
    if (kind === 'delete') return unclaimed.has(key) ? [{ call, ended: Infinity, isAnswered: false }] : [];
    const took = written.get(value);
    return took === undefined ? [] : [{ call, ended: knownSince(took), isAnswered: true }];
  });
  // What happens at one time overlaps.
  const events = kept
    .flatMap(({ call, ended }, at) => [
      { at, time: call.began, isCall: true },
      ...(ended === Infinity ? [] : [{ at, time: ended, isCall: false }]),
    ])
    .sort((a, b) => a.time - b.time || Number(b.isCall) - Number(a.isCall));
  const begins = new Map<number, number>();
  const returns = new Map<number, number>();
  for (const [place, { at, isCall }] of events.entries()) (isCall ? begins : returns).set(at, place);
  return {
    model: 'kv',
    operations: kept.map(({ call: { kind, key, value, expected, answer }, isAnswered }, at) => ({
      input: {
        op: kind === 'compareAndSwap' && expected === null ? 'create' : kind,
        key,
        value,
        expected: expected ?? undefined,
      },
      // A value that is there was written.
      output: isAnswered ? { value: answer?.found ?? null, done: answer?.changed ?? true } : null,
      call: begins.get(at)!,
      return: returns.get(at) ?? null,
    })),
  };
}
