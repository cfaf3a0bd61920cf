import { ReplicationError } from '../model/replication-error.js';

/** Where a URL of a member leads: an address for transports and listeners, and whether TLS is spoken there. */
export interface UrlPlace {
  /** `host:port`, or `unix:PATH`. */
  readonly address: string;
  readonly isSecure: boolean;
}

/** Unlike Node's `URL` this keeps ports that the scheme has anyway, and `unix://` has no host: all of it is a path. */
export function placeOfUrl(url: string): UrlPlace {
  const [, scheme = '', rest = ''] = /^(\w+):(?:\/\/)?(.*?)\/?$/s.exec(url) ?? [];
  return {
    address: scheme.startsWith('unix') ? `unix:${rest}` : rest,
    isSecure: scheme === 'https' || scheme === 'unixs',
  };
}

/** @throws ReplicationError `invalid-peer-urls` */
export function checkPeerUrls(urls: readonly string[]): void {
  if (urls.length === 0) throw refuse('there is none');
  for (const url of urls) {
    if (/^unixs?:\/\/./.test(url)) continue;
    const found = /^https?:\/\/(\[[^\]/]+\]|[^:/]+):(\d{1,5})\/?$/.exec(url);
    if (found === null || Number(found[2]) > 65_535) throw refuse(`${JSON.stringify(url)} is not http://host:port`);
  }
}

function refuse(reason: string): ReplicationError {
  return new ReplicationError('invalid-peer-urls', `peer URLs: ${reason}`);
}
