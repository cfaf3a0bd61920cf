import type { Transaction, TransactionStep } from '../src/index.js';

/**
 * One transaction per line: `name [p] [!|?] [@start[-commit]] steps`. `p` is pessimistic, `!` failed, `?` undetermined.
 * Steps: `x+1` (append), `x=1,2` (read), `x=` (read an empty list), `x~1,2` (locking read).
 */
export function written(text: string): Transaction[] {
  return text
    .trim()
    .split('\n')
    .map((line, attempt) => {
      const [id = '', ...words] = line.trim().split(/\s+/);
      const steps: TransactionStep[] = [];
      let outcome: Transaction['outcome'] = 'ok';
      let mode: Transaction['mode'] = 'optimistic';
      let startTs: bigint | undefined;
      let commitTs: bigint | undefined;
      for (const word of words) {
        const [, key = '', sign, list = ''] = /^([a-z])([+=~])(.*)$/.exec(word) ?? [];
        const elements = list === '' ? [] : list.split(',').map(Number);
        if (word === 'p') mode = 'pessimistic';
        else if (word === '!') outcome = 'fail';
        else if (word === '?') outcome = 'info';
        else if (word.startsWith('@')) {
          const [start, commit] = word.slice(1).split('-');
          startTs = BigInt(start ?? 0);
          commitTs = commit === undefined ? undefined : BigInt(commit);
        } else if (sign === '+') steps.push({ op: 'append', key, element: Number(list) });
        else steps.push({ op: 'list', key, elements, ...(sign === '~' ? { current: true } : {}) });
      }
      const [invoked, completed] = [2 * attempt, outcome === 'info' ? Infinity : 2 * attempt + 1];
      const times = { invoked, completed, invokedTime: invoked, completedTime: completed };
      return { attempt, id, process: attempt, mode, steps, outcome, startTs, commitTs, ...times };
    });
}
