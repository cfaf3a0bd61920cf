import { createGrpcTransport } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { createTcpProxy } from './tcp-proxy.js';
import type { ProxyMode, TcpProxy, TcpProxyDeps, ConnectionFaults } from './tcp-proxy.js';

/** The options of `createProxiedTransport`. */
export interface ProxiedTransportOptions {
  /**
   * The number of idle proxies kept ready for new addresses. A client opens a connection synchronously and cannot wait
   * for a proxy to start. If more addresses than this are new at once, the rest are dialled without a proxy.
   * @default 32
   */
  readonly spare?: number | undefined;
}

/** The dependencies of `createProxiedTransport`. */
export interface ProxiedTransportDeps extends TcpProxyDeps {
  /** The transport that connects to the proxies. @default gRPC over sockets */
  readonly transport?: Transport | undefined;
}

/**
 * A transport that connects a gRPC client to real servers through one proxy per address. Each fault applies to all
 * proxies.
 */
export interface ProxiedTransport extends ConnectionFaults, Transport, AsyncDisposable {
  /** @deprecated Use `loseResponses`. */
  loseAnswers(to?: string | Uint8Array): () => void;
  /** The addresses of the servers that are reached through a proxy. */
  readonly addresses: readonly string[];
  /** Closes all proxies and their connections. */
  close(): Promise<void>;
}

/** Creates a proxied transport. Its first proxies listen on free ports of 127.0.0.1. */
export async function createProxiedTransport(
  { spare = 32 }: ProxiedTransportOptions = {},
  { transport = createGrpcTransport(), ...deps }: ProxiedTransportDeps = {},
): Promise<ProxiedTransport> {
  /** Opens a spare proxy. Its target is a placeholder until it is assigned to an address. */
  const open = (): Promise<TcpProxy> => createTcpProxy({ target: '127.0.0.1:1' }, deps);
  const waiting = await Promise.all(Array.from({ length: spare }, open));
  const taken = new Map<string, TcpProxy>();
  const refills = new Set<Promise<void>>();
  let mode: ProxyMode = { kind: 'pass' };
  const refill = (): void => {
    const one = open().then(
      (proxy) => void waiting.push(proxy),
      // If the proxy cannot listen, continue with one spare proxy fewer.
      () => undefined,
    );
    refills.add(one);
    void one.finally(() => refills.delete(one));
  };
  const proxyTo = (address: string): TcpProxy | undefined => {
    const known = taken.get(address);
    if (known !== undefined) return known;
    const proxy = waiting.pop();
    if (proxy === undefined) return undefined;
    proxy.setTarget(address);
    void proxy.setMode(mode);
    taken.set(address, proxy);
    refill();
    return proxy;
  };
  const close = async (): Promise<void> => {
    await Promise.all(refills);
    await Promise.all([...waiting, ...taken.values()].map((proxy) => proxy.close()));
  };
  const loseResponses = (to?: string | Uint8Array): (() => void) => {
    const undo = [...taken.values()].map((proxy) => proxy.loseResponses(to));
    return () => undo.forEach((one) => one());
  };
  return {
    open(address, options = {}) {
      const { tls } = options;
      // The certificate names the server, not the proxy.
      const serverName = tls?.serverName ?? address.slice(0, address.lastIndexOf(':'));
      const named = tls === undefined ? options : { ...options, tls: { ...tls, serverName } };
      return transport.open(proxyTo(address)?.address ?? address, named);
    },
    get addresses() {
      return [...taken.keys()];
    },
    async setMode(next) {
      mode = next;
      await Promise.all([...taken.values()].map((proxy) => proxy.setMode(next)));
    },
    reset: () => [...taken.values()].reduce((sum, proxy) => sum + proxy.reset(), 0),
    loseResponses,
    loseAnswers: loseResponses,
    close,
    [Symbol.asyncDispose]: close,
  };
}
