import { TikvError } from '@tikv-client/errors';
import type { TikvErrorOptions } from '@tikv-client/errors';
import type { StatusCode } from '@tikv-client/transport';

/** Constructor fields of `RpcError`. */
export interface RpcErrorFields {
  readonly status: StatusCode;
  readonly message: string;
  readonly address: string;
  readonly poolVersion: number;
  readonly sent: boolean;
}

const resourceExhausted = 8;

/**
 * One attempt got no valid response from a store: the connection failed, the deadline passed, the call was cancelled or
 * the response was malformed. `StoreRpc` reports it, and `region-request` decides whether to retry.
 */
export class RpcError extends TikvError {
  static readonly codes = ['RPC'] as const;
  static {
    this.prototype.name = 'RpcError';
  }
  declare readonly code: 'RPC';
  /**
   * gRPC status. The client itself sets `CANCELLED` when the caller's signal is aborted, `DEADLINE_EXCEEDED` at the
   * deadline or the inactivity timeout, and `INTERNAL` for a malformed response.
   */
  readonly status: StatusCode;
  readonly address: string;
  /** Version of the connection pool that was used, for `closeAddress`. */
  readonly poolVersion: number;
  /** False: the request certainly never left this process, so a resend cannot apply it twice. */
  readonly sent: boolean;

  /** Whether this response, or another on the same stream, exceeded `channel.maxReceiveBytes`. */
  readonly tooLarge: boolean;

  constructor(fields: RpcErrorFields, options?: TikvErrorOptions) {
    super('RPC', `${fields.address}: ${fields.message}`, { trace: false, ...options });
    this.status = fields.status;
    this.address = fields.address;
    this.poolVersion = fields.poolVersion;
    this.sent = fields.sent;
    // These are the messages of the gRPC libraries and of the in-memory network.
    this.tooLarge = fields.status === resourceExhausted && /larger than max|the limit is/i.test(fields.message);
  }
}
