import { expect, test } from 'vitest';
import { explainBreak } from './explain-break.js';

const openssl = (text: string) => `the connection broke: error:0A000418:SSL routines:ssl3_read_bytes:${text}:x.c:1\n`;

test.each([
  [
    openssl('tlsv13 alert certificate required'),
    'the server requires a client certificate: set tls.cert and tls.key: the ',
  ],
  [
    openssl('tlsv1 alert unknown ca'),
    'the server does not trust the CA that issued the client certificate (tls.cert): the ',
  ],
  [openssl('sslv3 alert handshake failure'), 'the server may require a client certificate, or a different one'],
  ['TLS: self-signed certificate in certificate chain', "the server's certificate is not trusted: tls.ca "],
  ['TLS: self-signed certificate', "the server's certificate is not trusted: tls.ca "],
  ['TLS: unable to verify the first certificate', "the server's certificate is not trusted: tls.ca "],
  ['TLS: unable to get local issuer certificate', "the server's certificate is not trusted: tls.ca "],
  [
    "TLS: Hostname/IP does not match certificate's altnames: Host: localhost. is not in the cert's altnames: DNS:pd",
    "the server's certificate is not valid for this host name: connect by a name that it lists, or set tls.serverName: TLS: Hostname",
  ],
  ['TLS: read ECONNRESET', 'this port may speak plain text, not TLS: TLS: read ECONNRESET'],
  ['the connection broke: read ECONNRESET', 'the connection broke: read ECONNRESET'],
  ['TLS: certificate has expired', 'TLS: certificate has expired'],
])('over TLS, the reason %j gets a hint only if a likely cause is known', (reason, description) => {
  expect(explainBreak(true, reason, 2000).startsWith(description)).toBe(true);
});

test("OpenSSL's code and source location are left out", () => {
  const reason =
    'the connection broke: 807CED38357F0000:error:0A00045C:SSL routines:ssl3_read_bytes:tlsv13 alert certificate required:../deps/openssl/openssl/ssl/record/rec_layer_s3.c:1601:SSL alert number 116\n';
  expect(explainBreak(true, reason, 2000)).toBe(
    'the server requires a client certificate: set tls.cert and tls.key: the connection broke: tlsv13 alert certificate required',
  );
});

test('a plain-text server that has sent a frame is not reported as speaking TLS', () => {
  expect(explainBreak(false, 'closed', 7)).toBe('this port may speak TLS, not plain text: closed');
  expect(explainBreak(false, 'closed', 9)).toBe('closed');
});
