import type { HeaderBlock } from '../hpack/header-block.js';
import { metadataOfBlock } from '../grpc/header-metadata.js';
import { decodeStatusText, statusOfHttp } from '../grpc/status-text.js';
import { StatusCode, statusCodeOf } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';

/** The gRPC interpretation of a server's header block. It is cached on the block, which equal blocks share. */
export class ResponseReading {
  readonly encoding: string | undefined;
  /** Whether these are gRPC response headers, which messages may follow. */
  readonly isHead: boolean;
  readonly #block: HeaderBlock;
  readonly #end: Pick<Status, 'code' | 'message'> | undefined;
  readonly #hasMetadata: boolean;

  private constructor(block: HeaderBlock) {
    this.encoding = block.get('grpc-encoding');
    this.isHead = block.get(':status') === '200' && isGrpc(block);
    this.#block = block;
    this.#end = endOf(block);
    this.#hasMetadata = metadataOfBlock(block).length > 0;
  }

  static of(block: HeaderBlock): ResponseReading {
    if (!(block.reading instanceof ResponseReading)) block.reading = new ResponseReading(block);
    return block.reading as ResponseReading;
  }

  /** Returns a new object with the block's final status, or `undefined` if the block has none. */
  status(): Status | undefined {
    if (this.#end === undefined) return undefined;
    const { code, message } = this.#end;
    return this.#hasMetadata ? { code, message, metadata: metadataOfBlock(this.#block) } : { code, message };
  }
}

function endOf(block: HeaderBlock): Pick<Status, 'code' | 'message'> | undefined {
  if (block.isTooLarge) return { code: StatusCode.RESOURCE_EXHAUSTED, message: 'the header fields are too large' };
  const code = block.get('grpc-status');
  if (code !== undefined) {
    const known = /^\d{1,2}$/.test(code) ? statusCodeOf(Number(code)) : StatusCode.UNKNOWN;
    return { code: known, message: decodeStatusText(block.get('grpc-message') ?? '') };
  }
  const http = block.get(':status');
  if (http === undefined) return undefined;
  if (http !== '200')
    return { code: statusOfHttp(Number(http)), message: `the server responded with HTTP status ${http}` };
  if (isGrpc(block)) return undefined;
  const type = block.get('content-type') ?? 'missing';
  return { code: StatusCode.UNKNOWN, message: `the response is not gRPC: its content-type is ${type}` };
}

function isGrpc(block: HeaderBlock): boolean {
  return block.get('content-type')?.startsWith('application/grpc') === true;
}
