// Runs one library for `src/etcd/etcd3-dependents`: `node driver.mjs LIBRARY ENDPOINT…`. It reads steps and writes
// replies, one JSON object per line. An unhandled error or rejection makes the process exit, as it would a user's.
import { createInterface } from 'node:readline';

const [library, ...endpoints] = process.argv.slice(2);
const { start } = await import(`./libraries/${library}.mjs`);
const steps = await start(endpoints);
const print = (message) => process.stdout.write(`${JSON.stringify(message)}\n`);

createInterface({ input: process.stdin })
  .on('line', (line) => {
    const { op, n, ...step } = JSON.parse(line);
    steps[op](step).then(
      () => print({ n, ok: true }),
      (error) => print({ n, ok: false, error: String(error) }),
    );
  })
  .on('close', () => process.exit());
print({ ready: true, peer: library, ops: Object.keys(steps) });
