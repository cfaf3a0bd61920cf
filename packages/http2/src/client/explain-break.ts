const frameHeaderBytes = 9;

/** What OpenSSL and Node say, and what the user can do about it. */
const meanings: ReadonlyArray<readonly [words: RegExp, meaning: string]> = [
  // With TLS 1.3 it comes after the handshake.
  [/alert certificate required/i, 'the server demands a client certificate (tls.cert and tls.key)'],
  [
    /self[- ]signed certificate|unable to (?:verify the first|get (?:local )?issuer) certificate/i,
    'the certificate of the server is not trusted: tls.ca must contain the CA that issued it',
  ],
  [/does not match certificate's altnames/i, 'the certificate of the server has another name: tls.serverName sets it'],
  [/alert unknown ca/i, 'the server does not know who signed the client certificate (tls.cert)'],
  [
    /alert (?:bad certificate|handshake failure)/i,
    'the server may demand a client certificate, or another one (tls.cert and tls.key)',
  ],
  [
    /wrong version number|packet length too long|before secure TLS connection|during the TLS handshake|^TLS: .*ECONNRESET/i,
    'this port may speak plain text, not TLS',
  ],
  // Node's servers send no alert then. The words are ours and those of grpc-js.
  [
    /^(?:the connection was closed|Failed to connect)$/,
    'closed right after the TLS handshake, as by servers that do not accept the client certificate',
  ],
];

/**
 * Puts what is probably behind it before the reason why a connection broke that has carried no HTTP/2 yet: one end speaks TLS and the
 * other does not, or a certificate is missing. `bytesRead`: all that came from the server.
 */
export function explainBreak(isSecure: boolean, reason: string, bytesRead: number): string {
  const told = reason.trim();
  // A TLS server closes when it is spoken to in plain text, with an alert of 7 bytes or without a word.
  const meaning = isSecure
    ? meanings.find(([words]) => words.test(told))?.[1]
    : bytesRead < frameHeaderBytes
      ? 'this port may speak TLS, not plain text'
      : undefined;
  return meaning === undefined ? told : `${meaning}: ${told}`;
}
