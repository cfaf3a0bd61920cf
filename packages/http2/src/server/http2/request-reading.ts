import type { HeaderBlock } from '../../hpack/header-block.js';
import { isAcceptedEncoding } from '../../grpc/encodings.js';
import { readTimeout } from '../../grpc/timeout.js';
import { StatusCode } from '../../protocol/status.js';
import type { Status } from '../../protocol/status.js';
import type { HttpHandler, StreamHandler, UnaryHandler } from '../server.js';

/** The handlers of a port by path. */
export interface Methods {
  readonly unary: ReadonlyMap<string, UnaryHandler>;
  readonly stream: ReadonlyMap<string, StreamHandler>;
  /** The handler of requests that are not gRPC. */
  readonly http: HttpHandler | undefined;
}

/** The gRPC interpretation of a client's header block. It is cached on the block, which equal blocks share. */
export class RequestReading {
  readonly path: string;
  /** The call's timeout in milliseconds, or `Infinity` if it has none. */
  readonly timeoutMs: number;
  readonly encoding: string | undefined;
  readonly unary: UnaryHandler | undefined;
  readonly stream: StreamHandler | undefined;
  /** The HTTP error status, if the request is not gRPC. */
  readonly httpStatus: number | undefined;
  /** The status with which the call is rejected, if any. */
  readonly refusal: Status | undefined;

  private constructor(block: HeaderBlock, methods: Methods) {
    this.path = block.get(':path') ?? '';
    this.unary = methods.unary.get(this.path);
    this.stream = methods.stream.get(this.path);
    this.encoding = block.get('grpc-encoding');
    const timeout = block.get('grpc-timeout');
    const timeoutMs = timeout === undefined ? Infinity : readTimeout(timeout);
    this.timeoutMs = timeoutMs ?? Infinity;
    if (block.isTooLarge) this.refusal = refuse(StatusCode.RESOURCE_EXHAUSTED, 'the metadata is too large');
    else if (block.get(':method') !== 'POST') this.httpStatus = 405;
    else if (!/^application\/grpc(?:$|[;+])/.test(block.get('content-type') ?? '')) this.httpStatus = 415;
    else if (this.unary === undefined && this.stream === undefined) {
      this.refusal = refuse(StatusCode.UNIMPLEMENTED, `The server does not implement the method ${this.path}`);
    } else if (timeoutMs === undefined)
      this.refusal = refuse(StatusCode.INTERNAL, `malformed grpc-timeout: ${timeout ?? ''}`);
    else if (!isAcceptedEncoding(this.encoding)) {
      this.refusal = refuse(StatusCode.UNIMPLEMENTED, `unsupported grpc-encoding: ${this.encoding ?? ''}`);
    }
  }

  /** `methods` must be the same for all blocks of a connection. */
  static of(block: HeaderBlock, methods: Methods): RequestReading {
    if (!(block.reading instanceof RequestReading)) block.reading = new RequestReading(block, methods);
    return block.reading as RequestReading;
  }
}

function refuse(code: StatusCode, message: string): Status {
  return { code, message };
}
