import { once } from 'node:events';
import { request as requestHttp1 } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { connect } from 'node:http2';
import type { Readable } from 'node:stream';
import { onTestFinished } from 'vitest';

export const protocols = ['HTTP/1.1', 'HTTP/2'] as const;

interface Options {
  /** Makes the request a POST. */
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Like `fetch`, over the given protocol. The connection is closed after the test. */
export async function fetchOver(
  protocol: (typeof protocols)[number],
  url: string,
  { body, headers }: Options = {},
): Promise<Response> {
  const method = body === undefined ? 'GET' : 'POST';
  if (protocol === 'HTTP/1.1') {
    const request = requestHttp1(url, { method, headers, agent: false }).end(body);
    onTestFinished(() => void request.destroy());
    const [message] = (await once(request, 'response')) as [IncomingMessage];
    return responseOf(message, message.statusCode!, message.headers);
  }
  const { origin, pathname, search } = new URL(url);
  // An error of the session also fails its stream.
  const session = connect(origin).on('error', () => undefined);
  onTestFinished(() => session.destroy());
  const stream = session.request({ ':method': method, ':path': pathname + search, ...headers }).end(body);
  const [head] = (await once(stream, 'response')) as [IncomingHttpHeaders];
  return responseOf(stream, Number(head[':status']), head);
}

function responseOf(body: Readable, status: number, head: IncomingHttpHeaders): Response {
  body.on('error', () => undefined);
  const chunks = { [Symbol.asyncIterator]: () => body.iterator() as AsyncIterator<Uint8Array> };
  return new Response(chunks, { status, headers: { 'content-type': head['content-type'] ?? '' } });
}
