import type { Change, RevisionedCall } from '@tikv-client/workloads';

/** The clients' history in a form that any linearizability checker can read, with event indexes instead of times. */
export interface EtcdHistory {
  readonly model: 'kv';
  readonly operations: readonly {
    readonly input: {
      readonly op: RevisionedCall['kind'] | 'create';
      readonly key: string;
      readonly value: string;
      /** The value that a `compareAndSwap` expects. A `create` expects the key to be absent. */
      readonly expected: string | undefined;
    };
    /** `null` for an operation without a response, which may take effect at any later time, or never. */
    readonly output: { readonly value: string | null; readonly done: boolean } | null;
    readonly call: number;
    readonly return: number | null;
  }[];
}

/**
 * Builds the history of a run whose changes are all known. A write without a response is omitted if it never took
 * effect. Otherwise it completes with the first response at or after its revision. Without this, a checker would have
 * to try each such write at every position.
 */
export function historyOf(calls: readonly RevisionedCall[], truth: readonly Change[]): EtcdHistory {
  const written = new Map(truth.flatMap(({ value, revision }) => (value === null ? [] : [[value, revision]])));
  const deletions = new Set(
    truth.flatMap(({ key, value, revision }) => (value === null ? [`${key} ${revision}`] : [])),
  );
  for (const { kind, key, answer } of calls) {
    if (kind === 'delete' && answer?.changed === true) deletions.delete(`${key} ${answer.revision}`);
  }
  // The keys with a deletion that no acknowledged delete accounts for.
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
  // Simultaneous events count as concurrent.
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
      // A write whose value is in the store has succeeded.
      output: isAnswered ? { value: answer?.found ?? null, done: answer?.changed ?? true } : null,
      call: begins.get(at)!,
      return: returns.get(at) ?? null,
    })),
  };
}
