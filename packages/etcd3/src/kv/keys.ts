import type { KeyOrRange } from '@tikv-client/etcd-client';
import type { Optional } from '../rpc/kv-messages.js';
import { Range, isUnbounded } from './range.js';

type Keys = Optional<{ key: Buffer; range_end: Buffer }>;

/** Returns a copy of a request whose keys begin with a namespace's prefix. */
export function withPrefix<Request extends Keys>(prefix: Buffer, request: Request): Request {
  const { key, range_end: end } = request;
  if (prefix.length === 0 || key === undefined) return { ...request };
  const prefixed = { ...request, key: Buffer.concat([prefix, key]) };
  if (end === undefined || end.length === 0) return prefixed;
  return { ...prefixed, range_end: isUnbounded(end) ? Range.prefix(prefix).end : Buffer.concat([prefix, end]) };
}

/** Converts the keys of a request to an argument of `etcd-client`. */
export function toKeyOrRange({ key = Buffer.alloc(0), range_end: end }: Keys): KeyOrRange {
  return end === undefined || end.length === 0 ? key : { start: key, end };
}
