import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { TestProgress } from './test-progress.js';

test('a pipe gets a status line every five seconds while a test runs', async () => {
  const clock = new SimulatedClock();
  const lines: string[] = [];
  const progress = new TestProgress({ printStatus: (line) => lines.push(line) }, clock);
  progress.jobStarted('slow');
  await clock.advance(11_000);
  progress.stop();
  await clock.advance(60_000);
  expect(lines).toEqual([
    '[5 s] 0 passed, 0 failed, 0 skipped; running slow (5 s)',
    '[10 s] 0 passed, 0 failed, 0 skipped; running slow (10 s)',
  ]);
});

test('a terminal gets one line, which is erased at the end', async () => {
  const clock = new SimulatedClock();
  let screen = '';
  const write = (text: string | Uint8Array): boolean => (screen += String(text)) !== '';
  const progress = new TestProgress({ printStatus: write, progress: { isTTY: true, columns: 24, write } }, clock);
  await clock.advance(250);
  progress.stop();
  expect(screen).toBe('\r\u001b[2K[0 s] 0 passed, 0 faile\r\u001b[2K');
});
