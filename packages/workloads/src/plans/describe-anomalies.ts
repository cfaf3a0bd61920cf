import type { Transaction, TransactionStep } from '@tikv-client/checkers';

interface FoundAnomaly {
  readonly kind: string;
  readonly text: string;
  /** Ids of the transactions involved. */
  readonly transactions: readonly string[];
}

const maxAnomalies = 3;
const maxTransactions = 6;
const maxElements = 4;

/**
 * Describes the first anomalies, each with the steps, client and times of its transactions, for lookup in the server's
 * log.
 */
export function describeAnomalies(
  anomalies: readonly FoundAnomaly[],
  history: readonly Transaction[],
): readonly string[] {
  const shown = anomalies.slice(0, maxAnomalies);
  const wanted = new Set(shown.flatMap(({ transactions }) => transactions));
  const found = new Map(history.filter(({ id }) => wanted.has(id)).map((one) => [one.id, one]));
  const begin = history[0]?.invokedTime ?? 0;
  return shown.map(({ kind, text, transactions }) => {
    const own = [...new Set(transactions)].slice(0, maxTransactions).map((id) => found.get(id));
    const lines = own.flatMap((one) => (one === undefined ? [] : [`  ${describe(one, begin)}`]));
    return [`${kind}: ${text}`, ...lines].join('\n');
  });
}

function describe({ id, process, steps, invokedTime, completedTime }: Transaction, begin: number): string {
  const since = (time: number): string => `${Math.round(time - begin)} ms`;
  const end = completedTime === Infinity ? 'without a response' : `to ${since(completedTime)}`;
  return `${id} of ${process}, ${since(invokedTime)} ${end}: ${steps.map(describeStep).join(', ')}`;
}

function describeStep(step: TransactionStep): string {
  switch (step.op) {
    case 'list': {
      const { elements = [] } = step;
      const last = elements.slice(-maxElements).join(' ');
      return `read ${step.key} as [${elements.length > maxElements ? '… ' : ''}${last}]`;
    }
    case 'append':
      return `appended ${step.element} to ${step.key}`;
    case 'get':
      return `read ${step.key} as ${step.value ?? 'nothing'}`;
    case 'put':
      return `wrote ${step.value} to ${step.key}`;
    default:
      return step.op;
  }
}
