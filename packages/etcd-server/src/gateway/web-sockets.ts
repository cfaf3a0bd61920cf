import { on } from 'node:events';
import type { HttpRequestHead, HttpResponse, UpgradingConnection } from '@tikv-client/transport';
import type { WebSocket, WebSocketServer } from 'ws';
import type { JsonGateway } from './json-gateway.js';

const newLine = 10;

/**
 * The gateway's calls over WebSockets, as etcd's proxy in front of its own has them: a message is a line of the request's body, and each line
 * of the answer is one, also when that is a refusal. Status and headers are told to nobody. With the answer the connection ends, without a
 * closing frame: clients see the code 1006.
 * @param maxMessageBytes A longer message ends the connection with the code 1009.
 */
export function webSockets(
  gateway: JsonGateway,
  maxMessageBytes: number,
): (head: HttpRequestHead) => (connection: UpgradingConnection) => Promise<void> {
  let loading: Promise<WebSocketServer> | undefined;
  return (head) =>
    async ({ request, socket, head: first }) => {
      // Node has removed its listener, and `ws` has not added one yet.
      socket.on('error', () => socket.destroy());
      const server = await (loading ??= createServer(maxMessageBytes));
      await new Promise<void>((resolve, reject) => {
        // What has come already is told at once: nothing may be waited for before somebody listens.
        server.handleUpgrade(
          request,
          socket,
          first,
          (client) => void answer(client, head, gateway).then(resolve, reject),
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

async function answer(client: WebSocket, head: HttpRequestHead, gateway: JsonGateway): Promise<void> {
  const gone = new AbortController();
  client.once('close', () => gone.abort(new Error('the client disconnected')));
  // Whoever breaks the protocol is told by the code that its connection ends with.
  client.on('error', () => undefined);
  const body = textsOf(client);
  const authorization = authorizationOf(head);
  const headers = authorization === undefined ? {} : { authorization };
  const { body: answered } = await gateway({ ...head, method: 'POST', headers, body, signal: gone.signal });
  await send(client, answered);
  // Otherwise the closing frames are on their way.
  if (client.readyState === client.OPEN) client.terminate();
}

/** A client that sends faster than its messages are taken is not read meanwhile. */
function textsOf(client: WebSocket): AsyncIterable<string> {
  const messages = on(client, 'message', { close: ['close'], highWaterMark: 1 });
  return (async function* () {
    try {
      for await (const [message] of messages) yield String(message);
      // Not the end of a request: a call that has none yet must not be made.
      throw new Error('the client disconnected');
    } finally {
      // Nobody takes messages any more, but the end of the connection has to be heard.
      client.resume();
    }
  })();
}

/**
 * One piece of the answer is asked for after the other, once the one before has left. A line that comes in several pieces is one message in
 * as many fragments.
 */
async function send(client: WebSocket, body: HttpResponse['body'] = ''): Promise<void> {
  // Only what follows says whether this is the end of its line.
  let held: Buffer = Buffer.alloc(0);
  let leaving = Promise.resolve();
  for await (const piece of typeof body === 'string' || body instanceof Uint8Array ? [body] : body) {
    for (const { text, isEnd } of partsOf(Buffer.from(piece))) {
      if (text.length > 0) {
        if (held.length > 0) leaving = sent(client, held, false);
        held = text;
      }
      if (!isEnd || held.length === 0) continue;
      leaving = sent(client, held, true);
      held = Buffer.alloc(0);
    }
    // Messages leave in order.
    await leaving;
    if (client.readyState !== client.OPEN) return;
  }
  if (held.length > 0) await sent(client, held, true);
}

function* partsOf(piece: Buffer): Generator<{ readonly text: Buffer; readonly isEnd: boolean }> {
  for (let start = 0; start < piece.length;) {
    const end = piece.indexOf(newLine, start);
    const to = end < 0 ? piece.length : end;
    yield { text: piece.subarray(start, to), isEnd: end >= 0 };
    start = to + 1;
  }
}

/** Resolves also when the client has gone: whoever answers is told by the signal. */
function sent(client: WebSocket, text: Buffer, isLast: boolean): Promise<void> {
  return new Promise((resolve) => client.send(text, { binary: false, fin: isLast }, () => resolve()));
}

/** Pages can set no headers on WebSockets. So tokens come behind the name of a protocol (`Bearer, TOKEN`), or in the cookie `token`. */
function authorizationOf({ headers }: HttpRequestHead): string | undefined {
  const [, , cookie] = /(?:^|; *)token=("?)([^";]*)\1(?:;|$)/.exec(headers['cookie'] ?? '') ?? [];
  if (cookie !== undefined) return `Bearer ${cookie}`;
  const protocols = headers['sec-websocket-protocol'];
  if (protocols === undefined) return undefined;
  const at = protocols.indexOf('Bearer,');
  return at < 0 ? '' : `Bearer ${protocols.slice(at + 'Bearer,'.length).trim()}`;
}
