import { ReplicationError } from './replication-error.js';

/** The address that a URL gives to a transport or listener, and whether it uses TLS. */
export interface UrlAddress {
  /** `host:port`, or `unix:PATH`. */
  readonly address: string;
  readonly isSecure: boolean;
}

/** Parses a member's URL. Unlike Node's `URL`, it keeps default ports, and reads all of a `unix://` URL as a path. */
export function addressOfUrl(url: string): UrlAddress {
  const [, scheme = '', rest = ''] = /^(\w+):(?:\/\/)?(.*?)\/?$/s.exec(url) ?? [];
  return {
    address: scheme.startsWith('unix') ? `unix:${rest}` : rest,
    isSecure: scheme === 'https' || scheme === 'unixs',
  };
}

/** @throws ReplicationError `invalid-peer-urls` */
export function checkPeerUrls(urls: readonly string[]): void {
  if (urls.length === 0) throw invalid('the list is empty');
  for (const url of urls) {
    if (/^unixs?:\/\/./.test(url)) continue;
    const found = /^https?:\/\/(\[[^\]/]+\]|[^:/]+):(\d{1,5})\/?$/.exec(url);
    if (found === null || Number(found[2]) > 65_535) throw invalid(`${JSON.stringify(url)} is not http://host:port`);
  }
}

function invalid(reason: string): ReplicationError {
  return new ReplicationError('invalid-peer-urls', `peer URLs: ${reason}`);
}
