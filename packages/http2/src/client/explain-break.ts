const frameHeaderBytes = 9;

/** An OpenSSL error. It captures the reason, which is surrounded by a thread id, a code and a source location. */
const opensslError = /(?:[\dA-F]+:)?error:[\dA-F]{8}:SSL routines:[^:]*:([^:]+):.*/;

/** Errors of OpenSSL and Node, each with its probable cause or remedy. */
const meanings: ReadonlyArray<readonly [words: RegExp, meaning: string]> = [
  // With TLS 1.3, this alert arrives after the handshake.
  [/alert certificate required/i, 'the server requires a client certificate: set tls.cert and tls.key'],
  [
    /self[- ]signed certificate|unable to (?:verify the first|get (?:local )?issuer) certificate/i,
    "the server's certificate is not trusted: tls.ca must contain the CA that issued it",
  ],
  [
    /does not match certificate's altnames/i,
    "the server's certificate is not valid for this host name: connect by a name that it lists, or set tls.serverName",
  ],
  [/alert unknown ca/i, 'the server does not trust the CA that issued the client certificate (tls.cert)'],
  [
    /alert (?:bad certificate|handshake failure)/i,
    'the server may require a client certificate, or a different one (tls.cert and tls.key)',
  ],
  [
    /wrong version number|packet length too long|before secure TLS connection|during the TLS handshake|^TLS: .*ECONNRESET/i,
    'this port may speak plain text, not TLS',
  ],
  // A Node server sends no alert when it rejects a client certificate. The pattern matches this package's and grpc-js's
  // messages for a closed connection.
  [
    /^(?:the connection was closed|Failed to connect)$/,
    'closed right after the TLS handshake: the server may have rejected the client certificate',
  ],
];

/**
 * Prefixes the reason for a failed handshake with its probable cause, such as TLS on only one side or a missing
 * certificate. `bytesRead` is the total received from the server.
 */
export function explainBreak(isSecure: boolean, reason: string, bytesRead: number): string {
  const description = reason.trim().replace(opensslError, '$1');
  // A TLS server that receives plain text closes the connection, either silently or with a 7-byte alert.
  const meaning = isSecure
    ? meanings.find(([words]) => words.test(description))?.[1]
    : bytesRead < frameHeaderBytes
      ? 'this port may speak TLS, not plain text'
      : undefined;
  return meaning === undefined ? description : `${meaning}: ${description}`;
}
