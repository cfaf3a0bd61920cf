import type { TransactionStep } from '@tikv-client/checkers';
import { bytesOf } from '../target/text.js';
import { randomAppends } from '../plans/list-append.js';
import { checkReadsAndWrites } from '../plans/rw-register.js';
import { readAll, readForWrite } from './reads.js';
import type { TransactionWorkload } from './transaction-workload.js';

/** Creates a workload that reads registers and overwrites them with unique values. */
export function readWriteRegister(keys: readonly string[]): TransactionWorkload {
  return {
    name: 'rw-register',
    keys,
    draw(random) {
      const { to, reads } = randomAppends(random, keys);
      return {
        plan: { write: to, reads },
        writes: (id) => to.map((key) => ({ op: 'put', key, value: id })),
        async perform(txn, id, locks) {
          const found = await readForWrite(txn, to, locks);
          const steps = to.flatMap((key): TransactionStep[] => {
            txn.put(bytesOf(key), bytesOf(id));
            const read = {
              op: 'get',
              key,
              value: found.get(key) ?? null,
              ...(locks ? { current: true } : {}),
            } as const;
            return [read, { op: 'put', key, value: id }];
          });
          const seen = reads.length === 0 ? new Map<string, string>() : await readAll(txn, reads, false);
          return [...steps, ...reads.map((key) => ({ op: 'get', key, value: seen.get(key) ?? null }) as const)];
        },
      };
    },
    async observe(reads, byScan) {
      const found = await readAll(reads, keys, byScan);
      return keys.map((key) => ({ op: 'get', key, value: found.get(key) ?? null }));
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'put' ? [step.key] : [])),
    judge: (history) => Promise.resolve(checkReadsAndWrites(history)),
  };
}
