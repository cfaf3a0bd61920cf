import { StatusCode } from '@tikv-client/transport';
import type { HttpResponse, ServerStream, Status } from '@tikv-client/transport';
import type { JsonResponseWriter } from './json-response-writer.js';
import { fromGrpc, httpStatus, json } from './http-call.js';
import { RetainedBytes } from './retained-bytes.js';

/** Memory that the responses queued for a slow client may hold before the service gets backpressure. */
const highWaterBytes = 1024 * 1024;

/** The responses of a streaming call, as JSON lines. */
export class StreamResponses implements ServerStream {
  readonly #responseName: string;
  readonly #writer: JsonResponseWriter;
  #messages: Uint8Array[] = [];
  readonly #queued = new RetainedBytes();
  #end: Status | undefined;
  #wake: (() => void) | undefined;
  #onCapacity: (() => void) | undefined;
  onDrain: () => void = () => undefined;

  constructor(responseName: string, writer: JsonResponseWriter) {
    this.#responseName = responseName;
    this.#writer = writer;
  }

  send(message: Uint8Array): boolean {
    if (this.#end !== undefined) return true;
    this.#messages.push(message);
    this.#queued.add(message);
    this.#wake?.();
    return this.#queued.total < highWaterBytes;
  }

  end(status: Status = { code: StatusCode.OK, message: '' }): void {
    if (this.#end !== undefined) return;
    this.#end = status;
    this.#wake?.();
    this.#onCapacity?.();
  }

  /** Resolves when more requests may be accepted: the client has read its responses, or the call has ended. */
  capacity(): Promise<void> {
    if (this.#queued.total < highWaterBytes || this.#end !== undefined) return Promise.resolve();
    return new Promise((resolve) => (this.#onCapacity = resolve));
  }

  /**
   * Builds the HTTP response. It waits for the first message, because a call that fails before sending a message gets
   * an HTTP error status.
   * @param onClose Called when the call has ended, for any reason.
   */
  async respond(signal: AbortSignal, onClose: () => void): Promise<HttpResponse> {
    const onDisconnect = (): void => this.end({ code: StatusCode.CANCELLED, message: 'the client disconnected' });
    if (signal.aborted) onDisconnect();
    else signal.addEventListener('abort', onDisconnect, { once: true });
    while (this.#messages.length === 0 && this.#end === undefined) await this.#changed();
    if (this.#messages.length > 0) return { status: 200, headers: fromGrpc, body: this.#body(onClose) };
    onClose();
    if (this.#end === undefined || this.#end.code === StatusCode.OK) return { status: 200 };
    return { status: httpStatus(this.#end.code), headers: json, body: errorLine(this.#end) };
  }

  async *#body(onClose: () => void): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const messages = this.#messages;
        if (messages.length > 0) {
          const wasFull = this.#queued.total >= highWaterBytes;
          this.#messages = [];
          this.#queued.clear();
          yield* this.#writer.lines(messages, this.#responseName);
          if (!wasFull) continue;
          this.onDrain();
          this.#onCapacity?.();
        } else if (this.#end === undefined) {
          await this.#changed();
        } else {
          if (this.#end.code !== StatusCode.OK) yield Buffer.from(errorLine(this.#end));
          return;
        }
      }
    } finally {
      this.end();
      onClose();
    }
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve));
  }
}

function errorLine({ code, message }: Status): string {
  return `${JSON.stringify({ error: { code, message } })}\n`;
}
