import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Event-loop stalls up to this length are not recorded. The timer that detects them fires every 10 ms. */
export const minStallMs = 15;

/**
 * Writes a probe for Node servers into `folder`. Returns Node's flag that loads it, and the file to which it reports.
 *
 * The probe measures the main thread's CPU time between two ticks of a timer. Wall-clock time would include the other
 * members on the same core. It needs Linux.
 */
export function writeStallProbe(folder: string): { readonly flag: string; readonly file: string } {
  const [probe, file] = [join(folder, 'stall-probe.cjs'), join(folder, 'stalls')];
  writeFileSync(file, '');
  writeFileSync(
    probe,
    `const { appendFileSync, openSync, readSync } = require('node:fs');
    const [stat, text] = [openSync('/proc/self/schedstat', 'r'), Buffer.alloc(64)];
    const cpuMs = () => parseInt(text.toString('latin1', 0, readSync(stat, text, 0, 64, 0))) / 1e6;
    let last = cpuMs();
    setInterval(() => {
      const now = cpuMs();
      if (now - last > ${minStallMs}) appendFileSync(${JSON.stringify(file)}, now - last + '\\n');
      last = now;
    }, 10).unref();`,
  );
  return { flag: `--require=${probe}`, file };
}

/** Returns a function that reports the longest stall since this call, or 0 if none was recorded. */
export function startStallMeter(file: string): () => number {
  const read = (): string => readFileSync(file, 'latin1');
  const { length } = read();
  return () => Math.max(...read().slice(length).split('\n').map(Number));
}
