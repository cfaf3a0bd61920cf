import type { AsyncResource } from 'node:async_hooks';
import type { Clock, DeadlineWheel, Logger } from '@tikv-client/runtime';
import type { MappedTransport, Metadata, StatusCode } from '@tikv-client/transport';
import type { StoreRpcSettings } from './options.js';
import type { Watched } from './pending-request.js';
import { RpcError } from './rpc-error.js';
import type { StoreFeedback } from './store-rpc.js';

/** The components that all connections of one client share. */
export interface ConnectionDeps {
  readonly transport: MappedTransport;
  /** The async context in which the client was created. Work that serves many callers runs in it. */
  readonly context: AsyncResource;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly wheel: DeadlineWheel<Watched>;
  readonly settings: StoreRpcSettings;
}

/** The pool that a connection belongs to. */
export interface ConnectionPlace {
  readonly address: string;
  readonly poolVersion: number;
  /** Sent with every call. */
  readonly metadata: Metadata | undefined;
  feedback(feedback: StoreFeedback): void;
}

/** Creates the error for a failed request in this pool. */
export function failureAt(
  { address, poolVersion }: ConnectionPlace,
  status: StatusCode,
  message: string,
  sent: boolean,
  cause?: unknown,
): RpcError {
  return new RpcError({ status, message, address, poolVersion, sent }, cause === undefined ? undefined : { cause });
}

export function textOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
