import type { Writable } from 'node:stream';

/** The maximum output that is buffered for a stalled reader. */
const maxBufferedBytes = 1024 * 1024;

/**
 * Returns a writer for stdout or stderr that tolerates a failing reader. If a log collector hangs, restarts or has a
 * full disk, lines are dropped and the process continues.
 */
export function writeFreely(output: Writable): (text: string) => void {
  // Without a listener, a write to a closed pipe would crash the process.
  output.on('error', () => undefined);
  return (text) => {
    if (output.writableLength < maxBufferedBytes) output.write(text);
  };
}
