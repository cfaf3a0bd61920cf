import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect } from 'node:tls';
import type { SecureContext, TLSSocket } from 'node:tls';
import { RenewedTls } from '../protocol/renewed-tls.js';
import { nodeDefects } from '../tls/node-defects.js';
import { maskPeerCertificate, takeIntermediates } from '../tls/peer-certificates.js';
import { checkServerName } from '../tls/server-name.js';
import { TlsContext, verifyWithOpenSsl } from '../tls/tls-context.js';
import type { ChannelTls } from './channel.js';

/** The parameters of one client-side TLS handshake. */
export interface TlsTarget extends Pick<ChannelTls, 'serverName' | 'checkServer' | 'rejectUnauthorized'> {
  /** The context with the trust anchors and the client certificate. */
  readonly context: SecureContext;
  /** The verifier of the server's chain. @default only OpenSSL's verification */
  readonly verifier?:
    | (Pick<TlsContext, 'verifyPeer'> & Partial<Pick<TlsContext, 'serverIssuers' | 'rejectChain'>>)
    | undefined;
  /** The host to verify, unless `serverName` is set. */
  readonly host: string;
}

/**
 * The TLS configuration of one channel. New connections pick up renewed certificates, and existing ones are not
 * affected.
 */
export class TlsSource {
  readonly #tls: ChannelTls;
  readonly #host: string;
  readonly #context: RenewedTls<TlsContext>;

  /**
   * Loads the certificates, and throws a `ConfigError` if OpenSSL cannot read them. `onRefused` receives such errors on
   * later reloads.
   */
  constructor(tls: ChannelTls, host: string, onRefused: (error: unknown) => void) {
    this.#tls = tls;
    this.#host = host;
    this.#context = new RenewedTls(tls, 'ca', (options) => new TlsContext(options), onRefused);
  }

  /** Returns the parameters for the next connection. */
  target(): TlsTarget {
    const { serverName, checkServer, rejectUnauthorized } = this.#tls;
    const verifier = this.#context.current();
    return { context: verifier.secureContext, verifier, host: this.#host, serverName, checkServer, rejectUnauthorized };
  }
}

/**
 * Runs the client side of a TLS handshake on a connected socket. Rejects with OpenSSL's or Node's error. An IP address
 * is verified as such, and is never sent as the server name, which RFC 6066 forbids.
 */
export function secure(socket: Socket, target: TlsTarget, protocol: 'h2' | 'http/1.1' = 'h2'): Promise<TLSSocket> {
  const { context, host, serverName } = target;
  // As in Node, only `false` turns verification off.
  const verifies = target.rejectUnauthorized !== false;
  const name = serverName ?? host;
  return new Promise((resolve, reject) => {
    const secured = connect({
      socket,
      secureContext: context,
      ALPNProtocols: [protocol],
      host: name,
      // `verifyServer` takes the place of both of Node's checks, before any application data is sent.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
      // RFC 6066 also forbids a final dot, and Go's servers reject one.
      ...(isIP(name) === 0 ? { servername: name.replace(/\.$/, '') } : {}),
    });
    // Node reads the certificate for `checkServerIdentity`.
    const unmask = nodeDefects.aborts ? maskPeerCertificate(secured) : undefined;
    const fail = (error: Error) => {
      // An error can come after the handshake. The socket's owner then reads it from the socket.
      secured.destroy(error);
      reject(error);
    };
    const onClose = () => fail(new Error('the connection was closed during the TLS handshake'));
    secured.once('secureConnect', () => {
      unmask?.();
      const error = verifies ? verifyServer(secured, name, target) : undefined;
      if (error) return fail(error);
      if (protocol === 'h2' && secured.alpnProtocol !== 'h2') {
        return fail(new Error('the server does not speak HTTP/2 over TLS (no ALPN agreement)'));
      }
      secured.removeListener('close', onClose);
      resolve(secured);
    });
    secured.once('close', onClose);
    // This stays attached, because the socket's owner listens only for 'close'.
    secured.on('error', fail);
  });
}

/** Returns the reason to reject a server, which includes any error from reading its certificates. */
function verifyServer(socket: TLSSocket, name: string, { verifier, checkServer }: TlsTarget): Error | undefined {
  try {
    const { presented, error } = verifier?.verifyPeer(socket, 'server') ?? verifyWithOpenSsl(socket);
    if (error !== undefined) return error;
    const certificate = presented[0]!;
    const issuers = () =>
      verifier?.serverIssuers?.(socket, presented) ??
      (presented.length > 1 ? presented.slice(1) : takeIntermediates(socket));
    const wrongName = checkServerName(certificate, name, issuers);
    if (wrongName !== undefined) verifier?.rejectChain?.(certificate, 'server');
    return wrongName ?? checkServer?.(certificate);
  } catch (cause) {
    return new Error(`cannot check the server's certificate: ${String(cause)}`, { cause });
  }
}

/**
 * Secures a connected socket for HTTP/1.1, and verifies the server exactly as a channel with the same `tls` does.
 * Rejects with a `ConfigError` if the certificates cannot be read, and otherwise with the handshake's error.
 */
export async function secureHttpSocket(socket: Socket, host: string, tls: ChannelTls): Promise<TLSSocket> {
  return secure(socket, new TlsSource(tls, host, () => undefined).target(), 'http/1.1');
}
