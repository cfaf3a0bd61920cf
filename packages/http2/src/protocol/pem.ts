import { types } from 'node:util';
import { ConfigError } from '@tikv-client/errors';

const looksLikePath = /^[^\p{Cc}]{1,255}$/u;

/**
 * Returns PEM text in a form that Node's TLS accepts. Throws `ConfigError` for any other encoding, because OpenSSL
 * silently skips a CA that it cannot read and then rejects every peer.
 */
export function pemOf(field: string, value: unknown): string | Buffer {
  const isText = typeof value === 'string';
  if (!isText && !types.isUint8Array(value)) throw new ConfigError(field, 'must be PEM text');
  const bytes = isText ? undefined : Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  const text = bytes?.toString('latin1') ?? (value as string);
  if (!text.includes('-----BEGIN ')) {
    const remedy =
      isText && looksLikePath.test(text)
        ? 'pass the contents of the PEM file, not its path'
        : 'convert a DER file with `openssl x509 -inform der`';
    throw new ConfigError(field, `must be PEM text, with a -----BEGIN …----- line; ${remedy}`);
  }
  return bytes ?? (value as string);
}
