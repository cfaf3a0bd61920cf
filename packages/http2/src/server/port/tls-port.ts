import { constants } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Clock, Logger } from '@tikv-client/runtime';
import { formatAddress } from '../../protocol/address.js';
import { RenewedTls } from '../../protocol/renewed-tls.js';
import { commonName } from '../../tls/common-names.js';
import { TlsContext } from '../../tls/tls-context.js';
import { setClientName } from '../client-name.js';
import type { ServerTls } from '../server.js';

export interface TlsPortDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly handshakeTimeoutMs: number;
  /** Whether a client that offers both protocols, as a proxy does, gets HTTP/2. */
  readonly prefersH2: boolean;
}

const closedMessage =
  "the client closed the connection during the TLS handshake: it may not trust the server's CA, or may have timed out";

/** Properties that Node sets and its types omit. */
type ServerSocket = TLSSocket & { readonly servername?: string | false; secureConnecting?: boolean };

/**
 * The server side of TLS handshakes. `tls.Server` cannot be used: it drops `allowPartialTrustChain`, and closes a
 * connection with an untrusted certificate before the certificate can be read.
 */
export class TlsPort {
  readonly #tls: ServerTls;
  readonly #deps: TlsPortDeps;
  readonly #requiresCertificate: boolean;
  readonly #context: RenewedTls<TlsContext>;

  /** Throws a `ConfigError` if the certificates cannot be read. */
  constructor(tls: ServerTls, deps: TlsPortDeps) {
    this.#tls = tls;
    this.#deps = deps;
    this.#requiresCertificate = tls.clientCa !== undefined;
    // Resuming a session would skip the verification of a client certificate that has expired since.
    // Renegotiating would let a client replace its verified certificate, and so its name, with any other.
    const { SSL_OP_NO_TICKET, SSL_OP_NO_RENEGOTIATION } = constants;
    const secureOptions = this.#requiresCertificate ? SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION : undefined;
    this.#context = new RenewedTls(
      tls,
      'clientCa',
      (options) => new TlsContext({ ...options, secureOptions, honorCipherOrder: true, sessionIdContext: 'grpc' }),
      (error) => deps.logger.warn('cannot reload the certificates; keeping the previous ones', { error }),
    );
  }

  /** Runs the handshake. Calls `onSecured` if the client is admitted, and otherwise reports why it is not. */
  accept(raw: Socket, onSecured: (socket: TLSSocket) => void): void {
    const { clock, logger, handshakeTimeoutMs, prefersH2 } = this.#deps;
    // Read the peer's address now, because it is no longer available once the socket has closed.
    const host = hostOf(raw);
    const peer = formatAddress(host, raw.remotePort ?? 0);
    const context = this.#context.current();
    const socket: ServerSocket = new TLSSocket(raw, {
      isServer: true,
      secureContext: context.secureContext,
      requestCert: this.#requiresCertificate,
      // This only makes OpenSSL reject a client without a certificate. `verifyPeer` checks the certificate.
      rejectUnauthorized: this.#requiresCertificate,
      ALPNProtocols: prefersH2 ? ['h2', 'http/1.1'] : ['http/1.1', 'h2'],
    });
    let isPending = true;
    const settle = (): boolean => {
      const wasPending = isPending;
      isPending = false;
      timer.cancel();
      return wasPending;
    };
    const reject = (error: unknown): void => {
      if (settle()) {
        // Port probes connect and close without sending anything.
        if (raw.bytesRead === 0) logger.debug('rejected a TLS connection', { peer: host, error });
        else if (this.#tls.onRejected === undefined) logger.warn('rejected a TLS connection', { peer: host, error });
        else this.#tls.onRejected({ peer, hostName: socket.servername || '', error });
      }
      socket.destroy();
    };
    const timer = clock.setTimer(handshakeTimeoutMs, () =>
      reject(new Error(`the TLS handshake did not finish within ${handshakeTimeoutMs} ms`)),
    );
    const onClosed = (): void => reject(Object.assign(new Error(closedMessage), { code: 'ECONNRESET' }));
    // Outside a `tls.Server`, Node reports errors after the handshake only as `_tlsError`.
    socket.on('error', reject).on('_tlsError', reject).once('end', onClosed).once('close', onClosed);
    socket.once('secure', () => {
      socket.secureConnecting = false;
      const admit = (): void => {
        socket.off('end', onClosed).off('close', onClosed);
        if (settle() && !socket.destroyed) onSecured(socket);
      };
      if (!this.#requiresCertificate) return admit();
      try {
        const checked = this.#checkClient(socket, context, host);
        if (checked !== undefined) return void checked.then(admit, reject);
      } catch (error) {
        return reject(error);
      }
      admit();
    });
  }

  /** Throws if the client's certificate is untrusted or unreadable. Returns the result of `checkClient`, if it is set. */
  #checkClient(socket: TLSSocket, context: TlsContext, host: string): Promise<void> | undefined {
    const { presented, error } = context.verifyPeer(socket, 'client');
    if (error !== undefined) throw untrusted(presented[0], error);
    const leaf = presented[0]!;
    setClientName(socket, commonName(leaf));
    socket.authorized = true;
    const { checkClient } = this.#tls;
    if (checkClient === undefined) return undefined;
    const chain = context.clientChain(socket, presented);
    const related = () => context.relatedTo(socket, chain);
    return new Promise<void>((resolve) => resolve(checkClient(chain, host, related))).catch((rejection: unknown) => {
      context.rejectChain(leaf, 'client');
      throw rejection;
    });
  }
}

/** Adds the names that an operator needs to find the certificate. Keeps OpenSSL's `code`. */
function untrusted(certificate: X509Certificate | undefined, cause: Error): Error {
  if (certificate === undefined) return cause;
  const { subject, issuer, validFrom, validTo } = certificate;
  const names = `subject ${quoted(subject)}, issuer ${quoted(issuer)}, valid from ${validFrom} to ${validTo}`;
  const error = new Error(`${cause.message} (${names})`, { cause });
  return 'code' in cause ? Object.assign(error, { code: cause.code }) : error;
}

/** Quotes a certificate's subject or issuer. Node returns undefined for an empty one. */
function quoted(name: string | undefined = ''): string {
  return JSON.stringify(name.slice(0, 200).replaceAll('\n', ','));
}

/**
 * Returns the client's IP address, without the `::ffff:` prefix that a dual-stack port adds to IPv4 addresses. A client
 * of a Unix socket counts as 127.0.0.1.
 */
function hostOf({ remoteAddress = '127.0.0.1' }: Socket): string {
  return remoteAddress.replace(/^::ffff:(?=\d+\.)/i, '');
}
