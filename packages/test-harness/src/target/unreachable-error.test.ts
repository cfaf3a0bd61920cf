import { expect, test } from 'vitest';
import { UnreachableError } from './unreachable-error.js';

test.each([
  ['connect ECONNREFUSED', 'cannot connect to etcd at a:1: check that --target'],
  [
    'this port may speak TLS, not plain text: closed',
    'cannot connect to etcd at a:1: if it uses TLS, pass its CA certificate with --ca',
  ],
  ['etcdserver: user name is empty', 'etcd at a:1 denied access'],
])('%s: the message gives advice', (why, advice) => {
  expect(new UnreachableError('etcd', ['a:1'], new Error(why)).message).toContain(advice);
});
