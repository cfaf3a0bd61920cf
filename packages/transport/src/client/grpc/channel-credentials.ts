import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials } from '@grpc/grpc-js';
import type { experimental } from '@grpc/grpc-js';
import { maskPeerCertificate, secure } from '@tikv-client/http2/building-blocks';
import type { TlsTarget } from '@tikv-client/http2/building-blocks';

/** The progress callbacks of a connection attempt. */
export interface DialObserver {
  /** Called when TCP is connected, before TLS and the HTTP/2 settings. */
  onSocket(socket: Socket): void;
  /** Called when the TLS handshake has completed. */
  onSecured(socket: Socket): void;
  /** Called with OpenSSL's or Node's error when the TLS handshake fails. */
  onTlsError(error: Error): void;
}

/**
 * Credentials that report the phases of a connection attempt. TLS is done here and not by grpc-js's own credentials, because
 * those send an IP address as server name (forbidden by RFC 6066, and Node warns on stderr).
 */
export class DialCredentials extends ChannelCredentials {
  readonly #observer: DialObserver;
  readonly #tls: TlsTarget | undefined;

  constructor(observer: DialObserver, tls: TlsTarget | undefined) {
    super();
    this.#observer = observer;
    this.#tls = tls;
  }

  _isSecure(): boolean {
    return this.#tls !== undefined;
  }

  _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  _createSecureConnector(): experimental.SecureConnector {
    const call = CallCredentials.createEmpty();
    return {
      connect: (socket) => this.#secure(socket),
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => call,
      destroy() {},
    };
  }

  async #secure(socket: Socket): Promise<experimental.SecureConnectResult> {
    this.#observer.onSocket(socket);
    const tls = this.#tls;
    if (tls === undefined) return { socket, secure: false };
    try {
      const secured = await secure(socket, tls);
      maskPeerCertificate(secured);
      this.#observer.onSecured(secured);
      return { socket: secured, secure: true };
    } catch (error) {
      this.#observer.onTlsError(error instanceof Error ? error : new Error(String(error)));
      throw error;
    }
  }
}
