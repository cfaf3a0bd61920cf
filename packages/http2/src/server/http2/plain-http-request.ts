import { AsyncResource } from 'node:async_hooks';
import { types } from 'node:util';
import type { Connection } from '../../connection/connection.js';
import type { Stream } from '../../connection/stream.js';
import { ErrorCode } from '../../frames/connection-error.js';
import type { HeaderBlock } from '../../hpack/header-block.js';
import type { HeaderPair, HeaderTemplate } from '../../hpack/hpack-encoder.js';
import type { HttpHandler, HttpRequest, HttpResponse } from '../server.js';
import type { ServingDeps } from '../serving.js';

/** The interface of a connection that its plain HTTP requests use. */
export interface PlainHttpHost {
  readonly connection: Connection;
  readonly deps: ServingDeps;
  readonly clientName: string | undefined;
  readonly isSecure: boolean;
  readonly maxHttpBodyBytes: number;
  /** Whether the limit of concurrent handlers has been reached. */
  readonly isFull: boolean;
  handlerStarted(): void;
  handlerEnded(): void;
}

/** The connection-specific headers of HTTP/1.1, which HTTP/2 forbids. */
const connectionHeaders = new Set(['connection', 'keep-alive', 'transfer-encoding']);

/** A plain HTTP request over HTTP/2. Its body is buffered, and then passed to the same handler that serves HTTP/1.1. */
export class PlainHttpRequest {
  readonly #stream: Stream;
  readonly #host: PlainHttpHost;
  readonly #block: HeaderBlock;
  readonly #handler: HttpHandler;
  /** An empty header template, because each response supplies all of its header fields. */
  readonly #template: HeaderTemplate;
  readonly #gone = new AbortController();
  #body: Buffer[] = [];
  #length = 0;
  #isHandled = false;
  #hasHead = false;
  #onSent: (() => void) | undefined;

  constructor(stream: Stream, host: PlainHttpHost, block: HeaderBlock, handler: HttpHandler, template: HeaderTemplate) {
    this.#stream = stream;
    this.#host = host;
    this.#block = block;
    this.#handler = handler;
    this.#template = template;
  }

  add(bytes: Buffer, start: number, end: number): void {
    if (this.#isHandled || start === end) return;
    const { connection, maxHttpBodyBytes } = this.#host;
    this.#length += end - start;
    if (this.#length > maxHttpBodyBytes) {
      this.#refuse(413, `the body is longer than ${maxHttpBodyBytes} bytes\n`);
    } else if (connection.keep(this.#stream, end - start)) {
      this.#body.push(Buffer.from(bytes.subarray(start, end)));
    } else this.#refuse(503, 'the connection has too many unfinished requests\n');
  }

  /** Runs the handler, now that the request is complete. */
  end(): void {
    if (this.#isHandled) return;
    if (this.#host.isFull) {
      this.#refuse(503, 'too many requests in progress on this connection\n');
      return;
    }
    this.#isHandled = true;
    const body = Buffer.concat(this.#body);
    this.#body = [];
    const { connection, deps } = this.#host;
    connection.keep(this.#stream, -this.#stream.keptBytes);
    this.#host.handlerStarted();
    this.#respond(body)
      .catch((error: unknown) => {
        deps.logger.warn('an HTTP handler failed', { url: this.#block.get(':path'), error });
        if (this.#hasHead) connection.reset(this.#stream, ErrorCode.INTERNAL_ERROR);
        else this.#refuse(500, 'internal error\n');
      })
      .finally(() => this.#host.handlerEnded());
  }

  cancel(): void {
    this.#gone.abort(new Error('the client disconnected'));
    this.#onSent?.();
  }

  async #respond(body: Buffer): Promise<void> {
    const block = this.#block;
    const headers = headersOf(block);
    headers['host'] ??= block.get(':authority') ?? '';
    const request: HttpRequest = {
      method: block.get(':method') ?? 'GET',
      url: block.get(':path') ?? '/',
      headers,
      body,
      signal: this.#gone.signal,
      clientName: this.#host.clientName,
      isSecure: this.#host.isSecure,
    };
    // Run the handler in a separate async context, as for a gRPC call, because all requests on a socket share the
    // socket's context.
    await this.#send(await new AsyncResource('HttpRequest').runInAsyncScope(this.#handler, undefined, request));
  }

  async #send({ status, headers = {}, body = '' }: HttpResponse): Promise<void> {
    this.#sendHead(status, headers);
    if (typeof body === 'string' || types.isUint8Array(body)) await this.#write(body);
    // Iterate even if the client has disconnected, so that leaving the loop notifies the producer.
    else {
      for await (const chunk of body) {
        await this.#write(chunk);
        if (!this.#stream.isOpen) return;
      }
    }
    if (this.#stream.isOpen) this.#host.connection.sender.finish(this.#stream, 'plain');
  }

  #sendHead(status: number, headers: Readonly<Record<string, string>>): void {
    if (!this.#stream.isOpen) return;
    this.#hasHead = true;
    const fields: HeaderPair[] = [[':status', String(status)]];
    for (const [name, value] of Object.entries(headers)) {
      const lowerCase = name.toLowerCase();
      if (!connectionHeaders.has(lowerCase)) fields.push([lowerCase, value]);
    }
    this.#host.connection.sender.headers(this.#stream, this.#template, fields, false);
  }

  /** Resolves when the bytes have been written to the output, or the request is cancelled. */
  #write(chunk: Uint8Array | string): Promise<void> {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : viewOf(chunk);
    if (bytes.length === 0 || !this.#stream.isOpen || this.#block.get(':method') === 'HEAD') return Promise.resolve();
    return new Promise((resolve) => {
      this.#onSent = resolve;
      this.#host.connection.sender.queue(this.#stream, bytes, resolve);
    });
  }

  /** Responds with an error immediately, and ignores the rest of the request. */
  #refuse(status: number, text: string): void {
    this.#isHandled = true;
    this.#body = [];
    this.#send({ status, headers: { 'content-type': 'text/plain; charset=utf-8' }, body: text }).catch(
      (error: unknown) => this.#host.deps.logger.warn('failed to send an error response', { error }),
    );
  }
}

/**
 * Returns the headers without pseudo-headers. Repeated fields are joined as in HTTP/1.1, because clients send each
 * cookie separately (RFC 9113, section 8.2.3).
 */
function headersOf(block: HeaderBlock): Record<string, string> {
  const headers = new Map<string, string>();
  for (const { name, value } of block.fields) {
    if (name.startsWith(':')) continue;
    const before = headers.get(name);
    headers.set(name, before === undefined ? value : `${before}${name === 'cookie' ? '; ' : ', '}${value}`);
  }
  return Object.fromEntries(headers);
}

function viewOf({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}
