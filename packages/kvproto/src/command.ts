import { method } from '@tikv-client/wire';
import type { MessageFns, Method } from '@tikv-client/wire';
import type { HotCodec } from './hot/hot-codec.js';
import { keyFields } from './key-field.js';
import type { KeyField, KeyFields } from './key-field.js';

/** One RPC of a store: all that client and server need to encode, batch, map, meter and dispatch it. */
export interface Command<Req, Res> extends Method<Req, Res> {
  readonly name: string;
  /** Field number in the oneof of BatchCommandsRequest.Request and BatchCommandsResponse.Response; absent: unary only. */
  readonly batch?: number | undefined;
  readonly access: 'read' | 'write';
  /** @deprecated Use `access`. */
  readonly mode?: 'read' | 'write' | undefined;
  readonly family: 'raw' | 'txn' | 'store';
  /** Whether a response can carry `regionError`. */
  readonly regionError: boolean;
  /** How the request's keys travel through a keyspace codec. */
  readonly requestKeys: readonly KeyField[];
  readonly responseKeys: readonly KeyField[];
  /** Hand-written writers for batches; absent: the generated code is used. */
  readonly hotRequest?: HotCodec<Req> | undefined;
  readonly hotResponse?: HotCodec<Res> | undefined;
}

/** A command of the built-in tables. */
export interface TableCommand<Req, Res> extends Command<Req, Res> {
  /** @deprecated Use `access`. */
  readonly mode: 'read' | 'write';
}

export type AnyCommand = Command<object, object>;

/** What a row of the table says beyond its name and its two messages. */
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
