import { expect, test } from 'vitest';
import { RenewedTls } from '../src/protocol/renewed-tls.js';
import { issue } from './issue-certificate.js';

const { cert, key, keys } = issue('server', { extensions: [] });
const encrypted = (type: 'pkcs8' | 'sec1') =>
  keys.privateKey.export({ type, format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' });
const ignore = (): void => undefined;

test.each([
  ['a key as the CA', { ca: key }, 'cannot parse the CA certificate'],
  ['a swapped certificate and key', { cert: key, key: cert }, 'cannot parse the certificate'],
  ['a certificate as the key', { cert, key: cert }, 'cannot parse the private key'],
  ['an encrypted PKCS #8 key', { cert, key: encrypted('pkcs8') }, 'the private key is encrypted'],
  ['an encrypted SEC 1 key', { cert, key: encrypted('sec1') }, 'the private key is encrypted'],
])('the error for %s names the wrong input', (_, tls, message) => {
  expect(() => new RenewedTls(tls, 'ca', ignore, ignore)).toThrow(`tls: ${message}`);
});
