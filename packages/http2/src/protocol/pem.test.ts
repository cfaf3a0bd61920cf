import { expect, test } from 'vitest';
import { pemOf } from './pem.js';

test('a path in place of PEM text is reported as such', () => {
  expect(() => pemOf('tls.ca', '/etc/etcd/ca.pem')).toThrow('pass the contents of the PEM file, not its path');
});

test('DER is reported as such, whether it was read as bytes or as text', () => {
  const der = Buffer.from([0x30, 0x82, 0x01, 0x0a]);
  expect(() => pemOf('tls.ca', der)).toThrow('convert a DER file');
  expect(() => pemOf('tls.ca', der.toString())).toThrow('convert a DER file');
});
