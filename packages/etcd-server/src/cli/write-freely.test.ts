import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { writeFreely } from './write-freely.js';

it('does not throw on a write after the reader has closed the pipe', async () => {
  const read: string[] = [];
  let isGone = true;
  const output = new Writable({
    // Like stdout and stderr, the stream stays open after an error.
    autoDestroy: false,
    decodeStrings: false,
    write(text: string, _encoding, done) {
      if (!isGone) read.push(text);
      done(isGone ? Object.assign(new Error('write EPIPE'), { code: 'EPIPE' }) : null);
    },
  });
  const write = writeFreely(output);
  const failed = new Promise((resolve) => output.once('error', resolve));
  write('first\n');
  await failed;
  isGone = false;
  expect(() => write('second\n')).not.toThrow();
});

it('buffers at most 1 MiB for a stalled reader', () => {
  const output = new Writable({ write: () => undefined });
  const write = writeFreely(output);
  const line = `${'x'.repeat(1023)}\n`;
  for (let lines = 0; lines < 5000; lines++) write(line);
  expect(output.writableLength).toBe(1024 * 1024);
});
