import { describe, expect, test } from 'vitest';
import { parseJsonObject, writeJson } from './json.js';
import { HttpQuery } from './query.js';
import { matchRoute } from './routes.js';

describe('HTTP helpers', () => {
  test('JSON has bigints as numbers, Go escapes and indentation, and omits undefined members', () => {
    expect(writeJson({ id: 2n ** 64n - 1n, text: '<a&b>"', none: undefined, list: [], null: null }, 0)).toBe(
      '{"id":18446744073709551615,"text":"\\u003ca\\u0026b\\u003e\\"","list":[],"null":null}',
    );
    expect(writeJson({ a: [1, { b: true }], c: {} }, 2)).toBe(
      '{\n  "a": [\n    1,\n    {\n      "b": true\n    }\n  ],\n  "c": {}\n}',
    );
  });

  test('a body parses to a JSON object or undefined', () => {
    const parsed = (text: string) => parseJsonObject(new TextEncoder().encode(text));
    expect(parsed('{"a":[1]}')).toEqual({ a: [1] });
    expect(['', '{', '1', 'null', '[1]'].map(parsed)).toEqual([undefined, undefined, undefined, undefined, undefined]);
  });

  test('a query holds bytes of any kind', () => {
    const query = new HttpQuery('key=%FF%00a+b%2&flag&x=1&x=2');
    expect(query.bytes('key')).toEqual(Uint8Array.of(0xff, 0, 0x61, 0x20, 0x62, 0x25, 0x32));
    expect([query.has('flag'), query.text('flag'), query.has('none'), query.text('none')]).toEqual([
      true,
      '',
      false,
      '',
    ]);
    expect(query.all('x')).toEqual(['1', '2']);
  });

  test('the first route whose segments match is chosen', () => {
    const routes = [
      { path: '/members' },
      { path: '/members/leader' },
      { path: '/members/{id}/{what}' },
      { path: '/members/{id}' },
    ];
    const found = (path: string) => {
      const match = matchRoute(routes, path);
      return match === undefined ? undefined : [match.route.path, match.params];
    };
    expect(found('/members')).toEqual(['/members', {}]);
    expect(found('/members/leader')).toEqual(['/members/leader', {}]);
    expect(found('/members/a%2Fb')).toEqual(['/members/{id}', { id: 'a%2Fb' }]);
    expect(found('/members/1/state')).toEqual(['/members/{id}/{what}', { id: '1', what: 'state' }]);
    expect([found('/'), found('/members/'), found('/members/1/2/3')]).toEqual([undefined, undefined, undefined]);
  });
});
