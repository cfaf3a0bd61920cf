import { readFileSync } from 'node:fs';
import { WebSocket } from 'ws';

/** The timeout for any response. */
export const responseTimeoutMs = 20_000;

/** An exchange of messages with one member, over one WebSocket at a time. */
export class WebSocketTalk {
  readonly #url: string;
  readonly #ca: Buffer | undefined;
  #socket: WebSocket | undefined;
  #received: string[] = [];
  #wake: () => void = () => undefined;

  constructor(url: string, authority: string | undefined) {
    this.#url = url.replace(/^http/, 'ws');
    this.#ca = authority === undefined ? undefined : readFileSync(authority);
  }

  /** Resolves to the negotiated protocol, or to the HTTP status of a rejection. */
  async open(path: string, given: readonly string[]): Promise<string> {
    this.end();
    const headers = Object.fromEntries(given.map((header) => header.split(': ', 2) as [string, string]));
    const { 'Sec-WebSocket-Protocol': protocols, ...others } = headers;
    const socket = new WebSocket(`${this.#url}${path}`, protocols?.split(', ') ?? [], {
      ca: this.#ca,
      headers: others,
    });
    this.#socket = socket;
    const received: string[] = [];
    this.#received = received;
    const hear = (message: string): void => {
      received.push(message);
      this.#wake();
    };
    socket.on('message', (message) => hear(String(message as Buffer)));
    socket.on('close', (code) => hear(`closed ${code}`));
    return new Promise((resolve) => {
      socket.on('open', () => resolve(`open ${socket.protocol}`));
      socket.on('unexpected-response', (_request, { statusCode }) => resolve(`refused ${statusCode}`));
      socket.on('error', (error) => resolve(`failed: ${error.message}`));
    });
  }

  say(message: string): void {
    this.#socket?.send(message);
  }

  /**
   * Receives messages until one contains the text `until` or the socket closes. If `until` is a duration such as
   * `300ms`, it receives for that long.
   */
  async hear(until = 'closed '): Promise<readonly string[]> {
    const time = /^(\d+)ms$/.exec(until)?.[1];
    const end = new Promise<boolean>((resolve) => setTimeout(resolve, Number(time ?? responseTimeoutMs), true).unref());
    for (;;) {
      const last = this.#received.findIndex((message) => message.includes(until) || message.startsWith('closed '));
      if (last >= 0) return this.#received.splice(0, last + 1);
      const more = new Promise<boolean>((resolve) => (this.#wake = () => resolve(false)));
      if (await Promise.race([more, end]))
        return [...this.#received.splice(0), ...(time === undefined ? ['no end'] : [])];
    }
  }

  /** Closes the socket with an optional code, and resolves to the code that the server returns. */
  async close(code: string): Promise<string> {
    this.#socket?.close(code === '' ? undefined : Number(code));
    return (await this.hear()).join('\n');
  }

  end(): void {
    this.#socket?.terminate();
    this.#socket = undefined;
  }
}
