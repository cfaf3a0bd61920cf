import { types } from 'node:util';
import { ConfigError } from '@tikv-client/errors';

/**
 * PEM text as Node's TLS takes it. Throws `ConfigError` for another encoding: OpenSSL passes over an authority that it cannot read,
 * and then trusts nobody, or everybody is refused.
 */
export function pemOf(field: string, value: unknown): string | Buffer {
  const isText = typeof value === 'string';
  if (!isText && !types.isUint8Array(value)) throw new ConfigError(field, 'must be PEM text');
  const bytes = isText ? undefined : Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  const text = bytes?.toString('latin1') ?? (value as string);
  if (!text.includes('-----BEGIN ')) {
    throw new ConfigError(
      field,
      'must be PEM text, with a -----BEGIN …----- line; convert a DER file with `openssl x509 -inform der`',
    );
  }
  return bytes ?? (value as string);
}
