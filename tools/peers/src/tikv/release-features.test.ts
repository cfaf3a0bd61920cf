import { expect, test } from 'vitest';
import { ClusterRelease } from './release-features.js';

test.each([
  ['7.5.12', false],
  ['8.5.5', false],
  ['v8.5.6', true],
  ['8.5.10', true],
  ['9.0.0-beta.2', true],
])('version %s has shared locks: %s', (version, expected) => {
  expect(new ClusterRelease(version).has('shared locks')).toBe(expected);
});

test('a skip names the missing feature and its first release', () => {
  const release = new ClusterRelease('7.5.7');
  expect(release.skipReason(['fair locks'])).toBeUndefined();
  expect(release.skipReason(['fair locks', 'shared locks'])).toBe('releases before 8.5.6 have no shared locks');
});

test('a version without numbers is an error, so that it skips nothing', () => {
  expect(() => new ClusterRelease('None')).toThrow('"None"');
});
