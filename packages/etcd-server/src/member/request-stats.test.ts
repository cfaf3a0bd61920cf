import { kvMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { requestStats } from './request-stats.js';

const { Put, Range, Txn } = kvMethods;
const [key, value] = [Buffer.from('a'), Buffer.from('secret')];

function statsOf<Req, Res>(method: Method<Req, Res>, request: DeepPartial<Req>, response?: DeepPartial<Res>) {
  const encoded = method.request.encode(method.request.fromPartial(request));
  return requestStats(method.path, encoded, response && method.response.encode(method.response.fromPartial(response)));
}

test('keys are logged, and values only by their size', () => {
  expect(statsOf(Put, { key, value }, {})).toMatchObject({
    'response type': '/etcdserverpb.KV/Put',
    'request count': 1,
    'request size': 11,
    'request content': 'key:"a" value_size:6',
  });
  expect(statsOf(Range, { key, rangeEnd: Uint8Array.of(0) }, { count: 7n })).toMatchObject({
    'response count': 7,
    'request content': String.raw`key:"a" range_end:"\u0000"`,
  });
});

test('only the count of a range response is decoded, not its keys', () => {
  const path = Range.path;
  const keyThatIsNone = Uint8Array.of(0x12, 2, 0xff, 0xff);
  const count = Uint8Array.of(0x20, 9);
  expect(requestStats(path, new Uint8Array(), Buffer.concat([keyThatIsNone, count]))).toMatchObject({
    'response count': 9,
  });
});

test('the request count of a transaction covers only the branch that was taken', () => {
  const put = { request: { $case: 'requestPut' as const, requestPut: { key, value } } };
  const range = { request: { $case: 'requestRange' as const, requestRange: { key } } };
  const txn = { compare: [{ key }], success: [put, put], failure: [range] };
  expect(statsOf(Txn, txn, { succeeded: true })).toMatchObject({
    'request count': 2,
    'request content':
      'compare:<key:"a"> success:<request_put:<key:"a" value_size:6> request_put:<key:"a" value_size:6>> failure:<request_range:<key:"a">>',
  });
  expect(statsOf(Txn, txn)).toMatchObject({ 'request count': 1, 'response size': 0 });
});

test('a method without keys is logged by its name', () => {
  expect(requestStats('/etcdserverpb.Maintenance/Defragment', new Uint8Array(), new Uint8Array())).toMatchObject({
    'response type': '/etcdserverpb.Maintenance/Defragment',
    'request count': -1,
    'request content': '',
  });
});

test('the count of a response above the decoding limit of 256 MiB is logged', () => {
  // One key of 2^28 bytes, followed by the count. The pages of zeros are never touched.
  const response = new Uint8Array(6 + 2 ** 28 + 2);
  response.set([0x12, 0x80, 0x80, 0x80, 0x80, 0x01]);
  response.set([0x20, 9], response.length - 2);
  expect(requestStats(Range.path, new Uint8Array(), response)).toMatchObject({ 'response count': 9 });
});

test('a request that cannot be decoded is logged by its size', () => {
  expect(requestStats(Put.path, Uint8Array.of(0x0a, 9), undefined)).toMatchObject({
    'request count': -1,
    'request size': 2,
  });
});
