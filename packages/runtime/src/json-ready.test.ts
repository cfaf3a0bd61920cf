import { expect, test } from 'vitest';
import { jsonReady } from './json-ready.js';

test('bigints become strings in JSON at any depth, and stay bigints in the object', () => {
  const answer = jsonReady({
    id: 2n ** 63n,
    list: [{ id: 1n, name: 'a' }, null],
    ids: [1n, 2],
    plain: { x: 1 },
    none: undefined,
  });
  expect(JSON.parse(JSON.stringify(answer))).toEqual({
    id: '9223372036854775808',
    list: [{ id: '1', name: 'a' }, null],
    ids: ['1', 2],
    plain: { x: 1 },
  });
  expect(JSON.stringify(answer.list[0])).toBe('{"id":"1","name":"a"}');
  expect(JSON.stringify(jsonReady({ own: { id: 1n, toJSON: () => 'mine' }, bytes: Uint8Array.of(1) }))).toBe(
    '{"own":"mine","bytes":{"0":1}}',
  );
  expect(answer).toEqual({
    id: 2n ** 63n,
    list: [{ id: 1n, name: 'a' }, null],
    ids: [1n, 2],
    plain: { x: 1 },
    none: undefined,
  });
  expect(Object.keys(answer)).toEqual(['id', 'list', 'ids', 'plain', 'none']);
});
