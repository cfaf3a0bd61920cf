import type { TransactionBody, TxnReads } from '../target/txn-target.js';
import { bytesOf, textOf } from '../target/text.js';

/** Values by key. Absent keys are omitted. */
export type Values = ReadonlyMap<string, string>;

/** Reads keys that the transaction will write, locking them if `locks` is set. */
export async function readForWrite(txn: TransactionBody, keys: readonly string[], locks: boolean): Promise<Values> {
  const wanted = keys.map(bytesOf);
  return valuesOf(await (locks ? txn.batchGetForUpdate(wanted) : txn.batchGet(wanted)));
}

/** Reads sorted keys with a batch get or with a scan over their range. */
export async function readAll(reads: TxnReads, keys: readonly string[], byScan: boolean): Promise<Values> {
  const [first, last] = [keys[0], keys.at(-1)];
  if (!byScan || first === undefined || last === undefined) return valuesOf(await reads.batchGet(keys.map(bytesOf)));
  const found = await readRange(reads, first, `${last}\0`);
  return new Map([...found].filter(([key]) => keys.includes(key)));
}

/** Reads a whole range, in pages. */
export async function readRange(reads: TxnReads, start: string, end: string): Promise<Values> {
  const page = 1024;
  const found = new Map<string, string>();
  for (let from = start; ;) {
    const pairs = await reads.scan(bytesOf(from), bytesOf(end), page);
    for (const [key, value] of valuesOf(pairs)) found.set(key, value);
    const last = pairs.at(-1);
    if (last === undefined || pairs.length < page) return found;
    from = `${textOf(last.key)}\0`;
  }
}

function valuesOf(pairs: Awaited<ReturnType<TxnReads['batchGet']>>): Values {
  return new Map(pairs.map(({ key, value }) => [textOf(key), textOf(value)]));
}
