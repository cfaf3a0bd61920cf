import { etcdserverpb } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { WatchPosition } from './watch-position.js';

function response(revisions: readonly bigint[], fragment = false): etcdserverpb.WatchResponse {
  const events = revisions.map((modRevision) => ({ kv: { key: Buffer.from('a'), modRevision } }));
  return etcdserverpb.WatchResponse.fromPartial({ header: { revision: 9n }, events, fragment });
}

test.each([
  ['complete responses', [response([3n, 4n]), response([5n])], [[3n, 4n], [5n]]],
  ['responses that overlap', [response([3n]), response([3n, 4n]), response([4n])], [[3n], [4n], undefined]],
  ['fragments', [response([3n, 4n], true), response([4n, 5n])], [[3n], [4n, 4n, 5n]]],
])('delivers each revision once and complete from %s', (_title, responses, expected) => {
  const position = new WatchPosition(3n);
  const batches = responses.map((one) => position.take(one));
  expect(batches.map((batch) => batch?.events.map(({ kv }) => kv.modRevision))).toEqual(expected);
  expect(batches.map((batch) => batch?.revision)).toEqual(expected.map((revisions) => revisions?.at(-1)));
});

test('a batch and its header can be written as JSON, and the header is hidden', () => {
  const batch = new WatchPosition(3n).take(response([3n]))!;
  const kv = { key: 'a', value: '', createRevision: '0', modRevision: '3', version: '0', lease: '0' };
  expect(Object.keys(batch)).toEqual(['revision', 'events']);
  expect(JSON.parse(JSON.stringify(batch))).toEqual({ revision: '3', events: [{ type: 'put', kv }] });
  expect(JSON.stringify(batch.header)).toBe('{"clusterId":"0","memberId":"0","revision":"9","raftTerm":"0"}');
});
