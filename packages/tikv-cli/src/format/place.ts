import type { TikvClient } from 'tikv-client';
import { escapeBytes } from './escape.js';
import type { Formats } from './formats.js';
import type { Range } from './range.js';

/** A cluster and, under API v2, a keyspace. */
export interface Place {
  readonly clusterId: bigint;
  readonly keyspace: string | null;
}

/** Where a client reads and writes. */
export function placeOf({ clusterId, keyspace }: TikvClient): Place {
  return { clusterId, keyspace: keyspace?.name ?? null };
}

/**
 * Names a cluster and keyspace. The keyspace is shown because a URL without one selects `DEFAULT`, which is easy to
 * overlook.
 */
export function describePlace({ clusterId, keyspace }: Place): string {
  return `cluster ${clusterId}${keyspace === null ? '' : `, keyspace ${escapeBytes(Buffer.from(keyspace))}`}`;
}

/** Names a range by its bounds. */
export function describeRange({ start, end }: Range, formats: Formats): string {
  const from = start.length === 0 ? '' : ` from ${formats.keyText(start)}`;
  const before = end.length === 0 ? '' : ` before ${formats.keyText(end)}`;
  return from === '' && before === ''
    ? 'all keys'
    : `keys${from}${from !== '' && before !== '' ? ' and' : ''}${before}`;
}
