import { systemClock } from '@tikv-client/runtime';
import { afterAll, expect } from 'vitest';

/** Fails the test file on an unhandled rejection or an uncaught exception. */
export function failOnStrayRejections(): void {
  const strays: unknown[] = [];
  const note = (reason: unknown): void => void strays.push(reason);
  process.on('unhandledRejection', note);
  process.on('uncaughtExceptionMonitor', note);
  afterAll(async () => {
    // Rejections are reported at the end of the event-loop iteration in which they happened.
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
    process.off('unhandledRejection', note);
    process.off('uncaughtExceptionMonitor', note);
    expect(strays).toEqual([]);
  });
}
