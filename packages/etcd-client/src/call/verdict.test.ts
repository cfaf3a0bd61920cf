import { StatusCode } from '@tikv-client/http2';
import { expect, test } from 'vitest';
import { judgeStatus } from './verdict.js';

const { CANCELLED, INVALID_ARGUMENT, RESOURCE_EXHAUSTED, UNAUTHENTICATED, UNAVAILABLE, UNKNOWN } = StatusCode;

test.each([
  ['refuse', UNKNOWN, 'etcdserver: re-configuration failed due to not enough started members'],
  ['refuse', RESOURCE_EXHAUSTED, 'etcdserver: mvcc: database space exceeded'],
  ['refuse', RESOURCE_EXHAUSTED, 'grpc: received message larger than max (3000008 vs. 2097152)'],
  // The server has executed the request, but the response is too large.
  ['fault', RESOURCE_EXHAUSTED, 'Received message larger than max (100047 vs 10000)'],
  // The member stopped after it proposed the request to Raft, before it learned the result.
  ['unknown', UNKNOWN, 'raft: stopped'],
  // etcd's gRPC proxy keeps the message and drops the code.
  ['unknown', UNKNOWN, 'etcdserver: request timed out'],
  ['unknown', UNKNOWN, 'etcdserver: leader changed'],
  ['unknown', UNKNOWN, 'etcdserver: server stopped'],
  ['refuse', UNKNOWN, 'etcdserver: key not found'],
  ['refuse', UNKNOWN, 'etcdserver: permission denied'],
  ['refuse', UNAVAILABLE, 'etcdserver: unhealthy cluster'],
  // Neither etcd's prefix nor a familiar phrase proves anything.
  ['fault', UNKNOWN, 'etcdserver: an error of a future release'],
  ['fault', UNKNOWN, 'open /var/lib/etcd/member/wal/1.tmp: permission denied'],
  ['unknown', UNAVAILABLE, 'upstream reset: too many requests'],
  ['fault', 99 as StatusCode, 'a code of a future release'],
  ['again', UNKNOWN, 'raft proposal dropped'],
  ['again', UNKNOWN, 'etcdserver: too many requests'],
  ['again', UNAVAILABLE, 'etcdserver: no leader'],
  ['unknown', UNAVAILABLE, 'etcdserver: leader changed'],
  ['unknown', UNAVAILABLE, 'etcdserver: server stopped'],
  ['unknown', UNAVAILABLE, 'etcdserver: request timed out, possibly due to previous leader failure'],
  ['unknown', CANCELLED, 'context canceled'],
])('%s: %i %s', (kind, code, message) => {
  expect(judgeStatus({ code, message }, 'etcd:2379', true).kind).toBe(kind);
});

test.each([
  [UNAUTHENTICATED, 'etcdserver: invalid auth token', 'refuse'],
  [INVALID_ARGUMENT, 'etcdserver: user name is empty', 'refuse'],
  // A client that authenticates by certificate has no token to renew, and its retry sees the new permissions.
  [INVALID_ARGUMENT, 'etcdserver: revision of auth store is old', 'again'],
])('%i %s: a client with a user renews its token, and one without gets the verdict %s', (code, message, kind) => {
  const kinds = [true, false].map((hasUser) => judgeStatus({ code, message }, 'etcd:2379', hasUser).kind);
  expect(kinds).toEqual(['authenticate', kind]);
});
