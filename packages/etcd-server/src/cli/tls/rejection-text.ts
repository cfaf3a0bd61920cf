const unknownAuthority = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
const outOfDate = 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid';
const notTls = 'tls: first record does not look like a TLS handshake';

/** Go's text for the same failure, by OpenSSL's error code. */
const goTexts: Readonly<Record<string, string>> = {
  DEPTH_ZERO_SELF_SIGNED_CERT: unknownAuthority,
  SELF_SIGNED_CERT_IN_CHAIN: unknownAuthority,
  UNABLE_TO_GET_ISSUER_CERT: unknownAuthority,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: unknownAuthority,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: unknownAuthority,
  CERT_SIGNATURE_FAILURE: unknownAuthority,
  CERT_HAS_EXPIRED: outOfDate,
  CERT_NOT_YET_VALID: outOfDate,
  INVALID_PURPOSE: 'tls: failed to verify certificate: x509: certificate specifies an incompatible key usage',
  ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE: "tls: client didn't provide a certificate",
  ERR_SSL_WRONG_VERSION_NUMBER: notTls,
  ERR_SSL_HTTP_REQUEST: notTls,
  ERR_SSL_UNSUPPORTED_PROTOCOL: 'tls: client offered only unsupported versions',
  ERR_SSL_NO_SHARED_CIPHER: 'tls: no cipher suite supported by both client and server',
  ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: 'remote error: tls: bad certificate',
  'ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE': 'remote error: tls: bad certificate',
  ERR_SSL_TLSV1_ALERT_UNKNOWN_CA: 'remote error: tls: unknown certificate authority',
};

/** Describes a failed handshake. It starts with etcd's text, which operators search for, if etcd has one. */
export function rejectionText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  // `reason` is OpenSSL's message without its thread id and source location.
  const { code = '', reason = error.message } = error as { readonly code?: string; readonly reason?: string };
  return Object.hasOwn(goTexts, code) ? `${goTexts[code]}: ${reason}` : reason;
}

/** Whether the other side closed the connection without giving a reason. */
export function isHangUp(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'ECONNRESET' || error.code === 'EPIPE');
}
