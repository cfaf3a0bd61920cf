import { expect, test } from 'vitest';
import { registrationOf, registryKeys, sizeOf } from './registry.js';
import type { Entry } from './registry.js';

const entry = (name: string, revision: bigint): Entry => ({ key: name, urls: `${name}=http://${name}:2380`, revision });

test('the first members to register form the cluster, in any listing order', () => {
  const entries = [entry('c', 30n), entry('a', 9n), entry('b', 10n)];
  expect(registrationOf(entries, 2, 'b')).toEqual({ state: 'complete', found: [entry('a', 9n), entry('b', 10n)] });
  expect(registrationOf(entries, 2, 'c')).toEqual({ state: 'full' });
  expect(registrationOf(entries, 4, 'd')).toMatchObject({
    state: 'waiting',
    found: [{ key: 'a' }, { key: 'b' }, { key: 'c' }],
  });
});

test('an entry without a member name is ignored', () => {
  const broken = { ...entry('a', 1n), urls: 'http://a:2380' };
  expect(registrationOf([broken, entry('b', 2n)], 2, 'b')).toEqual({ state: 'waiting', found: [entry('b', 2n)] });
});

test('the registry uses the same keys as etcd', () => {
  expect(registryKeys('8A59')).toEqual({
    size: '/_etcd/registry/8A59/_config/size',
    members: '/_etcd/registry/8A59/members/',
  });
});

test.each([
  ['3', 3],
  ['0', undefined],
  ['-1', undefined],
  ['three', undefined],
  ['', undefined],
])('the cluster size %j is parsed as %s', (written, size) => {
  expect(sizeOf(written)).toBe(size);
});
