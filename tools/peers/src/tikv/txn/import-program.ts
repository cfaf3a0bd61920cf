// Writes ROWS rows in one pipelined transaction, and prints the cost. Arguments: ROWS HOST:PORT...
import { createTikvClient } from 'tikv-client';
import { importedKey, importedValue } from './imported-rows.js';

const [count = '0', ...pd] = process.argv.slice(2);
const rows = Number(count);
const timeoutMs = 1_200_000;
const begin = performance.now();
await using client = await createTikvClient({ pd, timeoutMs, startTimeoutMs: 60_000 });
const txn = await client.beginPipelined();
// Write the rows out of order, as real imports do.
const step = 7919;
for (let at = 0; at < rows; at += 1) {
  const row = (at * step) % rows;
  await txn.put(importedKey(row), importedValue(row));
}
await txn.commit();
const { maxRSS } = process.resourceUsage();
const result = { flushes: txn.flushes, megabytes: maxRSS / 1024, seconds: (performance.now() - begin) / 1000 };
process.stdout.write(`${JSON.stringify(result)}\n`);
