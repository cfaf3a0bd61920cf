import { method } from '@tikv-client/wire';
import type { MessageFns, Method } from '@tikv-client/wire';
import type { HotCodec } from './hot/hot-codec.js';
import { keyFields } from './key-field.js';
import type { KeyField, KeyFields } from './key-field.js';

/**
 * One RPC of a store, with everything that clients and servers need to encode, batch, meter and dispatch it, and to
 * convert its keys for a keyspace.
 */
export interface Command<Req, Res> extends Method<Req, Res> {
  readonly name: string;
  /**
   * The field number in the oneofs of `BatchCommandsRequest.Request` and `BatchCommandsResponse.Response`. Absent if
   * the RPC is unary only.
   */
  readonly batch?: number | undefined;
  readonly access: 'read' | 'write';
  /** @deprecated Use `access`. */
  readonly mode?: 'read' | 'write' | undefined;
  readonly family: 'raw' | 'txn' | 'store';
  /** Whether a response can carry `regionError`. */
  readonly regionError: boolean;
  /** The request's key fields, which a keyspace codec encodes. */
  readonly requestKeys: readonly KeyField[];
  readonly responseKeys: readonly KeyField[];
  /** A hand-written codec for batches. Without it, the generated code is used. */
  readonly hotRequest?: HotCodec<Req> | undefined;
  readonly hotResponse?: HotCodec<Res> | undefined;
}

/** A command of the built-in tables. */
export interface TableCommand<Req, Res> extends Command<Req, Res> {
  /** @deprecated Use `access`. */
  readonly mode: 'read' | 'write';
}

/** A command with any request and response type. */
export type AnyCommand = Command<object, object>;

/** The properties of a command table row, besides its name and its two message types. */
export interface CommandTraits<Req, Res> {
  /** Default `tikvpb.Tikv`. */
  readonly service?: string;
  readonly kind?: Method<unknown, unknown>['kind'];
  readonly batch?: number;
  readonly access: 'read' | 'write';
  readonly family: 'raw' | 'txn' | 'store';
  /** Default true. */
  readonly regionError?: boolean;
  /** Key fields by path. */
  readonly requestKeys?: KeyFields;
  readonly responseKeys?: KeyFields;
  readonly hotRequest?: HotCodec<Req>;
  readonly hotResponse?: HotCodec<Res>;
}

export function command<Req, Res>(
  name: string,
  request: MessageFns<Req>,
  response: MessageFns<Res>,
  traits: CommandTraits<Req, Res>,
): TableCommand<Req, Res> {
  const generated = method(traits.kind ?? 'unary', `/${traits.service ?? 'tikvpb.Tikv'}/${name}`, request, response);
  return {
    ...generated,
    request: { ...generated.request, decode: traits.hotRequest?.decode ?? generated.request.decode },
    response: { ...generated.response, decode: traits.hotResponse?.decode ?? generated.response.decode },
    name,
    batch: traits.batch,
    access: traits.access,
    mode: traits.access,
    family: traits.family,
    regionError: traits.regionError ?? true,
    hotRequest: traits.hotRequest,
    hotResponse: traits.hotResponse,
    requestKeys: keyFields(traits.requestKeys ?? {}),
    responseKeys: keyFields(traits.responseKeys ?? {}),
  };
}
