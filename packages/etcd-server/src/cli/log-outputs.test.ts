import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { logOutputs } from './log-outputs.js';

test.each([
  ['default', [], ['line']],
  ['stdout', ['line'], []],
  ['systemd/journal', [], ['line']],
  ['systemd/journal,stderr,stdout', ['line'], ['line']],
])('with --log-outputs=%s each stream has a line once, if at all', (names, out, error) => {
  const [written, complained]: [string[], string[]] = [[], []];
  const io = { writeOut: (text: string) => written.push(text), writeError: (text: string) => complained.push(text) };
  logOutputs(names, undefined, io, systemClock)('line');
  expect([written, complained]).toEqual([out, error]);
});
