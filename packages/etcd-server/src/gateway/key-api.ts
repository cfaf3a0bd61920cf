import { clusterMethods, kvMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import type { callMethod, Handlers, HttpHandler, HttpRequest, HttpResponse, ServerCall } from '@tikv-client/transport';
import { batchOf, KeyApiError } from './key-batch.js';
import { callOf, httpStatus, statusOf } from './http-call.js';

export interface KeyApiServices {
  readonly unary: NonNullable<Handlers['unary']>;
  /** Adds a voter with an ID that the caller chooses. */
  readonly addMember: (id: bigint, peerUrl: string, call: ServerCall) => Promise<void>;
  /** The maximum number of operations in a transaction. */
  readonly maxTxnOps: number;
}

type Served<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];
type Fields<Request> = Parameters<Served<Request, unknown>['request']['fromPartial']>[0];

const done: HttpResponse = { status: 204 };

/**
 * The HTTP key-value API. `PUT`, `GET` and `DELETE /KEY` write, read and delete a key. The value is the body of the
 * `PUT` request and of the `GET` response. Reads are linearizable.
 * `POST /batch` applies several writes atomically. `POST` and `DELETE /members/ID` change the membership.
 */
export function keyApi({ unary, addMember, maxTxnOps }: KeyApiServices): HttpHandler {
  const call = async <Request, Response>(
    { path, request: to, response }: Served<Request, Response>,
    message: Fields<Request>,
    request: HttpRequest,
  ): Promise<Response> =>
    response.decode(await unary[path]!(to.encode(to.fromPartial(message)), namedCallOf(path, request)));

  const get = async (request: HttpRequest): Promise<HttpResponse> => {
    const { kvs } = await call(kvMethods.Range, { key: keyOf(request.url) }, request);
    const value = kvs[0]?.value;
    if (value === undefined) return text(404, 'Failed to GET');
    return { status: 200, headers: { ...lengthOf(value), 'content-type': 'application/octet-stream' }, body: value };
  };
  const put = async (request: HttpRequest): Promise<HttpResponse> => {
    await call(kvMethods.Put, { key: keyOf(request.url), value: request.body }, request);
    return done;
  };
  const remove = async (request: HttpRequest): Promise<HttpResponse> => {
    const member = memberOf(request.url);
    if (member === undefined) {
      await call(kvMethods.DeleteRange, { key: keyOf(request.url) }, request);
    } else {
      await call(clusterMethods.MemberRemove, { ID: member }, request);
    }
    return done;
  };
  const post = async (request: HttpRequest): Promise<HttpResponse> => {
    if (isCrossOrigin(request)) return text(403, 'cross-origin POST requests are not allowed');
    if (request.url === '/batch') {
      const success = batchOf(request.body, maxTxnOps).map(({ key, value }) => ({
        request:
          value === undefined
            ? { $case: 'requestDeleteRange' as const, requestDeleteRange: { key } }
            : { $case: 'requestPut' as const, requestPut: { key, value } },
      }));
      await call(kvMethods.Txn, { success }, request);
      return done;
    }
    const member = memberOf(request.url);
    if (member === undefined) throw new KeyApiError('POST is only for /batch and /members/ID; use PUT to write a key');
    await addMember(
      member,
      Buffer.from(request.body).toString().trim(),
      namedCallOf(clusterMethods.MemberAdd.path, request),
    );
    return done;
  };
  const methods: Readonly<Record<string, (request: HttpRequest) => Promise<HttpResponse>>> = {
    PUT: put,
    GET: get,
    POST: post,
    DELETE: remove,
  };
  return async (request) => {
    const handler = Object.hasOwn(methods, request.method) ? methods[request.method] : undefined;
    if (handler === undefined) {
      const rejection = text(405, 'Method not allowed');
      return { ...rejection, headers: { ...rejection.headers, allow: Object.keys(methods).join(', ') } };
    }
    try {
      return await handler(request);
    } catch (error) {
      if (error instanceof KeyApiError) return text(400, error.message);
      const { code, message } = statusOf(error);
      // A request without credentials gets 401 instead of 400.
      const isAnonymous = code === StatusCode.INVALID_ARGUMENT && message === 'etcdserver: user name is empty';
      return text(isAnonymous ? 401 : httpStatus(code), message);
    }
  };
}

/**
 * Detects a cross-origin browser request. A cross-origin PUT or DELETE needs a CORS preflight, which fails here. A
 * simple POST needs none, so without this check any web page that a user on the network visits could write.
 */
function isCrossOrigin({ headers }: HttpRequest): boolean {
  const { host = '', origin } = headers;
  return origin !== undefined && origin.replace(/^https?:\/\//, '').toLowerCase() !== host.toLowerCase();
}

/** Like `callOf`, but the client certificate also authenticates the caller. */
function namedCallOf(path: string, request: HttpRequest): ServerCall {
  return { ...callOf(path, request), clientName: request.clientName };
}

/** Returns the percent-decoded path without its leading slash. */
function keyOf(url: string): Uint8Array {
  if (url.includes('?'))
    throw new KeyApiError('query parameters are not supported; write a question mark in a key as %3F');
  const written = url.slice(1);
  if (/%(?![\da-fA-F]{2})/.test(written))
    throw new KeyApiError('invalid percent-encoding; write a percent sign in a key as %25');
  const bytes = written.replaceAll(/%(..)/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 16)));
  return new Uint8Array(Buffer.from(bytes, 'latin1'));
}

/**
 * Returns the ID in `/members/ID`, or `undefined` for another path. A key of that form must be written `/members%2FID`.
 */
function memberOf(url: string): bigint | undefined {
  const id = /^\/members\/([^/]*)$/.exec(url)?.[1];
  if (id === undefined) return undefined;
  if (!/^\d{1,20}$/.test(id) || BigInt(id) === 0n || BigInt(id) >= 2n ** 64n) {
    throw new KeyApiError('/members/ID requires a numeric member id, from 1 to 18446744073709551615');
  }
  return BigInt(id);
}

function text(status: number, message: string): HttpResponse {
  const body = `${message}\n`;
  return { status, headers: { ...lengthOf(body), 'content-type': 'text/plain; charset=utf-8' }, body };
}

function lengthOf(body: string | Uint8Array): Record<string, string> {
  return { 'content-length': String(Buffer.byteLength(body)) };
}
