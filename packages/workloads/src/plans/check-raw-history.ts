import { checkFinalState, checkLinearizability, describeVerdict } from '@tikv-client/checkers';
import type { HistoryRecorder, Value } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

const shown = 3;

/** Checks a history of raw operations for linearizability and lost writes. `final` returns each key's final value. */
export function checkRawHistory(
  recorder: HistoryRecorder,
  final: (key: string) => Value,
  options: {
    /** The search limit per key. See `checkKeyLinearizability`. */ readonly maxStates?: number | undefined;
  } = {},
): Invariant[] {
  const keys = recorder.byKey();
  const { keys: all, keptKeys, attempts, keptAttempts } = recorder.coverage();
  const sample =
    keptKeys === all
      ? `all ${all} keys`
      : `a random ${keptKeys} of ${all} keys (${keptAttempts} of ${attempts} attempts)`;
  const state = checkFinalState(keys, final);
  const order = checkLinearizability(keys, options);
  return [
    {
      name: 'acknowledged writes are in the final state or overwritten',
      result: state.ok ? 'held' : 'violated',
      detail: `${state.acknowledgedWrites} acknowledged writes on ${sample}`,
      findings: state.lost.slice(0, shown).map(({ key, found, lost }) => {
        const wanted =
          lost === undefined
            ? 'nothing was written'
            : `${lost.op} of ${JSON.stringify(lost.input.value ?? null)} or something newer is missing`;
        return `key ${JSON.stringify(key)} holds ${JSON.stringify(found)}: ${wanted}`;
      }),
    },
    {
      name: 'the history of every key is linearizable',
      result: order.result === 'ok' ? 'held' : order.result === 'violation' ? 'violated' : 'unknown',
      detail: `${order.attempts} attempts (${order.open} open) on ${sample}`,
      findings: [...order.violations, ...order.unknown].slice(0, shown).map((verdict) => describeVerdict(verdict)),
    },
  ];
}
