import { HistoryRecorder } from '@tikv-client/checkers';
import type { RegisterOutput, Value } from '@tikv-client/checkers';
import { checkRawHistory, randomRegisterCall } from '@tikv-client/workloads';
import type { RegisterCall } from '@tikv-client/workloads';
import type { SqlWorkload } from './sql-workload.js';

const registers = Array.from({ length: 16 }, (_, id) => String(id));

/** Creates a workload of reads, writes and compare-and-swaps on single rows, which must be linearizable. */
export function sqlRegister(): SqlWorkload {
  return {
    name: 'register',
    title: 'reads, writes and compare-and-swaps of a row are linearizable',
    tables: [
      'CREATE TABLE registers (id INT PRIMARY KEY, v VARCHAR(20))',
      `INSERT INTO registers VALUES ${registers.map((id) => `(${id}, NULL)`).join(', ')}`,
    ],
    begin(time) {
      const recorder = new HistoryRecorder({ time });
      /** The last value seen for each row, which the next compare-and-swap expects. */
      const seen = new Map<string, Value>();
      let written = 0;
      return {
        next(process, random) {
          const call = randomRegisterCall(random, registers, `v${written++}`);
          const { kind, key, value } = call;
          const writes = kind === 'put' || kind === 'compareAndSwap';
          const expected = kind === 'compareAndSwap' ? (seen.get(key) ?? null) : undefined;
          const recorded = recorder.invoke(process, kind, key, writes ? { value, expected } : {});
          let output: RegisterOutput = {};
          return {
            transaction: false,
            async perform(session) {
              const { rows, affectedRows } = await session.query(sqlOf(call, expected));
              if (kind === 'get') output = { value: textOf(rows[0]?.['v']) };
              else if (kind === 'compareAndSwap') output = { swapped: affectedRows === 1 };
            },
            ended(end) {
              if (end === 'failed') recorded.fail();
              if (end !== 'done') return;
              recorded.ok(output);
              if (output.swapped !== false) seen.set(key, writes ? value : (output.value ?? null));
            },
          };
        },
        async judge(session) {
          const { rows } = await session.query('SELECT id, v FROM registers');
          const final = new Map(rows.map(({ id, v }) => [String(id), textOf(v)]));
          return checkRawHistory(recorder, (key) => final.get(key) ?? null);
        },
      };
    },
  };
}

function sqlOf({ kind, key, value }: RegisterCall, expected: Value | undefined): string {
  if (kind === 'get') return `SELECT v FROM registers WHERE id = ${key}`;
  const update = `UPDATE registers SET v = ${kind === 'delete' ? 'NULL' : `'${value}'`} WHERE id = ${key}`;
  if (expected === undefined) return update;
  return `${update} AND v ${expected === null ? 'IS NULL' : `= '${expected}'`}`;
}

function textOf(value: unknown): Value {
  return typeof value === 'string' ? value : null;
}
