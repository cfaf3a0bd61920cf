import type { Writable } from 'node:stream';

/** Most that waits for a reader who has stopped reading. */
const mostWaiting = 1024 * 1024;

/**
 * Writes to an output of the process whatever becomes of its reader: a log collector that hangs, restarts or
 * has a full disk costs lines and nothing else.
 */
export function writeFreely(output: Writable): (text: string) => void {
  // Without a listener the first line that finds no reader would end the process.
  output.on('error', () => undefined);
  return (text) => {
    if (output.writableLength < mostWaiting) output.write(text);
  };
}
