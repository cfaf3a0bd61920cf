import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { SecureContextOptions } from 'node:tls';
import { ConfigError, describeValue } from '@tikv-client/errors';
import { pemOf } from './pem.js';

/** Restrictions on TLS versions, cipher suites and certificate chains. */
export interface TlsLimits {
  /** The oldest TLS version to accept: `'TLSv1.2'` or `'TLSv1.3'`. @default 'TLSv1.2' */
  readonly minVersion?: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** The newest TLS version to use: `'TLSv1.2'` or `'TLSv1.3'`. @default 'TLSv1.3' */
  readonly maxVersion?: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** The allowed cipher suites, as OpenSSL names separated by colons. @default Node's list */
  readonly ciphers?: string | undefined;
  /**
   * Whether a chain that OpenSSL rejects stays rejected. Otherwise this package searches for a chain that Go would
   * accept.
   * @default false
   */
  readonly opensslOnly?: boolean | undefined;
}

/** The options from which a secure context is built. */
type ContextOptions = SecureContextOptions & Pems & Pick<TlsLimits, 'opensslOnly'>;

interface Pems {
  readonly ca: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
}

/**
 * A TLS context that follows certificate rotation. It reads the user's options for each new connection, and rebuilds
 * the context when they have changed.
 */
export class RenewedTls<Made> {
  readonly #read: () => Pems;
  readonly #make: (options: Pems) => Made;
  readonly #onRefused: (error: unknown) => void;
  #pems: Pems;
  #made: Made;

  /**
   * Throws a `ConfigError` if OpenSSL cannot read the certificates.
   * @param caField The name of the field with the CAs.
   * @param onRefused Receives such errors on later reloads. The previous context stays in use, because a file may have
   * been read while it was being written.
   */
  constructor(
    tls: TlsLimits & Readonly<Partial<Record<'ca' | 'clientCa' | 'cert' | 'key', string | Uint8Array | undefined>>>,
    caField: 'ca' | 'clientCa',
    make: (options: ContextOptions) => Made,
    onRefused: (error: unknown) => void,
  ) {
    const { minVersion, maxVersion, ciphers, opensslOnly } = tls;
    if (opensslOnly !== undefined && typeof opensslOnly !== 'boolean') {
      throw new ConfigError('tls.opensslOnly', `must be a boolean, got ${describeValue(opensslOnly)}`);
    }
    const text = (name: 'ca' | 'clientCa' | 'cert' | 'key'): string | undefined => {
      const value = tls[name];
      return value === undefined ? undefined : pemOf(`tls.${name}`, value).toString();
    };
    this.#read = () => ({ ca: text(caField), cert: text('cert'), key: text('key') });
    this.#make = (pems) => make({ ...pems, minVersion, maxVersion, ciphers, opensslOnly });
    this.#onRefused = onRefused;
    this.#pems = this.#read();
    this.#made = this.#makeOf(this.#pems);
  }

  /** Returns the context for the next connection. */
  current(): Made {
    try {
      const pems = this.#read();
      const { ca, cert, key } = this.#pems;
      if (pems.ca !== ca || pems.cert !== cert || pems.key !== key) {
        this.#made = this.#makeOf(pems);
        this.#pems = pems;
      }
    } catch (error) {
      this.#onRefused(error);
    }
    return this.#made;
  }

  #makeOf(pems: Pems): Made {
    try {
      checkPems(pems);
      return this.#make(pems);
    } catch (cause) {
      throw new ConfigError('tls', cause instanceof Error ? cause.message : String(cause), { cause });
    }
  }
}

function checkPems({ ca, cert, key }: Pems): void {
  // OpenSSL silently skips a CA that it cannot read, and then rejects every peer.
  if (ca !== undefined) parseOrThrow(() => new X509Certificate(ca), 'cannot parse the CA certificate');
  if (cert === undefined || key === undefined) return;
  const certificate = parseOrThrow(() => new X509Certificate(cert), 'cannot parse the certificate');
  const privateKey = parseOrThrow(
    () => createPrivateKey(key),
    key.includes('ENCRYPTED')
      ? 'the private key is encrypted: decrypt it with `openssl pkey`'
      : 'cannot parse the private key',
  );
  if (!certificate.checkPrivateKey(privateKey)) throw new Error('private key does not match public key');
}

/** Adds `problem` to OpenSSL's error, which does not name the input that it rejected. */
function parseOrThrow<Parsed>(parse: () => Parsed, problem: string): Parsed {
  try {
    return parse();
  } catch (cause) {
    throw new Error(`${problem} (${cause instanceof Error ? cause.message : String(cause)})`, { cause });
  }
}
