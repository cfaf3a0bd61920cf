import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import type { ServerTls } from './server-config.js';

interface HttpOptions {
  readonly tls: ServerTls | undefined;
  readonly timeoutMs: number;
  /** Sent as JSON with POST. */
  readonly body?: object | undefined;
}

/** Calls `HOST:PORT/PATH` on PD or a status port, and returns the body. `fetch` cannot present a client certificate. */
export async function callServer(target: string, { tls, timeoutMs, body }: HttpOptions): Promise<string> {
  const options = { method: body === undefined ? 'GET' : 'POST', agent: false, signal: AbortSignal.timeout(timeoutMs) };
  const pems = tls && { ca: readFileSync(tls.ca), cert: readFileSync(tls.cert), key: readFileSync(tls.key) };
  const request = pems
    ? https.request(`https://${target}`, { ...options, ...pems })
    : http.request(`http://${target}`, options);
  // An error after the headers also fails the read of the body.
  request.on('error', () => undefined);
  const [response] = (await once(request.end(body && JSON.stringify(body)), 'response')) as [http.IncomingMessage];
  const received = await text(response);
  if (response.statusCode !== 200) throw new Error(`${target}: ${response.statusCode} ${received}`);
  return received;
}
