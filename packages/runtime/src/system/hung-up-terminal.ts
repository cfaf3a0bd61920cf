import { closeSync } from 'node:fs';
import { isatty } from 'node:tty';

/**
 * Keeps the exit code of a program that outlives its terminal. At exit Node restores the terminal's settings, and
 * aborts if the terminal has hung up. Node skips closed descriptors, so this function closes those of a hung-up
 * terminal at exit. Call it once, when the program starts.
 */
export function keepExitCodeAfterHangup(): void {
  const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));
  process.once('exit', () => {
    for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
  });
}
