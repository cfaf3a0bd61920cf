import { codecOf } from './codec.js';
import type { Codec } from './codec.js';
import type { MessageFns } from './message-fns.js';

/** Whether an RPC streams its requests, its responses, both or neither. */
export type MethodKind = 'unary' | 'serverStream' | 'clientStream' | 'bidi';

/** One RPC of a service: its path, kind and message codecs. */
export interface Method<Req, Res> {
  readonly kind: MethodKind;
  /** Full gRPC path, such as `/pdpb.PD/GetRegion`. */
  readonly path: string;
  readonly request: Codec<Req>;
  readonly response: Codec<Res>;
}

/** Defines an RPC by its path, kind and message types. */
export function method<Req, Res>(
  kind: MethodKind,
  path: string,
  request: MessageFns<Req>,
  response: MessageFns<Res>,
): Method<Req, Res> {
  return { kind, path, request: codecOf(request), response: codecOf(response) };
}
