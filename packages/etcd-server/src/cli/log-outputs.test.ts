import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { logOutputs } from './log-outputs.js';

test.each([
  ['default', [], ['line']],
  ['stdout', ['line'], []],
  ['systemd/journal', [], ['line']],
  ['systemd/journal,stderr,stdout', ['line'], ['line']],
])('--log-outputs=%s writes a line to each selected stream once', (names, out, error) => {
  const [written, complained]: [string[], string[]] = [[], []];
  const io = { writeOut: (text: string) => written.push(text), writeError: (text: string) => complained.push(text) };
  logOutputs(names, undefined, io, systemClock)('line');
  expect([written, complained]).toEqual([out, error]);
});
