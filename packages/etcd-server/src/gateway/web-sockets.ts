import { on } from 'node:events';
import type { HttpRequestHead, HttpResponse, UpgradingConnection } from '@tikv-client/transport';
import type { WebSocket, WebSocketServer } from 'ws';
import type { JsonGateway } from './json-gateway.js';

const newLine = 10;

/**
 * Serves the gateway over WebSockets, like etcd's WebSocket proxy. Each incoming message is a line of the request body,
 * and each line of the response, including an error, is a message. The HTTP status and headers are not sent. After the
 * response the connection closes without a close frame, so clients see code 1006.
 * @param maxMessageBytes A larger message closes the connection with code 1009.
 */
export function webSockets(
  gateway: JsonGateway,
  maxMessageBytes: number,
): (head: HttpRequestHead) => (connection: UpgradingConnection) => Promise<void> {
  let loading: Promise<WebSocketServer> | undefined;
  return (head) =>
    async ({ request, socket, head: first }) => {
      // Node has removed its error listener from the upgraded socket, and `ws` has not added its own yet.
      socket.on('error', () => socket.destroy());
      const server = await (loading ??= createServer(maxMessageBytes));
      await new Promise<void>((resolve, reject) => {
        // Buffered messages are emitted immediately, so nothing may be awaited before the listener is attached.
        server.handleUpgrade(
          request,
          socket,
          first,
          (client) => void serveClient(client, head, gateway).then(resolve, reject),
        );
      });
    };
}

/** Loads `ws` on first use. It imports Node's TLS and HTTPS modules, and few clients use WebSockets. */
async function createServer(maxMessageBytes: number): Promise<WebSocketServer> {
  const ws = await import('ws');
  return new ws.WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: maxMessageBytes,
    handleProtocols: (_protocols, { headers }) =>
      headers['sec-websocket-protocol']?.startsWith('Bearer') === true ? 'Bearer' : false,
  });
}

async function serveClient(client: WebSocket, head: HttpRequestHead, gateway: JsonGateway): Promise<void> {
  const disconnected = new AbortController();
  client.once('close', () => disconnected.abort(new Error('the client disconnected')));
  // The close code already reports a protocol violation to the client.
  client.on('error', () => undefined);
  const body = textsOf(client);
  const authorization = authorizationOf(head);
  const headers = authorization === undefined ? {} : { authorization };
  const { body: responseBody } = await gateway({ ...head, method: 'POST', headers, body, signal: disconnected.signal });
  await send(client, responseBody);
  // In any other state, a closing handshake is already in progress.
  if (client.readyState === client.OPEN) client.terminate();
}

/** Iterates over a client's messages, with backpressure on the socket. */
function textsOf(client: WebSocket): AsyncIterable<string> {
  const messages = on(client, 'message', { close: ['close'], highWaterMark: 1 });
  return (async function* () {
    try {
      for await (const [message] of messages) yield String(message);
      // Treat a disconnect as an error, not as the end of the body. Otherwise a call whose client has not sent its
      // request yet would run with an empty request.
      throw new Error('the client disconnected');
    } finally {
      // Keep reading, although messages are now ignored, to detect when the connection closes.
      client.resume();
    }
  })();
}

/**
 * Sends a response body, pulling each piece after the previous one has been written. A line that spans several pieces
 * becomes one fragmented message.
 */
async function send(client: WebSocket, body: HttpResponse['body'] = ''): Promise<void> {
  // Held back until the next data shows whether it is the last fragment of its line.
  let held: Uint8Array = Buffer.alloc(0);
  let lastWrite = Promise.resolve();
  for await (const piece of typeof body === 'string' || body instanceof Uint8Array ? [body] : body) {
    for (const { text, isEnd } of partsOf(typeof piece === 'string' ? Buffer.from(piece) : piece)) {
      if (text.length > 0) {
        if (held.length > 0) lastWrite = sent(client, held, false);
        held = text;
      }
      if (!isEnd || held.length === 0) continue;
      lastWrite = sent(client, held, true);
      held = Buffer.alloc(0);
    }
    // Writes complete in order, so waiting for the last one suffices.
    await lastWrite;
    if (client.readyState !== client.OPEN) return;
  }
  if (held.length > 0) await sent(client, held, true);
}

function* partsOf(piece: Uint8Array): Generator<{ readonly text: Uint8Array; readonly isEnd: boolean }> {
  for (let start = 0; start < piece.length;) {
    const end = piece.indexOf(newLine, start);
    const to = end < 0 ? piece.length : end;
    yield { text: piece.subarray(start, to), isEnd: end >= 0 };
    start = to + 1;
  }
}

/** Also resolves if the client has disconnected. The handler detects that through the signal. */
function sent(client: WebSocket, text: Uint8Array, isLast: boolean): Promise<void> {
  return new Promise((resolve) => client.send(text, { binary: false, fin: isLast }, () => resolve()));
}

/**
 * Browsers cannot set headers on a WebSocket. The token is therefore in the subprotocol list (`Bearer, TOKEN`) or the
 * `token` cookie.
 */
function authorizationOf({ headers }: HttpRequestHead): string | undefined {
  const [, , cookie] = /(?:^|; *)token=("?)([^";]*)\1(?:;|$)/.exec(headers['cookie'] ?? '') ?? [];
  if (cookie !== undefined) return `Bearer ${cookie}`;
  const protocols = headers['sec-websocket-protocol'];
  if (protocols === undefined) return undefined;
  const at = protocols.indexOf('Bearer,');
  return at < 0 ? '' : `Bearer ${protocols.slice(at + 'Bearer,'.length).trim()}`;
}
