import { expect, test } from 'vitest';
import { Membership } from '../membership/membership.js';
import { compareOrigins } from './compare-origins.js';
import { decodeAddressing, encodeAddressing, encodeDataAddressing } from './peer-protocol.js';
import type { PeerAddressing } from './peer-protocol.js';

const origin = { digest: '0a', founders: [1n, 2n ** 64n - 1n] };
const ids = { clusterId: 7n, from: 2n, to: 1n };

test('a peer of an earlier release names no origin, and is admitted', () => {
  const addressing = decodeAddressing(encodeAddressing(ids)) as PeerAddressing;
  expect(compareOrigins({ origin, membership: new Membership(), committed: 3n }, addressing)).toEqual({});
});

test.for([origin, 'none'] as const)('both streams carry the origin (%#)', (sent) => {
  for (const encode of [encodeAddressing, encodeDataAddressing]) {
    expect(decodeAddressing(encode({ ...ids, origin: sent }))).toMatchObject({ origin: sent });
  }
});

test('a malformed origin is rejected', () => {
  expect(decodeAddressing([...encodeAddressing(ids), ['x-cluster-origin', '0a,']])).toContain('malformed');
});
