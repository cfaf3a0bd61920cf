// Tests a store that is larger than its memory, and the operations that visit every key of a large store:
// node --import tsx e2e/etcd/large/main.ts MEBIBYTES KEYS COMMAND…
// PEERS_CASES=keys/ runs the cases with that prefix.
import { largeValues } from './large-values.js';
import { manyKeys } from './many-keys.js';
import type { Outcome } from './outcome.js';

const [mebibytes = '', keys = '', ...command] = process.argv.slice(2);
const runs: Readonly<Record<string, () => Promise<Outcome>>> = {
  values: () => largeValues(command, Number(mebibytes)),
  'keys/memory': () => manyKeys(command, 'memory', Number(keys)),
  'keys/rocksdb': () => manyKeys(command, 'rocksdb', Number(keys)),
};
for (const [id, run] of Object.entries(runs)) {
  if (!id.startsWith(process.env['PEERS_CASES'] ?? '')) continue;
  const outcome = await run().catch((error: unknown): Outcome => ({ notes: [], failure: String(error) }));
  console.log(JSON.stringify({ id, ...outcome }));
}
// Exit only after the output has been flushed, because a pipe buffers only 64 KiB.
process.stdout.write('', () => process.exit());
