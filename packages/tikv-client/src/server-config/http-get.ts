import { request as plainRequest } from 'node:http';
import { request as tlsRequest } from 'node:https';
import type { RequestOptions } from 'node:https';
import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { parseAddress, resolveAddressMap } from '@tikv-client/transport';
import type { AddressMap, ChannelTls } from '@tikv-client/transport';

/**
 * Fetches a URL. Resolves to the body of a 200 answer, rejects otherwise or when `signal` is aborted. When `addressMap` has changed
 * the URL, `authority` is the advertised `host:port`: the `Host` header, and the name that TLS verifies.
 */
export type HttpGet = (url: string, signal: AbortSignal, authority?: string) => Promise<string>;

const longestBody = 4 * 1024 * 1024;

/** One connection per request, so that nothing stays open. */
export function systemHttpGet(tls: ChannelTls | undefined): HttpGet {
  return async (url, signal, authority) =>
    new Promise((resolve, reject) => {
      const send = url.startsWith('https:') ? tlsRequest : plainRequest;
      const headers = authority === undefined ? {} : { host: authority };
      const request = send(url, { agent: false, signal, headers, ...tlsOptions(tls, authority) }, (response) => {
        const chunks: Uint8Array[] = [];
        let size = 0;
        response.on('data', (chunk: Uint8Array) => {
          size += chunk.length;
          if (size > longestBody) request.destroy(new Error('the answer is too long'));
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
}

/** Applies an address map to the URLs that `get` fetches. */
export function mappedHttpGet(get: HttpGet | undefined, map: AddressMap | undefined): HttpGet | undefined {
  if (get === undefined || map === undefined) return get;
  const mapper = resolveAddressMap(map, 'addressMap');
  return async (url, signal) => {
    // Not `URL`, which drops a default port that the map may name.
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

function tlsOptions(tls: ChannelTls | undefined, authority: string | undefined): RequestOptions {
  const secrets = { ca: text(tls?.ca), cert: text(tls?.cert), key: text(tls?.key) };
  const name = tls?.serverName ?? parseAddress(authority ?? '')?.host;
  if (name === undefined) return secrets;
  return {
    ...secrets,
    // RFC 6066 forbids an IP address as the server name.
    servername: isIP(name) === 0 ? name : '',
    checkServerIdentity: (_dialed, certificate) => checkServerIdentity(name, certificate),
  };
}

function text(pem: string | Uint8Array | undefined): string | undefined {
  return typeof pem === 'string' || pem === undefined ? pem : Buffer.from(pem).toString('utf8');
}
