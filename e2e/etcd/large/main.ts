// A store that is larger than its memory, and all that walks over every key of a large one:
// node --import tsx e2e/etcd/large/main.ts MEBIBYTES KEYS COMMAND…
// PEERS_CASES=keys/ runs those whose names begin so.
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
// A pipe holds 64 KiB: whoever reads slowly gets the rest before the end.
process.stdout.write('', () => process.exit());
