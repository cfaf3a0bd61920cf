import type { HeaderBlock } from '../hpack/header-block.js';
import { metadataOfBlock } from '../grpc/header-metadata.js';
import { decodeStatusText, statusOfHttp } from '../grpc/status-text.js';
import { StatusCode, statusCodeOf } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';

/** What a server's header block says to a gRPC call. Made once for all equal blocks. */
export class ResponseReading {
  readonly encoding: string | undefined;
  /** Messages of gRPC may follow it. */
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

  /** The status that the block ends a call with, which is the call's alone; undefined where it has none. */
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
