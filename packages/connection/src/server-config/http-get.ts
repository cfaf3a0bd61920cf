import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connectToHost } from '@tikv-client/runtime';
import { parseAddress, resolveAddressMap, secureHttpSocket } from '@tikv-client/transport';
import type { AddressMap, ChannelTls } from '@tikv-client/transport';

/**
 * Fetches a URL. Resolves to the body of a 200 response, and rejects on any other status or when `signal` is aborted.
 * If `addressMap` changed the URL, `authority` is the advertised `host:port`, for the `Host` header and TLS
 * verification.
 */
export type HttpGet = (url: string, signal: AbortSignal, authority?: string) => Promise<string>;

const maxBodyBytes = 4 * 1024 * 1024;

/** An `HttpGet` over Node's HTTP client. It uses one connection per request, so that nothing stays open. */
export function systemHttpGet(tls: ChannelTls | undefined): HttpGet {
  return async (url, signal, authority) => {
    // From Node 22 on, an `import` of `node:http` also loads undici, which takes tens of milliseconds.
    // Node 21 and 22.0 to 22.2 have no `getBuiltinModule`.
    const http = process.getBuiltinModule?.('node:http') ?? (await import('node:http'));
    const target = new URL(url);
    const headers = { host: authority ?? target.host };
    const socket = await connect(target, authority, tls, signal);
    // The socket does any encryption, so the request on it is plain HTTP.
    const connection = { protocol: 'http:', createConnection: () => socket };
    return new Promise((resolve, reject) => {
      const request = http.request(target, { ...connection, signal, headers }, (response) => {
        const chunks: Uint8Array[] = [];
        let size = 0;
        response.on('data', (chunk: Uint8Array) => {
          size += chunk.length;
          if (size > maxBodyBytes) request.destroy(new Error('the response is too large'));
          else chunks.push(chunk);
        });
        response.on('error', reject);
        response.on('end', () => {
          if (response.statusCode === 200) resolve(Buffer.concat(chunks).toString('utf8'));
          else reject(new Error(`status ${response.statusCode ?? 0}`));
        });
      });
      request.on('error', reject);
      request.end();
    });
  };
}

/** Applies an address map to the URLs that `get` fetches. */
export function mappedHttpGet(get: HttpGet | undefined, map: AddressMap | undefined): HttpGet | undefined {
  if (get === undefined || map === undefined) return get;
  const mapper = resolveAddressMap(map, 'addressMap');
  return async (url, signal) => {
    // Parse without `URL`, because it drops a default port (80 or 443), which the map may name.
    const [, scheme, address, path] = /^(https?:\/\/)([^/]+:\d+)(\/.*)$/s.exec(url) ?? [];
    const target = address === undefined ? undefined : mapper(address);
    if (target === address) return get(url, signal);
    try {
      return await get(`${scheme}${target}${path}`, signal, address);
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      throw new Error(`${reason} (${address} is mapped to ${target})`, { cause });
    }
  };
}

/** Connects as gRPC channels do, so that both resolve names alike and trust the same servers. */
async function connect(
  { hostname, port, protocol }: URL,
  authority: string | undefined,
  tls: ChannelTls | undefined,
  signal: AbortSignal,
): Promise<Socket> {
  const host = hostname.replaceAll(/[[\]]/g, '');
  const isSecure = protocol === 'https:';
  const socket = connectToHost({ host, port: Number(port || (isSecure ? 443 : 80)), signal });
  // The request reports errors, but it starts to listen only in a later tick.
  socket.on('error', () => {});
  try {
    await once(socket, 'connect');
    return isSecure ? await secureHttpSocket(socket, parseAddress(authority ?? '')?.host ?? host, tls ?? {}) : socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
