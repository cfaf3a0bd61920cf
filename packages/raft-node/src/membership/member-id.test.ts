import { expect, test } from 'vitest';
import { clusterId, memberId } from './member-id.js';

test('the IDs match those of an etcd that is started without flags', () => {
  const id = memberId(['http://localhost:2380'], 'etcd-cluster');
  expect(id.toString(16)).toBe('8e9e05c52164694d');
  expect(clusterId([id]).toString(16)).toBe('cdf818194e3a8c32');
});

test('the order of URLs and members does not matter, the time of joining does', () => {
  const urls = ['http://a:1', 'http://b:1'];
  expect(memberId(urls.toReversed(), 't')).toBe(memberId(urls, 't'));
  expect(memberId(urls, 't', 1)).not.toBe(memberId(urls, 't'));
  expect(clusterId([2n, 1n])).toBe(clusterId([1n, 2n]));
});
