import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { CommandIo } from './io.js';
import { Printer, untilAborted } from './printer.js';

const clearLine = '\r\u001b[K';

function printerOf(
  isTerminal: boolean,
  flags: { readonly json?: boolean; readonly quiet?: boolean } = {},
): { readonly print: Printer; readonly clock: SimulatedClock; readonly out: unknown[]; readonly err: unknown[] } {
  const [clock, out, err]: [SimulatedClock, unknown[], unknown[]] = [new SimulatedClock(), [], []];
  const io: Pick<CommandIo, 'stderr' | 'stdout'> = {
    stdout: { write: (chunk) => void out.push(chunk) },
    stderr: { isTerminal, write: (chunk) => void err.push(chunk) },
  };
  return { print: new Printer(io as CommandIo, clock, new AbortController().signal, flags), clock, out, err };
}

test.each([
  ['a terminal', true, 100, false, ['2', `${clearLine}4`, clearLine, 'done\n']],
  ['a log', false, 2500, false, ['2\n', '4\n', 'done\n']],
  ['--quiet', true, 100, true, []],
])('progress for %s appears at its interval, and mixes with no other line', async (_, isTerminal, ms, quiet, lines) => {
  const { clock, err, out, print } = printerOf(isTerminal, { quiet });
  for (const step of '12345') {
    await clock.runUntil(clock.sleep(ms));
    print.progress(() => step);
  }
  await print.flush();
  print.note('done');
  expect([err, out]).toEqual([lines, []]);
});

test('results are written in batches of 64 KiB', async () => {
  const { out, print } = printerOf(false);
  const line = 'x'.repeat(2 ** 15 - 1);
  for (let count = 0; count < 3; count += 1) await print.result(() => line, expect.unreachable);
  await print.flush();
  expect(out.map((chunk) => String(chunk).length)).toEqual([2 ** 16, 2 ** 15]);
});

test.each([
  [false, ['warning: w\n', 'error: e\n']],
  [true, ['{"warning":"w"}\n', '{"error":"e","code":"C"}\n']],
])('--quiet hides no warning or error (JSON: %s)', (json, lines) => {
  const { err, print } = printerOf(false, { json, quiet: true });
  print.warn('w');
  print.error('e', { code: 'C' });
  expect(err).toEqual(lines);
});

test.each(['before', 'during'])('an interruption %s a wait ends it', async (when) => {
  const interruption = new AbortController();
  if (when === 'before') interruption.abort(new Error('interrupted'));
  const wait = untilAborted(new Promise(() => undefined), interruption.signal);
  interruption.abort(new Error('interrupted'));
  await expect(wait).rejects.toThrow('interrupted');
});
