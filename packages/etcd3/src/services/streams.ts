import { Readable, Transform } from 'node:stream';
import { callbackify } from 'node:util';
import { EtcdError } from '@tikv-client/etcd-client';
import type { ResponseHeader } from '@tikv-client/etcd-client';
import { fromClientError } from '../call/cast-error.js';
import type { Connection } from '../call/connection.js';
import type { CallOptions } from '../call/options.js';
import type { ISnapshotResponse } from '../rpc/admin-messages.js';
import { int64, ownBuffer } from '../rpc/fields.js';
import { absent, fromHeader } from '../rpc/kv-conversion.js';
import type { ILeaseKeepAliveRequest, ILeaseKeepAliveResponse } from '../rpc/lease-messages.js';

/** The responses of a streaming call. At run time it is a Node stream in object mode. */
export interface IResponseStream<Response> {
  /** Listens for responses. */
  on(event: 'data', listener: (response: Response) => void): this;
  /** Listens for the successful end of the call. */
  on(event: 'end', listener: () => void): this;
  /** Listens for the failure of the call. */
  on(event: 'error', listener: (error: Error) => void): this;
  /** Accepts a listener that is never called. Use `end` and `error`. */
  on(event: 'status', listener: (status: { code: number; details: string }) => void): this;
}

/** The requests of a streaming call. */
export interface IRequestStream<Request> {
  /** Sends a request. */
  write(request: Request): void;
  /** Ends the call after the pending responses. */
  end(): void;
  /** Ends the call immediately. */
  cancel(): void;
}

/** A call that streams in both directions. */
export interface IDuplexStream<Request, Response> extends IRequestStream<Request>, IResponseStream<Response> {}

export const keepAliveContext = { service: 'Lease', method: 'leaseKeepAlive', isStream: true } as const;

export function keepAliveResponse(id: bigint, ttlSeconds: number, header?: ResponseHeader): ILeaseKeepAliveResponse {
  return { header: fromHeader(header), ID: String(id), TTL: String(ttlSeconds) };
}

/** Renews a lease once. As in etcd, the TTL in the response is 0 if the lease does not exist. */
export async function renewOnce(
  connection: Connection,
  { ID }: ILeaseKeepAliveRequest,
  options: CallOptions | undefined,
): Promise<ILeaseKeepAliveResponse> {
  const id = int64(ID, 'ID');
  const timeoutMs = connection.timeoutMs(keepAliveContext, options);
  try {
    const { ttlSeconds, header } = await connection.client('Lease').leases.renew(id, { timeoutMs });
    return keepAliveResponse(id, ttlSeconds, header);
  } catch (error) {
    if (error instanceof EtcdError && error.kind === 'leaseNotFound') return keepAliveResponse(id, 0);
    throw fromClientError(error, 'Lease');
  }
}

export function keepAliveStream(
  connection: Connection,
  options: CallOptions | undefined,
): IDuplexStream<ILeaseKeepAliveRequest, ILeaseKeepAliveResponse> {
  const renew = callbackify((request: ILeaseKeepAliveRequest) => renewOnce(connection, request, options));
  const transform: Transform['_transform'] = (request: ILeaseKeepAliveRequest, _encoding, done) => renew(request, done);
  return cancellable(new Transform({ objectMode: true, transform }));
}

export function snapshotStream(
  connection: Connection,
  options: CallOptions | undefined,
): IResponseStream<ISnapshotResponse> {
  const timeoutMs = connection.timeoutMs({ service: 'Maintenance', method: 'snapshot', isStream: true }, options);
  return cancellable(Readable.from(chunksOf(connection.client('Maintenance').maintenance.snapshot({ timeoutMs }))));
}

/** Holds each blob back until the next one arrives, so that only the last chunk reports that nothing remains. */
async function* chunksOf(blobs: AsyncIterable<Uint8Array>): AsyncGenerator<ISnapshotResponse, void, undefined> {
  let blob: Buffer | undefined;
  try {
    for await (const next of blobs) {
      if (blob !== undefined) yield { header: absent, remaining_bytes: String(next.length), blob };
      blob = ownBuffer(next);
    }
  } catch (error) {
    throw fromClientError(error, 'Maintenance');
  }
  if (blob !== undefined) yield { header: absent, remaining_bytes: '0', blob };
}

function cancellable<Stream extends Readable>(stream: Stream): Stream & { cancel(): void } {
  return Object.assign(stream, { cancel: () => void stream.destroy() });
}
