import { expect, test } from 'vitest';
import { toChangeOrError, toText } from './stored-change.js';

test('a new key has no previous value for the decoder to reject', () => {
  const stored = { key: 'k', value: '1', previous: '', startTs: 1n, commitTs: 2n, expiresAtSeconds: 0n };
  const change = toChangeOrError(stored, { key: toText, value: (bytes): unknown => JSON.parse(toText(bytes)) });
  expect(change).toEqual({ type: 'put', key: 'k', value: 1, startTs: 1n, commitTs: 2n });
});
